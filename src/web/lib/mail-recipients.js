// Reader for the recipients of a mail, as mail programs copy them:
// `Ann Lee <ann@example.org>, "Ek, Bo" <bo@example.org>; cy@example.org`.
import { foldText } from "./fold.js";
import { isBareMail, mailsIn } from "./mail-addresses.js";
import { isWord } from "./people-columns.js";
import { FORMER } from "./people-words.js";
import { ListError } from "./sheet.js";

/** @import { Note, Sheet } from "./sheet.js" */
/** @typedef {{name: string, address: string, isSplit?: boolean}} Recipient
 * `isSplit` marks a name with an unquoted comma, which could be two people. */

const FIELD_LABEL = /^ *(to|b?cc[io]?|an|kopie|para|[aà])[ \u00a0\u202f]?:\s/gim;
/** The text between separators. Names and addresses are short, and the bounds
 * keep an unclosed quote or bracket from being searched to the end each time. */
const PIECE = /((?:"(?:[^"\\\n]|\\.){0,254}"|<[^<>]{0,300}>|\([^()\n]{0,254}\)|\n(?= *<)|[^,;\n])+)(,?)/g;

/** @param {string} text */
const unquoted = (text) =>
	text
		.trim()
		.replace(/^"(.*)"$/, (_, inner) => inner.replace(/\\(.)/g, "$1"))
		.replace(/^'(.*)'$/, "$1");

/** Reads `Name <address>`, `address (Name)` or an address.
 * @param {string} piece @returns {Recipient | null} */
function recipientOf(piece) {
	const angled = /^([^<]*)<([^<>]*)>$/.exec(piece);
	const commented = /^([^\s(]+) *\((.*)\)$/.exec(piece);
	const [name, cell] = (angled?.slice(1) ?? commented?.slice(1).reverse() ?? ["", piece]).map(unquoted);
	const addresses = isBareMail(cell) ? mailsIn(cell) : [];
	if (addresses.length !== 1) return null;
	const [address] = addresses;
	if (mailsIn(name).some((each) => foldText(each) !== foldText(address))) return null;
	// Outlook repeats the address in the name.
	return { name: name.includes("@") ? unquoted(name.replace(/\(?[^\s(]{1,254}@\S+/, "")) : name, address };
}

/** Outlook does not quote "Lee, Ann", so text before a comma joins the next name.
 * @param {string} text
 * @returns {{recipients: Recipient[], rest: string[]}} `rest` is the text without an address */
function split(text) {
	const recipients = [];
	const rest = [];
	let before = "";
	for (const [, raw, comma] of text.matchAll(PIECE)) {
		const piece = raw.replace(/\s+/g, " ").trim();
		if (!piece) continue;
		const recipient = recipientOf(piece);
		if (before && recipient?.name) Object.assign(recipient, { name: `${before}, ${recipient.name}`, isSplit: true });
		else if (before) rest.push(before);
		before = !recipient && comma && !piece.includes("@") ? piece : "";
		if (recipient) recipients.push(recipient);
		else if (!before) rest.push(piece);
	}
	return { recipients, rest: before ? [...rest, before] : rest };
}

/** Rows are numbered by recipient, because they share their lines.
 * @param {Recipient[]} recipients @param {boolean} doubtsCommas @returns {Sheet} */
function sheetOf(recipients, doubtsCommas) {
	const header = { line: 0, cells: [], width: 0, separator: "\t", at: { name: 0 } };
	/** @type {Sheet} */
	const sheet = { header, rows: [], notes: [], doubts: [] };
	const named = new Set(recipients.flatMap(({ name, address }) => (name ? foldText(address) : [])));
	const seen = new Set();
	for (const { name, address, isSplit } of recipients) {
		const label = name ? `${name} <${address}>` : address;
		const line = sheet.rows.length + 1;
		if (seen.has(foldText(label)) || (!name && named.has(foldText(address)))) {
			sheet.notes.push({ phrase: "list.repeated", line, value: address });
			continue;
		}
		seen.add(foldText(label));
		sheet.rows.push({ line, cells: [label], width: 1 });
		const state = name.split(/[,()]/).find((part) => isWord(part, FORMER));
		if (state) sheet.doubts.push({ phrase: "list.unknownState", line, value: state.trim() });
		if (isSplit && doubtsCommas) sheet.doubts.push({ phrase: "list.onePerson", line, value: name });
	}
	return sheet;
}

/** @param {string} input with LF line endings
 * @returns {Sheet | null} null unless the text lists recipients. "Ann,a@x,b@x" is a
 *	row of a table instead, and its second address must not get a vote. */
export function readRecipients(input) {
	const text = input.replace(FIELD_LABEL, "");
	const lines = text.split("\n").filter((line) => line.trim());
	const isRun = (/** @type {string} */ line) => mailsIn(line).length > 1 || (line.includes("@") && /[,;]$/.test(line.trimEnd()));
	if (text === input && !lines.some(isRun)) return null;
	const { recipients, rest } = split(text);
	const isNamed = recipients.some(({ name }) => name);
	if (recipients.length === 0 || (rest.length > 0 && !isNamed)) return null;
	// A list with one person on each line may have people without an address.
	const isByLine = text === input && !/[;"]|< *\n|\n *</.test(text) && lines.every((line) => mailsIn(line).length < 2);
	if (isByLine && (rest.length > 0 || recipients.some(({ isSplit }) => isSplit))) return null;
	if (rest.length > 0) throw new ListError("list.noAddress", 0, rest[0]);
	const sheet = sheetOf(recipients, !text.includes(";"));
	// Rows of a table have neither a field's label nor a separator at their end.
	if (text === input && lines.slice(0, -1).some((line) => /[^,;<\s]$/.test(line.trimEnd())))
		sheet.doubts.push({ phrase: "list.eachAddress", line: 1 });
	return sheet;
}
