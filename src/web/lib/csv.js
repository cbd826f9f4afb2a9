// CSV export.
import { download } from "./dom.js";
import { decimalMark } from "./format.js";

/** Quotes a cell. A leading apostrophe stops a spreadsheet from evaluating
 * the text as a formula.
 * @param {string} text */
const cell = (text) =>
	`"${text.replace(/^\s*[=+\-@]|^[\t\r]/, "'$&").replace(/"/g, '""')}"`;

/** Downloads rows as CSV, with the separator that the member's locale
 * expects.
 * @param {string} name @param {string[][]} rows */
export function saveCsv(name, rows) {
	const separator = decimalMark() === "," ? ";" : ",";
	const lines = rows.map((row) => `${row.map(cell).join(separator)}\r\n`);
	download(name, `\ufeff${lines.join("")}`, "text/csv");
}
