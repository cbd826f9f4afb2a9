// The outcome of an election. It is read only from state proofs, so a page never names
// a winner that the validators have not signed.
import { fill, h } from "../lib/dom.js";
import { isConcealed } from "../lib/figures.js";
import { decimal, moment } from "../lib/format.js";
import { ask, askAll, session } from "../lib/session.js";
import { retrying } from "../lib/timers.js";
import { UNDECIDED } from "../lib/units.js";
import { t } from "../lib/words.js";
import { quiet } from "../parts/basics.js";
import { Page } from "../parts/page.js";
import { checkElectionResult, provenElection } from "../protocol/election-result.js";
import { CheckFailed } from "../protocol/errors.js";
import { provenProposal } from "../protocol/proven.js";

/** @import { Proposal } from "../lib/answers.js" */
/** @import { Child } from "../lib/dom.js" */
/** @import { Proven } from "../parts/tally.js" */
/** @import { Payout, Shortfall } from "../protocol/election-result.js" */
/** @import { Election } from "../protocol/election.js" */

/** @typedef {{round: number, step: string, reason: string, option: number | null,
 *	elected: number[], excluded: number[], tie: string | null, votes?: string[],
 *	quota?: string, exhausted?: string, amount?: string}} Round */
/** @typedef {{weight: string, winners: number[], rounds: Round[], totals?: string[],
 *	pairwise?: string[][], bounded: boolean}} Result */
/** `result` is null without a count, and while the node lacks the rounds.
 * @typedef {{definition: Election, state: string, tally: NonNullable<Proven["tally"]>,
 *	counted: boolean, isHidden: boolean, lacksMajority: boolean, hasRunOff: boolean, winners: number[], withdrawn: number[], tieOrder: number[],
 *	unsupported: Shortfall[], payouts: Payout[],
 *	result: Result | null, time_ms: number}} Outcome */
/** @typedef {Outcome & {result: Result}} Count */

const REASON_NO_MAJORITY = 19;

/** Whether voting has taken place and ended, and no ballot is still encrypted.
 * @param {Proposal} shown */
export const hasClosed = ({ snapshot_height, state, tally }) =>
	snapshot_height !== "0" && state !== "voting" && !isConcealed(tally);

/** Joins the pages of a result. Returns null while the node lacks it.
 * @param {number} proposal @returns {Promise<Result | null>} */
async function fetchResult(proposal) {
	const pages = await askAll("election.get", { proposal, proof: false });
	const parts = pages.map(({ result }) => result);
	if (!parts.every(Boolean)) return null;
	return {
		...parts[0],
		rounds: parts.flatMap(({ rounds }) => rounds),
		pairwise: parts[0].pairwise && parts.flatMap(({ pairwise }) => pairwise),
	};
}

/** Returns null if the proof is older than the decision.
 * @param {Proposal} shown @param {Election} definition @param {bigint} [minHeight]
 * @returns {Promise<Outcome | null>} */
export async function provenOutcome(shown, definition, minHeight) {
	const { proposal, id } = shown;
	const { client } = session;
	const { value, height, time_ms } = await provenProposal(client, proposal, minHeight);
	if (!value?.tally || UNDECIDED.includes(value.state)) return null;
	const progress = (await provenElection(client, proposal, height)).value;
	if (value.id !== id || !progress)
		throw new CheckFailed("proposal", "the election differs from the ledger");
	const counted = Boolean(progress.result_hash);
	const result = counted ? await fetchResult(proposal) : null;
	if (result) await checkElectionResult(result, shown, progress);
	return {
		definition,
		state: value.state,
		tally: value.tally,
		counted,
		isHidden: Boolean(value.privacy),
		lacksMajority: value.reason_code === REASON_NO_MAJORITY,
		hasRunOff: value.reason_code === REASON_NO_MAJORITY && progress.continued_in > 0,
		winners: progress.winners ?? [],
		withdrawn: progress.withdrawn,
		unsupported: progress.unsupported,
		payouts: progress.payouts,
		tieOrder: progress.tie_order ?? [],
		result,
		time_ms,
	};
}

/** The latest complete outcome, so that a live update neither fetches nor hides it.
 * @type {{key: string, outcome: Outcome} | undefined} */
let latest;

/** Shows the progress of the count, and then the outcome as soon as it is proven. */
export class ElectionOutcome extends HTMLElement {
	retry = retrying(() => this.isConnected && this.update());
	work = quiet();

	/** @param {Proposal} shown @param {Election} definition
	 * @param {(outcome: Outcome) => Child} render */
	constructor(shown, definition, render) {
		super();
		this.className = "stack";
		this.shown = shown;
		this.definition = definition;
		this.render = render;
		this.key = `${shown.proposal} ${shown.id}`;
		const status = t(shown.state === "counting" ? "count.running" : "count.verifying");
		fill(this, h("p", "", status), h("progress", { "aria-label": status }), this.work);
	}

	connectedCallback() {
		if (latest?.key === this.key) this.draw(latest.outcome);
		else this.update();
	}

	async update() {
		try {
			if (!document.hidden) await this.load();
		} catch (error) {
			// Any other error is temporary, and the next attempt follows.
			const page = this.closest("gov-page");
			if (error instanceof CheckFailed && page instanceof Page) page.fail(error);
		}
		if (latest?.key !== this.key) this.retry();
	}

	async load() {
		const { proposal, state } = this.shown;
		if (state === "counting") {
			const election = await ask("election.get", { proposal, proof: false });
			fill(this.work, t("count.work", { work: decimal(election.work) }));
			if (election.state === "counting") return;
		}
		const outcome = await provenOutcome(this.shown, this.definition);
		if (!outcome || !this.isConnected) return;
		this.draw(outcome);
		if (outcome.result || !outcome.counted) latest = { key: this.key, outcome };
	}

	/** @param {Outcome} outcome */
	draw(outcome) {
		const time = moment(outcome.time_ms);
		fill(this, this.render(outcome), quiet(t("count.proven", { time })));
	}
}
customElements.define("gov-election-outcome", ElectionOutcome);
