// SPDX-License-Identifier: GPL-2.0-or-later
/* Who has what open on this node. */
#include "volio/volume/opens.h"

#include <errno.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/errors.h"
#include "base/loop.h"
#include "base/proto.h"
#include "volio/volume/volume.h"

#define OPENS_LINE_MAX 256 /* what is said of one */
#define OPENS_MORE_MAX 24  /* how many there are beside those that fit */

static const char opens_block[] = "block";

void opens_init(struct opens *opens, void (*changed)(void *ctx), void *ctx)
{
	LIST_INIT(&opens->list);
	opens->count = opens->blocks = 0;
	opens->changed = changed;
	opens->is_block = NULL;
	opens->ctx = ctx;
}

int opens_add(struct opens *opens, struct volume *volume, pid_t pid, const char *how, bool write,
	      struct open_entry **out_entry)
{
	struct open_entry *entry;

	if (opens->count - opens->blocks >= VX_OPENS_MAX) {
		return -VX_E_FULL;
	}
	entry = record_alloc(1, sizeof(*entry));
	entry->volume = volume;
	entry->pid = pid;
	entry->how = how;
	entry->write = write;
	entry->since_ms = clock_ms();
	if (how == opens_block || (opens->is_block != NULL && opens->is_block(opens->ctx, pid))) {
		entry->how = opens_block;
		entry->of_loop = how != opens_block;
		volume->block_opens++;
		opens->blocks++;
	} else {
		users_command(pid, entry->command, sizeof(entry->command));
	}
	LIST_INSERT_HEAD(&opens->list, entry, link);
	opens->count++;
	*out_entry = entry;
	opens->changed(opens->ctx);
	return 0;
}

int opens_add_block(struct opens *opens, struct volume *volume, bool write, struct open_entry **out_entry)
{
	return opens_add(opens, volume, 0, opens_block, write, out_entry);
}

static void opens_free(struct opens *opens, struct open_entry *entry)
{
	if (entry->how == opens_block && entry->volume != NULL) {
		entry->volume->block_opens--;
	}
	opens->blocks -= entry->how == opens_block;
	LIST_REMOVE(entry, link);
	opens->count--;
	free(entry);
}

void opens_remove(struct opens *opens, struct open_entry *entry)
{
	opens_free(opens, entry);
	opens->changed(opens->ctx);
}

void opens_remove_all(struct opens *opens, const struct volume *volume, const char *how)
{
	struct open_entry *entry, *next;

	for (entry = LIST_FIRST(&opens->list); entry != NULL; entry = next) {
		next = LIST_NEXT(entry, link);
		if (entry->volume == volume &&
		    (strcmp(entry->how, how) == 0 || entry->of_loop)) {
			opens_free(opens, entry);
		}
	}
	opens->changed(opens->ctx);
}

bool opens_has(const struct opens *opens, const struct open_entry *entry)
{
	const struct open_entry *known;

	LIST_FOREACH(known, &opens->list, link)
	{
		if (known == entry) {
			return true;
		}
	}
	return false;
}

bool opens_is_of_block(const struct open_entry *entry)
{
	return entry->how == opens_block;
}

bool opens_has_of(const struct opens *opens, const struct volume *volume)
{
	const struct open_entry *entry;

	LIST_FOREACH(entry, &opens->list, link)
	{
		if (entry->volume == volume && entry->how != opens_block) {
			return true;
		}
	}
	return false;
}

void opens_use(struct opens *opens, const struct volume *volume, pid_t pid, const char *who)
{
	struct open_entry *entry;
	bool changed = false;

	LIST_FOREACH(entry, &opens->list, link)
	{
		if (entry->volume == volume && entry->how == opens_block &&
		    (entry->pid != pid || strcmp(entry->command, who) != 0)) {
			entry->pid = pid;
			snprintf(entry->command, sizeof(entry->command), "%s", who);
			entry->since_ms = clock_ms();
			changed = true;
		}
	}
	if (changed) {
		opens->changed(opens->ctx);
	}
}

const struct open_entry *opens_block_user(const struct opens *opens, const struct volume *volume)
{
	const struct open_entry *entry;

	LIST_FOREACH(entry, &opens->list, link)
	{
		if (entry->volume == volume && entry->how == opens_block && entry->command[0] != '\0') {
			return entry;
		}
	}
	return NULL;
}

bool opens_has_block(const struct opens *opens, bool (*fn)(void *ctx, const struct volume *volume),
		     void *ctx)
{
	const struct open_entry *entry;

	LIST_FOREACH(entry, &opens->list, link)
	{
		if (entry->how == opens_block && entry->volume != NULL && fn(ctx, entry->volume)) {
			return true;
		}
	}
	return false;
}

bool opens_is_again(const struct opens *opens, const struct open_entry *entry)
{
	const struct open_entry *other;

	LIST_FOREACH(other, &opens->list, link)
	{
		if (other == entry) {
			return false;
		}
		if (other->volume == entry->volume && other->pid == entry->pid &&
		    other->how == entry->how) {
			return true;
		}
	}
	return false;
}

bool opens_writes(const struct opens *opens, const struct open_entry *entry)
{
	const struct open_entry *other;

	LIST_FOREACH(other, &opens->list, link)
	{
		if (other->write && other->volume == entry->volume && other->pid == entry->pid &&
		    other->how == entry->how) {
			return true;
		}
	}
	return false;
}

struct open_entry *opens_find_hold(const struct opens *opens, const struct volume *volume)
{
	struct open_entry *entry;

	LIST_FOREACH(entry, &opens->list, link)
	{
		if (entry->volume == volume && entry->is_hold) {
			return entry;
		}
	}
	return NULL;
}

void opens_drop_hold(struct opens *opens, const struct volume *volume)
{
	struct open_entry *entry = opens_find_hold(opens, volume);

	if (entry != NULL) {
		LIST_REMOVE(entry, link);
		opens->count--;
		free(entry);
	}
}

void opens_forget(struct opens *opens, const struct volume *volume)
{
	struct open_entry *entry;

	opens_drop_hold(opens, volume);
	LIST_FOREACH(entry, &opens->list, link)
	{
		if (entry->volume == volume) {
			entry->volume = NULL;
		}
	}
}

/* A process that ended left it to a child. */
static const char *opens_heir(const struct open_entry *entry)
{
	return entry->pid > 0 && kill(entry->pid, 0) != 0 && errno == ESRCH
		       ? ", which ended: ask fuser"
		       : "";
}

const char *opens_command(const struct open_entry *entry, char *buffer)
{
	if (entry->pid == 0 || entry->how == opens_block || opens_heir(entry)[0] != '\0') {
		return entry->command;
	}
	users_command(entry->pid, buffer, USERS_WHO_MAX);
	return strcmp(buffer, "?") != 0 ? buffer : entry->command;
}

/* One more, if it fits and leaves room for the word about those that do not. */
static size_t opens_text_add(const struct open_entry *entry, const char *between, char *out,
			     size_t size)
{
	char text[OPENS_LINE_MAX], command[USERS_WHO_MAX];
	size_t length = (size_t)snprintf(text, sizeof(text), "%s%s/%s: ", between,
					 entry->volume->conf->group, entry->volume->conf->name);

	if (entry->pid == 0) {
		length += (size_t)snprintf(text + length, sizeof(text) - length, "%s", entry->command);
	} else {
		length += (size_t)snprintf(text + length, sizeof(text) - length,
					   "open by pid %d (%s) since %llu s%s", (int)entry->pid, opens_command(entry, command),
					   (unsigned long long)(clock_ms() - entry->since_ms) / 1000,
					   opens_heir(entry));
	}
	if (length >= sizeof(text) || length + OPENS_MORE_MAX >= size) {
		return 0;
	}
	memcpy(out, text, length + 1);
	return length;
}

static uint32_t opens_describe(const struct opens *opens, bool (*fn)(void *ctx, const struct volume *volume),
			       void *ctx, bool with_holds, const char *between, char *out, size_t size)
{
	const struct open_entry *entry;
	uint32_t count = 0, shown = 0;
	size_t used = 0;

	out[0] = '\0';
	LIST_FOREACH(entry, &opens->list, link)
	{
		if (entry->volume == NULL || entry->command[0] == '\0' || !fn(ctx, entry->volume) ||
		    ((entry->is_hold || entry->yields) && !with_holds) || opens_is_again(opens, entry)) {
			continue;
		}

		size_t length = shown < count ? 0
					      : opens_text_add(entry, used > 0 ? between : "",
							       out + used, size - used);

		count++;
		shown += length > 0;
		used += length;
	}
	if (shown < count) {
		snprintf(out + used, size - used, "%sand %u more", used > 0 ? between : "",
			 count - shown);
	}
	return count;
}

uint32_t opens_text(const struct opens *opens, bool (*fn)(void *ctx, const struct volume *volume),
		    void *ctx, const char *between, char *out, size_t size)
{
	return opens_describe(opens, fn, ctx, false, between, out, size);
}

static bool opens_is_of(void *ctx, const struct volume *volume)
{
	return volume == ctx;
}

uint32_t opens_text_of(const struct opens *opens, const struct volume *volume, char *out, size_t size)
{
	return opens_describe(opens, opens_is_of, (void *)(uintptr_t)volume, true, "; ", out, size);
}
