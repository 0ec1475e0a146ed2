// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * Three verbs of vxclustadm need the libraries of Pacemaker, which take several times longer to
 * load than a monitor's question takes. So the program in sbin links this file in place of those
 * verbs, and runs the complete program for them.
 */
#include <errno.h>
#include <limits.h>
#include <string.h>
#include <unistd.h>

#include "agent/adm/adm_coverage.h"
#include "agent/adm/adm_fenced.h"
#include "agent/adm/adm_settings.h"
#include "base/child.h"

#define COMPLETE_PROGRAM "../lib/vxha/vxclustadm"

static int exec_complete(const struct adm_options *options, int count, char **word)
{
	char path[PATH_MAX];

	(void)count, (void)word;
	child_path_beside(COMPLETE_PROGRAM, path);
	if (path[0] == '/') { /* Without /proc, the path would depend on the working directory. */
		execv(path, options->argv);
	}
	return adm_error(ADM_EXEC, path, strerror(errno));
}

int adm_coverage(const struct adm_options *options, int count, char **word)
{
	return exec_complete(options, count, word);
}

int adm_fenced(const struct adm_options *options, int count, char **word)
{
	return exec_complete(options, count, word);
}

int adm_settings(const struct adm_options *options, int count, char **word)
{
	return exec_complete(options, count, word);
}
