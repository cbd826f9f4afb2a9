// The checks of `bcai-gov stake deposit`, which refuse a deposit that the
// depositor might not get back. The contracts are read through the wallet, all at
// one EVM block, and compared with the node's reports.
import { concat, fixed, fromHex, toInteger } from "./bytes.js";
import { isRefusal, Refusal } from "./errors.js";
import { latestLogs } from "./log-search.js";
import { mainChainStatus } from "./vault-records.js";
import { contractCall, eventTopic, quantity } from "./wallet.js";
import { keccak_256 } from "../vendor/hashes/sha3.js";

/** @import { Client } from "./client.js" */
/** @import { MainChain } from "./vault-records.js" */
/** @import { Wallet } from "./wallet.js" */
/** @typedef {{client: Client, wallet: Wallet, chain: MainChain,
 *   block: string}} Inquiry */

/** The base units in a micro-token. A vault's token always has 18 decimals. */
export const MICRO_TOKEN = 10n ** 12n;
const PROTOCOL_BACKED_STAKE = 9;
const GATEWAY_WITH_RECOVERY = 2;
const GATEWAY_WITH_FREEZE = 3;

/** @param {unknown} isUnsafe @param {string} reason */
function refuseIf(isUnsafe, reason, name = "vault_unsafe") {
	if (isUnsafe)
		throw new Refusal(name, reason);
}

/** @param {Inquiry} inquiry */
async function readGateway({ wallet, chain, block }) {
	const integer = (/** @type {string} */ name) =>
		wallet.integer(contractCall(chain.gateway, name), block);
	const [signers, epoch, nextNonce, version] = await Promise.all([
		integer("membersHash()"), integer("epoch()"), integer("nextNonce()"),
		integer("version()").catch((error) => {
			if (isRefusal(error, "wallet_reverted"))
				return 1n;
			throw error;
		})]);
	/** @param {number} since @param {string} name */
	const view = (since, name) => version < since ? null :
		wallet.view(contractCall(chain.gateway, name), block);
	const [standing, safety, binding] = await Promise.all([
		view(GATEWAY_WITH_RECOVERY, "standing()"),
		view(GATEWAY_WITH_FREEZE, "safety()"),
		view(GATEWAY_WITH_FREEZE, "binding()")]);
	return {
		signers, epoch, nextNonce,
		recovery: standing?.integer(5),
		frozen: safety?.integer(0),
		handover: safety?.integer(1),
		rotations: safety?.integer(2),
		network: binding?.integer(0),
	};
}

/** The hash of the network's signer set of a gateway epoch: SPEC main-chain 1.
 * @param {Client} client @param {bigint} epoch */
async function signersHash(client, epoch) {
	/** @type {{members: {address: string | null, weight: string}[]}} */
	const { members } = await client.call("chain.members", { epoch: Number(epoch) });
	const words = members
		.map(({ address, weight }) => BigInt(address ?? 0) << 96n | BigInt(weight))
		.sort((a, b) => a < b ? -1 : 1);
	return toInteger(keccak_256(concat(...words.map((word) => fixed(word, 32)))));
}

/** Throws if the gateway is delaying a rotation to foreign signers. Whatever stops
 * a rotation stops all earlier rotations, so only the last needs a check.
 * @param {Inquiry} inquiry @param {bigint} epoch
 * @param {bigint} count The gateway's count of delayed rotations.
 * @returns {Promise<boolean>} Whether all of them were read. */
async function checkRotations({ client, wallet, chain, block }, epoch, count) {
	const ours = await signersHash(client, epoch + 1n);
	const logs = await latestLogs(wallet,
		{ address: chain.gateway, topics: [eventTopic("RotationHeld(uint64,bytes32,uint64)")] },
		BigInt(block), count);
	const foreign = logs.map(({ data }) => toInteger(fromHex(data).subarray(0, 32)))
		.find((signers) => signers !== ours);
	const delayEnd = foreign !== undefined && await wallet.integer(
		contractCall(chain.gateway, "rotationFrom(bytes32)", foreign), block);
	refuseIf(delayEnd, "a rotation is pending to signers that the node's ledger does not contain");
	return logs.length >= count;
}

/** @param {Inquiry} inquiry */
async function isShort({ wallet, chain: { vault, token }, block }) {
	const [owned, recorded] = await Promise.all([
		wallet.integer(contractCall(token, "balanceOf(address)", vault), block),
		wallet.integer(contractCall(vault, "total()"), block)]);
	return owned < recorded * MICRO_TOKEN;
}

/**
 * Whether the node has read the contracts' events, as only validators do. If not,
 * `checkVault` can miss uses of stolen keys, and a difference between the vault
 * and the ledger.
 * @param {Record<string, any> | undefined} status From `mainChainStatus`.
 */
export function hasReadEvents(status) {
	return Boolean(status?.vault && status.reachable && Number(status.gateway_version));
}

/**
 * Throws `chain_closed`, `vault_frozen` or `vault_unsafe` if a deposit is at risk.
 * @param {Client} client
 * @param {Wallet} wallet
 * @param {MainChain} chain
 * @returns {Promise<boolean>} False if the check for forged rotations is incomplete.
 */
export async function checkVault(client, wallet, chain) {
	const block = quantity(await wallet.number("eth_blockNumber"));
	const inquiry = { client, wallet, chain, block };
	const gateway = await readGateway(inquiry);
	// Read after the gateway, so that it includes every genuine chain batch there.
	const status = await mainChainStatus(client);
	if (!chain.open || !status?.open || status.closing)
		throw new Refusal("chain_closed", "the main chain is closed or being closed");
	refuseIf(gateway.frozen, "the guards have frozen the gateway", "vault_frozen");
	refuseIf(status.deposits_refused, status.deposits_refused);
	refuseIf(status.keys_stolen, "stolen keys can control the gateway");
	refuseIf(Number(status.unbacked) && client.protocol < PROTOCOL_BACKED_STAKE,
		"unbacked stake could withdraw this deposit");
	refuseIf(gateway.recovery, "the recovery set has nominated new signers");
	refuseIf(gateway.handover, "a handover is pending");
	refuseIf(gateway.network && gateway.network !== BigInt(`0x${client.genesisHash}`),
		"the gateway belongs to another network");
	refuseIf(gateway.signers !== await signersHash(client, gateway.epoch),
		"the gateway has signers that the node's ledger does not contain");
	refuseIf(gateway.nextNonce > BigInt(status.next_nonce),
		"the gateway has accepted a chain batch that the node's ledger does not contain");
	const isComplete = !gateway.rotations ||
		await checkRotations(inquiry, gateway.epoch, gateway.rotations);
	refuseIf(await isShort(inquiry), "the vault owns fewer tokens than it has recorded");
	return isComplete;
}
