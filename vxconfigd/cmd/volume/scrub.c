// SPDX-License-Identifier: GPL-2.0-or-later
/* vxvol verifyall. Several nodes may run it at once: each skips what another one has begun. */
#include "vxconfigd/cmd/volume/scrub.h"

#include <stdlib.h>
#include <string.h>

#include "base/format/checksum_size.h"
#include "base/loop.h"
#include "base/proto.h"
#include "vxconfigd/api/request.h"
#include "vxconfigd/cmd/cli/complain.h"
#include "vxconfigd/cmd/cli/requests.h"
#include "vxconfigd/cmd/operation/copy_wait.h"
#include "vxconfigd/cmd/volume/verify_volume.h"
#include "base/model/volume.h"

#define DAY_S (UINT64_C(24) * 60 * 60)
#define AGE_DIGITS_MAX 4

/* A volume is not due if its last verification ended after before_s. */
static bool volume_is_due(const Vx__Config *config, const Vx__Vol *vol, uint64_t before_s)
{
	if (vol == NULL || vol->layered || !volume_is_started(vol) || !volume_is_active(vol) ||
	    vol->verify != 0 || (vol->scrub != NULL && vol->scrub->time_s > before_s)) {
		return false;
	}
	return volume_plexes(config, vol).current >
	       (volume_can_have_checksums(config, vol) ? 0 : 1);
}

/* V177: now and then the scrub also compares what the change maps call unwritten. */
static int scrub_request(const struct tool_io *io, const struct command *command,
			 Vx__Request request, const Vx__Scrub *last)
{
	char **flag = record_alloc(request.n_flag + 1, sizeof(*flag));

	for (size_t i = 0; i < request.n_flag; i++) {
		flag[i] = request.flag[i];
	}
	if (last != NULL && last->all_due_s != 0 && last->all_due_s <= clock_wall_ms() / 1000 &&
	    !request_flags(&request).takes_all) {
		flag[request.n_flag++] = "o:all";
	}
	request.flag = flag;

	int exit_code = verify_request(io, command, &request);

	free((void *)flag);
	return exit_code;
}

static int scrub_volume(const struct tool_io *io, const struct command *command, const Vx__Dg *dg,
			const Vx__Vol *vol, uint64_t before_s)
{
	Vx__Request request = *command_request(command);
	char *name = vol->name;
	Vx__Reply *now = NULL;

	request.txid = TXID_NEW();
	request_set_verb(&request, VERB_vxvol_verify);
	request.group = dg->name;
	request.operand = &name;
	request.n_operand = 1;
	request.n_attr = 0;

	int exit_code = copy_wait_query_volume(io, &request, name, &now);

	if (exit_code == 0 && now->n_group > 0 &&
	    volume_is_due(now->group[0]->config, reply_volume(now, name), before_s)) {
		exit_code = scrub_request(io, command, request, reply_volume(now, name)->scrub);
		fflush(io->out);
	}
	proto_free(now);
	return exit_code;
}

int scrub_run(const struct tool_io *io, const struct command *command)
{
	const Vx__Request *typed = command_request(command);
	const char *age = request_attr(typed, "age") ?: "0";
	size_t digits = strspn(age, "0123456789");
	Vx__Reply *groups = NULL;

	if (digits == 0 || digits > AGE_DIGITS_MAX || age[digits] != '\0') {
		return complain(io->err, typed->tool, MSG_USAGE,
				"verifyall: age= needs a number of days from 0 to 9999");
	}

	uint64_t before_s = (clock_wall_ms() / 1000) - (strtoull(age, NULL, 10) * DAY_S);
	int exit_code = copy_wait_query(io, typed, &groups);

	for (size_t g = 0; groups != NULL && g < groups->n_group; g++) {
		const Vx__Config *config = groups->group[g]->config;

		for_each_volume (vol, config) {
			int code = volume_is_due(config, vol, before_s)
					   ? scrub_volume(io, command, config->dg, vol, before_s)
					   : 0;

			exit_code = exit_code ?: code;
		}
	}
	proto_free(groups);
	return exit_code;
}
