// SPDX-License-Identifier: GPL-2.0-or-later
/* The rules on disks that nodes serve to each other, and the facts that they need of a group. */
#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

#include "base/limits.h"
#include "base/model/hosts.h"
#include "base/model/volume.h"
#include "vxconfigd/cmd/check/check_gather.h"
#include "vxconfigd/cmd/check/check_rules.h"

/* The agent waits for a resync during all but the last minute of its stop. */
#define STOP_TIMEOUT_LEAST_S 600

/* ---- facts ---- */

/* Returns true if the host has a mirror of the volume, and other hosts have all its logs. */
static bool host_lacks_log(const Vx__Config *config, const Vx__Vol *vol, const char *host)
{
	bool has_mirror = false, has_log = false;

	for_each_plex_of (plex, config, vol) {
		for_each_subdisk_of (sd, config, plex) {
			const char *place = subdisk_disk(config, sd)->host;

			has_mirror |= !plex->is_log && strcmp(place, host) == 0;
			has_log |= plex->is_log && (place[0] == '\0' || strcmp(place, host) == 0);
		}
	}
	return has_mirror && !has_log && volume_plexes(config, vol).logs > 0;
}

static void gather_host(const Vx__Config *config, const char *host, struct json_object *facts)
{
	const bool is_missing[VX_DISKS_MAX] = { false };
	bool *is_needed = host_needed_volumes(config, is_missing, host);
	struct json_object *item = fact_add_item(facts, "hosts");

	fact_set_text(item, "group", "%s", config->dg->name);
	fact_set_text(item, "name", "%s", host);
	fact_set_flag(item, "has_quorum", host_has_quorum_copies(config, is_missing, host));
	for (size_t i = 0; i < config->n_vol; i++) {
		if (is_needed[i] && config->vol[i]->upper_rid == 0) {
			fact_add_word(item, "needed_by", config->vol[i]->name);
		}
		if (host_lacks_log(config, config->vol[i], host)) {
			fact_add_word(item, "lacks_log_of", config->vol[i]->name);
		}
	}
	free(is_needed);
}

void check_gather_hosts(const Vx__Config *config, struct json_object *facts)
{
	for (size_t i = 0; i < config->n_dm; i++) {
		if (host_begins_at(config, i)) {
			gather_host(config, config->dm[i]->host, facts);
		}
	}
	if (config->dg->ioship) {
		fact_add_word(facts, "shipping", config->dg->name);
	}
}

/* ---- rules ---- */

/* Without a connection to another host, only the settings can tell. */
static void check_token_link(struct check *check, const struct json_object *links)
{
	const bool is_only = fact_number(check->corosync, "links") < 2;
	const struct json_object *shared = NULL;

	FACT_FOR_EACH (link, links, "data_links") {
		shared = fact_is(link, "state", "used") && fact_flag(link, "has_token") ? link
											: shared;
	}
	if (is_only ||
	    (fact_count(links, "data_links") == 0 && fact_is(check->conf, "data_link", "0"))) {
		check_add(check, CHECK_WARNING, "hosts.link",
			  "The data of volumes share Corosync's %s link. They are slowed down for "
			  "the "
			  "sake of the token, and have no other link to move to.",
			  is_only ? "only" : "first");
		check_remedy(check, "%s",
			     is_only ? "Give Corosync a second link, on a network of its own."
				     : "Remove data_link from vxha.conf.");
	} else if (shared != NULL) {
		check_add(
			check, CHECK_WARNING, "hosts.link",
			"The data for node %s share link %s with Corosync's token, and are slowed "
			"down for its sake.",
			fact_text(shared, "node"), fact_text(shared, "link"));
		check_remedy(check,
			     "Repair the other link, remove data_link from vxha.conf, or set "
			     "link_mode to passive in corosync.conf and restart Corosync. That "
			     "restart moves or stops the node's services.");
	}
	check_else_ok(check, "hosts.link", "The data of volumes have a link of their own.");
}

static void check_connections(struct check *check, const struct json_object *links)
{
	bool is_encrypted = true;

	FACT_FOR_EACH (link, links, "data_links") {
		is_encrypted &= fact_is(link, "state", "down") || fact_flag(link, "encrypted");
		if (!fact_is(link, "text", "")) {
			check_add(check,
				  fact_flag(link, "node_is_reached") ? CHECK_WARNING : CHECK_ERROR,
				  "hosts.connect", "%s", fact_text(link, "text"));
			check_remedy(check, "%s", fact_text(link, "remedy"));
		}
	}
	if (fact_count(links, "data_links") > 0) {
		check_else_ok(check, "hosts.connect",
			      "This node reaches each host on all its data links, %s.",
			      is_encrypted ? "with TLS" : "without encryption");
	}
}

static void check_links(struct check *check)
{
	const struct json_object *links = fact_get(check->facts, "links");

	check_connections(check, links);
	if (!check_needs_corosync(check, "hosts.link")) {
		return;
	}
	check_token_link(check, links);
	if (fact_flag(check->corosync, "lacks_key")) {
		check_add(check, CHECK_WARNING, "hosts.key",
			  "Corosync's key %s is missing. After its next boot this node can neither "
			  "serve nor use exported disks.",
			  fact_text(check->corosync, "key_file"));
		check_remedy(check, "Copy that file from another node.");
	}
}

static void check_layout(struct check *check)
{
	FACT_FOR_EACH (host, check->storage, "hosts") {
		const char *group = fact_text(host, "group"), *name = fact_text(host, "name");

		if (fact_count(host, "needed_by") > 0) {
			check_add(check, CHECK_WARNING, "hosts.mirrors",
				  "Without node %s, these volumes of group %s have no up-to-date "
				  "mirror: %s.",
				  name, group, check_names_of(host, "needed_by").text);
			check_remedy(check,
				     "Wait for their resync, or run vxassist -g %s mirror VOLUME "
				     "'!host:%s'.",
				     group, name);
		}
		if (fact_count(host, "lacks_log_of") > 0) {
			check_add(
				check, CHECK_WARNING, "hosts.mirrors",
				"Node %s has a mirror but no log of these volumes of group %s: %s. "
				"The crash of another node can cost a full copy.",
				name, group, check_names_of(host, "lacks_log_of").text);
			check_remedy(check, "Run vxassist -g %s addlog VOLUME host:%s.", group,
				     name);
		}
		if (fact_flag(host, "has_quorum")) {
			check_add(check, CHECK_WARNING, "hosts.copies",
				  "Node %s has most configuration copies of group %s, which is "
				  "disabled without it.",
				  name, group);
			check_remedy(
				check,
				"Add a disk of another node. A group that was made with nconfig= "
				"does not spread its copies over the nodes.");
		}
	}
	check_else_ok(check, "hosts.mirrors", "Every volume outlasts the loss of any one node.");
	check_else_ok(check, "hosts.copies", "No node has most configuration copies of a group.");
}

static void check_cluster(struct check *check)
{
	if (fact_flag(fact_get(check->facts, "coverage"), "reservation_fencing")) {
		check_add(check, CHECK_ERROR, "hosts.fencing",
			  "A node that is fenced by reservations keeps its local disks, so that "
			  "fencing does not count, and the volumes stay frozen.");
		check_remedy(check, "Use fencing that stops the node: a power switch, or SBD.");
	}
	FACT_FOR_EACH (resource, check->pacemaker, "resources") {
		if (fact_is(resource, "agent", "vxclust") &&
		    fact_number(resource, "stop_timeout_s") < STOP_TIMEOUT_LEAST_S) {
			check_add(
				check, CHECK_WARNING, "hosts.stop",
				"The stop time-out of %s is %" PRId64 " s. A node that is stopped "
				"does not wait longer for a resync from its mirror.",
				fact_text(resource, "id"), fact_number(resource, "stop_timeout_s"));
			check_remedy(check, "Raise it to the time of your longest resync.");
		}
	}
}

static void check_shipping(struct check *check)
{
	FACT_FOR_EACH (disk, check->storage, "disks") {
		for (size_t i = 0; fact_word(check->storage, "shipping", i) != NULL; i++) {
			if (fact_flag(disk, "queues") &&
			    fact_is(disk, "group", fact_word(check->storage, "shipping", i))) {
				check_add(
					check, CHECK_WARNING, "hosts.ioship",
					"Multipath queues the I/O to disk %s while no path is up, "
					"so it is not shipped.",
					fact_text(disk, "name"));
				check_remedy(check, "Set `no_path_retry fail` in multipath.conf.");
			}
		}
	}
}

void check_hosts(struct check *check)
{
	const bool has_exports = fact_count(check->storage, "hosts") > 0;

	if (has_exports || fact_count(check->storage, "shipping") > 0 ||
	    fact_count(fact_get(check->facts, "links"), "data_links") > 0) {
		check_links(check);
		check_shipping(check);
	}
	if (has_exports) {
		check_layout(check);
		check_cluster(check);
	}
}
