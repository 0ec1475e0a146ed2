// SPDX-License-Identifier: GPL-2.0-or-later
/* Turns the changes of the disk groups into backup files (D36). */
#include "vxconfigd/store/backup_writer.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/queue.h>
#include <unistd.h>

#include "base/errors.h"
#include "vxconfigd/describe/backup_file.h"
#include "vxconfigd/metadata/record/freed.h"
#include "vxconfigd/metadata/record/record.h"

#define KEPT_MAX 8 /* versions from before a removal that wait in memory for their write */

struct version {
	Vx__Config *config;
	Vx__Description *head;
	bool unwritten;
};

/* The writer's own copy of one group's configuration. */
struct shadow {
	LIST_ENTRY(shadow) next;
	char dgid[DISK_ID_SIZE];
	struct version current;
	bool imported;
	bool has_user_change; /* since the last write */
	char *disposable;     /* the last file, if only automatic changes led to it */
	struct version kept[KEPT_MAX];
	size_t kept_count;
	bool removing; /* only removals have followed the last kept version */
};

struct backup_writer {
	char *root;
	LIST_HEAD(, shadow) shadows;
	const struct backup_pass *pass;
	int error;
	char reason[VX_REASON_MAX];
};

struct backup_writer *backup_writer_create(const char *root)
{
	struct backup_writer *writer = record_alloc(1, sizeof(*writer));

	writer->root = proto_string(root);
	return writer;
}

static void version_free(struct version *version)
{
	proto_free(version->config);
	proto_free(version->head);
	*version = (struct version){ 0 };
}

static void shadow_free(struct shadow *shadow)
{
	LIST_REMOVE(shadow, next);
	version_free(&shadow->current);
	for (size_t i = 0; i < shadow->kept_count; i++) {
		version_free(&shadow->kept[i]);
	}
	free(shadow->disposable);
	free(shadow);
}

void backup_writer_free(struct backup_writer *writer)
{
	struct shadow *following;

	for (struct shadow *shadow = LIST_FIRST(&writer->shadows); shadow != NULL;
	     shadow = following) {
		following = LIST_NEXT(shadow, next);
		shadow_free(shadow);
	}
	free(writer->root);
	free(writer);
}

/* ---- files ---- */

static const char *pass_udid_of(const void *ctx, const char *diskid)
{
	const struct backup_pass *pass = ctx;

	for (size_t i = 0; i < pass->disk_count; i++) {
		if (strcmp(pass->disk[i]->diskid, diskid) == 0) {
			return pass->disk[i]->udid;
		}
	}
	return NULL;
}

[[nodiscard]] static bool version_write(struct backup_writer *writer, struct version *version,
					bool before_removal, char *out_path)
{
	const struct description_style style = { true, pass_udid_of, writer->pass };
	char directory[PATH_MAX];
	int error;

	backup_directory(writer->root, version->config->dg, directory);
	backup_path(directory, version->config, before_removal, out_path);
	error = backup_file_save(out_path, version->config, version->head, &style);
	if (error != 0) {
		writer->error = error;
		snprintf(writer->reason, sizeof(writer->reason), "%.400s: %s", directory,
			 vx_strerror(error));
	}
	version->unwritten = error != 0;
	return error == 0;
}

/* The last version stays in memory while further removals may add their names to its file. */
static void shadow_write_kept(struct backup_writer *writer, struct shadow *shadow)
{
	char path[PATH_MAX];
	size_t left = 0;

	for (size_t i = 0; i < shadow->kept_count; i++) {
		struct version *version = &shadow->kept[i];

		if (version->unwritten) {
			(void)version_write(writer, version, true, path); /* It stays unwritten. */
		}
		if (version->unwritten || (shadow->removing && i + 1 == shadow->kept_count)) {
			shadow->kept[left++] = *version;
		} else {
			version_free(version);
		}
	}
	shadow->kept_count = left;
}

/* A run of automatic changes leaves one file, so that it displaces no older backups. */
static void shadow_write_current(struct backup_writer *writer, struct shadow *shadow)
{
	char path[PATH_MAX];

	if (!shadow->current.unwritten || !version_write(writer, &shadow->current, false, path)) {
		return;
	}
	if (shadow->disposable != NULL && !shadow->has_user_change &&
	    strcmp(shadow->disposable, path) != 0) {
		unlink(shadow->disposable);
	}
	free(shadow->disposable);
	shadow->disposable = shadow->has_user_change ? NULL : proto_string(path);
	shadow->has_user_change = false;
}

static void shadow_write(struct backup_writer *writer, struct shadow *shadow)
{
	bool changed = shadow->current.unwritten;
	char directory[PATH_MAX];

	shadow_write_kept(writer, shadow);
	shadow_write_current(writer, shadow);
	if (changed) {
		backup_directory(writer->root, shadow->current.config->dg, directory);
		backup_prune_files(directory);
	}
}

static bool writer_uses(void *ctx, const char *directory)
{
	const struct backup_writer *writer = ctx;
	const struct shadow *shadow;
	char own[PATH_MAX];

	LIST_FOREACH(shadow, &writer->shadows, next)
	{
		backup_directory(writer->root, shadow->current.config->dg, own);
		if (strcmp(own, directory) == 0) {
			return true;
		}
	}
	return false;
}

/* ---- changes ---- */

/* Returns true if the delta gives up space: it removes a record, or shortens a volume. */
static bool delta_removes(const Vx__Config *config, const Vx__Delta *delta)
{
	for (size_t i = 0; i < delta->n_put; i++) {
		const Vx__Record *put = delta->put[i];
		const Vx__Vol *old = put->kind_case == VX__RECORD__KIND_VOL
					     ? config_vol_rid(config, put->vol->rid)
					     : NULL;

		if (old != NULL && put->vol->len < old->len) {
			return true;
		}
	}
	return delta->n_del_rid > 0;
}

static bool delta_only_removes(const Vx__Config *config, const Vx__Delta *delta)
{
	for (size_t i = 0; i < delta->n_put; i++) {
		const Vx__Record *put = delta->put[i];
		const Vx__Dm *old = put->kind_case == VX__RECORD__KIND_DM
					    ? config_dm_rid(config, put->dm->rid)
					    : NULL;

		if (old == NULL || !disks_are_alike(old, put->dm)) {
			return false;
		}
	}
	return true;
}

/* Returns the head of the kept version, or NULL if too many wait for the file system. */
static Vx__Description *shadow_keep(struct backup_writer *writer, struct shadow *shadow,
				    size_t more_names)
{
	struct version *last = shadow->removing ? &shadow->kept[shadow->kept_count - 1] : NULL;

	if (last == NULL || last->head->n_removed + more_names > VX_OPERANDS_MAX) {
		shadow->removing = false;
		if (shadow->kept_count == KEPT_MAX) {
			shadow_write_kept(writer, shadow);
		}
		if (shadow->kept_count == KEPT_MAX) {
			return NULL;
		}
		last = &shadow->kept[shadow->kept_count++];
		last->config = proto_clone(shadow->current.config);
		last->head = proto_clone(shadow->current.head);
	}
	last->unwritten = true;
	return last->head;
}

/* Removals that follow each other share one file, which has the last state of all their volumes. */
static void shadow_note_removal(struct backup_writer *writer, struct shadow *shadow,
				const Vx__Delta *delta)
{
	const char *name[VX_OPERANDS_MAX];
	Vx__Description *head;
	size_t count = 0;

	for (size_t i = 0; i < delta->n_del_rid && count < VX_OPERANDS_MAX; i++) {
		const Vx__Vol *vol = config_vol_rid(shadow->current.config, delta->del_rid[i]);

		if (vol != NULL && vol->upper_rid == 0) {
			name[count++] = vol->name;
		}
	}
	head = shadow_keep(writer, shadow, count);
	for (size_t i = 0; head != NULL && i < count; i++) {
		PROTO_ADD(head->removed, head->n_removed, proto_string(name[i]));
	}
	shadow->removing =
		head != NULL && count > 0 && delta_only_removes(shadow->current.config, delta);
}

static bool shadow_apply_delta(struct backup_writer *writer, struct shadow *shadow,
			       const struct backup_change *change)
{
	Vx__Config *config = shadow->current.config;
	char reason[VX_REASON_MAX];

	if (!change->automatic && delta_removes(config, change->delta)) {
		shadow_note_removal(writer, shadow, change->delta);
	} else {
		shadow->removing = false;
	}
	config->epoch = change->epoch;
	config->seq = change->seq;
	return config_replay(config, change->delta, reason) == 0;
}

/* The node may have missed changes. If they removed volumes, the version before them is kept. */
static void shadow_replace(struct backup_writer *writer, struct shadow *shadow,
			   struct backup_change *change)
{
	const Vx__Config *old = shadow->current.config;

	shadow->removing = false;
	for (size_t i = 0; old != NULL && i < old->n_vol; i++) {
		if (config_vol_rid(change->config, old->vol[i]->rid) == NULL) {
			shadow_keep(writer, shadow, 0);
			break;
		}
	}
	proto_free(shadow->current.config);
	shadow->current.config = change->config;
	shadow->imported = true;
	change->config = NULL;
}

static struct shadow *writer_find(struct backup_writer *writer, const struct backup_change *change)
{
	struct shadow *shadow;

	LIST_FOREACH(shadow, &writer->shadows, next)
	{
		if (strcmp(shadow->dgid, change->dgid) == 0) {
			return shadow;
		}
	}
	if (change->config == NULL) {
		return NULL;
	}
	shadow = record_alloc(1, sizeof(*shadow));
	memcpy(shadow->dgid, change->dgid, sizeof(shadow->dgid));
	shadow->current.head = PROTO_NEW(vx__description, Vx__Description);
	LIST_INSERT_HEAD(&writer->shadows, shadow, next);
	return shadow;
}

static void writer_apply(struct backup_writer *writer, struct backup_change *change)
{
	struct shadow *shadow = writer_find(writer, change);

	if (shadow == NULL) {
		return;
	}
	if (change->config == NULL && change->delta == NULL) {
		shadow->imported = false;
		shadow->removing = false;
		shadow->current.head->destroyed = change->destroyed;
		shadow->current.unwritten |= change->destroyed;
		return;
	}
	if (change->config != NULL) {
		shadow_replace(writer, shadow, change);
	} else if (!shadow_apply_delta(writer, shadow, change)) {
		shadow_free(shadow); /* a bug, which must not end the daemon */
		writer->error = -VX_E_INVAL;
		snprintf(writer->reason, sizeof(writer->reason),
			 "a change of disk group %s does not apply to its copy", change->dgid);
		return;
	}
	shadow->current.head->destroyed = false;
	shadow->current.head->time_ms = change->time_ms;
	proto_string_set(&shadow->current.head->command, change->command);
	shadow->current.unwritten = true;
	shadow->has_user_change |= !change->automatic;
}

static void pass_free(struct backup_pass *pass)
{
	for (size_t i = 0; i < pass->count; i++) {
		proto_free(pass->change[i].config);
		proto_free(pass->change[i].delta);
		free(pass->change[i].command);
	}
	for (size_t i = 0; i < pass->disk_count; i++) {
		proto_free(pass->disk[i]);
	}
	free(pass->change);
	free(pass->disk);
	*pass = (struct backup_pass){ 0 };
}

int backup_writer_run(struct backup_writer *writer, struct backup_pass *pass, char *out_reason)
{
	struct shadow *following;
	size_t departed = 0;

	writer->pass = pass;
	writer->error = 0;
	for (size_t i = 0; i < pass->count; i++) {
		writer_apply(writer, &pass->change[i]);
	}
	for (struct shadow *shadow = LIST_FIRST(&writer->shadows); shadow != NULL;
	     shadow = following) {
		following = LIST_NEXT(shadow, next);
		shadow->current.unwritten |= pass->rewrite;
		shadow->has_user_change |= pass->rewrite;
		shadow_write(writer, shadow);
		if (!shadow->imported && ((!shadow->current.unwritten && shadow->kept_count == 0) ||
					  ++departed > VX_GROUPS_MAX)) {
			shadow_free(shadow);
		}
	}
	backup_prune_groups(writer->root, writer_uses, writer);
	pass_free(pass);
	memcpy(out_reason, writer->reason, sizeof(writer->reason));
	return writer->error;
}
