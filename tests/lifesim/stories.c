// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * Plays stories. Those that begin with the same events share a run up to there, which then
 * branches.
 */
#include "tests/lifesim/stories.h"

#include <fnmatch.h>
#include <stdatomic.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>
#include <sys/wait.h>
#include <unistd.h>

#include "base/proto.h"
#include "base/text.h"
#include "tests/lifesim/enumerate.h"
#include "tests/lifesim/player.h"
#include "tests/lifesim/run.h"
#include "tests/lifesim/tables.h"

#define KNOWN_FAILURES "tests/lifesim/known-failures.txt"
#define HEAP_BYTES (UINT64_C(1) << 28)
#define START_S 20 /* for a boot, a join and the start of the services */
#define WORK_MS 30 /* A command has begun its transaction by then. */

enum result { UNPLAYED, PASSED, VOID, KNOWN, FAILED, RESULT_COUNT };

/* The stories from first to before end. They have their first `done` characters in common. */
struct range {
	size_t first, end, done;
};

static struct names names;
static char *known; /* the text of the file */
static struct shared {
	atomic_size_t next;
	uint8_t result[];
} *shared;

/* The story so far. */
static struct range root;
static unsigned int wait_s;
static const struct trouble *last;

/* ---- one event ---- */

static void lines_play(const char *lines, const char *first, const char *second)
{
	char line[SCRIPT_LINE_SIZE] = "";

	for (const char *at = lines; *at != '\0'; at++) {
		if (*at == '\n') {
			play("%s", line);
			line[0] = '\0';
		} else if (*at == '$') {
			text_append(line, sizeof(line), "%s", strchr("H1", *++at) ? first : second);
		} else {
			text_append(line, sizeof(line), "%c", *at);
		}
	}
}

static const struct trouble *trouble_find(const char *name)
{
	for (size_t i = 0; i < trouble_count; i++) {
		if (strcmp(troubles[i].name, name) == 0) {
			return &troubles[i];
		}
	}
	world_fail("SETUP there is no trouble \"%s\"", name);
}

/* Waits as the sign of the next event says. 0 stands for the end of the story. */
static void wait_play(char sign)
{
	if (last == NULL) {
		return;
	}
	if (sign == '\0') {
		play("recover %us", START_S + wait_s);
	} else if (sign != '~') {
		play("settle %us", START_S + wait_s);
	} else if (last->target == AS_WORK) {
		play("sleep %ums", WORK_MS);
	} else {
		play("await-recovery");
	}
}

/* A host's own disk is the one with its number. */
static void event_play(const char *event)
{
	char words[64], *rest = words, disk[8];

	snprintf(words, sizeof(words), "%.*s", (int)strcspn(event + 1, " "), event + 1);
	last = trouble_find(strsep(&rest, ":"));

	const char *host = last->target == ON_DISK || last->target == ON_LUN ? "" : strsep(&rest, ":") ?: "";

	snprintf(disk, sizeof(disk), "lun%c", host[0] - 'a' + '1');
	wait_s += event[0] != '-' ? last->wait_s : 0;
	lines_play((event[0] == '-' ? last->end : last->begin) ?: "", host, rest ?: disk);
}

/* ---- the tree of stories ---- */

static bool is_known(const char *name)
{
	const size_t length = strlen(name);

	for (const char *at = known; (at = strstr(at, name)) != NULL; at++) {
		if (at > known && at[-1] == '\n' && at[length] == '\n') {
			return true;
		}
	}
	return false;
}

/* The stories for which no branch has got a result share that of the run. */
static void range_record(struct range range, const struct outcome *outcome)
{
	for (size_t i = range.first; i < range.end; i++) {
		const char *name = names.name[i];

		if (shared->result[i] != UNPLAYED) {
			continue;
		}
		if (run_has_failed(outcome) != is_known(name)) {
			shared->result[i] = FAILED;
			dprintf(STDOUT_FILENO, "not ok - %s # %.*s\n", name,
				(int)strcspn(outcome->failure, "\n") ?: INT_MAX,
				run_has_failed(outcome) ? outcome->failure
							: "passes, but is in " KNOWN_FAILURES);
		} else {
			shared->result[i] = run_has_failed(outcome) ? KNOWN
					    : outcome->is_void	    ? VOID
								    : PASSED;
		}
	}
}

/* A name goes on in turns with the sign of an event, and with the rest of that event. */
static size_t piece_length(const char *rest)
{
	return rest[0] == ' ' ? 2 : strcspn(rest, " ");
}

/* Returns the first stories of the range, which go on with the same piece. */
static struct range range_split(struct range range)
{
	const char *piece = names.name[range.first] + range.done;
	const size_t length = piece_length(piece);
	size_t end = range.first + 1;

	while (end < range.end && piece_length(names.name[end] + range.done) == length &&
	       strncmp(names.name[end] + range.done, piece, length) == 0) {
		end++;
	}
	return (struct range){ range.first, end, range.done };
}

/* The last part needs no branch, because nothing comes after it. */
static void range_play(void *ctx)
{
	struct range range = *(const struct range *)ctx;

	for (;;) {
		struct range part = range_split(range);
		const char *piece = names.name[range.first] + range.done;

		if (part.end != range.end) {
			range_record(part, run_branch(range_play, &part));
			range.first = part.end;
			run_resume();
			continue;
		}
		if (piece[0] == '\0') {
			wait_play('\0');
			return;
		}
		if (piece[0] == ' ') {
			wait_play(piece[1]);
		} else {
			event_play(piece - 1);
		}
		range.done += piece_length(piece);
	}
}

static const struct shape *shape_find(const char *name)
{
	for (size_t i = 0; i < shape_count; i++) {
		if (text_list_find(shapes[i].name, name, strcspn(name, " ")) == 0) {
			return &shapes[i];
		}
	}
	return NULL;
}

static void root_play(void)
{
	const struct shape *shape = shape_find(names.name[root.first]);

	lines_play(set_up_lines, shape->places[0], shape->places[1]);
	root.done = strlen(shape->name);
	range_play(&root);
}

static const struct outcome *root_run(void)
{
	struct script script;
	char error[SCRIPT_ERROR_SIZE],
		*rest = proto_string(shape_find(names.name[root.first])->head);

	script_init(&script, "story");
	while (rest != NULL && script_add_line(&script, strsep(&rest, "\n"), error)) {
	}
	return run_drawn(&script, root_play);
}

/* ---- all stories ---- */

/* Returns the end of the stories that have the shape and the first event of this one. */
static size_t root_end(size_t first)
{
	struct range range = { first, names.count, 0 };

	for (int piece = 0; piece < 3; piece++) {
		range = range_split(range);
		range.done += piece_length(names.name[first] + range.done);
	}
	return range.end;
}

static void job_run(void)
{
	for (size_t first = shared->next; first < names.count; first = shared->next) {
		root = (struct range){ first, root_end(first), 0 };
		if (atomic_compare_exchange_strong(&shared->next, &first, root.end)) {
			range_record(root, root_run());
		}
	}
	_exit(0);
}

/* A part has each Nth second trouble, so that all parts are alike. Each has the singles. */
static bool names_select(const struct stories_options *options)
{
	char *slash = NULL;
	const unsigned long part = strtoul(options->part ?: "1/1", &slash, 10);
	const unsigned long parts = *slash == '/' ? strtoul(slash + 1, NULL, 10) : 0;
	const struct names singles = enumerate(1);
	size_t kept = 0, single = 0;

	if (part < 1 || part > parts || options->troubles > 3) {
		return false;
	}
	names = enumerate((unsigned int)options->troubles);
	for (size_t i = 0; i < names.count; i++) {
		const bool is_single =
			single < singles.count && strcmp(singles.name[single], names.name[i]) == 0;

		single += is_single;
		if ((is_single || i / 2 % parts == part - 1) &&
		    fnmatch(options->match ?: "*", names.name[i], 0) == 0) {
			names.name[kept++] = names.name[i];
		}
	}
	names.count = kept;
	return kept > 0;
}

static bool results_print(void)
{
	size_t total[RESULT_COUNT] = { 0 };

	printf("# %-12s %8s %8s %8s %8s\n", "shape", "passed", "void", "known", "failed");
	for (const struct shape *shape = shapes; shape <= shapes + shape_count; shape++) {
		const bool is_sum = shape == shapes + shape_count;
		size_t own[RESULT_COUNT] = { 0 };
		const size_t *count = is_sum ? total : own;

		for (size_t i = 0; !is_sum && i < names.count; i++) {
			own[shared->result[i]] += shape_find(names.name[i]) == shape;
			total[shared->result[i]] += shape_find(names.name[i]) == shape;
		}
		printf("# %-12s %8zu %8zu %8zu %8zu\n", is_sum ? "all" : shape->name, count[PASSED],
		       count[VOID], count[KNOWN], count[FAILED] + count[UNPLAYED]);
	}

	const bool has_passed = total[FAILED] + total[UNPLAYED] == 0;

	printf("%s - %zu stories end as they should\n", has_passed ? "ok" : "not ok", names.count);
	return has_passed;
}

static int story_print(const char *name)
{
	if (shape_find(name) == NULL || strchr(name, ' ') == NULL) {
		fprintf(stderr, "\"%s\" is not a shape with events; see tests/lifesim/README.md\n",
			name);
		return 2;
	}
	names = (struct names){ (char **)&name, 1 };
	root = (struct range){ 0, 1, 0 };

	const struct outcome *outcome = root_run();

	printf("# %s: %s\n%s", name,
	       run_has_failed(outcome) ? outcome->failure
	       : outcome->is_void      ? "void"
				       : "passes",
	       outcome->script);
	return run_has_failed(outcome);
}

/* Huge pages make a branch cheaper. The heap lies around any block of it, and may have gaps. */
static void heap_use_huge_pages(void)
{
	char *block = world_alloc(1);

	(void)madvise(block - (uintptr_t)block % HEAP_BYTES, HEAP_BYTES, MADV_HUGEPAGE);
}

int stories_play(const struct stories_options *options)
{
	if (options->name != NULL) {
		return story_print(options->name);
	}

	FILE *in = fopen(KNOWN_FAILURES, "re");
	size_t size = 0;
	const bool is_read = in != NULL && getdelim(&known, &size, '\0', in) > 0;

	if ((in != NULL && fclose(in) != 0) || !is_read) {
		fputs(KNOWN_FAILURES " cannot be read; run this at the top of the tree\n", stderr);
		return 2;
	}
	heap_use_huge_pages();
	if (!names_select(options)) {
		fputs("--troubles, --match and --part select no story\n", stderr);
		return 2;
	}
	shared = world_alloc_shared(sizeof(*shared) + names.count);
	for (int i = 0; i < options->jobs; i++) {
		if (fork() == 0) {
			job_run();
		}
	}
	while (wait(NULL) > 0) {
	}
	return results_print() ? 0 : 1;
}
