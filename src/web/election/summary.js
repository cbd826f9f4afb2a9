// The verified winners and totals of an election, for the minutes and a meeting's agenda.
import { definitionOf } from "../lib/elections.js";
import { CheckFailed } from "../protocol/errors.js";
import { contenders, scaled, votes } from "./figures.js";
import { provenOutcome } from "./outcome.js";
import { isDrawn } from "./winners.js";

/** A count in rounds has the first preferences as its totals. A pairwise count has no totals.
 * @param {import("../lib/answers.js").Proposal} shown @param {bigint} minHeight of a proof that it has ended */
export async function electionSummary(shown, minHeight) {
	const outcome = await provenOutcome(shown, definitionOf(shown), minHeight);
	if (!outcome) throw new CheckFailed("election", "the result differs from the ledger");
	const { definition, result, winners } = outcome;
	const name = (/** @type {number} */ option) => definition.options[option - 1].label;
	const figures = result?.totals ?? result?.rounds[0]?.votes;
	const totals = result && figures && contenders(outcome)
		.sort((a, b) => Number(scaled(figures[b - 1]) - scaled(figures[a - 1])))
		.map((option) => [name(option), votes({ ...outcome, result }, figures[option - 1])]);
	return {
		winners: winners.map(name),
		totals,
		isFirstRound: Boolean(figures) && !result?.totals,
		isDrawn: winners.length > 0 && result?.rounds.some((round) => isDrawn(outcome, round)),
	};
}
