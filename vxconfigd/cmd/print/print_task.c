// SPDX-License-Identifier: GPL-2.0-or-later
/* Tasks of all nodes as vxtask shows them. */
#include "vxconfigd/cmd/print/print_task.h"

#include <ctype.h>
#include <inttypes.h>
#include <stdlib.h>
#include <string.h>
#include <sys/param.h>

#include "base/format/cow_size.h"
#include "base/format/drl_size.h"
#include "base/limits.h"
#include "base/proto.h"
#include "vxconfigd/cmd/cli/default_group.h"
#include "vxconfigd/cmd/print/json.h"
#include "vxconfigd/cmd/print/print_table.h"
#include "vxconfigd/cmd/cli/words.h"
#include "vxconfigd/metadata/snapshot/fill_task.h"
#include "vxconfigd/metadata/record/record.h"

struct task_collector {
	const struct task_choice *choice;
	const Vx__Reply *reply;
	struct task_row *row;
	size_t count;
	size_t of_node; /* rows before those of the node that is being read */
	unsigned int node; /* that one: 1, 2, ... */
};

/* X(letter as vxiod and the list have it, word) */
#define TASK_STATES(X) \
	X('R', "running") X('W', "waiting") X('P', "paused") X('A', "aborted") X('D', "done")

/* "running" for "R", and so on. */
const char *print_task_state(const Vx__Task *task)
{
	switch (toupper((unsigned char)task->state[0])) {
#define TASK_STATE_CASE(letter, word) \
	case letter: \
		return word;
		TASK_STATES(TASK_STATE_CASE)
#undef TASK_STATE_CASE
	}
	return task->state;
}

static bool task_is_of_volume(const Vx__Task *task, const char *name)
{
	return strcmp(name, task->volume) == 0 || (task->upper[0] != '\0' && strcmp(name, task->upper) == 0);
}

static bool task_is_chosen(const struct task_choice *choice, const Vx__Task *task)
{
	char id[24];

	if (choice->group[0] != '\0' && strcmp(choice->group, task->group) != 0) {
		return false;
	}
	if (choice->volume != NULL && !task_is_of_volume(task, choice->volume)) {
		return false;
	}
	if ((choice->paused || choice->running) && !(choice->paused && task->state[0] == 'P') &&
	    !(choice->running && task->state[0] == 'R')) {
		return false;
	}
	snprintf(id, sizeof(id), "%" PRIu64, task->id);
	for (size_t i = 0; i < choice->word_count; i++) {
		if (strcmp(choice->word[i], id) == 0 || strcmp(choice->word[i], task->tag) == 0 ||
		    task_is_of_volume(task, choice->word[i])) {
			return true;
		}
	}
	return choice->word_count == 0;
}

/* Does another node tell of the same work? One volume is resynchronised once at a time. */
static bool task_is_same(const struct task_row *row, const Vx__Task *task, bool finished)
{
	const Vx__Task *other = row->task;

	if (task->author != NULL && other->author != NULL) { /* its node and the master tell of it */
		return task->author->pid == other->author->pid &&
		       strcmp(task->author->node, other->author->node) == 0 &&
		       strcmp(task->author->command_line, other->author->command_line) == 0;
	}
	if (row->finished != finished || strcmp(other->type, task->type) != 0 ||
	    strcmp(other->group, task->group) != 0 || strcmp(other->volume, task->volume) != 0) {
		return false;
	}
	return !finished ||
	       (other->regions == task->regions && other->all_regions == task->all_regions &&
		other->elapsed_ms == task->elapsed_ms);
}

/* The row for the same work, of which the node that is being read has told nothing yet. NULL: none. */
static struct task_row *task_find(struct task_collector *collector, const Vx__Task *task,
				  bool finished)
{
	struct task_row *found = NULL;

	for (size_t i = 0; i < collector->of_node; i++) {
		struct task_row *row = &collector->row[i];

		if (row->last == collector->node || !task_is_same(row, task, finished)) {
			continue;
		}
		/* Short resyncs can have equal figures. A node that saw no progress has its own id. */
		if (row->task->id == task->id) {
			return row;
		}
		found = found != NULL ? found : row;
	}
	return found;
}

static void task_take_one(struct task_collector *collector, const char *node, const Vx__Task *task,
			  bool finished)
{
	struct task_row *row = task_find(collector, task, finished);

	if (row == NULL) {
		row = &collector->row[collector->count++];
		*row = (struct task_row){ .task = task,
					  .finished = finished,
					  .last = collector->node };
		snprintf(row->node, sizeof(row->node), "%s",
			 task->node[0] != '\0' ? task->node : node);
		return;
	}
	row->last = collector->node;
	if (task->node[0] == '\0' && row->task->node[0] == '\0') {
		size_t used = strlen(row->node);

		snprintf(row->node + used, sizeof(row->node) - used, ",%s", node);
	} else if (task->node[0] != '\0') {
		snprintf(row->node, sizeof(row->node), "%s", task->node);
	}
	if (task->done > row->task->done ||
	    (task->done == row->task->done && row->task->waits_for[0] == '\0' &&
	     task->waits_for[0] != '\0')) { /* which its owner alone knows */
		row->task = task;
	}
}

/* Nodes are asked at one time and answer at another: what one of them knows to be over is over. */
static bool task_is_over(const Vx__Reply *reply, const Vx__Task *task)
{
	for (size_t i = 0; i < reply->n_node && task->id != 0; i++) {
		const Vx__IodReport *report = reply->node[i]->io;

		for (size_t k = 0; report != NULL && k < report->n_finished; k++) {
			const Vx__Task *over = report->finished[k];

			if (over->id == task->id && strcmp(over->group, task->group) == 0 &&
			    strcmp(over->volume, task->volume) == 0) {
				return true;
			}
		}
	}
	return false;
}

static void task_take(struct task_collector *collector, const char *node, Vx__Task *const *task,
		      size_t count, bool finished)
{
	for (size_t i = 0; i < count; i++) {
		if (task_is_chosen(collector->choice, task[i]) &&
		    (finished || !task_is_over(collector->reply, task[i]))) {
			task_take_one(collector, node, task[i], finished);
		}
	}
}

static void task_take_report(struct task_collector *collector, const char *node,
			     const Vx__IodReport *report)
{
	if (report == NULL) {
		return;
	}
	collector->of_node = collector->count;
	collector->node++;
	task_take(collector, node, report->task, report->n_task, false);
	if (collector->choice->finished) {
		task_take(collector, node, report->finished, report->n_finished, true);
	}
}

static int task_compare(const void *left, const void *right)
{
	const struct task_row *a = left, *b = right;
	int order = strcmp(a->node, b->node);

	if (a->task->started_ms != b->task->started_ms) {
		return a->task->started_ms < b->task->started_ms ? -1 : 1;
	}
	if (order == 0 && a->task->id != b->task->id) {
		order = a->task->id < b->task->id ? -1 : 1;
	}
	return order;
}

static int task_compare_nodes(const void *left, const void *right)
{
	const Vx__NodeReport *const *a = left, *const *b = right;

	return strcmp((*a)->node, (*b)->node);
}

/* By their names, whoever answered first. */
static void task_take_nodes(struct task_collector *collector, const Vx__Reply *reply)
{
	Vx__NodeReport **node = record_alloc(reply->n_node, sizeof(Vx__NodeReport *));

	for (size_t i = 0; i < reply->n_node; i++) {
		node[i] = reply->node[i];
	}
	qsort(node, reply->n_node, sizeof(Vx__NodeReport *), task_compare_nodes);
	for (size_t i = 0; i < reply->n_node; i++) {
		task_take_report(collector, node[i]->node, node[i]->io);
	}
	free(node);
}

static size_t task_room(const Vx__IodReport *report)
{
	return report != NULL ? report->n_task + report->n_finished : 0;
}

size_t print_task_collect(const Vx__Reply *reply, const struct task_choice *choice,
			  struct task_row **out_row)
{
	struct task_collector collector = { .choice = choice, .reply = reply };
	size_t room = task_room(reply->io);

	for (size_t i = 0; i < reply->n_node; i++) {
		room += task_room(reply->node[i]->io);
	}
	collector.row = record_alloc(room, sizeof(*collector.row));
	task_take_nodes(&collector, reply);
	if (reply->n_node == 0) {
		task_take_report(&collector, "-", reply->io);
	}
	qsort(collector.row, collector.count, sizeof(*collector.row), task_compare);
	*out_row = collector.row;
	return collector.count;
}

double task_percent(const Vx__Task *task)
{
	if (task->total > 0) {
		return 100.0 * (double)task->done / (double)task->total;
	}
	return 0;
}

/* "118m/s", "90k/s". */
void task_rate(const Vx__Task *task, char *out, size_t size)
{
	uint64_t kib = task->rate / 1024;

	out[0] = '\0'; /* shown as "-" */
	if (task->rate > 0) {
		snprintf(out, size, "%" PRIu64 "%s/s", kib < 10240 ? kib : kib / 1024,
			 kib < 10240 ? "k" : "m");
	}
}

/* "02:10", "1:02:10". */
void task_left(const Vx__Task *task, char *out, size_t size)
{
	uint64_t s = (task->left_ms + 999) / 1000;
	int used = s >= 3600 ? snprintf(out, size, "%" PRIu64 ":", s / 3600) : 0;

	out[used] = '\0';
	if (s > 0) {
		snprintf(out + used, size - (size_t)used, "%02" PRIu64 ":%02" PRIu64, s / 60 % 60,
			 s % 60);
	}
}

/* The words of the original. */
static const char *print_task_operation(const Vx__Task *task)
{
	return task->plex[0] != '\0' ? "PLXATT" : "VOL";
}

void print_task_list(const struct task_row *row, size_t count, bool header, FILE *out)
{
	static const struct table_column column[] = { { 6, true }, { 5, true },	  { 10, false },
						      { 6, true }, { 28, false }, { 4, false },
						      { 5, true }, { 5, true }, { 3, false } };
	struct table *table = table_new(column, VX_COUNT_OF(column));
	bool tags = false;

	for (size_t i = 0; i < count; i++) {
		tags |= row[i].task->tag[0] != '\0';
	}
	if (header) {
		table_words(table, tags ? "TASKID PTID TYPE/STATE PCT PROGRESS NODE RATE LEFT TAG"
					: "TASKID PTID TYPE/STATE PCT PROGRESS NODE RATE LEFT");
	}
	for (size_t i = 0; i < count; i++) {
		const Vx__Task *task = row[i].task;
		char user[WORD_USER_MAX], rate[32], left[32];

		if (task->id != 0) {
			table_cell(table, "%" PRIu64, task->id);
		} else {
			table_cell(table, "-");
		}
		table_cell(table, " "); /* no task has a parent */
		table_cell(table, "%s/%c", task->type, toupper((unsigned char)task->state[0]));
		table_cell(table, "%05.2f%%", task_percent(task));
		if (task->author != NULL) {
			table_cell(table,
				   "%s (%s, pid %" PRIu32 ", %" PRIu64 " s) waits for %s",
				   task->author->command_line, word_user(task->author->uid, user),
				   task->author->pid, task->elapsed_ms / 1000, task->waits_for);
		} else if (task->waits_for[0] != '\0') {
			table_cell(table, "waits for %s", task->waits_for);
		} else {
			table_cell(table, "0/%" PRIu64 "/%" PRIu64 " %s %s%s%s %s", task->total,
				   task->done, print_task_operation(task), task->volume,
				   task->plex[0] != '\0' ? " " : "", task->plex, task->group);
		}
		table_cell(table, "%s", row[i].node);
		task_rate(task, rate, sizeof(rate));
		table_cell(table, "%s", rate);
		task_left(task, left, sizeof(left));
		table_cell(table, "%s", left);
		if (tags) {
			table_cell(table, "%s", task->tag);
		}
		table_end_row(table);
	}
	table_print(table, out);
}

static void print_task_change(const struct task_row *row, FILE *out)
{
	const Vx__Task *task = row->task;
	char user[WORD_USER_MAX];

	fprintf(out, "Task:      - %s\n", print_task_state(task));
	fprintf(out, "Type:      %s\n", task->type);
	print_line("Operation: ", task->author->command_line, out);
	fprintf(out, "Group:     %s\n", task->group);
	fprintf(out, "Node:      %s\n", row->node);
	fprintf(out, "Typed by:  %s (pid %" PRIu32 ")\n", word_user(task->author->uid, user),
		task->author->pid);
	fprintf(out, "Wait time: %" PRIu64 ".%03" PRIu64 " seconds\n", task->elapsed_ms / 1000,
		task->elapsed_ms % 1000);
	print_line("Waits for: ", task->waits_for, out);
}

/*
 * A task counts regions, and VxVM's blocks are sectors. The length of a region is no longer known
 * if the volume of a finished task has been removed, renamed or resized.
 */
static void print_task_progress(const Vx__Task *task, const Vx__Reply *groups, FILE *out)
{
	const Vx__Config *config = groups != NULL ? default_group_config(groups, task->group) : NULL;
	const Vx__Vol *vol = config != NULL ? config_vol(config, task->volume) : NULL;
	uint64_t done = task->done, total = task->total, len = 0, region_len = 0;

	if (vol != NULL && strcmp(task->type, FILL_TASK_TYPE) == 0) {
		len = vol->link != NULL ? vol->link->len : vol->len;
		region_len = COW_REGION_SECTORS;
	} else if (vol != NULL) {
		len = vol->len;
		region_len = vol->region_len ?: drl_region_len(len);
	}

	bool is_known = region_len != 0 && howmany(len, region_len) == task->all_regions;

	if (is_known) { /* The last region may be short. */
		done = MIN(done * region_len, len);
		total = MIN(total * region_len, len);
	}
	fprintf(out, "Progress:  %.2f%% %" PRIu64 " of %" PRIu64 " %s\n", task_percent(task), done, total,
		is_known ? "Blocks" : "regions");
}

void print_task_long(const struct task_row *row, size_t count, const Vx__Reply *groups, FILE *out)
{
	for (size_t i = 0; i < count; i++) {
		const Vx__Task *task = row[i].task;
		char rate[32], left[32];

		fputs(i > 0 ? "\n" : "", out);
		if (task->author != NULL) {
			print_task_change(&row[i], out);
			continue;
		}
		fprintf(out, "Task:      %" PRIu64 " %s\n", task->id, print_task_state(task));
		fprintf(out, "Type:      %s\n", task->type);
		if (task->tag[0] != '\0') {
			print_line("Tag:       ", task->tag, out);
		}
		fprintf(out, "Operation: %s %s%s%s DG %s\n", print_task_operation(task),
			task->volume, task->plex[0] != '\0' ? " " : "", task->plex, task->group);
		fprintf(out, "Node:      %s\n", row[i].node);
		fprintf(out, "Throttle:  %" PRIu32 "\n", task->slow_ms);
		print_task_progress(task, groups, out);
		fprintf(out, "Regions:   %" PRIu64 " of %" PRIu64 " regions of the volume\n",
			task->regions, task->all_regions);
		task_rate(task, rate, sizeof(rate));
		task_left(task, left, sizeof(left));
		fprintf(out, "Work time: %" PRIu64 ".%03" PRIu64 " seconds", task->elapsed_ms / 1000,
			task->elapsed_ms % 1000);
		fprintf(out, left[0] != '\0' ? " (%s remaining)\n" : "%s\n", left);
		if (rate[0] != '\0') {
			fprintf(out, "Rate:      %s\n", rate);
		}
		if (task->full_reason[0] != '\0') {
			print_line("Full copy: ", task->full_reason, out);
		}
		if (task->waits_for[0] != '\0') {
			fprintf(out, "Waits for: %s\n", task->waits_for);
		}
	}
}

void print_task_json(const struct task_row *row, size_t count, FILE *out)
{
	struct json_object *root = json_object_new_object();
	struct json_object *list = json_list(root, "tasks");

	for (size_t i = 0; i < count; i++) {
		struct json_object *entry = json_entry(list);

		json_task(entry, row[i].node, print_task_state(row[i].task), row[i].task);
		if (row[i].task->tag[0] != '\0') {
			json_add_text(entry, "tag", row[i].task->tag);
		}
	}
	json_print(root, out);
}
