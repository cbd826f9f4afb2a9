// The registrar's decisions about a pasted list. They name people and columns instead of
// positions, so that they outlast edits of the list and reloads. It is pure.
import { isRemovable } from "./comparison.js";
import { contactKey, nameKey } from "./matching.js";
import { WAITING } from "./states.js";

/** @import { Register, Row } from "./comparison.js" */
/** @import { Entry } from "./directory.js" */
/** @import { Contact } from "./roster.js" */
/** The statement that the list's row with this `text` and `contact` is, or is not, the person
 * whose `row` is `entry`.
 * @typedef {{text?: string, contact: Contact, entry: string, isSame: boolean}} Pair */

/** @template Item @param {Item[]} items */
const only = (items) => (items.length === 1 ? items[0] : undefined);

/** The row of the same person after an edit, which must have left the name or the address.
 * @param {Pair} pair @param {Row[]} edited the rows with a new text
 * @param {Set<string | undefined>} earlier the contacts of the rows before the edit */
function successorOf(pair, edited, earlier) {
	const { name, address } = pair.contact;
	const fresh = edited.filter((row) => !earlier.has(contactKey(row)));
	return only(edited.filter((row) => contactKey(row) === contactKey(pair))) ??
		only(fresh.filter(({ contact }) => address && contact.address.toLowerCase() === address.toLowerCase())) ??
		only(fresh.filter(({ contact }) => nameKey(contact.name) === nameKey(name)));
}

/** The value of `same` for a pair, or undefined if the pair cannot apply.
 * @param {Pair} pair @param {Row} row @param {Row[]} rows @param {Entry[]} entries */
function resolve({ entry: key, isSame }, row, rows, entries) {
	// An interrupted save may already have invited the other person.
	if (!isSame)
		return entries.find((each) =>
			each.row !== key && ["member", ...WAITING].includes(each.state) && contactKey(each) === contactKey(row))?.row ?? null;
	const entry = entries.find((each) => each.row === key && each.state !== "withdrawn");
	const identity = entry?.contact?.address && contactKey(entry);
	return identity && rows.some((other) => other !== row && contactKey(other) === identity) ? undefined : entry?.row;
}

/** A decision that does not apply to the current list is kept, because the next edit may restore its row. */
export class KeptDecisions {
	invites = true;
	updates = true;
	readmits = false;
	/** @type {Set<string>} */
	removes = new Set();
	/** Whether a date in a column leaves its row out, by the column's title. @type {Map<string, boolean>} */
	omits = new Map();
	/** @type {Pair[]} */
	pairs = [];
	/** The pairs that apply, by line. @type {Map<number, string | null>} */
	same = new Map();
	/** @type {Set<Pair>} */
	#unplaced = new Set();
	/** The last list that had any rows. @type {Row[]} */
	#rows = [];

	/** The decisions as JSON. */
	get value() {
		const { invites, updates, readmits, removes, omits, pairs } = this;
		return { invites, updates, readmits, removes: [...removes], omits: [...omits], pairs: pairs.map((pair) => ({ ...pair })) };
	}

	set value({ removes, omits, ...others }) {
		Object.assign(this, others, { removes: new Set(removes), omits: new Map(omits) });
	}

	/** Replaces earlier statements about the row, and another row's match with the entry.
	 * @param {Row} row @param {string} entry its `row` @param {boolean} isSame */
	pair({ text, contact }, entry, isSame) {
		this.pairs = this.pairs.filter((other) => other.text !== text && !(isSame && other.isSame && other.entry === entry));
		this.pairs.push({ text, contact, entry, isSame });
		if (isSame) this.removes.delete(entry);
	}

	/** Finds each pair's row in the current list, and sets `same`. @param {Row[]} rows @param {Entry[]} entries */
	follow(rows, entries) {
		const before = this.#rows;
		if (rows.length > 0) this.#rows = rows;
		this.same = new Map();
		this.#unplaced = new Set();
		if (this.pairs.length === 0) return;
		const taken = new Set([...before, ...this.pairs].map(({ text }) => text));
		const edited = before.length > 0 ? rows.filter(({ text }) => !taken.has(text)) : [];
		const earlier = new Set(before.map(contactKey));
		for (const pair of this.pairs) {
			const row = rows.find(({ text }) => text === pair.text) ?? successorOf(pair, edited, earlier);
			const value = row && !this.same.has(row.line) ? resolve(pair, row, rows, entries) : undefined;
			if (!row || value === undefined) {
				this.#unplaced.add(pair);
				continue;
			}
			Object.assign(pair, { text: row.text, contact: row.contact });
			this.same.set(row.line, value);
		}
	}

	/** The names of the people and columns whose decisions do not apply. A removal that has
	 * been recorded is not among them.
	 * @param {Register} register @param {Entry[]} removed by saving @param {string[]} columns with leaving dates */
	lost(register, removed, columns) {
		const applied = new Set(removed);
		return [
			...[...this.#unplaced].map(({ contact }) => contact.name),
			...register.entries.flatMap((entry) =>
				this.removes.has(entry.row) && isRemovable(entry, register) && !applied.has(entry) ? entry.label : []),
			...[...this.omits].flatMap(([title, omits]) => (omits && !columns.includes(title) ? title : [])),
		];
	}
}
