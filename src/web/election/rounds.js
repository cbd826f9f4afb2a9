// The rounds of a count by transferable votes, as a chart, a table and a list.
import { fill, h } from "../lib/dom.js";
import { share } from "../lib/format.js";
import { rich, t, term } from "../lib/words.js";
import { badge, button, quiet, row } from "../parts/basics.js";
import { contenders, label, labelList, largest, scaled, votes } from "./figures.js";
import { bar, lazyFold, matrix } from "./shapes.js";

/** @import { Count, Round } from "./outcome.js" */

/** @param {Count} count @param {Round} round */
function describe(count, { step, option, amount, elected, excluded, tie }) {
	const phrase = /** @type {"step.count"} */ (`step.${step}`);
	const names = labelList(count, option ? [option] : excluded);
	return h(
		"p",
		"",
		rich(phrase, { names, amount: votes(count, amount ?? "0") }),
		tie && ` ${term("tie", tie)}`,
		elected.length > 0 && [" ", rich("count.electedNow", { names: labelList(count, elected) })],
	);
}

/** @param {Count} count @param {number} index @param {bigint} scale a full bar */
function roundBars(count, index, scale) {
	const past = count.result.rounds.slice(0, index + 1);
	// A round that elects the remaining candidates has no figures of its own.
	const [now, before] = past.filter((round) => round.votes).reverse();
	if (!now?.votes) return null;
	const { votes: figures, quota = "0", exhausted = "0" } = now;
	/** @param {number} option */
	function line(option) {
		const elected = past.some((round) => round.elected.includes(option));
		const excluded = past.some((round) => round.excluded.includes(option));
		const figure = figures[option - 1];
		const earlier = (now === past[index] && before?.votes?.[option - 1]) || figure;
		return bar({
			name: [
				label(count, option),
				" ",
				elected && badge("good", t("count.isElected")),
				excluded && badge("plain", t("count.isExcluded")),
			],
			value: votes(count, figure),
			tone: (elected && "good") || (excluded ? "plain" : "info"),
			part: share(scaled(figure), scale),
			mark: share(scaled(quota), scale),
			note: earlier !== figure && t("count.before", { total: votes(count, earlier) }),
		});
	}
	return [
		h("ul", "stack bars", contenders(count).map(line)),
		quiet(t("count.quotaLine", { quota: votes(count, quota), exhausted: votes(count, exhausted) })),
	];
}

/** @param {Count} count */
function roundTable(count) {
	const rounds = count.result.rounds.filter((round) => round.votes);
	/** @param {Node | string} name @param {(round: Round) => string | undefined} figure */
	const line = (name, figure) => ({
		name,
		cells: rounds.map((round) => h("td", "", votes(count, figure(round) ?? "0"))),
	});
	return matrix(
		t("count.byRound"),
		[t("count.option"), ...rounds.map(({ round }) => `${round}`)],
		[
			...contenders(count).map((option) =>
				line(label(count, option), (round) => round.votes?.[option - 1]),
			),
			line(t("count.exhausted"), (round) => round.exhausted),
			line(t("count.quota"), (round) => round.quota),
		],
	);
}

/** @param {Count} count */
export const allRounds = (count) => [
	h("ol", "steps", count.result.rounds.map((round) => h("li", "", describe(count, round)))),
	...roundTable(count),
];

/** @param {Count} count */
export function roundChart(count) {
	const { rounds } = count.result;
	const scale = largest(rounds.flatMap((round) => [round.quota ?? "0", ...(round.votes ?? [])]));
	const caption = h("div", { class: "field", "aria-live": "polite", "aria-atomic": "true" });
	const chart = h("div", "stack");
	const back = button(t("count.previous"), () => show(index - 1));
	const next = button(t("count.next"), () => show(index + 1));
	let index = 0;
	/** @param {number} wanted */
	function show(wanted) {
		if (!rounds[wanted]) return;
		index = wanted;
		// A disabled button would lose the focus.
		back.setAttribute("aria-disabled", `${!rounds[index - 1]}`);
		next.setAttribute("aria-disabled", `${!rounds[index + 1]}`);
		fill(
			caption,
			h("strong", "", t("count.round", { round: index + 1, all: rounds.length })),
			describe(count, rounds[index]),
		);
		fill(chart, roundBars(count, index, scale));
	}
	show(rounds.findIndex((round) => round.votes));
	const controls = row(back, next);
	// Safari does not focus a pressed button, so a live update would reset the round.
	controls.onclick = () => controls.toggleAttribute("data-touched", true);
	return [
		rounds.length > 1 && controls,
		caption,
		chart,
		rounds.length > 1 && lazyFold(t("count.allRounds"), () => allRounds(count)),
	];
}
