// SPDX-License-Identifier: GPL-2.0-or-later
// The small parts that the sections share. A state always has a shape and a word beside its colour.
import { html, svg } from "./dom.js";
import { number } from "./format.js";

/** @type {Record<Tone, string[]>} */
const STATES = {
	ok: ["ok", "member", "running", "enabled", "started", "full", "active", "online", "up"],
	busy: ["joining", "leaving", "rebuilding", "attaching"],
	warning: ["warning", "degraded", "partial", "hung", "paused", "out"],
	critical: ["critical", "failed", "down", "detached", "unusable", "disabled"],
	off: ["stopped", "removed", "unmirrored", "waiting", "info"],
	unknown: [],
};

const CIRCLE = "M8 .5a7.5 7.5 0 1 0 0 15a7.5 7.5 0 0 0 0-15";

/** @type {Record<Tone, [outline: string, mark: string]>} */
const ICONS = {
	ok: [CIRCLE, "M4.7 8.3l2.3 2.3l4.3-4.8"],
	busy: [CIRCLE, "M4.5 8h7M8.5 5l3 3l-3 3"],
	warning: ["M8 .5l8 14.5h-16z", "M8 6v3.5M8 12.4v.1"],
	critical: ["M2 1h12l1 1v12l-1 1h-12l-1-1v-12z", "M5.2 5.2l5.6 5.6M10.8 5.2l-5.6 5.6"],
	unknown: ["M8-.5l8.5 8.5l-8.5 8.5l-8.5-8.5z", "M6.2 6.3c0-2.3 3.6-2.3 3.6 0c0 1.3-1.8 1.2-1.8 2.6M8 11.5v.1"],
	off: [CIRCLE, "M5 8h6"],
};

/**
 * @param {string} state
 * @returns {Tone}
 */
export function toneOf(state) {
	return /** @type {Tone[]} */ (Object.keys(STATES)).find(tone => STATES[tone].includes(state)) || "unknown";
}

/** @param {Tone} tone */
export function icon(tone) {
	const [outline, mark] = ICONS[tone];

	return svg("svg", { class: `icon ${tone}`, viewBox: "0 0 16 16", "aria-hidden": "true" },
		svg("path", { d: outline }), svg("path", { class: "mark", d: mark }));
}

/**
 * @param {string} word
 * @param {Tone} tone
 */
export function badge(word, tone = toneOf(word)) {
	return html("span", `badge ${tone}`, icon(tone), word);
}

/** @param {string} text */
export function tag(text) {
	return html("span", "tag", text);
}

/** @param {string} text */
export function note(text) {
	return html("p", "muted", text);
}

/**
 * main.js has the actions.
 * @param {string} action
 * @param {string | number} value
 * @param {string} label
 * @param {Record<string, string>} attributes
 */
export function button(action, value, label, attributes = {}) {
	return html("button", { type: "button", "data-action": action, "data-value": value, ...attributes }, label);
}

/**
 * The first items of a long list, and a button that shows or hides the rest.
 * @template T
 * @param {View} view
 * @param {string} name
 * @param {T[]} items
 * @param {number} limit
 * @returns {[T[], Child]}
 */
export function shorten(view, name, items, limit) {
	const expanded = view.expanded.has(name);
	const label = expanded ? "Show fewer" : `Show all ${number(items.length)}`;

	return [expanded ? items : items.slice(0, limit), items.length > limit && button("expand", name, label, { class: "more" })];
}

/** @param {Record<string, string>} entries The label for each class. */
export function legend(entries) {
	return html("div", "legend", ...Object.entries(entries).map(([kind, label]) => html("span", {}, html("i", kind), label)));
}
