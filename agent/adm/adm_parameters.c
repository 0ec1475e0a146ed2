// SPDX-License-Identifier: GPL-2.0-or-later
/* vxclustadm parameters: checks an agent's parameters in the environment, and prints them. */
#include "agent/adm/adm_parameters.h"

#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "agent/adm/parameters.h"

#define VARIABLE_SIZE 64
/* No object has this name, so a monitor or a stop finds the resource stopped. */
#define NO_OBJECT "%"

static bool print_parameter(const struct parameter *parameter)
{
	char variable[VARIABLE_SIZE], *text = NULL;

	snprintf(variable, sizeof(variable), "OCF_RESKEY_%s", parameter->name);

	const char *value = getenv(variable);
	const bool is_valid = parameter_parse(parameter, value != NULL ? value : "", &text);
	const bool names_object = parameter_names_object(parameter);

	if (text == NULL) {
		return false;
	}
	if (is_valid) {
		printf("%s=%s\n", parameter->name, text);
	} else {
		printf("%s=%s\n", parameter->name, names_object ? NO_OBJECT : "");
		printf("%s=%s: '%.*s' is not %s\n", names_object ? "invalid" : "wrong",
		       parameter->name, (int)strcspn(text, "\n"), text, parameter->expected);
	}
	free(text);
	return true;
}

int adm_parameters(const struct adm_options *options, int count, char **word)
{
	bool is_known = false;

	(void)options, (void)count;
	for (size_t i = 0; parameter_at(i) != NULL; i++) {
		if (strcmp(parameter_at(i)->agent, word[0]) != 0) {
			continue;
		}
		is_known = true;
		if (!print_parameter(parameter_at(i))) {
			return adm_error(ADM_OUTPUT, strerror(ENOMEM));
		}
	}
	return is_known ? 0 : adm_error(ADM_USAGE, "parameters: give the name of an agent of vxha");
}
