// Table-driven codec for the canonical protobuf encoding of SPEC transactions
// 3. It checks the bounds of each field. The node validates combinations of
// fields.
import { concat, equal, fixed, fromHex, fromUtf8, Reader, toHex, toInteger,
	unsigned, utf8, varint } from "./bytes.js";
import { demand, Refusal } from "./errors.js";

/** @import { Bytes } from "./bytes.js" */

/**
 * How a field's value maps to the wire, where it is a bigint or bytes.
 * @typedef {object} Kind
 * @property {(value: any) => any} encode
 * @property {(wire: any) => any} decode
 * @property {boolean} [isVarint]
 * @property {boolean} [isMessage] Written even when it is empty.
 * @property {boolean} [isRequired] The default is not allowed.
 * @property {boolean} [isOptional] Decoding omits it instead of giving the default.
 * @property {number} [repeats] The value is a list of at most so many.
 * @property {(values: any[]) => any[]} [arrange] Puts that list in order.
 */
/** @typedef {Record<string, [number, Kind]>} Fields By ascending number. */

const VARINT = 0;
const SIZED = 2;
const NOT_IN_TEXT = /(?![\n\t])[\p{Cc}\p{Cs}]/u;
const NOT_IN_LINE = /[\p{Cc}\p{Cs}\u2028-\u202e\u2066-\u2069]/u;

/**
 * @template {{length: number}} T
 * @param {T} value
 * @param {number} most
 * @param {string} unit
 */
export function atMost(value, most, unit) {
	if (value.length > most)
		throw new Refusal("too_large",
			`${value.length} ${unit}; the limit is ${most}`);
	return value;
}

/** @param {number} bits @param {Kind["decode"]} decode @returns {Kind} */
function integer(bits, decode) {
	return { isVarint: true, encode: (value) => unsigned(value, bits), decode };
}

export const u32 = integer(32, Number);
export const u64 = integer(64, BigInt);
/** A signed integer in zigzag encoding. @type {Kind} */
export const sint64 = {
	isVarint: true,
	encode(value) {
		const isNegative = String(value).startsWith("-");
		const size = unsigned(typeof value === "number" ? Math.abs(value) :
			String(value).replace(/^-/, ""), 64);
		return unsigned(isNegative && size ? 2n * size - 1n : 2n * size, 64);
	},
	decode: (/** @type {bigint} */ wire) => (wire >> 1n) ^ -(wire & 1n),
};
// A time above Number.MAX_SAFE_INTEGER stays a bigint, to avoid rounding.
export const time = integer(64, (wire) =>
	wire > Number.MAX_SAFE_INTEGER ? wire : Number(wire));
/** @type {Kind} */
export const flag = {
	isVarint: true, encode: (value) => value ? 1n : 0n, decode: Boolean,
};

/** @param {readonly (string | null)[]} names Numbered from 1; null for an unused number.
 * @returns {Kind} */
export function named(names) {
	const reason = `expected one of ${names.filter(Boolean).join(", ")}`;
	return {
		isVarint: true,
		isRequired: true,
		encode(name) {
			demand(name && names.includes(name), reason);
			return BigInt(names.indexOf(name) + 1);
		},
		decode(wire) {
			demand(names[Number(wire) - 1], reason);
			return names[Number(wire) - 1];
		},
	};
}

/** @param {number} most Bytes. @returns {Kind} */
export function text(most, forbidden = NOT_IN_TEXT) {
	return {
		encode(value) {
			demand(typeof value === "string", "expected a string");
			const point = forbidden.exec(value)?.[0].codePointAt(0);
			const code = point?.toString(16).toUpperCase().padStart(4, "0");
			demand(!code, `the character U+${code} is not allowed`);
			return atMost(utf8(value), most, "bytes");
		},
		decode: fromUtf8,
	};
}

/** @param {number} most Bytes. */
export function line(most) {
	return text(most, NOT_IN_LINE);
}

/** A field of exactly `size` bytes, or null.
 * @param {number} size @returns {Kind} */
export function hex(size, prefix = "") {
	return {
		encode: (value) => value === "" ? concat() : fromHex(value, size),
		decode: (wire) => wire.length ? prefix + toHex(wire) : null,
	};
}

/** @param {number} most Bytes. @returns {Kind} */
export function data(most) {
	return {
		encode: (value) => atMost(fromHex(value), most, "bytes"),
		decode: toHex,
	};
}

/** Up to 256 bits, without leading zeros. @type {Kind} */
export const amount = {
	encode: (value) => fromHex(toHex(fixed(value, 32)).replace(/^(00)+/, "")),
	decode: (wire) => toInteger(atMost(wire, 32, "bytes")),
};

/** @param {Kind} kind @returns {Kind} */
export function required(kind) {
	return { ...kind, isRequired: true };
}

/** @param {Kind} kind @param {number} most @returns {Kind} */
export function repeated(kind, most) {
	return { ...kind, repeats: most };
}

/** @param {string[]} keys */
function sortKeys(keys) {
	const sorted = keys.map((key) => toHex(fromHex(key, 32))).sort();
	demand(new Set(sorted).size === sorted.length, "duplicate key");
	return sorted;
}

/** Public keys, written ascending. @param {number} most @returns {Kind} */
export function keySet(most) {
	return { ...repeated(hex(32), most), arrange: sortKeys };
}

/**
 * A set of numbers, written ascending in one field.
 * @param {Kind} kind
 * @param {number} most
 * @returns {Kind}
 */
export function packed(kind, most) {
	const list = packedList(kind, most);
	return { ...list, encode: (/** @type {unknown[]} */ values) =>
		joinVarints([...new Set(values.map(kind.encode))].sort((a, b) => Number(a - b)), most) };
}

/** @param {bigint[]} numbers @param {number} most */
function joinVarints(numbers, most) {
	return concat(...atMost(numbers, most, "entries").map(varint));
}

/** Numbers in their given order, in one field.
 * @param {Kind} kind @param {number} most @returns {Kind} */
export function packedList(kind, most) {
	return {
		encode: (/** @type {unknown[]} */ values) => joinVarints(values.map(kind.encode), most),
		decode(wire) {
			const reader = new Reader(wire);
			const values = [];
			while (reader.left && values.length < most)
				values.push(kind.decode(reader.varint()));
			reader.end();
			return values;
		},
	};
}

/** @param {number} number @param {Kind} kind */
function tagOf(number, kind) {
	return 8 * number + (kind.isVarint ? VARINT : SIZED);
}

/** @param {number} number @param {Kind} kind @param {unknown} value */
function encodeValue(number, kind, value) {
	const wire = kind.encode(value);
	const tag = varint(tagOf(number, kind));
	if (kind.isVarint)
		return wire ? concat(tag, varint(wire)) : [];
	return wire.length || kind.isMessage ?
		concat(tag, varint(wire.length), wire) : [];
}

/** @param {Kind} kind @param {unknown} value @returns {unknown[]} */
function occurrences(kind, value) {
	if (value === undefined || value === null)
		return [];
	if (!kind.repeats)
		return [value];
	demand(Array.isArray(value), "expected a list");
	atMost(value, kind.repeats, "entries");
	return kind.arrange?.(value) ?? value;
}

/** @param {string} field @param {[number, Kind]} row @param {unknown} value */
function encodeField(field, [number, kind], value) {
	try {
		const bytes = concat(...occurrences(kind, value)
			.map((each) => encodeValue(number, kind, each)));
		demand(bytes.length || !kind.isRequired, "the value is missing or zero");
		return bytes;
	} catch (error) {
		if (!(error instanceof Refusal) || error.field)
			throw error;
		throw new Refusal(error.name, `${field}: ${error.message}`, { field });
	}
}

/** @param {Fields} fields @param {Record<string, unknown>} value */
function encodeMessage(fields, value) {
	// A misspelt member would otherwise be signed as its default.
	for (const name of Object.keys(value))
		demand(name in fields, `unknown field ${name}`);
	return concat(...Object.entries(fields).map(([name, row]) =>
		encodeField(name, row, value[name])));
}

/** @param {Fields} fields @param {Bytes} bytes */
function decodeMessage(fields, bytes) {
	const reader = new Reader(bytes);
	const nextTag = () => reader.left ? Number(reader.varint()) : null;
	/** @type {Record<string, unknown>} */
	const value = {};
	let tag = nextTag();
	for (const [name, [number, kind]] of Object.entries(fields)) {
		const found = [];
		while (tag === tagOf(number, kind) &&
			found.length < (kind.repeats ?? 1)) {
			found.push(kind.decode(
				kind.isVarint ? reader.varint() : reader.sized()));
			tag = nextTag();
		}
		if (kind.repeats)
			value[name] = found;
		else if (found.length)
			value[name] = found[0];
		else if (!kind.isMessage && !kind.isOptional)
			value[name] = kind.decode(kind.isVarint ? 0n : concat());
	}
	demand(tag === null, "a field is unknown, repeated or out of order");
	return value;
}

/** @param {Fields} fields @returns {Kind} */
export function message(fields) {
	return {
		isMessage: true,
		encode: (value) => encodeMessage(fields, value),
		decode: (wire) => decodeMessage(fields, wire),
	};
}

/** A message whose fields are numbered from 1 in the given order.
 * @param {Record<string, Kind>} kinds */
export function inOrder(kinds) {
	return message(Object.fromEntries(Object.entries(kinds)
		.map(([name, kind], i) => [name, [i + 1, kind]])));
}

/** The name and value of the one member of a oneof. @param {object} value */
export function chosen(value) {
	const members = Object.entries(value).filter(([, each]) => each);
	demand(members.length === 1, "exactly one alternative must be set");
	return members[0];
}

/** @param {Kind} kind @param {Bytes} bytes */
export function decodeCanonical(kind, bytes) {
	const value = kind.decode(bytes);
	demand(equal(kind.encode(value), bytes), "the encoding is not canonical");
	return value;
}
