// A search of a contract's latest logs through a wallet, whose RPC endpoint may
// limit the block range of a request.
import { quantity } from "./wallet.js";

/** @import { Log } from "./deposit-tracking.js" */
/** @import { Wallet } from "./wallet.js" */

const COMMON_LIMIT_BLOCKS = 10000n;
const REQUESTS_MAX = 64;
const SEARCH_MS = 10000;

/**
 * Reads backwards from block `last` until it has `count` logs, and returns them
 * newest first. Returns fewer if the endpoint omits logs or the search gives up.
 * @param {Wallet} wallet @param {{address: string, topics: string[]}} filter
 * @param {bigint} last @param {bigint} count
 */
export async function latestLogs(wallet, filter, last, count) {
	/** @type {Log[]} */
	let logs = [];
	let span = last + 1n;
	let deadline = Infinity;
	for (let requests = 0; last >= 0n && logs.length < count; requests++) {
		if (!span || requests === REQUESTS_MAX || performance.now() > deadline)
			break;
		const from = last < span ? 0n : last - span + 1n;
		const page = await wallet.query("eth_getLogs",
			{ ...filter, fromBlock: quantity(from), toBlock: quantity(last) }).catch(() => null);
		// The first request covers all blocks, and its timeout must not end the search.
		deadline = Math.min(deadline, performance.now() + SEARCH_MS);
		if (Array.isArray(page)) {
			logs = logs.concat([...page].reverse());
			last = from - 1n;
		} else {
			span = span > COMMON_LIMIT_BLOCKS ? COMMON_LIMIT_BLOCKS : span / 2n;
		}
	}
	return logs;
}
