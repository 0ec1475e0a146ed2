// SPDX-License-Identifier: GPL-2.0-or-later
/* Evaluates a search pattern for a record. */
#include <stdckdint.h>
#include <string.h>
#include <strings.h>

#include "vxconfigd/cmd/records/pattern_tree.h"

/*
 * A test of a field that the record does not have is undefined, and so is its negation. The order
 * makes && the minimum and || the maximum.
 */
enum truth { IS_FALSE, IS_UNDEFINED, IS_TRUE };

struct candidate {
	const struct listing *list;
	const struct listing_item *item;
};

static bool values_of(const struct pattern_node *node, const struct candidate *candidate,
		      struct field_values *values);

/* A result that is negative or too large, or a division by zero, is undefined. */
static bool calculate(enum pattern_op op, uint64_t a, uint64_t b, uint64_t *out_result)
{
	if (op == OP_ADD) {
		return !ckd_add(out_result, a, b);
	}
	if (op == OP_SUBTRACT) {
		return !ckd_sub(out_result, a, b);
	}
	if (op == OP_MULTIPLY) {
		return !ckd_mul(out_result, a, b);
	}
	*out_result = b != 0 ? a / b : 0;
	return b != 0;
}

static bool values_calculate(const struct pattern_node *node, const struct candidate *candidate,
			     struct field_values *values)
{
	struct field_values a = { NULL, 0 };
	struct field_values b = { NULL, 0 };
	uint64_t result;
	bool defined = values_of(node->left, candidate, &a) &&
		       values_of(node->right, candidate, &b) && a.count == 1 && b.count == 1 &&
		       calculate(node->op, a.value[0].number, b.value[0].number, &result);

	if (defined) {
		field_values_add(values, FIELD_NUMBER, result, NULL);
	}
	field_values_free(&a);
	field_values_free(&b);
	return defined;
}

static bool values_of(const struct pattern_node *node, const struct candidate *candidate,
		      struct field_values *values)
{
	if (node->op == OP_FIELD) {
		return field_get(&node->field, candidate->list, candidate->item, values);
	}
	if (node->op != OP_CONSTANTS) {
		return values_calculate(node, candidate, values);
	}
	for (size_t i = 0; i < node->constants.count; i++) {
		const struct field_value *value = &node->constants.value[i];

		field_values_add(values, value->kind, value->number, value->text);
	}
	return true;
}

static int value_compare(const struct field_value *a, const struct field_value *b)
{
	if (a->text == NULL || b->text == NULL) {
		return (a->number > b->number) - (a->number < b->number);
	}
	return a->kind == FIELD_WORD || b->kind == FIELD_WORD ? strcasecmp(a->text, b->text)
							      : strcmp(a->text, b->text);
}

static bool order_fits(enum pattern_op op, int order)
{
	if (order == 0) {
		return op == OP_EQUAL || op == OP_AT_MOST || op == OP_AT_LEAST;
	}
	return op == OP_UNEQUAL || (order < 0 ? op == OP_LESS || op == OP_AT_MOST
					      : op == OP_GREATER || op == OP_AT_LEAST);
}

/* The values on the right are alternatives, unless they are the only list of the test. */
static bool value_passes(const struct pattern_node *node, const struct field_value *value,
			 const struct field_values *right)
{
	bool all = node->all && !node->left->list && node->right != NULL && node->right->list;

	if (node->op == OP_IS_SET) {
		return value->text != NULL ? value->text[0] != '\0' : value->number != 0;
	}
	if (node->op == OP_REGEX) {
		return (regexec(node->regex, value->text ?: "", 0, NULL, 0) == 0) != node->inverted;
	}
	for (size_t i = 0; i < right->count; i++) {
		if (order_fits(node->op, value_compare(value, &right->value[i])) != all) {
			return !all;
		}
	}
	return all;
}

static enum truth truth_of_test(const struct pattern_node *node, const struct candidate *candidate)
{
	struct field_values left = { NULL, 0 };
	struct field_values right = { NULL, 0 };
	enum truth truth = IS_UNDEFINED;

	if (values_of(node->left, candidate, &left) &&
	    (node->right == NULL || values_of(node->right, candidate, &right))) {
		size_t i = 0;

		while (i < left.count && value_passes(node, &left.value[i], &right) == node->all) {
			i++;
		}
		truth = (i == left.count) == node->all ? IS_TRUE : IS_FALSE;
	}
	field_values_free(&left);
	field_values_free(&right);
	return truth;
}

static enum truth truth_of(const struct pattern_node *node, const struct candidate *candidate)
{
	enum truth left;
	enum truth right;

	if (node->op < OP_NOT) {
		return truth_of_test(node, candidate);
	}
	left = truth_of(node->left, candidate);
	if (node->op == OP_NOT) {
		return (enum truth)(IS_TRUE - left);
	}
	right = truth_of(node->right, candidate);
	return (node->op == OP_AND) == (left < right) ? left : right;
}

bool pattern_matches(const struct pattern *pattern, const struct listing *list,
		     const struct listing_item *item)
{
	return truth_of(pattern->root, &(struct candidate){ list, item }) == IS_TRUE;
}
