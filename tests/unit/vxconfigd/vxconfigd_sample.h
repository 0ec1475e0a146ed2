/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * For unit tests of vxconfigd: a node with disks, one group, and command lines that are planned and
 * applied to it as the daemon would. Every applied change is checked in all the ways there are.
 */
#ifndef VX_TESTS_UNIT_VXCONFIGD_SAMPLE_H
#define VX_TESTS_UNIT_VXCONFIGD_SAMPLE_H

#include <check.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/errors.h"
#include "base/proto.h"
#include "base/format/drl_size.h"
#include "vxconfigd/metadata/snapshot/maps.h"
#include "vxconfigd/api/feature.h"
#include "vxconfigd/api/verb.h"
#include "vxconfigd/plan/allocation/allocate.h"
#include "vxconfigd/plan/plan.h"
#include "vxconfigd/metadata/record/record.h"
#include "vxconfigd/metadata/record/touched.h"
#include "vxconfigd/metadata/volume/new_space.h"
#include "vxconfigd/metadata/volume/plex_state.h"

#define SAMPLE_DISKS_MAX 300
#define SAMPLE_PUB_LEN 2097152 /* 1 GiB */

struct sample {
	Vx__DiskInfo disk[SAMPLE_DISKS_MAX];
	const Vx__DiskInfo *disk_list[SAMPLE_DISKS_MAX];
	char disk_text[SAMPLE_DISKS_MAX][2][32]; /* device, diskid */
	struct plan_env env;
	Vx__Config *config; /* NULL: no group yet */
	bool refreshes; /* The requests are steps of vxsnap refresh. */
	bool has_old_logs; /* New logs are stored as release 0.2.0 did, without change maps. */
	bool keeps_new_space; /* Else new space counts as zeroed at once, as if vxiod had reported that. */
	struct plan *plan; /* of the last command that was planned */
	/* of the last command */
	char text[8 * VX_REASON_MAX];
	char last_line[VX_REASON_MAX];
	int exit_code;
	uint32_t number;
};

/* A node "a" in cluster "demo" with count initialised disks dev0, dev1 ... of 1 GiB. */
static inline struct sample *sample_create(size_t count)
{
	struct sample *s = calloc(1, sizeof(*s));

	ck_assert(s != NULL && count <= SAMPLE_DISKS_MAX);
	for (size_t i = 0; i < count; i++) {
		vx__disk_info__init(&s->disk[i]);
		snprintf(s->disk_text[i][0], sizeof(s->disk_text[i][0]), "dev%zu", i);
		snprintf(s->disk_text[i][1], sizeof(s->disk_text[i][1]), "id-%04zu", i);
		s->disk[i].device = s->disk_text[i][0];
		s->disk[i].diskid = s->disk_text[i][1];
		s->disk[i].status = (char *)"online";
		s->disk[i].pub_offset = 65536;
		s->disk[i].pub_len = SAMPLE_PUB_LEN;
		s->disk[i].priv_len = 32768;
		s->disk_list[i] = &s->disk[i];
	}
	s->env = (struct plan_env){ .node = "a", .host = "host-a", .cluster = "demo",
				    .now_s = 1700000000, .serial = 1025, .disk = s->disk_list,
				    .disk_count = count,
				    .protocol = VX_PROTOCOL_MAX };
	return s;
}

static inline void sample_free(struct sample *s)
{
	plan_free(s->plan);
	if (s->config != NULL) {
		vx__config__free_unpacked(s->config, NULL);
	}
	free(s);
}

static inline Vx__Vol *sample_vol(const struct sample *s, const char *name)
{
	Vx__Vol *found = config_vol(s->config, name);

	ck_assert_msg(found != NULL, "%s", name);
	return found;
}

static inline Vx__Plex *sample_plex(const struct sample *s, const char *name)
{
	Vx__Plex *found = config_plex(s->config, name);

	ck_assert_msg(found != NULL, "%s", name);
	return found;
}

struct sample_words {
	Vx__Request request;
	Vx__Attr attr[64], *attr_list[64];
	char *operand[VX_OPERANDS_MAX + 8], *flag[16], text[8192], extra[16][64];
};

/* "vxassist -g data make vol1 200m layout=mirror" as the utility sends it. */
static inline void sample_split(struct sample_words *w, const char *line)
{
	char *save = NULL;

	memset(w, 0, sizeof(*w));
	vx__request__init(&w->request);
	ck_assert_uint_lt(strlen(line), sizeof(w->text));
	strcpy(w->text, line);
	w->request.attr = w->attr_list;
	w->request.operand = w->operand;
	w->request.flag = w->flag;
	w->request.tool = strtok_r(w->text, " ", &save);
	for (char *word; (word = strtok_r(NULL, " ", &save)) != NULL;) {
		char *equals = strchr(word, '=');
		bool media = strcmp(w->request.tool, "vxdg") == 0 && equals != NULL &&
			     strncmp(word, "nconfig=", 8) != 0 && strncmp(word, "cds=", 4) != 0 &&
			     strncmp(word, "minor=", 6) != 0 && strcmp(w->request.verb, "set") != 0;
		bool tag = strcmp(w->request.tool, "vxassist") == 0 && request_verb(&w->request) != NULL &&
			   request_verb(&w->request)->has_pairs;
		bool tuple = strncmp(word, "source=", 7) == 0 && request_verb(&w->request) != NULL &&
			     request_verb(&w->request)->has_pairs;

		if (strcmp(word, "-g") == 0) {
			w->request.group = strtok_r(NULL, " ", &save);
		} else if (strcmp(word, "-o") == 0) {
			char *extra = w->extra[w->request.n_flag];

			snprintf(extra, sizeof(w->extra[0]), "o:%s", strtok_r(NULL, " ", &save));
			w->flag[w->request.n_flag++] = extra;
		} else if (strncmp(word, "--volume=", 9) == 0) {
			w->flag[w->request.n_flag++] = word + 2;
		} else if (word[0] == '-' && word[1] != '\0' && word[1] > '9' && word[2] == '\0') {
			w->flag[w->request.n_flag++] = word + 1;
		} else if (w->request.verb[0] == '\0') {
			w->request.verb = word;
		} else if (equals != NULL && !media && !tag && !tuple) {
			Vx__Attr *attr = &w->attr[w->request.n_attr];

			vx__attr__init(attr);
			*equals = '\0';
			attr->key = word;
			attr->value = equals + 1;
			w->attr_list[w->request.n_attr++] = attr;
		} else {
			w->operand[w->request.n_operand++] = strcmp(word, "EMPTY") == 0 ? "" : word;
		}
	}
}

/* What every plan must keep, whatever the command. */
static inline void sample_check_plan(struct sample *s, const struct plan *plan)
{
	char reason[VX_REASON_MAX];

	if (plan->kind == VX__TXN_KIND__TXN_IMPORT) {
		ck_assert(plan->config != NULL && plan->delta == NULL);
		ck_assert_msg(config_check(plan->config, reason) == 0, "%s", reason);
		return;
	}
	ck_assert(plan->config == NULL);
	ck_assert((plan->delta != NULL) == (plan->kind == VX__TXN_KIND__TXN_CHANGE));
	for (size_t i = 0; i < plan->quiesce_count; i++) {
		ck_assert(config_vol_rid(s->config, plan->quiesce[i]) != NULL);
	}
}

static inline bool sample_pass_is_same(const Vx__Vol *old, const Vx__Vol *vol)
{
	const Vx__NewSpace none = VX__NEW_SPACE__INIT, *a = old->new_space ?: &none, *b = vol->new_space ?: &none;

	return a->number == b->number && a->first == b->first;
}

/* Started volumes that are there before must be quiet if their data path differs after, or if they become exclusive. */
static inline void sample_check_quiesce(const Vx__Config *before, const Vx__Config *after,
					const struct plan *plan)
{
	for (size_t i = 0; i < before->n_vol; i++) {
		const Vx__Vol *vol = before->vol[i], *now = config_vol_rid(after, vol->rid);
		bool changed = now == NULL || now->len != vol->len || now->kstate != vol->kstate ||
			       now->minor != vol->minor || (now->exclusive && !vol->exclusive) ||
			       strcmp(now->name, vol->name) != 0;
		bool quiet = false;

		changed = changed || !sample_pass_is_same(vol, now); /* V240 */
		/* V139: it is at one end of a new link, its own link ends, or it gains or loses a store. */
		changed = changed || (now->linked != 0 && now->linked != vol->linked) ||
			  (vol->link != NULL && now->restored != vol->restored) ||
			  (now->store != NULL) != (vol->store != NULL);
		for (size_t j = 0; j < after->n_vol; j++) { /* ... or it is the cache of a new link's source */
			const Vx__Link *link = after->vol[j]->link;
			const Vx__Vol *source = link != NULL && link->id >= before->next_rid ? config_vol_rid(after, link->source_rid) : NULL;

			changed = changed || (source != NULL && source->link != NULL && source->link->kind == VX__LINK_KIND__LINK_CACHED &&
					      source->link->store_rid == volume_whole(before, vol)->rid);
		}
		for (size_t j = 0; j < before->n_plex; j++) {
			const Vx__Plex *plex = before->plex[j];
			const Vx__Plex *same = config_plex_rid(after, plex->rid);

			changed = changed || (plex->vol_rid == vol->rid &&
					      (same == NULL || same->kstate != plex->kstate ||
					       same->vol_rid != plex->vol_rid));
		}
		for (size_t j = 0; j < after->n_plex; j++) {
			const Vx__Plex *old = after->plex[j]->vol_rid == vol->rid
						      ? config_plex_rid(before, after->plex[j]->rid)
						      : NULL;

			changed = changed || (after->plex[j]->vol_rid == vol->rid &&
					      (old == NULL || old->vol_rid != vol->rid));
		}
		/* V163: the requests of a layered volume wait in its subvolumes, which go. */
		changed = changed && !(vol->layered && now != NULL && !now->layered);
		for (size_t j = 0; j < plan->quiesce_count; j++) {
			quiet = quiet || plan->quiesce[j] == vol->rid;
		}
		if (quiet != (changed && vol->kstate == VX__KSTATE__KS_ENABLED)) {
			ck_abort_msg("volume %s changed %d quiet %d", vol->name, changed, quiet);
		}
	}
}

/* Every disk that got a new subdisk must be named in need_disk; that of a detached plex may be gone. */
static inline void sample_check_need(const Vx__Config *before, const Vx__Config *after,
				     const struct plan *plan)
{
	for (size_t i = 0; i < after->n_sd; i++) {
		const Vx__Dm *dm = config_dm_rid(after, after->sd[i]->dm_rid);
		const Vx__Plex *plex = config_plex_rid(after, after->sd[i]->plex_rid);
		bool needed = config_sd(before, after->sd[i]->name) != NULL ||
			      after->sd[i]->rid < before->next_rid || /* it was renamed */
			      plex->kstate == VX__KSTATE__KS_DETACHED;

		for (size_t j = 0; j < plan->need_disk_count; j++) {
			needed = needed || strcmp(plan->need_disk[j], dm->diskid) == 0;
		}
		if (!needed) {
			ck_abort_msg("disk %s has a new subdisk and is not needed", dm->name);
		}
	}
}

/* All that config says of a volume, as vxiod would see it; the caller frees it. */
static inline Vx__Config *sample_volume(const Vx__Config *config, uint64_t vol_rid)
{
	struct touched one = { .vol_rid = { vol_rid }, .count = 1 };
	Vx__Config part, *found;
	uint64_t *gone;
	size_t gone_count;

	touched_pick_indexed(&one, config, &(struct owner_index){ 0 }, &part, &gone, &gone_count);
	part.epoch = part.seq = 0;
	found = proto_clone(&part);
	found->dg->maps_epoch = found->dg->maps_first = 0; /* V110: the first maps of a group set them. */
	for (size_t i = 0; i < found->n_dm; i++) { /* V121: vxiod has no use for the freed space of a disk. */
		while (found->dm[i]->n_freed > 0) {
			proto_free(found->dm[i]->freed[--found->dm[i]->n_freed]);
		}
	}
	touched_free(&part);
	free(gone);
	return found;
}

/* V45: a volume that is not told to vxiod is the same as before. */
static inline void sample_check_touched(const Vx__Config *before, const Vx__Config *after)
{
	struct touched touched = { 0 };
	Vx__Config part;
	uint64_t *gone;
	size_t gone_count, told = 0;

	touched_add(&touched, before, after);
	if (touched.all) {
		return;
	}
	touched_pick_indexed(&touched, after, &(struct owner_index){ 0 }, &part, &gone, &gone_count);
	for (size_t i = 0; i < after->n_vol; i++) {
		uint64_t rid = after->vol[i]->rid;
		Vx__Config *old = sample_volume(before, rid), *new = sample_volume(after, rid);

		if (config_vol(&part, after->vol[i]->name) != NULL) { /* part is not in order of rid */
			told++;
		} else {
			ck_assert_msg(proto_equal(old, new), "volume %s", after->vol[i]->name);
		}
		proto_free(old);
		proto_free(new);
	}
	ck_assert_uint_eq(told, part.n_vol);
	for (size_t i = 0; i < before->n_vol; i++) {
		bool found = config_vol_rid(after, before->vol[i]->rid) != NULL;

		for (size_t j = 0; j < gone_count; j++) {
			found = found || gone[j] == before->vol[i]->rid;
		}
		ck_assert_msg(found, "volume %s", before->vol[i]->name);
	}
	touched_free(&part);
	free(gone);
}

/* Takes what the plan makes of the configuration. */
static inline void sample_apply(struct sample *s, struct plan *plan)
{
	char reason[VX_REASON_MAX];
	Vx__Config *before, *copy;

	if (plan->kind == VX__TXN_KIND__TXN_IMPORT) {
		s->config = proto_clone(plan->config);
	} else if (plan->kind == VX__TXN_KIND__TXN_DEPORT) {
		vx__config__free_unpacked(s->config, NULL);
		s->config = NULL;
	} else {
		before = proto_clone(s->config);
		ck_assert_msg(config_apply(s->config, plan->delta, reason) == 0, "%s", reason);
		ck_assert((config_hash(before) == config_hash(s->config)) ==
			  (delta_is_empty(plan->delta)));
		sample_check_quiesce(before, s->config, plan);
		sample_check_need(before, s->config, plan);
		sample_check_touched(before, s->config);
		vx__config__free_unpacked(before, NULL);
		copy = proto_clone(s->config);
		ck_assert_uint_eq(config_hash(copy), config_hash(s->config));
		vx__config__free_unpacked(copy, NULL);
	}
	for (size_t i = 0; i < plan->label_disk_count; i++) {
		for (size_t j = 0; j < s->env.disk_count; j++) {
			if (strcmp(s->disk[j].diskid, plan->label_disk[i]) == 0 &&
			    plan->kind != VX__TXN_KIND__TXN_DEPORT) {
				s->disk[j].group = plan->label_clear ? (char *)"" : (char *)"data";
			} else if (strcmp(s->disk[j].diskid, plan->label_disk[i]) == 0 &&
				   plan->label_clear) {
				s->disk[j].group = (char *)"";
			}
		}
	}
}

/* Takes a planner's result, which must be 0, and applies and frees the plan that it stored. */
static inline void sample_apply_planned(struct sample *s, int error, struct plan **plan)
{
	ck_assert_int_eq(error, 0);
	sample_apply(s, *plan);
	plan_free(*plan);
}

/* Ends all attaches of the volume, as vxiod would report it. */
static inline void sample_synced(struct sample *s, const char *name)
{
	const Vx__Vol *vol = sample_vol(s, name);
	uint64_t attach[VX_PLEXES_MAX];
	char reason[VX_REASON_MAX];
	struct plan *plan = NULL;
	size_t count = 0;

	for_each_plex_of (plex, s->config, vol) {
		if (plex_is_attaching(plex)) {
			attach[count++] = plex->attach;
		}
	}
	ck_assert_int_eq(plan_synced(s->config, vol->rid, attach, count, &plan), 0);
	ck_assert_msg(config_apply(s->config, plan->delta, reason) == 0, "%s", reason);
	plan_free(plan);
}

/* Makes the plan store its new logs short and without change maps. */
static inline void sample_make_logs_old(const Vx__Config *before, struct plan *plan)
{
	Vx__Config *after = proto_clone(before);
	char reason[VX_REASON_MAX];

	ck_assert_msg(config_apply(after, plan->delta, reason) == 0, "%s", reason);
	for_each_volume (vol, after) {
		if (vol->maps == 0) {
			continue;
		}
		maps_end(vol);
		vol->grain_len = 0;
		vol->region_len = drl_region_len(vol->len);
		vol->since = vol->snapshot_since;
		vol->since_epoch = vol->since != 0 ? after->epoch : 0;
		for (size_t i = 0; i < after->n_sd; i++) {
			Vx__Plex *log = config_plex_rid(after, after->sd[i]->plex_rid);

			if (log != NULL && log->is_log && log->vol_rid == vol->rid) {
				log->len = after->sd[i]->len = allocate_align_up(drl_log_len(vol->len, vol->region_len));
			}
		}
	}
	after->dg->maps_epoch = after->dg->maps_first = 0;
	proto_free(plan->delta);
	plan->delta = config_diff(before, after);
	proto_free(after);
}

/* Plans a command line without applying it; s->plan is its plan if 0 is returned. */
static inline int sample_plan(struct sample *s, const char *line)
{
	struct sample_words *words = malloc(sizeof(*words));
	Vx__Reply *reply = malloc(sizeof(*reply));
	uint64_t hash = s->config != NULL ? config_hash(s->config) : 0;
	int error;

	ck_assert(words != NULL && reply != NULL);
	vx__reply__init(reply);
	sample_split(words, line);
	words->request.txid.data = (uint8_t *)(uintptr_t)"0123456789abcdef";
	words->request.txid.len = 16;
	words->request.refreshes = s->refreshes;
	plan_free(s->plan);
	s->plan = NULL;
	error = plan_make(s->config, &words->request, &s->env, &s->plan, reply);
	if (error == 0 && s->has_old_logs && s->plan->delta != NULL) {
		sample_make_logs_old(s->config, s->plan);
	}
	s->text[0] = '\0';
	snprintf(s->last_line, sizeof(s->last_line), "%s", reply->n_line > 0 ? reply->line[reply->n_line - 1] : "");
	s->exit_code = reply->exit_code;
	s->number = reply->n_message > 0 ? reply->message[0]->number : 0;
	for (size_t i = 0; i < reply->n_message; i++) {
		size_t used = strlen(s->text);

		snprintf(s->text + used, sizeof(s->text) - used, "%s%s", i > 0 ? "\n" : "",
			 reply->message[i]->text);
		ck_assert_int_eq(reply->message[i]->severity, VX__SEVERITY__SEV_ERROR);
		ck_assert_str_eq(reply->message[i]->tool, words->request.tool);
	}
	/* A refusal says why; a plan only what it leaves undone. Neither changes anything yet. */
	ck_assert(error == 0 || reply->n_message > 0);
	ck_assert((error == 0) == (s->plan != NULL));
	ck_assert((reply->n_message == 0) == (reply->exit_code == 0));
	ck_assert(s->config == NULL || config_hash(s->config) == hash);
	vx__reply__free_unpacked(reply, NULL);
	free(words);
	if (error == 0) {
		sample_check_plan(s, s->plan);
	}
	return error;
}

/* Plans and applies. */
static inline int sample_try(struct sample *s, const char *line)
{
	int error = sample_plan(s, line);

	if (error == 0) {
		sample_apply(s, s->plan);
	}
	for (size_t i = 0; error == 0 && !s->keeps_new_space && s->config != NULL && i < s->config->n_vol; i++) {
		new_space_end(s->config->vol[i]);
	}
	return error;
}

/* ... and it must succeed. */
static inline void sample_do(struct sample *s, const char *line)
{
	ck_assert_msg(sample_try(s, line) == 0 && s->number == 0, "%s: %s", line, s->text);
}

/* ... and it must fail with this message. */
static inline void sample_refuse(struct sample *s, const char *line, uint32_t number,
				 const char *text)
{
	ck_assert_msg(sample_try(s, line) != 0, "%s: was not refused", line);
	ck_assert_msg(s->number == number, "%s: %u: %s", line, s->number, s->text);
	ck_assert_msg(strstr(s->text, text) != NULL, "%s: %s", line, s->text);
}

#endif
