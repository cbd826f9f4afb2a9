// Reader for tables from spreadsheets, with the rules of src/base/sheet.h.
import { foldText } from "./fold.js";

/** @import { Phrase } from "./words.js" */

/** @typedef {{line: number, cells: string[], width: number}} Row
 * `cells` ends with the last filled cell, and `width` counts all cells. */
/** @typedef {{phrase: Phrase, line: number, value?: string | number}} Note */
/** The accepted headers of each column, best first.
 * @typedef {Record<string, string[]>} Columns */
/** @typedef {Row & {separator: string, at: Record<string, number>}} Header */
/** @typedef {(row: Header, candidates: Header[]) => boolean} HeaderTest */
/** `notes` is about rows that are left out, and `doubts` about rows that are included.
 * @typedef {{header: Header, rows: Row[], notes: Note[], doubts: Note[]}} Sheet */

/** On a tie the first separator wins, so "Lee, Ann" stays one cell. */
export const SEPARATORS = "\t,;|";
const TITLE_ROWS_MAX = 20;
const TOTAL_WORDS = "totals?|grandtotal|subtotal|summe|gesamt|gesamtsumme|zwischensumme";
const TOTAL = new RegExp(`^(${TOTAL_WORDS}|sum|somme|suma)$`);
const TOTAL_PHRASE = new RegExp(`^(${TOTAL_WORDS})[ :(]`, "i");
const UNITS = `unit units text string name names candidate candidatename option response
	number integer rank score points pts stars % punkte puntos texte texto nom
	nombre`.split(/\s+/);
const BLANKS = " \t\n\u00a0\u2009\u200b\u202f\u3000";

/** A reason to refuse a list. */
export class ListError extends Error {
	/** @param {Phrase} phrase @param {number} line
	 * @param {string | number} [value] */
	constructor(phrase, line, value) {
		super(phrase);
		/** @type {Note} */
		this.note = { phrase, line, value };
	}
}

/** "E-Mail" as "email". @param {string} [cell] */
export const asWord = (cell = "") => foldText(cell).replace(/[ _\-.:*#]/g, "");

/** Trims a cell, and removes the apostrophe that keeps a formula or a number
 * from being evaluated.
 * @param {string} raw */
function clean(raw) {
	let start = 0;
	let end = raw.length;
	while (start < end && BLANKS.includes(raw[start])) start++;
	while (start < end && BLANKS.includes(raw[end - 1])) end--;
	const cell = raw.slice(start, end);
	const guarded = /^'+(\s*[=+\-@]|(true|false)$|(?=.*\d)[\d .,:/+\-%$()e]+$)/i;
	return guarded.test(cell) ? cell.slice(1) : cell;
}

/** The rows that are not empty. A quote is special only at the start of a cell.
 * @param {string} text @param {string} separator @returns {Generator<Row>} */
export function* splitRows(text, separator) {
	const end = `\\u{${separator.charCodeAt(0).toString(16)}}\\n`;
	const pad = `(?:(?![${end}])[ \\t])*`;
	const pattern = new RegExp(
		`(?:${pad}"((?:[^"]|"")*)"${pad}|(?!${pad}")([^${end}]*))([${end}]|$)`,
		"uy",
	);
	let next = 1;
	while (pattern.lastIndex < text.length) {
		const line = next;
		const cells = [];
		let match;
		do {
			match = pattern.exec(text);
			if (!match) throw new ListError("list.quote", line);
			cells.push(clean(match[1]?.replaceAll('""', '"') ?? match[2]));
			next += match[0].split("\n").length - 1;
		} while (match[3] === separator);
		const width = cells.length;
		while (cells.at(-1) === "") cells.pop();
		if (cells.length) yield { line, cells, width };
	}
}

/** The rows that can be the header. @param {string} text
 * @param {string} separator */
function firstRows(text, separator) {
	const rows = [];
	try {
		for (const row of splitRows(text, separator))
			if (rows.push(row) > TITLE_ROWS_MAX) break;
	} catch (error) {
		// Quotes can look unclosed because this is the wrong separator.
		if (!(error instanceof ListError)) throw error;
	}
	return rows;
}

/** @param {string[]} cells @param {Columns} columns @returns {Header["at"]} */
export function locate(cells, columns) {
	const words = cells.map((cell) => asWord(cell));
	return Object.fromEntries(
		Object.entries(columns).flatMap(([column, headers]) => {
			const best = headers.find((header) => words.includes(header));
			return best ? [[column, words.indexOf(best)]] : [];
		}),
	);
}

/** Whether `row` is data below `above`, although it contains header words. An
 * example is "Ann,email,member" below "name,contact,role".
 * @param {Header} row @param {Header} above @param {Columns} columns */
function isDataBelow(row, above, columns) {
	const [[first, headers]] = Object.entries(columns);
	const rank = (/** @type {Header} */ { at, cells }) =>
		first in at ? headers.indexOf(asWord(cells[at[first]])) : Infinity;
	return (
		row.line > above.line &&
		row.separator === above.separator &&
		row.cells.length <= above.cells.length &&
		rank(row) > rank(above) &&
		!Object.values(row.at).includes(above.at[first])
	);
}

/** The earliest row that names the most columns.
 * @param {string} text @param {string} separators @param {Columns} columns
 * @param {HeaderTest} mayBeHeader */
function findHeader(text, separators, columns, mayBeHeader) {
	const found = (/** @type {Header} */ { at }) => Object.keys(at).length;
	return [...separators]
		.flatMap((separator) =>
			firstRows(text, separator).map((row) => ({
				...row,
				separator,
				at: locate(row.cells, columns),
			})),
		)
		.filter((row, _, all) => mayBeHeader(row, all))
		.filter((row, _, all) => !all.some((above) => isDataBelow(row, above, columns)))
		.sort((a, b) => found(b) - found(a) || a.line - b.line)
		.find(found);
}

/** @param {Header} header */
function checkHeader({ line, cells, at }) {
	const words = cells.map((cell) => asWord(cell));
	for (const i of Object.values(at))
		if (words.lastIndexOf(words[i]) !== i)
			throw new ListError("list.columnTwice", line, cells[i]);
}

/** Two concatenated lists contain the header twice.
 * @param {Row} row @param {Header} header */
function repeatsHeader({ line, cells }, header) {
	const differs = (/** @type {number} */ i) =>
		asWord(cells[i]) !== asWord(header.cells[i]);
	if (Object.values(header.at).some(differs)) return false;
	if (cells.map(foldText).join("\n") !== header.cells.map(foldText).join("\n"))
		throw new ListError("list.headerTwice", line, header.line);
	return true;
}

/** An extra separator shifts the cells after it, so cells beyond the header must
 * be empty and present in every row.
 * @param {Row} row @param {Row} first @param {Header} header */
function checkWidth(row, first, { width, at }) {
	if (first.width > Math.max(width, row.width))
		throw new ListError("list.width", first.line);
	if (
		row.cells.length > width ||
		(row.width > width && row.width !== first.width) ||
		Object.values(at).some((i) => i >= row.width)
	)
		throw new ListError("list.width", row.line);
}

/** @param {Sheet} sheet */
export function refuseTotal({ header, rows }) {
	if (rows.length < 2) return;
	const { line, cells } = rows[rows.length - 1];
	for (const i of Object.values(header.at))
		if (TOTAL.test(asWord(cells[i])))
			throw new ListError("list.total", line, cells[i]);
}

/** A total that is not the last row may be a person, so it only gets a note.
 * @param {Sheet} sheet */
function noteTotals({ header, rows, doubts }) {
	for (const { line, cells } of rows.length < 2 ? [] : rows) {
		const value =
			[0, ...Object.values(header.at)]
				.map((i) => cells[i])
				.find((cell) => TOTAL.test(asWord(cell))) ??
			[cells[0], cells[header.at.name]].find((cell = "") => TOTAL_PHRASE.test(cell));
		if (value) doubts.push({ phrase: "list.unknownState", line, value });
	}
}

/** "Name,Ann,Bo" above "Email,a@x,b@x" would give one person, named "Email".
 * @param {Sheet} sheet @param {Columns} columns */
function checkOrientation({ header, rows: [{ line, cells }] }, columns) {
	const places = Object.values(header.at);
	const isHeader = Object.entries(columns).some(
		([column, headers]) => !(column in header.at) && headers.includes(asWord(cells[0])),
	);
	if (isHeader && places.length === 1 && places[0] === 0 && header.width > 1)
		throw new ListError("list.transposed", line, cells[0]);
}

/** @param {string} cell */
const isUnit = (cell) =>
	/^([([<][^)\]>]*[)\]>]|[-:]+)$/.test(cell) || UNITS.includes(asWord(cell));

/** The row below the header may describe the columns, as in "(text),(address)". A
 * single such cell may be a name, so it only gets a note.
 * @param {Sheet} sheet */
function checkUnits({ rows: [{ line, cells }], doubts }) {
	const filled = cells.filter(Boolean);
	if (!filled.every(isUnit)) return;
	if (filled.length > 1) throw new ListError("list.units", line, filled[0]);
	doubts.push({ phrase: "list.unknownState", line, value: filled[0] });
}

/** @param {string} text with LF line endings @param {Columns} columns
 * @param {HeaderTest} mayBeHeader
 * @returns {Sheet | null} null if the text has no header */
export function readSheet(text, columns, mayBeHeader) {
	const declared = /^"?sep=([\t !#-~]).*/i.exec(text);
	const table = text.slice(declared?.[0].length);
	const header = findHeader(table, declared?.[1] ?? SEPARATORS, columns, mayBeHeader);
	if (!header) return null;
	checkHeader(header);
	/** @type {Sheet} */
	const sheet = { header, rows: [], notes: [], doubts: [] };
	for (const row of splitRows(table, header.separator)) {
		if (row.line < header.line)
			sheet.notes.push({ phrase: "list.aboveHeader", line: row.line });
		if (row.line <= header.line || repeatsHeader(row, header)) continue;
		checkWidth(row, sheet.rows[0] ?? row, header);
		sheet.rows.push(row);
	}
	if (sheet.rows.length === 0) return sheet;
	checkOrientation(sheet, columns);
	checkUnits(sheet);
	refuseTotal(sheet);
	noteTotals(sheet);
	return sheet;
}
