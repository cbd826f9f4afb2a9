// The reads of one load or refresh of a page. Each part of a page requests and verifies its own
// data. During a reading, equal calls share one response, and concurrent calls share one request.
// Only unverified responses are shared, so a reading replaces no check.
import { toHex } from "../protocol/bytes.js";
import { isRefusal } from "../protocol/errors.js";
import { bodyOf, persist, post } from "../protocol/http.js";
import { access } from "./access.js";
import { enqueue } from "./batch.js";

/** Methods that return quickly. Signing reads its nonce with voter.get, which must be current. */
const SHARED = /^(alert|council|delegation|election|meeting|member|office|params|proposal|proxy|register|registrars|stats|tally)\.|^(chain\.status|node\.status|state\.proof|voter\.agenda)$/;
/** A reading that waits for the node must see it change. */
const KEPT_MS = 5000;
const CHECKPOINT_WAIT_MS = 2000;

/** @typedef {{keys: string[], min_height: number}} ProofParams */
/** @typedef {{response: Promise<any>, keys?: string[], untilMs: number}} Read */

/** By method and parameters; undefined between readings. @type {Map<string, Read> | undefined} */
let reads;

/** Call this when the responses so far may be outdated. */
export const forgetReads = () => reads?.clear();

/** Begins a reading, and returns the function that ends it. Elements that have just been
 * added to the page still take part. */
export function beginReading() {
	const own = (reads = new Map());
	return () => setTimeout(() => {
		if (reads === own) reads = undefined;
	}, 0);
}

/** A temporary failure is not kept, so that a retry reaches the node.
 * @param {string} method @param {Record<string, any>} params */
function readOnce(method, params, send = () => enqueue(method, params)) {
	const id = method + bodyOf(Object.fromEntries(Object.entries(params).sort()));
	const known = reads?.get(id);
	if (known && performance.now() < known.untilMs) return known.response;
	const read = { response: send(), keys: params.keys, untilMs: Infinity };
	const keep = () => (read.untilMs = performance.now() + KEPT_MS);
	read.response.then(keep, (error) => (isRefusal(error, "unknown_account") ? keep() : (read.untilMs = 0)));
	reads?.set(id, read);
	return read.response;
}

/** Takes the records from an earlier proof if it covers the height: SPEC proofs 2.4.
 * @param {ProofParams} params */
async function readProof(params) {
	for (const { keys, response, untilMs } of [...(reads?.values() ?? [])]) {
		if (!keys || untilMs < performance.now() || !params.keys.every((key) => keys.includes(key))) continue;
		const proof = await response.catch(() => null);
		const records = params.keys.map((key) => proof?.records?.[keys.indexOf(key)]);
		if (records.every(Boolean) && Number(proof?.current ? proof.node_height : proof?.height) >= params.min_height)
			return { ...proof, records };
	}
	return readOnce("state.proof", params);
}

/** Requests the records that several parts of the page are about to verify. All members
 * send the same call, so the node computes the proof once.
 * @param {import("../protocol/bytes.js").Bytes[]} keys @param {bigint} minHeight */
export function prefetchRecords(keys, minHeight) {
	const params = { keys: keys.map((key) => toHex(key)), min_height: Number(minHeight) };
	if (reads && keys.length)
		readOnce("state.proof", params, () => persist(CHECKPOINT_WAIT_MS, () => enqueue("state.proof", params), ["not_ready"]));
}

/** Marks reads that are started early. Their results and errors are handled where they are repeated.
 * @param {unknown[]} started */
export function prefetch(...started) {
	Promise.allSettled(started);
}

access.request = async (method, params) => {
	if (method === "tx.submit") return post(access, method, params).finally(forgetReads);
	if (!reads || !SHARED.test(method)) return post(access, method, params);
	const response = method === "state.proof" ? readProof(/** @type {ProofParams} */ (params)) : readOnce(method, params);
	// Callers modify their results.
	return structuredClone(await response);
};
