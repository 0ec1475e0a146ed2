# SPDX-License-Identifier: GPL-2.0-or-later
#
# make install-cockpit and make uninstall-cockpit: the Cockpit page, which is the package cockpit-vxha.

COCKPIT_DIR := $(PREFIX)/share/cockpit/vxha
COCKPIT_FILES := $(wildcard $(addprefix agent/cockpit/,manifest.json *.html *.css *.js))

.PHONY: install-cockpit uninstall-cockpit
install-cockpit: ## install the Cockpit page: PREFIX, DESTDIR
	$(Q)install -D -m 644 -t "$(DESTDIR)$(COCKPIT_DIR)" $(COCKPIT_FILES)

uninstall-cockpit: ## remove it
	$(Q)rm -f $(foreach f,$(notdir $(COCKPIT_FILES)),"$(DESTDIR)$(COCKPIT_DIR)/$(f)")
	$(Q)[ ! -d "$(DESTDIR)$(COCKPIT_DIR)" ] || rmdir --ignore-fail-on-non-empty "$(DESTDIR)$(COCKPIT_DIR)"
