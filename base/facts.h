/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Facts about a node as a tree of JSON, the form in which they pass from the processes that gather
 * them to `vxdctl check`. A fact may be absent: every reader takes NULL, and returns an empty
 * value. A writer ends the process if memory is short. All functions are pure.
 */
#ifndef VX_BASE_FACTS_H
#define VX_BASE_FACTS_H

#include <stddef.h>
#include <stdint.h>

struct json_object;

/* The caller frees a root with json_object_put(). What is added to an object belongs to it. */
struct json_object *facts_new(void);
__attribute__((format(printf, 3, 4))) void fact_set_text(struct json_object *object,
							 const char *key, const char *format, ...);
void fact_set_number(struct json_object *object, const char *key, int64_t number);
void fact_set_flag(struct json_object *object, const char *key, bool flag);
/* These append to the list at key, which they make if necessary. */
struct json_object *fact_add_item(struct json_object *object, const char *key);
void fact_add_word(struct json_object *object, const char *key, const char *word);

/* The output of --json is built with these too. A text is escaped where it is not UTF-8. */
void json_add_text(struct json_object *object, const char *key, const char *value);
void json_add_number(struct json_object *object, const char *key, uint64_t value);
#define json_add_bool fact_set_flag
/* A new array at key. */
struct json_object *json_list(struct json_object *object, const char *key);
/* A new object at the end of list. */
struct json_object *json_entry(struct json_object *list);

struct json_object *fact_get(const struct json_object *object, const char *key);
const char *fact_text(const struct json_object *object, const char *key);
bool fact_is(const struct json_object *object, const char *key, const char *text);
/* A text that holds a number counts as that number. */
int64_t fact_number(const struct json_object *object, const char *key);
bool fact_flag(const struct json_object *object, const char *key);
size_t fact_count(const struct json_object *object, const char *key);
/* These return NULL after the last item of the list at key. */
struct json_object *fact_item(const struct json_object *object, const char *key, size_t index);
const char *fact_word(const struct json_object *object, const char *key, size_t index);

/* Declares `item`, and runs the statement that follows for each object of the list at key. */
#define FACT_FOR_EACH(item, object, key) \
	for (size_t item##_index = 0; item##_index < fact_count(object, key); item##_index++) \
		for (const struct json_object *(item) = fact_item(object, key, item##_index); \
		     (item) != NULL; (item) = NULL)

#endif
