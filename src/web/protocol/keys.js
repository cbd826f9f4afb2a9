// Ed25519 keys and signatures. Uses WebCrypto if the browser accepts the key,
// and @noble/ed25519 otherwise.
import * as noble from "../vendor/ed25519/index.js";
import { sha512 } from "../vendor/hashes/sha2.js";
import { concat, fromHex, toHex, toInteger } from "./bytes.js";

/** @import { Bytes } from "./bytes.js" */

/**
 * IndexedDB can store it. A secret that is a CryptoKey cannot be extracted.
 * @typedef {{account: string, secret: CryptoKey | Bytes}} Key
 */

const ED25519 = "Ed25519";
// RFC 8410: the PKCS #8 wrapping of a seed.
const PKCS8_PREFIX = "302e020100300506032b657004220420";

Object.assign(noble.hashes, { sha512 });

export function newSeed() {
	return toHex(crypto.getRandomValues(new Uint8Array(32)));
}

/** The public key. @param {string} seed */
export function accountOf(seed) {
	return toHex(noble.getPublicKey(fromHex(seed, 32)));
}

/**
 * Imports a key into WebCrypto, or returns null. Support for Ed25519 does not
 * cover every key: WebKitGTK refuses a seed whose first byte is zero.
 * @param {"pkcs8" | "raw"} format @param {Bytes} bytes @param {KeyUsage} usage
 */
async function importKey(format, bytes, usage) {
	try {
		return await crypto.subtle.importKey(format, bytes, ED25519, false, [usage]);
	} catch {
		return null;
	}
}

/** @param {string} seed @returns {Promise<Key>} */
export async function keyFromSeed(seed) {
	const account = accountOf(seed);
	const wrapped = concat(fromHex(PKCS8_PREFIX), fromHex(seed));
	return { account, secret: await importKey("pkcs8", wrapped, "sign") ?? fromHex(seed) };
}

/** @param {Key} key @param {Bytes} message @returns {Promise<Bytes>} */
export async function sign({ secret }, message) {
	if (secret instanceof Uint8Array)
		return noble.sign(message, secret);
	return new Uint8Array(await crypto.subtle.sign(ED25519, secret, message));
}

/** Decodes a point. Returns null if it is non-canonical or has small order.
 * @param {Bytes} bytes */
function strongPoint(bytes) {
	try {
		const point = noble.Point.fromBytes(bytes, false);
		return point.isSmallOrder() ? null : point;
	} catch {
		return null;
	}
}

/** @param {Uint8Array} bytes */
function littleEndian(bytes) {
	return toInteger(bytes.slice().reverse());
}

/**
 * Verifies a signature by the network's rule, SPEC transactions 1. Neither
 * library is enough alone: browsers differ on points of small order, and
 * noble's verify multiplies by the cofactor.
 * @param {Bytes} key
 * @param {Bytes} message
 * @param {Bytes} signature
 */
export async function verify(key, message, signature) {
	const order = noble.Point.CURVE().n;
	const commitment = signature.subarray(0, 32);
	const a = strongPoint(key);
	const r = strongPoint(commitment);
	const s = littleEndian(signature.subarray(32));
	if (!a || !r || s >= order)
		return false;
	const imported = await importKey("raw", key, "verify");
	if (imported)
		return crypto.subtle.verify(ED25519, imported, signature, message);
	const k = littleEndian(sha512(concat(commitment, key, message))) % order;
	return Boolean(noble.Point.BASE.multiplyUnsafe(s)
		.equals(r.add(a.multiplyUnsafe(k))));
}
