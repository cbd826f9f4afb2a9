// The node's unverified data for payments: the symbols of unlisted tokens, and the names of recipients.
import { ask, session } from "../lib/session.js";
import { isListed } from "../parts/assets.js";
import { encodeActions } from "../protocol/actions.js";
import { holderAccount } from "../protocol/token.js";

/** @import { Action, Chain } from "../lib/answers.js" */
/** @import { Run } from "./amounts.js" */

/** A token as its contract describes it. @typedef {{decimals?: number | null, symbol?: string | null}} Claim */
/** The keys are from `keyOf`. A claim is a promise until it has arrived.
 * @typedef {{claims: Map<string, Claim | undefined | Promise<Claim | undefined>>, names: Map<string, string | null>}} Lookups */

/** The proposer chooses the number of tokens and recipients, and each costs a request. */
const LOOKUPS_MAX = 12;
const PATIENCE_MS = 1500;
const PROBE = { kind: "transfer", to: `0x${"11".repeat(20)}`, amount: 1 };

/** @param {bigint | string} chain @param {string} address */
export const keyOf = (chain, address) => `${chain} ${address.toLowerCase()}`;

/** Even a failing simulation describes its token. All visitors send the same payment, so the node can cache it.
 * @param {string} chain @param {string} token @returns {Promise<Claim | undefined>} */
export const claimOf = async (chain, token) =>
	(await ask("action.simulate", { type: "treasury", actions: encodeActions([{ ...PROBE, chain, token }]) })).calls[0];

/** @param {string} address */
async function nameAt(address) {
	const who = session.client.token ? { account: holderAccount(address) } : { address };
	return (await ask("member.get", { ...who, proof: false })).name;
}

/** @param {Action[]} payments @param {"token" | "to"} field */
const distinct = (payments, field) => [...new Map(payments.map((each) => [keyOf(each.chain, each[field]), each]))];

/** Waits only briefly, because a hanging RPC endpoint must not delay a ballot.
 * @param {Action[]} actions @param {Chain[]} chains @param {Promise<Run | null>} [run] of exactly these actions */
export async function lookUp(actions, chains, run) {
	/** @type {Lookups} */
	const { claims, names } = { claims: new Map(), names: new Map() };
	const payments = actions.filter(({ kind }) => kind === "transfer");
	const unlisted = payments.filter(({ chain, token }) => token && !isListed(chains, chain, token));
	/** @param {Action} payment @param {boolean} mayRequest */
	const read = async (payment, mayRequest) =>
		(await run)?.calls[actions.indexOf(payment)] ?? (mayRequest ? claimOf(payment.chain, payment.token) : undefined);
	const tokens = distinct(unlisted, "token").map(async ([key, payment], i) => {
		const claim = read(payment, i < LOOKUPS_MAX).catch(() => undefined);
		claims.set(key, claim);
		claims.set(key, await claim);
	});
	const recipients = distinct(payments, "to");
	const people = recipients.length > LOOKUPS_MAX ? [] : recipients.map(async ([key, { to }]) => names.set(key, await nameAt(to)));
	await Promise.race([
		// Without chains, the endpoint has already failed to respond in time.
		Promise.allSettled([...(chains.length ? tokens : []), ...people]),
		new Promise((resolve) => {
			setTimeout(resolve, PATIENCE_MS);
		}),
	]);
	return { claims, names };
}
