// Amounts of coins and tokens in a proposal. For a token that the treasury does not list, only the
// simulation has the decimals, and the page does not wait for it.
import { fill, h } from "../lib/dom.js";
import { t } from "../lib/words.js";
import { asset, isListed, money } from "../parts/assets.js";

/** @import { Action, Answers, Chain, ChainStatus } from "../lib/answers.js" */
/** @import { Child } from "../lib/dom.js" */
/** @import { Integer } from "../lib/format.js" */

/** @typedef {Answers["action.simulate"]} Run */
/** The node's data for the payments and calls `actions`. `run` is absent after the decision.
 * @typedef {{actions: Action[], chain: string, chains: Chain[], status?: ChainStatus,
 *	run?: Promise<Run | null>}} Batch */

const SYMBOL_LENGTH = 16;

/** @param {string | null | undefined} a @param {string | null | undefined} b */
export const isSameAddress = (a, b) => Boolean(a) && a?.toLowerCase() === b?.toLowerCase();

/** @param {{decimals?: number | null, symbol?: string | null}} token as its contract describes it */
export const claimedAsset = ({ decimals, symbol }) => ({
	places: decimals ?? 0,
	symbol: symbol?.slice(0, SYMBOL_LENGTH) || t(typeof decimals === "number" ? "asset.tokens" : "asset.units"),
});

/** An element with `fallback`, until the decimals of the token are known.
 * @param {Batch} batch @param {string | null} token
 * @param {(of: ReturnType<typeof asset>) => Child} draw @param {Child} [fallback] */
export function withAsset({ actions, chain, chains, run }, token, draw, fallback) {
	if (!token || isListed(chains, chain, token)) return h("span", "", draw(asset(chains, chain, token)));
	const element = h("span", "", fallback);
	run?.then((result) => {
		const found =
			result?.tokens?.find(({ address }) => isSameAddress(address, token)) ??
			result?.calls[actions.findIndex((each) => isSameAddress(each.token, token))];
		if (typeof found?.decimals === "number") fill(element, draw(claimedAsset(found)));
	});
	return element;
}

/** @param {Batch} batch @param {Integer} value @param {string | null} token */
export const amountOf = (batch, value, token = null) =>
	withAsset(batch, token, (of) => money(value, of), money(value, asset([], batch.chain, token)));

/** Commas would be confused with those in the numbers. @param {(Node | string)[]} parts */
export const series = (parts) => h("span", "series", parts.map((part, i) => [i > 0 && " · ", part]));
