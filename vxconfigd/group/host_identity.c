// SPDX-License-Identifier: GPL-2.0-or-later
/* The identity of this host. */
#include "vxconfigd/group/host_identity.h"

#include <inttypes.h>
#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "base/errors.h"
#include "base/file_sum.h"
#include "base/id.h"
#include "base/log.h"
#include "base/mutant.h"
#include "base/paths.h"
#include "base/proto.h"
#include "base/state_file.h"

#define NUMBER_TEXT_SIZE 24

struct id_store {
	struct worker_job job;
	char path[PATH_MAX], text[FILE_SUM_VALUE_FILE_SIZE];
	int error;
};

/* Returns 0 if there is none. */
static uint64_t id_read(bool *out_has_checksum)
{
	char path[PATH_MAX], text[FILE_SUM_VALUE_SIZE];

	snprintf(path, sizeof(path), "%s/" PATH_HOST_ID, path_state_dir());

	const int result = file_sum_load_value(path, text);

	if (result == -VX_E_CORRUPT) {
		log_warning("%s is damaged, so this host gets a new identity, and knows its "
			    "private disk groups only by its name",
			    path);
	}
	*out_has_checksum = result == FILE_SUM_GOOD;
	return result >= 0 ? strtoull(text, NULL, 16) : 0;
}

/* A symbolic link holds it, because a full run directory still has room for one. */
static uint64_t holder_load(void)
{
	char path[PATH_MAX], text[NUMBER_TEXT_SIZE] = "";

	snprintf(path, sizeof(path), "%s/" PATH_LEASE_HOLDER, path_run_dir());

	uint64_t holder = readlink(path, text, sizeof(text) - 1) > 0 ? strtoull(text, NULL, 16) : 0;

	if (holder != 0) {
		return holder;
	}
	holder = id_make_u64();
	snprintf(text, sizeof(text), "%016" PRIx64, holder);
	if (symlink(text, path) != 0) {
		log_warning(
			"cannot create %s: %m; a restart of vxconfigd would end the private disk "
			"groups of this host",
			path);
	}
	return holder;
}

void host_identity_load(struct host_identity *out_identity)
{
	bool has_checksum = false;
	uint64_t id = id_read(&has_checksum);

	*out_identity =
		(struct host_identity){ .id = id != 0 ? id : id_make_u64(),
					.holder = LIFE_MUTANT(D41_HOLDER) ? 1 : holder_load(),
					.is_stored = id != 0 && has_checksum };
}

static void store_run(struct worker_job *job)
{
	struct id_store *store = (struct id_store *)job;

	store->error = state_file_write(store->path, store->text, strlen(store->text), 0);
}

static void store_done(struct worker_job *job)
{
	struct id_store *store = (struct id_store *)job;

	if (job->error != 0 || store->error != 0) {
		log_warning("cannot write %s: %s; under a new name this host would not know its "
			    "private disk groups",
			    store->path, vx_strerror(job->error ?: store->error));
	}
	free(store);
}

void host_identity_store(struct host_identity *identity, struct worker *worker)
{
	if (identity->is_stored) {
		return;
	}

	struct id_store *store = record_alloc(1, sizeof(*store));
	char number[NUMBER_TEXT_SIZE];

	identity->is_stored = true;
	store->job = (struct worker_job){ .run = store_run, .done = store_done };
	snprintf(store->path, sizeof(store->path), "%s/" PATH_HOST_ID, path_state_dir());
	snprintf(number, sizeof(number), "%016" PRIx64, identity->id);
	file_sum_format_value(number, store->text);
	worker_submit(worker, store->path, &store->job);
}
