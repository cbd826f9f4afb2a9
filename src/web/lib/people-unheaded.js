// Readers for lists of people in which no header is recognised. Only the web app has
// them, because the registrar checks their result in a preview.
import { isBareMail, isMail, mailsIn } from "./mail-addresses.js";
import { readRecipients } from "./mail-recipients.js";
import { isWord, STATES } from "./people-columns.js";
import { MAIL } from "./people-words.js";
import { asWord, ListError, refuseTotal, SEPARATORS, splitRows } from "./sheet.js";

/** @import { Row, Sheet } from "./sheet.js" */

/** `mayHaveHeader` is set if the first row can be a header or a person.
 * @typedef {Sheet & {mayHaveHeader?: boolean, isRecipients?: boolean}} Table */

/** @param {Row} row */
const mailColumn = ({ cells }) => cells.findIndex((cell) => isBareMail(cell));

/** The rows, if the separator splits them into columns of which one has addresses.
 * @param {string} text @param {string} separator */
function alignedRows(text, separator) {
	try {
		const rows = [...splitRows(text, separator)];
		const start = rows.findIndex((row) => row.width > 1 && mailColumn(row) >= 0);
		if (start < 0) return null;
		const { width } = rows[start];
		// A name alone on its line cannot be shifted into another column.
		const isAligned = (/** @type {Row} */ row, /** @type {number} */ i) =>
			row.width === width || row.width === 1 || (i < start && row.width < width);
		const mails = rows.filter((row) => mailColumn(row) >= 0).length;
		return rows.every(isAligned) ? { rows, start, separator, mails } : null;
	} catch (error) {
		if (error instanceof ListError) return null;
		throw error;
	}
}

/** Without a header, a state would not leave its row out. @param {Row[]} rows */
function refuseStates(rows) {
	const row = rows.find(({ cells }) => cells.some((cell) => isWord(cell, STATES)));
	if (row) throw new ListError("list.needsHeader", row.line);
}

/** @param {string} cell */
const mentionsMail = (cell) => MAIL.some((word) => asWord(cell).includes(word));

/** Excludes a person's "-", "n/a", phone number or "zed.example.org". @param {string} [cell] */
const mayBeMailTitle = (cell = "") => /\p{L}/u.test(cell) && !/\w\.\w|^\w\/\w$/.test(cell);

/** Whether the commas are punctuation, as in the lines "Lee, Zed" and "Ek, Bo, bo@x".
 * @param {string} text @param {Row[]} rows split at commas */
function isTyped(text, rows) {
	const isName = (/** @type {string} */ cell) => !/[\d@]|\.\w\w/.test(cell);
	const isPerson = (/** @type {Row} */ { cells, width }) =>
		isMail(cells.at(-1))
			? cells.slice(0, -1).every(isName)
			: cells.length === width && cells.every(isName) && !cells.some(mentionsMail);
	return !/,\S|[";]/.test(text) && rows.every(isPerson);
}

/** The header is the first row with a title in the column of addresses.
 * @param {string} text @param {boolean} allowsHeader @returns {Table | null} */
function tableWithMail(text, allowsHeader) {
	const [found] = [...SEPARATORS].flatMap((separator) => alignedRows(text, separator) ?? []).sort((a, b) => b.mails - a.mails);
	if (!found || (found.separator === "," && isTyped(text, found.rows))) return null;
	const { rows, start, separator } = found;
	const { width } = rows[start];
	const column = mailColumn(rows[start]);
	const place = rows.slice(0, start).findIndex(
		(row) => row.width === width && mayBeMailTitle(row.cells[column]) && !row.cells.join().includes("@") && row.cells.filter(Boolean).length > 1,
	);
	const isMisplaced = (/** @type {Row} */ row) => row.width === 1 && (column === 0 || row.cells[0].includes("@"));
	if (place < 0 && width === 2 && rows.some(isMisplaced)) return null;
	const top = allowsHeader ? rows[place] : undefined;
	const people = top ? rows.slice(place + 1) : rows;
	const short = top && people.find((row) => row.width < width);
	if (short) throw new ListError("list.width", short.line);
	refuseStates(people);
	return {
		header: { line: 0, cells: [], width, ...top, separator, at: {} },
		rows: people,
		notes: top ? rows.slice(0, place).map(({ line }) => ({ phrase: "list.aboveHeader", line })) : [],
		doubts: [],
		mayHaveHeader: place >= 0,
	};
}

/** Joins the two cells of a name and an email address to "Name <address>". @param {Row} row */
function joinAddress(row) {
	const [name, address, ...rest] = row.cells;
	const isPair = name && address && !rest.length && mailsIn(address)[0] === address && !isWord(name, STATES);
	return isPair ? { ...row, cells: [`${name} <${address}>`] } : row;
}

/** A second column without addresses is refused, because it could be a state.
 * @param {string} text @param {boolean} allowsHeader @returns {Table} */
function singleColumn(text, allowsHeader) {
	const rows = [...splitRows(text, "\t")].map(joinAddress);
	for (const { line, cells } of rows) {
		const [, ...rest] = cells[0].split(/[,()]/);
		if (mailsIn(cells[0]).length > 1) throw new ListError("list.several", line);
		if (cells.length > 1 || /[;|\n]/.test(cells[0]) || rest.some((part) => isWord(part, STATES)))
			throw new ListError("list.needsHeader", line);
	}
	const first = rows[0]?.cells[0] ?? "";
	const mayHaveHeader = !first.includes("@") && first.split(/[ ,]/).some((word) => isWord(word, MAIL)) && text.includes("@");
	const skipped = mayHaveHeader && allowsHeader ? rows.splice(0, 1) : [];
	// The rows have no other cells, so they are stored without a header.
	const header = { line: skipped[0]?.line ?? 0, cells: [], width: 0, separator: "\t", at: { name: 0 } };
	return { header, rows, notes: [], doubts: [], mayHaveHeader };
}

/** @param {string} text with LF line endings
 * @param {boolean} allowsHeader false if the registrar has ruled a header out
 * @returns {Table} */
export function readUnheaded(text, allowsHeader) {
	const recipients = readRecipients(text);
	if (recipients) return { ...recipients, isRecipients: true };
	const table = tableWithMail(text, allowsHeader) ?? singleColumn(text, allowsHeader);
	refuseTotal({ ...table, header: { ...table.header, at: { name: 0 } } });
	return table;
}
