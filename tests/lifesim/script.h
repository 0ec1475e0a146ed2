/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The text of a script, and its parsed form. README.md describes the language. */
#ifndef VX_TESTS_LIFESIM_SCRIPT_H
#define VX_TESTS_LIFESIM_SCRIPT_H

#include <regex.h>

#include "tests/lifesim/world.h"

#define SCRIPT_LINE_SIZE 1024
#define SCRIPT_ERROR_SIZE 300

/* The bits follow the order of the words. */
#define FEATURE_WORDS \
	"shared takeover sites relayout repairs moves holes-ignored coordinators local ioship " \
	"reservations fencings ahead mixed devices used wait-for-all qdevice parts undeclared " \
	"write-back"
enum script_feature {
	WITH_SHARED = 1 << 0,
	WITH_TAKEOVER = 1 << 1,
	WITH_SITES = 1 << 2,
	WITH_RELAYOUT = 1 << 3,
	WITH_REPAIRS = 1 << 4,
	WITH_MOVES = 1 << 5,
	WITH_HOLES_IGNORED = 1 << 6,
	WITH_COORDINATORS = 1 << 7,
	WITH_LOCAL = 1 << 8,
	WITH_IOSHIP = 1 << 9,
	WITH_RESERVATIONS = 1 << 10,
	WITH_FENCINGS = 1 << 11,
	WITH_AHEAD = 1 << 12,
	WITH_MIXED = 1 << 13,
	WITH_DEVICES = 1 << 14,
	WITH_USED = 1 << 15,
	WITH_WAIT_FOR_ALL = 1 << 16,
	WITH_QDEVICE = 1 << 17,
	WITH_PARTS = 1 << 18,
	WITH_UNDECLARED = 1 << 19,
	WITH_WRITE_BACK = 1 << 20,
};

#define HOST_WORDS "a b c master slave"
enum { ROLE_MASTER = 1 << HOSTS_MAX, ROLE_SLAVE = 2 << HOSTS_MAX };

#define DISK_WORDS "lun1 lun2 lun3 lun4 lun5 lun6"
#define DAEMON_WORDS "vxconfigd vxiod vxclustd"
#define SITE_WORDS "east west"

#define RESULT_WORDS "ok fails absent waits any"
enum io_result { RESULT_OK, RESULT_FAILS, RESULT_ABSENT, RESULT_WAITS, RESULT_ANY };

#define WAY_WORDS "both out in port large"
enum { WAY_BOTH, WAY_OUT, WAY_IN, WAY_PORT, WAY_LARGE, WAY_COUNT };

#define DURING_WORDS "deport away leave stop"
enum { DURING_DEPORT, DURING_AWAY, DURING_LEAVE, DURING_STOP, DURING_COUNT };

#define STATE_WORDS "up member connected"
enum { STATE_UP, STATE_MEMBER, STATE_CONNECTED };

enum { STATUS_FAILS = 256, STATUS_ANY };

struct script_head {
	uint64_t hosts, disks, features;
	uint64_t ring_stall_ms;				  /* 0 if not given */
	uint64_t first_delays, last_delays, applications; /* seeds */
	char conf[SCRIPT_LINE_SIZE];
};

/* A key that the line does not give is zero or NULL, unless a comment says otherwise. */
struct step {
	void (*play)(const struct step *step);
	const char *text;
	unsigned int line;
	uint64_t hosts, peers, disks, purpose; /* bit masks */
	uint64_t kind;			       /* FAULT_KIND_COUNT if not given */
	uint64_t for_us;		       /* FOREVER if not given */
	uint64_t after_us, within_us, throughout_us, lag_us, longest_us;
	uint64_t choices, times, first, blocks, offset, status, result, daemon, site, during, way;
	uint64_t state;
	const char *command, *volume, *snapshot, *name;
	const regex_t *on, *output, *lacks;
};

struct script {
	const char *file;
	struct script_head head;
	unsigned int line_count;
	size_t step_count;
	struct step **step;
};

#define STEP(verb, play, required, optional) void play(const struct step *step);
#include "tests/lifesim/steps.def"
#undef STEP

void script_init(struct script *script, const char *file);
/* Parses the next line. Returns false, and a reason of SCRIPT_ERROR_SIZE, if the line is wrong. */
bool script_add_line(struct script *script, const char *text, char *out_error);
/* Parses a whole text or file. Returns false after a message with the file and the line. */
bool script_parse(struct script *script, const char *file, const char *text);
bool script_read(struct script *script, const char *file);
void script_print(const struct script *script, FILE *out);
/* Returns the words that the mask selects, with commas between them. */
const char *script_words(const char *words, uint64_t mask);

#endif
