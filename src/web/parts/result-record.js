// The printable record of one ended vote. Its state, dates and figures come from
// a state proof, and never from the node's unverified response.
import { BASE } from "../lib/base.js";
import { fill, h } from "../lib/dom.js";
import { definitionOf, loadElections, withElection } from "../lib/elections.js";
import { choicesOf, countsHeads, isConcealed, misses, readable } from "../lib/figures.js";
import { decimal, moment } from "../lib/format.js";
import { hasClosedVotes, session } from "../lib/session.js";
import { tokenPower } from "../lib/token-power.js";
import { UNDECIDED } from "../lib/units.js";
import { loadSealedPhrases, readProposal } from "../lib/voting.js";
import { t, term } from "../lib/words.js";
import { CheckFailed } from "../protocol/errors.js";
import { provenProposal } from "../protocol/proven.js";
import { hasEndedEarly } from "../protocol/records.js";
import { choiceName, facts, notice, quiet, said, shownState, split, stateName } from "./basics.js";
import { countsTable, countsUnit, hiddenLine, recentLine, spoiledLine, turnoutLine } from "./counts.js";
import { proposalEffects } from "./effects.js";
import { prose } from "./prose.js";
import { action } from "./form.js";
import { recordOffer, recountCommand, verifyRecord } from "./publish.js";
import { reviewLine } from "./review-line.js";
import { lostBallots, periodChanges, specialRules } from "./summary.js";
import { conditions } from "./tally.js";
import { voteMinutes } from "./vote-minutes.js";

/** @import { Proposal, Tally } from "../lib/answers.js" */
/** @import { Proven } from "./tally.js" */

/** Converts a proven tally to the form of a response, with integers as text.
 * @param {Proven["tally"]} tally @returns {Tally} */
const asResponse = (tally) =>
	JSON.parse(
		JSON.stringify(tally, (_, value) =>
			typeof value === "bigint" ? `${value}` : value,
		),
	);

/** The other round of an election with a run-off. @param {Proven} proven */
export function otherRound({ state, conditions: { run_off_of, continued_in } }) {
	const number = run_off_of || (state === "rejected" && continued_in);
	if (!number) return null;
	return quiet(t(run_off_of ? "elect.runOffOf" : "elect.runOff"), " ", t("proposal.number", { number }));
}

/** The names of a vote's result and of its later state, if the proposal has passed.
 * @param {Proven} proven */
function verdict({ state, tally, election, review, conditions: own }) {
	const counted = tally?.would_pass ? "passed" : "rejected";
	const isFinal = ["rejected", "cancelled"].includes(state) || (tally && isConcealed(tally));
	const outcome = isFinal ? state : counted;
	return {
		result: stateName({ state: outcome, election }) + (own.is_advisory ? ` · ${t("meeting.advisory")}` : ""),
		// "Carried out" would suggest that somebody has acted on a resolution.
		later: ![outcome, "executed"].includes(state) && !review?.waits_until_ms && stateName({ state, election }),
	};
}

/** @param {Proven} proven */
function decision(proven) {
	const { state, type, voting_start_ms, voting_end_ms, ended_ms } = proven;
	const { result, later } = verdict(proven);
	return [
		facts(
			[t("tally.result"), h("strong", "outcome", result)],
			[t("minutes.state"), later],
			[t("minutes.type"), term("type", type)],
			[t("minutes.opened"), moment(voting_start_ms)],
			[t("minutes.closed"), moment(Math.min(voting_end_ms, ended_ms || Infinity))],
		),
		otherRound(proven),
		reviewLine(proven),
		state === "cancelled" && notice("warn", t("minutes.cancelled")),
	];
}

/** A halt lengthens the stored voting period, so only a fixed end reveals it.
 * @param {Proven} proven */
function provenPeriodChanges(proven) {
	const { rules, conditions: own, voting_start_ms, voting_end_ms, ends_ms } = proven;
	// The chair sets the end of an item, so it reveals no extension.
	if (own.meeting) return null;
	const regular = voting_start_ms + rules.voting_ms;
	const planned = ends_ms + (own.is_continued ? Number(own.continuation_ms) : 0);
	const isFixed = rules.fixed_end && ends_ms > voting_start_ms && !own.restored_ms;
	return periodChanges({
		ended_early: hasEndedEarly(proven),
		halted_ms: isFixed && regular > planned ? `${regular - planned}` : undefined,
		extended_ms: voting_end_ms > regular ? `${voting_end_ms - regular}` : undefined,
	});
}

/** @param {Proposal} shown */
async function resolution(shown) {
	// With this state, there are no simulations or current values, which are
	// not part of the decision.
	const effects = await proposalEffects({ ...shown, state: "executed" });
	const element = h("div", "stack", effects);
	for (const each of element.querySelectorAll("details")) each.open = true;
	return [h("h3", "", t("minutes.actions")), element];
}

/** @param {Proposal} shown @param {Proven} proven */
const count = (shown, { state, privacy, spoiled, review, conditions: own }) =>
	h(
		"div",
		"stack unbroken",
		h("h3", "", t(shown.tally.election ? "count.turnout" : "minutes.count")),
		h("p", "", turnoutLine(shown.tally), " ", term("counting", shown.tally.mechanism)),
		shown.tally.eligible.includes_invitations && quiet(t("tally.invitations")),
		lostBallots(shown),
		specialRules(shown),
		Boolean(own.is_continued) && quiet(t("minutes.attended", { reached: decimal(own.own_ballots) })),
		tokenPower.parts?.readingLine(shown),
		privacy && h("p", "", term(privacy, "minutes"), " ", hiddenLine({ ...shown.tally, state })),
		countsTable(shown.tally),
		spoiledLine(spoiled),
		recentLine(review, shown.tally),
		conditions(shown.tally),
	);

/** Verifies the record's signatures on request. The result is outside the form, so that it is printed.
 * @param {Proposal} shown an ended vote */
function signatureOffer(shown) {
	const result = h("div", { class: "stack", role: "status" });
	const offer = action("signatures", t("minutes.checkSignatures"), async () => {
		fill(result);
		fill(result, (await verifyRecord(shown)).notices);
		result.toggleAttribute("data-touched", true);
	});
	return hasClosedVotes() && [offer, result];
}

/** @param {Proposal} shown @param {{height: bigint, time_ms: number}} checkpoint */
function evidence(shown, { height, time_ms }) {
	const { proposal, id, tally } = shown;
	const { genesisHash } = session.client;
	const online = `bcai-gov ${tally.election ? "election" : "proposal"} show ${proposal} --node ${location.origin}${BASE} --genesis-hash ${genesisHash}`;
	const weights = choicesOf(tally).map((each) => `${each} ${tally.choices[each].weight}`);
	return h(
		"div",
		"stack unbroken evidence",
		h("h3", "", t("minutes.evidence"), " · ", t("proposal.number", { number: proposal })),
		h("p", "", t("minutes.checkpoint", { height: decimal(height), time: moment(time_ms) })),
		facts(
			[t("minutes.id"), h("code", "", id)],
			[t("minutes.exact"), !countsHeads(tally) && h("code", "", weights.join(", "))],
			[t("minutes.online"), h("code", "", online)],
			[t("minutes.offline"), hasClosedVotes() && h("code", "", recountCommand(proposal))],
		),
		signatureOffer(shown),
		recordOffer(shown),
	);
}

/** The result and the winners. @param {ProvenVote} vote */
export function resultSummary({ shown, proven, election }) {
	const { result, later } = verdict(proven);
	const hasWinners =
		["passed", "queued", "executed"].includes(shownState(proven)) ||
		(proven.election && "has_effect" in proven.election && Boolean(proven.election.has_effect));
	const winners = election?.winners.map((name) => h("p", "", said(name)));
	const isElected = hasWinners && definitionOf(shown)?.office && winners?.length;
	return [h("strong", "", isElected ? t("count.elected") : result), later && quiet(later), hasWinners && winners,
		reviewLine(proven)];
}

/** The votes of each choice or candidate. @param {ProvenVote} vote */
export function countSummary({ shown: { tally }, proven, election }) {
	const choices = choicesOf(tally)
		.filter((each) => !election || (each !== "for" && tally.choices[each].weight !== "0"))
		.map((each) => [choiceName(each, election), readable(tally.choices[each].weight, tally)]);
	return [
		election?.isFirstRound && quiet(t("minutes.firstRound")),
		[...(election?.totals ?? []), ...choices].map(([name, votes]) => split(said(name), h("strong", "whole", votes))),
		election?.others(),
		quiet(turnoutLine(tally)),
		spoiledLine(proven.spoiled),
		!election && !countsHeads(tally) && quiet(countsUnit(tally)),
		election?.isDrawn && quiet(t("tie.order")),
		hasEndedEarly(proven) ? quiet(t("trend.decided")) : misses(tally) && quiet(t("trend.quorum")),
	];
}

/** @typedef {NonNullable<Awaited<ReturnType<typeof provenVote>>>} ProvenVote */

/** Returns null if there is no result.
 * @param {number} number @param {bigint} minHeight the block that the proof covers */
export async function provenVote(number, minHeight) {
	const text = await readProposal(number);
	const { value, ...checkpoint } = await provenProposal(session.client, number, minHeight);
	if (!value?.tally || UNDECIDED.includes(value.state)) return null;
	if (value.id !== text.id)
		throw new CheckFailed("proposal", "the text differs from the ledger");
	if (definitionOf(text)) await loadElections();
	if (value.privacy) await loadSealedPhrases();
	const shown = {
		...text,
		state: value.state,
		ratifies: value.ratifies || null,
		tally: withElection(asResponse(value.tally), text),
	};
	const proven = withElection(value, text);
	if (proven.election && value.state === "execution-failed") {
		const outcome = await (await loadElections()).separateOutcome(shown, checkpoint.height);
		Object.assign(proven.election, outcome);
	}
	const election = definitionOf(text) ? await (await loadElections()).electionSummary(shown, checkpoint.height) : null;
	return { shown, proven, checkpoint, election };
}

/** @param {ProvenVote} vote */
export async function resultRecord({ shown, proven, checkpoint }) {
	const number = shown.proposal;
	return h(
		"section",
		{ id: `result-${number}`, class: "card result-record" },
		h("h2", "", t("proposal.number", { number }), " · ", said(shown.title)),
		decision(proven),
		provenPeriodChanges(proven),
		shown.description && [h("h3", "", t("proposal.text")), prose(shown.description, 4)],
		definitionOf(shown)
			? await (await loadElections()).electionRecord(shown, checkpoint.height)
			: shown.actions.length > 0 && (await resolution(shown)),
		count(shown, proven),
		await voteMinutes(shown, checkpoint.height),
		evidence(shown, checkpoint),
	);
}
