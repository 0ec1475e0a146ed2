# SPDX-License-Identifier: GPL-2.0-or-later
#
# The tests in qemu guests; see tests/vm/README.md.

# The tests to run, such as "sbd-disk gfs2"; the default is all but "install".
VM_TESTS ?=

.PHONY: check-vm
check-vm: ## run the tests in qemu guests; VM_TESTS chooses among them
	$(Q)tests/deps
	+$(Q)$(MAKE) --no-print-directory build/tests/stamp build/tests/stamp_check
	$(Q)tests/vm/run $(VM_TESTS)

.PHONY: bench-vm
bench-vm: ## compare ublk and loop devices with md RAID1 in a qemu guest
	$(Q)tests/deps
	+$(Q)$(MAKE) --no-print-directory build/tests/stamp build/tests/stamp_check $(if $(VM_DEBS),,deb SUITE=$(or $(VM_SUITE),bookworm))
	$(Q)tests/vm/vm image
	$(Q)tests/vm/bench

.PHONY: bench-peers bench-drbd
bench-peers: ## compare vxha with md-cluster and lvmlockd in two qemu guests
bench-drbd: ## compare local disks with DRBD in two qemu guests
bench-peers bench-drbd:
	$(Q)tests/deps
	+$(Q)$(MAKE) --no-print-directory build $(if $(VM_DEBS),,deb SUITE=$(or $(VM_SUITE),bookworm))
	$(Q)tests/vm/vm image
	$(Q)tests/vm/$@
