// The short form of several payments and calls: a few lines that unfold. Warnings are never folded.
import { chainName } from "../lib/chain-name.js";
import { h } from "../lib/dom.js";
import { t } from "../lib/words.js";
import { fold, notice, said } from "../parts/basics.js";
import { amountOf, series } from "./amounts.js";
import { foldedPayment, paymentList, paymentsHeadline, SENTENCES_MAX } from "./payments.js";

/** @import { Batch } from "./amounts.js" */
/** @import { CallView } from "./call.js" */

const CALL_LINES = 5;

/** @param {CallView[]} calls @param {Batch} batch */
function callLines(calls, batch) {
	const lines = calls.map((call) => ({
		position: batch.actions.indexOf(call.action),
		line: fold(call.headline(), call.describe(true)),
	}));
	if (lines.length <= CALL_LINES) return lines;
	const names = [...new Set(calls.map(({ read }) => read?.name ?? "?"))];
	const coins = calls.reduce((sum, call) => sum + call.coins, 0n);
	const parts = [...names.map(said), ...(coins ? [amountOf(batch, coins)] : [])];
	const line = fold(
		[t("batch.calls", { count: calls.length }), " ", series(parts)],
		h("ol", "numbered", lines.map((each) => h("li", { value: each.position + 1 }, each.line))),
	);
	return [{ ...lines[0], line }];
}

/** @param {CallView[]} calls @param {Batch} batch whose payments are included */
export function digest(calls, batch) {
	const payments = batch.actions.filter(({ kind }) => kind === "transfer");
	const lines = callLines(calls, batch);
	if (payments.length <= SENTENCES_MAX)
		lines.push(...payments.map((each) => ({ position: batch.actions.indexOf(each), line: foldedPayment(each, batch) })));
	else
		lines.push({
			position: batch.actions.indexOf(payments[0]),
			line: fold(paymentsHeadline(payments, batch), paymentList(payments, batch)),
		});
	const byGateway = calls.some(({ action }) => action.kind === "call");
	const count = calls.filter((call) => call.isProposersName).length;
	return lines.length > 0 && [
		h("p", "", t(byGateway ? "batch.on" : "batch.byTreasury", { chain: chainName(batch.chain) })),
		h("div", "digest", lines.sort((a, b) => a.position - b.position).map(({ line }) => line)),
		calls.some((call) => call.isApproval()) && h("p", "", h("strong", "", t("batch.approval"))),
		count > 0 && h("small", "", t("batch.names", { count })),
		...[...new Set(calls.flatMap((call) => call.warnings()))].map((text) => notice("warn", text)),
	];
}
