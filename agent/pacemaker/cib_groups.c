// SPDX-License-Identifier: GPL-2.0-or-later
/* Finds the disk groups that have a resource, and saves their list (T45). */
#include "agent/pacemaker/cib_groups.h"

#include <errno.h>
#include <fcntl.h>
#include <json-c/json_object.h>
#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/file.h>
#include <unistd.h>

#include "agent/pacemaker/cib_load.h"
#include "agent/pacemaker/cib_tree.h"
#include "base/facts.h"
#include "base/managed_groups.h"
#include "base/paths.h"

static void resource_print_group(const xmlNode *root, const xmlNode *resource, FILE *out)
{
	struct json_object *values = resource_parameters(root, resource);
	const char *dgid = fact_text(values, "dgid");
	const char *group = dgid[0] != '\0' ? dgid : fact_text(values, "diskgroup");

	if (group[0] != '\0' && strchr(group, '\n') == NULL) {
		fprintf(out, "%s\n", group);
	}
	json_object_put(values);
}

char *cib_groups_list(const char *xml, size_t length)
{
	char *list = NULL;
	size_t size = 0;
	FILE *out = open_memstream(&list, &size);

	if (out == NULL) {
		return NULL;
	}

	xmlDoc *document = cib_tree_parse(xml, length);
	const xmlNode *root = document != NULL ? xmlDocGetRootElement(document) : NULL;

	FOR_EACH_ELEMENT(resource, root, "primitive")
	{
		if (resource_has_agent(root, resource, "vxdg")) {
			resource_print_group(root, resource, out);
		}
	}
	xmlFreeDoc(document);
	if (fclose(out) != 0) {
		free(list);
		return NULL;
	}
	return list;
}

[[nodiscard]] static int groups_query_and_save(void)
{
	char *xml = NULL;
	size_t length = 0;

	if (cib_load_live(&xml, &length) != 0) {
		return managed_groups_save("");
	}

	char *list = cib_groups_list(xml, length);
	int error = list != NULL ? managed_groups_save(list) : -ENOMEM;

	free(list);
	free(xml);
	return error;
}

/* The lock keeps an older answer of Pacemaker from replacing a newer one. */
int cib_groups_refresh(void)
{
	char path[PATH_MAX];

	snprintf(path, sizeof(path), "%s/" PATH_MANAGED_GROUPS ".lock", path_run_dir());

	int fd = open(path, O_WRONLY | O_CREAT | O_CLOEXEC, 0600);

	if (fd < 0) {
		return errno == ENOENT ? 0 : -errno; /* No daemon has run since the boot. */
	}

	int error = flock(fd, LOCK_EX) == 0 ? groups_query_and_save() : -errno;

	close(fd);
	return error;
}
