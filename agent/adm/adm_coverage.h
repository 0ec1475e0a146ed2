/* SPDX-License-Identifier: GPL-2.0-or-later */
/* vxclustadm coverage: does fencing by SCSI-3 reservations protect the shared disks? */
#ifndef VX_AGENT_ADM_COVERAGE_H
#define VX_AGENT_ADM_COVERAGE_H

#include "agent/adm/adm.h"

/* Returns 0, VX_EXIT_UNCOVERED, or 1 if it cannot tell. */
adm_verb_fn adm_coverage;

#endif
