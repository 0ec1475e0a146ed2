/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The resource of a disk group in Pacemaker's configuration (T45). */
#ifndef VX_TESTS_LIFESIM_RESOURCES_H
#define VX_TESTS_LIFESIM_RESOURCES_H

/* Renews the running host's list of such groups, as its fencing helper would. */
void resources_refresh(void);

#endif
