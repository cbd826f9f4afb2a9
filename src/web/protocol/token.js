// The token from which a network takes its voting power, and the accounts of its holders:
// SPEC token-power 2 and 6.
import { fromUtf8, Reader } from "./bytes.js";
import { decodeVerified, demand } from "./errors.js";
import { checksumAddress } from "./evm.js";

/** @import { Network } from "./network.js" */

/**
 * @typedef {object} Token
 * @property {string} source `erc5805`, `compound` or `balances`.
 * @property {string} clock `block`, `timestamp` or `l1-block`.
 * @property {bigint} chain The EVM chain ID.
 * @property {string} address
 * @property {number} decimals
 * @property {number} unit_exponent A unit of voting power is 10^unit_exponent base units.
 * @property {string} symbol
 */

const PROTOCOL_TOKEN_POWER = 10;
const SOURCES = ["erc5805", "compound", "balances"];
const CLOCKS = ["block", "timestamp", "l1-block"];
const HOLDER_PREFIX = "00".repeat(12);

/** @param {Reader} reader @returns {Token} */
function readToken(reader) {
	const [source, clock] = [SOURCES[reader.u8() - 1], CLOCKS[reader.u8() - 1]];
	demand(source && clock, "unknown kind of token");
	return {
		source,
		clock,
		chain: reader.u64(),
		address: checksumAddress(reader.hex(20)),
		decimals: reader.u8(),
		unit_exponent: reader.u8(),
		symbol: fromUtf8(reader.short()),
	};
}

/** The token in the genesis, or null. @param {Network} network */
export function genesisToken({ head, protocol, tokenOffset }) {
	if (protocol < PROTOCOL_TOKEN_POWER)
		return null;
	const reader = new Reader(head.subarray(tokenOffset));
	return reader.left ? decodeVerified(() => readToken(reader)) : null;
}

/** The account key that identifies a holder in ballots and proposals. It never signs.
 * @param {string} address */
export function holderAccount(address) {
	return HOLDER_PREFIX + checksumAddress(address).slice(2).toLowerCase();
}

/** The address of a holder's account key, or null for any other key.
 * @param {string} account */
export function holderAddress(account) {
	return account.startsWith(HOLDER_PREFIX) ? checksumAddress(account.slice(HOLDER_PREFIX.length)) : null;
}
