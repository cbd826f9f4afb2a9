// The protocol's two hashes: SPEC transactions 1 and SPEC ledger 5.
import { blake2b } from "../vendor/hashes/blake2.js";
import { concat, utf8 } from "./bytes.js";

/** @import { Bytes } from "./bytes.js" */

/**
 * H(domain, parts joined).
 * @param {string} domain
 * @param {...ArrayLike<number>} parts
 * @returns {Bytes}
 */
export function hash(domain, ...parts) {
	return blake2b(concat(...parts), { dkLen: 32, key: utf8(domain) });
}

/**
 * P(parts joined), for the state tree alone.
 * @param {...ArrayLike<number>} parts
 * @returns {Bytes}
 */
export function treeHash(...parts) {
	return blake2b(concat(...parts), { dkLen: 32 });
}
