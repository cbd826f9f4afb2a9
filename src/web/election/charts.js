// The chart that suits a count: totals, a budget bar, a pairwise table or the rounds.
import { h } from "../lib/dom.js";
import { share } from "../lib/format.js";
import { rich, t, term } from "../lib/words.js";
import { badge, quiet, said } from "../parts/basics.js";
import { contenders, label, largest, scaled, votes } from "./figures.js";
import { cost } from "./cost.js";
import { allRounds, roundChart } from "./rounds.js";
import { bar, lazyFold, matrix } from "./shapes.js";

/** @import { Count, Outcome } from "./outcome.js" */

/** A pairwise table with more options is folded. */
const PAIRWISE_SHOWN = 12;

/** @param {Count} count @param {number} option */
function reasonForLoss({ definition, result }, option) {
	const round = result.rounds.find(({ excluded }) => excluded.includes(option));
	// Equal Shares reports the budget that was left in the end, but the cause is that the
	// supporters could not pay.
	const lacksShares =
		definition.method === "equal-shares" &&
		round?.reason === "over-budget" &&
		!result.bounded &&
		definition.options[option - 1].cost <= definition.budget;
	return round && term("loss", lacksShares ? "unaffordable" : round.reason);
}

/** @param {Count} count @param {string[]} totals */
function totalBars(count, totals) {
	const { definition, winners } = count;
	const scale = largest(totals);
	const isBudget = definition.budget > 0n;
	/** @param {number} option */
	function line(option) {
		const won = winners.includes(option);
		const reason = reasonForLoss(count, option);
		return bar({
			name: [
				label(count, option),
				" ",
				won && badge("good", t(isBudget ? "count.isFunded" : "count.isElected")),
			],
			value: votes(count, totals[option - 1]),
			tone: won ? "good" : "plain",
			part: share(scaled(totals[option - 1]), scale),
			note: isBudget
				? [said(cost(definition, definition.options[option - 1].cost)), reason && ` · ${reason}`]
				: reason,
		});
	}
	const order = contenders(count).sort((a, b) =>
		Number(scaled(totals[b - 1]) - scaled(totals[a - 1])),
	);
	return h("ul", "stack bars", order.map(line));
}

/** @param {Outcome} outcome */
function budgetBar({ definition, winners }) {
	const costs = winners.map((option) => definition.options[option - 1].cost);
	const spent = costs.reduce((sum, each) => sum + each, 0n);
	const segments = costs.map((each) => {
		const segment = h("div");
		segment.style.width = `${100 * share(each, definition.budget)}%`;
		return segment;
	});
	const money = (/** @type {bigint} */ amount) => said(cost(definition, amount));
	return [
		h("div", "meter good budget-bar", segments),
		h(
			"p",
			"",
			rich("count.spent", {
				spent: money(spent),
				budget: money(definition.budget),
				left: money(definition.budget - spent),
			}),
		),
	];
}

/** Columns are headed by the rows' numbers, because names do not fit on a phone.
 * @param {Count} count @param {string[][]} pairwise */
function pairwiseTable(count, pairwise) {
	const options = contenders(count);
	/** @param {number} a @param {number} b */
	function cell(a, b) {
		const [over, under] = [pairwise[a - 1][b - 1], pairwise[b - 1][a - 1]];
		if (a === b) return h("td", "", "–");
		return BigInt(over) > BigInt(under)
			? h("td", "good", votes(count, over), h("span", "unseen", ` ${t("count.winsPair")}`))
			: h("td", "", votes(count, over));
	}
	return [
		...matrix(
			t("count.pairwise"),
			[
				t("count.option"),
				...options.map((each, i) => [`${i + 1} `, h("span", "unseen", label(count, each))]),
			],
			options.map((a, i) => ({
				name: [`${i + 1}. `, label(count, a)],
				cells: options.map((b) => cell(a, b)),
			})),
		),
		...options.map((option) => {
			const reason = reasonForLoss(count, option);
			return reason && quiet(label(count, option), ` · ${reason}`);
		}),
	];
}

/** @param {Count} count @param {boolean} printed */
function chartOf(count, printed) {
	const { totals, pairwise } = count.result;
	if (totals) return totalBars(count, totals);
	if (!pairwise) return printed ? allRounds(count) : roundChart(count);
	const table = () => pairwiseTable(count, pairwise);
	return printed || pairwise.length <= PAIRWISE_SHOWN ? table() : lazyFold(t("count.pairs"), table);
}

/** @param {Outcome} outcome @param {boolean} printed true for a form without controls */
export function countChart(outcome, printed = false) {
	const { definition, result, tally } = outcome;
	return (
		result &&
		h(
			"div",
			"stack chart",
			definition.budget > 0n && budgetBar(outcome),
			chartOf({ ...outcome, result }, printed),
			definition.method === "equal-shares" && quiet(t("count.shares")),
			quiet(term("weighted", tally.mechanism, t("weighted.other"))),
		)
	);
}
