// Comparison of a receipt's ballots with the proven ballots of their vote: SPEC proofs 6.10.
// src/admin/proven/ballot_status.c has the same rules.
import { concat, fromHex, Reader, toHex } from "./bytes.js";
import { checking } from "./errors.js";
import { isPendingNonce, provenPendingIndex } from "./pending-key.js";
import { decodeBallot, decodeClosed, decodeProposal, recordKey } from "./records.js";
import { StateReader } from "./state.js";
import { voterOf } from "./tx.js";
import { readClosed } from "./vote-record.js";

/** @import { Bytes } from "./bytes.js" */
/** @import { Client } from "./client.js" */
/** @import { CastBallot } from "./receipt.js" */
/** @import { ProposalRecord } from "./records.js" */
/** @typedef {ReturnType<typeof decodeBallot>} Held */
/**
 * @typedef {object} BallotStatus
 * @property {"counted" | "replaced" | "not-counted" | "unknown"} status Until the vote has
 *   ended, `counted` means that the ballot is the one to be counted.
 * @property {"missing" | "other-ballot" | "other-vote" | "no-result" | "old-checkpoint" |
 *   "old-key" | "large-vote"} [cause]
 */

const VETOED = 9;
/** The reasons for which a passed proposal expires. */
const NOT_CARRIED_OUT = [10, 11, 23];

/** @param {ProposalRecord} vote */
export const hasNoResult = ({ state, reason_code }) =>
	state === "cancelled" ? reason_code !== VETOED : state === "expired" && !NOT_CARRIED_OUT.includes(reason_code);

/** @param {Pick<CastBallot, "choice" | "reason" | "marks">} ballot */
const contentOf = ({ choice, reason = "", marks = [] }) =>
	JSON.stringify([choice, reason, marks.map(({ option, value }) => [option, value])]);

/** A restore frees nonces and heights, so they do not identify a ballot.
 * @param {CastBallot} cast @param {Held} held */
const isSame = (cast, held) =>
	cast.hidden ? cast.hidden.slice(72) === held.encrypted :
		held.nonce === BigInt(cast.nonce) && contentOf(cast) === contentOf(held);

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

/** The proven records of one vote, for the ballots that one key signed. */
export class VoteBallots {
	/** @param {Client} client @param {number} number @param {string} account */
	constructor(client, number, account) {
		this.client = client;
		this.number = number;
		this.account = account;
		// The client's reader refuses checkpoints below one that a restore has undone.
		this.state = new StateReader(client);
		/** @type {ProposalRecord | null} */
		this.vote = null;
		/** @type {ReturnType<typeof decodeClosed> | null} */
		this.closed = null;
		/** @type {number | null} */
		this.signer = null;
		/** The time of the checkpoint. */
		this.timeMs = 0;
		/** By voter; null until they are read. @type {Map<number | null, Held | null> | null} */
		this.held = null;
	}

	/** @param {Bytes[]} more Further keys, whose records are returned. @param {string} [height] */
	async readVote(more, height) {
		const { time_ms, records: [vote, closed, index, ...rest] } = await this.state.read([
			recordKey("P", this.number), recordKey("b", this.number),
			concat(recordKey("K"), fromHex(this.account, 32)), ...more], height);
		this.timeMs = time_ms;
		this.vote = vote && decodeProposal(vote);
		this.closed = closed && decodeClosed(closed);
		this.signer = index ? new Reader(index).u32() : await provenPendingIndex(this.client, this.account);
		return rest;
	}

	/** Reads the vote as of the node's latest block. */
	async open() {
		await this.readVote([], (await this.client.call("node.status")).height);
		return this;
	}

	/** @param {Pick<CastBallot, "hidden">} cast */
	voterOf(cast) {
		return cast.hidden ? voterOf(cast) : this.signer;
	}

	/** Reads the ballots of these voters. A closed vote proves them only with all other ballots.
	 * @param {Pick<CastBallot, "hidden">[]} ballots At most 128.
	 * @param {number} [downloadMax] The most ballots to download. */
	async read(ballots, downloadMax = Infinity) {
		const voters = ballots.flatMap((each) => this.voterOf(each) ?? []);
		const keys = voters.map((voter) => recordKey("B", this.number, voter));
		let records = this.closed ? [] : await this.readVote(keys);
		const { closed } = this;
		if (closed) {
			if (closed.ballots > downloadMax)
				return;
			const rows = await checking("record", () => readClosed(this.client, this.number, closed));
			const values = new Map(rows.map(({ key, value }) => [toHex(fromHex(key)), fromHex(value)]));
			records = keys.map((key) => values.get(toHex(key)) ?? null);
		}
		this.held = new Map(records.map((record, i) => [voters[i], record && decodeBallot(record)]));
	}

	/** @param {CastBallot} cast @returns {BallotStatus} */
	statusOf(cast) {
		const { vote, signer } = this;
		const wasOpen = vote?.snapshot_height && vote.voting_start_ms <= cast.time_ms;
		const held = this.held?.get(this.voterOf(cast));
		if (this.timeMs < cast.time_ms)
			return { status: "unknown", cause: "old-checkpoint" };
		if (!vote || (cast.id ? cast.id !== vote.id : !wasOpen))
			return { status: "not-counted", cause: "other-vote" };
		if (hasNoResult(vote))
			return { status: "not-counted", cause: "no-result" };
		if (!this.held)
			return { status: "unknown", cause: "large-vote" };
		if (held && isSame(cast, held))
			return { status: "counted" };
		// The ledger keeps only a token holder's latest keys, and no pending key that was stopped.
		if (signer === null && (this.client.token || isPendingNonce(cast.nonce)))
			return { status: "unknown", cause: "old-key" };
		if (held && wasOpen && isLater(cast, held, signer, vote))
			return { status: "replaced" };
		return { status: "not-counted", cause: held ? "other-ballot" : "missing" };
	}
}

/**
 * Proves whether each ballot of a receipt was counted. `isFinal` is true once the vote has
 * ended, and `time_ms` is the time of the proof.
 * @param {Client} client
 * @param {CastBallot[]} ballots From `castBallots`.
 * @param {number} [downloadMax] The size above which an ended vote gives `unknown`.
 */
export async function ballotStatuses(client, ballots, downloadMax) {
	/** @type {Record<number, VoteBallots>} */
	const votes = {};
	for (const { proposal, account } of ballots) {
		if (votes[proposal])
			continue;
		votes[proposal] = await new VoteBallots(client, proposal, account).open();
		await votes[proposal].read(ballots.filter((each) => each.proposal === proposal), downloadMax);
	}
	return ballots.map((cast) => {
		const vote = votes[cast.proposal];
		return { ...vote.statusOf(cast), isFinal: Boolean(vote.closed), time_ms: vote.timeMs };
	});
}
