// Access to the code in holder/, which only a network whose voting power comes from a
// token loads.
import { useToken } from "./format.js";
import { failedImport } from "./on-demand.js";
import { loadPhrases, rephrase } from "./words.js";

/** @import { Token } from "../protocol/token.js" */

/** `parts` is set before any page of such a network is shown.
 * @type {{parts?: typeof import("../holder/index.js")}} */
export const tokenPower = {};

/** Selects the token's units, and the phrases that differ on its network. Call it for every
 * page, because the language can change.
 * @param {Token} token */
export async function loadTokenPhrases({ decimals, unit_exponent, symbol }) {
	await loadPhrases("holder").catch(failedImport);
	useToken(decimals - unit_exponent);
	rephrase("unit.tokens", `{amount} ${symbol.replace(/[{|]/g, "_")}`);
}
