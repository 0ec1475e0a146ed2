// SPDX-License-Identifier: GPL-2.0-or-later
/* Messages between threads. */
#include "volio/os/mailbox.h"

#include <errno.h>
#include <stdint.h>
#include <stddef.h>
#include <sys/eventfd.h>
#include <unistd.h>

int mailbox_open(struct mailbox *box)
{
	atomic_init(&box->head, NULL);
	box->event_fd = eventfd(0, EFD_CLOEXEC | EFD_NONBLOCK);
	return box->event_fd >= 0 ? 0 : -errno;
}

void mailbox_close(struct mailbox *box)
{
	close(box->event_fd);
	box->event_fd = -1;
}

void mail_bundle_add(struct mail_bundle *bundle, struct mail *mail)
{
	mail->next = bundle->newest;
	bundle->newest = mail;
	bundle->oldest = bundle->oldest != NULL ? bundle->oldest : mail;
}

void mailbox_post_bundle(struct mailbox *box, struct mail_bundle *bundle)
{
	static const uint64_t one = 1;
	struct mail *head;

	if (bundle->newest == NULL) {
		return;
	}
	head = atomic_load_explicit(&box->head, memory_order_relaxed);
	do {
		bundle->oldest->next = head;
	} while (!atomic_compare_exchange_weak_explicit(
		&box->head, &head, bundle->newest, memory_order_release, memory_order_relaxed));
	/* The mails are the receiver's from here on. Into an empty box: it has to be woken. */
	*bundle = (struct mail_bundle){ 0 };
	if (head == NULL) {
		(void)!write(box->event_fd, &one, sizeof(one));
	}
}

void mailbox_post(struct mailbox *box, struct mail *mail)
{
	mailbox_post_bundle(box, &(struct mail_bundle){ mail, mail });
}

void mailbox_deliver(struct mailbox *box)
{
	struct mail *newest = atomic_exchange_explicit(&box->head, NULL, memory_order_acquire);
	struct mail *oldest = NULL;

	while (newest != NULL) {
		struct mail *next = newest->next;

		newest->next = oldest;
		oldest = newest;
		newest = next;
	}
	while (oldest != NULL) {
		struct mail *mail = oldest;

		oldest = mail->next;
		mail->fn(mail);
	}
}

static void mailbox_on_event(struct ring_op *op, int result)
{
	struct mailbox *box = (struct mailbox *)op;

	(void)result; /* the event says only: look */
	mailbox_listen(box, box->ring);
	mailbox_deliver(box);
}

void mailbox_listen(struct mailbox *box, struct ring *ring)
{
	box->ring = ring;
	box->listen = (struct ring_op){ .done = mailbox_on_event, .polls = true };
	ring_read(ring, &box->listen, box->event_fd, &box->event, sizeof(box->event), 0);
}
