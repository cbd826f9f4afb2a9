// The credentials of requests to one site: the read pass of a members-only site, and
// the password of a proxy.
import { CheckFailed, demand, isRefusal, Refusal } from "./errors.js";
import { OwnWrites } from "./own-writes.js";
import { signPass } from "./pass.js";

/** @import { Signer } from "./pass.js" */

const HOUR_MS = 3600000;
const PASS_HOURS = 6;
const UNAUTHORISED = 401;
const FORBIDDEN = 403;
const GONE = 410;
const CHALLENGE = /bcai-pass genesis="([0-9a-f]{64})"(?:, predecessors="([0-9a-f ]+)")?/;

/** Whether a members-only site has refused a request. @param {unknown} error */
export const isDenied = (error) =>
	isRefusal(error, "pass_required", "pass_invalid", "pass_expired", "not_a_member");

/** Separates `user:password@` from a URL, because fetch refuses it.
 * @param {string} base */
function splitPassword(base) {
	if (!/^https?:\/\/[^/]*@/i.test(base))
		return { base, authorization: "" };
	const end = base.lastIndexOf("@", `${base}/`.indexOf("/", "https://".length));
	const start = base.indexOf("//") + 2;
	const bytes = String.fromCharCode(...new TextEncoder().encode(base.slice(start, end)))
		.replace(/%([0-9a-f]{2})/gi, (_, hex) => String.fromCharCode(parseInt(hex, 16)));
	return {
		base: base.slice(0, start) + base.slice(end + 1),
		authorization: `Basic ${btoa(bytes.includes(":") ? bytes : `${bytes}:`)}`,
	};
}

export class Access {
	/** @type {string} */
	#authorization;

	/**
	 * @param {string} url The site's URL; empty or a path for the page's origin.
	 * @param {string | null} [genesisHash] No pass is signed for another network.
	 */
	constructor(url, genesisHash) {
		const { base, authorization } = splitPassword(url.replace(/\/*([?#].*)?$/, ""));
		demand(/^https?:\/\//i.test(base) || globalThis.location,
			"base must be a URL such as https://vote.example.org");
		/** The URL without a password or a final slash. */
		this.base = base;
		this.#authorization = authorization;
		this.genesisHash = genesisHash?.toLowerCase().replace(/^0x/, "") ?? "";
		/** The networks that this network claims to continue, oldest first. @type {string[]} */
		this.predecessors = [];
		/** The network that the site last presented, even if it was not the expected network.
		 * @type {{genesisHash: string, predecessors: string[]} | undefined} */
		this.presented = undefined;
		/** Whether the site has required a pass. */
		this.isPrivate = false;
		this.clockOffsetMs = 0;
		/** The pass that the site last accepted. */
		this.pass = "";
		/** Returns the passes to try after a refusal, in order.
		 * @type {() => Promise<string[]>} */
		this.passes = async () => [];
		/** Kept here, because an appeal is sent before a client can connect. */
		this.ownWrites = new OwnWrites();
		/** If set, it replaces the one request for each call, for example to combine calls.
		 * @type {((method: string, params: object) => Promise<any>) | null} */
		this.request = null;
		/** Called when data of an event stream is overdue. @type {(() => void) | null} */
		this.onSilence = null;
	}

	/** The current time by the site's clock, as of its last refusal. */
	now() {
		return Date.now() + this.clockOffsetMs;
	}

	/** Signs further passes with this key. @param {Signer} key */
	useKey(key) {
		this.pass = "";
		this.passes = async () => [await this.sign(key)];
	}

	/**
	 * Signs a pass for this site. By default it expires on the hour, so that concurrent
	 * requests get the same pass and the node verifies only one signature.
	 * @param {Signer} key @param {number} [expiresMs] @param {"site" | "feed"} [scope]
	 */
	sign(key, expiresMs, scope) {
		expiresMs ??= (Math.floor(this.now() / HOUR_MS) + PASS_HOURS) * HOUR_MS;
		return signPass(key, { base: this.base, genesisHash: this.genesisHash, expiresMs, scope });
	}

	/** Whether another pass could change the response. Notes the site's network and time.
	 * @param {Response} response */
	async #needsPass(response) {
		const { status, headers } = response;
		const [, genesisHash, lineage] = CHALLENGE.exec(headers.get("WWW-Authenticate")?.toLowerCase() ?? "") ?? [];
		if (genesisHash) {
			this.presented = { genesisHash, predecessors: lineage?.split(" ") ?? [] };
			if (genesisHash !== (this.genesisHash ||= genesisHash))
				throw new CheckFailed("network", "the node belongs to another network");
			this.predecessors = this.presented.predecessors;
		}
		if (status === FORBIDDEN || status === GONE) {
			const answer = await response.clone().json().catch(() => null);
			// A public site serves a withheld transaction to a pass of its signer.
			return answer?.error?.data?.name === (this.isPrivate ? "not_a_member" : "withheld");
		}
		if (status !== UNAUTHORISED || !genesisHash)
			return false;
		this.isPrivate = true;
		this.clockOffsetMs = Date.parse(headers.get("Date") ?? "") - Date.now() || 0;
		return true;
	}

	/**
	 * Like the global `fetch`, with the credentials. A request that is refused for its
	 * pass was not processed, and is repeated with a new pass.
	 * @param {string} path Below `base`, such as "/api/openapi.json".
	 * @param {RequestInit & {headers?: Record<string, string>}} [options]
	 */
	async fetch(path, options = {}) {
		const send = (/** @type {string} */ pass) => fetch(this.base + path, {
			...options,
			headers: {
				...options.headers,
				...(this.#authorization && { Authorization: this.#authorization }),
				...(pass && { "Bcai-Pass": pass }),
			},
		});
		const first = this.pass;
		let response = await send(first);
		if (!await this.#needsPass(response))
			return response;
		const { passes } = this;
		const others = await passes().catch((error) => {
			throw error instanceof Refusal ? error : new Refusal("pass_required",
				`signing the read pass failed: ${error?.message}`);
		});
		for (const pass of others.filter((each) => each !== first)) {
			await response.body?.cancel();
			response = await send(pass);
			if (await this.#needsPass(response))
				continue;
			// The key may have been changed in the meantime.
			if (passes === this.passes && this.isPrivate)
				this.pass = pass;
			break;
		}
		return response;
	}
}

/** @param {Access | string} site A URL is enough for a public site. */
export const accessTo = (site) => typeof site === "string" ? new Access(site) : site;
