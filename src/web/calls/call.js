// The description of a contract call. Its arguments are decoded from the signed data, never by the node.
import { chainName } from "../lib/chain-name.js";
import { h } from "../lib/dom.js";
import { decimal } from "../lib/format.js";
import { rich, t, term } from "../lib/words.js";
import { address, money } from "../parts/assets.js";
import { facts, fold, notice, quiet, said } from "../parts/basics.js";
import { argumentText, decodeCall, knownSignature, readCall } from "../protocol/call-data.js";
import { amountOf, isSameAddress, withAsset } from "./amounts.js";
import { describeOwnCall, ownSignatures } from "./own-calls.js";
import { recipient } from "./payments.js";

/** @import { Action, Effect } from "../lib/answers.js" */
/** @import { Batch } from "./amounts.js" */

const APPROVE = "approve(address,uint256)";
/** The last argument of these functions is an amount, if the contract has decimals. */
const WITH_AMOUNT = [APPROVE, "transfer(address,uint256)", "transferFrom(address,address,uint256)"];
const APPROVALS = [APPROVE, "increaseAllowance(address,uint256)", "approve(address,address,uint160,uint48)"];
/** In hex: the largest value of an integer with 96 bits or more, or any value from 2^128. */
const UNLIMITED = /^(f{24,}|.{33,})$/;

/** @param {{name?: string}} parameter */
const label = ({ name }) => (name ? `${name}: ` : "");

export class CallView {
	/** @param {Action} action @param {Batch} batch @param {Effect} [effect] */
	constructor(action, batch, effect) {
		const reported = effect?.call;
		this.action = action;
		this.batch = batch;
		this.role = isSameAddress(action.target, batch.status?.safe) ? "safe" : (reported?.contract ?? "");
		/** Whether the target is one of the contracts that control the funds. */
		this.isOwn = !["", "token"].includes(this.role);
		const hint = this.isOwn && reported?.function
			? [`${reported.function}(${reported.arguments.map(({ type }) => type)})`]
			: [];
		this.read = readCall(action, [...ownSignatures(this.role), ...hint]);
		this.isProposersName = Boolean(this.read) && this.read?.canonical === decodeCall(action.signature ?? "", action.data)?.canonical;
		this.coins = BigInt(action.value ?? 0);
	}

	/** Whether the call lets somebody take tokens later, which no simulated balance shows. */
	isApproval() {
		return APPROVALS.includes(this.read?.canonical ?? "") && Boolean(this.read?.values.find((each) => typeof each === "bigint"));
	}

	isUnlimited() {
		const { canonical = "", values = [] } = this.read ?? {};
		if (canonical === "setApprovalForAll(address,bool)") return Boolean(values[1]);
		return APPROVALS.includes(canonical) && UNLIMITED.test(values.find((each) => typeof each === "bigint")?.toString(16) ?? "");
	}

	warnings() {
		const { kind, data } = this.action;
		// Contracts ignore surplus bytes, so one such byte must not hide an approval.
		const name = knownSignature(data, ownSignatures(this.role))?.split("(")[0];
		return [
			data && !this.read && (name ? t("call.irregular", { name }) : t("does.unreadable")),
			kind === "call" && !this.isOwn && t("does.asGateway"),
			this.role === "safe" && t("call.changesSafe"),
			this.isUnlimited() && t("call.unlimited"),
		].filter(Boolean);
	}

	/** @param {(amount: HTMLElement) => (Node | string)[]} phrase */
	tokenAmount(phrase) {
		const { read, batch, action } = this;
		if (!read || !WITH_AMOUNT.includes(read.canonical) || this.isUnlimited()) return null;
		return withAsset(batch, action.target, (of) => phrase(money(read.values.at(-1), of)));
	}

	/** @param {HTMLElement} amount @param {string | false | undefined} to */
	paid(amount, to) {
		return [": ", ...(to ? rich("batch.payment", { amount, to: recipient(to, this.batch) }) : [amount])];
	}

	headline() {
		const { read, action } = this;
		return h(
			"span",
			"",
			read ? said(read.name) : t("kind.treasury-call"),
			this.tokenAmount((amount) => this.paid(amount, read?.canonical !== APPROVE && read?.values.at(-2))),
			this.coins > 0n && this.paid(amountOf(this.batch, this.coins), !action.data && action.target),
		);
	}

	invocation() {
		const { read, action } = this;
		if (!read) return action.data && h("p", "change", h("code", "", `0x${action.data}`));
		const values = read.parameters.map((each, i, { length }) => {
			const text = label(each) + argumentText(each, read.values[i], label) + (i + 1 < length ? ", " : ")");
			// A left-to-right mark keeps right-to-left text from reordering the numbers after it.
			return h("bdi", { dir: "ltr" }, /\P{ASCII}/u.test(text) ? text.replace(/"(?=[,\])])/g, '"\u200e') : text);
		});
		return h("p", "change invocation", h("code", "", h("strong", "", read.name), values.length ? "(" : "()", values));
	}

	technical() {
		const { target, data, gas, code_hash, implementation } = this.action;
		const code = (/** @type {string | undefined} */ text) => text && h("code", "", text);
		return fold(
			t("details"),
			facts(
				[t("edit.target"), address(target)],
				[t("edit.signature"), code(this.read?.canonical)],
				[t("edit.data"), code(data)],
				[t("edit.gas"), decimal(gas)],
				[t("edit.code_hash"), code(code_hash)],
				[t("edit.implementation"), implementation && address(implementation)],
			),
		);
	}

	/** @param {boolean} isShort */
	describe(isShort) {
		const { action, batch, role, read } = this;
		const isByGateway = action.kind === "call";
		const contract = role ? h("strong", "", term("contract", role)) : address(action.target);
		return [
			h("p", "", rich(isByGateway ? "call.byGateway" : "call.byTreasury", { contract, chain: chainName(action.chain) })),
			isByGateway && describeOwnCall(role, action.data, batch),
			this.invocation(),
			read?.canonical === APPROVE &&
				this.tokenAmount((amount) => rich("call.allowance", { amount, spender: address(read.values[0]) })),
			this.coins > 0n && h("p", "", rich("does.value", { amount: amountOf(batch, this.coins) })),
			read && (this.isProposersName || !role) &&
				h("p", "", h("small", "", t(this.isProposersName ? "call.proposersName" : "call.usualName"))),
			...this.warnings().map((text) => notice("warn", text)),
			!isShort && action.require_true && quiet(t("does.requireTrue")),
			!isShort && this.technical(),
		];
	}
}
