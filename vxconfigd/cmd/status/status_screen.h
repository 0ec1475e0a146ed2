/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The model as one screen of text. */
#ifndef VX_CMD_STATUS_SCREEN_H
#define VX_CMD_STATUS_SCREEN_H

#include <stdio.h>

struct json_object;

struct screen_style {
	bool all;	    /* long lists are not cut */
	bool only_problems; /* the tables are left out */
};

void status_screen_print(const struct json_object *model, struct screen_style style, FILE *out);

#endif
