// SPDX-License-Identifier: GPL-2.0-or-later
/* Reading what a new volume shall look like, and finding its places. */
#include "vxconfigd/plan/allocation/plan_layout.h"

#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/param.h>

#include "base/format/drl_size.h"
#include "base/errors.h"
#include "base/format/map_size.h"
#include "base/size.h"
#include "base/text.h"
#include "vxconfigd/metadata/record/freed.h"
#include "vxconfigd/plan/allocation/mirror_across.h"
#include "vxconfigd/plan/allocation/plan_storage.h"
#include "vxconfigd/metadata/record/disk_tags.h"

static bool word_is(const char *text, size_t length, const char *word)
{
	return strlen(word) == length && strncmp(text, word, length) == 0;
}

/* Notes what the word says; false: there is no such word. */
static bool layout_word(const char *at, size_t length, struct layout_words *words)
{
	const struct {
		const char *word;
		bool *says, *says_too;
	} known[] = {
		{ "concat", &words->nostripe, NULL },
		{ "span", NULL, NULL },
		{ "stripe", &words->stripe, NULL },
		{ "nostripe", &words->nostripe, NULL },
		{ "mirror", &words->mirror, NULL },
		{ "nomirror", &words->nomirror, NULL },
		{ "mirror-concat", &words->mirror, &words->nostripe },
		{ "mirror-stripe", &words->mirror, &words->stripe },
		{ "stripe-mirror", &words->mirror, &words->layered },
		{ "log", &words->log, NULL },
		{ "nolog", &words->nolog, NULL },
		{ "concat-mirror", &words->mirror, &words->layered_concat },
		{ "striped", &words->stripe, NULL },
		{ "mirrored", &words->mirror, NULL },
		{ "unmirrored", &words->nomirror, NULL },
		{ "regionlog", &words->log, NULL },
		{ "noregionlog", &words->nolog, NULL },
		{ "nospan", &words->nospan, NULL },
		{ "contig", &words->contig, NULL },
		/* These describe what vxha does in any case. Its disks have no cylinders. */
		{ "nocontig", NULL, NULL },
		{ "noraid5", NULL, NULL },
		{ "diskalign", NULL, NULL },
		{ "nodiskalign", NULL, NULL },
		{ "grow", NULL, NULL },
	};

	for (size_t i = 0; i < VX_COUNT_OF(known); i++) {
		if (!word_is(at, length, known[i].word)) {
			continue;
		}
		if (known[i].says != NULL) {
			*known[i].says = true;
		}
		if (known[i].says_too != NULL) {
			*known[i].says_too = true;
		}
		return true;
	}
	return false;
}

#define NO_PARITY_TEXT \
	"vxha has no RAID-5 volumes; use layout=mirror or layout=stripe-mirror, or the RAID of the disk array"

/* level is what follows "raid" in a layout of LVM or md. */
static const char *raid_advice(const char *level, size_t length)
{
	static const struct {
		const char *levels, *advice;
	} known[] = {
		{ "0 -0", "RAID 0 is called layout=stripe" },
		{ "1 -1", "RAID 1 is called layout=mirror" },
		{ "10 -10 1+0", "RAID 10 is called layout=stripe-mirror" },
		{ "01 -01 0+1", "RAID 0+1 is called layout=mirror-stripe" },
	};

	for (size_t i = 0; i < VX_COUNT_OF(known); i++) {
		if (text_list_find(known[i].levels, level, length) >= 0) {
			return known[i].advice;
		}
	}
	return NO_PARITY_TEXT;
}

int plan_layout_words(struct plan_work *work, struct layout_words *out_words)
{
	const char *at = work->attrs.layout.text;
	bool more = at != NULL;

	while (more) {
		size_t length = strcspn(at, ",");

		if (strncasecmp(at, "raid", strlen("raid")) == 0) {
			return plan_say(work, NO_RAID5, raid_advice(at + strlen("raid"), length - strlen("raid")));
		}
		if (!layout_word(at, length, out_words)) {
			return plan_attr_bad(work, &work->attrs.layout,
					     "words from concat, stripe, mirror, mirror-stripe, "
					     "stripe-mirror, concat-mirror, nostripe, nomirror, log, nolog, "
					     "nospan, contig");
		}
		more = at[length] == ',';
		at += length + 1;
	}
	out_words->stripe |= out_words->layered;
	out_words->nostripe |= out_words->layered_concat;
	return 0;
}

static int layout_mirrors(struct plan_work *work, const struct layout_words *words,
			  struct layout *layout)
{
	layout->mirrors = value_or(&work->attrs.nmirror, words->mirror ? 2 : 1);
	if (words->mirror && layout->mirrors < 2) {
		return plan_attr_bad(work, &work->attrs.nmirror, "layout=mirror needs 2 or more");
	}
	if (words->nomirror && (words->mirror || layout->mirrors > 1)) {
		return plan_attr_bad(work, &work->attrs.layout, "mirrors are both requested and excluded");
	}
	return 0;
}

static int layout_columns(struct plan_work *work, const struct layout_words *words,
			  struct layout *layout)
{
	const struct value *only[] = { &work->attrs.ncol, &work->attrs.stripeunit };

	if (words->stripe && words->nostripe) {
		return plan_attr_bad(work, &work->attrs.layout, "striping is both requested and excluded");
	}
	for (size_t i = 0; i < VX_COUNT_OF(only) && !words->stripe; i++) {
		if (only[i]->text != NULL) {
			return plan_attr_bad(work, only[i], "only layout=stripe has columns");
		}
	}
	if (!words->stripe) {
		layout->columns = 1;
		layout->layered = words->layered_concat;
		return 0;
	}
	layout->layered = words->layered;
	layout->columns = value_or(&work->attrs.ncol, 0);
	layout->stripe_width = value_or(&work->attrs.stripeunit, LAYOUT_STRIPE_WIDTH);
	return 0;
}

static bool layout_is_of_new_volume(const struct plan_work *work)
{
	return request_is(work->request, VERB_vxassist_make) || request_is(work->request, VERB_vxassist_maxsize);
}

static int layout_logs(struct plan_work *work, const struct layout_words *words,
		       struct layout *layout)
{
	const char *type = work->attrs.logtype.text;
	bool drl = work->attrs.logtype.number != 0;
	bool none = type != NULL && !drl;
	unsigned int count = value_or(&work->attrs.nlog, LAYOUT_LOGS);

	if ((drl || words->log) && (none || words->nolog)) {
		return plan_attr_bad(work, type != NULL ? &work->attrs.logtype : &work->attrs.layout,
				     "a log is both requested and excluded");
	}
	if (work->attrs.nlog.text != NULL && count > 0 && (none || words->nolog)) {
		return plan_attr_bad(work, &work->attrs.nlog, "a log is both requested and excluded");
	}
	drl = drl || words->log || (work->attrs.nlog.text != NULL && count > 0);
	if (drl && count == 0) {
		return plan_attr_bad(work, &work->attrs.nlog, "a log is both requested and excluded");
	}
	if (type == NULL && work->attrs.nlog.text == NULL) {
		/* V49. As in VxVM, layout=log asks for a log only if there are mirrors. */
		drl = layout->mirrors > 1 &&
		      (drl || (layout_is_of_new_volume(work) && !words->nolog && layout->mirrors < VX_PLEXES_MAX));
	}
	if (drl && layout->mirrors < 2 && (type == NULL || strcmp(type, "dco") != 0)) {
		return plan_attr_bad(work, type != NULL ? &work->attrs.logtype : &work->attrs.nlog,
				     "a log serves mirrored volumes only (layout=mirror)");
	}
	layout->names_log = words->log;
	layout->names_nolog = words->nolog || none || count == 0;
	layout->log_max = drl ? count : 0;
	layout->log_min = !drl ? 0 : work->attrs.nlog.text != NULL ? count : 1;
	if (layout->mirrors + layout->log_max > VX_PLEXES_MAX) {
		/* Only as many logs as there is room for, unless the number was asked for. */
		layout->log_max = VX_PLEXES_MAX - layout->mirrors;
	}
	if (layout->log_max < layout->log_min) {
		return plan_say(work, LIMIT, plan_group_name(work), VX_PLEXES_MAX,
				"plexes of a volume");
	}
	return 0;
}

static int layout_texts(struct plan_work *work, struct layout *layout)
{
	const char *usetype = work->attrs.usetype.text;

	if (usetype != NULL && strcmp(usetype, "raid5") == 0) {
		return plan_say(work, NO_RAID5, NO_PARITY_TEXT);
	}
	layout->init = (enum layout_init)work->attrs.init.number;
	layout->usetype = usetype != NULL ? usetype : "fsgen";
	layout->comment = work->attrs.comment.text ?: "";
	return 0;
}

uint64_t plan_layout_freed_since_s(const struct plan_work *work)
{
	return work->env != NULL ? MAX(work->env->now_s, FREED_KEEP_S + 1) - FREED_KEEP_S : 0;
}

int plan_layout_disks(struct plan_work *work, size_t first, struct layout *layout)
{
	layout->freed_since_s = plan_layout_freed_since_s(work);
	return plan_storage_read(work, first, layout->disk, &layout->disk_count);
}

/* logdisk= is a list of storage specifications, as the operands are. */
static int layout_log_disks(struct plan_work *work, struct layout *layout)
{
	const Vx__Request *typed = work->request;
	const char *disks = work->attrs.logdisk.text;

	if (disks == NULL) {
		return 0;
	}
	if (layout->log_max == 0) {
		return plan_attr_bad(work, &work->attrs.logdisk, "the volume gets no log (logtype=drl)");
	}

	Vx__Request request = *typed;
	char *list = proto_string(disks);

	request.operand = NULL;
	request.n_operand = 0;
	PROTO_ADD(request.operand, request.n_operand, typed->n_operand > 0 ? typed->operand[0] : "");
	for (char *rest = list; rest != NULL;) {
		char *word = strsep(&rest, ",");

		PROTO_ADD(request.operand, request.n_operand, word);
	}
	work->request = &request;

	int error = plan_storage_read(work, 1, layout->log_disk, &layout->log_disk_count);

	work->request = typed;
	free(request.operand);
	free(list);
	return error;
}

static int layout_order(struct plan_work *work, size_t first_disk, struct layout *layout)
{
	bool named = false;

	layout->ordered = work->flags.ordered;
	for (size_t i = first_disk; i < work->request->n_operand; i++) {
		named |= work->request->operand[i][0] != '!';
	}
	if (layout->ordered && !named) {
		return plan_say(work, USAGE, "-o ordered: name the disks in the order of their use");
	}
	return 0;
}

int plan_layout_named_disks(struct plan_work *work, const Vx__Vol *vol, const char *names, struct layout *layout)
{
	const Vx__Request *typed = work->request;
	Vx__Request request = *typed;
	char *list = names != NULL ? proto_string(names) : NULL;
	int error;

	request.operand = NULL;
	request.n_operand = layout->disk_count = 0;
	PROTO_ADD(request.operand, request.n_operand, vol->name);
	for (char *rest = list; rest != NULL;) {
		char *name = strsep(&rest, ",");

		PROTO_ADD(request.operand, request.n_operand, name);
	}
	work->request = &request;
	error = plan_layout_disks(work, 1, layout);
	work->request = typed;
	free(request.operand);
	free(list);
	return error;
}

/* V150: a new volume gets a mirror at each site. */
static int layout_sites(struct plan_work *work, struct layout_words *words, struct layout *layout)
{
	const struct attributes *attrs = &work->attrs;
	const Vx__Dg *dg = work->after->dg;

	if (!layout_is_of_new_volume(work)) {
		return 0;
	}
	layout->allsites = value_or(&attrs->allsites, dg->n_site > 1 || attrs->siteconsistent.number != 0);
	layout->siteconsistent = value_or(&attrs->siteconsistent, layout->allsites && dg->siteconsistent);
	if (!layout->allsites) {
		return layout->siteconsistent ? plan_attr_bad(work, &attrs->siteconsistent, "that needs allsites=on") : 0;
	}
	if (dg->n_site < 2) {
		return plan_attr_bad(work, attrs->allsites.text != NULL ? &attrs->allsites : &attrs->siteconsistent,
				     "the disk group needs two sites (vxdg addsite)");
	}
	if (layout->across != NULL && strcmp(layout->across, TAG_SITE) != 0) {
		return plan_attr_bad(work, &attrs->mirror, "with allsites=on the mirrors lie across the sites");
	}
	if (value_or(&attrs->nmirror, (unsigned int)dg->n_site) != dg->n_site || words->nomirror) {
		return plan_attr_bad(work, words->nomirror ? &attrs->layout : &attrs->nmirror,
				     "with allsites=on a volume has one mirror at each site; add allsites=off");
	}
	layout->across = TAG_SITE;
	work->spans_sites = true;
	words->mirror = true;
	return 0;
}

/* Returns true if the disks that the command allows lie on several hosts. Those of a host that is away count too. */
static bool layout_spans_hosts(const struct plan_work *work, size_t first_disk, const struct layout *layout)
{
	const char *first = NULL;

	for_each_disk (dm, work->after) {
		bool is_allowed = first_disk >= work->request->n_operand;

		for (size_t i = 0; i < layout->disk_count; i++) {
			is_allowed |= layout->disk[i] == dm->rid;
		}
		if (is_allowed && dm->host[0] != '\0' && first != NULL && strcmp(first, dm->host) != 0) {
			return true;
		}
		first = is_allowed && dm->host[0] != '\0' ? dm->host : first;
	}
	return false;
}

/* V192: by default a new volume on exported disks is mirrored across hosts. */
static int layout_hosts(struct plan_work *work, size_t first_disk, struct layout_words *words, struct layout *layout)
{
	const struct attributes *attrs = &work->attrs;

	if (!work->after->dg->fss || words->nomirror || value_or(&attrs->nmirror, 2) < 2 || !layout_is_of_new_volume(work)) {
		return 0;
	}

	int error = plan_layout_disks(work, first_disk, layout);

	if (error == 0 && layout->across == NULL && layout_spans_hosts(work, first_disk, layout)) {
		layout->across = TAG_HOST;
		words->mirror = true;
	}
	return error;
}

int plan_layout_read(struct plan_work *work, size_t first_disk, struct layout *out_layout)
{
	struct layout_words words = { 0 };
	struct layout layout = { 0 };
	int error = plan_layout_words(work, &words);

	layout.across = plan_attr_mirror(work);
	/* For a new volume, mirror= implies layout=mirror. */
	words.mirror |= layout.across != NULL && !request_is(work->request, VERB_vxassist_mirror);
	error = error == 0 ? layout_sites(work, &words, &layout) : error;
	error = error == 0 ? layout_hosts(work, first_disk, &words, &layout) : error;
	error = error == 0 ? layout_mirrors(work, &words, &layout) : error;
	if (layout.allsites && work->attrs.nmirror.text == NULL) {
		layout.mirrors = (unsigned int)work->after->dg->n_site;
	}
	error = error == 0 ? layout_columns(work, &words, &layout) : error;
	error = error == 0 ? layout_logs(work, &words, &layout) : error;
	if (layout.allsites && layout.log_max > 0 && work->attrs.nlog.text == NULL) {
		layout.log_max = layout.mirrors;
	}
	if (work->after->dg->fss && layout.log_max > 0 && work->attrs.nlog.text == NULL) {
		layout.log_max = plan_layout_log_count(work->after, layout.mirrors);
	}
	error = error == 0 ? layout_texts(work, &layout) : error;
	error = error == 0 ? plan_layout_disks(work, first_disk, &layout) : error;
	error = error == 0 ? layout_log_disks(work, &layout) : error;
	error = error == 0 ? layout_order(work, first_disk, &layout) : error;
	if (error == 0) {
		/* The one subvolume of a concat-mirror is as safe as VxVM's only on one disk a mirror. */
		layout.span = words.contig			     ? ALLOCATE_ONE_EXTENT :
			      words.nospan || words.layered_concat ? ALLOCATE_ONE_DISK :
								     ALLOCATE_SPAN;
		*out_layout = layout;
	}
	return error;
}

int plan_layout_size(struct plan_work *work, const char *text, uint64_t *out_len)
{
	uint64_t len;
	int error = record_size_parse(text, &len);

	if (error == -ERANGE || (error == 0 && len == 0)) {
		return plan_say(work, SIZE_RANGE, text);
	}
	if (error != 0) {
		return plan_say(work, SIZE_INVALID, text);
	}
	*out_len = allocate_align_up(len);
	return 0;
}

unsigned int plan_layout_log_count(const Vx__Config *config, unsigned int mirrors)
{
	return MIN(config->dg->fss ? MAX(mirrors, LAYOUT_LOGS) : LAYOUT_LOGS, VX_PLEXES_MAX - mirrors);
}

uint64_t plan_layout_region(const struct layout *layout, uint64_t len)
{
	return layout->log_max > 0 ? drl_region_len(len) : 0;
}

int plan_layout_place(const Vx__Config *config, const struct layout *layout, uint64_t len,
		      struct allocation **out_allocation, char *out_reason)
{
	uint64_t region_len = plan_layout_region(layout, len);
	const uint64_t grain_len = map_grain_len(len);
	struct allocate_want want = {
		.data_len = len,
		.data_plexes = layout->mirrors,
		.columns = layout->columns != 0 ? layout->columns : LAYOUT_COLUMNS_MAX,
		.columns_min = layout->columns != 0 ? 0 : LAYOUT_COLUMNS_MIN,
		.stripe_width = layout->stripe_width,
		.log_len = region_len != 0 ? drl_log_len(len, region_len) : 0,
		.log_each_column = layout->layered,
		.log_min = layout->log_min,
		.log_max = layout->log_max,
		.vol_rid = layout->vol_rid,
		.replaced_rid = layout->replaced_rid,
		.across = layout->across,
		.only_prefers = layout->only_prefers,
		.keeps_rule = layout->keeps_rule,
		.is_snapshot = layout->is_snapshot,
		.disk = layout->disk,
		.disk_count = layout->disk_count,
		.log_disk = layout->log_disk,
		.log_disk_count = layout->log_disk_count,
		.ordered = layout->ordered,
		.span = layout->span,
		.freed_since_s = layout->freed_since_s,
	};

	if (layout->has_room_for_maps && region_len != 0) {
		want.log_len = MAX(want.log_len, map_log_len(len, MAX(region_len, grain_len), grain_len));
	}
	return allocate_volume(config, &want, out_allocation, out_reason);
}

Vx__Sd *plan_layout_add_subdisk(struct plan_work *work, const Vx__Plex *plex, uint32_t column,
				uint64_t plex_offset, const struct allocate_extent *extent)
{
	const Vx__Dm *dm = config_dm_rid(work->after, extent->dm_rid);
	char name[VX_NAME_MAX + 1];
	Vx__Sd *sd;

	plan_next_name(work->after, dm->name, name);
	sd = config_sd_add(work->after, name);
	sd->plex_rid = plex->rid;
	sd->dm_rid = dm->rid;
	sd->disk_offset = extent->offset;
	sd->len = extent->len;
	sd->plex_offset = plex_offset;
	sd->column = column;
	return sd;
}

static void layout_add_column(struct plan_work *work, const Vx__Plex *plex, uint32_t column,
			      const struct allocate_column *place)
{
	uint64_t plex_offset = 0;

	for (size_t i = 0; i < place->extent_count; i++) {
		const struct allocate_extent *extent = &place->extent[i];

		plan_layout_add_subdisk(work, plex, column, plex_offset, extent);
		plex_offset += extent->len;
		plan_add_need_disk(work->plan, config_dm_rid(work->after, extent->dm_rid)->diskid);
		work->uses_away_host |= disk_is_away(work->after, config_dm_rid(work->after, extent->dm_rid));
	}
}

Vx__Plex *plan_layout_add_geometry(struct plan_work *work, const Vx__Vol *vol, uint64_t stripe_width,
				const struct allocate_plex *place)
{
	bool stripe = place->column_count > 1;
	char name[VX_NAME_MAX + 1];
	Vx__Plex *plex;

	plan_next_name(work->after, vol->name, name);
	plex = config_plex_add(work->after, name);
	plex->vol_rid = vol->rid;
	plex->is_log = place->is_log;
	plex->layout = stripe ? VX__LAYOUT__LAYOUT_STRIPE : VX__LAYOUT__LAYOUT_CONCAT;
	plex->columns = (uint32_t)place->column_count;
	plex->stripe_width = stripe ? stripe_width : 0;
	for (size_t i = 0; i < place->column[0].extent_count; i++) {
		plex->len += place->column[0].extent[i].len * plex->columns;
	}
	return plex;
}

Vx__Plex *plan_layout_add_plex(struct plan_work *work, const Vx__Vol *vol, uint64_t stripe_width,
			       const struct allocate_plex *place)
{
	Vx__Plex *plex = plan_layout_add_geometry(work, vol, stripe_width, place);

	for (uint32_t column = 0; column < plex->columns; column++) {
		layout_add_column(work, plex, column, &place->column[column]);
	}
	return plex;
}

static bool max_size_fits(const Vx__Config *config, const struct layout *layout, uint64_t len)
{
	struct allocation *allocation;
	char reason[VX_REASON_MAX];

	if (plan_layout_place(config, layout, len, &allocation, reason) != 0) {
		return false;
	}
	allocation_free(allocation);
	return true;
}

/* Between a size that fits and one that does not, halved until they are neighbours. */
static uint64_t max_size_search(const Vx__Config *config, const struct layout *layout)
{
	size_t count;
	struct allocate_extent *extent = allocate_free_extents(config, &count);
	uint64_t fits = 0, free_len = 0, too_much;

	for (size_t i = 0; i < count; i++) {
		free_len += extent[i].len;
	}
	free(extent);
	too_much = free_len / layout->mirrors / ALLOCATE_ALIGN_SECTORS + 1;
	while (too_much - fits > 1) {
		uint64_t middle = fits + (too_much - fits) / 2;

		if (max_size_fits(config, layout, middle * ALLOCATE_ALIGN_SECTORS)) {
			fits = middle;
		} else {
			too_much = middle;
		}
	}
	return fits * ALLOCATE_ALIGN_SECTORS;
}

int plan_layout_largest(struct plan_work *work, const struct layout *layout, uint64_t *out_len)
{
	struct layout roomy = *layout;

	roomy.has_room_for_maps = true;
	roomy.log_min = MAX(layout->log_min, MIN(layout->log_max, layout->mirrors));

	uint64_t len = max_size_search(work->after, &roomy) ?: max_size_search(work->after, layout);

	if (len == 0) {
		return plan_say(work, NO_SPACE, plan_group_name(work),
				size_format_exact(ALLOCATE_ALIGN_SECTORS).text,
				"no free space remains with these constraints");
	}
	*out_len = len;
	return 0;
}
