// The order in which a voter sees the options. Early positions attract votes, so
// the order differs between voters. It is the same on all devices with the same key.
import { session } from "../lib/session.js";
import { fixed, fromHex, toHex } from "../protocol/bytes.js";
import { hash } from "../protocol/hash.js";

/** @param {{id: string}} shown @param {number} count @returns {number[]} from 1 */
export function voterOrder({ id }, count) {
	const seed = fromHex(id + (session.entry?.account ?? ""));
	const keys = Array.from({ length: count }, (_, i) =>
		toHex(hash("bcai-gov/option-order/1", seed, fixed(i, 1))),
	);
	return [...keys.keys()].sort((a, b) => (keys[a] < keys[b] ? -1 : 1)).map((i) => i + 1);
}
