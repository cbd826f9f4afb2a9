// Write the content of the npm package to a directory: protocol/index.js and
// every module that it needs, unchanged, and their type declarations.
//
// usage: NODE_PATH=PACKAGES node library.js DIR
const fs = require("fs");
const { dirname, join } = require("path");
const ts = require("typescript");

const stage = process.argv[2];
const read = (path) => fs.readFileSync(path, "utf8");

/** Copies a module and its imports. `name` is relative to src/web. */
function copyModule(name) {
	const source = join("src/web", name);
	const target = join(stage, name);
	if (fs.existsSync(target))
		return;
	fs.cpSync(source, target);
	if (name.startsWith("vendor/")) {
		// A vendored module takes its types from the package it came from.
		const types = name.replace(/js$/, "d.ts");
		fs.cpSync(types.replace("vendor", `${process.env.NODE_PATH}/@noble`),
			join(stage, types));
		fs.cpSync(join(dirname(source), "LICENSE"), join(dirname(target), "LICENSE"));
	}
	for (const { fileName } of ts.preProcessFile(read(source)).importedFiles)
		copyModule(join(dirname(name), fileName));
}

function writeDeclarations(entry) {
	const { options } = ts.convertCompilerOptionsFromJson({
		allowJs: true, declaration: true, emitDeclarationOnly: true, strict: true,
		target: "es2022", module: "nodenext", lib: ["es2023", "dom"], types: [],
	}, stage);
	const host = ts.createCompilerHost(options);
	const { diagnostics, emitSkipped } =
		ts.createProgram([join(stage, entry)], options, host).emit();
	if (emitSkipped || diagnostics.length)
		throw new Error("cannot write the type declarations\n" +
			ts.formatDiagnostics(diagnostics, host));
}

const [, version] = /^AC_INIT\(.*?, \[(.*?)\]/m.exec(read("configure.ac"));
fs.writeFileSync(join(stage, "package.json"), JSON.stringify(
	{ ...JSON.parse(read("contrib/npm/package.json")), version }, null, "\t"));
fs.cpSync("contrib/npm/README.md", join(stage, "README.md"));
fs.cpSync("LICENSE", join(stage, "LICENSE"));
fs.cpSync("proto/tx.proto", join(stage, "tx.proto"));
copyModule("protocol/index.js");
copyModule("protocol/payloads.js");
copyModule("protocol/argon2-worker.js");
writeDeclarations("protocol/index.js");
