// Amounts of coins and tokens in a proposal. For a token that the treasury does not list, the decimals
// can arrive after the page is drawn.
import { fill, h } from "../lib/dom.js";
import { t } from "../lib/words.js";
import { asset, balanceOf, isListed, money } from "../parts/assets.js";
import { keyOf } from "./lookups.js";

/** @import { Action, Answers, Chain, ChainStatus } from "../lib/answers.js" */
/** @import { Child } from "../lib/dom.js" */
/** @import { Integer } from "../lib/format.js" */
/** @import { Claim, Lookups } from "./lookups.js" */

/** @typedef {Answers["action.simulate"]} Run */
/** The node's data for the payments and calls `actions`. `run` is absent after the decision.
 * @typedef {{actions: Action[], chain: string, chains: Chain[], status?: ChainStatus,
 *	run?: Promise<Run | null>} & Partial<Lookups>} Batch */

const SYMBOL_LENGTH = 16;

/** @param {string | null | undefined} a @param {string | null | undefined} b */
export const isSameAddress = (a, b) => Boolean(a) && a?.toLowerCase() === b?.toLowerCase();

/** Whether only a proposer vouches for the token. @param {Batch} batch @param {string} token */
export const isUnverified = ({ chains, chain }, token) =>
	!isListed(chains, chain, token) || Boolean(balanceOf(chains, chain, token)?.unverified);

/** @param {Claim} token */
export const claimedAsset = ({ decimals, symbol }) => ({
	places: decimals ?? 0,
	symbol: symbol?.slice(0, SYMBOL_LENGTH) || t(typeof decimals === "number" ? "asset.tokens" : "asset.units"),
});

/** An element with `fallback`, until the decimals of the token are known.
 * @param {Batch} batch @param {string | null} token
 * @param {(of: ReturnType<typeof asset>) => Child} draw @param {Child} [fallback] */
export function withAsset({ chain, chains, run, claims }, token, draw, fallback) {
	if (!token || isListed(chains, chain, token)) return h("span", "", draw(asset(chains, chain, token)));
	const element = h("span", "", fallback);
	/** @param {Claim} [found] */
	function show(found) {
		if (typeof found?.decimals === "number") fill(element, draw({ ...claimedAsset(found), unverified: true }));
	}
	const claim = claims?.get(keyOf(chain, token)) ??
		run?.then((result) => result?.tokens?.find(({ address }) => isSameAddress(address, token)));
	if (claim instanceof Promise) claim.then(show);
	else show(claim);
	return element;
}

/** @param {Batch} batch @param {Integer} value @param {string | null} token */
export const amountOf = (batch, value, token = null) =>
	withAsset(batch, token, (of) => money(value, of), money(value, asset([], batch.chain, token)));

/** Commas would be confused with those in the numbers. @param {(Node | string)[]} parts */
export const series = (parts) => h("span", "series", parts.map((part, i) => [i > 0 && " · ", part]));
