// Coins, tokens and addresses of EVM chains.
import { h } from "../lib/dom.js";
import { COIN_PLACES, decimal } from "../lib/format.js";
import { t } from "../lib/words.js";
import { wellKnownChain } from "../protocol/chains.js";
import { checksumAddress } from "../protocol/evm.js";
import { said } from "./basics.js";

/** @import { Chain } from "../lib/answers.js" */
/** @import { Integer } from "../lib/format.js" */

/** Shows an address in full, because forged addresses can match the start and
 * end of a real one.
 * @param {string} text */
export const address = (text) => h("code", "", checksumAddress(text));

/** @param {Chain[]} chains
 * @param {Integer} chain @param {string | null | undefined} token */
export const balanceOf = (chains, chain, token) =>
	chains
		.find((each) => each.chain === `${chain}`)
		?.balances.find(
			(each) => each.token?.toLowerCase() === token?.toLowerCase(),
		);

/** Whether the treasury's balances give the decimals of a token.
 * @param {Chain[]} chains @param {Integer} chain @param {string} token */
export const isListed = (chains, chain, token) =>
	typeof balanceOf(chains, chain, token)?.decimals === "number";

/** The decimals and symbol of a token, or of the native coin if `token` is
 * empty.
 * @param {Chain[]} chains
 * @param {Integer} chain @param {string | null | undefined} token
 * @returns {{places: number, symbol: string, unverified?: boolean}} */
export function asset(chains, chain, token) {
	const known = balanceOf(chains, chain, token);
	if (!token)
		return {
			places: COIN_PLACES,
			symbol: wellKnownChain(chain)?.coin ?? known?.symbol ?? t("asset.coins"),
		};
	if (typeof known?.decimals !== "number")
		return { places: 0, symbol: t("asset.units") };
	return {
		places: known.decimals,
		symbol: known.symbol ?? t("asset.tokens"),
		unverified: known.unverified,
	};
}

/** Any contract can claim the symbol of a valuable token, so the amount itself carries the mark.
 * @param {Integer} amount @param {ReturnType<typeof asset>} of */
export const money = (amount, { places, symbol, unverified }) =>
	h("span", "", decimal(amount, places), " ", said(symbol), unverified && ` (${t("asset.unverified")})`);
