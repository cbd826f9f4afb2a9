// Defaults for the calls of a proposal. The proposer sees them in the preview.
import { ACTIONS_MAX, actionsMax, encodeActions, isCall, isOnChain } from "./actions.js";
import { BatchRefused, checkContracts, checkLimits, treasuries } from "./safe-batch.js";

/** @import { Action } from "./actions.js" */
/** @import { Client } from "./client.js" */
/** @typedef {{ok: boolean | null, implementation: string | null, gas_used: string | null,
 *   reverted?: boolean, returned?: number, boolean?: boolean,
 *   code_hash?: string, decimals?: number}} SimulatedCall */

// The same figures as in src/cli/signing/call_defaults.c, which explains them.
const BATCH_GAS = 12_000_000n;
const PAYMENT_GAS = 600_000n;
const LISTED_PAYMENT_GAS = 187_500n;
const TRANSACTION_GAS = 21_000n;
const REPRICING_FACTOR = 5n;
const RESERVE_GAS = 150_000n;
const GAS_STEP = 10_000n;

const NO_HASH = "0".repeat(64);
/** transfer, approve and transferFrom, for which the treasury itself refuses the result false. */
const ERC20 = /^(0x)?(a9059cbb|095ea7b3|23b872dd)/i;

const outOfGas = () =>
	new BatchRefused("gas", `out of gas: the actions need more than ${BATCH_GAS}`, { expected: Number(BATCH_GAS) });

/** The gas that the other actions leave for the calls that omit it.
 * @param {Action[]} actions */
function gasLeft(actions) {
	/** @param {Action} action */
	function reserved(action) {
		if (isCall(action))
			return BigInt(action.gas ?? 0);
		if (actions.length > ACTIONS_MAX)
			return LISTED_PAYMENT_GAS;
		return action.kind === "transfer" ? PAYMENT_GAS : 0n;
	}
	return actions.reduce((rest, action) => rest - reserved(action), BATCH_GAS);
}

/** @param {string} found */
const simulationFailed = (found) => new BatchRefused("simulation", `the simulation failed: ${found}`, { found });

/** The gas that a call needs at least, and its usual margin. Without a measurement, all gas is margin.
 * @param {Action} action @param {SimulatedCall | undefined} result
 * @param {{ok?: boolean, reason: string}} run @param {bigint} left The call's gas in that run. */
function needOf(action, result, run, left) {
	const used = BigInt(result?.gas_used ?? 0);
	if (used && !result?.reverted) {
		const least = used > TRANSACTION_GAS ? used - TRANSACTION_GAS : 0n;
		const gas = REPRICING_FACTOR * least + RESERVE_GAS;
		return { action, least, margin: gas + GAS_STEP - (gas % GAS_STEP) - least };
	}
	if (run.ok)
		return { action, least: 0n, margin: left };
	if (result && action.fallback_gas)
		return { action, least: BigInt(action.fallback_gas), margin: 0n };
	throw used >= left - left / 8n ? outOfGas() : simulationFailed(run.reason);
}

/** Reduces the margins in proportion if they do not fit.
 * @param {ReturnType<typeof needOf>[]} needs @param {bigint} left */
function assignGas(needs, left) {
	const spare = needs.reduce((rest, { least }) => rest - least, left);
	const margins = needs.reduce((sum, { margin }) => sum + margin, 0n);
	if (needs.length && spare < 0n)
		throw outOfGas();
	const isReduced = needs.length > 0 && margins > spare;
	return { isReduced, limits: new Map(needs.map(({ action, least, margin }) =>
		[action, least + (isReduced ? margin * spare / margins : margin)])) };
}

/** Tokens such as USDT have the selectors of ERC-20 but return nothing.
 * An unknown function that returns 0 or 1 may return a number, so the result
 * alone changes neither a treasury call nor a call whose other values the proposer has chosen.
 * @param {SimulatedCall | undefined} result @param {Action} action */
const returnsBoolean = (result, { kind, gas, code_hash, data = "" }) =>
	(result?.returned !== undefined && (result.boolean || kind === "call" && (!gas || !code_hash))) ||
	Boolean(result?.boolean && (result.reverted || !result.gas_used) && (kind === "call" || !ERC20.test(data)));

/** @param {Action} action */
const isOpen = (action) => isCall(action) && (!action.gas || !action.code_hash || action.require_true === undefined);

/** @param {Client} client @param {Action[]} actions */
async function check(client, actions) {
	checkLimits(actions, actionsMax(actions));
	if (new Set(actions.filter(isOnChain).map(({ chain }) => `${chain}`)).size > 1)
		throw new BatchRefused("chains", "a proposal can act on only one chain");
	if (actions.some(({ kind }) => kind === "treasury-call"))
		checkContracts(actions, await treasuries(client));
}

/** `fallback_gas` is not a field of an encoded action. @param {Action} action */
function withoutFallback(action) {
	const copy = { ...action };
	delete copy.fallback_gas;
	return copy;
}

/** Resolutions are included, because the number of actions determines the gas of a payment.
 * @param {Client} client @param {string} type @param {Action[]} actions @param {Map<Action, bigint>} limits */
function simulate(client, type, actions, limits) {
	const probes = actions.filter((each) => isOnChain(each) || each.kind === "text").map((each) =>
		isOpen(each) ? { ...withoutFallback(each), gas: each.gas || limits.get(each), code_hash: each.code_hash || NO_HASH } : each);
	return client.call("action.simulate", { type, actions: encodeActions(probes) })
		.catch((error) => ({ calls: [], reason: error.message }));
}

/** Fills in `gas`, `code_hash` and `require_true` from the node's simulation, where a call omits them.
 * A call of a proxy gets its `implementation` together with the code hash.
 * A call that fails in the simulation is refused, unless it has `gas` or `fallback_gas`.
 * @param {Client} client @param {Action[]} actions @returns {Promise<Action[]>} */
export async function completeCalls(client, actions, type = "treasury") {
	const onChain = actions.filter(isOnChain);
	if (onChain.length)
		await check(client, actions);
	if (!actions.some(isOpen))
		return actions;
	const left = gasLeft(actions);
	const open = actions.filter((each) => isCall(each) && !each.gas);
	if (open.length && left < open.length)
		throw outOfGas();
	const run = await simulate(client, type, actions, new Map(open.map((each) => [each, left])));
	const resultOf = (/** @type {Action} */ action) => run.calls[onChain.indexOf(action)];
	if (!run.ok && /ReservedTarget/.test(run.reason))
		throw new BatchRefused("reserved", "a call to the Safe or its modules needs a constitutional proposal");
	const { limits, isReduced } = assignGas(open.map((each) => needOf(each, resultOf(each), run, left)), left);
	if (isReduced) {
		// A call needs more gas than it finally uses, for example before a refund.
		/** @type {{ok?: boolean, calls: SimulatedCall[]}} */
		const { ok, calls } = await simulate(client, type, actions, limits);
		if (run.ok && ok === false || calls.some(({ reverted }, i) => reverted && !run.calls[i].reverted))
			throw outOfGas();
	}
	return actions.map((action) => {
		if (!isOpen(action))
			return action;
		const result = resultOf(action);
		// An earlier action can create the target. The treasury refuses to send data to an address without code.
		const code_hash = action.code_hash || result?.code_hash ||
			(run.ok || action.fallback_gas) && action.kind === "treasury-call" && NO_HASH;
		const gas = action.gas || limits.get(action);
		if (!code_hash)
			throw simulationFailed(run.reason || "the contract's code is unknown");
		const require_true = action.require_true ?? (Boolean(run.checks_results) && returnsBoolean(result, action));
		// The code hash of a proxy stays the same when its implementation is replaced.
		const implementation = action.implementation || run.binds && !action.code_hash && result?.implementation;
		return { ...withoutFallback(action), code_hash, gas, require_true, ...implementation && { implementation } };
	});
}
