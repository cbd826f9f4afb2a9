// Submission of one key's transactions, each executed at most once: SPEC
// transactions 4 and 5.
//
// If a response is lost, the same bytes are sent again. Only ballots are ever
// signed a second time, which is safe because the second ballot replaces the
// first. For any other transaction, a node could falsely report "replay" to
// have it executed twice.
import { isRefusal, Refusal } from "./errors.js";
import { LIMITED, PASSING, persist, request } from "./http.js";
import { idsHash } from "./proposal.js";
import { checkPayload, signTx } from "./tx.js";

/** @import { Client } from "./client.js" */
/** @import { Key } from "./keys.js" */
/** @import { Payload } from "./tx.js" */
/** @typedef {{id: string, raw: string, nonce: bigint}} Signed */
/** @typedef {{tx: string, height: string, [member: string]: any}} Sent */

const VALID_MS = 600000;
const FINALITY_MS = 20000;
const VERSION_WITH_IDS = 6;
const VERSION_WITH_IDS_HASH = 8;
// Fewer ballots keep their ids: each can then be checked without the others.
const HASHED_BALLOTS_MIN = 8;

/** @param {Payload} payload @param {number} protocol @returns {Payload} */
function fitToVersion(payload, protocol) {
	if (!payload.vote)
		return payload;
	const { ballots } = payload.vote;
	const bare = ballots.map((ballot) => ({ ...ballot, id: null }));
	if (protocol < VERSION_WITH_IDS)
		return { vote: { ballots: bare } };
	const ids = ballots.map(({ id }) => id ?? "");
	if (!ids.every(Boolean))
		throw new Refusal("malformed", "a ballot has no id", { field: "id" });
	if (protocol < VERSION_WITH_IDS_HASH || ids.length < HASHED_BALLOTS_MIN)
		return payload;
	return { vote: { ballots: bare, ids_hash: idsHash(ids) } };
}

export class Sender {
	/** @param {Client} client @param {Key} key */
	constructor(client, key) {
		this.client = client;
		this.key = key;
		/** @type {Promise<unknown>} */
		this.queue = Promise.resolve();
		/** Nonces already used. Behind a load balancer, the next node may not
		 * have seen them yet.
		 * @type {Set<bigint>} */
		this.spent = new Set();
		/**
		 * The last transaction, while its outcome is unknown. If the member
		 * retries the same payload, these bytes are sent again.
		 * @type {{wish: string, signed: Signed} | null}
		 */
		this.unsettled = null;
		/**
		 * The nonce of the last signed ballot. The ballot with the highest
		 * nonce counts, and a node could have withheld this one, so later
		 * ballots never use a lower nonce.
		 */
		this.ballotNonce = 0n;
	}

	/** Sends transactions one at a time, in call order.
	 * @param {Payload} payload */
	send(payload) {
		const sent = this.queue.then(() => this.attempt(payload, false))
			.catch((error) => {
				if (payload.vote &&
					isRefusal(error, "replay", "older_ballot", "expired"))
					return this.attempt(payload, true);
				throw error;
			});
		this.queue = sent.catch(() => null);
		return sent;
	}

	/**
	 * Returns the lowest free nonce, because a gap would stop the nonce
	 * window from advancing.
	 * @param {boolean} highest Go above all used nonces, to replace a ballot.
	 * @param {bigint} least
	 */
	async freeNonce(highest, least) {
		const voter = await this.client.call("voter.get",
			{ account: this.key.account });
		const base = BigInt(voter.nonce);
		let nonce = base > least ? base : least;
		let used = BigInt(voter.nonces_used) >> (nonce - base);
		for (; (highest ? used : used & 1n) || this.spent.has(nonce); nonce++)
			used >>= 1n;
		return nonce;
	}

	/** @param {Payload} payload @param {boolean} highest */
	async sign(payload, highest) {
		const { client } = this;
		const least = payload.vote ? this.ballotNonce : 0n;
		const [nonce] = await Promise.all(
			[this.freeNonce(highest, least), client.refresh()]);
		const signed = await signTx(this.key, client.genesisHash, {
			nonce, valid_until_ms: client.now() + VALID_MS,
			payload: fitToVersion(payload, client.protocol),
		});
		if (payload.vote)
			this.ballotNonce = nonce;
		return { ...signed, nonce };
	}

	/** @param {Signed} signed @param {boolean} mayHaveArrived */
	async submit({ id, raw }, mayHaveArrived) {
		const { client } = this;
		try {
			return await request(client.base, "tx.submit",
				{ tx: raw, timeout_ms: FINALITY_MS });
		} catch (refusal) {
			// A transaction that is already final gets these errors too, so
			// look it up.
			if (!isRefusal(refusal, "replay", "expired", "key_replaced"))
				throw refusal;
			const lookup = mayHaveArrived ?
				client.callRecent("tx.get", { tx: id }) :
				client.call("tx.get", { tx: id });
			return lookup.catch((error) => {
				throw isRefusal(error, ...PASSING) ?
					new Refusal("timeout", error.message, error) : refusal;
			});
		}
	}

	/**
	 * @param {Payload} payload
	 * @param {boolean} highest
	 * @returns {Promise<Sent>}
	 */
	async attempt(payload, highest) {
		const wish = checkPayload(payload);
		const signed = this.unsettled?.wish === wish ? this.unsettled.signed :
			await this.sign(payload, highest);
		const tx = signed.id;
		let mayHaveArrived = signed === this.unsettled?.signed;
		const submit = () => this.submit(signed, mayHaveArrived).catch((error) => {
			mayHaveArrived ||= !isRefusal(error, ...LIMITED);
			throw error;
		});
		this.unsettled = null;
		const answer = await persist(this.client.patienceMs, submit).catch((error) => {
			if (isRefusal(error, "replay"))
				this.spent.add(signed.nonce);
			if (!isRefusal(error, ...PASSING))
				throw error;
			this.unsettled = { wish, signed };
			if (!mayHaveArrived)
				throw error;
			throw new Refusal("timeout",
				`${error.message}; it may still become final`, { tx });
		});
		this.spent.add(signed.nonce);
		if (answer.result.code)
			throw new Refusal(answer.result.name,
				`the transaction was refused in block ${answer.height}`, { tx });
		return { ...answer, tx };
	}
}
