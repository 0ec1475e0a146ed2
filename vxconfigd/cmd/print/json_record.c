// SPDX-License-Identifier: GPL-2.0-or-later
/* Records of a group as JSON: vxprint --json. */
#include <string.h>

#include "base/format/map_size.h"
#include "vxconfigd/cmd/print/json.h"
#include "vxconfigd/cmd/print/print_link.h"
#include "vxconfigd/cmd/print/print_policy.h"
#include "vxconfigd/cmd/print/print_record.h"
#include "vxconfigd/cmd/cli/words.h"

static void json_record_dg(struct json_object *object, const Vx__Dg *dg)
{
	json_add_text(object, "id", dg->dgid);
	if (dg->clone_of[0] != '\0') {
		json_add_text(object, "clone_of", dg->clone_of);
	}
	json_add_bool(object, "shared", dg->shared);
	json_add_number(object, "minor_base", dg->minor_base);
	json_add_number(object, "version", dg->version);
}

static void json_record_dm(struct json_object *object, const Vx__Dm *dm)
{
	json_add_text(object, "device", dm->device);
	json_add_text(object, "disk_id", dm->diskid);
	if (dm->host[0] != '\0') {
		json_add_text(object, "exported_by", dm->host);
	}
	json_add_number(object, "public_offset", dm->pub_offset);
	json_add_number(object, "public_length", dm->pub_len);
	json_add_number(object, "private_length", dm->priv_len);
	json_policy(object, dm->spare, dm->nohotuse, dm->reserve);
	json_add_bool(object, "failing", dm->failing);
	json_policy_tag_list(object, dm->tag, dm->n_tag);
	json_add_bool(object, "config_copy", dm->nconfig);
}

static void json_record_vol(struct json_object *object, const Vx__Config *config, const Vx__Vol *vol)
{
	const Vx__Vol *upper = listing_upper_of(config, vol);
	char mode[16];

	json_add_text(object, "usetype", vol->usetype);
	json_add_text(object, "kstate", word_enum(&vx__kstate__descriptor, (int)vol->kstate));
	json_add_text(object, "state", word_enum(&vx__vol_state__descriptor, (int)vol->state));
	json_add_number(object, "length", vol->len);
	json_add_text(object, "read_policy",
		      word_enum(&vx__read_policy__descriptor, (int)vol->read_policy));
	json_add_text(object, "preferred_plex", vol->prefer_plex);
	json_add_text(object, "mirror_across", vol->mirror_across);
	if (vol->allsites) {
		json_add_bool(object, "allsites", true);
		json_add_bool(object, "siteconsistent", vol->siteconsistent);
	}
	json_add_number(object, "minor", vol->minor);
	json_add_text(object, "guid", vol->guid);
	json_add_number(object, "region_length", vol->region_len);
	if (volume_has_maps(config, vol)) {
		json_add_number(object, "map_region_length", vol->grain_len);
	}
	json_add_bool(object, "exclusive", vol->exclusive);
	json_add_bool(object, "declared_shared", vol->declared_shared);
	json_add_bool(object, "fastresync", print_record_keeps(vol));
	json_add_bool(object, "block", vol->block);
	json_add_number(object, "sector_bytes", vol->sector_bytes);
	json_add_text(object, "comment", vol->comment);
	json_add_text(object, "user", print_record_account(vol->user));
	json_add_text(object, "group", print_record_account(vol->group));
	snprintf(mode, sizeof(mode), "%04o", print_record_permissions(vol));
	json_add_text(object, "mode", mode);
	if (vol->checksums) {
		json_add_bool(object, "checksums", true);
	}
	if (vol->n_tag > 0) {
		json_policy_tag_list(object, vol->tag, vol->n_tag);
	}
	if (vol->zeroing != 0) {
		json_add_bool(object, "zeroing", true);
	}
	if (vol->sync_tag[0] != '\0') {
		json_add_text(object, "task_tag", vol->sync_tag);
	}
	if (listing_origin_of(config, vol) != NULL) {
		json_add_text(object, "snapshot_of", listing_origin_of(config, vol)->name);
	}
	print_link_json(object, config, vol);
	if (upper != NULL) {
		json_add_text(object, "subvolume_of", upper->name);
		json_add_number(object, "column", vol->column);
	}
}

static void json_record_plex(struct json_object *object, const Vx__Config *config,
			     const Vx__Plex *plex)
{
	const Vx__Vol *vol = listing_vol_of(config, plex);

	json_add_text(object, "volume", vol != NULL ? vol->name : "");
	json_add_text(object, "kstate", word_enum(&vx__kstate__descriptor, (int)plex->kstate));
	json_add_text(object, "state", word_plex_state(plex));
	json_add_number(object, "length", plex->len);
	json_add_bool(object, "log_only", plex->is_log);
	if (plex->unreadable[0] != '\0') {
		json_add_text(object, "unreadable_sectors", plex->unreadable);
	}
	json_add_text(object, "layout", print_record_layout(plex));
	json_add_number(object, "columns", plex->columns);
	json_add_number(object, "stripe_width", plex->stripe_width);
	if (plex->moves_for != 0) {
		json_add_text(object, "moves_for", print_policy_plex_name(config, plex->moves_for));
	}
	json_add_text(object, "mode", print_record_mode(plex));
	json_add_bool(object, "fastresync", print_record_lacks_changes(config, plex));
	if (print_record_has_proof(config, plex)) {
		json_add_bool(object, "heartbeat_recorded", true);
	}
	if (plex->detached_by_command) {
		json_add_bool(object, "detached_by_command", true);
	}
	if (plex->snapshot && !plex->is_log) {
		json_add_bool(object, "snapshot_mirror", true);
	}
}

static void json_record_sd(struct json_object *object, const Vx__Config *config, const Vx__Sd *sd)
{
	const Vx__Plex *plex = listing_plex_of(config, sd);
	const Vx__Dm *dm = listing_dm_of(config, sd);

	json_add_text(object, "plex", plex != NULL ? plex->name : "");
	json_add_text(object, "disk", dm != NULL ? dm->name : "");
	json_add_text(object, "device", dm != NULL ? dm->device : "");
	json_add_number(object, "disk_offset", sd->disk_offset);
	json_add_number(object, "length", sd->len);
	json_add_number(object, "column", sd->column);
	json_add_number(object, "plex_offset", sd->plex_offset);
	if (sd->orig_disk[0] != '\0') {
		json_add_text(object, "original_disk", sd->orig_disk);
		json_add_number(object, "original_offset", sd->orig_offset);
	}
}

void json_record(struct json_object *object, const Vx__Config *config,
		 const struct listing_item *item)
{
	json_add_text(object, "type", listing_class_text(item->class));
	json_add_text(object, "name", listing_name(item));
	switch (item->class) {
	case LISTING_DG:
		json_record_dg(object, item->dg);
		break;
	case LISTING_DM:
		json_record_dm(object, item->dm);
		break;
	case LISTING_VOL:
		json_record_vol(object, config, item->vol);
		break;
	case LISTING_PLEX:
		json_record_plex(object, config, item->plex);
		break;
	case LISTING_SD:
		json_record_sd(object, config, item->sd);
		break;
	case LISTING_CLASS_COUNT:
		break;
	}
}
