// Parser for parameter values that are typed with their unit, as on the command line.
// doc/reference/parameter-values.md lists the spellings.
import { POINT_PLACES, TOKEN_PLACES, inUnit, parseDecimal } from "./format.js";
import { TWO_THIRDS_BP, isMajority, points, tokens } from "./units.js";

const WHOLE_BP = 10_000n;
/** @type {[bigint, string, ...string[]][]} */
const PERIODS = [
	[604_800_000n, "week", "w"],
	[86_400_000n, "day", "d"],
	[3_600_000n, "hour", "h"],
	[60_000n, "minute", "m", "min", "mins"],
	[1000n, "second", "s"],
	[1n, "millisecond", "ms"],
];

/** The word of an amount in the reader's language. @param {string} amount */
const wordOf = (amount) => amount.replace(/^[\d\s.,]+/, "");

/** @param {string} text @param {string[]} words @param {number} places */
function withSuffix(text, words, places) {
	for (const word of words.filter(Boolean)) {
		if (!text.toLowerCase().endsWith(word.toLowerCase())) continue;
		const value = parseDecimal(text.slice(0, -word.length), places);
		if (value !== null) return value;
	}
	return null;
}

/** "3M" is refused, because it could mean months. @param {string} text */
function parseDuration(text) {
	if (text.endsWith("M")) return null;
	for (const [ms, name, ...symbols] of PERIODS) {
		const translated = [1, 2].map((count) => wordOf(inUnit(count, name)));
		const thousandths = withSuffix(text, [name, `${name}s`, ...symbols, ...translated], 3);
		if (thousandths !== null && (thousandths * ms) % 1000n === 0n) return (thousandths * ms) / 1000n;
	}
	return null;
}

/** @param {string} text @param {boolean} mustBeExact */
function parseShare(text, mustBeExact) {
	const match = /^(\d+)\s*\/\s*(\d+)$/.exec(text);
	if (!match) return withSuffix(text, ["%"], 2) ?? withSuffix(text, ["bp"], 0);
	const [part, whole] = [BigInt(match[1]), BigInt(match[2])];
	if (!whole || whole > WHOLE_BP || part > whole) return null;
	if (3n * part === 2n * whole) return BigInt(TWO_THIRDS_BP);
	return mustBeExact && (part * WHOLE_BP) % whole ? null : (part * WHOLE_BP) / whole;
}

/** The stored value, or null if the text has no unit of this parameter.
 * @param {string} typed @param {{name: string, unit: string}} rule
 * @param {string} [symbol] of the network's token */
export function parseWithUnit(typed, { name, unit }, symbol = "") {
	const text = typed.trim();
	/** @param {typeof tokens} show @param {number} places */
	const translated = (show, places) =>
		[1n, 2n].map((count) => wordOf(show(count * 10n ** BigInt(Math.max(places, 0)))));
	if (/^[\d.,]*$/.test(text)) return null;
	switch (unit) {
		case "ms":
			return parseDuration(text);
		case "bp":
		case "bp or unset":
			return parseShare(text, isMajority(name));
		case "micro-tokens":
			return withSuffix(text, [symbol, "token", "tokens", ...translated(tokens, TOKEN_PLACES)], TOKEN_PLACES);
		case "milli-points":
			return withSuffix(text, ["point", "points", ...translated(points, POINT_PLACES)], POINT_PLACES);
		default:
			return withSuffix(text, [unit, unit.replace(/s$/, "")], 0);
	}
}
