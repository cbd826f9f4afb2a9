// The node's reports on whether and when a proposal can be carried out, which are not verified.
import { fill, h } from "../lib/dom.js";
import { decimal, moment } from "../lib/format.js";
import { rich, t, term } from "../lib/words.js";
import { address, asset, isListed, money } from "../parts/assets.js";
import { fold, notice, quiet, said } from "../parts/basics.js";
import { concise } from "../parts/concise.js";
import { change } from "../parts/effects.js";
import { argumentsOf } from "../protocol/abi.js";
import { amountOf, claimedAsset, isSameAddress, isUnverified, series } from "./amounts.js";

/** @import { Change } from "../lib/answers.js" */
/** @import { Child } from "../lib/dom.js" */
/** @import { Phrase } from "../lib/words.js" */
/** @import { Batch, Run } from "./amounts.js" */

/** @typedef {{cause: string, reason: string, next_ms: string | null, last_ms: string | null,
 *	set_aside: boolean, stop_requested: boolean}} Waiting */

/** @param {Change} changed */
const tokenOf = ({ kind, contract }) => (kind === "tokens" ? contract : null);

/** Any contract can claim the symbol of a valuable token. @param {Change} changed @param {Batch} batch */
const isUnknown = (changed, batch) => changed.kind === "tokens" && isUnverified(batch, `${changed.contract}`);

/** These amounts need no mark of their own, because they follow a label or the token's address.
 * @param {Change} changed @param {Batch} batch */
function assetOf(changed, { chains, chain }) {
	const token = tokenOf(changed);
	return token && !isListed(chains, chain, token) ? claimedAsset(changed) : { ...asset(chains, chain, token), unverified: false };
}

/** @param {Change} changed @param {Batch} batch @param {Child} label */
function beforeAndAfter(changed, batch, label) {
	const { kind, before, after } = changed;
	const token = tokenOf(changed);
	/** @param {string} value */
	function show(value) {
		if (kind === "coins" || kind === "tokens") return money(value, assetOf(changed, batch));
		return kind === "paused" ? t(Number(value) ? "yes" : "no") : h("code", "", value);
	}
	return h("div", "field", quiet(label, token && [" · ", t("trial.token"), " ", address(token)]), change(show(before), show(after)));
}

/** The differences of the treasury's balances, in one line.
 * @param {Change[]} changes @param {Batch} batch */
function differences(changes, batch) {
	/** @param {Change} changed */
	function signed(changed) {
		const gain = BigInt(changed.after) - BigInt(changed.before);
		return h("span", "", gain < 0n ? "−" : "+", money(gain < 0n ? -gain : gain, assetOf(changed, batch)));
	}
	const unknown = changes.filter((each) => isUnknown(each, batch));
	const parts = changes.filter((each) => !unknown.includes(each)).map(signed);
	if (unknown.length) parts.push(h("span", "", t("trial.unlisted"), " ", series(unknown.map(signed))));
	return [t("trial.balances"), " ", series(parts)];
}

/** On a ballot, the balances of plain payments would only repeat their total.
 * @param {Run} run @param {Batch} batch @param {boolean} isShort */
function balances({ ok, traced, treasury }, batch, isShort) {
	const rows = treasury.map((each) => beforeAndAfter(each, batch, t("treasury.title")));
	if (!ok || !traced) return isShort ? [] : rows;
	const isComplete = traced === "complete";
	if (!rows.length) return [quiet(t(isComplete ? "trial.unchanged" : "trial.untraced"))];
	return [
		...(isShort ? [fold(differences(treasury, batch), rows)] : rows),
		!isComplete && quiet(t("trial.partial")),
	];
}

const SHORTFALL = /^(?:ERC20)?InsufficientBalance\((?:0x\w+, )?(\d+), (\d+)\)/;

/** The errors of ERC-6093 for a failed transfer of an NFT. The node reports them in hexadecimal.
 * @type {[string, Phrase][]} */
const NFT_ERRORS = [
	["ERC721NonexistentToken(uint256)", "trial.nftUnknown"],
	["ERC721IncorrectOwner(address,uint256,address)", "trial.nftForeign"],
	["ERC721InsufficientApproval(address,uint256)", "trial.nftForeign"],
	["ERC721InvalidReceiver(address)", "trial.nftRefused"],
];

/** Explains a reason that is not written for people. @param {string} reason */
function explanation(reason) {
	const target = /^CodeChanged\((0x[\da-f]{40})\)/i.exec(reason)?.[1];
	if (target) return rich("trial.noCode", { address: address(target) });
	const selector = /^0x([\da-f]{8})/i.exec(reason)?.[1];
	return selector && t(NFT_ERRORS.find(([signature]) => argumentsOf(selector, signature))?.[1] ?? "trial.undecoded");
}

/** A lack of funds is the most common failure. Its amounts have a unit only if all actions pay one asset.
 * @param {string} reason @param {Batch} batch */
function failure(reason, batch) {
	const explained = explanation(reason);
	if (explained) return [h("p", "", explained), fold(t("details"), h("code", "", said(reason)))];
	const [, has, needs] = SHORTFALL.exec(reason) ?? [];
	const token = batch.actions[0].token;
	if (!has || !batch.actions.every((each) => each.kind === "transfer" && each.token === token))
		return h("code", "", said(reason));
	return h("p", "", rich("trial.short", { has: amountOf(batch, has, token), needs: amountOf(batch, needs, token) }));
}

/** @param {Waiting} waiting */
function waitingLines({ cause, reason, next_ms, last_ms, set_aside, stop_requested }) {
	if (cause === "cancellation" || cause === "freeze") return [term("waiting", cause)];
	return [
		cause === "failure" && t("outcome.failing"),
		SHORTFALL.test(reason) && t("waiting.funds"),
		cause === "order" && t("waiting.order"),
		next_ms ? t("outcome.delayed", { time: moment(next_ms) }) : t("waiting.next"),
		next_ms && set_aside && t("waiting.early"),
		last_ms && t(set_aside ? "waiting.last" : "waiting.least", { time: moment(last_ms) }),
		stop_requested && t("waiting.stop"),
	];
}

/** The simulation on the same page gives the details of a failure.
 * @param {{state: string, waiting?: Waiting}} execution without `waiting` if the node knows no cause */
export const waitingNotice = ({ waiting }) =>
	notice("warn", waiting && h("p", "", waitingLines(waiting).filter(Boolean).join(" ")), h("p", "", t("waiting.warning")));

/** The beginnings of the node's causes (`cause_text` in chain_methods.c). @type {[string, Phrase][]} */
const CANCELLATIONS = [
	["the guards stopped it", "cancelled.guards"],
	["it was not executed before its deadline", "cancelled.deadline"],
	["the validators cancelled it", "cancelled.validators"],
];

/** Advises a new proposal only where the node does, because the decision may otherwise have been executed.
 * @param {{cause?: string}} execution a cancelled chain batch */
export function cancellationNotice({ cause = "" }) {
	const phrase = CANCELLATIONS.find(([start]) => cause.startsWith(start))?.[1];
	return notice(
		"warn",
		h("p", "", t(phrase ?? "outcome.cancelled"), cause.endsWith("propose its actions again") && ` ${t("cancelled.again")}`),
		cause && !phrase && h("p", { lang: "en" }, said(cause)),
	);
}

/** The gateway executes a call that returns false, unless the action requires
 * true. That is never presented as a success.
 * @param {Run} run @param {Batch} batch @param {boolean} omitsSuccess */
function verdict(run, batch, omitsSuccess) {
	if (!run.ok) return notice("bad", t("trial.fails"), failure(run.reason, batch));
	if (run.calls.some((each) => each.ok === false))
		return notice("bad", t("trial.false"));
	if (run.frozen) return notice("bad", t("trial.frozen"));
	if (run.calls.some((each) => each.returned === 0))
		return notice("warn", t("trial.zero"));
	return !omitsSuccess && quiet(t("trial.ok"), " ", run.held && t("trial.held"));
}

/** Notes for which an action needs its simulation.
 * @param {Run} run @param {Batch} batch */
function callNotes(run, { actions }) {
	const isUnchecked = actions.some(({ kind, require_true }, i) =>
		kind === "call" && !require_true && run.calls[i]?.boolean && run.calls[i].returned === 1);
	const amounts = actions.map((action, i) => {
		const { data = "" } = action;
		const { decimals } = run.calls[i] ?? {};
		if (decimals === undefined) return null;
		const limit = argumentsOf(data, "setLimit(address,uint112)");
		return limit && rich("trial.limit", { amount: decimal(limit.integer(1), decimals), token: address(limit.address(0)) });
	});
	return [
		isUnchecked && notice("warn", t(run.checks_results ? "trial.unchecked" : "trial.cannotCheck")),
		...amounts.map((each) => each && h("p", "", each)),
	];
}

/** The recipients' balances are folded if there are many. @param {Run} run @param {Batch} batch */
function otherChanges({ changes, treasury }, batch) {
	const rows = changes
		.filter((each) => !treasury.some((own) => isSameAddress(own.holder, each.holder) && tokenOf(own) === tokenOf(each)))
		.map((each) => beforeAndAfter(each, batch, [
			term("trial", each.kind), " ", h("code", "", each.holder ?? each.key ?? each.contract),
		]));
	return rows.length > 2 ? fold(t("trial.others"), rows) : rows;
}

/** A queued proposal has the state of its execution, which a cached simulation could contradict.
 * @param {Batch} batch @param {boolean} isShort @param {boolean} isQueued */
export function simulation(batch, isShort, isQueued) {
	const place = h("div", "stack", !isShort && quiet(t("form.working")));
	batch.run?.then((run) => {
		if (!run) return fill(place, quiet(t("trial.none")));
		const notes = [verdict(run, batch, isShort || isQueued), ...callNotes(run, batch), ...balances(run, batch, isShort)];
		return isShort ? fill(place, [...concise(notes).children]) : fill(place, notes, otherChanges(run, batch));
	});
	return place;
}
