// SPDX-License-Identifier: GPL-2.0-or-later
/* The compatibility level of this node, as the utilities see it. */
#include "vxconfigd/cmd/cli/compat.h"

#include "base/conf/conf.h"
#include "base/limits.h"

static unsigned int known_level;

unsigned int compat_level(void)
{
	char reason[VX_REASON_MAX];
	struct conf *conf;

	if (known_level != 0) {
		return known_level;
	}
	known_level = 1;
	if (conf_read(NULL, &conf, reason) == 0) {
		known_level = conf_get_number(conf, CONF_compat);
		conf_free(conf);
	}
	return known_level;
}

void compat_level_set(unsigned int level)
{
	known_level = level;
}
