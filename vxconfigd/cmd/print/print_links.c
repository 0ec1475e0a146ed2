// SPDX-License-Identifier: GPL-2.0-or-later
/* The data links of this node, as facts for vxstatus and for vxdctl check. */
#include "vxconfigd/cmd/print/print_links.h"

#include <string.h>

#include "base/model/data_link.h"

/* A missing or different key fails all links for the same reason. */
static bool words_repeat(const struct json_object *facts, const Vx__DataLink *link,
			 const struct data_link_words *words)
{
	FACT_FOR_EACH (item, facts, "data_links") {
		if (fact_is(item, "cause", "key") && strcmp(words->cause, "key") == 0 &&
		    (link->is_own || fact_is(item, "node", link->node))) {
			return true;
		}
	}
	return false;
}

static void link_add(struct json_object *facts, const Vx__DataLinks *links,
		     const Vx__DataLink *link)
{
	const struct data_link_words words = link->error != 0
						     ? data_link_explain(link)
						     : (struct data_link_words){ .cause = "" };
	const bool repeats = words_repeat(facts, link, &words);
	const char *state = link->is_in_use ? "used" : "ready";
	struct json_object *item = fact_add_item(facts, "data_links");

	fact_set_text(item, "name", "%s/%u", link->node, link->number);
	fact_set_text(item, "node", "%s", link->node);
	fact_set_number(item, "link", link->number);
	fact_set_text(item, "address", "%s", link->address);
	fact_set_number(item, "port", link->port);
	fact_set_text(item, "state", "%s", link->error != 0 ? "down" : state);
	fact_set_flag(item, "node_is_reached", data_links_find_cut(links, link->node) == NULL);
	fact_set_flag(item, "has_token", link->has_token);
	fact_set_flag(item, "encrypted", link->is_encrypted);
	fact_set_text(item, "cause", "%s", words.cause);
	fact_set_text(item, "text", "%s", repeats ? "" : words.text);
	fact_set_text(item, "remedy", "%s", repeats ? "" : words.remedy);
}

void print_links_add(struct json_object *facts, const Vx__DataLinks *links)
{
	for (size_t i = 0; links != NULL && i < links->n_link; i++) {
		if (!links->link[i]->is_own || links->link[i]->error != 0) {
			link_add(facts, links, links->link[i]);
		}
	}
}
