// SPDX-License-Identifier: GPL-2.0-or-later
/* A bounded queue between the thread that observes events and the one that delivers them. */
#include "vxconfigd/cmd/status/event_queue.h"

#include <pthread.h>

#include <json-c/json_object.h>
#include <stdlib.h>

#include "base/facts.h"
#include "base/proto.h"

struct event_queue {
	bool (*consume)(void *ctx, struct json_object *event);
	void *ctx;
	pthread_t thread;
	struct json_object *missed; /* only the producer uses it */

	pthread_mutex_t lock; /* guards the rest */
	pthread_cond_t filled;
	struct json_object **ring;
	size_t capacity, first, count;
	bool closing, broken;
};

/* An event keeps its place in the ring until consume() has returned. */
static void *queue_run(void *ctx)
{
	struct event_queue *queue = ctx;

	pthread_mutex_lock(&queue->lock);
	while (queue->count > 0 || !queue->closing) {
		if (queue->count == 0) {
			pthread_cond_wait(&queue->filled, &queue->lock);
			continue;
		}

		struct json_object *event = queue->ring[queue->first];
		bool broken = queue->broken;

		pthread_mutex_unlock(&queue->lock);
		broken = broken || !queue->consume(queue->ctx, event);
		json_object_put(event);
		pthread_mutex_lock(&queue->lock);
		queue->broken = broken;
		queue->first = (queue->first + 1) % queue->capacity;
		queue->count--;
	}
	pthread_mutex_unlock(&queue->lock);
	return NULL;
}

struct event_queue *
event_queue_new(size_t capacity, bool (*consume)(void *ctx, struct json_object *event), void *ctx)
{
	struct event_queue *queue = record_alloc(1, sizeof(*queue));

	queue->consume = consume;
	queue->ctx = ctx;
	queue->capacity = capacity;
	queue->ring = (struct json_object **)record_alloc(capacity, sizeof(struct json_object *));
	pthread_mutex_init(&queue->lock, NULL);
	pthread_cond_init(&queue->filled, NULL);
	if (pthread_create(&queue->thread, NULL, queue_run, queue) != 0) {
		abort();
	}
	return queue;
}

void event_queue_free(struct event_queue *queue)
{
	pthread_mutex_lock(&queue->lock);
	queue->closing = true;
	pthread_cond_signal(&queue->filled);
	pthread_mutex_unlock(&queue->lock);
	pthread_join(queue->thread, NULL);
	json_object_put(queue->missed);
	free((void *)queue->ring);
	free(queue);
}

void event_queue_put(struct event_queue *queue, struct json_object *event)
{
	pthread_mutex_lock(&queue->lock);

	bool fits = queue->missed == NULL && queue->count < queue->capacity;

	if (fits) {
		queue->ring[(queue->first + queue->count++) % queue->capacity] = event;
		pthread_cond_signal(&queue->filled);
	}
	pthread_mutex_unlock(&queue->lock);
	if (!fits) {
		const char *name = fact_text(event, "event");

		queue->missed = queue->missed ?: facts_new();
		fact_set_number(queue->missed, name, fact_number(queue->missed, name) + 1);
		json_object_put(event);
	}
}

struct json_object *event_queue_take_missed(struct event_queue *queue)
{
	struct json_object *missed = NULL;

	pthread_mutex_lock(&queue->lock);
	if (queue->count == 0) {
		missed = queue->missed;
		queue->missed = NULL;
	}
	pthread_mutex_unlock(&queue->lock);
	return missed;
}

bool event_queue_is_broken(struct event_queue *queue)
{
	pthread_mutex_lock(&queue->lock);

	bool broken = queue->broken;

	pthread_mutex_unlock(&queue->lock);
	return broken;
}
