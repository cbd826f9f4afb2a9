// Helpers for EVM addresses and function signatures that users enter.
import { keccak_256 } from "../vendor/hashes/sha3.js";
import { fromHex, toHex, utf8 } from "./bytes.js";
import { demand } from "./errors.js";

/**
 * Returns the EIP-55 form. A mixed-case input must have a valid checksum.
 * @param {string} text
 */
export function checksumAddress(text) {
	const typed = text.trim();
	const lower = toHex(fromHex(typed, 20));
	const sum = toHex(keccak_256(utf8(lower)));
	const mixed = [...lower].map((digit, i) =>
		sum[i] >= "8" ? digit.toUpperCase() : digit).join("");
	demand([lower, lower.toUpperCase(), mixed].includes(typed.slice(-40)),
		"the address has an invalid checksum; check it for typing errors");
	return `0x${mixed}`;
}

/** @param {string} signature Such as "transfer(address,uint256)". */
export function selector(signature) {
	return toHex(keccak_256(utf8(signature)).subarray(0, 4));
}
