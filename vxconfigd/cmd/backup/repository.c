// SPDX-License-Identifier: GPL-2.0-or-later
/* The directory that vxbackup fills. */
#include "vxconfigd/cmd/backup/repository.h"

#include <dirent.h>
#include <errno.h>
#include <fcntl.h>
#include <stdarg.h>
#include <stdlib.h>
#include <string.h>
#include <sys/file.h>
#include <sys/stat.h>
#include <unistd.h>

#include <json-c/json_object.h>
#include <json-c/json_tokener.h>

#include "base/file_sum.h"
#include "vxconfigd/cmd/backup/image.h"
#include "vxconfigd/cmd/cli/complain.h"
#include "vxconfigd/describe/backup_file.h"
#include "vxconfigd/metadata/record/record.h"

#define TOOL "vxbackup"
#define JOB_FILE "vxbackup.json"
#define FILE_BYTES_MAX (64U << 20)
#define SUM_KEY "checksum"
#define NUMBER_DIGITS 6
#define NAME_ROOM 128 /* for the names below the directory */

struct repository_path repository_path(const struct repository *repository, const char *format, ...)
{
	struct repository_path path;
	int used = snprintf(path.text, sizeof(path.text), "%s/", repository->path);
	va_list arguments;

	va_start(arguments, format);
	vsnprintf(path.text + used, sizeof(path.text) - (size_t)used, format, arguments);
	va_end(arguments);
	return path;
}

struct repository_path repository_image(const struct repository *repository,
					const struct json_object *backup, const char *volume)
{
	return repository_path(repository, REPOSITORY_BACKUP "/%s.qcow2",
			       fact_number(backup, "number"), volume);
}

/* A reader goes on without the lock file, so that a copy on a read-only medium can be restored. */
int repository_open(struct repository *repository, const char *path, enum repository_use use)
{
	const bool writes = use == REPOSITORY_WRITE;

	repository->lock = -1;
	repository->path = realpath(path, NULL);
	if (repository->path == NULL) {
		return -errno;
	}
	if (strlen(repository->path) > PATH_MAX - NAME_ROOM) {
		return -ENAMETOOLONG;
	}
	if (use == REPOSITORY_LOOK) {
		return 0;
	}
	repository->lock = open(repository_path(repository, "lock").text,
				O_CLOEXEC | (writes ? O_RDWR | O_CREAT : O_RDONLY), 0600);
	if (repository->lock < 0) {
		return !writes && errno == ENOENT ? 0 : -errno;
	}
	return flock(repository->lock, LOCK_NB | (writes ? LOCK_EX : LOCK_SH)) == 0 ? 0 : -errno;
}

void repository_close(struct repository *repository)
{
	if (repository->lock >= 0) {
		close(repository->lock);
	}
	json_object_put(repository->job);
	json_object_put(repository->catalog);
	free(repository->path);
}

/* ---- reading ---- */

struct json_object *repository_backup(const struct repository *repository, int64_t number)
{
	size_t low = 0, high = fact_count(repository->catalog, "backups");

	while (low < high) {
		const size_t middle = low + (high - low) / 2;
		struct json_object *backup = fact_item(repository->catalog, "backups", middle);

		if (fact_number(backup, "number") == number) {
			return backup;
		}
		if (fact_number(backup, "number") < number) {
			low = middle + 1;
		} else {
			high = middle;
		}
	}
	return NULL;
}

struct json_object *repository_newest(const struct repository *repository)
{
	return fact_item(repository->catalog, "backups",
			 fact_count(repository->catalog, "backups") - 1);
}

struct json_object *repository_newest_good(const struct repository *repository)
{
	for (size_t i = fact_count(repository->catalog, "backups"); i-- > 0;) {
		struct json_object *backup = fact_item(repository->catalog, "backups", i);

		if (backup_is_good(backup)) {
			return backup;
		}
	}
	return NULL;
}

struct json_object *backup_volume(const struct json_object *backup, const char *name)
{
	for (size_t i = 0; i < fact_count(backup, "volumes"); i++) {
		if (fact_is(fact_item(backup, "volumes", i), "name", name)) {
			return fact_item(backup, "volumes", i);
		}
	}
	return NULL;
}

uint64_t backup_bytes(const struct json_object *backup)
{
	uint64_t bytes = 0;

	FACT_FOR_EACH (volume, backup, "volumes") {
		bytes += (uint64_t)fact_number(volume, "image_bytes");
	}
	return bytes;
}

bool backup_is_good(const struct json_object *backup)
{
	return fact_is(backup, "state", "good");
}

int64_t repository_chain_start(const struct repository *repository,
			       const struct json_object *backup)
{
	while (fact_number(backup, "parent") != 0) {
		backup = repository_backup(repository, fact_number(backup, "parent"));
	}
	return fact_number(backup, "number");
}

/* The names of a file become parts of paths and of commands. */
static bool names_are_valid(const struct json_object *object)
{
	FACT_FOR_EACH (volume, object, "volumes") {
		if (!record_name_valid(fact_text(volume, "name"))) {
			return false;
		}
	}
	return fact_count(object, "volumes") > 0 && record_name_valid(fact_text(object, "group"));
}

/* Without a checksum of the description, only the image can confirm it. */
const char *repository_link_fault(const struct repository *repository,
				  const struct json_object *backup,
				  const struct json_object *volume)
{
	const int64_t parent = fact_number(backup, "parent");
	const char *name = fact_text(volume, "name");
	const struct json_object *base = backup_volume(repository_backup(repository, parent), name);
	char backing[VX_REASON_MAX] = "";

	if (base != NULL && fact_get(volume, "parent_crc32c") != NULL &&
	    fact_number(volume, "parent_crc32c") != fact_number(base, "crc32c")) {
		return "it builds on another backup than the one that has its parent's number";
	}
	if (parent != 0) {
		snprintf(backing, sizeof(backing), REPOSITORY_PARENT, parent, name);
	}
	return fact_get(backup, SUM_KEY) != NULL ||
			       image_header_is(repository_image(repository, backup, name).text,
					       backing, (uint64_t)fact_number(volume, "size_bytes"))
		       ? NULL
		       : "its size or its backing file is not the one that backup.json names";
}

/* D70: returns NULL, and the reason, unless the file is JSON and matches a checksum that it has. */
static struct json_object *json_read(const char *path, const char **out_fault)
{
	const int fd = open(path, O_RDONLY | O_CLOEXEC);
	struct json_object *object = NULL;
	char *text = NULL;
	size_t length = 0;
	const int error = fd >= 0 ? backup_file_read(fd, FILE_BYTES_MAX, &text, &length) : -errno;

	if (error != 0 || text == NULL) {
		*out_fault = strerror(-error);
	} else if (file_sum_check(text, length) == FILE_SUM_BAD) {
		*out_fault = "it does not match its checksum (see FILES in vxbackup(8))";
	} else {
		*out_fault = "it is not valid";
		object = json_tokener_parse(text);
	}
	if (object != NULL && file_sum_check(text, length) == FILE_SUM_NONE &&
	    fact_get(object, SUM_KEY) != NULL) {
		json_object_object_del(object, SUM_KEY);
	}
	if (fd >= 0) {
		close(fd);
	}
	free(text);
	return object;
}

static const char *backup_state(const struct repository *repository,
				const struct json_object *backup)
{
	const int64_t number = fact_number(backup, "number");
	const int64_t parent = fact_number(backup, "parent");
	const struct json_object *base = repository_backup(repository, parent);
	bool is_whole = parent == 0 || backup_is_good(base);

	if (!names_are_valid(backup) ||
	    access(repository_path(repository, REPOSITORY_BACKUP "/damaged", number).text, F_OK) ==
		    0) {
		return "damaged";
	}
	FACT_FOR_EACH (volume, backup, "volumes") {
		struct stat file;

		if (stat(repository_image(repository, backup, fact_text(volume, "name")).text,
			 &file) != 0 ||
		    file.st_size != fact_number(volume, "image_bytes") ||
		    repository_link_fault(repository, backup, volume) != NULL) {
			return "damaged";
		}
		is_whole &= parent == 0 || backup_volume(base, fact_text(volume, "name")) != NULL;
	}
	return is_whole ? "good" : "broken";
}

static void backup_load(struct repository *repository, int64_t number)
{
	const char *fault = NULL;
	struct json_object *backup =
		json_read(repository_path(repository, REPOSITORY_MANIFEST, number).text, &fault);
	const char *type = fact_number(backup, "parent") == 0 ? "full" : "incremental";

	if (fact_number(backup, "number") != number || fact_number(backup, "parent") >= number ||
	    !names_are_valid(backup)) {
		json_object_put(backup);
		backup = facts_new();
		fact_set_number(backup, "number", number);
		json_add_text(backup, "fault", fault);
		type = "unknown";
	}
	json_add_text(backup, "type", type);
	json_add_text(backup, "state", backup_state(repository, backup));
	json_object_array_add(fact_get(repository->catalog, "backups"), backup);
}

static int entry_is_backup(const struct dirent *entry)
{
	const size_t digits = strspn(entry->d_name, "0123456789");

	return digits == NUMBER_DIGITS && entry->d_name[digits] == '\0' &&
	       strtoll(entry->d_name, NULL, 10) > 0;
}

static int job_load(struct repository *repository)
{
	const struct repository_path path = repository_path(repository, JOB_FILE);

	json_object_put(repository->job);
	repository->job = NULL;
	if (access(path.text, R_OK) != 0) {
		return errno == ENOENT ? 0
				       : complain(repository->err, TOOL, SAY_FILE_UNREADABLE,
						  path.text, strerror(errno));
	}

	const char *fault = NULL;

	repository->job = json_read(path.text, &fault);
	if (fact_number(repository->job, "format") > REPOSITORY_FORMAT) {
		return complain(repository->err, TOOL, SAY_FILE_UNREADABLE, path.text,
				"a later release of vxha has written it");
	}
	if (!names_are_valid(repository->job) ||
	    !record_name_valid(fact_text(repository->job, "id"))) {
		return complain(repository->err, TOOL, SAY_FILE_UNREADABLE, path.text,
				"it is damaged; remove it, which costs no backup, and name the "
				"group and its volumes in the next vxbackup make");
	}
	return 0;
}

int repository_load_backups(struct repository *repository)
{
	struct dirent **entry = NULL;
	int count = scandir(repository->path, &entry, entry_is_backup, alphasort);

	if (count < 0) {
		return -errno;
	}
	json_object_put(repository->catalog);
	repository->catalog = facts_new();
	json_list(repository->catalog, "backups");
	for (int i = 0; i < count; i++) {
		backup_load(repository, strtoll(entry[i]->d_name, NULL, 10));
		free(entry[i]);
	}
	free((void *)entry);
	return 0;
}

int repository_load(struct repository *repository)
{
	const int error = repository_load_backups(repository);

	return error == 0 ? job_load(repository)
			  : complain(repository->err, TOOL, SAY_FILE_UNREADABLE, repository->path,
				     strerror(-error));
}

/* ---- writing ---- */

static int written(const struct repository *repository, const char *path, int error)
{
	return error == 0 ? 0
			  : complain(repository->err, TOOL, SAY_FILE_UNWRITABLE, path,
				     strerror(-error));
}

[[nodiscard]] static int directory_sync(const char *path)
{
	int fd = open(path, O_RDONLY | O_DIRECTORY | O_CLOEXEC);
	int error = fd >= 0 && fsync(fd) == 0 ? 0 : -errno;

	if (fd >= 0) {
		close(fd);
	}
	return error;
}

static int rename_durably(const struct repository *repository, const char *from, const char *to)
{
	return rename(from, to) == 0 ? directory_sync(repository->path) : -errno;
}

/* D70: the checksum is the first member, and has that name. */
[[nodiscard]] static int json_write(const char *path, const char *sum_key,
				    struct json_object *object)
{
	char *text = NULL;

	json_object_object_del(object, SUM_KEY);

	const int length =
		asprintf(&text, "{\n  \"%s\":\"" FILE_SUM_BLANK "\",%s\n", sum_key,
			 json_object_to_json_string_ext(object, JSON_C_TO_STRING_PRETTY) + 1);

	if (length < 0) {
		return -ENOMEM;
	}
	file_sum_fill(text, (size_t)length);

	FILE *file = fopen(path, "we");
	const int error = file != NULL && fputs(text, file) >= 0 && fflush(file) == 0 &&
					  fsync(fileno(file)) == 0
				  ? 0
				  : -errno;

	if (file != NULL) {
		fclose(file);
	}
	free(text);
	return error;
}

/*
 * An earlier release rewrites this file with all members that it has read. A parser keeps the last
 * of two members with one name, so that release drops the checksum instead of leaving a wrong one.
 */
int repository_save_job(const struct repository *repository)
{
	const struct repository_path next = repository_path(repository, JOB_FILE ".new");
	const struct repository_path path = repository_path(repository, JOB_FILE);

	fact_set_number(repository->job, "format", REPOSITORY_FORMAT);
	return written(repository, path.text,
		       json_write(next.text, "format", repository->job)
			       ?: rename_durably(repository, next.text, path.text));
}

int repository_discard(const struct repository *repository)
{
	const struct repository_path path = repository_path(repository, REPOSITORY_PARTIAL);
	int fd = open(path.text, O_RDONLY | O_DIRECTORY | O_NOFOLLOW | O_CLOEXEC);
	DIR *directory = fd >= 0 ? fdopendir(fd) : NULL;

	if (directory == NULL) {
		return errno == ENOENT ? 0 : -errno;
	}
	for (const struct dirent *entry; (entry = readdir(directory)) != NULL;) {
		unlinkat(fd, entry->d_name, 0); /* rmdir() reports what stays. */
	}
	closedir(directory);
	return rmdir(path.text) == 0 ? 0 : -errno;
}

int repository_begin(const struct repository *repository)
{
	const struct repository_path path = repository_path(repository, REPOSITORY_PARTIAL);

	return written(repository, path.text,
		       repository_discard(repository)
			       ?: mkdir(path.text, 0700) == 0 ? 0
							      : -errno);
}

/* V186: the rename makes the backup exist. */
int repository_commit(const struct repository *repository, struct json_object *backup)
{
	const struct repository_path partial = repository_path(repository, REPOSITORY_PARTIAL);
	const struct repository_path path =
		repository_path(repository, REPOSITORY_BACKUP, fact_number(backup, "number"));
	int error = json_write(repository_path(repository, REPOSITORY_PARTIAL "/backup.json").text,
			       SUM_KEY, backup);

	error = error ?: directory_sync(partial.text);
	return written(repository, path.text,
		       error ?: rename_durably(repository, partial.text, path.text));
}

int repository_remove(const struct repository *repository, int64_t number)
{
	const struct repository_path partial = repository_path(repository, REPOSITORY_PARTIAL);
	const struct repository_path path = repository_path(repository, REPOSITORY_BACKUP, number);
	int error = repository_discard(repository)
			    ?: rename_durably(repository, path.text, partial.text);

	return written(repository, path.text, error ?: repository_discard(repository));
}

void repository_mark(const struct repository *repository, int64_t number, bool is_damaged)
{
	const struct repository_path path =
		repository_path(repository, REPOSITORY_BACKUP "/damaged", number);

	if (is_damaged) {
		(void)mknod(path.text, S_IFREG | 0600, 0);
	} else {
		unlink(path.text);
	}
}
