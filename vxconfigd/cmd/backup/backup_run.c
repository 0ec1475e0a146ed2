// SPDX-License-Identifier: GPL-2.0-or-later
/* What the verbs of vxbackup share. */
#include "vxconfigd/cmd/backup/backup_run.h"

#include <inttypes.h>
#include <stdarg.h>
#include <stdlib.h>
#include <string.h>
#include <sys/param.h>

#include "base/array.h"
#include "base/format/cow_size.h"
#include "base/proto.h"
#include "vxconfigd/api/request.h"
#include "vxconfigd/cmd/cli/complain.h"
#include "vxconfigd/cmd/cli/requests.h"
#include "vxconfigd/cmd/cli/utilities.h"
#include "vxconfigd/cmd/operation/copy_wait.h"
#include "vxconfigd/cmd/print/output.h"
#include "vxconfigd/cmd/print/print_link.h"
#include "vxconfigd/cmd/snapshot/snapshot_verbs.h"

#define NUMBER_DIGITS_MAX 6
#define CACHE_FRACTION 10 /* of the volume, unless the job has a size */
#define CACHE_LEAST_SECTORS ((16U << 20) / VX_SECTOR)

int backup_number(const struct backup_run *run, const char *key, int64_t least, int64_t *value)
{
	const char *text = request_attr(run->typed, key);

	if (text == NULL) {
		return 0;
	}

	const size_t digits = strspn(text, "0123456789");

	if (digits == 0 || digits > NUMBER_DIGITS_MAX || text[digits] != '\0' ||
	    strtoll(text, NULL, 10) < least) {
		return complain(run->io->err, BACKUP_TOOL, MSG_ATTR_INVALID, key, text,
				least > 0 ? "a number from 1 to 999999 is needed"
					  : "a number from 0 to 999999 is needed");
	}
	*value = strtoll(text, NULL, 10);
	return 0;
}

int backup_named(const struct backup_run *run, const struct json_object **out_backup)
{
	int64_t number = 0;
	int exit_code = backup_number(run, "backup", 1, &number);

	*out_backup = repository_backup(&run->repository, number);
	if (exit_code == 0 && number != 0 && *out_backup == NULL) {
		return complain(run->io->err, BACKUP_TOOL, SAY_IMAGE_NO_BACKUP,
				run->repository.path, "backup of that number");
	}
	return exit_code;
}

static Vx__Request group_request(const struct backup_run *run)
{
	Vx__Request request = *run->typed;

	request.group = (char *)run->group;
	request.n_operand = request.n_attr = request.n_flag = 0;
	return request;
}

static int records_query(struct backup_run *run, const char *volume)
{
	const Vx__Request request = group_request(run);
	Vx__Reply *reply = NULL;
	int exit_code = copy_wait_loaded(run->io, &request)
				?: copy_wait_query_volume(run->io, &request, volume, &reply);

	if (exit_code != 0) {
		return exit_code;
	}
	if (reply->n_group == 0 || reply->group[0]->config == NULL) {
		proto_free(reply);
		return complain(run->io->err, BACKUP_TOOL, MSG_GROUP_UNKNOWN, run->group);
	}
	proto_free(run->reply);
	run->reply = reply;
	return reply->group[0]->activation != VX__ACTIVATION__ACT_OFF
		       ? 0
		       : complain(run->io->err, BACKUP_TOOL, SAY_IMAGE_NOT_ACTIVE, run->group);
}

int backup_query(struct backup_run *run)
{
	return records_query(run, "");
}

int backup_query_volume(const struct backup_run *run, const char *volume,
			struct backup_run *out_narrow)
{
	*out_narrow = *run;
	out_narrow->reply = NULL;
	return records_query(out_narrow, volume);
}

bool backup_query_quietly(struct backup_run *run)
{
	const struct tool_io *io = run->io;
	const Vx__Reply *before = run->reply;
	struct tool_io quiet = *io;
	char *messages = NULL;
	size_t length = 0;

	quiet.err = quiet.client.err = memory_stream(&messages, &length);
	run->io = &quiet;
	(void)backup_query(run);
	run->io = io;
	fclose(quiet.err);
	free(messages);
	return run->reply != before;
}

const Vx__Config *backup_config(const struct backup_run *run)
{
	return run->reply->group[0]->config;
}

struct image_work backup_work(struct backup_run *run, const char *volume,
			      struct repository_path image)
{
	const bool shows = run->shows_progress;

	run->image = image;
	return (struct image_work){ .group = run->group,
				    .volume = volume,
				    .path = run->image.text,
				    .title = run->image.text + strlen(run->repository.path) + 1,
				    .progress = shows ? run->io->err : NULL };
}

bool backup_diff(const struct backup_run *run, const char *from, const char *to,
		 struct diff_ranges *out_ranges)
{
	Vx__Request request = group_request(run);
	char *operand[] = { (char *)from, (char *)to }, *messages = NULL;
	struct tool_io quiet = *run->io;
	size_t length = 0;

	request.operand = operand;
	request.n_operand = VX_COUNT_OF(operand);
	quiet.err = quiet.client.err = memory_stream(&messages, &length);

	int exit_code = snapshot_diff_fetch(&quiet, &request, out_ranges);

	fclose(quiet.err);
	free(messages);
	return exit_code == 0;
}

/* V185: a refresh gives the link another id, and a snapshot differs from itself where it was
 * written. */
const char *backup_snapshot_fault(struct backup_run *run, const struct json_object *backup,
				  const struct json_object *volume)
{
	const Vx__Config *config = backup_config(run);
	const Vx__Vol *origin = reply_volume(run->reply, fact_text(volume, "name"));
	const Vx__Vol *snapshot = reply_volume(run->reply, fact_text(volume, "snapshot"));
	struct diff_ranges writes = { 0 };

	if (snapshot == NULL || !fact_is(backup, "group_id", config->dg->dgid)) {
		return "is gone";
	}
	if (origin == NULL || snapshot->snapshot_of != origin->rid || !volume_is_cached(snapshot) ||
	    snapshot->link->id != (uint64_t)fact_number(volume, "snapshot_id")) {
		return "was refreshed or replaced";
	}
	if (!link_is_valid(config, snapshot->link)) {
		return snapshot->link->fault == VX__LINK_FAULT__LINK_OVERFLOWED
			       ? "has overflowed its cache (cachesize= gives it a larger one)"
			       : "is invalid";
	}

	const bool is_known = backup_diff(run, snapshot->name, snapshot->name, &writes);

	free(writes.range);
	return !is_known ? "cannot be read" : writes.count > 0 ? "was written to" : NULL;
}

/* The list of changes is exact for two snapshots in one cache (V140), so a snapshot joins its base.
 */
void backup_snapshot_add(const struct backup_run *run, struct words *words,
			 const struct json_object *volume, const struct json_object *base)
{
	const char *name = fact_text(volume, "name"),
		   *setting = fact_text(run->repository.job, "cache");
	const Vx__Vol *origin = reply_volume(run->reply, name);
	const Vx__Vol *last =
		reply_volume(run->reply, fact_text(backup_volume(base, name), "snapshot"));
	char cache[VX_WORD_MAX];

	if (last != NULL && strcmp(fact_text(base, "cache"), setting) == 0) {
		snprintf(cache, sizeof(cache), "cache=%s",
			 print_link_cache(backup_config(run), last));
	} else if (setting[0] != '\0') {
		snprintf(cache, sizeof(cache), "%s", setting);
	} else {
		snprintf(cache, sizeof(cache), "cachesize=%" PRIu64,
			 MAX(origin != NULL ? origin->len / CACHE_FRACTION : 0,
			     CACHE_LEAST_SECTORS));
	}
	words_add(words, "source=%s/newvol=%s/%s", name, fact_text(volume, "snapshot"), cache);
}

/* Without a block device, udev does not find a second file system with the origin's UUID. */
static int vxsnap_without_device(const struct tool_io *io, const struct command *command)
{
	request_add_attr(command_request(command), "block", "off");
	request_add_attr(command_request(command), "comment", "kept by vxbackup");
	return snapshot_run(io, command);
}

static int vxsnap_make(const struct tool_io *io, int argc, char **argv)
{
	return tool_main(io, &vxsnap_tool, argc, argv, vxsnap_without_device);
}

int backup_snapshots_take(struct backup_run *run, struct words *words)
{
	return words_run(run, words, vxsnap_make) ?: backup_query(run);
}

int backup_tag_set(const struct backup_run *run, const char *volume, const char *name,
		   const char *value)
{
	struct words words = words_begin(run, "vxassist");

	words_add(&words, "settag");
	words_add(&words, "%s", volume);
	words_add(&words, "%s=%s", name, value);
	return words_run(run, &words, vxassist_run);
}

int backup_tag_remove(const struct backup_run *run, const char *volume, const char *name)
{
	struct words words = words_begin(run, "vxassist");

	words_add(&words, "removetag");
	words_add(&words, "%s", volume);
	words_add(&words, "%s", name);
	return words_run(run, &words, vxassist_run);
}

int backup_snapshot_remove(const struct backup_run *run, const char *name)
{
	struct words words = words_begin(run, "vxedit");

	words_add(&words, "-rf");
	words_add(&words, "rm");
	words_add(&words, "%s", name);
	return words_run(run, &words, vxedit_run);
}

struct words words_begin(const struct backup_run *run, const char *tool)
{
	struct words words = { 0 };

	words_add(&words, "%s", tool);
	words_add(&words, "-g");
	words_add(&words, "%s", run->group);
	return words;
}

void words_add(struct words *words, const char *format, ...)
{
	char word[VX_WORD_MAX];
	va_list arguments;

	va_start(arguments, format);
	vsnprintf(word, sizeof(word), format, arguments);
	va_end(arguments);
	PROTO_ADD(words->word, words->count, proto_string(word));
}

int words_run(const struct backup_run *run, struct words *words,
	      int (*utility)(const struct tool_io *io, int argc, char **argv))
{
	struct tool_io io = *run->io;
	char *output = NULL, *messages = NULL;
	size_t length = 0, messages_length = 0;

	io.out = memory_stream(&output, &length);
	io.err = memory_stream(&messages, &messages_length);
	if (words->is_quiet) {
		io.client.err = io.err;
	}
	PROTO_ADD(words->word, words->count, NULL);

	int exit_code = utility(&io, (int)words->count - 1, words->word);

	fclose(io.out);
	fclose(io.err);
	/* The notes of a command that has succeeded advise on a state that the next step ends. */
	if (exit_code != 0 && !words->is_quiet) {
		fputs(messages, run->io->err);
	}
	free(messages);
	free(output);
	words_free(words);
	return exit_code;
}

void words_free(struct words *words)
{
	list_free((void **)words->word, words->count);
}
