/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Marks a place where a simulator can drop a rule. tests/sim/mutants.h lists them. */
#ifndef VX_BASE_MUTANT_H
#define VX_BASE_MUTANT_H

#ifndef VX_MUTANTS
#define MUTANT(name) false
#endif
/* The build of vxlifesim finds its files by this name. */
#define LIFE_MUTANT(name) MUTANT(name)

#endif
