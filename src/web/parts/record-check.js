// The notices on a vote's record, from the node or from a file. Loaded on demand.
import { h } from "../lib/dom.js";
import { readable } from "../lib/figures.js";
import { moment, percent } from "../lib/format.js";
import { loadStatusPhrases } from "../lib/on-demand.js";
import { session } from "../lib/session.js";
import { t } from "../lib/words.js";
import { CheckFailed } from "../protocol/errors.js";
import { examineRecord } from "../protocol/record-file.js";
import { downloadRecord } from "../protocol/vote-record.js";
import { choiceName, facts, notice, quiet, quote, said, stateName } from "./basics.js";

/** @import { Proposal } from "../lib/answers.js" */
/** @typedef {import("../protocol/record-file.js").Checked} Checked */

/** The signatures and proofs of a larger vote could exhaust a phone's memory. */
const NAMED_MAX = 10000;

/** @param {"status.signedBallots" | "status.signedProxies"} phrase @param {number} signed @param {number} all @param {string} tone */
const signedShare = (phrase, signed, all, tone) =>
	all > 0 && notice(signed < all ? "warn" : tone, h("p", "", t(phrase, { signed, all }), signed < all && ` ${t("status.lacksSignatures")}`));

/** The figures that decide a vote, as one text. @param {Proposal} vote */
const figures = ({ state, tally: { mechanism, would_pass, choices, eligible, quorum, approval } }) =>
	[state === "rejected", would_pass, mechanism, ...["for", "against", "abstain", "hidden"].map((each) => choices[each]?.weight),
		eligible.weight, "bp" in quorum && quorum.bp, quorum.required, approval.threshold_bp, approval.strict].join();

/** @param {"status.withdrawn" | "status.changedKeys"} phrase @param {string[]} names */
const nameList = (phrase, names) => names.length > 0 && quiet(t(phrase), " ", names.map((name, i) => [i > 0 && ", ", said(name)]));

/** The facts that decide the outcome, but that this device cannot verify: SPEC proofs 6.14.
 * @param {Checked} checked */
function certifiedFacts({ vote: { tally, election, actions, voting_start_ms, voting_end_ms, ended_early }, binding }) {
	const options = /** @type {{label: string}[]} */ (election?.office ? actions[0].options : []);
	return [
		quiet(t("status.rules", {
			approval: `${tally.approval.strict ? ">" : "≥"} ${percent(tally.approval.threshold_bp)}`,
			quorum: readable(tally.quorum.required, tally),
			base: readable(tally.eligible.weight, tally),
		}), " ", t("status.dates", { start: moment(voting_start_ms), end: moment(voting_end_ms) }), " ",
			ended_early && `${t("time.endedEarly")} `, t("record.limits")),
		nameList("status.withdrawn", options.filter((_, i) => !election?.consented.includes(i + 1)).map(({ label }) => label)),
		nameList("status.changedKeys", binding.changed_keys.map(({ index, name }) => name ?? `#${index}`)),
	];
}

/** The notice for a result that this device cannot derive from the ballots.
 * @param {Checked["vote"]} vote @param {string} command */
const unverifiedResult = ({ privacy, election }, command) => notice("info",
	h("p", "", h("strong", "", t("status.unverified"))),
	h("p", "", [privacy && t(privacy === "secret" ? "tally.shuffles" : "tally.decryption"), election && t("status.notRecounted"),
		t("status.verifyResult")].filter(Boolean).join(" ")),
	h("code", "", command));

/** The notices below it name the causes that have no remedy. @param {NonNullable<Checked["gap"]>} gap */
const notProven = (gap) => notice("warn", h("p", "", h("strong", "", t("status.notProven"))),
	(gap === "signatures" || gap === "outdated") && h("p", "", t(`status.gap.${gap}`)));

/** No notice is green unless every claim is proven: SPEC proofs 6.15.
 * @param {Checked} checked @param {string} command @param {boolean} named Whether the signatures were requested. */
function noticesOf(checked, command, named) {
	const { count, time_ms, signatures, binding, vote, gap, proven } = checked;
	const isBound = binding.ballots_with_id === count && binding.id_verified;
	const tone = proven ? "good" : "info";
	return [
		gap && notProven(gap),
		Boolean(vote.privacy || vote.election) && unverifiedResult(vote, command),
		vote.tally.mechanism !== "one-member-one-vote" && notice("info", t("status.weights")),
		notice(binding.outcome_verified ? tone : "info", t("record.checked", { count, time: moment(time_ms) })),
		named ? signedShare("status.signedBallots", signatures.signed_ballots, signatures.ballots, tone) : notice("warn", t("status.tooMany")),
		named && signedShare("status.signedProxies", signatures.signed_delegations, signatures.delegations, tone),
		binding.late_votes > 0 && notice("warn", t("status.late", { count: binding.late_votes })),
		named && count > 0 && notice(isBound ? tone : "warn", t(isBound ? "status.signedText" : "status.unsignedText")),
		certifiedFacts(checked),
	];
}

/** `needsCommand` is true if the notices contain `command`, because only the command verifies the result.
 * @param {Proposal} shown An ended vote. @param {string} command Verifies the downloaded record. */
export async function checkRecord(shown, command) {
	const [checked] = await Promise.all([downloadRecord(session.client, shown.proposal, shown.id, NAMED_MAX), loadStatusPhrases()]);
	const { file, named, vote } = checked;
	// The page has its figures from an earlier response, which the validators could have certified too.
	if (figures(shown) !== figures(vote))
		throw new CheckFailed("record", "the result on this page differs from the record");
	return { file, named, needsCommand: Boolean(vote.privacy || vote.election), notices: noticesOf(checked, command, named) };
}

/** Verifies a saved record, and shows the result only if this device has derived it from the ballots.
 * @param {object} file @param {(proposal: number) => string} commandFor */
export async function showRecordFile(file, commandFor) {
	const [checked] = await Promise.all([examineRecord(file, session.client.genesisHash), loadStatusPhrases()]);
	const { vote, binding } = checked;
	const wordings = /** @type {import("../protocol/actions.js").Action[]} */ (vote.actions).filter(({ kind }) => kind === "text");
	/** @type {[string, string][]} */
	const sums = Object.entries(vote.tally.choices).map(([choice, { weight }]) => [choiceName(choice), readable(weight, vote.tally)]);
	return h("div", "stack",
		noticesOf(checked, commandFor(vote.proposal), true),
		h("div", "card stack",
			h("h2", "", `#${vote.proposal} `, said(vote.title)),
			wordings.map(({ text }) => quote(text)),
			quote(vote.description),
			binding.outcome_verified && [h("strong", "", stateName(vote)), facts(...sums)]));
}
