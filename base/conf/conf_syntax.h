/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Cuts the text of a configuration file into settings: comments, keys and continued lines. */
#ifndef VX_BASE_CONF_CONF_SYNTAX_H
#define VX_BASE_CONF_CONF_SYNTAX_H

#include "base/conf/conf.h"

struct conf_syntax {
	char *rest; /* the text of conf_text_read(), which is changed in place; NULL at its end */
	char *next; /* a line that was read ahead */
	int line;   /* the number of the line that was read last */
};

struct conf_setting {
	int line;
	enum conf_key key;
	const char *value; /* lies in the text; its lines are joined */
};

/*
 * Returns 1 and the next setting, 0 at the end of the text, or -VX_E_SYNTAX with the line in
 * out_setting and the cause in out_cause (VX_REASON_MAX).
 */
[[nodiscard]] int conf_syntax_next(struct conf_syntax *syntax, struct conf_setting *out_setting,
				   char *out_cause);

#endif
