// SPDX-License-Identifier: GPL-2.0-or-later
/* Finds the fencing methods that leave the node running. */
#include "agent/pacemaker/fence_methods.h"

#include <regex.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>

#include "agent/pacemaker/cib.h"
#include "agent/pacemaker/cib_load.h"
#include "agent/pacemaker/cib_tree.h"
#include "base/array.h"
#include "base/errors.h"
#include "base/limits.h"
#include "base/proto.h"

#define LIST_SEPARATORS ", \t\n"

enum device_kind {
	DEVICE_ENDS_NODE,
	DEVICE_RESERVATION,
	DEVICE_FABRIC,
	DEVICE_NETWORK,
	DEVICE_CONDITION, /* decides whether its level may go on, and does nothing to the node */
};

/* ---- fence devices ---- */

/* The fence agents take these words for a flag that is set. */
static bool device_has_flag(const xmlNode *root, const xmlNode *device, const char *name)
{
	const char *value = resource_parameter(root, device, name);

	return strcmp(value, "1") == 0 || strcasecmp(value, "yes") == 0 ||
	       strcasecmp(value, "on") == 0 || strcasecmp(value, "true") == 0;
}

static enum device_kind device_kind(const xmlNode *root, const xmlNode *device)
{
	static const struct {
		const char *type;
		enum device_kind kind;
	} known[] = {
		{ "fence_scsi", DEVICE_RESERVATION },	 { "fence_mpath", DEVICE_RESERVATION },
		{ "fence_brocade", DEVICE_FABRIC },	 { "fence_cisco_mds", DEVICE_FABRIC },
		{ "fence_sanbox2", DEVICE_FABRIC },	 { "fence_ifmib", DEVICE_FABRIC },
		{ "fence_aws_vpc_net", DEVICE_NETWORK },
	};
	const char *type = element_value(resource_template(root, device), "type");

	for (size_t i = 0; i < VX_COUNT_OF(known); i++) {
		if (strcmp(type, known[i].type) == 0) {
			return known[i].kind;
		}
	}
	if (strcmp(type, "fence_azure_arm") == 0 &&
	    (device_has_flag(root, device, "network-fencing") ||
	     device_has_flag(root, device, "network_fencing"))) {
		return DEVICE_NETWORK;
	}
	if (strstr(type, "fence_heuristics") == type) {
		return DEVICE_CONDITION;
	}
	return strcmp(resource_pair(root, device, "meta_attributes", "provides"), "unfencing") == 0
		       ? DEVICE_FABRIC
		       : DEVICE_ENDS_NODE;
}

/* The fencer does not use a device that is disabled, by itself or by its group or clone. */
static bool device_is_disabled(const xmlNode *device)
{
	for (const xmlNode *at = device; at != NULL && at->type == XML_ELEMENT_NODE;
	     at = at->parent) {
		const char *role = element_pair(at, "meta_attributes", "target-role");

		if (role != NULL) {
			return strcasecmp(role, "Stopped") == 0;
		}
	}
	return false;
}

static void method_add_disks(struct fence_method *method, const xmlNode *root,
			     const xmlNode *device)
{
	char *copy = proto_string(resource_parameter(root, device, "devices")), *rest = NULL;

	for (char *path = strtok_r(copy, LIST_SEPARATORS, &rest); path != NULL;
	     path = strtok_r(NULL, LIST_SEPARATORS, &rest)) {
		PROTO_ADD(method->disk, method->disk_count, proto_string(path));
	}
	free(copy);
}

static void methods_add_keys(struct fence_methods *methods, const xmlNode *root,
			     const xmlNode *device)
{
	struct fence_keys keys = {
		.host_map = proto_string(resource_parameter(root, device, "pcmk_host_map")),
		.host_list = proto_string(resource_parameter(root, device, "pcmk_host_list")),
		.key = proto_string(resource_parameter(root, device, "key")),
	};

	if (keys.key[0] != '\0') {
		keys.scheme = KEYS_FIXED;
	} else if (strcmp(element_value(resource_template(root, device), "type"), "fence_mpath") ==
		   0) {
		keys.scheme = KEYS_BY_MAP;
	} else if (strcmp(resource_parameter(root, device, "key_value"), "hash") == 0) {
		keys.scheme = KEYS_BY_HASH;
	}
	PROTO_ADD(methods->keys, methods->keys_count, keys);
}

/* ---- methods ---- */

static void method_free(struct fence_method *method)
{
	list_free((void **)method->disk, method->disk_count);
	free(method->name);
}

/* Returns a bit for each kind of the devices. One that cannot be used counts as ending the node. */
static unsigned int devices_kinds(const xmlNode *root, const char *ids)
{
	char *copy = proto_string(ids), *rest = NULL;
	unsigned int kinds = 0;

	for (char *id = strtok_r(copy, LIST_SEPARATORS, &rest); id != NULL;
	     id = strtok_r(NULL, LIST_SEPARATORS, &rest)) {
		const xmlNode *device = element_find(root, "primitive", id);

		kinds |= 1u << (device == NULL || device_is_disabled(device)
					? DEVICE_ENDS_NODE
					: device_kind(root, device));
	}
	free(copy);
	return kinds;
}

/* Adds the method that these devices make together, unless it ends the node or cannot succeed. */
static void methods_add(struct fence_methods *methods, const xmlNode *root, const char *ids)
{
	const unsigned int kinds = devices_kinds(root, ids);
	bool is_other =
		(kinds & 1u << DEVICE_ENDS_NODE) != 0 || (kinds & ~(1u << DEVICE_CONDITION)) == 0;

	for (size_t i = 0; i < methods->count; i++) {
		is_other |= strcmp(methods->method[i].name, ids) == 0;
	}
	if (is_other) {
		return;
	}

	struct fence_method method = {
		.name = proto_string(ids),
		.cut = (kinds & 1u << DEVICE_FABRIC) != 0	 ? CUTS_FABRIC
		       : (kinds & 1u << DEVICE_RESERVATION) != 0 ? CUTS_KEY
								 : CUTS_NETWORK,
	};
	char *copy = proto_string(ids), *rest = NULL;

	for (char *id = strtok_r(copy, LIST_SEPARATORS, &rest);
	     id != NULL && method.cut == CUTS_KEY; id = strtok_r(NULL, LIST_SEPARATORS, &rest)) {
		const xmlNode *device = element_find(root, "primitive", id);

		if (device_kind(root, device) == DEVICE_RESERVATION) {
			method_add_disks(&method, root, device);
			methods_add_keys(methods, root, device);
		}
	}
	free(copy);
	PROTO_ADD(methods->method, methods->count, method);
}

static bool level_matches_attribute(const xmlNode *level, const xmlNode *node)
{
	const char *name = element_value(level, "target-attribute");
	const char *value = element_pair(node, "instance_attributes", name);

	return value != NULL && strcmp(value, element_value(level, "target-value")) == 0;
}

static bool level_applies(const xmlNode *level, const xmlNode *node)
{
	const char *name = element_value(node, "uname");
	const char *pattern = element_value(level, "target-pattern");
	bool matches = false;
	regex_t regex;

	if (pattern[0] != '\0' && regcomp(&regex, pattern, REG_EXTENDED | REG_NOSUB) == 0) {
		matches = regexec(&regex, name, 0, NULL, 0) == 0;
		regfree(&regex);
	}
	return matches || strcasecmp(element_value(level, "target"), name) == 0 ||
	       level_matches_attribute(level, node);
}

/* Without a level for a node, the fencer takes any one device that can fence it. */
static bool topology_has_all_nodes(const xmlNode *root)
{
	bool has_any = false;

	FOR_EACH_ELEMENT(node, root, "node")
	{
		bool has_level = strcmp(element_value(node, "type"), "remote") == 0;

		FOR_EACH_ELEMENT(level, root, "fencing-level")
		{
			has_level |= level_applies(level, node);
		}
		if (!has_level) {
			return false;
		}
		has_any = true;
	}
	return has_any;
}

static void methods_find(struct fence_methods *methods, const xmlNode *root)
{
	FOR_EACH_ELEMENT(level, root, "fencing-level")
	{
		methods_add(methods, root, element_value(level, "devices"));
	}
	if (topology_has_all_nodes(root)) {
		return;
	}
	FOR_EACH_ELEMENT(device, root, "primitive")
	{
		if (device_kind(root, device) != DEVICE_ENDS_NODE) {
			methods_add(methods, root, element_value(device, "id"));
		}
	}
}

bool fence_methods_reserve(const struct fence_methods *methods)
{
	return methods->keys_count > 0;
}

int fence_methods_parse(const char *xml, size_t length, struct fence_methods *out_methods)
{
	xmlDoc *doc = cib_tree_parse(xml, length);
	const xmlNode *root = doc != NULL ? xmlDocGetRootElement(doc) : NULL;

	*out_methods = (struct fence_methods){ 0 };
	if (root != NULL) {
		methods_find(out_methods, root);
	}
	xmlFreeDoc(doc);
	return root != NULL ? 0 : -VX_E_SYNTAX;
}

int fence_methods_load(struct fence_methods *out_methods)
{
	char *xml = NULL;
	size_t length = 0;
	int rc = cib_load(&xml, &length);

	*out_methods = (struct fence_methods){ 0 };
	if (rc == 0) {
		struct cib cib;

		cib_parse(xml, &cib);
		rc = fence_methods_parse(xml, length, out_methods);
		out_methods->is_disabled = cib.fencing_disabled;
	}
	free(xml);
	return rc;
}

void fence_methods_free(struct fence_methods *methods)
{
	for (size_t i = 0; i < methods->count; i++) {
		method_free(&methods->method[i]);
	}
	for (size_t i = 0; i < methods->keys_count; i++) {
		free(methods->keys[i].host_map);
		free(methods->keys[i].host_list);
		free(methods->keys[i].key);
	}
	free(methods->keys);
	free(methods->method);
	*methods = (struct fence_methods){ 0 };
}
