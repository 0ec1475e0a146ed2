// SPDX-License-Identifier: GPL-2.0-or-later
// The live plots of throughput, operations and latency, from the reports of vxstat.
import { html, svg } from "./dom.js";
import { bytes, duration, fullName, number, percent } from "./format.js";
import { button, note } from "./widgets.js";

const WINDOW_MS = 120000;
const INTERVAL_MS = 1000;
const SECTOR_BYTES = 512;
const WIDTH = 600;
const HEIGHT = 100;
/** @type {Counters} */
const IDLE = { reads: 0, writes: 0, read_blocks: 0, write_blocks: 0, read_ns: 0, write_ns: 0 };
const COUNTERS = /** @type {(keyof Counters)[]} */ (Object.keys(IDLE));

/**
 * @typedef {object} Plot
 * @property {string} title
 * @property {number} least The smallest top of the scale. It is doubled until all values fit.
 * @property {(value: number) => string} format
 * @property {(counters: Counters, seconds: number) => number[]} values For reads and for writes; NaN if there is none.
 */

/** @type {Plot[]} */
const PLOTS = [
	{
		title: "Throughput", least: 65536, format: value => `${bytes(value)}/s`,
		values: (io, seconds) => [io.read_blocks, io.write_blocks].map(blocks => (blocks * SECTOR_BYTES) / seconds),
	},
	{
		title: "Operations", least: 25, format: value => `${number(Math.round(value))}/s`,
		values: (io, seconds) => [io.reads / seconds, io.writes / seconds],
	},
	{
		title: "Average latency", least: 1, format: duration,
		values: io => [io.read_ns / io.reads / 1e6, io.write_ns / io.writes / 1e6],
	},
];

export class Statistics {
	constructor() {
		/** @type {Sample[]} */
		this.samples = [];
		this.reportedMs = 0;
	}

	/**
	 * @param {StatReport} report The first of a run has the totals and no interval, and only starts the clock.
	 * @param {Volume[]} volumes
	 */
	add(report, volumes) {
		const layers = new Set(volumes.filter(volume => volume.parent).map(fullName));
		const seconds = (report.interval_ms || 0) / 1000;
		/** @type {Sample} */
		const sample = { from_ms: this.reportedMs, to_ms: Date.now(), seconds, total: { ...IDLE }, busy: new Map() };

		this.reportedMs = sample.to_ms;
		if (seconds === 0) {
			return;
		}
		for (const object of report.objects.filter(item => item.reads + item.writes > 0)) {
			sample.busy.set(fullName(object), object);
			if (!layers.has(fullName(object))) {
				COUNTERS.forEach(name => (sample.total[name] += object[name]));
			}
		}
		this.samples = [...this.samples.filter(old => old.to_ms > sample.to_ms - WINDOW_MS), sample];
	}
}

/**
 * @param {Statistics} statistics
 * @param {View} view
 * @param {{from_ms: number, to_ms: number}[]} freezes The reconfigurations, by the browser's clock.
 * @param {string} failure
 */
export function plots(statistics, view, freezes, failure) {
	const now = Date.now();
	const recent = freezes.filter(freeze => freeze.to_ms > now - WINDOW_MS);
	const samples = statistics.samples.filter(sample => sample.to_ms > now - WINDOW_MS);
	const scope = `${view.volume || "All volumes"}, summed over the nodes.${recent.length > 0 ? " A shaded band marks a reconfiguration." : ""}`;

	return [html("div", "line scope", note(scope), view.volume && button("plot", "", "Plot all volumes")),
		html("div", "plots", ...PLOTS.map(plot => figure(plot, samples, view.volume, recent, now))),
		failure && note(`The plots get no data. ${failure}`)];
}

/**
 * @param {Plot} plot
 * @param {Sample[]} samples
 * @param {string} volume
 * @param {{from_ms: number, to_ms: number}[]} freezes
 * @param {number} now
 */
function figure(plot, samples, volume, freezes, now) {
	const values = samples.map(sample => plot.values(volume ? sample.busy.get(volume) || IDLE : sample.total, sample.seconds));
	const peak = Math.max(plot.least, ...values.flat().filter(Number.isFinite));
	const top = plot.least * 2 ** Math.ceil(Math.log2(peak / plot.least));
	const last = samples.length > 0 && now - samples[samples.length - 1].to_ms < 5 * INTERVAL_MS ? values[values.length - 1] : [NaN, NaN];
	/** @param {number} way */
	const line = way => samples.map((sample, i) => {
		const joined = i > 0 && samples[i - 1].to_ms === sample.from_ms && Number.isFinite(values[i - 1][way]);
		const point = `${(WIDTH * (1 - (now - sample.to_ms) / WINDOW_MS)).toFixed(1)} ${(HEIGHT * (1 - values[i][way] / top)).toFixed(1)}`;

		return !Number.isFinite(values[i][way]) ? "" : joined ? `L${point}` : `M${point}h0`;
	}).join("");
	const ways = ["read", "write"];

	return html("figure", { "data-plot": plot.title },
		html("figcaption", "line", html("span", "strong", plot.title), html("div", "legend end", ...ways.map((way, i) =>
			html("span", {}, html("i", way), `${way} ${Number.isFinite(last[i]) ? plot.format(last[i]) : "–"}`)))),
		html("div", "canvas",
			...freezes.map(freeze => html("i", { class: "freeze", style: `right: ${percent(Math.max(0, now - freeze.to_ms), WINDOW_MS)}; ` +
				`width: ${percent(freeze.to_ms - freeze.from_ms, WINDOW_MS)}` })),
			svg("svg", { viewBox: `0 0 ${WIDTH} ${HEIGHT}`, preserveAspectRatio: "none", "aria-hidden": "true" },
				svg("path", { class: "grid", d: `M0 0H${WIDTH}M0 ${HEIGHT / 2}H${WIDTH}` }),
				...ways.map((way, i) => svg("path", { class: way, d: line(i) }))),
			html("span", "scale", plot.format(top))),
		html("div", "axis", html("span", {}, "2 min ago"), html("span", {}, "1 min ago"), html("span", {}, "now")));
}
