// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * vxiod: the I/O daemon. Starts the threads, serves until told to stop, leaves nothing behind.
 *
 * On SIGTERM shared volumes fail as in an abort (vxclustd takes them away first when the node
 * leaves in order) and private ones are flushed; on SIGKILL `vxiod --settle` cleans up.
 */
#include <errno.h>
#include <getopt.h>
#include <poll.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/prctl.h>
#include <sys/resource.h>
#include <unistd.h>

#include "base/conf/conf.h"
#include "base/process/daemon.h"
#include "base/errors.h"
#include "base/limits.h"
#include "base/log.h"
#include "base/paths.h"
#include "base/timeouts.h"
#include "volio/config/disk_claims.h"
#include "volio/control/disk_leases.h"
#include "volio/control/wiring.h"
#include "volio/front/fronts.h"
#include "volio/net/network.h"
#include "volio/os/fs_freeze.h"
#include "volio/os/open_guard.h"
#include "volio/os/users.h"
#include "volio/volume/iod.h"
#include "volio/front/loop/loop_helper.h"
#include "volio/front/ublk/ublk_helper.h"
#include "volio/os/ring_team.h"
#include "volio/link/safety_timer.h"
#include "volio/settle.h"
#include "volio/volume/disk_health.h"
#include "volio/volume/volume.h"

#define IOD_WORKERS 8 /* ready from the start: memory may be short when they are needed */

struct options {
	bool foreground, debug, settle;
};

static void usage(FILE *out)
{
	fputs("usage: vxiod [-f] [-D] [--settle]\n"
	      "The I/O daemon of vxha: does the I/O of volumes and shows them as devices.\n"
	      "Started by the resource agent ocf:vxha:vxclust or by hand, configured by "
	      "vxconfigd.\n\n"
	      "  -f, --foreground   stay in the foreground, log to stderr as well\n"
	      "  -D, --debug        debug lines in the log file\n"
	      "      --settle       after a killed vxiod: wait until no I/O of it is in flight on "
	      "the\n"
	      "                     disks it had open, remove its dead devices, then exit with 0\n"
	      "  -h, --help         this text\n"
	      "      --version      the version\n\n"
	      "A volume appears as the block device /dev/vx/dsk/GROUP/VOLUME, as the\n"
	      "file /dev/vx/rdsk/GROUP/VOLUME, and as the NBD export GROUP/VOLUME of /run/vxha/" PATH_NBD_SOCKET ".\n",
	      out);
}

/* ---- end ---- */

struct iod_end {
	struct gather gather;
	struct iod *iod;
};

static void iod_ended(struct gather *gather)
{
	struct iod_end *end = gather->ctx;

	loop_stop(end->iod->loop);
	free(end);
}

static void iod_on_volumes_removed(struct gather *gather)
{
	struct iod_end *end = gather->ctx;

	gather_begin(&end->gather, iod_ended, end);
	disk_leases_release_all(end->iod, &end->gather);
	gather_end(&end->gather, 0, NULL);
}

static void iod_on_signal(void *ctx, int number)
{
	struct iod *iod = ctx;
	struct iod_end *end;
	struct iod_group *group;
	struct volume *volume, *next;

	if (iod->stopping) {
		return;
	}
	log_notice("signal %d: ends", number);
	iod->stopping = true;
	loop_timer_cancel(&iod->holders_timer);
	network_set_peers(iod->network, NULL);
	end = calloc(1, sizeof(*end));
	if (end == NULL) {
		loop_stop(iod->loop);
		return;
	}
	end->iod = iod;
	gather_begin(&end->gather, iod_on_volumes_removed, end);
	LIST_FOREACH(group, &iod->groups, link)
	{
		for (volume = LIST_FIRST(&group->volumes); volume != NULL; volume = next) {
			next = LIST_NEXT(volume, link);
			if (!volume_is_leaving(volume)) {
				volume_remove(volume, !group->shared, -EIO, &end->gather);
			}
		}
	}
	gather_end(&end->gather, 0, NULL);
}

/* ---- start ---- */

static void iod_on_mail(void *ctx, int revents)
{
	struct iod *iod = ctx;
	uint64_t count;

	(void)revents;
	(void)!read(iod->box.event_fd, &count, sizeof(count));
	mailbox_deliver(&iod->box);
}

static void iod_on_watchdog(void *ctx);

struct watchdog {
	struct loop *loop;
	struct loop_timer timer;
};

static void iod_on_watchdog(void *ctx)
{
	struct watchdog *watchdog = ctx;

	daemon_keep_alive();
	loop_timer_set(watchdog->loop, &watchdog->timer, VX_WATCHDOG_MS, iod_on_watchdog, watchdog);
}

static unsigned int iod_lane_count(const struct conf *conf)
{
	unsigned int wanted = conf_get_number(conf, CONF_io_threads);
	long cpus = sysconf(_SC_NPROCESSORS_ONLN);

	if (wanted == 0) {
		wanted = cpus > 2 ? (unsigned int)cpus / 2 : 1;
	}
	return wanted < VX_LANES_MAX ? wanted : VX_LANES_MAX;
}

/* V209 */
static void iod_choose_back_end(struct iod *iod)
{
	const char *name = conf_get(iod->conf, CONF_io_backend);
	struct ring *ring = NULL;

	if (strcmp(name, "auto") == 0) {
		iod->io_uring_error = ring_create(RING_IO_URING, 1, &ring);
		ring_destroy(ring);
	}
	if (iod->io_uring_error != 0) {
		log_notice("io_uring cannot be used (%s), so vxiod does its I/O with Linux AIO and a pool of threads",
			   vx_strerror(iod->io_uring_error));
	}
	iod->ring_kind = iod->io_uring_error != 0 || strcmp(name, ring_kind_name(RING_THREADS)) == 0 ? RING_THREADS
												     : RING_IO_URING;
}

static int iod_start_threads(struct iod *iod)
{
	unsigned int lanes = iod_lane_count(iod->conf);
	int rc = mailbox_open(&iod->box);

	iod_choose_back_end(iod);
	if (rc == 0) {
		rc = loop_fd_add(iod->loop, iod->box.event_fd, POLLIN, iod_on_mail, iod);
	}
	if (rc == 0) {
		rc = worker_create(iod->loop, "vxiod-worker", IOD_WORKERS, &iod->worker);
	}
	if (rc == 0) {
		rc = worker_create(iod->loop, "vxiod-claim", 1, &iod->claim_worker);
	}
	if (rc == 0) {
		rc = disk_leases_create(iod);
	}
	if (rc == 0) {
		iod->disk_claims = disk_claims_create(iod->loop, iod->claim_worker);
		rc = ring_team_create(lanes, &iod->team);
	}
	for (; rc == 0 && iod->lanes < lanes; iod->lanes += rc == 0) {
		rc = lane_start(&iod->box, iod->ring_kind, iod->team, &iod->budget, &iod->lane[iod->lanes]);
	}
	if (rc != 0) {
		log_err("cannot start the I/O threads: %s%s", vx_strerror(rc),
			iod->ring_kind == RING_IO_URING && (rc == -ENOSYS || rc == -EPERM || rc == -EACCES)
				? " (set io_backend = auto in vxha.conf; or set the sysctl kernel.io_uring_disabled "
				  "to 0 or 1, and allow the io_uring system calls in seccomp and "
				  "SELinux; see vxiod(8))"
				: "");
	}
	return rc;
}

static int iod_start(struct iod *iod)
{
	int rc = iod_start_threads(iod);

	if (rc == 0) {
		rc = wiring_connect(iod);
		disk_health_start(iod);
	}
	for (int i = 0; rc == 0 && i < FRONT_COUNT; i++) {
		if (front_table[i]->start(iod, &iod->front[i]) != 0) {
			iod->front[i] = NULL; /* it said why */
		}
	}
	return rc;
}

static void iod_stop(struct iod *iod)
{
	for (int i = 0; i < FRONT_COUNT; i++) {
		if (iod->front[i] != NULL) {
			front_table[i]->stop(iod->front[i]);
		}
	}
	devices_answer_all(iod);
	disk_health_stop(iod);
	wiring_disconnect(iod);
	for (unsigned int i = 0; i < iod->lanes; i++) {
		lane_stop(iod->lane[i]);
	}
	ring_team_free(iod->team);
	worker_free(iod->worker);
	disk_leases_free(iod);
	/* vxiod does not wait for a device that hangs: its exit ends the claims as well. */
	if (iod->disk_claims != NULL && worker_pending(iod->claim_worker) == 0) {
		disk_claims_free(iod->disk_claims);
		worker_free(iod->claim_worker);
	}
}

static void iod_free(struct iod *iod)
{
	wiring_free(iod);
	if (iod->box.event_fd > 0) {
		mailbox_close(&iod->box);
	}
	loop_destroy(iod->loop);
	conf_free(iod->conf);
}

static int iod_main(struct daemon *daemon, struct conf *conf, const struct options *options)
{
	struct iod iod = { .conf = conf };
	struct watchdog watchdog = { 0 };
	struct safety_timer safety = { 0 };
	char text[VX_REASON_MAX];
	int rc;

	log_start("vxiod", options->foreground, options->debug || conf_get_bool(conf, CONF_debug));
	if (conf_is_missing(conf, text)) {
		log_warning("%s", text);
	}
	if (conf_get_number(conf, CONF_compat) == 1) { /* V69 */
		log_err("compat = 1 has ended: /dev/vx/dsk now has a page cache, so a program without O_DIRECT would miss or "
			"overwrite the writes of other nodes. Point such programs at /dev/vx/rdsk, then set compat = 2 in "
			"vxha.conf");
		conf_free(conf);
		log_stop();
		return 1;
	}
	rc = loop_create(&iod.loop);
	if (rc == 0) {
		rc = wiring_init(&iod, front_table);
	}
	if (rc == 0) {
		iod.resync_slow_ms = conf_get_number(iod.conf, CONF_resync_slow_ms);
		iod.limits.io_ms = conf_get_number(iod.conf, CONF_io_timeout_s) * 1000;
		iod.limits.mirror_ms = conf_mirror_timeout_s(iod.conf) * 1000;
		iod.outage_wait_s = conf_get_number(iod.conf, CONF_outage_wait_s);
		iod.dirty_max_bytes = (uint64_t)conf_get_number(iod.conf, CONF_dirty_max_mib) << 20;
		/* R4: who registers as clean has nothing in flight, nor the one before it */
		rc = settle_run(true, VX_DRAIN_MS, text);
		if (rc != 0) {
			log_err("%s", text);
		}
	}
	if (rc == 0) {
		rc = iod_start(&iod);
	}
	if (rc == 0) {
		rc = loop_signal_add(iod.loop, SIGTERM, iod_on_signal, &iod) ?: loop_signal_add(iod.loop, SIGINT, iod_on_signal, &iod);
	}
	if (rc == 0) {
		watchdog.loop = iod.loop;
		iod_on_watchdog(&watchdog);
		safety_timer_start(&safety, iod.loop, iod.cluster);
		rc = daemon_ready(daemon);
	}
	if (rc == 0) {
		if (prctl(PR_GET_IO_FLUSHER, 0, 0, 0, 0) != 1) {
			log_notice("no I/O flusher without CAP_SYS_RESOURCE: under memory pressure block devices may stall");
		}
		log_notice("vxiod " VXHA_VERSION " serves with %u I/O threads", iod.lanes);
		loop_run(iod.loop);
	} else {
		log_err("cannot start: %s", vx_strerror(rc));
	}
	safety_timer_stop(&safety);
	iod_stop(&iod);
	iod_free(&iod);
	log_stop();
	return rc == 0 ? 0 : 1;
}

/* Each volume takes a file, and a service is started with a limit of 1024. */
static void iod_allow_files(void)
{
	struct rlimit files;

	if (getrlimit(RLIMIT_NOFILE, &files) == 0) {
		files.rlim_cur = files.rlim_max;
		(void)setrlimit(RLIMIT_NOFILE, &files);
	}
}

static int settle_and_tell(void)
{
	char reason[VX_REASON_MAX];

	if (settle_run(false, 0, reason) != 0) {
		fprintf(stderr, "vxiod: %s\n", reason);
		return 1;
	}
	return 0;
}

int main(int argc, char **argv)
{
	static const struct option longs[] = {
		{ "foreground", no_argument, NULL, 'f' }, { "debug", no_argument, NULL, 'D' },
		{ "settle", no_argument, NULL, 's' },	  { "help", no_argument, NULL, 'h' },
		{ "version", no_argument, NULL, 'V' },	  { 0 },
	};
	struct options options = { 0 };
	char reason[VX_REASON_MAX];
	struct daemon *daemon;
	struct conf *conf;
	pid_t pid = 0;
	int option, rc;

	if (argc > 0 && strcmp(argv[0], LOOP_HELPER_NAME) == 0) {
		return loop_helper_main();
	}
	if (argc > 0 && strcmp(argv[0], UBLK_HELPER_NAME) == 0) {
		return ublk_helper_main();
	}
	if (argc > 0 && strcmp(argv[0], OPEN_HELPER_NAME) == 0) {
		return open_guard_main();
	}
	if (fs_freeze_is_helper(argc, argv)) {
		return fs_freeze_main(argv);
	}
	while ((option = getopt_long(argc, argv, "fDh", longs, NULL)) != -1) {
		if (option == 'f') {
			options.foreground = true;
		} else if (option == 'D') {
			options.debug = true;
		} else if (option == 's') {
			options.settle = true;
		} else if (option == 'V') {
			puts("vxiod " VXHA_VERSION);
			return daemon_told("vxiod");
		} else {
			usage(option == 'h' ? stdout : stderr);
			return option == 'h' ? daemon_told("vxiod") : 2;
		}
	}
	if (optind < argc) {
		usage(stderr);
		return 2;
	}
	if (options.settle) {
		return settle_and_tell();
	}
	if (conf_read(NULL, &conf, reason) != 0) {
		fprintf(stderr, "vxiod: %s\n", reason);
		return 1;
	}
	rc = daemon_start("vxiod", options.foreground, &daemon, &pid);
	if (rc != 0) {
		if (rc == -VX_E_BUSY) {
			fprintf(stderr, "vxiod: runs already as pid %d\n", (int)pid);
		}
		conf_free(conf);
		return 1;
	}
	iod_allow_files();
	if (daemon_lock_memory() != 0) {
		fprintf(stderr,
			"vxiod: memory cannot be locked: under memory pressure I/O may stall\n");
	}
	rc = iod_main(daemon, conf, &options);
	daemon_end(daemon);
	return rc;
}
