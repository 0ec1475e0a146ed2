// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * vxconfigd: the configuration of the disk groups of a node. This file: options, start and end,
 * what vxclustd and vxiod tell, handed to who deals with it.
 */
#include <errno.h>
#include <getopt.h>
#include <inttypes.h>
#include <limits.h>
#include <poll.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "base/process/daemon.h"
#include "base/errors.h"
#include "base/id.h"
#include "base/log.h"
#include "base/paths.h"
#include "base/proto.h"
#include "base/timeouts.h"
#include "vxconfigd/disk/disk_exports.h"
#include "vxconfigd/group/backups.h"
#include "vxconfigd/group/configd.h"
#include "vxconfigd/group/private.h"
#include "vxconfigd/group/group_lease.h"
#include "vxconfigd/monitor/heal.h"
#include "vxconfigd/monitor/iod_events.h"
#include "vxconfigd/monitor/lookout.h"
#include "vxconfigd/monitor/partitions.h"
#include "vxconfigd/reset.h"
#include "vxconfigd/server/server.h"
#include "vxconfigd/group/shelf.h"
#include "vxconfigd/reconfig/cfg_steps.h"
#include "vxconfigd/wiring.h"
#include "vxconfigd/state/node_site.h"

#define CONFIGD_DISKS "disks"	/* in the state folder */

struct configd_options {
	bool foreground, debug, kill, reset;
	const char *check_conf; /* the file to check instead of starting, or NULL */
};

struct configd_main {
	struct configd configd, private;
	struct daemon *daemon;
};

static void configd_usage(FILE *out)
{
	fputs("usage: vxconfigd [-f] [-D] [-k] [-r reset]\n"
	      "       vxconfigd --check-conf FILE\n"
	      "Keeps the configuration of the disk groups of this node; one of the three daemons of vxha.\n"
	      "Started by the resource agent ocf:vxha:vxclust, or by hand after it was stopped; volumes\n"
	      "and the cluster membership go on without it.\n\n"
	      "  -f, --foreground   stay in the foreground, log to stderr as well\n"
	      "  -D, --debug        debug lines in the log file\n"
	      "  -k, --kill         first stop the running vxconfigd, even if it hangs\n"
	      "  -r, --reset reset  begin with nothing loaded: refused while the node is in a cluster\n"
	      "                     or its vxiod serves a volume; a running vxconfigd is left alone\n"
	      "      --check-conf FILE\n"
	      "                     read FILE as vxha.conf, print its settings, and start nothing;\n"
	      "                     the exit status is 1 if the daemons would refuse it\n"
	      "  -h, --help         this text\n"
	      "      --version      the version\n\n"
	      "Exit status: 0 it runs; 2 wrong usage; 21 /var/lib/vxha/groups is damaged; otherwise it does not\n"
	      "run, and the reason is on standard error.\n",
	      out);
}

/* 0: go on; 1: done; negative: wrong usage. */
static int configd_parse(int argc, char **argv, struct configd_options *options)
{
	static const struct option longs[] = {
		{ "foreground", no_argument, NULL, 'f' }, { "debug", no_argument, NULL, 'D' },
		{ "kill", no_argument, NULL, 'k' },	  { "reset", required_argument, NULL, 'r' },
		{ "help", no_argument, NULL, 'h' },	  { "version", no_argument, NULL, 'v' },
		{ "check-conf", required_argument, NULL, 'c' },
		{ NULL, 0, NULL, 0 },
	};
	int option;

	while ((option = getopt_long(argc, argv, "fDkr:h", longs, NULL)) != -1) {
		switch (option) {
		case 'f':
			options->foreground = true;
			break;
		case 'D':
			options->debug = true;
			break;
		case 'k':
			options->kill = true;
			break;
		case 'r':
			options->reset = true;
			if (strcmp(optarg, "reset") == 0) {
				break;
			}
			configd_usage(stderr);
			return -VX_E_USAGE;
		case 'c':
			options->check_conf = optarg;
			break;
		case 'h':
			configd_usage(stdout);
			return 1;
		case 'v':
			puts("vxconfigd (vxha) " VXHA_VERSION);
			return 1;
		default:
			configd_usage(stderr);
			return -VX_E_USAGE;
		}
	}
	if (optind < argc) {
		configd_usage(stderr);
		return -VX_E_USAGE;
	}
	return 0;
}

/* Prints the settings that the daemons would take from the file. Returns the exit status. */
static int configd_check_conf(const char *path)
{
	char reason[VX_REASON_MAX];
	struct conf *conf;

	if (conf_read(path, &conf, reason) != 0) {
		fprintf(stderr, "vxconfigd: %s\n", reason);
		return 1;
	}
	for (size_t i = 0; conf_warning(conf, i) != NULL; i++) {
		fprintf(stderr, "vxconfigd: warning: %s\n", conf_warning(conf, i));
	}
	for (enum conf_key key = 0; key < CONF_COUNT; key++) {
		if (key == CONF_mirror_timeout_s) {
			printf("%s = %u\n", conf_key_name(key), conf_mirror_timeout_s(conf));
		} else if (key != CONF_compat || conf_is_set(conf, key)) {
			printf("%s = %s\n", conf_key_name(key), conf_get(conf, key));
		}
	}
	conf_free(conf);
	return daemon_told(CONFIGD_NAME);
}

/* Before the daemon's life begins: may wait. */
static void configd_kill_running(void)
{
	uint64_t end = clock_ms() + VX_KILL_MS;
	pid_t pid = daemon_running(CONFIGD_NAME);

	if (pid == 0) {
		return;
	}
	kill(pid, SIGTERM);
	while (daemon_running(CONFIGD_NAME) == pid && clock_ms() < end) {
		poll(NULL, 0, VX_KILL_POLL_MS);
	}
	if (daemon_running(CONFIGD_NAME) == pid) {
		kill(pid, SIGKILL);
		while (daemon_running(CONFIGD_NAME) == pid && clock_ms() < 2 * VX_KILL_MS + end) {
			poll(NULL, 0, VX_KILL_POLL_MS);
		}
	}
}

/* ---- what vxclustd tells ---- */

static void on_registered(void *ctx, const Vx__Registered *registered)
{
	steps_on_registered(ctx, registered);
}

static void on_view(void *ctx, const Vx__View *view)
{
	steps_on_view(ctx, view);
}

static void on_step(void *ctx, const Vx__StepRun *run)
{
	steps_run(ctx, run);
}

static void on_config(void *ctx, uint32_t from, const Vx__CfgMsg *msg)
{
	steps_on_message(ctx, from, msg);
}

static void on_command(void *ctx, uint32_t from, const Vx__CmdMsg *msg)
{
	server_on_command(ctx, from, msg);
}

static void on_peer(void *ctx, uint32_t nodeid, bool up)
{
	steps_on_peer(ctx, nodeid, up);
}

static void on_peers(void *ctx, const Vx__Peers *peers)
{
	struct configd *configd = ctx;

	configd->cluster.has_key |= peers->has_key;
	disk_set_peers(configd->disks, peers);
	lookout_soon(configd);
	partitions_check(configd);
}

static void on_clust_lost(void *ctx)
{
	disk_set_peers(((struct configd *)ctx)->disks, NULL);
	steps_on_lost(ctx);
}

static const struct clust_ops configd_clust_ops = {
	.registered = on_registered,
	.view = on_view,
	.step = on_step,
	.config = on_config,
	.command = on_command,
	.peer = on_peer,
	.peers = on_peers,
	.lost = on_clust_lost,
};

/* ---- start and end ---- */

static void on_signal(void *ctx, int number)
{
	struct configd *configd = ctx;

	log_notice("ends: signal %d", number);
	clust_goodbye(configd->clust);
	loop_stop(configd->loop);
}

static void configd_count_disks(struct configd_main *main_state)
{
	size_t count = disk_count(main_state->configd.disks);

	log_notice("started: %zu disks are seen", count);
	if (count == 0) {
		log_warning("no disk matches disks = %s: name the disks of this node in %s, then run vxdisk scandisks",
			    conf_get(main_state->configd.conf, CONF_disks), path_conf_file());
	}
}

static void on_first_scan(void *ctx)
{
	struct configd_main *main_state = ctx;

	configd_count_disks(main_state);
	lookout_start(&main_state->configd);
	heal_start(&main_state->configd);
	lookout_start(&main_state->private);
	heal_start(&main_state->private);
	main_state->private.scanned = true;
	private_follow_vxiod(&main_state->private);
	if (daemon_ready(main_state->daemon) != 0) {
		log_warning("the process that started vxconfigd did not wait for it");
	}
}

static bool group_is_in_use(void *ctx, const char *dgid)
{
	const struct group *group = group_find_on_node(ctx, dgid);

	return group != NULL && group->state == GROUP_ENABLED;
}

static int configd_open_disks(struct configd *configd, char *reason)
{
	struct memory *memory;
	char path[PATH_MAX];
	int rc = disk_set_create(configd->worker, conf_get(configd->conf, CONF_disks), &configd->disks);

	snprintf(path, sizeof(path), "%s/" CONFIGD_DISKS, path_state_dir());
	rc = rc != 0 ? rc : memory_open(configd->worker, path, &memory, reason);
	if (rc == 0) {
		disk_set_use_by(configd->disks, group_is_in_use, configd);
		disk_set_allow_holes(configd->disks, conf_get_bool(configd->conf, CONF_punch_holes));
		disk_set_identify_by(configd->disks, memory,
				     strcmp(conf_get(configd->conf, CONF_disk_identity), "wwid") == 0);
	}
	return rc;
}

/* T21: the private groups have all of their own that belongs to a view. */
static int configd_open_private(struct configd *shared, struct configd *private)
{
	int rc;

	*private = (struct configd){ .is_private = true, .sibling = shared, .loop = shared->loop,
				     .conf = shared->conf, .worker = shared->worker, .disks = shared->disks,
				     .memory = shared->memory, .group_leases = shared->group_leases,
				     .serial = shared->serial, .enabled = true };
	memcpy(private->host, shared->host, sizeof(private->host));
	private->clust = clust_create_standalone(private->loop, private->host, &configd_clust_ops, private);
	rc = configd_wire(private);
	shared->sibling = private;
	return rc != 0 ? rc : shelf_create(private, &private->shelf);
}

static int configd_open(struct configd_main *main_state, char *reason)
{
	struct configd *configd = &main_state->configd;
	char path[PATH_MAX];
	int rc = loop_create(&configd->loop);

	configd->enabled = true;
	configd->serial = id_make_u64();
	configd->group_leases = group_leases_create();
	if (gethostname(configd->host, sizeof(configd->host) - 1) != 0) {
		rc = -errno;
	}
	node_site_load();
	snprintf(path, sizeof(path), "%s/" PATH_GROUP_MEMORY, path_state_dir());
	rc = rc != 0 ? rc : configd_wire(configd);
	rc = rc != 0 ? rc : worker_create(configd->loop, "vxconfigd-io", 0, &configd->worker);
	rc = rc != 0 ? rc : memory_open(configd->worker, path, &configd->memory, reason);
	rc = rc != 0 ? rc : configd_open_disks(configd, reason);
	rc = rc != 0 ? rc : shelf_create(configd, &configd->shelf);
	rc = rc != 0 ? rc : configd_open_private(configd, &main_state->private);
	rc = rc != 0 ? rc : backups_start(configd);
	rc = rc != 0 ? rc : iod_create(configd->loop, &iod_events, configd, &configd->iod);
	main_state->private.iod = configd->iod;
	rc = rc != 0 ? rc
		     : clust_create(configd->loop, &configd_clust_ops, configd, &configd->clust);
	rc = rc != 0 ? rc : server_listen(configd->server);
	rc = rc != 0 ? rc : loop_signal_add(configd->loop, SIGTERM, on_signal, configd);
	rc = rc != 0 ? rc : loop_signal_add(configd->loop, SIGINT, on_signal, configd);
	if (rc == 0) {
		disk_scan(configd->disks, on_first_scan, main_state);
	}
	return rc;
}

static int configd_serve(struct configd_main *main_state, const struct configd_options *options)
{
	struct configd *configd = &main_state->configd;
	char reason[VX_REASON_MAX] = "";
	bool debug = options->debug || conf_get_bool(configd->conf, CONF_debug);
	int rc = log_start(CONFIGD_NAME, options->foreground, debug);

	if (conf_is_missing(configd->conf, reason)) {
		log_warning("%s", reason);
		reason[0] = '\0';
	}
	for (size_t i = 0; conf_warning(configd->conf, i) != NULL; i++) {
		log_warning("%s", conf_warning(configd->conf, i));
	}
	if (rc == 0) {
		rc = configd_open(main_state, reason);
	}
	if (rc != 0) {
		log_err("cannot start: %s", reason[0] != '\0' ? reason : vx_strerror(rc));
		return vx_exit_code(rc);
	}
	loop_run(configd->loop);
	/* Whatever is in flight ends with the process: kill -9 at any time must be harmless, too.
	 */
	clust_destroy(configd->clust);
	server_destroy(configd->server);
	backups_finish(configd);
	log_notice("ended");
	return 0;
}

/* -1: it is the daemon now; else what the process ends with. */
static int configd_begin(struct configd_main *main_state, const struct configd_options *options)
{
	char reason[VX_REASON_MAX];
	pid_t pid = 0;
	int rc = conf_read(NULL, &main_state->configd.conf, reason);

	if (rc != 0) {
		fprintf(stderr, "vxconfigd: %s\n", reason);
		return 1;
	}
	rc = options->reset ? reset_check(reason) : 0;
	if (rc != 0) {
		fprintf(stderr, "vxconfigd: reset is refused: %s\n", reason);
		return vx_exit_code(rc);
	}
	if (options->kill) {
		configd_kill_running();
	}
	rc = daemon_start(CONFIGD_NAME, options->foreground, &main_state->daemon, &pid);
	if (rc == -VX_E_BUSY && options->kill && !options->foreground) {
		/* R16: the killed one was the master's: vxclustd was quicker */
		printf("vxconfigd: the old one ended; vxclustd has started a new one (pid %d)\n",
		       (int)pid);
		return 0;
	}
	if (rc == -VX_E_BUSY) {
		fprintf(stderr, "vxconfigd: already running (pid %d); -k ends it first\n",
			(int)pid);
	}
	return rc == 0 ? -1 : 1;
}

int main(int argc, char **argv)
{
	struct configd_options options = { 0 };
	int rc = configd_parse(argc, argv, &options);
	struct configd_main *main_state;

	if (rc != 0) {
		return rc > 0 ? daemon_told(CONFIGD_NAME) : 2;
	}
	if (options.check_conf != NULL) {
		return configd_check_conf(options.check_conf);
	}
	main_state = record_alloc(1, sizeof(*main_state));
	rc = configd_begin(main_state, &options);
	if (rc >= 0) {
		conf_free(main_state->configd.conf);
		free(main_state);
		return rc;
	}
	if (daemon_lock_memory() != 0) {
		fprintf(stderr, "vxconfigd: memory cannot be locked: under memory pressure I/O may stall\n");
	}
	rc = configd_serve(main_state, &options);
	log_stop();
	daemon_end(main_state->daemon);
	return rc;
}
