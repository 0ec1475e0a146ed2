// SPDX-License-Identifier: GPL-2.0-or-later
/* The attributes and the words of -o that VxVM has and vxha lacks, or spells differently. */
#include "vxconfigd/cmd/cli/vxvm_options.h"

#include <fnmatch.h>
#include <string.h>

#include "base/text.h"
#include "vxconfigd/cmd/cli/complain.h"

#define ALLOCATORS "vxassist vxresize vxevac vxsnap"
#define LOG_VERBS "make maxsize addlog prepare"

struct vxvm_option {
	const char *tools;
	const char *verbs;    /* NULL: all but those that take any NAME=VALUE, such as a tag */
	const char *patterns; /* of fnmatch(), separated by commas */
	const char *instead;  /* "" leaves the word out, and "NAME=" keeps its value */
	const char *why;      /* for the notice; NULL: the word is only another spelling */
	const char *lacks;    /* not NULL: the word is refused, and instead is the advice */
};

/* clang-format off */
#define NO_EFFECT(tools, verbs, patterns, instead, why) { tools, verbs, patterns, instead, why, NULL }
#define SPELLING(tools, verbs, patterns, instead) { tools, verbs, patterns, instead, NULL, NULL }
#define REFUSED(tools, verbs, patterns, lacks, instead) { tools, verbs, patterns, instead, NULL, lacks }

static const struct vxvm_option rows[] = {
	NO_EFFECT("vxdg", "init set", "cds=off", "cds=on", "there is one format, and it is always portable"),
	NO_EFFECT("vxdg", "init", "nlog=[0-9],nlog=[0-9][0-9],nlog=all,nlog=default", "",
		  "each configuration copy has its own journal; nconfig= sets their number"),
	NO_EFFECT("vxdg", "init adddisk rmdisk destroy split join move", "-o override", "",
		  "no disk needs a license"),
	NO_EFFECT("vxdg", "import", "-o noreonline", "", "an import always reads the labels"),
	NO_EFFECT(ALLOCATORS, NULL, "loglen=?*,drlloglen=?*,logmap_len=?*,dcolen=?*,dcologlen=?*", "",
		  "the length of a log follows from that of the volume, and from regionsize="),
	NO_EFFECT("vxassist", "relayout", "tmpsize=?*,tmpalloc=?*,tmplayout=?*", "",
		  "there is no scratch area; a relayout needs room for one more mirror"),
	NO_EFFECT("vxassist vxresize", NULL, "dgalign_checking=round", "", "lengths are always rounded up"),
	NO_EFFECT("vxassist vxsnap", LOG_VERBS, "drl=off,drl=no,fastresync=off,fastresync=no,fmr=off,fmr=no", "",
		  "each log is both a dirty region log and the map of FastResync"),
	NO_EFFECT("vxassist vxsnap", "snapstart addmir",
		  "logtype=d*,drl=*,fastresync=*,fmr=*,dcoversion=*,regionsize=*,nlog=*,ndcomirs=*", "",
		  "the volume keeps its logs, or gets the usual ones; vxsnap prepare chooses others"),
	NO_EFFECT("vxassist", "maxsize", "regionsize=*", "", "the answer is for the usual region size"),
	NO_EFFECT("vxsnap", "prepare", "dcoversion=0,dcoversion=[23]0", "", "there is no DCO, and the logs hold the maps"),
	NO_EFFECT("vxsnap", "prepare", "drl=sequential", "drl=on", "there is one kind of dirty region log"),
	NO_EFFECT("vxplex vxrecover", "att mv cp recover", "-o numchild=[0-9]*,-o sequential", "",
		  "vxiod does the copy; -o slow= and iosize= throttle it"),
	NO_EFFECT("vxmake", "make", "loglen=?*,log_len=?*,logmap_len=?*", "", "a log is as long as its subdisk"),
	NO_EFFECT("vxmake", "make", "log_type=?*,fastresync=?*", "", "a volume logs, and can use FastResync, if it has a log plex"),
	NO_EFFECT("vxmake", "make", "writeback=?*", "", "a sector that cannot be read is always rewritten from a mirror"),

	SPELLING("vxplex vxmend vxvol", NULL, "-o force", "--force"),
	SPELLING("vxdg", "split join move", "-o verify", "--dry-run"),
	SPELLING("vxassist", "make maxsize addlog", "ndcomirs=*", "nlog="),
	SPELLING("vxsnap", "prepare", "nlog=*", "ndcomirs="), /* assist_words.c turns ndcomirror= into nlog= */
	SPELLING("vxsnap", "prepare", "drl=yes,logtype=drl,logtype=dco,fastresync=on,fastresync=yes,fmr=on,fmr=yes", ""),
	SPELLING("vxsnap", "prepare", "logdisk=*", "alloc="),
	SPELLING("vxassist", "maxsize", "user=*,group=*,mode=*,tag=*", ""),
	SPELLING("vxassist", "snapback", "-o allplexes", ""), /* All plexes of a snapshot always return. */
	SPELLING("vxsnap", "make refresh restore", "sync=*", "syncing="),

	REFUSED(ALLOCATORS, NULL, "cachesize=*,cache=*,autogrow=*", "space-optimized snapshots in this command",
		"use vxsnap make source=VOLUME/newvol=NAME/cachesize=SIZE"),
	REFUSED(ALLOCATORS, NULL, "nraid5column=*,nraid5stripe=*,raid5_stwidth=*,raid5_stripeunit=*,nraid5log=*,raid5loglen=*",
		"RAID-5 volumes", "use layout=mirror or layout=stripe-mirror"),
	REFUSED("vxassist", "snapshot", "-o allplexes", "such word", "give the number of snapshot mirrors with nmirror="),
	REFUSED(ALLOCATORS, NULL, "col_switch=*", "such setting",
		"omit it: with -o ordered a column goes on to the next disk when one is full"),
};
/* clang-format on */

static bool patterns_match(const char *patterns, const char *word)
{
	for (const char *at = patterns; *at != '\0'; at += strspn(at, ",")) {
		char pattern[64];
		size_t length = strcspn(at, ",");

		snprintf(pattern, sizeof(pattern), "%.*s", (int)length, at);
		if (fnmatch(pattern, word, 0) == 0) {
			return true;
		}
		at += length;
	}
	return false;
}

static const struct vxvm_option *row_find(const char *tool, const struct verb *verb,
					  const char *word)
{
	for (const struct vxvm_option *row = rows; row < rows + VX_COUNT_OF(rows); row++) {
		if (text_list_has(row->tools, tool) &&
		    (row->verbs != NULL ? text_list_has(row->verbs, verb->name)
					: !verb->has_pairs) &&
		    patterns_match(row->patterns, word)) {
			return row;
		}
	}
	return NULL;
}

int vxvm_option_translate(const char *tool, const struct verb *verb, char word[VXVM_OPTION_SIZE],
			  FILE *err)
{
	const struct vxvm_option *row = row_find(tool, verb, word);
	char meant[VXVM_OPTION_SIZE];

	if (row == NULL) {
		return 0;
	}
	if (row->lacks != NULL) {
		return complain(err, tool, SAY_ASSIST_LACKS, word, row->lacks, row->instead);
	}
	if (row->why != NULL) {
		(void)complain(err, tool, SAY_NO_EFFECT, word, row->why);
	}

	const char *equals = strchr(row->instead, '=');

	snprintf(meant, sizeof(meant), "%s%s", row->instead,
		 equals != NULL && equals[1] == '\0' ? word + strcspn(word, "=") + 1 : "");
	memcpy(word, meant, strlen(meant) + 1);
	return 0;
}
