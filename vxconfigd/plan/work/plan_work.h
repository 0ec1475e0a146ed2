/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * A plan in the making, for vxconfigd/plan/ only.
 *
 * A planner edits `after`, a copy of the configuration, with the functions of record.h; the delta
 * is the difference. So a planner that reads what it has just made sees it, and what is committed
 * is what was checked. Each planner returns 0, or the error of the message that it added.
 */
#ifndef VX_VXCONFIGD_PLAN_WORK_H
#define VX_VXCONFIGD_PLAN_WORK_H

#include "vxconfigd/api/messages.h"
#include "vxconfigd/api/request.h"
#include "vxconfigd/plan/work/attributes.h"
#include "vxconfigd/plan/work/plan_change.h"
#include "vxconfigd/metadata/record/record.h"

struct plan_work {
	const Vx__Config *before; /* NULL: vxdg init */
	Vx__Config *after;
	const Vx__Request *request;
	struct flags flags; /* of the request that was typed, as are the attributes */
	struct attributes attrs;
	const struct plan_env *env;
	struct plan *plan;
	Vx__Reply *reply;
	bool spans_sites; /* V143: a new volume also gets space at a site whose disks are all missing. */
	bool zeroes_new_space; /* V241: the space that volumes gain is to read as zeroes. */
	bool keeps_old_bytes;  /* V247: a growth leaves it as it is. */
	bool uses_away_host; /* V196: a new plex has got space on a host that is away. */
	/* plan_guard(), for a planner that rehearses later steps. Only the planners of verbs have it. */
	int (*guard)(struct plan_work *work, const struct setback *setback, unsigned int purpose);
	struct { /* -o slow, -o iosize */
		bool slow;
		uint32_t slow_ms;
		uint64_t io_len; /* 0: not given */
	} pace;
	struct { /* the last disk whose sectors were too large for a volume (plan_sector.h); zeroes: none */
		uint64_t vol_rid, dm_rid;
	} mismatch;
	uint64_t suspect[VX_DISKS_MAX]; /* rids of the disks whose data is not trusted (plan_replace.h) */
	size_t suspect_count;
};

/* Adds a message of the catalogue to the reply; its error. */
#define plan_say(work, name, ...) \
	message_add((work)->reply, (work)->request->tool, MSG_##name, ##__VA_ARGS__)

/* The planners of api/verbs.def. */
#define VERB(tool, verb, ...)
#define PLANNED(tool, verb, planner, ...) int planner(struct plan_work *work);
#include "vxconfigd/api/verbs.def"

/* Is no operand from `first` on given twice? Else the message. */
int plan_check_twice(struct plan_work *work, size_t first);

/* The name of the group that is planned for. */
const char *plan_group_name(const struct plan_work *work);
/* Adds ATTR_INVALID for an attribute that is given. */
int plan_attr_bad(struct plan_work *work, const struct value *value, const char *why);

/* Objects of `after` by name, or the message that they do not exist. */
int plan_find_volume(struct plan_work *work, const char *name, Vx__Vol **out_vol);
/* ... which is no subvolume. */
int plan_find_whole(struct plan_work *work, const char *name, Vx__Vol **out_vol);
int plan_find_plex(struct plan_work *work, const char *name, Vx__Plex **out_plex);
/* One that belongs to a volume, and that volume. */
int plan_find_associated(struct plan_work *work, const char *name, Vx__Plex **out_plex, Vx__Vol **out_vol);
int plan_find_disk(struct plan_work *work, const char *name, Vx__Dm **out_dm);

/* Plans for each subvolume of a layered volume (V53), until one fails; for any other volume itself. */
int plan_each_part(struct plan_work *work, Vx__Vol *vol,
		   int (*plan)(struct plan_work *work, Vx__Vol *part));
/* ... of the volume that this operand names. */
int plan_each_part_of(struct plan_work *work, size_t operand,
		      int (*plan)(struct plan_work *work, Vx__Vol *part));
/* The message, if it is layered. */
int plan_check_flat(struct plan_work *work, const Vx__Vol *vol);

/* Adds a volume record that has only its name, a minor number and a GUID. */
Vx__Vol *plan_volume_record(struct plan_work *work, const char *name);
/* Is name valid and free in `after`? Else the message. */
int plan_new_name(struct plan_work *work, const char *name);
/* BASE-01, BASE-02 ...: the first free one; a long base is cut. out has VX_NAME_MAX + 1 bytes. */
void plan_next_name(const Vx__Config *config, const char *base, char *out);

void plan_add_quiesce(struct plan *plan, uint64_t vol_rid);
/* ... unless it is not started: then it has no I/O. */
void plan_quiesce(struct plan_work *work, uint64_t vol_rid);
/* The log of a volume is written before the change: anew, or its marks are folded (V28). What was
 * said of that volume first holds. */
void plan_add_log(struct plan *plan, uint64_t vol_rid, bool fold);
/* V85: before the change, the volume's log gains the other volume's FastResync map. False: the plan is full. */
bool plan_add_merge(struct plan *plan, uint64_t vol_rid, uint64_t merge_rid);
void plan_add_need_disk(struct plan *plan, const char *diskid);
/* Every node must access the disks of this plex of `after`. */
void plan_need_plex(struct plan_work *work, const Vx__Plex *plex);
/* Adds the line "warning: TEXT" to the reply. */
__attribute__((format(printf, 2, 3))) void plan_warn(struct plan_work *work, const char *format, ...);
/* V94: warns of each disk that the volume of `after` newly shares with its origin or a snapshot. */
void plan_warn_shared_disk(struct plan_work *work, const Vx__Config *before, const Vx__Vol *vol);
/* V195: warns of each volume of `after` whose mirrors are newly all in one failure domain. */
void plan_warn_common_domains(struct plan_work *work, const Vx__Config *before);
void plan_add_label(struct plan *plan, const char *diskid);
/* The disk of this node that has that id, NULL if it is not seen. */
const Vx__DiskInfo *plan_disk_by_id(const struct plan_work *work, const char *diskid);
/* The same as a callback; ctx is the work. */
bool plan_disk_is_seen(void *ctx, const char *diskid);
/* A disk of the plex that this node does not see; NULL: it sees all. */
const Vx__Dm *plan_disk_missed(const struct plan_work *work, const Vx__Plex *plex);
/* Returns true if this node can access an up-to-date plex of the volume. */
bool plan_volume_has_source(const struct plan_work *work, const Vx__Vol *vol);

/* Applies exclusive= (V235) and block=, where the request has them. */
void plan_access(struct plan_work *work, Vx__Vol *vol);

/* Takes -o slow and -o iosize into work, or the message. */
int plan_pace_read(struct plan_work *work);
/* The volume's resync is to go by them, where they are given; or the message. */
int plan_pace(struct plan_work *work, Vx__Vol *vol);

/* May plexes of the volume be attached now? Else the message. */
int plan_attach_possible(struct plan_work *work, const Vx__Vol *vol);
/* Adds up to so many logs with room for change maps on the disks of the volume's mirrors. False: none has room. */
bool plan_add_logs_beside(struct plan_work *work, Vx__Vol *vol, unsigned int count);
/* Begins to fill a plex that the plan has made. */
void plan_attach_new(struct plan_work *work, const Vx__Vol *vol, Vx__Plex *plex);
/* Adds the plexes that the request asks for to a flat volume, as future snapshot mirrors. Or the message. */
int plan_add_snapshot_mirrors(struct plan_work *work, Vx__Vol *vol);
/* Begins to attach the plex, or the message. named: -o fmr, if it is given, is meant for all its disks. */
int plan_plex_attach_one(struct plan_work *work, Vx__Vol *vol, Vx__Plex *plex, bool named);
/* Makes the plex the only up-to-date one of its stopped volume. */
void plan_plex_choose(struct plan_work *work, const Vx__Vol *vol, Vx__Plex *plex);
/* Fits the regions to the volume's new length, and has its log written anew. */
void plan_resize_log(struct plan_work *work, Vx__Vol *vol);
/* vxmend fix clean */
int plan_plex_fix(struct plan_work *work);
/* vxassist remove mirror, log: operands from 1 on. */
int plan_plex_reduce(struct plan_work *work);

/* V100: adds a message for the volume, or each of its subvolumes, that is undecided. Returns its error, or 0. */
int plan_check_decided(struct plan_work *work, const Vx__Config *config, const Vx__Vol *vol);
/* Can it be started? 0, or the message. */
int plan_start_check(struct plan_work *work, const Vx__Vol *vol);
/* Makes a startable volume ENABLED, with its complete plexes and logs; or the message. */
int plan_start_one(struct plan_work *work, Vx__Vol *vol);
/* Stops the volume and its subvolumes, unless they are stopped. Returns 0. */
int plan_stop_one(struct plan_work *work, Vx__Vol *vol);
/* vxrecover: do all operands exist? Is the volume meant by them and can it be started? */
int plan_recover_check(struct plan_work *work);
bool plan_recover_startable(const struct plan_work *work, const Vx__Vol *vol);

#endif
