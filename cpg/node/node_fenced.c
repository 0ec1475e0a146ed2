// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * R27: resets a node that was fenced by SCSI-3 reservations and still has writes under way.
 * Pacemaker unfences a node that comes back, and a write that waited in the kernel until then would
 * reach the disk. Only a reset cancels such a write.
 */
#include "cpg/node/node_inner.h"

#include <fcntl.h>
#include <string.h>
#include <sys/reboot.h>
#include <sys/stat.h>
#include <unistd.h>

#include "base/log.h"

#define INITIAL_PID_NAMESPACE 0xEFFFFFFCU /* the kernel's fixed inode number */
#define RESET_REASON \
	"this node is fenced and its writes to shared disks have not ended: it resets itself"

static void file_put(const char *path, const char *text)
{
	int fd = open(path, O_WRONLY | O_CLOEXEC);

	if (fd >= 0) {
		(void)!write(fd, text, strlen(text));
		close(fd);
	}
}

/*
 * reboot(2) shuts the devices down first, and would wait for the disks that hang. In a container
 * it ends only the container, whose host is not this node.
 */
static void machine_reset(void)
{
	struct stat st;

	if (stat("/proc/self/ns/pid", &st) == 0 && st.st_ino == INITIAL_PID_NAMESPACE) {
		file_put("/dev/kmsg", "<0>vxclustd: " RESET_REASON "\n");
		file_put("/proc/sysrq-trigger", "b");
	}
	(void)reboot(RB_AUTOBOOT);
}

static void fenced_on_deadline(void *ctx)
{
	struct node *node = ctx;

	if (!node->fenced.draining) {
		return;
	}
	machine_reset();
	log_err("the reset failed: switch this node off before its disks become reachable");
}

void node_fenced_suspect(struct node *node)
{
	if (fence_uses_reservations(node->fence) && !node->fenced.deadline.armed) {
		/* A line that is logged at the reset itself reaches no file. */
		log_warning("this node may be fenced: it resets itself unless its writes end "
			    "within %d ms",
			    VX_FENCED_DRAIN_MS);
		loop_timer_set(node->loop, &node->fenced.deadline, VX_FENCED_DRAIN_MS,
			       fenced_on_deadline, node);
	}
}

void node_fenced_confirm(struct node *node)
{
	if (fence_uses_reservations(node->fence)) {
		node_fenced_suspect(node);
		node_abort(node, "Pacemaker has fenced this node");
	}
}
