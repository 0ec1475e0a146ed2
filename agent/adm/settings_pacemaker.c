// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * Pacemaker's settings as facts. Parameters of fence devices are picked by name, so that no
 * password gets into the facts.
 */
#include "agent/adm/settings.h"

#include <limits.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>

#include <libxml/parser.h>
#include <libxml/xpath.h>

#include "agent/pacemaker/cib.h"
#include "base/facts.h"
#include "base/limits.h"
#include "base/timeouts.h"

/* Pacemaker's defaults. */
#define OPERATION_TIMEOUT_DEFAULT_S 20
#define FENCING_TIMEOUT_DEFAULT_S 60

#define VALUE_SIZE 8192
#define XPATH_SIZE 1024

struct reader {
	xmlXPathContext *xpath;
	xmlNode *node;		/* relative paths begin here, */
	xmlNode *template;	/* and then here if that finds nothing; may be NULL */
	char value[VALUE_SIZE]; /* the last result */
};

bool settings_is_true(const char *word)
{
	static const char *const truth[] = { "true", "on", "yes", "y", "1" };

	for (size_t i = 0; i < VX_COUNT_OF(truth); i++) {
		if (strcasecmp(word, truth[i]) == 0) {
			return true;
		}
	}
	return false;
}

/* Returns the text of the first match, or "". It is valid until the next call. */
__attribute__((format(printf, 2, 3))) static const char *reader_text(struct reader *reader,
								     const char *format, ...)
{
	xmlNode *const start[] = { reader->node, reader->template };
	char path[XPATH_SIZE];
	va_list arguments;

	va_start(arguments, format);
	vsnprintf(path, sizeof(path), format, arguments);
	va_end(arguments);
	reader->value[0] = '\0';
	for (size_t i = 0; i < VX_COUNT_OF(start) && start[i] != NULL && reader->value[0] == '\0';
	     i++) {
		xmlXPathObject *result = xmlXPathNodeEval(start[i], BAD_CAST path, reader->xpath);
		xmlChar *text = xmlXPathCastToString(result);

		snprintf(reader->value, VALUE_SIZE, "%s", text != NULL ? (char *)text : "");
		xmlFree(text);
		xmlXPathFreeObject(result);
	}
	return reader->value;
}

static void reader_each(const struct reader *reader, const char *path,
			void (*visit)(struct reader *element, void *ctx), void *ctx)
{
	xmlXPathObject *result = xmlXPathNodeEval(reader->node, BAD_CAST path, reader->xpath);
	const xmlNodeSet *set = result != NULL ? result->nodesetval : NULL;

	for (int i = 0; set != NULL && i < set->nodeNr; i++) {
		struct reader element = { .xpath = reader->xpath, .node = set->nodeTab[i] };

		visit(&element, ctx);
	}
	xmlXPathFreeObject(result);
}

/* ---- cluster properties ---- */

static const char *property(struct reader *cib, const char *name)
{
	const char *value = reader_text(
		cib, "configuration/crm_config/*[@id='cib-bootstrap-options']/*[@name='%s']/@value",
		name);

	return value[0] != '\0'
		       ? value
		       : reader_text(cib, "configuration/crm_config/*/*[@name='%s']/@value", name);
}

/* Later releases of Pacemaker 3 say fencing-* for stonith-*; the new name wins. */
static const char *fencing_property(struct reader *cib, const char *suffix)
{
	char name[64];

	snprintf(name, sizeof(name), "fencing-%s", suffix);
	if (property(cib, name)[0] == '\0') {
		snprintf(name, sizeof(name), "stonith-%s", suffix);
	}
	return property(cib, name);
}

static int64_t duration_or(const char *text, int64_t fallback_s)
{
	uint32_t seconds = cib_duration_s(text);

	return seconds > 0 ? seconds : fallback_s;
}

static void add_properties(struct reader *cib, struct json_object *facts)
{
	const char *value = fencing_property(cib, "enabled");

	fact_set_flag(facts, "fencing_enabled", value[0] == '\0' || settings_is_true(value));
	fact_set_number(facts, "fencing_timeout_s",
			duration_or(fencing_property(cib, "timeout"), FENCING_TIMEOUT_DEFAULT_S));
	value = fencing_property(cib, "watchdog-timeout");
	fact_set_number(facts, "watchdog_timeout_s", value[0] == '-' ? -1 : duration_or(value, 0));
	fact_set_number(facts, "priority_delay_s",
			cib_duration_s(property(cib, "priority-fencing-delay")));
	value = property(cib, "no-quorum-policy");
	fact_set_text(facts, "no_quorum_policy", "%s", value[0] != '\0' ? value : "stop");
}

static void add_node(struct reader *element, void *facts)
{
	struct json_object *node = fact_add_item(facts, "nodes");

	fact_set_text(node, "name", "%s", reader_text(element, "@uname"));
	fact_set_number(node, "id", strtoll(reader_text(element, "@id"), NULL, 10));
}

/* ---- resources ---- */

static const char *parameter(struct reader *resource, const char *name)
{
	return reader_text(resource, "instance_attributes/nvpair[@name='%s']/@value", name);
}

/* The resource inherits it from its group or clone, and from the defaults. */
static const char *meta_attribute(struct reader *resource, const char *name)
{
	const char *value = reader_text(
		resource, "ancestor-or-self::*[*/nvpair/@name='%s'][1]/*/nvpair[@name='%s']/@value",
		name, name);

	return value[0] != '\0'
		       ? value
		       : reader_text(resource,
				     "/cib/configuration/rsc_defaults/*/*[@name='%s']/@value",
				     name);
}

/* pcmk_host_list is "a b,c", and pcmk_host_map is "a:1;b:2,3". */
static void add_hosts(const char *list, const char *separators, struct json_object *device)
{
	char *copy = strdup(list), *rest = copy, *word;

	while ((word = strsep(&rest, separators)) != NULL) {
		word[strcspn(word, ":=")] = '\0';
		if (word[0] != '\0') {
			fact_add_word(device, "hosts", word);
		}
	}
	free(copy);
}

/* pcmk_delay_base is a duration, or a map such as "a:5s;b:0". */
static int64_t longest_delay_s(const char *list)
{
	char *copy = strdup(list), *rest = copy, *word;
	int64_t longest_s = 0;

	while ((word = strsep(&rest, "; \t")) != NULL) {
		const char *colon = strchr(word, ':');
		int64_t delay_s = cib_duration_s(colon != NULL ? colon + 1 : word);

		longest_s = delay_s > longest_s ? delay_s : longest_s;
	}
	free(copy);
	return longest_s;
}

static void add_fence_device(struct reader *resource, struct json_object *device)
{
	const char *check = parameter(resource, "pcmk_host_check");
	bool is_static = check[0] == '\0' || strcmp(check, "static-list") == 0;
	int64_t delay_s = cib_duration_s(parameter(resource, "pcmk_delay_max"));

	if (is_static) {
		add_hosts(parameter(resource, "pcmk_host_list"), " \t,;", device);
		add_hosts(parameter(resource, "pcmk_host_map"), " \t;", device);
	}
	if (delay_s == 0) {
		delay_s = longest_delay_s(parameter(resource, "pcmk_delay_base"));
	}
	fact_set_number(device, "delay_s", delay_s + cib_duration_s(parameter(resource, "delay")));
	fact_set_number(device, "timeout_s",
			cib_duration_s(parameter(resource, "pcmk_reboot_timeout")));
	fact_set_flag(device, "keys_by_position",
		      fact_is(device, "agent", "fence_scsi") &&
			      parameter(resource, "key")[0] == '\0' &&
			      strcmp(parameter(resource, "key_value"), "hash") != 0);
	fact_set_flag(device, "disabled",
		      strcasecmp(meta_attribute(resource, "target-role"), "stopped") == 0);
	fact_set_text(
		device, "failed_on", "%s",
		reader_text(resource,
			    "/cib/status/node_state[transient_attributes/*/nvpair"
			    "[starts-with(@name,'fail-count-%s#') and @value='INFINITY']]/@uname",
			    fact_text(device, "id")));
}

static int64_t operation_timeout_s(struct reader *resource, const char *name)
{
	int64_t default_s = duration_or(
		reader_text(resource, "/cib/configuration/op_defaults/*/*[@name='timeout']/@value"),
		OPERATION_TIMEOUT_DEFAULT_S);

	return duration_or(reader_text(resource,
				       "operations/op[@name='%s'][1]/@timeout | "
				       "operations/op[@name='%s'][1]/*/*[@name='timeout']/@value",
				       name, name),
			   default_s);
}

/* A monitor without a role does not run on a promoted instance. Master is the older name. */
static void add_monitored_roles(struct reader *resource, struct json_object *item)
{
	static const char monitor[] = "operations/op[@name='monitor']";
	static const char promoted[] = "@role='Promoted' or @role='Master'";

	fact_set_flag(item, "promotable",
		      settings_is_true(meta_attribute(resource, "promotable")) ||
			      reader_text(resource, "ancestor::master/@id")[0] != '\0');
	fact_set_flag(item, "monitors_promoted",
		      reader_text(resource, "%s[%s]/@id", monitor, promoted)[0] != '\0');
	fact_set_flag(item, "monitors_unpromoted",
		      reader_text(resource, "%s[not(%s or @role='Stopped')]/@id", monitor,
				  promoted)[0] != '\0');
}

static void add_own_resource(struct reader *resource, struct json_object *item)
{
	bool monitored = reader_text(resource, "operations/op[@name='monitor']/@id")[0] != '\0';

	fact_set_flag(item, "cloned", reader_text(resource, "ancestor::clone/@id")[0] != '\0');
	fact_set_flag(item, "interleave", settings_is_true(meta_attribute(resource, "interleave")));
	fact_set_number(item, "start_timeout_s", operation_timeout_s(resource, "start"));
	fact_set_number(item, "stop_timeout_s", operation_timeout_s(resource, "stop"));
	fact_set_number(item, "monitor_timeout_s",
			monitored ? operation_timeout_s(resource, "monitor") : 0);
	add_monitored_roles(resource, item);
	if (fact_is(item, "agent", "vxclust")) {
		fact_set_number(
			item, "join_timeout_s",
			duration_or(parameter(resource, "join_timeout"), VX_JOIN_MS / 1000));
		fact_set_text(item, "config", "%s", parameter(resource, "config"));
	}
}

static void use_template(struct reader *template, void *ctx)
{
	struct reader *resource = ctx;

	if (strcmp(reader_text(template, "@id"), reader_text(resource, "@template")) == 0) {
		resource->template = template->node;
	}
}

static void add_resource(struct reader *resource, void *facts)
{
	reader_each(resource, "/cib/configuration/resources/template", use_template, resource);

	bool fences = strcmp(reader_text(resource, "@class"), "stonith") == 0;

	if (!fences && strcmp(reader_text(resource, "@provider"), "vxha") != 0) {
		return;
	}

	struct json_object *item = fact_add_item(facts, fences ? "fence_devices" : "resources");

	fact_set_text(item, "id", "%s", reader_text(resource, "@id"));
	fact_set_text(item, "agent", "%s", reader_text(resource, "@type"));
	(fences ? add_fence_device : add_own_resource)(resource, item);
}

bool settings_pacemaker_cib(const char *xml, struct json_object *facts)
{
	size_t length = strlen(xml);
	xmlDoc *document = xmlReadMemory(xml, length < INT_MAX ? (int)length : 0, NULL, NULL,
					 XML_PARSE_NONET | XML_PARSE_NOERROR | XML_PARSE_NOWARNING);
	struct reader cib = { .node = xmlDocGetRootElement(document) };

	if (cib.node != NULL && xmlStrEqual(cib.node->name, BAD_CAST "cib")) {
		cib.xpath = xmlXPathNewContext(document);
	}

	bool is_cib = cib.xpath != NULL;

	if (is_cib) {
		fact_set_flag(facts, "configured", true);
		add_properties(&cib, facts);
		reader_each(&cib, "configuration/nodes/node[not(@type='remote')]", add_node, facts);
		reader_each(&cib, "configuration/resources//primitive", add_resource, facts);
	}
	xmlXPathFreeContext(cib.xpath);
	xmlFreeDoc(document);
	return is_cib;
}
