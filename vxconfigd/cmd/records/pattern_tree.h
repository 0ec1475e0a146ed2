/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The tree that pattern_parse.c builds and pattern_match.c evaluates. */
#ifndef VX_CMD_PATTERN_TREE_H
#define VX_CMD_PATTERN_TREE_H

#include <regex.h>

#include "vxconfigd/cmd/records/pattern.h"

enum pattern_op {
	/* These have values. */
	OP_FIELD,
	OP_CONSTANTS,
	OP_ADD,
	OP_SUBTRACT,
	OP_MULTIPLY,
	OP_DIVIDE,
	/* These test the values of their operands. */
	OP_IS_SET,
	OP_REGEX,
	OP_EQUAL,
	OP_UNEQUAL,
	OP_LESS,
	OP_AT_MOST,
	OP_GREATER,
	OP_AT_LEAST,
	/* These combine tests. */
	OP_NOT,
	OP_AND,
	OP_OR,
};

struct pattern_node {
	enum pattern_op op;
	struct pattern_node *left, *right;
	bool numeric, list; /* of its values */
	bool all;	    /* a test must hold for all values, not for any */
	bool inverted;	    /* OP_REGEX: !~ */
	struct field field;
	struct field_values constants;
	regex_t *regex;
	struct pattern_node *next; /* in the list of all nodes */
};

struct pattern {
	struct pattern_node *root, *nodes;
};

#endif
