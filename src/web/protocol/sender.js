// Submission of one key's transactions, each executed at most once: SPEC
// transactions 4 and 5.
//
// A submission ends as finalised, refused or unknown ("timeout"). A transaction
// whose outcome is unknown keeps its nonce when it is repeated. Another nonce is
// used only for a ballot, which replaces the first, or if a receipt proves that
// a different request used the nonce: a node could falsely report "replay".
import { CheckFailed, isRefusal, Refusal } from "./errors.js";
import { PASSING, persist, request } from "./http.js";
import { caughtUp, findRival, mayBeSameRequest } from "./nonce.js";
import { findPendingMember, isPendingNonce, pendingNonce } from "./pending-key.js";
import { proxyDuties, sealBallots, withDefaultPrivacy } from "./privacy.js";
import { idsHash } from "./proposal.js";
import { withType } from "./proposal-type.js";
import { checkPayload, signTx } from "./tx.js";

/** @import { Client } from "./client.js" */
/** @import { Key } from "./keys.js" */
/** @import { Payload } from "./tx.js" */
/** @typedef {{id: string, raw: string, nonce: bigint, untilMs?: number}} Signed */
/**
 * @typedef {object} Pending A request without a certain outcome.
 * @property {Signed} signed Its latest transaction.
 * @property {string[]} arrived The ids of its transactions that may have reached
 *   a node. They all have the same nonce.
 * @property {number} [height] A height at which the nonce was unused.
 * @property {boolean} [addsUp] A second execution would add to the first.
 * @property {boolean} [isBallot]
 * @property {boolean} [isRestored] It comes from the journal.
 * @property {string} [subject] The form that made it. It is kept until `settle`, even after its success.
 * @property {boolean} [hasSucceeded]
 * @property {string[]} [superseded] Those of `arrived` that are versions from before an edit.
 */
/**
 * @typedef {object} Journal Storage for an account's pending requests.
 * @property {(account: string) => any} load Returns the saved value, or null.
 * @property {(account: string, value: unknown) => void} save
 */
/** @typedef {{tx: string, proposal: number, count: number}} Proxied Ballots cast as a proxy. */
/** @typedef {{tx: string, height: string, proxied?: Proxied[], [member: string]: any}} Sent */

// The same errors as in error_leaves_outcome_unknown() in base/error.c.
const UNKNOWN = ["timeout", "shutting_down", "already_known", "internal",
	"no_memory", "io_error", "disk_full", "data_damaged", "unreachable",
	"parse_error", "slow_reader", "check_failed"];
const BALLOT_UNDECIDED = [...PASSING, ...UNKNOWN.filter((name) => name !== "check_failed")];
const BALLOT_OUTDATED = ["replay", "older_ballot", "expired"];
const VALID_MS = 600000;
const VALID_MAX_MS = 86400000;
const VERSION_WITH_IDS = 6;
const VERSION_WITH_IDS_HASH = 8;
// Fewer ballots keep their ids: each can then be checked without the others.
const HASHED_BALLOTS_MIN = 8;

/** @param {Payload} payload */
const addsUp = ({ transfer, withdraw, submit, council_act, meeting }) =>
	Boolean(transfer ?? withdraw ?? submit ?? council_act ?? meeting?.items?.length);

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
	if (protocol < VERSION_WITH_IDS_HASH || ids.length < HASHED_BALLOTS_MIN ||
		ballots.some(({ hidden }) => hidden))
		return payload;
	return { vote: { ballots: bare, ids_hash: idsHash(ids) } };
}

/** Completes the type and privacy of a proposal, or of a meeting's items.
 * @param {Client} client @param {Payload} payload @returns {Promise<Payload>} */
async function withDefaults(client, payload) {
	if (!payload.meeting?.items)
		return withDefaultPrivacy(client, await withType(client, payload));
	const items = [];
	for (const submit of payload.meeting.items)
		items.push((await withDefaults(client, { submit })).submit ?? submit);
	return { ...payload, meeting: { ...payload.meeting, items } };
}

/** @param {Refusal} cause @param {Pending} pending */
function unknownOutcome(cause, { signed, arrived }) {
	const tx = arrived[arrived.length - 1] ?? signed.id;
	const nonce = String(signed.nonce);
	const error = new Refusal("timeout",
		`${cause.message}; transaction ${tx} may still become final`,
		{ tx, hint: `repeat it only with nonce ${nonce}` });
	return Object.assign(error, { cause, nonce, raw: signed.raw });
}

/** @param {string} tx */
function alreadyExecuted(tx) {
	return new Refusal("replay",
		`transaction ${tx} succeeded, and may be the same request`, { tx });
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
		/** By encoded payload.
		 * @type {Map<string, Pending>} */
		this.pending = new Map();
		/**
		 * The nonce of the last signed ballot. The ballot with the highest
		 * nonce counts, and a node could have withheld this one, so later
		 * ballots never use a lower nonce.
		 */
		this.ballotNonce = 0n;
		/** The earliest expiry time after a restore: SPEC authority 4.1. */
		this.leastUntilMs = 0;
		/** The time limit for signing the request in progress. */
		this.signByMs = Infinity;
		/** The subject of the request in progress. @type {string | undefined} */
		this.subject = undefined;
	}

	/** Sends transactions one at a time, in call order.
	 * @param {Payload} payload @param {bigint} [nonce] @param {string} [subject] */
	send(payload, nonce, signByMs = Infinity, subject = undefined) {
		const sent = this.queue.then(async () => {
			this.signByMs = signByMs;
			// An emergency step is never refused as a repetition.
			const isUrgent = payload.council_act || payload.submit?.type === "emergency";
			this.subject = addsUp(payload) && !isUrgent ? subject : undefined;
			return this.sendWithProxied(await withDefaults(this.client, payload), nonce);
		});
		this.queue = sent.catch(() => null);
		return sent;
	}

	/** A proxy's own ballot has its own transaction, so that a member's ballot cannot make it fail.
	 * @param {Payload} payload @param {bigint} [nonce] @returns {Promise<Sent>} */
	async sendWithProxied(payload, nonce) {
		const earlier = this.findPending(checkPayload(payload));
		const duties = await proxyDuties(this.client, this.key.account, payload.vote?.ballots ?? [])
			.catch((error) => { throw earlier?.arrived.length ? unknownOutcome(error, earlier) : error; });
		const sent = await this.sendNow(payload, nonce);
		const proxied = [];
		for (const cast of duties)
			proxied.push(...await cast((ballots) => this.sendNow({ vote: { ballots } })));
		return proxied.length ? { ...sent, proxied } : sent;
	}

	/**
	 * Returns the lowest free nonce, because a gap would stop the nonce
	 * window from advancing.
	 * @param {boolean} highest Go above all used nonces, to replace a ballot.
	 * @param {bigint} least
	 */
	async freeNonce(highest, least) {
		const { account } = this.key;
		const voter = await this.client.call("voter.get", { account }).catch(async (error) => {
			if (isRefusal(error, "unknown_account") && await findPendingMember(this.client, account))
				return null;
			throw error;
		});
		if (!voter)
			return pendingNonce();
		const base = BigInt(voter.nonce);
		let nonce = base > least ? base : least;
		let used = BigInt(voter.nonces_used) >> (nonce - base);
		for (; (highest ? used : used & 1n) || this.spent.has(nonce); nonce++)
			used >>= 1n;
		return nonce;
	}

	/** @param {Payload} payload @param {boolean} highest @param {bigint} [given]
	 * @returns {Promise<Signed>} */
	async sign(payload, highest, given) {
		const { client } = this;
		const least = payload.vote ? this.ballotNonce : 0n;
		// An expired ballot is signed again, and later versions keep its format.
		const isCurrent = payload.vote && !highest && given === undefined &&
			client.protocol >= VERSION_WITH_IDS_HASH && client.isClockConfirmed;
		const [nonce] = await Promise.all(
			[given ?? this.freeNonce(highest, least), isCurrent || client.refresh()]);
		const untilMs = Math.max(client.now() + VALID_MS, this.leastUntilMs);
		const vote = payload.vote && { ...payload.vote,
			ballots: await sealBallots(client, this.key.account, payload.vote.ballots) };
		if (Date.now() > this.signByMs)
			throw new Refusal("expired", "the time limit for signing has passed");
		const signed = await signTx(this.key, client.genesisHash, {
			nonce, valid_until_ms: untilMs,
			payload: fitToVersion(vote ? { vote } : payload, client.protocol),
		});
		if (payload.vote && nonce > this.ballotNonce && !isPendingNonce(nonce))
			this.ballotNonce = nonce;
		return { ...signed, nonce, untilMs };
	}

	/** @param {any} answer The result of tx.submit or tx.get. @param {string} tx */
	finalised(answer, tx) {
		this.client.access.ownWrites.note(answer.height, this.client.now());
		return { ...answer, tx };
	}

	/** Returns the finalised transaction among `ids`, or null. Throws "timeout"
	 * if the node cannot search all blocks that may contain it.
	 * @param {string[]} ids @param {Pending} pending */
	async lookUp(ids, { arrived, height = Infinity }) {
		const call = arrived.length > 0 ? "callRecent" : "call";
		for (const tx of new Set(ids)) {
			const found = await this.client[call]("tx.get", { tx }).catch((error) => {
				if (!isRefusal(error, "not_found") || Number(error.searchedFrom) > height + 1)
					throw new Refusal("timeout", error.message, error);
			});
			if (found)
				return this.finalised(found, tx);
		}
		return null;
	}

	/** @param {Pending} pending */
	async submit(pending) {
		const { id, raw } = pending.signed;
		try {
			const answer = await request(this.client.access, "tx.submit",
				{ tx: raw, timeout_ms: this.client.finalityMs });
			if (!answer.result)
				throw new Refusal("unreachable", "the response has no result");
			return this.finalised(answer, id);
		} catch (refusal) {
			if (isRefusal(refusal, ...UNKNOWN) && !pending.arrived.includes(id))
				pending.arrived.push(id);
			// A transaction that is already final gets these errors too.
			const mayBeFinal = isRefusal(refusal, "replay", "expired", "key_replaced") ||
				(isRefusal(refusal, "not_voting") && pending.arrived.length > 0);
			const found = mayBeFinal && await this.lookUp([...pending.arrived, id], pending);
			if (!found)
				throw refusal;
			if ((pending.isRestored || pending.superseded?.includes(found.tx)) && !found.result.code)
				throw alreadyExecuted(found.tx);
			return found;
		}
	}

	/** Submits with retries. Throws "timeout" if the outcome is unknown.
	 * @param {Pending} pending @returns {Promise<Sent>} */
	async deliver(pending) {
		const submit = () => this.submit(pending);
		const answer = await (pending.isBallot && this.client.resendsBallots ?
			persist(Infinity, submit, BALLOT_UNDECIDED) : persist(this.client.patienceMs, submit))
			.catch((error) => {
				if (isRefusal(error, "replay"))
					this.spent.add(pending.signed.nonce);
				// The refusal of a retry does not cover an earlier attempt. Even after
				// "replay", the lookup may have reached a node that is behind.
				// An edited request reports its own refusal, so that it can be corrected.
				const isUnknown = pending.arrived.some((id) => !pending.superseded?.includes(id) || isRefusal(error, "replay"));
				if ((isUnknown && !error.tx) || isRefusal(error, "timeout"))
					throw unknownOutcome(error, pending);
				throw error;
			});
		this.spent.add(pending.signed.nonce);
		if (answer.result.code)
			throw new Refusal(answer.result.name,
				`the transaction was refused in block ${answer.height}`, { tx: answer.tx });
		return answer;
	}

	/** Other tabs share the journal, so it is read for each use.
	 * @returns {Map<string, any>} */
	loadJournal() {
		return new Map(this.client.journal?.load(this.key.account) ?? []);
	}

	/** @param {string} wish @returns {Pending | undefined} */
	findPending(wish) {
		const saved = this.loadJournal().get(wish);
		return this.pending.get(wish) ?? (saved && { ...saved, isRestored: true,
			signed: { ...saved.signed, nonce: BigInt(saved.signed.nonce) } });
	}

	/** Saves the transaction as arrived, because the page may close while it is
	 * being sent.
	 * @param {string} wish */
	saveJournal(wish) {
		const saved = this.loadJournal();
		const pending = this.pending.get(wish);
		if (pending?.addsUp) {
			const { signed, arrived } = pending;
			saved.set(wish, { ...pending, arrived: [...new Set([...arrived, signed.id])],
				signed: { ...signed, nonce: String(signed.nonce) } });
		} else if (!saved.delete(wish)) {
			return;
		}
		this.client.journal?.save(this.key.account, saved.size > 0 ? [...saved] : null);
	}

	/** @param {string} wish */
	forget(wish) {
		this.pending.delete(wish);
		this.saveJournal(wish);
	}

	settle() {
		for (const [wish, { hasSucceeded }] of this.pending)
			if (hasSucceeded)
				this.forget(wish);
	}

	/** Lets an edited request take the nonce of its earlier version, so that at most one of them is executed.
	 * Throws if that version has succeeded. @param {Payload} payload @returns {Promise<Pending | undefined>} */
	async supersede(payload) {
		const [wish] = [...this.pending, ...this.loadJournal()]
			.find(([, { subject }]) => subject && subject === this.subject) ?? [];
		const earlier = wish && this.findPending(wish);
		if (!earlier)
			return undefined;
		const { arrived, signed: { id, nonce, untilMs = 0 } } = earlier;
		const superseded = [...new Set([...arrived, id])];
		const isValid = this.client.now() <= untilMs;
		// The blocks of an old request may have been pruned, which must not block the form forever.
		const found = await this.lookUp(superseded, earlier).catch((error) => {
			if (isValid)
				throw error;
		});
		const signed = isValid && !found && await this.sign(payload, false, nonce);
		this.forget(wish);
		if (found && !found.result.code)
			throw alreadyExecuted(found.tx);
		return signed ? { ...earlier, signed, arrived: [...superseded], superseded, isRestored: false } : undefined;
	}

	/** @param {string} wish @param {Pending} pending */
	async track(wish, pending) {
		// After "for", "against", a second "for" is a new request, not a retry.
		for (const [other, each] of this.pending)
			if (!each.addsUp)
				this.pending.delete(other);
		this.pending.set(wish, pending);
		this.saveJournal(wish);
		try {
			const sent = await this.deliver(pending);
			if (pending.subject)
				pending.hasSucceeded = true;
			else
				this.pending.delete(wish);
			return sent;
		} catch (error) {
			// After the refusal of an edited request, its earlier version may still be executed.
			if (!isRefusal(error, ...PASSING) && !(pending.superseded && !Object(error).tx))
				this.pending.delete(wish);
			throw error;
		} finally {
			this.saveJournal(wish);
		}
	}

	/** @param {Payload} payload @param {boolean} highest @param {bigint} [nonce]
	 * @returns {Promise<Pending>} */
	async prepare(payload, highest, nonce) {
		// Ballots save this request, because they can always be signed again.
		const height = payload.vote ? undefined : await caughtUp(this.client, false);
		return {
			signed: await this.sign(payload, highest, nonce), arrived: [], height,
			addsUp: addsUp(payload), subject: this.subject,
			isBallot: Boolean(payload.vote),
		};
	}

	/** Replaces an expired transaction by one with the same nonce.
	 * @param {Pending} pending @param {Payload} payload */
	async renew(pending, payload) {
		const { nonce, untilMs = Infinity } = pending.signed;
		if (this.client.now() <= untilMs)
			return;
		const { block_time_ms } = await this.client.call("node.status");
		if (Number(block_time_ms) > untilMs && !await this.lookUp(pending.arrived, pending))
			pending.arrived = [];
		pending.signed = await this.sign(payload, false, nonce);
	}

	/** Throws unless it is harmless to sign with another nonce after `error`.
	 * @param {any} error @param {Pending} pending @param {Payload} payload */
	async demandHarmless(error, { signed, height = 0, superseded = [] }, payload) {
		const { client } = this;
		const refusal = error.cause ?? error;
		const isUnknown = refusal !== error;
		const catchUp = () => caughtUp(client, isRefusal(refusal, "replay"))
			.catch((failure) => { throw isUnknown ? error : failure; });
		if (payload.vote && isRefusal(refusal, ...BALLOT_OUTDATED)) {
			await catchUp();
			return;
		}
		if (!isRefusal(refusal, "replay") || refusal.tx)
			throw error;
		await catchUp();
		const rival = await findRival(client, this.key.account, signed.nonce, height)
			.catch((failure) => { throw failure instanceof CheckFailed ? failure : error; });
		if (!rival)
			throw error;
		this.forget(checkPayload(payload));
		if (!rival.hasFailed && (superseded.includes(rival.tx) || mayBeSameRequest(payload, rival.payload)))
			throw alreadyExecuted(rival.tx);
	}

	/** @param {Payload} payload @param {bigint} [nonce] */
	async sendNow(payload, nonce) {
		const wish = checkPayload(payload);
		const earlier = this.findPending(wish) ?? await this.supersede(payload);
		const pending = earlier && (nonce === undefined || nonce === earlier.signed.nonce) ?
			earlier : await this.prepare(payload, false, nonce);
		await this.renew(pending, payload).catch((error) => {
			throw pending.arrived.length > 0 ? unknownOutcome(error, pending) : error;
		});
		try {
			return await this.track(wish, pending);
		} catch (error) {
			if (isRefusal(Object(error).cause ?? error, "expired")) {
				const { restored_ms } = await this.client.call("node.status").catch(() => { throw error; });
				this.leastUntilMs = Math.min(Number(restored_ms) || 0, this.client.now()) + VALID_MAX_MS;
				// With the same nonce, at most one of the two is executed.
				if (!payload.vote && this.leastUntilMs > (pending.signed.untilMs ?? Infinity)) {
					pending.signed = await this.sign(payload, false, pending.signed.nonce);
					return this.track(wish, pending);
				}
			}
			if (nonce !== undefined)
				throw error;
			// While this ballot was being resent, the member may have voted on another device.
			if (pending.isBallot && this.client.resendsBallots && isRefusal(Object(error).cause, "replay", "older_ballot")) {
				this.pending.delete(wish);
				throw error;
			}
			await this.demandHarmless(error, pending, payload);
			return this.track(wish, await this.prepare(payload, Boolean(payload.vote)));
		}
	}
}
