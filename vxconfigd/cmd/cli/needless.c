// SPDX-License-Identifier: GPL-2.0-or-later
/* Attributes of VxVM that only tune what vxha has no need of. */
#include "vxconfigd/cmd/cli/needless.h"

#include <fnmatch.h>
#include <string.h>

#include "base/limits.h"
#include "base/text.h"
#include "vxconfigd/cmd/cli/complain.h"

/* A word counts only after one of the verbs, so that a tag or a name of that form stays. */
static const struct needless {
	const char *tool, *verbs, *pattern, *why;
	const char *instead; /* NULL: the word is left out */
} rows[] = {
	{ "vxdg", "init set", "cds=off", "there is one format, and it is always portable",
	  "cds=on" },
	{ "vxsnap", "prepare", "dcoversion=[02]*", "there is no DCO, and the logs hold the maps",
	  NULL },
};

static const struct needless *row_find(const char *tool, char **argv, int index)
{
	for (const struct needless *row = rows; row < rows + VX_COUNT_OF(rows); row++) {
		if (strcmp(row->tool, tool) != 0 || fnmatch(row->pattern, argv[index], 0) != 0) {
			continue;
		}
		for (int i = 1; i < index; i++) {
			if (text_list_has(row->verbs, argv[i])) {
				return row;
			}
		}
	}
	return NULL;
}

int needless_drop(const char *tool, int argc, char **argv, char **out_argv, FILE *err)
{
	int count = 0;

	for (int i = 0; i < argc; i++) {
		const struct needless *row = row_find(tool, argv, i);

		if (row != NULL) {
			(void)complain(err, tool, SAY_NEEDLESS, argv[i], row->why);
		}
		if (row == NULL || row->instead != NULL) {
			out_argv[count++] = row != NULL ? (char *)row->instead : argv[i];
		}
	}
	out_argv[count] = NULL;
	return count;
}
