// Error types of the protocol library. Messages are in English, for logs and
// technical details. Pages choose a translated text by the error's `name`.

/** An error whose name is listed in doc/reference/errors.md, or is
 * `unreachable`. */
export class Refusal extends Error {
	/**
	 * @param {string} name
	 * @param {string} message
	 * @param {{hint?: string, retryAfterMs?: number, field?: string,
	 *   tx?: string, searchedFrom?: string, lostFromMs?: string}} [details]
	 */
	constructor(name, message, details = {}) {
		super(message);
		this.name = name;
		this.hint = details.hint;
		this.retryAfterMs = details.retryAfterMs;
		this.field = details.field;
		this.tx = details.tx;
		/** Set if the blocks below this height are pruned and were not searched. */
		this.searchedFrom = details.searchedFrom;
		/** Set if a recent restore may have lost the key's access: the start of the gap. */
		this.lostFromMs = details.lostFromMs;
	}
}

/** Verification of a proof, an id or a receipt failed. */
export class CheckFailed extends Refusal {
	/** @param {string} step @param {string} reason */
	constructor(step, reason) {
		super("check_failed", `${step}: ${reason}`);
		this.step = step;
	}
}

/**
 * @param {unknown} condition
 * @param {string} reason The error message if the condition is false.
 * @returns {asserts condition}
 */
export function demand(condition, reason) {
	if (!condition)
		throw new Refusal("malformed", reason);
}

/**
 * @param {unknown} error
 * @param {...string} names
 * @returns {error is Refusal}
 */
export function isRefusal(error, ...names) {
	return error instanceof Refusal && names.includes(error.name);
}

/**
 * Runs one verification step. Malformed or oversized input is reported as a
 * CheckFailed for that step.
 * @template T
 * @param {string} step
 * @param {() => T | Promise<T>} work
 * @returns {Promise<T>}
 */
export async function checking(step, work) {
	try {
		return await work();
	} catch (error) {
		if (isRefusal(error, "malformed", "too_large"))
			throw new CheckFailed(step, error.message);
		throw error;
	}
}

/** @param {string} reason */
const needsNewerClient = (reason) =>
	new Refusal("needs_newer_client", reason, { hint: "install the latest release of this client" });

/**
 * @param {unknown} isKnown Whether this release knows a protocol version or a record's layout.
 * @param {string} reason The error message if it does not.
 * @returns {asserts isKnown}
 */
export function demandKnown(isKnown, reason) {
	if (!isKnown)
		throw needsNewerClient(reason);
}

/**
 * Decodes verified bytes. If they appear malformed, a newer release wrote them.
 * @template T
 * @param {() => T} decode
 */
export function decodeVerified(decode) {
	try {
		return decode();
	} catch (error) {
		if (isRefusal(error, "malformed", "too_large"))
			throw needsNewerClient(error.message);
		throw error;
	}
}
