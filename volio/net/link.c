// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * Keeps one channel connected while the host of its disk is in the cluster, and decides what
 * becomes of the channel's transfers while it is not (V189).
 *
 *             the host appears                a handshake succeeds
 *   ABSENT ---------------------> CONNECTING <-------------------> UP
 *      ^                              |        the connection ends  ^
 *      |                              | for VX_LINK_SILENT_MS       | a handshake succeeds
 *      +-- the host leaves,           +--------> DOWN --------------+
 *          from any state
 */
#include <errno.h>
#include <stdlib.h>
#include <string.h>
#include <sys/param.h>

#include "base/id.h"
#include "base/log.h"
#include "base/mutant.h"
#include "base/proto.h"
#include "base/timeouts.h"
#include "volio/net/context.h"

#define FIRST_RETRY_MS 20

enum link_state { LINK_ABSENT, LINK_CONNECTING, LINK_UP, LINK_DOWN };

struct link {
	struct network *network;
	const char *diskid;
	bool is_first; /* of its disk's links: it writes the log messages */
	uint64_t id;
	struct channel *channel;

	enum link_state state;
	uint32_t nodeid;
	uint64_t host_serial;
	struct connection connection; /* that the channel has */
	uint64_t connections;	      /* that the channel has had */
	bool has_doubts;
	uint64_t lost_ms;
	uint32_t retry_ms;
	struct loop_timer timer;
	struct dial dial;
};

static void link_connect(void *ctx);

static void link_abandon(struct link *link)
{
	link->has_doubts = false;
	channel_order(link->channel, CHANNEL_ABANDON);
}

/* A write in doubt may fail only when it cannot land any more. */
static void link_resolve_doubts(struct link *link)
{
	Vx__ChannelCut cut = VX__CHANNEL_CUT__INIT;

	if (link->state != LINK_DOWN || !link->has_doubts) {
		return;
	}
	if (link->network->is_stopped) {
		link_abandon(link); /* R31 */
		return;
	}
	cut.to = link->nodeid;
	cut.channel = link->id;
	cut.connection = link->connections;
	network_send_cut(link->network, &cut);
}

static const char *link_explain(int error)
{
	if (error == -ESTALE) {
		return "that node does not count this one as a member";
	}
	return error == -ENODEV ? "that node has not opened it"
				: "no data link works (vxstatus says why)";
}

static void link_go_down(struct link *link, int error)
{
	const Vx__Peer *host = network_peer(link->network, link->nodeid);

	if (link->state != LINK_DOWN && link->is_first && host != NULL) {
		log_err("disk=%s of node %s cannot be reached: %s", link->diskid, host->name,
			link_explain(error));
	}
	if (link->state != LINK_DOWN) {
		link->state = LINK_DOWN;
		channel_order(link->channel, CHANNEL_FAIL);
	}
	link_resolve_doubts(link);
}

static void link_retry(struct link *link, int error)
{
	handshake_cancel(&link->dial.handshake);
	if (link->state == LINK_DOWN || clock_ms() - link->lost_ms >= VX_LINK_SILENT_MS) {
		link_go_down(link, error);
	}
	link->retry_ms = MIN(MAX(2 * link->retry_ms, FIRST_RETRY_MS), VX_LINK_RETRY_MS);
	loop_timer_set(link->network->env.loop, &link->timer, link->retry_ms, link_connect, link);
}

/* ---- the handshake ---- */

static void link_on_dialled(void *ctx, int error, enum wire_verdict verdict)
{
	struct link *link = ctx;

	network_note_change(link->network);
	if (error != 0) {
		route_note_error(link->network, link->nodeid, link->dial.terms.address, error);
	}
	if (error != 0 || verdict != WIRE_ACCEPTED) {
		link_retry(link, error ?: verdict == WIRE_NO_DISK ? -ENODEV : -ESTALE);
		return;
	}
	if (link->state == LINK_DOWN && link->is_first) {
		log_notice("disk=%s can be reached again", link->diskid);
	}
	link->state = LINK_UP;
	link->has_doubts = false;
	link->connections++;
	link->connection = handshake_take(&link->dial.handshake);
	channel_connect(link->channel, link->connection);
}

/* The channel takes a new connection only after it has given the last one back. */
static void link_connect(void *ctx)
{
	struct link *link = ctx;
	const Vx__Peer *host = network_peer(link->network, link->nodeid);
	int error = 0;

	if (link->state == LINK_ABSENT || link->connection.fd >= 0 ||
	    dial_is_running(&link->dial)) {
		return;
	}
	loop_timer_cancel(&link->timer);
	if (peer_export(host, link->diskid) == NULL) {
		link_go_down(link, -ENODEV);
		if (link->has_doubts) {
			link_retry(link, -ENODEV);
		}
		return;
	}

	const char *address = route_address(link->network, link->nodeid, &error);

	if (address == NULL) {
		link_retry(link, error);
		return;
	}
	error = dial_start(&link->dial, link->nodeid, address);
	if (error != 0) {
		link_on_dialled(link, error, WIRE_REFUSED);
	}
}

/* ---- events ---- */

static void link_on_ended(void *ctx, int error, bool has_doubts, bool was_busy)
{
	struct link *link = ctx;
	/* V197: one lost keepalive ends an idle connection, so the next one judges the path. */
	const bool was_silent = was_busy && (error == -ETIMEDOUT || error == -EHOSTUNREACH ||
					     error == -ENETUNREACH);

	connection_close(&link->connection);
	if (link->state == LINK_UP) {
		link->state = LINK_CONNECTING;
		link->has_doubts = has_doubts;
		link->lost_ms = clock_ms() - (was_silent ? VX_PATH_SILENT_MS : 0);
		/* The host may be the one that has got no answer, so a probe looks at the path. */
		if (was_silent || (was_busy && (error == -ECONNRESET || error == -EPIPE))) {
			route_note_error(link->network, link->nodeid, link->dial.terms.address,
					 error);
		}
	}
	link->retry_ms = 0;
	loop_timer_set(link->network->env.loop, &link->timer,
		       error == -EPROTO || error == -EBADMSG ? VX_LINK_RETRY_MS : 0, link_connect,
		       link);
	network_note_change(link->network);
}

/* V189 holds across the change, because the host treats it like any new connection. */
void link_on_route(struct link *link, const void *)
{
	const struct connection_terms *terms = &link->dial.terms;
	int error = 0;

	if (link->state == LINK_ABSENT) {
		return;
	}

	const Vx__Peer *host = network_peer(link->network, link->nodeid);
	const char *address = route_address(link->network, link->nodeid, &error);

	if (address == NULL && link->connection.fd < 0 && !link_is_dialling(link)) {
		link->dial.terms.address[0] = '\0'; /* It connects as soon as a path works. */
	}
	if (address == NULL ||
	    (strcmp(address, terms->address) == 0 && terms_hold(link->network, host, terms))) {
		return;
	}
	if (link->connection.fd >= 0) {
		channel_order(link->channel, CHANNEL_DISCONNECT);
	} else if (peer_export(host, link->diskid) != NULL) {
		handshake_cancel(&link->dial.handshake);
		link_connect(link);
	}
}

bool link_is_dialling(const struct link *link)
{
	return dial_is_running(&link->dial);
}

bool link_is_up(const struct link *link)
{
	return link->state == LINK_UP;
}

void link_set_host(struct link *link, const Vx__Peer *host)
{
	const bool is_exported = host != NULL && peer_export(host, link->diskid) != NULL;

	if (link->state != LINK_ABSENT && (host == NULL || host->serial != link->host_serial)) {
		link->state = LINK_ABSENT;
		loop_timer_cancel(&link->timer);
		handshake_cancel(&link->dial.handshake);
		channel_order(link->channel, CHANNEL_FAIL);
		link_abandon(link); /* R31 */
	}
	if (is_exported &&
	    (link->state == LINK_ABSENT ||
	     (link->state == LINK_DOWN && !link->timer.armed && !dial_is_running(&link->dial)))) {
		link->state = LINK_CONNECTING;
		link->nodeid = host->nodeid;
		link->host_serial = host->serial;
		link->lost_ms = clock_ms();
		link->retry_ms = 0;
		channel_order(link->channel, CHANNEL_WAIT);
		link_connect(link);
	}
}

void link_on_stop(struct link *link, const void *)
{
	link_resolve_doubts(link);
}

/* R31: the host may keep the connection and yet not answer, as when its vxiod is paused. */
void link_on_stop_timer(struct link *link, const void *)
{
	if (link->state == LINK_UP && !LIFE_MUTANT(R31_SILENT)) {
		channel_order(link->channel, CHANNEL_ABANDON_IF_SILENT);
	}
}

void link_on_cut_done(struct link *link, const void *ctx)
{
	const Vx__ChannelCut *cut = ctx;

	if (cut->channel == link->id && cut->connection == link->connections &&
	    link->state == LINK_DOWN) {
		link_abandon(link);
	}
}

struct channel *link_channel(const struct link *link)
{
	return link->channel;
}

struct link *link_create(struct network *network, unsigned int lane, const char *diskid)
{
	struct link *link = record_alloc(1, sizeof(*link));

	if (network->pool[lane] == NULL) {
		network->pool[lane] = channel_pool_create();
	}
	*link = (struct link){ .network = network,
			       .diskid = diskid,
			       .is_first = lane == 0,
			       .id = id_make_u64(),
			       .connection = CONNECTION_NONE };
	dial_init(&link->dial, network, link, link_on_dialled);
	link->dial.hello.channel = link->id;
	snprintf(link->dial.hello.diskid, sizeof(link->dial.hello.diskid), "%s", diskid);
	link->channel =
		channel_create(network->env.lane[lane], network->pool[lane], link_on_ended, link);
	return link;
}

void link_free(struct link *link)
{
	loop_timer_cancel(&link->timer);
	handshake_cancel(&link->dial.handshake);
	connection_close(&link->connection);
	channel_free(link->channel);
	free(link);
}
