// The name, email address and language in a row of a registrar's list.
import { isMail, mailsIn } from "../lib/mail-addresses.js";
import { MAIL } from "../lib/people-words.js";
import { asWord, locate } from "../lib/sheet.js";
import { LANGUAGES } from "../lib/words.js";

const CODES = Object.keys(LANGUAGES);
const LANGUAGE_TITLES = ["language", "lang", "sprache", "idioma", "lengua", "langue"];
const TEXT_BYTES = 254;

/** The codes of the languages, by their names in each of them. */
const LANGUAGE_NAMES = new Map(
	CODES.flatMap((reader) => {
		const names = new Intl.DisplayNames(reader, { type: "language" });
		return CODES.map((code) => [asWord(names.of(code) ?? code), code]);
	}),
);

/** The reader's choice among the titles: "Email" precedes "Mail", wherever they are.
 * @param {Map<string, string>} cells by title @param {string[]} titles */
const cellOf = (cells, titles) => [...cells.values()][locate([...cells.keys()], { titles }).titles]?.trim() ?? "";

/** @param {string} title */
export const isLanguageTitle = (title) => LANGUAGE_TITLES.includes(asWord(title));

/** @param {Map<string, string>} cells */
export const languageCell = (cells) => cellOf(cells, LANGUAGE_TITLES);

/** The text of an email cell that is probably mistyped, such as "ana@example,org" or
 * "ana gil@example.org", or else "".
 * @param {Map<string, string>} cells @param {string} address as read from the row */
export function mistypedMail(cells, address) {
	const cell = cellOf(cells, MAIL) || address;
	return isMail(cell) && /@[^@.']+(\.[^@.']+)+$/.test(address) ? "" : cell;
}

/** @param {string} cell such as "de", "de-AT", "Deutsch" or "German" */
const languageOf = (cell) =>
	CODES.find((code) => code === cell.toLowerCase().split(/[-_]/)[0]) ?? LANGUAGE_NAMES.get(asWord(cell));

const encoder = new TextEncoder();
const scratch = new Uint8Array(TEXT_BYTES);
/** @param {string} text */
const bounded = (text) => text.slice(0, encoder.encodeInto(text, scratch).read);

/** Keeps the quotes of a nickname, as in `Ann "Nan" <address>`.
 * @param {string} label @param {string} address */
const withoutAddress = (label, address) =>
	bounded(label.replace(address, "").replace(/mailto:/i, "").replace(/<>|\(\)/, ""))
		.replace(/^[\s,:-]+|[\s,:-]+$/g, "")
		.replace(/^"([^"]*)"$|^\(([^()]*)\)$/, "$1$2");

/** @param {{label: string, cells: Map<string, string>}} row the label may be "Name <address>"
 * @returns {import("./roster.js").Contact} */
export function contactOf({ label, cells }) {
	const [inline] = mailsIn(label);
	const name = inline ? withoutAddress(label, inline) : label;
	return {
		name: bounded(name || inline || label),
		address: bounded(mailsIn(cellOf(cells, MAIL))[0] ?? inline ?? ""),
		language: languageOf(languageCell(cells)),
	};
}
