// The comparison of a pasted list with the directory, so that nobody is invited twice.
import { foldText } from "../lib/fold.js";
import { FORMER, WAITING } from "./directory.js";

/** @import { Entry } from "./directory.js" */
/** @import { Contact } from "./roster.js" */
/** @typedef {{text?: string, name?: string | null, contact?: Contact}} Traits */

/** In the order of preference: a renewed link comes before the link that it replaces. */
const STATES = ["member", ...WAITING, ...FORMER];

/** "Kovács, Éva" equals "Eva Kovacs". @param {string | null} [name] */
export const nameKey = (name) => foldText(name ?? "").split(/[ ,]+/).sort().join(" ");

/** From the most to the least certain. @type {((traits: Traits) => string | undefined)[]} */
const PASSES = [
	({ text }) => text && foldText(text),
	({ contact }) => contact && `${nameKey(contact.name)}\n${contact.address.toLowerCase()}`,
	({ contact }) => nameKey(contact?.name),
	({ name }) => nameKey(name),
	({ contact }) => contact?.address.toLowerCase(),
];

/** Gives each entry to at most one row, so that a listed namesake is still new.
 * @template {Traits} Row @param {Row[]} rows @param {Entry[]} entries */
export function pairRows(rows, entries) {
	const free = new Set(STATES.flatMap((state) => entries.filter((entry) => entry.state === state)));
	/** @type {Map<Row, Entry>} */
	const pairs = new Map();
	for (const identify of PASSES) {
		const unpaired = rows.filter((row) => !pairs.has(row));
		/** @type {Map<string | undefined, Entry[]>} */
		const index = new Map(unpaired.map((row) => [identify(row), []]));
		for (const entry of unpaired.length > 0 ? free : []) {
			const key = identify({ text: entry.held?.text, name: entry.name, contact: entry.contact });
			if (key) index.get(key)?.push(entry);
		}
		for (const row of unpaired) {
			const entry = index.get(identify(row))?.shift();
			if (entry && free.delete(entry)) pairs.set(row, entry);
		}
	}
	return pairs;
}
