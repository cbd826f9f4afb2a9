// Reader for lists of people, with the rules of src/cli/core/people.h.
// tests/lib/people_cases.py tests both. Only this reader accepts a single column
// without a header, because the registrar sees a preview.
import { foldText } from "./fold.js";
import * as WORDS from "./people-words.js";
import { asWord, ListError, readSheet, refuseTotal, splitRows } from "./sheet.js";

/** @import { Header, Note, Row, Sheet } from "./sheet.js" */

/** @typedef {{line: number, name: string, label: string, cells: string[]}} Person */
/** `columns` is empty without a header, and `unused` has the columns that are
 * not interpreted. `skipped` is about rows that are left out, and `doubts` about
 * rows that are included.
 * @typedef {{columns: string[], unused: string[], people: Person[],
 *	skipped: Note[], doubts: Note[]}} People */

const COLUMNS = {
	name: [...WORDS.NAME, ...WORDS.ROLE],
	first: WORDS.FIRST_NAME,
	last: WORDS.LAST_NAME,
	mail: WORDS.MAIL,
	key: WORDS.KEY,
	state: WORDS.STATE,
	status: WORDS.STATUS,
	eligible: WORDS.ELIGIBLE,
};
/** The values that leave a row out, by column. */
const OUTSIDE = { state: WORDS.FORMER, status: WORDS.FORMER, eligible: WORDS.NO };
const INSIDE = [...WORDS.ROLE, ...WORDS.CURRENT];
const STATES = [...WORDS.FORMER, ...WORDS.CURRENT, ...WORDS.NO];

/** @param {string} cell @param {string[]} words */
const isWord = (cell, words) => words.includes(asWord(cell));

/** @param {string} cell */
export const mailsIn = (cell) =>
	cell.split(/[ \t\n<>,;:"()]/).filter((part) => /.@./.test(part));

/** The form in which names, keys and EVM addresses are compared.
 * @param {string} cell */
export const foldCell = (cell) =>
	foldText(cell.replace(/^0x(?=([\da-f]{40}|[\da-f]{64})$)/i, ""));

/** @param {Header} header @param {Row} row @returns {Record<string, string>} */
const fieldsOf = ({ at }, { cells }) =>
	Object.fromEntries(
		Object.keys(COLUMNS).map((column) => [column, cells[at[column]] ?? ""]),
	);

/** @param {Header} header */
const hasNames = ({ at }) => "name" in at || "first" in at || "last" in at;

/** A column such as "Member" can also contain numbers or states.
 * @param {Header} header */
const hasRoleHeader = ({ cells, at }) => isWord(cells[at.name], WORDS.ROLE);

/** Whether the name consists of `part` and at least one more word.
 * @param {string} name @param {string} part */
const hasPart = (name, part) =>
	part !== "" &&
	[" ", ","].some((gap) => name.startsWith(part + gap) || name.endsWith(gap + part));

/** "Name" is the last name beside "Vorname", and "Nombre" is the first name
 * beside "Apellidos".
 * @param {Header} header @param {Record<string, string>} fields */
function fullName(header, { name, first, last }) {
	const { at } = header;
	if (!name || ("last" in at && hasRoleHeader(header)))
		return [first, last].filter(Boolean).join(" ");
	if (("first" in at && "last" in at) || hasPart(name, first) || hasPart(name, last))
		return name;
	return [first, name, last].filter(Boolean).join(" ");
}

/** @param {Header} header @param {Row} row @returns {Person} */
function personOf(header, row) {
	const { line, cells } = row;
	const fields = fieldsOf(header, row);
	const name = fullName(header, fields);
	const label = (hasNames(header) ? name : fields.mail) || fields.key;
	if (!label) throw new ListError("list.noName", line);
	if (mailsIn(label).length > 1) throw new ListError("list.several", line);
	if (hasRoleHeader(header) && isWord(name, STATES))
		throw new ListError("list.needsHeader", line);
	return { line, name, label, cells };
}

/** Compares each person with the earlier rows of a list. */
class Comparison {
	/** @type {Map<string, number>} */
	lines = new Map();
	/** @type {Note[]} */
	doubts = [];

	/** Adds a value to a set, and returns the line that added it before, or 0.
	 * @param {string} set @param {string | undefined} value @param {number} line */
	seen(set, value, line) {
		const earlier = this.lines.get(`${set} ${value}`) ?? 0;
		if (!value) return 0;
		if (!earlier) this.lines.set(`${set} ${value}`, line);
		return earlier;
	}

	/** Two rows may share a name or an email address, but not both. Without an
	 * address, they must differ in some cell.
	 * @param {Person} person @param {Record<string, string>} fields */
	checkIdentity({ line, name, cells }, fields) {
		const folded = foldCell(name);
		const [mail] = mailsIn(foldText(fields.mail || name));
		const key = [foldCell(fields.key), folded].find((cell) =>
			/^[\da-f]{64}$/.test(cell),
		);
		const identity = JSON.stringify([folded, mail ?? cells.map(foldCell)]);
		const twin = this.seen("key", key, line) || this.seen("person", identity, line);
		if (twin) throw new ListError("list.duplicate", line, twin);
		const sameName = this.seen("name", folded, line);
		const sameMail = this.seen("mail", mail, line);
		if (sameName || sameMail)
			this.doubts.push({
				phrase: sameName ? "list.sameName" : "list.sameMail",
				line,
				value: sameName || sameMail,
			});
	}

	/** An unknown state is not an error, because "State" can be part of a postal
	 * address. Each value is reported once.
	 * @param {Row} row @param {Record<string, string>} fields */
	noteStates({ line, cells }, { state, status, eligible }) {
		for (const value of [
			...[state, status, eligible].filter((cell) => cell && !isWord(cell, INSIDE)),
			...cells.filter((cell) => isWord(cell, WORDS.FORMER)),
		])
			if (!this.seen("state", value, line))
				this.doubts.push({ phrase: "list.unknownState", line, value });
	}
}

/** Joins the two cells of a name and an email address to "Name <address>". @param {Row} row */
function joinAddress(row) {
	const [name, address, ...rest] = row.cells;
	const isPair = name && address && !rest.length && mailsIn(address)[0] === address && !isWord(name, STATES);
	return isPair ? { ...row, cells: [`${name} <${address}>`] } : row;
}

/** A list without a header. A second column is refused unless it has email addresses,
 * because it could be a state.
 * @param {string} text @returns {Sheet} */
function singleColumn(text) {
	const rows = [...splitRows(text, "\t")].map(joinAddress);
	for (const { line, cells } of rows) {
		const [, ...rest] = cells[0].split(/[,()]/);
		if (mailsIn(cells[0]).length > 1) throw new ListError("list.several", line);
		if (
			cells.length > 1 ||
			/[;|\n]/.test(cells[0]) ||
			rest.some((part) => isWord(part, STATES))
		)
			throw new ListError("list.needsHeader", line);
	}
	const header = { line: 0, cells: [], width: 0, separator: "\t", at: { name: 0 } };
	const sheet = { header, rows, notes: [], doubts: [] };
	refuseTotal(sheet);
	return sheet;
}

/** Throws a ListError for a list that must be corrected.
 * @param {string} input @returns {People} */
export function readPeople(input) {
	const text = input.replace(/\ufeff/g, "").replace(/\r\n?/g, "\n");
	const { header, rows, notes, doubts } = readSheet(text, COLUMNS) ?? singleColumn(text);
	const comparison = new Comparison();
	const people = [];
	for (const row of rows) {
		const { line, cells } = row;
		if (cells.some((cell) => cell.includes("#/join/")))
			throw new ListError("list.hasLinks", line);
		const fields = fieldsOf(header, row);
		const outside = Object.entries(OUTSIDE).find(([column, words]) =>
			isWord(fields[column], words),
		);
		if (outside) {
			notes.push({ phrase: "list.skipped", line, value: fields[outside[0]] });
			continue;
		}
		const person = personOf(header, row);
		comparison.checkIdentity(person, fields);
		comparison.noteStates(row, fields);
		people.push(person);
	}
	const used = Object.values(header.at);
	return {
		columns: Array.from({ length: header.width }, (_, i) => header.cells[i] ?? ""),
		unused: header.cells.filter((cell, i) => cell && !used.includes(i)),
		people,
		skipped: notes,
		doubts: [...doubts, ...comparison.doubts],
	};
}

/** Like `readPeople`, but refuses a list that was saved from an act.
 * @param {string} input */
export function readInvitees(input) {
	const list = readPeople(input);
	if (list.columns.some((cell) => isWord(cell, ["invitationlink", "invitationkey"])))
		throw new ListError("list.hasInvitations", 1);
	return list;
}

/** The label, followed by the cells that add to it.
 * @param {{label: string, cells?: string[]}} person */
export const describePerson = ({ label, cells = [] }) =>
	[label, ...cells.filter((cell) => !` ${label} `.includes(` ${cell} `))]
		.filter(Boolean)
		.join(" · ");
