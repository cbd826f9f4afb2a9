// The descriptions of a proposal's payments and contract calls. parts/effects.js loads them on demand.
import { chainName } from "../lib/chain-name.js";
import { h } from "../lib/dom.js";
import { ask } from "../lib/session.js";
import { t } from "../lib/words.js";
import { chainStatuses } from "../parts/chain-notices.js";
import { isCall, isOnChain } from "../protocol/actions.js";
import { CallView } from "./call.js";
import { digest } from "./digest.js";
import { lookUp } from "./lookups.js";
import { describePayment, foldedPayment, paymentList, paymentsHeadline, SENTENCES_MAX } from "./payments.js";
import { repeatNotices } from "./repeats.js";
import { simulation } from "./simulation.js";

export { lossConfirmation } from "./losses.js";
export { repeatConfirmation, repeatNotices } from "./repeats.js";
export { cancellationNotice, waitingNotice } from "./simulation.js";

/** @import { Action, Chain, Effect } from "../lib/answers.js" */
/** @import { Child } from "../lib/dom.js" */
/** @import { Batch } from "./amounts.js" */
/** @import { Repeat } from "./repeats.js" */

/** Gives the first of some actions the description of all.
 * @param {Action[]} actions @param {Child} description @returns {[Action, Child][]} */
const together = (actions, description) => actions.map((each, i) => [each, i === 0 && description]);

/** A call that can change who controls the funds is never folded.
 * @param {CallView[]} calls @param {Batch} batch */
function shortGroups(calls, batch) {
	const folded = batch.actions.filter((each) => !calls.some(({ action, isOwn }) => isOwn && action === each));
	if (folded.length === 1 && !isCall(folded[0])) return [];
	return together(folded, digest(calls.filter(({ isOwn }) => !isOwn), batch));
}

/** Only consecutive payments form a list, so that the order of execution is visible.
 * @param {Batch} batch */
function fullGroups(batch) {
	/** @type {Action[][]} */
	const runs = [[]];
	for (const action of batch.actions)
		if (isCall(action)) runs.push([]);
		else runs.at(-1)?.push(action);
	return runs.filter(({ length }) => length > SENTENCES_MAX).flatMap((payments) =>
		together(payments, [
			h("p", "", t("batch.byTreasury", { chain: chainName(batch.chain) })),
			h("p", "", h("strong", "", paymentsHeadline(payments, batch))),
			...paymentList(payments, batch),
		]),
	);
}

/** Returns the function that describes a payment of an election's option.
 * @param {Action[]} actions of all options @param {Chain[]} chains */
export async function optionPayments(actions, chains) {
	const lookups = await lookUp(actions, chains);
	return (/** @type {Action} */ payment, /** @type {boolean} */ isShort) =>
		(isShort ? foldedPayment : describePayment)(payment, { actions: [payment], chain: `${payment.chain}`, chains, ...lookups });
}

/** @param {Action[]} all @param {Record<string, unknown>} subject identifies the actions in RPC calls
 * @param {{effects?: Effect[], repeats?: Repeat[], chains: Chain[], ahead: boolean, isShort: boolean, isQueued: boolean}} known */
export async function chainEffects(all, subject, { effects, repeats, chains, ahead, isShort, isQueued }) {
	const actions = all.filter(isOnChain);
	const chain = `${actions[0].chain}`;
	const run = ahead ? ask("action.simulate", subject).catch(() => null) : undefined;
	const [lookups, statuses] = await Promise.all([
		lookUp(actions, chains, run),
		actions.some(isCall) ? chainStatuses({ treasury: true }) : [],
	]);
	const batch = { actions, chain, chains, run, ...lookups, status: statuses.find((each) => each.chain === chain) };
	const calls = all.flatMap((action, i) => (isCall(action) ? new CallView(action, batch, effects?.[i]) : []));
	const described = new Map(isShort ? shortGroups(calls, batch) : fullGroups(batch));
	for (const call of calls) if (!described.has(call.action)) described.set(call.action, call.describe(isShort));
	for (const each of actions) if (!described.has(each)) described.set(each, describePayment(each, batch, isShort));
	const simulated = ahead && simulation(batch, isShort, isQueued);
	return { described, simulated: ahead && repeats ? h("div", "stack", repeatNotices(repeats), simulated) : simulated };
}
