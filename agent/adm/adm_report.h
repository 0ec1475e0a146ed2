/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * vxclustadm reportfailure lets Pacemaker learn at once that this node has failed, and why.
 * reportrunning has it record a start of a resource that a probe has found running.
 */
#ifndef VX_AGENT_ADM_REPORT_H
#define VX_AGENT_ADM_REPORT_H

#include "agent/adm/adm.h"

adm_verb_fn adm_reportfailure, adm_reportrunning;

#endif
