// The rows of the invitation lists that are stored on this device.
import { heldInvitations } from "../lib/invitations.js";
import { describePerson } from "../lib/people.js";

/** `cells` is indexed by the column's title, and `text` describes the whole row.
 * @typedef {{label: string, link: string, text: string, cells: Map<string, string>,
 *	renews?: string, isSent?: boolean}} Listed */

/** By the invitation's key, in the order of the lists. @returns {Map<string, Listed>} */
export function listedPeople() {
	const people = new Map();
	/** @type {string[]} */
	let titles = [];
	for (const [key, held] of Object.entries(heldInvitations())) {
		const { label, link, cells, columns, renews, isSent } = held;
		titles = columns ?? titles;
		const pairs = cells ? titles.map((title, i) => /** @type {const} */ ([title, cells[i] ?? ""])) : [];
		people.set(key, { label, link, text: describePerson(held), cells: new Map(pairs), renews, isSent });
	}
	return people;
}
