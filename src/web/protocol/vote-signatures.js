// Download and verification of the signatures behind counted votes: SPEC proofs 6.11 and 6.12.
// src/admin/proven/recount_signatures.c has the same rules.
import { concat, fromHex, Reader, toHex } from "./bytes.js";
import { demand } from "./errors.js";
import { persist, request } from "./http.js";
import { isPendingNonce } from "./pending-key.js";
import { idsHash } from "./proposal.js";
import { decodeAccount, decodeBallot, decodeRegisterAct, recordKey } from "./records.js";
import { checkSignedTx, decodeBody, voterOf } from "./tx.js";

/** @import { Bytes } from "./bytes.js" */
/** @import { Client } from "./client.js" */
/** @import { Ballot, Vote } from "./tx.js" */
/** @typedef {ReturnType<typeof decodeBallot>} Held */
/** @typedef {{voter: number, ballot?: string, act?: number, delegations?: {from: number, tx: string}[]}} Row */

const VOTERS_A_REQUEST = 256;
const KEYS_A_VOTER = 20;
/** Beyond this many digits, further signatures count as missing. */
const DIGITS_MAX = 64 << 20;
/** The verdicts, from the best to the worst. A mismatch is an error. */
const [SIGNED, OTHER_KEY, UNPROVEN] = [0, 1, 2];

/** The longest validity that a node admits, and an hour for its clock: SPEC proofs 6.12. */
const EXPIRY_MAX_MS = 25 * 3_600_000;

/** @param {{valid_until_ms: import("./bytes.js").Integer}} body @param {number} timeMs */
const isSignedAfter = ({ valid_until_ms }, timeMs) => Number(valid_until_ms) > timeMs + EXPIRY_MAX_MS;

/** @param {unknown} act */
const isActNumber = (act) => typeof act !== "object" && /^\d+$/.test(`${act}`) && Number(act) < 2 ** 32;

/** @param {Pick<Ballot, "choice" | "reason" | "marks">} ballot */
const contentOf = ({ choice, reason = "", marks = [] }) =>
	JSON.stringify([choice, reason, marks.map(({ option, value }) => [option, value])]);

/** @param {Ballot} cast @param {Held} held */
export const hasContents = (cast, held) =>
	cast.hidden ? cast.hidden.slice(72) === held.encrypted : !held.encrypted && contentOf(cast) === contentOf(held);

/** Returns unverified rows, and the keys of the records that their verification needs.
 * @param {Client} client @param {number} proposal @param {number[]} voters */
export async function fetchSignatures(client, proposal, voters) {
	/** @type {{rows: Row[], ids: Record<number, string>, keys: Set<string>}} */
	const found = { rows: [], ids: {}, keys: new Set() };
	for (let digits = 0; found.rows.length < voters.length && digits < DIGITS_MAX;) {
		const some = voters.slice(found.rows.length, found.rows.length + VOTERS_A_REQUEST);
		const page = await persist(client.patienceMs,
			() => request(client.access, "state.signatures", { proposal, voters: some.map(String) }));
		demand(page.signatures?.length > 0, "the response contains no voters");
		for (const [i, { keys, ...row }] of page.signatures.entries()) {
			demand(i < some.length && row.voter === some[i] && keys?.length <= KEYS_A_VOTER,
				"the signatures are for other voters");
			found.rows.push(row);
			for (const key of keys)
				found.keys.add(toHex(fromHex(key)));
		}
		for (const { proposal: number, id } of page.proposal_ids ?? [])
			found.ids[Number(number)] = id;
		digits += JSON.stringify(page).length;
	}
	return found;
}

export class SignatureCheck {
	/**
	 * @param {Pick<Client, "network" | "token">} client
	 * @param {import("./records.js").ProposalRecord & {number: number}} vote
	 * @param {Map<string, Bytes | null>} records Verified records, by their keys in hex.
	 * @param {Record<number, string>} ids
	 */
	constructor(client, vote, records, ids) {
		this.client = client;
		this.vote = vote;
		this.records = records;
		this.ids = { ...ids, [vote.number]: vote.id };
		/** The account of each key that has passed a check. @type {Map<string, number>} */
		this.owners = new Map();
		/** The accounts with a former or pending key. @type {Set<number>} */
		this.changedKeys = new Set();
		/** The number of the signed ballots that name the proposal's id. */
		this.ballotsWithId = 0;
		/** The voters whose ballot or delegation was signed too late. @type {Set<number>} */
		this.lateVoters = new Set();
	}

	/** @param {string} letter @param {...number} numbers */
	record(letter, ...numbers) {
		return this.records.get(toHex(recordKey(letter, ...numbers)));
	}

	/** @param {string} raw */
	async open(raw) {
		return decodeBody((await checkSignedTx(fromHex(raw), this.client.network.genesis)).body);
	}

	/** A public ballot does not name its account, so a key that two accounts share would let one signature count twice.
	 * @param {string} name Of a key or a transaction. @param {number} index @param {number} verdict */
	claim(name, index, verdict) {
		if (verdict === UNPROVEN)
			return verdict;
		demand((this.owners.get(name) ?? index) === index, `account ${index} shares a key with another account`);
		this.owners.set(name, index);
		if (verdict === OTHER_KEY)
			this.changedKeys.add(index);
		return verdict;
	}

	/** Returns null if the key is not the account's. @param {number} index @param {string} key */
	findKey(index, key) {
		const record = this.record("A", index);
		const owner = record && decodeAccount(record);
		if (owner?.account === key)
			return SIGNED;
		if (owner?.former_keys.includes(key))
			return OTHER_KEY;
		if (!this.client.token)
			return owner ? null : UNPROVEN;
		const holder = this.record("f", index);
		if (holder && toHex(holder).startsWith(key))
			return SIGNED;
		const found = this.records.get(toHex(concat(recordKey("K"), fromHex(key))));
		return found && new Reader(found).u32() === index ? OTHER_KEY : UNPROVEN;
	}

	/** @param {number} index @param {string} key @param {Row} [pending] The row of a pending key's ballot. */
	key(index, key, pending) {
		const verdict = this.findKey(index, key);
		if (verdict !== null)
			return this.claim(key, index, verdict);
		const named = pending && isActNumber(pending.act) && this.record("a", Number(pending.act));
		if (pending && !named)
			return UNPROVEN;
		const act = named && decodeRegisterAct(named);
		demand(act && act.new_key === key && act.account_index === pending?.voter, `account ${index} never had the key ${key}`);
		return OTHER_KEY;
	}

	/** Returns the transaction's ballot that `held` records.
	 * @param {Vote} cast @param {number} voter @param {Held} held */
	findCast({ ballots, ids_hash }, voter, held) {
		const { number, id, vote_key } = this.vote;
		return (!ids_hash || ids_hash === idsHash(ballots.map(({ proposal }) => this.ids[proposal]))) &&
			ballots.find((each) => each.proposal === number && (each.id ?? id) === id && hasContents(each, held) &&
				(!each.hidden || (voterOf(each) === voter && each.hidden.slice(0, 64) === vote_key)));
	}

	/** @param {Row} row @param {number | undefined} holder */
	async path({ voter, delegations = [] }, holder) {
		const { number, privacy, rules, type, voting_start_ms } = this.vote;
		if (!delegations.length || holder === undefined)
			return UNPROVEN;
		demand(delegations.length <= (privacy === "secret" ? 1 : rules.depth) && delegations[0].from === voter &&
			!delegations.slice(1).some(({ from }) => this.record("B", number, from)),
		`the delegations of account ${voter} do not lead to its proxy`);
		let verdict = SIGNED;
		for (const [i, { from, tx }] of delegations.entries()) {
			const body = await this.open(tx);
			const { account, payload } = body;
			const { kind, types, target, expires_ms } = payload.delegate ?? {};
			demand(target && (!Number(expires_ms) || Number(expires_ms) > voting_start_ms) &&
				(kind === "full" || (kind === "conditional" && types?.includes(type))),
			`the delegation of account ${from} does not apply to this vote`);
			verdict = Math.max(verdict, this.key(from, account), this.key(delegations[i + 1]?.from ?? holder, target));
			if (isSignedAfter(body, voting_start_ms)) {
				this.lateVoters.add(voter);
				verdict = UNPROVEN;
			}
		}
		return verdict;
	}

	/** `signed` is null unless the voter or an entitled proxy has signed the ballot.
	 * @param {Row} row @param {Held} held */
	async ballot(row, held) {
		const signer = held.signer_index ?? row.voter;
		const mandate = signer === row.voter ? SIGNED : await this.path(row, signer);
		const hasMandate = signer !== row.voter && mandate < UNPROVEN;
		if (!row.ballot)
			return { verdict: UNPROVEN, hasMandate, signed: null };
		const body = await this.open(row.ballot);
		const { vote } = body.payload;
		const cast = vote && BigInt(body.nonce) === held.nonce && this.findCast(vote, row.voter, held);
		demand(cast, `the counted ballot of account ${row.voter} differs from the signed ballot`);
		const key = this.key(signer, body.account, isPendingNonce(held.nonce) ? row : undefined);
		// A stopped replacement frees its key, so only the ballot is claimed.
		if (isPendingNonce(held.nonce))
			this.claim(toHex(fromHex(row.ballot)), row.voter, key);
		if (isSignedAfter(body, this.vote.voting_end_ms)) {
			this.lateVoters.add(row.voter);
			return { verdict: UNPROVEN, hasMandate, signed: null };
		}
		const verdict = Math.max(key, mandate);
		this.ballotsWithId += Number(key < UNPROVEN && Boolean(cast.id ?? vote.ids_hash));
		return { verdict, hasMandate, signed: verdict < UNPROVEN ? { ...body, isCurrent: key === SIGNED } : null };
	}

	/** The number of other members' votes that a ballot carries. @param {number} voter */
	carriedBy(voter) {
		const record = this.vote.rules.mechanism === "one-member-one-vote" && this.record("C", this.vote.number, voter);
		return record ? Number(new Reader(record).varint()) : 0;
	}

	/** Verifies the rows of a closed vote, which must have different voters.
	 * @param {Row[]} rows @param {number[]} voters @param {Map<number, number>} holders By principal. */
	async count(rows, voters, holders) {
		const counts = { ballots: voters.length, signed_ballots: 0, delegations: 0, signed_delegations: 0,
			/** @type {number[]} */ other_keys: [] };
		/** @type {Map<number | undefined, {held: Held, left: number}>} */
		const ballots = new Map();
		for (const voter of voters) {
			const held = decodeBallot(this.record("B", this.vote.number, voter) ?? concat());
			ballots.set(voter, { held, left: this.carriedBy(voter) });
			counts.delegations += this.carriedBy(voter) + Number((held.signer_index ?? voter) !== voter);
		}
		for (const row of rows) {
			const own = ballots.get(row.voter);
			demand(own || !row.ballot, `the ballot of account ${row.voter} was not counted`);
			const cast = own && await this.ballot(row, own.held);
			const verdict = cast?.verdict ?? await this.path(row, holders.get(row.voter));
			const isCarried = !own && verdict < UNPROVEN;
			const holder = ballots.get(holders.get(row.voter));
			demand(!isCarried || (holder && holder.left-- > 0), `the vote of account ${row.voter} was not counted for its proxy`);
			counts.signed_ballots += Number(Boolean(cast?.signed));
			counts.signed_delegations += Number(cast?.hasMandate ?? isCarried);
			if (verdict === OTHER_KEY)
				counts.other_keys.push(row.voter);
		}
		return counts;
	}
}
