// SPDX-License-Identifier: GPL-2.0-or-later
/* Runs QEMU's tools on the images of volumes, and computes the checksums of images. */
#include "vxconfigd/cmd/backup/image.h"

#include <endian.h>
#include <errno.h>
#include <fcntl.h>
#include <inttypes.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>
#include <sys/param.h>
#include <sys/socket.h>
#include <sys/stat.h>
#include <sys/un.h>
#include <unistd.h>

#include <json-c/json_object.h>

#include "base/crc32c.h"
#include "base/facts.h"
#include "base/paths.h"
#include "base/process/spawn.h"
#include "base/proto.h"
#include "base/text.h"

#define READ_BYTES (UINT64_C(2) << 20)
#define READS_IN_FLIGHT 16
#define SUM_BYTES (256U << 10) /* fits into the CPU's cache */
#define PERCENT_OF_A_LINE 10   /* where progress does not go to a terminal */
#define PIECE_IMAGES 128       /* far below the limits of open files and of QEMU's recursion */
#define LISTEN_FD 3	       /* of systemd's socket activation */

#define ARGV(...) ((const char *const[]){ __VA_ARGS__, NULL })

static volatile sig_atomic_t is_interrupted;

struct progress {
	const struct image_work *work;
	int percent; /* -1 until a line is shown */
};

struct uri {
	char text[PATH_MAX];
};

static void on_signal(int)
{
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
	const char *directory; /* NULL: that of vxbackup */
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

	if (qemu->directory != NULL && chdir(qemu->directory) != 0) {
		printf("%s: %s\n", qemu->directory, strerror(errno));
		return SPAWN_NOT_RUN;
	}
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

static bool line_ends_with(const char *line, size_t length, const char *end)
{
	return length >= strlen(end) && memcmp(line + length - strlen(end), end, strlen(end)) == 0;
}

/* Returns the new length. It drops what would crowd out the reason: QEMU's name of a chain, and
 * the words that it repeats for each image. */
static size_t line_add(char line[VX_REASON_MAX], size_t length, char byte)
{
	static const char repeated[] = "Could not open backing file: ";

	if (length == VX_REASON_MAX - 1 ||
	    (byte != '\'' && line_ends_with(line, length, "'json:"))) {
		return length;
	}
	line[length++] = byte;
	return line_ends_with(line, length, repeated) ? length - strlen(repeated) : length;
}

/* Returns false if the tool must be stopped. qemu-io would go on after a failed read. */
static bool qemu_follow(struct qemu *qemu, FILE *output)
{
	char line[VX_REASON_MAX];
	size_t length = 0;

	for (int byte; !is_interrupted && (byte = getc(output)) != EOF;) {
		if (byte != '\n' && byte != '\r') {
			length = line_add(line, length, (char)byte);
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
	return qemu_run_with(work, &(struct qemu){ .argv = argv,
						   .directory = work->chain.directory,
						   .input = SPAWN_NULL });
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

/* ---- chains ---- */

static struct json_object *image_node(const char *path)
{
	struct json_object *image = facts_new(), *protocol = facts_new();

	fact_set_text(protocol, "driver", "file");
	json_object_object_add(protocol, "filename", json_object_new_string(path));
	fact_set_text(image, "driver", "qcow2");
	json_object_object_add(image, "file", protocol);
	return image;
}

/*
 * Returns QEMU's name for the images on top of "below", which it takes. QEMU would follow the
 * relative names in the images by appending each to the last, until the path is too long.
 */
static char *piece_name(char *const *file, size_t count, struct json_object *below)
{
	char *name = NULL;

	while (count-- > 0) {
		struct json_object *image = image_node(file[count]);

		json_object_object_add(image, "backing", below);
		below = image;
	}
	if (asprintf(&name, "json:%s", json_object_to_json_string_ext(below, 0)) < 0) {
		abort();
	}
	json_object_put(below);
	return name;
}

static struct sockaddr_un server_address(const struct image_chain *chain, size_t index)
{
	struct sockaddr_un address = { .sun_family = AF_UNIX };

	snprintf(address.sun_path, sizeof(address.sun_path), "%s/%zu", chain->sockets, index);
	return address;
}

/* The empty image whose backing file is that server. */
static struct uri server_image(const struct image_chain *chain, size_t index)
{
	struct uri path;

	snprintf(path.text, sizeof(path.text), "%s/%zu.qcow2", chain->sockets, index);
	return path;
}

/* QEMU lets only a file replace the backing file that a header names, and no NBD server. */
static bool server_image_create(struct image_work *work, size_t index)
{
	const struct uri path = server_image(&work->chain, index);
	struct uri uri;

	snprintf(uri.text, sizeof(uri.text), "nbd+unix:///?socket=%s",
		 server_address(&work->chain, index).sun_path);
	return qemu_run(work, ARGV("qemu-img", "create", "-q", "-f", "qcow2", "-F", "raw", "-b",
				   uri.text, path.text));
}

/* Returns the node with which QEMU reads from the last server, or NULL if there is none. */
static struct json_object *server_node(const struct image_chain *chain)
{
	return chain->servers > 0 ? image_node(server_image(chain, chain->servers - 1).text) : NULL;
}

/* The standard input is the socket, on which clients can wait before qemu-nbd is ready. */
static int server_execute(const void *ctx)
{
	char pid[VX_WORD_MAX];

	snprintf(pid, sizeof(pid), "%d", (int)getpid());
	if (dup2(STDIN_FILENO, LISTEN_FD) < 0 || setenv("LISTEN_FDS", "1", 1) != 0 ||
	    setenv("LISTEN_PID", pid, 1) != 0) {
		return SPAWN_NOT_RUN;
	}
	return qemu_execute(ctx);
}

/* Lets a qemu-nbd serve chain->source. Returns 0 or -errno. */
static int server_start(struct image_chain *chain)
{
	const struct sockaddr_un address = server_address(chain, chain->servers);
	const struct qemu qemu = { .argv = ARGV("qemu-nbd", "--read-only", "--persistent",
						"--shared=2", "-f", "qcow2", chain->source),
				   .directory = chain->directory };
	const int fd = socket(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC, 0);
	const struct spawn spawn = { .fd = { fd, SPAWN_NULL, SPAWN_NULL },
				     .run = server_execute,
				     .ctx = &qemu };
	pid_t pid = 0;

	if (fd < 0) {
		return -errno;
	}

	const int error = bind(fd, (const struct sockaddr *)&address, sizeof(address)) == 0 &&
					  listen(fd, SOMAXCONN) == 0
				  ? spawn_start(&spawn, &pid)
				  : -errno;

	close(fd);
	if (error == 0) {
		PROTO_ADD(chain->server, chain->servers, pid);
	} else {
		unlink(address.sun_path);
	}
	return error;
}

static bool servers_prepare(struct image_work *work)
{
	char path[PATH_MAX];

	if (!qemu_run(work, ARGV("qemu-nbd", "--version"))) {
		return false;
	}
	snprintf(path, sizeof(path), "%s/vxbackup.XXXXXX", path_run_dir());
	if (mkdtemp(path) == NULL) {
		snprintf(work->reason, sizeof(work->reason), "%.300s: %s", path_run_dir(),
			 strerror(errno));
		return false;
	}
	work->chain.sockets = proto_string(path);
	return true;
}

/* Each piece but the newest has a process of its own, and is the backing file of the next. */
bool image_chain_open(struct image_work *work, const char *directory, char *const *file,
		      size_t count)
{
	struct image_chain *chain = &work->chain;

	*chain = (struct image_chain){ .directory = directory };
	if (count > PIECE_IMAGES && !servers_prepare(work)) {
		return false;
	}
	while (count > 0) {
		const size_t images = MIN(count, PIECE_IMAGES);

		count -= images;
		free(chain->source);
		chain->source = piece_name(file + count, images, server_node(chain));
		if (!qemu_run(work, ARGV("qemu-img", "map", "--output=json", "--max-length=512",
					 "-f", "qcow2", chain->source))) {
			return false;
		}

		const int error = count > 0 ? server_start(chain) : 0;

		if (error != 0) {
			return fail(work, strerror(-error));
		}
		if (count > 0 && !server_image_create(work, chain->servers - 1)) {
			return false;
		}
	}
	return true;
}

void image_chain_close(struct image_work *work)
{
	struct image_chain *chain = &work->chain;

	while (chain->servers-- > 0) {
		kill(chain->server[chain->servers], SIGKILL);
		spawn_wait(chain->server[chain->servers], -1, NULL);
		unlink(server_address(chain, chain->servers).sun_path);
		unlink(server_image(chain, chain->servers).text);
	}
	if (chain->sockets != NULL) {
		rmdir(chain->sockets);
	}
	free(chain->server);
	free(chain->sockets);
	free(chain->source);
	*chain = (struct image_chain){ 0 };
}

bool image_export_is_writable(struct image_work *work)
{
	const struct uri uri = export_uri(work);

	return qemu_run(work, ARGV("qemu-io", "-f", "raw", "-c", "quit", uri.text));
}

/* Without -t writeback, qemu-img would send no flush. */
bool image_restore(struct image_work *work)
{
	const struct uri uri = export_uri(work);

	return qemu_run(work, ARGV("qemu-img", "convert", "-p", "-n", "-W", "-t", "writeback", "-f",
				   "qcow2", "-O", "raw", work->chain.source, uri.text));
}

bool image_compare(struct image_work *work)
{
	const struct uri uri = export_uri(work);

	return qemu_run(work, ARGV("qemu-img", "compare", "-p", "-f", "qcow2", "-F", "raw",
				   work->chain.source, uri.text));
}

/* ---- the header ---- */

#define QCOW2_MAGIC "QFI\xfb"
#define QCOW2_AT_BACKING_OFFSET 8
#define QCOW2_AT_BACKING_BYTES 16
#define QCOW2_AT_SIZE 24

/* Returns UINT64_MAX if the big-endian field cannot be read. */
static uint64_t header_field(int fd, off_t offset, size_t bytes)
{
	uint64_t field = 0;

	return pread(fd, (uint8_t *)&field + sizeof(field) - bytes, bytes, offset) == (ssize_t)bytes
		       ? be64toh(field)
		       : UINT64_MAX;
}

static bool header_has_text(int fd, uint64_t offset, const char *text)
{
	char found[VX_REASON_MAX];
	const size_t length = MIN(strlen(text), sizeof(found));

	return pread(fd, found, length, (off_t)offset) == (ssize_t)length &&
	       memcmp(found, text, length) == 0;
}

bool image_header_is(const char *path, const char *parent, uint64_t size_bytes)
{
	const int fd = open(path, O_RDONLY | O_CLOEXEC);

	if (fd < 0) {
		return false;
	}

	const uint64_t offset = header_field(fd, QCOW2_AT_BACKING_OFFSET, sizeof(uint64_t));
	const uint64_t length =
		offset != 0 ? header_field(fd, QCOW2_AT_BACKING_BYTES, sizeof(uint32_t)) : 0;
	const bool is_same = header_has_text(fd, 0, QCOW2_MAGIC) && length == strlen(parent) &&
			     header_has_text(fd, offset, parent) &&
			     header_field(fd, QCOW2_AT_SIZE, sizeof(uint64_t)) == size_bytes;

	close(fd);
	return is_same;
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

	uint8_t *buffer = record_alloc(SUM_BYTES, 1);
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
