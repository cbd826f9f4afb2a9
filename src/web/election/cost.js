// Costs of an election's options as text.
import { decimal, decimalMark } from "../lib/format.js";

/** @import { Integer } from "../lib/format.js" */
/** @import { Election } from "../protocol/election.js" */

/** The unit is the proposer's text. Cents have two digits: "12.50 EUR".
 * @param {Election} definition @param {Integer} amount */
export function cost({ decimals, unit }, amount) {
	const number = decimal(amount, decimals);
	const zero = decimals === 2 && number.at(-2) === decimalMark() ? "0" : "";
	return `${number}${zero} ${unit}`.trim();
}
