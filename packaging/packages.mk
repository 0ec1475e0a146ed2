# SPDX-License-Identifier: GPL-2.0-or-later
#
# The packages and the tarball. Their scripts compile a copy of the tree with the distribution's flags.

# The Debian release to build for; the default is that of this machine.
SUITE ?=
# Counts the builds of one version: a package with a higher one upgrades the other.
REVISION ?= 1

.PHONY: deb rpm dist check-packages
dist:
	$(Q)packaging/build-dist $(VERSION)

rpm: dist
	$(Q)packaging/build-rpm $(VERSION) $(REVISION)

check-packages:
	$(Q)tests/packages/run

deb:
	$(Q)packaging/build-deb $(VERSION) $(REVISION) $(SUITE)
