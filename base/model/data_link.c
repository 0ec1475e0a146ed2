// SPDX-License-Identifier: GPL-2.0-or-later
/* What is wrong with a data link, in words for the administrator. */
#include "base/model/data_link.h"

#include <errno.h>
#include <string.h>

#include "base/errors.h"
#include "base/paths.h"
#include "base/text.h"

#define DEFAULT_PORT 10810
#define PING_BYTES 8952 /* of a jumbo frame, less the headers of IPv6 and ICMP */

#define SAY(field, ...) text_append(field, sizeof(field), __VA_ARGS__)

static void explain_key(const Vx__DataLink *link, struct data_link_words *words)
{
	words->cause = "key";
	if (link->is_own) {
		SAY(words->text,
		    "This node has no key of Corosync, so it can neither serve nor use "
		    "exported disks.");
	} else if (link->error == -ENOKEY) {
		SAY(words->text, "Node %s (%s port %u) has no key of Corosync.", link->node,
		    link->address, link->port);
	} else {
		SAY(words->text, "Node %s (%s port %u) has another key of Corosync than this node.",
		    link->node, link->address, link->port);
	}
	SAY(words->remedy,
	    "Give all nodes the same " PATH_COROSYNC_KEY ", then run: corosync-cfgtool -R");
}

static void explain_port(const Vx__DataLink *link, struct data_link_words *words)
{
	words->cause = "port";
	SAY(words->text,
	    "Corosync reaches node %s on link %u, but TCP port %u at %s is closed (%s).",
	    link->node, link->number, link->port, link->address, vx_strerror(link->error));
	SAY(words->remedy, "Open it in the firewalls of both nodes: firewall-cmd --permanent ");
	if (link->port == DEFAULT_PORT) {
		SAY(words->remedy, "--add-service=vxha");
	} else {
		SAY(words->remedy, "--add-port=%u/tcp", link->port);
	}
	SAY(words->remedy, "; firewall-cmd --reload");
}

/* A firewall that drops packets looks like a dead link, until Corosync has had time to tell. */
static bool port_is_closed(const Vx__DataLink *link)
{
	return link->is_connected &&
	       (link->is_lasting || link->error == -ECONNREFUSED || link->error == -EACCES ||
		link->error == -EPERM || link->error == -EINVAL);
}

struct data_link_words data_link_explain(const Vx__DataLink *link)
{
	struct data_link_words words = { .cause = "cable" };

	if (link->error == -ENOKEY || link->error == -EKEYREJECTED) {
		explain_key(link, &words);
	} else if (link->is_own) {
		words.cause = "listen";
		SAY(words.text, "This node cannot listen on link %u at %s port %u (%s).",
		    link->number, link->address, link->port, vx_strerror(link->error));
		SAY(words.remedy, "Look at: ip address; ss -ltnp 'sport = %u'", link->port);
	} else if (link->error == -EPROTONOSUPPORT) {
		words.cause = "encryption";
		SAY(words.text, "Node %s (%s port %u) cannot encrypt, which this node requires.",
		    link->node, link->address, link->port);
		SAY(words.remedy, "Upgrade vxha there, or set data_encryption = off in vxha.conf.");
	} else if (link->error == -ENOPROTOOPT) {
		words.cause = "encryption";
		SAY(words.text, "Node %s (%s port %u) and this node cannot agree on TLS.",
		    link->node, link->address, link->port);
		SAY(words.remedy,
		    "Give both a crypto policy with a common curve, and AES-128-GCM or ChaCha20. "
		    "Then restart vxha there. The logs of vxiod have GnuTLS's reason.");
	} else if (link->error == -EMSGSIZE) {
		words.cause = "mtu";
		SAY(words.text, "Link %u to node %s (%s port %u) loses large packets.",
		    link->number, link->node, link->address, link->port);
		SAY(words.remedy,
		    "Give both nodes and the switch the same MTU (ip link). Test jumbo frames "
		    "with: "
		    "ping -M do -s %d %s",
		    PING_BYTES, link->address);
	} else if (link->error == -ECONNRESET || link->error == -EPROTO) {
		words.cause = "port";
		SAY(words.text, "Node %s (%s port %u) ends the handshake on link %u.", link->node,
		    link->address, link->port, link->number);
		SAY(words.remedy, "Both nodes need the same key of Corosync, and no NAT between "
				  "them. On that node, run: vxdctl check");
	} else if (port_is_closed(link)) {
		explain_port(link, &words);
	} else {
		SAY(words.text, "Node %s does not answer on link %u (%s port %u).", link->node,
		    link->number, link->address, link->port);
		SAY(words.remedy,
		    "Check the cables and the switch of that link: corosync-cfgtool -n");
	}
	return words;
}

static bool node_is_reached(const Vx__DataLinks *links, const char *node)
{
	for (size_t i = 0; i < links->n_link; i++) {
		if (links->link[i]->error == 0 && strcmp(links->link[i]->node, node) == 0) {
			return true;
		}
	}
	return false;
}

const Vx__DataLink *data_links_find_cut(const Vx__DataLinks *links, const char *node)
{
	for (size_t i = 0; links != NULL && i < links->n_link; i++) {
		const Vx__DataLink *link = links->link[i];

		if ((node == NULL || strcmp(link->node, node) == 0) &&
		    !node_is_reached(links, link->node)) {
			return link;
		}
	}
	return NULL;
}
