// SPDX-License-Identifier: GPL-2.0-or-later
/* How the utilities find and read description files and backups. */
#include "vxconfigd/cmd/catalog/backup_catalog.h"

#include <dirent.h>
#include <errno.h>
#include <fcntl.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "base/array.h"
#include "base/errors.h"
#include "base/file_sum.h"
#include "base/limits.h"
#include "base/model/own_name.h"
#include "base/proto.h"
#include "vxconfigd/cmd/cli/complain.h"
#include "vxconfigd/describe/description_index.h"

#define HEAD_BYTES 32768 /* the group's record with the longest list of removed volumes fits */

Vx__Request catalog_flush_request(void)
{
	Vx__Request request = VX__REQUEST__INIT;

	request.tool = "vxconfigbackup";
	request.verb = "flush";
	return request;
}

static int file_load(const char *path, size_t limit, char **out_text, size_t *out_length)
{
	int fd = strcmp(path, "-") == 0 ? dup(STDIN_FILENO) : open(path, O_RDONLY | O_CLOEXEC);
	int error;

	if (fd < 0) {
		return errno > 0 ? -errno : -EIO;
	}
	error = backup_file_read(fd, limit, out_text, out_length);
	close(fd);
	return error;
}

/* D70. A caller with a stream for errors reports an empty text as one without records. */
static int text_check(const char *tool, const char *path, const char *text, size_t length,
		      FILE *err)
{
	if ((length == 0 && err != NULL) || file_sum_check(text, length) != FILE_SUM_BAD) {
		return 0;
	}
	return err != NULL
		       ? complain(err, tool, SAY_FILE_DAMAGED, path,
				  "use another node's backup or an older one (vxconfigbackup "
				  "list), or, if you have edited the file, remove its first line")
		       : vx_exit_code(-VX_E_CORRUPT);
}

int catalog_read(const char *tool, const char *path, FILE *err, Vx__Description **out_description)
{
	const char *shown = strcmp(path, "-") == 0 ? "standard input" : path;
	char reason[VX_REASON_MAX];
	size_t length = 0;
	char *text = NULL;
	int error = file_load(path, (size_t)VX_DESCRIPTION_MAX + 1, &text, &length);

	if (error != 0) {
		return err != NULL
			       ? complain(err, tool, SAY_FILE_UNREADABLE, shown, strerror(-error))
			       : vx_exit_code(error);
	}

	const int exit_code = text_check(tool, shown, text, length, err);

	if (exit_code != 0) {
		free(text);
		return exit_code;
	}
	error = description_parse(text, length, out_description, reason);
	free(text);
	if (error != 0 && err != NULL) {
		return complain(err, tool, SAY_DESCRIPTION_SYNTAX, shown, reason);
	}
	return vx_exit_code(error);
}

bool catalog_is_damaged(const char *path)
{
	size_t length = 0;
	char *text = NULL;
	const bool is_damaged = file_load(path, VX_DESCRIPTION_MAX, &text, &length) == 0 &&
				file_sum_check(text, length) == FILE_SUM_BAD;

	free(text);
	return is_damaged;
}

Vx__Description *catalog_read_head(const char *path)
{
	Vx__Description *head = NULL;
	char reason[VX_REASON_MAX];
	size_t length = 0;
	char *text = NULL;

	if (file_load(path, HEAD_BYTES, &text, &length) == 0 &&
	    description_parse_head(text, length, &head, reason) == 0 &&
	    description_group(head) == NULL) {
		proto_free(head);
		head = NULL;
	}
	free(text);
	return head;
}

int catalog_copy(const char *tool, const char *from, const char *to, FILE *err)
{
	size_t length = 0;
	char *text = NULL;
	int error = file_load(from, VX_DESCRIPTION_MAX, &text, &length);

	if (error != 0) {
		return complain(err, tool, SAY_FILE_UNREADABLE, from, strerror(-error));
	}

	const int exit_code = text_check(tool, from, text, length, err);

	error = exit_code == 0 ? backup_file_write(to, text, length) : 0;
	free(text);
	return error != 0 ? complain(err, tool, SAY_FILE_UNWRITABLE, to, strerror(-error))
			  : exit_code;
}

int catalog_groups(const char *root, struct catalog_groups *out_groups)
{
	struct dirent **entry = NULL;
	int count = scandir(root, &entry, NULL, alphasort);
	int error = count < 0 && errno != ENOENT ? -errno : 0;

	*out_groups = (struct catalog_groups){ 0 };
	for (int i = 0; i < count; i++) {
		char *directory;

		if (entry[i]->d_name[0] != '.' &&
		    asprintf(&directory, "%s/%s", root, entry[i]->d_name) > 0) {
			PROTO_ADD(out_groups->directory, out_groups->count, directory);
		}
		free(entry[i]);
	}
	free(entry);
	return error;
}

void catalog_groups_free(struct catalog_groups *groups)
{
	list_free((void **)groups->directory, groups->count);
}

int catalog_files(const char *tool, const char *directory, FILE *err,
		  struct backup_files *out_files)
{
	const int error = backup_files_list(directory, out_files);

	return error == 0 || error == -ENOENT || error == -ENOTDIR
		       ? 0
		       : complain(err, tool, SAY_FILE_UNREADABLE, directory, strerror(-error));
}

/* Their directory is named GROUP.DGID. Either part may have dots, so the record must confirm it. */
static bool files_are_of_group(const struct backup_files *files, const char *word, char *out_dgid)
{
	for (size_t i = 0; i < files->count; i++) {
		Vx__Description *head = catalog_read_head(files->file[i].path);

		/* The head of a damaged backup counts only if the group has no other. */
		if (head != NULL && i + 1 < files->count &&
		    catalog_is_damaged(files->file[i].path)) {
			proto_free(head);
		} else if (head != NULL) {
			bool matches = catalog_is_backup_of(description_group(head), word);

			snprintf(out_dgid, VX_WORD_MAX, "%s", description_group(head)->dgid);
			proto_free(head);
			return matches;
		}
	}
	return false;
}

bool catalog_is_group(const Vx__Dg *dg, const char *word)
{
	return strcmp(dg->name, word) == 0 || strcmp(dg->dgid, word) == 0;
}

bool catalog_is_backup_of(const Vx__Dg *dg, const char *word)
{
	return strcmp(dg_own_name(dg), word) == 0 || strcmp(dg->dgid, word) == 0;
}

int catalog_find_newest(const char *tool, const char *root, const char *word, FILE *err,
			char *out_path)
{
	struct backup_file best = { 0 };
	struct catalog_groups groups;
	char best_dgid[VX_WORD_MAX] = "";
	int error = catalog_groups(root, &groups);
	int exit_code =
		error != 0 ? complain(err, tool, SAY_FILE_UNREADABLE, root, strerror(-error)) : 0;

	out_path[0] = '\0';
	for (size_t i = 0; i < groups.count && exit_code == 0; i++) {
		struct backup_files files;
		char dgid[VX_WORD_MAX];

		if (strstr(strrchr(groups.directory[i], '/'), word) == nullptr) {
			continue;
		}
		exit_code = catalog_files(tool, groups.directory[i], err, &files);
		if (!files_are_of_group(&files, word, dgid)) {
			backup_files_free(&files);
			continue;
		}
		if (best_dgid[0] != '\0' && strcmp(best_dgid, dgid) != 0) {
			exit_code = complain(err, tool, SAY_BACKUP_WHICH, word, best_dgid, dgid);
		} else if (files.file[0].epoch > best.epoch ||
			   (files.file[0].epoch == best.epoch && files.file[0].seq >= best.seq)) {
			best = files.file[0];
			memcpy(best_dgid, dgid, sizeof(best_dgid));
			snprintf(out_path, PATH_MAX, "%s", best.path);
		}
		backup_files_free(&files);
	}
	catalog_groups_free(&groups);
	return exit_code;
}
