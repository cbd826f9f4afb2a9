// Preparation of a proposal's actions for EVM chains: a check of the recipients,
// and defaults for calls. The proposer sees the defaults in the preview.
import { argumentsOf } from "../protocol/abi.js";
import { encodeActions } from "../protocol/actions.js";
import { Mistake } from "./mistake.js";
import { ask } from "./session.js";

/** @import { Action, SimulatedCall } from "./answers.js" */

// The same figures as in src/cli/signing/call_defaults.c, which explains them.
const BATCH_GAS = 12_000_000n;
const PAYMENT_GAS = 600_000n;
const TRANSACTION_GAS = 21_000n;
const REPRICING_FACTOR = 5n;
const RESERVE_GAS = 150_000n;
const GAS_STEP = 10_000n;

const NO_HASH = "0".repeat(64);
const TRANSFER_DIGITS = 2 * 68;
// Addresses up to this one are zero or reserved for precompiled contracts.
const PRECOMPILE_LAST = 0x100n;

/** @param {Action} call */
function callBurns({ target, data, value }) {
	const transfer =
		data.length >= TRANSFER_DIGITS &&
		argumentsOf(data, "transfer(address,uint256)");
	return transfer
		? transfer.integer(0) <= PRECOMPILE_LAST || transfer.integer(0) === BigInt(target)
		: BigInt(value ?? 0) > 0n && BigInt(target) === 0n;
}

/** Throws if an action pays to an address that nobody can control. Networks with
 * an older protocol version would accept it. Returns whether a payment goes to the
 * gateway, the treasury or its Safe, which is probably a mistake but loses nothing.
 * @param {Action[]} actions */
export async function checkRecipients(actions) {
	const payments = actions.filter(({ kind }) => kind === "transfer");
	const chains = payments.length
		? await ask("chain.status").catch(() => [])
		: [];
	const treasury = payments.some(({ token }) => token)
		? await ask("treasury.get").catch(() => null)
		: null;
	/** The native coin is exempt, because a wrapped coin accepts it as a deposit.
	 * @param {Action} payment */
	const paysToToken = ({ chain, token, to }) =>
		token &&
		treasury?.chains
			.find((each) => each.chain === `${chain}`)
			?.balances.some((each) => each.token && BigInt(each.token) === BigInt(to));
	/** @param {Action} payment */
	function paymentBurns({ chain, token, to }) {
		const ours = chains.find((each) => each.chain === `${chain}`)?.contracts;
		if (BigInt(to) <= PRECOMPILE_LAST) return true;
		return [token, token && ours?.token, ours?.vault, ours?.parameters].some(
			(each) => each && BigInt(each) === BigInt(to),
		);
	}
	if (
		payments.some(paymentBurns) ||
		payments.some(paysToToken) ||
		actions.some((each) => each.kind === "call" && callBurns(each))
	)
		throw new Mistake("error.unusable_recipient");
	return payments.some(({ chain, to }) => {
		const status = chains.find((each) => each.chain === `${chain}`);
		return [status?.contracts?.gateway, status?.contracts?.treasury, status?.safe].some(
			(each) => each && BigInt(each) === BigInt(to),
		);
	});
}

/** An equal share of the gas that the other actions leave.
 * @param {Action[]} actions */
function gasShare(actions) {
	const open = actions.filter(({ kind, gas }) => kind === "call" && !gas);
	const left = actions.reduce(
		(rest, { kind, gas }) =>
			rest - (kind === "transfer" ? PAYMENT_GAS : BigInt(gas ?? 0)),
		BATCH_GAS,
	);
	if (open.length && left < open.length) throw new Mistake("call.noDefaults");
	return left / BigInt(open.length || 1);
}

/** @param {SimulatedCall | undefined} result @param {bigint} share */
function gasFor(result, share) {
	if (!result?.gas_used || result.reverted) throw new Mistake("call.noDefaults");
	const used = BigInt(result.gas_used) - TRANSACTION_GAS;
	const gas = REPRICING_FACTOR * used + RESERVE_GAS;
	const rounded = gas + GAS_STEP - (gas % GAS_STEP);
	return rounded < share ? rounded : share;
}

/** Tokens such as USDT have the selectors of ERC-20 but return nothing.
 * An unknown function that returns 0 or 1 may return a number, so the result
 * alone does not change a call whose other values the proposer has chosen.
 * @param {SimulatedCall | undefined} result @param {Action} action */
const returnsBoolean = (result, { gas, code_hash }) =>
	(result?.returned !== undefined && (result.boolean || !gas || !code_hash)) ||
	Boolean(result?.boolean && (result.reverted || !result.gas_used));

/** Fills in `gas`, `code_hash` and `require_true` where a call omits them.
 * @param {Action[]} actions @param {string} type @returns {Promise<Action[]>} */
export async function completeCalls(actions, type) {
	/** @param {Action} action */
	const isOpen = ({ kind, gas, code_hash, require_true }) =>
		kind === "call" && (!gas || !code_hash || require_true === undefined);
	if (!actions.some(isOpen)) return actions;
	const share = gasShare(actions);
	const onChain = actions.filter(({ kind }) => ["call", "transfer"].includes(kind));
	const probes = onChain.map((each) =>
		isOpen(each)
			? { ...each, gas: each.gas || share, code_hash: each.code_hash || NO_HASH }
			: each,
	);
	const run = await ask("action.simulate", {
		type,
		actions: encodeActions(probes),
	}).catch(() => null);
	return actions.map((action) => {
		if (!isOpen(action)) return action;
		const result = run?.calls[onChain.indexOf(action)];
		const code_hash = action.code_hash || result?.code_hash;
		if (!code_hash) throw new Mistake("call.noDefaults");
		return {
			...action,
			code_hash,
			gas: action.gas || gasFor(result, share),
			require_true:
				action.require_true ??
				(Boolean(run?.checks_results) && returnsBoolean(result, action)),
		};
	});
}
