// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * The disks that other nodes export, each with a link for every I/O thread. A disk stays in the
 * list when its host leaves, because volumes and workers may still refer to it.
 */
#include <semaphore.h>
#include <stdlib.h>
#include <string.h>

#include "base/container.h"
#include "base/model/peers.h"
#include "base/proto.h"
#include "volio/net/context.h"

struct remote_disk {
	struct iodisk_remote ops;
	LIST_ENTRY(remote_disk) entry;
	struct network *network;
	struct remote_path name;
	uint64_t host_serial; /* 0: its host is not in the ring */
	struct iodisk disk;   /* for the sessions of vxconfigd */
	struct link *link[VX_LANES_MAX];
};

/* A transfer for which a worker thread waits. */
struct blocking_transfer {
	struct ring_op op;
	struct mail mail;
	struct channel *channel;
	struct disk_transfer transfer;
	sem_t done;
	int result;
};

/* ---- transfers ---- */

static void remote_submit(struct iodisk_remote *ops, struct ring *ring, struct ring_op *op,
			  const struct disk_transfer *transfer)
{
	const struct remote_disk *remote = (struct remote_disk *)ops;
	unsigned int lane = 0;

	while (remote->network->env.lane[lane]->ring != ring) {
		lane++;
	}
	channel_submit(link_channel(remote->link[lane]), op, transfer);
}

static void blocking_on_mail(struct mail *mail)
{
	struct blocking_transfer *call = container_of(mail, struct blocking_transfer, mail);

	channel_submit(call->channel, &call->op, &call->transfer);
}

static void blocking_on_done(struct ring_op *op, int result)
{
	struct blocking_transfer *call = (struct blocking_transfer *)op;

	call->result = result;
	sem_post(&call->done);
}

static ssize_t remote_run(struct iodisk_remote *ops, const struct disk_transfer *transfer)
{
	const struct remote_disk *remote = (struct remote_disk *)ops;
	struct blocking_transfer call = { .op.done = blocking_on_done,
					  .mail.fn = blocking_on_mail,
					  .channel = link_channel(remote->link[0]),
					  .transfer = *transfer };

	sem_init(&call.done, 0, 0);
	do {
		mailbox_post(&remote->network->env.lane[0]->in, &call.mail);
		while (sem_wait(&call.done) != 0) {
		}
		if (call.result > 0) {
			call.transfer.data = (uint8_t *)call.transfer.data + call.result;
			call.transfer.offset += (uint64_t)call.result;
			call.transfer.length -= (uint64_t)call.result;
		}
	} while (call.result > 0 && call.transfer.length > 0);
	sem_destroy(&call.done);
	return call.result < 0 ? call.result : (ssize_t)transfer->length;
}

/* ---- the list ---- */

static struct remote_disk *remote_find(const struct network *network, const char *node,
				       const char *diskid)
{
	struct remote_disk *remote = LIST_FIRST(&network->remote_disks);

	while (remote != NULL &&
	       (strcmp(remote->name.node, node) != 0 || strcmp(remote->name.diskid, diskid) != 0)) {
		remote = LIST_NEXT(remote, entry);
	}
	return remote;
}

static struct remote_disk *remote_get(struct network *network, const char *node, const char *diskid)
{
	struct remote_disk *remote = remote_find(network, node, diskid);

	if (remote != NULL) {
		return remote;
	}
	remote = record_alloc(1, sizeof(*remote));
	remote->ops = (struct iodisk_remote){ .submit = remote_submit, .run = remote_run };
	remote->network = network;
	remote->disk.fd = IODISK_REMOTE_FD;
	remote->disk.remote = &remote->ops;
	snprintf(remote->name.node, sizeof(remote->name.node), "%s", node);
	snprintf(remote->name.diskid, sizeof(remote->name.diskid), "%s", diskid);
	for (unsigned int lane = 0; lane < network->env.lane_count; lane++) {
		remote->link[lane] = link_create(network, lane, remote->name.diskid);
	}
	LIST_INSERT_HEAD(&network->remote_disks, remote, entry);
	return remote;
}

static const Vx__Peer *remote_host(const struct remote_disk *remote)
{
	const Vx__Peers *peers = remote->network->peers;

	for (size_t i = 0; peers != NULL && i < peers->n_peer; i++) {
		if (strcmp(peers->peer[i]->name, remote->name.node) == 0) {
			return peers->peer[i];
		}
	}
	return NULL;
}

void remote_disks_update(struct network *network)
{
	for (size_t i = 0; network->peers != NULL && i < network->peers->n_peer; i++) {
		const Vx__Peer *peer = network->peers->peer[i];

		for (size_t k = 0; peer->exports != NULL && k < peer->exports->n_disk; k++) {
			if (export_is_for_self(network->peers, peer, peer->exports->disk[k])) {
				(void)remote_get(network, peer->name,
						 peer->exports->disk[k]->diskid);
			}
		}
	}
	for (struct remote_disk *remote = LIST_FIRST(&network->remote_disks); remote != NULL;
	     remote = LIST_NEXT(remote, entry)) {
		const Vx__Peer *host = remote_host(remote);
		const uint64_t serial = host != NULL ? host->serial : 0;

		if (remote->host_serial != 0 && remote->host_serial != serial) {
			remote->ops.left_ms = clock_ms();
		}
		remote->host_serial = serial;
		for (unsigned int lane = 0; lane < network->env.lane_count; lane++) {
			link_set_host(remote->link[lane], host);
		}
	}
}

struct iodisk *remote_disks_find(const struct network *network, const char *path,
				 const Vx__Export **out_export)
{
	struct remote_path name;
	struct remote_disk *remote = remote_path_parse(path, &name)
					     ? remote_find(network, name.node, name.diskid)
					     : NULL;

	*out_export = remote != NULL ? peer_export(remote_host(remote), name.diskid) : NULL;
	return *out_export != NULL ? &remote->disk : NULL;
}

/* The server checks the range of each transfer, so the disk needs no size here. */
struct iodisk *network_open(struct network *network, const Vx__DiskPath *path)
{
	struct remote_path name;

	if (!remote_path_parse(path->path, &name)) {
		return NULL;
	}

	struct iodisk *disk = record_alloc(1, sizeof(*disk));

	snprintf(disk->diskid, sizeof(disk->diskid), "%s", path->diskid);
	snprintf(disk->path, sizeof(disk->path), "%s", path->path);
	snprintf(disk->udid, sizeof(disk->udid), "%s", path->udid);
	disk->fd = IODISK_REMOTE_FD;
	disk->remote = &remote_get(network, name.node, name.diskid)->ops;
	disk->size = UINT64_MAX;
	disk->block = path->sector_bytes ?: VX_SECTOR;
	return disk;
}

void remote_disks_each_link(const struct network *network,
			    void (*fn)(struct link *link, const void *ctx), const void *ctx)
{
	for (const struct remote_disk *remote = LIST_FIRST(&network->remote_disks); remote != NULL;
	     remote = LIST_NEXT(remote, entry)) {
		for (unsigned int lane = 0; lane < network->env.lane_count; lane++) {
			fn(remote->link[lane], ctx);
		}
	}
}

/*
 * Connections that were made earlier may work although no new one can be made. When a path works
 * again, transfers still fail until the channels have their connections.
 */
static bool remote_is_cut_off(const struct remote_disk *remote, const Vx__Peer *host)
{
	const struct network *network = remote->network;
	const Vx__View *view = network->env.view(network->env.ctx);
	const Vx__Export *export = peer_export(host, remote->name.diskid);
	bool is_member = false, is_up = true, is_dialling = false;
	int error = 0;

	if (export == NULL || export->is_shared || view == NULL) {
		return false;
	}
	for (size_t i = 0; i < view->n_member; i++) {
		is_member |= view->member[i]->nodeid == host->nodeid;
	}
	for (unsigned int lane = 0; lane < network->env.lane_count; lane++) {
		is_up &= link_is_up(remote->link[lane]);
		is_dialling |= link_is_dialling(remote->link[lane]);
	}
	return is_member && !is_up &&
	       (route_address(network, host->nodeid, &error) == NULL ||
		(remote->ops.is_cut_off && is_dialling));
}

void remote_disks_find_cuts(const struct network *network, Vx__DataLinks *links)
{
	for (struct remote_disk *remote = LIST_FIRST(&network->remote_disks); remote != NULL;
	     remote = LIST_NEXT(remote, entry)) {
		const Vx__Peer *host = remote_host(remote);
		const bool is_cut_off = remote_is_cut_off(remote, host);
		bool is_new = is_cut_off;

		remote->ops.is_cut_off = is_cut_off;
		for (size_t i = 0; is_new && i < links->n_unreachable; i++) {
			is_new = links->unreachable[i] != host->nodeid;
		}
		if (is_new) {
			PROTO_ADD(links->unreachable, links->n_unreachable, host->nodeid);
		}
	}
}

void remote_disks_free(struct network *network)
{
	for (struct remote_disk *remote = LIST_FIRST(&network->remote_disks), *next = NULL;
	     remote != NULL; remote = next) {
		next = LIST_NEXT(remote, entry);
		for (unsigned int lane = 0; lane < network->env.lane_count; lane++) {
			link_free(remote->link[lane]);
		}
		free(remote);
	}
	for (unsigned int lane = 0; lane < VX_LANES_MAX; lane++) {
		channel_pool_free(network->pool[lane]);
	}
}
