// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * Pacemaker's settings as facts. Parameters of fence devices are picked by name, so that no
 * password gets into the facts.
 */
#include "agent/adm/settings.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>

#include "agent/pacemaker/cib.h"
#include "agent/pacemaker/cib_tree.h"
#include "base/facts.h"
#include "base/limits.h"
#include "base/timeouts.h"

/* Pacemaker's defaults. */
#define OPERATION_TIMEOUT_DEFAULT_S 20
#define FENCING_TIMEOUT_DEFAULT_S 60

struct resource {
	const xmlNode *cib, *own, *template;
};

/* ---- cluster properties ---- */

static const char *property(const xmlNode *cib, const char *name)
{
	const xmlNode *config = element_find(cib, "crm_config", NULL);
	const char *value = set_pair(
		element_find(config, "cluster_property_set", "cib-bootstrap-options"), name);

	return value ?: element_pair(config, NULL, name) ?: "";
}

/* Later releases of Pacemaker 3 say fencing-* for stonith-*; the new name wins. */
static const char *fencing_property(const xmlNode *cib, const char *suffix)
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

static void add_properties(const xmlNode *cib, struct json_object *facts)
{
	const char *value = fencing_property(cib, "enabled");

	fact_set_flag(facts, "fencing_enabled", value[0] == '\0' || cib_is_true(value));
	fact_set_number(facts, "fencing_timeout_s",
			duration_or(fencing_property(cib, "timeout"), FENCING_TIMEOUT_DEFAULT_S));
	value = fencing_property(cib, "watchdog-timeout");
	fact_set_number(facts, "watchdog_timeout_s", value[0] == '-' ? -1 : duration_or(value, 0));
	fact_set_number(facts, "priority_delay_s",
			cib_duration_s(property(cib, "priority-fencing-delay")));
	value = property(cib, "no-quorum-policy");
	fact_set_text(facts, "no_quorum_policy", "%s", value[0] != '\0' ? value : "stop");
}

static void add_nodes(const xmlNode *cib, struct json_object *facts)
{
	const xmlNode *nodes = element_find(cib, "nodes", NULL);

	FOR_EACH_ELEMENT(element, nodes, "node")
	{
		if (!element_has(element, "type", "remote")) {
			struct json_object *node = fact_add_item(facts, "nodes");

			fact_set_text(node, "name", "%s", element_value(element, "uname"));
			fact_set_number(node, "id",
					strtoll(element_value(element, "id"), NULL, 10));
		}
	}
}

/* ---- resources ---- */

static const char *parameter(const struct resource *resource, const char *name)
{
	return resource_parameter(resource->cib, resource->own, name);
}

/* The resource inherits it from its group or clone, and from the defaults. */
static const char *meta_attribute(const struct resource *resource, const char *name)
{
	const char *value = NULL;

	for (const xmlNode *at = resource->own; at != resource->cib && value == NULL;
	     at = at->parent) {
		value = element_pair(at, NULL, name);
	}
	value = value ?: element_pair(resource->template, NULL, name);
	return value ?: element_pair(element_find(resource->cib, "rsc_defaults", NULL), NULL, name) ?: "";
}

static bool resource_is_in(const struct resource *resource, const char *kind)
{
	const xmlNode *at = resource->own;

	while (at != NULL && !element_is(at, kind)) {
		at = at->parent;
	}
	return at != NULL;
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

/* Returns the first node on which the device has failed for good, or "". */
static const char *device_failed_on(const struct resource *device)
{
	char prefix[VX_REASON_MAX];
	int length = snprintf(prefix, sizeof(prefix), "fail-count-%s#",
			      element_value(device->own, "id"));

	FOR_EACH_ELEMENT(node, device->cib, "node_state")
	{
		FOR_EACH_ELEMENT(pair, node, "nvpair")
		{
			if (strncmp(element_value(pair, "name"), prefix, (size_t)length) == 0 &&
			    element_has(pair, "value", "INFINITY")) {
				return element_value(node, "uname");
			}
		}
	}
	return "";
}

static void add_fence_device(const struct resource *resource, struct json_object *device)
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
	fact_set_text(device, "failed_on", "%s", device_failed_on(resource));
}

enum role { ROLE_ANY, ROLE_PROMOTED, ROLE_UNPROMOTED };

/* An operation without a role does not run on a promoted instance. Master is the older name. */
static const xmlNode *operation_find(const xmlNode *owner, const char *name, enum role role)
{
	FOR_EACH_ELEMENT(op, owner, "op")
	{
		bool promoted =
			element_has(op, "role", "Promoted") || element_has(op, "role", "Master");
		bool unpromoted = !promoted && !element_has(op, "role", "Stopped");

		if (element_has(op, "name", name) &&
		    (role == ROLE_ANY || (role == ROLE_PROMOTED ? promoted : unpromoted))) {
			return op;
		}
	}
	return NULL;
}

static bool resource_is_monitored(const struct resource *resource, enum role role)
{
	return operation_find(resource->own, "monitor", role) != NULL ||
	       operation_find(resource->template, "monitor", role) != NULL;
}

static const char *operation_timeout(const xmlNode *owner, const char *name)
{
	const xmlNode *op = operation_find(owner, name, ROLE_ANY);

	return op != NULL && !element_has(op, "timeout", "") ? element_value(op, "timeout")
							     : element_pair(op, NULL, "timeout");
}

static int64_t operation_timeout_s(const struct resource *resource, const char *name)
{
	const char *fallback =
		element_pair(element_find(resource->cib, "op_defaults", NULL), NULL, "timeout");
	const char *text = operation_timeout(resource->own, name)
				   ?: operation_timeout(resource->template, name);

	return duration_or(text ?: "", duration_or(fallback ?: "", OPERATION_TIMEOUT_DEFAULT_S));
}

static void add_own_resource(const struct resource *resource, struct json_object *item)
{
	fact_set_flag(item, "cloned", resource_is_in(resource, "clone"));
	fact_set_flag(item, "interleave", cib_is_true(meta_attribute(resource, "interleave")));
	fact_set_number(item, "start_timeout_s", operation_timeout_s(resource, "start"));
	fact_set_number(item, "stop_timeout_s", operation_timeout_s(resource, "stop"));
	fact_set_number(item, "monitor_timeout_s",
			resource_is_monitored(resource, ROLE_ANY)
				? operation_timeout_s(resource, "monitor")
				: 0);
	fact_set_flag(item, "promotable",
		      cib_is_true(meta_attribute(resource, "promotable")) ||
			      resource_is_in(resource, "master"));
	fact_set_flag(item, "monitors_promoted", resource_is_monitored(resource, ROLE_PROMOTED));
	fact_set_flag(item, "monitors_unpromoted",
		      resource_is_monitored(resource, ROLE_UNPROMOTED));
	settings_parameters(resource->cib, resource->own, item);
	if (fact_is(item, "agent", "vxclust")) {
		const struct json_object *values = fact_get(item, "parameters");

		fact_set_number(item, "join_timeout_s",
				duration_or(fact_text(values, "join_timeout"), VX_JOIN_MS / 1000));
		fact_set_text(item, "config", "%s", fact_text(values, "config"));
	}
}

static void add_resource(const xmlNode *cib, const xmlNode *primitive, struct json_object *facts)
{
	const struct resource resource = { cib, primitive, resource_template(cib, primitive) };
	bool fences = element_has(resource.template, "class", "stonith");

	if (!fences && !element_has(resource.template, "provider", "vxha")) {
		return;
	}

	struct json_object *item = fact_add_item(facts, fences ? "fence_devices" : "resources");

	fact_set_text(item, "id", "%s", element_value(primitive, "id"));
	fact_set_text(item, "agent", "%s", element_value(resource.template, "type"));
	(fences ? add_fence_device : add_own_resource)(&resource, item);
}

bool settings_pacemaker_cib(const char *xml, struct json_object *facts)
{
	xmlDoc *document = cib_tree_parse(xml, strlen(xml));
	const xmlNode *cib = xmlDocGetRootElement(document);
	bool is_cib = cib != NULL && element_is(cib, "cib");

	if (is_cib) {
		fact_set_flag(facts, "configured", true);
		add_properties(cib, facts);
		add_nodes(cib, facts);
		FOR_EACH_ELEMENT(primitive, cib, "primitive")
		{
			add_resource(cib, primitive, facts);
		}
		settings_dependencies(cib, facts);
	}
	xmlFreeDoc(document);
	return is_cib;
}
