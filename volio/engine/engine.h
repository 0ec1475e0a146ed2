/* SPDX-License-Identifier: GPL-2.0-or-later */
/* What the parts of the I/O path inside a lane have of each other. Lane's thread only. */
#ifndef VX_VOLIO_ENGINE_H
#define VX_VOLIO_ENGINE_H

#include "base/timeouts.h"
#include "volio/config/io_wait.h"
#include "volio/engine/vio.h"

#define REQUEST_OF(member, pointer) \
	((struct io_request *)((char *)(pointer)-offsetof(struct io_request, member)))

/* What is in trouble is told again: vxconfigd may have missed it. */
#define IO_TELL_TICKS (5000 / VX_DRL_TICK_MS)

/* vio.c: the volume does not go while it is used. Paired. */
void vio_use(struct vio *vio);
void vio_unuse(struct vio *vio);
/* Registers its disks with the ring. It is drained. */
void vio_set_conf(struct vio *vio, const struct volconf *conf);
/* V191: returns true if each plex lies on a host that has left since a write that was not flushed. */
bool vio_has_lost_cache(const struct vio *vio);
/* V191: no write is in flight, and the flushes of vxiod itself have succeeded on every plex. */
void vio_note_durable(struct vio *vio);
/* Whose buffer it works in: its own, or that of the request of which it is a part (V53). */
struct io_request *io_buffer_owner(struct io_request *request);
bool io_buffer_is_last(const struct io_request *request);
/* One more overdue transfer has its buffer, which no later request gets. NULL: no, it is its last one. */
struct io_buffer *io_buffer_give_up(struct io_request *request);

/* reserve.c */
int reserve_create(struct vio *vio); /* 0 or -ENOMEM */
void reserve_destroy(struct vio *vio);
/* Measures the volume's load, and releases its memory when it is idle (V76). */
void vio_tick(struct vio *vio);
/* The timed-out transfer for which io_buffer_give_up() returned this buffer has ended. */
void io_buffer_regain(struct io_request *request, struct io_buffer *buffer);

/* gate.c: what is in flight; what waits */
void gate_enter(struct vio *vio);
void gate_leave(struct vio *vio);
void gate_admit(struct io_request *request); /* it begins, or begins anew */
void gate_queue(struct io_request *request);
void gate_follow_lease(struct vio *vio); /* R40: as its lane says */
void gate_retry(struct vio *vio); /* what is parked runs again as soon as it may, or fails in a dead volume */

/* request.c: one request on its way */
void io_start(struct io_request *request);
void io_write(struct io_request *request); /* its regions are marked */
void io_done(struct io_request *request, int error); /* it is counted, and goes back to its front end */
void io_count_end(struct io_request *request, int error); /* the same, but it waits for no disk */
void io_note_trouble(struct io_request *request); /* it waits because of a disk: from now on, or as before */
void io_park(struct io_request *request);
void io_retry_parked(struct vio *vio);
void io_expire_parked(struct vio *vio);
/* V61: how long this volume's requests wait for that. */
uint64_t vio_wait_limit_ms(const struct vio *vio, enum io_wait wait);
void io_restart_waits(struct vio *vio); /* V207: a view resumes a volume that has gone on */
void io_fail_writes(struct vio *vio);  /* V37 */
void io_fail_waiting(struct vio *vio); /* dead: everything that is not issued fails now */
void io_range_leave(struct vio *vio, struct range_lock *lock);
void io_window_check(struct vio *vio); /* V20: acknowledges the window if it may */
/* Tells the main thread. */
void io_trouble(struct vio *vio, enum trouble_kind kind, const struct volconf_plex *plex,
		uint64_t offset, uint64_t length, int error);
/* ... that these plexes (a bit set) could not be written. */
void io_tell_failed(struct vio *vio, uint32_t plexes, uint64_t offset, uint64_t length, int error);
/* Plex to read [start, end) from, none of those in not_these; -1: there is none. */
int io_read_plex(struct vio *vio, uint64_t start, uint64_t end, uint32_t not_these);

/* V171: returns the plexes that can serve [start, end) in place of a late one, as a bit set. */
uint32_t io_prompt_plexes(struct vio *vio, uint64_t start, uint64_t end);

/* layered.c: a stripe over subvolumes */
void layered_start(struct io_request *request);
/* The volume has come into its lane, or is about to go: layered ones find their columns. */
void layered_link(struct vio *vio, bool there);
/* V163: the held volume becomes layered with that table, or flat with NULL. Returns its old table. */
struct vio **layered_convert(struct vio *vio, struct vio **column);

/* legs.c: transfers to and from disks */
int legs_start(struct lane *lane);
void legs_stop(struct lane *lane);
void legs_run(
	struct io_request *request); /* cursor to end on request->plexes, then request->next() */
void legs_edges(
	struct io_request *request); /* the blocks at both ends, into the edges of the buffer */
void legs_flush(struct io_request *request);
/* V171, for the child I/O of a late read. It stays in flight, but the request no longer waits for it. */
bool legs_can_repeat(struct ring_op *op);
void legs_repeat(struct ring_op *op);

/* vio_log.c: the dirty region log */
void vio_log_tick(struct vio *vio);
bool vio_log_begin(struct io_request *request); /* true: its regions are marked on disk */
/* V111: records its grains. They count on disk already, because its marks are there. */
void vio_log_note(const struct io_request *request);
void vio_log_succeeded(const struct io_request *request); /* before vio_log_end() */
void vio_log_end(struct io_request *request);
void vio_log_fail_local(struct vio *vio); /* its plexes stay (V37) */
void vio_log_restart(struct vio *vio); /* if it is broken, it is written again before the gate opens */
/* Marks stay (V12), or one not any more. */
void vio_log_stick(struct vio *vio, uint32_t first, uint32_t last);
void vio_log_unstick(struct vio *vio, uint32_t region);
void vio_log_stick_marked(struct vio *vio); /* all regions that are marked are stuck */
void vio_recover_show(struct vio *vio);	    /* how many regions are under recovery */
void vio_log_tell(struct vio *vio); /* io_trouble() for the log plex that failed */
void vio_log_again(
	struct io_request *request); /* a parked, unwritten request waits for its mark again */

/* vio_stuck.c */
void vio_stick(const struct io_request *request); /* its write or flush ended in parts (V12) */
void vio_stuck_show(struct vio *vio);		  /* tells the main thread that there are some */
/* V11, of vio->unflushed: are there some, and can they be detached? */
bool unflushed_can_go(const struct vio *vio);
void unflushed_stay(struct vio *vio); /* they will not be: what they may lack is stuck */
void unflushed_carry(struct vio *vio, const struct volconf *old); /* into another configuration */

/* copy.c */
int copy_start(struct lane *lane);
void copy_stop(struct lane *lane);
void copy_tick(struct vio *vio);
void copy_cancel(struct vio *vio); /* of its copies nothing more begins: it is held, or dead */

#endif
