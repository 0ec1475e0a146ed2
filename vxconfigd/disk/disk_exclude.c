// SPDX-License-Identifier: GPL-2.0-or-later
/* The devices that are offline or hidden on this node. */
#include "vxconfigd/disk/disk_exclude.h"

#include <stdlib.h>
#include <string.h>

#include "base/proto.h"
#include "vxconfigd/disk/disk_set.h"

/* A device that cannot be opened has no UDID, and is hidden only for as long as that lasts. */
static const char *exclude_key(const struct disk *device)
{
	return device->udid[0] != '\0' ? device->udid : device->path;
}

void disk_set_offline(struct disk_set *set, const struct disk *device, bool offline,
		      void (*done)(void *ctx, int error), void *ctx)
{
	memory_offline_put(set->memory, device->udid, offline, done, ctx);
}

/* The list is a run of strings that ends with an empty one. */
static size_t exclude_append(char **list, size_t used, const char *udid)
{
	size_t size = strlen(udid) + 1;

	*list = proto_grow(*list, used + size, 1);
	memcpy(*list + used, udid, size);
	return used + size;
}

char *disk_excluded_list(const struct disk_set *set)
{
	char *list = NULL;
	size_t used = 0;

	for (size_t i = 0; set->memory != NULL && memory_offline_at(set->memory, i) != NULL; i++) {
		used = exclude_append(&list, used, memory_offline_at(set->memory, i));
	}
	for (size_t i = 0; i < set->hidden_count; i++) {
		used = exclude_append(&list, used, set->hidden[i]);
	}
	exclude_append(&list, used, "");
	return list;
}

bool disk_excluded_has(const char *list, const char *udid)
{
	for (; *list != '\0'; list += strlen(list) + 1) {
		if (strcmp(list, udid) == 0) {
			return true;
		}
	}
	return false;
}

bool disk_is_hidden(const struct disk_set *set, const struct disk *device)
{
	for (size_t i = 0; i < set->hidden_count; i++) {
		if (strcmp(set->hidden[i], exclude_key(device)) == 0) {
			return true;
		}
	}
	return false;
}

void disk_set_hide(struct disk_set *set, const struct disk *device)
{
	if (!disk_is_hidden(set, device)) {
		PROTO_ADD(set->hidden, set->hidden_count, proto_string(exclude_key(device)));
	}
}

void disk_set_unhide(struct disk_set *set)
{
	while (set->hidden_count > 0) {
		free(set->hidden[--set->hidden_count]);
	}
	free(set->hidden);
	set->hidden = NULL;
}
