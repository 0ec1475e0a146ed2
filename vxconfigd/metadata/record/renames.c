// SPDX-License-Identifier: GPL-2.0-or-later
/* A command that takes several steps finds its records again after a rename. */
#include "vxconfigd/metadata/record/renames.h"

#include <stdio.h>
#include <string.h>

#include "base/limits.h"
#include "base/mutant.h"
#include "base/proto.h"
#include "base/model/records.h"

const char *renames_find(const Vx__Config *before, const Vx__Config *now, const char *name)
{
	for (enum record_kind kind = 0; kind < RECORD_KINDS && !LIFE_MUTANT(V88_FOLLOW); kind++) {
		const struct record_head *old = record_list_named(record_list(before, kind), name);

		if (old != NULL) {
			const struct record_head *record = record_find(now, kind, old->rid);

			return record != NULL ? record->name : name;
		}
	}
	return name;
}

void renames_follow(const Vx__Config *before, const Vx__Config *now, Vx__Request *request)
{
	for (size_t i = 0; i < request->n_operand; i++) {
		const bool excludes = request->operand[i][0] == '!';
		const char *old_name = request->operand[i] + excludes;
		const char *name = renames_find(before, now, old_name);
		char word[VX_NAME_MAX + 2];

		if (strcmp(name, old_name) != 0) {
			snprintf(word, sizeof(word), "%s%s", excludes ? "!" : "", name);
			proto_string_set(&request->operand[i], word);
		}
	}
}
