// SPDX-License-Identifier: GPL-2.0-or-later
/* The owner, group and mode of a volume's devices: the attributes user=, group= and mode=. */
#include "vxconfigd/plan/plan_permissions.h"

#include <stdlib.h>
#include <string.h>

#include "base/proto.h"

#define ACCOUNT_BYTES_MAX 64
#define DIGITS "0123456789"
/* '@' and '\' occur in the names of directory services, '$' in those of machine accounts. */
#define ACCOUNT_CHARACTERS "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ" DIGITS "._-@\\$"

static int account_store(struct plan_work *work, const char *key, char **field)
{
	const char *name = plan_attr(work, key);

	if (name == NULL) {
		return 0;
	}

	size_t length = strlen(name);

	if (length == 0 || length > ACCOUNT_BYTES_MAX || name[0] == '-' ||
	    strspn(name, ACCOUNT_CHARACTERS) != length) {
		return plan_attr_bad(work, key, "a name of at most 64 characters or a number");
	}
	/* To chown(2), the highest number means "leave it as it is". */
	if (strspn(name, DIGITS) == length && strtoull(name, NULL, 10) >= UINT32_MAX) {
		return plan_attr_bad(work, key, "the highest id is 4294967294");
	}
	proto_string_set(field, name);
	return 0;
}

static int mode_store(struct plan_work *work, Vx__Vol *vol)
{
	const char *text = plan_attr(work, "mode");

	if (text == NULL) {
		return 0;
	}

	unsigned long mode = strtoul(text, NULL, 8);

	/* In the record, 0 stands for the default. */
	if (text[strspn(text, "01234567")] != '\0' || mode == 0 || mode > 0777) {
		return plan_attr_bad(work, "mode", "an octal number from 1 to 0777, such as 0660");
	}
	vol->mode = (uint32_t)mode;
	return 0;
}

static bool permissions_are_given(const struct plan_work *work)
{
	return plan_attr(work, "user") != NULL || plan_attr(work, "group") != NULL ||
	       plan_attr(work, "mode") != NULL;
}

int plan_permissions(struct plan_work *work, Vx__Vol *vol)
{
	if (permissions_are_given(work) && work->env->protocol < VX_PROTOCOL_IDENTITY) {
		return plan_say(work, PROTOCOL_LOW, vol->name, work->env->protocol,
				VX_PROTOCOL_IDENTITY);
	}

	int error = account_store(work, "user", &vol->user);

	error = error == 0 ? account_store(work, "group", &vol->group) : error;
	return error == 0 ? mode_store(work, vol) : error;
}

int plan_permissions_set(struct plan_work *work)
{
	const char *comment = NULL;
	int error = plan_attr_comment(work, &comment);

	if (error == 0 && work->request->n_attr == 0) {
		error = plan_say(
			work, USAGE,
			"vxedit set: name an attribute: user=NAME, group=NAME, "
			"mode=OCTAL, comment=TEXT, mirror=TAG; of a disk: spare, nohotuse, "
			"reserve or failing=on|off");
	}
	for (size_t i = 0; i < work->request->n_operand && error == 0; i++) {
		const char *name = work->request->operand[i];
		Vx__Vol *vol;

		if (config_dm(work->after, name) != NULL ||
		    config_plex(work->after, name) != NULL ||
		    config_sd(work->after, name) != NULL) {
			return plan_say(work, NO_VOLUME_ATTRIBUTES, name);
		}
		error = plan_find_whole(work, name, &vol);
		error = error == 0 ? plan_permissions(work, vol) : error;
		if (error == 0 && comment != NULL) {
			proto_string_set(&vol->comment, comment);
		}
	}
	return error;
}
