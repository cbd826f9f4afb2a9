// The method and the rules of an election, in words.
import { nodeHeight } from "../lib/checks.js";
import { h } from "../lib/dom.js";
import { decimal } from "../lib/format.js";
import { session } from "../lib/session.js";
import { t, term } from "../lib/words.js";
import { facts, quiet, said } from "../parts/basics.js";
import { problem } from "../parts/problem.js";
import { ballotKind } from "../protocol/ballot-kind.js";
import { provenElection } from "../protocol/election-result.js";
import { cost } from "./cost.js";
import { lazyFold } from "./shapes.js";
import { supportRules } from "./support.js";
import { hasPowers, officeName, officePowers } from "../parts/office-rules.js";

/** @import { Proposal } from "../lib/answers.js" */
/** @import { Election } from "../protocol/election.js" */

/** @param {Election} definition */
const officeRules = ({ office, threshold, threshold_delayed }) =>
	hasPowers(office) &&
	quiet(
		t("elect.replaces", { count: threshold }),
		" ",
		office === "council"
			? t("council.rule", { now: threshold, later: threshold_delayed })
			: t("register.rule", { count: threshold }),
	);

/** @param {Election} definition @param {Proposal} [shown] absent in a preview */
export function electionRules(definition, shown) {
	const { method, office, budget, options, default_option } = definition;
	const ifSet = (/** @type {number} */ value) => value > 0 && decimal(value);
	return [
		h("p", "", h("strong", "", term("method", method)), ". ", term("methodHint", method)),
		facts(
			[t("elect.office"), office && said(officeName(office))],
			[t(office ? "elect.seats" : "elect.winners"), ifSet(definition.seats)],
			[t("elect.budget"), budget > 0n && said(cost(definition, budget))],
			[t("elect.maxScore"), ifSet(definition.max_score)],
			[t("elect.points"), ifSet(definition.points)],
			[t("elect.maxChoices"), ifSet(definition.max_choices)],
			[t("elect.stop"), definition.stop_at_first_misfit && t("yes")],
			[t("elect.default"), default_option !== null && said(options[default_option - 1].label)],
		),
		supportRules(definition, shown),
		office && quiet(officePowers(office) || t("elect.fills")),
		officeRules(definition),
	];
}

/** The explanations that the ballot omits. @param {Election} definition */
export const markingRules = (definition) => [
	quiet(t("mark.meaning"), " ", t("mark.order")),
	ballotKind(definition) === "ranking" && quiet(t(definition.method === "schulze" ? "mark.ties" : "mark.transfers")),
	definition.budget > 0n && quiet(t("mark.budget")),
];

/** @param {Proposal} shown @param {Election} definition */
export function tieOrder({ proposal, snapshot_height, privacy }, { options }) {
	async function list() {
		const height = privacy ? await nodeHeight() : snapshot_height;
		const { value } = await provenElection(session.client, proposal, height);
		if (privacy && !value?.tie_order) return quiet(t("sealed.tieLater"));
		const items = value?.tie_order?.map((each) => h("li", "", said(options[each - 1].label)));
		return [quiet(t(privacy ? "sealed.tieHint" : "elect.tieHint")), h("ol", "steps", items)];
	}
	return snapshot_height !== "0" && lazyFold(t("elect.tieOrder"), () => list().catch(problem));
}
