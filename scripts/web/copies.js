// Check the generated files of src/web against their sources, or regenerate
// them with --write: vendor/ from the pinned packages, receipt.html from
// offline/. They are committed so that building the project needs no npm.
//
// usage: NODE_PATH=PACKAGES node copies.js [--write]
const { createHash } = require("crypto");
const fs = require("fs");
const { dirname } = require("path");
const esbuild = require("esbuild-wasm");

const read = (path) => fs.readFileSync(path, "utf8");

function settle(path, content) {
	if (fs.existsSync(path) && read(path) === content)
		return;
	if (process.argv.includes("--write")) {
		fs.mkdirSync(dirname(path), { recursive: true });
		fs.writeFileSync(path, content);
		return;
	}
	console.log(`${path} differs from its source; run scripts/lint --web-copies`);
	process.exitCode = 1;
}

function policySource(text) {
	return `'sha256-${createHash("sha256").update(text).digest("base64")}'`;
}

async function receiptPage() {
	// Not minified, so that recipients can read the verification code.
	// ES2020 is the first edition with BigInt.
	const { outputFiles: [{ text: script }] } = await esbuild.build({
		entryPoints: ["src/web/offline/page.js"], bundle: true, write: false,
		format: "iife", target: "es2020", legalComments: "none",
	});
	if (/<!--|<\/?script/i.test(script))
		throw new Error("the script would end its element early");
	const style = read("src/web/offline/page.css");
	const parts = {
		script,
		style,
		policy: "default-src 'none'; base-uri 'none'; img-src data:; " +
			`script-src ${policySource(script)}; ` +
			`style-src ${policySource(style)}`,
		licences: ["hashes", "ed25519"].map((name) => `@noble/${name}\n` +
			read(`src/web/vendor/${name}/LICENSE`)).join("\n\n"),
	};
	return read("src/web/offline/page.html")
		.replace(/\{\{(\w+)\}\}/g, (_, name) => parts[name]);
}

// Replacements for dependencies that make up half of markdown-it. Browsers have
// the table of character references, and lib/links.js handles addresses. The
// parser passes only a single reference, such as "&auml;", to decodeHTMLStrict.
const REPLACED = {
	entities: `const known = new Map();
		const area = document.createElement("textarea");
		export function decodeHTMLStrict(reference) {
			if (!known.has(reference)) {
				area.innerHTML = reference;
				known.set(reference, /.;$/s.test(area.value) ? reference : area.value);
			}
			return known.get(reference);
		}`,
	"linkify-it": "export class LinkifyIt {}",
	"punycode.js": "export default {}",
};

async function markdownParser() {
	const { outputFiles: [{ text }] } = await esbuild.build({
		entryPoints: ["./markdown-it/dist/markdown-it.mjs"],
		absWorkingDir: fs.realpathSync(process.env.NODE_PATH),
		bundle: true, write: false, format: "esm", target: "es2022",
		legalComments: "none",
		plugins: [{
			name: "replaced",
			setup(build) {
				build.onResolve({ filter: /./ }, ({ path }) =>
					path in REPLACED ? { path, namespace: "replaced" } : undefined);
				build.onLoad({ filter: /./, namespace: "replaced" }, ({ path }) =>
					({ contents: REPLACED[path] }));
			},
		}],
	});
	return text;
}

settle("src/web/vendor/markdown-it/LICENSE",
	["markdown-it/LICENSE", "mdurl/LICENSE", "uc.micro/LICENSE.txt"].map((path) =>
		`${dirname(path)}\n\n${read(`${process.env.NODE_PATH}/${path}`)}`).join("\n\n"));
markdownParser().then((text) => settle("src/web/vendor/markdown-it/index.js", text));

settle("src/web/vendor/lean-qr/LICENSE", read(`${process.env.NODE_PATH}/lean-qr/LICENSE`));
settle("src/web/vendor/lean-qr/index.js", read(`${process.env.NODE_PATH}/lean-qr/index.mjs`));

const vendored = read("src/web/vendor/Makefile.inc")
	.matchAll(/src\/web\/vendor\/(\w+\/\S+)/g);
for (const [path, name] of vendored)
	settle(path, read(`${process.env.NODE_PATH}/@noble/${name}`));
receiptPage().then((page) => settle("src/web/receipt.html", page));
