#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-2.0-or-later
# test: tier=check lab=none seconds=79 cpu=79 parts=7 priority=idle
#
# The lint. Without LONG=1, the linters of single files read only those that have changed.
[ -n "${LONG:-}" ] || set -- --changed
exec "$(dirname "$0")/lint" "$@"
