/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The parameters of vxha's agents, and how their values may be spelt. The agents and vxdctl check
 * both ask here. Pure. */
#ifndef VX_AGENT_ADM_PARAMETERS_H
#define VX_AGENT_ADM_PARAMETERS_H

#include <stddef.h>

enum parameter_type {
	PARAMETER_NAME,
	PARAMETER_ID,
	PARAMETER_PATH,
	PARAMETER_BOOLEAN,
	PARAMETER_SECONDS,
	PARAMETER_ACTIVATION,
	PARAMETER_VOLUMES,
};

struct parameter {
	const char *agent, *name;
	enum parameter_type type;
	const char *fallback; /* NULL: the parameter is required. */
	const char *expected; /* ends the sentence "The value is not ..." */
};

/* Returns NULL after the last parameter of the last agent. */
const struct parameter *parameter_at(size_t index);

/* Returns true if the parameter names an object, and so is not reloadable. */
bool parameter_names_object(const struct parameter *parameter);

/*
 * Returns true if the value is valid. *out_text then has its one spelling: 1 or 0, seconds, a short
 * activation mode, or names with blanks between them. Otherwise it has the part that is wrong. An
 * empty value is valid unless the parameter is required. The caller frees the text, which is NULL
 * without memory.
 */
bool parameter_parse(const struct parameter *parameter, const char *value, char **out_text);

#endif
