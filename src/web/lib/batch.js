// The queue that sends concurrent reads in one request: SPEC http 2.
import { isDenied } from "../protocol/access.js";
import { isRefusal } from "../protocol/errors.js";
import { PASSING, post, refusalOf } from "../protocol/http.js";
import { access } from "./access.js";

/** @typedef {{method: string, params: object, settle: (result: unknown) => void}} Call */

const CALLS_MAX = 32;
const MISSING_MS = 600_000;

/** @type {Call[]} */
const queue = [];
/** A proxy that lists the permitted routes may refuse this route. */
let missingUntilMs = 0;

/** @param {Call[]} calls @returns {Promise<any[]>} no response for a call that must be sent alone */
async function sendTogether(calls) {
	if (calls.length === 1 || performance.now() < missingUntilMs) return [];
	try {
		return (await post(access, "batch", { calls: calls.map(({ method, params }) => ({ method, params })) })).responses;
	} catch (error) {
		if ([403, 404, 405].includes(Object(error).status) && !isDenied(error)) missingUntilMs = performance.now() + MISSING_MS;
		else if (isDenied(error) || isRefusal(error, ...PASSING)) throw error;
		return [];
	}
}

function flush() {
	while (queue.length) {
		const calls = queue.splice(0, CALLS_MAX);
		const sent = sendTogether(calls);
		calls.forEach(({ method, params, settle }, i) => settle(sent.then((responses) => {
			const response = responses?.[i];
			if (response?.error) throw refusalOf(new Response(), response);
			return response?.result ?? post(access, method, params);
		})));
	}
}

/** Sends the call together with the others of the current task.
 * @param {string} method @param {object} params @returns {Promise<any>} */
export const enqueue = (method, params) =>
	new Promise((settle) => {
		if (queue.push({ method, params, settle }) === 1) setTimeout(flush, 0);
	});
