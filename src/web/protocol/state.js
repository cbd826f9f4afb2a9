// Reader for state records, verified against a certified checkpoint: SPEC
// proofs 2.
import { fromHex, Reader, toHex } from "./bytes.js";
import { checkCheckpoint, readCheckpoint } from "./certificates.js";
import { checking, demand, isRefusal, Refusal } from "./errors.js";
import { persist, request } from "./http.js";
import { checkRecord } from "./merkle.js";
import { OwnWrites } from "./own-writes.js";
import { LAG_MAX_MS } from "./rollback.js";

/** @import { Bytes, Integer } from "./bytes.js" */
/** @import { Checkpoint } from "./certificates.js" */
/** @import { Client } from "./client.js" */

// A longer wait for a checkpoint is unusual, and may be due to a restore.
const USUAL_WAIT_MS = 3000;
/** The limit of state.proof. */
export const KEYS_A_REQUEST = 256;

export class StateReader {
	/** @param {Client} client */
	constructor(client, ownWrites = new OwnWrites()) {
		this.client = client;
		this.ownWrites = ownWrites;
		/** @type {{certificate: string, checkpoint: Checkpoint} | null} */
		this.highest = null;
	}

	get height() {
		return this.highest?.checkpoint.height ?? 0n;
	}

	/** @param {string} certificate */
	async certified(certificate) {
		if (this.highest && certificate === this.highest.certificate)
			return this.highest.checkpoint;
		const reader = new Reader(fromHex(certificate));
		const checkpoint = readCheckpoint(reader);
		await this.client.reachEpoch(checkpoint.epoch);
		await checkCheckpoint(reader, checkpoint, this.client.network);
		reader.end();
		if (checkpoint.height > this.height) {
			// SPEC proofs 4.6.
			demand(checkpoint.epoch >= (this.highest?.checkpoint.epoch ?? 0),
				"the checkpoint was signed by an earlier validator set");
			this.highest = { certificate, checkpoint };
		}
		return checkpoint;
	}

	/**
	 * Reads the records of a non-empty prefix of `keys`. The returned
	 * `proof` contains only the verified parts of the response.
	 * @param {Bytes[]} keys
	 * @param {Integer} minHeight
	 * @param {any} [streamed] See `read`.
	 */
	async readSome(keys, minHeight, streamed) {
		const seen = this.height;
		const written = this.ownWrites.height;
		const min_height = Math.max(Number(minHeight), Number(seen), written);
		const answer = Number(streamed?.height) >= min_height ? streamed :
			await request(this.client.access, "state.proof",
				{ keys: keys.map((key) => toHex(key)), min_height });
		if (answer.certificate === null && !seen)
			throw new Refusal("not_proven", "there is no checkpoint yet");
		const checkpoint = await this.certified(answer.certificate);
		demand(checkpoint.height >= seen, "the checkpoint is older than one already seen");
		if (checkpoint.height < written) {
			// After a restore, blocks without a checkpoint can reach that height again.
			this.ownWrites.forgetLost(await this.client.call("node.status"));
			demand(this.ownWrites.height !== written,
				"the checkpoint is older than this client's last transaction");
			throw new Refusal("busy", "the client's last transaction changed during the read");
		}
		demand(answer.records?.length, "the response contains no records");
		const records = keys.slice(0, answer.records.length).map((key, i) => {
			const { value, proof } = answer.records[i] ?? {};
			const record = value === null ? null : fromHex(value);
			checkRecord(checkpoint.stateRoot, key, record, fromHex(proof));
			return record;
		});
		const proof = {
			height: `${checkpoint.height}`,
			certificate: answer.certificate,
			records: records.map((record, i) => ({ key: toHex(keys[i]),
				value: record && toHex(record), proof: answer.records[i].proof })),
		};
		return { checkpoint, records, proof };
	}

	/** @param {Bytes[]} keys @param {Integer} minHeight @param {object} [streamed] */
	async readAll(keys, minHeight, streamed) {
		const { checkpoint, records, proof } =
			await this.readSome(keys, minHeight, streamed);
		const proofs = [proof];
		while (records.length < keys.length) {
			const more = await this.readSome(keys.slice(records.length), 0);
			if (more.checkpoint.height !== checkpoint.height)
				throw new Refusal("busy", "the state changed while it was read");
			records.push(...more.records);
			proofs.push(more.proof);
		}
		const { height, time_ms } = checkpoint;
		return { height, time_ms, records, proofs };
	}

	/** Whether the node is in sync, and yet lacks a block that a proof must cover.
	 * @param {number} waitedMs */
	async hasLostBlocks(waitedMs) {
		if (waitedMs < USUAL_WAIT_MS)
			return false;
		const [seen, written] = [Number(this.height), this.ownWrites.height];
		const status = await request(this.client.access, "node.status", {});
		const latest = Number(status.sync_target);
		if (latest < written)
			this.ownWrites.forgetLost(status);
		return status.synced && status.quorum && (status.restored_ms || waitedMs > LAG_MAX_MS) &&
			latest < Math.max(seen, Math.min(written, this.ownWrites.height));
	}

	/** Repeats a read while waiting can help.
	 * @template T @param {() => Promise<T>} work @returns {Promise<T>} */
	async patiently(work) {
		const start = performance.now();
		const result = await checking("state", () => persist(this.client.patienceMs,
			() => work().catch(async (error) => {
				if (isRefusal(error, "not_ready") && await this.hasLostBlocks(performance.now() - start))
					return null;
				throw error;
			})));
		if (result === null)
			throw new Refusal("not_ready", "the node lacks a block that this client has seen",
				{ hint: "if the server was restored from a backup, reload the page or connect again" });
		return result;
	}

	/**
	 * Reads all records at one checkpoint, which covers the client's own
	 * transactions. A record that is proven absent is null.
	 * @param {Bytes[]} keys
	 * @param {Integer} minHeight Wait until the node reports a checkpoint that
	 *   covers this block: SPEC proofs 2.4.
	 * @param {object} [streamed] The `proof` of an event. Unless it is too old, it
	 *   replaces the request, and is verified like a response.
	 */
	async read(keys, minHeight = 0, streamed = undefined) {
		const { height, time_ms, records } = await this.patiently(() => this.readAll(keys, minHeight, streamed));
		return { height, time_ms, records };
	}

	/**
	 * Reads independent records, possibly at different checkpoints. A long list
	 * takes several requests, which can outlast a checkpoint of a busy network.
	 * @param {Bytes[]} keys
	 */
	async readEach(keys) {
		/** @type {(Bytes | null)[]} */
		const records = [];
		while (records.length < keys.length) {
			const some = await this.patiently(() => this.readSome(keys.slice(records.length), 0));
			records.push(...some.records);
		}
		return records;
	}
}
