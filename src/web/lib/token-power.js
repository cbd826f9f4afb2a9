// Access to the code in holder/, which only a network whose voting power comes from a
// token loads.
import { useToken } from "./format.js";
import { failedImport } from "./on-demand.js";
import { loadPhrases, rephrase, usePhrase } from "./words.js";

/** @import { Token } from "../protocol/token.js" */

/** `parts` is set before any page of such a network is shown.
 * @type {{parts?: typeof import("../holder/index.js")}} */
export const tokenPower = {};

/** The phrases that differ if nobody delegates. */
const WITH_BALANCES = /** @type {const} */ ([
	"holder.private",
	"holder.connectToSee",
	"holder.noTokens",
	"holder.reading",
	"holder.electorate",
	"holder.rules",
	"holder.noDelegation",
	"error.wallet_no_erc1271",
]);

/** Selects the token's units, and the phrases that differ on its network. Call it for every
 * page, because the language can change.
 * @param {Token} token */
export async function loadTokenPhrases({ source, decimals, unit_exponent, symbol }) {
	await loadPhrases("holder").catch(failedImport);
	if (source === "balances") for (const key of WITH_BALANCES) usePhrase(key, `balances.${key}`);
	useToken(decimals - unit_exponent);
	rephrase("unit.tokens", `{amount} ${symbol.replace(/[{|]/g, "_")}`);
}
