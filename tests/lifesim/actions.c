// SPDX-License-Identifier: GPL-2.0-or-later
/* What the administrator may type. */
#include "tests/lifesim/actions.h"

#include <stdio.h>
#include <string.h>

#include "base/limits.h"
#include "tests/lifesim/derive.h"

#define BACKGROUND "{||-b|-b -o slow=300,iosize=256k}"
#define SLOWLY "-b -o slow=700,iosize=256k"
#define LAYOUT \
	"{|logtype=drl|layout=mirror,nolog|layout=mirror|layout=mirror logtype=drl|" \
	"layout=mirror nmirror=3|layout=stripe ncol=2|layout=mirror-stripe,nolog ncol=2|" \
	"layout=stripe-mirror ncol=2 logtype=drl|layout=concat-mirror logtype=drl}"
#define SHAPE \
	"{layout=concat|layout=stripe|layout=stripe ncol=2|ncol=+1|ncol=-1|stripeunit=24k|" \
	"layout=stripe-mirror ncol=2|layout=mirror-stripe ncol=2 stripeunit=32k|" \
	"layout=concat-mirror|layout=mirror-concat}"

/* A verb needs a line here if it takes something away, or if its row does not tell how to type it.
 */
static const struct action written[] = {
	/* volumes */
	{ "vxassist make", 6, "vxassist make %N %L " LAYOUT " {||init=zero|init=active}", 0 },
	{ "vxassist make", 2, "vxassist -b {|-o slow=3000,iosize=64k} make %N %L " LAYOUT, 0 },
	{ "vxassist growto", 2, "vxassist -b {|-o slow=3000,iosize=64k} growto %V %L init=zero",
	  0 },
	{ "vxassist remove", 2, "vxassist remove volume %V", REMOVES },
	{ "vxedit rm", 1, "vxedit -rf rm %V", REMOVES },
	{ "vxassist growto", 2, "vxassist growto %V %L", 0 },
	{ "vxvol verify", 4,
	  "-vxvol set checksums=on %V; vxvol {||-o all|-o fix|-o slow=20,iosize=64k} verify %V",
	  0 },
	{ "vxvol verifyall", 3, "vxvol {||-o all} verifyall", 0 },
	{ "vxassist shrinkto", 2, "vxassist -f shrinkto %V %L", 0 },
	{ "vxassist shrinkby", 2, "vxassist -f shrinkby %V 256k", 0 },
	/* It needs a block device, and sends the request of growto or shrinkto. */
	{ "vxresize resize", 1, "vxresize -f %V %L", IS_REFUSED },
	{ "vxvol setlen", 1, "vxvol -f set len=%L %V", 0 },
	{ "vxedit rename", 1, "vxedit rename {%V|%P|%D} %N", 0 },
	{ "vxvol set", 1, "vxvol set {comment=x|exclusive=on|exclusive=off} %V", 0 },
	{ "vxedit set", 1, "vxedit set {mode=0660|user=4711} %V", 0 },
	{ "vxvol rdpol", 1, "vxvol rdpol {round %V|select %V|prefer %V %P}", 0 },
	{ "vxassist settag,vxassist replacetag,vxassist removetag", 1,
	  "vxassist settag %V %N=1; vxassist replacetag %V %N t; vxassist removetag %V t", 0 },
	{ "vxvol init", 1, "vxvol init active %V", IS_RARE },
	{ "vxvol start", 3, "vxvol start %V", 0 },
	{ "vxvol stopall,vxvol startall", 1, "vxvol stopall; vxvol startall", 0 },
	{ "vxvol maint", 1, "vxvol maint %V", IS_REFUSED },

	/* mirrors and logs */
	{ "vxassist mirror", 5, "vxassist " BACKGROUND " mirror %V", 0 },
	{ "vxassist remove", 2, "vxassist remove mirror %V", DROPS_ONE },
	{ "vxassist remove", 3, "vxassist remove mirror %V nmirror=2", KEEPS_TWO },
	{ "vxassist addlog", 2, "vxassist addlog %V {|nlog=1}", 0 },
	{ "vxassist remove", 1, "vxassist remove log %V", 0 },
	{ "vxplex det", 3, "vxplex det %P", DROPS_ONE },
	{ "vxplex att", 4, "vxplex " BACKGROUND " att %V %Q", 0 },
	{ "vxplex att", 2, "vxplex " BACKGROUND " att %V %F", 0 },
	{ "vxplex dis", 2, "vxplex {|-o rm} dis {%P|%Q}", DROPS_ONE },
	{ "vxplex mv", 2, "vxplex {|-o rm} mv %P %F", 0 },
	{ "vxplex cp", 2, "vxplex cp %V %F", 0 },
	{ "vxmend off,vxmend on", 1, "vxmend off %P; vxmend on %P", DROPS_ONE },
	{ "vxmend fix", 1, "vxvol stop %V; -vxmend fix stale %P; vxvol start %V", REPLACES },
	{ "vxmend fix", 1, "vxvol stop %V; -vxmend -f fix clean %Q; vxvol start %V", REPLACES },
	{ "vxrecover recover", 3, "vxrecover {|-b|-s} {|%V}", 0 },
	{ "vxreattach reattach", 1, "vxreattach {|-b -r}", 0 },
	{ "vxtask pause,vxtask set,vxtask resume", 1,
	  "vxassist " SLOWLY " mirror %V; vxtask pause %V; -vxtask set slow=9 %V; vxtask resume %V",
	  0 },
	{ "vxtask abort", 1, "vxassist " SLOWLY " mirror %V; vxtask abort %V", 0 },

	/* stopped volumes; repairs.c plays the dissociation that keeps the data */
	{ "vxplex att", 6, "vxvol stop %V; -vxplex {||-o nofmr} att %V {%Q|%Q|%F}; vxvol start %V",
	  OF_REPAIRS | IS_RARE },
	{ "vxplex att", 2, "vxvol stop %V; vxplex att %V {%Q|%F}", OF_REPAIRS | IS_RARE },
	{ "vxplex att", 2, "vxvol stop %V; vxplex dis %P; -vxplex att %V %P; vxvol start %V",
	  OF_REPAIRS | IS_RARE | DROPS_ONE },
	{ "vxplex dis", 2, "vxvol stop %V; vxplex -f {||-o rm} dis %P",
	  OF_REPAIRS | IS_RARE | REPLACES },
	{ "vxplex dis", 1, "vxvol stop %V; -vxplex -f dis %P; -vxplex att %V %F; vxvol start %V",
	  OF_REPAIRS | IS_RARE | REPLACES },
	{ "vxmake make", 1, "vxmake vol %N {|len=256k}", OF_REPAIRS | IS_RARE },
	{ "vxmake make", 2,
	  "vxmake vol %N; vxplex att %N %F; -vxvol -f set len=%L %N; vxvol start %N",
	  OF_REPAIRS | IS_RARE },
	{ "vxvol setlen", 2, "vxvol stop %V; -vxvol -f set len=%L %V; vxvol start %V",
	  OF_REPAIRS | IS_RARE },

	/* snapshots */
	{ "vxsnap addmir", 3, "vxsnap " BACKGROUND " addmir %V", 0 },
	{ "vxsnap addmir", 3, "vxsnap addmir %V; vxassist mirror %V", 0 },
	{ "vxsnap make", 5, "-vxsnap addmir %V; vxsnap make source=%V/newvol=%N", 0 },
	{ "vxsnap make", 3,
	  "-vxsnap addmir %V nmirror=2; vxsnap make source=%V/newvol=%N/nmirror=2", 0 },
	{ "vxsnap make", 1, "vxsnap make source=%V/newvol=%N/plex=%P", DROPS_ONE },
	{ "vxassist snapstart,vxassist snapshot", 2,
	  "-vxassist snapstart %V; vxassist snapshot %V %N", 0 },
	{ "vxsnap refresh", 8, "vxsnap {||-o slow=300,iosize=256k} refresh %S", RETURNS | RETAKES },
	{ "vxsnap reattach", 2, "vxsnap " BACKGROUND " reattach %S", RETURNS },
	{ "vxassist snapback", 2, "vxassist " BACKGROUND " snapback %S", RETURNS },
	{ "vxsnap restore", 6, "vxsnap {|-o nofmr} restore %V source=%S", RESTORES | RETAKES },
	{ "vxsnap restore", 2, "vxsnap restore %V source=%S destroy=yes", RESTORES },
	{ "vxedit set", 1, "vxedit set mode=0640 %S; vxassist settag %S %N=1", 0 },
	{ "vxassist snapback", 3, "vxassist " BACKGROUND " -o resyncfromreplica snapback %S",
	  RESTORES },

	/* instant snapshots */
	{ "vxsnap make", 5,
	  "vxsnap make "
	  "source=%V/newvol=%N/cachesize={256k|512k|1m}{||/ncachemirror=2|/autogrow=no}",
	  0 },
	{ "vxcache make,vxcache start", 2,
	  "vxassist make %Nv {512k|2m} " LAYOUT
	  "; vxmake cache %Nc cachevolname=%Nv; vxcache start %Nc; "
	  "vxsnap make source=%V/newvol=%N/cache=%Nc",
	  0 },
	{ "vxsnap make", 6, "vxsnap make source=%V/newvol=%N/cache=%C", 0 },
	{ "vxsnap make", 4,
	  "-vxsnap prepare %V; vxassist make %N %v " LAYOUT "; -vxsnap prepare %N; "
	  "vxsnap make source=%V/snapvol=%N{||/syncing=no}",
	  0 },
	{ "vxsnap refresh", 5, "vxsnap refresh %I source=%V {||syncing=no}", 0 },
	{ "vxsnap refresh", 1, "vxsnap refresh %S syncing=yes; -vxsnap syncwait %S", 0 },
	{ "vxsnap restore", 5, "vxsnap restore %V source=%I {||syncing=no}", 0 },
	{ "vxsnap syncpause,vxsnap syncstop", 1, "vxsnap syncpause %V; vxsnap syncstop %V", 0 },
	{ "vxsnap syncresume,vxsnap syncstart", 3,
	  "-vxsnap syncresume %I; vxsnap syncstart %V; -vxsnap syncwait %V", 0 },
	{ "vxsnap dis", 1, "vxsnap {|-f} dis {%I|%V}", 0 },
	{ "vxcache set", 1, "vxcache set {autogrow=off|maxautogrow=3m|highwatermark=50} %C", 0 },
	{ "vxcache growcacheto,vxcache growcacheby", 1,
	  "-vxcache growcacheto %C 1m; vxcache growcacheby %C 256k", 0 },
	{ "vxcache stop,vxcache shrinkcacheto,vxcache shrinkcacheby", 1,
	  "-vxcache shrinkcacheby %C 64k; -vxcache shrinkcacheto %C 256k; vxcache stop %C; "
	  "{vxcache start|vxedit -r rm} %C",
	  IS_RARE },
	/* subdisks */
	{ "vxassist move", 3, "vxassist " BACKGROUND " move %V !%D", 0 },
	{ "vxevac evac", 3, "vxevac {|-b} %D", 0 },
	{ "vxevac evac", 1, "vxevac %D %d", 0 },
	{ "vxunreloc unreloc", 1, "vxunreloc %D", IS_RARE },
	{ "vxsd mv", 2, "vxmake sd %N %D,%o,%l; vxsd -o rm mv %U %N", 0 },
	{ "vxmake make,vxsd assoc", 2, "vxmake sd %Ns %D,%o,1m; vxmake plex %N; vxsd assoc %N %Ns",
	  0 },
	{ "vxsd dis", 1, "vxsd {|-o rm} dis %U", DROPS_ONE },
	{ "vxedit rm", 1, "vxedit -r rm {%F|%u}", 0 },
	{ "vxmake make,vxvol init", 2,
	  "vxmake -U gen vol %N plex=%F; vxvol init {clean|active|zero} %N; -vxvol start %N", 0 },
	{ "vxmake make", 1, "vxmake --from-backup %R; vxrecover -s %R", IS_RARE },
	{ "vxmake make", 1,
	  "vxassist remove volume %V; vxdisk reclaim data; vxmake --from-backup %V; vxrecover -s "
	  "%V",
	  REMOVES },
	{ "vxmake make", 1, "vxassist remove volume %V; vxmake --from-backup %V; vxrecover -s %V",
	  REMOVES },

	/* disks and the group */
	{ "vxdg adddisk", 2, "vxdg adddisk %N=%E", 0 },
	{ "vxdg rmdisk", 1, "vxdg rmdisk %D", IS_RARE },
	{ "vxdg rmdisk", 1, "vxevac %D; vxdg rmdisk %D", 0 },
	{ "vxdg rmdisk", 1, "vxdg -k rmdisk %D", DROPS_ONE },
	{ "vxdg adddisk", 3, "vxdg -k adddisk %X=%E; vxrecover", 0 },
	{ "vxedit set", 1, "vxedit set {spare|nohotuse|reserve|failing}={on|off|off} %D", 0 },
	{ "vxdisk settag,vxdisk rmtag", 1, "vxdisk settag %D %N=1; vxdisk rmtag %D %N", 0 },
	{ "vxdisk reclaim", 1, "vxdisk {|-o all} reclaim %D", 0 },
	{ "vxdisk resize", 1, "vxdisk resize %D {|length=7m}", 0 },
	{ "vxdg set", 1, "vxdg set diskdetpolicy=global", 0 },
	{ "vxdg set", 1, "vxdg set diskdetpolicy=local", IS_RARE },
	{ "vxdg reminor", 1, "vxdg reminor {2000|3000}", 0 },
	/* This story knows one group. moves.c plays these verbs. */
	{ "vxdg split,vxdg move,vxdg join,vxdg recover", 1,
	  "-vxdg --dry-run -o expand split data other {%V|%D}; vxdg recover data", 0 },
	/* The administrator's next step imports the group, or makes it anew. */
	{ "vxdg deport,vxdg import", 4, "vxdg deport data", 0 },
	{ "vxdg destroy,vxdg init", 1, "vxdg {|--dry-run|--dry-run} destroy data", ENDS_GROUP },

	/* relayout */
	{ "vxassist relayout,vxrelayout step", 14, "vxassist " BACKGROUND " relayout %V " SHAPE,
	  OF_RELAYOUT | IS_RARE },
	{ "vxassist relayout", 8, "vxassist " SLOWLY " relayout %V " SHAPE, OF_RELAYOUT | IS_RARE },
	{ "vxassist convert", 14, "vxassist {|-b} convert %V", OF_RELAYOUT | IS_RARE },
	{ "vxrelayout start", 3, "-vxtask {abort|pause} %V; vxrelayout {|-b} start %V",
	  OF_RELAYOUT | IS_RARE },
	{ "vxrelayout reverse", 4, "vxrelayout {|-b} reverse %V", OF_RELAYOUT | IS_RARE },
	{ "vxrelayout cancel", 2, "vxrelayout cancel %V", OF_RELAYOUT | IS_RARE },

	/* local disks */
	{ "vxassist make", 10, "vxassist make %N {%L|2m} host:%H host:%h {||init=active}",
	  OF_LOCAL },
	{ "vxassist make", 2, "vxassist make %N {%L|2m} {|nmirror=3}", OF_LOCAL },
	{ "vxassist mirror", 2, "vxassist " BACKGROUND " mirror %V host:%H", OF_LOCAL },

	/* sites */
	{ "vxdg detachsite", 3, "vxdg detachsite {east|west}", OF_SITES | IS_RARE },
	{ "vxdg detachsite", 2, "vxvol stop %V; -vxdg detachsite {east|west}; vxvol start %V",
	  OF_SITES | IS_RARE },
	{ "vxdg reattachsite", 6, "vxdg {||-f} reattachsite {east|west}", OF_SITES | IS_RARE },
	{ "vxdg addsite,vxdg rmsite", 1, "vxdg addsite north; vxdg rmsite north",
	  OF_SITES | IS_RARE },
	/* sites.c gives -f, and then checks the data. */
	{ "vxdg usesite", 1, "vxdg usesite {east|west}", OF_SITES | IS_REFUSED },
	{ "vxvol set", 2, "vxvol set {siteconsistent=on|siteconsistent=on|allsites=off} %V",
	  OF_SITES | IS_RARE },
};

struct action actions[ACTIONS_MAX];
size_t action_count;
static_assert(VX_COUNT_OF(written) <= ACTIONS_MAX, "ACTIONS_MAX is too small");

static bool verb_is_written(const char *name)
{
	char wanted[80], listed[128];

	snprintf(wanted, sizeof(wanted), ",%s,", name);
	for (size_t i = 0; i < VX_COUNT_OF(written); i++) {
		snprintf(listed, sizeof(listed), ",%s,", written[i].verbs);
		if (strstr(listed, wanted) != NULL) {
			return true;
		}
	}
	return false;
}

bool actions_init(void)
{
	static char name[VERB_COUNT][64], script[VERB_COUNT][256];

	memcpy(actions, written, sizeof(written));
	action_count = VX_COUNT_OF(written);
	for (const struct verb *verb = verb_table; verb < verb_table + VERB_COUNT; verb++) {
		snprintf(name[verb->id], sizeof(name[0]), "%s %s", verb->tool, verb->name);
		if (!verb->changes || verb_is_written(name[verb->id])) {
			continue;
		}
		if (action_count == ACTIONS_MAX ||
		    !derive_script(verb, script[verb->id], sizeof(script[0]))) {
			printf("%s changes a disk group, and needs an action in "
			       "tests/lifesim/actions.c\n",
			       name[verb->id]);
			return false;
		}
		actions[action_count++] = (struct action){ name[verb->id], 1, script[verb->id], 0 };
	}
	return true;
}
