/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Statistics of objects, added up over nodes, as vxstat shows them.
 *
 * Pure: a set is made from an answer, two sets make a difference.
 */
#ifndef VX_CMD_STAT_SET_H
#define VX_CMD_STAT_SET_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>

#include "base/limits.h"
#include "vxha.pb-c.h"

/* X(class, letter of the option, how it is shown) */
#define STAT_CLASSES(X) X(VOL, 'v', "vol") X(PLEX, 'p', "pl") X(SD, 's', "sd") X(DM, 'd', "dm")

enum stat_class {
#define STAT_CLASS_ENUM(name, letter, text) STAT_##name,
	STAT_CLASSES(STAT_CLASS_ENUM)
#undef STAT_CLASS_ENUM
		STAT_CLASS_COUNT,
};

/* X(counter): as they are called in messages and in JSON */
#define STAT_COUNTERS(X) \
	X(dirty_regions) /* how many there are now: the only one that is not subtracted */ \
	X(reads) X(writes) X(read_blocks) X(write_blocks) X(read_ns) X(write_ns) \
	X(errors) X(bad_blocks) X(log_writes) X(freezes) X(frozen_ns)

/* What is added up and subtracted: counters, then how many took how long (VX_TOOK_CLASSES each). */
enum stat_value {
#define STAT_COUNTER_ENUM(name) STAT_##name,
	STAT_COUNTERS(STAT_COUNTER_ENUM)
#undef STAT_COUNTER_ENUM
		STAT_read_errors, /* a part of errors */
	STAT_read_took,
	STAT_write_took = STAT_read_took + VX_TOOK_CLASSES,
	STAT_VALUE_COUNT = STAT_write_took + VX_TOOK_CLASSES,
};

/* How many requests there were; how long they took; what else happened. */
enum stat_table { STAT_TABLE_COUNT, STAT_TABLE_TOOK, STAT_TABLE_EVENTS, STAT_TABLE_FAILED, STAT_TABLE_CORRECTED };
#define STAT_TABLES_MAX 3

struct stat_style {
	enum stat_table table[STAT_TABLES_MAX]; /* side by side */
	size_t table_count;
	bool header;
	bool group_lines; /* "DG NAME" before the rows of each group */
	char unit;	  /* of blocks (unit.h) */
	uint32_t seconds; /* operations and blocks are divided by it; at least 1 */
	uint64_t interval_ms; /* the time that the set covers; 0 if it has the totals */
};

struct stat_choice {
	bool class[STAT_CLASS_COUNT]; /* none: volumes */
	const char *group;	      /* "": all */
	char **name;		      /* of objects; none: all */
	size_t name_count;
	const char *nodes; /* "a,b"; NULL: every node */
};

struct stat_row {
	enum stat_class class;
	char group[VX_NAME_MAX + 1], name[VX_NAME_MAX + 1];
	uint64_t value[STAT_VALUE_COUNT];
};

struct stat_set {
	struct stat_row *row; /* by group, class, name */
	size_t count;
};

/* Writes the letters of the chosen classes, or "" if none is chosen. */
void stat_choice_types(const struct stat_choice *choice, char out[STAT_CLASS_COUNT + 1]);

/*
 * Adds up what the chosen nodes report. A node that is named and does not report is an error
 * (-VX_E_NOTFOUND); one that answers with an error gives a warning on err. Free with
 * stat_set_free().
 *
 * With before, an earlier reply, the set holds the activity since then. A node counts only if it
 * has reported in both replies.
 */
int stat_set_make(const Vx__Reply *before, const Vx__Reply *reply, const struct stat_choice *choice, FILE *err,
		  struct stat_set *out_set);
void stat_set_free(struct stat_set *set);
/* What happened between two sets. Counters that went back were reset: shown as they are now. */
void stat_set_between(const struct stat_set *before, const struct stat_set *now,
		      struct stat_set *out_set);
void stat_set_print(const struct stat_set *set, const struct stat_style *style, FILE *out);
void stat_set_json(const struct stat_set *set, const struct stat_style *style, FILE *out);

#endif
