// SPDX-License-Identifier: GPL-2.0-or-later
/* The shapes and the troubles. A new one is one row. */
#include "tests/lifesim/tables.h"

#include "base/limits.h"

/* The small volumes resynchronize as slowly as real ones, so that a trouble can meet a copy. */
#define HEAD(hosts, disks, features) \
	"hosts " #hosts "\ndisks " #disks "\nconf resync_slow_ms = 1000\n" \
	"features shared,wait-for-all,used" features "\n"

/* clang-format off */
const struct shape shapes[] = {
	{ "one",         HEAD(1, 2, ""),               HAS_SAN,                             { "d1 d2", "d1 d2" }, 1, 1 },
	{ "two-local",   HEAD(2, 2, ",local"),         HAS_PEERS | HAS_LINKS,               { "", "" },           2, 2 },
	{ "two-qdevice", HEAD(2, 2, ",local,qdevice"), HAS_PEERS | HAS_LINKS | HAS_QDEVICE, { "", "" },           2, 2 },
	{ "three-local", HEAD(3, 3, ",local"),         HAS_PEERS | HAS_LINKS | HAS_ROOM,    { "d1 d2", "d2 d3" }, 3, 3 },
	{ "two-san",     HEAD(2, 2, ""),               HAS_PEERS | HAS_SAN,                 { "d1 d2", "d1 d2" }, 2, 1 },
	{ "three-san",   HEAD(3, 3, ""),               HAS_PEERS | HAS_SAN | HAS_ROOM,      { "d1 d2", "d1 d2" }, 2, 1 },
	{ "two-sites",   HEAD(2, 2, ",sites"),         HAS_PEERS | HAS_SAN | HAS_SITES,     { "", "" },           2, 1 },
	{ "mixed",       HEAD(2, 3, ",local,mixed"),   HAS_PEERS | HAS_LINKS | HAS_SAN,     { "d1 d2", "d2 d3" }, 2, 3 },
};

const char set_up_lines[] =
	"init-group a\n"
	"run a: vxassist -g data make db 1m layout=mirror logtype=drl nlog=2 exclusive=on $1\n"
	"run a: vxassist -g data make web 1m layout=mirror logtype=drl nlog=2 $2\n"
	"run a: vxassist -g data make old 256k layout=mirror logtype=drl nlog=2 $1\n"
	"write a db\n" "write a web\n" "write a old\n"
	"run a: vxsnap -g data make source=web/newvol=snap/cachesize=1m\n"
	"run a: vxsnap -g data make source=old/newvol=older/cache=snap_co-01\n"
	"write a old\n" "flush a old\n"
	"run a: vxbackup -g data make /backups/db db cachesize=1m\n"
	"start-services\n"
	"sleep 20s\n"
	"expect all within=30s: vxstatus -q\n";

#define UP "given up $H\n"
#define CRASH UP "fault crash hosts=$H\n"
#define HEAL(kind, target) "heal kind=" #kind " " target " result=any\n"
#define START(hosts) "start " hosts " after=1ms\n"
#define KILL(daemon) UP "fault daemon hosts=$H daemon=" #daemon "\n"
#define HANG(daemon) "given member $H\nhang-daemon $H " #daemon "\n"
#define WORK(command) "given member master\nbegin master: " command "\n"

const struct trouble troubles[] = {
	{ "standby",        ON_HOST, 0,           10, "node",   "given member $H\nstandby $H\n", START("$H") },
	{ "reboot",         ON_HOST, 0,           10, "node",   "given member $H\nstandby $H\nshut-down $H\n", "boot $H\n" START("$H") },
	{ "stop-all",       ON_ALL,  HAS_PEERS,   10, "node",   "stop all\nshut-down all\n", "boot all\n" START("all") },
	{ "crash",          ON_HOST, 0,           10, "power",  CRASH, HEAL(crash, "hosts=$H") },
	{ "blackout",       ON_ALL,  HAS_PEERS,   10, "power",  "fault blackout\nfault caches\n", HEAL(blackout, "") },
	{ "host-dead",      ON_HOST, HAS_PEERS,   10, "power",  CRASH "lose-disks $H\n", NULL },
	{ "reinstalled",    ON_HOST, 0,           10, "power",  CRASH "erase-state $H\n", HEAL(crash, "hosts=$H") },
	{ "removed",        ON_HOST, HAS_PEERS,   10, "power",  CRASH "lose-disks $H\nsleep 10s\nremove-host $H\n", NULL },
	{ "slow-fencing",   ON_HOST, HAS_PEERS,   10, "power",  UP "break-fencer\n" CRASH, "repair-fencer\n" HEAL(crash, "hosts=$H") },
	{ "failed-fencing", ON_HOST, HAS_PEERS,   10, "power",  UP "break-fencer\n" CRASH "lose-disks $H\n", NULL },
	{ "site",           ON_HOST, HAS_SITES,   20, "power",  CRASH "fault disk disks=$D\nlose-cache $D\n", HEAL(disk, "disks=$D") HEAL(crash, "hosts=$H") },
	{ "kill-vxconfigd", ON_HOST, 0,           10, "",       KILL(vxconfigd), NULL },
	{ "kill-vxiod",     ON_HOST, 0,           10, "",       KILL(vxiod), NULL },
	{ "kill-vxclustd",  ON_HOST, 0,           20, "",       KILL(vxclustd), NULL },
	{ "hang-vxconfigd", ON_HOST, 0,           20, "daemon", HANG(vxconfigd), HEAL(daemon, "hosts=$H") },
	{ "hang-vxiod",     ON_HOST, 0,           20, "daemon", HANG(vxiod), HEAL(daemon, "hosts=$H") },
	{ "hang-vxclustd",  ON_HOST, 0,           20, "daemon", HANG(vxclustd), HEAL(daemon, "hosts=$H") },
	{ "pause",          ON_HOST, HAS_PEERS,   20, "ring",   UP "given connected all\nbreak-fencer\npause $H\n", "wake $H\nreunite\nrepair-fencer\n" },
	{ "ring-cut",       ON_HOST, HAS_PEERS,   10, "ring",   UP "given connected all\nisolate $H\nsleep 6s\n", NULL },
	{ "ring-cut-long",  ON_HOST, HAS_PEERS,   20, "ring",   UP "given connected all\nbreak-fencer\nisolate $H\n", "reunite\nrepair-fencer\n" },
	{ "cable",          ON_HOST, HAS_LINKS,   5,  "cable",  "fault cable hosts=$H\n", HEAL(cable, "hosts=$H") },
	{ "link",           ON_HOST, HAS_LINKS,   90, "link",   "fault link hosts=$H\n", HEAL(link, "hosts=$H") },
	{ "qdevice",        ON_ALL,  HAS_QDEVICE, 10, "vote",   "cut-qdevice\n", "repair-qdevice\n" },
	{ "path",           ON_PATH, HAS_PEERS,   10, "path",   "fault path hosts=$H disks=$D\n", HEAL(path, "hosts=$H disks=$D") },
	{ "disk-fails",     ON_DISK, 0,           20, "disk",   "fault disk disks=$D\n", HEAL(disk, "disks=$D") },
	{ "disk-hangs",     ON_DISK, 0,           80, "hang",   "fault hang hosts=all disks=$D\n", HEAL(hang, "disks=$D") },
	{ "san-hangs",      ON_ALL,  HAS_SAN,     80, "san",    "fault hang hosts=all disks=all\nsleep 45s\n", HEAL(hang, "disks=all") },
	{ "san-fails",      ON_ALL,  HAS_SAN,     40, "san",    "fault outage\nsleep 20s\n", HEAL(outage, "") },
	{ "array-restarts", ON_LUN,  0,           20, "hang",   "fault hang hosts=all disks=$D\nsleep 2s\nlose-cache $D\nsleep 2s\n" HEAL(hang, "disks=$D"), NULL },
	{ "rolled-back",    ON_DISK, 0,           20, "disk",   "save-disk $D\nsleep 5s\nfault disk disks=$D\n", "roll-back-saved $D\n" HEAL(disk, "disks=$D") },
	{ "disk-full",      ON_DISK, 0,          130, "space",  "fault nospace disks=$D\n", HEAL(nospace, "disks=$D") },
	{ "disk-cache",     ON_DISK, 0,           20, "disk",   "fault disk disks=$D\nlose-cache $D\nsleep 6s\n", HEAL(disk, "disks=$D") },
	{ "disk-dead",      ON_DISK, 0,           20, "life",   "fault death disks=$D\n", NULL },
	{ "disk-swapped",   ON_DISK, 0,           20, "life",   "fault death disks=$D\n", "swap-disk $D\n" },
	{ "resync",         AS_WORK, 0,           5,  "",       "given member master\ntry master purpose=drops-one volume=web: vxplex -g data det web-02\n" WORK("vxplex -g data -o nofmr att web web-02"), NULL },
	{ "backup",         AS_WORK, 0,           5,  "",       WORK("vxbackup make /backups/db"), NULL },
	{ "growth",         AS_WORK, 0,           5,  "",       WORK("vxassist -g data growby db 512k"), NULL },
	{ "new-volume",     AS_WORK, 0,           5,  "",       WORK("vxassist -b -g data -o slow=3000,iosize=64k make fresh 1m layout=mirror"), NULL },
	{ "snapshot",       AS_WORK, 0,           5,  "",       WORK("vxsnap -g data make source=web/newvol=new/cache=snap_co-01"), NULL },
	{ "restore",        AS_WORK, 0,           5,  "",       WORK("vxsnap -g data restore old source=older"), NULL },
	{ "evacuation",     AS_WORK, HAS_ROOM,    5,  "",       WORK("vxevac -g data d1"), NULL },
};
/* clang-format on */

const size_t shape_count = VX_COUNT_OF(shapes), trouble_count = VX_COUNT_OF(troubles);
