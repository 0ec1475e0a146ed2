// SPDX-License-Identifier: GPL-2.0-or-later
/* What a user may have meant by a word that a utility refuses. */
#include "vxconfigd/cmd/cli/suggest.h"

#include <ctype.h>
#include <string.h>
#include <sys/param.h>

#include "base/limits.h"
#include "base/text.h"
#include "vxconfigd/api/verb.h"
#include "vxconfigd/cmd/cli/complain.h"

#define VERB_LENGTH_MAX 24

static const struct {
	const char *tools, *words, *command;
} synonyms[] = {
	{ "vxassist vxvol", "create new lvcreate", "vxassist make" },
	{ "vxassist vxvol", "extend grow expand lvextend", "vxassist growby, or vxresize" },
	{ "vxassist vxvol", "reduce shrink lvreduce", "vxassist shrinkby, or vxresize" },
	{ "vxassist vxvol", "resize lvresize", "vxresize, or vxassist growto" },
	{ "vxassist vxvol", "rm remove delete del destroy lvremove", "vxassist remove volume" },
	{ "vxassist vxvol", "rename lvrename", "vxedit rename" },
	{ "vxassist vxvol vxplex", "list ls show display detail lvs", "vxprint -ht" },
	{ "vxassist vxvol vxplex", "repair rebuild re-add", "vxrecover" },
	{ "vxassist vxvol", "check scrub", "vxvol verify" },
	{ "vxassist vxvol", "activate assemble", "vxvol start" },
	{ "vxassist vxvol", "deactivate", "vxvol stop" },
	{ "vxassist vxvol vxdg vxdisk vxdctl", "status", "vxstatus" },
	{ "vxdg", "create make new vgcreate", "vxdg -s init" },
	{ "vxdg", "extend add vgextend", "vxdg adddisk" },
	{ "vxdg", "reduce vgreduce", "vxdg rmdisk" },
	{ "vxdg", "rm remove delete vgremove", "vxdg destroy, or vxdg rmdisk" },
	{ "vxdg", "export vgexport", "vxdg deport" },
	{ "vxdg", "merge vgmerge", "vxdg join" },
	{ "vxdg", "rename vgrename", "vxdg -n NEW-NAME deport" },
	{ "vxdg", "activate deactivate vgchange", "vxdg set activation=MODE" },
	{ "vxdg", "ls show display vgs", "vxdg list" },
	{ "vxdisk", "create pvcreate", "vxdisk setup" },
	{ "vxdisk", "remove delete pvremove zero-superblock", "vxdisk unsetup" },
	{ "vxdisk", "scan rescan pvscan", "vxdisk scandisks" },
	{ "vxdisk", "move pvmove", "vxevac" },
	{ "vxdisk", "ls show display examine pvs", "vxdisk list" },
	{ "vxplex", "fail detach", "vxplex det" },
	{ "vxplex", "add attach", "vxplex att" },
	{ "vxsnap", "create new", "vxsnap make" },
	{ "vxsnap", "merge revert rollback", "vxsnap restore" },
	{ "vxsnap", "rm remove delete", "vxedit -rf rm" },
	{ "vxedit", "remove delete", "vxedit rm" },
};

/* Counts insertions, deletions, substitutions and swaps of neighbours. Case does not matter. */
static size_t edit_distance(const char *typed, const char *verb)
{
	const size_t rows = strnlen(typed, VERB_LENGTH_MAX),
		     columns = strnlen(verb, VERB_LENGTH_MAX);
	size_t cost[VERB_LENGTH_MAX + 1][VERB_LENGTH_MAX + 1] = { { 0 } };

	for (size_t i = 0; i <= rows; i++) {
		for (size_t k = 0; k <= columns; k++) {
			if (i == 0 || k == 0) {
				cost[i][k] = i + k;
				continue;
			}

			const bool differs = tolower((unsigned char)typed[i - 1]) != verb[k - 1];

			cost[i][k] = MIN(cost[i - 1][k], cost[i][k - 1]) + 1;
			cost[i][k] = MIN(cost[i][k], cost[i - 1][k - 1] + differs);
			if (i > 1 && k > 1 && typed[i - 1] == verb[k - 2] &&
			    typed[i - 2] == verb[k - 1]) {
				cost[i][k] = MIN(cost[i][k], cost[i - 2][k - 2] + 1);
			}
		}
	}
	return cost[rows][columns];
}

void suggest_verb(const char *tool, const char *typed, char *out, size_t size)
{
	size_t limit = (strlen(typed) > 5 ? 2 : 1) + 1;

	out[0] = '\0';
	for (size_t i = 0; i < VX_COUNT_OF(synonyms); i++) {
		if (text_list_has(synonyms[i].tools, tool) &&
		    text_list_has(synonyms[i].words, typed)) {
			snprintf(out, size, "%s", synonyms[i].command);
			return;
		}
	}
	for (const struct verb *verb = NULL; (verb = verb_next(tool, verb)) != NULL;) {
		const size_t distance = edit_distance(typed, verb->name);

		if (distance < limit) {
			limit = distance;
			snprintf(out, size, "%s %s", tool, verb->name);
		}
	}
}

void suggest_volume_name(const Vx__Request *request, FILE *err)
{
	static const char *const directories[] = { "/dev/vx/dsk/", "/dev/vx/rdsk/",
						   "/dev/vx/blk/" };

	for (size_t i = 0; i < request->n_operand; i++) {
		for (size_t k = 0; k < VX_COUNT_OF(directories); k++) {
			const char *path = request->operand[i];

			if (strncmp(path, directories[k], strlen(directories[k])) != 0) {
				continue;
			}

			const char *group = path + strlen(directories[k]),
				   *slash = strchr(group, '/');

			if (slash != NULL) {
				complain(err, request->tool, SAY_VOLUME_PATH, path,
					 (int)(slash - group), group, slash + 1);
				return;
			}
		}
	}
}
