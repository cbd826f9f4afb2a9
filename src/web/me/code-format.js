// The recovery code: a seed and a checksum in Crockford's base 32. Members keep it on
// paper, so the format can never change.
import { concat, fromHex, toInteger } from "../protocol/bytes.js";
import { hash } from "../protocol/hash.js";

const ALPHABET = "0123456789ABCDEFGHJKMNPQRSTVWXYZ";
const CHECKSUM_BYTES = 3;
export const CODE_LENGTH = 56;
/** Pairs of valid characters that look alike in handwriting. */
const LOOK_ALIKE = ["5S", "8B", "2Z", "6G", "0D", "0Q", "17", "VY"];

/** Returns the code without separators. @param {string} seed */
export function encodeCode(seed) {
	const bytes = fromHex(seed, 32);
	const checksum = hash("bcai-gov/recovery-code/1", bytes).slice(0, CHECKSUM_BYTES);
	return toInteger(concat(bytes, checksum))
		.toString(32)
		.padStart(CODE_LENGTH, "0")
		.replace(/./g, (digit) => ALPHABET[parseInt(digit, 32)]);
}

/** Removes separators, and replaces the letters that the alphabet omits. @param {string} text */
export const normaliseCode = (text) =>
	text
		.normalize("NFKC")
		.toUpperCase()
		.replace(/[^0-9A-Z]/g, "")
		.replace(/O/g, "0")
		.replace(/[IL]/g, "1")
		.replace(/U/g, "V");

/** @param {string} code */
function seedIfValid(code) {
	const value = [...code].reduce((sum, each) => 32n * sum + BigInt(ALPHABET.indexOf(each)), 0n);
	const seed = (value >> BigInt(8 * CHECKSUM_BYTES)).toString(16).padStart(64, "0");
	return encodeCode(seed) === code ? seed : null;
}

/** Returns the seed, or null. The checksum also corrects one look-alike. @param {string} text */
export function decodeCode(text) {
	const code = normaliseCode(text);
	if (code.length !== CODE_LENGTH) return null;
	const variants = [...code].flatMap((each, i) =>
		LOOK_ALIKE.filter((pair) => pair.includes(each)).map(
			(pair) => code.slice(0, i) + pair.replace(each, "") + code.slice(i + 1),
		),
	);
	return [code, ...variants].map(seedIfValid).find(Boolean) ?? null;
}
