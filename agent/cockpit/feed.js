// SPDX-License-Identifier: GPL-2.0-or-later
// Runs a command that prints JSON objects, and runs it again when it ends.

const PATH = "PATH=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin";
const RETRY_MS = 3000;
const EXIT_NOT_FOUND = 127;

export class Feed {
	/**
	 * @param {string[]} argv
	 * @param {(object: any) => void} onObject
	 * @param {() => void} onFailure
	 */
	constructor(argv, onObject, onFailure) {
		this.argv = argv;
		this.onObject = onObject;
		this.onFailure = onFailure;
		/** @type {Spawned | null} */
		this.process = null;
		this.retry = 0;
		/** Why the command ended. Its next object clears this. */
		this.failure = "";
		this.startedMs = 0;
		this.heardMs = 0;
	}

	start() {
		this.stop();
		const process = cockpit.spawn(["/usr/bin/env", PATH, ...this.argv], { superuser: "try", err: "out" });
		let message = "";
		const split = splitter(text => {
			if (!text.startsWith("{")) {
				message = text;
				return;
			}
			const object = this.parse(text);

			if (object) {
				this.failure = message = "";
				this.heardMs = Date.now();
				this.onObject(object);
			}
		});
		/** @param {string} reason */
		const ended = reason => this.process === process && this.fail(reason);

		this.process = process;
		this.startedMs = Date.now();
		process.stream(text => {
			if (this.process === process) {
				split(text);
			}
		});
		process.then(() => ended("has ended"), error => ended(describe(error, message)));
	}

	stop() {
		const process = this.process;

		this.process = null;
		window.clearTimeout(this.retry);
		if (process) {
			process.close("cancelled");
		}
	}

	/** For how long the present run has printed nothing. */
	silentMs() {
		return this.process ? Date.now() - Math.max(this.startedMs, this.heardMs) : 0;
	}

	/** @param {string} reason Follows the name of the command in a sentence. */
	fail(reason) {
		this.stop();
		this.failure = `${this.argv[0]} ${reason}`.replace(/\.?$/, ".");
		this.retry = window.setTimeout(() => this.start(), RETRY_MS);
		this.onFailure();
	}

	/** @param {string} text */
	parse(text) {
		try {
			return JSON.parse(text);
		} catch {
			this.fail(`printed something that is not JSON: ${text.slice(0, 80)}`);
			return null;
		}
	}
}

/**
 * Cuts a stream into objects and messages. Each is one line, or else indented lines between a "{" and a "}" in the first column.
 * @param {(text: string) => void} onText
 * @returns {(chunk: string) => void}
 */
function splitter(onText) {
	let partial = "";
	let object = "";

	return chunk => {
		const lines = chunk.split("\n");

		lines[0] = partial + lines[0];
		partial = lines.pop() || "";
		for (const line of lines) {
			object += line;
			if (/^\S/.test(line) && line !== "{") {
				onText(object);
				object = "";
			}
		}
	};
}

/**
 * @param {SpawnError} error
 * @param {string} message The command's last message.
 */
function describe(error, message) {
	if (error.exit_status === EXIT_NOT_FOUND) {
		return "is not installed on this machine: install the package vxha";
	}
	return `has ended: ${message || error.message || error.problem}`;
}
