// The verified winners and totals of an election, for the minutes, a meeting's agenda and summary cards.
import { nodeHeight } from "../lib/checks.js";
import { definitionOf } from "../lib/elections.js";
import { session } from "../lib/session.js";
import { readProposal } from "../lib/voting.js";
import { rich, t } from "../lib/words.js";
import { quiet } from "../parts/basics.js";
import { provenElection } from "../protocol/election-result.js";
import { CheckFailed } from "../protocol/errors.js";
import { provenProposal } from "../protocol/proven.js";
import { contenders, labelList, scaled, votes } from "./figures.js";
import { provenOutcome } from "./outcome.js";
import { hasDecisiveTie } from "./winners.js";

/** The lines that name the options without a total. @param {import("./outcome.js").Outcome} outcome @param {boolean} hasTotals */
function optionsWithoutTotal(outcome, hasTotals) {
	const { withdrawn, unsupported } = outcome;
	const counted = hasTotals ? [] : contenders(outcome);
	return [
		counted.length > 0 && quiet(rich("count.contenders", { names: labelList(outcome, counted) })),
		withdrawn.length > 0 && quiet(rich("count.withdrawn", { names: labelList(outcome, withdrawn) })),
		unsupported.length > 0 && quiet(t("support.leftOut"), " ", labelList(outcome, unsupported.map(({ option }) => option))),
	];
}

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
		others: () => optionsWithoutTotal(outcome, Boolean(totals)),
		isFirstRound: Boolean(figures) && !result?.totals,
		isDrawn: (winners.length > 0 || outcome.hasRunOff) && hasDecisiveTie(outcome),
	};
}

/** Whether the election has passed with the title and the winners that a list reports.
 * @param {import("../lib/answers.js").Row} about */
export async function hasProvenWinners({ proposal, title, election }) {
	const shown = await readProposal(proposal);
	const { value, height } = await provenProposal(session.client, proposal, await nodeHeight());
	if (value?.id !== shown.id || title !== shown.title || !["passed", "queued", "executed"].includes(value.state)) return false;
	const winners = (await provenElection(session.client, proposal, height)).value?.winners ?? [];
	const labels = winners.map((option) => definitionOf(shown).options[option - 1].label);
	return winners.length === election?.winners?.length && Boolean(election.labels?.every((label, i) => label === labels[i]));
}
