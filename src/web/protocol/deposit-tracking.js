// The progress of a deposit's EVM transactions, as the wallet reports it. A user
// can speed up or cancel a transaction in the wallet, which changes its hash. The
// allowance and the vault's events therefore take precedence over the hash.
import { fixed, toHex } from "./bytes.js";
import { MICRO_TOKEN } from "./vault-checks.js";
import { contractCall, eventTopic, quantity } from "./wallet.js";

/** @import { Plan } from "./deposit.js" */
/** @import { Wallet } from "./wallet.js" */

/**
 * - `unapproved`, `approved`: the next transaction can be sent.
 * - `pending`: the last transaction waits for a block.
 * - `unknown`: it was not found, but the wallet may still send it.
 * - `reverted`, `replaced`: it moved no tokens.
 * - `mined`: the tokens are in the vault, and the validators wait for finality.
 * @typedef {"unapproved" | "approved" | "pending" | "unknown" | "reverted" |
 *   "replaced" | "mined"} ChainStage
 */
/** @typedef {{stage: ChainStage, tx?: string, nonce?: string}} Tracked */
/** @typedef {{address: string, topics: string[], data: string,
 *   transactionHash: string, removed?: boolean}} Log */

const DEPOSITED = eventTopic("Deposited(uint64,bytes32,address,uint64)");

/** The vault's allowance, in base units.
 * @param {Wallet} wallet @param {Plan} plan @param {string} [block] */
export function allowanceOf(wallet, { token, from, vault }, block) {
	return wallet.integer(
		contractCall(token, "allowance(address,address)", from, vault), block);
}

/** @param {Log[]} logs @param {Plan} plan */
function findDeposit(logs, { vault, account, from, amount }) {
	const data = `0x${toHex(fixed(BigInt(from), 32))}${toHex(fixed(amount, 32))}`;
	return logs.find((log) => !log.removed && BigInt(log.address) === BigInt(vault) &&
		log.topics[0] === DEPOSITED && log.topics[2] === `0x${account}` &&
		log.data === data);
}

/** The account's deposits since the plan began, or null if the endpoint refuses
 * the request, as many do for a long range.
 * @param {Wallet} wallet @param {Plan} plan @param {string} block
 * @returns {Promise<Log[] | null>} */
async function depositLogs(wallet, plan, block) {
	const first = BigInt(plan.block) + 1n;
	return first > BigInt(block) ? [] : wallet.query("eth_getLogs", {
		address: plan.vault, topics: [DEPOSITED, null, `0x${plan.account}`],
		fromBlock: quantity(first), toBlock: block,
	}).catch(() => null);
}

/** Tracks a transaction that had neither a receipt nor an effect at `block`.
 * @param {Wallet} wallet @param {Plan} plan @param {string} block
 * @returns {Promise<Tracked>} */
async function trackUnmined(wallet, { tx, from, nonce }, block) {
	const found = tx && await wallet.query("eth_getTransactionByHash", tx);
	if (nonce && !found?.blockNumber &&
		await wallet.number("eth_getTransactionCount", from, block) > BigInt(nonce))
		return { stage: "replaced" };
	return found ? { stage: "pending", nonce: `${BigInt(found.nonce)}` } :
		{ stage: "unknown" };
}

/** @param {Wallet} wallet @param {Plan} plan @returns {Promise<Tracked>} */
export async function trackDeposit(wallet, plan) {
	const block = quantity(await wallet.number("eth_blockNumber"));
	const isAllowed =
		await allowanceOf(wallet, plan, block) >= BigInt(plan.amount) * MICRO_TOKEN;
	if (plan.step === "approve" && isAllowed)
		return { stage: "approved", tx: undefined };
	const receipt = plan.tx && await wallet.query("eth_getTransactionReceipt", plan.tx);
	if (receipt && !(Number(receipt.blockNumber ?? Infinity) <= Number(block)))
		return { stage: "pending" };
	if (plan.step === "approve")
		return receipt ? { stage: Number(receipt.status) ? "unapproved" : "reverted" } :
			trackUnmined(wallet, plan, block);

	const logs = findDeposit(receipt?.logs ?? [], plan) ? receipt.logs :
		await depositLogs(wallet, plan, block);
	const event = findDeposit(logs ?? [], plan);
	if (event)
		return { stage: "mined", tx: event.transactionHash };
	if (receipt)
		return { stage: "reverted" };
	const tracked = await trackUnmined(wallet, plan, block);
	// A spent allowance suggests a deposit that the endpoint's logs lack.
	return tracked.stage === "replaced" && !(logs && isAllowed) ?
		{ stage: "unknown" } : tracked;
}
