// SPDX-License-Identifier: GPL-2.0-or-later
/* Operands of the form GROUP/NAME. */
#include "vxconfigd/cmd/cli/qualified_name.h"

#include <string.h>

#include "base/proto.h"
#include "vxconfigd/cmd/cli/default_group.h"

/* The help of a verb says where it takes a path. vxdisk also takes a device for a DISK. */
static bool verb_takes_path(const struct verb *verb, size_t index)
{
	const char *operands = verb->operands ?: "";

	return strcmp(verb->tool, "vxdisk") == 0 || strstr(operands, "DEVICE") != NULL ||
	       (index == 0 && strncmp(operands, "DIRECTORY", strlen("DIRECTORY")) == 0);
}

void qualified_name_split(const struct verb *verb, Vx__Request *request, char *word)
{
	const bool is_source = strncmp(word, "source=", strlen("source=")) == 0;
	char *group = word + (is_source ? strlen("source=") : word[0] == '!');
	char *slash = group + strspn(group, NAME_CHARACTERS);

	if (verb->group == GROUP_UNUSED || verb_takes_path(verb, request->n_operand) ||
	    slash == group || *group == '.' || *slash != '/') {
		return;
	}

	const size_t length = strspn(slash + 1, NAME_CHARACTERS);
	const char next = slash[1 + length];

	/* In "source=db/newvol=x" the slash begins the next attribute. */
	if (length == 0 || (next != '\0' && next != (is_source ? '/' : '='))) {
		return;
	}
	*slash = '\0';
	if (request->group[0] != '\0' && strcmp(request->group, group) != 0) {
		*slash = '/';
		return;
	}
	proto_string_set(&request->group, group);
	memmove(group, slash + 1, strlen(slash + 1) + 1);
}
