// Listing of members, and the search for the words of a name in any order.
import { foldText } from "./fold.js";

/** @import { Member } from "./answers.js" */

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
