// The support that winners need, and their separate payments, in words: SPEC elections 4 and 5.
import { fill, h } from "../lib/dom.js";
import { percent } from "../lib/format.js";
import { hasWinnerSupport, parameters, session } from "../lib/session.js";
import { t, term } from "../lib/words.js";
import { notice, quiet, said } from "../parts/basics.js";
import { ballotKind } from "../protocol/ballot-kind.js";
import { provenElection } from "../protocol/election-result.js";

/** @import { Proposal } from "../lib/answers.js" */
/** @import { Payout, Shortfall } from "../protocol/election-result.js" */
/** @import { Election } from "../protocol/election.js" */

const HALF_BP = 5000;
const OPEN = ["draft", "submitted", "voting"];
/** The kinds of action that need no support of their own in protocol version 9. */
export const PLAIN_KINDS = ["transfer", "text", "reputation"];

/** @param {Election} definition */
const kindsOf = ({ options }) => options.flatMap(({ actions }) => actions.map(({ kind }) => kind));

/** Whether protocol version 9 lets very few votes cause an effect. @param {Election} definition */
const isExposed = ({ office, options }) =>
	Boolean(office) ||
	options.some(
		({ actions }) => actions.length > 0 && actions.every(({ kind }) => PLAIN_KINDS.includes(kind)),
	);

/** @param {Election} definition */
function withoutMinimum({ method, seats, default_option }) {
	if (method === "equal-shares") return t("support.noneShares");
	if (method === "greedy") return t("support.noneGreedy");
	return seats > 1 && !default_option && t("support.noneSeats");
}

/** @param {Election} definition */
function meaningOfMarks(definition) {
	const { max_score, default_option } = definition;
	if (max_score) return t("support.score", { score: Math.ceil(max_score / 2) });
	return ballotKind(definition) === "ranking" && !default_option && t("support.ranks");
}

/** @param {Election} definition @param {number} networkBp */
function conditions(definition, networkBp) {
	const { office, budget, threshold, threshold_delayed, min_support_bp = 0 } = definition;
	const kinds = kindsOf(definition);
	const acting = threshold_delayed || threshold;
	const share = percent(Math.max(networkBp, min_support_bp, acting === 1 ? HALF_BP : 0));
	const hasProjects = budget > 0n && kinds.length > 0;
	return [
		office || min_support_bp
			? t("support.minimum", { share })
			: hasProjects && t("support.project", { share }),
		hasProjects && t("support.cost"),
		hasProjects && kinds.includes("reputation") && t("support.awards"),
		!budget && kinds.length > 0 && t("support.tally"),
		acting > 1 && t("support.control"),
	].filter(Boolean);
}

/** The minimum support in basis points, or null under the rules of protocol version 9.
 * @param {Proposal} [shown] */
async function minimumOf(shown) {
	if (!hasWinnerSupport()) return null;
	if (shown && shown.snapshot_height !== "0") {
		const { value } = await provenElection(session.client, shown.proposal, shown.snapshot_height);
		if (value && (value.min_support_bp !== null || !OPEN.includes(value.state)))
			return value.needs_majority ? Math.max(HALF_BP, Number(value.min_support_bp)) : value.min_support_bp;
	}
	const least = shown?.election?.needs_majority ? HALF_BP : 0;
	return Math.max(least, Number((await parameters())["election.min_support_bp"].value));
}

/** The warning on a ballot or in a preview. @param {Election} definition */
export const supportWarning = (definition) =>
	!hasWinnerSupport() && isExposed(definition) && notice("warn", t("support.warning"));

/** The paragraph stays empty while the rules are unknown.
 * @param {Election} definition @param {Proposal} [shown] absent in a preview */
export function supportRules(definition, shown) {
	const place = quiet();
	/** @param {number | null} minimum */
	function draw(minimum) {
		const needs = minimum === null ? [] : conditions(definition, minimum);
		const last = needs.length ? meaningOfMarks(definition) : withoutMinimum(definition);
		fill(place, [...needs, last].filter(Boolean).join(" "));
	}
	minimumOf(shown).then(draw, () => null);
	return place;
}

/** @template {{option: number}} Row
 * @param {string} title @param {Election} definition @param {Row[]} rows
 * @param {(row: Row) => string} describe */
function optionNotice(title, { options }, rows, describe, tone = "warn") {
	const item = (/** @type {Row} */ row) =>
		h("p", "", h("strong", "", said(options[row.option - 1].label)), ": ", describe(row));
	return rows.length > 0 && notice(tone, h("p", "", title), rows.map(item));
}

/** @param {Election} definition @param {Shortfall[]} rows */
export const shortfallList = (definition, rows) =>
	optionNotice(t("support.leftOut"), definition, rows, ({ reason, support, voted }) =>
		`${t("support.had", { share: percent(support, voted) })} ${term("shortfall", reason)}`,
	);

/** The ledger lists payments only after one of them was missed. Without that list, an executed
 * election has paid all winners.
 * @param {Election} definition
 * @param {{state: string, winners: number[] | null, payouts: Payout[]}} outcome */
export function payoutList(definition, { state, winners, payouts }) {
	const describe = (/** @type {Payout} */ row) => term("payout", row.state);
	const payees = (winners ?? []).filter((option) =>
		definition.options[option - 1].actions.some(({ kind }) => kind === "transfer"),
	);
	if (state === "executed") {
		const paid = payees.map((option) => ({ option, state: "paid" }));
		return optionNotice(t("effect.executed"), definition, paid, describe, "plain");
	}
	const others = payees.length < (winners ?? []).length ? ` ${t("support.unaffected")}` : "";
	return optionNotice(t("support.separate") + others, definition, payouts, describe);
}
