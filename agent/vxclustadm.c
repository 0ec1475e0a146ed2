// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * vxclustadm: starts and stops the cluster on this node and shows its state. Options and verbs;
 * what they do is in the adm_*.c files.
 */
#include <ctype.h>
#include <errno.h>
#include <getopt.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "agent/adm/adm.h"
#include "agent/adm/adm_coverage.h"
#include "agent/adm/adm_daemons.h"
#include "agent/adm/adm_fenced.h"
#include "agent/adm/adm_leave.h"
#include "agent/adm/adm_member.h"
#include "agent/adm/adm_parameters.h"
#include "agent/adm/adm_query.h"
#include "agent/adm/adm_refresh.h"
#include "agent/adm/adm_report.h"
#include "agent/adm/adm_resource.h"
#include "agent/adm/adm_settings.h"
#include "agent/adm/adm_volumes.h"
#include "base/limits.h"

#define ADM_SECONDS_MAX 86400
#define ADM_LETTERS "hvnj:" /* options of one letter, for getopt */

struct adm_verb {
	const char *name;
	adm_verb_fn *run;
	const char
		*words; /* after the name, for the help; it takes the options that are named here */
	const char *meaning;
	int min, max; /* words after the name */
};

static const struct adm_verb adm_verb_table[] = {
	{ "startnode", adm_startnode, "[-n] [-j SECONDS] [--yield]",
	  "join the cluster and wait until this node is a member", 0, 0 },
	{ "stopnode", adm_stopnode, "[-n] [--cancel] [--force] [--yield] [--timeout SECONDS]",
	  "leave the cluster when no shared volume is open any more", 0, 0 },
	{ "maystop", adm_maystop, "[--timeout SECONDS]",
	  "could this node leave now? Exit status 1: its disks are needed, or hang", 0, 0 },
	{ "abortnode", adm_abortnode, "[-n] [--timeout SECONDS] [REASON]",
	  "leave at once: I/O of this node fails (emergency)", 0, 1 },
	{ "nodestate", adm_nodestate, "[-v] [--json]", "show the state of this node", 0, 0 },
	{ "nidmap", adm_nidmap, "[--json]", "list the nodes with their ids and roles", 0, 0 },
	{ "reinit", adm_reinit, "", "read Corosync's node list again, while the node is a member", 0,
	  0 },
	{ "setmaster", adm_setmaster, "[-n] [--timeout SECONDS] NODE",
	  "make another member the master; I/O is suspended for one reconfiguration", 1, 1 },
	{ "setpreference", adm_setpreference, "[-n] N",
	  "set this node's preference: among equally senior members, the highest becomes master", 1, 1 },
	{ "getpreference", adm_getpreference, "[--json]", "print this node's preference", 0, 0 },
	{ "fenced", adm_fenced, "[--json] NODE...",
	  "show when Pacemaker last fenced the nodes", 0, VX_NODES_MAX },
	{ "refresh", adm_refresh, "",
	  "store Pacemaker's fencings, and which disk groups have a resource; vxha does this by itself", 0, 0 },
	{ "coverage", adm_coverage, "[--json] [--fenced NODE] [--private GROUP | DEVICE...]",
	  "do fence_scsi and fence_mpath protect the shared disks? Exit status 2: no", 0, VX_DISKS_MAX },
	{ "volumes", adm_volumes, "[--json] [--shared] [GROUP...]",
	  "list the volumes on this node and the processes that have them open", 0, VX_GROUPS_MAX },
	{ "daemons", adm_daemons, "[--json | --stop [DAEMON]] [--timeout SECONDS]",
	  "show whether the daemons of this node run and answer, or stop them", 0, 1 },
	{ "resourcestate", adm_resourcestate, "[--opens] [--disks] [--read[=VOLUMES] [--except VOLUMES]] [--dgid ID] [--timeout SECONDS] [GROUP [VOLUME]]",
	  "print what the resource agents decide by, as key=value lines", 0, 2 },
	{ "judge", adm_judge, "monitor|start|started|stopped",
	  "make a decision of the agent vxdg from such lines on standard input", 1, 1 },
	{ "parameters", adm_parameters, "AGENT",
	  "check and print the parameters of a resource agent, which are in the environment", 1, 1 },
	{ "reportfailure", adm_reportfailure, "NODE",
	  "make Pacemaker monitor vxclust at once on this node, whose name is NODE", 1, 1 },
	{ "reportrunning", adm_reportrunning, "RESOURCE",
	  "make Pacemaker record a start of a resource that it has found running, for the agents", 1, 1 },
	{ "settings", adm_settings, "[--json] [--timeout SECONDS] corosync|pacemaker|management|sbd",
	  "print the settings that vxdctl check evaluates, as JSON", 1, 1 },
};

enum adm_option {
	OPTION_JSON = 256,
	OPTION_CANCEL,
	OPTION_TIMEOUT,
	OPTION_SERVE,
	OPTION_STOP,
	OPTION_SHARED,
	OPTION_FENCED,
	OPTION_PRIVATE,
	OPTION_OPENS,
	OPTION_DISKS,
	OPTION_DGID,
	OPTION_READ,
	OPTION_EXCEPT,
	OPTION_YIELD,
	OPTION_FORCE,
	OPTION_VERSION,
	OPTION_WORDS,
};

/* What the table of verbs calls the options that not every verb takes. */
static const struct {
	int option;
	const char *name;
} adm_shown_table[] = {
	{ 'v', "-v" },
	{ 'n', "-n" },
	{ 'j', "-j" },
	{ OPTION_JSON, "--json" },
	{ OPTION_CANCEL, "--cancel" },
	{ OPTION_TIMEOUT, "--timeout" },
	{ OPTION_STOP, "--stop" },
	{ OPTION_SHARED, "--shared" },
	{ OPTION_FENCED, "--fenced" },
	{ OPTION_PRIVATE, "--private" },
	{ OPTION_OPENS, "--opens" },
	{ OPTION_DISKS, "--disks" },
	{ OPTION_DGID, "--dgid" },
	{ OPTION_READ, "--read" },
	{ OPTION_EXCEPT, "--except" },
	{ OPTION_YIELD, "--yield" },
	{ OPTION_FORCE, "--force" },
};

static const struct option adm_option_table[] = {
	{ "help", no_argument, NULL, 'h' },
	{ "version", no_argument, NULL, OPTION_VERSION },
	{ "verbose", no_argument, NULL, 'v' },
	{ "dry-run", no_argument, NULL, 'n' },
	{ "join-timeout", required_argument, NULL, 'j' },
	{ "json", no_argument, NULL, OPTION_JSON },
	{ "cancel", no_argument, NULL, OPTION_CANCEL },
	{ "timeout", required_argument, NULL, OPTION_TIMEOUT },
	{ "stop", no_argument, NULL, OPTION_STOP },
	{ "shared", no_argument, NULL, OPTION_SHARED },
	{ "fenced", required_argument, NULL, OPTION_FENCED },
	{ "private", required_argument, NULL, OPTION_PRIVATE },
	{ "opens", no_argument, NULL, OPTION_OPENS },
	{ "disks", no_argument, NULL, OPTION_DISKS },
	{ "dgid", required_argument, NULL, OPTION_DGID },
	{ "read", optional_argument, NULL, OPTION_READ },
	{ "except", required_argument, NULL, OPTION_EXCEPT },
	{ "yield", no_argument, NULL, OPTION_YIELD },
	{ "force", no_argument, NULL, OPTION_FORCE },
	{ "serve", no_argument, NULL, OPTION_SERVE },	   /* for vxclustd only, not in the help */
	{ "list-words", no_argument, NULL, OPTION_WORDS }, /* for the completion, as well */
	{ NULL, 0, NULL, 0 },
};

static void adm_help(void)
{
	printf("vxclustadm - start and stop the cluster on this node, show its state\n\n"
	       "usage: vxclustadm [OPTION...] VERB\n\n");
	for (size_t i = 0; i < VX_COUNT_OF(adm_verb_table); i++) {
		const struct adm_verb *verb = &adm_verb_table[i];

		printf("  %s%s%s\n      %s\n", verb->name, verb->words[0] != '\0' ? " " : "",
		       verb->words, verb->meaning);
	}
	printf("\n"
	       "  -v, --verbose              nodestate: ids, masks, last reconfigurations and their freeze\n"
	       "  -n, --dry-run              say what would change, change nothing\n"
	       "      --json                 print JSON, for programs\n"
	       "  -j, --join-timeout SECONDS startnode: the node gives up after that (180)\n"
	       "      --yield                startnode: return early while the join waits for other nodes to start;\n"
	       "                             stopnode: fail instead of waiting, if that holds up Pacemaker\n"
	       "      --timeout SECONDS      stopnode, abortnode, setmaster: stop waiting (the action continues);\n"
	       "                             maystop: wait so long for a yes;\n"
	       "                             daemons: time for each daemon to answer (3 to 10);\n"
	       "                             with --stop: time to exit before a daemon is killed (30);\n"
	       "                             resourcestate, settings: time for all answers (15, 20)\n"
	       "      --force                stopnode: leave although other nodes need this one's exported disks\n"
	       "      --cancel               stopnode: cancel a pending leave; Ctrl-C does the same\n"
	       "      --stop                 daemons: stop them, for the resource agent\n"
	       "      --shared               volumes: leave out those of private disk groups\n"
	       "      --fenced NODE          coverage: the disks must have no key of that node\n"
	       "      --private GROUP        coverage: check the disks of this private disk group\n"
	       "      --opens                resourcestate: also list the open volumes\n"
	       "      --disks                resourcestate: also scan the disks, for lost volumes and locks\n"
	       "      --read[=VOLUMES]       resourcestate: read volumes, and give the monitor's verdict\n"
	       "      --except VOLUMES       ... but not these\n"
	       "      --dgid ID              resourcestate: the id that the disk group must have\n"
	       "      --version, --help\n\n"
	       "Pacemaker normally starts and stops a node (resource agent ocf:vxha:vxclust); to take a node\n"
	       "out for maintenance use 'pcs node standby NODE' and not stopnode, or Pacemaker brings it back.\n\n"
	       "Try:\n"
	       "  vxclustadm nodestate       is this node a member, and if not, why?\n"
	       "  vxclustadm nidmap          which nodes are members, and which is master?\n"
	       "  vxclustadm -v nodestate    how long was I/O suspended the last time?\n"
	       "  vxclustadm daemons         does a daemon hang?\n\n"
	       "Exit status: 0 done, 1 failed or wrong usage (the reason is on standard error).\n");
}

/* For the shell's completion, as the other utilities print it. */
static void adm_list_words(void)
{
	for (size_t i = 0; i < VX_COUNT_OF(adm_verb_table); i++) {
		printf("verb %s\n", adm_verb_table[i].name);
	}
	for (const struct option *option = adm_option_table; option->name != NULL; option++) {
		if (option->val != OPTION_SERVE && option->val != OPTION_WORDS) {
			printf("option --%s\n", option->name);
		}
	}
}

static int adm_seconds(const char *text, unsigned int *out_seconds)
{
	char *end;
	unsigned long value;

	errno = 0;
	value = strtoul(text, &end, 10);
	if (errno != 0 || end == text || *end != '\0' || text[0] == '-' || value == 0 ||
	    value > ADM_SECONDS_MAX) {
		return adm_error(ADM_USAGE, "seconds: a number from 1 to 86400, please");
	}
	*out_seconds = (unsigned int)value;
	return 0;
}

/* A mistake that getopt_long() found: optopt is the option, 0 for a long one that is unknown. */
static int adm_option_wrong(int option, char **argv)
{
	bool known = optopt >= OPTION_JSON || (optopt != 0 && strchr(ADM_LETTERS, optopt) != NULL);
	const char letter[] = { '-', (char)optopt, '\0' };
	char text[VX_REASON_MAX];

	snprintf(text, sizeof(text), "%.40s: %s",
		 optopt == 0 || optopt >= OPTION_JSON ? argv[optind - 1] : letter,
		 option == ':' ? (optopt == OPTION_FENCED ? "needs a node" : optopt == OPTION_DGID ? "needs an id" :
				  optopt == OPTION_PRIVATE ? "needs a disk group" : optopt == OPTION_EXCEPT ? "needs volumes" : "needs a number")
		 : known       ? "takes nothing"
		 : isdigit(optopt) ? "unknown option (a negative number comes after --)"
			       : "unknown option");
	return adm_error(ADM_USAGE, text);
}

/* 0 go on, 1 mistake, -1 all is done. Bit i of *out_given: the option of row i was there. */
static int adm_parse(int argc, char **argv, struct adm_options *options, unsigned int *out_given)
{
	int option, rc = 0;

	opterr = 0;
	while (rc == 0 &&
	       (option = getopt_long(argc, argv, ":" ADM_LETTERS, adm_option_table, NULL)) != -1) {
		for (size_t i = 0; i < VX_COUNT_OF(adm_shown_table); i++) {
			*out_given |= (unsigned int)(adm_shown_table[i].option == option) << i;
		}
		switch (option) {
		case 'h':
			adm_help();
			return -1;
		case OPTION_VERSION:
			printf("vxclustadm (vxha) %s\n", VXHA_VERSION);
			return -1;
		case OPTION_WORDS:
			adm_list_words();
			return -1;
		case 'v':
			options->verbose = true;
			break;
		case 'n':
			options->dry_run = true;
			break;
		case 'j':
			rc = adm_seconds(optarg, &options->join_timeout_s);
			break;
		case OPTION_TIMEOUT:
			rc = adm_seconds(optarg, &options->timeout_s);
			break;
		case OPTION_JSON:
			options->json = true;
			break;
		case OPTION_CANCEL:
			options->cancel = true;
			break;
		case OPTION_SERVE:
			options->serve = true;
			break;
		case OPTION_SHARED:
			options->shared = true;
			break;
		case OPTION_FENCED:
			options->fenced = optarg;
			break;
		case OPTION_PRIVATE:
			options->private_group = optarg;
			break;
		case OPTION_OPENS:
			options->opens = true;
			break;
		case OPTION_DISKS:
			options->disks = true;
			break;
		case OPTION_DGID:
			options->dgid = optarg;
			break;
		case OPTION_READ:
			options->read = optarg ?: "";
			break;
		case OPTION_EXCEPT:
			options->except = optarg;
			break;
		case OPTION_FORCE:
			options->force = true;
			break;
		case OPTION_YIELD:
			options->yields = true;
			break;
		case OPTION_STOP:
			options->stop = true;
			break;
		default:
			return adm_option_wrong(option, argv);
		}
	}
	return rc;
}

static const struct adm_verb *adm_verb_find(const char *name)
{
	for (size_t i = 0; i < VX_COUNT_OF(adm_verb_table); i++) {
		if (strcmp(adm_verb_table[i].name, name) == 0) {
			return &adm_verb_table[i];
		}
	}
	return NULL;
}

/* Does the verb take what was given? 0 or 1. */
static int adm_check(const struct adm_verb *verb, unsigned int given, int count, char **word)
{
	char text[VX_REASON_MAX];

	for (size_t i = 0; i < VX_COUNT_OF(adm_shown_table); i++) {
		if ((given >> i & 1) != 0 && strstr(verb->words, adm_shown_table[i].name) == NULL) {
			snprintf(text, sizeof(text), "%s takes no %s", verb->name,
				 adm_shown_table[i].name);
			return adm_error(ADM_USAGE, text);
		}
	}
	if (count < verb->min || count > verb->max) {
		snprintf(text, sizeof(text), "%s: %s", verb->name,
			 count > verb->max ? "too many words" : "a word is missing");
		return adm_error(ADM_USAGE, text);
	}
	for (int i = 0; i < count; i++) {
		if (word[i][0] == '\0' || strlen(word[i]) > VX_WORD_MAX) {
			snprintf(text, sizeof(text), "%s: %s", verb->name,
				 word[i][0] == '\0' ? "an operand is empty"
						    : "a word is too long");
			return adm_error(ADM_USAGE, text);
		}
	}
	return 0;
}

static int adm_run(int argc, char **argv)
{
	struct adm_options options = { 0 };
	unsigned int given = 0;
	int rc = adm_parse(argc, argv, &options, &given);

	if (rc != 0) {
		return rc > 0 ? rc : 0;
	}
	if (optind == argc) {
		return adm_error(ADM_USAGE, "no verb");
	}

	const struct adm_verb *verb = adm_verb_find(argv[optind]);
	int count = argc - optind - 1;

	if (verb == NULL) {
		char text[VX_REASON_MAX];

		snprintf(text, sizeof(text), "unknown verb %.40s", argv[optind]);
		return adm_error(ADM_USAGE, text);
	}
	char **word = argv + optind + 1;

	rc = adm_check(verb, given, count, word);
	return rc != 0 ? rc : verb->run(&options, count, word);
}

int main(int argc, char **argv)
{
	int rc;

	close_range(3, ~0U, 0); /* stopnode would wait for a volume that its caller left open to it */
	rc = adm_run(argc, argv);
	/* what was cut short by a full disk or a closed pipe must not look complete */
	if ((fflush(stdout) != 0 || ferror(stdout)) && rc == 0) {
		rc = adm_error(ADM_OUTPUT, strerror(errno));
	}
	return rc;
}
