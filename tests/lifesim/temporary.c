// SPDX-License-Identifier: GPL-2.0-or-later
/* The group under a temporary name (D55). The story then has to find it under its own name again.
 */
#include "tests/lifesim/temporary.h"

#include <string.h>

#include "base/limits.h"
#include "tests/lifesim/application.h"
#include "tests/lifesim/host.h"
#include "tests/lifesim/player.h"
#include "tests/lifesim/san.h"
#include "tests/lifesim/tally.h"
#include "vxconfigd/format/disk_label.h"

#define NAME "guest"

static bool name_was_used;

static void labels_check(void)
{
	for (unsigned int i = 0; i < san.disk_count; i++) {
		struct disk_label label;
		struct disk_label_turn turn;
		char reason[VX_REASON_MAX];

		if (disk_label_pick(san.disk[i].bytes, &label, &turn, reason) == 0 &&
		    strcmp(label.group, NAME) == 0) {
			world_fail("NAME the label of %s has the temporary name", san.disk[i].name);
		}
	}
}

static void group_use(struct host *host)
{
	struct model_volume *volume = model_any(FOR_CHOICES);

	shell_run(host, "vxvol -g " NAME " startall");
	if (volume != NULL) {
		shell_run(host, "vxvol -g " NAME " set comment=visited %s", volume->vol->name);
		application_pass(host, volume, true);
	}
	thread_sleep(random_below(FOR_CHOICES, 3 * SECONDS));
}

void temporary_play_visit(const struct step *step)
{
	struct host *guest = step_host(step);

	name_was_used = true;
	if (shell_run(guest, "vxdg -t -n " NAME " -o degraded import data") == 0) {
		evaluates(NAME, true);
		group_use(guest);
	}
	labels_check();
}

void temporary_end(void)
{
	for (unsigned int i = 0; name_was_used && i < world.host_count; i++) {
		if (world.host[i].up) {
			shell_run(&world.host[i], "vxdg deport " NAME);
		}
	}
	labels_check();
}
