// Access to the code in election/, which is loaded on demand.
import { failedImport } from "./on-demand.js";
import { loadPhrases } from "./words.js";

/** @import { Action } from "./answers.js" */

/** The definition of an election, which the proposal id covers. It is undefined for
 * any other proposal.
 * @param {{actions: Action[]}} proposal @returns {any} */
export const definitionOf = ({ actions }) =>
	actions.find(({ kind }) => kind === "election");

export async function loadElections() {
	const [code] = await Promise.all([
		import("../election/index.js"),
		loadPhrases("election"),
		loadPhrases("voting"),
	]).catch(failedImport);
	return code;
}
