/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The nodes in a view that vxclustd has sent. Pure. */
#ifndef VX_BASE_MEMBERS_H
#define VX_BASE_MEMBERS_H

#include "base/array.h"
#include "vxha.pb-c.h"

/* Returns NULL if the node is no member. The view may be NULL. */
static inline const Vx__Member *cview_member(const Vx__View *view, uint32_t nodeid)
{
	for (size_t i = 0; view != NULL && i < view->n_member; i++) {
		if (view->member[i]->nodeid == nodeid) {
			return view->member[i];
		}
	}
	return NULL;
}

static inline bool cview_is_joiner(const Vx__View *view, uint32_t nodeid)
{
	return ARRAY_HAS(view->joiner, view->n_joiner, nodeid);
}

#endif
