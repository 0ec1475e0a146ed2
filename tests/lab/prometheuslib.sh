# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash
#
# prometheuslib.sh - the real node_exporter and Prometheus on the loopback interface of a lab node; read it after testlib.sh
#
#	prometheus_missing		is true, and says so, if a program is missing
#	prometheus_start NODE		starts both with the installed rules; they end with their node
#	prometheus_has NODE QUERY	the query has a result
#	prometheus_fires NODE ALERT [LABELS]
#	prometheus_is_quiet NODE	the metrics are current, and no alert is pending or firing
#	prometheus_feeds_dashboard NODE	each query of the dashboard has had a result in the last ten minutes

PROMETHEUS_URL=http://127.0.0.1:9091

prometheus_missing() {
	command -v prometheus >/dev/null && command -v prometheus-node-exporter >/dev/null && return 1
	echo "prometheus prometheus-node-exporter"
}

# The lab has no systemd, so a loop stands in for vxha-metrics.timer.
prometheus_start() {
	lab run "$1" bash -es "${PROMETHEUS_URL#*//}" <<'END'
mkdir -p /run/prometheus/text && cd /run/prometheus
cat >prometheus.yml <<YAML
global: {scrape_interval: 1s, evaluation_interval: 1s}
rule_files: [/usr/share/vxha/prometheus/vxha.rules.yml]
scrape_configs: [{job_name: node, static_configs: [{targets: ["127.0.0.1:9100"]}]}]
YAML
{
	setsid -f sh -c 'while :; do vxstat --prometheus --output text/vxha.prom; sleep 1; done'
	setsid -f prometheus-node-exporter --web.listen-address=127.0.0.1:9100 --collector.disable-defaults \
		--collector.textfile --collector.textfile.directory=text
	setsid -f prometheus --config.file=prometheus.yml --storage.tsdb.path=data --web.listen-address="$1"
} </dev/null >log 2>&1
END
}

prometheus_has() {
	output_has ' => ' lab run "$1" promtool query instant "$PROMETHEUS_URL" "$2"
}

prometheus_fires() {
	prometheus_has "$1" "ALERTS{alertstate=\"firing\",alertname=\"$2\",${3:-}}"
}

prometheus_is_quiet() {
	prometheus_has "$1" 'instance:vxha_current unless on () ALERTS' || { prometheus_has "$1" ALERTS; return 1; }
}

prometheus_feeds_dashboard() {
	local queries query

	queries=$(lab run "$1" jq -er '.panels[].targets[].expr | gsub("\\$__rate_interval"; "20s") | gsub("\\$(cluster|group)"; ".*")' \
		/usr/share/vxha/prometheus/vxha-dashboard.json) || return
	while read -r query; do
		echo "$query"
		prometheus_has "$1" "count_over_time((($query) >= 0)[10m:1s])" </dev/null || return
	done <<<"$queries"
}
