# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash
#
# cockpitlib.sh - the Cockpit page in real Cockpit and headless Chromium, both inside a node of the lab
#
# Source it after testlib.sh. Each function is a command for "check" or "wait_for". The page stays loaded, so that a check sees
# what the live page has made of a change.
#
#	cockpit_missing			prints what is not installed, and is true if anything is
#	cockpit_start NODE [USER]	starts Cockpit for USER (root) on the node's loopback, and opens the page
#	cockpit_stop			ends both; "lab down" does so too
#	cockpit_shows SELECTOR REGEX	the text of a visible element matches; its white space is squeezed into single blanks
#	cockpit_lacks SELECTOR REGEX	the page answers, and no such text matches
#	cockpit_health WORD		the page says Healthy, Warning, Critical or Unknown
#	cockpit_node NODE REGEX		the tile of the node, such as "a master member this node" or "c out id 3"
#	cockpit_path GROUP/DISK NODE STATE
#	cockpit_volume GROUP/VOLUME REGEX	its row, with "redundant", "degraded" or "rebuilding", the comment and the plexes
#	cockpit_event EVENT REGEX	an event of vxnotify is listed
#	cockpit_clean			no exception, failed load or policy violation, and no element made of $COCKPIT_COMMENT
#	cockpit_screenshot FILE [light|dark [WIDTH [HEIGHT]]]
#	cockpit_ask VERB [WORD...]	see tests/cockpit/browser
#
# The sections are #notice, #attention, #nodes, #tasks, #disks, #io, #volumes, #reconfigurations and #events.

# A comment for a volume that would be markup if the page did not keep it text.
# shellcheck disable=SC2034 # for the tests
COCKPIT_COMMENT='<img src=x onerror=alert(1)>"&amp;'
COCKPIT_BROWSER=${TEST_DIR%/lab}/cockpit/browser
COCKPIT_WS=/usr/lib/cockpit/cockpit-ws
COCKPIT_RUN=/run/cockpit-test
COCKPIT_NODE=''

cockpit_missing() {
	{
		[ -x "$COCKPIT_WS" ] || echo cockpit-ws
		command -v cockpit-bridge >/dev/null || echo cockpit-bridge
		[ -d /usr/share/cockpit/shell ] || echo cockpit-system
		command -v chromium >/dev/null || echo chromium
	} | xargs | grep .
}

# Cockpit asks for no login here. Only the processes of the node can reach its loopback.
# It must not preload its own overview page, which ends the bridge of Debian 13 on a node without a system bus.
cockpit_start() {
	local user=${2:-root}

	COCKPIT_NODE=$1
	# shellcheck disable=SC2016 # for the node's shell
	lab run "$1" bash -ec '
		run=$1 user=$2
		rm -rf "$run"
		install -d "$run" /etc/cockpit
		echo "{\"preload\": []}" >/etc/cockpit/systemd.override.json
		install -d -m 700 -o "$user" "$run/home"
		HOME=$run/home XDG_RUNTIME_DIR=$run/home setsid setpriv --reuid "$user" --regid "$(id -g "$user")" --init-groups \
			"$3" --no-tls --address 127.0.0.1 --port 9090 --local-session cockpit-bridge </dev/null >"$run/ws.log" 2>&1 &
		echo $! >"$run/ws.pid"' - "$COCKPIT_RUN" "$user" "$COCKPIT_WS" || return 1
	# shellcheck disable=SC2016
	if ! { poll 60 - cockpit_listens && lab run "$1" bash -c 'setsid "$2" serve "$1/browser" http://127.0.0.1:9090/vxha \
		</dev/null >"$1/browser.log" 2>&1 &' - "$COCKPIT_RUN" "$COCKPIT_BROWSER" && poll 120 - cockpit_loaded; }; then
		lab run "$1" tail -n 20 "$COCKPIT_RUN/ws.log" "$COCKPIT_RUN/browser.log"
		return 1
	fi
}

cockpit_listens() {
	lab run "$COCKPIT_NODE" ss -Hltn 'sport = 9090' | grep -q .
}

cockpit_loaded() {
	cockpit_shows '#health' . >/dev/null 2>&1 && cockpit_lacks '#notice' 'Reading the state' >/dev/null
}

cockpit_stop() {
	cockpit_ask quit
	# shellcheck disable=SC2016 # for the node's shell
	lab run "$COCKPIT_NODE" bash -c 'kill -- "-$(cat "$1/ws.pid")"' - "$COCKPIT_RUN"
	poll 30 - not cockpit_listens
}

cockpit_ask() {
	lab run "$COCKPIT_NODE" "$COCKPIT_BROWSER" ask "$COCKPIT_RUN/browser" "$@"
}

cockpit_shows() {
	local text

	text=$(cockpit_ask text "$1") && echo "$1: $text" && [ -n "$text" ] && grep -Eq -e "$2" <<<"$text"
}

cockpit_lacks() {
	local text

	text=$(cockpit_ask text "$1") && echo "$1: $text" && ! grep -Eq -e "$2" <<<"$text"
}

cockpit_health() {
	cockpit_shows '#health' "^$1\$" || { cockpit_ask text '#notice, .problems li'; return 1; }
}

cockpit_node() {
	cockpit_shows .node "^$1 (.* )?($2)"
}

cockpit_path() {
	cockpit_shows "[data-disk='$1'] [data-node='$2']" "^$3\$"
}

cockpit_volume() {
	cockpit_shows "[data-volume='$1']" "$2"
}

cockpit_event() {
	cockpit_shows "[data-event='$1']" "$2"
}

cockpit_clean() {
	local errors

	errors=$(cockpit_ask errors) && echo "$errors" && [ -z "$errors" ] && [ "$(cockpit_ask eval document.images.length)" = 0 ]
}

cockpit_is_dark() {
	[ "$(cockpit_ask eval 'window.getComputedStyle(document.body).colorScheme')" = dark ]
}

cockpit_screenshot() {
	local style=${2:-light} negate=not

	[ "$style" != dark ] || negate=''
	cockpit_ask style "$style" && poll 20 - $negate cockpit_is_dark && cockpit_ask screenshot "${@:3}" >"$1" && [ -s "$1" ]
}
