// A reader for the arguments in an EVM contract call's data.
import { fromHex, Reader, toHex, toInteger } from "./bytes.js";
import { demand } from "./errors.js";
import { selector } from "./evm.js";

/** @import { Bytes } from "./bytes.js" */

const WORD = 32;

/** An ABI tuple. Its methods take the index of a word, and throw a Refusal if
 * the data is too short. */
export class Tuple {
	/** @param {Bytes} bytes */
	constructor(bytes) {
		this.data = bytes;
	}

	/** @param {number} index */
	word(index) {
		return new Reader(this.data.subarray(index * WORD)).take(WORD);
	}

	/** @param {number} index */
	integer(index) {
		return toInteger(this.word(index));
	}

	/** @param {number} index */
	address(index) {
		demand(this.integer(index) >> 160n === 0n, "invalid address");
		return `0x${toHex(this.word(index).subarray(12))}`;
	}

	/** The tuple at the offset that the word contains. @param {number} index */
	tuple(index) {
		return new Tuple(this.data.subarray(Number(this.integer(index))));
	}

	/** @param {number} index */
	bytes(index) {
		const tail = this.tuple(index);
		return new Reader(tail.data.subarray(WORD)).take(Number(tail.integer(0)));
	}

	/** @param {number} index */
	addresses(index) {
		const tail = this.tuple(index);
		const length = Number(tail.integer(0));
		demand(length < tail.data.length / WORD, "the list is truncated");
		return Array.from({ length }, (_, i) => tail.address(i + 1));
	}
}

/** The arguments, or null if `data` does not call that function.
 * @param {string} data In hex. @param {string} signature */
export function argumentsOf(data, signature) {
	const bytes = fromHex(data);
	return toHex(bytes.subarray(0, 4)) === selector(signature) ?
		new Tuple(bytes.subarray(4)) : null;
}
