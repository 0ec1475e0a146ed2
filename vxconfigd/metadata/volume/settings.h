/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The settings that an administrator gives a volume, and where each of them goes along. Pure. */
#ifndef VX_VXCONFIGD_METADATA_VOLUME_SETTINGS_H
#define VX_VXCONFIGD_METADATA_VOLUME_SETTINGS_H

#include "vxha.pb-c.h"

enum setting_use {
	SETTING_SNAPSHOT = 1 << 0,  /* A new snapshot inherits it from its origin. */
	SETTING_REFRESH = 1 << 1,   /* A snapshot keeps it through a refresh or a restore. */
	SETTING_SUBVOLUME = 1 << 2, /* It passes between a volume and its subvolumes. */
	SETTING_BACKUP = 1 << 3,    /* A backup stores it. */
	/* A restore passes it as the attribute of that name to vxassist make, or to vxvol set. */
	SETTING_MAKE = 1 << 4,
	SETTING_SET = 1 << 5,
};

struct volume_setting {
	const char *name; /* of the field of Vx__Vol */
	unsigned int uses;
};

/* The last row has no name. */
extern const struct volume_setting volume_settings[];

#define for_each_setting(setting, use) \
	for (const struct volume_setting *(setting) = volume_settings; (setting)->name != NULL; \
	     (setting)++) \
		if (((setting)->uses & (use)) != 0)

const ProtobufCFieldDescriptor *volume_setting_field(const struct volume_setting *setting);
/* Replaces the settings that have this use. */
void volume_settings_copy(Vx__Vol *to, const Vx__Vol *from, enum setting_use use);

#endif
