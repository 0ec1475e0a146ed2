// SPDX-License-Identifier: GPL-2.0-or-later
/* The model for moves between groups. */
#include "tests/lifesim/estate.h"

#include <errno.h>
#include <string.h>

#include "base/limits.h"
#include "base/proto.h"
#include "tests/lifesim/front.h"
#include "tests/lifesim/model.h"
#include "tests/lifesim/tally.h"
#include "vxconfigd/metadata/record/record.h"

/* The second word of a block has it, with the number of its cell. */
#define CELL_MARK 0x5eed0000u
#define GROUPS_MAX 128

struct estate estate = {
	.volume = { { .name = "v" }, { .name = "s" }, { .name = "w" }, { .name = "x" } }
};

/* The newest configuration that a vxiod has got of each group. */
static const Vx__Config *newest[GROUPS_MAX];

/* ---- one group for each disk ---- */

struct disk_label estate_label(const struct san_disk *disk)
{
	struct disk_label label = { 0 };
	struct disk_label_turn turn;
	char reason[VX_REASON_MAX];

	(void)disk_label_pick(disk->bytes, &label, &turn, reason);
	return label;
}

/* The source of a join lists its disks to its end, and uses none. */
static bool is_dissolving(const Vx__Config *config)
{
	const Vx__GroupMove *move = config->dg->transit;

	return move != NULL && move->kind == VX__GROUP_MOVE_KIND__KIND_JOIN &&
	       move->phase == VX__GROUP_MOVE_PHASE__PHASE_STOPPED;
}

static void disk_check(const Vx__Config *config, const Vx__Dm *dm)
{
	const struct disk_label label = estate_label(san_disk_with_id(dm->diskid));

	evaluates(ONE, true);
	if (strcmp(label.dgid, config->dg->dgid) != 0) {
		world_fail("ONE group %s uses disk %s, whose label names %s", config->dg->name,
			   dm->name, label.group);
	}
	for (size_t i = 0; newest[i] != NULL; i++) {
		if (strcmp(newest[i]->dg->dgid, config->dg->dgid) != 0 &&
		    !is_dissolving(newest[i]) && config_dm_disk(newest[i], dm->diskid) != NULL) {
			world_fail("ONE groups %s and %s both have disk %s", config->dg->name,
				   newest[i]->dg->name, dm->name);
		}
	}
}

void estate_observe(const Vx__Ipc *msg)
{
	if (msg->body_case != VX__IPC__BODY_IOD_LOAD) {
		return;
	}

	const Vx__Config *config = msg->iod_load->config;
	const Vx__Config **known = newest;

	while (*known != NULL && strcmp((*known)->dg->dgid, config->dg->dgid) != 0) {
		known++;
	}
	if (*known != NULL &&
	    ((*known)->epoch > config->epoch ||
	     ((*known)->epoch == config->epoch && (*known)->seq >= config->seq))) {
		return;
	}
	*known = proto_clone(config);
	for (size_t i = 0; i < config->n_dm && !is_dissolving(config); i++) {
		if (!config->dm[i]->removed) {
			disk_check(config, config->dm[i]);
		}
	}
}

void estate_on_write(const struct san_disk *disk, const struct san_io *io)
{
	struct disk_label label;
	char reason[VX_REASON_MAX];
	uint64_t sequence = 0;

	if (!estate.is_set_up || io->data == NULL) {
		return;
	}
	if (io->offset < (uint64_t)LABEL_BLOCKS * VX_BLOCK &&
	    disk_label_decode(io->data, &label, &sequence, reason) == 0 && label.dgid[0] == '\0') {
		world_fail("ONE the label of %s names no group, so anybody could take it",
			   disk->name);
	}
	for (uint64_t at = 0; at + VX_BLOCK <= io->length; at += VX_BLOCK) {
		uint32_t word[2];

		memcpy(word, (const uint8_t *)io->data + at, sizeof(word));
		if (word[1] >= CELL_MARK && word[1] < CELL_MARK + CELLS) {
			estate.cells_stored++;
			estate.stored |= 1u << (word[1] - CELL_MARK);
		}
	}
}

/* ---- applications ---- */

struct pass {
	struct estate_volume *volume;
	uint32_t cells;
	uint32_t *out_stamp; /* NULL: it writes */
};

struct host *estate_host_of(const struct estate_volume *volume)
{
	uint64_t first = random_below(FOR_CHOICES, world.host_count);

	for (unsigned int i = 0; i < world.host_count; i++) {
		struct host *host = &world.host[(first + i) % world.host_count];

		if (front_has_device_named(host, volume->name)) {
			return host;
		}
	}
	return NULL;
}

static int cell_transfer(const struct pass *pass, uint32_t cell)
{
	struct estate_volume *volume = pass->volume;
	const uint32_t known = volume->stamp[cell], stamp = ++model.last_stamp;
	const struct front_io io = { .name = volume->name,
				     .kind = pass->out_stamp == NULL ? IO_WRITE : IO_READ,
				     .is_durable = true,
				     .offset = cell * CELL_BYTES,
				     .length = VX_BLOCK,
				     .data = world_alloc(VX_BLOCK) };

	if (io.kind == IO_WRITE) {
		model_fill_block(io.data, stamp, CELL_MARK + cell);
		volume->stamp[cell] = 0;
		estate.changed |= volume <= &estate.volume[SNAPSHOT] ? 1u << cell : 0;
	}

	int error = front_transfer(&io);

	if (io.kind == IO_WRITE) {
		world_trace("write %u of %s, cell %u: %d", stamp, volume->name, cell, error);
		volume->stamp[cell] = error == 0 ? stamp : error == -ENODEV ? known : 0;
	} else if (error == 0) {
		memcpy(&pass->out_stamp[cell], io.data, sizeof(uint32_t));
		if (known != 0 && pass->out_stamp[cell] != known) {
			world_fail("READ cell %u of %s has write %u, and must have write %u", cell,
				   volume->name, pass->out_stamp[cell], known);
		}
	}
	return error;
}

static int pass_main(void *ctx)
{
	const struct pass *pass = ctx;
	int error = 0;

	for (uint32_t cell = 0; cell < CELLS && error == 0; cell++) {
		error = (pass->cells & 1u << cell) != 0 ? cell_transfer(pass, cell) : 0;
	}
	return error;
}

static struct process *pass_start(struct pass pass)
{
	struct host *host = estate_host_of(pass.volume);
	struct pass *copy = world_alloc(sizeof(*copy));

	*copy = pass;
	return host != NULL ? process_start(host, "application", pass_main, copy) : NULL;
}

struct process *estate_write(struct estate_volume *volume, uint32_t cells)
{
	return pass_start((struct pass){ volume, cells, NULL });
}

int estate_read(struct estate_volume *volume, uint32_t *out_stamp)
{
	struct process *process = pass_start((struct pass){ volume, UINT32_MAX, out_stamp });

	if (process == NULL) {
		return -ENODEV;
	}
	process_wait(process, FOREVER);
	return process->status;
}
