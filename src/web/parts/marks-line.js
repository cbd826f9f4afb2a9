// The marks of a ballot, for lists that do not have the election's definition.
import { fill } from "../lib/dom.js";
import { definitionOf, loadElections } from "../lib/elections.js";
import { readProposal } from "../lib/voting.js";
import { quiet } from "./basics.js";
import { explain } from "./problem.js";

/** @import { Proposal } from "../lib/answers.js" */
/** @import { Mark } from "../protocol/marks.js" */

/** An election that has ballots can no longer be amended.
 * @type {Map<number, Promise<Proposal>>} */
const elections = new Map();

/** The line is filled in when the definition has arrived.
 * @param {{proposal: number, marks?: Mark[]}} ballot */
export function marksLine({ proposal, marks }) {
	if (!marks) return null;
	const line = quiet("…");
	const reading = elections.get(proposal) ?? readProposal(proposal);
	elections.set(proposal, reading);
	Promise.all([reading, loadElections()])
		.then(([shown, { marksInline }]) => fill(line, marksInline(definitionOf(shown), marks)))
		.catch((error) => {
			elections.delete(proposal);
			fill(line, explain(error.name));
		});
	return line;
}
