// SPDX-License-Identifier: GPL-2.0-or-later
/* Compares a feature with the cluster's protocol, and refuses one that the protocol lacks. */
#include "vxconfigd/api/feature.h"

#include "base/limits.h"
#include "vxconfigd/api/messages.h"

static const struct {
	uint32_t protocol;
	const char *what;
} features[] = { [FEATURE_NONE] = { VX_PROTOCOL_MIN, NULL },
#define FEATURE_ROW(name, protocol, what) [FEATURE_##name] = { protocol, what },
		 FEATURES(FEATURE_ROW)
#undef FEATURE_ROW
};

uint32_t feature_protocol(enum feature feature)
{
	return features[feature].protocol;
}

bool protocol_has(uint32_t protocol, enum feature feature)
{
	return protocol >= feature_protocol(feature);
}

int feature_check(enum feature feature, uint32_t protocol, const char *tool, const char *subject,
		  Vx__Reply *reply)
{
	if (protocol_has(protocol, feature)) {
		return 0;
	}
	return message_add(reply, tool, MSG_SPACE_PROTOCOL, subject, protocol,
			   features[feature].what ?: tool, feature_protocol(feature));
}
