// Protection against outdated nonces, and the condition for signing again after
// "replay": SPEC transactions 4.
import { fromHex, toHex } from "./bytes.js";
import { Refusal } from "./errors.js";
import { backoffMs, pause } from "./http.js";
import { checkPayload, checkSignedTx, decodeBody } from "./tx.js";

/** @import { Client } from "./client.js" */
/** @import { Payload } from "./tx.js" */

// The time for a node that has just started to learn its peers' heights.
const CONNECT_MS = 1000;

/**
 * Waits while the node is catching up, and returns its height. A node of a
 * halted network may not be in sync either, but has nothing to fetch.
 * @param {Client} client
 * @param {boolean} isStale The node has reported a nonce that was already used.
 */
export async function caughtUp(client, isStale) {
	const start = performance.now();
	for (let attempt = 0; ; attempt++) {
		const status = await client.call("node.status");
		const height = Number(status.height);
		const waitedMs = performance.now() - start;
		const isBehind = !status.stranded && Number(status.sync_target) > height;
		const isStarting = waitedMs < CONNECT_MS && !status.mempool;
		if (status.synced || !(isStale || isBehind || isStarting))
			return height;
		if (waitedMs >= client.patienceMs) {
			if (isStale)
				throw new Refusal("not_ready", "the node is still catching up");
			return height;
		}
		await pause(backoffMs(Math.min(attempt, 2)));
	}
}

/**
 * Whether two attempts at one request could have produced these payloads. Their
 * bytes can differ, because dates depend on the time.
 * @param {Payload} ours @param {Payload} other
 */
export function mayBeSameRequest(ours, other) {
	if (ours.transfer || ours.meeting?.meeting)
		return checkPayload(ours) === checkPayload(other);
	if (ours.submit)
		return ours.submit.title === other.submit?.title;
	return Object.entries(ours).some(([kind, value]) =>
		value && Reflect.get(other, kind));
}

/** @param {Client} client @param {string} tx
 * @param {string} account @param {bigint} nonce */
async function proveRival(client, tx, account, nonce) {
	const { raw } = await client.call("tx.get", { tx });
	const signed = await checkSignedTx(fromHex(raw), client.network.genesis);
	const body = decodeBody(signed.body);
	if (signed.account !== account || BigInt(body.nonce) !== nonce ||
		body.payload.recover)
		return null;
	// Only a result proves that the block did not skip the transaction.
	const { proven } = await client.receipt(toHex(signed.id));
	return proven.code === null ? null :
		{ tx: proven.tx, payload: body.payload, hasFailed: proven.code !== 0 };
}

/**
 * Finds the finalised transaction that used a nonce, and verifies its receipt.
 * Returns null or throws if that is not possible.
 * @param {Client} client @param {string} account @param {bigint} nonce
 * @param {number} after A height at which the nonce was unused.
 */
export async function findRival(client, account, nonce, after) {
	const end = performance.now() + client.patienceMs;
	const { index } = await client.call("voter.get", { account });
	for (let height = after + 1; performance.now() < end; height++) {
		for (const row of (await client.call("block.get", { height })).txs) {
			const mayBeRival = row.account_index === index && row.nonce === String(nonce);
			const rival = mayBeRival && performance.now() < end &&
				await proveRival(client, row.tx, account, nonce);
			if (rival)
				return rival;
		}
	}
	return null;
}
