# SPDX-License-Identifier: GPL-2.0-or-later
#
# The SNMP subagent, which is the package vxha-snmp. make install leaves it out, and so needs no net-snmp.

SNMP_UNIT := $(call entries,644,$(UNIT_DIR),packaging/snmp/vxsnmpd.service)
SNMP_INSTALLED := $(SNMP_UNIT) \
	$(call entries,755,$(PREFIX)/sbin,$(SNMPD)) \
	$(call entries,644,$(PREFIX)/share/man/man8,man/vxsnmpd.8) \
	$(call entries,644,$(PREFIX)/share/snmp/mibs,packaging/snmp/VXHA-MIB.txt)
INSTALLED := $(filter-out $(SNMP_INSTALLED),$(INSTALLED))

.PHONY: install-snmp uninstall-snmp
install-snmp: $(SNMPD) ## install the SNMP subagent and its MIB
	$(foreach e,$(SNMP_INSTALLED),$(Q)$(call install_entry,$(e))$(newline))
	$(Q)sed -i 's|@PREFIX@|$(PREFIX)|g' "$(call destination,$(SNMP_UNIT))"

uninstall-snmp: ## remove them
	$(Q)rm -f $(foreach e,$(SNMP_INSTALLED),"$(call destination,$(e))")
