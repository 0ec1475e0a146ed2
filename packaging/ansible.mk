# SPDX-License-Identifier: GPL-2.0-or-later
#
# make install-ansible and make uninstall-ansible: the collection vxha.cluster, which is the package ansible-collection-vxha.

ANSIBLE_DIR := $(PREFIX)/share/ansible/collections/ansible_collections/vxha/cluster
ANSIBLE_FILES = $(shell find packaging/ansible -name '.*' -prune -o -name __pycache__ -prune -o -type f -printf '%P\n')

.PHONY: install-ansible uninstall-ansible
install-ansible: ## install the Ansible collection: PREFIX, DESTDIR
	$(Q)for file in $(ANSIBLE_FILES); do install -D -m 644 packaging/ansible/$$file "$(DESTDIR)$(ANSIBLE_DIR)/$$file" || exit; done

uninstall-ansible: ## remove it
	$(Q)rm -rf "$(DESTDIR)$(ANSIBLE_DIR)"
