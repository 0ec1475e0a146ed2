// SPDX-License-Identifier: GPL-2.0-or-later
/* The rules of vxdctl check: each case changes the facts of a fit node, and names all that is not
 * ok. */
#include <check.h>
#include <stdlib.h>
#include <string.h>

#include <json-c/json.h>

#include "base/limits.h"
#include "tests/unit/lib/suite.h"
#include "vxconfigd/cmd/check/check.h"
#include "vxconfigd/cmd/check/check_rules.h"

#define TEXT_OF(number) #number
#define NUMBER(macro) TEXT_OF(macro)
#define NEWEST NUMBER(VX_PROTOCOL_MAX)

static const char fit_node[] =
	"{'root':true, 'kernel':{},"
	"'conf':{'file':'vxha.conf','fencing':'pacemaker','patterns':'/dev/x*','devices':2,"
	"  'changed_s':10},"
	"'vxiod':{'running':true,'started_s':20}, 'vxconfigd':{'running':true,'started_s':30},"
	"'vxclustd':{'running':true,'started_s':30,'state':'member','protocol':" NEWEST ","
	"  'members':[{'name':'a','protocol_max':" NEWEST "},{'name':'b','protocol_max':" NEWEST
	"},"
	"    {'name':'c','protocol_max':" NEWEST "}]},"
	"'storage':{'groups':[{'name':'data'}],'nodes':['a','b','c'],"
	"  'disks':[{'name':'d1','group':'data'}]},"
	"'corosync':{'state':'running','configured':true,'cluster_name':'demo','votequorum':true,"
	"  "
	"'quorate':true,'token_ms':3650,'consensus_ms':4380,'nodes':[{'name':'a','id':1,'votes':1},"
	"    {'name':'b','id':2,'votes':1},{'name':'c','id':3,'votes':1}]},"
	"'pacemaker':{'state':'running','configured':true,'version':'2.1.7','built_for':'2.1.5',"
	"  'fencing_enabled':true,'fencing_timeout_s':60,'no_quorum_policy':'freeze',"
	"  'fence_devices':[{'id':'power','agent':'fence_ipmilan','hosts':['a','B','c']}],"
	"  'resources':[{'id':'vxclust','agent':'vxclust','cloned':true,'interleave':true,"
	"    'start_timeout_s':200,'stop_timeout_s':200,'monitor_timeout_s':30,"
	"    'join_timeout_s':180}]},"
	"'sbd':{'state':'stopped'}}";

/* Changes: JSON pointers and their new values, which are applied in order. */
#define TWO_NODES "'/corosync/nodes':[{'name':'a','id':1,'votes':1},{'name':'b','id':2,'votes':1}],"
#define TWO_NODE TWO_NODES "'/corosync/two_node':true,'/corosync/wait_for_all':true,"
#define QDEVICE \
	TWO_NODES "'/corosync/qdevice':true,'/corosync/qdevice_votes':1," \
		  "'/corosync/qdevice_sync_timeout_ms':30000,"
#define SBD \
	"'/sbd':{'state':'running','configured':true,'watchdog':'/dev/watchdog'," \
	"'watchdog_exists':true,'watchdog_timeout_s':5,'watches_pacemaker':true},"
#define GOOD_DISK "{'path':'/dev/s','watchdog_timeout_s':15,'msgwait_s':30}"
#define SBD_DISK \
	SBD "'/sbd/disks':[" GOOD_DISK "]," \
	    "'/pacemaker/fence_devices':[{'id':'sbd','agent':'fence_sbd'}],"
#define WATCHDOG SBD "'/pacemaker/fence_devices':[],'/pacemaker/watchdog_timeout_s':10,"
#define FAILOVER(path_s, io_s, mirror_s) \
	"'/storage/disks/0':{'name':'d1','failover_s':" #path_s "}," \
	"'/conf/io_timeout_s':" #io_s ",'/conf/mirror_timeout_s':" #mirror_s
#define HOSTS \
	"'/storage/hosts':[{'group':'data','name':'a'}],'/corosync/links':2," \
	"'/pacemaker/resources/0/stop_timeout_s':3600"
#define STOPPED \
	"'/vxiod':{},'/vxconfigd':{},'/vxclustd':{},'/storage':{'failure':'not running'}," \
	"'/corosync/state':'stopped','/pacemaker/state':'stopped',"
#define STOPPED_SKIPS \
	"skipped:cluster.corosync skipped:cluster.pacemaker skipped:cluster.daemons " \
	"skipped:disks.paths"
#define DEVICE "/pacemaker/fence_devices/0/"
#define VXCLUST "/pacemaker/resources/0/"
#define RESOURCE(agent, parameters) \
	"'/storage/groups/0':{'name':'data','id':'1.a','shared':true}," \
	"'/storage/labels':[{'name':'home','id':'2.a','shared':false},{'name':'deported'}]," \
	"'/storage/volumes':[{'group':'data','name':'v'}]," \
	"'/pacemaker/resources/-':{'id':'r','agent':'" agent "','start_timeout_s':200," \
	"'stop_timeout_s':200,'monitor_timeout_s':30,'parameters':{" parameters "}},"
#define VXDG(id, mode) \
	"{'id':'" id "','agent':'vxdg','start_timeout_s':200,'stop_timeout_s':200," \
	"'monitor_timeout_s':30,'parameters':{'diskgroup':'data','activation':'" mode "'}}"
#define COPY(mode) "'/pacemaker/resources':[" VXDG("r", "sw") "," VXDG("copy", mode) "]"
#define MISSING(group) \
	"'/pacemaker/missing':[{'dependent':'fs','provider':'r','group':'" group "'," \
	"'pcs':['pcs line'],'crmsh':['crm line']}]"
#define VOTER "'/management':{'node':'d','nodes':[{'name':'d','votes_only':true}]},"

static const struct {
	const char *changes;
	const char *findings; /* STATUS:ID of all that are not ok */
	const char *words;    /* in the printed report */
} cases[] = {
	{ "", "", "Node a is fit: 0 errors, 0 warnings, 0 skipped." },
	{ "'/root':false", "skipped:user", "as root" },

	/* the node */
	{ "'/kernel/io_uring':'denied'", "",
	  "is threads, because io_uring cannot be used (denied)" },
	{ "'/kernel/io_uring':'denied','/conf/io_backend':'io_uring'", "error:kernel.io_uring",
	  "io_backend = auto" },
	{ "'/conf/io_backend':'threads'", "", "is threads, as set in vxha.conf" },
	{ "'/conf/io_backend':'threads','/vxiod/io_backend':'io_uring'", "",
	  "io_uring is available, and is the I/O back end" },
	{ "'/vxiod/io_backend':'threads','/vxiod/io_uring_error':'confined'", "",
	  "is threads, because io_uring cannot be used (confined)" },
	{ "'/kernel':{'fuse':'none','loop':'none'}", "error:kernel.fuse warning:kernel.loop",
	  "modprobe fuse" },
	{ "'/vxiod/block_driver':'ublk'", "", "Block devices are made by ublk." },
	{ "'/vxiod/block_driver':'loop','/vxiod/block_driver_reason':'no ublk'", "",
	  "made by loop, because no ublk." },
	{ "'/vxiod/block_driver_reason':'no ublk'", "error:kernel.block_driver", "no ublk" },
	{ "'/kernel':{'failure':'hung'}", "skipped:kernel", "hung" },
	{ "'/conf':{'error':'f:3: \\u001b[2J'}", "error:conf.file", "f:3: \\x1b[2J" },
	{ "'/conf':{'failure':'no answer'}", "error:conf.file", "hangs" },
	{ "'/conf/warnings':['twice']", "warning:conf.file", "twice" },
	{ "'/conf/changed_s':30", "warning:conf.file", "after vxiod read it" },
	{ "'/vxiod/error':'timed out'", "error:cluster.daemons", "vxiod does not answer" },
	{ "'/vxconfigd':{}", "error:cluster.daemons", "Not running: vxconfigd." },
	{ "'/vxclustd':{'running':true,'state':'out','reason':'refused'}", "error:cluster.member",
	  "out, refused" },
	{ "'/vxclustd/detail':'waiting for quorum'", "error:cluster.member", "waiting for quorum" },
	{ "'/corosync/nodes/-':{'name':'a','votes':1}", "warning:cluster.member", "3 of 4" },
	{ "'/corosync/state':'silent'", "error:cluster.corosync", "does not answer" },
	{ "'/pacemaker/state':'stopped'", "error:cluster.pacemaker", "although" },

	/* before the cluster runs */
	{ STOPPED, STOPPED_SKIPS, "could not be checked in whole" },
	{ STOPPED "'/pacemaker/fencing_enabled':false", STOPPED_SKIPS " error:fencing.enabled",
	  "is not fit" },
	{ STOPPED "'/corosync':{'state':'stopped'},'/pacemaker':{'state':'stopped'}",
	  STOPPED_SKIPS " skipped:quorum skipped:fencing skipped:resources", "pcs cluster setup" },
	{ STOPPED SBD_DISK "'/sbd/state':'stopped'", STOPPED_SKIPS " skipped:sbd.daemon", "" },

	/* disks */
	{ "'/conf/devices':0", "error:disks.devices", "/dev/x*" },
	{ "'/storage/groups/0/disabled':'too few'", "error:disks.groups", "too few" },
	{ "'/storage/disks/0/missing_on':['b','c']", "error:disks.paths",
	  "d1 of group data is not accessible on b, c." },
	{ "'/storage/disks/-':{'name':'sdx','missing_on':['b']}", "warning:disks.paths", "sdx" },
	{ "'/storage/silent_nodes':['c']", "skipped:disks.paths", "from c." },
	{ "'/storage/disks/0':{'multipath':true,'paths':2,'paths_up':2}", "", "disks.multipath" },
	{ FAILOVER(8, 60, 10), "", "disks.failover" },
	{ FAILOVER(15, 0, 0), "", "disks.failover" },
	{ FAILOVER(9, 60, 10), "warning:disks.failover", "mirror_timeout_s is 10" },
	{ FAILOVER(15, 12, 12), "warning:disks.failover", "Set io_timeout_s = 20" },
	{ "'/storage/disks/0':{'multipath':true,'paths':4,'paths_up':3}", "warning:disks.multipath",
	  "3 of 4" },
	{ "'/storage/disks/0':{'multipath':true,'paths':1,'paths_up':1}", "warning:disks.multipath",
	  "" },
	{ "'/storage/disks/0':{'multipath':true,'paths':2,'paths_up':0}", "error:disks.multipath",
	  "" },

	/* exported disks */
	{ HOSTS, "", "hosts.link" },
	{ HOSTS ",'/corosync/links':1", "warning:hosts.link", "only link" },
	{ HOSTS ",'/conf/data_link':'0'", "warning:hosts.link", "first link" },
	{ HOSTS ",'/links':{'data_links':[{'state':'used','has_token':true}]}",
	  "warning:hosts.link", "token" },
	{ HOSTS ",'/links':{'data_links':[{'state':'down','text':'Shut.','remedy':'Open it.'}]}",
	  "error:hosts.connect", "Shut." },
	{ HOSTS ",'/corosync/lacks_key':true", "warning:hosts.key", "another node" },
	{ HOSTS ",'/storage/hosts/0/needed_by':['v']", "warning:hosts.mirrors", "!host:a" },
	{ HOSTS ",'/storage/hosts/0/lacks_log_of':['v']", "warning:hosts.mirrors", "addlog" },
	{ HOSTS ",'/storage/hosts/0/has_quorum':true", "warning:hosts.copies", "disabled" },
	{ HOSTS ",'/coverage':{'reservation_fencing':true}", "error:hosts.fencing", "power" },
	{ HOSTS ",'/pacemaker/resources/0/stop_timeout_s':200", "warning:hosts.stop", "200 s" },
	{ "'/storage/shipping':['data'],'/corosync/links':2,'/storage/disks/0/queues':true",
	  "warning:hosts.ioship", "no_path_retry" },

	/* quorum */
	{ "'/corosync/cluster_name':''", "error:quorum.config", "totem.cluster_name" },
	{ "'/corosync/votequorum':false", "error:quorum.config", "corosync_votequorum" },
	{ "'/corosync/nodes':[{'name':'a'}]", "warning:quorum.config", "only one node" },
	{ "'/corosync/quorate':false", "error:quorum.state", "frozen" },
	{ "'/corosync/quorate':null", "skipped:quorum.state", "" },
	{ "'/corosync/expected_votes':2", "error:quorum.votes", "minority" },
	{ "'/corosync/expected_votes':3", "", "" },
	{ "'/corosync/last_man_standing':true", "error:quorum.votes", "wait_for_all" },
	{ "'/corosync/last_man_standing':true,'/corosync/wait_for_all':true", "", "" },
	{ "'/corosync/two_node':true,'" DEVICE "delay_s':5", "error:quorum.votes", "3 nodes" },
	{ TWO_NODES, "error:quorum.votes", "Add a quorum device" },
	{ TWO_NODES "'/corosync/auto_tie_breaker':true", "warning:quorum.votes", "favoured" },
	{ TWO_NODE, "warning:fencing.race", "pcmk_delay_base" },
	{ TWO_NODE "'" DEVICE "delay_s':5,'/pacemaker/no_quorum_policy':'ignore'", "", "" },
	{ TWO_NODE "'/pacemaker/priority_delay_s':5,'/corosync/wait_for_all':false",
	  "warning:quorum.votes", "boots" },
	{ QDEVICE, "", "Corosync 39 s" },
	{ QDEVICE "'/corosync/qdevice_votes':0", "warning:quorum.device", "corosync-qnetd" },
	{ QDEVICE "'/corosync/auto_tie_breaker':true", "error:quorum.votes", "does not start" },
	{ "'/pacemaker/no_quorum_policy':'ignore'", "error:quorum.policy", "freeze" },
	{ "'/pacemaker/no_quorum_policy':'stop'", "warning:quorum.policy", "freeze" },

	/* fencing */
	{ "'/conf/fencing':'unsafe-none'", "error:fencing.enabled", "unsafe-none" },
	{ "'/pacemaker/fencing_enabled':false", "error:fencing.enabled", "fencing-enabled" },
	{ "'" DEVICE "hosts':['a']", "error:fencing.devices", "covers b, c." },
	{ "'" DEVICE "hosts':[]", "", "The agent of power decides" },
	{ "'/pacemaker/nodes':[{'id':3,'name':'c.example'}]", "error:fencing.devices",
	  "covers c.example." },
	{ "'" DEVICE "disabled':true", "error:fencing.devices", "covers a, b, c." },
	{ "'" DEVICE "agent':'fence_kdump'", "error:fencing.devices", "" },
	{ "'" DEVICE "agent':'fence_watchdog'", "error:fencing.devices", "" },
	{ "'" DEVICE "failed_on':'b'", "warning:fencing.devices", "has failed on b" },
	{ "'/coverage':{'failure':'no vxconfigd'}", "", "" },
	{ "'/coverage':{'failure':'no vxconfigd'},'" DEVICE "agent':'fence_scsi'",
	  "skipped:fencing.disks", "no vxconfigd" },
	{ "'/coverage':{'reservation_fencing':true,'disks':[{'covered':true}]}", "",
	  "cover every disk of the cluster (1)" },
	{ "'/coverage':{'reservation_fencing':true,'disks':[{'covered':true},"
	  "{'device':'sdb','group':'data','reason':'is not listed; add it'}]}",
	  "error:fencing.disks", "sdb of group data is not listed." },
	{ "'/storage/disks/0':{'name':'d1','group':'data','queues':true}", "", "" },
	{ "'/coverage':{'reservation_fencing':true},"
	  "'/storage/disks/0':{'name':'d1','group':'data','queues':true}",
	  "warning:fencing.queues", "`overrides`" },
	{ "'" DEVICE "keys_by_position':true", "warning:fencing.keys", "key_value=hash" },
	{ TWO_NODE "'/coverage':{'reservation_fencing':true},'" DEVICE "delay_s':5,'" DEVICE
		   "agent':'fence_scsi'",
	  "error:fencing.race", "both nodes can win" },
	{ TWO_NODE "'/coverage':{'reservation_fencing':true},'" DEVICE "agent':'fence_mpath'", "",
	  "only one node wins" },

	/* sbd with a disk */
	{ SBD_DISK, "", "after 15 s" },
	{ SBD_DISK "'/sbd/state':'stopped'", "error:sbd.daemon", "still writes" },
	{ SBD_DISK "'/sbd':{'state':'stopped'}", "error:sbd.daemon error:sbd", "Install sbd" },
	{ SBD_DISK "'/sbd':{'failure':'hung'}", "skipped:sbd", "hung" },
	{ SBD_DISK "'/sbd/watchdog_exists':false", "error:sbd.watchdog", "SBD_WATCHDOG_DEV" },
	{ SBD_DISK "'/sbd/watchdog_identity':'Software Watchdog'", "warning:sbd.watchdog",
	  "softdog" },
	{ SBD_DISK "'/sbd/disks':[]", "error:sbd.disks", "SBD_DEVICE" },
	{ SBD_DISK "'/sbd/disks/-':{'error':'EIO'}", "error:sbd.disks", "EIO" },
	{ SBD_DISK "'/sbd/disks':[{'error':'EIO'}," GOOD_DISK "," GOOD_DISK "]",
	  "warning:sbd.disks", "" },
	{ SBD_DISK "'/sbd/disks/0/msgwait_s':29", "warning:sbd.timeouts", "-1 15 -4 30 create" },
	{ SBD_DISK "'/sbd/disks/0/msgwait_s':15", "error:sbd.timeouts", "" },
	{ SBD_DISK "'/pacemaker/fencing_timeout_s':35", "warning:sbd.timeouts", "at least 36s" },
	{ SBD_DISK "'" DEVICE "timeout_s':30", "error:sbd.timeouts", "pcmk_reboot_timeout" },
	{ SBD_DISK "'/pacemaker/watchdog_timeout_s':30", "warning:sbd.self_fencing", "" },
	{ SBD_DISK QDEVICE, "warning:sbd.timeouts", "distrusts" },
	{ SBD_DISK "'/corosync/token_ms':30000", "", "" },

	/* sbd with a watchdog alone */
	{ WATCHDOG, "", "by the watchdog" },
	{ WATCHDOG "'/pacemaker/watchdog_timeout_s':-1", "", "" },
	{ WATCHDOG "'/pacemaker/watchdog_timeout_s':0", "error:fencing.devices", "" },
	{ WATCHDOG "'/pacemaker/watchdog_timeout_s':9", "warning:sbd.timeouts", "timeout=10s" },
	{ WATCHDOG "'/pacemaker/watchdog_timeout_s':5", "error:sbd.timeouts", "" },
	{ WATCHDOG "'/pacemaker/watchdog_timeout_s':60", "warning:sbd.timeouts",
	  "stonith-timeout=72s" },
	{ WATCHDOG "'/pacemaker/fence_devices/-':{'agent':'fence_watchdog','hosts':['a','b']}",
	  "error:fencing.devices", "covers c." },
	{ WATCHDOG "'/sbd/watches_pacemaker':false", "error:sbd.self_fencing", "SBD_PACEMAKER" },
	{ WATCHDOG "'/sbd/disks':[" GOOD_DISK "],'/pacemaker/watchdog_timeout_s':30",
	  "error:sbd.self_fencing", "reads its disks" },
	{ WATCHDOG TWO_NODE, "error:sbd.self_fencing", "surviving node" },
	{ WATCHDOG QDEVICE, "error:sbd.timeouts", "sync_timeout" },
	{ WATCHDOG QDEVICE "'/corosync/qdevice_sync_timeout_ms':5000", "", "" },
	{ WATCHDOG "'/corosync/token_ms':10000", "warning:sbd.timeouts", "10000 ms" },

	/* R51 */
	{ VOTER "'/corosync/nodes/-':{'name':'a','votes':1}", "", "one of 3 members" },
	{ VOTER "'/vxiod':{},'/vxconfigd':{},'/vxclustd':{},'/conf/devices':0", "", "only votes" },

	/* R52 */
	{ RESOURCE("vxdg", "'diskgroup':'deported','private':false"), "", "" },
	{ RESOURCE("vxdg", "'diskgroup':'data','dgid':'1.a','private':false,'volumes':'v'"), "",
	  "" },
	{ RESOURCE("vxdg", "'diskgroup':'home','private':true,'volumes':'unseen'"), "", "" },
	{ RESOURCE("vxdg", "'diskgroup':'dat'"), "warning:resources.parameters", "restarts the" },
	{ RESOURCE("vxdg", "'diskgroup':'home','private':false"), "error:resources.parameters",
	  "home is private, but r lacks private=true" },
	{ RESOURCE("vxdg", "'diskgroup':'data','private':true"), "error:resources.parameters",
	  "data is shared" },
	{ RESOURCE("vxdg", "'diskgroup':'data','dgid':'9.z'"), "error:resources.parameters",
	  "has the id 1.a" },
	{ RESOURCE("vxdg", "'diskgroup':'data','io_test':'v w'"), "error:resources.parameters",
	  "io_test of r. That restarts nothing" },
	{ RESOURCE("vxvol", "'diskgroup':'data','volume':'v','require_exclusive':true"),
	  "error:resources.parameters", "vxvol -g data set exclusive=on v" },
	{ RESOURCE("vxvol", "'diskgroup':'data','volume':'v','require_exclusive':false"), "", "" },
	{ RESOURCE("vxvol", "'diskgroup':'data','volume':'w'"), "error:resources.parameters",
	  "no such volume" },
	{ RESOURCE("vxdg", "") COPY("sw"), "warning:resources.config warning:resources.parameters",
	  "copy names the same disk group as r" },
	{ RESOURCE("vxdg", "") COPY("sr"), "warning:resources.config", "ocf_vxha_vxclust(7)" },
	{ "'/pacemaker/devices':[{'resource':'fs','group':'data','volume':'w'}]",
	  "warning:resources.parameters", "fs names a device of volume data/w" },
	{ RESOURCE("vxdg", "") MISSING("data"), "warning:resources.constraints",
	  " pcs line\n           crm line\n" },
	{ RESOURCE("vxdg", "") MISSING("home"), "", "" },

	/* resources */
	{ "'/pacemaker/resources':[]", "warning:resources.config", "ocf_vxha_vxclust(7)" },
	{ "'" VXCLUST "cloned':false", "error:resources.config", "only one node" },
	{ "'" VXCLUST "interleave':false", "warning:resources.config", "interleave=true" },
	{ "'" VXCLUST "monitor_timeout_s':0", "warning:resources.config", "no monitor" },
	{ "'" VXCLUST "promotable':true,'" VXCLUST "monitors_unpromoted':true",
	  "warning:resources.config", "role=Promoted" },
	{ "'" VXCLUST "promotable':true,'" VXCLUST "monitors_promoted':true",
	  "warning:resources.config", "role Unpromoted" },
	{ "'" VXCLUST "promotable':true,'" VXCLUST "monitors_promoted':true,'" VXCLUST
	  "monitors_unpromoted':true",
	  "", "" },
	{ "'" VXCLUST "monitor_timeout_s':20", "warning:resources.timeouts", "30 s or more" },
	{ "'" VXCLUST "start_timeout_s':180", "warning:resources.timeouts", "join_timeout is 180" },
	{ "'" VXCLUST "stop_timeout_s':69", "", "" },
	{ "'" VXCLUST "stop_timeout_s':68", "warning:resources.timeouts", "can take 69 s" },
	{ QDEVICE "'" VXCLUST "stop_timeout_s':39", "error:resources.timeouts", "Corosync 39 s" },
	{ "'" DEVICE "timeout_s':160,'" DEVICE "delay_s':20", "warning:resources.timeouts",
	  "join_timeout of vxclust is 180 s" },

	/* versions */
	{ "'/vxiod/replaced':true", "warning:versions.daemons", "running: vxiod." },
	{ "'/vxclustd/protocol':9", "warning:versions.protocol", "Run vxdctl upgrade." },
	{ "'/vxclustd/protocol':9,'/vxclustd/members/1/protocol_max':9",
	  "warning:versions.protocol", "runs on b." },
	{ "'/vxclustd/protocol':999", "error:versions.protocol", "cannot join" },
	{ "'/pacemaker/version':'3.0.0'", "error:versions.pacemaker", "built for 2.1.5" },
	{ "'/pacemaker':{'failure':'libstonithd.so.26','not_run':true}",
	  "skipped:cluster.pacemaker skipped:quorum.policy skipped:fencing skipped:resources "
	  "error:versions.pacemaker",
	  "libstonithd.so.26" },
};

static struct json_object *judge(const char *changes_text)
{
	char text[2048];

	snprintf(text, sizeof(text), "{%s}", changes_text);

	struct json_object *facts = json_tokener_parse(fit_node);
	struct json_object *changes = json_tokener_parse(text);

	ck_assert_msg(facts != NULL && changes != NULL, "no JSON: %s", text);
	for (struct lh_entry *entry = lh_table_head(json_object_get_object(changes)); entry != NULL;
	     entry = lh_entry_next(entry)) {
		ck_assert_int_eq(json_pointer_set(&facts, lh_entry_k(entry),
						  json_object_get(lh_entry_v(entry))),
				 0);
	}

	struct json_object *report = check_judge(facts);

	json_object_put(changes);
	json_object_put(facts);
	return report;
}

static char *print(const struct json_object *report, bool json, bool quiet, int *out_exit_code)
{
	char *text;
	size_t size;
	FILE *out = open_memstream(&text, &size);

	*out_exit_code = check_print(report, "a", json, quiet, out);
	fclose(out);
	return text;
}

START_LOOP_TEST(each_case_has_its_findings, 0, VX_COUNT_OF(cases))
{
	struct json_object *report = judge(cases[_i].changes);
	char found[1024] = "";
	size_t length = 0;
	int exit_code;
	char *text = print(report, false, false, &exit_code);

	FACT_FOR_EACH (finding, report, "findings") {
		bool ok = fact_is(finding, "status", "ok");

		ck_assert_msg(ok == fact_is(finding, "remedy", ""), "the remedy of %s",
			      fact_text(finding, "id"));
		if (!ok) {
			length += (size_t)snprintf(found + length, sizeof(found) - length,
						   "%s%s:%s", length > 0 ? " " : "",
						   fact_text(finding, "status"),
						   fact_text(finding, "id"));
		}
	}
	ck_assert_msg(strcmp(found, cases[_i].findings) == 0, "%s: %s", cases[_i].changes, found);
	ck_assert_msg(strstr(text, cases[_i].words) != NULL, "%s: no \"%s\"", cases[_i].changes,
		      cases[_i].words);
	ck_assert_int_eq(exit_code, strstr(found, "error:") != NULL	? 66
				    : strstr(found, "skipped:") != NULL ? 67
									: 0);
	free(text);
	json_object_put(report);
}
END_TEST

START_TEST(quiet_json_has_only_what_is_not_ok)
{
	struct json_object *report = judge("'/kernel/loop':'none'");
	int exit_code;
	char *text = print(report, true, true, &exit_code);
	struct json_object *root = json_tokener_parse(text);

	ck_assert_str_eq(fact_text(root, "result"), "fit");
	ck_assert_int_eq(fact_number(root, "warnings"), 1);
	ck_assert_uint_eq(fact_count(root, "findings"), 1);
	ck_assert_str_eq(fact_text(fact_item(root, "findings", 0), "id"), "kernel.loop");
	json_object_put(root);
	free(text);
	json_object_put(report);
}
END_TEST

START_TEST(a_long_list_of_names_is_cut_between_names)
{
	struct check_names names = { 0 };

	for (int i = 0; i < 100; i++) {
		check_names_add(&names, "node");
	}
	ck_assert_uint_eq(names.count, 100);
	ck_assert_str_eq(names.text + strlen(names.text) - strlen(", node, ..."), ", node, ...");
}
END_TEST
