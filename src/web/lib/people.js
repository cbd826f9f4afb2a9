// Reader for lists of people, with the rules of src/cli/core/people.h.
// tests/lib/people_cases.py tests both. Only this reader accepts a list without a
// header and guesses the columns of names, because the registrar sees a preview.
import { foldText } from "./fold.js";
import { mailsIn } from "./mail-addresses.js";
import {
	cellsByColumn, chooseColumns, COLUMNS, findMail, findNames, isWord, mayBeHeader, STATES, storedTitles, strayMail,
} from "./people-columns.js";
import { readUnheaded } from "./people-unheaded.js";
import * as WORDS from "./people-words.js";
import { ListError, readSheet } from "./sheet.js";

/** @import { Choices } from "./people-columns.js" */
/** @import { Table } from "./people-unheaded.js" */
/** @import { Header, Note, Row } from "./sheet.js" */

/** @typedef {{line: number, name: string, label: string, cells: string[]}} Person */
/** `columns` has the titles to store, and is empty for a single column without a
 * header. `skipped` is about rows that are left out, and `doubts` about rows that
 * are included.
 * @typedef {{columns: string[], people: Person[], skipped: Note[], doubts: Note[]}} People */
/** A table with its columns assigned. `options` has the columns that are not empty,
 * and `guesses` the doubts about the assignment.
 * @typedef {{table: Table, guesses: Note[],
 *	options: {index: number, title: string, example: string}[]}} Layout */

/** The values that leave a row out, by column. */
const OUTSIDE = { state: WORDS.FORMER, status: WORDS.FORMER, eligible: WORDS.NO };
const INSIDE = [...WORDS.ROLE, ...WORDS.CURRENT];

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

/** @param {string} input @returns {Table} */
function readTable(input, allowsHeader = true) {
	const text = input.replace(/\ufeff/g, "").replace(/\r\n?/g, "\n");
	return readSheet(text, COLUMNS, mayBeHeader) ?? readUnheaded(text, allowsHeader);
}

/** Finds the columns of a list. Throws a ListError if it is not a table.
 * @param {string} input @param {{choices?: Choices, allowsHeader?: boolean}} [chosen]
 * @returns {Layout} */
export function readLayout(input, { choices = {}, allowsHeader = true } = {}) {
	const table = readTable(input, allowsHeader);
	const { header, rows } = table;
	const mail = findMail(table);
	const names = findNames(table);
	chooseColumns(header, choices);
	return {
		table,
		guesses: [...("mail" in choices ? [] : mail), ...(Object.keys(choices).some((role) => role !== "mail") ? [] : names)],
		options: [...cellsByColumn(rows, Boolean)].map(([index, [example]]) => ({ index, title: header.cells[index] ?? "", example })),
	};
}

/** @param {Table} table @returns {People} */
function peopleOf({ header, rows, notes, doubts }) {
	const skipped = [...notes];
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
			skipped.push({ phrase: "list.skipped", line, value: fields[outside[0]] });
			continue;
		}
		const person = personOf(header, row);
		comparison.checkIdentity(person, fields);
		comparison.noteStates(row, fields);
		comparison.doubts.push(...strayMail(row, `${fields.mail} ${person.name}`));
		people.push(person);
	}
	return { columns: storedTitles(header), people, skipped, doubts: [...doubts, ...comparison.doubts] };
}

/** Reads a file whose titles were stored, so it guesses no names. Throws a ListError
 * for a list that must be corrected.
 * @param {string} input */
export function readPeople(input) {
	const table = readTable(input);
	findMail(table);
	return peopleOf(table);
}

/** Throws a ListError for a list that must be corrected, or was saved from an act.
 * @param {Layout} layout @returns {People} */
export function readInvitees({ table, guesses }) {
	const list = peopleOf(table);
	if (list.columns.some((cell) => isWord(cell, ["invitationlink", "invitationkey"])))
		throw new ListError("list.hasInvitations", 1);
	return { ...list, doubts: [...guesses, ...list.doubts] };
}

/** The label, followed by the cells that add to it.
 * @param {{label: string, cells?: string[]}} person */
export const describePerson = ({ label, cells = [] }) =>
	[label, ...cells.filter((cell) => !` ${label} `.includes(` ${cell} `))]
		.filter(Boolean)
		.join(" · ");
