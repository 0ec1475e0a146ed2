// SPDX-License-Identifier: GPL-2.0-or-later
/* Compares a feature with the cluster's protocol, and refuses one that the protocol lacks. */
#include "vxconfigd/api/feature.h"

#include "base/limits.h"
#include "vxconfigd/api/messages.h"

static const struct {
	uint32_t protocol;
	unsigned int message;
	const char *what;
} features[] = {
#define FEATURE_ROW(name, protocol, message, what) \
	[FEATURE_##name] = { protocol, MSG_##message, what },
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
	const char *what = features[feature].what ?: tool;
	enum vx_message_id message = features[feature].message;
	uint32_t needed = feature_protocol(feature);
	char text[VX_REASON_MAX];

	if (protocol_has(protocol, feature)) {
		return 0;
	}
	switch (features[feature].message) {
	case MSG_USAGE:
		snprintf(text, sizeof(text),
			 "%s before cluster protocol %u (vxdctl upgrade, once every node has the "
			 "newer program)",
			 what, needed);
		return message_add(reply, tool, MSG_USAGE, text);
	case MSG_PRIVATE_PROTOCOL:
		return message_add(reply, tool, MSG_PRIVATE_PROTOCOL, subject, what, needed,
				   protocol);
	case MSG_BUILD_PROTOCOL:
	case MSG_SPACE_PROTOCOL:
		return (message_add)(reply, tool, message, subject, protocol, what, needed);
	default:
		return (message_add)(reply, tool, message, subject, protocol, needed);
	}
}
