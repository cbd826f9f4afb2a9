// Comparison of a receipt's ballots with the proven ballots of their vote: SPEC proofs 6.10.
// src/admin/proven/ballot_status.c has the same rules.
import { concat, fromHex, Reader } from "./bytes.js";
import { readClosedBallots } from "./closed-ballots.js";
import { checking, isRefusal } from "./errors.js";
import { isPendingNonce, provenPendingIndex } from "./pending-key.js";
import { decodeBallot, decodeClosed, decodeProposal, recordKey } from "./records.js";
import { SharedReader } from "./shared-reader.js";
import { voterOf } from "./tx.js";
import { fetchSignatures, hasContents, SignatureCheck } from "./vote-signatures.js";

/** @import { Bytes } from "./bytes.js" */
/** @import { Client } from "./client.js" */
/** @import { CastBallot } from "./receipt.js" */
/** @import { ProposalRecord } from "./records.js" */
/** @typedef {ReturnType<typeof decodeBallot>} Held */
/** @typedef {Awaited<ReturnType<SignatureCheck["ballot"]>>["signed"]} Signed */
/**
 * @typedef {object} BallotStatus
 * @property {"counted" | "replaced" | "not-counted" | "unknown"} status Until the vote has
 *   ended, `counted` means that the ballot is the one to be counted.
 * @property {"missing" | "other-ballot" | "other-vote" | "no-result" | "old-checkpoint" |
 *   "old-key"} [cause]
 * @property {boolean} [unproven] With `replaced`: no signature proves the later ballot.
 * @property {boolean} [unordered] With `unproven`: the counted ballot is signed, but is older unless it follows a restore.
 */

/** The reasons for which a passed proposal is cancelled or expires. @type {Record<string, number[]>} */
const AFTER_PASSING = { cancelled: [9, 24], expired: [10, 11, 23] };

/** SPEC proofs 6.9. @param {Pick<ProposalRecord, "state" | "reason_code">} vote */
export const hasNoResult = ({ state, reason_code }) => state in AFTER_PASSING && !AFTER_PASSING[state].includes(reason_code);

/** A restore frees nonces and heights, so they do not identify a ballot.
 * @param {CastBallot} cast @param {Held} held */
const isSame = (cast, held) => hasContents(cast, held) && (Boolean(cast.hidden) || held.nonce === BigInt(cast.nonce));

/** @param {CastBallot} cast @param {Held} held @param {number | null} signer @param {ProposalRecord} vote */
function isLater(cast, held, signer, { privacy }) {
	if (isPendingNonce(held.nonce))
		return false;
	if (isPendingNonce(cast.nonce))
		return (held.signer_index ?? signer) === signer && held.height >= BigInt(cast.height);
	if ((held.signer_index ?? signer) === signer)
		return held.nonce >= BigInt(cast.nonce) || held.height > BigInt(cast.height);
	return privacy === "secret" && held.signer_index === voterOf(cast) && held.height >= BigInt(cast.height);
}

/** The validators choose the height, so only signed fields prove the order. A member's own ballot
 * overrules that of a proxy or a pending key in any order.
 * @param {CastBallot} cast @param {Held} held @param {number | null} signer @param {NonNullable<Signed>} signed */
const hasSignedOrder = (cast, held, signer, signed) =>
	(held.signer_index ?? signer) !== signer || isPendingNonce(cast.nonce) || held.nonce > BigInt(cast.nonce) ||
	(held.nonce === BigInt(cast.nonce) && Number(signed.valid_until_ms) > (cast.valid_until_ms ?? Infinity));

/** A reader whose checkpoints cover the node's latest block. @param {Client} client */
export const latestReader = async (client) => new SharedReader(client, (await client.call("node.status")).height);

/** The proven records of one vote, for the ballots that one key signed. */
export class VoteBallots {
	/** @param {Client} client @param {number} number @param {string} account @param {SharedReader} state
	 * @param {string} [ownKey] A former key that the member is known to have had. */
	constructor(client, number, account, state, ownKey = undefined) {
		this.ownKey = ownKey;
		this.client = client;
		this.number = number;
		this.account = account;
		this.state = state;
		/** @type {ProposalRecord | null} */
		this.vote = null;
		/** @type {ReturnType<typeof decodeClosed> | null} */
		this.closed = null;
		/** @type {number | null} */
		this.signer = null;
		/** The time of the checkpoint. */
		this.timeMs = 0;
		/** By voter. @type {Map<number | null, Held | null>} */
		this.held = new Map();
		/** The signatures of replacements, by voter. @type {Map<number | null, Signed>} */
		this.signed = new Map();
	}

	/** @param {Bytes[]} more Further keys, whose records are returned. */
	async readVote(more) {
		const { time_ms, records: [vote, closed, index, ...rest] } = await this.state.read([
			recordKey("P", this.number), recordKey("b", this.number),
			concat(recordKey("K"), fromHex(this.account, 32)), ...more]);
		this.timeMs = time_ms;
		this.vote = vote && decodeProposal(vote);
		this.closed = closed && decodeClosed(closed);
		this.signer = index ? new Reader(index).u32() : await provenPendingIndex(this.client, this.account);
		return rest;
	}

	/** @param {Pick<CastBallot, "hidden">} cast */
	voterOf(cast) {
		return cast.hidden ? voterOf(cast) : this.signer;
	}

	/** Reads the vote, and the ballots of these voters.
	 * @param {Pick<CastBallot, "hidden">[]} ballots At most 128. */
	async read(ballots) {
		// Only a hidden ballot contains its voter's index.
		if (ballots.some(({ hidden }) => !hidden))
			await this.readVote([]);
		const voters = ballots.flatMap((each) => this.voterOf(each) ?? []);
		const open = this.closed ? [] : await this.readVote(voters.map((voter) => recordKey("B", this.number, voter)));
		const { closed } = this;
		const records = closed ?
			await checking("record", () => readClosedBallots(this.client, this.number, closed, voters)) : open;
		this.held = new Map(records.map((record, i) => [voters[i], record && decodeBallot(record)]));
		return this;
	}

	/** Like `read`, and also verifies the signatures of any replacements. @param {CastBallot[]} ballots */
	async check(ballots) {
		this.signed.clear();
		const { client, number, vote } = await this.read(ballots);
		const voters = ballots.flatMap((each) => this.statusOf(each).status === "replaced" ? this.voterOf(each) ?? [] : []);
		if (!vote || !voters.length)
			return this;
		const { rows, ids, keys } = await checking("record", () => fetchSignatures(client, number, voters));
		const reads = await Promise.all([...keys].map((key) => this.state.read([fromHex(key)])));
		const records = new Map([...keys].map((key, i) => [key, reads[i].records[0]]));
		const check = new SignatureCheck(client, { ...vote, number }, records, ids);
		for (const row of rows) {
			const held = this.held.get(row.voter);
			// A mismatch proves no forgery here, because the ballot may just have changed again.
			const found = held && await check.ballot(row, held).catch((error) => {
				if (isRefusal(error, "malformed", "too_large"))
					return null;
				throw error;
			});
			this.signed.set(row.voter, found?.signed ?? null);
		}
		return this;
	}

	/** @param {CastBallot} cast @returns {BallotStatus} */
	statusOf(cast) {
		const { vote, signer } = this;
		const wasOpen = vote?.snapshot_height && vote.voting_start_ms <= cast.time_ms;
		const held = this.held.get(this.voterOf(cast));
		if (this.timeMs < cast.time_ms)
			return { status: "unknown", cause: "old-checkpoint" };
		if (!vote || (cast.id ? cast.id !== vote.id : !wasOpen))
			return { status: "not-counted", cause: "other-vote" };
		if (hasNoResult(vote))
			return { status: "not-counted", cause: "no-result" };
		if (held && isSame(cast, held))
			return { status: "counted" };
		// The ledger keeps only a token holder's latest keys, and no pending key that was stopped.
		if (signer === null && (this.client.token || isPendingNonce(cast.nonce)))
			return { status: "unknown", cause: "old-key" };
		if (!held || !wasOpen || !isLater(cast, held, signer, vote))
			return { status: "not-counted", cause: held ? "other-ballot" : "missing" };
		const signed = this.signed.get(this.voterOf(cast));
		if (signed && !hasSignedOrder(cast, held, signer, signed))
			return { status: "replaced", unproven: true, unordered: true };
		// The validators could invent a former key without the member noticing.
		return { status: "replaced", unproven: !signed || (!signed.isCurrent && ![cast.account, this.ownKey].includes(signed.account)) };
	}
}

/**
 * Proves whether each ballot of a receipt was counted. `isFinal` is true once the vote has
 * ended, and `time_ms` is the time of the proof.
 * @param {Client} client
 * @param {CastBallot[]} ballots From `castBallots`.
 * @param {string} [ownKey] A former key that the member is known to have had.
 */
export async function ballotStatuses(client, ballots, ownKey = undefined) {
	/** @type {Record<number, VoteBallots>} */
	const votes = {};
	const state = await latestReader(client);
	for (const { proposal, account } of ballots)
		votes[proposal] ??= await new VoteBallots(client, proposal, account, state, ownKey)
			.check(ballots.filter((each) => each.proposal === proposal));
	return ballots.map((cast) => {
		const vote = votes[cast.proposal];
		return { ...vote.statusOf(cast), isFinal: Boolean(vote.closed), time_ms: vote.timeMs };
	});
}
