// SPDX-License-Identifier: GPL-2.0-or-later
/* The invariants RETURNS, ADVICE, TRUE and COST, and the steps that check them. */
#include "tests/lifesim/verdicts.h"

#include <json-c/json.h>
#include <string.h>

#include "base/facts.h"
#include "base/format/cow_size.h"
#include "base/model/backup_tags.h"
#include "base/model/volume.h"
#include "base/model/plex.h"
#include "base/model/records.h"
#include "base/timeouts.h"
#include "tests/lifesim/admin.h"
#include "tests/lifesim/advice.h"
#include "tests/lifesim/application.h"
#include "tests/lifesim/checks.h"
#include "tests/lifesim/cluster.h"
#include "tests/lifesim/copies.h"
#include "tests/lifesim/damage.h"
#include "tests/lifesim/faults.h"
#include "tests/lifesim/front.h"
#include "tests/lifesim/host.h"
#include "tests/lifesim/local.h"
#include "tests/lifesim/player.h"
#include "tests/lifesim/restarts.h"
#include "tests/lifesim/restore.h"
#include "tests/lifesim/run.h"
#include "tests/lifesim/san.h"
#include "tests/lifesim/services.h"
#include "tests/lifesim/tally.h"
#include "tests/lifesim/truth.h"
#include "vxconfigd/metadata/snapshot/instant.h"

#define BOOT_US (9 * SECONDS)	 /* A host that gets power, or is fenced, is in the ring by then. */
#define OUTAGE_US (25 * SECONDS) /* So long a trouble lasts beside which nothing can be served. */
#define NEVER_US (200 * SECONDS) /* What has not returned by then needs a command. */
#define NOTICE_US (30 * SECONDS) /* The status may lag for so long. */
#define PATIENCE_US (45 * SECONDS) /* Then the administrator turns to the advice. */
#define RECOVERY_US (15 * SECONDS)
#define OUTAGE_WAIT_US (600 * SECONDS)
#define ADVICE_ROUNDS 8

/* ---- RETURNS and COST ---- */

/* D71: a host that was reinstalled is no witness until it has used the group again. */
static bool hosts_are_all_witnesses(void)
{
	for (const struct host *host = world.host; host < world.host + world.host_count; host++) {
		if (!truth_host_can_run(host) ||
		    services_served_us(SERVICE_WEB, host) < host->erased_us) {
			return false;
		}
	}
	return true;
}

/* Returns true if a host that can run has had the group since before the last trouble. */
static bool group_is_in_use(void)
{
	for (unsigned int i = 0; i < world.host_count; i++) {
		if (truth_host_can_run(&world.host[i]) &&
		    front_has_device_named(&world.host[i], "web")) {
			return true;
		}
	}
	return false;
}

/* V214: the write would cost a snapshot whose cache is sound, but only behind a cut data link. */
static bool cache_is_cut_off(const struct host *host, const struct model_volume *origin)
{
	bool is_cut_off = false;

	for_each_volume (vol, origin->records) {
		is_cut_off |= vol->link != NULL && vol->link->source_rid == origin->vol->rid &&
			      link_is_valid(origin->records, vol->link) &&
			      damage_takes_store(origin->records, vol, ~truth_disks_of(host)) &&
			      !damage_takes_store(origin->records, vol, ~truth_disks_in_reach());
	}
	return is_cut_off && faults_since(1u << FAULT_link, world.now_us);
}

/* Returns true if the host must serve the volume without a command. */
static bool host_must_serve(const struct host *host, const struct model_volume *volume)
{
	const unsigned int disks = truth_disks_of(host);

	for (unsigned int i = 0; i < world.host_count; i++) {
		if (fencer_is_broken() && !truth_host_can_run(&world.host[i])) {
			return false;
		}
	}
	if (truth_copies(volume, disks) == 0) {
		return false;
	}

	const int share = truth_share_of_copies(disks);

	return !exempts(FEW_COPIES, share < 0) &&
	       !exempts(CACHE_CUT_OFF, cache_is_cut_off(host, volume)) &&
	       !exempts(HALF_AT_START,
			share == 0 && !group_is_in_use() && !hosts_are_all_witnesses());
}

/* With a path or a link cut, one side is enough. */
static bool hosts_reach_alike(void)
{
	const unsigned int disks = truth_disks_in_reach();

	for (unsigned int i = 0; i < world.host_count; i++) {
		if (truth_host_can_run(&world.host[i]) && truth_disks_of(&world.host[i]) != disks) {
			return false;
		}
	}
	return true;
}

enum state { SERVED, IMPOSSIBLE, OWED };

static enum state service_state(enum service service, uint64_t since_us, const char **out_where)
{
	const struct model_volume *volume = model_named(service_volume[service]);
	const bool needs_all = service == SERVICE_WEB && hosts_reach_alike();
	enum state state = IMPOSSIBLE;

	for (unsigned int i = 0; i < world.host_count; i++) {
		const struct host *host = &world.host[i];

		if (services_served_us(service, host) > since_us) {
			state = needs_all && state == OWED ? OWED : SERVED;
		} else if ((needs_all || state == IMPOSSIBLE) && host_must_serve(host, volume)) {
			state = OWED;
			*out_where = needs_all ? host->node : "any host";
		}
	}
	return state;
}

/* Waits until both volumes are served, or cannot be. Returns true in the first case. */
static bool services_await(uint64_t within_us)
{
	const uint64_t began_us = world.now_us;
	uint64_t owed_us[SERVICE_COUNT] = { 0 };

	for (;;) {
		enum state worst = SERVED;

		thread_sleep(2 * SECONDS);
		for (enum service service = 0; service < SERVICE_COUNT; service++) {
			const char *where = "";
			const enum state state = service_state(service, began_us, &where);

			worst = state > worst ? state : worst;
			owed_us[service] += state == OWED ? 2 * SECONDS : 0;
			if (owed_us[service] > NEVER_US) {
				world_fail("RETURNS %s is not served on %s; %s",
					   service_volume[service], where, advice_first_problem());
			}
			if (state != OWED && owed_us[service] > within_us) {
				world_fail("COST %s waits for %d s, and %d s would do",
					   service_volume[service],
					   (int)(owed_us[service] / SECONDS),
					   (int)(within_us / SECONDS));
			}
		}
		if (worst == SERVED ||
		    (worst == IMPOSSIBLE && world.now_us > began_us + OUTAGE_US)) {
			return worst == SERVED;
		}
	}
}

static bool hosts_miss_paths(void)
{
	return faults_since(1u << FAULT_path, world.now_us);
}

/* A flush that has failed is never repeated (V11). */
void verdicts_on_error(const struct model_volume *volume, enum io_kind kind, uint64_t began_us)
{
	const struct host *host = world.running->host;
	const bool is_better_elsewhere = truth_copies(volume, truth_disks_of(host)) == 0 &&
					 truth_copies(volume, truth_disks_in_reach()) > 0 &&
					 hosts_miss_paths();

	static uint64_t fails_until_us[HOSTS_MAX];

	/* A host notices a path that has returned only when it tries again (V37). */
	if (is_better_elsewhere) {
		fails_until_us[host->index] = world.now_us + VX_LOCAL_MS * MS;
	}

	/* A host learns only after the merge of the rings that the others have gone on (R14). */
	const bool was_apart = host->apart_us != 0 && host->apart_us + SECONDS > began_us;

	if (kind != IO_FLUSH && world.now_us < began_us + OUTAGE_WAIT_US &&
	    truth_copies(volume, truth_disks_alive()) > 0 &&
	    !exempts(FAILS_OVER, world.now_us < fails_until_us[host->index] || was_apart)) {
		world_fail("COST a %s of %s fails on %s after %d s, although it could wait",
			   kind == IO_READ ? "read" : "write", volume->vol->name,
			   world.running->host->node, (int)((world.now_us - began_us) / SECONDS));
	}
}

/* ---- TRUE ---- */

static bool host_is_needed(const struct host *host)
{
	const unsigned int all = truth_disks_readable(), rest = all & ~local_disks_of(host);
	bool is_needed = truth_share_of_copies(all) >= 0 && truth_share_of_copies(rest) < 0;

	for (enum service service = 0; services_run() && service < SERVICE_COUNT; service++) {
		const struct model_volume *volume = model_named(service_volume[service]);

		is_needed |= truth_copies(volume, all) > 0 && truth_copies(volume, rest) == 0;
	}
	return services_run() && is_needed;
}

bool verdicts_may_keep_host(const struct host *host)
{
	const unsigned int gone = ~truth_disks_readable() | local_disks_of(host);
	bool is_needed = host_is_needed(host);

	for (size_t i = 0; services_run() && i < model.count; i++) {
		const struct model_volume *volume = model.volume[i];

		is_needed |= volume->present && volume->vol->link != NULL &&
			     damage_takes_store(volume->records, volume->vol, gone);
	}
	return is_needed;
}

static bool host_leaves_quorum(const struct host *host)
{
	for (unsigned int i = 0; i < world.host_count; i++) {
		if (&world.host[i] != host && truth_host_can_run(&world.host[i]) &&
		    !corosync_has_quorum(&world.host[i], 1)) {
			return false;
		}
	}
	return true;
}

static bool others_are_served(const struct host *host)
{
	for (unsigned int i = 0; i < world.host_count; i++) {
		if (&world.host[i] != host && truth_host_can_run(&world.host[i]) &&
		    services_served_us(SERVICE_WEB, &world.host[i]) + 4 * SECONDS > world.now_us) {
			return true;
		}
	}
	return false;
}

static bool host_may_stop(const struct host *host)
{
	return !others_are_served(host) || (!host_is_needed(host) && host_leaves_quorum(host));
}

/* Returns NULL, or the claim of the status that is false. */
static const char *status_find_lie(const struct json_object *status)
{
	const bool is_ok = fact_is(status, "health", "ok");

	FACT_FOR_EACH (item, status, "volumes") {
		const struct model_volume *volume = model_named(fact_text(item, "name"));

		if (volume == NULL || volume->vol->link != NULL || volume->vol->store != NULL ||
		    model_known_blocks(volume, 0) == 0) {
			continue;
		}

		const int64_t copies = truth_copies(volume, truth_disks_alive());
		const int64_t in_reach = truth_copies(volume, truth_disks_readable());

		if (fact_number(item, "mirrors_up_to_date") > copies) {
			return "more mirrors are up to date than there are";
		}
		if (is_ok && in_reach < fact_number(item, "mirrors")) {
			return "OK, although a mirror is gone";
		}
		if (fact_is(item, "redundancy", "full") && in_reach < 2) {
			return "full, although a mirror is gone";
		}
	}
	FACT_FOR_EACH (item, status, "hosts") {
		const struct host *host = &world.host[fact_text(item, "name")[0] - 'a'];

		if (fact_flag(item, "can_stop") && truth_host_can_run(host) &&
		    !host_may_stop(host)) {
			return "a host is stoppable that the others need";
		}
	}
	return NULL;
}

static const char *info_find_lie(struct host *host)
{
	struct shell_job *job = shell_start(host, "vxinfo -g data");

	for (char *rest = shell_wait(job, NOTICE_US) == 0 ? job->output : NULL, *line = NULL;
	     (line = strsep(&rest, "\n")) != NULL;) {
		const bool is_startable = strstr(line, " Startable") != NULL;
		const struct model_volume *volume = model_named(strsep(&line, " "));

		if (is_startable && volume != NULL && volume->vol->link == NULL &&
		    truth_copies(volume, truth_disks_readable()) == 0) {
			return "a volume is startable that has no mirror in reach";
		}
	}
	return NULL;
}

/* A status that says that it cannot know, or that the cluster stands still, claims nothing. */
static void status_check(void)
{
	const uint64_t until_us = world.now_us + NOTICE_US;

	for (struct host *host = world.host; host < world.host + world.host_count;) {
		struct json_object *status = truth_host_can_run(host) ? advice_status(host) : NULL;
		const struct json_object *cluster = fact_get(status, "cluster");
		const bool claims =
			fact_is(cluster, "state", "member") && !fact_flag(cluster, "frozen");
		const char *lie = claims ? status_find_lie(status) : NULL;

		FACT_FOR_EACH (item, status, "volumes") {
			if (claims && lie == NULL && fact_is(item, "state", "stopped")) {
				lie = info_find_lie(host);
				break;
			}
		}
		json_object_put(status);
		if (lie != NULL && world.now_us > until_us) {
			world_fail("TRUE on %s the status says: %s", host->node, lie);
		}
		if (lie != NULL) {
			thread_sleep(5 * SECONDS);
		} else {
			host++;
		}
	}
}

/* ---- steps ---- */

void verdicts_play_standby(const struct step *step)
{
	struct host *host = step_host(step);
	const uint64_t until_us = world.now_us + NOTICE_US;

	/* The answer may lag as the status does, in both directions. */
	while ((shell_run(host, "vxclustadm maystop") == 0) && !host_may_stop(host)) {
		if (world.now_us > until_us) {
			world_fail("TRUE maystop lets %s go, which the others need", host->node);
		}
		thread_sleep(5 * SECONDS);
	}
	(void)restarts_stop(1u << host->index, 0);
}

void verdicts_play_settle(const struct step *step)
{
	(void)services_await(step->within_us);
	status_check();
}

static bool group_recovers(void)
{
	for (size_t i = 0; i < model.config->n_plex; i++) {
		if (plex_is_attaching(model.config->plex[i])) {
			return true;
		}
	}
	for (size_t i = 0; i < model.config->n_vol; i++) {
		if (volume_needs_sync(model.config->vol[i])) {
			return true;
		}
	}
	return false;
}

void verdicts_play_await_recovery(const struct step *)
{
	const uint64_t until_us = world.now_us + RECOVERY_US;

	while (!group_recovers() && world.now_us < until_us) {
		thread_sleep(100 * MS);
	}
}

/* ---- ADVICE ---- */

static bool data_are_left(void)
{
	for (enum service service = 0; service < SERVICE_COUNT; service++) {
		const struct model_volume *volume = model_named(service_volume[service]);
		const Vx__Config *config = volume->records;
		bool is_left = false;

		for (size_t i = 0; i < config->n_plex; i++) {
			const Vx__Plex *plex = config->plex[i];
			const unsigned int disks = copies_plex_disks(config, plex);

			is_left |= plex->vol_rid == volume->vol->rid && !plex->is_log &&
				   !plex_is_attaching(plex) && disks != 0 &&
				   (disks & ~truth_disks_alive()) == 0;
		}
		if (exempts(NO_DATA, !is_left)) {
			return false;
		}
	}
	return true;
}

static bool any_host_is_up(void)
{
	return host_any(FOR_CHOICES) != NULL;
}

/* No advice can switch a host off that should be running. */
static void fencer_repair_if_needed(void)
{
	for (unsigned int i = 0; i < world.host_count; i++) {
		while (world.host[i].up && fencer_is_pending(&world.host[i]) &&
		       fencer_is_broken()) {
			fencer_set_broken(false);
		}
	}
}

static bool services_are_back(void)
{
	fencer_repair_if_needed();
	const uint64_t began_us = world.now_us;
	const char *where = NULL;

	while (world.now_us < began_us + PATIENCE_US) {
		thread_sleep(2 * SECONDS);
		if (service_state(SERVICE_DB, began_us, &where) == SERVED &&
		    service_state(SERVICE_WEB, began_us, &where) == SERVED) {
			return true;
		}
	}
	return false;
}

/* Returns the name of a volume that lacks a mirror for which there is a place, or NULL. */
static const char *volume_find_degraded(void)
{
	const unsigned int disks = truth_disks_in_reach();

	for (size_t i = 0; i < model.count; i++) {
		const struct model_volume *volume = model.volume[i];

		if (volume->present && volume->vol->link == NULL && volume->vol->store == NULL &&
		    model_known_blocks(volume, 0) > 0 && disks == (1u << san.disk_count) - 1 &&
		    (copies_tally(volume).mirrors < 2 || truth_copies(volume, disks) < 2)) {
			return volume->vol->name;
		}
	}
	return NULL;
}

static bool redundancy_is_back(void)
{
	const uint64_t until_us = world.now_us + PATIENCE_US;

	while (volume_find_degraded() != NULL) {
		if (world.now_us > until_us) {
			return false;
		}
		thread_sleep(2 * SECONDS);
	}
	return true;
}

static void advice_lead(bool (*is_reached)(void), const char *goal)
{
	for (unsigned int round = 0; round == 0 || !is_reached(); round++) {
		if (round == ADVICE_ROUNDS) {
			world_fail("ADVICE %s does not come back; %s", goal,
				   advice_first_problem());
		}
		advice_follow();
	}
}

/* A dead server is replaced by a new one of the same name, and the fence device is repaired. */
static bool hardware_renew(void)
{
	bool is_new = false;

	for (struct host *host = world.host; host < world.host + world.host_count; host++) {
		if (!host->up && !host->is_removed && host->power_cuts > 0) {
			admin_erase_state(host);
			is_new = true;
		}
		is_new |= host->up && fencer_is_pending(host); /* It is about to boot. */
	}
	while (fencer_is_broken()) {
		fencer_set_broken(false);
	}
	faults_heal_all();
	return is_new;
}

static bool disks_need_replacing(void)
{
	for (size_t i = 0; i < model.config->n_dm; i++) {
		const struct san_disk *disk = san_disk_with_id(model.config->dm[i]->diskid);

		if (disk == NULL || (disk->dead && (disk->host == NULL || disk->host->up))) {
			return true;
		}
	}
	return false;
}

static void data_check(void)
{
	struct host *host = NULL;

	services_stop();
	checks_copies();
	for (unsigned int i = 0; i < world.host_count; i++) {
		host = front_has_device_named(&world.host[i], "web") ? &world.host[i] : host;
	}
	restore_accept_new_space(host);
	for (size_t i = 0; i < model.count; i++) {
		struct model_volume *volume = model.volume[i];

		if (volume->present &&
		    (model_known_blocks(volume, 0) > 0 || volume->block[0].is_new) &&
		    (volume->vol->link == NULL ||
		     link_is_valid(volume->records, volume->vol->link)) &&
		    !damage_takes_data(volume->records, volume->vol, ~truth_disks_alive()) &&
		    !volume_awaits_image(volume->vol) && !volume_is_backup_snapshot(volume->vol) &&
		    application_pass(host, volume, false) != 0) {
			world_fail("ADVICE volume %s cannot be read in the end", volume->vol->name);
		}
	}
}

void verdicts_play_recover(const struct step *step)
{
	const bool is_served = services_await(step->within_us);

	status_check();
	if (!data_are_left()) {
		return;
	}
	fencer_repair_if_needed();
	if (!is_served && any_host_is_up()) {
		advice_lead(services_are_back, "the service");
	}
	if (hardware_renew()) {
		thread_sleep(BOOT_US);
		if (!services_await(NEVER_US)) {
			advice_lead(services_are_back, "the service");
		}
	}
	if (disks_need_replacing() || !redundancy_is_back()) {
		advice_lead(redundancy_is_back, "the redundancy");
	}
	status_check();
	data_check();
}
