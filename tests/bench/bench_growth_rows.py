# SPDX-License-Identifier: GPL-2.0-or-later
"""The commands that the benchmark of growth times, and the verbs that they must cover.

A scenario leaves the node as it has found it. The first word of each line says what the rest is:

    among   a row that does the same work in both sizes
    work    a row whose work has ten times the size: it concerns all volumes or disks, or a fifth of the volumes
    do      a shell command that is not timed

A row that ends in "?" may fail, and one with " :: " has its name before that. "@" stands for "-g data", and
{some}, {tuples} and {snapshots} for the words of that fifth. Group data is on d1 to d4, with its volumes v1, v2, ... on d1
and d2. Group other is on d5 to d7, d8 and d9 are free, and the remaining disks form further groups.
"""
import glob
import os
import re
import subprocess
from typing import NamedTuple

MIRROR = "layout=mirror logtype=drl"
AGENTS = "/usr/lib/ocf/resource.d/vxha"
RAW, BLOCK, NBD = "/dev/vx/rdsk/data/v1", "/dev/vx/dsk/data/v1", "nbd+unix:///data/v1?socket=/run/vxha/nbd.sock"
IDLE = "do until [ -z \"$(vxtask -q list)\" ]; do sleep 0.05; done"
DEVICES = "do until [ \"$(ls /dev/vx/dsk/data | grep -c ^v)\" -ge {volumes} ]; do sleep 0.1; done"

# These take long, so they run only once.
SLOW = ("all volumes", "scrub", "evacuation", "many snapshots", "backup of many", "import", "daemons", "agent vxclust")
UNTIMED = {f"agent vxtape {action}": "it needs a tape drive" for action in ("start", "stop", "monitor")} | {
    "vxclustadm abortnode": "it ends the node", "vxclustadm fenced": "it needs Pacemaker",
    "vxclustadm reportfailure": "it needs Pacemaker", "vxclustadm reportrunning": "it needs Pacemaker"}

SCENARIOS = {
    "listings": """
        work vxprint @ -ht
        among vxprint @ -ht v1
        work vxinfo @
        among vxinfo @ v1
        work vxstat @
        among vxstat @ v1
        work vxstat --prometheus
        work vxstatus ?
        work vxdctl check ?
        work vxdg list
        among vxdg list other
        work vxdg @ free
        work vxdg @ spare
        work vxdg @ nohotuse
        work vxdisk list
        among vxdisk list d1
        work vxdisk path
        work vxdisk listtag
        work vxdisk scandisks
        work vxdmpadm listenclosure all
        work vxdmpadm listctlr all
        work vxdmpadm getsubpaths
        work vxdmpadm getdmpnode
        work vxdmpadm list dmpnode all
        work vxassist @ maxsize
        among vxassist @ maxgrow v1
        work vxassist @ listtag
        work vxassist @ list tag=none
        work vxassist @ snapprint
        work vxsnap @ list
        work vxsnap @ print
        work vxrelayout @ status
        work vxsplitlines @ ?
        work vxrescue list
        among vxrescue copy data/v1 /dev/null
        among vxtask list
        among vxtask monitor
        work vxnotify notify :: timeout 0.3 vxnotify ?
        work vxdctl audit
        work vxdctl remembered
        among vxdctl outcome 00000000000000000000000000000001 ?
        work vxrecover @
        work vxreattach
        work vxconfigbackup -l {directory}/configuration data
        work vxclustadm volumes
        work vxclustadm coverage ?
        among vxclustadm resourcestate other
        among vxclustadm maystop
    """,
    "node": """
        among vxdctl mode
        among vxdctl list
        among vxdctl protocolversion
        among vxdctl protocolrange
        among vxdctl support
        among vxdctl upgrade
        among vxdctl license
        among vxdctl disable
        work vxdctl enable
        among vxdctl defaultdg data
        among vxdg defaultdg
        do vxdctl defaultdg nodg
        among vxdg bootdg
        among vxdg upgrade data
        among vxdctl set site=east
        among vxdctl unset site
        among vxassist help
        among vxclustadm nodestate
        among vxclustadm nidmap
        among vxclustadm reinit
        among vxclustadm setmaster a ?
        among vxclustadm setpreference 0
        among vxclustadm getpreference
        among vxclustadm refresh ?
        among vxclustadm daemons
        among vxclustadm settings corosync
        among vxclustadm parameters vxdg
        among vxclustadm judge monitor ?
    """,
    "refusals": "\n".join(f"among {command} ?" for command in (
        "vxdctl hostid", "vxdctl init", "vxvol @ maint v1", "vxdiskadm", "vxvset", "vxlist", "vxdco", "vxencap", "vxtrace",
        "vxtune", "vxvmconvert", "vradmin")),
    "volume": f"""
        among vxassist @ make t 1m d3
        among vxassist @ mirror t layout=nolog d4
        among vxassist @ addlog t
        among vxassist @ growto t 2m
        among vxassist @ growby t 1m
        among vxresize @ t 4m
        {IDLE}
        among vxassist @ -f shrinkto t 2m
        among vxassist @ -f shrinkby t 1m
        among vxassist @ settag t a=1
        among vxassist @ replacetag t a b
        among vxassist @ removetag t b
        among vxvol @ set comment=one t
        among vxedit @ set comment=two t
        among vxvol @ rdpol round t
        among vxvol @ hold t
        among vxvol @ release t
        among vxvol @ verify t
        among vxvol @ resync t
        among vxvol @ stop t
        among vxvol @ start t
        among vxedit @ rename t u
        among vxassist @ remove volume u
    """,
    "plexes": f"""
        do vxassist @ make t 1m {MIRROR} d3 d4
        among vxplex @ dump t-01 0 8
        among vxplex @ det t-02
        among vxplex @ att t t-02
        among vxmend @ off t-02
        among vxmend @ on t-02
        among vxmend @ clear all t-02
        among vxrecover @ t
        do vxvol @ stop t
        among vxmend @ fix stale t-02
        do vxvol @ start t
        {IDLE}
        among vxplex @ dis t-02
        among vxplex @ cp t t-02
        among vxplex @ mv t-01 t-02
        among vxedit @ -rf rm t t-01
    """,
    "records": """
        among vxmake @ sd s disk=d3 offset=1g len=1m
        do vxmake @ plex p
        among vxsd @ assoc p s
        do vxmake @ -U gen vol t plex=p; vxmake @ sd s2 disk=d4 offset=1g len=1m
        among vxvol @ init active t
        among vxsd @ -o rm mv s s2
        among vxassist @ move t !d4 d3
        among vxmirror @ d3 d4
        do vxedit @ -rf rm t; vxmake @ sd s disk=d3 offset=1g len=1m; vxmake @ plex p sd=s
        among vxsd @ dis s
        do vxedit @ rm s p
        among vxunreloc @ d3 ?
    """,
    "relayout": f"""
        do vxassist @ make t 1m layout=mirror-stripe,nolog ncol=2
        among vxassist @ convert t layout=stripe-mirror
        do vxedit @ -rf rm t; vxassist @ make t 1m d3
        among vxassist @ relayout t layout=stripe ncol=2 d3 d4
        do vxedit @ -rf rm t; vxassist @ make t 16m d3
        do vxassist @ -b -o slow=5000,iosize=64k relayout t layout=stripe ncol=2 d3 d4
        among vxtask @ pause t
        among vxtask @ set slow=4000 t
        among vxtask @ resume t
        among vxtask @ abort t
        among vxrelayout @ -b -o slow=5000,iosize=64k start t
        among vxrelayout @ -b reverse t
        {IDLE}
        do vxassist @ -b -o slow=5000,iosize=64k relayout t layout=stripe ncol=2 d3 d4
        among vxrelayout @ cancel t
        do vxedit @ -rf rm t
    """,
    "snapshot mirrors": f"""
        do vxassist @ make t 1m d3
        among vxsnap @ prepare t
        among vxassist @ snapstart t d4
        among vxassist @ snapwait t
        among vxassist @ snapshot t s
        among vxassist @ snapback s
        among vxassist @ snapabort t
        among vxsnap @ addmir t d4
        among vxsnap @ snapwait t
        do vxassist @ snapshot t s
        among vxsnap @ reattach s
        among vxsnap @ rmmir t
        do vxassist @ snapstart t d4; vxassist @ snapshot t s
        among vxassist @ snapclear s
        {IDLE}
        among vxsnap @ unprepare t
        do vxedit @ -rf rm t s
    """,
    "instant snapshots": f"""
        do vxassist @ make t 1m {MIRROR} d3 d4; vxassist @ make cv 8m d3
        among vxcache @ make c cachevolname=cv
        among vxcache @ start c
        among vxcache @ set autogrow=on c
        among vxcache @ growcacheto c 16m
        among vxcache @ growcacheby c 4m
        among vxcache @ -f shrinkcacheto c 12m
        among vxcache @ -f shrinkcacheby c 4m
        among vxsnap @ make source=t/newvol=s/cache=c
        do vxsnap @ make source=t/newvol=s2/cache=c
        among vxsnap @ diff s s2
        among vxsnap @ refresh s
        among vxcache @ listvol c
        among vxcache @ stat c
        among vxsnap @ restore t source=s
        do vxsnap @ syncwait t; vxedit @ -rf rm s s2
        among vxcache @ stop c
        do vxassist @ make s 1m d4; vxsnap @ make source=t/snapvol=s syncing=off
        among vxsnap @ -o slow=5000,iosize=64k syncstart s
        among vxsnap @ syncstop s
        among vxsnap @ -o slow=5000,iosize=64k syncresume s
        among vxsnap @ syncpause s
        do vxsnap @ -o slow=0 syncresume s
        among vxsnap @ syncwait s
        among vxsnap @ dis s
        do vxedit @ -rf rm s c t
    """,
    "backup": f"""
        do vxassist @ make t 1m {MIRROR} d3 d4; mkdir {{directory}}/one
        among vxbackup @ make {{directory}}/one t cachesize=1m
        among vxbackup make, an increment :: vxbackup make {{directory}}/one
        among vxbackup list {{directory}}/one
        among vxbackup verify {{directory}}/one
        among vxbackup restore {{directory}}/one t=u
        among vxbackup prune {{directory}}/one
        do vxedit @ -rf rm t u; rm -r {{directory}}/one
    """,
    "disks": """
        among vxdiskunsetup d8
        among vxdisksetup -i d8
        among vxdisk -f init d8
        among vxdisk -f setup d8
        among vxdisk offline d8
        among vxdisk online d8
        among vxdisk rm d8
        do vxdisk scandisks; vxdisk online d8
        among vxdisk export d8
        among vxdisk unexport d8
        among vxdisk clearimport d8
        among vxdisk updateudid d8 ?
        among vxdg @ adddisk d8
        among vxdisk @ settag d8 room=1
        among vxdisk @ rmtag d8 room
        among vxdisk @ resize d8
        among vxdisk @ flush d8
        among vxdisk @ reclaim d8 ?
        among vxdg @ rmdisk d8
        work vxdg flush data
    """,
    "groups": """
        among vxdg -s init third d8
        do vxassist -g third make t 1m
        among vxdg join third other
        among vxdg listmove other third d8
        among vxdg split other third d8
        do vxdg -g third adddisk d9
        among vxdg move third other d8
        among vxdg recover other ?
        among vxdg -g other set activation=sr
        do vxdg -g other set activation=sw; vxedit -g other -rf rm t; vxdg -g other rmdisk d8
        among vxdg -g other reminor
        among vxdg deport other
        among vxdg -s import other
        do rm -rf {directory}/configuration/*; vxconfigbackup -l {directory}/configuration third
        among vxdg destroy third
        among vxconfigrestore -l {directory}/configuration -p third
        do vxconfigrestore -l {directory}/configuration -d third
        among vxdctl forget third ?
        do vxdisk -f setup d9
    """,
    "sites": f"""
        do vxdisk -g other settag d5 d7 site=east; vxdisk -g other settag d6 site=west; vxdg -g other addsite east
        among vxdg -g other addsite west
        do vxassist -g other make t 1m {MIRROR} allsites=on
        among vxdg -g other detachsite west
        among vxdg -g other reattachsite west
        {IDLE}
        do vxdg -g other detachsite west; vxvol -g other stop t
        among vxdg -g other -f usesite west
        do vxedit -g other -rf rm t; vxdg -g other reattachsite east; vxdg -g other rmsite east
        among vxdg -g other rmsite west
        do vxdisk -g other rmtag d5 d6 d7 site
    """,
    "front ends": f"""
        among rdsk: 50 opens for reading :: bash -c 'for i in $(seq 50); do : <{RAW}; done'
        among rdsk: 50 opens for writing :: bash -c 'for i in $(seq 50); do : <>{RAW}; done'
        among rdsk: 50 opens for writing beside a reader :: bash -c 'for i in $(seq 50); do : <>{RAW}; done 3<{RAW}'
        among rdsk: 256 writes :: dd if=/dev/zero of={RAW} bs=4k count=256 oflag=direct conv=notrunc
        among dsk: 50 opens for writing :: bash -c 'for i in $(seq 50); do : <>{BLOCK}; done'
        among dsk: 256 writes :: dd if=/dev/zero of={BLOCK} bs=4k count=256 oflag=direct conv=notrunc
        among NBD: a connection :: qemu-io -f raw -c length {NBD}
        among NBD: 256 writes :: qemu-img bench -f raw -w -c 256 -d 1 {NBD}
    """,
    "agents": f"""
        among {AGENTS}/vxvol start
        among {AGENTS}/vxvol monitor
        among {AGENTS}/vxvol reload-agent
        among {AGENTS}/vxvol stop
        work {AGENTS}/vxdg monitor
        work agent vxdg monitor, deep :: env OCF_CHECK_LEVEL=10 {AGENTS}/vxdg monitor
        work {AGENTS}/vxdg reload-agent
        among {AGENTS}/vxclust monitor
        work agent vxclust monitor, deep :: env OCF_CHECK_LEVEL=10 {AGENTS}/vxclust monitor
        among {AGENTS}/vxclust reload-agent
    """ + "\n".join(f"among {AGENTS}/{agent} meta-data\namong {AGENTS}/{agent} validate-all ?"
                    for agent in ("vxclust", "vxdg", "vxvol", "vxtape")),
    "all volumes": f"""
        work vxvol @ stopall
        work vxvol @ startall
        {DEVICES}
    """,
    "scrub": "work vxvol @ verifyall",
    "many snapshots": """
        work vxsnap make, of many :: vxsnap @ make {tuples}
        work vxsnap refresh, of many :: vxsnap @ refresh {snapshots}
        work vxedit rm, of many :: vxedit @ -rf rm {snapshots}
    """,
    "backup of many": """
        do mkdir {directory}/many
        work vxbackup make, of many :: vxbackup @ make {directory}/many {some} cachesize=1m
        work vxbackup make, an increment of many :: vxbackup make {directory}/many
        work vxbackup verify, of many :: vxbackup verify {directory}/many
        work vxbackup restore, of many :: vxbackup -f restore {directory}/many
        do rm -r {directory}/many
    """,
    "evacuation": "work vxevac @ d1 d3",
    "import": f"""
        work vxdg deport data
        work vxdg -s import data
        {DEVICES}
        work {AGENTS}/vxdg stop
        work {AGENTS}/vxdg start
        {DEVICES}
        work agent vxdg demote :: env OCF_RESKEY_CRM_meta_promoted_max=1 {AGENTS}/vxdg demote
        work agent vxdg promote :: env OCF_RESKEY_CRM_meta_promoted_max=1 {AGENTS}/vxdg promote
        do vxdg @ set activation=sw
        {DEVICES}
    """,
    "daemons": f"""
        work vxclustadm stopnode
        work vxclustadm startnode
        {DEVICES}
        among vxdctl stop
        do until vxconfigd; do sleep 0.1; done; until vxprint @ v1; do sleep 0.1; done
    """,
    "agent vxclust": f"""
        work {AGENTS}/vxclust stop
        work {AGENTS}/vxclust start
    """,
}


class Step(NamedTuple):
    scenario: str
    kind: str
    name: str
    command: str
    may_fail: bool


def steps_of(scenario: str) -> list[Step]:
    steps = []
    for line in SCENARIOS[scenario].splitlines():
        if line.strip():
            kind, rest = line.split(maxsplit=1)
            name, _, command = rest.removesuffix(" ?").rpartition(" :: ")
            name = name or command.replace(" @", "").replace(f"{AGENTS}/", "agent ").replace("{directory}/", "")
            steps.append(Step(scenario, kind, name, command.replace("@", "-g data"), rest.endswith(" ?")))
    return steps


def product_verbs(tree: str) -> list[str]:
    """Returns "UTILITY VERB" for each verb that a user can type, and "agent AGENT ACTION" for each action."""
    with open(os.path.join(tree, "vxconfigd/api/verbs.def"), encoding="utf-8") as file:
        table = re.findall(r"^(?:PLANNED|ANSWERED|VERB)\((\w+), (\w+),(.*(?:\n\t.*)*)", file.read(), re.M)
    verbs = [f"{utility} {verb}" for utility, verb, rest in table if not re.search(r"NOT_TYPED|(\d|MANY), NULL(\)$|,\n)", rest)]
    usage = subprocess.run([os.path.join(tree, "build/bin/vxclustadm"), "--help"], check=True, capture_output=True, text=True)
    verbs += [f"vxclustadm {verb}" for verb in re.findall(r"^  ([a-z]+)", usage.stdout, re.M)]
    for path in sorted(glob.glob(os.path.join(tree, "ocf/vx*"))):
        with open(path, encoding="utf-8") as file:
            verbs += [f"agent {os.path.basename(path)} {action}" for action in re.findall(r'<action name="(.+?)"', file.read())]
    return list(dict.fromkeys(verbs))


def verbs_without_row(tree: str) -> list[str]:
    """A utility with only one verb needs no word for it."""
    verbs = product_verbs(tree)
    utilities = [verb.split()[0] for verb in verbs]
    rows = [step.name.replace(",", "").split() for scenario in SCENARIOS for step in steps_of(scenario) if step.kind != "do"]

    def has_row(utility: str, *words: str) -> bool:
        return any(row[0] == utility and (utilities.count(utility) == 1 or set(words) <= set(row)) for row in rows)

    return [verb for verb in verbs if verb not in UNTIMED and not has_row(*verb.split())]
