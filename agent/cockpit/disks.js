// SPDX-License-Identifier: GPL-2.0-or-later
// The picture of disks by nodes: which node reaches which disk, and how full each disk is.
import { html } from "./dom.js";
import { bytes, fullName, percent } from "./format.js";
import { badge, button, icon, note, shorten, tag, toneOf } from "./widgets.js";

const DISKS_SHOWN = 12;
const GROUPS_SHOWN = 6;
/** With more nodes than this, a path that is up has only its icon. */
const NODES_WITH_WORDS = 6;

/**
 * @param {Status} status
 * @param {View} view
 */
export function disks(status, view) {
	const names = [...new Set([...status.nodes.map(node => node.name), ...status.disks.flatMap(disk => disk.paths.map(path => path.node))])];
	const troubled = new Set(status.disks.filter(isTroubled).map(disk => disk.group));
	/** @param {Group} group */
	const rank = group => Number(group.state !== "enabled" || troubled.has(group.name));
	const [groups, more] = shorten(view, "groups", [...status.groups].sort((a, b) => rank(b) - rank(a)), GROUPS_SHOWN);
	const head = html("tr", {}, html("th", { scope: "col" }, "Disk"), html("th", { scope: "col" }, "State"),
		...names.map(name => html("th", { scope: "col", class: "path" }, name, name === status.cluster.master && html("span", "crown", "master"))),
		html("th", { scope: "col", class: "space" }, "Space"));

	if (groups.length === 0) {
		return [];
	}
	return [html("div", { class: "scroll", tabindex: 0 },
		html("table", {}, html("thead", {}, head), ...groups.map(group => groupRows(status, view, group, names)))), more];
}

/** @param {Disk | Group} object */
function freeSpace(object) {
	return note(`${bytes(object.free_bytes)} of ${bytes(object.size_bytes)} free`);
}

/** @param {Disk} disk */
function isTroubled(disk) {
	return disk.state !== "online" || disk.paths.some(path => path.state !== "up");
}

/**
 * @param {Status} status
 * @param {View} view
 * @param {Group} group
 * @param {string[]} names
 */
function groupRows(status, view, group, names) {
	const all = status.disks.filter(disk => disk.group === group.name);
	const ordered = all.length > DISKS_SHOWN ? all.sort((a, b) => Number(isTroubled(b)) - Number(isTroubled(a))) : all;
	const [shown, more] = shorten(view, `disks ${group.name}`, ordered, DISKS_SHOWN);
	const colspan = names.length + 3;
	const heading = html("div", "line", html("span", "strong", group.name), tag(group.shared ? "shared" : "private"),
		group.shared && group.activation && tag(group.activation), group.state !== "enabled" && badge(group.state),
		group.reason && note(group.reason), freeSpace(group));

	return html("tbody", {}, html("tr", "group", html("th", { colspan, scope: "rowgroup" }, heading)),
		...shown.map(disk => diskRow(disk, names)), more && html("tr", {}, html("td", { colspan }, more)));
}

/**
 * @param {Disk} disk
 * @param {string[]} names
 */
function diskRow(disk, names) {
	const used = html("i", { style: `width: ${percent(disk.size_bytes - disk.free_bytes, disk.size_bytes)}` });

	return html("tr", { "data-disk": fullName(disk) },
		html("th", { scope: "row" }, button("find", fullName(disk), disk.name, { title: "Show the volumes on this disk" }),
			disk.device !== disk.name && html("span", "muted device", disk.device), disk.spare && tag("spare")),
		html("td", {}, badge(disk.state)),
		...names.map(name => pathCell(disk, name, names.length > NODES_WITH_WORDS)),
		html("td", "space", html("div", "line", html("div", "progress used", used), freeSpace(disk))));
}

/**
 * @param {Disk} disk
 * @param {string} node
 * @param {boolean} terse
 */
function pathCell(disk, node, terse) {
	const path = disk.paths.find(item => item.node === node);

	if (!path) {
		return html("td", { class: "path muted", "data-node": node, title: `Node ${node} does not have this disk group imported` }, "–");
	}
	return html("td", { class: `path ${toneOf(path.state)}`, "data-node": node, title: `From ${node} to ${disk.name}: ${path.state}` },
		terse && path.state === "up" ? icon("ok") : badge(path.state));
}
