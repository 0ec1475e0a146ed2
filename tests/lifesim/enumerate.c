// SPDX-License-Identifier: GPL-2.0-or-later
/* Generates the names of the stories. */
#include "tests/lifesim/enumerate.h"

#include <stdlib.h>
#include <string.h>

#include "base/limits.h"
#include "base/proto.h"
#include "base/text.h"
#include "tests/lifesim/script.h"
#include "tests/lifesim/tables.h"

#define CASES_MAX 256
#define TRIPLES_OF_SHAPE 1000

/* A trouble on one target. */
struct trouble_case {
	const struct trouble *trouble;
	char name[40];
	const char *target; /* in name */
	bool may_be_first;
};

static struct names names;

static size_t cases_find(const struct shape *shape, struct trouble_case *cases)
{
	struct script script;
	char error[SCRIPT_ERROR_SIZE], *rest = proto_string(shape->head);
	size_t count = 0;

	script_init(&script, shape->name);
	while (rest != NULL && script_add_line(&script, strsep(&rest, "\n"), error)) {
	}

	/* The disks before this one are inside the hosts, and have no paths. */
	const unsigned int first_shared =
		(shape->traits & HAS_LINKS) != 0 ? (unsigned int)script.head.hosts : 0;

	for (const struct trouble *at = troubles; at < troubles + trouble_count; at++) {
		const bool has_host = at->target == ON_HOST || at->target == ON_PATH;
		const bool has_disk =
			at->target == ON_DISK || at->target == ON_LUN || at->target == ON_PATH;
		const unsigned int hosts = has_host ? (unsigned int)script.head.hosts : 1;
		const unsigned int disks = has_disk ? (unsigned int)script.head.disks : 1;

		for (unsigned int i = 0; (at->needs & ~shape->traits) == 0 && i < hosts * disks;
		     i++) {
			const unsigned int host = i % hosts, disk = i / hosts;
			struct trouble_case *one = &cases[count];

			*one = (struct trouble_case){ .trouble = at,
						      .may_be_first = host < shape->first_hosts &&
								      disk < shape->first_disks };
			text_append(one->name, sizeof(one->name), "%s", at->name);
			one->target = one->name + strlen(one->name);
			text_append(one->name, sizeof(one->name), has_host ? ":%c" : "",
				    'a' + host);
			text_append(one->name, sizeof(one->name), has_disk ? ":lun%u" : "",
				    disk + 1);
			count += (at->target != ON_LUN && at->target != ON_PATH) ||
				 disk >= first_shared;
		}
	}
	return count;
}

/* In the order, A to C begin the cases, a to c end them, and "~" is as in the names. */
static void story_add(const struct shape *shape, const char *order,
		      const struct trouble_case *const *cases)
{
	char name[256] = "", sign = '+';

	text_append(name, sizeof(name), "%s", shape->name);
	for (const char *at = order; *at != '\0'; at++) {
		const struct trouble_case *one = *at != '~' ? cases[(*at | ' ') - 'a'] : NULL;

		if (one != NULL && *at < 'a') {
			text_append(name, sizeof(name), " %c%s", sign, one->name);
			sign = one->trouble->target == AS_WORK ? '~' : '+';
		} else if (one != NULL && one->trouble->end != NULL) {
			text_append(name, sizeof(name), " -%s", one->name);
		} else if (one == NULL) {
			sign = '~';
		}
	}
	PROTO_ADD(names.name, names.count, proto_string(name));
}

static bool cases_can_overlap(const struct trouble_case *first, const struct trouble_case *second)
{
	const char *takes = first->trouble->takes;

	return takes[0] == '\0' || strcmp(takes, second->trouble->takes) != 0 ||
	       strcmp(first->target, second->target) != 0;
}

static void pairs_add(const struct shape *shape, const struct trouble_case *const *pair)
{
	const bool can_overlap = cases_can_overlap(pair[0], pair[1]);

	if (pair[0]->trouble->target == AS_WORK && pair[1]->trouble->target == AS_WORK) {
		return;
	}
	if (can_overlap) {
		story_add(shape, "ABba", pair);
		story_add(shape, "ABab", pair);
	}
	if (can_overlap || pair[0]->trouble->end != NULL) {
		story_add(shape, "Aa~Bb", pair);
	}
}

static void triples_add(const struct shape *shape, const struct trouble_case *cases, size_t count)
{
	static const char *const orders[] = { "ABCcba", "ABCabc", "ABa~Cbc", "Aa~BCbc", "ABb~Cca" };

	for (unsigned int added = 0; added < TRIPLES_OF_SHAPE;) {
		const struct trouble_case *triple[3];
		unsigned int works = 0;

		for (size_t i = 0; i < VX_COUNT_OF(triple); i++) {
			triple[i] = &cases[random_below(FOR_CHOICES, count)];
			works += triple[i]->trouble->target == AS_WORK;
		}
		if (works < 2 && cases_can_overlap(triple[0], triple[1]) &&
		    cases_can_overlap(triple[0], triple[2]) &&
		    cases_can_overlap(triple[1], triple[2])) {
			story_add(shape, orders[added++ % VX_COUNT_OF(orders)], triple);
		}
	}
}

static int name_compare(const void *left, const void *right)
{
	return strcmp(*(char *const *)left, *(char *const *)right);
}

struct names enumerate(unsigned int most_troubles)
{
	static struct trouble_case cases[CASES_MAX];
	size_t kept = 0;

	names = (struct names){ 0 };
	random_seed(FOR_CHOICES, 1);
	for (const struct shape *shape = shapes; shape < shapes + shape_count; shape++) {
		const size_t count = cases_find(shape, cases);

		for (size_t i = 0; i < count && most_troubles < 3; i++) {
			story_add(shape, "Aa", (const struct trouble_case *[]){ &cases[i] });
			for (size_t k = 0; most_troubles == 2 && cases[i].may_be_first && k < count;
			     k++) {
				pairs_add(shape,
					  (const struct trouble_case *[]){ &cases[i], &cases[k] });
			}
		}
		if (most_troubles == 3) {
			triples_add(shape, cases, count);
		}
	}
	/* Two orders are one story if a trouble has no end. */
	qsort((void *)names.name, names.count, sizeof(*names.name), name_compare);
	for (size_t i = 0; i < names.count; i++) {
		if (kept == 0 || strcmp(names.name[kept - 1], names.name[i]) != 0) {
			names.name[kept++] = names.name[i];
		}
	}
	names.count = kept;
	return names;
}
