/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Tasks of all nodes (resynchronisations, waiting transactions) as vxtask shows them. */
#ifndef VX_CMD_PRINT_TASK_H
#define VX_CMD_PRINT_TASK_H

#include <stdbool.h>
#include <stddef.h>
#include <stdio.h>

#include "vxha.pb-c.h"

#define TASK_NODES_MAX 256

struct task_row {
	const Vx__Task *task; /* of the answer, which must outlive the row */
	bool finished;
	unsigned int last; /* number of the node that told of it last */
	char node[TASK_NODES_MAX]; /* where it runs; "a,b" when it is not known who of these does it
				    */
};

struct task_choice {
	const char *group; /* "": all */
	char **word;	   /* task ids, tags or names of volumes; none: all */
	size_t word_count;
	bool finished; /* those that ended, too */
	const char *volume; /* NULL: any */
	bool paused, running; /* only tasks in these states; neither: in any */
};

/*
 * The chosen tasks in the order of their begin, node and id. A resynchronisation, of which all nodes tell, is one task: that
 * of the node that knows most. Free the array with free().
 */
size_t print_task_collect(const Vx__Reply *reply, const struct task_choice *choice,
			  struct task_row **out_row);
/* TASKID PTID TYPE/STATE PCT PROGRESS NODE. */
void print_task_list(const struct task_row *row, size_t count, bool header, FILE *out);
/* groups has the records, which give the length of a region. It may be NULL. */
void print_task_long(const struct task_row *row, size_t count, const Vx__Reply *groups, FILE *out);
void print_task_json(const struct task_row *row, size_t count, FILE *out);

const char *print_task_state(const Vx__Task *task);
double task_percent(const Vx__Task *task);
/* These two leave out empty if the task does not know. */
void task_rate(const Vx__Task *task, char *out, size_t size);
void task_left(const Vx__Task *task, char *out, size_t size);

#endif
