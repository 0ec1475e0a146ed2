// SPDX-License-Identifier: GPL-2.0-or-later
/* FUSE requests: what becomes of them on the disks. */
#include <check.h>
#include <fcntl.h>
#include <string.h>
#include <unistd.h>

#include "tests/sim/chance.h"
#include "tests/unit/lib/suite.h"
#include "volio/front/fuse/fuse_slot.h"
#include "tests/unit/volio/volio_hand.h"

static struct vio *vio;
static struct volconf *conf;
static struct fuse_server server;
static struct fuse_slot slot;

static void no_mail(struct mail *mail)
{
	(void)mail;
}

static void on_ask(struct mail *mail)
{
	fuse_answer((struct fuse_ask *)mail);
}

static void world_open(void)
{
	hand_open();
	conf = hand_conf(2, 0, 0, 8);
	ck_assert_int_eq(vio_create(&hand.lane, conf, 0, NULL, no_mail, no_mail, &vio), 0);
	server = (struct fuse_server){ .vio = vio, .fd = HAND_DISKS, .ask = on_ask };
	slot = (struct fuse_slot){ .server = &server, .ask.server = &server, .request = io_request_get(vio) };
}

static void world_close(void)
{
	hand_end_disk(0, 0);
	hand_end_disk(1, 0);
	ck_assert_uint_eq(hand.ops, 1); /* the answer */
	io_request_put(slot.request);
	vio_destroy(vio);
	volconf_free(&hand.iod.disks, conf);
	hand_close();
}

/* A write with the flags that the file was opened with, or the write asked for (RWF_DSYNC). */
static void ask_write(uint32_t flags)
{
	struct fuse_write_in args = { .size = 4096, .flags = flags };
	struct fuse_in_header in = { .opcode = FUSE_WRITE, .len = FUSE_HEAD_BYTES + args.size };

	memcpy(slot.head, &in, sizeof(in));
	memcpy(slot.head + sizeof(in), &args, sizeof(args));
	fuse_dispatch(&slot, &in);
}

static void expect_writes(bool durable)
{
	ck_assert_uint_eq(hand.ops, 2);
	for (size_t i = 0; i < hand.ops; i++) {
		ck_assert_int_eq(hand.op[i].kind, HAND_WRITE);
		ck_assert_int_eq(hand.op[i].durable, durable);
	}
}

TEST_CASE("all", .setup = world_open, .teardown = world_close);

START_LOOP_TEST(a_write_is_durable_if_asked, 0, 2)
{
	static const uint32_t flags[] = { O_WRONLY | O_DSYNC, O_RDWR | O_SYNC };

	ask_write(flags[_i]);
	expect_writes(true);
}
END_TEST

START_TEST(others_are_not)
{
	ask_write(O_RDWR | O_DIRECT);
	expect_writes(false);
}
END_TEST

/* tests/portability runs this with pages of 64 KiB too. */
START_TEST(the_pages_of_a_request_fill_one_buffer)
{
	const struct fuse_init_in args = { .major = FUSE_KERNEL_VERSION };
	struct fuse_in_header in = { .opcode = FUSE_INIT, .len = sizeof(in) + 16 };

	memcpy(slot.head, &in, sizeof(in));
	memcpy(slot.head + sizeof(in), &args, 16);
	fuse_dispatch(&slot, &in);
	ck_assert_int_eq(slot.reply.init.max_pages * sysconf(_SC_PAGESIZE), VX_IO_BYTES);
}
END_TEST

/* A number near a border, or any. */
static uint64_t fuzz_number(uint64_t *chance)
{
	const uint64_t border[] = { 0, 4096, VX_IO_BYTES, conf->length, UINT32_MAX, INT64_MAX };
	uint64_t which = chance_next(chance) % (VX_COUNT_OF(border) + 2);

	return which < VX_COUNT_OF(border) ? border[which] + chance_next(chance) % 3 - 1 :
					     chance_next(chance) >> chance_next(chance) % 64;
}

static void fuzz_ask(uint64_t *chance)
{
	static const uint32_t opcode[] = { FUSE_READ,  FUSE_WRITE,   FUSE_FALLOCATE, FUSE_FSYNC,
					   FUSE_INIT,  FUSE_GETATTR, FUSE_SETATTR,   FUSE_STATFS,
					   FUSE_LSEEK, FUSE_MKDIR,   UINT32_MAX };
	struct fuse_in_header in = { .opcode = opcode[chance_next(chance) % VX_COUNT_OF(opcode)] };
	uint64_t args[(FUSE_HEAD_BYTES - sizeof(in)) / sizeof(uint64_t)];

	for (size_t i = 0; i < VX_COUNT_OF(args); i++) {
		args[i] = fuzz_number(chance);
	}
	args[3] = chance_next(chance) % 20; /* the mode of a fallocate */
	in.len = (uint32_t)(chance_next(chance) % 8 > 0 ? FUSE_HEAD_BYTES + args[2] % (VX_IO_BYTES + 1) :
							  sizeof(in) + chance_next(chance) % 100);
	memcpy(slot.head, &in, sizeof(in));
	memcpy(slot.head + sizeof(in), args, sizeof(args));
	fuse_dispatch(&slot, &in);
}

/* Whatever is asked has one answer, and touches only whole blocks inside of the volume. */
START_LOOP_TEST(fuzz, 0, 10)
{
	uint64_t chance = (uint64_t)_i;
	unsigned int transfers = 0;

	for (int i = 0; i < 2000; i++) {
		hand.ops = 0; /* the answer before */
		fuzz_ask(&chance);
		hand_turn();
		for (; hand.ops > 0 && hand.op[0].disk != server.fd; transfers++) {
			const struct hand_op *op = &hand.op[0];

			ck_assert(op->offset <= conf->length && op->length <= conf->length - op->offset);
			ck_assert_uint_eq((op->offset | op->length) % conf->block, 0);
			hand_end(0, 0);
		}
		ck_assert_uint_eq(hand.ops, 1);
		ck_assert_uint_le(slot.out.len, sizeof(slot.out) + VX_IO_BYTES);
	}
	ck_assert_uint_gt(transfers, 100);
}
END_TEST

START_TEST(fsync_flushes_all_plexes)
{
	struct fuse_in_header in = { .opcode = FUSE_FSYNC, .len = sizeof(in) + sizeof(struct fuse_fsync_in) };

	memcpy(slot.head, &in, sizeof(in));
	fuse_dispatch(&slot, &in);
	ck_assert(hand.ops == 2 && hand.op[0].kind == HAND_FLUSH && hand.op[1].kind == HAND_FLUSH);
}
END_TEST
