// SPDX-License-Identifier: GPL-2.0-or-later
/* The AgentX session with snmpd. */
#include "agent/snmp/agentx.h"

/* net-snmp's headers need this order. */
#include <net-snmp/net-snmp-config.h>

#include <net-snmp/net-snmp-includes.h>

#include <net-snmp/agent/net-snmp-agent-includes.h>

#include <errno.h>
#include <net-snmp/agent/agent_callbacks.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/select.h>

#include "base/limits.h"

#define APPLICATION "vxsnmpd"
#define PING_S 5 /* also the time between two attempts to connect */

#define VXHA_MIB 1, 3, 6, 1, 4, 1, 8072, 9999, 9999, 8942
#define VXHA_NOTIFICATIONS VXHA_MIB, 0
#define VXHA_OBJECTS VXHA_MIB, 1
#define VXHA_EVENT VXHA_OBJECTS, 8

static const oid objects[] = { VXHA_OBJECTS };
#define OBJECTS_LENGTH VX_COUNT_OF(objects)

static bool agentx_set_value(netsnmp_variable_list *variable, const struct mib_value *value)
{
	static const u_char types[] = {
		[MIB_INTEGER] = ASN_INTEGER,
		[MIB_GAUGE] = ASN_GAUGE,
		[MIB_COUNTER] = ASN_COUNTER,
		[MIB_TEXT] = ASN_OCTET_STR,
	};
	u_char type = types[value->type];
	u_long number = value->number;

	if (value->type == MIB_TEXT) {
		return snmp_set_var_typed_value(variable, type, value->text, strlen(value->text)) ==
		       0;
	}
	return snmp_set_var_typed_value(variable, type, &number, sizeof(number)) == 0;
}

/* A name outside vxhaObjects can only come before it, and becomes the empty name. */
static void agentx_name_of(const netsnmp_variable_list *variable, struct mib_oid *out)
{
	out->length = 0;
	if (netsnmp_oid_is_subtree(objects, OBJECTS_LENGTH, variable->name,
				   variable->name_length) != 0) {
		return;
	}
	for (size_t i = OBJECTS_LENGTH; i < variable->name_length && i < MIB_OID_MAX; i++) {
		out->id[out->length++] = (uint32_t)variable->name[i];
	}
}

static int agentx_get(const struct mib *mib, netsnmp_variable_list *variable)
{
	struct mib_oid name;
	struct mib_value value;
	enum mib_result result;

	agentx_name_of(variable, &name);
	result = mib_get(mib, &name, &value);
	if (result != MIB_FOUND) {
		return result == MIB_NO_OBJECT ? SNMP_NOSUCHOBJECT : SNMP_NOSUCHINSTANCE;
	}
	return agentx_set_value(variable, &value) ? SNMP_ERR_NOERROR : SNMP_ERR_GENERR;
}

/* After the last instance the variable is unchanged, so the library tries the next subtree. */
static int agentx_get_next(const struct mib *mib, netsnmp_variable_list *variable, bool inclusive)
{
	oid full[OBJECTS_LENGTH + MIB_OID_MAX] = { VXHA_OBJECTS };
	struct mib_oid name, next;
	struct mib_value value;

	agentx_name_of(variable, &name);
	if (inclusive && mib_get(mib, &name, &value) == MIB_FOUND) {
		next = name;
	} else if (!mib_get_next(mib, &name, &next, &value)) {
		return SNMP_ERR_NOERROR;
	}
	for (size_t i = 0; i < next.length; i++) {
		full[OBJECTS_LENGTH + i] = next.id[i];
	}
	if (snmp_set_var_objid(variable, full, OBJECTS_LENGTH + next.length) != 0 ||
	    !agentx_set_value(variable, &value)) {
		return SNMP_ERR_GENERR;
	}
	return SNMP_ERR_NOERROR;
}

static int agentx_on_request(netsnmp_mib_handler *handler, netsnmp_handler_registration *,
			     netsnmp_agent_request_info *info, netsnmp_request_info *requests)
{
	const struct agentx *agentx = handler->myvoid;

	for (netsnmp_request_info *request = requests; request != NULL; request = request->next) {
		int error = SNMP_ERR_NOTWRITABLE;

		if (request->processed) {
			continue;
		}
		if (info->mode == MODE_GET) {
			error = agentx_get(agentx->mib, request->requestvb);
		} else if (info->mode == MODE_GETNEXT) {
			error = agentx_get_next(agentx->mib, request->requestvb,
						request->inclusive != 0);
		}
		if (error != SNMP_ERR_NOERROR) {
			netsnmp_set_request_error(info, request, error);
		}
	}
	return SNMP_ERR_NOERROR;
}

/* The library announces the begin and the end of a session by its callbacks for indexes. */
static int agentx_on_session(int, int minor, void *, void *ctx)
{
	struct agentx *agentx = ctx;
	bool connected = minor == SNMPD_CALLBACK_INDEX_START;

	if (connected != agentx->connected) {
		fprintf(stderr, "vxsnmpd: %s snmpd at %s\n",
			connected ? "connected to" : "disconnected from", agentx->socket);
	}
	agentx->connected = connected;
	return SNMPERR_SUCCESS;
}

/* The subagent needs no MIB file, no configuration file and no state of its own. */
static void agentx_configure(const char *socket)
{
	setenv("MIBS", "", 1);
	netsnmp_set_mib_directory("");
	netsnmp_register_loghandler(NETSNMP_LOGHANDLER_STDERR, LOG_WARNING);
	netsnmp_ds_set_boolean(NETSNMP_DS_LIBRARY_ID, NETSNMP_DS_LIB_DONT_READ_CONFIGS, 1);
	netsnmp_ds_set_boolean(NETSNMP_DS_LIBRARY_ID, NETSNMP_DS_LIB_DONT_PERSIST_STATE, 1);
	netsnmp_ds_set_boolean(NETSNMP_DS_LIBRARY_ID, NETSNMP_DS_LIB_ALARM_DONT_USE_SIG, 1);
	netsnmp_ds_set_boolean(NETSNMP_DS_APPLICATION_ID, NETSNMP_DS_AGENT_ROLE, 1);
	netsnmp_ds_set_boolean(NETSNMP_DS_APPLICATION_ID, NETSNMP_DS_AGENT_NO_CONNECTION_WARNINGS,
			       1);
	netsnmp_ds_set_string(NETSNMP_DS_APPLICATION_ID, NETSNMP_DS_AGENT_X_SOCKET, socket);
}

int agentx_start(struct agentx *agentx)
{
	netsnmp_handler_registration *registration;

	agentx_configure(agentx->socket);
	if (init_agent(APPLICATION) != 0) {
		return -EIO;
	}
	/* init_agent() has just set its own default. */
	netsnmp_ds_set_int(NETSNMP_DS_APPLICATION_ID, NETSNMP_DS_AGENT_AGENTX_PING_INTERVAL,
			   PING_S);
	registration = netsnmp_create_handler_registration("vxha", agentx_on_request, objects,
							   OBJECTS_LENGTH, HANDLER_CAN_RONLY);
	if (registration == NULL) {
		return -EIO;
	}
	registration->handler->myvoid = agentx;
	if (netsnmp_register_handler(registration) != MIB_REGISTERED_OK) {
		return -EIO;
	}
	snmp_register_callback(SNMP_CALLBACK_APPLICATION, SNMPD_CALLBACK_INDEX_START,
			       agentx_on_session, agentx);
	snmp_register_callback(SNMP_CALLBACK_APPLICATION, SNMPD_CALLBACK_INDEX_STOP,
			       agentx_on_session, agentx);
	init_snmp(APPLICATION);
	if (!agentx->connected) {
		fprintf(stderr,
			"vxsnmpd: cannot connect to snmpd at %s, and tries again every %d s. Check "
			"that snmpd runs, "
			"that snmpd.conf has the line \"master agentx\", and that this user may "
			"open the socket.\n",
			agentx->socket, PING_S);
	}
	return 0;
}

void agentx_stop(struct agentx *agentx)
{
	/* snmp_shutdown() would pass the callbacks' argument to free(). */
	snmp_unregister_callback(SNMP_CALLBACK_APPLICATION, SNMPD_CALLBACK_INDEX_START,
				 agentx_on_session, agentx, 1);
	snmp_unregister_callback(SNMP_CALLBACK_APPLICATION, SNMPD_CALLBACK_INDEX_STOP,
				 agentx_on_session, agentx, 1);
	snmp_shutdown(APPLICATION);
	agentx->connected = false;
}

void agentx_wait(const int *fds, size_t count, unsigned int timeout_ms, bool *out_readable)
{
	struct timeval limit = { timeout_ms / 1000, (suseconds_t)(timeout_ms % 1000) * 1000 };
	struct timeval timeout = limit;
	int fd_count = 0, block = 0, ready;
	fd_set readable;

	FD_ZERO(&readable);
	snmp_select_info(&fd_count, &readable, &timeout, &block);
	if (block != 0 || timercmp(&timeout, &limit, >)) {
		timeout = limit;
	}
	for (size_t i = 0; i < count; i++) {
		if (fds[i] >= 0) {
			FD_SET(fds[i], &readable);
			fd_count = fds[i] >= fd_count ? fds[i] + 1 : fd_count;
		}
	}
	ready = select(fd_count, &readable, NULL, NULL, &timeout);
	for (size_t i = 0; i < count; i++) {
		out_readable[i] = ready > 0 && fds[i] >= 0 && FD_ISSET(fds[i], &readable);
	}
	if (ready > 0) {
		snmp_read(&readable);
	} else if (ready == 0) {
		snmp_timeout();
	}
	run_alarms();
	netsnmp_check_outstanding_agent_requests();
}

bool agentx_send(const struct trap *trap)
{
	static const oid trap_oid[] = { 1, 3, 6, 1, 6, 3, 1, 1, 4, 1, 0 }; /* snmpTrapOID.0 */
	const oid notification[] = { VXHA_NOTIFICATIONS, trap->number };
	netsnmp_variable_list *list = NULL;
	bool complete =
		snmp_varlist_add_variable(&list, trap_oid, VX_COUNT_OF(trap_oid), ASN_OBJECT_ID,
					  notification, sizeof(notification)) != NULL;

	for (size_t i = 0; i < TRAP_FIELD_COUNT && complete; i++) {
		const oid name[] = { VXHA_EVENT, i + 1, 0 };
		netsnmp_variable_list *variable = snmp_varlist_add_variable(
			&list, name, VX_COUNT_OF(name), ASN_NULL, NULL, 0);

		complete = variable != NULL && agentx_set_value(variable, &trap->value[i]);
	}
	if (complete) {
		send_v2trap(list);
	}
	snmp_free_varbind(list);
	return complete;
}
