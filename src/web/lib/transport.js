// Detection of connections that have died without notice, for example after a change of Wi-Fi.
//
// A browser keeps sending requests over such a connection, and a script cannot close it.
// However, requests without credentials have a separate pool of connections. After a stall,
// the app therefore changes pools. The node needs no cookies, but a proxy in front of it may.
import { Access } from "../protocol/access.js";
import { concat } from "../protocol/bytes.js";
import { isRefusal } from "../protocol/errors.js";

/** The longest silence while a response is expected. */
const STALL_MS = 8000;
/** The slowest upload that the listener accepts: SPEC http 5. */
const UPLOAD_BYTES_PER_MS = 8;
/** These requests can wait for an EVM chain. */
const SLOW = /^\/api\/(action\.|chain\.account|power\.|treasury\.)/;
const POOL_CONNECTIONS = 6;
const PROBE_MS = 2000;

/** Whether a proxy, and not the node, demands credentials. @param {Response} response */
const needsCredentials = ({ status, redirected, headers }) =>
	(redirected || [401, 403, 407].includes(status)) && !headers.has("X-Robots-Tag");

/** Reads a body to its end. @param {Response} response @param {() => void} onProgress */
async function download(response, onProgress) {
	const reader = response.body?.getReader();
	const pieces = [];
	for (let piece = await reader?.read(); piece?.value; piece = await reader?.read()) {
		pieces.push(piece.value);
		onProgress();
	}
	return new Response(pieces.length ? concat(...pieces) : null, response);
}

export class WatchedAccess extends Access {
	/** @type {RequestCredentials} */
	#pool = "same-origin";
	/** A pool that may still contain dead connections. @type {RequestCredentials | undefined} */
	#stalled;

	/** @param {RequestCredentials} pool */
	#leave(pool) {
		if (pool !== this.#pool) return;
		this.#stalled = pool;
		this.#pool = pool === "omit" ? "same-origin" : "omit";
	}

	/** Makes the browser discard the dead connections, because scripts are always loaded with
	 * credentials, and the next stall returns to this pool. @param {RequestCredentials} credentials */
	async #drain(credentials) {
		this.#stalled = undefined;
		for (let i = 0; i < POOL_CONNECTIONS; i++) {
			const probe = new AbortController();
			setTimeout(() => probe.abort(), PROBE_MS);
			await fetch(`${this.base}/live`, { method: "HEAD", cache: "no-store", credentials, signal: probe.signal }).catch(() => null);
			if (!probe.signal.aborted) return;
		}
	}

	/** @override @param {string} path @param {RequestInit & {headers?: Record<string, string>}} [options] */
	async fetch(path, options = {}) {
		const credentials = this.#pool;
		const attempt = new AbortController();
		const stall = () => {
			this.#leave(credentials);
			attempt.abort();
		};
		let timer = 0;
		const expectData = (extraMs = 0) => {
			clearTimeout(timer);
			timer = setTimeout(stall, STALL_MS + extraMs);
		};
		options.signal?.addEventListener("abort", () => (isRefusal(options.signal?.reason, "unreachable") ? stall() : attempt.abort()));
		if (!SLOW.test(path)) expectData(`${options.body ?? ""}`.length / UPLOAD_BYTES_PER_MS);
		try {
			const response = await super.fetch(path, { ...options, credentials, signal: attempt.signal });
			if (credentials === "omit" && needsCredentials(response)) this.#pool = "same-origin";
			if (this.#stalled && this.#stalled !== credentials) this.#drain(this.#stalled);
			expectData();
			return path.startsWith("/api/events") ? response : await download(response, expectData);
		} catch (error) {
			if (credentials === "omit" && error instanceof TypeError) this.#pool = "same-origin";
			throw error;
		} finally {
			clearTimeout(timer);
		}
	}
}
