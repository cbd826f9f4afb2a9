// The comparison of a pasted list with this device's invitations, so that nobody is invited twice.
import { foldText } from "./fold.js";
import { heldInvitations } from "./invitations.js";
import { describePerson, mailsIn } from "./people.js";
import { ask, askRows } from "./session.js";

/** @import { Member } from "./answers.js" */
/** @import { Person } from "./people.js" */
/** @typedef {{label: string, cells?: string[]}} Entry */

const CURRENT = ["member", "invited", "expired"];

/** The state of each invitation, by its key. An invitation that awaits approval is "invited".
 * @param {Member[]} members */
export async function invitationStates(members) {
	const states = new Map(members.map(({ invitation, state }) => [invitation, state]));
	if (Object.keys(heldInvitations()).length === 0) return states;
	for (const { act, kind } of await askRows("register.acts", "acts", { pending: true }))
		if (kind === "invite")
			for (const { invitation } of (await ask("register.act", { act })).invitations)
				states.set(invitation, "invited");
	return states;
}

/** @param {Entry} entry */
const allCells = (entry) => foldText(describePerson(entry));
/** @param {Entry} entry */
const nameAndMail = (entry) => JSON.stringify([foldText(entry.label), mailsIn(allCells(entry))]);

/** Gives each invitation to at most one person, so that a namesake is still missing.
 * @param {Person[]} people @param {Map<string | null, string>} states
 * @returns {Map<Person, string>} the key of each person's invitation */
export function pairInvitations(people, states) {
	const free = new Map(
		Object.entries(heldInvitations()).filter(([key]) => CURRENT.includes(states.get(key) ?? "")),
	);
	const pairs = new Map();
	for (const identify of [allCells, nameAndMail]) {
		/** @type {Map<string, string[]>} */
		const index = new Map();
		for (const [key, held] of free)
			index.set(identify(held), [...(index.get(identify(held)) ?? []), key]);
		for (const person of people) {
			// The newest invitation may be a renewal whose predecessor is not withdrawn yet.
			const key = !pairs.has(person) && index.get(identify(person))?.pop();
			if (key && free.delete(key)) pairs.set(person, key);
		}
	}
	return pairs;
}
