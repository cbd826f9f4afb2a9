// Check the JSDoc types of modules of the web app, strictly.
//
// usage: NODE_PATH=PACKAGES node tsc.js FILE...
const ts = require("typescript");

const { options } = ts.convertCompilerOptionsFromJson({
	allowJs: true,
	checkJs: true,
	strict: true,
	noEmit: true,
	skipLibCheck: true,
	target: "es2022",
	module: "es2022",
	moduleResolution: "bundler",
	lib: ["es2023", "dom", "dom.iterable"],
	types: [],
}, ".");

// The vendored modules take their types from the packages they came from.
const host = ts.createCompilerHost(options);
host.resolveModuleNameLiterals = (names, importer) => names.map(({ text }) =>
	ts.resolveModuleName(
		text.replace(/^.*\/vendor\/markdown-it\/.*/,
			`${process.env.NODE_PATH}/markdown-it/dist/markdown-it.mjs`)
			.replace(/^.*\/vendor\//, `${process.env.NODE_PATH}/@noble/`),
		importer, options, host));

// lean-qr declares its types as an ambient module, which must match the imported path.
const ambient = `${process.env.NODE_PATH}/lean-qr/index.d.ts`;
host.readFile = (path) => path === ambient ?
	ts.sys.readFile(path).replace("'lean-qr'", "'*/vendor/lean-qr/index.js'") :
	ts.sys.readFile(path);

const found = ts.getPreEmitDiagnostics(
	ts.createProgram([...process.argv.slice(2), ambient], options, host));
process.stdout.write(ts.formatDiagnostics(found, host));
process.exitCode = found.length ? 1 : 0;
