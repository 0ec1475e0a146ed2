// SPDX-License-Identifier: GPL-2.0-or-later
/* Which links carry the data (V197), and which key they use (R37). */
#include <check.h>
#include <errno.h>
#include <stdio.h>
#include <string.h>

#include "base/proto.h"
#include "base/text.h"
#include "cpg/node/data_keys.h"
#include "cpg/node/link_order.h"
#include "tests/unit/lib/suite.h"

static struct corosync_links links;
static Vx__Exports exports;

/* Nodes 1 and 2 have the links 0, 1 and 3. The last one has IPv6. */
static void setup(void)
{
	links = (struct corosync_links){ .count = 2 };
	for (uint32_t i = 0; i < links.count; i++) {
		struct corosync_link *link = links.node[i].link;

		links.node[i].nodeid = i + 1;
		snprintf(link[0].address, sizeof(link[0].address), "192.0.2.%u", i + 1);
		snprintf(link[1].address, sizeof(link[1].address), "198.51.100.%u", i + 1);
		snprintf(link[3].address, sizeof(link[3].address), "2001:db8::%u", i + 1);
		link[0].is_connected = link[1].is_connected = link[3].is_connected = true;
	}
	vx__exports__init(&exports);
}

/* Lists the links from node 1 to node 2 that carry data. A star marks that of the token. */
static void expect_links(int own_place, int host_place, const char *wanted)
{
	const struct link_order own = link_order_own(&links, 1, own_place);
	struct corosync_links of_host = links;

	/* Corosync reports all links of a node to that node itself as connected. */
	memcpy(of_host.node[1].link, links.node[0].link, sizeof(of_host.node[1].link));

	struct link_order host = link_order_own(&of_host, 2, host_place);
	Vx__Peer *peer = PROTO_NEW(vx__peer, Vx__Peer);
	char text[64] = "";

	exports.link = host.number;
	exports.n_link = exports.address[0] == '\0' ? host.count : 0;
	peer->nodeid = 2;
	peer->exports = proto_clone(&exports);
	link_order_describe(&links, 1, &own, peer);
	ck_assert_uint_eq(peer->n_link, 3);
	for (size_t i = 0; i < peer->n_link && peer->link[i]->carries_data; i++) {
		text_append(text, sizeof(text), "%u%s", peer->link[i]->number,
			    peer->link[i]->has_token ? "*" : "");
	}
	ck_assert_str_eq(text, wanted);
	proto_free(peer);
}

TEST_CASE("links", .setup = setup);

START_TEST(the_link_of_the_token_comes_last)
{
	expect_links(LINK_ORDER_AUTO, LINK_ORDER_AUTO, "310*");
	links.priority[3] = 9;
	expect_links(LINK_ORDER_AUTO, LINK_ORDER_AUTO, "103*");
	links.node[1].link[3].is_connected = false;
	expect_links(LINK_ORDER_AUTO, LINK_ORDER_AUTO, "10*3");
	links.uses_all = true;
	expect_links(LINK_ORDER_AUTO, LINK_ORDER_AUTO, "1*0*3*");
}
END_TEST

START_TEST(a_number_means_only_that_link)
{
	expect_links(2, LINK_ORDER_AUTO, "3");
	expect_links(LINK_ORDER_AUTO, 1, "1");
	expect_links(0, 1, "1");
	ck_assert(link_order_own(&links, 1, 3).is_unknown);
}
END_TEST

/* Each node holds the keys that its text names, the oldest first. Returns those in use then. */
static const char *keys_in_use(const char *first, const char *second, size_t *out_kept)
{
	static struct data_keys keys[2];
	static char used[3];
	Vx__Exports announced[2] = { VX__EXPORTS__INIT, VX__EXPORTS__INIT };
	const struct key_holder holder[] = { { 1, &announced[0] }, { 2, &announced[1] } };
	uint64_t id[2][DATA_KEYS_MAX];

	memset(keys, 0, sizeof(keys));
	for (size_t i = 0; i < 2; i++) {
		for (const char *key = i == 0 ? first : second; *key != '\0'; key++) {
			data_keys_add(&keys[i], (const uint8_t *)key, 1);
		}
		announced[i].key_id = id[i];
		announced[i].n_key_id = data_keys_list(&keys[i], id[i]);
	}
	for (size_t i = 0; i < 2; i++) {
		(void)data_keys_choose(&keys[i], holder, 2);
		used[i] = (char)(keys[i].count > 0 ? data_keys_in_use(&keys[i])->bytes[0] : '-');
	}
	ck_assert_int_eq(data_keys_judge(&keys[0], &announced[1]), used[0] == used[1] ? 0
								   : used[1] == '-'
									   ? -ENOKEY
									   : -EKEYREJECTED);
	*out_kept = keys[0].count;
	return used;
}

START_TEST(a_key_is_used_when_all_nodes_have_it)
{
	size_t kept = 0;

	ck_assert_str_eq(keys_in_use("ab", "a", &kept), "aa");
	ck_assert_uint_eq(kept, 2);
	ck_assert_str_eq(keys_in_use("ab", "ab", &kept), "bb");
	ck_assert_uint_eq(kept, 1);
	ck_assert_str_eq(keys_in_use("abc", "c", &kept), "cc");
	ck_assert_str_eq(keys_in_use("ab", "ba", &kept), "bb");
	ck_assert_str_eq(keys_in_use("a", "b", &kept), "ab");
	ck_assert_str_eq(keys_in_use("a", "", &kept), "a-");
}
END_TEST
