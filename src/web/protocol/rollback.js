// Rollback detection for an event stream that resumes at a height: SPEC http 4.
import { CheckFailed, Refusal } from "./errors.js";
import { request } from "./http.js";

/** @import { Access } from "./access.js" */

/**
 * The last block that a stream has seen. `missingSince` is the time since which
 * a node in sync has lacked the block.
 * @typedef {{height: number, hash: string, timeMs: number,
 *   missingSince?: number}} SeenBlock
 */

// A node can report that it is in sync while it lacks the last few blocks.
export const LAG_MAX_MS = 10000;

/**
 * @param {{height: string, hash: string, time_ms: string}} event
 * @returns {SeenBlock}
 */
export function blockOf({ height, hash, time_ms }) {
	return { height: Number(height), hash, timeMs: Number(time_ms) };
}

/** @param {Access} access */
export async function latestBlock(access) {
	const { height, block_hash, block_time_ms } = await request(access, "node.status", {});
	return blockOf({ height, hash: block_hash, time_ms: block_time_ms });
}

/**
 * Throws `check_failed` if the node has another history than the block, and
 * `not_ready` if the node is only behind.
 * @param {Access} access
 * @param {SeenBlock} seen
 */
export async function checkHistory(access, seen) {
	if (!seen.height)
		return;
	const { missingSince = performance.now() } = seen;
	seen.missingSince = undefined;
	const status = await request(access, "node.status", {});
	const height = Number(status.height);
	if (height >= seen.height) {
		const hash = height === seen.height ? status.block_hash :
			(await request(access, "block.get", { height: seen.height + 1 })).parent;
		if (hash === seen.hash)
			return;
	} else if (!height || Number(status.block_time_ms) <= seen.timeMs) {
		if (status.synced && status.quorum && Number(status.sync_target) < seen.height)
			seen.missingSince = missingSince;
		if (!seen.missingSince || performance.now() - missingSince < LAG_MAX_MS)
			throw new Refusal("not_ready", `the node is behind height ${seen.height}`);
	}
	throw new CheckFailed("history",
		`the node was rolled back, and no longer has block ${seen.height} with hash ${seen.hash}`);
}
