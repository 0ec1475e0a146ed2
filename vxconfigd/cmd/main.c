// SPDX-License-Identifier: GPL-2.0-or-later
/* The main() of each utility. */
#include "vxconfigd/cmd/cli/tool_run.h"

/* The linker gives this name to the function of one utility (cli/utilities.h). */
int utility_run(const struct tool_io *io, int argc, char **argv);

int main(int argc, char **argv)
{
	struct tool_io io;

	tool_io_init(&io);
	return utility_run(&io, argc, argv);
}
