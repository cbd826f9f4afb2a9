// Read passes, with which the holder of a key reads a members-only site.
import { concat, fixed, fromHex } from "./bytes.js";
import { demand } from "./errors.js";
import { hash } from "./hash.js";
import { sign } from "./keys.js";

/** @import { Bytes } from "./bytes.js" */
/** @import { Key } from "./keys.js" */

/** A key, or an object that makes Ed25519 signatures for the public key `account`.
 * @typedef {Key | {account: string,
 *   sign: (message: Bytes) => Uint8Array | Promise<Uint8Array>}} Signer */

const VERSION = 1;
const SCOPES = ["site", "feed"];

/** @param {string | URL} base */
function authorityOf(base) {
	const { hostname, port } = new URL(base, globalThis.location?.href);
	return hostname.replace(/\.$/, "") + (["", "80", "443"].includes(port) ? "" : `:${port}`);
}

/**
 * Returns a read pass in its text form.
 * @param {Signer} signer
 * @param {object} terms
 * @param {string | URL} terms.base The site's URL.
 * @param {string} terms.genesisHash
 * @param {number} terms.expiresMs By the node's clock: at most 24 hours ahead, or
 *   400 days with the scope `feed`.
 * @param {"site" | "feed"} [terms.scope] `feed` covers only the feed and the calendar.
 */
export async function signPass(signer, { base, genesisHash, expiresMs, scope = "site" }) {
	demand(SCOPES.includes(scope), "the scope of a pass is site or feed");
	const head = concat([VERSION, SCOPES.indexOf(scope)], fromHex(signer.account, 32),
		fixed(expiresMs, 8));
	const digest = hash("bcai-gov/read-pass/1", fromHex(genesisHash, 32), head,
		new TextEncoder().encode(authorityOf(base)));
	const signature = await ("sign" in signer ? signer.sign(digest) : sign(signer, digest));
	return btoa(String.fromCharCode(...concat(head, signature)))
		.replace(/\+/g, "-").replace(/\//g, "_").replace(/=/g, "");
}
