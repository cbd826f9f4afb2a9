// Verification of quorum certificates, for blocks (consensus.md, "Bytes") and
// for checkpoints (SPEC ledger 6).
import { concat, equal, fixed, Reader, utf8 } from "./bytes.js";
import { demand } from "./errors.js";
import { hash } from "./hash.js";
import { verify } from "./keys.js";

/** @import { Bytes } from "./bytes.js" */
/** @import { Network } from "./network.js" */
/** @typedef {{key: Bytes, weight: bigint}} Validator */
/** @typedef {ReturnType<typeof decodeHeader>} Header */
/** @typedef {ReturnType<typeof readCheckpoint>} Checkpoint */

const HEADER_BYTES = 168;
const HEADERS_MAX = 512;
const CHECKPOINT_BYTES = 124;
const FINALIZE = 4;

/** @param {Bytes} bytes @param {Bytes} genesis */
function decodeHeader(bytes, genesis) {
	const reader = new Reader(bytes);
	return {
		epoch: reader.u32(),
		view: reader.u64(),
		height: reader.u64(),
		parentView: reader.u64(),
		parent: reader.take(32),
		time_ms: reader.time(),
		proposer: reader.u32(),
		payload: reader.take(32),
		evidence: reader.take(32),
		setChange: reader.take(32),
		digest: hash("bcai-gov/block/1", genesis, bytes),
	};
}

/** Reads a non-empty list of block headers.
 * @param {Reader} reader @param {Bytes} genesis */
export function readHeaders(reader, genesis) {
	const headers = reader.list(reader.u32(), HEADERS_MAX,
		() => decodeHeader(reader.take(HEADER_BYTES), genesis));
	demand(headers.length, "the proof contains no block header");
	return headers;
}

/** SPEC ledger 7.4. @param {Header[]} headers */
export function checkAncestry(headers) {
	demand(headers.slice(1).every((child, i) =>
		equal(child.parent, headers[i].digest)),
	"a block is not the child of the previous block");
}

/** @param {Validator[]} validators */
function weightOf(validators) {
	return validators.reduce((sum, { weight }) => sum + weight, 0n);
}

/**
 * Reads the signer bitmap and verifies the quorum and each signature.
 * @param {Reader} reader
 * @param {Validator[]} validators
 * @param {Bytes} statement
 */
async function checkQuorum(reader, validators, statement) {
	const bits = reader.take(16).reduceRight(
		(higher, byte) => higher << 8n | BigInt(byte), 0n);
	demand(bits >> BigInt(validators.length) === 0n,
		"a signer is not in the validator set");
	const signers = validators.filter((_, i) => bits >> BigInt(i) & 1n);
	demand(3n * weightOf(signers) > 2n * weightOf(validators),
		"the signers do not form a quorum");
	for (const { key } of signers)
		demand(await verify(key, statement, reader.take(64)),
			"a validator's signature is invalid");
	return { signers: signers.length, validators: validators.length };
}

/**
 * SPEC ledger 7.5: reads the certificate that makes the last header final.
 * @param {Reader} reader
 * @param {Header[]} headers
 * @param {Network} network
 */
export function checkFinalization(reader, headers, network) {
	const { epoch, view, digest } = headers[headers.length - 1];
	const round = concat(fixed(epoch, 4), fixed(view, 8));
	const subject = concat([FINALIZE], round, digest);
	demand(equal(reader.take(subject.length), subject),
		"the certificate does not finalize this block");
	return checkQuorum(reader, network.validators(epoch), concat(
		utf8("bcai-gov/vote/1\0"), network.genesis, round, [FINALIZE], digest));
}

/** Reads the checkpoint record at the start of a checkpoint certificate.
 * @param {Reader} reader */
export function readCheckpoint(reader) {
	const record = new Reader(reader.take(CHECKPOINT_BYTES));
	return {
		bytes: record.bytes,
		epoch: record.u32(),
		height: record.u64(),
		previous: record.u64(),
		time_ms: record.time(),
		block: record.take(32),
		stateRoot: record.take(32),
		outcomeRoot: record.take(32),
	};
}

/**
 * SPEC ledger 7.7: reads the signatures that follow the record.
 * @param {Reader} reader
 * @param {Checkpoint} checkpoint
 * @param {Network} network
 */
export function checkCheckpoint(reader, checkpoint, network) {
	return checkQuorum(reader, network.validators(checkpoint.epoch), concat(
		utf8("bcai-gov/checkpoint-sign/1"),
		hash("bcai-gov/checkpoint/1", network.genesis, checkpoint.bytes)));
}
