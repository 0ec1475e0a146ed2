// SPDX-License-Identifier: GPL-2.0-or-later
/* Chooses the heartbeat which proves that a failed plex lacks only what the map covers. */
#include "vxconfigd/monitor/proof_policy.h"

#include <string.h>

#include "base/limits.h"
#include "base/timeouts.h"

bool history_add(struct heartbeat_history *history, struct heartbeat beat, uint64_t begin_ms,
		 uint64_t end_ms, uint64_t next_rid)
{
	struct heartbeat_run *run = &history->run[0];
	bool first = run->last.series == 0;
	bool set_back = !first && beat.series != run->last.series;

	if (set_back) {
		history->suspect_rid = next_rid;
	}
	if (first || set_back || history->interrupted ||
	    end_ms - run->last_begin_ms > VX_HEARTBEAT_GAP_MS) {
		history->run[1] = *run;
		run->first_end_ms = end_ms;
	}
	history->interrupted = false;
	run->last = beat;
	run->last_begin_ms = begin_ms;
	return set_back;
}

/* Allows for rounding, and for clocks whose rates differ by up to a thousandth. */
static uint64_t age_error_ms(uint64_t age_ms)
{
	return 2 + age_ms / 1000;
}

static uint64_t time_before(uint64_t time_ms, uint64_t age_ms)
{
	return time_ms > age_ms ? time_ms - age_ms : 0;
}

static const Vx__VolInfo *report_volume(const Vx__IodReport *report, const char *dgid, uint64_t rid)
{
	for (size_t i = 0; report != NULL && i < report->n_vol; i++) {
		if (report->vol[i]->rid == rid && strcmp(report->vol[i]->dgid, dgid) == 0) {
			return report->vol[i];
		}
	}
	return NULL;
}

static const Vx__PlexLoss *report_loss(const Vx__VolInfo *volume, uint64_t plex_rid)
{
	for (size_t i = 0; volume != NULL && i < volume->n_loss; i++) {
		if (volume->loss[i]->plex_rid == plex_rid) {
			return volume->loss[i];
		}
	}
	return NULL;
}

bool evidence_collect(const Vx__Reply *reports, const char *dgid, const Vx__Plex *plex,
		      uint64_t asked_ms, uint64_t answered_ms, struct plex_evidence *out_evidence)
{
	struct plex_evidence all = { .covered_ms = 0, .lost_ms = asked_ms };

	if (reports->n_node == 0 || plex->since == 0) {
		return false;
	}
	for (size_t i = 0; i < reports->n_node; i++) {
		const Vx__VolInfo *volume =
			report_volume(reports->node[i]->io, dgid, plex->vol_rid);
		const Vx__PlexLoss *loss = report_loss(volume, plex->rid);

		if (loss == NULL || volume->since < plex->since) {
			return false;
		}

		uint64_t covered_ms = time_before(answered_ms + age_error_ms(volume->covered_ms),
						  volume->covered_ms);
		uint64_t lost_ms = time_before(asked_ms, loss->age_ms + age_error_ms(loss->age_ms));

		all.covered_ms = covered_ms > all.covered_ms ? covered_ms : all.covered_ms;
		all.lost_ms = lost_ms < all.lost_ms ? lost_ms : all.lost_ms;
	}
	*out_evidence = all;
	return true;
}

struct heartbeat proof_choose(const struct heartbeat_history *history, const Vx__Plex *plex,
			      const struct plex_evidence *evidence)
{
	uint64_t attached_rid = plex->attach != 0 ? plex->attach : plex->rid;

	for (size_t i = 0; i < VX_COUNT_OF(history->run); i++) {
		const struct heartbeat_run *run = &history->run[i];

		if (attached_rid >= history->suspect_rid && run->last.series != 0 &&
		    run->first_end_ms < evidence->lost_ms &&
		    run->last_begin_ms > evidence->covered_ms) {
			return run->last;
		}
	}
	return (struct heartbeat){ 0 };
}
