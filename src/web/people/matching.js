// The pairing of a list's rows with the people in the directory, so that nobody is invited twice.
// It is pure.
import { foldText } from "../lib/fold.js";
import { FORMER, WAITING } from "./states.js";

/** @import { Entry } from "./directory.js" */
/** @import { Contact } from "./roster.js" */
/** @typedef {{text?: string, name?: string | null, contact?: Contact}} Traits */
/** @typedef {Traits & {line: number, contact: Contact}} Row */
/** @typedef {(traits: Traits) => string | undefined} Identify */

/** In the order of preference: a renewed link comes before the link that it replaces. */
const CURRENT = ["member", ...WAITING];

/** "Kovács, Éva" equals "Eva Kovacs". @param {string | null} [name] */
export const nameKey = (name) => foldText(name ?? "").split(/[ ,]+/).sort().join(" ");

/** @type {Identify} */
export const contactKey = ({ contact }) => contact && `${nameKey(contact.name)}\n${contact.address.toLowerCase()}`;
/** @type {Identify} */
const byText = ({ text }) => text && foldText(text);
/** @type {Identify} */
const byAddress = ({ contact }) => contact?.address.toLowerCase();

/** From the most to the least certain. A former member's address may now be a relative's.
 * @type {{identify: Identify, states: string[], isExact?: boolean}[]} */
const PASSES = [
	{ identify: (traits) => traits.text && `${contactKey(traits)}\n${byText(traits)}`, states: CURRENT, isExact: true },
	{ identify: contactKey, states: [...CURRENT, ...FORMER], isExact: true },
	{ identify: byText, states: [...CURRENT, ...FORMER], isExact: true },
	{ identify: ({ contact }) => nameKey(contact?.name), states: CURRENT },
	{ identify: ({ name }) => nameKey(name), states: CURRENT },
	{ identify: ({ name, contact }) => nameKey(contact?.name ?? name), states: FORMER, isExact: true },
	{ identify: ({ name }) => nameKey(name), states: FORMER, isExact: true },
	{ identify: byAddress, states: CURRENT },
];

/** The rows and entries that have the same key.
 * @template {Row} R @param {R[]} rows @param {Entry[]} entries @param {Identify} identify */
function groupsOf(rows, entries, identify) {
	/** @type {Map<string | undefined, {rows: R[], entries: Entry[]}>} */
	const groups = new Map();
	for (const row of rows) {
		const key = identify(row);
		if (key && !groups.has(key)) groups.set(key, { rows: [], entries: [] });
		groups.get(key)?.rows.push(row);
	}
	for (const entry of groups.size > 0 ? entries : [])
		groups.get(identify({ text: entry.held?.text, name: entry.name, contact: entry.contact }))?.entries.push(entry);
	return [...groups.values()].filter((group) => group.entries.length > 0);
}

/** Whether no other pairing of the group would give another result. Rows without addresses
 * are interchangeable, unless they leave an entry out.
 * @param {{rows: Row[], entries: Entry[]}} group */
const isUnambiguous = ({ rows, entries }) =>
	rows.length >= entries.length && (rows.length === 1 || rows.every(({ contact }) => !contact.address));

/** Gives each entry to at most one row, so that a listed namesake is still new. A row that
 * fits several people is `ambiguous` and stays unpaired, because a guess could send one
 * person's link to another. The rows in `guessed` have only the address of their entry.
 * @template {Row} R @param {R[]} rows @param {Entry[]} entries
 * @param {Map<number, string | null>} same the registrar's pairs: an entry's `row` or null, by line */
export function pairRows(rows, entries, same) {
	const free = new Map([...CURRENT, ...FORMER].flatMap((state) =>
		entries.filter((entry) => entry.state === state).map((entry) => [entry.row, entry])));
	/** @type {Map<R, Entry>} */
	const pairs = new Map();
	/** @type {Set<R>[]} */
	const [ambiguous, guessed] = [new Set(), new Set()];
	/** @param {R} row @param {Entry} [entry] */
	const pair = (row, entry) => entry && free.delete(entry.row) && pairs.set(row, entry);
	for (const row of rows) pair(row, free.get(same.get(row.line) ?? ""));
	for (const { identify, states, isExact } of PASSES) {
		const open = rows.filter((row) => !pairs.has(row) && !ambiguous.has(row) && same.get(row.line) !== null);
		for (const group of groupsOf(open, [...free.values()].filter(({ state }) => states.includes(state)), identify)) {
			const isPaired = isExact || isUnambiguous(group);
			for (const [i, row] of group.rows.entries())
				if (!isPaired) ambiguous.add(row);
				else if (pair(row, group.entries[i]) && identify === byAddress) guessed.add(row);
		}
	}
	return { pairs, ambiguous, guessed };
}
