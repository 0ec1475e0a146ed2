// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * The simulator of the data path: applications that read and write, and what they must find.
 *
 * For each sector all values are remembered that it may have: those of writes that are under way, or of which nobody
 * knows what became of them, and what was there when the last write was acknowledged. Each node writes in blocks of
 * its own, or in some runs wherever no other node is writing (that is up to the applications). It reads everywhere.
 *
 *   - an acknowledged write ends what was over before it began;
 *   - a value that was read, and is not being written, ends all others that are not being written either: it does not
 *     come and go, unless a plex is lost, or a node whose writes were not made equal yet;
 *   - what was not flushed may be lost with the power of the disks.
 */
#include <stdlib.h>
#include <string.h>

#include "tests/datasim/dsim.h"
#include "volio/engine/vio.h"

#define SECTORS_MAX 2048
#define VALUES_MAX 10
#define CLIENTS 4 /* of each node */
#define ANY UINT64_MAX

struct value {
	uint64_t stamp; /* that its sectors are full of; 0: zeroes */
	uint64_t write; /* which one */
	uint64_t over;	/* moment after which nothing of it comes to a disk; 0: it may */
	uint64_t ended; /* by another value; 0: it may be there */
	bool loose;	/* it failed: plexes may differ until that was told (V12) */
	bool unread;	/* ended by a read of another one */
	bool found;	/* nobody wrote it: the first read told what is there */
	bool gone;	/* ended, and what ended it is stable: only a read that began before may find it */
};

struct sector {
	struct value value[VALUES_MAX];
	uint32_t count;
};

struct client {
	uint32_t node;
	bool busy;
	enum io_kind kind;
	bool durable;
	bool vague; /* when it began, nodes might read different plexes */
	bool avoids_source;
	uint64_t write, began, from, length, resized;
};

static struct sector sector[SECTORS_MAX];
static struct client client[DSIM_NODES_MAX + 1][CLIENTS];
static uint64_t sectors, resized, writes;
static uint64_t plex_lost_at;
static uint64_t moment; /* counts what begins and ends */
static uint32_t run; /* so many blocks in a row belong to one node */
static bool stops, closes, reads_fail, shares;
static bool source_lost; /* since the last loss of power: what others had copied from it may be in their caches only */

void app_init(void)
{
	memset(client, 0, sizeof(client));
	sectors = resized = writes = plex_lost_at = 0;
	moment = 1;
	run = 1 + (uint32_t)dsim_below(3);
	stops = closes = reads_fail = source_lost = false;
	shares = dsim_chance(40);
}

/* ---- values ---- */

static struct value *value_add(struct sector *of)
{
	if (of->count == VALUES_MAX) {
		return NULL;
	}
	of->value[of->count] = (struct value){ 0 };
	return &of->value[of->count++];
}

static void value_remove(struct sector *of, uint32_t index)
{
	of->value[index] = of->value[--of->count];
}

static struct value *value_of(struct sector *of, uint64_t write)
{
	for (uint32_t i = 0; i < of->count; i++) {
		if (of->value[i].write == write) {
			return &of->value[i];
		}
	}
	return NULL;
}

static bool client_writes(const struct client *of, uint64_t at)
{
	return of->busy && of->kind != IO_READ && of->kind != IO_FLUSH && of->from <= at &&
	       at < of->from + of->length;
}

static void value_begins(struct sector *of, const struct client *by)
{
	struct value *value = value_add(of);

	if (value != NULL) {
		value->write = by->write;
		value->stamp = by->kind == IO_WRITE ? by->write << 8 | by->node : 0;
	}
}

/* New space has what its disks had, or gets a write that waits since it was there before. */
void app_resized(uint64_t length)
{
	if (length > SECTORS_MAX) {
		abort();
	}
	resized += length != sectors;
	for (uint64_t i = sectors; i < length; i++) {
		sector[i].count = 0;
		*value_add(&sector[i]) = (struct value){ .stamp = ANY, .over = 1 };
		for (uint32_t at = 0; at < (DSIM_NODES_MAX + 1) * CLIENTS; at++) {
			const struct client *of = &client[at / CLIENTS][at % CLIENTS];

			if (client_writes(of, i)) {
				value_begins(&sector[i], of);
			}
		}
	}
	sectors = length;
}

static void values_end(struct sector *of, uint64_t before)
{
	for (uint32_t i = 0; i < of->count; i++) {
		struct value *value = &of->value[i];

		if (value->over != 0 && value->over < before && (value->ended == 0 || value->unread)) {
			value->ended = moment;
			value->unread = false;
		}
	}
}

/* When the oldest request that is under way began. */
static uint64_t moment_oldest(void)
{
	uint64_t oldest = moment;

	for (uint32_t node = 1; node <= dsim.nodes; node++) {
		for (uint32_t i = 0; i < CLIENTS; i++) {
			const struct client *of = &client[node][i];

			oldest = of->busy && of->began < oldest ? of->began : oldest;
		}
	}
	return oldest;
}

/* What was ended before that moment is on no disk any more. */
static void values_forget(struct sector *of, uint64_t before, uint64_t oldest)
{
	for (uint32_t i = 0; i < of->count;) {
		struct value *value = &of->value[i];

		value->gone = value->gone || (value->ended != 0 && value->ended <= before && !value->unread);
		if (value->gone && value->ended < oldest) {
			value_remove(of, i);
		} else {
			i++;
		}
	}
}

/* ---- writes ---- */

static bool write_has_room(const struct client *of)
{
	for (uint64_t i = of->from; i < of->from + of->length; i++) {
		if (sector[i].count == VALUES_MAX) {
			return false;
		}
	}
	return true;
}

static void write_begins(struct client *of)
{
	of->write = ++writes;
	for (uint64_t i = of->from; i < of->from + of->length; i++) {
		value_begins(&sector[i], of);
	}
}

/* in_part: a discard has left some sectors as they were, the same ones on all plexes (V9). */
static void write_ends(const struct client *of, int error, bool in_part)
{
	const uint64_t oldest = moment_oldest();

	for (uint64_t i = of->from; i < of->from + of->length && i < sectors; i++) {
		struct value *value = value_of(&sector[i], of->write);

		if (value == NULL) {
			continue; /* the volume became shorter, and longer again */
		}
		if (error == 0 && !in_part) {
			values_end(&sector[i], of->began);
		}
		value->over = moment;
		value->loose = error != 0;
		if (error == 0 && !in_part && of->durable) {
			values_forget(&sector[i], moment, oldest);
		}
	}
}

/* ---- reads ---- */

static bool read_fits(const struct value *value, uint64_t stamp, uint64_t began)
{
	return (value->stamp == stamp || value->stamp == ANY) &&
	       (value->ended == 0 || value->ended >= began);
}

static bool reads_are_vague(void)
{
	return reads_fail || clustd_misses_some();
}

static void read_sector(const struct client *of, uint64_t at, const uint8_t *data)
{
	struct sector *is = &sector[at];
	uint64_t stamp, last;
	bool was_there = false; /* before the volume, perhaps as a part of a log */
	bool fits = false, settled = false, vague = of->vague || reads_are_vague();

	memcpy(&stamp, data, sizeof(stamp));
	memcpy(&last, data + VX_SECTOR - sizeof(last), sizeof(last));
	for (uint32_t i = 0; i < is->count; i++) {
		struct value *value = &is->value[i];

		if (read_fits(value, stamp, of->began)) {
			fits = true;
			was_there |= value->stamp == ANY || value->found;
			settled |= value->over != 0 && value->over < of->began && !value->loose;
			vague |= value->over == 0 || value->loose; /* zeroes may be older ones, or these */
			if (value->stamp == ANY && is->count == 1 && !vague && of->began > plex_lost_at) {
				value->stamp = stamp;
				value->found = true;
			}
		}
	}
	if (!fits || (stamp != last && !was_there)) {
		dsim_fail("READ node %u finds write %llu of node %u in sector %llu, which is over; %u may be "
			  "there, the last is %llu",
			  of->node, (unsigned long long)stamp >> 8, (unsigned int)stamp & 0xff,
			  (unsigned long long)at, is->count,
			  (unsigned long long)is->value[is->count - 1].write);
	}
	for (uint32_t i = 0; i < is->count && settled && !vague; i++) {
		struct value *value = &is->value[i];

		if (value->stamp != stamp && value->stamp != ANY && value->ended == 0 && !value->loose &&
		    value->over != 0 && value->over < of->began) {
			value->unread = true;
			value->ended = moment;
		}
	}
}

/* V212: for a node on which the source has failed a write, that plex is lost before its detach. */
static bool node_avoids_source(uint32_t node)
{
	const struct vio *vio = node_vio(node);

	return vio != NULL && ((vio->unflushed | vio->unwritten) & 1) != 0;
}

static void read_ends(struct client *of, int error, const uint8_t *data)
{
	if (of->avoids_source || node_avoids_source(of->node)) {
		of->vague = true;
		app_plex_lost();
	}
	for (uint64_t i = 0; i < of->length && error == 0 && resized == of->resized; i++) {
		read_sector(of, of->from + i, data + i * VX_SECTOR);
	}
}

/* ---- clients ---- */

static void client_goes(void *ctx, uint64_t arg);

static void client_again(struct client *of)
{
	uint64_t wait = dsim_chance(5) ? dsim_delay(100 * DSIM_MS, 8 * DSIM_S) : dsim_delay(10, 20 * DSIM_MS);

	wait = dsim.healing ? wait + 200 * DSIM_MS : wait;
	dsim_later(wait, of->node, client_goes, of, 0);
}

static void client_trace(const struct client *of, const char *what)
{
	static const char *const names[] = { [IO_READ] = "read",
					     [IO_WRITE] = "write",
					     [IO_ZERO] = "zeroes",
					     [IO_HOLE] = "hole",
					     [IO_DISCARD] = "discard",
					     [IO_FLUSH] = "flush" };

	dsim_trace(of->node, "client %d: %s%s %llu of %llu+%llu %s", (int)(of - client[of->node]), names[of->kind], of->durable ? " (durable)" : "",
		   (unsigned long long)(of->kind == IO_READ || of->kind == IO_FLUSH ? 0 : of->write),
		   (unsigned long long)of->from, (unsigned long long)of->length, what);
}

static void client_done(struct io_request *request, int error)
{
	struct client *of = request->front;

	of->busy = false;
	moment++;
	if (of->kind == IO_READ) {
		dsim.reads++;
		read_ends(of, error, request->data);
	} else if (of->kind != IO_FLUSH) {
		dsim.writes++;
		write_ends(of, error, request->not_zeroed);
	} else if (error == 0) {
		const uint64_t oldest = moment_oldest();

		for (uint64_t i = 0; i < sectors; i++) {
			values_forget(&sector[i], of->began, oldest);
		}
	}
	client_trace(of, error == 0 ? "ends" : "fails");
	io_request_put(request);
	client_again(of);
}

static bool block_is_of(uint64_t block, uint32_t node)
{
	return shares || block / run % dsim.nodes + 1 == node;
}

static bool write_meets_other_node(const struct client *of)
{
	const uint64_t unit = VX_BLOCK / VX_SECTOR;

	for (uint32_t at = 0; at < (DSIM_NODES_MAX + 1) * CLIENTS; at++) {
		const struct client *other = &client[at / CLIENTS][at % CLIENTS];

		if (other->node != of->node && client_writes(other, other->from) &&
		    other->from / unit * unit < of->from + of->length && of->from / unit * unit < other->from + other->length) {
			return true;
		}
	}
	return false;
}

/* Somewhere in the blocks of this node. */
static void client_choose_own(struct client *of)
{
	const uint64_t unit = VX_BLOCK / VX_SECTOR;
	uint64_t block, end;

	do {
		block = dsim_below(sectors / unit);
	} while (!block_is_of(block, of->node));
	for (end = block + 1; end < sectors / unit && block_is_of(end, of->node) && dsim_chance(30); end++) {
	}
	of->from = block * unit + (dsim_chance(40) ? dsim_below(unit) : 0);
	of->length = end * unit - of->from;
	if (dsim_chance(30)) {
		of->length = 1 + dsim_below(of->length);
	}
}

static void client_choose(struct client *of)
{
	static const enum io_kind kinds[] = { IO_WRITE, IO_WRITE, IO_WRITE, IO_WRITE, IO_WRITE, IO_WRITE,
					      IO_READ,	IO_READ,  IO_READ,  IO_FLUSH, IO_ZERO,	IO_DISCARD };

	of->kind = kinds[dsim_below(VX_COUNT_OF(kinds))];
	of->durable = of->kind != IO_READ && of->kind != IO_FLUSH && dsim_chance(15);
	if (of->kind == IO_READ) {
		of->from = dsim_below(sectors);
		of->length = 1 + dsim_below(sectors - of->from < 16 ? sectors - of->from : 16);
	} else if (of->kind == IO_FLUSH) {
		of->from = of->length = 0;
	} else {
		client_choose_own(of);
	}
	if (of->kind == IO_DISCARD) { /* whole blocks: less may be left alone */
		of->length = (of->from + of->length) / 8 * 8;
		of->from = (of->from + 7) / 8 * 8;
		of->length = of->length > of->from ? of->length - of->from : 0;
		of->kind = of->length == 0 ? IO_FLUSH : dsim_chance(70) ? IO_DISCARD : IO_HOLE;
	}
	of->length = io_cut(of->kind, of->from * VX_SECTOR, of->length * VX_SECTOR) / VX_SECTOR;
}

static void client_fill(const struct client *of, struct io_request *request)
{
	const uint64_t stamp = (writes + 1) << 8 | of->node;

	request->kind = of->kind;
	/* V182: a write-through device promises durable writes without being asked. */
	request->of_block_device = request->vio->block_writes_through = of->durable && writes % 2 == 0;
	request->durable = of->durable && !request->of_block_device;
	request->offset = of->from * VX_SECTOR;
	request->length = of->length * VX_SECTOR;
	request->data = request->buffer;
	request->done = client_done;
	request->front = (void *)(uintptr_t)of;
	for (uint64_t i = 0; i < request->length / sizeof(stamp) && of->kind == IO_WRITE; i++) {
		((uint64_t *)(void *)request->buffer)[i] = stamp;
	}
}

static void client_goes(void *ctx, uint64_t arg)
{
	struct client *of = ctx;
	struct vio *vio = node_vio(of->node);
	struct io_request *request;

	(void)arg;
	if (stops) {
		return;
	}
	if (closes || vio == NULL || sectors * VX_SECTOR / VX_BLOCK < run * dsim.nodes || clustd_is_leaving(of->node) || vio->conf->length != sectors * VX_SECTOR) {
		dsim_later(5 * DSIM_MS + dsim_below(50 * DSIM_MS), of->node, client_goes, of, 0);
		return;
	}
	client_choose(of);
	if ((of->kind != IO_READ && (!write_has_room(of) || write_meets_other_node(of))) ||
	    (request = rivals_request_get(vio)) == NULL) {
		client_again(of);
		return;
	}
	client_fill(of, request);
	of->began = ++moment;
	of->resized = resized;
	of->vague = reads_are_vague();
	of->avoids_source = node_avoids_source(of->node);
	of->busy = true;
	if (of->kind != IO_READ && of->kind != IO_FLUSH) {
		write_begins(of);
	}
	client_trace(of, "begins");
	io_submit(request);
}

void app_start(uint32_t node)
{
	for (uint32_t i = 0; i < CLIENTS; i++) {
		client[node][i] = (struct client){ .node = node };
		dsim_later(dsim_below(20 * DSIM_MS), node, client_goes, &client[node][i], 0);
	}
}

/* ---- losses ---- */

void app_settled(uint32_t node)
{
	moment++;
	for (uint32_t i = 0; i < CLIENTS; i++) {
		struct client *of = &client[node][i];

		for (uint64_t at = of->from; of->busy && at < of->from + of->length && at < sectors; at++) {
			struct value *value = of->kind != IO_READ ? value_of(&sector[at], of->write) : NULL;

			if (value != NULL) {
				value->over = moment;
			}
		}
		of->busy = false;
	}
}

static void value_unfind(struct value *value)
{
	value->stamp = value->found ? ANY : value->stamp;
	value->found = false;
}

/*
 * The source may have been lost before the others were made equal to it: then an unfinished write that was read from it
 * is gone again.
 */
void app_plex_lost(void)
{
	source_lost = true;
	plex_lost_at = moment;
	for (uint64_t i = 0; i < sectors; i++) {
		for (uint32_t k = 0; k < sector[i].count; k++) {
			struct value *value = &sector[i].value[k];

			value->ended = value->unread ? 0 : value->ended;
			value->unread = false;
			value_unfind(value);
		}
	}
}

/* Who cannot read the source reads another plex, whatever the others read (V23). */
void app_reads_fail(bool fail)
{
	reads_fail = fail;
	if (fail) {
		app_plex_lost();
	}
}

void app_power_loss(void)
{
	/* V116: a read may have found the zeroes of a window that was cut before its flush. */
	source_lost |= configd_config()->n_vol > 0 && configd_config()->vol[0]->maps != 0;
	for (uint64_t i = 0; i < sectors; i++) {
		for (uint32_t k = 0; k < sector[i].count; k++) {
			struct value *value = &sector[i].value[k];

			value->ended = value->gone ? value->ended : 0;
			value->loose = false;
			if (source_lost) {
				value_unfind(value);
			}
		}
	}
	source_lost = false;
}

/* ---- the end ---- */

void app_stop(void)
{
	stops = true;
}

void app_close(bool closed)
{
	closes = closed;
}

bool app_is_quiet(void)
{
	for (uint32_t node = 1; node <= dsim.nodes; node++) {
		for (uint32_t i = 0; i < CLIENTS; i++) {
			if (client[node][i].busy) {
				return false;
			}
		}
	}
	return true;
}

/* From the first plex: the others are equal by now. */
void app_check_all(void)
{
	const struct client reader = { .kind = IO_READ, .began = ++moment };

	for (uint64_t i = 0; i < sectors && !dsim.over; i++) {
		read_sector(&reader, i, check_sector(i));
	}
}
