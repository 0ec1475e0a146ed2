// SPDX-License-Identifier: GPL-2.0-or-later
/* Runs QEMU's tools on the images of volumes, and computes the checksums of images. */
#include "vxconfigd/cmd/backup/image.h"

#include <errno.h>
#include <fcntl.h>
#include <inttypes.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>
#include <sys/param.h>
#include <sys/stat.h>
#include <unistd.h>

#include "base/crc32c.h"
#include "base/paths.h"
#include "base/process/spawn.h"
#include "base/text.h"
#include "vxconfigd/cmd/cli/heap.h"

#define READ_BYTES (UINT64_C(2) << 20)
#define READS_IN_FLIGHT 16
#define SUM_BYTES (256U << 10) /* fits into the CPU's cache */
#define PERCENT_OF_A_LINE 10   /* where progress does not go to a terminal */

#define ARGV(...) ((const char *const[]){ __VA_ARGS__, NULL })

static volatile sig_atomic_t is_interrupted;

struct progress {
	const struct image_work *work;
	int percent; /* -1 until a line is shown */
};

struct uri {
	char text[PATH_MAX];
};

static void on_signal(int number)
{
	(void)number;
	is_interrupted = 1;
}

void image_catch_signals(void)
{
	static const int numbers[] = { SIGINT, SIGTERM, SIGHUP };
	const struct sigaction action = { .sa_handler = on_signal, .sa_flags = (int)SA_RESETHAND };

	for (size_t i = 0; i < VX_COUNT_OF(numbers); i++) {
		struct sigaction old;

		if (sigaction(numbers[i], NULL, &old) == 0 && old.sa_handler != SIG_IGN) {
			sigaction(numbers[i], &action, NULL);
		}
	}
}

static bool fail(struct image_work *work, const char *reason)
{
	text_escape(is_interrupted ? "the command was interrupted" : reason, work->reason,
		    sizeof(work->reason));
	return false;
}

static void progress_show(struct progress *progress, int percent)
{
	FILE *out = progress->work->progress;

	if (out == NULL) {
		return;
	}

	const bool is_terminal = isatty(fileno(out));

	percent -= is_terminal ? 0 : percent % PERCENT_OF_A_LINE;
	if (percent > progress->percent) {
		fprintf(out, "%s: %d%%%c", progress->work->title, percent,
			is_terminal ? '\r' : '\n');
		progress->percent = percent;
	}
}

static void progress_end(const struct progress *progress)
{
	if (progress->percent >= 0 && isatty(fileno(progress->work->progress))) {
		fputs("\033[K", progress->work->progress);
	}
}

/* ---- QEMU's tools ---- */

struct qemu {
	const char *const *argv;
	int input;
	uint64_t reads, reads_done; /* of qemu-io */
	struct progress progress;
	char complaint[VX_REASON_MAX]; /* its first line that tells of no progress */
};

/* As a function of spawn_start(), the tool ends with vxbackup, and so never writes without the
 * lock. */
static int qemu_execute(const void *ctx)
{
	const struct qemu *qemu = ctx;

	execvp(qemu->argv[0], (char *const *)qemu->argv);
	printf("%s: %s (install the package qemu-utils or qemu-img)\n", qemu->argv[0],
	       strerror(errno));
	return SPAWN_NOT_RUN;
}

static void qemu_take_line(struct qemu *qemu, const char *line)
{
	static const char prompt[] = "qemu-io> ";

	while (strncmp(line, prompt, strlen(prompt)) == 0) {
		line += strlen(prompt);
	}
	if (strstr(line, "/100%)") != NULL) {
		progress_show(&qemu->progress, (int)strtol(line + strspn(line, " ("), NULL, 10));
	} else if (qemu->reads > 0 && strstr(line, " bytes at offset ") != NULL) {
		progress_show(&qemu->progress, (int)(100 * ++qemu->reads_done / qemu->reads));
	} else if (qemu->complaint[0] == '\0' && strstr(line, " ops; ") == NULL) {
		snprintf(qemu->complaint, sizeof(qemu->complaint), "%s", line);
	}
}

/* Returns false if the tool must be stopped. qemu-io would go on after a failed read. */
static bool qemu_follow(struct qemu *qemu, FILE *output)
{
	char line[VX_REASON_MAX];
	size_t length = 0;

	for (int byte; !is_interrupted && (byte = getc(output)) != EOF;) {
		if (byte != '\n' && byte != '\r') {
			line[length] = (char)byte;
			length += length < sizeof(line) - 1;
			continue;
		}
		line[length] = '\0';
		length = 0;
		qemu_take_line(qemu, line);
		if (qemu->reads > 0 && strstr(qemu->complaint, "failed") != NULL) {
			return false;
		}
	}
	return !is_interrupted;
}

static bool qemu_run_with(struct image_work *work, struct qemu *qemu)
{
	int ends[2], status = SPAWN_NOT_RUN;
	pid_t pid = 0;

	if (pipe2(ends, O_CLOEXEC) != 0) {
		return fail(work, strerror(errno));
	}

	const struct spawn spawn = { .fd = { qemu->input, ends[1], ends[1] },
				     .run = qemu_execute,
				     .ctx = qemu };
	FILE *output = fdopen(ends[0], "r");
	int error = output != NULL ? spawn_start(&spawn, &pid) : -ENOMEM;

	close(ends[1]);
	qemu->progress = (struct progress){ work, -1 };
	if (error == 0) {
		if (!qemu_follow(qemu, output)) {
			kill(pid, SIGKILL);
		}
		spawn_wait(pid, -1, &status);
		progress_end(&qemu->progress);
	}
	if (output != NULL) {
		fclose(output);
	}
	if (status == 0 && qemu->reads_done == qemu->reads) {
		return true;
	}
	if (qemu->complaint[0] == '\0') {
		snprintf(qemu->complaint, sizeof(qemu->complaint), "%s: %s", qemu->argv[0],
			 error != 0   ? strerror(-error)
			 : status < 0 ? strsignal(-status)
				      : "it has failed");
	}
	return fail(work, qemu->complaint);
}

static bool qemu_run(struct image_work *work, const char *const *argv)
{
	return qemu_run_with(work, &(struct qemu){ .argv = argv, .input = SPAWN_NULL });
}

static struct uri export_uri(const struct image_work *work)
{
	struct uri uri;

	snprintf(uri.text, sizeof(uri.text), "nbd+unix:///%s/%s?socket=%s/" PATH_NBD_SOCKET,
		 work->group, work->volume, path_run_dir());
	return uri;
}

bool image_create(struct image_work *work)
{
	work->fd = open(work->path, O_RDWR | O_CREAT | O_EXCL | O_CLOEXEC, 0600);
	return work->fd >= 0 || fail(work, strerror(errno));
}

void image_close(struct image_work *work)
{
	if (work->fd >= 0) {
		close(work->fd);
	}
}

bool image_write_full(struct image_work *work)
{
	const struct uri uri = export_uri(work);

	return qemu_run(work, ARGV("qemu-img", "convert", "-p", "-W", "-f", "raw", "-O", "qcow2",
				   uri.text, work->path));
}

/* Returns the number of reads. */
static uint64_t reads_write(const struct diff_ranges *changes, FILE *out)
{
	uint64_t reads = 0;

	for (size_t i = 0; i < changes->count; i++) {
		const uint64_t end = changes->range[i].offset + changes->range[i].length;

		for (uint64_t at = changes->range[i].offset; at < end; at += READ_BYTES) {
			fprintf(out, "aio_read %" PRIu64 " %" PRIu64 "\n%s", at,
				MIN(READ_BYTES, end - at),
				++reads % READS_IN_FLIGHT == 0 ? "aio_flush\n" : "");
		}
	}
	fputs("aio_flush\n", out);
	return reads;
}

/* With -C, qemu-io stores in the image what it reads from the backing file. image_seal() flushes
 * it. */
static bool changes_copy(struct image_work *work, const struct diff_ranges *changes)
{
	struct qemu qemu = { .argv = ARGV("qemu-io", "-C", "-t", "unsafe", "-f", "qcow2",
					  work->path),
			     .input = memfd_create("reads", MFD_CLOEXEC) };
	FILE *reads = qemu.input >= 0 ? fdopen(qemu.input, "w+") : NULL;

	if (reads == NULL) {
		return fail(work, strerror(errno));
	}
	qemu.reads = reads_write(changes, reads);

	bool is_done = fflush(reads) == 0 && lseek(qemu.input, 0, SEEK_SET) == 0
			       ? qemu_run_with(work, &qemu)
			       : fail(work, strerror(errno));

	fclose(reads);
	/* qemu-io writes the last tables when it closes the image, and its status does not cover
	 * that. */
	return is_done && (qemu.complaint[0] == '\0' || fail(work, qemu.complaint));
}

bool image_write_changes(struct image_work *work, const struct diff_ranges *changes,
			 const char *parent)
{
	const struct uri uri = export_uri(work);
	struct qemu rebase = { .argv = ARGV("qemu-img", "rebase", "-u", "-f", "qcow2", "-F",
					    "qcow2", "-b", parent, work->path),
			       .input = SPAWN_NULL };

	/* The status of the rebase does not cover its last flush. */
	return qemu_run(work, ARGV("qemu-img", "create", "-q", "-f", "qcow2", "-F", "raw", "-b",
				   uri.text, work->path)) &&
	       changes_copy(work, changes) && qemu_run_with(work, &rebase) &&
	       (rebase.complaint[0] == '\0' || fail(work, rebase.complaint));
}

/* Without -t writeback, qemu-img would send no flush. */
bool image_restore(struct image_work *work)
{
	const struct uri uri = export_uri(work);

	return qemu_run(work, ARGV("qemu-img", "convert", "-p", "-n", "-W", "-t", "writeback", "-f",
				   "qcow2", "-O", "raw", work->path, uri.text));
}

bool image_compare(struct image_work *work)
{
	const struct uri uri = export_uri(work);

	return qemu_run(work, ARGV("qemu-img", "compare", "-p", "-f", "qcow2", "-F", "raw",
				   work->path, uri.text));
}

/* ---- checksums ---- */

/* Returns 0 or -errno. */
static int file_sum(const struct image_work *work, int fd, struct image_sum *sum)
{
	struct progress progress = { work, -1 };
	struct stat file;

	if (fstat(fd, &file) != 0) {
		return -errno;
	}

	uint8_t *buffer = heap_zero(SUM_BYTES, 1);
	ssize_t length = 0;

	*sum = (struct image_sum){ 0 };
	while (!is_interrupted && (length = read(fd, buffer, SUM_BYTES)) > 0) {
		sum->crc32c = crc32c(sum->crc32c, buffer, (size_t)length);
		sum->bytes += (uint64_t)length;
		progress_show(&progress, (int)(100 * sum->bytes / (uint64_t)MAX(file.st_size, 1)));
	}

	int error = is_interrupted ? -EINTR : length < 0 ? -errno : 0;

	progress_end(&progress);
	free(buffer);
	return error;
}

/* The checksum gets a descriptor of its own, with which NFS finds the new length. */
bool image_seal(struct image_work *work, struct image_sum *out_sum)
{
	int fd = open(work->path, O_RDONLY | O_CLOEXEC);

	if (fd < 0) {
		return fail(work, strerror(errno));
	}
	sync_file_range(fd, 0, 0, SYNC_FILE_RANGE_WRITE); /* The disk works during the checksum. */

	int error = file_sum(work, fd, out_sum) ?: fsync(work->fd) == 0 ? 0 : -errno;

	close(fd);
	return error == 0 || fail(work, strerror(-error));
}

bool image_check(struct image_work *work, struct image_sum sum)
{
	int fd = open(work->path, O_RDONLY | O_CLOEXEC);
	struct image_sum found = { 0 };

	if (fd < 0) {
		return fail(work, strerror(errno));
	}
	posix_fadvise(fd, 0, 0, POSIX_FADV_DONTNEED);

	int error = file_sum(work, fd, &found);

	close(fd);
	if (error != 0) {
		return fail(work, strerror(-error));
	}
	return (found.bytes == sum.bytes && found.crc32c == sum.crc32c) ||
	       fail(work, "it does not match its checksum");
}
