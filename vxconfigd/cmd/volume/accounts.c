// SPDX-License-Identifier: GPL-2.0-or-later
/* Checks user= and group= against the accounts of this node. */
#include "vxconfigd/cmd/volume/accounts.h"

#include <grp.h>
#include <pwd.h>
#include <string.h>

#include "vxconfigd/cmd/cli/complain.h"

static bool account_is_missing(const char *key, const char *name)
{
	if (name[strspn(name, "0123456789")] == '\0') {
		return false; /* The planner checks the range, and refuses an empty value. */
	}
	if (strcmp(key, "user") == 0) {
		return getpwnam(name) == NULL;
	}
	return strcmp(key, "group") == 0 && getgrnam(name) == NULL;
}

int accounts_check(const Vx__Request *request, FILE *err)
{
	for (size_t i = 0; i < request->n_attr; i++) {
		const char *key = request->attr[i]->key;
		const char *name = request->attr[i]->value;

		if (account_is_missing(key, name)) {
			return complain(err, request->tool, SAY_ACCOUNT_UNKNOWN, key, name, key);
		}
	}
	return 0;
}
