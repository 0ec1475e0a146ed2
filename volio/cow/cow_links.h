/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Where the data of a linked volume lies (V130), and what a write needs first (V131). Pure. */
#ifndef VX_VOLIO_COW_COW_LINKS_H
#define VX_VOLIO_COW_COW_LINKS_H

#include <stddef.h>

#include "volio/config/volconf.h"
#include "volio/cow/cow_table.h"

/* V134: regions that are in the table, but that no write may rely on yet. */
struct cow_unstable {
	uint64_t sequence; /* of the table */
	uint32_t first, end;
};

struct cow_store {
	uint64_t rid;
	struct cow_store
		*family;	 /* V183: the first of the stores that one write may need with it */
	struct cow_table *table; /* NULL: this node could not read it */
	bool is_written;	 /* V137 */
	struct cow_unstable *unstable;
	size_t unstable_count;
};

struct cow_link {
	uint64_t volume; /* its record id */
	struct volconf_link conf;
	struct cow_store *store;
	bool is_retained; /* It is valid, or a restore still reads through it. */
	bool has_failed;  /* A copy for it has failed in this session. */
	bool is_probed;	  /* V136: the tries have ended, and its origin was probed. */
	bool origin_answers;
};

struct cow_links {
	struct cow_link *link;	     /* in the order of their volumes */
	struct cow_link **by_source; /* by source, and for each source the newest first */
	size_t count;
};

/* The position of a byte on the plexes of a volume, regardless of its link. */
struct cow_place {
	uint64_t volume, offset;
};

enum cow_action {
	COW_NOTHING,
	COW_WAIT,    /* The readers have yet to acknowledge the entry (V134). */
	COW_UNKNOWN, /* The link's table is missing. */
	COW_SHARE,   /* Copy to a shared slot. */
	COW_OWN,     /* Copy to a private slot. */
	COW_FILL,    /* Copy to the plexes. */
	COW_MARK,    /* The plexes have the data, and only the bit is missing. */
	COW_FLAG,    /* Record that applications write the volume (V137). */
};

struct cow_step {
	enum cow_action action;
	struct cow_link *link;
	uint32_t region;
};

/* Sorts links->link, and computes by_source and is_retained. */
void cow_links_index(struct cow_links *links);
/* Computes the family of each link's store. */
void cow_links_find_families(const struct cow_links *links);
/* Returns the family of the links from or to the volume, or NULL if there are none. */
struct cow_store *cow_family_of(const struct cow_links *links, uint64_t volume);
void cow_links_free(struct cow_links *links);
struct cow_link *cow_link_of(const struct cow_links *links, uint64_t volume);
/* Returns the links that have this source, the newest first. */
struct cow_link **cow_links_from(const struct cow_links *links, uint64_t source, size_t *out_count);

/*
 * Finds where the byte lies that a volume shows, following only links with ids below before_id.
 * Returns 0, or -ENOENT if a table is missing.
 */
[[nodiscard]] int cow_locate(const struct cow_links *links, struct cow_place shown,
			     uint64_t before_id, struct cow_place *out_place);
/* Returns the next thing to do before an application may write this region of the volume. */
struct cow_step cow_step_for_write(const struct cow_links *links, uint64_t volume, uint32_t region);
/* Returns the next thing to do until a full-sized snapshot or a restore has filled the region. */
struct cow_step cow_step_for_fill(const struct cow_links *links, struct cow_link *link,
				  uint32_t region);
/* Returns the entry that the copy of a step COW_SHARE or COW_OWN makes. */
struct cow_entry cow_step_entry(const struct cow_links *links, const struct cow_step *step);
/* Frees the slots among the next `count` that no link needs. Returns false if all are swept. */
bool cow_sweep(const struct cow_links *links, struct cow_store *store, uint32_t count);

#endif
