/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * What vxclustd and its fencing helper say to each other: one line of text a packet, on a
 * SOCK_SEQPACKET pair.
 *
 *   question   look SERIAL APART
 *   words      looked SERIAL ERROR [NODE...]     a fencing of these is under way
 *              fenced NODE
 *              lost
 *              connected
 *              reservations 0|1                  can a fencing succeed by SCSI-3 reservations alone?
 *              uncovered NODE ERROR REASON       a fencing that proves nothing (R26); ERROR 0: for certain
 *              disabled 0|1                      is stonith-enabled false?
 *
 * After an upgrade of the package, an older vxclustd may start a newer helper, and takes words that it does not know
 * for a fault. So it passes its FENCE_TEXT_VERSION as an operand. Every supported release knows all of these words.
 */
#ifndef VX_AGENT_FENCE_TEXT_H
#define VX_AGENT_FENCE_TEXT_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "base/limits.h"

#define FENCE_TEXT_VERSION "3"

enum fence_what { FENCE_LOOKED, FENCE_FENCED, FENCE_LOST, FENCE_CONNECTED, FENCE_RESERVATIONS, FENCE_UNCOVERED, FENCE_DISABLED };

struct fence_word {
	enum fence_what what;
	uint64_t serial;
	int error;
	const char *node[2 * VX_NODES_MAX]; /* in the text that was read, or the caller's */
	size_t count;
	bool is_set; /* the operand of "reservations" and of "disabled" */
	const char *reason; /* as node */
};

/* Length of the text; out holds VX_FENCE_TEXT_MAX. */
size_t fence_text_look(char *out, uint64_t serial, bool apart);
/* What does not fit makes a look fail with -ENOBUFS; of a name that does not fit 0 comes back. */
size_t fence_text_word(char *out, const struct fence_word *word);

/* 0 or -VX_E_PROTO. text ends with '\0'; the words are cut in it. */
int fence_text_read_look(char *text, uint64_t *out_serial, bool *out_apart);
int fence_text_read_word(char *text, struct fence_word *out_word);

#endif
