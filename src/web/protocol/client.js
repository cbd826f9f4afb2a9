// Light client for one network. It connects through a node and verifies
// proposals, receipts and state records instead of trusting that node.
import { Access, accessTo } from "./access.js";
import { fromHex, toHex } from "./bytes.js";
import { checking, demand, demandKnown, isRefusal } from "./errors.js";
import { listen } from "./events.js";
import { backoffMs, pause, persist, READ_PATIENCE_MS, request }
	from "./http.js";
import { demandGenesisHash, Network, PROTOCOL_VERSION } from "./network.js";
import { checkProposal } from "./proposal.js";
import { checkReceipt } from "./receipt.js";
import { Sender } from "./sender.js";
import { StateReader } from "./state.js";
import { genesisToken } from "./token.js";

/** @import { Filter, OnState } from "./events.js" */
/** @import { Key } from "./keys.js" */
/** @import { Signer } from "./pass.js" */
/** @import { ReceiptFile } from "./receipt.js" */
/** @import { Payload } from "./tx.js" */

// Behind a load balancer, the next node may not have the latest block yet.
const LAG_PATIENCE_MS = 1500;
const RESULT_PATIENCE_MS = 10000;
const CHECKPOINT_WAIT_MAX_MS = 5000;
const CROWD_SPREAD_MS = 1000;
// Twice the longest interval between status events.
const CLOCK_SLACK_MS = 60000;
const EPOCHS_A_PAGE = 50;
// Over HTTP these methods return a proof unless `proof` is false.
const PROVING = ["proposal.get", "tally.get", "voter.get", "council.get",
	"council.act", "stats.get", "registrars.get", "member.get", "register.act",
	"office.list", "meeting.get", "plaintext.list"];

/** Calls network.get, and refuses a network whose rules this release does not know:
 * SPEC proofs 4.9.
 * @param {Access} access @param {number} patienceMs */
async function readNetwork(access, patienceMs) {
	const answer = await persist(patienceMs, () => request(access, "network.get", {}));
	demandKnown(!(answer.protocol > PROTOCOL_VERSION), `the network runs protocol version ${answer.protocol}`);
	return answer;
}

export class Client {
	/** @param {Access | string} site @param {Network} network */
	constructor(site, network) {
		this.access = accessTo(site);
		this.base = this.access.base;
		this.network = network;
		this.genesisHash = toHex(network.genesis);
		this.chainId = network.chainId;
		this.protocol = network.protocol;
		/** The token from which voting power comes, according to the genesis, or null. */
		this.token = genesisToken(network);
		/** The time limit for retrying a send or waiting for a checkpoint. */
		this.patienceMs = 30000;
		/** Whether a signed ballot is resent beyond that limit, until it is finalised or refused. */
		this.resendsBallots = false;
		/** The time for which one attempt to send waits for finality. */
		this.finalityMs = 20000;
		/** The time limit for retrying a read. */
		this.readPatienceMs = READ_PATIENCE_MS;
		this.clockOffsetMs = 0;
		this.clockConfirmedMs = 0;
		this.state = new StateReader(this, this.access.ownWrites);
		/** Whether the validators have attested voting power at this client's request. */
		this.hasAttested = false;
		/** The verified proofs of consensus epochs 1, 2 and so on.
		 * @type {string[]} */
		this.epochProofs = [];
		/** @type {Map<string, Sender>} */
		this.senders = new Map();
		/** The proven privacy modes, by proposal number. @type {Map<number, string>} */
		this.provenPrivacy = new Map();
		/** The proven records of further thresholds, by vote.
		 * @type {Map<string, (import("./bytes.js").Bytes | null)[]>} */
		this.provenSets = new Map();
		/** The last election that matched its id, for encrypting a ballot.
		 * @type {{id: string, definition: any} | null} */
		this.lastElection = null;
		/** Keeps payments and proposals with an unknown outcome for a later client.
		 * @type {import("./sender.js").Journal | null} */
		this.journal = null;
	}

	/** The current time by the node's clock, because a phone's may be days
	 * off. */
	now() {
		return Date.now() + this.clockOffsetMs;
	}

	/** @param {any} answer The result of network.get. */
	note(answer) {
		this.clockOffsetMs = Number(answer.now_ms) - Date.now();
		// Never lower the version: a node could then obtain ballots without
		// proposal ids.
		this.protocol = Math.max(this.protocol, answer.protocol);
	}

	/** Lets ballots omit `refresh` while `now()` is close to this time, unless the node
	 * could activate a protocol version that this client does not know.
	 * @param {string | undefined} nowMs From a status event, like `supported`. */
	confirmClock(nowMs, supported = 0) {
		this.clockConfirmedMs = supported > PROTOCOL_VERSION ? 0 : Number(nowMs);
	}

	get isClockConfirmed() {
		return Math.abs(this.now() - this.clockConfirmedMs) < CLOCK_SLACK_MS;
	}

	/** Fetches the node's time and protocol version again. */
	async refresh() {
		this.note(await readNetwork(this.access, this.readPatienceMs));
	}

	/**
	 * Calls an RPC method. The result is not verified.
	 * @param {string} method A read-only method.
	 * @param {object} [params] Null values are omitted.
	 */
	async call(method, params = {}) {
		const plain = PROVING.includes(method) ? { proof: false } : {};
		return persist(this.readPatienceMs,
			() => request(this.access, method, { ...plain, ...params }));
	}

	/**
	 * Like `call`, for an item that may be in the latest block.
	 * @param {string} method
	 * @param {object} params
	 */
	callRecent(method, params) {
		return persist(LAG_PATIENCE_MS, () => this.call(method, params),
			["not_found"]);
	}

	/**
	 * Signs and submits a transaction. Resolves when the node reports that
	 * it is final and succeeded; `receipt` verifies that. After a `timeout`
	 * it is safe to repeat the payload as this key's next send. Ballots for
	 * hidden votes are encrypted first. In a secret vote, a proxy's choice is then
	 * also cast for its members, in the transactions that `proxied` lists.
	 * @param {Key} key
	 * @param {Payload} payload
	 * @param {{nonce?: bigint | number | string, signByMs?: number, subject?: string}} [options] With the `nonce`
	 *   of a `timeout`, any client can safely repeat the payload. After `signByMs` on this
	 *   device's clock, nothing new is signed. Payments and proposals with the same `subject`, such as
	 *   the name of a form, are versions of one request until `settle`: at most one of them is executed.
	 */
	async send(key, payload, { nonce, signByMs, subject } = {}) {
		const sender = this.senders.get(key.account) ?? new Sender(this, key);
		this.senders.set(key.account, sender);
		return sender.send(payload, nonce === undefined ? nonce : BigInt(nonce), signByMs, subject);
	}

	/** Frees the subjects of the requests that have succeeded, once the user has seen the result. */
	settle() {
		for (const sender of this.senders.values())
			sender.settle();
	}

	/** Fetches a proposal and checks that its id matches its text and
	 * actions.
	 * @param {number} number */
	async proposal(number) {
		const answer = await this.call("proposal.get", { proposal: number });
		const shown = await checkProposal(answer, number, this.genesisHash).catch(async (error) => {
			// An upgrade since the client connected is no reason to distrust the node.
			const cause = await this.refresh().catch((failure) => failure);
			throw isRefusal(cause, "needs_newer_client") ? cause : error;
		});
		if (shown.actions[0]?.kind === "election")
			this.lastElection = { id: shown.id, definition: structuredClone(shown.actions[0]) };
		return shown;
	}

	/** Verifies the validator sets of all consensus epochs up to `wanted`.
	 * @param {number} wanted */
	async reachEpoch(wanted) {
		/** @type {Map<number, string>} */
		const fetched = new Map();
		for (let next = this.epochProofs.length + 1; next <= wanted; next++) {
			// Pages run from the newest down, and may end early.
			let epoch = Math.min(wanted, next + EPOCHS_A_PAGE - 1);
			for (; !fetched.has(next); epoch--) {
				if (fetched.has(epoch))
					continue;
				const { epochs } = await this.call("validator.history",
					{ epoch, limit: epoch - next + 1, proofs: true });
				for (const row of epochs)
					fetched.set(Number(row.epoch), row.proof);
				demand(fetched.get(epoch), `the node sent no proof of epoch ${epoch}`);
			}
			const proof = fetched.get(next) ?? "";
			await this.network.prove(next, proof);
			this.epochProofs[next - 1] = proof;
		}
	}

	/** Fetches and verifies a receipt, with the epoch proofs that it needs.
	 * @param {string} tx */
	async receiptNow(tx) {
		const { receipt, checkpoint_in_ms } =
			await this.callRecent("receipt.get", { tx, when: true });
		/** @type {ReceiptFile} */
		const file = { tx, receipt };
		const proven = await checkReceipt(file, this.genesisHash, undefined,
			async (epoch) => {
				await this.reachEpoch(epoch);
				if (epoch)
					file.epochs = this.epochProofs.slice(0, epoch);
				return this.network;
			});
		// The receipt may be the first news of a transaction whose outcome was unknown.
		if (proven.code !== null)
			this.access.ownWrites.note(proven.height, this.now());
		return { file, proven, dueMs: Number(checkpoint_in_ms) || 0 };
	}

	/**
	 * Returns a verified receipt. Waits for the checkpoint that proves the
	 * result; if that times out, `proven.code` is null.
	 * @param {string} tx
	 */
	async receipt(tx) {
		const end = performance.now() + RESULT_PATIENCE_MS;
		for (let attempt = 0; ; attempt++) {
			const { dueMs, ...receipt } = await this.receiptNow(tx);
			if (receipt.proven.code !== null || performance.now() > end)
				return receipt;
			// Add jitter, because all recent voters wait for the same
			// checkpoint.
			const waitMs = Math.min(dueMs, CHECKPOINT_WAIT_MAX_MS) +
				Math.random() * Math.min(dueMs, CROWD_SPREAD_MS);
			// If no checkpoint is due, only the validators' signatures are missing.
			await pause(waitMs + backoffMs(Math.min(dueMs ? attempt : attempt - 2, 3)) / 2);
		}
	}

	/**
	 * Streams unverified events, and reconnects until the returned function
	 * is called.
	 * @param {Filter} filter
	 * @param {(event: any) => void} onEvent
	 * @param {OnState} [onState]
	 */
	events(filter, onEvent, onState) {
		return listen(this.access, filter, onEvent, onState);
	}
}

/**
 * Connects to a node and verifies its network's genesis: SPEC proofs 1.1.
 * @param {object} [options]
 * @param {string | null} [options.genesisHash] Without a hash the node is
 *   trusted on first use. Store `genesisHash` for later calls.
 * @param {string | URL} [options.base] The URL of the node's web app, which may
 *   have a path and `user:password@` (default: the page's origin).
 * @param {Signer} [options.key] Signs the read passes of a members-only site.
 * @param {number} [options.readPatienceMs] The time limit for retrying a read.
 */
export async function connect(
	{ genesisHash, base = "", key, readPatienceMs = READ_PATIENCE_MS } = {}) {
	if (genesisHash !== undefined && genesisHash !== null)
		demandGenesisHash(genesisHash);
	const access = new Access(String(base), genesisHash);
	if (key)
		access.useKey(key);
	return connectThrough(access, genesisHash, readPatienceMs);
}

/** Like `connect`, for a caller whose other requests share the credentials.
 * @param {Access} access @param {string | null} [genesisHash] */
export async function connectThrough(access, genesisHash, readPatienceMs = READ_PATIENCE_MS) {
	const answer = await readNetwork(access, readPatienceMs);
	return checking("network", () => {
		const client = new Client(access, new Network(fromHex(answer.head),
			fromHex(answer.accounts_hash, 32)));
		const { predecessors } = client.network;
		access.presented = { genesisHash: client.genesisHash, predecessors };
		demand(client.genesisHash ===
			toHex(fromHex(genesisHash ?? answer.genesis_hash)),
		"the node belongs to another network");
		access.genesisHash = client.genesisHash;
		access.predecessors = predecessors;
		client.note(answer);
		client.readPatienceMs = readPatienceMs;
		return client;
	});
}
