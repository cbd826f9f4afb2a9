// Defaults for the calls of a proposal. The proposer sees them in the preview.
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
