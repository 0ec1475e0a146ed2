/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Messages between threads without a lock: many senders, one receiver, woken by an eventfd.
 *
 * A mail is a part of the object it is about and is in at most one mailbox at a time: so nothing is
 * allocated and the number of mails is bounded by the number of objects. Mails of one sender keep
 * their order. What the sender wrote before mailbox_post() is seen by the receiver.
 */
#ifndef VX_VOLIO_MAILBOX_H
#define VX_VOLIO_MAILBOX_H

#include <stdatomic.h>
#include <stddef.h>

#include "volio/os/ring.h"

struct mail {
	struct mail *next;
	void (*fn)(struct mail *mail); /* called in the receiver's thread */
};

struct mailbox {
	struct ring_op listen; /* these three: of mailbox_listen() */
	struct ring *ring;
	uint64_t event;
	_Atomic(struct mail *) head; /* newest first */
	int event_fd;
};

/* Mails that one sender posts together. All zeroes: none. */
struct mail_bundle {
	struct mail *newest, *oldest;
};

/* 0 or -errno. */
int mailbox_open(struct mailbox *box);
void mailbox_close(struct mailbox *box);
/* Any thread. */
void mailbox_post(struct mailbox *box, struct mail *mail);
void mail_bundle_add(struct mail_bundle *bundle, struct mail *mail);
/* Empties it. */
void mailbox_post_bundle(struct mailbox *box, struct mail_bundle *bundle);
/* The receiver: calls fn of every mail, oldest first. The event is not read here. */
void mailbox_deliver(struct mailbox *box);
/* The receiver: from now on its ring does that. */
void mailbox_listen(struct mailbox *box, struct ring *ring);

#endif
