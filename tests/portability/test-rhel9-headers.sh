#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-2.0-or-later
# test: tier=ci lab=none seconds=30 cpu=30 priority=idle rotate=no
#
# Each source file of the product is valid for the headers of RHEL 9, and for its protobuf-c.
set -uo pipefail
cd "$(dirname "$0")/../.." || exit 2
# shellcheck source=tests/packages/checks.sh
. tests/packages/checks.sh
# shellcheck source=tests/portability/system.sh
. tests/portability/system.sh

system_read el9
system_skip_unless_possible
check "the syntax is right for RHEL 9" $HERE/build el9 check-syntax
