/* SPDX-License-Identifier: GPL-2.0-or-later */
/* vxclustadm parameters: checks an agent's parameters in the environment, and prints them. */
#ifndef VX_AGENT_ADM_ADM_PARAMETERS_H
#define VX_AGENT_ADM_ADM_PARAMETERS_H

#include "agent/adm/adm.h"

adm_verb_fn adm_parameters;

#endif
