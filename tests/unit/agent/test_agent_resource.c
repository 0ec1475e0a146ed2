// SPDX-License-Identifier: GPL-2.0-or-later
/* The keys of vxclustadm resourcestate, from answers that the test makes up. */
#include "agent/adm/adm_resource.h"
#include "agent/adm/monitor_policy.h"
#include "agent/adm/volume_read.h"

#include <check.h>
#include <errno.h>
#include <stdlib.h>
#include <string.h>

#include "base/errors.h"
#include "tests/unit/agent/agent_sample.h"
#include "tests/unit/lib/suite.h"

/* The shared group data has vol1, whose subvolume lies on the disk d1. */
static struct resource_facts facts;
static Vx__AdmState node;
static Vx__IodReport io, paths;
static Vx__Reply reply;
static Vx__GroupInfo group, *group_list[] = { &group };
static Vx__Config config;
static Vx__Dg dg;
static Vx__Vol top, sub, *vol_list[] = { &top, &sub };
static Vx__VolInfo top_info, sub_info, *info_list[] = { &top_info, &sub_info };
static Vx__Plex plex, *plex_list[] = { &plex };
static Vx__Sd sd, *sd_list[] = { &sd };
static Vx__Dm dm, *dm_list[] = { &dm };
static Vx__DiskInfo disk[3], *disk_list[] = { &disk[0], &disk[1], &disk[2] };

static void make_records(void)
{
	vx__dg__init(&dg);
	dg.name = TEXT("data");
	dg.dgid = TEXT("1.2.a");
	dg.shared = true;
	vx__vol__init(&top);
	top.name = TEXT("vol1");
	top.rid = 1;
	top.kstate = VX__KSTATE__KS_ENABLED;
	sub = top;
	sub.name = TEXT("vol1-L01");
	sub.rid = 2;
	sub.upper_rid = 1;
	vx__plex__init(&plex);
	plex.rid = sd.plex_rid = 3;
	plex.vol_rid = 2;
	vx__dm__init(&dm);
	dm.rid = sd.dm_rid = 4;
	dm.diskid = TEXT("id1");
	vx__config__init(&config);
	config.dg = &dg;
	config.vol = vol_list;
	config.plex = plex_list;
	config.sd = sd_list;
	config.dm = dm_list;
	config.n_vol = 2;
	config.n_plex = config.n_sd = config.n_dm = 1;
}

static void setup(void)
{
	make_records();
	vx__vol_info__init(&top_info);
	top_info.group = dg.name;
	top_info.name = top.name;
	top_info.rid = top.rid;
	top_info.device = TEXT("/dev/null");
	sub_info = top_info;
	sub_info.name = sub.name;
	sub_info.rid = sub.rid;
	vx__group_info__init(&group);
	group.config = &config;
	group.state = TEXT("enabled,shared");
	group.activation = VX__ACTIVATION__ACT_SW;
	vx__iod_report__init(&io);
	vx__iod_report__init(&paths);
	group.vol = io.vol = info_list;
	group.n_vol = io.n_vol = 2;
	vx__reply__init(&reply);
	reply.group = group_list;
	reply.n_group = 1;
	reply.disk = disk_list;
	for (size_t i = 0; i < VX_COUNT_OF(disk); i++) {
		vx__disk_info__init(&disk[i]);
	}
	vx__adm_state__init(&node);
	node.state = VX__NODE_STATE__NODE_LEAVING;
	facts = (struct resource_facts){ .group = "data",
					 .node = &node,
					 .io = &io,
					 .groups = &reply,
					 .volumes = &reply,
					 .daemon = { { "vxclustd", 7, true, "" },
						     { "vxconfigd", 8, true, "" },
						     { "vxiod", 9, true, "" } } };
}

/* Each of the lines, which are separated by "|", must be printed. */
static void expect(const char *lines)
{
	char text[4096] = "\n", wanted[256];
	FILE *out = fmemopen(text + 1, sizeof(text) - 1, "w");

	ck_assert_ptr_nonnull(out);
	resource_print(out, &facts);
	ck_assert_int_eq(fclose(out), 0);
	while (*lines != '\0') {
		size_t length = strcspn(lines, "|");

		snprintf(wanted, sizeof(wanted), "\n%.*s\n", (int)length, lines);
		ck_assert_msg(strstr(text, wanted) != NULL, "no line%sin:%s", wanted, text);
		lines += length + (lines[length] != '\0');
	}
}

TEST_CASE("all", .setup = setup);

START_TEST(daemons_that_do_not_answer)
{
	expect("vxiod=running|node=member|reconfiguring=no|mapped=yes|group=enabled|activation=sw");
	facts.groups = facts.volumes = NULL;
	facts.io = NULL;
	facts.volume = "vol1";
	facts.daemon[ADM_IOD].answers = false;
	facts.daemon[ADM_CONFIGD].pid = 0;
	node.configd = TEXT("it was stopped");
	expect("vxiod=hung|vxconfigd=stopped|mapped=unknown|group=unknown|volume=unknown|"
	       "group_text=vxconfigd is not running: it was stopped");
	facts.node = NULL;
	facts.error[ADM_CLUSTD] = -VX_E_TIMEOUT;
	expect("vxclustd=running|node=unknown");
	facts.daemon[ADM_CLUSTD].pid = facts.daemon[ADM_IOD].pid = 0;
	expect("node=out|mapped=no");
}
END_TEST

START_TEST(states_of_a_group)
{
	facts.dgid = "1.2.a";
	dg.shared = false;
	expect("group=enabled|shared=no|activation=ew|settling=no");
	group.state = TEXT("disabled");
	group.reason = TEXT("vxconfigd was started again and waits for the master");
	expect("group=disabled|settling=yes");
	facts.dgid = "7.8.b";
	expect("group=other|group_text=disk group data has the id 1.2.a");
	facts.group = "logs";
	expect("group=absent|mapped=no");
	facts.dgid = "1.2.a";
	expect("group=other");
}
END_TEST

START_TEST(states_of_volumes)
{
	facts.volume = "vol1";
	expect("degraded=no|stopped_volumes=|idle=no|volume=ready|exclusive=no");
	top_info.redundancy = sub_info.redundancy = TEXT("rebuilding");
	top_info.condition = TEXT("Startable");
	top_info.block = TEXT("/dev/null");
	top.kstate = sub.kstate = VX__KSTATE__KS_DISABLED;
	expect("stopped_volumes="); /* V156: it is EMPTY, and has no plex. */
	top.state = VX__VOL_STATE__VOL_CLEAN;
	top.exclusive = true;
	expect("degraded=yes|degraded_text=vol1 (rebuilding)|stopped_volumes=vol1|idle=yes|"
	       "volume=no_device|exclusive=yes");
	facts.volume = "none";
	expect("volume=absent");
}
END_TEST

START_TEST(a_hold_is_no_open_and_a_command_stays_on_its_line)
{
	static Vx__OpenBy open = VX__OPEN_BY__INIT, *open_list[] = { &open };

	open.group = dg.name;
	open.volume = top.name;
	open.how = TEXT("hold");
	io.open = open_list;
	io.n_open = 1;
	facts.has_opens = true;
	facts.volume = "vol1";
	expect("opens=|held=yes");
	open.how = TEXT("fuse");
	open.command = TEXT("a\nb");
	open.pid = 7;
	expect("opens=data/vol1: a b (pid 7)|held=no");
	open.how = TEXT("overdue"); /* V54: only the leave waits for it. */
	expect("opens=|held=no");
}
END_TEST

START_TEST(a_volume_is_lost_only_if_no_node_has_its_disk)
{
	static Vx__NodeReport other = VX__NODE_REPORT__INIT, *node_list[] = { &other };
	static Vx__PathInfo path = VX__PATH_INFO__INIT, *path_list[] = { &path };

	facts.disks = &reply;
	disk[0].diskid = path.diskid = dm.diskid;
	reply.node = node_list;
	reply.n_disk = reply.n_node = 1;
	expect("lost_volumes=|accessible_volumes=");
	other.io = &paths;
	expect("lost_volumes=vol1");
	paths.path = path_list;
	paths.n_path = 1;
	expect("lost_volumes=|accessible_volumes=");
	plex.state = VX__PLEX_STATE__PLEX_IOFAIL; /* The other node cannot read this plex either. */
	expect("lost_volumes=|accessible_volumes=vol1");
	plex.state = VX__PLEX_STATE__PLEX_ACTIVE;
	expect("lost_volumes=|accessible_volumes=");
	disk[0].device = TEXT("sda");
	expect("lost_volumes=|accessible_volumes=vol1");
}
END_TEST

START_LOOP_TEST(a_snapshot_depends_on_its_link, 0, 2)
{
	static Vx__NodeReport other = VX__NODE_REPORT__INIT, *node_list[] = { &other };
	static Vx__Link link = VX__LINK__INIT;

	sub.name = TEXT("needed");
	sub.upper_rid = 0;
	top.link = &link;
	*(_i == 0 ? &link.source_rid : &link.store_rid) = sub.rid;
	facts.disks = &reply;
	disk[0].diskid = dm.diskid;
	other.io = &paths;
	reply.node = node_list;
	reply.n_disk = reply.n_node = 1;
	expect("invalid_volumes=|lost_volumes=vol1 needed|accessible_volumes=");
	dg.maps_first = link.id + 1;
	expect("invalid_volumes=vol1");
}
END_TEST

START_TEST(each_host_of_the_labels_is_named_once)
{
	facts.disks = &reply;
	reply.n_group = 0;
	reply.n_disk = 3;
	disk[0].group = disk[1].group = disk[2].group = dg.name;
	disk[0].host = disk[2].host = TEXT("b");
	disk[1].host = disk[1].dgid = TEXT("c");
	expect("group=absent|lock_hosts=b c");
	facts.dgid = "c";
	expect("lock_hosts=c");
}
END_TEST

/* V201 */
static void expect_verdict(const char *volume, int error, unsigned int round,
			   enum monitor_result result, const char *text)
{
	struct monitor_reads reads = { .count = error != 0, .round = round };

	snprintf(reads.failed[0].volume, sizeof(reads.failed[0].volume), "%s", volume);
	reads.failed[0].error = error;

	const struct monitor_verdict verdict = monitor_judge(&facts, &reads);

	ck_assert_str_eq(monitor_result_word(verdict.result), monitor_result_word(result));
	ck_assert_msg(strstr(verdict.text, text) != NULL, "no '%s' in: %s", text, verdict.text);
}

START_TEST(the_monitor_reads_again_before_it_fails)
{
	expect_verdict("", 0, 0, MONITOR_AGAIN, "");
	expect_verdict("", 0, 2, MONITOR_OK, "");
	expect_verdict("vol1", -EIO, MONITOR_ROUNDS_MAX - 1, MONITOR_AGAIN, "");
	expect_verdict("vol1", -EIO, MONITOR_ROUNDS_MAX, MONITOR_FAILED,
		       "volume vol1 of disk group data cannot be read: Input/output error");
	expect_verdict("vol1", -ETIMEDOUT, 1, MONITOR_FAILED, "cannot be read: no answer");
	group.state = TEXT("disabled");
	expect_verdict("vol1", -EIO, 1, MONITOR_DISABLED, "");
	node.reconfig = TEXT("x");
	expect_verdict("", 0, 0, MONITOR_OK, "");
	expect_verdict("vol1", -ETIMEDOUT, 1, MONITOR_OK, "");
	expect_verdict("vol1", -EIO, 2, MONITOR_AGAIN, "");
	expect_verdict("vol1", -EIO, 3, MONITOR_OK, "");
}
END_TEST

START_TEST(the_monitor_fails_only_if_another_node_is_better_off)
{
	Vx__PathInfo path = VX__PATH_INFO__INIT, *path_list[] = { &path };
	Vx__NodeReport other = VX__NODE_REPORT__INIT, *node_list[] = { &other };
	char *hosts[] = { TEXT("b") };

	facts.disks = &reply;
	expect_verdict("vol1", -EIO, MONITOR_SCAN_ROUND, MONITOR_DEGRADED, "would not repair");
	expect_verdict("nosuch", -ENOENT, MONITOR_SCAN_ROUND, MONITOR_DEGRADED, "in io_test");
	disk[0].diskid = path.diskid = dm.diskid;
	other.io = &paths;
	reply.node = node_list;
	reply.n_disk = reply.n_node = 1;
	expect_verdict("vol1", -EIO, MONITOR_SCAN_ROUND, MONITOR_DEGRADED,
		       "that no node sees (vxdisk path --nodes): vol1");
	paths.path = path_list;
	paths.n_path = 1;
	expect_verdict("vol1", -EIO, MONITOR_ROUNDS_MAX, MONITOR_FAILED, "cannot be read");
	dm.host = hosts[0];
	group.unreachable_host = hosts;
	group.n_unreachable_host = 1;
	expect_verdict("vol1", -EIO, MONITOR_ROUNDS_MAX, MONITOR_DEGRADED, "no data link leads to");
	group.cut_off = TEXT("it has lost");
	expect_verdict("", 0, 0, MONITOR_FAILED, "disk group data: it has lost");
	expect("cut_off=it has lost");
}
END_TEST

START_TEST(a_missing_device_fails_the_read)
{
	ck_assert_int_eq(setenv("VXHA_DEVICE_DIR", "/nonexistent", 1), 0);
	ck_assert_int_eq(volume_read("data", "vol1", 10000), -ENOENT);
}
END_TEST
