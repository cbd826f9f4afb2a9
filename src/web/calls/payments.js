// Payments in the form "1,500 DAI to ADDRESS", and their totals in each asset.
import { chainName } from "../lib/chain-name.js";
import { h } from "../lib/dom.js";
import { decimal } from "../lib/format.js";
import { rich } from "../lib/words.js";
import { address } from "../parts/assets.js";
import { fold, quiet, said } from "../parts/basics.js";
import { checksumAddress } from "../protocol/evm.js";
import { amountOf, isUnverified, series } from "./amounts.js";
import { keyOf } from "./lookups.js";

/** @import { Action } from "../lib/answers.js" */
/** @import { Batch } from "./amounts.js" */

/** More payments are shown as a list. */
export const SENTENCES_MAX = 2;

/** Accounts choose their own names, so a name never replaces or precedes the address.
 * @param {string} to @param {Batch} batch */
export function recipient(to, { chain, names }) {
	const name = names?.get(keyOf(chain, to));
	return h("span", "", h("code", "recipient", checksumAddress(to)), name && [" ", rich("batch.name", { name: said(name) })]);
}

/** @param {Action} payment @param {Batch} batch */
const termsOf = ({ amount, token, to }, batch) =>
	({ amount: h("strong", "", amountOf(batch, amount, token)), to: recipient(to, batch) });

/** @param {Action} payment @param {Batch} batch */
const paymentLine = (payment, batch) => rich("batch.payment", termsOf(payment, batch));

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
			h("li", { value: batch.actions.indexOf(each) + 1 }, paymentLine(each, batch)))),
		token && quiet(rich("does.exactly", { amount: decimal(sum), token: address(token) })),
	]);

/** @param {Action} payment @param {Batch} batch */
export function describePayment(payment, batch, isShort = false) {
	const { amount, token } = payment;
	return [
		h("p", "", rich("does.transfer", { ...termsOf(payment, batch), chain: chainName(batch.chain) })),
		token && isUnverified(batch, token) && h("p", "", rich("batch.unlisted", { token: address(token) })),
		token && !isShort && quiet(rich("does.exactly", { amount: decimal(amount), token: address(token) })),
	];
}

/** A line that unfolds to the chain and the token. @param {Action} payment @param {Batch} batch */
export const foldedPayment = (payment, batch) => fold(paymentLine(payment, batch), describePayment(payment, batch));
