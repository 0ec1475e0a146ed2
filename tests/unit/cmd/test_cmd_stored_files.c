// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * D70: a stored file with a flipped bit, or one that is cut short, gives the right data or a
 * refusal. V222: a chain of any length is restored. QEMU's tools are the real ones.
 */
#include <signal.h>
#include <stdarg.h>
#include <string.h>
#include <sys/resource.h>
#include <sys/stat.h>

#include <json-c/json_object.h>
#include <json-c/json_util.h>

#include "base/crc32c.h"
#include "base/errors.h"
#include "base/file_sum.h"
#include "base/paths.h"
#include "base/process/spawn.h"
#include "base/proto.h"
#include "tests/unit/lib/suite.h"
#include "tests/unit/lib/temp.h"
#include "vxconfigd/cmd/backup/backup_chain.h"
#include "vxconfigd/cmd/catalog/backup_catalog.h"
#include "vxconfigd/cmd/cli/default_group.h"

#define VOLUME_BYTES (1 << 20)
#define FILE_BYTES_MAX (1 << 20)
#define SEED 1
#define DAMAGES_MAX 6000 /* A file with more bits gets a sample. */
#define LONG_CHAIN 1100	 /* beyond PATH_MAX, and beyond the usual limit of open files */
#define TIMEOUT_S 300

static char directory[TEMP_PATH_MAX];
static struct tool_io io;

struct bytes {
	char *data;
	size_t length;
};

static void setup(void)
{
	char conf[2 * TEMP_PATH_MAX];

	temp_folder_enter(directory, "VXHA_RUN_DIR");
	snprintf(conf, sizeof(conf), "%s/vxha.conf", directory);
	setenv("VXHA_CONF", conf, 1);
	unsetenv("VXVM_DEFAULTDG");
	io.out = io.err = fopen("messages", "we");
}

static void teardown(void)
{
	fclose(io.err);
	temp_folder_remove(directory);
}

__attribute__((format(printf, 1, 2))) static void shell(const char *format, ...)
{
	char line[PATH_MAX];
	const struct spawn spawn = { .fd = { SPAWN_NULL, SPAWN_NULL, SPAWN_KEEP },
				     .argv = (const char *const[]){ "sh", "-c", line, NULL } };
	va_list arguments;
	pid_t pid = 0;
	int status = -1;

	va_start(arguments, format);
	vsnprintf(line, sizeof(line), format, arguments);
	va_end(arguments);
	ck_assert_int_eq(spawn_start(&spawn, &pid), 0);
	spawn_wait(pid, -1, &status);
	ck_assert_msg(status == 0, "failed: %s", line);
}

static struct bytes bytes_load(const char *path)
{
	struct bytes bytes = { calloc(1, FILE_BYTES_MAX), 0 };
	FILE *file = fopen(path, "re");

	ck_assert_msg(file != NULL, "%s", path);
	bytes.length = fread(bytes.data, 1, FILE_BYTES_MAX, file);
	fclose(file);
	return bytes;
}

/* A new file spares the flush with which ext4 follows a truncation. */
static void bytes_store(const char *path, const char *data, size_t length)
{
	unlink(path);

	FILE *file = fopen(path, "we");

	ck_assert_ptr_nonnull(file);
	fwrite(data, 1, length, file);
	fclose(file);
}

/* ---- damage ---- */

enum outcome { RIGHT, REFUSED, WRONG };

/* Flips each bit, and cuts the file at each length from "least" on. */
static void file_damage(const char *path, size_t least, enum outcome (*use)(void))
{
	const struct bytes bytes = bytes_load(path);
	const size_t bits = 8 * bytes.length, damages = bits + bytes.length - least;
	unsigned int seed = SEED;

	ck_assert_int_eq(use(), RIGHT);
	for (size_t i = 0; i < damages && i < DAMAGES_MAX; i++) {
		const size_t at = damages <= DAMAGES_MAX ? i : (size_t)rand_r(&seed) % damages;
		uint8_t *byte = (uint8_t *)bytes.data + (at < bits ? at / 8 : 0);
		const uint8_t mask = (uint8_t)(at < bits ? 1U << at % 8 : 0);

		*byte ^= mask;
		bytes_store(path, bytes.data, at < bits ? bytes.length : least + at - bits);
		*byte ^= mask;
		if (use() == WRONG) {
			ck_abort_msg("%s gives wrong data after damage %zu of %zu bits", path, at,
				     bits);
		}
	}
	bytes_store(path, bytes.data, bytes.length);
	ck_assert_int_eq(use(), RIGHT);
	free(bytes.data);
}

/* ---- small files ---- */

static enum outcome default_group_use(void)
{
	char name[DEFAULT_GROUP_SIZE];

	if (default_group_get("test", true, io.err, name) != 0) {
		return REFUSED;
	}
	return strcmp(name, "Jdata2") == 0 ? RIGHT : WRONG;
}

TEST_CASE("all", .setup = setup, .teardown = teardown, .timeout_s = TIMEOUT_S);

/* The site and the identity of a host have this form too. */
START_TEST(a_value_is_right_or_refused)
{
	shell("echo Jdata2 >defaultdg");
	ck_assert_int_eq(default_group_use(), RIGHT);
	ck_assert_int_eq(default_group_set("test", "Jdata2", false, io.out, io.err), 0);
	file_damage("defaultdg", 0, default_group_use);
}
END_TEST

static const char notes[] = "\x08\x01\n/dev/sda\0/dev/sdb\n";

static enum outcome notes_use(void)
{
	char *text = NULL;
	size_t length = 0;

	if (file_sum_load("notes", FILE_BYTES_MAX, &text, &length) == -VX_E_CORRUPT) {
		return REFUSED;
	}

	const bool is_right = length == sizeof(notes) && memcmp(text, notes, length) == 0;

	free(text);
	return is_right ? RIGHT : WRONG;
}

/* The form of the run directory, in which an empty file is an empty list. */
START_TEST(notes_are_right_or_refused)
{
	bytes_store("notes", notes, sizeof(notes));
	ck_assert_int_eq(notes_use(), RIGHT);

	FILE *file = fopen("notes", "we");

	ck_assert_ptr_nonnull(file);
	ck_assert(file_sum_write(file, notes, sizeof(notes)));
	fclose(file);
	file_damage("notes", 1, notes_use);
}
END_TEST

/* ---- backups of the configuration ---- */

#define CONFIG_FILE "backup/data/1.1.cfg"

static Vx__Description *first_description;

static enum outcome description_use(void)
{
	Vx__Description *found = NULL;

	if (catalog_read("test", CONFIG_FILE, io.err, &found) != 0) {
		return REFUSED;
	}

	const enum outcome outcome = found->n_item == 0			     ? REFUSED
				     : proto_equal(found, first_description) ? RIGHT
									     : WRONG;

	proto_free(found);
	return outcome;
}

START_TEST(a_configuration_is_right_or_refused)
{
	const Vx__Description head = VX__DESCRIPTION__INIT;
	Vx__Config config = VX__CONFIG__INIT;
	Vx__Dg dg = VX__DG__INIT;
	Vx__Vol vol = VX__VOL__INIT, *vols[] = { &vol };

	dg.name = "data";
	dg.dgid = "1.2.a";
	vol.name = "v";
	vol.rid = 2;
	vol.len = 2048;
	config.dg = &dg;
	config.vol = vols;
	config.n_vol = 1;
	ck_assert_int_eq(backup_file_save(CONFIG_FILE, &config, &head,
					  &(struct description_style){ .brief = true }),
			 0);
	ck_assert_int_eq(catalog_read("test", CONFIG_FILE, io.err, &first_description), 0);
	file_damage(CONFIG_FILE, 0, description_use);
	proto_free(first_description);

	shell("sed -i s/len=2048/len=4096/ " CONFIG_FILE);
	ck_assert_int_eq(description_use(), REFUSED);
	ck_assert_int_ne(catalog_copy("test", CONFIG_FILE, "copy/data/1.1.cfg", io.err), 0);
	shell("sed -i 1d " CONFIG_FILE);
	ck_assert_int_eq(catalog_read("test", CONFIG_FILE, io.err, &first_description), 0);
	proto_free(first_description);

	/* A search through the backups must not pass an emptied one as if it lacked the volume. */
	shell(": >" CONFIG_FILE);
	ck_assert_int_ne(catalog_read("test", CONFIG_FILE, NULL, &first_description), 0);
	ck_assert(catalog_is_damaged(CONFIG_FILE));
}
END_TEST

/* The directory may have the newest backup, so the search must not choose one of another. */
START_TEST(an_unreadable_directory_does_not_pass_for_an_empty_one)
{
	char path[PATH_MAX];

	shell("mkdir backup && touch backup/data.txt && ln -s data.1.2.a backup/data.1.2.a");
	ck_assert_int_ne(catalog_find_newest("test", "backup", "data", io.err, path), 0);
	fflush(io.err);
	shell("grep -q 'backup/data.1.2.a: cannot be read' messages");
	ck_assert_int_eq(catalog_find_newest("test", "backup", "other", io.err, path), 0);
	shell("rm backup/data.1.2.a");
	ck_assert_int_eq(catalog_find_newest("test", "backup", "data", io.err, path), 0);
	ck_assert_str_eq(path, "");
}
END_TEST

/* ---- backups of volumes ---- */

static struct backup_run run_open(void)
{
	/* A dry run leaves no mark of damage. */
	static const Vx__Request typed = VX__REQUEST__INIT;
	struct backup_run run = {
		.io = &io, .typed = &typed, .is_dry = true, .repository = { .err = io.err }
	};

	if (repository_open(&run.repository, ".", REPOSITORY_LOOK) != 0) {
		ck_abort();
	}
	return run;
}

static void run_close(struct backup_run *run)
{
	json_object_put(run->proven);
	repository_close(&run->repository);
}

/* The image builds on the one before it, and has no data yet. */
static void image_make(int64_t number)
{
	char path[PATH_MAX], parent[VX_WORD_MAX];

	snprintf(path, sizeof(path), REPOSITORY_BACKUP, number);
	ck_assert_int_eq(mkdir(path, 0700), 0);
	snprintf(path, sizeof(path), REPOSITORY_BACKUP "/v.qcow2", number);
	if (number == 1) {
		shell("qemu-img create -f qcow2 -o cluster_size=4k %s 1M && qemu-img create -u -f "
		      "qcow2 "
		      "-o cluster_size=4k -F qcow2 -b ../000000/v.qcow2 empty 1M",
		      path);
		return;
	}

	const struct bytes image = bytes_load("empty");
	const int length = snprintf(parent, sizeof(parent), REPOSITORY_PARENT, number - 1, "v");

	memcpy(memmem(image.data, image.length, "../000000", strlen("../000000")), parent,
	       (size_t)length);
	bytes_store(path, image.data, image.length);
	free(image.data);
}

/* The file "expected" gets the same write. */
static void image_change(int64_t number, int pattern, int block, int blocks)
{
	shell("c='write -P %d %dk %dk' && qemu-io -f raw -c \"$c\" expected && qemu-io -c \"$c\" "
	      "'json:{\"driver\":\"qcow2\",\"backing\":null,\"file\":{\"driver\":\"file\","
	      "\"filename\":\"" REPOSITORY_BACKUP "/v.qcow2\"}}'",
	      pattern, 4 * block, 4 * blocks, number);
}

static struct json_object *manifest_new(int64_t number)
{
	struct json_object *backup = facts_new();
	char path[PATH_MAX];

	snprintf(path, sizeof(path), REPOSITORY_BACKUP "/v.qcow2", number);
	fact_set_number(backup, "number", number);
	fact_set_number(backup, "parent", number - 1);
	fact_set_text(backup, "group", "data");

	const struct bytes image = bytes_load(path);
	struct json_object *volume = fact_add_item(backup, "volumes");

	fact_set_text(volume, "name", "v");
	fact_set_number(volume, "size_bytes", VOLUME_BYTES);
	fact_set_number(volume, "image_bytes", (int64_t)image.length);
	fact_set_number(volume, "crc32c", crc32c(0, image.data, image.length));
	free(image.data);
	return backup;
}

static void manifest_store(int64_t number, bool is_of_old_release)
{
	struct backup_run run = run_open();
	struct json_object *backup = manifest_new(number);

	if (is_of_old_release) {
		const char *text = json_object_to_json_string_ext(backup, JSON_C_TO_STRING_PRETTY);

		bytes_store(repository_path(&run.repository, REPOSITORY_MANIFEST, number).text,
			    text, strlen(text));
	} else {
		shell("mv " REPOSITORY_BACKUP " " REPOSITORY_PARTIAL, number);
		ck_assert_int_eq(repository_commit(&run.repository, backup), 0);
	}
	json_object_put(backup);
	run_close(&run);
}

static void chain_make(int64_t length, bool is_of_old_release)
{
	shell("truncate -s 1M expected");
	for (int64_t number = 1; number <= length; number++) {
		image_make(number);
		if (number == 1) {
			image_change(number, 1, 0, 200);
		} else if (number == 2 || number == length || number % 128 == 0) {
			image_change(number, (int)(number / 128 % 3) * 7, (int)(number / 16), 12);
		}
		manifest_store(number, is_of_old_release);
	}
}

/* RIGHT: backup 3 is proven, and builds on 2 and 1. */
static enum outcome chain_use(void)
{
	struct backup_run run = run_open();
	enum outcome outcome = REFUSED;

	if (repository_load(&run.repository) == 0 &&
	    backup_chain_check(&run, repository_newest(&run.repository), NULL) == 0) {
		outcome = RIGHT;
		FACT_FOR_EACH (backup, run.repository.catalog, "backups") {
			const bool is_right =
				backup_is_good(backup) &&
				fact_number(backup, "parent") == (int64_t)backup_index &&
				fact_number(backup_volume(backup, "v"), "size_bytes") ==
					VOLUME_BYTES &&
				(fact_get(backup, "checksum") == NULL ||
				 fact_is(backup, "group", "data"));

			outcome = is_right ? outcome : WRONG;
		}
	}
	run_close(&run);
	return outcome;
}

START_LOOP_TEST(a_manifest_is_right_or_refused, 0, 2)
{
	chain_make(3, _i == 1);
	file_damage("000002/backup.json", 0, chain_use);
}
END_TEST

static enum outcome image_use(void)
{
	const struct bytes found = bytes_load("000002/v.qcow2"), sound = bytes_load("sound");
	const bool is_sound =
		found.length == sound.length && memcmp(found.data, sound.data, found.length) == 0;
	const enum outcome outcome = chain_use();

	free(found.data);
	free(sound.data);
	return outcome == RIGHT && !is_sound ? WRONG : outcome;
}

START_TEST(an_image_is_right_or_refused)
{
	chain_make(3, false);
	shell("cp 000002/v.qcow2 sound");
	file_damage("000002/v.qcow2", 0, image_use);
}
END_TEST

static enum outcome job_use(void)
{
	struct backup_run run = run_open();
	const enum outcome outcome = repository_load(&run.repository) != 0 ? REFUSED
				     : fact_number(run.repository.job, "keep") == 7 &&
						     fact_is(run.repository.job, "group", "data") &&
						     backup_volume(run.repository.job, "v") != NULL
					     ? RIGHT
					     : WRONG;

	run_close(&run);
	return outcome;
}

START_TEST(a_job_is_right_or_refused)
{
	struct backup_run run = run_open();

	shell("echo '{\"format\":1,\"id\":\"abc\",\"group\":\"data\",\"keep\":7,"
	      "\"volumes\":[{\"name\":\"v\"}]}' >vxbackup.json");
	for (int i = 0; i < 2; i++) {
		ck_assert_int_eq(repository_load(&run.repository), 0);
		ck_assert_int_eq(repository_save_job(&run.repository), 0);
	}
	run_close(&run);
	file_damage("vxbackup.json", 0, job_use);

	/* This is how release 0.5.0 reads and rewrites it. */
	struct json_object *job = json_object_from_file("vxbackup.json");

	ck_assert_int_eq(fact_number(job, "format"), 1);
	ck_assert_int_eq(json_object_to_file("vxbackup.json", job), 0);
	json_object_put(job);
	ck_assert_int_eq(job_use(), RIGHT);
}
END_TEST

/* A qemu-nbd stands for vxiod, and exports the file "target" as data/v. */
static pid_t export_start(void)
{
	char socket[2 * TEMP_PATH_MAX];
	const struct spawn spawn = { .fd = { SPAWN_NULL, SPAWN_NULL, SPAWN_KEEP },
				     .argv = (const char *const[]){
					     "qemu-nbd", "-t", "--shared=2", "-x", "data/v", "-f",
					     "raw", "-k", socket, "--pid-file=ready", "target",
					     NULL } };
	pid_t pid = 0;

	snprintf(socket, sizeof(socket), "%s/" PATH_NBD_SOCKET, directory);
	shell("head -c 1M /dev/urandom >target");
	ck_assert_int_eq(spawn_start(&spawn, &pid), 0);
	shell("timeout 60 sh -c 'until [ -s ready ]; do sleep 0.05; done'");
	return pid;
}

START_TEST(a_long_chain_of_an_old_release_is_restored)
{
	struct image_work work = { .group = "data", .volume = "v" };
	struct rlimit files;

	ck_assert_int_eq(getrlimit(RLIMIT_NOFILE, &files), 0);
	files.rlim_cur = 1024;
	ck_assert_int_eq(setrlimit(RLIMIT_NOFILE, &files), 0);
	chain_make(LONG_CHAIN, true);

	const pid_t export = export_start();
	struct backup_run run = run_open();

	ck_assert_int_eq(repository_load(&run.repository), 0);

	const struct json_object *newest = repository_newest(&run.repository);

	ck_assert_int_eq(backup_chain_check(&run, newest, NULL), 0);
	ck_assert_msg(backup_chain_open(&run, newest, "v", NULL, &work), "%s", work.reason);
	ck_assert(!image_compare(&work));
	ck_assert_msg(image_export_is_writable(&work), "%s", work.reason);
	ck_assert_msg(image_restore(&work), "%s", work.reason);
	ck_assert_msg(image_compare(&work), "%s", work.reason);
	image_chain_close(&work);
	shell("cmp expected target && ! ls -d vxbackup.?????? 2>/dev/null");

	/* V223: an image that has gone is noticed before the target is written. */
	shell("rm 000005/v.qcow2");
	ck_assert(!backup_chain_open(&run, newest, "v", NULL, &work));
	ck_assert_ptr_nonnull(strstr(work.reason, "000005/v.qcow2"));
	image_chain_close(&work);
	kill(export, SIGKILL);
	spawn_wait(export, -1, NULL);
	ck_assert(!image_export_is_writable(&work));
	run_close(&run);
}
END_TEST
