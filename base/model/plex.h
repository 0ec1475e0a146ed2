/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * V92: what a plex is for, what it holds, and how its states change. Pure.
 *
 * As in VxVM, a plex has two states. The kernel state says whether it gets I/O: it is ENABLED,
 * DISABLED with its volume, or DETACHED from a volume that runs without it. The plex state says
 * what its data is worth. New code compares and assigns them only through this header.
 */
#ifndef VX_BASE_MODEL_PLEX_H
#define VX_BASE_MODEL_PLEX_H

#include "vxha.pb-c.h"

enum plex_role {
	PLEX_IS_DISSOCIATED,
	PLEX_IS_MIRROR,
	PLEX_IS_SNAPSHOT_MIRROR, /* It will leave the volume, so it adds no lasting redundancy. */
	PLEX_IS_TEMPORARY,	 /* the target of a move or a copy, until that has ended */
	PLEX_IS_LOG,
};

enum plex_content {
	PLEX_HOLDS_NOTHING,
	PLEX_HOLDS_MIXTURE, /* A copy to it has begun and not ended. */
	PLEX_HOLDS_OLDER,   /* the volume as it was at one earlier time */
	PLEX_HOLDS_CURRENT,
};

enum plex_role plex_role(const Vx__Plex *plex);
/* vol is the plex's volume, or NULL if it has none. */
enum plex_content plex_content(const Vx__Vol *vol, const Vx__Plex *plex);

/* ---- the kernel state ---- */

bool plex_is_enabled(const Vx__Plex *plex);
bool plex_is_disabled(const Vx__Plex *plex);
bool plex_is_detached(const Vx__Plex *plex);

/* ---- the plex state ---- */

/* The plex has never held data. */
bool plex_is_empty(const Vx__Plex *plex);
/* The plex is ACTIVE or CLEAN. plex_is_current() also knows the EMPTY plexes of a new volume. */
bool plex_is_up_to_date(const Vx__Plex *plex);
bool plex_is_stale(const Vx__Plex *plex);
/* The plex is a new mirror whose first attach has not ended (TEMPRMSD). */
bool plex_is_new(const Vx__Plex *plex);
bool plex_is_iofail(const Vx__Plex *plex);
bool plex_is_offline(const Vx__Plex *plex);
/* The plex is a log that is attached, although its volume may be stopped. */
bool plex_is_valid_log(const Vx__Plex *plex);

/* ---- both states ---- */

/* The plex belongs to the volume, which may be stopped, and has all its data. */
bool plex_is_current(const Vx__Vol *vol, const Vx__Plex *plex);
/* The plex has the data of a started volume. */
bool plex_serves_reads(const Vx__Plex *plex);
/* The data plex gets the writes of its volume and a copy of the rest, but serves no reads. */
bool plex_is_attaching(const Vx__Plex *plex);
/* V157: the next start of the plex's volume resumes its attach. */
bool plex_is_unfinished(const Vx__Plex *plex);
/* An I/O error or a missing disk has detached the plex. */
bool plex_is_detached_by_failure(const Vx__Plex *plex);
/* The plex is detached and STALE, as a command leaves it. It keeps the data of that moment. */
bool plex_is_detached_stale(const Vx__Plex *plex);

/* ---- changes ---- */

/*
 *              ATTACH_NEW                    ACTIVATE
 *   EMPTY ------------------> TEMPRMSD -------------------+
 *     |                                                   v     MARK_CLEAN
 *     +-------------------------------- ACTIVATE ----> ACTIVE <-----------> CLEAN
 *                                                       ^  |     ACTIVATE
 *                   ATTACH                    ACTIVATE  |  | DETACH, FAIL, SET_OFFLINE
 *   STALE, IOFAIL ---------> STALE (enabled) -----------+  v
 *     ^                                              STALE, IOFAIL, OFFLINE (detached)
 *     +-- DETACH -- OFFLINE
 *
 * X(event, kernel state, plex state, the plex states in which it may happen). SAME keeps a state.
 * So a failed plex becomes ACTIVE only by an attach or by the administrator's choice, and nothing
 * attaches an offline plex (V89).
 */
#define PLEX_EVENTS(X) \
	X(ACTIVATE, ENABLED, ACTIVE, \
	  IN(EMPTY) | IN(CLEAN) | IN(ACTIVE) | IN(STALE) | IN(TEMPRMSD)) \
	X(ATTACH, ENABLED, STALE, ~IN(OFFLINE)) \
	X(ATTACH_NEW, ENABLED, TEMPRMSD, IN(EMPTY)) \
	X(RESUME, ENABLED, SAME, IN(LOG) | IN(STALE) | IN(TEMPRMSD)) /* Its volume starts. */ \
	X(DISABLE, DISABLED, SAME, ANY)				     /* Its volume stops. */ \
	X(MARK_CLEAN, DISABLED, CLEAN, ANY) /* A stop, or the administrator vouches for it. */ \
	X(MARK_STALE, DISABLED, STALE, ANY) \
	X(MARK_EMPTY, DISABLED, EMPTY, ANY) \
	X(MARK_LOST, DISABLED, IOFAIL, ANY) /* A dissociated plex loses a disk. */ \
	X(OUTDATE, SAME, STALE, ANY)	    /* A backup shows that its space was used again. */ \
	X(DETACH, DETACHED, STALE, ANY) \
	X(DETACH_AS_IS, DETACHED, SAME, ANY) \
	X(FAIL, DETACHED, IOFAIL, ~IN(OFFLINE)) \
	X(SET_OFFLINE, DETACHED, OFFLINE, ANY) \
	X(START_LOG, ENABLED, LOG, ~IN(OFFLINE)) \
	X(PREPARE_LOG, DISABLED, LOG, ANY) /* It is the log of a stopped volume. */

enum plex_event {
#define PLEX_EVENT_ENUM(event, kstate, state, from) PLEX_##event,
	PLEX_EVENTS(PLEX_EVENT_ENUM)
#undef PLEX_EVENT_ENUM
};

bool plex_may_change(const Vx__Plex *plex, enum plex_event event);
/* Asserts that the table allows the change. */
void plex_change(Vx__Plex *plex, enum plex_event event);

#endif
