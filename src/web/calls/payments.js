// A list of payments, with its total in each asset.
import { chainName } from "../lib/chain-name.js";
import { h } from "../lib/dom.js";
import { decimal } from "../lib/format.js";
import { rich } from "../lib/words.js";
import { address } from "../parts/assets.js";
import { quiet } from "../parts/basics.js";
import { amountOf, series } from "./amounts.js";

/** @import { Action } from "../lib/answers.js" */
/** @import { Batch } from "./amounts.js" */

/** @param {Action[]} payments */
function totals(payments) {
	/** @type {Map<string | null, bigint>} */
	const sums = new Map();
	for (const { token, amount } of payments) sums.set(token, (sums.get(token) ?? 0n) + BigInt(amount));
	return [...sums];
}

/** @param {Action[]} payments @param {Batch} batch */
export const paymentsHeadline = (payments, batch) =>
	rich("batch.payments", {
		count: payments.length,
		total: series(totals(payments).map(([token, sum]) => amountOf(batch, sum, token))),
	});

/** The rows are grouped by asset, because two tokens can have the same symbol. Their numbers are
 * the order of execution.
 * @param {Action[]} payments @param {Batch} batch */
export const paymentList = (payments, batch) =>
	totals(payments).map(([token, sum]) => [
		h("ol", "numbered", payments.filter((each) => each.token === token).map((each) =>
			h("li", { value: batch.actions.indexOf(each) + 1 },
				h("strong", "", amountOf(batch, each.amount, token)), " → ", address(each.to)))),
		token && quiet(rich("does.exactly", { amount: decimal(sum), token: address(token) })),
	]);

/** Any contract can claim the symbol of a valuable token, so the token is marked as unverified.
 * @param {Action} payment @param {Batch} batch @param {boolean} isShort */
export const unlistedPayment = ({ amount, token, to }, batch, isShort) => [
	h("p", "", rich("does.transfer", {
		amount: h("strong", "", amountOf(batch, amount, token)), to: address(to), chain: chainName(batch.chain),
	})),
	h("p", "", rich("batch.unlisted", { token: address(token) })),
	!isShort && quiet(rich("does.exactly", { amount: decimal(amount), token: address(token) })),
];
