// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * Parses the flat list of elements that cibadmin prints for CIB_XPATH. vxclustd locks its memory,
 * so it does not load an XML library for this.
 */
#include "agent/pacemaker/cib.h"

#include <ctype.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>

#define CIB_FENCE_TIMEOUT_DEFAULT_S 60
#define CIB_DURATION_MAX_S 86400
#define CIB_VALUE_SIZE (VX_NODENAME_MAX + 1)
#define CIB_MAIN_SET "cib-bootstrap-options"
#define US_PER_S UINT64_C(1000000)

/* Copies an attribute of the element that begins at element. False: absent, cut off or too long. */
static bool cib_attribute(const char *element, const char *name, char out[CIB_VALUE_SIZE])
{
	const char *end = strchr(element, '>');
	size_t name_length = strlen(name);

	for (const char *at = element; end != NULL && at < end; at++) {
		if (*at != ' ' || strncmp(at + 1, name, name_length) != 0 ||
		    strncmp(at + 1 + name_length, "=\"", 2) != 0) {
			continue;
		}

		const char *value = at + name_length + 3;
		size_t length = strcspn(value, "\"");

		if (length >= CIB_VALUE_SIZE || value + length >= end) {
			return false;
		}
		memcpy(out, value, length);
		out[length] = '\0';
		return true;
	}
	return false;
}

static bool cib_property(const char *xml, const char *name, char out[CIB_VALUE_SIZE])
{
	char text[CIB_VALUE_SIZE];
	bool found = false;

	for (const char *at = strstr(xml, "<nvpair "); at != NULL;
	     at = strstr(at + 1, "<nvpair ")) {
		if (!cib_attribute(at, "name", text) || strcmp(text, name) != 0) {
			continue;
		}
		if (!found || (cib_attribute(at, "id", text) &&
			       strncmp(text, CIB_MAIN_SET, strlen(CIB_MAIN_SET)) == 0)) {
			found = cib_attribute(at, "value", out) || found;
		}
	}
	return found;
}

/* A number with one of Pacemaker's units, such as "90", "1500ms" or "2min". */
static bool cib_plain_duration(const char *text, uint64_t *out_us)
{
	static const struct {
		const char *name;
		uint64_t us;
	} unit[] = {
		{ "", US_PER_S },
		{ "s", US_PER_S },
		{ "sec", US_PER_S },
		{ "ms", 1000 },
		{ "msec", 1000 },
		{ "us", 1 },
		{ "usec", 1 },
		{ "m", 60 * US_PER_S },
		{ "min", 60 * US_PER_S },
		{ "h", 3600 * US_PER_S },
		{ "hr", 3600 * US_PER_S },
	};
	char *end;
	uint64_t number = strtoull(text, &end, 10);

	if (!isdigit((unsigned char)text[0]) || number > UINT32_MAX) {
		return false;
	}
	end += strspn(end, ".0123456789"); /* Pacemaker drops a fraction, too */
	end += strspn(end, " ");
	for (size_t i = 0; i < VX_COUNT_OF(unit); i++) {
		if (strcasecmp(end, unit[i].name) == 0) {
			*out_us = number * unit[i].us;
			return true;
		}
	}
	return false;
}

/* The time part of an ISO 8601 duration, such as "1M30S" of "PT1M30S". */
static bool cib_iso_duration(const char *text, uint64_t *out_us)
{
	uint64_t seconds = 0;

	while (isdigit((unsigned char)*text)) {
		char *end;
		uint64_t number = strtoull(text, &end, 10);

		if (number > CIB_DURATION_MAX_S || *end == '\0' || strchr("HMS", *end) == NULL) {
			return false;
		}
		seconds += number * (*end == 'H' ? 3600 : *end == 'M' ? 60 : 1);
		text = end + 1;
	}
	*out_us = seconds * US_PER_S;
	return *text == '\0';
}

/* Whole seconds are what stonith_admin takes. */
uint32_t cib_duration_s(const char *text)
{
	uint64_t us = 0;
	bool valid = strncmp(text, "PT", 2) == 0 ? cib_iso_duration(text + 2, &us)
						 : cib_plain_duration(text, &us);
	uint64_t seconds = valid ? (us + US_PER_S - 1) / US_PER_S : 0;

	return seconds < CIB_DURATION_MAX_S ? (uint32_t)seconds : CIB_DURATION_MAX_S;
}

bool cib_duration_is_below_second(const char *text)
{
	uint64_t us = 0;

	return cib_plain_duration(text, &us) && us < US_PER_S;
}

static void cib_parse_nodes(const char *xml, struct cib *cib)
{
	for (const char *at = strstr(xml, "<node ");
	     at != NULL && cib->node_count < VX_COUNT_OF(cib->node);
	     at = strstr(at + 1, "<node ")) {
		struct cib_node *node = &cib->node[cib->node_count];
		char id[CIB_VALUE_SIZE];
		char *end;

		if (!cib_attribute(at, "id", id) || !cib_attribute(at, "uname", node->name)) {
			continue;
		}

		uint64_t nodeid = strtoull(id, &end, 10);

		if (*end == '\0' && nodeid > 0 && nodeid <= UINT32_MAX && node->name[0] != '\0') {
			node->nodeid = (uint32_t)nodeid;
			cib->node_count++;
		}
	}
}

static bool word_is_among(const char *value, const char *const *words)
{
	while (*words != nullptr && strcasecmp(value, *words) != 0) {
		words++;
	}
	return *words != nullptr;
}

bool cib_is_true(const char *value)
{
	return word_is_among(value, (const char *[]){ "true", "on", "yes", "y", "1", nullptr });
}

bool cib_is_false(const char *value)
{
	return word_is_among(value, (const char *[]){ "false", "off", "no", "n", "0", nullptr });
}

bool cib_parameter_is_true(const char *value)
{
	return cib_is_true(value) || strcmp(value, "ja") == 0;
}

bool cib_stops_without_quorum(const char *xml)
{
	char policy[CIB_VALUE_SIZE];

	return strstr(xml, "<lrm_rsc_op ") != NULL &&
	       (!cib_property(xml, "no-quorum-policy", policy) || strcasecmp(policy, "stop") == 0 ||
		strcasecmp(policy, "demote") == 0);
}

void cib_parse(const char *xml, struct cib *out_cib)
{
	char value[CIB_VALUE_SIZE];

	memset(out_cib, 0, sizeof(*out_cib));
	cib_parse_nodes(xml, out_cib);
	/* Later releases of Pacemaker 3 say fencing-*; the new name wins where both are set. */
	if (cib_property(xml, "fencing-enabled", value) ||
	    cib_property(xml, "stonith-enabled", value)) {
		out_cib->fencing_disabled = cib_is_false(value);
	}
	if (cib_property(xml, "fencing-action", value) ||
	    cib_property(xml, "stonith-action", value)) {
		bool off = strcasecmp(value, "off") == 0 || strcasecmp(value, "poweroff") == 0;

		out_cib->fence_action = off ? CIB_FENCE_OFF : CIB_FENCE_REBOOT;
	}
	if (cib_property(xml, "fencing-timeout", value) ||
	    cib_property(xml, "stonith-timeout", value)) {
		out_cib->fence_timeout_s = cib_duration_s(value);
	}
	if (out_cib->fence_timeout_s == 0) {
		out_cib->fence_timeout_s = CIB_FENCE_TIMEOUT_DEFAULT_S;
	}
	if (cib_property(xml, "priority-fencing-delay", value)) {
		out_cib->priority_delay_s = cib_duration_s(value);
	}
}
