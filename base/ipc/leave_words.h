/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The operands with which vxclustadm asks the master whether its node may leave (R32). */
#ifndef VX_BASE_IPC_LEAVE_WORDS_H
#define VX_BASE_IPC_LEAVE_WORDS_H

#define LEAVE_PROBE "probe"	   /* The node does not want to leave yet. */
#define LEAVE_ALL_STOP "allstop"   /* Pacemaker is stopping all other members too. */
#define LEAVE_STARTING "starting=" /* Pacemaker is starting this node, which is no member yet. */

#endif
