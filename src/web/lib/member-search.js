// Listing of members, and the search for the words of a name in any order.
import { foldText } from "./fold.js";
import { ask } from "./session.js";

/** @import { Answers, Member } from "./answers.js" */

const PAGES_MAX = 6;
const PAGE_SIZE = 200;

/** The node matches one substring, so it gets the longest word as `search`. `fits` then
 * checks the other words.
 * @param {string} text such as "Kovács, Éva" */
export function nameQuery(text) {
	const [longest, ...others] = (text.match(/[^\s,]+/g) ?? []).sort((a, b) => b.length - a.length);
	return {
		search: longest,
		fits: (/** @type {Member} */ { name }) =>
			others.every((word) => foldText(name ?? "").includes(foldText(word))),
	};
}

/** All matching members, or null if that takes too many requests.
 * @param {Record<string, unknown>} filter */
export async function allMembers(filter) {
	const members = [];
	let cursor;
	for (let i = 0; i < PAGES_MAX; i++) {
		/** @type {Answers["member.list"]} */
		const page = await ask("member.list", { ...filter, limit: PAGE_SIZE, cursor });
		members.push(...page.members);
		cursor = page.cursor;
		if (!cursor) return members;
	}
	return null;
}
