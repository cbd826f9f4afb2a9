// The parts of the proposal page and of the minutes that are specific to elections.
import { nodeHeight } from "../lib/checks.js";
import { fill, h } from "../lib/dom.js";
import { definitionOf } from "../lib/elections.js";
import { moment } from "../lib/format.js";
import { ask, session } from "../lib/session.js";
import { readProposal } from "../lib/voting.js";
import { rich, t, term } from "../lib/words.js";
import { card, fold, link, notice, quiet, said } from "../parts/basics.js";
import { provenElection } from "../protocol/election-result.js";
import { CheckFailed } from "../protocol/errors.js";
import { countChart } from "./charts.js";
import { consentCard } from "./consent.js";
import { optionDetails } from "./details.js";
import { contenders, labelList } from "./figures.js";
import { optionList, optionsTitle } from "./option-list.js";
import { ElectionOutcome, hasClosed, provenOutcome } from "./outcome.js";
import { electionRules, markingRules, tieOrder } from "./rules.js";
import { payoutList } from "./support.js";
import { winnerList } from "./winners.js";
import { hasPowers, officeName } from "../parts/office-rules.js";

/** @import { Proposal } from "../lib/answers.js" */
/** @import { Election } from "../protocol/election.js" */
/** @import { Outcome } from "./outcome.js" */

/** @param {Election} definition */
function affectedPage({ office, asset_decimals }) {
	if (office && !hasPowers(office)) return link("/offices", t("offices.title"));
	if (office) return link(office === "council" ? "/council" : "/people?show=history", term("kind", office));
	return asset_decimals > 0 && link("/treasury", t("treasury.title"));
}

/** Whether the result has been carried out. The notice stays empty without a proof; the
 * outcome reads the same records and reports an invalid proof.
 * @param {Proposal} shown @param {Election} definition */
function effectNotice({ proposal }, definition) {
	const place = h("div", "stack");
	async function prove() {
		const { value } = await provenElection(session.client, proposal, await nodeHeight());
		// An office with too few winners fails only when the timelock has ended.
		const hasTooFew = value?.winners && value.winners.length < definition.threshold;
		const state = hasTooFew && value.state === "queued" ? "impossible" : `${value?.state}`;
		const text = term("effect", state, "");
		const tone = { queued: "info", executed: "plain" }[state] ?? "bad";
		const payouts = value && payoutList(definition, value);
		const page = affectedPage(definition);
		fill(place, payouts ? [payouts, page] : text && notice(tone, h("p", "", text, " ", page)));
	}
	prove().catch(() => null);
	return place;
}

/** The related elections, and the winners' wait for the end of a term. The notices stay empty
 * without a proof. @param {Proposal} shown */
function courseNotices({ proposal, postponed_to }) {
	const place = h("div", { class: "stack", hidden: true });
	/** @param {import("../lib/words.js").Phrase} phrase @param {number} number */
	const related = (phrase, number) =>
		number > 0 && [t(phrase), " ", link(`/proposal/${number}`, t("proposal.number", { number }))];
	async function prove() {
		const { value } = await provenElection(session.client, proposal, await nodeHeight());
		if (!value) return;
		const lines = [
			related("elect.replacesCall", value.replaces),
			related("elect.runOffOf", value.run_off_of),
			!postponed_to && related(value.state === "rejected" ? "elect.runOff" : "elect.replaced", value.continued_in),
			value.handover_ms && t("elect.handover", { time: moment(value.handover_ms) }),
		].flatMap((line) => (line ? notice("info", h("p", "", line)) : []));
		place.hidden = !lines.length;
		fill(place, lines);
	}
	prove().catch(() => null);
	return place;
}

/** A notice for each office that takes nominations, or endorsements for its shortlist.
 * @param {number} [only] the election whose page shows the notice */
export async function nominationPrompts(only) {
	const { offices } = await ask("office.list");
	const prompts = offices
		.filter(({ nominations_end_ms, shortlist_end_ms }) => nominations_end_ms || shortlist_end_ms)
		.filter(({ proposal }) => !only || proposal === only)
		.map(async ({ office, proposal, endorsers, nominations_end_ms, shortlist_end_ms, shortlist_places: count }) => {
			const { awaits_chair, meeting } = await readProposal(`${proposal}`);
			return notice(
				"info",
				!only && h("strong", "", said(officeName(office))),
				h("p", "", count
					? t("elect.shortlist", { count, time: moment(shortlist_end_ms) })
					: t(awaits_chair ? "elect.untilOpened" : "elect.nominations", { time: moment(nominations_end_ms) })),
				Boolean(only && endorsers && !count) &&
					h("p", "", t("elect.endorsers", { count: endorsers })),
				link(awaits_chair ? `/meeting/${meeting}` : "/offices", t("elect.toNominations")),
			);
		});
	return Promise.all(prompts);
}

/** Whether a separate payment has succeeded, and whether any winner has taken effect.
 * @param {Proposal} shown @param {bigint} minHeight */
export async function separateOutcome({ proposal }, minHeight) {
	const { value } = await provenElection(session.client, proposal, minHeight);
	const payouts = value?.payouts ?? [];
	const partly_paid = payouts.some(({ state }) => state === "paid");
	const hasOthers = payouts.length > 0 && payouts.length < (value?.winners?.length ?? 0);
	return { partly_paid, has_effect: partly_paid || hasOthers };
}

/** @param {Proposal} shown @param {boolean} printed */
async function renderer(shown, printed) {
	const details = await optionDetails(definitionOf(shown), shown, "winners");
	return (/** @type {Outcome} */ outcome) => [
		winnerList(outcome, details),
		outcome.result && h("h3", "", t("count.details")),
		countChart(outcome, printed),
	];
}

/** @param {Proposal} shown @param {Election} definition */
const resultCard = async (shown, definition) =>
	card(
		"result",
		t("tally.result"),
		effectNotice(shown, definition),
		new ElectionOutcome(shown, definition, await renderer(shown, false)),
	);

/** The cards before and after the text. @param {Proposal} shown */
export async function electionCards(shown) {
	const definition = definitionOf(shown);
	const isOpen = ["draft", "submitted", "voting"].includes(shown.state);
	const [result, nominations, consent, options] = await Promise.all([
		hasClosed(shown) && resultCard(shown, definition),
		definition.office && shown.state === "submitted" && !shown.awaits_chair && nominationPrompts(shown.proposal),
		consentCard(shown, false),
		optionList(definition, shown.type, isOpen ? shown : undefined),
	]);
	const title = optionsTitle(definition);
	return {
		first: [definition.office && courseNotices(shown), result, nominations, consent],
		last: [
			!result && card("options", title, options),
			card(
				"rules",
				t("elect.rules"),
				electionRules(definition, shown),
				isOpen && markingRules(definition),
				h("div", "", result && fold(title, options), tieOrder(shown, definition)),
			),
		],
	};
}

/** @param {Proposal} shown @param {bigint} minHeight of a proof that it has ended */
export async function electionRecord(shown, minHeight) {
	const definition = definitionOf(shown);
	const outcome = await provenOutcome(shown, definition, minHeight);
	if (!outcome) throw new CheckFailed("election", "the result differs from the ledger");
	return [
		h("h3", "", t("election.title")),
		electionRules(definition, shown),
		quiet(rich("count.contenders", { names: labelList(outcome, contenders(outcome)) })),
		(await renderer(shown, true))(outcome),
		payoutList(definition, outcome),
	];
}
