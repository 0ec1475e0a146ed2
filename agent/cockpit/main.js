// SPDX-License-Identifier: GPL-2.0-or-later
// Connects the three commands to the sections of the page, and says so when their data cannot be trusted.
import * as cluster from "./cluster.js";
import { disks } from "./disks.js";
import { find, html, update } from "./dom.js";
import { Feed } from "./feed.js";
import { clock } from "./format.js";
import * as history from "./history.js";
import { Statistics, plots } from "./plots.js";
import { volumes } from "./volumes.js";
import { icon } from "./widgets.js";

const SCHEMA = 1;
const EVENTS_KEPT = 200;
/** vxstatus reports every 2 s, and takes up to 10 s more if a daemon hangs. */
const SILENCE_MS = 15000;

const openedMs = Date.now();
const statistics = new Statistics();
const filter = /** @type {HTMLInputElement} */ (find("#filter"));
/** @type {View} */
const view = { filter: "", page: 0, volume: "", expanded: new Set() };
/** @type {ClusterEvent[]} */
let events = [];
/** @type {Status | null} */
let status = null;
/** Whether `status` comes from the present run of vxstatus. */
let current = false;

const statusFeed = new Feed(["vxstatus", "--json", "--watch", "--interval", "2"], takeStatus, render);
const eventFeed = new Feed(["vxnotify", "--json"], takeEvent, renderEvents);
const statFeed = new Feed(["vxstat", "--json", "-o", "alldgs", "-i", "1"],
	report => statistics.add(report, status ? status.volumes : []), renderPlots);

/** @param {Status} next */
function takeStatus(next) {
	if (next.schema !== SCHEMA) {
		statusFeed.fail(`prints schema ${next.schema}, but this page reads schema ${SCHEMA}: install the same version of vxha and cockpit-vxha`);
		return;
	}
	if (isDenied()) {
		eventFeed.start();
	}
	status = next;
	current = true;
	// A command keeps the rights that it started with, and the daemons log each refusal.
	if (isDenied()) {
		[statusFeed, eventFeed, statFeed].forEach(feed => feed.stop());
	}
	render();
}

/**
 * After the event "missed", vxnotify sends the whole state, which the page already has. It also shows all problems.
 * Where a change that vxconfigd makes by itself matters, another event says so in plain words.
 * @param {ClusterEvent} event
 */
function takeEvent(event) {
	if (event.event !== "state" && event.event !== "problem.added" && !event.automatic) {
		events = [event, ...events.slice(0, EVENTS_KEPT - 1)];
	}
}

function isDenied() {
	return status !== null && status.daemons.some(daemon => daemon.state === "denied");
}

/** @returns {[Tone, string, string] | null} */
function notice() {
	if (statusFeed.failure) {
		return ["warning", status ? `No data since ${clock(statusFeed.heardMs)}` : "No data",
			`${statusFeed.failure} The page keeps trying${status ? ", and shows the last known state below" : ""}.`];
	}
	if (!status) {
		return ["busy", "Reading the state", "This takes up to 10 seconds if a daemon does not answer."];
	}
	if (isDenied()) {
		return ["warning", "You have no permission to read the state",
			"Turn on administrative access with the button \"Limited access\" above, or have your account added to the group vxha and log in again."];
	}
	if (status.groups.length === 0 && status.health === "ok") {
		return ["off", "No disk group is imported",
			"List the disks with \"vxdisk -o alldgs list\". Then import a group with \"vxdg import\", or make one with \"vxdg init\"."];
	}
	return null;
}

/**
 * A section without content is hidden.
 * @param {string} id
 * @param {(known: Status) => Child[]} content
 */
function section(id, content) {
	const children = status && !isDenied() ? content(status) : [];

	find(`#${id}`).hidden = children.length === 0;
	update(find(`#${id} > .content`), children);
}

function render() {
	const message = notice();
	const stale = !current || statusFeed.failure !== "";

	document.body.classList.toggle("stale", stale);
	update(find("#title"), [html("h1", {}, "Cluster volumes"), status !== null && cluster.title(status)]);
	update(find("#health"), [cluster.health(status && !stale ? status.health : "unknown")]);
	update(find("#notice"), [message !== null &&
		html("div", `notice ${message[0]}`, icon(message[0]), html("div", {}, html("h2", {}, message[1]), html("p", {}, message[2])))]);
	section("attention", known => cluster.attention(known, view));
	section("nodes", cluster.nodes);
	section("tasks", known => cluster.tasks(known, view));
	section("sites", cluster.sites);
	section("disks", known => disks(known, view));
	section("volumes", known => volumes(known, view));
	section("reconfigurations", known => history.reconfigurations(known, view));
	renderPlots();
	renderEvents();
}

function renderPlots() {
	section("io", known => {
		const offset = statusFeed.heardMs - known.time_ms;
		const freezes = known.reconfigurations.map(item => ({ from_ms: item.time_ms + offset, to_ms: item.time_ms + offset + item.freeze_ms }));

		return known.volumes.length === 0 ? [] : plots(statistics, view, freezes, statFeed.failure);
	});
}

function renderEvents() {
	section("events", () => history.events(events, view, openedMs, eventFeed.process ? "" : eventFeed.failure));
}

/** @param {string} text */
function setFilter(text) {
	view.filter = filter.value = text;
	view.page = 0;
}

/**
 * What each button changes, and the section that shows the result if that is not at the button.
 * @type {Record<string, {change: (value: string) => void, shownIn?: string}>}
 */
const ACTIONS = {
	expand: { change: name => view.expanded.delete(name) || view.expanded.add(name) },
	page: { change: page => (view.page = Number(page)), shownIn: "volumes" },
	find: { change: setFilter, shownIn: "volumes" },
	plot: { change: volume => (view.volume = volume), shownIn: "io" },
};

/**
 * The view and the keyboard's focus move together, so that the next Tab goes on from what the user sees.
 * @param {string} id
 */
function goToSection(id) {
	find(`#${id}`).scrollIntoView();
	find(`#${id} > h2`).focus({ preventScroll: true });
}

function tick() {
	if (cockpit.hidden) {
		return;
	}
	for (const feed of [statusFeed, statFeed].filter(item => item.silentMs() > SILENCE_MS)) {
		feed.fail(`has printed nothing for ${SILENCE_MS / 1000} seconds`);
	}
	renderPlots();
	renderEvents();
}

/** Cockpit keeps a page loaded while the user looks at another. Only the events are collected meanwhile. */
function followVisibility() {
	current = false;
	for (const feed of [statusFeed, statFeed]) {
		if (cockpit.hidden) {
			feed.stop();
		} else {
			feed.start();
		}
	}
	render();
}

document.addEventListener("click", ({ target }) => {
	if (target instanceof HTMLElement && target.dataset.action) {
		const { change, shownIn } = ACTIONS[target.dataset.action];

		change(target.dataset.value || "");
		render();
		if (shownIn) {
			goToSection(shownIn);
		}
	}
});
filter.addEventListener("input", () => {
	setFilter(filter.value);
	render();
});
cockpit.addEventListener("visibilitychange", followVisibility);
cockpit.permission({ admin: true }).addEventListener("changed", () => isDenied() && followVisibility());
window.setInterval(tick, 1000);
eventFeed.start();
followVisibility();
