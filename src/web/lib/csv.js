import { download } from "./dom.js";
import { decimalMark } from "./format.js";

/** The apostrophe keeps a spreadsheet from taking text for a formula.
 * @param {string} text */
const cell = (text) =>
	`"${text.replace(/^\s*[=+\-@]|^[\t\r]/, "'$&").replace(/"/g, '""')}"`;

/** Saves rows as a spreadsheet in the member's language expects them.
 * @param {string} name @param {string[][]} rows */
export function saveCsv(name, rows) {
	const separator = decimalMark() === "," ? ";" : ",";
	const lines = rows.map((row) => `${row.map(cell).join(separator)}\r\n`);
	download(name, `\ufeff${lines.join("")}`, "text/csv");
}
