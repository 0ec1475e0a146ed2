// SPDX-License-Identifier: GPL-2.0-or-later
/* The site of this node. */
#include "vxconfigd/state/node_site.h"

#include <errno.h>
#include <limits.h>
#include <stdio.h>
#include <string.h>

#include "base/errors.h"
#include "base/file_sum.h"
#include "base/limits.h"
#include "base/log.h"
#include "base/paths.h"
#include "base/text.h"

static char site[FILE_SUM_VALUE_SIZE];

void node_site_load(void)
{
	char path[PATH_MAX];

	snprintf(path, sizeof(path), "%s/" PATH_SITE, path_state_dir());
	site[0] = '\0';
	if (file_sum_load_value(path, site) == -VX_E_CORRUPT) {
		log_warning("%s is damaged, so this node has no site; set it again with: vxdctl "
			    "set site=NAME",
			    path);
	}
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
	char path[PATH_MAX], text[FILE_SUM_VALUE_FILE_SIZE];

	snprintf(path, sizeof(path), "%s/" PATH_SITE, path_state_dir());

	FILE *file = fopen(path, "we");

	if (file == NULL) {
		return -errno;
	}
	file_sum_format_value(name, text);
	fputs(text, file);
	if (fclose(file) != 0) {
		return -errno;
	}
	snprintf(site, sizeof(site), "%s", name);
	return 0;
}
