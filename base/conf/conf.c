// SPDX-License-Identifier: GPL-2.0-or-later
/* The configuration file of a node. */
#include "base/conf/conf.h"

#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/conf/conf_patterns.h"
#include "base/conf/conf_syntax.h"
#include "base/conf/conf_text.h"
#include "base/conf/conf_value.h"
#include "base/errors.h"
#include "base/limits.h"
#include "base/paths.h"
#include "base/proto.h"
#include "base/text.h"

#define CONF_SHOWN_MAX 128
#define CONF_WARNINGS_MAX 8

static const struct {
	const char *name;
	const char *standard;
	const char *form;
} conf_table[CONF_COUNT] = {
#define CONF_ROW(key, value, form, help) [CONF_##key] = { #key, value, form },
	CONF_KEYS(CONF_ROW)
#undef CONF_ROW
};

struct conf {
	char *value[CONF_COUNT];
	bool is_set[CONF_COUNT]; /* by the file */
	bool missing; /* there was no file */
	char warning[CONF_WARNINGS_MAX][VX_REASON_MAX];
	size_t warning_count;
};

/* The state of one reading of a file. */
struct conf_reader {
	struct conf *conf;
	const char *path;
	struct conf_setting setting;
	int line_of[CONF_COUNT]; /* where each key was set last; 0 if it was not */
	char cause[VX_REASON_MAX];
};

const char *conf_key_name(enum conf_key key)
{
	return conf_table[key].name;
}

bool conf_key_is_list(enum conf_key key)
{
	return conf_table[key].form[0] == '\0';
}

static void conf_locate(const struct conf_reader *reader, char out[VX_REASON_MAX])
{
	snprintf(out, VX_REASON_MAX, "%.200s:%d: %.290s", reader->path, reader->setting.line,
		 reader->cause);
}

/* Keeps reader->cause as a warning, if there is room for one more. */
static void conf_warn(struct conf_reader *reader)
{
	struct conf *conf = reader->conf;

	if (conf->warning_count < CONF_WARNINGS_MAX) {
		conf_locate(reader, conf->warning[conf->warning_count++]);
	}
}

static int conf_refuse(struct conf_reader *reader, const char *typed, const char *cause,
		       const char *form, const char *advice)
{
	char shown[CONF_SHOWN_MAX];

	text_escape(typed, shown, sizeof(shown));
	snprintf(reader->cause, sizeof(reader->cause), "%s = %s: %s%s%s",
		 conf_key_name(reader->setting.key), shown, cause, form, advice);
	return -VX_E_SYNTAX;
}

static int conf_set(struct conf_reader *reader)
{
	enum conf_key key = reader->setting.key;
	const char *typed = reader->setting.value, *form = conf_table[key].form;
	char value[CONF_VALUE_MAX], **stored = &reader->conf->value[key];
	const char *advice = conf_value_parse(conf_key_name(key), form, typed, value);

	if (advice != NULL) {
		return conf_refuse(reader, typed, "may be ", form, advice);
	}
	if (reader->line_of[key] != 0 && strcmp(*stored, value) != 0) {
		snprintf(reader->cause, sizeof(reader->cause), "%s = %s replaces the value %s of line %d",
			 conf_key_name(key), value, *stored, reader->line_of[key]);
		conf_warn(reader);
	}
	free(*stored);
	*stored = strdup(value);
	return *stored != NULL ? 0 : -ENOMEM;
}

/* Such a pattern is valid, but more likely a piece of a path or several names in one. */
static void conf_check_pattern(struct conf_reader *reader, const char *pattern)
{
	const char *doubt = NULL;

	if (pattern[strspn(pattern, "{")] != '/') {
		doubt = "this is no absolute path; write each path in full, and quote one with blanks";
	} else if (strpbrk(pattern, ",;") != NULL && strpbrk(pattern, "{[") == NULL) {
		doubt = "this is read as one path; if it is several, write each in full";
	}
	if (doubt != NULL) {
		conf_refuse(reader, pattern, doubt, "", "");
		conf_warn(reader);
	}
}

/* Appends the patterns of a list from conf_patterns_parse(), which it cuts, to the stored ones. */
static int conf_append(struct conf_reader *reader, char *list)
{
	enum conf_key key = reader->setting.key;
	char **stored = &reader->conf->value[key];
	size_t used = reader->line_of[key] != 0 ? strlen(*stored) : 0;
	char *all = realloc(*stored, used + strlen(list) + 1);

	if (all == NULL) {
		return -ENOMEM;
	}
	*stored = all;
	strcpy(all + used, list + (used == 0));
	for (char *pattern = list + 1, *end = strchr(list, '\0'); pattern < end;) {
		size_t length = conf_pattern_length(pattern);

		pattern[length] = '\0';
		conf_check_pattern(reader, pattern);
		pattern += length + 1;
	}
	return 0;
}

static int conf_add(struct conf_reader *reader)
{
	const char *typed = reader->setting.value, *fault, *at;
	char *list = NULL;
	size_t length = 0;
	FILE *out = open_memstream(&list, &length);
	int rc;

	if (out == NULL) {
		return -ENOMEM;
	}
	fault = conf_patterns_parse(typed, out, &at);
	if (fclose(out) != 0 || list == NULL) {
		rc = -ENOMEM;
	} else if (fault != NULL) {
		rc = conf_refuse(reader, at, fault, "", "");
	} else if (length == 0) {
		rc = conf_refuse(reader, typed, "may be any text, but not nothing", "", "");
	} else {
		rc = conf_append(reader, list);
	}
	free(list);
	return rc;
}

static int conf_parse(struct conf *conf, FILE *file, const char *path, char *out_reason)
{
	struct conf_reader reader = { .conf = conf, .path = path };
	char *text = NULL;
	int rc = conf_text_read(file, &text);
	struct conf_syntax syntax = { .rest = text };

	while (rc == 0 && (rc = conf_syntax_next(&syntax, &reader.setting, reader.cause)) > 0) {
		rc = conf_key_is_list(reader.setting.key) ? conf_add(&reader) : conf_set(&reader);
		reader.line_of[reader.setting.key] = reader.setting.line;
		reader.conf->is_set[reader.setting.key] = true;
	}
	free(text);
	if (rc == -VX_E_SYNTAX) {
		conf_locate(&reader, out_reason);
	} else if (rc == -EILSEQ) {
		snprintf(out_reason, VX_REASON_MAX,
			 "%s: the text is UTF-16 or UTF-32; save it as UTF-8, or convert it with iconv", path);
	} else if (rc != 0) {
		snprintf(out_reason, VX_REASON_MAX, "%s: %s", path, strerror(-rc));
	}
	return rc;
}

int conf_read(const char *path, struct conf **out_conf, char *out_reason)
{
	const char *name = path != NULL ? path : path_conf_file();
	struct conf *conf = record_alloc(1, sizeof(*conf));
	int rc = 0;

	for (int i = 0; i < CONF_COUNT; i++) {
		conf->value[i] = strdup(conf_table[i].standard);
		if (conf->value[i] == NULL) {
			conf_free(conf);
			return -ENOMEM;
		}
	}

	FILE *file = fopen(name, "re");

	if (file != NULL) {
		rc = conf_parse(conf, file, name, out_reason);
		fclose(file);
	} else if (errno == ENOENT && path == NULL) {
		conf->missing = true;
	} else {
		rc = -errno;
		snprintf(out_reason, VX_REASON_MAX, "%s: %s", name, strerror(errno));
	}
	if (rc != 0) {
		conf_free(conf);
		return rc;
	}
	*out_conf = conf;
	return 0;
}

void conf_free(struct conf *conf)
{
	if (conf == NULL) {
		return;
	}
	for (int i = 0; i < CONF_COUNT; i++) {
		free(conf->value[i]);
	}
	free(conf);
}

bool conf_is_missing(const struct conf *conf, char *out_text)
{
	size_t length;

	if (!conf->missing) {
		return false;
	}
	snprintf(out_text, VX_REASON_MAX,
		 "%s does not exist, the defaults are used:", path_conf_file());
	for (int i = CONF_compat + 1; i < CONF_COUNT; i++) {
		length = strlen(out_text);
		snprintf(out_text + length, VX_REASON_MAX - length, "%s %s=%s", i > CONF_compat + 1 ? "," : "",
			 conf_table[i].name, conf->value[i]);
	}
	return true;
}

const char *conf_warning(const struct conf *conf, size_t index)
{
	return index < conf->warning_count ? conf->warning[index] : NULL;
}

const char *conf_get(const struct conf *conf, enum conf_key key)
{
	return conf->value[key];
}

bool conf_is_set(const struct conf *conf, enum conf_key key)
{
	return conf->is_set[key];
}

bool conf_get_bool(const struct conf *conf, enum conf_key key)
{
	return strcmp(conf->value[key], "yes") == 0;
}

unsigned int conf_get_number(const struct conf *conf, enum conf_key key)
{
	return (unsigned int)strtoul(conf->value[key], NULL, 10);
}

unsigned int conf_mirror_timeout_s(const struct conf *conf)
{
	bool follows = conf->is_set[CONF_io_timeout_s] && !conf->is_set[CONF_mirror_timeout_s];

	return conf_get_number(conf, follows ? CONF_io_timeout_s : CONF_mirror_timeout_s);
}
