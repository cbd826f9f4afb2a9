// The review of a list vote's result: SPEC authority 2.11. Field names are those of "review" in
// doc/reference/rpc.md, and optional fields are absent unless they are set.
import { Reader } from "./bytes.js";
import { recordKey } from "./records.js";

/** @import { Integer } from "./bytes.js" */
/** @import { Client } from "./client.js" */
/** @import { ProposalRecord } from "./records.js" */

/** @typedef {{established: number, recent: number, appeal_until_ms?: string, waits_until_ms?: string,
 *	appeal?: number, general_appeal?: number, cancelled_by?: number}} Review */

const REASON_APPEALED = 24;
/** The two counts and the end of the appeal period. */
const BEFORE_TIMELOCK_BYTES = 16;

/** Decodes the record `2`.
 * @param {import("./bytes.js").Bytes} record @param {ProposalRecord} proposal @returns {Review} */
export function decodeReview(record, { state, reason_code, execute_after_ms, conditions }) {
	const reader = new Reader(record);
	const counts = { established: reader.u32(), recent: reader.u32() };
	const [until] = [reader.time(), reader.time()];
	const [appeal, general_appeal, upheld] = [reader.u32(), reader.u32(), reader.u32()];
	const isWaiting = until && state === "queued" && !conditions.awaits_handover;
	return {
		...counts,
		...until ? { appeal_until_ms: `${until}` } : {},
		...isWaiting ? { waits_until_ms: `${execute_after_ms}` } : {},
		...appeal ? { appeal } : {},
		...general_appeal ? { general_appeal } : {},
		...reason_code === REASON_APPEALED ? { cancelled_by: upheld } : {},
	};
}

/** The proven end of a waiting result's timelock, and whether the ledger's time has reached it.
 * @param {Client} client @param {number} number */
export async function readTimelock(client, number) {
	const { time_ms, records: [record] } = await client.state.read([recordKey("2", number)]);
	if (!record) return null;
	const reader = new Reader(record);
	reader.take(BEFORE_TIMELOCK_BYTES);
	const end_ms = Number(reader.time());
	return end_ms ? { end_ms, hasEnded: Number(time_ms) >= end_ms } : null;
}

/** Returns no field unless the proposal is a list vote whose voting has ended.
 * @param {Client} client @param {number} number @param {ProposalRecord} proposal
 * @param {Integer} height of that record @returns {Promise<{review?: import("./review.js").Review}>} */
export async function readReview(client, number, proposal, height) {
	const { state, snapshot_height, electorate_ms, conditions } = proposal;
	if (!conditions.trusts_guardians || electorate_ms || !snapshot_height || state === "voting") return {};
	const { records: [record] } = await client.state.read([recordKey("2", number)], height);
	return record ? { review: decodeReview(record, proposal) } : {};
}
