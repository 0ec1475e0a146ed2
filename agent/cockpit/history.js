// SPDX-License-Identifier: GPL-2.0-or-later
// What has happened: the last reconfigurations and the events, newest first.
import { html } from "./dom.js";
import { clock, duration, percent } from "./format.js";
import { badge, legend, note, shorten } from "./widgets.js";

const RECONFIGURATIONS_SHOWN = 5;
const EVENTS_SHOWN = 8;
const PHASES = { quorum: "waiting for quorum", fencing: "waiting for fencing", own: "vxha's own work" };

/**
 * @param {Status} status
 * @param {View} view
 */
export function reconfigurations(status, view) {
	const [shown, more] = shorten(view, "reconfigurations", [...status.reconfigurations].reverse(), RECONFIGURATIONS_SHOWN);
	const longest = Math.max(0, ...shown.map(item => item.freeze_ms));

	return shown.length === 0 ? [] : [html("ol", "timeline", ...shown.map(item => reconfiguration(item, longest))), more, legend(PHASES)];
}

/**
 * @param {Reconfiguration} item
 * @param {number} longest
 */
function reconfiguration(item, longest) {
	const phases = [
		{ kind: "quorum", label: "quorum", ms: item.quorum_ms },
		{ kind: "fencing", label: "fencing", ms: item.fencing_ms },
		{ kind: "own", label: "vxha", ms: item.own_ms },
	].filter(phase => phase.ms > 0);
	const parts = phases.some(phase => phase.kind !== "own") ? `: ${phases.map(phase => `${phase.label} ${duration(phase.ms)}`).join(", ")}` : "";

	return html("li", {}, html("time", "muted", clock(item.time_ms)), html("div", "entry",
		html("div", "line", html("span", "strong", item.cause), item.done ? note(`epoch ${item.epoch}`) : badge("not finished", "busy")),
		html("div", "phases", ...phases.map(phase => html("i", { class: phase.kind, style: `width: ${percent(phase.ms, longest)}` }))),
		note(`I/O frozen for ${duration(item.freeze_ms)}${parts}`)));
}

/**
 * @param {ClusterEvent[]} list
 * @param {View} view
 * @param {number} openedMs
 * @param {string} failure
 */
export function events(list, view, openedMs, failure) {
	const [shown, more] = shorten(view, "events", list, EVENTS_SHOWN);

	return [failure && note(`No events arrive. ${failure}`),
		shown.length === 0 ? !failure && note(`Nothing has happened since this page was opened at ${clock(openedMs)}.`)
			: html("ol", "events", ...shown.map(event => html("li", { "data-event": event.event },
				html("time", "muted", clock(event.time_ms)),
				event.severity === "info" ? html("span", "muted", "info") : badge(event.severity), html("span", {}, event.text)))),
		more];
}
