// SPDX-License-Identifier: GPL-2.0-or-later
/* V209: both back ends of a ring give the same results, and a disk that hangs holds up no other. */
#include "volio/os/ring.h"

#include <check.h>
#include <errno.h>
#include <fcntl.h>
#include <linux/io_uring.h>
#include <pthread.h>
#include <stdatomic.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>
#include <sys/syscall.h>
#include <unistd.h>

#include "base/limits.h"
#include "base/loop.h"
#include "tests/unit/lib/suite.h"
#include "volio/os/aio_queue.h"
#include "volio/os/mailbox.h"

#define HANGING_DISKS (VX_LANE_THREADS / VX_DISK_THREADS + 2)
#define FLUSHES_PER_DISK (VX_DISK_THREADS + 5)
#define FEATURE_NO_IOWAIT (1U << 17)
#define ENTER_NO_IOWAIT (1U << 7)
#define PIECES 300
#define PIECE_BYTES 5001

struct call {
	struct ring_op op;
	int result;
	unsigned int order; /* 0: it has not ended */
};

static struct ring *ring;
static unsigned int ends;
static atomic_int first_hanging_fd = INT32_MAX;
static atomic_uint hanging;

/* No file that a unit test can make hangs in a flush, so this replaces the call of the C library.
 */
int fdatasync(int fildes)
{
	hanging += fildes >= first_hanging_fd;
	while (fildes >= first_hanging_fd) {
		usleep(200000);
	}
	return (int)syscall(SYS_fdatasync, fildes);
}

static void call_on_done(struct ring_op *op, int result)
{
	struct call *call = (struct call *)op;

	ck_assert_uint_eq(call->order, 0);
	call->result = result;
	call->order = ++ends;
}

static struct ring_op *begin(struct call *call)
{
	*call = (struct call){ .op.done = call_on_done };
	return &call->op;
}

static int result_of(const struct call *call)
{
	while (call->order == 0) {
		ck_assert_int_eq(ring_wait(ring, false), 0);
		ring_dispatch(ring);
	}
	return call->result;
}

static void turn_for(uint32_t ms)
{
	struct call timer;

	ring_after(ring, begin(&timer), ms);
	ck_assert_int_eq(result_of(&timer), -ETIME);
}

static void ring_make(int kind)
{
	ck_assert_int_eq(ring_create((enum ring_kind)kind, 64, &ring), 0);
}

static void ring_end(void)
{
	ring_destroy(ring);
}

static int first_kind(void)
{
	const int first = ring_create(RING_IO_URING, 1, &ring) == 0 ? RING_IO_URING : RING_THREADS;

	ring_end();
	return first;
}

TEST_CASE("all", .teardown = ring_end, .timeout_s = 60);

START_LOOP_TEST(timers_end_in_order_and_never_early, first_kind(), RING_THREADS + 1)
{
	const uint64_t began_ms = clock_ms();
	struct call late, early, middle;

	ring_make(_i);
	ring_after(ring, begin(&late), 600);
	ring_after(ring, begin(&early), 0);
	ring_after(ring, begin(&middle), 300);
	ck_assert_int_eq(result_of(&late), -ETIME);
	ck_assert_uint_ge(clock_ms() - began_ms, 599);
	ck_assert(early.order == 1 && middle.order == 2);
}
END_TEST

START_LOOP_TEST(a_disk_is_written_flushed_punched_and_read, first_kind(), RING_THREADS + 1)
{
	const int fd = memfd_create("disk", 0);
	char data[8];
	struct call call;

	ring_make(_i);
	ring_write(ring, begin(&call), fd, "abcdef", 6, 4096, true);
	ck_assert_int_eq(result_of(&call), 6);
	ring_flush(ring, begin(&call), fd);
	ck_assert_int_eq(result_of(&call), 0);
	ring_fallocate(ring, begin(&call), fd, FALLOC_FL_KEEP_SIZE | FALLOC_FL_PUNCH_HOLE, 4097, 2);
	ck_assert_int_eq(result_of(&call), 0);
	ring_read(ring, begin(&call), fd, data, sizeof(data), 4096);
	ck_assert_int_eq(result_of(&call), 6);
	ck_assert_mem_eq(data, "a\0\0def", 6);
	ring_flush(ring, begin(&call), -1);
	ck_assert_int_eq(result_of(&call), -EBADF);
}
END_TEST

START_LOOP_TEST(a_large_message_crosses_a_small_socket, first_kind(), RING_THREADS + 1)
{
	static uint8_t sent[PIECES * PIECE_BYTES], received[sizeof(sent)];
	struct iovec vector[PIECES];
	const struct msghdr message = { .msg_iov = vector, .msg_iovlen = PIECES };
	struct call send, receive, answer;
	int fd[2];
	char letter = 0;

	for (size_t i = 0; i < sizeof(sent); i++) {
		sent[i] = (uint8_t)(i % 251);
	}
	for (size_t i = 0; i < PIECES; i++) {
		vector[i] = (struct iovec){ sent + i * PIECE_BYTES, PIECE_BYTES };
	}
	ring_make(_i);
	ck_assert_int_eq(socketpair(AF_UNIX, SOCK_STREAM, 0, fd), 0);
	ring_receive(ring, begin(&answer), fd[0], &letter, 1, false);
	ring_send(ring, begin(&send), fd[0], &message);
	turn_for(10);
	ck_assert_uint_eq(send.order, 0);
	ring_receive(ring, begin(&receive), fd[1], received, sizeof(received), true);
	ck_assert_int_eq(result_of(&receive), sizeof(sent));
	ck_assert_int_eq(result_of(&send), sizeof(sent));
	ck_assert_mem_eq(received, sent, sizeof(sent));
	ck_assert_int_eq(write(fd[1], "x", 1), 1);
	ck_assert_int_eq(result_of(&answer), 1);
}
END_TEST

/* The second round has the same descriptors again. */
START_LOOP_TEST(a_shutdown_ends_what_waits, first_kind(), RING_THREADS + 1)
{
	static char data[1 << 16];

	ring_make(_i);
	for (int round = 0; round < 2; round++) {
		struct call receive, room;
		int fd[2];

		ck_assert_int_eq(socketpair(AF_UNIX, SOCK_STREAM, 0, fd), 0);
		while (send(fd[0], data, sizeof(data), MSG_DONTWAIT) > 0) {
		}
		ck_assert_int_eq(write(fd[1], "abc", 3), 3);
		ring_receive(ring, begin(&receive), fd[0], data, 10, true);
		ring_wait_writable(ring, begin(&room), fd[0]);
		turn_for(10);
		ck_assert(receive.order == 0 && room.order == 0);
		shutdown(fd[0], SHUT_RDWR);
		ck_assert_int_eq(result_of(&receive), 3);
		ck_assert_int_gt(result_of(&room), 0);
		close(fd[0]);
		close(fd[1]);
	}
}
END_TEST

START_LOOP_TEST(a_cancelled_read_takes_nothing, first_kind(), RING_THREADS + 1)
{
	char letter = 0;
	const struct iovec vector = { &letter, 1 };
	struct call cancelled, kept;
	int fd[2];

	ring_make(_i);
	ck_assert_int_eq(pipe2(fd, O_NONBLOCK), 0);
	ring_readv(ring, begin(&cancelled), fd[0], &vector, 1);
	ring_readv(ring, begin(&kept), fd[0], &vector, 1);
	turn_for(10);
	ring_cancel(ring, &cancelled.op);
	ring_cancel(ring, &cancelled.op);
	ck_assert_int_eq(result_of(&cancelled), -ECANCELED);
	ring_cancel(ring, &cancelled.op);
	turn_for(10);
	ck_assert_int_eq(write(fd[1], "x", 1), 1);
	ck_assert_int_eq(result_of(&kept), 1);
	ck_assert_int_eq(letter, 'x');
}
END_TEST

static void mail_on_arrived(struct mail *)
{
	ends++;
}

START_LOOP_TEST(mail_wakes_the_ring, first_kind(), RING_THREADS + 1)
{
	struct mail mail = { .fn = mail_on_arrived };
	struct mailbox box;

	ring_make(_i);
	ck_assert_int_eq(mailbox_open(&box), 0);
	mailbox_listen(&box, ring);
	turn_for(10);
	ends = 0;
	mailbox_post(&box, &mail);
	while (ends == 0) {
		ck_assert_int_eq(ring_wait(ring, false), 0);
		ring_dispatch(ring);
	}
}
END_TEST

static bool kernel_can_omit_iowait(void)
{
	struct io_uring_params params = { 0 };
	const int fd = (int)syscall(SYS_io_uring_setup, 1, &params);

	return fd >= 0 && close(fd) == 0 && (params.features & FEATURE_NO_IOWAIT) != 0;
}

/* The file has the number of the system call, and then its arguments. */
static bool main_thread_sleeps_without_iowait(void)
{
	char text[256] = "", *rest = text;
	const int fd = open("/proc/self/syscall", O_RDONLY | O_CLOEXEC);
	unsigned long word[5] = { 0 };

	ck_assert(fd >= 0 && read(fd, text, sizeof(text) - 1) > 0);
	close(fd);
	for (size_t i = 0; i < VX_COUNT_OF(word); i++) {
		word[i] = strtoul(rest, &rest, 0);
	}
	return word[0] == SYS_io_uring_enter && (word[4] & ENTER_NO_IOWAIT) != 0;
}

static void *post_when_idle(void *box)
{
	static struct mail mail = { .fn = mail_on_arrived };

	while (!main_thread_sleeps_without_iowait()) {
		usleep(2000);
	}
	mailbox_post(box, &mail);
	return NULL;
}

START_LOOP_TEST(an_idle_thread_causes_no_iowait_and_is_woken, 0, kernel_can_omit_iowait())
{
	struct mailbox box;
	pthread_t poster = 0;

	ring_make(RING_IO_URING);
	ck_assert_int_eq(mailbox_open(&box), 0);
	mailbox_listen(&box, ring);
	for (unsigned int round = 0; round < 5; round++) {
		ends = 0;
		ck_assert_int_eq(pthread_create(&poster, NULL, post_when_idle, &box), 0);
		while (ends == 0) {
			ck_assert_int_eq(ring_wait(ring, true), 0);
			ring_dispatch(ring);
		}
		ck_assert_int_eq(pthread_join(poster, NULL), 0);
	}
}
END_TEST

START_TEST(hanging_disks_hold_up_no_other)
{
	static struct call flush[HANGING_DISKS][FLUSHES_PER_DISK];
	const unsigned int limit =
		VX_LANE_THREADS + HANGING_DISKS - VX_LANE_THREADS / VX_DISK_THREADS;
	struct call call;

	ring_make(RING_THREADS);

	const int sound = memfd_create("sound", 0);

	first_hanging_fd = sound + 1;
	for (int disk = 0; disk < HANGING_DISKS; disk++) {
		const int fd = memfd_create("hanging", 0);

		ck_assert_int_gt(fd, sound);
		for (int i = 0; i < FLUSHES_PER_DISK; i++) {
			ring_flush(ring, begin(&flush[disk][i]), fd);
		}
		while (disk == 0 && hanging < VX_DISK_THREADS) {
			turn_for(50);
		}
		ck_assert(disk > 0 || hanging == VX_DISK_THREADS);
	}
	ring_flush(ring, begin(&call), sound);
	ck_assert_int_eq(result_of(&call), 0);
	while (hanging < limit) {
		turn_for(50);
	}
	turn_for(50);
	ck_assert_uint_eq(hanging, limit);
	first_hanging_fd = INT32_MAX;
	for (int i = 0; i < HANGING_DISKS * FLUSHES_PER_DISK; i++) {
		ck_assert_int_eq(result_of(&flush[i / FLUSHES_PER_DISK][i % FLUSHES_PER_DISK]), 0);
	}
}
END_TEST

/* V96 */
START_TEST(a_write_is_not_issued_after_its_lease)
{
	const int fd = memfd_create("disk", 0);
	struct call call;

	ring_make(RING_THREADS);
	begin(&call)->expires_ms = clock_ms() + 20;
	ring_write(ring, &call.op, fd, "x", 1, 0, false);
	usleep(30000);
	ck_assert_int_eq(result_of(&call), -EAGAIN);
	ck_assert_int_eq(lseek(fd, 0, SEEK_END), 0);
	begin(&call)->expires_ms = clock_ms() + 60000;
	ring_write(ring, &call.op, fd, "x", 1, 0, false);
	ck_assert_int_eq(result_of(&call), 1);
}
END_TEST

/* Returns a file with O_DIRECT whose blocks are allocated, so that the kernel takes it for AIO. */
static int direct_file(const uint8_t *zeroes, size_t length)
{
	const int fd = open("/var/tmp", O_TMPFILE | O_RDWR | O_DIRECT, 0600);

	return fd >= 0 && pwrite(fd, zeroes, length, 0) == (ssize_t)length && fsync(fd) == 0 ? fd
											     : -1;
}

/* More transfers than AIO takes, mixed with some that it refuses and one with a bad descriptor. */
START_TEST(aio_and_the_pool_share_a_burst)
{
	enum { COUNT = AIO_QUEUE_JOBS_MAX + 200 };
	static alignas(VX_BLOCK) uint8_t sent[COUNT][VX_BLOCK], received[COUNT][VX_BLOCK];
	static struct call call[COUNT];
	const int in_memory = memfd_create("disk", 0);
	const int direct = direct_file(sent[0], sizeof(sent));
	const int fd[] = { direct >= 0 ? direct : in_memory, direct >= 0 ? direct : in_memory,
			   in_memory };
	struct call closed;

	ring_make(RING_THREADS);
	for (unsigned int i = 0; i < COUNT; i++) {
		memset(sent[i], (int)(1 + i % 251), VX_BLOCK);
		ring_write(ring, begin(&call[i]), fd[i % 3], sent[i], VX_BLOCK,
			   (uint64_t)i * VX_BLOCK, i % 100 == 0);
		if (i == 10) {
			ring_read(ring, begin(&closed), 1000, received[0], VX_BLOCK, 0);
		}
	}
	ck_assert_int_eq(result_of(&closed), -EBADF);
	for (unsigned int i = 0; i < COUNT; i++) {
		ck_assert_int_eq(result_of(&call[i]), VX_BLOCK);
	}
	for (unsigned int i = 0; i < COUNT; i++) {
		ring_read(ring, begin(&call[i]), fd[i % 3], received[i], VX_BLOCK,
			  (uint64_t)i * VX_BLOCK);
	}
	for (unsigned int i = 0; i < COUNT; i++) {
		ck_assert_int_eq(result_of(&call[i]), VX_BLOCK);
	}
	ck_assert_int_eq(memcmp(sent, received, sizeof(sent)), 0);
}
END_TEST

/* V96 */
START_TEST(aio_gets_no_write_after_its_lease)
{
	static alignas(VX_BLOCK) uint8_t block[VX_BLOCK];
	const int direct = direct_file(block, sizeof(block));
	const int fd = direct >= 0 ? direct : memfd_create("disk", 0);
	struct call call;

	ring_make(RING_THREADS);
	ring_write(ring, begin(&call), fd, block, VX_BLOCK, 0, false);
	ck_assert_int_eq(result_of(&call), VX_BLOCK);
	block[0] = 1;
	begin(&call)->expires_ms = clock_ms();
	ring_write(ring, &call.op, fd, block, VX_BLOCK, 0, false);
	ck_assert_int_eq(result_of(&call), -EAGAIN);
	ck_assert_int_eq(pread(fd, block, VX_BLOCK, 0), VX_BLOCK);
	ck_assert_int_eq(block[0], 0);
}
END_TEST

/* A lost wake-up would leave one of these bursts waiting for ever. */
START_TEST(no_transfer_is_forgotten)
{
	const int fd = memfd_create("disk", 0);
	struct call call[7];

	ring_make(RING_THREADS);
	for (unsigned int round = 0; round < 10000; round++) {
		const unsigned int count = 1 + round % VX_COUNT_OF(call);

		for (unsigned int i = 0; i < count; i++) {
			ring_write(ring, begin(&call[i]), fd, "x", 1, i, false);
		}
		for (unsigned int i = 0; i < count; i++) {
			ck_assert_int_eq(result_of(&call[i]), 1);
		}
	}
}
END_TEST
