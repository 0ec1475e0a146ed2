// SPDX-License-Identifier: GPL-2.0-or-later
/* Checks and opens the chain of a backup. */
#include "vxconfigd/cmd/backup/backup_chain.h"

#include <stdlib.h>
#include <string.h>

#include <json-c/json_object.h>

#include "base/proto.h"
#include "vxconfigd/cmd/cli/complain.h"

static int damaged(struct backup_run *run, int64_t number, const char *path, const char *reason)
{
	run->has_failed = true;
	return complain(run->io->err, BACKUP_TOOL, SAY_IMAGE_DAMAGED, (long long)number, path,
			reason);
}

static int image_prove(struct backup_run *run, int64_t number, const char *name)
{
	const struct repository *repository = &run->repository;
	const struct json_object *backup = repository_backup(repository, number);
	const struct json_object *volume = backup_volume(backup, name);

	if (volume == NULL) {
		return damaged(run, number,
			       repository_path(repository, REPOSITORY_MANIFEST, number).text,
			       fact_text(backup, "fault")[0] != '\0' ? fact_text(backup, "fault")
			       : backup != NULL ? "it lacks a volume that a later backup builds on"
						: "it is missing");
	}

	const struct image_sum sum = { (uint64_t)fact_number(volume, "image_bytes"),
				       (uint32_t)fact_number(volume, "crc32c") };
	struct image_work work = backup_work(run, NULL, repository_image(repository, backup, name));
	const char *fault = !image_check(&work, sum)
				    ? work.reason
				    : repository_link_fault(repository, backup, volume);

	if (fault != NULL && !run->is_dry) {
		repository_mark(repository, number, true);
	}
	return fault != NULL ? damaged(run, number, work.path, fault) : 0;
}

/* All images that one call checks get its result, which holds for the chain of each. */
static int volume_prove(struct backup_run *run, int64_t number, const char *name)
{
	const struct repository *repository = &run->repository;
	char key[2 * VX_WORD_MAX];
	int64_t *chain = NULL;
	size_t count = 0;
	int exit_code = 0;

	run->proven = run->proven ?: facts_new();
	for (; number != 0; number = fact_number(repository_backup(repository, number), "parent")) {
		snprintf(key, sizeof(key), "%" PRId64 "/%s", number, name);
		if (fact_get(run->proven, key) != NULL) {
			exit_code = (int)fact_number(run->proven, key);
			break;
		}
		PROTO_ADD(chain, count, number);
	}
	while (count-- > 0) {
		exit_code = image_prove(run, chain[count], name) ?: exit_code;
		snprintf(key, sizeof(key), "%" PRId64 "/%s", chain[count], name);
		fact_set_number(run->proven, key, exit_code);
	}
	free(chain);
	return exit_code;
}

int backup_chain_check(struct backup_run *run, const struct json_object *backup, const char *name)
{
	const int64_t number = fact_number(backup, "number");
	int exit_code = 0;

	if (name != NULL || fact_count(backup, "volumes") == 0) {
		return volume_prove(run, number, name ?: "");
	}
	FACT_FOR_EACH (volume, backup, "volumes") {
		exit_code = volume_prove(run, number, fact_text(volume, "name")) ?: exit_code;
	}
	return exit_code;
}

bool backup_chain_open(const struct backup_run *run, const struct json_object *backup,
		       const char *name, const char *top, struct image_work *work)
{
	const struct repository *repository = &run->repository;
	char **file = NULL;
	size_t count = 0;

	if (top != NULL) {
		PROTO_ADD(file, count, proto_string(top));
	}
	for (; backup != NULL;
	     backup = repository_backup(repository, fact_number(backup, "parent"))) {
		const struct repository_path path = repository_image(repository, backup, name);

		PROTO_ADD(file, count, proto_string(path.text + strlen(repository->path) + 1));
	}

	const bool is_open = image_chain_open(work, repository->path, file, count);

	while (count-- > 0) {
		free(file[count]);
	}
	free((void *)file);
	return is_open;
}
