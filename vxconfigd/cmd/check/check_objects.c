// SPDX-License-Identifier: GPL-2.0-or-later
/* R52: the rules on the parameters and constraints of resources, given the real groups and volumes.
 */
#include "vxconfigd/cmd/check/check_rules.h"

#include <stdio.h>
#include <string.h>

#include "base/limits.h"
#include "base/text.h"

#define RESTARTING_PARAMETERS "config diskgroup dgid volume device"
#define SEPARATORS ", \t\n"
#define NAME_SIZE 64

static const char *effect_of_change(const char *parameter)
{
	if (strcmp(parameter, "private") == 0) {
		return "A running resource changes only when you restart it, with its services";
	}
	return text_list_has(RESTARTING_PARAMETERS, parameter)
		       ? "That restarts the resource and the services that depend on it"
		       : "That restarts nothing";
}

static void advise_change(struct check *check, const char *parameter, const char *id)
{
	check_remedy(check, "Correct the parameter %s of %s. %s.", parameter, id,
		     effect_of_change(parameter));
}

/* ---- the real objects ---- */

/* Returns an imported group, or else the label of one that is not. id "": any. */
static const struct json_object *group_find(const struct check *check, const char *name,
					    const char *id)
{
	for (int pass = 0; pass < 2; pass++) {
		FACT_FOR_EACH (group, check->storage, pass == 0 ? "groups" : "labels") {
			if (fact_is(group, "name", name) &&
			    (id[0] == '\0' || fact_is(group, "id", id))) {
				return group;
			}
		}
	}
	return NULL;
}

/* The volumes of a group are known only where it is imported and enabled. */
static bool volumes_are_known(const struct check *check, const char *name)
{
	FACT_FOR_EACH (group, check->storage, "groups") {
		if (fact_is(group, "name", name)) {
			return fact_is(group, "disabled", "");
		}
	}
	return false;
}

static const struct json_object *volume_find(const struct check *check, const char *group,
					     const char *name)
{
	FACT_FOR_EACH (volume, check->storage, "volumes") {
		if (fact_is(volume, "group", group) && fact_is(volume, "name", name)) {
			return volume;
		}
	}
	return NULL;
}

static bool volume_is_missing(const struct check *check, const char *group, const char *name)
{
	return name[0] != '\0' && volumes_are_known(check, group) &&
	       volume_find(check, group, name) == NULL;
}

/* Without vxconfigd nothing is known, and the finding disks.paths says so. */
static bool group_is_missing(const struct check *check, const char *name)
{
	return name[0] != '\0' && fact_is(check->storage, "failure", "") &&
	       group_find(check, name, "") == NULL;
}

/* ---- parameters ---- */

static void check_values(struct check *check, const struct json_object *resource)
{
	const char *id = fact_text(resource, "id");

	FACT_FOR_EACH (fault, resource, "faults") {
		check_add(check, CHECK_ERROR, "resources.parameters",
			  "The parameter %s of %s is '%s', but must be %s.",
			  fact_text(fault, "name"), id, fact_text(fault, "value"),
			  fact_text(fault, "expected"));
		advise_change(check, fact_text(fault, "name"), id);
	}
	if (fact_count(resource, "unknown") > 0) {
		check_add(check, CHECK_WARNING, "resources.parameters",
			  "%s has parameters that its agent does not know: %s.", id,
			  check_names_of(resource, "unknown").text);
		check_remedy(check,
			     "Remove them, and see ocf_vxha_%s(7) for the right names. That can "
			     "restart the resource and the services that depend on it.",
			     fact_text(resource, "agent"));
	}
}

static void check_single(struct check *check, const struct json_object *resource)
{
	const struct json_object *values = fact_get(resource, "parameters");
	const bool is_single = fact_is(resource, "agent", "vxvol") ||
			       fact_is(resource, "agent", "vxtape") ||
			       fact_is(values, "activation", "ew");

	if ((is_single && fact_flag(resource, "runs_on_many")) ||
	    (fact_flag(values, "private") && fact_flag(resource, "cloned"))) {
		check_add(check, CHECK_ERROR, "resources.parameters",
			  "%s is for one node at a time, but is a clone.",
			  fact_text(resource, "id"));
		check_remedy(check, "Take it out of its clone. That can restart the services that "
				    "depend on it.");
	}
}

/* Resources with different activation modes may serve one group on different nodes. */
static bool resources_are_alike(const struct json_object *one, const struct json_object *other)
{
	static const char *const keys[] = { "diskgroup", "dgid", "volume", "activation" };
	const struct json_object *values = fact_get(one, "parameters");
	bool are_alike = !fact_is(values, "diskgroup", "") &&
			 fact_is(one, "agent", fact_text(other, "agent"));

	for (size_t i = 0; i < VX_COUNT_OF(keys); i++) {
		are_alike &=
			fact_is(values, keys[i], fact_text(fact_get(other, "parameters"), keys[i]));
	}
	return are_alike;
}

static void check_copy(struct check *check, const struct json_object *resource)
{
	const bool is_volume = fact_is(resource, "agent", "vxvol");

	FACT_FOR_EACH (earlier, check->pacemaker, "resources") {
		if (earlier == resource) {
			return;
		}
		if (resources_are_alike(earlier, resource)) {
			check_add(check, CHECK_WARNING, "resources.parameters",
				  "%s names the same %s as %s.", fact_text(resource, "id"),
				  is_volume ? "volume" : "disk group", fact_text(earlier, "id"));
			advise_change(check, is_volume ? "volume" : "diskgroup",
				      fact_text(resource, "id"));
			return;
		}
	}
}

static void check_volume_list(struct check *check, const struct json_object *resource,
			      const char *parameter)
{
	const struct json_object *values = fact_get(resource, "parameters");
	const char *group = fact_text(values, "diskgroup"), *list = fact_text(values, parameter);
	char name[NAME_SIZE];

	for (list += strspn(list, SEPARATORS); *list != '\0'; list += strspn(list, SEPARATORS)) {
		snprintf(name, sizeof(name), "%.*s", (int)strcspn(list, SEPARATORS), list);
		list += strcspn(list, SEPARATORS);
		if (volume_is_missing(check, group, name)) {
			check_add(check, CHECK_ERROR, "resources.parameters",
				  "The parameter %s of %s names %s, but disk group %s has no such "
				  "volume.",
				  parameter, fact_text(resource, "id"), name, group);
			advise_change(check, parameter, fact_text(resource, "id"));
		}
	}
}

static void check_vxdg(struct check *check, const struct json_object *resource)
{
	const struct json_object *values = fact_get(resource, "parameters");
	const char *id = fact_text(resource, "id"), *name = fact_text(values, "diskgroup");
	const struct json_object *named = group_find(check, name, "");
	const struct json_object *group = group_find(check, name, fact_text(values, "dgid"));

	if (group == NULL && named != NULL) {
		check_add(check, CHECK_ERROR, "resources.parameters",
			  "%s has dgid=%s, but disk group %s has the id %s.", id,
			  fact_text(values, "dgid"), name, fact_text(named, "id"));
		advise_change(check, "dgid", id);
	} else if (fact_get(group, "shared") != NULL && fact_get(values, "private") != NULL &&
		   fact_flag(group, "shared") == fact_flag(values, "private")) {
		check_add(check, CHECK_ERROR, "resources.parameters",
			  "Disk group %s is %s, but %s %s private=true.", name,
			  fact_flag(group, "shared") ? "shared" : "private", id,
			  fact_flag(group, "shared") ? "has" : "lacks");
		advise_change(check, "private", id);
	}
	check_volume_list(check, resource, "volumes");
	check_volume_list(check, resource, "io_test");
}

static void check_vxvol(struct check *check, const struct json_object *resource)
{
	const struct json_object *values = fact_get(resource, "parameters");
	const char *group = fact_text(values, "diskgroup"), *name = fact_text(values, "volume");
	const struct json_object *volume = volume_find(check, group, name);

	check_volume_list(check, resource, "volume");
	if (volume != NULL && !fact_flag(volume, "exclusive") &&
	    fact_flag(values, "require_exclusive")) {
		check_add(check, CHECK_ERROR, "resources.parameters",
			  "Volume %s/%s is not exclusive, so %s refuses to start.", group, name,
			  fact_text(resource, "id"));
		check_remedy(check, "Run vxvol -g %s set exclusive=on %s.", group, name);
	}
}

static void check_device(struct check *check, const struct json_object *device)
{
	const char *group = fact_text(device, "group"), *name = fact_text(device, "volume");

	if (group_is_missing(check, group) || volume_is_missing(check, group, name)) {
		check_add(check, CHECK_WARNING, "resources.parameters",
			  "%s names a device of volume %s/%s, but this node finds no such %s.",
			  fact_text(device, "resource"), group, name,
			  group_is_missing(check, group) ? "disk group" : "volume");
		check_remedy(check, "Make the volume, or correct the path. A new path restarts %s.",
			     fact_text(device, "resource"));
	}
}

void check_parameters(struct check *check)
{
	FACT_FOR_EACH (resource, check->pacemaker, "resources") {
		const char *group = fact_text(fact_get(resource, "parameters"), "diskgroup");

		check_values(check, resource);
		check_single(check, resource);
		check_copy(check, resource);
		if (group_is_missing(check, group)) {
			/* Its disks may be attached only to the nodes that run the resource. */
			check_add(check, CHECK_WARNING, "resources.parameters",
				  "%s names disk group %s, but no disk of this node belongs to it.",
				  fact_text(resource, "id"), group);
			advise_change(check, "diskgroup", fact_text(resource, "id"));
		} else if (fact_is(resource, "agent", "vxdg")) {
			check_vxdg(check, resource);
		} else if (fact_is(resource, "agent", "vxvol")) {
			check_vxvol(check, resource);
		}
	}
	FACT_FOR_EACH (device, check->pacemaker, "devices") {
		check_device(check, device);
	}
	check_else_ok(check, "resources.parameters", "The parameters are valid%s.",
		      fact_is(check->storage, "failure", "")
			      ? ", and match the disk groups and volumes that this node knows"
			      : "");
}

/* ---- constraints ---- */

static void check_missing(struct check *check, const struct json_object *missing)
{
	const char *dependent = fact_text(missing, "dependent");

	check_add(check, CHECK_WARNING, "resources.constraints",
		  "%s needs %s%s, but no mandatory %s.", dependent,
		  fact_flag(missing, "promoted") ? "the promoted instance of " : "",
		  fact_text(missing, "provider"),
		  fact_is(missing, "lacks", "order") ? "order makes it start later and stop earlier"
		  : fact_is(missing, "lacks", "colocation") ? "colocation keeps it on the same node"
							    : "order and colocation say so");
	check_remedy(check, "Type the lines for pcs or those for crmsh. Pacemaker %s %s%s.",
		     fact_flag(missing, "reorders") ? "can then restart" : "then stops or moves",
		     dependent,
		     fact_flag(missing, "reorders")
			     ? " and the rest of its group"
			     : " only if it runs without the other resource");
	check_commands(check, missing);
}

void check_constraints(struct check *check)
{
	FACT_FOR_EACH (missing, check->pacemaker, "missing") {
		const char *group = fact_text(missing, "group");

		if (group[0] == '\0' || fact_flag(group_find(check, group, ""), "shared")) {
			check_missing(check, missing);
		}
	}
	check_else_ok(check, "resources.constraints",
		      "Each resource is ordered after, and colocated with, what it needs of vxha.");
}
