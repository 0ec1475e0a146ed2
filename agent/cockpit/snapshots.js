// SPDX-License-Identifier: GPL-2.0-or-later
// What a volume has to do with snapshots: its origin, its fill or restore, and how full its cache is.
import { html } from "./dom.js";
import { bytes, count, fullName, percent } from "./format.js";
import { badge, button, note } from "./widgets.js";

const TYPES = new Map([["spaceopt", "Space-optimized snapshot"], ["fullinst", "Full-sized snapshot"], ["mirbrk", "Snapshot"]]);

/**
 * @typedef {object} SnapshotIndex
 * @property {Map<string, Snapshot>} snapshots
 * @property {Map<string, Restore>} restores
 * @property {Map<string, SnapshotCache>} caches By the name of the cache.
 * @property {Map<string, SnapshotCache>} cacheVolumes By the name of its volume.
 */

/**
 * @param {Status} status
 * @returns {SnapshotIndex}
 */
export function snapshotIndex({ snapshots, restores, caches }) {
	return {
		snapshots: new Map(snapshots.map(snapshot => [fullName(snapshot), snapshot])),
		restores: new Map(restores.map(restore => [fullName(restore), restore])),
		caches: new Map(caches.map(cache => [fullName(cache), cache])),
		cacheVolumes: new Map(caches.map(cache => [`${cache.group}/${cache.volume}`, cache])),
	};
}

/**
 * Returns the word that stands for the volume's redundancy if that says too little, and else nothing.
 * @param {SnapshotIndex} index
 * @param {Volume} volume
 * @returns {[string, Tone] | undefined}
 */
export function snapshotCondition(index, volume) {
	const snapshot = index.snapshots.get(fullName(volume));
	const restore = index.restores.get(fullName(volume));

	if (restore && restore.state === "invalid") {
		return ["invalid", "critical"];
	}
	if (snapshot && ["invalid", "unreachable"].includes(snapshot.state)) {
		return [snapshot.state, "warning"];
	}
	return snapshot && snapshot.type === "spaceopt" && volume.state === "started" ? ["snapshot", "ok"] : undefined;
}

/**
 * @param {SnapshotIndex} index
 * @param {Volume} volume
 * @returns {Child[]}
 */
export function snapshotRows(index, volume) {
	const snapshot = index.snapshots.get(fullName(volume));
	const restore = index.restores.get(fullName(volume));
	const cache = index.cacheVolumes.get(fullName(volume)) ||
		(snapshot && snapshot.state === "valid" && index.caches.get(`${volume.group}/${snapshot.cache}`));

	return [!!snapshot && linkRow(`${TYPES.get(snapshot.type) || "Snapshot"} of`, snapshot.origin, snapshot),
		!!restore && linkRow("Restore from", restore.source, restore), !!cache && cacheRow(cache)];
}

/**
 * @param {string} title
 * @param {string} source
 * @param {Snapshot | Restore} link
 */
function linkRow(title, source, link) {
	return html("div", "line", title, source ? button("find", `${link.group}/${source}`, source) : "a removed volume",
		link.state !== "valid" && note(link.reason ? `is ${link.state}: ${link.reason}` : `${link.state}, ${link.percent}%`));
}

/** @param {SnapshotCache} cache */
function cacheRow(cache) {
	const isShort = cache.state === "low" || cache.state === "full";
	const growth = cache.limit_bytes > cache.size_bytes ? `can grow to ${bytes(cache.limit_bytes)}` : "cannot grow";

	return html("div", "cache",
		html("div", "line", `Cache ${cache.name}`, isShort && badge(cache.state, "warning"),
			note(`${bytes(cache.used_bytes)} of ${bytes(cache.size_bytes)} used · ${growth} · ${count(cache.snapshots, "snapshot")}`)),
		html("div", { class: `progress ${isShort ? "short" : "used"}`, role: "meter", "aria-label": cache.name, "aria-valuenow": cache.percent },
			html("i", { style: `width: ${percent(cache.used_bytes, cache.size_bytes)}` })));
}
