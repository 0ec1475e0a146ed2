// SPDX-License-Identifier: GPL-2.0-or-later
// The rules of eslint for the Cockpit page.
import js from "@eslint/js";
import stylistic from "@stylistic/eslint-plugin";
import { defineConfig } from "eslint/config";
import globals from "globals";

export default defineConfig({
	extends: [js.configs.recommended],
	plugins: { "@stylistic": stylistic },
	languageOptions: { ecmaVersion: 2019, sourceType: "module", globals: { ...globals.browser, cockpit: "readonly" } },
	rules: {
		"curly": "error",
		"eqeqeq": "error",
		"no-eval": "error",
		"no-implied-eval": "error",
		"no-inner-declarations": ["error", "functions", { blockScopedFunctions: "disallow" }],
		"no-new-func": "error",
		"no-restricted-globals": ["error", "fetch", "XMLHttpRequest", "WebSocket", "DOMParser"],
		"no-restricted-syntax": ["error", {
			selector: "Identifier[name=/^(innerHTML|outerHTML|insertAdjacentHTML|createContextualFragment|srcdoc)$/]",
			message: "Names and comments must stay text: build elements with dom.js.",
		}],
		"no-shadow": "error",
		"no-var": "error",
		"prefer-const": "error",
		"require-atomic-updates": "error",
		"@stylistic/max-len": ["error", { code: 150, tabWidth: 4 }],
		"@stylistic/no-extra-semi": "error",
		"@stylistic/no-mixed-spaces-and-tabs": "error",
		"@stylistic/quotes": ["error", "double"],
		"@stylistic/semi": "error",
	},
});
