// SPDX-License-Identifier: GPL-2.0-or-later
/* The site of this node. */
#include "vxconfigd/state/node_site.h"

#include <errno.h>
#include <limits.h>
#include <stdio.h>
#include <string.h>

#include "base/limits.h"
#include "base/paths.h"
#include "base/text.h"

static char site[VX_NAME_MAX + 2];

void node_site_load(void)
{
	char path[PATH_MAX];

	snprintf(path, sizeof(path), "%s/" PATH_SITE, path_state_dir());

	FILE *file = fopen(path, "re");

	if (file == NULL) {
		return;
	}
	if (fgets(site, sizeof(site), file) != NULL) {
		site[strcspn(site, "\n")] = '\0';
	}
	fclose(file);
	if (strlen(site) > VX_NAME_MAX || !text_is_plain(site)) {
		site[0] = '\0';
	}
}

const char *node_site(void)
{
	return site;
}

/* The site only steers reads, so the main thread does not wait for a flush. */
int node_site_set(const char *name)
{
	char path[PATH_MAX];

	snprintf(path, sizeof(path), "%s/" PATH_SITE, path_state_dir());

	FILE *file = fopen(path, "we");

	if (file == NULL) {
		return -errno;
	}
	fprintf(file, "%s\n", name);
	if (fclose(file) != 0) {
		return -errno;
	}
	snprintf(site, sizeof(site), "%s", name);
	return 0;
}
