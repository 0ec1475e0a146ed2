// SPDX-License-Identifier: GPL-2.0-or-later
/* Lists of records: finding by rid and name, adding, removing, copying. */
#include "base/model/record_list.h"

#include <assert.h>
#include <stdlib.h>
#include <string.h>
#include <sys/param.h>

#include "base/proto.h"

#define LIST_LONG 64

#define HEAD_FITS(type)                                                                  \
	static_assert(offsetof(type, rid) == offsetof(struct record_head, rid) &&        \
			      offsetof(type, name) == offsetof(struct record_head, name), \
		      "record head")
HEAD_FITS(Vx__Dm);
HEAD_FITS(Vx__Vol);
HEAD_FITS(Vx__Plex);
HEAD_FITS(Vx__Sd);

struct record_list record_list(const Vx__Config *config, enum record_kind kind)
{
	Vx__Config *c = (Vx__Config *)config;

	switch (kind) {
	case RECORD_DM:
		return (struct record_list){ &c->n_dm, (void *)&c->dm, &vx__dm__descriptor, "disk" };
	case RECORD_VOL:
		return (struct record_list){ &c->n_vol, (void *)&c->vol, &vx__vol__descriptor, "volume" };
	case RECORD_PLEX:
		return (struct record_list){ &c->n_plex, (void *)&c->plex, &vx__plex__descriptor, "plex" };
	case RECORD_SD:
		return (struct record_list){ &c->n_sd, (void *)&c->sd, &vx__sd__descriptor, "subdisk" };
	case RECORD_KINDS:
		break;
	}
	abort();
}

/*
 * Each step of a search reads another record from memory. Rids grow about evenly along a long list, so this guesses the place
 * of one, and steps away from there until the first record with at least that rid lies in [*low, *high].
 */
static void record_list_narrow(struct record_head *const *item, uint64_t rid, size_t *low, size_t *high)
{
	const size_t last = *high - 1;
	const uint64_t first_rid = item[0]->rid, last_rid = item[last]->rid;

	if (rid <= first_rid || rid >= last_rid) {
		return;
	}

	const size_t guess = (size_t)((double)(rid - first_rid) / (double)(last_rid - first_rid) * (double)last);
	size_t step = 1;

	if (item[guess]->rid < rid) {
		for (*low = guess + 1; step < last - guess && item[guess + step]->rid < rid; step *= 4) {
			*low = guess + step + 1;
		}
		*high = MIN(guess + step, last);
	} else {
		for (*high = guess; step <= guess && item[guess - step]->rid >= rid; step *= 4) {
			*high = guess - step;
		}
		*low = step <= guess ? guess - step + 1 : 0;
	}
}

size_t record_list_find(struct record_list list, uint64_t rid)
{
	size_t low = 0, high = *list.count;

	if (high >= LIST_LONG) {
		record_list_narrow(*list.item, rid, &low, &high);
	}
	while (low < high) {
		size_t middle = low + (high - low) / 2;

		if ((*list.item)[middle]->rid < rid) {
			low = middle + 1;
		} else {
			high = middle;
		}
	}
	return low < *list.count && (*list.item)[low]->rid == rid ? low : *list.count;
}

struct record_head *record_list_named(struct record_list list, const char *name)
{
	for (size_t i = 0; i < *list.count; i++) {
		if (strcmp((*list.item)[i]->name, name) == 0) {
			return (*list.item)[i];
		}
	}
	return NULL;
}

void record_list_add(struct record_list list, struct record_head *record)
{
	size_t place = *list.count;
	struct record_head **item = proto_grow(*list.item, place, sizeof(*item));

	for (; place > 0 && item[place - 1]->rid > record->rid; place--) {
		item[place] = item[place - 1];
	}
	item[place] = record;
	*list.item = item;
	*list.count += 1;
}

void record_list_remove(struct record_list list, size_t index)
{
	struct record_head **item = *list.item;

	assert(index < *list.count);
	protobuf_c_message_free_unpacked(&item[index]->base, NULL);
	*list.count -= 1;
	memmove(item + index, item + index + 1, (*list.count - index) * sizeof(*item));
}

