// Access to the code in election/, which is loaded on demand.
import { failedImport } from "./on-demand.js";
import { loadPhrases } from "./words.js";

/** @import { Action } from "./answers.js" */

/** The definition of an election, which the proposal id covers. It is undefined for
 * any other proposal.
 * @param {{actions: Action[]}} proposal @returns {any} */
export const definitionOf = ({ actions }) =>
	actions.find(({ kind }) => kind === "election");

/** The actions of a proposal, or those of all options of an election.
 * @param {{actions: Action[]}} proposal @returns {Action[]} */
export const possibleActions = ({ actions }) =>
	actions.flatMap((action) => action.options?.flatMap(possibleActions) ?? action);

/** Marks a row or a tally as an election according to the verified actions, so that a
 * node cannot present an election as an ordinary vote, or the reverse.
 * @template {{election?: {winners?: number[] | null, partly_paid?: boolean}}} T
 * @param {T} unverified @param {{actions: Action[]}} proposal */
export function withElection(unverified, proposal) {
	const definition = definitionOf(proposal);
	const elected = unverified.election?.winners?.length ?? 0;
	const election = definition && {
		options: definition.options.length,
		too_few_elected: elected > 0 && elected < definition.threshold,
		partly_paid: unverified.election?.partly_paid,
	};
	return { ...unverified, election };
}

/** The bundle of the first file includes the second. */
export const loadElectionPhrases = () =>
	loadPhrases("election").then(() => loadPhrases("voting")).catch(failedImport);

export async function loadElections() {
	const [code] = await Promise.all([
		import("../election/index.js").catch(failedImport),
		loadElectionPhrases(),
	]);
	return code;
}
