// Defaults for the calls of a proposal. The proposer sees them in the preview.
import { ACTIONS_MAX, actionsMax, encodeActions, isCall, isOnChain, PROTOCOL_TREASURY_CALLS } from "./actions.js";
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

/** An equal share of the gas that the other actions leave.
 * @param {Action[]} actions */
function gasShare(actions) {
	const open = actions.filter((each) => isCall(each) && !each.gas);
	/** @param {Action} action */
	function reserved(action) {
		if (isCall(action))
			return BigInt(action.gas ?? 0);
		if (actions.length > ACTIONS_MAX)
			return LISTED_PAYMENT_GAS;
		return action.kind === "transfer" ? PAYMENT_GAS : 0n;
	}
	const left = actions.reduce((rest, action) => rest - reserved(action), BATCH_GAS);
	if (open.length && left < open.length)
		throw new BatchRefused("gas", `the actions need more than ${BATCH_GAS} gas`, { expected: Number(BATCH_GAS) });
	return left / BigInt(open.length || 1);
}

/** A call that depends on an earlier call may have no measurement, and then keeps its share.
 * @param {SimulatedCall | undefined} result @param {bigint} share
 * @param {boolean} succeeds Whether all calls succeed together. */
function gasFor(result, share, succeeds) {
	if (!result?.gas_used || result.reverted)
		return succeeds ? share : null;
	const used = BigInt(result.gas_used) - TRANSACTION_GAS;
	const gas = REPRICING_FACTOR * used + RESERVE_GAS;
	const rounded = gas + GAS_STEP - (gas % GAS_STEP);
	return rounded < share ? rounded : share;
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
	checkLimits(actions, client.protocol >= PROTOCOL_TREASURY_CALLS ? actionsMax(actions) : ACTIONS_MAX);
	if (new Set(actions.filter(isOnChain).map(({ chain }) => `${chain}`)).size > 1)
		throw new BatchRefused("chains", "a proposal can act on only one chain");
	if (actions.some(({ kind }) => kind === "treasury-call"))
		checkContracts(actions, await treasuries(client));
}

/** An equal share can be too small for one expensive call. Gives the spare gas of the successful calls
 * to the first treasury call that reverted, and returns whether there was any.
 * @param {Map<Action, bigint>} shares @param {(action: Action) => SimulatedCall | undefined} resultOf */
function moveSpareGas(shares, resultOf) {
	const needy = [...shares].find(([action]) => action.kind === "treasury-call" && resultOf(action)?.reverted);
	if (!needy)
		return false;
	let spare = 0n;
	for (const [action, share] of shares) {
		const { gas_used, reverted } = resultOf(action) ?? {};
		const enough = 2n * BigInt(gas_used ?? 0) + RESERVE_GAS;
		if (reverted || enough >= share)
			continue;
		spare += share - enough;
		shares.set(action, enough);
	}
	shares.set(needy[0], needy[1] + spare);
	return spare > 0n;
}

/** Resolutions are included, because the number of actions determines the gas of a payment.
 * @param {Client} client @param {string} type @param {Action[]} actions @param {Map<Action, bigint>} shares */
function simulate(client, type, actions, shares) {
	const probes = actions.filter((each) => isOnChain(each) || each.kind === "text").map((each) =>
		isOpen(each) ? { ...each, gas: each.gas || shares.get(each), code_hash: each.code_hash || NO_HASH } : each);
	return client.call("action.simulate", { type, actions: encodeActions(probes) })
		.catch((error) => ({ calls: [], reason: error.message }));
}

/** Fills in `gas`, `code_hash` and `require_true` from the node's simulation, where a call omits them.
 * A call of a proxy gets its `implementation` together with the code hash.
 * @param {Client} client @param {Action[]} actions @returns {Promise<Action[]>} */
export async function completeCalls(client, actions, type = "treasury") {
	const onChain = actions.filter(isOnChain);
	if (onChain.length)
		await check(client, actions);
	if (!actions.some(isOpen))
		return actions;
	const share = gasShare(actions);
	const shares = new Map(actions.filter((each) => isCall(each) && !each.gas).map((each) => [each, share]));
	let run = await simulate(client, type, actions, shares);
	const resultOf = (/** @type {Action} */ action) => run.calls[onChain.indexOf(action)];
	if (moveSpareGas(shares, resultOf))
		run = await simulate(client, type, actions, shares);
	if (!run.ok && /ReservedTarget/.test(run.reason))
		throw new BatchRefused("reserved", "a call to the Safe or its modules needs a constitutional proposal");
	return actions.map((action) => {
		if (!isOpen(action))
			return action;
		const result = resultOf(action);
		// An earlier action can create the target. The treasury refuses to send data to an address without code.
		const code_hash = action.code_hash || result?.code_hash || run.ok && action.kind === "treasury-call" && NO_HASH;
		const gas = action.gas || gasFor(result, shares.get(action) ?? share, run.ok);
		if (!code_hash || !gas) {
			const found = run.reason || "the contract's code is unknown";
			throw new BatchRefused("simulation", `the simulation failed: ${found}`, { found });
		}
		const require_true = action.require_true ?? (Boolean(run.checks_results) && returnsBoolean(result, action));
		// The code hash of a proxy stays the same when its implementation is replaced.
		const implementation = action.implementation || run.binds && !action.code_hash && result?.implementation;
		return { ...action, code_hash, gas, require_true, ...implementation && { implementation } };
	});
}
