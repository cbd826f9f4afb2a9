// Receipt verification, which needs only a trusted genesis hash: SPEC ledger 7.
import { decodeTextFile, equal, fixed, fromHex, Reader, toHex } from "./bytes.js";
import { checkAncestry, checkCheckpoint, checkFinalization, readCheckpoint,
	readHeaders } from "./certificates.js";
import { CheckFailed, checking, demand, isRefusal, Refusal }
	from "./errors.js";
import { hash } from "./hash.js";
import { climbList } from "./merkle.js";
import { demandGenesisHash, Network } from "./network.js";
import { checkSignedTx, decodeBody } from "./tx.js";

/** @import { Bytes } from "./bytes.js" */
/** @import { Ballot, Payload } from "./tx.js" */
/** @typedef {{tx?: string, receipt: string, epochs?: string[]}} ReceiptFile */
/** @typedef {typeof STEPS[number]} Step */

/**
 * @typedef {object} Proven
 * @property {string} tx
 * @property {string} account
 * @property {Payload | null} payload Null for a validator's transaction or an
 *   unknown payload type.
 * @property {string | null} nonce Null without a payload.
 * @property {number} [valid_until_ms] Absent without a payload.
 * @property {bigint} height
 * @property {number} time_ms
 * @property {number | null} code 0: it took effect. Null: not proven yet.
 * @property {number} signers
 * @property {number} validators
 * @property {string} chainId
 * @property {string} genesisHash
 * @property {Step[]} steps The steps that passed.
 */

export const STEPS = /** @type {const} */ (["genesis", "transaction", "block",
	"headers", "epochs", "certificate", "result", "checkpoint"]);
export const FILE_MAX = 16 << 20;
const RECEIPT_MAX = 524288;
const VERSION = 1;

/** @param {Uint8Array} bytes of a file */
export const isBinaryReceipt = (bytes) => bytes[0] === VERSION;

/** @param {string} text @returns {ReceiptFile} */
function parseJson(text) {
	let file;
	try {
		file = JSON.parse(text);
	} catch {
		throw new Refusal("malformed", "the file contains invalid JSON");
	}
	demand(typeof file.receipt === "string" &&
		Array.isArray(file.epochs ?? []), "the file contains no receipt");
	return file;
}

/**
 * Parses a receipt given as JSON, hex or binary. Whitespace in JSON and hex
 * is ignored, because email may have wrapped the lines.
 * @param {Uint8Array | string} content
 * @returns {ReceiptFile}
 */
export function parseReceiptFile(content) {
	demand(content.length <= FILE_MAX, "the file is too large for a receipt");
	if (typeof content !== "string")
		return isBinaryReceipt(content) ? { receipt: toHex(content) } :
			parseReceiptFile(decodeTextFile(content));
	const text = content.replace(/\s/g, "");
	demand(text, "the file is empty");
	return text[0] === "{" ? parseJson(text) :
		{ receipt: toHex(fromHex(text)) };
}

/** SPEC ledger 7.1. @param {ReceiptFile} file @param {string | null} trusted */
function checkGenesis(file, trusted) {
	const reader = new Reader(fromHex(file.receipt));
	demand(reader.left <= RECEIPT_MAX, "the receipt is too large");
	demand(reader.u8() === VERSION, "not a receipt, or a newer format");
	const network = new Network(reader.blob(), reader.take(32));
	if (trusted !== null && !equal(network.genesis, fromHex(trusted)))
		throw new CheckFailed("network", "the receipt is from another network");
	return { reader, network };
}

/**
 * SPEC ledger 7.3.
 * @param {Reader} reader
 * @param {Bytes} genesis
 * @param {{id: Bytes, signature: Bytes}} tx
 */
function checkBlock(reader, genesis, { id, signature }) {
	const originAndSequence = reader.take(12);
	const batch = climbList(reader, hash("bcai-gov/tx-leaf/1", id, signature));
	const digest = hash("bcai-gov/batch/1", genesis, originAndSequence,
		fixed(batch.count, 4), batch.root);
	const payload = climbList(reader,
		hash("bcai-gov/batch-ref/1", originAndSequence, digest));
	const headers = readHeaders(reader, genesis);
	demand(equal(payload.root, headers[0].payload),
		"the transaction is not in this block");
	return headers;
}

/**
 * SPEC ledger 7.6.
 * @param {Reader} reader
 * @param {Bytes} id
 * @param {bigint} height
 */
function checkResult(reader, id, height) {
	demand(reader.flag(), "unexpected trailing bytes");
	const code = reader.u32();
	const results = climbList(reader,
		hash("bcai-gov/result/1", id, fixed(code, 4)));
	const outcomes = climbList(reader,
		hash("bcai-gov/outcome/1", fixed(height, 8), results.root));
	const checkpoint = readCheckpoint(reader);
	demand(equal(outcomes.root, checkpoint.outcomeRoot),
		"the result does not match the checkpoint");
	return { code, checkpoint };
}

/** @param {Bytes} body */
function knownContent(body) {
	try {
		const { payload, nonce, valid_until_ms } = decodeBody(body);
		return { payload, nonce: `${nonce}`, valid_until_ms: Number(valid_until_ms) };
	} catch (error) {
		if (isRefusal(error, "malformed", "too_large"))
			return { payload: null, nonce: null };
		throw error;
	}
}

/**
 * Verifies a receipt. Throws CheckFailed with the step that failed.
 * @param {ReceiptFile} file
 * @param {string | null} genesisHash Null accepts any network. Anybody can
 *   create a network, so the user must then compare the hash in the result.
 * @param {(step: Step) => void} [onStep] Called after each step that passed.
 * @param {(epoch: number) => Promise<Network>} [reach] For a file that lacks
 *   its `epochs`: gives the same network, proven up to that epoch.
 * @returns {Promise<Proven>}
 */
export async function checkReceipt(file, genesisHash, onStep, reach) {
	if (genesisHash !== null)
		demandGenesisHash(genesisHash);
	/** @type {Step[]} */
	const steps = [];
	/** @template T @param {Step} name @param {() => T | Promise<T>} work */
	async function step(name, work) {
		const value = await checking(name, work);
		steps.push(name);
		onStep?.(name);
		return value;
	}

	const { reader, network } = await step("genesis",
		() => checkGenesis(file, genesisHash));
	const tx = await step("transaction", async () => {
		const signed = await checkSignedTx(reader.blob(), network.genesis);
		demand(file.tx === undefined || file.tx === toHex(signed.id),
			"the file's transaction id does not match the receipt");
		return signed;
	});
	const headers = await step("block",
		() => checkBlock(reader, network.genesis, tx));
	await step("headers", () => checkAncestry(headers));
	const known = await step("epochs", async () => {
		for (const [i, proof] of (file.epochs ?? []).entries())
			await network.prove(i + 1, proof);
		return reach?.(headers[headers.length - 1].epoch) ?? network;
	});
	const quorum = await step("certificate",
		() => checkFinalization(reader, headers, known));
	const { height, time_ms } = headers[0];
	const proven = {
		tx: toHex(tx.id), account: tx.account, ...knownContent(tx.body),
		height, time_ms, ...quorum, steps,
		chainId: network.chainId, genesisHash: toHex(network.genesis),
	};
	if (reader.left === 1 && reader.u8() === 0)
		return { ...proven, code: null };
	const { code, checkpoint } = await step("result",
		() => checkResult(reader, tx.id, height));
	await step("checkpoint", async () => {
		await checkCheckpoint(reader, checkpoint,
			await reach?.(checkpoint.epoch) ?? network);
		reader.end();
	});
	return { ...proven, code };
}

/** @typedef {Ballot & {proposal: number, account: string, nonce: string, height: string,
 *   time_ms: number, valid_until_ms?: number}} CastBallot */

/** The ballots that a receipt proves to be accepted, in a form that JSON can store.
 * @param {Proven} proven @returns {CastBallot[]} */
export const castBallots = ({ payload, code, account, nonce, height, time_ms, valid_until_ms }) =>
	(code === 0 && payload?.vote?.ballots || []).map((ballot) =>
		({ ...ballot, account, nonce: `${nonce}`, height: `${height}`, time_ms, valid_until_ms }));
