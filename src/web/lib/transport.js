// Recovery from connections that have died without notice, for example after a change of Wi-Fi.
//
// A browser keeps sending requests over such a connection. However, requests without credentials
// have a separate pool of connections, so the app probes both pools and uses the first that
// responds. The node needs no cookies, but a proxy in front of it may.
//
// Both pools can be dead. Chromium pings an HTTP/2 connection only with a request that follows
// 10 s of silence, and closes it 10 s later. The probes start that period as early as possible.
import { Access } from "../protocol/access.js";
import { concat } from "../protocol/bytes.js";
import { isRefusal } from "../protocol/errors.js";
import { pause } from "../protocol/http.js";

/** The longest silence while a response is expected. */
const STALL_MS = 8000;
/** The slowest upload that the listener accepts: SPEC http 5. */
const UPLOAD_BYTES_PER_MS = 8;
/** These requests can wait for an EVM chain. */
const SLOW = /^\/api\/(action\.|chain\.account|power\.|treasury\.)/;
const POOL_CONNECTIONS = 6;
const PROBE_INTERVAL_MS = 800;
const PROBES_MAX = 20;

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

/** Firefox shares one HTTP/2 connection between the pools, and keeps a dead one for a minute.
 * A forced reload discards it, even the reload of a frame. @param {string} url */
function resetFirefox(url) {
	if (!navigator.userAgent.includes("Firefox/")) return;
	const frame = Object.assign(document.createElement("iframe"), { hidden: true });
	/** @type {any} */
	const inner = document.body.appendChild(frame).contentWindow;
	setTimeout(() => frame.remove(), STALL_MS);
	// This gives the frame a URL of the site without a request.
	inner.document.open().close();
	inner.history.replaceState(null, "", url);
	inner.location.reload(true);
}

export class WatchedAccess extends Access {
	/** @type {RequestCredentials} */
	#pool = "same-origin";
	/** New requests wait for this search for a working pool. @type {Promise<void> | undefined} */
	#search;
	/** The requests in progress, including the event stream. @type {Set<AbortController>} */
	#attempts = new Set();

	/** Whether requests should use this pool. With credentials, even an error is better than silence.
	 * @param {RequestCredentials} credentials @param {number} limitMs */
	#probe(credentials, limitMs, probe = new AbortController()) {
		const { signal } = probe;
		setTimeout(() => probe.abort(), limitMs);
		return fetch(`${this.base}/live`, { method: "HEAD", cache: "no-store", credentials, signal }).then(
			(response) => credentials !== "omit" || !needsCredentials(response),
			() => credentials !== "omit" && !signal.aborted,
		);
	}

	/** Makes the browser discard dead connections, because scripts are always loaded with credentials,
	 * and the next search needs this pool. It ends before Chromium would open another HTTP/2
	 * connection, which could die as well. @param {RequestCredentials} pool @param {number} count */
	async #drain(pool, count) {
		for (let i = 0; i < count; i++) if (await this.#probe(pool, PROBE_INTERVAL_MS)) return;
	}

	async #findPool() {
		/** @type {RequestCredentials[]} */
		const pools = [this.#pool, this.#pool === "omit" ? "same-origin" : "omit"];
		const probes = [];
		const responses = [];
		let first;
		for (let i = 0; i < PROBES_MAX && first === undefined; i++) {
			if (i === pools.length) queueMicrotask(() => resetFirefox(`${this.base}/live`));
			probes.push(new AbortController());
			const probed = this.#probe(pools[i % 2], STALL_MS, probes[i]);
			responses.push(new Promise((resolve) => probed.then((works) => works && resolve(i))));
			first = await Promise.race([...responses, pause(PROBE_INTERVAL_MS)]);
		}
		for (const probe of probes) probe.abort();
		// Either the connection was only slow, or there is no better one.
		if (!first) return;
		for (const attempt of this.#attempts) attempt.abort();
		this.#pool = pools[first % 2];
		if (first % 2) this.#drain(pools[0], POOL_CONNECTIONS - probes.length / 2);
	}

	/** @override */
	onSilence = () => {
		this.#search ??= this.#findPool().finally(() => {
			this.#search = undefined;
		});
	};

	/** @override @param {string} path @param {RequestInit & {headers?: Record<string, string>}} [options] */
	async fetch(path, options = {}) {
		if (this.#search) await this.#search;
		if (options.signal?.aborted) throw options.signal.reason;
		const credentials = this.#pool;
		const isStream = path.startsWith("/api/events");
		const attempt = new AbortController();
		const stall = () => {
			this.onSilence();
			attempt.abort();
		};
		let timer = 0;
		const expectData = (extraMs = 0) => {
			clearTimeout(timer);
			timer = setTimeout(stall, STALL_MS + extraMs);
		};
		this.#attempts.add(attempt);
		attempt.signal.addEventListener("abort", () => this.#attempts.delete(attempt));
		options.signal?.addEventListener("abort", () => (isRefusal(options.signal?.reason, "unreachable") ? stall() : attempt.abort()));
		if (!SLOW.test(path)) expectData(`${options.body ?? ""}`.length / UPLOAD_BYTES_PER_MS);
		try {
			const response = await super.fetch(path, { ...options, credentials, signal: attempt.signal });
			if (credentials === "omit" && needsCredentials(response)) this.#pool = "same-origin";
			expectData();
			return isStream ? response : await download(response, expectData);
		} catch (error) {
			if (credentials === "omit" && error instanceof TypeError) this.#pool = "same-origin";
			throw error;
		} finally {
			clearTimeout(timer);
			if (!isStream) this.#attempts.delete(attempt);
		}
	}
}
