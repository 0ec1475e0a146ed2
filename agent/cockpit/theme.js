// SPDX-License-Identifier: GPL-2.0-or-later
// Follows the style that the user chose in Cockpit. This is no module, so that it runs before the first paint.
(function () {
	"use strict";
	const system = window.matchMedia("(prefers-color-scheme: dark)");

	function follow() {
		const style = window.localStorage.getItem("shell:style") || "auto";

		document.documentElement.classList.toggle("dark", style === "dark" || (style === "auto" && system.matches));
	}

	window.addEventListener("storage", follow);
	system.addEventListener("change", follow);
	follow();
})();
