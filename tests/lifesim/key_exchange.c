// SPDX-License-Identifier: GPL-2.0-or-later
/* TLS agrees on its keys without ECDHE, which would take a quarter of a run's time. The lab has it.
 */
#include <gnutls/gnutls.h>

#include "base/text.h"
#include "tests/lifesim/wrap.h"

WRAP(int, gnutls_set_default_priority_append, gnutls_session_t session, const char *priorities,
     const char **out_place, unsigned int flags)
{
	static gnutls_priority_t parsed;
	char text[256] = "";

	if (parsed == nullptr) {
		text_append(text, sizeof(text), "%s:-KX-ALL:+PSK", priorities);
		(void)gnutls_priority_init2(&parsed, text, out_place,
					    flags | GNUTLS_PRIORITY_INIT_DEF_APPEND);
	}
	return gnutls_priority_set(session, parsed);
}
