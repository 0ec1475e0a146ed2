// SPDX-License-Identifier: GPL-2.0-or-later
/* The value of a key that takes one word or one number, from what the administrator typed. */
#include "base/conf/conf_value.h"

#include <ctype.h>
#include <inttypes.h>
#include <stdckdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/conf/conf.h"
#include "base/limits.h"

#define DIGITS "0123456789"
#define FRACTION_DIGITS_MAX 6

/* The suffix of a key decides which units it takes. One unit is factor/per of the key's own. */
static const struct unit {
	const char *key_end, *names;
	uint64_t factor, per;
} units[] = {
	{ "_s", "ms|msec", 1, 1000 },
	{ "_s", "s|sec|secs|second|seconds", 1, 1 },
	{ "_s", "m|min|mins|minute|minutes", 60, 1 },
	{ "_s", "h|hr|hour|hours", 3600, 1 },
	{ "_ms", "ms|msec|millisecond|milliseconds", 1, 1 },
	{ "_ms", "s|sec|secs|second|seconds", 1000, 1 },
	{ "_mib", "m|mib", 1, 1 },
	{ "_mib", "g|gib", 1024, 1 },
	{ "_mib", "t|tib", 1024 * 1024, 1 },
};

static bool is_one_of(const char *word, const char *words)
{
	size_t length = strlen(word);

	for (const char *at = words; at != NULL; at = strchr(at, '|')) {
		at += *at == '|';
		if (strcspn(at, "|") == length && strncmp(at, word, length) == 0) {
			return true;
		}
	}
	return false;
}

/* Copies the value in lower case, without quotes or comment. Returns false if it is too long. */
static bool unwrap(const char *typed, char out[CONF_VALUE_MAX])
{
	const char *slashes = strstr(typed, "//");
	size_t length = strcspn(typed, ";");

	if (slashes != NULL && (size_t)(slashes - typed) < length) {
		length = (size_t)(slashes - typed);
	}
	while (length > 0 && strchr(" ,", typed[length - 1]) != NULL) {
		length--;
	}
	if (length >= 2 && strchr("\"'", typed[0]) != NULL && typed[length - 1] == typed[0]) {
		typed++;
		length -= 2;
	}
	for (; length > 0 && *typed == ' '; length--) {
		typed++;
	}
	while (length > 0 && typed[length - 1] == ' ') {
		length--;
	}
	if (length >= CONF_VALUE_MAX) {
		return false;
	}
	for (size_t i = 0; i < length; i++) {
		out[i] = (char)tolower((unsigned char)typed[i]);
	}
	out[length] = '\0';
	return true;
}

static const struct unit *find_unit(const char *key, const char *name)
{
	static const struct unit none = { .factor = 1, .per = 1 };
	const char *key_end = strrchr(key, '_');

	if (*name == '\0') {
		return &none;
	}
	for (size_t i = 0; key_end != NULL && i < VX_COUNT_OF(units); i++) {
		if (strcmp(units[i].key_end, key_end) == 0 && is_one_of(name, units[i].names)) {
			return &units[i];
		}
	}
	return NULL;
}

static const char *parse_number(const char *key, const char *form, const char *text, char *out)
{
	char *end;
	uint64_t least = strtoull(form, &end, 10), most = strtoull(end + 1, NULL, 10);
	uint64_t number, scale = 1;
	const struct unit *unit;

	text += *text == '+';
	if (!isdigit((unsigned char)*text)) {
		return "";
	}
	number = strtoull(text, &end, 10);
	if (number > UINT32_MAX) {
		return "";
	}
	if (*end != '\0' && strchr(".,' _", *end) != NULL && strspn(end + 1, DIGITS) == 3) {
		return "; write the number without a separator, which could be a decimal point";
	}
	if ((*end == '.' || *end == ',') && strspn(end + 1, DIGITS) <= FRACTION_DIGITS_MAX) {
		for (end++; isdigit((unsigned char)*end); end++) {
			number = 10 * number + (uint64_t)(*end - '0');
			scale *= 10;
		}
	}
	end += strspn(end, " ");
	unit = find_unit(key, end);
	if (unit == NULL) {
		return find_unit(key, "mib") != NULL && is_one_of(end, "mb|gb|tb")
			       ? "; write MiB, GiB or TiB, since this unit could count in thousands"
			       : "";
	}
	if (ckd_mul(&number, number, unit->factor)) {
		return "";
	}
	if (number % (scale * unit->per) != 0) {
		return ", in whole numbers";
	}
	number /= scale * unit->per;
	if (number < least || number > most) {
		return "";
	}
	snprintf(out, CONF_VALUE_MAX, "%" PRIu64, number);
	return NULL;
}

static const char *parse_switch(const char *word, char *out)
{
	bool on = is_one_of(word, "yes|y|on|1|true|enable|enabled");

	if (!on && !is_one_of(word, "no|n|off|0|false|disable|disabled")) {
		return "";
	}
	snprintf(out, CONF_VALUE_MAX, "%s", on ? "yes" : "no");
	return NULL;
}

const char *conf_value_parse(const char *key, const char *form, const char *typed,
			     char out_value[CONF_VALUE_MAX])
{
	char text[CONF_VALUE_MAX] = "";

	if (strchr(typed, '=') != NULL) {
		return "; " CONF_COMMENT_OR_SETTING;
	}
	if (!unwrap(typed, text)) {
		return "";
	}
	if (strcmp(form, CONF_YES_NO) == 0) {
		return parse_switch(text, out_value);
	}
	if (isdigit((unsigned char)form[0])) {
		return parse_number(key, form, text, out_value);
	}
	/* The words of one key are joined either by hyphens or by underscores, and both may be
	 * typed. */
	for (char *at = strpbrk(text, "-_"); at != NULL; at = strpbrk(at + 1, "-_")) {
		*at = strchr(form, '_') != NULL ? '_' : '-';
	}
	if (!is_one_of(text, form)) {
		return "";
	}
	memcpy(out_value, text, CONF_VALUE_MAX);
	return NULL;
}
