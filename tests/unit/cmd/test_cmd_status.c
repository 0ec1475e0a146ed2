// SPDX-License-Identifier: GPL-2.0-or-later
/* The model of the cluster's state, and the problems, events and metrics that follow from it. */
#include <errno.h>
#include <semaphore.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include <json-c/json_object.h>

#include "base/errors.h"
#include "base/model/backup_tags.h"
#include "base/proto.h"
#include "tests/unit/lib/suite.h"
#include "vxconfigd/cmd/status/event_queue.h"
#include "vxconfigd/cmd/status/status_events.h"
#include "vxconfigd/cmd/status/status_metrics.h"
#include "vxconfigd/metadata/record/disk_tags.h"

/* The nodes a and b share the group data, whose volume vol1 is mirrored on d1 and d2. */
static struct status_replies replies;
static Vx__AdmState *cluster;
static Vx__Reply *storage;
static Vx__GroupInfo *group;
static Vx__IodReport *io;
static struct event_state memory;
static char words[1024];

static void add_node(const char *name, uint32_t id)
{
	Vx__NodeInfo *node = PROTO_NEW(vx__node_info, Vx__NodeInfo);

	proto_string_set(&node->name, name);
	node->nodeid = id;
	node->master = id == 1;
	node->state = VX__NODE_STATE__NODE_MEMBER;
	PROTO_ADD(cluster->node, cluster->n_node, node);
}

static void add_mirror(const char *disk, const char *name, uint64_t number)
{
	Vx__Config *config = group->config;
	Vx__Dm *dm = PROTO_NEW(vx__dm, Vx__Dm);
	Vx__Plex *plex = PROTO_NEW(vx__plex, Vx__Plex);
	Vx__Sd *sd = PROTO_NEW(vx__sd, Vx__Sd);
	Vx__DiskHealth *health = PROTO_NEW(vx__disk_health, Vx__DiskHealth);

	proto_string_set(&dm->name, disk);
	proto_string_set(&plex->name, name);
	sd->dm_rid = dm->rid = number;
	sd->plex_rid = plex->rid = 20 + number;
	dm->pub_len = 100;
	sd->len = 40;
	plex->vol_rid = 10;
	plex->state = VX__PLEX_STATE__PLEX_ACTIVE;
	plex->kstate = VX__KSTATE__KS_ENABLED;
	for (size_t i = 0; i < cluster->n_node; i++) {
		Vx__NodePath *path = PROTO_NEW(vx__node_path, Vx__NodePath);

		proto_string_set(&path->node, cluster->node[i]->name);
		path->state = VX__PATH_STATE__PATH_UP;
		PROTO_ADD(health->path, health->n_path, path);
	}
	PROTO_ADD(config->dm, config->n_dm, dm);
	PROTO_ADD(config->plex, config->n_plex, plex);
	PROTO_ADD(config->sd, config->n_sd, sd);
	PROTO_ADD(group->health, group->n_health, health);
}

static void add_group(void)
{
	Vx__Vol *vol = PROTO_NEW(vx__vol, Vx__Vol);
	Vx__VolInfo *info = PROTO_NEW(vx__vol_info, Vx__VolInfo);

	group = PROTO_NEW(vx__group_info, Vx__GroupInfo);
	group->config = PROTO_NEW(vx__config, Vx__Config);
	group->config->dg = PROTO_NEW(vx__dg, Vx__Dg);
	proto_string_set(&group->config->dg->name, "data");
	proto_string_set(&group->state, "enabled,shared");
	proto_string_set(&vol->name, "vol1");
	proto_string_set(&info->redundancy, "full");
	info->mirrors = info->mirrors_up_to_date = 2;
	vol->rid = 10;
	vol->kstate = VX__KSTATE__KS_ENABLED;
	PROTO_ADD(group->config->vol, group->config->n_vol, vol);
	PROTO_ADD(group->vol, group->n_vol, info);
	add_mirror("d1", "vol1-01", 1);
	add_mirror("d2", "vol1-02", 2);
	PROTO_ADD(storage->group, storage->n_group, group);
}

/* Returns the values at key of a list, joined by blanks. */
static const char *joined(const struct json_object *object, const char *list, const char *key)
{
	words[0] = '\0';
	FACT_FOR_EACH (item, object, list) {
		size_t used = strlen(words);

		snprintf(words + used, sizeof(words) - used, "%s%s", used > 0 ? " " : "",
			 fact_text(item, key));
	}
	return words;
}

static const char *problems(const char *health)
{
	struct json_object *model = status_model(&replies);

	ck_assert_str_eq(fact_text(model, "health"), health);
	joined(model, "problems", "id");
	json_object_put(model);
	return words;
}

static const char *events(void)
{
	struct json_object *model = status_model(&replies);
	struct json_object *found = status_events(&memory, model, &replies);

	joined(found, "events", "event");
	json_object_put(found);
	json_object_put(model);
	return words;
}

static void setup(void)
{
	cluster = PROTO_NEW(vx__adm_state, Vx__AdmState);
	storage = PROTO_NEW(vx__reply, Vx__Reply);
	io = PROTO_NEW(vx__iod_report, Vx__IodReport);
	cluster->view = PROTO_NEW(vx__view, Vx__View);
	cluster->state = VX__NODE_STATE__NODE_MEMBER;
	cluster->quorate = cluster->view_open = true;
	cluster->self = 1;
	add_node("a", 1);
	add_node("b", 2);
	add_group();
	replies = (struct status_replies){
		.has_corosync_conf = true, .cluster = cluster, .storage = storage, .io = io
	};
	ck_assert_str_eq(events(), "");
}

static void teardown(void)
{
	event_state_free(&memory);
	proto_free(cluster);
	proto_free(storage);
	proto_free(io);
}

static void set_paths(size_t disk, Vx__PathState on_a, Vx__PathState on_b)
{
	group->health[disk]->path[0]->state = on_a;
	group->health[disk]->path[1]->state = on_b;
}

TEST_CASE("all", .setup = setup, .teardown = teardown);

START_TEST(a_disk_fails_only_if_every_member_has_lost_it)
{
	ck_assert_str_eq(problems("ok"), "");
	set_paths(0, VX__PATH_STATE__PATH_DOWN, VX__PATH_STATE__PATH_UP);
	ck_assert_str_eq(problems("warning"), "path.down");
	ck_assert_str_eq(events(), "path.down health.changed");
	set_paths(0, VX__PATH_STATE__PATH_DOWN, VX__PATH_STATE__PATH_DOWN);
	ck_assert_str_eq(problems("warning"), "disk.failed volume.degraded");
	ck_assert_str_eq(events(), "path.down disk.failed volume.degraded problem.added");
	set_paths(1, VX__PATH_STATE__PATH_HUNG, VX__PATH_STATE__PATH_DOWN);
	ck_assert_str_eq(problems("critical"), "path.hung volume.failed disk.failed disk.failed");
}
END_TEST

/* R51 */
START_TEST(a_node_that_only_votes_is_missed_only_without_its_vote)
{
	struct json_object *management = facts_new(), *node = fact_add_item(management, "nodes");

	replies.management = management;
	cluster->node[1]->state = VX__NODE_STATE__NODE_OUT;
	fact_set_text(node, "name", "b");
	fact_set_flag(node, "votes_only", true);
	ck_assert_str_eq(problems("warning"), "node.out");
	fact_set_flag(node, "votes", true);
	ck_assert_str_eq(problems("ok"), "");

	replies = (struct status_replies){
		.has_corosync_conf = true,
		.error = { -VX_E_NODAEMON, -VX_E_NODAEMON, -VX_E_NODAEMON },
		.management = management,
	};
	ck_assert_str_eq(problems("unknown"), "daemon.none");
	fact_set_text(management, "node", "b");
	ck_assert_str_eq(problems("critical"), "cluster.quorum");
	fact_set_flag(management, "quorate", true);
	ck_assert_str_eq(problems("ok"), "");
	json_object_put(management);
}
END_TEST

static const struct json_object *first_of(struct json_object *model, const char *list)
{
	ck_assert_uint_gt(fact_count(model, list), 0);
	return fact_item(model, list, 0);
}

START_TEST(a_host_whose_vote_is_needed_cannot_stop)
{
	struct json_object *management = facts_new();

	replies.management = management;
	proto_string_set(&group->config->dm[0]->host, "a");
	proto_string_set(&group->config->dm[1]->host, "b");
	fact_set_flag(management, "lacks_quorum_device", true);
	fact_set_number(fact_add_item(management, "quorum_needs"), "id", 1);
	ck_assert_str_eq(problems("warning"), "cluster.quorum_device");

	struct json_object *model = status_model(&replies);

	ck_assert_str_eq(fact_text(first_of(model, "hosts"), "reason"),
			 "the quorum needs its vote");
	ck_assert(fact_flag(fact_item(model, "hosts", 1), "can_stop"));
	json_object_put(model);
	json_object_put(management);
}
END_TEST

START_TEST(a_path_that_is_not_reported_keeps_its_state)
{
	set_paths(0, VX__PATH_STATE__PATH_DOWN, VX__PATH_STATE__PATH_DOWN);
	events();
	set_paths(0, VX__PATH_STATE__PATH_DOWN, VX__PATH_STATE__PATH_UNKNOWN);
	ck_assert_str_eq(events(), "");
	set_paths(0, VX__PATH_STATE__PATH_UP, VX__PATH_STATE__PATH_UP);
	ck_assert_str_eq(events(), "path.up path.up disk.online volume.redundant health.changed");
}
END_TEST

START_TEST(a_path_that_heals_while_its_node_is_out_is_reported)
{
	set_paths(0, VX__PATH_STATE__PATH_UP, VX__PATH_STATE__PATH_DOWN);
	events();
	cluster->node[1]->state = VX__NODE_STATE__NODE_OUT;
	group->health[0]->n_path = 1;
	ck_assert_str_eq(events(), "node.left problem.added");
	cluster->node[1]->state = VX__NODE_STATE__NODE_MEMBER;
	group->health[0]->n_path = 2;
	set_paths(0, VX__PATH_STATE__PATH_UP, VX__PATH_STATE__PATH_UP);
	ck_assert_str_eq(events(), "node.joined path.up health.changed");
}
END_TEST

START_TEST(a_node_without_any_mirror_is_critical)
{
	set_paths(0, VX__PATH_STATE__PATH_DOWN, VX__PATH_STATE__PATH_UP);
	set_paths(1, VX__PATH_STATE__PATH_DOWN, VX__PATH_STATE__PATH_UP);
	ck_assert_str_eq(problems("critical"), "volume.unreachable path.down path.down");
	cluster->self = 2;
	ck_assert_str_eq(problems("warning"), "path.down path.down");
}
END_TEST

START_TEST(a_removed_disk_is_back_only_when_it_is_replaced)
{
	set_paths(0, VX__PATH_STATE__PATH_DOWN, VX__PATH_STATE__PATH_DOWN);
	events();
	group->config->dm[0]->removed = true;
	set_paths(0, VX__PATH_STATE__PATH_DOWN, VX__PATH_STATE__PATH_UP);
	ck_assert_str_eq(events(), "");
	group->config->dm[0]->removed = false;
	set_paths(0, VX__PATH_STATE__PATH_UP, VX__PATH_STATE__PATH_UP);
	ck_assert_str_eq(events(), "path.up path.up disk.online volume.redundant health.changed");
}
END_TEST

START_TEST(what_happens_while_vxconfigd_hangs_is_reported_afterwards)
{
	replies.storage = NULL;
	replies.error[STATUS_CONFIGD] = -VX_E_TIMEOUT;
	ck_assert_str_eq(problems("unknown"), "daemon.hung");
	ck_assert_str_eq(events(), "daemon.down health.changed");
	group->config->plex[1]->kstate = VX__KSTATE__KS_DETACHED;
	proto_string_set(&group->vol[0]->redundancy, "degraded");
	replies.storage = storage;
	replies.error[STATUS_CONFIGD] = 0;
	ck_assert_str_eq(events(), "daemon.up plex.detached volume.degraded health.changed");
	storage->n_group = 0;
	ck_assert_str_eq(events(), "group.deported health.changed");
	storage->n_group = 1;
}
END_TEST

START_TEST(a_mirror_that_cannot_be_detached_holds_up_writes)
{
	proto_string_set(&group->state, "disabled");
	set_paths(0, VX__PATH_STATE__PATH_DOWN, VX__PATH_STATE__PATH_DOWN);
	ck_assert_str_eq(problems("critical"),
			 "group.disabled volume.blocked disk.failed volume.degraded");
	group->config->plex[0]->kstate = VX__KSTATE__KS_DETACHED;
	group->vol[0]->mirrors_up_to_date = 1;
	proto_string_set(&group->vol[0]->redundancy, "degraded");
	ck_assert_str_eq(problems("critical"), "group.disabled disk.failed volume.degraded");
}
END_TEST

START_TEST(a_restarted_vxconfigd_has_deported_nothing)
{
	storage->n_group = 0;
	storage->groups_pending = true;
	ck_assert_str_eq(events(), "");
	storage->n_group = 1;
	ck_assert_str_eq(events(), "");
	storage->n_group = 0;
	cluster->state = VX__NODE_STATE__NODE_OUT;
	ck_assert_str_eq(events(), "group.deported health.changed");
	storage->n_group = 1;
}
END_TEST

START_TEST(the_loss_of_the_master_and_of_quorum)
{
	cluster->self = 2;
	cluster->node[0]->state = VX__NODE_STATE__NODE_OUT;
	cluster->quorate = cluster->view_open = false;
	ck_assert_str_eq(problems("critical"), "cluster.quorum node.out");
	ck_assert_str_eq(events(), "node.left quorum.lost health.changed");
	cluster->quorate = cluster->view_open = cluster->node[1]->master = true;
	ck_assert_str_eq(events(), "quorum.gained master.changed health.changed");
}
END_TEST

START_TEST(only_a_cluster_node_needs_vxclustd)
{
	replies.cluster = NULL;
	replies.error[STATUS_CLUSTD] = -VX_E_NODAEMON;
	ck_assert_str_eq(problems("critical"), "cluster.out");
	replies.has_corosync_conf = false;
	ck_assert_str_eq(problems("ok"), "");
	replies.error[STATUS_IOD] = -EACCES;
	ck_assert_str_eq(problems("unknown"), "daemon.denied");
}
END_TEST

static const char *remedy_of(const char *id)
{
	struct json_object *model = status_model(&replies);

	words[0] = '\0';
	FACT_FOR_EACH (problem, model, "problems") {
		if (fact_is(problem, "id", id)) {
			snprintf(words, sizeof(words), "%s", fact_text(problem, "remedy"));
		}
	}
	json_object_put(model);
	return words;
}

START_TEST(fencing_that_is_off_is_a_warning)
{
	cluster->fencing_disabled = true;
	ck_assert_str_eq(problems("warning"), "fencing.enabled");
	ck_assert_str_eq(events(), "health.changed");
	cluster->fencing_disabled = false;
	cluster->unsafe_none = true;
	ck_assert_str_eq(problems("ok"), "");
	replies.conf.is_managed = true;
	ck_assert_str_eq(problems("warning"), "fencing.enabled");
	cluster->unsafe_none = false;
	ck_assert_str_eq(problems("ok"), "");
	replies.conf.is_unsafe_none = true;
	ck_assert_str_eq(problems("warning"), "fencing.enabled");
}
END_TEST

START_TEST(a_wrong_conf_is_named_also_when_it_has_kept_the_node_out)
{
	strcpy(replies.conf.error, "/etc/vxha/vxha.conf:3: unknown key");
	ck_assert_str_eq(problems("warning"), "conf.file");
	replies.cluster = NULL;
	replies.storage = NULL;
	replies.io = NULL;
	for (size_t i = 0; i < STATUS_DAEMON_COUNT; i++) {
		replies.error[i] = -VX_E_NODAEMON;
	}
	ck_assert_str_eq(problems("unknown"), "daemon.none conf.file");
}
END_TEST

static Vx__VolumeMount *add_mount(Vx__IodReport *report)
{
	Vx__VolumeMount *mount = PROTO_NEW(vx__volume_mount, Vx__VolumeMount);

	mount->vol_rid = 10;
	proto_string_set(&mount->type, "ext4");
	PROTO_ADD(report->mount, report->n_mount, mount);
	return mount;
}

START_TEST(a_file_system_for_one_host_is_mounted_on_two)
{
	Vx__NodeReport *node = PROTO_NEW(vx__node_report, Vx__NodeReport);
	Vx__VolumeMount *here = add_mount(io);

	ck_assert_str_eq(problems("ok"), "");
	proto_string_set(&node->node, "b");
	node->io = PROTO_NEW(vx__iod_report, Vx__IodReport);
	PROTO_ADD(storage->node, storage->n_node, node);

	Vx__VolumeMount *there = add_mount(node->io);

	ck_assert_str_eq(problems("critical"), "volume.mounted_twice");
	here->read_only = true;
	ck_assert_str_eq(problems("critical"), "volume.mounted_twice");
	there->read_only = true;
	ck_assert_str_eq(problems("ok"), "");
	here->read_only = there->read_only = false;
	there->start = 2048; /* another partition */
	ck_assert_str_eq(problems("ok"), "");
	there->start = 0;
	proto_string_set(&there->dgid, "another group");
	ck_assert_str_eq(problems("ok"), "");
	proto_string_set(&there->dgid, "");
	proto_string_set(&here->type, "gfs2");
	proto_string_set(&there->type, "gfs2");
	ck_assert_str_eq(problems("ok"), "");
}
END_TEST

START_TEST(backups_fail_grow_old_and_are_half_restored)
{
	Vx__Vol *vol = group->config->vol[0];
	Vx__VolInfo *local = PROTO_NEW(vx__vol_info, Vx__VolInfo);

	volume_tag_set(vol, VOLUME_TAG_BACKUP, "1000");
	replies.time_ms = (1000 + 2 * 86400) * UINT64_C(1000);
	ck_assert_str_eq(problems("ok"), "");
	replies.time_ms += 1000;
	ck_assert_str_eq(problems("warning"), "backup.overdue");
	volume_tag_set(vol, VOLUME_TAG_FAILED "1a9e7f", "/backups/shop");
	ck_assert_str_eq(problems("warning"), "backup.failed backup.overdue");
	volume_tag_set(vol, VOLUME_TAG_RESTORING, "7");
	local->rid = vol->rid;
	proto_string_set(&local->trouble, "it cannot be opened");
	PROTO_ADD(io->vol, io->n_vol, local);
	ck_assert_str_eq(problems("critical"), "backup.restoring");
}
END_TEST

START_TEST(a_stopped_volume_without_a_usable_mirror_is_critical)
{
	group->config->vol[0]->kstate = VX__KSTATE__KS_DISABLED;
	proto_string_set(&group->vol[0]->redundancy, "degraded");
	group->vol[0]->mirrors_up_to_date = 1;
	ck_assert_str_eq(problems("warning"), "volume.degraded");
	group->vol[0]->mirrors_up_to_date = 0;
	ck_assert_str_eq(problems("critical"), "volume.failed");
}
END_TEST

START_TEST(the_remedy_names_the_disk_of_the_failed_plex)
{
	set_paths(0, VX__PATH_STATE__PATH_UP, VX__PATH_STATE__PATH_DOWN);
	group->config->plex[1]->kstate = VX__KSTATE__KS_DETACHED;
	group->vol[0]->mirrors_up_to_date = 1;
	proto_string_set(&group->vol[0]->redundancy, "degraded");
	ck_assert_str_eq(remedy_of("volume.degraded"), "vxrecover -g data vol1");
	set_paths(1, VX__PATH_STATE__PATH_DOWN, VX__PATH_STATE__PATH_UP);
	ck_assert_str_eq(remedy_of("volume.degraded"),
			 "Repair disk d2, then: vxrecover -g data vol1");
}
END_TEST

START_TEST(each_committed_change_has_one_event)
{
	for (uint64_t seq = 1; seq <= 3; seq++) {
		Vx__Outcome *outcome = PROTO_NEW(vx__outcome, Vx__Outcome);

		outcome->seq = group->config->seq = seq;
		outcome->committed = seq != 2;
		PROTO_ADD(group->config->outcome, group->config->n_outcome, outcome);
	}
	ck_assert_str_eq(events(), "config.changed config.changed");
	ck_assert_str_eq(events(), "");
}
END_TEST

static void commit(const char *command_line)
{
	Vx__Outcome *outcome = PROTO_NEW(vx__outcome, Vx__Outcome);

	outcome->seq = ++group->config->seq;
	outcome->committed = true;
	outcome->author = PROTO_NEW(vx__author, Vx__Author);
	proto_string_set(&outcome->author->command_line, command_line);
	PROTO_ADD(group->config->outcome, group->config->n_outcome, outcome);
}

START_TEST(the_progress_of_a_copy_is_no_event)
{
	commit("vxconfigd reached vol1 30720 191");
	ck_assert_str_eq(events(), "");
}
END_TEST

START_TEST(a_change_by_vxconfigd_is_marked_as_automatic)
{
	commit("vxconfigd synced volume 10 plex 22");
	commit("vxedit -g data set comment=vxconfigd vol1");

	struct json_object *model = status_model(&replies);
	struct json_object *found = status_events(&memory, model, &replies);

	ck_assert_uint_eq(fact_count(found, "events"), 2);
	ck_assert(fact_flag(fact_item(found, "events", 0), "automatic"));
	ck_assert(!fact_flag(fact_item(found, "events", 1), "automatic"));
	json_object_put(found);
	json_object_put(model);
}
END_TEST

START_TEST(labels_are_escaped_and_buckets_are_cumulative)
{
	Vx__ObjStat *stat = PROTO_NEW(vx__obj_stat, Vx__ObjStat);
	char *text;
	size_t size;
	FILE *out = open_memstream(&text, &size);

	stat->counters = PROTO_NEW(vx__counters, Vx__Counters);
	for (uint64_t k = 0; k < VX_TOOK_CLASSES; k++) {
		PROTO_ADD(stat->counters->write_took, stat->counters->n_write_took, 1);
	}
	proto_string_set(&stat->type, "vol");
	PROTO_ADD(io->stat, io->n_stat, stat);
	proto_string_set(&cluster->view->cluster, "x\"} 1\n");

	struct json_object *model = status_model(&replies);

	status_metrics_print(model, io, out);
	fclose(out);
	ck_assert_ptr_nonnull(strstr(text, "vxha_health{cluster=\"x\\\"} 1\\\\x0a\"} 0\n"));
	ck_assert_ptr_nonnull(strstr(text, "group=\"data\"} 61440\n"));
	ck_assert_ptr_nonnull(strstr(text, "le=\"0.000016\"} 5\n"));
	ck_assert_ptr_nonnull(strstr(text, "le=\"4.194304\"} 23\n"));
	ck_assert_ptr_nonnull(strstr(text, "le=\"+Inf\"} 24\n"));
	json_object_put(model);
	free(text);
}
END_TEST

static bool consume_slowly(void *permits, struct json_object *)
{
	return sem_wait(permits) == 0;
}

START_TEST(a_full_queue_counts_what_it_drops)
{
	struct json_object *missed;
	sem_t permits;

	sem_init(&permits, 0, 0);

	struct event_queue *queue = event_queue_new(2, consume_slowly, &permits);

	for (int i = 0; i < 5; i++) {
		event_queue_put(queue, event_new(NULL, "node.left", "info"));
	}
	ck_assert_ptr_null(event_queue_take_missed(queue));
	sem_post(&permits);
	sem_post(&permits);
	while ((missed = event_queue_take_missed(queue)) == NULL) {
		usleep(1000);
	}
	ck_assert_int_eq(fact_number(missed, "node.left"), 3);
	json_object_put(missed);
	event_queue_free(queue);
}
END_TEST
