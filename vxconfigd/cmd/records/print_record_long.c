// SPDX-License-Identifier: GPL-2.0-or-later
/* Records of a group as blocks of lines: vxprint -l. */
#include <inttypes.h>
#include <string.h>
#include <time.h>

#include "base/format/map_size.h"
#include "base/model/new_space.h"
#include "base/paths.h"
#include "vxconfigd/cmd/print/print_link.h"
#include "vxconfigd/cmd/print/print_policy.h"
#include "vxconfigd/metadata/snapshot/instant.h"
#include "vxconfigd/cmd/print/print_record.h"
#include "vxconfigd/cmd/print/no_device.h"
#include "vxconfigd/cmd/print/print_table.h"
#include "vxconfigd/cmd/print/unit.h"
#include "vxconfigd/cmd/cli/words.h"

#define LENGTH(sectors) unit_format(sectors, list->unit).text

/* "a,b,c": the plexes of a volume. */
static void print_long_plexes(const struct listing *list, const Vx__Vol *vol, FILE *out)
{
	const struct listing_item *plex;
	size_t count = listing_plexes_of(list, vol, &plex);

	for (size_t i = 0; i < count; i++) {
		fprintf(out, "%s%s", i > 0 ? "," : "", plex[i].plex->name);
	}
	fprintf(out, "%s\n", count == 0 ? "(none)" : "");
}

/* "a(offset:length:disk offset),b(...)": the subdisks of a plex. */
static void print_long_subdisks(const struct listing *list, const Vx__Plex *plex, FILE *out)
{
	const struct listing_item *item;
	size_t count = listing_subdisks_of(list, plex, &item);

	for (size_t i = 0; i < count; i++) {
		const Vx__Sd *sd = item[i].sd;

		fprintf(out, "%s%s(%s:%s:%s)", i > 0 ? "," : "", sd->name, LENGTH(sd->plex_offset), LENGTH(sd->len),
			LENGTH(sd->disk_offset));
	}
	fprintf(out, "%s\n", count == 0 ? "(none)" : "");
}

static void print_long_dg(const Vx__Dg *dg, FILE *out)
{
	fprintf(out, "Group:    %s\n", dg->name);
	fprintf(out, "info:     dgid=%s version=%" PRIu32 "\n", dg->dgid, dg->version);
	fprintf(out, "owner:    %s=%s\n", dg->shared ? "cluster" : "host",
		dg->shared ? dg->cluster : dg->host);
	fprintf(out, "policies: detach=%s activation=%s\n",
		dg->detach_policy == VX__DETACH_POLICY__DETACH_LOCAL ? "local" : "global",
		word_activation(dg->activation));
	fprintf(out, "minors:   >= %" PRIu32 "\n", dg->minor_base);
}

static void print_long_dm(const struct listing *list, const Vx__Dm *dm, FILE *out)
{
	fprintf(out, "Disk:     %s\n", dm->name);
	fprintf(out, "info:     diskid=%s\n", dm->diskid);
	fprintf(out, "assoc:    device=%s type=auto\n", dm->device);
	fprintf(out, "flags:    autoconfig%s%s%s\n", dm->nconfig ? " configcopy" : "", dm->failing ? " failing" : "",
		print_policy_words(dm->spare, dm->nohotuse, dm->reserve));
	print_policy_tags(dm->tag, dm->n_tag, out);
	fprintf(out, "device:   pub_offset=%s pub_len=%s priv_len=%s\n", LENGTH(dm->pub_offset), LENGTH(dm->pub_len),
		LENGTH(dm->priv_len));
}

static const char *print_long_read_policy(Vx__ReadPolicy policy)
{
	/* SELECT reads from whichever plex answers best; among equals in turn */
	return policy == VX__READ_POLICY__READ_SELECT
		       ? "SELECT (round-robin)"
		       : word_enum(&vx__read_policy__descriptor, (int)policy);
}

/* Length of its logs; the shortest, if they differ. */
static uint64_t print_long_log(const struct listing *list, const Vx__Vol *vol)
{
	const struct listing_item *item;
	size_t count = listing_plexes_of(list, vol, &item);
	uint64_t shortest = 0;

	for (size_t i = 0; i < count; i++) {
		const struct listing_item *sd;

		if (item[i].plex->is_log && listing_subdisks_of(list, item[i].plex, &sd) > 0 &&
		    (shortest == 0 || sd->sd->len < shortest)) {
			shortest = sd->sd->len;
		}
	}
	return shortest;
}

static void print_long_text(const char *label, const char *text, FILE *out)
{
	if (text[0] != '\0') {
		fputs(label, out);
		print_text(text, out);
		fputc('\n', out);
	}
}

static void print_long_scrub(const Vx__Scrub *scrub, FILE *out)
{
	time_t seconds = scrub != NULL ? (time_t)scrub->time_s : 0;
	struct tm local;
	char date[32];

	if (scrub != NULL && localtime_r(&seconds, &local) != NULL && strftime(date, sizeof(date), "%FT%T", &local) > 0) {
		fprintf(out, "verified: date=%s differences=%" PRIu64 "%s\n", date, scrub->places,
			scrub->fixed ? " (repaired)" : "");
	}
}

static void print_long_instant(const struct listing *list, const Vx__Vol *vol, FILE *out)
{
	const Vx__Config *config = list->config;
	const Vx__Store *store = vol->store;

	if (vol->link != NULL) {
		fprintf(out, "link:     kind=%s state=%s source=%s store=%s\n", print_link_kind(vol),
			print_link_state(config, vol), print_link_volume(config, vol->link->source_rid),
			print_link_volume(config, vol->link->store_rid));
		print_long_text("invalid:  ", link_is_valid(config, vol->link) ? "" : link_fault_text(vol->link), out);
	}
	if (volume_is_cache(vol)) {
		fprintf(out, "cache:    name=%s autogrow=%s autogrowby=%s maxautogrow=%s highwatermark=%" PRIu32 "\n",
			store->cache, store->autogrow ? "on" : "off", LENGTH(store->grow_len ?: vol->len / 5),
			LENGTH(store->max_len), store->highwater);
	} else if (store != NULL) {
		fputs("map:      the volume records how far another one is filled\n", out);
	}
}

static void print_long_vol(const struct listing *list, const Vx__Vol *vol, FILE *out)
{
	const char *group = list->config->dg != NULL ? list->config->dg->name : "-";

	fprintf(out, "Volume:   %s\n", vol->name);
	fprintf(out, "info:     len=%s\n", LENGTH(vol->len));
	fprintf(out, "type:     usetype=%s\n", vol->usetype);
	fprintf(out, "state:    state=%s kernel=%s\n",
		word_enum(&vx__vol_state__descriptor, (int)vol->state),
		word_enum(&vx__kstate__descriptor, (int)vol->kstate));
	fprintf(out, "assoc:    plexes=");
	print_long_plexes(list, vol, out);
	fprintf(out, "policies: read=%s%s%s\n", print_long_read_policy(vol->read_policy),
		vol->prefer_plex[0] != '\0' ? " preferred=" : "", vol->prefer_plex);
	fprintf(out, "flags:    exclusive=%s fastresync=%s block=%s%s\n",
		vol->exclusive ? "on" : "off", print_record_keeps(vol) ? "on" : "off",
		vol->block ? "on" : "off", vol->declared_shared ? " declared_shared=on" : "");
	if (vol->allsites) {
		fprintf(out, "sites:    allsites=on siteconsistent=%s\n", vol->siteconsistent ? "on" : "off");
	}
	if (vol->mirror_across[0] != '\0') {
		fprintf(out, "alloc:    mirror=%s\n", vol->mirror_across);
	}
	if (vol->region_len > 0) {
		fprintf(out, "logging:  type=REGION loglen=%s regionlen=%s (enabled)\n",
			LENGTH(print_long_log(list, vol)), LENGTH(vol->region_len));
	} else {
		fprintf(out, "logging:  type=NONE\n");
	}
	if (volume_has_maps(list->config, vol)) {
		fprintf(out, "maps:     regionsize=%s\n", LENGTH(vol->grain_len));
	}
	fprintf(out, "device:   minor=%" PRIu32 " path=%s/dsk/%s/%s\n", vol->minor,
		path_device_dir(), group, vol->name);
	if (vol->sector_bytes != 0) {
		fprintf(out, "iosize:   min=%" PRIu32 " (bytes)\n", vol->sector_bytes);
	}
	fprintf(out, "perms:    user=%s group=%s mode=%04" PRIo32 "\n", print_record_account(vol->user),
		print_record_account(vol->group), print_record_permissions(vol));
	print_long_text("guid:     ", vol->guid[0] != '\0' ? vol->guid : "-", out);
	if (listing_origin_of(list->config, vol) != NULL) {
		fprintf(out, "snapshot: of=%s fastresync=%s\n", listing_origin_of(list->config, vol)->name,
			vol->origin_since != 0 ? "on" : "off");
	}
	print_long_instant(list, vol, out);
	print_policy_tags(vol->tag, vol->n_tag, out);
	if (vol->zeroing != 0) {
		fputs("zeroing:  the volume has no devices until it is filled with zeroes\n", out);
	}
	if (volume_awaits_pass(list->config, vol)) {
		fprintf(out, "zeroing:  writes wait for the zeroes from sector %llu to %llu\n",
			(unsigned long long)vol->new_space->first,
			(unsigned long long)vol->new_space->end);
	}
	print_long_text("task:     tag=", vol->sync_tag, out);
	if (vol->checksums) {
		fputs("scrub:    checksums=on\n", out);
	}
	print_long_scrub(vol->scrub, out);
	print_long_text("comment:  ", vol->comment, out);
}

static void print_long_plex(const struct listing *list, const Vx__Plex *plex, FILE *out)
{
	const Vx__Vol *vol = listing_vol_of(list->config, plex);
	char columns[64];

	fprintf(out, "Plex:     %s\n", plex->name);
	fprintf(out, "info:     len=%s%s\n", LENGTH(plex->len), plex->is_log ? " (log only)" : "");
	if (plex->unreadable[0] != '\0') {
		fprintf(out, "unreadable: %s\n", plex->unreadable);
	}
	fprintf(out, "type:     layout=%s ncol/width=%s\n", print_record_layout(plex),
		print_record_columns(list, plex, columns, sizeof(columns)));
	fprintf(out, "state:    state=%s kernel=%s io=%s\n",
		word_plex_state(plex),
		word_enum(&vx__kstate__descriptor, (int)plex->kstate),
		strcmp(print_record_mode(plex), "WO") == 0 ? "write-only" : "read-write");
	if (print_record_lacks_changes(list->config, plex)) {
		fprintf(out, "flags:    fastresync=on%s\n",
			print_record_has_proof(list->config, plex) ? " heartbeat=recorded" : "");
	}
	if (plex->detached_by_command) {
		fprintf(out, "detach:   by=command\n");
	}
	if (plex->moves_for != 0) {
		fprintf(out, "move:     for=%s\n", print_policy_plex_name(list->config, plex->moves_for));
	}
	fprintf(out, "assoc:    vol=%s sd=", vol != NULL ? vol->name : "(dissoc)");
	print_long_subdisks(list, plex, out);
}

static void print_long_sd(const struct listing *list, const Vx__Sd *sd, FILE *out)
{
	const Vx__Plex *plex = listing_plex_of(list->config, sd);
	const Vx__Dm *dm = listing_dm_of(list->config, sd);

	fprintf(out, "Subdisk:  %s\n", sd->name);
	fprintf(out, "info:     disk=%s offset=%s len=%s\n",
		dm != NULL ? dm->name : "-", LENGTH(sd->disk_offset), LENGTH(sd->len));
	if (plex != NULL) {
		fprintf(out, "assoc:    plex=%s column=%" PRIu32 " offset=%s\n",
			plex->name, sd->column, LENGTH(sd->plex_offset));
	} else {
		fprintf(out, "assoc:    (dissoc)\n");
	}
	fprintf(out, "device:   device=%s\n", dm != NULL ? dm->device : "-");
	if (sd->orig_disk[0] != '\0') {
		fprintf(out, "reloc:    orig_dmname=%s orig_dmoffset=%s\n", sd->orig_disk, LENGTH(sd->orig_offset));
	}
}

static void print_long_item(const struct listing *list, const struct listing_item *item, FILE *out)
{
	switch (item->class) {
	case LISTING_DG:
		print_long_dg(item->dg, out);
		break;
	case LISTING_DM:
		print_long_dm(list, item->dm, out);
		break;
	case LISTING_VOL:
		print_long_vol(list, item->vol, out);
		break;
	case LISTING_PLEX:
		print_long_plex(list, item->plex, out);
		break;
	case LISTING_SD:
		print_long_sd(list, item->sd, out);
		break;
	case LISTING_CLASS_COUNT:
		break;
	}
	if (no_device(list, item)) {
		fprintf(out, "failure:  NODEVICE\n");
	}
}

void print_record_long(const struct listing *list, FILE *out)
{
	for (size_t i = 0; i < list->count; i++) {
		if (i > 0) {
			fputc('\n', out);
		}
		print_long_item(list, &list->item[i], out);
	}
}
