// One call to a node's HTTP listener, and asking again: doc/spec/http.md.
import { isRefusal, Refusal } from "./errors.js";

const ANSWER_MS = 30000;
const PAUSE_MAX_MS = 10000;
/** Refusals that pass by themselves. */
export const PASSING = ["unreachable", "timeout", "busy", "rate_limited",
	"not_ready", "shutting_down", "too_many_connections"];

/**
 * Grows with each attempt, and is random so that a crowd does not come back
 * all at once.
 * @param {number} attempt From 0.
 */
export function backoffMs(attempt, leastMs = 0) {
	const ms = Math.min(Math.max(250 * 2 ** attempt, leastMs), PAUSE_MAX_MS);
	return ms * (1 + Math.random() / 2);
}

/** @param {number} ms */
export function pause(ms) {
	return new Promise((resolve) => setTimeout(resolve, ms));
}

/**
 * @param {string} base The node's origin; empty for the page's own.
 * @param {string} method
 * @param {object} params
 * @returns {Promise<any>}
 */
export async function request(base, method, params) {
	const body = JSON.stringify(params, (_, value) =>
		typeof value === "bigint" ? String(value) : value ?? undefined);
	const abort = new AbortController();
	const timer = setTimeout(() => abort.abort(), ANSWER_MS);
	let response, answer;
	try {
		response = await fetch(`${base}/api/${method}`, {
			method: "POST", body, signal: abort.signal,
			headers: { "Content-Type": "application/json" },
		});
		answer = await response.json();
	} catch {
		// A proxy's error page or a hotel's login is no answer either.
		throw new Refusal("unreachable", "the node does not answer");
	} finally {
		clearTimeout(timer);
	}
	if (response.ok && answer)
		return answer;
	const { message = `status ${response.status}`, data } = answer?.error ?? {};
	throw new Refusal(data?.name ?? "unreachable", message,
		{ hint: data?.hint, retryAfterMs: data?.retry_after_ms });
}

/**
 * Try until it works, is refused for good, or time is up.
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
			if (!isRefusal(error, ...passing) || performance.now() >= end)
				throw error;
			await pause(backoffMs(attempt, error.retryAfterMs));
		}
	}
}
