# SPDX-License-Identifier: GPL-2.0-or-later
#
# The packages and the tarball. Their scripts compile a copy of the tree with this make's compiler and the distribution's flags.

# The Debian release to build for; the default is that of this machine.
SUITE ?=
# Counts the builds of one version: a package with a higher one upgrades the other.
REVISION ?= 1

.PHONY: deb rpm dist check-packages
dist: ## pack the source into build/vxha-VERSION.tar.gz
	$(Q)packaging/build-dist $(VERSION)

rpm: dist ## build the RPM packages
	$(Q)CC='$(CC)' packaging/build-rpm $(VERSION) $(REVISION)

check-packages: ## test the packages and the tarball, without a virtual machine
	$(Q)CC='$(CC)' tests/packages/run

deb: ## build the Debian packages into build/deb/SUITE; SUITE=bookworm or trixie
	$(Q)CC='$(CC)' packaging/build-deb $(VERSION) $(REVISION) $(SUITE)
