// Print the measurements of test/Gas.t.sol as a Markdown table.
//
// usage: node gas.js DIR
//
// DIR has one JSON file per validator count. Each field is a transaction, and
// its name begins with its row number in the table.
const fs = require("fs");
const path = require("path");

const folder = process.argv[2];
const columns = fs.readdirSync(folder).sort().map((file) => ({
	name: `${parseInt(file, 10)} validators`,
	gas: JSON.parse(fs.readFileSync(path.join(folder, file), "utf8")),
}));
const row = (cells) => console.log(`| ${cells.join(" | ")} |`);

row(["gas", ...columns.map((column) => column.name)]);
row(["---", ...columns.map(() => "---:")]);
for (const key of Object.keys(columns[0].gas).sort())
	row([key.replace(/^\d+ /, ""), ...columns.map((column) =>
		Number(column.gas[key]).toLocaleString("en-US"))]);
