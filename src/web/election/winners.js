// The winners of an election, with the reason why each won, or why nobody did.
import { h } from "../lib/dom.js";
import { misses } from "../lib/figures.js";
import { rich, t, term } from "../lib/words.js";
import { notice, quiet, said } from "../parts/basics.js";
import { contenders, label, labelList, scaled, votes } from "./figures.js";
import { cost } from "./cost.js";
import { shortfallList } from "./support.js";

/** @import { Child } from "../lib/dom.js" */
/** @import { Count, Outcome, Round } from "./outcome.js" */

/** @param {Count} count @param {Round} round @param {number} option */
function reasonForWin(count, round, option) {
	const { totals, rounds, winners } = count.result;
	const place = winners.indexOf(option) + 1;
	const total = votes(count, (round.votes ?? totals)?.[option - 1] ?? "0");
	if (round.quota)
		return t(round.step === "count" ? "won.first" : "won.transfers", {
			round: round.round,
			total,
			quota: votes(count, round.quota),
		});
	switch (round.reason) {
		case "most-votes":
			return t(place === 1 ? "won.most" : "won.place", { total, place });
		case "fits":
			return t("won.fits", { total, place: rounds.indexOf(round) + 1 });
		case "best-value":
			return t("won.shares", { total });
		case "beats-all":
			// Options that lose to the default option are dropped before this comparison.
			return t(round.round === 1 ? "won.beatsAll" : "won.beatsRest");
		default:
			return term("won", round.reason);
	}
}

/** Whether these rounds begin by excluding all candidates without votes. The last of those
 * exclusions has no tie. @param {Round[]} rounds @returns {boolean} */
function excludeAllWithoutVotes([round, ...later]) {
	if (round?.step !== "exclude" || !round.option) return false;
	if (scaled(round.amount ?? "0") || scaled(round.votes?.[round.option - 1] ?? "0")) return false;
	return !round.tie || excludeAllWithoutVotes(later);
}

/** Whether the tie order may have changed the winners. Equal totals among winners alone,
 * or among losers alone, affect only the order of the list, unless a loser ends the count.
 * @param {Outcome} outcome @param {Round} round */
function isDrawn({ definition, result }, { round, tie, option, reason }) {
	if (!result || tie !== "order") return false;
	if (excludeAllWithoutVotes(result.rounds.slice(round - 1))) return false;
	const { totals, winners } = result;
	if (reason === "over-budget" && definition.stop_at_first_misfit) return true;
	if (!totals || !option || reason === "best-value") return true;
	const isRival = (/** @type {string} */ total, /** @type {number} */ i) =>
		total === totals[option - 1] && !winners.includes(i + 1);
	return winners.includes(option) && totals.some(isRival);
}

/** Whether the tie order may have chosen a winner or a candidate of the run-off. Without a majority nobody
 * wins, so a tie between the two leaders decides nothing. @param {Outcome} outcome */
export function hasDecisiveTie(outcome) {
	const { result, lacksMajority, hasRunOff } = outcome;
	if (!result || (lacksMajority && !hasRunOff)) return false;
	if (!lacksMajority) return result.rounds.some((round) => isDrawn(outcome, round));
	const { totals, rounds } = result;
	const running = contenders(outcome);
	if (totals) {
		const [, second, third] = running.map((option) => scaled(totals[option - 1])).sort((a, b) => Number(b - a));
		return Boolean(third) && second === third;
	}
	const remaining = (/** @type {number} */ at) => running.length - rounds.slice(0, at).flatMap(({ excluded }) => excluded).length;
	return rounds.some((round, at) => remaining(at) > 2 && isDrawn(outcome, round));
}

/** @param {Outcome} outcome @param {number} option */
function explanation(outcome, option) {
	const { result } = outcome;
	const round = result?.rounds.find(({ elected }) => elected.includes(option));
	if (!result || !round) return null;
	const tie = round.option === option && isDrawn(outcome, round) && t("tie.order");
	return h("p", "", reasonForWin({ ...outcome, result }, round, option), " ", tie);
}

/** @param {Outcome} outcome */
function reasonForNoWinner({ state, tally, counted, lacksMajority, result }) {
	if (state !== "rejected") return t("count.stopped");
	if (!tally.quorum.met || !tally.floor.met || misses(tally) || misses(tally, "floor")) return t("count.noQuorum");
	if (lacksMajority) return t("count.noMajority");
	if (!counted) return t("count.notAccepted");
	return result && t(result.winners.length ? "count.notApproved" : "count.noSupport");
}

/** @param {Outcome} outcome */
function remarks(outcome) {
	const { definition, winners, withdrawn, counted, result, tieOrder } = outcome;
	const vacant = winners.length && definition.seats - winners.length;
	return [
		vacant > 0 && notice("warn", t("count.vacant", { count: vacant })),
		winners.length > 0 &&
			winners.length < definition.threshold &&
			notice("bad", t("effect.tooFew", { count: definition.threshold })),
		withdrawn.length > 0 &&
			quiet(rich("count.withdrawn", { names: labelList(outcome, withdrawn) })),
		shortfallList(definition, outcome.unsupported),
		hasDecisiveTie(outcome) &&
			notice("info", h("p", "", rich(outcome.isHidden ? "count.tieHidden" : "count.tie", { names: labelList(outcome, tieOrder) }))),
		result?.bounded && notice("warn", t("count.bounded")),
		counted && !result && notice("warn", t("count.noRounds")),
	];
}

/** @param {Outcome} outcome
 * @param {(option: number) => Child} [details] shown below a winner */
export function winnerList(outcome, details) {
	const { definition, winners } = outcome;
	const isBudget = definition.budget > 0n;
	const kind = (isBudget && "funded") || (definition.office ? "elected" : "winners");
	/** @param {number} option */
	const item = (option) =>
		h(
			"li",
			"notice good",
			h(
				"div",
				"row spread",
				h("strong", "winner", label(outcome, option)),
				isBudget && said(cost(definition, definition.options[option - 1].cost)),
			),
			explanation(outcome, option),
			details?.(option),
		);
	return h(
		"div",
		"stack",
		winners.length
			? [
					h("strong", "", t(`count.${kind}`, { count: winners.length })),
					h("ol", "stack winners", winners.map(item)),
				]
			: notice("bad", h("strong", "", t("count.nobody")), reasonForNoWinner(outcome)),
		remarks(outcome),
	);
}
