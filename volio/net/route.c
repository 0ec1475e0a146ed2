// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * V197: a route leads to each node that exports disks. It has a path on each link that may carry
 * data, and all channels to that node use the same one. Only a probe brings a failed path back.
 *
 *            silence, or errors for VX_PATH_ERRORS_MS
 *   usable ------------------------------------------> failed
 *          <------------------------------------------
 *                       a probe succeeds
 */
#include <errno.h>
#include <stdlib.h>
#include <string.h>
#include <sys/param.h>

#include "base/errors.h"
#include "base/log.h"
#include "base/mutant.h"
#include "base/proto.h"
#include "base/timeouts.h"
#include "volio/net/context.h"

#define FIRST_RETRY_MS 20

struct path {
	struct route *route;
	uint32_t number;
	char address[SOCKET_ADDRESS_SIZE];
	int error;	     /* 0: it is usable */
	uint64_t failing_ms; /* when the present series of errors began; 0: there is none */
	uint64_t answers_ms; /* when the present series of good probes began; 0: there is none */
	uint32_t retry_ms;
	struct dial probe;
	struct loop_timer timer;
	bool is_awaited; /* by network_probe() */
};

struct route {
	LIST_ENTRY(route) entry;
	struct network *network;
	uint32_t nodeid;
	uint64_t serial;
	struct path *path[VX_LINKS_MAX]; /* the preferred one first */
	size_t count;
	struct path *in_use; /* NULL: all have failed */
};

struct probe_waiter {
	LIST_ENTRY(probe_waiter) entry;
	struct gather *gather;
};

/* NOLINTBEGIN(bugprone-macro-parentheses): the loops declare their variables. */
#define for_each_route(route, network) \
	for (struct route *route = LIST_FIRST(&(network)->routes); (route) != NULL; \
	     (route) = LIST_NEXT(route, entry))
#define for_each_path(each, route) \
	for (struct path *const *each##_at = (route)->path, *each = NULL; \
	     each##_at < (route)->path + (route)->count && ((each) = *each##_at, true); \
	     each##_at++)
/* NOLINTEND(bugprone-macro-parentheses) */

static const Vx__Peer *route_host(const struct route *route)
{
	return network_peer(route->network, route->nodeid);
}

static struct route *route_find(const struct network *network, uint32_t nodeid)
{
	for_each_route (route, network) {
		if (route->nodeid == nodeid) {
			return route;
		}
	}
	return NULL;
}

static struct path *path_find(const struct route *route, const char *address)
{
	for (size_t i = 0; route != NULL && i < route->count; i++) {
		if (route->path[i] != NULL && strcmp(route->path[i]->address, address) == 0) {
			return route->path[i];
		}
	}
	return NULL;
}

/* ---- the choice of a path ---- */

static bool path_is_connected(const struct path *path)
{
	return peer_link_at(route_host(path->route), path->address)->is_connected;
}

static bool path_is_proven(const struct path *path)
{
	return path->answers_ms != 0 && clock_ms() - path->answers_ms >= VX_PATH_RETURN_MS &&
	       !LIFE_MUTANT(V197_RETURN);
}

/* A path that works is left only for a better one that has proven itself. */
static struct path *route_best(const struct route *route)
{
	const bool works = route->in_use != NULL && route->in_use->error == 0;
	struct path *untried = NULL;

	for_each_path (path, route) {
		if (path->error != 0) {
			continue;
		}
		if (works ? path == route->in_use || path_is_proven(path)
			  : path->answers_ms != 0 || path_is_connected(path)) {
			return path;
		}
		untried = untried ?: path;
	}
	return untried;
}

static void route_choose(struct route *route)
{
	struct path *best = route_best(route);

	if (LIFE_MUTANT(V197_MOVE) && best != route->path[0]) {
		best = NULL;
	}
	if (best != NULL && best != route->in_use &&
	    (route->in_use != NULL || best->answers_ms != 0)) {
		log_notice("node=%s the data go over link %u (%s)", route_host(route)->name,
			   best->number, best->address);
	}
	route->in_use = best;
	network_note_change(route->network);
}

/* ---- probes ---- */

static void path_probe(void *ctx);

static void path_probe_in(struct path *path, uint32_t delay_ms)
{
	loop_timer_set(path->route->network->env.loop, &path->timer, delay_ms, path_probe, path);
}

static bool error_is_silence(int error)
{
	return error == -ETIMEDOUT || error == -EHOSTUNREACH || error == -ENETUNREACH ||
	       error == -ENETDOWN || error == -EMSGSIZE;
}

/* A host that has just announced its disks may not listen yet, or may be changing its key. */
static void path_note_error(struct path *path, int error)
{
	const Vx__Peer *host = route_host(path->route);

	path->failing_ms = path->failing_ms ?: clock_ms();
	path->answers_ms = 0;
	if (!error_is_silence(error) && clock_ms() - path->failing_ms < VX_PATH_ERRORS_MS &&
	    path->error == 0) {
		return;
	}
	if (path->error == 0) {
		log_warning("node=%s cannot be reached on link %u (%s port %u): %s", host->name,
			    path->number, path->address, host->exports->port, vx_strerror(error));
	}
	path->error = error;
}

static void waiters_finish(struct network *network)
{
	for_each_route (route, network) {
		/* NOLINTNEXTLINE(clang-analyzer-unix.Malloc): LIST_REMOVE() has unlinked it. */
		for_each_path (path, route) {
			if (path->is_awaited) {
				return;
			}
		}
	}
	for (struct probe_waiter *waiter = LIST_FIRST(&network->probe_waiters), *next = NULL;
	     waiter != NULL; waiter = next) {
		next = LIST_NEXT(waiter, entry);
		gather_end(waiter->gather, 0, NULL);
		free(waiter);
	}
	LIST_INIT(&network->probe_waiters);
}

static bool path_is_preferred(const struct path *path)
{
	for_each_path (each, path->route) {
		if (each == path->route->in_use || each == path) {
			return each != path->route->in_use;
		}
	}
	return false;
}

static void path_on_probed(void *ctx, int error, enum wire_verdict)
{
	struct path *path = ctx;

	handshake_cancel(&path->probe.handshake);
	if (error != 0) {
		path_note_error(path, error);
		path->retry_ms = MIN(MAX(2 * path->retry_ms, FIRST_RETRY_MS), VX_LINK_RETRY_MS);
	} else {
		if (path->error != 0) {
			log_notice("node=%s can be reached again on link %u",
				   route_host(path->route)->name, path->number);
		}
		path->error = 0;
		path->failing_ms = 0;
		path->retry_ms = 0;
		path->answers_ms = path->answers_ms ?: clock_ms();
	}
	route_choose(path->route);
	path_probe_in(path, path->retry_ms
				    ?: path_is_preferred(path) ? VX_LINK_RETRY_MS
							       : VX_PATH_PROBE_MS);
	path->is_awaited &= error != 0 && path->error == 0;
	waiters_finish(path->route->network);
}

static void path_probe(void *ctx)
{
	struct path *path = ctx;

	if (!dial_is_running(&path->probe)) {
		const int error = dial_start(&path->probe, path->route->nodeid, path->address);

		if (error != 0) {
			path_on_probed(path, error, WIRE_REFUSED);
		}
	}
}

void network_probe(struct network *network, struct gather *gather)
{
	struct probe_waiter *waiter = record_alloc(1, sizeof(*waiter));

	waiter->gather = gather;
	gather_add(gather);
	LIST_INSERT_HEAD(&network->probe_waiters, waiter, entry);
	for_each_route (route, network) {
		for_each_path (path, route) {
			path->is_awaited = true;
			path_probe_in(path, 0);
		}
	}
	waiters_finish(network);
}

/* ---- the channels ---- */

const char *route_address(const struct network *network, uint32_t nodeid, int *out_error)
{
	const struct route *route = route_find(network, nodeid);

	if (route != NULL && route->in_use != NULL) {
		return route->in_use->address;
	}
	*out_error = route != NULL && route->count > 0 ? route->path[0]->error : -EHOSTUNREACH;
	return NULL;
}

void route_note_error(struct network *network, uint32_t nodeid, const char *address, int error)
{
	struct path *path = path_find(route_find(network, nodeid), address);

	if (path != NULL && path->error == 0) {
		path_note_error(path, error);
		route_choose(path->route);
		path_probe_in(path, 0);
	}
}

/* ---- the list ---- */

static struct path *path_create(struct route *route, const Vx__PeerLink *link)
{
	struct path *path = record_alloc(1, sizeof(*path));

	path->route = route;
	snprintf(path->address, sizeof(path->address), "%s", link->address);
	dial_init(&path->probe, route->network, path, path_on_probed);
	return path;
}

static void path_free(struct path *path)
{
	if (path->route->in_use == path) {
		path->route->in_use = NULL;
	}
	loop_timer_cancel(&path->timer);
	handshake_cancel(&path->probe.handshake);
	free(path);
}

static void route_follow(struct route *route, const Vx__Peer *host)
{
	struct route old = *route;

	route->count = 0;
	for (size_t i = 0; host != NULL && i < host->n_link && route->count < VX_LINKS_MAX; i++) {
		const Vx__PeerLink *link = host->link[i];

		if (link->carries_data && path_find(route, link->address) == NULL) {
			struct path *path =
				path_find(&old, link->address) ?: path_create(route, link);

			path->number = link->number;
			route->path[route->count++] = path;
		}
	}
	for_each_path (path, &old) {
		if (path_find(route, path->address) == NULL) {
			path_free(path);
		}
	}
	for_each_path (path, route) {
		if (path->probe.terms.address[0] == '\0' ||
		    !terms_hold(route->network, host, &path->probe.terms)) {
			handshake_cancel(&path->probe.handshake);
			path_probe_in(path, 0);
		}
	}
}

static bool peer_is_host(const struct network *network, const Vx__Peer *peer)
{
	return peer != NULL && peer->nodeid != network->peers->self && peer->exports != NULL &&
	       peer->exports->n_disk > 0;
}

void routes_update(struct network *network)
{
	for (struct route *route = LIST_FIRST(&network->routes), *next = NULL; route != NULL;
	     route = next) {
		const Vx__Peer *host = route_host(route);

		next = LIST_NEXT(route, entry);
		if (!peer_is_host(network, host) || host->serial != route->serial) {
			route_follow(route, NULL);
			LIST_REMOVE(route, entry);
			free(route);
		}
	}
	for (size_t i = network->peers != NULL ? network->peers->n_peer : 0; i-- > 0;) {
		const Vx__Peer *host = network->peers->peer[i];
		struct route *route = route_find(network, host->nodeid);

		if (route == NULL && peer_is_host(network, host)) {
			route = record_alloc(1, sizeof(*route));
			*route = (struct route){ .network = network,
						 .nodeid = host->nodeid,
						 .serial = host->serial };
			LIST_INSERT_HEAD(&network->routes, route, entry);
		}
		if (route != NULL) {
			route_follow(route, host);
			route_choose(route);
		}
	}
	waiters_finish(network);
}

/* The announcements tell a missing or different key from the error that it causes. */
static Vx__DataLink *path_describe(const struct path *path)
{
	const Vx__Peer *host = route_host(path->route);
	const Vx__PeerLink *known = peer_link_at(host, path->address);
	Vx__DataLink *link = PROTO_NEW(vx__data_link, Vx__DataLink);

	proto_string_set(&link->node, host->name);
	proto_string_set(&link->address, path->address);
	link->number = path->number;
	link->port = host->exports->port;
	link->error = path->error != 0 ? host->key_error ?: path->error : 0;
	link->is_lasting = path->error != 0 && clock_ms() - path->failing_ms >= VX_PATH_LASTING_MS;
	link->is_connected = known->is_connected;
	link->has_token = known->has_token;
	link->is_in_use = path == path->route->in_use;
	link->is_encrypted = path->probe.terms.is_encrypted;
	link->is_own = !path->route->network->has_key;
	return link;
}

void routes_describe(const struct network *network, Vx__DataLinks *links)
{
	for (size_t i = 0; network->peers != NULL && i < network->peers->n_peer; i++) {
		const struct route *route = route_find(network, network->peers->peer[i]->nodeid);

		for (size_t k = 0; route != NULL && k < route->count; k++) {
			PROTO_ADD(links->link, links->n_link, path_describe(route->path[k]));
		}
	}
}
