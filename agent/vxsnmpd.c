// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * vxsnmpd: an AgentX subagent that serves VXHA-MIB from the output of vxstatus and vxnotify.
 *
 * It answers each request from memory, so a daemon or a disk that hangs never delays snmpd.
 */
#include <errno.h>
#include <getopt.h>
#include <json-c/json.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "agent/snmp/agentx.h"
#include "agent/snmp/mib.h"
#include "agent/snmp/source.h"
#include "agent/snmp/trap.h"
#include "base/limits.h"
#include "base/loop.h"

#define EXIT_USAGE 2
#define SECONDS_MAX 86400
#define INTERVAL_S 5
#define STALE_MARGIN_S 20 /* twice the time that vxstatus takes when daemons hang */
#define TICK_MS 500
/*
 * snmpd answers each trap. If the subagent sent many without reading, both would block on full
 * sockets. The pace also spares the UDP buffer of the receiver.
 */
#define TRAP_BATCH 10
#define TRAP_PAUSE_MS 50

struct subagent {
	unsigned int interval_s, stale_s;
	struct mib_agent state;
	struct mib *mib;
	struct agentx agentx;
	struct source status, events;
	uint64_t status_ms; /* the arrival of the last status, or the start */
	bool stale_reported;
	bool events_interrupted;
	char node[MIB_TEXT_MAX + 1];
	struct trap_queue traps;
	uint32_t drops_reported;
	uint64_t batch_due_ms;
};

static volatile sig_atomic_t stop_requested;

static void on_stop_signal(int)
{
	stop_requested = 1;
}

/* Logs an event of the subagent itself, and makes its trap. */
static bool subagent_own_trap(const struct subagent *agent, const char *name, const char *severity,
			      const char *text, struct trap *out)
{
	struct json_object *event = json_object_new_object();
	bool made;

	fprintf(stderr, "vxsnmpd: %s\n", text);
	if (event == NULL) {
		return false;
	}
	json_object_object_add(event, "time_ms", json_object_new_int64((int64_t)clock_wall_ms()));
	json_object_object_add(event, "node", json_object_new_string(agent->node));
	json_object_object_add(event, "event", json_object_new_string(name));
	json_object_object_add(event, "severity", json_object_new_string(severity));
	json_object_object_add(event, "text", json_object_new_string(text));
	made = trap_from_event(event, out);
	json_object_put(event);
	return made;
}

static void subagent_report(struct subagent *agent, const char *name, const char *severity,
			    const char *text)
{
	struct trap trap;

	if (subagent_own_trap(agent, name, severity, text, &trap)) {
		trap_queue_push(&agent->traps, &trap);
	}
}

static void subagent_on_status(void *ctx, struct json_object *status)
{
	struct subagent *agent = ctx;
	int rc = mib_load(agent->mib, status);

	if (rc != 0) {
		fprintf(stderr, "vxsnmpd: a line of vxstatus is ignored: %s\n",
			rc == -EPROTO ? "it is no status of schema 1. Install vxha and vxha-snmp "
					"of one version."
				      : strerror(-rc));
		return;
	}
	snprintf(agent->node, sizeof(agent->node), "%s", value_string(status, "node"));
	agent->status_ms = clock_ms();
	agent->state.data_state = MIB_DATA_FRESH;
	if (agent->stale_reported) {
		agent->stale_reported = false;
		subagent_report(agent, "data.current", "info",
				"The SNMP tables are current again.");
	}
}

static void subagent_on_event(void *ctx, struct json_object *event)
{
	struct subagent *agent = ctx;
	struct trap trap;

	agent->state.events_running = true;
	if (agent->events_interrupted) {
		agent->events_interrupted = false;
		subagent_report(
			agent, "missed", "warning",
			"vxnotify was restarted, so events may be missing. Read the tables again.");
	}
	if (event == NULL) {
		subagent_report(agent, "missed", "warning",
				"A line of vxnotify was no JSON object. Read the tables again.");
	} else if (trap_from_event(event, &trap)) {
		trap_queue_push(&agent->traps, &trap);
	}
}

static void subagent_check_sources(struct subagent *agent, uint64_t now_ms)
{
	uint64_t stale_ms = agent->stale_s * UINT64_C(1000);
	bool stale = now_ms - agent->status_ms > stale_ms;

	agent->state.data_age_s = (uint32_t)((now_ms - agent->status_ms) / 1000);
	if (stale && !agent->stale_reported) {
		agent->stale_reported = true;
		if (agent->state.data_state == MIB_DATA_FRESH) {
			agent->state.data_state = MIB_DATA_STALE;
		}
		subagent_report(agent, "data.stale", "warning",
				"vxstatus delivers no status, so the SNMP tables are stale. Run "
				"vxstatus on this node.");
	}
	/* A new child gets the time that vxstatus may need, however soon the data is stale. */
	if (stale && agent->status.fd >= 0 &&
	    now_ms - agent->status.started_ms > stale_ms + STALE_MARGIN_S * UINT64_C(1000)) {
		source_kill(&agent->status);
	}
	if (agent->events.fd < 0 && agent->events.pid > 0) {
		agent->state.events_running = false;
		agent->events_interrupted = true;
	}
	source_tick(&agent->status, now_ms);
	source_tick(&agent->events, now_ms);
}

static void subagent_send(struct subagent *agent, const struct trap *trap)
{
	if (agentx_send(trap)) {
		agent->state.traps_sent++;
	} else {
		agent->traps.dropped++;
	}
}

static void subagent_send_traps(struct subagent *agent, uint64_t now_ms)
{
	struct trap trap;

	agent->state.traps_dropped = agent->traps.dropped;
	if (!agent->agentx.connected || agent->traps.count == 0 || now_ms < agent->batch_due_ms) {
		return;
	}
	agent->batch_due_ms = now_ms + TRAP_PAUSE_MS;
	if (agent->drops_reported != agent->traps.dropped) {
		char text[MIB_TEXT_MAX];

		snprintf(text, sizeof(text),
			 "%u traps were dropped from a full queue. Read the tables again.",
			 agent->traps.dropped - agent->drops_reported);
		agent->drops_reported = agent->traps.dropped;
		if (subagent_own_trap(agent, "missed", "warning", text, &trap)) {
			subagent_send(agent, &trap);
		}
	}
	for (int i = 0; i < TRAP_BATCH && trap_queue_pop(&agent->traps, &trap); i++) {
		subagent_send(agent, &trap);
	}
}

static void subagent_turn(struct subagent *agent)
{
	struct source *sources[] = { &agent->status, &agent->events };
	int fds[] = { agent->status.fd, agent->events.fd };
	bool readable[VX_COUNT_OF(fds)];
	bool sending = agent->agentx.connected && agent->traps.count > 0;

	agentx_wait(fds, VX_COUNT_OF(fds), sending ? TRAP_PAUSE_MS : TICK_MS, readable);
	for (size_t i = 0; i < VX_COUNT_OF(fds); i++) {
		if (readable[i]) {
			source_read(sources[i]);
		}
	}
	subagent_check_sources(agent, clock_ms());
	subagent_send_traps(agent, clock_ms());
}

static int subagent_serve(struct subagent *agent)
{
	const struct sigaction stop = { .sa_handler = on_stop_signal };

	sigaction(SIGTERM, &stop, NULL);
	sigaction(SIGINT, &stop, NULL);
	signal(SIGPIPE, SIG_IGN);
	agent->agentx.mib = agent->mib;
	if (agentx_start(&agent->agentx) != 0) {
		fputs("vxsnmpd: the agent library of net-snmp cannot be initialized\n", stderr);
		return EXIT_FAILURE;
	}
	agent->status_ms = clock_ms();
	subagent_check_sources(agent, agent->status_ms);
	while (!stop_requested) {
		subagent_turn(agent);
	}
	agentx_stop(&agent->agentx);
	return EXIT_SUCCESS;
}

static int subagent_run(struct subagent *agent)
{
	char interval[16];
	const char *const status[] = {
		"vxstatus", "--json", "--watch", "--interval", interval, NULL
	};
	/* The line "state" shows that vxnotify works before any event does. */
	const char *const events[] = { "vxnotify", "--json", "--state", NULL };
	int status_rc = source_init(&agent->status, status, subagent_on_status, agent);
	int events_rc = source_init(&agent->events, events, subagent_on_event, agent);
	int exit_code = EXIT_FAILURE;

	snprintf(interval, sizeof(interval), "%u", agent->interval_s);
	agent->mib = mib_create(&agent->state);
	if (status_rc != 0 || events_rc != 0 || agent->mib == NULL) {
		fputs("vxsnmpd: out of memory\n", stderr);
	} else {
		exit_code = subagent_serve(agent);
	}
	source_release(&agent->status);
	source_release(&agent->events);
	trap_queue_clear(&agent->traps);
	mib_destroy(agent->mib);
	return exit_code;
}

static void print_help(void)
{
	printf("usage: vxsnmpd [-x SOCKET] [-i SECONDS] [-s SECONDS]\n"
	       "\n"
	       "Serves the state of vxha to snmpd as a read-only AgentX subagent (VXHA-MIB), and "
	       "sends\n"
	       "its events as traps. It stays in the foreground and logs to the standard error.\n"
	       "\n"
	       "  -x, --socket SOCKET        the AgentX socket of snmpd (%s)\n"
	       "  -i, --interval SECONDS     the time between two readings of the status (%d)\n"
	       "  -s, --stale-after SECONDS  the age at which the data is stale (the interval plus "
	       "%d)\n"
	       "  -h, --help                 print this text\n"
	       "      --version              print the version\n",
	       AGENTX_DEFAULT_SOCKET, INTERVAL_S, STALE_MARGIN_S);
}

[[noreturn]] static void exit_usage(void)
{
	fputs("Try 'vxsnmpd --help'.\n", stderr);
	exit(EXIT_USAGE);
}

static unsigned int parse_seconds(const char *option, const char *text)
{
	char *end;
	long seconds = strtol(text, &end, 10);

	if (*end != '\0' || seconds < 1 || seconds > SECONDS_MAX) {
		fprintf(stderr, "vxsnmpd: %s needs whole seconds from 1 to %d, not \"%s\"\n",
			option, SECONDS_MAX, text);
		exit_usage();
	}
	return (unsigned int)seconds;
}

static void parse_options(struct subagent *agent, int argc, char **argv)
{
	static const struct option options[] = {
		{ "socket", required_argument, NULL, 'x' },
		{ "interval", required_argument, NULL, 'i' },
		{ "stale-after", required_argument, NULL, 's' },
		{ "help", no_argument, NULL, 'h' },
		{ "version", no_argument, NULL, 'V' },
		{ NULL, 0, NULL, 0 },
	};
	int option;

	while ((option = getopt_long(argc, argv, "x:i:s:h", options, NULL)) != -1) {
		switch (option) {
		case 'x':
			agent->agentx.socket = optarg;
			break;
		case 'i':
			agent->interval_s = parse_seconds("--interval", optarg);
			break;
		case 's':
			agent->stale_s = parse_seconds("--stale-after", optarg);
			break;
		case 'h':
			print_help();
			exit(EXIT_SUCCESS);
		case 'V':
			puts("vxsnmpd (vxha) " VXHA_VERSION);
			exit(EXIT_SUCCESS);
		default:
			exit_usage();
		}
	}
	if (optind < argc) {
		fprintf(stderr, "vxsnmpd: unexpected argument \"%s\"\n", argv[optind]);
		exit_usage();
	}
	if (agent->stale_s == 0) {
		agent->stale_s = agent->interval_s + STALE_MARGIN_S;
	} else if (agent->stale_s <= agent->interval_s) {
		fprintf(stderr, "vxsnmpd: --stale-after must be longer than the interval of %u s\n",
			agent->interval_s);
		exit_usage();
	}
}

int main(int argc, char **argv)
{
	struct subagent agent = {
		.interval_s = INTERVAL_S,
		.state.data_state = MIB_DATA_NONE,
		.agentx.socket = AGENTX_DEFAULT_SOCKET,
	};

	parse_options(&agent, argc, argv);
	return subagent_run(&agent);
}
