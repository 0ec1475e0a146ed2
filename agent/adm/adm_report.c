// SPDX-License-Identifier: GPL-2.0-or-later
/* vxclustadm reportfailure (R50) and reportrunning. */
#include "agent/adm/adm_report.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include <json-c/json_object.h>

#include "agent/pacemaker/cib_tree.h"
#include "agent/pacemaker/executor.h"
#include "agent/pacemaker/instance.h"
#include "base/facts.h"
#include "base/process/capture.h"
#include "base/timeouts.h"

#define PARAMETER_PREFIX "OCF_RESKEY_"
#define META_PREFIX PARAMETER_PREFIX "CRM_meta_"
#define START_POLL_US 500000
#define START_POLLS_MAX 20

/* Returns NULL after it has printed the error. */
static xmlDoc *report_read_cib(void)
{
	struct capture query = { .argv = (const char *const[]){ "cibadmin", "--query", NULL } };

	capture_run(&query, 1, VX_TOOL_MS);

	xmlDoc *document = query.status == 0 ? cib_tree_parse(query.out, strlen(query.out)) : NULL;

	if (document == NULL) {
		adm_error(ADM_COVERAGE_CIB, query.timed_out ? "no answer" : query.err);
	}
	capture_free(&query, 1);
	return document;
}

/* crm_resource can give no reason, but a recovery without one is better than a late one. */
static int report_without_reason(const char *resource, const char *node)
{
	struct capture tool = { .argv = (const char *const[]){ "crm_resource", "--fail", "-r",
							       resource, "-N", node, NULL } };

	capture_run(&tool, 1, VX_TOOL_MS);

	const int code = tool.status == 0 ? 0 : adm_error(ADM_REPORT, resource, tool.err);

	capture_free(&tool, 1);
	return code;
}

static int report_instance(const xmlNode *cib, const struct instance *instance, const char *node)
{
	struct json_object *parameters = resource_parameters(cib, instance->primitive);
	const int error = executor_monitor(instance->id, parameters);

	json_object_put(parameters);
	return error == 0 ? 0 : report_without_reason(instance->id, node);
}

/* A start that is under way gets the time to fail with a reason of its own. */
int adm_reportfailure(const struct adm_options *, int, char **word)
{
	for (int polls = 0;; polls++) {
		xmlDoc *document = report_read_cib();

		if (document == NULL) {
			return 1;
		}

		const xmlNode *cib = xmlDocGetRootElement(document);
		const struct instance instance = instance_find(cib, word[0]);

		if (instance.state != INSTANCE_STARTING || polls == START_POLLS_MAX) {
			const int code = instance.state == INSTANCE_NONE
						 ? 0
						 : report_instance(cib, &instance, word[0]);

			xmlFreeDoc(document);
			return code;
		}
		xmlFreeDoc(document);
		usleep(START_POLL_US);
	}
}

/* The input is an environment, with a null byte after each variable. */
static struct json_object *report_read_parameters(FILE *in)
{
	struct json_object *parameters = facts_new();
	char *variable = NULL;
	size_t size = 0;

	while (getdelim(&variable, &size, '\0', in) > 0) {
		char *equals = strchr(variable, '=');

		if (equals != NULL &&
		    strncmp(variable, PARAMETER_PREFIX, strlen(PARAMETER_PREFIX)) == 0 &&
		    strncmp(variable, META_PREFIX, strlen(META_PREFIX)) != 0) {
			*equals = '\0';
			json_object_object_add(parameters, variable + strlen(PARAMETER_PREFIX),
					       json_object_new_string(equals + 1));
		}
	}
	free(variable);
	return parameters;
}

int adm_reportrunning(const struct adm_options *, int, char **word)
{
	struct json_object *parameters = report_read_parameters(stdin);
	const int error = executor_record_reload(word[0], parameters);

	json_object_put(parameters);
	return error == 0 ? 0 : adm_error(ADM_REPORT_RUNNING, word[0], strerror(-error));
}
