// A page's connection to one network, through a node that it need not believe.
import { fromHex, toHex } from "./bytes.js";
import { checking, demand } from "./errors.js";
import { listen } from "./events.js";
import { backoffMs, PASSING, pause, persist, request } from "./http.js";
import { Network } from "./network.js";
import { checkProposal } from "./proposal.js";
import { checkReceipt } from "./receipt.js";
import { Sender } from "./sender.js";
import { StateReader } from "./state.js";

/** @import { Filter } from "./events.js" */
/** @import { Key } from "./keys.js" */
/** @import { ReceiptFile } from "./receipt.js" */
/** @import { Payload } from "./tx.js" */

const READ_PATIENCE_MS = 1500;
const RESULT_PATIENCE_MS = 10000;
const CHECKPOINT_WAIT_MAX_MS = 5000;
const CROWD_SPREAD_MS = 1000;
const EPOCHS_A_PAGE = 50;
// Over HTTP these bring a proof unless they are told not to.
const PROVING = ["proposal.get", "tally.get", "voter.get", "council.get",
	"council.act", "stats.get", "registrars.get", "member.get", "register.act"];

export class Client {
	/** @param {string} base @param {Network} network */
	constructor(base, network) {
		this.base = base;
		this.network = network;
		this.genesisHash = toHex(network.genesis);
		this.chainId = network.chainId;
		this.protocol = network.protocol;
		/** How long it keeps trying to send, or waits for a checkpoint. */
		this.patienceMs = 30000;
		this.clockOffsetMs = 0;
		this.state = new StateReader(this);
		/** Of epoch 1, 2 and so on; all checked. @type {string[]} */
		this.epochProofs = [];
		/** @type {Map<string, Sender>} */
		this.senders = new Map();
	}

	/** The node's clock: a phone's may be days off. */
	now() {
		return Date.now() + this.clockOffsetMs;
	}

	/** @param {any} answer Of network.get. */
	note(answer) {
		this.clockOffsetMs = Number(answer.now_ms) - Date.now();
		// A node must not talk it into ballots without ids.
		this.protocol = Math.max(this.protocol, answer.protocol);
	}

	/** Read clock and version again. */
	async refresh() {
		this.note(await this.call("network.get"));
	}

	/**
	 * The node's word, unchecked.
	 * @param {string} method One that reads.
	 * @param {object} [params] Those that are null are left out.
	 */
	call(method, params = {}) {
		const plain = PROVING.includes(method) ? { proof: false } : {};
		return persist(READ_PATIENCE_MS,
			() => request(this.base, method, { ...plain, ...params }));
	}

	/**
	 * Resolves when the node says that it is final and took effect; `receipt`
	 * proves it. After `timeout` it is safe to send the same payload again.
	 * @param {Key} key
	 * @param {Payload} payload
	 */
	send(key, payload) {
		const sender = this.senders.get(key.account) ?? new Sender(this, key);
		this.senders.set(key.account, sender);
		return sender.send(payload);
	}

	/** With an id that covers its text and actions. @param {number} number */
	async proposal(number) {
		const answer = await this.call("proposal.get", { proposal: number });
		return checkProposal(answer, number, this.genesisHash);
	}

	/** Prove who validates, up to that epoch. @param {number} wanted */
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
				demand(fetched.get(epoch), `no proof of epoch ${epoch}`);
			}
			const proof = fetched.get(next) ?? "";
			await this.network.prove(next, proof);
			this.epochProofs[next - 1] = proof;
		}
	}

	/** With as many proofs of epochs as it needs. @param {string} tx */
	async receiptNow(tx) {
		const { receipt, checkpoint_in_ms } = await persist(READ_PATIENCE_MS,
			() => request(this.base, "receipt.get", { tx, when: true }),
			[...PASSING, "not_found"]);
		/** @type {ReceiptFile} */
		const file = { tx, receipt };
		const proven = await checkReceipt(file, this.genesisHash, undefined,
			async (epoch) => {
				await this.reachEpoch(epoch);
				if (epoch)
					file.epochs = this.epochProofs.slice(0, epoch);
				return this.network;
			});
		return { file, proven, dueMs: Number(checkpoint_in_ms) || 0 };
	}

	/**
	 * A checked receipt. It waits for the checkpoint that proves the result;
	 * when none comes in time, `proven.code` is null.
	 * @param {string} tx
	 */
	async receipt(tx) {
		const end = performance.now() + RESULT_PATIENCE_MS;
		for (let attempt = 0; ; attempt++) {
			const { dueMs, ...receipt } = await this.receiptNow(tx);
			if (receipt.proven.code !== null || performance.now() > end)
				return receipt;
			// All who have just voted wait for the same checkpoint.
			const waitMs = dueMs > 0 ? Math.min(dueMs, CHECKPOINT_WAIT_MAX_MS) +
				Math.random() * CROWD_SPREAD_MS : 0;
			await pause(waitMs + backoffMs(Math.min(attempt, 2)));
		}
	}

	/**
	 * @param {Filter} filter
	 * @param {(event: any) => void} onEvent
	 * @param {(live: boolean) => void} [onState]
	 */
	events(filter, onEvent, onState) {
		return listen(this.base, filter, onEvent, onState);
	}
}

/**
 * SPEC proofs 1.1.
 * @param {{genesisHash?: string | null, base?: string}} [options] Without a
 *   hash it trusts the node this once; keep `genesisHash` for the next time.
 */
export async function connect({ genesisHash, base = "" } = {}) {
	const answer = await persist(READ_PATIENCE_MS,
		() => request(base, "network.get", {}));
	return checking("network", () => {
		const client = new Client(base, new Network(fromHex(answer.head),
			fromHex(answer.accounts_hash, 32)));
		demand(client.genesisHash ===
			toHex(fromHex(genesisHash ?? answer.genesis_hash)),
		"the node belongs to another network");
		client.note(answer);
		return client;
	});
}
