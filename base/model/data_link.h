/* SPDX-License-Identifier: GPL-2.0-or-later */
/* What is wrong with a data link, in words for the administrator. Pure. */
#ifndef VX_BASE_MODEL_DATA_LINK_H
#define VX_BASE_MODEL_DATA_LINK_H

#include "base/limits.h"
#include "vxha.pb-c.h"

/* Each is a whole sentence. */
struct data_link_words {
	const char *cause; /* one word: "key", "encryption", "mtu", "listen", "cable" or "port" */
	char text[VX_REASON_MAX / 2 - 1], remedy[VX_REASON_MAX / 2];
};

/* The link has an error. */
struct data_link_words data_link_explain(const Vx__DataLink *link);
/* Returns the first link to that node, or with NULL to any, if no link to the node works. */
const Vx__DataLink *data_links_find_cut(const Vx__DataLinks *links, const char *node);

#endif
