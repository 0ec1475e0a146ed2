/* SPDX-License-Identifier: GPL-2.0-or-later */
/* R21: what each cluster protocol has brought. Below its protocol a feature is not used. Pure. */
#ifndef VX_VXCONFIGD_API_FEATURE_H
#define VX_VXCONFIGD_API_FEATURE_H

#include <stdint.h>

#include "base/limits.h"
#include "vxha.pb-c.h"

/*
 * X(name, protocol, the feature's name in the refusal or NULL for the utility's)
 *
 * Only what came after VX_PROTOCOL_MIN has a row. docs/upgrading.md lists the same features.
 */
#define FEATURES(X) X(SOLE_USER, 29, NULL)

enum feature {
	FEATURE_NONE, /* Every protocol has it. */
#define FEATURE_ENUM(name, ...) FEATURE_##name,
	FEATURES(FEATURE_ENUM)
#undef FEATURE_ENUM
};

/* Returns the protocol that has brought the feature. */
uint32_t feature_protocol(enum feature feature);
bool protocol_has(uint32_t protocol, enum feature feature);

/*
 * Returns 0 if the protocol has the feature, and else the error of the refusal that it adds to the
 * reply. The subject is the disk group.
 */
[[nodiscard]] int feature_check(enum feature feature, uint32_t protocol, const char *tool,
				const char *subject, Vx__Reply *reply);

#endif
