// SPDX-License-Identifier: GPL-2.0-or-later
// Numbers and times as text.

/**
 * About three significant digits.
 * @param {number} value
 */
export function number(value) {
	return Number(value.toFixed(value >= 100 ? 0 : value >= 10 ? 1 : 2)).toLocaleString("en-US");
}

/** @param {number} size */
export function bytes(size) {
	const units = ["B", "KiB", "MiB", "GiB", "TiB", "PiB", "EiB"];
	const power = Math.max(0, Math.min(units.length - 1, Math.floor(Math.log2(size) / 10)));

	return `${number(size / 1024 ** power)} ${units[power]}`;
}

/** @param {number} ms */
export function duration(ms) {
	const seconds = Math.round(ms / 1000);

	if (ms < 1000) {
		return `${number(ms)} ms`;
	}
	if (seconds < 60) {
		return `${number(Math.round(ms / 100) / 10)} s`;
	}
	if (seconds < 3600) {
		return `${Math.floor(seconds / 60)} min ${seconds % 60} s`;
	}
	return `${Math.floor(seconds / 3600)} h ${Math.floor(seconds / 60) % 60} min`;
}

/**
 * The time of day, after the date unless that is today.
 * @param {number} timeMs
 */
export function clock(timeMs) {
	const date = new Date(timeMs);
	const day = date.toDateString() === new Date().toDateString() ? "" : date.toLocaleDateString([], { month: "short", day: "numeric" });

	return `${day} ${date.toLocaleTimeString("en-GB")}`.trim();
}

/**
 * @param {number} amount
 * @param {string} noun
 */
export function count(amount, noun) {
	return `${number(amount)} ${noun}${amount === 1 ? "" : "s"}`;
}

/**
 * A length in CSS.
 * @param {number} part
 * @param {number} whole
 */
export function percent(part, whole) {
	return `${(whole > 0 ? Math.min(100, (100 * part) / whole) : 0).toFixed(2)}%`;
}

/**
 * The name of a volume or disk that is unique among all groups.
 * @param {{group: string, name: string}} object
 */
export function fullName(object) {
	return `${object.group}/${object.name}`;
}
