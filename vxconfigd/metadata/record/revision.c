// SPDX-License-Identifier: GPL-2.0-or-later
/* Copy-on-write revisions of a configuration. */
#include "vxconfigd/metadata/record/revision.h"

#include <string.h>

#include "base/proto.h"
#include "vxconfigd/metadata/record/record.h"
#include "vxconfigd/metadata/record/touched.h"

Vx__Config *revision_create(const Vx__Config *base)
{
	Vx__Config head = *base;
	Vx__Config *revision;

	head.n_dm = head.n_vol = head.n_plex = head.n_sd = 0;
	revision = proto_clone(&head);
	for (enum record_kind kind = 0; kind < RECORD_KINDS; kind++) {
		struct record_list from = record_list(base, kind);
		struct record_list to = record_list(revision, kind);

		if (*from.count > 0) {
			*to.item = proto_grow(NULL, *from.count, sizeof(struct record_head *));
			*to.count = *from.count;
			memcpy(*to.item, *from.item, *from.count * sizeof(struct record_head *));
		}
	}
	return revision;
}

/* Gives the revision its own copy of the record, which config_replay() may then free. */
static void revision_unshare(Vx__Config *revision, const Vx__Config *base, uint64_t rid)
{
	for (enum record_kind kind = 0; kind < RECORD_KINDS; kind++) {
		struct record_list own = record_list(revision, kind);
		struct record_list other = record_list(base, kind);
		size_t index = record_list_find(own, rid);
		size_t other_index = record_list_find(other, rid);

		if (index < *own.count && other_index < *other.count &&
		    (*own.item)[index] == (*other.item)[other_index]) {
			(*own.item)[index] = proto_clone((*own.item)[index]);
		}
	}
}

int revision_replay(Vx__Config *revision, const Vx__Config *base, const Vx__Delta *delta,
		    char *out_reason)
{
	for (size_t i = 0; i < delta->n_del_rid; i++) {
		revision_unshare(revision, base, delta->del_rid[i]);
	}
	for (size_t i = 0; i < delta->n_put; i++) {
		enum record_kind kind;
		const struct record_head *record = put_record(delta->put[i], &kind);

		if (record != NULL) {
			revision_unshare(revision, base, record->rid);
		}
	}
	return config_replay(revision, delta, out_reason);
}

bool revision_shares_list(const Vx__Config *a, const Vx__Config *b, enum record_kind kind)
{
	struct record_list x = record_list(a, kind), y = record_list(b, kind);

	return *x.count == *y.count &&
	       (*x.count == 0 ||
		memcmp(*x.item, *y.item, *x.count * sizeof(struct record_head *)) == 0);
}

/*
 * A local revision cannot break a rule of config_check() that relates one volume to another.
 * Those rules read the record ids, the names, the minor numbers, the layers, the disks and the
 * subdisks. A new rule of that sort needs its fields compared here.
 */
bool revision_is_local(const Vx__Config *revision, const Vx__Config *base)
{
	bool local = revision->n_vol == base->n_vol && revision->n_plex == base->n_plex &&
		     revision->next_rid >= base->next_rid &&
		     revision_shares_list(revision, base, RECORD_DM) &&
		     revision_shares_list(revision, base, RECORD_SD);

	for (size_t i = 0; local && i < base->n_vol; i++) {
		const Vx__Vol *was = base->vol[i], *is = revision->vol[i];

		local = was == is ||
			(is->rid == was->rid && strcmp(is->name, was->name) == 0 &&
			 is->minor == was->minor && volume_is_flat(was) && volume_is_flat(is));
	}
	for (size_t i = 0; local && i < base->n_plex; i++) {
		const Vx__Plex *was = base->plex[i], *is = revision->plex[i];

		local = was == is || (is->rid == was->rid && strcmp(is->name, was->name) == 0 &&
				      is->vol_rid == was->vol_rid &&
				      volume_is_flat(config_vol_rid(base, was->vol_rid)));
	}
	return local;
}

int revision_check(const Vx__Config *revision, const Vx__Config *base,
		   const struct owner_index *index, char *out_reason)
{
	struct touched changed = { .all = !revision_is_local(revision, base) };

	touched_add(&changed, base, revision);
	if (!changed.all) {
		Vx__Config excerpt;
		int error;

		touched_excerpt(&changed, revision, index, &excerpt);
		error = config_check(&excerpt, out_reason);
		touched_free(&excerpt);
		if (error == 0) {
			return 0;
		}
	}
	/* Only the whole check refuses, so that nodes of every release give the same reason. */
	return config_check(revision, out_reason);
}

/* Leaves in the list only the records that the other list does not have. */
static void revision_drop_shared(struct record_list list, struct record_list other)
{
	struct record_head **item = *list.item, **other_item = *other.item;
	size_t count = *list.count, other_count = *other.count, kept = 0, next = 0;

	for (size_t i = 0; i < count; i++) {
		if (next >= other_count || other_item[next] != item[i]) {
			next = record_list_find(other, item[i]->rid);
		}
		if (next == other_count || other_item[next] != item[i]) {
			item[kept++] = item[i];
		}
		next++;
	}
	*list.count = kept;
}

void revision_free(Vx__Config *config, const Vx__Config *survivor)
{
	if (config != NULL && survivor != NULL) {
		for (enum record_kind kind = 0; kind < RECORD_KINDS; kind++) {
			revision_drop_shared(record_list(config, kind),
					     record_list(survivor, kind));
		}
	}
	proto_free(config);
}
