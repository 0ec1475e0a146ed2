// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * Parses a search pattern by recursive descent. Each function returns NULL after an error.
 *
 *	either   = both { "||" both }
 *	both     = negation { "&&" negation }
 *	negation = "!" negation | ( "any" | "all" ) test | test
 *	test     = sum [ COMPARISON sum | ( "~" | "!~" ) REGEX | "in" set ]
 *	sum      = product { ( "+" | "-" ) product }
 *	product  = operand { ( "*" | "/" ) operand }
 *	operand  = "(" either ")" | NUMBER | STRING | WORD | FIELD | REGEX
 */
#include <ctype.h>
#include <stdlib.h>
#include <string.h>

#include "base/errors.h"
#include "base/proto.h"
#include "base/size.h"
#include "base/text.h"
#include "vxconfigd/cmd/cli/words.h"
#include "vxconfigd/cmd/records/pattern_tree.h"
#include "vxconfigd/describe/attribute.h"

struct parser {
	const char *text, *at;
	unsigned int classes, depth;
	struct pattern *pattern;
	struct syntax_error *error;
};

#define FAIL(parser, at, ...) \
	(syntax_fail((parser)->error, (parser)->text, at, __VA_ARGS__), (struct pattern_node *)NULL)

static struct pattern_node *parse_either(struct parser *parser);

static struct pattern_node *node_new(struct parser *parser, enum pattern_op op,
				     struct pattern_node *left, struct pattern_node *right)
{
	struct pattern_node *node = record_alloc(1, sizeof(*node));

	node->op = op;
	node->left = left;
	node->right = right;
	node->next = parser->pattern->nodes;
	parser->pattern->nodes = node;
	return node;
}

static bool node_has_values(const struct pattern_node *node)
{
	return node->op < OP_IS_SET;
}

/* A value where a test is needed is true unless it is zero or empty. */
static struct pattern_node *node_as_test(struct parser *parser, struct pattern_node *node)
{
	return node != NULL && node_has_values(node) ? node_new(parser, OP_IS_SET, node, NULL)
						     : node;
}

static struct pattern_node *node_constant(struct parser *parser, enum field_kind kind,
					  uint64_t number, const char *text)
{
	struct pattern_node *node = node_new(parser, OP_CONSTANTS, NULL, NULL);

	field_values_add(&node->constants, kind, number, text);
	node->numeric = text == NULL;
	return node;
}

/* ---- tokens ---- */

static const char *parser_peek(struct parser *parser)
{
	parser->at += strspn(parser->at, " \t\r\n");
	return parser->at;
}

static bool parser_take(struct parser *parser, const char *token)
{
	size_t length = strlen(token);

	if (strncmp(parser_peek(parser), token, length) != 0 ||
	    (isalpha((unsigned char)token[0]) &&
	     strspn(parser->at, FIELD_NAME_CHARACTERS) != length)) {
		return false;
	}
	parser->at += length;
	return true;
}

/*
 * Takes the text up to the next delimiter like the one at which it starts. A backslash escapes the
 * delimiter, and in a string itself. out has PATTERN_BYTES_MAX bytes.
 */
static bool parser_take_quoted(struct parser *parser, char *out)
{
	const char *start = parser->at;
	const char *at = start + 1;

	for (; *at != *start; at++) {
		if (*at == '\0') {
			syntax_fail(parser->error, parser->text, start, "this %c is not closed",
				    *start);
			return false;
		}
		if (at[0] == '\\' && (at[1] == *start || at[1] == '\\')) {
			if (*start == '/' && at[1] == '\\') {
				*out++ = '\\';
			}
			at++;
		}
		*out++ = *at;
	}
	*out = '\0';
	parser->at = at + 1;
	return true;
}

/* ---- regular expressions ---- */

/* Returns the last character of the bracket expression that begins at `at`. */
static const char *regex_skip_bracket(const char *at)
{
	at += at[1] == '^' ? 2 : 1;
	for (at += *at == ']'; *at != '\0' && *at != ']'; at++) {
		if (at[0] == '[' && at[1] != '\0' && strchr(":.=", at[1]) != NULL) {
			const char *end = strstr(at + 2, ((const char[]){ at[1], ']', '\0' }));

			at = end != NULL ? end + 1 : at;
		}
	}
	return *at != '\0' ? at : at - 1;
}

/* Returns the largest count of the interval at *at, and moves *at to its last character. */
static uint64_t regex_interval(const char **at)
{
	uint64_t largest = 1;

	for (uint64_t count = 0; (*at)[1] != '\0' && **at != '}'; (*at)++) {
		count = isdigit((unsigned char)(*at)[1]) ? count * 10 + (uint64_t)((*at)[1] - '0')
							 : 0;
		count = count > PATTERN_REPEATS_MAX ? PATTERN_REPEATS_MAX + 1 : count;
		largest = count > largest ? count : largest;
	}
	return largest < 2 ? 2 : largest;
}

/* The C library needs exponential time or memory for some expressions. Returns why, or NULL. */
static const char *regex_too_costly(const char *at)
{
	uint64_t repeats = 1;
	bool repeated = false;

	for (; *at != '\0'; at++) {
		bool repeats_here = strchr("*+?{", *at) != NULL;

		if (repeats_here && repeated) {
			return "a repetition follows another one";
		}
		repeated = repeats_here;
		if (*at == '\\' && isdigit((unsigned char)at[1])) {
			return "back references are not supported";
		}
		if (*at == '\\' && at[1] != '\0') {
			at++;
		} else if (*at == '[') {
			at = regex_skip_bracket(at);
		} else if (repeats_here) {
			repeats *= *at == '{' ? regex_interval(&at) : 2;
		}
		if (repeats > PATTERN_REPEATS_MAX) {
			return "it has too many repetitions";
		}
	}
	return NULL;
}

static struct pattern_node *parse_regex(struct parser *parser, struct pattern_node *subject)
{
	const char *start = parser_peek(parser);
	char text[PATTERN_BYTES_MAX + 1];
	struct pattern_node *node;
	regex_t *regex;
	int code;

	if (*start != '/' && *start != '"' && *start != '\'') {
		return FAIL(parser, start, "expected a regular expression, as in /^vol/");
	}
	if (!node_has_values(subject) || subject->numeric) {
		return FAIL(parser, start, "a regular expression matches only text");
	}
	if (!parser_take_quoted(parser, text)) {
		return NULL;
	}
	if (regex_too_costly(text) != NULL) {
		return FAIL(parser, start, "regular expression: %s", regex_too_costly(text));
	}
	regex = record_alloc(1, sizeof(*regex));
	code = regcomp(regex, text, REG_EXTENDED | REG_NOSUB);
	if (code != 0) {
		regerror(code, regex, text, sizeof(text));
		free(regex);
		return FAIL(parser, start, "regular expression: %.100s", text);
	}
	node = node_new(parser, OP_REGEX, subject, NULL);
	node->regex = regex;
	return node;
}

/* ---- operands ---- */

/* Reads on, off and their synonyms, an octal number that begins with 0, or a size. */
static bool number_read(const char *word, uint64_t *out_number)
{
	const int place = text_list_find("off on no yes false true", word, strlen(word));

	if (place >= 0) {
		*out_number = (uint64_t)place % 2;
		return true;
	}
	return attribute_read_number(word, word[0] == '0' ? 8 : 10, UINT64_MAX, out_number) ||
	       size_parse(word, out_number) == 0;
}

static bool word_is_constant(const char *word)
{
	static const ProtobufCEnumDescriptor *const types[] = {
		&vx__vol_state__descriptor,   &vx__kstate__descriptor,
		&vx__plex_state__descriptor,  &vx__layout__descriptor,
		&vx__read_policy__descriptor,
	};
	static const char others[] =
		"NODEVICE REMOVED SNAPATT SNAPDONE SPARE RESERVED NOHOTUSE REGION NONE RW WO RAID";

	for (size_t i = 0; i < VX_COUNT_OF(types); i++) {
		for (unsigned int k = 0; k < types[i]->n_values; k++) {
			if (strcmp(word, word_enum(types[i], types[i]->values[k].value)) == 0) {
				return true;
			}
		}
	}
	return text_list_has(others, word);
}

/* v_name and pl_name also name a record's owner, but mean the record itself if it is searched. */
static void node_prefer_own_name(const struct parser *parser, struct pattern_node *node,
				 const char *word)
{
	enum listing_class class = word[0] == 'v' ? LISTING_VOL : LISTING_PLEX;

	if ((strcmp(word, "v_name") == 0 || strcmp(word, "pl_name") == 0) &&
	    (parser->classes & LISTING_BIT(class)) != 0) {
		field_restrict(&node->field, class);
	}
}

static struct pattern_node *parse_word(struct parser *parser)
{
	const char *start = parser->at;
	size_t length = strspn(start, FIELD_NAME_CHARACTERS ".");
	char word[PATTERN_BYTES_MAX + 1];
	struct pattern_node *node;
	uint64_t number;

	snprintf(word, sizeof(word), "%.*s", (int)length, start);
	parser->at += length;
	if (length == 0) {
		return FAIL(parser, start, "expected a field, a number or a \"string\"");
	}
	if (number_read(word, &number)) {
		return node_constant(parser, FIELD_NUMBER, number, NULL);
	}
	if (isdigit((unsigned char)word[0])) {
		return FAIL(parser, start, "\"%.40s\" is not a number or a size such as 20m", word);
	}
	if (word_is_constant(word)) {
		return node_constant(parser, FIELD_WORD, 0, word);
	}
	node = node_new(parser, OP_FIELD, NULL, NULL);
	if (field_parse(parser->text, start, length, &node->field, parser->error) != 0) {
		text_append(parser->error->reason, sizeof(parser->error->reason),
			    "; text needs double quotes");
		return NULL;
	}
	node_prefer_own_name(parser, node, word);
	node->numeric = node->field.numeric;
	node->list = node->field.list;
	return node;
}

static struct pattern_node *parse_nested(struct parser *parser,
					 struct pattern_node *(*parse)(struct parser *))
{
	struct pattern_node *node;

	if (parser->depth == PATTERN_DEPTH_MAX) {
		return FAIL(parser, parser->at - 1, "the pattern is nested more than %d deep",
			    PATTERN_DEPTH_MAX);
	}
	parser->depth++;
	node = parse(parser);
	parser->depth--;
	return node;
}

static struct pattern_node *parse_operand(struct parser *parser)
{
	const char *start = parser_peek(parser);
	char text[PATTERN_BYTES_MAX + 1];
	struct pattern_node *node;

	if (parser_take(parser, "(")) {
		node = parse_nested(parser, parse_either);
		return node == NULL || parser_take(parser, ")")
			       ? node
			       : FAIL(parser, parser->at, "expected ) or an operator");
	}
	if (*start == '"' || *start == '\'') {
		return parser_take_quoted(parser, text) ? node_constant(parser, FIELD_TEXT, 0, text)
							: NULL;
	}
	if (*start == '/') { /* by itself it matches the name */
		node = node_new(parser, OP_FIELD, NULL, NULL);
		(void)field_parse("name", "name", strlen("name"), &node->field,
				  parser->error); /* That field exists. */
		return parse_regex(parser, node);
	}
	return parse_word(parser);
}

/* ---- operators ---- */

static bool node_is_number(const struct pattern_node *node)
{
	return node_has_values(node) && node->numeric && !node->list;
}

/* Parses operands that two operators join. In enum pattern_op, the second follows the first. */
static struct pattern_node *parse_arithmetic(struct parser *parser, const char *operators,
					     enum pattern_op first,
					     struct pattern_node *(*parse)(struct parser *))
{
	struct pattern_node *node = parse(parser);

	while (node != NULL && *parser_peek(parser) != '\0' &&
	       strchr(operators, *parser->at) != NULL) {
		const char *sign = parser->at++;
		struct pattern_node *right = parse(parser);

		if (right == NULL) {
			return NULL;
		}
		if (!node_is_number(node) || !node_is_number(right)) {
			return FAIL(parser, sign, "%c needs one number on each side", *sign);
		}
		node = node_new(parser, (enum pattern_op)(first + (*sign != operators[0])), node,
				right);
		node->numeric = true;
	}
	return node;
}

static struct pattern_node *parse_product(struct parser *parser)
{
	return parse_arithmetic(parser, "*/", OP_MULTIPLY, parse_operand);
}

static struct pattern_node *parse_sum(struct parser *parser)
{
	return parse_arithmetic(parser, "+-", OP_ADD, parse_product);
}

/* A quoted number, as in len="2048", is that number. */
static void node_make_numeric(struct pattern_node *node)
{
	struct field_value *value = node->constants.value;

	if (node->op == OP_CONSTANTS && !node->numeric &&
	    number_read(value->text, &value->number)) {
		free(value->text);
		value->text = NULL;
		node->numeric = true;
	}
}

static struct pattern_node *node_comparison(struct parser *parser, enum pattern_op op,
					    const char *sign, struct pattern_node *left,
					    struct pattern_node *right)
{
	if (right == NULL) {
		return NULL;
	}
	if (!node_has_values(left) || !node_has_values(right)) {
		return FAIL(parser, sign, "only values can be compared; join tests with && or ||");
	}
	if (left->numeric != right->numeric &&
	    left->constants.count + right->constants.count == 1) {
		node_make_numeric(left->numeric ? right : left);
	}
	if (left->numeric != right->numeric) {
		return FAIL(parser, sign, "a number is compared with text");
	}
	return node_new(parser, op, left, right);
}

/* The right side of "in": a field, or constants in parentheses. */
static struct pattern_node *parse_set(struct parser *parser)
{
	struct pattern_node *set;

	if (!parser_take(parser, "(")) {
		return parse_operand(parser);
	}
	set = parse_operand(parser);
	while (set != NULL && parser_take(parser, ",")) {
		const char *start = parser_peek(parser);
		struct pattern_node *member = parse_operand(parser);
		const struct field_value *value;

		if (member == NULL) {
			return NULL;
		}
		if (set->op != OP_CONSTANTS || member->op != OP_CONSTANTS ||
		    set->numeric != member->numeric) {
			return FAIL(parser, start, "a list has only numbers or only strings");
		}
		value = member->constants.value;
		field_values_add(&set->constants, value->kind, value->number, value->text);
	}
	return set == NULL || parser_take(parser, ")")
		       ? set
		       : FAIL(parser, parser->at, "expected , or )");
}

static struct pattern_node *parse_test(struct parser *parser)
{
	static const struct {
		const char *token;
		enum pattern_op op;
	} comparisons[] = {
		{ "==", OP_EQUAL },   { "=", OP_EQUAL },     { "!=", OP_UNEQUAL },
		{ "<=", OP_AT_MOST }, { ">=", OP_AT_LEAST }, { "<", OP_LESS },
		{ ">", OP_GREATER },
	};
	struct pattern_node *node = parse_sum(parser);
	const char *sign = parser_peek(parser);

	if (node == NULL) {
		return NULL;
	}
	if (parser_take(parser, "~") || parser_take(parser, "!~") || parser_take(parser, "=~")) {
		node = parse_regex(parser, node);
		if (node != NULL) {
			node->inverted = *sign == '!';
		}
		return node;
	}
	if (parser_take(parser, "in")) {
		return node_comparison(parser, OP_EQUAL, sign, node, parse_set(parser));
	}
	for (size_t i = 0; i < VX_COUNT_OF(comparisons); i++) {
		if (parser_take(parser, comparisons[i].token)) {
			return node_comparison(parser, comparisons[i].op, sign, node,
					       parse_sum(parser));
		}
	}
	return node;
}

static struct pattern_node *parse_negation(struct parser *parser)
{
	const char *start = parser_peek(parser);
	struct pattern_node *node;
	bool all;

	if (parser_take(parser, "!")) {
		node = node_as_test(parser, parse_nested(parser, parse_negation));
		return node != NULL ? node_new(parser, OP_NOT, node, NULL) : NULL;
	}
	all = parser_take(parser, "all");
	if (!all && !parser_take(parser, "any")) {
		return parse_test(parser);
	}
	node = node_as_test(parser, parse_test(parser));
	if (node == NULL) {
		return NULL;
	}
	if (node->op >= OP_NOT) {
		return FAIL(parser, start, "%.3s takes one comparison; repeat it for each", start);
	}
	node->all = all;
	return node;
}

static struct pattern_node *parse_joined(struct parser *parser, const char *token,
					 enum pattern_op op,
					 struct pattern_node *(*parse)(struct parser *))
{
	struct pattern_node *node = parse(parser);

	while (node != NULL && parser_take(parser, token)) {
		struct pattern_node *right = node_as_test(parser, parse(parser));

		node = right != NULL ? node_new(parser, op, node_as_test(parser, node), right)
				     : NULL;
	}
	return node;
}

static struct pattern_node *parse_both(struct parser *parser)
{
	return parse_joined(parser, "&&", OP_AND, parse_negation);
}

static struct pattern_node *parse_either(struct parser *parser)
{
	return parse_joined(parser, "||", OP_OR, parse_both);
}

int pattern_parse(const char *text, unsigned int classes, struct pattern **out_pattern,
		  struct syntax_error *error)
{
	struct parser parser = { .text = text, .at = text, .classes = classes, .error = error };
	struct pattern_node *root;

	if (strlen(text) > PATTERN_BYTES_MAX) {
		return syntax_fail(error, text, text + PATTERN_BYTES_MAX,
				   "a pattern has at most %d bytes", PATTERN_BYTES_MAX);
	}
	parser.pattern = record_alloc(1, sizeof(*parser.pattern));
	root = node_as_test(&parser, parse_either(&parser));
	if (root != NULL && *parser_peek(&parser) != '\0') {
		root = FAIL(&parser, parser.at, "expected an operator or the end of the pattern");
	}
	if (root == NULL) {
		pattern_free(parser.pattern);
		return -VX_E_SYNTAX;
	}
	parser.pattern->root = root;
	*out_pattern = parser.pattern;
	return 0;
}

void pattern_free(struct pattern *pattern)
{
	while (pattern != NULL && pattern->nodes != NULL) {
		struct pattern_node *node = pattern->nodes;

		pattern->nodes = node->next;
		if (node->regex != NULL) {
			regfree(node->regex);
		}
		free(node->regex);
		field_values_free(&node->constants);
		free(node);
	}
	free(pattern);
}
