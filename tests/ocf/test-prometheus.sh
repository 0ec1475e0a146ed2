#!/bin/sh
# SPDX-License-Identifier: GPL-2.0-or-later
# test: tier=ci lab=none seconds=6 cpu=1
#
# test-prometheus.sh - the alert rules and the dashboard
# shellcheck disable=SC2317 # functions are called by check
set -u
# shellcheck source=tests/ocf/lib.sh
. "${0%/*}/lib.sh"

rules=$tree/packaging/prometheus/vxha.rules.yml

each_alert_is_tested() {
	sed -n 's/.*- alert: //p' "$rules" | while read -r alert; do
		grep -q "alertname=\"$alert\"" "$here/vxha.rules.test.yml" || echo "no test of $alert"
	done | { ! grep .; }
}

check "the dashboard is JSON with panels" jq -e '.panels | length > 0' "$tree/packaging/prometheus/vxha-dashboard.json"
check "each alert has a test" each_alert_is_tested
if command -v promtool >/dev/null; then
	check "promtool accepts the rules" promtool check rules "$rules"
	check "the alerts fire and clear" promtool test rules "$here/vxha.rules.test.yml"
else
	skip "the alert rules" "promtool is not installed"
fi
finish
