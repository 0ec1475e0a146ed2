// SPDX-License-Identifier: GPL-2.0-or-later
/* A utility asks for a relayout, and waits for its end. */
#include "vxconfigd/cmd/volume/relayout_wait.h"

#include "vxconfigd/api/request.h"
#include "vxconfigd/cmd/cli/complain.h"
#include "vxconfigd/cmd/cli/requests.h"
#include "vxconfigd/cmd/operation/copy_wait.h"
#include "vxconfigd/cmd/operation/interrupt_message.h"
#include "vxconfigd/metadata/record/record.h"
#include "vxconfigd/metadata/volume/relayout.h"

struct wait {
	const struct tool_io *io;
	const Vx__Request *request;
	uint64_t vol_rid;  /* 0 before the first poll */
	Vx__Geometry goal; /* without columns if the relayout had ended by then */
};

static int report_end(const struct wait *wait, const Vx__Config *config, const Vx__Vol *vol)
{
	const char *tool = wait->request->tool, *group = wait->request->group;
	FILE *err = wait->io->err;

	if (vol == NULL) {
		return complain(err, tool, MSG_RELAYOUT_ENDED, wait->request->operand[0],
				"the volume was removed");
	}
	const Vx__Relayout *relayout = vol->relayout;

	if (relayout == NULL) {
		return wait->goal.columns == 0 || volume_has_geometry(config, vol, &wait->goal)
			       ? 0
			       : complain(err, tool, MSG_RELAYOUT_ENDED, vol->name,
					  "it was reversed or cancelled");
	}
	if (!volume_is_started(vol)) {
		return complain(err, tool, MSG_RELAYOUT_HALTED, vol->name, "waits",
				"the volume was stopped", group, vol->name);
	}
	return complain(err, tool, MSG_RELAYOUT_HALTED, vol->name,
			relayout->is_stopped ? "has stopped" : "waits",
			relayout->obstacle[0] != '\0' ? relayout->obstacle : "its task was aborted",
			group, vol->name);
}

static int wait_check(void *ctx, struct copy_waiter *waiter, const Vx__Reply *reply)
{
	struct wait *wait = ctx;

	if (reply->n_group == 0 || reply->group[0]->config->n_dm == 0) {
		copy_waiter_erase(waiter);
		return complain(wait->io->err, wait->request->tool, MSG_GROUP_UNKNOWN,
				wait->request->group);
	}
	const Vx__Config *config = reply->group[0]->config;
	const Vx__Vol *vol = wait->vol_rid != 0 ? config_vol_rid(config, wait->vol_rid)
						: config_vol(config, wait->request->operand[0]);
	const Vx__Relayout *relayout = vol != NULL ? vol->relayout : NULL;

	if (wait->vol_rid == 0 && relayout != NULL) {
		wait->vol_rid = vol->rid;
		wait->goal.columns = relayout->to->columns;
		wait->goal.stripe_width = relayout->to->stripe_width;
		wait->goal.layered = relayout->to->layered;
	}
	if (relayout != NULL && !relayout->is_stopped && relayout->obstacle[0] == '\0' &&
	    volume_is_started(vol)) {
		copy_waiter_follow(waiter, vol->name);
		return COPY_WAIT_MORE;
	}
	copy_waiter_erase(waiter);
	return report_end(wait, config, vol);
}

int relayout_command(const struct tool_io *io, const struct command *command)
{
	struct tool_io verbose_io = *io;
	struct wait wait = { &verbose_io, command_request(command), 0, VX__GEOMETRY__INIT };

	verbose_io.client.progress |= command_has(command, "verbose");

	int exit_code = request_send_and_print(&verbose_io.client, wait.request,
					       command_changes(command), io->out);

	if (exit_code != 0 || !command_changes(command) || command_is_background(command)) {
		return exit_code;
	}
	FILE *text = interrupt_message_open();

	fflush(io->out);
	complain(text, wait.request->tool, SAY_COPY_GOES_ON);
	interrupt_message_arm(text);
	exit_code = copy_wait(&verbose_io, wait.request, wait_check, &wait);
	interrupt_message_disarm();
	return exit_code;
}
