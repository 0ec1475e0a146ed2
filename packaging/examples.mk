# SPDX-License-Identifier: GPL-2.0-or-later
#
# Adds crm-examples to the lists of install.mk. The Vagrant lab is left out, because it needs the source tree.

EXAMPLE_DIRS := $(filter-out vagrant,$(patsubst crm-examples/%/README.md,%,$(wildcard crm-examples/*/README.md)))
example_entries = $(foreach f,$(wildcard $(addprefix crm-examples/,$(2))),$(call entry,$(1),$(f),$(f:crm-%=$(DOC_DIR)/%)))

INSTALLED += \
	$(call example_entries,644,lib.sh *.md *.crm $(EXAMPLE_DIRS:=/*.md) $(EXAMPLE_DIRS:=/*.crm)) \
	$(call example_entries,755,load-crm.sh *.pcs.sh $(EXAMPLE_DIRS:=/*.pcs.sh))
OWN_DIRS := $(addprefix $(DOC_DIR)/examples/,$(EXAMPLE_DIRS)) $(OWN_DIRS)
