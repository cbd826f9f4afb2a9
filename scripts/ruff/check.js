// Print ruff's findings for Python files, as FILE:LINE:COLUMN: CODE TEXT.
//
// usage: node check.js FILE...
//
// Only rules that find bugs are enabled, not those on formatting or naming.
const { readFileSync } = require("fs");
const { PositionEncoding, Workspace } = require("@astral-sh/ruff-wasm-nodejs");

const workspace = new Workspace(
	{
		"target-version": "py311",
		lint: {
			select: ["F", "E9", "E711", "E712", "E713", "E714", "E721",
				"E722", "B", "PLE", "PLW"],
			// These are often intentional: zip() without strict, run() without
			// check, and reassigning a loop variable.
			ignore: ["B905", "PLW1510", "PLW2901"],
		},
	},
	PositionEncoding.Utf32,
);
let found = false;
for (const file of process.argv.slice(2))
	for (const { code, message, start_location: at }
		of workspace.check(readFileSync(file, "utf8"))) {
		console.log(`${file}:${at.row}:${at.column}: ${code} ${message}`);
		found = true;
	}
process.exitCode = found ? 1 : 0;
