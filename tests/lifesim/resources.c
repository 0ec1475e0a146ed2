// SPDX-License-Identifier: GPL-2.0-or-later
/* The resource of the group "data". It is never started: the script sets the modes. */
#include "tests/lifesim/resources.h"

#include <errno.h>
#include <string.h>

#include "agent/pacemaker/cib_groups.h"
#include "tests/lifesim/host.h"
#include "tests/lifesim/player.h"
#include "tests/lifesim/wrap.h"

#define RESOURCE \
	"<resources><primitive id='vxdg-data' class='ocf' provider='vxha' type='vxdg'>" \
	"<instance_attributes><nvpair name='diskgroup' value='data'/></instance_attributes>" \
	"</primitive></resources>"
#define NOTICE_US (4 * SECONDS) /* Each supervisor has run by then. */

static const char *configuration; /* NULL: the script has made none */

WRAP(int, cib_load_live, char **out_xml, size_t *out_length)
{
	if (configuration == NULL) {
		return -ENOTCONN;
	}
	*out_xml = strdup(configuration);
	*out_length = strlen(configuration);
	return *out_xml != NULL ? 0 : -ENOMEM;
}

void resources_refresh(void)
{
	if (configuration != NULL && cib_groups_refresh() != 0) {
		world_fail("SETUP cannot write the list of the groups that have a resource");
	}
}

void resources_play_create(const struct step *)
{
	configuration = RESOURCE;
	thread_sleep(NOTICE_US);
}

void resources_play_delete(const struct step *)
{
	configuration = "<resources/>";
	thread_sleep(NOTICE_US);
}
