# SPDX-License-Identifier: GPL-2.0-or-later
#
# make install and make uninstall. Both packages are filled by make install, and both targets read the one list below.

OCF_DIR := $(PREFIX)/lib/ocf/resource.d/vxha
COMPLETION := $(PREFIX)/share/bash-completion/completions
DOC_DIR := $(PREFIX)/share/doc/vxha
SHARE_DIR := $(PREFIX)/share/vxha
UNIT_DIR := $(PREFIX)/lib/systemd/system
DROP_IN_DIR := $(UNIT_DIR)/resource-agents-deps.target.d

# An entry is one word, MODE:SOURCE:DESTINATION. $(call entries,MODE,DIRECTORY,SOURCES) keeps the names of the sources.
entry = $(1):$(2):$(3)
entries = $(foreach f,$(3),$(call entry,$(1),$(f),$(2)/$(notdir $(f))))
field = $(word $(1),$(subst :, ,$(2)))

# These files name other files by @PREFIX@.
TEMPLATES := \
	$(call entries,644,$(PREFIX)/lib/udev/rules.d,$(wildcard packaging/udev/*.rules)) \
	$(call entries,644,$(UNIT_DIR),$(wildcard packaging/systemd/vxha*))
INSTALLED := $(TEMPLATES) \
	$(call entries,755,$(PREFIX)/lib/udev,$(UDEV_PROBE)) \
	$(call entry,644,packaging/systemd/resource-agents-deps.conf,$(DROP_IN_DIR)/vxha.conf) \
	$(call entry,644,packaging/systemd/volume-devices.conf,$(UNIT_DIR)/dev-vx-.device.d/vxha.conf) \
	$(call entries,755,$(PREFIX)/sbin,$(DAEMONS) $(CMDS)) \
	$(call entries,755,$(OCF_DIR),$(wildcard ocf/vx* ocf/.vx*)) \
	$(foreach s,5 7 8,$(call entries,644,$(PREFIX)/share/man/man$(s),$(wildcard man/*.$(s)))) \
	$(call entries,644,$(SHARE_DIR)/prometheus,$(wildcard packaging/prometheus/*)) \
	$(call entries,644,$(COMPLETION),packaging/bash-completion/vxha) \
	$(call entries,644,$(PREFIX)/lib/firewalld/services,packaging/firewalld/vxha.xml) \
	$(call entry,644,packaging/sysusers.conf,$(PREFIX)/lib/sysusers.d/vxha.conf) \
	$(call entry,644,packaging/tmpfiles.conf,$(PREFIX)/lib/tmpfiles.d/vxha.conf) \
	$(call entries,644,$(DOC_DIR),README.md $(wildcard docs/*.md)) \
	$(call entries,644,$(DOC_DIR)/design,$(wildcard docs/design/*.md))
COMPLETION_LINKS := $(addprefix $(COMPLETION)/,$(notdir $(CMDS)) vxclustadm)
# The administrator's files: install never replaces one, and uninstall keeps one that was edited.
CONFIGURATION := \
	$(call entry,644,packaging/vxha.conf,/etc/vxha/vxha.conf) \
	$(call entry,644,packaging/hooks/mail.sample,/etc/vxha/hooks.d/mail.sample) \
	$(call entry,644,packaging/sos-extras,/etc/sos/extras.d/vxha) \
	$(call entry,644,packaging/logrotate,/etc/logrotate.d/vxha) \
	$(call entry,644,packaging/needrestart.conf,/etc/needrestart/conf.d/vxha.conf)
OWN_DIRS := $(DROP_IN_DIR) $(UNIT_DIR)/dev-vx-.device.d $(OCF_DIR) $(DOC_DIR)/design $(DOC_DIR)/examples $(DOC_DIR) $(SHARE_DIR)/prometheus $(SHARE_DIR) \
	/etc/vxha/hooks.d /etc/vxha

# Scripts for VxVM call the utilities in these directories.
LINK_DIRS := /etc/vx/bin /opt/VRTS/bin
LINKED := $(notdir $(CMDS)) vxclustadm vxconfigd

include packaging/examples.mk

destination = $(DESTDIR)$(call field,3,$(1))
# install(1) makes a new file, so a daemon that runs keeps its old program.
install_entry = install -D -m $(call field,1,$(1)) $(call field,2,$(1)) "$(call destination,$(1))"
define newline


endef

.PHONY: install uninstall install-links uninstall-links
install: $(foreach e,$(INSTALLED),$(call field,2,$(e))) ## install the programs and their files: PREFIX, DESTDIR
	$(Q)DPKG_ROOT="$(DESTDIR)" VXHA_PREFIX="$(PREFIX)" packaging/upgrade-check
	$(foreach e,$(INSTALLED),$(Q)$(call install_entry,$(e))$(newline))
	$(Q)sed -i 's|@PREFIX@|$(PREFIX)|g' $(foreach e,$(TEMPLATES),"$(call destination,$(e))")
	$(foreach l,$(COMPLETION_LINKS),$(Q)ln -sf vxha "$(DESTDIR)$(l)"$(newline))
	$(foreach e,$(CONFIGURATION),$(Q)[ -e "$(call destination,$(e))" ] || $(call install_entry,$(e))$(newline))

uninstall: ## remove them, but not configuration files that were edited
	$(Q)rm -f $(foreach e,$(INSTALLED),"$(call destination,$(e))") $(foreach l,$(COMPLETION_LINKS),"$(DESTDIR)$(l)")
	$(foreach e,$(CONFIGURATION),$(Q)! cmp -s $(call field,2,$(e)) "$(call destination,$(e))" || rm "$(call destination,$(e))"$(newline))
	$(foreach d,$(OWN_DIRS),$(Q)[ ! -d "$(DESTDIR)$(d)" ] || rmdir --ignore-fail-on-non-empty "$(DESTDIR)$(d)"$(newline))

install-links: ## link the utilities into /etc/vx/bin and /opt/VRTS/bin, unless VxVM is installed
	$(Q)DPKG_ROOT="$(DESTDIR)" VXHA_PREFIX="$(PREFIX)" packaging/links-check
	$(foreach d,$(LINK_DIRS),$(Q)install -d "$(DESTDIR)$(d)" && ln -sft "$(DESTDIR)$(d)" $(addprefix $(PREFIX)/sbin/,$(LINKED))$(newline))

# VxVM's own links in /opt/VRTS/bin look like ours, so the check comes first here too.
uninstall-links: ## remove those links
	$(Q)DPKG_ROOT="$(DESTDIR)" VXHA_PREFIX="$(PREFIX)" packaging/links-check
	$(foreach d,$(LINK_DIRS),$(Q)rm -f $(foreach l,$(LINKED),"$(DESTDIR)$(d)/$(l)")$(newline))
	$(foreach d,$(LINK_DIRS) $(dir $(LINK_DIRS)),$(Q)[ ! -d "$(DESTDIR)$(d)" ] || rmdir --ignore-fail-on-non-empty "$(DESTDIR)$(d)"$(newline))

-include packaging/snmp.mk packaging/cockpit.mk packaging/ansible.mk
