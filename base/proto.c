// SPDX-License-Identifier: GPL-2.0-or-later
/* Messages of the schema, whatever their type. */
#include "base/proto.h"

#include <assert.h>
#include <stdlib.h>
#include <string.h>
#include <sys/param.h>

#include "base/limits.h"

uint8_t *proto_pack(const void *message, size_t *out_length)
{
	size_t length = protobuf_c_message_get_packed_size(message);
	uint8_t *data = proto_grow(NULL, 0, length + 1);

	protobuf_c_message_pack(message, data);
	*out_length = length;
	return data;
}

static void *proto_copy(const void *data, size_t length)
{
	void *copy = proto_grow(NULL, 0, length);

	memcpy(copy, data, length);
	return copy;
}

/* What a field that is set points to, or each element of a repeated one, becomes a copy of its own. */
static void proto_clone_value(const ProtobufCFieldDescriptor *field, void *value)
{
	if (field->type == PROTOBUF_C_TYPE_STRING) {
		char **text = value;

		/* a field that is empty is shared and never freed; those of a list are */
		if (field->label != PROTOBUF_C_LABEL_REPEATED &&
		    (*text == NULL || (*text)[0] == '\0')) {
			*text = (char *)(uintptr_t)protobuf_c_empty_string;
		} else {
			*text = proto_string(*text);
		}
	} else if (field->type == PROTOBUF_C_TYPE_BYTES) {
		ProtobufCBinaryData *bytes = value;

		bytes->data = bytes->len > 0 ? proto_copy(bytes->data, bytes->len) : NULL;
	} else if (field->type == PROTOBUF_C_TYPE_MESSAGE) {
		void **message = value;

		*message = *message != NULL ? proto_clone(*message) : NULL;
	}
}

static bool proto_is_number(ProtobufCType type)
{
	return type != PROTOBUF_C_TYPE_STRING && type != PROTOBUF_C_TYPE_BYTES && type != PROTOBUF_C_TYPE_MESSAGE;
}

static inline size_t proto_value_size(ProtobufCType type)
{
	switch (type) {
	case PROTOBUF_C_TYPE_INT32:
	case PROTOBUF_C_TYPE_SINT32:
	case PROTOBUF_C_TYPE_SFIXED32:
	case PROTOBUF_C_TYPE_UINT32:
	case PROTOBUF_C_TYPE_FIXED32:
	case PROTOBUF_C_TYPE_FLOAT:
	case PROTOBUF_C_TYPE_ENUM:
		return sizeof(uint32_t);
	case PROTOBUF_C_TYPE_INT64:
	case PROTOBUF_C_TYPE_SINT64:
	case PROTOBUF_C_TYPE_SFIXED64:
	case PROTOBUF_C_TYPE_UINT64:
	case PROTOBUF_C_TYPE_FIXED64:
	case PROTOBUF_C_TYPE_DOUBLE:
		return sizeof(uint64_t);
	case PROTOBUF_C_TYPE_BOOL:
		return sizeof(protobuf_c_boolean);
	case PROTOBUF_C_TYPE_STRING:
	case PROTOBUF_C_TYPE_MESSAGE:
		return sizeof(void *);
	case PROTOBUF_C_TYPE_BYTES:
		return sizeof(ProtobufCBinaryData);
	}
	abort();
}

static void proto_clone_list(const ProtobufCFieldDescriptor *field, size_t count, uint8_t **list)
{
	size_t size = proto_value_size(field->type);

	*list = count > 0 ? proto_copy(*list, count * size) : NULL;
	for (size_t i = 0; i < count; i++) {
		proto_clone_value(field, *list + i * size);
	}
}

static void proto_unknown_add(ProtobufCMessage *message, const ProtobufCMessageUnknownField *field)
{
	ProtobufCMessageUnknownField *list =
		proto_grow(message->unknown_fields, message->n_unknown_fields, sizeof(*list));

	list[message->n_unknown_fields] = *field;
	list[message->n_unknown_fields++].data = proto_copy(field->data, field->len);
	message->unknown_fields = list;
}

void *proto_clone(const void *message)
{
	const ProtobufCMessage *base = message;
	const ProtobufCMessageDescriptor *type = base->descriptor;
	uint8_t *copy = proto_copy(message, type->sizeof_message);

	/* of a newer program: what is not known here goes on as it came */
	((ProtobufCMessage *)(void *)copy)->unknown_fields = NULL;
	((ProtobufCMessage *)(void *)copy)->n_unknown_fields = 0;
	for (unsigned int i = 0; i < base->n_unknown_fields; i++) {
		proto_unknown_add((ProtobufCMessage *)(void *)copy, &base->unknown_fields[i]);
	}
	for (unsigned int i = 0; i < type->n_fields; i++) {
		const ProtobufCFieldDescriptor *field = &type->fields[i];
		const void *quantifier = copy + field->quantifier_offset;

		if (field->label == PROTOBUF_C_LABEL_REPEATED) {
			proto_clone_list(field, *(const size_t *)quantifier,
					 (uint8_t **)(void *)(copy + field->offset));
		} else if (!proto_is_number(field->type) && ((field->flags & PROTOBUF_C_FIELD_FLAG_ONEOF) == 0 ||
							     *(const uint32_t *)quantifier == field->id)) {
			proto_clone_value(field, copy + field->offset);
		}
	}
	return copy;
}

static void proto_swap(uint8_t *a, uint8_t *b, size_t offset, size_t size)
{
	for (size_t i = offset; i < offset + size; i++) {
		const uint8_t byte = a[i];

		a[i] = b[i];
		b[i] = byte;
	}
}

void proto_swap_field(void *a, void *b, const ProtobufCFieldDescriptor *field)
{
	const bool is_list = field->label == PROTOBUF_C_LABEL_REPEATED;

	proto_swap(a, b, field->offset, is_list ? sizeof(void *) : proto_value_size(field->type));
	proto_swap(a, b, field->quantifier_offset, is_list ? sizeof(size_t) : 0);
}

static bool proto_content_equal(const ProtobufCFieldDescriptor *field, const void *a, const void *b)
{
	if (field->type == PROTOBUF_C_TYPE_STRING) {
		const char *const *x = a, *const *y = b; /* NULL is an empty one, too */

		return *x == *y || strcmp(*x != NULL ? *x : "", *y != NULL ? *y : "") == 0;
	}
	if (field->type == PROTOBUF_C_TYPE_BYTES) {
		const ProtobufCBinaryData *x = a, *y = b;

		return x->len == y->len && (x->len == 0 || memcmp(x->data, y->data, x->len) == 0);
	}

	const void *const *x = a, *const *y = b;

	return *x == *y || (*x != NULL && *y != NULL && proto_equal(*x, *y));
}

static_assert(sizeof(protobuf_c_boolean) == sizeof(uint32_t), "a number has 32 or 64 bits");

/* Most fields are numbers. With a constant length the compiler compares them without a call. */
static inline bool proto_value_equal(const ProtobufCFieldDescriptor *field, const void *a, const void *b)
{
	if (!proto_is_number(field->type)) {
		return proto_content_equal(field, a, b);
	}
	return proto_value_size(field->type) == sizeof(uint64_t) ? memcmp(a, b, sizeof(uint64_t)) == 0 :
								   memcmp(a, b, sizeof(uint32_t)) == 0;
}

static bool proto_list_equal(const ProtobufCFieldDescriptor *field, size_t count, const uint8_t *a,
			     const uint8_t *b)
{
	size_t size = proto_value_size(field->type);

	for (size_t i = 0; i < count; i++) {
		if (!proto_value_equal(field, a + i * size, b + i * size)) {
			return false;
		}
	}
	return true;
}

static bool proto_field_equal(const ProtobufCFieldDescriptor *field, const uint8_t *a,
			      const uint8_t *b)
{
	const void *in_a = a + field->quantifier_offset, *in_b = b + field->quantifier_offset;

	if (field->label == PROTOBUF_C_LABEL_REPEATED) {
		size_t count = *(const size_t *)in_a;

		return count == *(const size_t *)in_b &&
		       proto_list_equal(field, count, *(uint8_t *const *)(const void *)(a + field->offset),
					*(uint8_t *const *)(const void *)(b + field->offset));
	}
	if ((field->flags & PROTOBUF_C_FIELD_FLAG_ONEOF) != 0 &&
	    *(const uint32_t *)in_a != field->id) {
		return *(const uint32_t *)in_b != field->id;
	}
	return ((field->flags & PROTOBUF_C_FIELD_FLAG_ONEOF) == 0 ||
		*(const uint32_t *)in_b == field->id) &&
	       proto_value_equal(field, a + field->offset, b + field->offset);
}

bool proto_equal(const void *a, const void *b)
{
	const ProtobufCMessage *x = a, *y = b;
	bool equal = x->descriptor == y->descriptor && x->n_unknown_fields == y->n_unknown_fields;

	for (unsigned int i = 0; equal && i < x->descriptor->n_fields; i++) {
		equal = proto_field_equal(&x->descriptor->fields[i], a, b);
	}
	for (unsigned int i = 0; equal && i < x->n_unknown_fields; i++) {
		const ProtobufCMessageUnknownField *p = &x->unknown_fields[i], *q = &y->unknown_fields[i];

		equal = p->tag == q->tag && p->wire_type == q->wire_type && p->len == q->len &&
			memcmp(p->data, q->data, p->len) == 0;
	}
	return equal;
}

void proto_free(void *message)
{
	if (message != NULL) {
		protobuf_c_message_free_unpacked(message, NULL);
	}
}

char *proto_string(const char *text)
{
	char *copy = strdup(text);

	if (copy == NULL) {
		abort();
	}
	return copy;
}

void *proto_grow(void *list, size_t count, size_t size)
{
	void *grown = realloc(list, (count + 1) * size);

	if (grown == NULL) {
		abort();
	}
	return grown;
}

void proto_string_set(char **field, const char *value)
{
	char *copy = proto_string(value); /* value may be the field itself */

	if (*field != NULL && *field != protobuf_c_empty_string) {
		free(*field);
	}
	*field = copy;
}

void *record_alloc(size_t count, size_t size)
{
	void *memory = calloc(count > 0 ? count : 1, size > 0 ? size : 1);

	if (memory == NULL) {
		abort();
	}
	return memory;
}

void *block_alloc(size_t size)
{
	void *memory = aligned_alloc(VX_BLOCK, roundup(size, VX_BLOCK));

	if (memory == NULL) {
		abort();
	}
	return memory;
}

void proto_free_list(void *list, size_t count)
{
	for (size_t i = 0; i < count; i++) {
		proto_free(((void **)list)[i]);
	}
	free(list);
}
