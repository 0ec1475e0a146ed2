// SPDX-License-Identifier: GPL-2.0-or-later
/* For a utility that makes further requests, or that selects records by its operands. */
#include "vxconfigd/cmd/cli/requests.h"

#include <string.h>

#include "base/proto.h"

ProtobufCBinaryData txid_fill(uint8_t bytes[ID_BYTES])
{
	id_make_txn(bytes);
	return (ProtobufCBinaryData){ .len = ID_BYTES, .data = bytes };
}

void request_add_operand(Vx__Request *request, const char *operand)
{
	PROTO_ADD(request->operand, request->n_operand, proto_string(operand));
}

void request_add_attr(Vx__Request *request, const char *key, const char *value)
{
	Vx__Attr *attr = PROTO_NEW(vx__attr, Vx__Attr);

	proto_string_set(&attr->key, key);
	proto_string_set(&attr->value, value);
	PROTO_ADD(request->attr, request->n_attr, attr);
}

bool request_names(const Vx__Request *request, const char *name, bool *found)
{
	bool is_named = false;

	for (size_t i = 0; i < request->n_operand; i++) {
		if (strcmp(request->operand[i], name) == 0) {
			is_named = true;
			if (found != NULL) {
				found[i] = true;
			}
		}
	}
	return is_named;
}

int request_send_and_print(const struct client *client, const Vx__Request *request, bool change,
			   FILE *out)
{
	Vx__Reply *reply = NULL;
	int exit_code = client_call(client, request, change, &reply);

	if (reply != NULL && out != NULL) {
		tool_print_lines(reply, out);
	}
	proto_free(reply);
	return exit_code;
}
