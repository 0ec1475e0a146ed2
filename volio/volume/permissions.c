// SPDX-License-Identifier: GPL-2.0-or-later
/* The owner, group and mode of the devices of a volume (V67). */
#include "volio/volume/permissions.h"

#include <grp.h>
#include <pwd.h>
#include <stdlib.h>
#include <string.h>

#include "base/log.h"
#include "base/proto.h"
#include "base/timeouts.h"
#include "volio/volume/volume.h"

#define PERMISSIONS_BUFFER_BYTES (1 << 20) /* the entry of a group lists all its members */

struct permissions_lookup {
	struct worker_job job;
	struct iod *iod;
	struct volume *volume; /* NULL: the result is no longer needed */
	struct volconf_permissions wanted;
	struct device_permissions found;
	bool user_known, group_known;
};

/* ---- worker ---- */

/* Returns true if the text is a number, or empty for root. */
static bool permissions_number(const char *text, unsigned int *out_id)
{
	unsigned long id = strtoul(text, NULL, 10);

	if (text[strspn(text, "0123456789")] != '\0' || id >= UINT32_MAX) {
		return false;
	}
	*out_id = (unsigned int)id;
	return true;
}

static void permissions_run(struct worker_job *job)
{
	struct permissions_lookup *lookup = (struct permissions_lookup *)job;
	char *buffer = malloc(PERMISSIONS_BUFFER_BYTES);
	struct passwd user, *found_user = NULL;
	struct group group, *found_group = NULL;

	lookup->user_known = permissions_number(lookup->wanted.user, &lookup->found.uid);
	if (!lookup->user_known && buffer != NULL &&
	    getpwnam_r(lookup->wanted.user, &user, buffer, PERMISSIONS_BUFFER_BYTES, &found_user) ==
		    0 &&
	    found_user != NULL) {
		lookup->found.uid = user.pw_uid;
		lookup->user_known = true;
	}
	lookup->group_known = permissions_number(lookup->wanted.group, &lookup->found.gid);
	if (!lookup->group_known && buffer != NULL &&
	    getgrnam_r(lookup->wanted.group, &group, buffer, PERMISSIONS_BUFFER_BYTES,
		       &found_group) == 0 &&
	    found_group != NULL) {
		lookup->found.gid = group.gr_gid;
		lookup->group_known = true;
	}
	free(buffer);
}

/* ---- main thread ---- */

static void permissions_begin(struct volume *volume);

static void permissions_on_retry(void *ctx)
{
	permissions_begin(ctx);
}

static void permissions_take(struct volume *volume, const struct permissions_lookup *lookup)
{
	struct permissions *permissions = &volume->permissions;
	bool unknown = !lookup->user_known || !lookup->group_known;

	permissions->lookup = NULL;
	permissions->current = lookup->found;
	if (!lookup->group_known) { /* the members of group root must not inherit its rights */
		permissions->current.mode &= ~(mode_t)0070;
	}
	if (unknown && !permissions->unknown) {
		log_err("dg=%s vol=%s: this node does not know %s %s, so root stands in for it: "
			"create it, or choose another with vxedit set",
			volume->conf->group, volume->conf->name,
			lookup->user_known ? "group" : "user",
			lookup->user_known ? lookup->wanted.group : lookup->wanted.user);
	}
	permissions->unknown = unknown;
	if (unknown) {
		loop_timer_set(lookup->iod->loop, &permissions->retry_timer, VX_DEVICE_RETRY_MS,
			       permissions_on_retry, volume);
	}
	if (!volume_is_leaving(volume)) {
		devices_update(volume);
	}
}

static void permissions_on_done(struct worker_job *job)
{
	struct permissions_lookup *lookup = (struct permissions_lookup *)job;
	struct iod *iod = lookup->iod;

	if (lookup->volume != NULL) {
		permissions_take(lookup->volume, lookup);
	}
	free(lookup);
	iod->devices.lookups--;
	devices_poke(iod);
}

static void permissions_begin(struct volume *volume)
{
	struct permissions_lookup *lookup = record_alloc(1, sizeof(*lookup));

	lookup->iod = volume->group->iod;
	lookup->volume = volume;
	lookup->wanted = volume->permissions.wanted;
	lookup->found.mode = lookup->wanted.mode;
	lookup->job.run = permissions_run;
	lookup->job.done = permissions_on_done;
	volume->permissions.lookup = lookup;
	lookup->iod->devices.lookups++;
	worker_submit(lookup->iod->worker, "names", &lookup->job);
}

void permissions_forget(struct volume *volume)
{
	struct permissions *permissions = &volume->permissions;

	loop_timer_cancel(&permissions->retry_timer);
	if (permissions->lookup != NULL) {
		permissions->lookup->volume = NULL;
		permissions->lookup = NULL;
	}
}

void permissions_update(struct volume *volume)
{
	const struct volconf_permissions *wanted = &volume->conf->permissions;
	struct permissions *permissions = &volume->permissions;

	if (wanted->mode == permissions->wanted.mode &&
	    strcmp(wanted->user, permissions->wanted.user) == 0 &&
	    strcmp(wanted->group, permissions->wanted.group) == 0) {
		return;
	}
	permissions_forget(volume);
	permissions->wanted = *wanted;
	permissions->unknown = false;
	if (wanted->user[0] == '\0' && wanted->group[0] == '\0') {
		permissions->current = (struct device_permissions){ .mode = wanted->mode };
		return;
	}
	/* Only root may use a new device until the lookup has ended. */
	if (permissions->current.mode == 0) {
		permissions->current.mode = 0600;
	}
	permissions_begin(volume);
}
