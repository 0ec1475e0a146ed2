/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The value of a key that takes one word or one number, from what the administrator typed. */
#ifndef VX_BASE_CONF_CONF_VALUE_H
#define VX_BASE_CONF_CONF_VALUE_H

#define CONF_VALUE_MAX 64
#define CONF_COMMENT_OR_SETTING "a comment begins with #, and each setting needs a line of its own"

/*
 * Puts the clean value into out_value: a word as the form spells it, "yes" or "no" for a switch, or
 * a decimal number in the unit that the key ends with. form is that of CONF_KEYS. Returns NULL, or
 * if the value does not fit, advice to append to the message, which may be empty.
 */
const char *conf_value_parse(const char *key, const char *form, const char *typed,
			     char out_value[CONF_VALUE_MAX]);

#endif
