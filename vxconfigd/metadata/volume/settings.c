// SPDX-License-Identifier: GPL-2.0-or-later
/* The table of a volume's settings. test_cmd_settings.c lists the other fields of a volume. */
#include "vxconfigd/metadata/volume/settings.h"

#include "base/proto.h"

#define KEPT (SETTING_REFRESH | SETTING_BACKUP)

const struct volume_setting volume_settings[] = {
	{ "usetype", KEPT | SETTING_SNAPSHOT | SETTING_SUBVOLUME | SETTING_MAKE },
	{ "comment", KEPT | SETTING_MAKE },
	{ "tag", KEPT },
	/* These control the access to it. */
	{ "user", KEPT | SETTING_SNAPSHOT | SETTING_MAKE },
	{ "group", KEPT | SETTING_SNAPSHOT | SETTING_MAKE },
	{ "mode", KEPT | SETTING_SNAPSHOT | SETTING_MAKE },
	{ "exclusive", KEPT | SETTING_SNAPSHOT },
	{ "declared_shared", KEPT | SETTING_SNAPSHOT },
	{ "block", KEPT | SETTING_SNAPSHOT | SETTING_MAKE },
	/* These belong to whichever volume has the mirrors. */
	{ "mirror_across", KEPT | SETTING_SUBVOLUME },
	{ "allsites", KEPT | SETTING_SUBVOLUME },
	{ "siteconsistent", KEPT | SETTING_SUBVOLUME },
	{ "checksums", KEPT | SETTING_SUBVOLUME | SETTING_SET },
	{ "read_policy", KEPT | SETTING_SUBVOLUME },
	{ "prefer_plex", SETTING_REFRESH }, /* The plexes of another volume have other names. */
	{ 0 },
};

const ProtobufCFieldDescriptor *volume_setting_field(const struct volume_setting *setting)
{
	return protobuf_c_message_descriptor_get_field_by_name(&vx__vol__descriptor, setting->name);
}

void volume_settings_copy(Vx__Vol *to, const Vx__Vol *from, enum setting_use use)
{
	Vx__Vol *copy = proto_clone(from);

	for_each_setting (setting, use) {
		proto_swap_field(to, copy, volume_setting_field(setting));
	}
	proto_free(copy);
}
