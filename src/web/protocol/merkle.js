// Proofs in Merkle lists (SPEC ledger 1) and in the state tree (SPEC ledger 5).
import { equal, fixed, Reader } from "./bytes.js";
import { demand } from "./errors.js";
import { hash, treeHash } from "./hash.js";

/** @import { Bytes } from "./bytes.js" */

// One inner node for each bit of the longest key that a proof can name.
const DEPTH_MAX = 8 * 255;

/**
 * Reads the inclusion proof of `leaf`. Returns the list's length and root.
 * @param {Reader} reader
 * @param {Bytes} leaf
 */
export function climbList(reader, leaf) {
	const index = reader.u64();
	const count = reader.u64();
	const siblings = new Reader(reader.take(32 * reader.u8()));
	demand(index < count, "the leaf index is out of range");
	let top = leaf;
	for (let i = index, n = count; n > 1n; i /= 2n, n = (n + 1n) / 2n) {
		if (i % 2n)
			top = hash("bcai-gov/merkle-node/1", siblings.take(32), top);
		else if (i + 1n < n)
			top = hash("bcai-gov/merkle-node/1", top, siblings.take(32));
	}
	siblings.end();
	const root = hash("bcai-gov/merkle-root/1", fixed(count, 8), top);
	return { count, root };
}

/** @param {Bytes} key @param {number} bit */
function bitOf(key, bit) {
	return (key[bit >> 3] ?? 0) >> (7 - bit % 8) & 1;
}

/** @param {Bytes} record */
function leafValue(record) {
	return record.length < 32 ? record : hash("bcai-gov/state-value/1", record);
}

/**
 * Throws unless the state with this root has `record` under `key`.
 * @param {Bytes} root
 * @param {Bytes} key
 * @param {Bytes | null} record Null: the key is absent.
 * @param {Bytes} proof
 */
export function checkRecord(root, key, record, proof) {
	const reader = new Reader(proof);
	demand(!reader.flag(), "the proof claims that the state is empty");
	const path = reader.list(reader.u16(), DEPTH_MAX,
		() => ({ bit: reader.u16(), sibling: reader.take(32) }));
	const leafKey = reader.short();
	const value = reader.short();
	reader.end();
	demand(path.every(({ bit }, i) => (i === 0 || bit > path[i - 1].bit) &&
		bitOf(key, bit) === bitOf(leafKey, bit)), "the Merkle path belongs to another key");
	let top = treeHash([0, leafKey.length], leafKey, value);
	for (const { bit, sibling } of path.reverse()) {
		const children = bitOf(key, bit) ? [sibling, top] : [top, sibling];
		top = treeHash([1], fixed(bit, 2), ...children);
	}
	demand(equal(top, root), "the path does not lead to the state root");
	const isPresent = equal(key, leafKey);
	demand(record ? isPresent && equal(value, leafValue(record)) : !isPresent,
		"the record does not match the proven state");
}

/** Computes a state root incrementally. It needs at least one record. All
 * keys must have the same length and be added in ascending order. */
export class TreeStream {
	/** The unfinished subtrees on the path to the last record. `bit` is the
	 * key bit that separates a subtree from the previous one.
	 * @type {{bit: number, top: Bytes}[]} */
	open = [];
	/** @type {Bytes | null} */
	last = null;

	/** @param {Bytes} key @param {Bytes} record */
	add(key, record) {
		let bit = 0;
		if (this.last) {
			while (bit < DEPTH_MAX && bitOf(key, bit) === bitOf(this.last, bit))
				bit++;
			demand(bitOf(key, bit), "the keys are not in ascending order");
		}
		this.joinBelow(bit);
		this.open.push(
			{ bit, top: treeHash([0, key.length], key, leafValue(record)) });
		this.last = key;
	}

	/** @param {number} bit */
	joinBelow(bit) {
		const { open } = this;
		while (open.length > 1 && open[open.length - 1].bit > bit) {
			const [left, right] = open.slice(-2);
			left.top = treeHash([1], fixed(right.bit, 2), left.top, right.top);
			open.pop();
		}
	}

	root() {
		this.joinBelow(-1);
		return this.open[0].top;
	}
}
