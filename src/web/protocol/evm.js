// What people type for EVM chains: addresses and function signatures.
import { keccak_256 } from "../vendor/hashes/sha3.js";
import { fromHex, toHex, utf8 } from "./bytes.js";
import { demand } from "./errors.js";

/**
 * The EIP-55 form. Mixed case is a checksum, and has to be right.
 * @param {string} text
 */
export function checksumAddress(text) {
	const typed = text.trim();
	const lower = toHex(fromHex(typed, 20));
	const sum = toHex(keccak_256(utf8(lower)));
	const mixed = [...lower].map((digit, i) =>
		sum[i] >= "8" ? digit.toUpperCase() : digit).join("");
	demand([lower, lower.toUpperCase(), mixed].includes(typed.slice(-40)),
		"the address has a typing error: its checksum is wrong");
	return `0x${mixed}`;
}

/** @param {string} signature Such as "transfer(address,uint256)". */
export function selector(signature) {
	return toHex(keccak_256(utf8(signature)).subarray(0, 4));
}
