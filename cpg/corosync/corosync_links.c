// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * The links that Corosync is using. The addresses come from the status of knet's links:
 * corosync_cfg_get_node_addrs() gives all links the address family of the first, and the node list
 * may have names.
 */
#include "cpg/corosync/corosync_links.h"

#include <netdb.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include <corosync/cfg.h>

#include "base/errors.h"
#include "base/proto.h"

struct corosync_reader {
	corosync_cfg_handle_t cfg;
	struct corosync_settings settings;
	bool has_failed; /* during this reading */
};

int corosync_reader_create(struct corosync_reader **out_reader)
{
	struct corosync_reader *reader = record_alloc(1, sizeof(*reader));

	int error = corosync_settings_open(&reader->settings);

	if (error == 0) {
		const cs_error_t refusal = corosync_cfg_initialize(&reader->cfg, NULL);

		if (refusal != CS_OK) {
			corosync_settings_close(&reader->settings);
			error = refusal == CS_ERR_TRY_AGAIN ? -VX_E_AGAIN : -VX_E_NODAEMON;
		}
	}
	if (error != 0) {
		free(reader);
		return error;
	}
	*out_reader = reader;
	return 0;
}

void corosync_reader_destroy(struct corosync_reader *reader)
{
	corosync_cfg_finalize(reader->cfg);
	corosync_settings_close(&reader->settings);
	free(reader);
}

size_t corosync_reader_key(struct corosync_reader *reader, uint8_t out_key[COROSYNC_KEY_MAX])
{
	return corosync_settings_read_key(&reader->settings, out_key);
}

/* ---- addresses ---- */

static void link_set(struct corosync_link *link, const char *address, bool is_connected)
{
	memset(link, 0, sizeof(*link));
	snprintf(link->address, sizeof(link->address), "%.*s", COROSYNC_ADDRESS_SIZE - 1, address);
	link->is_connected = is_connected;
}

/* A node's status of itself has only the loopback link, so its addresses are the sources. */
static void knet_read(struct corosync_reader *reader, struct corosync_node_links *node,
		      struct corosync_node_links *own)
{
	struct corosync_cfg_node_status_v1 status = { 0 };
	const cs_error_t error = corosync_cfg_node_status_get(reader->cfg, node->nodeid,
							      CFG_NODE_STATUS_V1, &status);

	/* Another error means that a reload has removed the node. */
	reader->has_failed |= error == CS_ERR_TRY_AGAIN || error == CS_ERR_LIBRARY;
	for (int number = 0; error == CS_OK && number < VX_LINKS_MAX; number++) {
		const struct corosync_knet_link_status_v1 *link = &status.link_status[number];

		if (link->enabled != 0) {
			link_set(&node->link[number], link->dst_ipaddr, link->connected != 0);
			link_set(&own->link[number], link->src_ipaddr, true);
		}
	}
}

/* Returns how many addresses Corosync has for the node, in the order of their links. */
static int addresses_get(struct corosync_reader *reader, uint32_t nodeid,
			 corosync_cfg_node_address_t out_found[VX_LINKS_MAX])
{
	int count = 0;

	/* The library sets only the family and the address, and leaves the scope as it is. */
	memset(out_found, 0, VX_LINKS_MAX * sizeof(*out_found));

	const cs_error_t error =
		corosync_cfg_get_node_addrs(reader->cfg, nodeid, VX_LINKS_MAX, &count, out_found);

	reader->has_failed |= error == CS_ERR_TRY_AGAIN || error == CS_ERR_LIBRARY;
	return error == CS_OK ? count : 0;
}

static void link_set_socket(struct corosync_link *link, const void *socket_address, size_t length)
{
	struct sockaddr_storage name = { 0 };
	char address[COROSYNC_ADDRESS_SIZE];

	memcpy(&name, socket_address, length);
	if (getnameinfo((struct sockaddr *)&name, sizeof(name), address, sizeof(address), NULL, 0,
			NI_NUMERICHOST) == 0) {
		link_set(link, address, true);
	}
}

/* The transports udp and udpu have one link. */
static void udp_read(struct corosync_reader *reader, struct corosync_node_links *node)
{
	corosync_cfg_node_address_t found[VX_LINKS_MAX];

	if (addresses_get(reader, node->nodeid, found) > 0) {
		link_set_socket(&node->link[0], found[0].address, sizeof(found[0].address));
	}
}

/*
 * knet has no link while the node has no peer. The node list then gives the numbers of the links
 * and their addresses, and Corosync what it has made of a host name.
 */
static void lone_read(struct corosync_reader *reader, struct corosync_node_links *own)
{
	const struct addrinfo numeric = { .ai_flags = AI_NUMERICHOST };
	corosync_cfg_node_address_t found[VX_LINKS_MAX];
	char host[VX_LINKS_MAX][COROSYNC_HOST_SIZE];
	const int count = addresses_get(reader, own->nodeid, found);
	int index = 0;

	reader->has_failed |=
		corosync_settings_read_hosts(&reader->settings, own->nodeid, host) != 0;
	for (int number = 0; number < VX_LINKS_MAX && index < count; number++) {
		struct addrinfo *parsed = NULL;

		if (host[number][0] == '\0') {
			continue;
		}
		if (getaddrinfo(host[number], NULL, &numeric, &parsed) == 0) {
			link_set_socket(&own->link[number], parsed->ai_addr, parsed->ai_addrlen);
			freeaddrinfo(parsed);
		} else {
			link_set_socket(&own->link[number], found[index].address,
					sizeof(found[index].address));
		}
		index++;
	}
	if (index == 0 && count > 0) { /* Corosync has resolved the name of the node. */
		link_set_socket(&own->link[0], found[0].address, sizeof(found[0].address));
	}
}

static bool node_has_link(const struct corosync_node_links *node)
{
	for (int number = 0; number < VX_LINKS_MAX; number++) {
		if (node->link[number].address[0] != '\0') {
			return true;
		}
	}
	return false;
}

int corosync_links_read(struct corosync_reader *reader, const struct cluster_info *info,
			struct corosync_links *out_links)
{
	struct corosync_node_links *own = &out_links->node[cluster_node_place(info, info->self)];

	memset(out_links, 0, sizeof(*out_links));
	reader->has_failed = corosync_settings_read(&reader->settings) != 0;
	out_links->uses_all = reader->settings.uses_all;
	out_links->reload_has_failed = reader->settings.reload_has_failed;
	memcpy(out_links->priority, reader->settings.priority, sizeof(out_links->priority));
	for (out_links->count = 0; out_links->count < info->count; out_links->count++) {
		struct corosync_node_links *node = &out_links->node[out_links->count];

		node->nodeid = info->node[out_links->count].nodeid;
		if (!reader->settings.is_knet) {
			udp_read(reader, node);
		} else if (node != own) {
			knet_read(reader, node, own);
		}
	}
	/* The list may still have peers that a reload has removed. */
	if (reader->settings.is_knet && !node_has_link(own)) {
		lone_read(reader, own);
	}
	return reader->has_failed ? -VX_E_AGAIN : 0;
}
