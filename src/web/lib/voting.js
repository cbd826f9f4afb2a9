// The voting flow: read a proposal, cast ballots and verify the receipt.
import { CheckFailed, isRefusal, Refusal } from "../protocol/errors.js";
import { backoffMs, pause } from "../protocol/http.js";
import { sealBallots } from "../protocol/privacy.js";
import { provenRecord } from "../protocol/proven.js";
import { hideProposal } from "./hidden.js";
import { Mistake } from "./mistake.js";
import { failedImport } from "./on-demand.js";
import { hasRegister, sender, session } from "./session.js";
import { loadPhrases } from "./words.js";

/** @import { Mark } from "../protocol/marks.js" */
/** @import { ProposalRecord } from "../protocol/records.js" */
/** @import { Proposal } from "./answers.js" */

/** @typedef {{choice: string, reason: string, marks?: Mark[]}} Choice */

/** A ballot is signed only this soon after the member's tap. The limit is by the wall
 * clock, which also runs while the device sleeps. */
const SIGNING_MS = 120_000;
const CONFLICTS_MAX = 2;

/** The member's ballot in this vote has changed since the tap. */
export class Overtaken extends Mistake {}

/** @param {Mark[]} [a] @param {Mark[]} [b] both in ascending order of option */
export const areSameMarks = (a = [], b = []) =>
	a.length === b.length &&
	a.every(({ option, value }, i) => option === b[i].option && value === b[i].value);

export const loadSealedPhrases = () => loadPhrases("sealed").catch(failedImport);

/** Loads the code in sealed/ and its phrases. */
export async function loadSealed() {
	const [code] = await Promise.all([
		import("../sealed/index.js").catch(failedImport),
		loadSealedPhrases(),
	]);
	return code;
}

/** Fetches a proposal whose id is verified against its text and actions. Hidden texts are then replaced.
 * @param {number | string} number @returns {Promise<Proposal>} */
export async function readProposal(number) {
	if (!/^\d{1,9}$/.test(`${number}`))
		throw new Refusal("not_found", "invalid proposal number");
	const shown = await session.client.proposal(Number(number));
	return shown.text_hidden ? hideProposal(shown) : shown;
}

/** The proposal with its real texts, for signing a copy. The node hides such a copy too.
 * @param {Proposal} shown @returns {Promise<Proposal>} */
export async function forCopying(shown) {
	if (!shown.text_hidden) return shown;
	const real = await session.client.proposal(shown.proposal);
	if (real.id !== shown.id) throw new CheckFailed("proposal", "the text differs from the ledger");
	return real;
}

/** The responses that have matched a state proof, with its record. @type {WeakMap<Proposal, ProposalRecord>} */
export const matched = new WeakMap();

/** Verifies a proposal against a state proof. This is needed in two cases. An
 * older network accepts ballots without an id, so only a proof ties the
 * number to the text. And the id does not show whether a proposal is a
 * ratification, whose actions run when it is rejected.
 * @param {Proposal} shown */
export async function proveText(shown) {
	// A proof stays sufficient only if the ballot signs the id.
	if (matched.has(shown) && hasRegister()) return;
	const { value } = await provenRecord(session.client, shown.proposal, BigInt(shown.snapshot_height));
	compareText(shown, value);
}

/** @param {Proposal} shown
 * @param {ProposalRecord | null} value from a state proof */
export function compareText(shown, value) {
	if (value?.id !== shown.id || value.state === "draft")
		throw new CheckFailed("proposal", "the text differs from the ledger");
	if ((value.ratifies || null) !== shown.ratifies)
		throw new CheckFailed("proposal", "the ratified act differs from the ledger");
	matched.set(shown, value);
}

/** Repeats the reads that precede a ballot's signature, and a ballot whose nonce another tab or
 * device has used. The latter needs `isOvertaken`, because it must not replace a newer ballot.
 * @template T @param {number} endMs @param {(() => Promise<boolean>) | undefined} isOvertaken
 * @param {() => Promise<T>} work @returns {Promise<T>} */
async function throughOutage(endMs, isOvertaken, work) {
	for (let attempt = 0, conflicts = 0; ; attempt++) {
		try {
			if (attempt && (await isOvertaken?.())) throw new Overtaken("ballot.overtaken");
			return await work();
		} catch (error) {
			// The refusal of a resent ballot is the cause of a "timeout".
			const refusal = Object(error).cause ?? error;
			if (isRefusal(refusal, "not_voting")) throw refusal;
			if (isOvertaken && isRefusal(refusal, "replay", "older_ballot", "expired") && conflicts++ < CONFLICTS_MAX) continue;
			if (!isRefusal(error, "unreachable", "shutting_down", "too_many_requests", "busy")) throw error;
			await pause(backoffMs(2));
			if (Date.now() > endMs) throw error;
		}
	}
}

/** Casts exactly one ballot. A secret ballot is encrypted here, because the client would
 * otherwise cast the same choice for all members of a proxy.
 * @param {Proposal} shown @param {Choice} chosen
 * @param {string} [account] the member whose ballot it is
 * @param {() => Promise<boolean>} [isOvertaken] whether another device has voted during an outage */
export async function cast(shown, chosen, account = session.entry?.account, isOvertaken = undefined) {
	const signer = session.entry?.account;
	const signByMs = Date.now() + SIGNING_MS;
	const { proposal, id, actions, privacy } = shown;
	const plain = [{ proposal, id, ...chosen }];
	const ballots = await throughOutage(signByMs, isOvertaken, async () => {
		if (!hasRegister() || actions.length || privacy) await proveText(shown);
		return privacy === "secret" && account ? sealBallots(session.client, account, plain) : plain;
	});
	if (signer !== session.entry?.account) throw new Mistake("form.notSent");
	const send = await sender();
	return throughOutage(signByMs, isOvertaken, () => send({ vote: { ballots } }, signByMs));
}

/** Returns the facts of a locally verified receipt if it proves that the ballots were
 * accepted, and null if no proof is available yet.
 * @param {string} tx a transaction that the node reported as successful */
export async function proveAccepted(tx) {
	const receipt = await session.client.receipt(tx).catch((error) => {
		if (error instanceof CheckFailed) throw error;
	});
	if (receipt?.proven.code)
		throw new CheckFailed("result", "the ledger refused the ballot");
	return receipt?.proven.code === 0 ? receipt.proven : null;
}
