// RPC calls to a node's HTTP listener, with retries. See doc/spec/http.md.
import { accessTo } from "./access.js";
import { isRefusal, Refusal } from "./errors.js";

/** @import { Access } from "./access.js" */

const ANSWER_MS = 30000;
const PAUSE_MAX_MS = 6000;
const RETRY_AFTER_MAX_MS = 300000;
const TOO_MANY_REQUESTS = 429;
const HINT_OLD_NODE = "if the method's name is correct, upgrade and restart the node, or use another node";
/** The default time limit for retrying a read. */
export const READ_PATIENCE_MS = 10000;
/** Errors of rate limits. The request was not processed. */
const LIMITED = ["too_many_requests", "rate_limited"];
/** Transient errors, which are worth retrying. */
export const PASSING = [...LIMITED, "unreachable", "timeout", "busy",
	"not_ready", "shutting_down", "too_many_connections"];

/**
 * Exponential backoff, with jitter so that clients do not all retry
 * together.
 * @param {number} attempt From 0.
 * @param {number} leastMs The delay that the server requested.
 */
export function backoffMs(attempt, leastMs = 0) {
	const ms = Math.max(Math.min(250 * 2 ** attempt, PAUSE_MAX_MS),
		Math.min(leastMs, RETRY_AFTER_MAX_MS));
	return ms * (1 + Math.random() / 2);
}

/** @param {number} ms */
export function pause(ms) {
	return new Promise((resolve) => setTimeout(resolve, ms));
}

/** Reads Retry-After, which is a number of seconds or a date by the server's
 * clock.
 * @param {Headers} headers */
function retryAfterMs(headers) {
	const value = headers.get("Retry-After") ?? "";
	if (/^\d+$/.test(value))
		return 1000 * Number(value);
	const now = Date.parse(headers.get("Date") ?? "") || Date.now();
	return Math.max(Date.parse(value) - now, 0) || 0;
}

export function noResponse() {
	return new Refusal("unreachable", "the node is not responding");
}

/**
 * Returns the error of a failed request. The response may come from a proxy
 * or a captive portal instead of a node.
 * @param {Response} response
 * @param {any} [answer] The body, if it is JSON.
 */
export function refusalOf({ status, headers }, answer) {
	const { message = `unexpected response with HTTP status ${status}`, data } =
		answer?.error ?? {};
	const name = status === TOO_MANY_REQUESTS ? "too_many_requests" : "unreachable";
	return Object.assign(new Refusal(data?.name ?? name, message, {
		hint: data?.name === "unknown_method" ? HINT_OLD_NODE : data?.hint,
		searchedFrom: data?.searched_from, lostFromMs: data?.lost_from_ms,
		retryAfterMs: Number(data?.retry_after_ms) || retryAfterMs(headers),
	}), { status });
}

/** @param {object} params Null values are omitted. */
export const bodyOf = (params) => JSON.stringify(params, (_, value) =>
	typeof value === "bigint" ? String(value) : value ?? undefined);

/**
 * @param {Access | string} site
 * @param {string} method
 * @param {object} params
 * @returns {Promise<any>}
 */
export async function request(site, method, params) {
	const access = accessTo(site);
	return access.request?.(method, params) ?? post(access, method, params);
}

/** Sends exactly one request.
 * @param {Access} access @param {string} method @param {object} params @returns {Promise<any>} */
export async function post(access, method, params) {
	const body = bodyOf(params);
	const abort = new AbortController();
	const timer = setTimeout(() => abort.abort(noResponse()), ANSWER_MS);
	let response, answer;
	try {
		response = await access.fetch(`/api/${method}`, {
			method: "POST", body, signal: abort.signal,
			headers: { "Content-Type": "application/json" },
		});
		answer = await response.json().catch(() => null);
	} catch (error) {
		throw error instanceof Refusal ? error : noResponse();
	} finally {
		clearTimeout(timer);
	}
	if (response.ok && answer)
		return answer;
	throw refusalOf(response, answer);
}

/**
 * Retries until the call succeeds, fails permanently or runs out of time. Fails
 * immediately if the server requests a delay that exceeds the remaining time.
 * @template T
 * @param {number} patienceMs
 * @param {() => Promise<T>} work Must be safe to repeat.
 */
export async function persist(patienceMs, work, passing = PASSING) {
	const end = performance.now() + patienceMs;
	for (let attempt = 0; ; attempt++) {
		try {
			return await work();
		} catch (error) {
			const leftMs = end - performance.now();
			if (!isRefusal(error, ...passing) ||
				leftMs <= Math.max(error.retryAfterMs ?? 0, 0))
				throw error;
			await pause(Math.min(backoffMs(attempt, error.retryAfterMs), leftMs));
		}
	}
}
