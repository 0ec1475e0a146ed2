// SPDX-License-Identifier: GPL-2.0-or-later
/* Copies a volume from its disks into a file, a device or a pipe. */
#include "vxconfigd/cmd/rescue/rescue_copy.h"

#include <assert.h>
#include <errno.h>
#include <fcntl.h>
#include <qb/qbutil.h>
#include <stdlib.h>
#include <string.h>
#include <sys/param.h>
#include <sys/stat.h>
#include <unistd.h>

#include "base/errors.h"
#include "base/format/sector_ranges.h"
#include "base/model/new_space.h"
#include "base/model/volume.h"
#include "base/proto.h"
#include "vxconfigd/cmd/cli/complain.h"
#include "vxconfigd/cmd/disk/plex_reader.h"
#include "vxconfigd/cmd/operation/progress_bars.h"
#include "vxconfigd/cmd/rescue/rescue_mirrors.h"
#include "vxconfigd/disk/disk_stack.h"

#define TOOL "vxrescue"
#define CHUNK_SECTORS UINT64_C(2048)
#define LOST_RANGES_SHOWN 20
#define PROGRESS_MS 1000

/* The volume, or one column of a layered volume. */
struct column {
	const Vx__Vol *part;
	struct mirror_choice mirrors;
};

struct copy {
	const struct rescue_job *job;
	const Vx__Config *config;
	FILE *err;
	const Vx__Plex *top; /* the plex of a layered volume; NULL: it is not layered */
	struct column *column;
	struct plex_reader reader;

	struct sector_range lost; /* the latest range that could not be read */
	uint64_t lost_sectors, lost_ranges;

	struct progress_bars bars;
	bool has_bars;
	uint64_t began_ms, shown_ms;
};

/* ---- reading ---- */

/* Tries the first count mirrors. V98: a plex has no data in the sectors that it lists as lost. */
static bool mirrors_read(struct copy *copy, const struct column *column, size_t count,
			 struct sector_range range, uint8_t *out)
{
	for (size_t i = 0; i < MIN(count, column->mirrors.count); i++) {
		const Vx__Plex *plex = column->mirrors.plex[i];
		struct sector_ranges lost;

		if (sector_ranges_parse(plex->unreadable, &lost) &&
		    sector_ranges_find(&lost, range) == NULL &&
		    plex_read(&copy->reader, plex, range.first, range.end - range.first, out) ==
			    0) {
			return true;
		}
	}
	return false;
}

static void lost_report(struct copy *copy)
{
	if (copy->lost.end > copy->lost.first && copy->lost_ranges++ < LOST_RANGES_SHOWN) {
		progress_bars_erase(&copy->bars);
		(void)complain(copy->err, TOOL, SAY_RESCUE_LOST_RANGE, copy->job->name,
			       (unsigned long long)(copy->lost.end - copy->lost.first),
			       (unsigned long long)copy->lost.first);
	}
}

static void lost_add(struct copy *copy, uint64_t first, uint64_t length)
{
	if (first != copy->lost.end) {
		lost_report(copy);
		copy->lost.first = first;
	}
	copy->lost.end = first + length;
	copy->lost_sectors += length;
}

/* V240: the range of a pass reads as zeroes. V244: a newer configuration may have ended it. */
static void pass_apply(const struct copy *copy, const Vx__Vol *part, struct sector_range range,
		       uint8_t *out)
{
	if (copy->job->group->is_newest && volume_awaits_pass(copy->config, part)) {
		const uint64_t first = MAX(range.first, part->new_space->first),
			       end = MIN(range.end, part->new_space->end);

		if (first < end) {
			memset(out + (first - range.first) * VX_SECTOR, 0,
			       (end - first) * VX_SECTOR);
		}
	}
}

/* The range of the column is the volume's from offset on. After an error it goes block by block. */
static void column_read(struct copy *copy, const struct column *column, struct sector_range range,
			uint64_t offset, uint8_t *out)
{
	const bool is_read = mirrors_read(copy, column, 1, range, out);
	const uint64_t step = VX_BLOCK / VX_SECTOR;

	for (uint64_t at = range.first; !is_read && at < range.end; at += step) {
		const struct sector_range block = { at, MIN(at + step, range.end) };
		uint8_t *bytes = out + (at - range.first) * VX_SECTOR;

		if (!mirrors_read(copy, column, VX_PLEXES_MAX, block, bytes)) {
			memset(bytes, 0, (block.end - at) * VX_SECTOR);
			lost_add(copy, offset + at - range.first, block.end - at);
		}
	}
	pass_apply(copy, column->part, range, out);
}

static void volume_read_range(struct copy *copy, uint64_t offset, uint64_t length, uint8_t *out)
{
	for (uint64_t done = 0; done < length;) {
		const struct plex_position place =
			copy->top != NULL ? plex_position_of(copy->top, offset + done)
					  : (struct plex_position){ 0, offset + done, length };
		const uint64_t piece = MIN(length - done, place.length_sectors);

		column_read(
			copy, &copy->column[place.column],
			(struct sector_range){ place.offset_sectors, place.offset_sectors + piece },
			offset + done, out + done * VX_SECTOR);
		done += piece;
	}
}

static void column_choose(struct copy *copy, const Vx__Vol *part)
{
	const struct rescue_job *job = copy->job;
	struct column *column = &copy->column[part == job->vol ? 0 : part->column];

	*column = (struct column){ part, mirrors_choose(job->group, part, job->named) };
	for (size_t i = 0; i < column->mirrors.count; i++) {
		const char *state = mirror_state(job->group, column->mirrors.plex[i]);

		if (strcmp(state, MIRROR_UP_TO_DATE) != 0) {
			(void)complain(copy->err, TOOL, SAY_RESCUE_OUTDATED,
				       column->mirrors.plex[i]->name, state);
		}
	}
}

static void columns_choose(struct copy *copy)
{
	const Vx__Vol *vol = copy->job->vol;

	for_each_plex_of (plex, copy->config, vol) {
		copy->top = vol->layered ? plex : NULL;
	}
	copy->column =
		record_alloc(copy->top != NULL ? copy->top->columns : 1, sizeof(*copy->column));
	for_each_part (part, copy->config, vol) {
		if (!part->layered) {
			column_choose(copy, part);
		}
	}
}

/* ---- the target ---- */

struct target {
	int fd;
	bool is_sparse; /* It is an empty file, so zeroes need not be written. */
};

/* Returns why the existing file or device is not overwritten, or NULL. */
static const char *target_obstacle(const struct rescue_job *job, int fd, const struct stat *status)
{
	if (isatty(fd) != 0) {
		return "it is a terminal; name a file, or redirect the output";
	}
	if ((!S_ISREG(status->st_mode) && !S_ISBLK(status->st_mode)) ||
	    strcmp(job->target, "-") == 0) {
		return NULL;
	}
	if (S_ISBLK(status->st_mode) &&
	    (uint64_t)lseek(fd, 0, SEEK_END) / VX_SECTOR < job->vol->len) {
		return "it is smaller than the volume; choose another target";
	}
	return job->overwrites ? NULL : "it exists; give -f to overwrite it";
}

/* O_EXCL refuses a device that is mounted, or that overlaps a disk which is claimed meanwhile. */
static int target_open_existing(const struct rescue_job *job)
{
	const Vx__GroupInfo *info = &job->group->info;
	int claim[VX_DISKS_MAX];

	for (size_t i = 0; i < info->n_path; i++) {
		claim[i] = open(info->path[i]->path, O_RDONLY | O_EXCL | O_CLOEXEC);
	}

	const int fd =
		open(job->target, (job->is_dry_run ? O_RDONLY : O_WRONLY) | O_EXCL | O_CLOEXEC);
	const int error = errno;

	for (size_t i = 0; i < info->n_path; i++) {
		if (claim[i] >= 0) {
			close(claim[i]);
		}
	}
	errno = error;
	return fd;
}

/* Returns why the target cannot be used, or NULL. */
static const char *target_open(const struct rescue_job *job, FILE *out, struct target *out_target)
{
	const bool is_stream = strcmp(job->target, "-") == 0;
	char path[32];
	struct stat status;

	if (!is_stream && stat(job->target, &status) != 0) {
		/* A mistyped device must not become a file in memory. */
		if (strncmp(job->target, "/dev/", 5) == 0 &&
		    strncmp(job->target, "/dev/shm/", 9) != 0) {
			return "there is no such device; choose another target";
		}
		if (job->is_dry_run) {
			return NULL;
		}
		out_target->is_sparse = true;
		out_target->fd = open(job->target, O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, 0600);
		return out_target->fd < 0 ? strerror(errno) : NULL;
	}
	if (!is_stream && disk_stack_is_own(job->target)) {
		return "it is a volume of vxha, or lies on one; choose another target, or pipe the "
		       "copy into dd";
	}
	snprintf(path, sizeof(path), "/proc/self/fd/%d", fileno(out));
	if ((!is_stream || fstat(fileno(out), &status) == 0) &&
	    (S_ISREG(status.st_mode) || S_ISBLK(status.st_mode)) &&
	    rescue_has_label(is_stream ? path : job->target)) {
		return "it is a disk of vxha, or has one as a partition; choose another target";
	}
	out_target->fd = is_stream ? dup(fileno(out)) : target_open_existing(job);
	if (out_target->fd < 0 || fstat(out_target->fd, &status) != 0) {
		return errno == EBUSY
			       ? "it is in use, or holds a disk of the group; choose another target"
			       : strerror(errno);
	}

	const char *obstacle = target_obstacle(job, out_target->fd, &status);

	if (obstacle != NULL || is_stream || job->is_dry_run) {
		return obstacle;
	}
	(void)lseek(out_target->fd, 0, SEEK_SET);
	out_target->is_sparse = S_ISREG(status.st_mode) && ftruncate(out_target->fd, 0) == 0;
	return NULL;
}

/* Returns 0 or -errno. */
[[nodiscard]] static int target_write(const struct target *target, const uint8_t *bytes,
				      size_t length)
{
	if (target->is_sparse && bytes[0] == 0 && memcmp(bytes, bytes + 1, length - 1) == 0) {
		return lseek(target->fd, (off_t)length, SEEK_CUR) < 0 ? -errno : 0;
	}
	for (size_t done = 0; done < length;) {
		const ssize_t written = write(target->fd, bytes + done, length - done);

		if (written < 0) {
			return -errno;
		}
		done += (size_t)written;
	}
	return 0;
}

static int target_end(const struct target *target, uint64_t length_sectors)
{
	if (target->is_sparse && ftruncate(target->fd, (off_t)(length_sectors * VX_SECTOR)) != 0) {
		return -errno;
	}
	return fsync(target->fd) != 0 && errno != EINVAL ? -errno : 0; /* EINVAL: a pipe */
}

/* ---- the copy ---- */

static uint64_t now_ms(void)
{
	return qb_util_nano_current_get() / QB_TIME_NS_IN_MSEC;
}

static void progress_show(struct copy *copy, uint64_t done)
{
	const uint64_t now = now_ms(), total = copy->job->vol->len;
	Vx__Task task = VX__TASK__INIT;

	if (now - copy->shown_ms < PROGRESS_MS) {
		return;
	}
	copy->shown_ms = now;
	task.type = "COPY";
	task.group = copy->config->dg->name;
	task.volume = copy->job->vol->name;
	task.done = done;
	task.total = total;
	task.rate = done * VX_SECTOR / (now - copy->began_ms) * 1000;
	task.left_ms = (total - done) * VX_SECTOR / MAX(task.rate / 1000, 1);
	if (copy->has_bars) {
		progress_bars_draw(&copy->bars, &(struct task_row){ .task = &task }, 1);
	} else if (copy->job->is_verbose) {
		fprintf(copy->err, "%s: %.0f%% are copied\n", copy->job->name, task_percent(&task));
	}
}

static int copy_all(struct copy *copy, const struct target *target)
{
	const uint64_t total = copy->job->vol->len;
	uint8_t *chunk = aligned_alloc(VX_BLOCK, CHUNK_SECTORS * VX_SECTOR);
	int error = chunk != NULL ? 0 : -ENOMEM;

	assert(target->fd >= 0);
	copy->has_bars = progress_bars_open(&copy->bars, copy->err);
	copy->began_ms = copy->shown_ms = now_ms();
	plex_reader_open(&copy->reader, &copy->job->group->info);
	for (uint64_t at = 0; at < total && error == 0; at += CHUNK_SECTORS) {
		const uint64_t length = MIN(CHUNK_SECTORS, total - at);

		volume_read_range(copy, at, length, chunk);
		error = target_write(target, chunk, length * VX_SECTOR);
		progress_show(copy, at + length);
	}
	plex_reader_close(&copy->reader);
	free(chunk);
	progress_bars_erase(&copy->bars);
	lost_report(copy);
	return error ?: target_end(target, total);
}

static int copy_to(struct copy *copy, const struct target *target)
{
	const struct rescue_job *job = copy->job;
	const int error = copy_all(copy, target);

	if (error != 0) {
		return complain(copy->err, TOOL, SAY_RESCUE_WRITE, job->target, vx_strerror(error));
	}
	if (rescue_group_has_advanced(job->group)) {
		(void)complain(copy->err, TOOL, SAY_RESCUE_WAS_USED, job->group->name);
	}
	return copy->lost_sectors == 0 ? 0
				       : complain(copy->err, TOOL, SAY_RESCUE_LOST, job->name,
						  (unsigned long long)copy->lost_sectors);
}

static void copy_describe(const struct copy *copy, FILE *out)
{
	fprintf(out, "copy    %s, %llu bytes, to %s from", copy->job->name,
		(unsigned long long)copy->job->vol->len * VX_SECTOR, copy->job->target);
	for (size_t i = 0; i < (copy->top != NULL ? copy->top->columns : 1); i++) {
		const struct mirror_choice *mirrors = &copy->column[i].mirrors;

		fprintf(out, " %s", mirrors->count > 0 ? mirrors->plex[0]->name : "-");
	}
	fputs("\ndry run: nothing was changed\n", out);
}

int rescue_copy(const struct tool_io *io, const struct rescue_job *job)
{
	struct copy copy = { .job = job, .config = job->group->info.config, .err = io->err };
	struct target target = { .fd = -1 };
	char reason[VX_REASON_MAX];
	const char *obstacle =
		mirrors_obstacle(job->group, job->vol, job->named, job->takes_old_bytes, reason);
	int exit_code = 0;

	if (obstacle != NULL) {
		return complain(io->err, TOOL, SAY_RESCUE_REFUSED, job->name, obstacle);
	}
	columns_choose(&copy);
	obstacle = target_open(job, io->out, &target);
	if (obstacle != NULL) {
		exit_code = complain(io->err, TOOL, SAY_RESCUE_TARGET, job->target, obstacle);
	} else if (job->is_dry_run) {
		copy_describe(&copy, io->out);
	} else {
		exit_code = copy_to(&copy, &target);
	}
	if (target.fd >= 0) {
		close(target.fd);
	}
	free(copy.column);
	return exit_code;
}
