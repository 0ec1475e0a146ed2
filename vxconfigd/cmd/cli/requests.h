/* SPDX-License-Identifier: GPL-2.0-or-later */
/* For a utility that makes further requests, or that selects records by its operands. */
#ifndef VX_CMD_REQUESTS_H
#define VX_CMD_REQUESTS_H

#include "base/id.h"
#include "vxconfigd/cmd/cli/tool_run.h"

/* A new value for Request.txid. Its bytes last until the end of the enclosing block. */
#define TXID_NEW() txid_fill((uint8_t[ID_BYTES]){ 0 })
ProtobufCBinaryData txid_fill(uint8_t bytes[ID_BYTES]);

/* Both copy their texts, so the request must come from proto_clone() or command_request(). */
void request_add_operand(Vx__Request *request, const char *operand);
void request_add_attr(Vx__Request *request, const char *key, const char *value);

/* Returns true if an operand is this name. Unless found is NULL, it marks those operands there. */
bool request_names(const Vx__Request *request, const char *name, bool *found);

/* As client_call(), but it prints the lines of the reply, unless out is NULL, and frees it. */
[[nodiscard]] int request_send_and_print(const struct client *client, const Vx__Request *request,
					 bool change, FILE *out);

#endif
