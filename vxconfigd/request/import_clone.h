/* SPDX-License-Identifier: GPL-2.0-or-later */
/* vxdg -o useclonedev=on,updateid -n NEW import OLD: the step before the import itself (D35). */
#ifndef VX_VXCONFIGD_IMPORT_CLONE_H
#define VX_VXCONFIGD_IMPORT_CLONE_H

#include "vxconfigd/request/request_queue.h"

/*
 * Makes the clones of OLD's disks a deported group NEW, turns the request into a plain import of
 * that group, and plans it. done is as for request_plan().
 */
void import_clone(struct request *req, void (*done)(struct request *req, int error));

#endif
