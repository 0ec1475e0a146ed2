/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The model and this node's I/O counters in the text format of Prometheus. */
#ifndef VX_CMD_STATUS_METRICS_H
#define VX_CMD_STATUS_METRICS_H

#include <stdio.h>

#include "vxconfigd/cmd/status/status_model.h"

/* io is NULL if vxiod has not answered. */
void status_metrics_print(const struct json_object *model, const Vx__IodReport *io, FILE *out);

#endif
