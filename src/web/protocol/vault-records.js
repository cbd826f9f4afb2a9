// The main chain's contracts, deposits and withdrawals, read with state proofs:
// SPEC main-chain 8. Amounts are in micro-tokens, and addresses in EIP-55 form.
import { concat, fixed, Reader } from "./bytes.js";
import { CheckFailed, demand } from "./errors.js";
import { checksumAddress } from "./evm.js";
import { recordKey } from "./records.js";

/** @import { Bytes, Integer } from "./bytes.js" */
/** @import { Client } from "./client.js" */
/** @typedef {NonNullable<Awaited<ReturnType<typeof provenMainChain>>>} MainChain */

const MARKER = { binding: 253, flags: 254, taken: 255 };
const CLOSING_OR_CLOSED = 2 | 4;
const CONTRACTS_BYTES = 100;
const WITHDRAWAL_STATES = /** @type {const} */ (
	["waiting", "leaving", "released", "returned"]);

/** @param {Reader} reader */
function readAddress(reader) {
	return checksumAddress(reader.hex(20));
}

/** Skips the attestations, and returns the flags after them.
 * @param {Reader} reader */
function readChainFlags(reader) {
	while (reader.left) {
		const marker = reader.u8();
		if (marker === MARKER.flags)
			return reader.u8();
		if (marker === MARKER.taken)
			break;
		if (marker === MARKER.binding)
			reader.list(3, 3, () => reader.varint());
		else
			reader.take(CONTRACTS_BYTES);
	}
	return 0;
}

/** Decodes a chain record (`H`). Returns null for any chain but the main chain.
 * @param {Bytes} record */
function decodeMainChain(record) {
	const reader = new Reader(record);
	reader.varint(); // Order of attestation.
	if (reader.varint() !== 1n)
		return null;
	const [gateway, , vault, , token] = reader.list(5, 5, () => readAddress(reader));
	const [, next_deposit] = reader.list(3, 3, () => reader.varint());
	const open = !(readChainFlags(reader) & CLOSING_OR_CLOSED);
	return { gateway, vault, token, next_deposit, open };
}

/** The main chain's row of `chain.status`, which is not verified.
 * @param {Client} client */
export async function mainChainStatus(client) {
	/** @type {Record<string, any>[]} */
	const chains = await client.call("chain.status");
	return chains.find((each) => each.main && (each.open || each.closed));
}

/**
 * Reads the main chain's ID and contracts. `open` is false while it is closing
 * or closed. Returns null if the node reports no main chain.
 * @param {Client} client
 * @param {Integer} [minHeight]
 */
export async function provenMainChain(client, minHeight) {
	const status = await mainChainStatus(client);
	if (!status)
		return null;
	const id = BigInt(status.chain);
	const read = async (/** @type {Integer | undefined} */ height) => {
		const { records: [record] } = await client.state.read(
			[concat(recordKey("H"), fixed(id, 8))], height);
		return id && record && decodeMainChain(record);
	};
	// The chain may have opened after the last checkpoint.
	const chain = await read(minHeight) ||
		await read((await client.call("node.status")).height);
	if (!chain)
		throw new CheckFailed("chain", `chain ${id} is not the main chain`);
	return { id, ...chain };
}

/** Decodes a deposit record (`T`). Returns null if it is not settled.
 * @param {Bytes} record */
function decodeDeposit(record) {
	const reader = new Reader(record);
	return reader.u8() ? {
		account: reader.hex(32),
		from: readAddress(reader),
		amount: reader.varint(),
		credited: reader.varint(),
		block: reader.varint(),
		tx: `0x${reader.hex(32)}`,
	} : null;
}

/**
 * Reads the settled deposits among `count` consecutive numbers.
 * @param {Client} client
 * @param {bigint} chain
 * @param {bigint} first
 * @param {number} count
 */
export async function provenDeposits(client, chain, first, count) {
	const records = await client.state.readEach(Array.from({ length: count },
		(_, i) => concat(recordKey("T"), fixed(chain, 8), fixed(first + BigInt(i), 8))));
	return records.flatMap((record) => record && decodeDeposit(record) || []);
}

/** Decodes a withdrawal record (`J`). @param {Bytes} record */
function decodeWithdrawal(record) {
	const reader = new Reader(record);
	const withdrawal = {
		account_index: Number(reader.varint()),
		to: readAddress(reader),
		amount: reader.varint(),
		due_ms: Number(reader.varint()),
		state: WITHDRAWAL_STATES[(reader.u8() & 127) - 1],
	};
	demand(withdrawal.state, "unknown withdrawal state");
	return withdrawal;
}

/**
 * Reads withdrawals, and omits those that the checkpoint does not contain.
 * @param {Client} client
 * @param {number[]} numbers From `voter.get`.
 */
export async function provenWithdrawals(client, numbers) {
	if (!numbers.length)
		return [];
	const records = await client.state.readEach(
		numbers.map((number) => recordKey("J", number)));
	return records.flatMap((record, i) =>
		record ? { number: numbers[i], ...decodeWithdrawal(record) } : []);
}
