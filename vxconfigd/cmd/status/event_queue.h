/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Hands events to a consumer in a thread of its own, so that a slow one delays no observation.
 * Once the queue is full it drops and counts events, until the consumer has caught up.
 */
#ifndef VX_CMD_STATUS_EVENT_QUEUE_H
#define VX_CMD_STATUS_EVENT_QUEUE_H

#include <stddef.h>

struct json_object;
struct event_queue;

/* consume() returns false if it can take no more events. */
struct event_queue *
event_queue_new(size_t capacity, bool (*consume)(void *ctx, struct json_object *event), void *ctx);
/* Waits until the consumer has had all events. */
void event_queue_free(struct event_queue *queue);

/* Takes the event, to which there must be no other reference. */
void event_queue_put(struct event_queue *queue, struct json_object *event);
/*
 * Once the consumer has caught up after a loss, returns the number of dropped events for each event
 * name, and takes events again. Otherwise returns NULL. The caller frees the object.
 */
struct json_object *event_queue_take_missed(struct event_queue *queue);
bool event_queue_is_broken(struct event_queue *queue);

#endif
