// SPDX-License-Identifier: GPL-2.0-or-later
// The volumes, worst first and a page at a time, each with its plexes drawn where they lie on the disks.
import { html } from "./dom.js";
import { bytes, count, fullName, number, percent } from "./format.js";
import { snapshotCondition, snapshotIndex, snapshotRows } from "./snapshots.js";
import { badge, button, icon, legend, note, shorten, tag, toneOf } from "./widgets.js";

const PAGE_LENGTH = 10;
const LAYERS_SHOWN = 4;
/** In a group of at most this many disks, each disk has a column of its own. */
const COLUMNS_MAX = 8;
/** @type {Tone[]} */
const WORST_FIRST = ["critical", "warning", "busy"];
const collator = new Intl.Collator("en", { numeric: true });

/**
 * @typedef {object} Index
 * @property {Map<string, Volume[]>} layers The volumes below each layered volume.
 * @property {Map<string, Disk[]>} disks The disks of each group.
 * @property {Set<string>} failedDisks The whole names of the disks that have failed or were removed.
 * @property {Map<string, Task[]>} tasks The tasks of each volume.
 * @property {import("./snapshots.js").SnapshotIndex} instant
 */

/**
 * @template T
 * @param {T[]} items
 * @param {(item: T) => string} keyOf
 */
function groupBy(items, keyOf) {
	/** @type {Map<string, T[]>} */
	const groups = new Map();

	for (const item of items) {
		const group = groups.get(keyOf(item)) || [];

		group.push(item);
		groups.set(keyOf(item), group);
	}
	return groups;
}

/**
 * @param {Status} status
 * @param {View} view
 */
export function volumes(status, view) {
	/** @type {Index} */
	const index = {
		layers: groupBy(status.volumes, volume => `${volume.group}/${volume.parent}`),
		disks: groupBy(status.disks, disk => disk.group),
		failedDisks: new Set(status.disks.filter(disk => ["failed", "removed"].includes(disk.state)).map(fullName)),
		tasks: groupBy(status.tasks, task => `${task.group}/${task.volume}`),
		instant: snapshotIndex(status),
	};
	const wholeNames = new Set([...status.volumes, ...status.disks].map(object => fullName(object).toLowerCase()));
	const words = view.filter.toLowerCase().split(/\s+/).filter(Boolean);
	const found = status.volumes.filter(volume => !volume.parent && words.every(word => matches(index, volume, word, wholeNames.has(word))))
		.sort((a, b) => rank(index, a) - rank(index, b) || collator.compare(a.group, b.group) || collator.compare(a.name, b.name));
	const page = Math.max(0, Math.min(view.page, Math.ceil(found.length / PAGE_LENGTH) - 1));

	if (status.volumes.length === 0) {
		return status.groups.length === 0 ? [] : [note("There is no volume yet. Make one with \"vxassist -g GROUP make NAME SIZE\".")];
	}
	if (found.length === 0) {
		return [note("No volume matches the filter."), button("find", "", "Show all volumes", { class: "more" })];
	}
	return [html("ul", "volumes", ...found.slice(page * PAGE_LENGTH, (page + 1) * PAGE_LENGTH).map(volume => volumeItem(index, view, volume))),
		html("div", "line footer", legend({ "extent active": "up to date", "extent attaching": "attaching", "extent detached": "detached",
			"extent unusable": "unusable", "extent stopped": "stopped", track: "rest of the disk" }), pager(page, found.length))];
}

/**
 * The whole name of a volume or disk, GROUP/NAME, finds no longer name. Any other word may be a part of a name, state or comment.
 * @param {Index} index
 * @param {Volume} volume
 * @param {string} word
 * @param {boolean} isWholeName
 * @returns {boolean}
 */
function matches(index, volume, word, isWholeName) {
	const names = [volume.name, ...volume.plexes.flatMap(plex => plex.subdisks.map(subdisk => subdisk.disk))]
		.map(name => `${volume.group}/${name}`.toLowerCase());

	return (isWholeName ? names.includes(word) : [...names, ...rowTexts(index, volume)].join(" ").toLowerCase().includes(word)) ||
		(index.layers.get(fullName(volume)) || []).some(layer => matches(index, layer, word, isWholeName));
}

/**
 * What the filter searches beside the names of the volume and its disks.
 * @param {Index} index
 * @param {Volume} volume
 */
function rowTexts(index, volume) {
	return [volume.state, volume.redundancy, condition(index, volume)[0], volume.comment,
		...volume.plexes.flatMap(plex => [`${volume.group}/${plex.name}`, plexState(index, volume, plex), ...plexTags(plex)]),
		...snapshotRows(index.instant, volume).map(row => (row instanceof Node ? row.textContent : ""))];
}

/** @param {Plex} plex */
function plexTags(plex) {
	return [...plex.log ? ["log"] : [], ...plex.layout === "stripe" ? ["stripe"] : []];
}

/**
 * The last mirror of a volume is never detached, so its record still says "active" when its disk has failed.
 * @param {Index} index
 * @param {Volume} volume
 * @param {Plex} plex
 */
function plexState(index, volume, plex) {
	const hasFailed = plex.subdisks.length > 0 ? plex.subdisks.some(subdisk => index.failedDisks.has(`${volume.group}/${subdisk.disk}`))
		: (index.layers.get(fullName(volume)) || []).some(layer => layer.state === "failed");

	return hasFailed && plex.state !== "detached" ? "unusable" : plex.state;
}

/**
 * @param {Index} index
 * @param {Volume} volume
 * @returns {[string, Tone]}
 */
function condition(index, volume) {
	const state = volume.state === "started" ? volume.redundancy : volume.state;

	return snapshotCondition(index.instant, volume) || [state === "full" ? "redundant" : state, toneOf(state)];
}

/**
 * @param {Index} index
 * @param {Volume} volume
 */
function rank(index, volume) {
	const position = WORST_FIRST.indexOf(condition(index, volume)[1]);

	return position < 0 ? WORST_FIRST.length : position;
}

/**
 * @param {number} page
 * @param {number} total
 */
function pager(page, total) {
	const end = Math.min(total, (page + 1) * PAGE_LENGTH);

	if (total <= PAGE_LENGTH) {
		return html("div", "line end muted", count(total, "volume"));
	}
	return html("div", "line end", note(`${number(page * PAGE_LENGTH + 1)}–${number(end)} of ${number(total)}`),
		button("page", page - 1, "Previous", page === 0 ? { disabled: "" } : {}),
		button("page", page + 1, "Next", end === total ? { disabled: "" } : {}));
}

/**
 * @param {Index} index
 * @param {View} view
 * @param {Volume} volume
 */
function volumeItem(index, view, volume) {
	const name = fullName(volume);
	const worstFirst = [...index.layers.get(name) || []].sort((a, b) => rank(index, a) - rank(index, b));
	const [layers, more] = shorten(view, `layers ${name}`, worstFirst, LAYERS_SHOWN);
	const mirrors = volume.mirrors > 1 ? ` · ${volume.mirrors_up_to_date} of ${volume.mirrors} mirrors up to date` : "";
	const needs = volume.waits_for ? ` · waits for volume ${volume.waits_for}` : "";

	return html("li", { "data-volume": name },
		html("div", "about",
			html("div", "line", button("plot", name, name, { class: "strong", title: "Plot the I/O of this volume" }),
				badge(...condition(index, volume))),
			note(bytes(volume.size_bytes) + mirrors + needs), volume.comment && html("p", "comment", html("bdi", {}, volume.comment))),
		html("div", "plexes", ...snapshotRows(index.instant, volume),
			...[volume, ...layers].flatMap(part => part.plexes.map(plex => plexRow(index, part, plex))), more));
}

/**
 * @param {Index} index
 * @param {Volume} volume
 * @param {Plex} plex
 */
function plexRow(index, volume, plex) {
	const disks = index.disks.get(volume.group) || [];
	const task = (index.tasks.get(fullName(volume)) || []).find(item => item.plex === plex.name);
	const state = plexState(index, volume, plex);
	const progress = task ? ` ${Math.floor(task.percent)}%` : "";
	const byDisk = [...groupBy(plex.subdisks, subdisk => subdisk.disk)];
	const layers = index.layers.get(fullName(volume));

	return html("div", `plex${volume.parent ? " layer" : ""}`,
		html("div", "line", icon(toneOf(state)), plex.name, ...plexTags(plex).map(tag),
			state !== "active" && html("span", `word ${toneOf(state)}`, state + progress)),
		layers && byDisk.length === 0 ? note(`on ${count(layers.length, "subvolume")}`)
			: html("div", { class: disks.length <= COLUMNS_MAX ? "places aligned" : "places", style: `--columns: ${Math.max(4, disks.length)}` },
				...byDisk.map(([name, subdisks]) => place(disks, name, subdisks, state))));
}

/**
 * One disk as a track, with the subdisks that one plex has on it.
 * @param {Disk[]} disks
 * @param {string} name
 * @param {Subdisk[]} subdisks
 * @param {string} state
 */
function place(disks, name, subdisks, state) {
	const column = disks.findIndex(disk => disk.name === name);
	const size = Math.max(column < 0 ? 0 : disks[column].size_bytes, ...subdisks.map(subdisk => subdisk.offset_bytes + subdisk.size_bytes));
	const extents = subdisks.map(subdisk => html("i", {
		class: `extent ${state}`,
		style: `--start: ${percent(subdisk.offset_bytes, size)}; width: ${percent(subdisk.size_bytes, size)}`,
		title: `${subdisk.name}: ${bytes(subdisk.size_bytes)} at offset ${bytes(subdisk.offset_bytes)} of ${name}`,
	}));

	return html("div", { class: "place", style: `--column: ${column < 0 ? "auto" : column + 1}` },
		html("span", { class: "muted", title: name }, name), html("div", "track", ...extents));
}
