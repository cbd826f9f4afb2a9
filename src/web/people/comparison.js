// The comparison of a pasted list with the directory, and its effects under the registrar's
// decisions. It is pure: the preview shows these results, and add.js stores them.
import { nameKey, pairRows } from "./matching.js";
import { FORMER, WAITING } from "./states.js";

/** @import { Entry } from "./directory.js" */
/** @import { Change, Contact } from "./roster.js" */

/** `name` is empty if the row has only an address.
 * @typedef {import("./matching.js").Row & {hasLeft?: boolean}} Row */
/** `stored` is the site's list, or null if it could not be read. `self` is the registrar's account.
 * @typedef {{entries: Entry[], stored: Record<string, Contact> | null, self?: string}} Register */
/** `same` is described at `pairRows`. `removes` has the `row` of each missing person to remove.
 * @typedef {{invites: boolean, updates: boolean, readmits: boolean, removes: Set<string>,
 *	same: Map<number, string | null>}} Decisions */

/** One act has at most this many invitations. */
export const INVITATIONS_MAX = 1000;

/** An empty cell deletes nothing, because a list may lack the column.
 * @param {Contact} known @param {Row} row @returns {Contact} */
const merged = (known, { name, contact }) => ({
	name: name || known.name || contact.name,
	address: [known.address.toLowerCase(), ""].includes(contact.address.toLowerCase()) ? known.address : contact.address,
	language: contact.language ?? known.language,
});

/** @param {Contact} a @param {Contact} b */
const isSame = (a, b) => a.name === b.name && a.address === b.address && a.language === b.language;

/** @param {Entry} entry @param {Register} register */
export const isRemovable = ({ account, state, endingAct }, { self }) =>
	["member", "invited", "expired"].includes(state) && !endingAct && account !== self;

/** Whether a row could be this person without matching.
 * @param {Entry} entry */
const isUnknown = ({ contact, state, invitation, name }) =>
	!contact && (WAITING.includes(state) || (state === "member" && Boolean(invitation || !name)));

/** @param {Entry} entry */
const appearance = ({ label, contact }) => `${nameKey(contact?.name ?? label)}\n${contact?.address.toLowerCase() ?? ""}`;

/** Puts each row of a present person into one of `added`, `changed`, `unchanged` and `former`.
 * `missing` has the named people in the register whom no such row is paired with. `twins` has those
 * of them with a listed person's name and address, because either of the two could be the one who is missing.
 * `returning` has the listed people whose removal is pending. `unlistedSelf` is the registrar, if a new row may be theirs.
 * @template {Row} R @param {R[]} rows @param {Register} register @param {Decisions["same"]} same */
export function compare(rows, { entries, stored, self }, same) {
	const { pairs, ambiguous, guessed } = pairRows(rows, entries, same);
	const present = rows.filter(({ hasLeft }) => !hasLeft);
	const known = present.flatMap((row) => {
		const entry = pairs.get(row);
		if (!entry) return [];
		const { name, address, language } = stored?.[entry.row] ?? { name: entry.name ?? "", address: "" };
		const before = { name, address, language };
		const after = stored ? merged(before, row) : before;
		// The same address with another name can also be a relative's.
		const isGuess = guessed.has(row) && Boolean(row.name) && entry.contact?.name !== entry.contact?.address;
		// Two people never have both the same name and the same address.
		const isCertain = row.contact.address !== "" && row.contact.address.toLowerCase() === before.address.toLowerCase() &&
			nameKey(row.name) === nameKey(before.name);
		return { row, entry, before, after, isGuess, isCertain };
	});
	const current = known.filter(({ entry }) => !FORMER.includes(entry.state));
	const listed = new Set(known.map(({ entry }) => entry));
	const others = entries.filter((entry) => !listed.has(entry));
	const missing = others.filter(({ state, label }) => label && ["member", ...WAITING].includes(state));
	const own = others.find(({ account }) => account === self);
	// A short list of newcomers omits a registrar whom an earlier list had.
	const isComplete = missing.filter((entry) => entry !== own).length <= current.length;
	const appearances = new Set(current.map(({ entry }) => appearance(entry)));
	return {
		added: present.filter((row) => !pairs.has(row)),
		ambiguous: present.filter((row) => ambiguous.has(row)),
		changed: current.filter(({ before, after }) => !isSame(before, after)),
		unchanged: current.filter(({ before, after }) => isSame(before, after)),
		former: known.filter(({ entry }) => FORMER.includes(entry.state)),
		returning: current.filter(({ entry }) => entry.endingAct),
		missing,
		unlistedSelf: own && (isComplete || !own.contact) ? own : undefined,
		twins: new Set(missing.filter((entry) => appearances.has(appearance(entry)))),
		unknown: others.filter((entry) => isUnknown(entry) && entry.account !== self).length,
	};
}

/** @template {Row} R @typedef {ReturnType<typeof compare<R>>} Comparison */

/** Everything that saving does. `later` counts the people who exceed one act.
 * @template {Row} R @param {Comparison<R>} comparison @param {Register} register @param {Decisions} decisions */
export function effectsOf({ added, changed, former, missing, twins }, register, { invites, updates, readmits, removes }) {
	const wanted = [...(invites ? added : []), ...(readmits ? former.map(({ row }) => row) : [])];
	const invited = wanted.slice(0, INVITATIONS_MAX);
	return {
		invited,
		later: wanted.length - invited.length,
		updated: updates ? changed : [],
		removed: missing.filter((entry) => removes.has(entry.row) && isRemovable(entry, register) && !twins.has(entry)),
	};
}

/** @template {Row} R @typedef {ReturnType<typeof effectsOf<R>>} Effects */

/** The rows for the site's list.
 * @param {Pick<Effects<Row>, "invited" | "updated">} effects @param {string[]} invitations the keys of `invited`, in its order
 * @returns {Change[]} */
export const rosterChanges = ({ invited, updated }, invitations) => [
	...invited.map(({ contact }, i) => /** @type {Change} */ ([invitations[i], contact])),
	...updated.map(({ entry: { row, index }, after }) => /** @type {Change} */ ([row, { ...after, index }])),
];

/** A text that is equal for equal effects. @param {Effects<Row>} effects */
export const fingerprint = ({ invited, updated, removed }) => JSON.stringify([
	invited.map(({ line, contact }) => [line, contact]),
	updated.map(({ entry, before, after }) => [entry.row, before, after]),
	removed.map(({ row, state }) => [row, state === "member"]),
]);
