// SPDX-License-Identifier: GPL-2.0-or-later
// The heading, and the sections on problems, nodes, sites and tasks.
import { html } from "./dom.js";
import { bytes, count, duration, fullName, percent } from "./format.js";
import { badge, button, icon, note, shorten, toneOf } from "./widgets.js";

const PROBLEMS_SHOWN = 5;
const TASKS_SHOWN = 4;
const TASK_TITLES = new Map([["ATCOPY", "Attaching"], ["RECOV", "Resynchronizing"], ["VERIFY", "Verifying"], ["SNAPSYNC", "Filling"]]);
/** A command in a remedy. It only decides what is set as code, which one click selects. */
const COMMAND = /((?<=^|[:;] |, or )(?:vx[a-z]+|pcs|crm|systemctl|sudo|usermod|multipath|corosync-[a-z]+)\b[^;,]*)/;
const HEALTH_TITLES = new Map([["ok", "Healthy"], ["warning", "Warning"], ["critical", "Critical"]]);

/** @param {Status} status */
export function title(status) {
	const facts = [status.cluster.name ? `Cluster ${status.cluster.name}, seen from node ${status.node}` : `Host ${status.node}`];

	if (status.groups.length > 0) {
		facts.push(count(status.groups.length, "disk group"), count(status.volumes.filter(volume => !volume.parent).length, "volume"),
			count(status.disks.length, "disk"));
	}
	return note(facts.join(" · "));
}

/** @param {string} state */
export function health(state) {
	return badge(HEALTH_TITLES.get(state) || "Unknown", toneOf(state));
}

/**
 * @param {Status} status
 * @param {View} view
 */
export function attention(status, view) {
	const [shown, more] = shorten(view, "problems", status.problems, PROBLEMS_SHOWN);

	return shown.length === 0 ? [] : [html("ul", "problems", ...shown.map(problem)), more];
}

/** @param {Problem} item */
function problem(item) {
	const parts = item.remedy.split(COMMAND);

	return html("li", {}, badge(item.severity),
		html("div", {}, html("p", "strong", item.text), html("p", "remedy", ...parts.map((part, i) => (i % 2 ? html("code", {}, part) : part)))));
}

/** @param {Status} status */
export function nodes(status) {
	const { cluster } = status;
	const members = status.nodes.filter(node => node.state === "member").length;
	const facts = [];

	if (cluster.state === "none") {
		facts.push(note("This machine is in no cluster. It can use private disk groups."));
	} else if (cluster.state === "member") {
		facts.push(cluster.quorate ? badge("quorate", "ok") : badge("no quorum", "critical"),
			html("span", "muted", `${members} of ${count(status.nodes.length, "node")} joined`));
	} else {
		facts.push(badge(`this node: ${cluster.state}`, toneOf(cluster.state)), html("span", "muted", cluster.reason));
	}
	if (cluster.frozen) {
		const extent = status.volumes.some(volume => volume.goes_on) ? "partly frozen" : "frozen";

		facts.push(badge(`I/O is ${extent}${cluster.waits_for ? `: ${cluster.waits_for}` : ""}`, "critical"));
	}
	return [status.nodes.length > 0 && html("ul", "nodes", ...status.nodes.map(nodeTile)),
		html("div", "facts", ...facts, ...status.daemons.filter(daemon => daemon.state !== "running")
			.map(daemon => badge(`${daemon.name} ${daemon.state}`, toneOf(daemon.state))))];
}

/**
 * vxstatus leaves the list out if no group has two sites.
 * @param {Status} status
 */
export function sites({ sites: list = [] }) {
	return list.length === 0 ? [] : [html("ul", "sites", ...list.map(siteRow))];
}

/** @param {Site} site */
function siteRow(site) {
	const state = site.state === "active" ? badge(site.state) : badge(site.state, site.state === "recovering" ? "busy" : "warning");
	const alone = site.alone === "no" ? `Could not carry the group alone: ${site.reason}.`
		: `Could carry the group alone${site.alone === "runs" ? ", but a cluster's start would need a forced import" : ""}.`;

	return html("li", "line", html("span", "name", fullName(site)), state, note(alone));
}

/** @param {ClusterNode} node */
function nodeTile(node) {
	return html("li", `node ${node.state} ${node.role}`,
		html("div", "line", html("span", "name", node.name), node.role === "master" && html("span", "crown", "master")),
		html("div", "line", node.silent ? badge("no answer", "warning") : badge(node.state), note(node.local ? "this node" : `id ${node.id}`)));
}

/**
 * @param {Status} status
 * @param {View} view
 */
export function tasks(status, view) {
	const runningFirst = [...status.tasks].sort((a, b) => Number(b.state === "running") - Number(a.state === "running"));
	const [shown, more] = shorten(view, "tasks", runningFirst, TASKS_SHOWN);

	if (status.groups.length === 0) {
		return [];
	}
	return shown.length === 0 ? [note("No resynchronization or other task is running.")] : [html("ul", "tasks", ...shown.map(taskItem)), more];
}

/** @param {Task} task */
function taskItem(task) {
	const volume = `${task.group}/${task.volume}`;
	const running = task.state === "running";
	const facts = [task.id > 0 && `task ${task.id}`, running && task.bytes_per_s > 0 && `${bytes(task.bytes_per_s)}/s`,
		running && task.left_ms > 0 && `${duration(Math.ceil(task.left_ms / 1000) * 1000)} left`];

	return html("li", {},
		html("div", "line", running ? icon("busy") : badge(task.state),
			html("span", "strong", [TASK_TITLES.get(task.type.toUpperCase()) || task.type, task.plex && `${task.plex} to`].join(" ")),
			task.volume ? button("find", volume, volume) : task.group, html("span", "strong end", `${Math.floor(task.percent)}%`)),
		html("div", { class: `progress ${task.state}`, role: "progressbar", "aria-label": `Task ${task.id}`, "aria-valuenow": task.percent },
			html("i", { style: `width: ${percent(task.percent, 100)}` })),
		note(facts.filter(Boolean).join(" · ")));
}
