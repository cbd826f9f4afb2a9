// Encoding and decoding of bytes, hex, text and integers, as specified in
// doc/spec.
import { bytesToHex, hexToBytes } from "../vendor/hashes/utils.js";
import { demand, Refusal } from "./errors.js";

/** @typedef {Uint8Array<ArrayBuffer>} Bytes */
/** @typedef {number | bigint | string} Integer A string is decimal. */

/** @type {(bytes: Uint8Array) => string} */
export const toHex = bytesToHex;

/**
 * @param {unknown} text
 * @param {number} [size] The number of bytes, where it is fixed.
 * @returns {Bytes}
 */
export function fromHex(text, size) {
	demand(typeof text === "string", "hex digits are missing");
	const digits = text.replace(/^0x/i, "");
	demand(digits.length % 2 === 0 && !/[^0-9a-f]/i.test(digits),
		"expected an even number of hex digits");
	if (size !== undefined)
		demand(digits.length === 2 * size, `expected ${2 * size} hex digits`);
	return hexToBytes(digits);
}

/** @param {string} text @returns {Bytes} */
export function utf8(text) {
	return new TextEncoder().encode(text);
}

/** @param {Uint8Array} bytes */
export function fromUtf8(bytes) {
	// A leading U+FEFF is part of what was signed, so it stays.
	const options = { fatal: true, ignoreBOM: true };
	try {
		return new TextDecoder("utf-8", options).decode(bytes);
	} catch {
		throw new Refusal("malformed", "invalid UTF-8");
	}
}

/** Decodes a file as UTF-8, or as UTF-16 if it has a byte order mark. No encoding is guessed.
 * @param {Uint8Array} bytes */
export function decodeTextFile(bytes) {
	const encoding = { fffe: "utf-16le", feff: "utf-16be" }[toHex(bytes.subarray(0, 2))];
	try {
		const text = new TextDecoder(encoding, { fatal: true }).decode(bytes);
		// UTF-16 without a mark and UTF-32 can be valid in the chosen encoding, but contain zeros.
		if (!text.includes("\0"))
			return text;
	} catch {
		// Reported below.
	}
	throw new Refusal("malformed", "the file is neither UTF-8 nor UTF-16 with a byte order mark; save it as UTF-8",
		{ field: "encoding" });
}

/** Whether `decodeTextFile` has thrown this error. @param {unknown} error @returns {error is Refusal & {field: "encoding"}} */
export const isEncodingError = (error) => error instanceof Refusal && error.field === "encoding";

/** @param {...ArrayLike<number>} parts @returns {Bytes} */
export function concat(...parts) {
	const size = parts.reduce((sum, part) => sum + part.length, 0);
	const joined = new Uint8Array(size);
	let offset = 0;
	for (const part of parts) {
		joined.set(part, offset);
		offset += part.length;
	}
	return joined;
}

/** Not constant-time: do not use it for secrets.
 * @param {Uint8Array} a @param {Uint8Array} b */
export function equal(a, b) {
	return a.length === b.length && a.every((byte, i) => byte === b[i]);
}

/** @param {Uint8Array} bytes */
export function isZero(bytes) {
	return bytes.every((byte) => byte === 0);
}

/** Converts to an unsigned bigint. Throws if the value is inexact or too
 * large.
 * @param {Integer} value @param {number} bits */
export function unsigned(value, bits) {
	demand(/^\d{1,80}$/.test(String(value)) &&
		(typeof value !== "number" || Number.isSafeInteger(value)),
	"expected an exact non-negative integer");
	demand(BigInt(value) >> BigInt(bits) === 0n, `the value exceeds ${bits} bits`);
	return BigInt(value);
}

/** Big-endian. @param {Integer} value @param {number} size */
export function fixed(value, size) {
	const digits = unsigned(value, 8 * size).toString(16);
	return fromHex(digits.padStart(2 * size, "0"));
}

/** Big-endian. @param {Uint8Array} bytes */
export function toInteger(bytes) {
	return BigInt(`0x0${toHex(bytes)}`);
}

/** @param {Integer} value */
export function varint(value) {
	const bytes = [];
	let rest = unsigned(value, 64);
	for (; rest > 127n; rest >>= 7n)
		bytes.push(Number(rest & 127n) | 128);
	return concat(bytes, [Number(rest)]);
}

/** @param {Uint8Array} bytes */
export function blob(bytes) {
	return concat(fixed(bytes.length, 4), bytes);
}

/** A bounds-checked reader. It throws `malformed` instead of reading or
 * allocating beyond its input. */
export class Reader {
	/** @param {Bytes} bytes */
	constructor(bytes) {
		this.bytes = bytes;
		this.offset = 0;
	}

	get left() {
		return this.bytes.length - this.offset;
	}

	/** @param {number} size */
	take(size) {
		demand(size <= this.left, "the data is truncated");
		this.offset += size;
		return this.bytes.subarray(this.offset - size, this.offset);
	}

	/** @param {number} size */
	hex(size) {
		return toHex(this.take(size));
	}

	u8() {
		return this.take(1)[0];
	}

	u16() {
		return 0x100 * this.u8() + this.u8();
	}

	u32() {
		return 0x10000 * this.u16() + this.u16();
	}

	u64() {
		return toInteger(this.take(8));
	}

	/** Milliseconds since 1970. */
	time() {
		return Number(this.u64());
	}

	flag() {
		const byte = this.u8();
		demand(byte <= 1, "a flag is neither 0 nor 1");
		return byte === 1;
	}

	varint() {
		let value = 0n;
		for (let shift = 0n; shift < 70n; shift += 7n) {
			const byte = this.u8();
			value |= BigInt(byte & 127) << shift;
			if (byte < 128) {
				demand(byte || !shift, "a varint is not minimally encoded");
				return unsigned(value, 64);
			}
		}
		throw new Refusal("malformed", "a varint is too long");
	}

	blob() {
		return this.take(this.u32());
	}

	/** Reads bytes with a u8 length prefix. */
	short() {
		return this.take(this.u8());
	}

	/** Reads bytes with a varint length prefix. */
	sized() {
		return this.take(Number(this.varint()));
	}

	/**
	 * @template T
	 * @param {number | bigint} count
	 * @param {number} most
	 * @param {() => T} read
	 */
	list(count, most, read) {
		demand(count <= most, `a list has more than ${most} entries`);
		return Array.from({ length: Number(count) }, read);
	}

	end() {
		demand(this.left === 0, "unexpected trailing bytes");
	}
}
