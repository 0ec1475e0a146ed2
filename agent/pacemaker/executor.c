// SPDX-License-Identifier: GPL-2.0-or-later
/* The only file that uses the library of Pacemaker's executor. */
#include "agent/pacemaker/executor.h"

#include <errno.h>
#include <poll.h>

#include <crm/lrmd.h>
#include <json-c/json_object.h>
#include <json-c/linkhash.h>

#include "base/timeouts.h"

/* The library's callback has no context. */
static int awaited_call;

static void executor_on_event(lrmd_event_data_t *event)
{
	if (event->type == lrmd_event_exec_complete && event->call_id == awaited_call) {
		awaited_call = 0;
	}
}

/* Pacemaker compares the parameters with the configured ones, but leaves out meta attributes. */
static lrmd_key_value_t *executor_parameters(struct json_object *parameters, const char *meta)
{
	lrmd_key_value_t *list = lrmd_key_value_add(NULL, meta, "1");

	json_object_object_foreach(parameters, name, value)
	{
		list = lrmd_key_value_add(list, name, json_object_get_string(value));
	}
	return list;
}

/* Without an interval the agent would take the action for a probe. */
int executor_monitor(const char *resource, struct json_object *parameters)
{
	struct pollfd event = { .fd = -1, .events = POLLIN };
	lrmd_t *api = lrmd_api_new();

	if (api == NULL) {
		return -ENOMEM;
	}
	awaited_call = 0;
	if (api->cmds->connect(api, "vxclustadm", &event.fd) == 0) {
		api->cmds->set_callback(api, executor_on_event);
		awaited_call = api->cmds->exec(
			api, resource, "monitor", NULL, 0, VX_MONITOR_NOW_MS, 0, lrmd_opt_none,
			executor_parameters(parameters, "CRM_meta_interval"));
	}

	const bool is_taken = awaited_call > 0;

	while (awaited_call > 0 && poll(&event, 1, VX_MONITOR_NOW_MS) > 0 && lrmd_dispatch(api)) {
	}
	lrmd_api_delete(api);
	return is_taken ? 0 : -ENOTCONN;
}

int executor_record_reload(const char *resource, struct json_object *parameters)
{
	lrmd_t *api = lrmd_api_new();
	int fd = -1;

	if (api == NULL) {
		return -ENOMEM;
	}

	const bool is_taken =
		api->cmds->connect(api, "vxclustadm", &fd) == 0 &&
		api->cmds->exec(api, resource, "reload-agent", NULL, 0, VX_MONITOR_NOW_MS, 0,
				lrmd_opt_none,
				executor_parameters(parameters, "CRM_meta_vxha_record_only")) > 0;

	lrmd_api_delete(api);
	return is_taken ? 0 : -ENOTCONN;
}
