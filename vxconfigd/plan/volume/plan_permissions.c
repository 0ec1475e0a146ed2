// SPDX-License-Identifier: GPL-2.0-or-later
/* The owner, group and mode of a volume's devices: the attributes user=, group= and mode=. */
#include "vxconfigd/plan/volume/plan_permissions.h"

#include "base/proto.h"

int plan_permissions(struct plan_work *work, Vx__Vol *vol)
{
	const struct attributes *attrs = &work->attrs;

	if (attrs->user.text == NULL && attrs->group.text == NULL && attrs->mode.text == NULL) {
		return 0;
	}
	if (attrs->user.text != NULL) {
		proto_string_set(&vol->user, attrs->user.text);
	}
	if (attrs->group.text != NULL) {
		proto_string_set(&vol->group, attrs->group.text);
	}
	vol->mode = value_or(&attrs->mode, vol->mode);
	return 0;
}

int plan_permissions_set(struct plan_work *work)
{
	const char *comment = work->attrs.comment.text;
	int error = 0;

	if (work->request->n_attr == 0) {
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
