// Print eslint's findings for modules of the web app.
//
// usage: node eslint.js FILE...
const { relative } = require("path");
const { ESLint } = require("eslint");

const asMarkup = "Users' text must stay text: build elements instead.";
const rules = {
	...require("@eslint/js").configs.recommended.rules,
	// tsc knows the browser's globals and reports unknown names.
	"no-undef": "off",
	"no-irregular-whitespace": ["error", { skipTemplates: true }],
	"eqeqeq": ["error", "smart"],
	"no-eval": "error",
	"no-new-func": "error",
	"no-script-url": "error",
	"no-throw-literal": "error",
	"no-var": "error",
	"prefer-const": "error",
	"no-restricted-properties": ["error",
		{ object: "document", property: "write", message: asMarkup },
		...["innerHTML", "outerHTML", "insertAdjacentHTML", "srcdoc"]
			.map((property) => ({ property, message: asMarkup }))],
};
const withoutDom = {
	files: ["src/web/protocol/*.js"],
	rules: {
		"no-restricted-globals": ["error", "document", "window",
			"localStorage", "indexedDB"],
	},
};

new ESLint({
	overrideConfigFile: true,
	overrideConfig: [{ languageOptions: { ecmaVersion: 2022 }, rules },
		withoutDom],
}).lintFiles(process.argv.slice(2)).then((results) => {
	for (const { filePath, messages } of results)
		for (const { line, column, ruleId, message } of messages) {
			console.log(`${relative(".", filePath)}:${line}:${column}: ` +
				`${message} [${ruleId}]`);
			process.exitCode = 1;
		}
});
