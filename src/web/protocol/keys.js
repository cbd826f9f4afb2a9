// Ed25519 keys and signatures. Uses WebCrypto if the browser supports Ed25519,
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

/** @type {Promise<boolean> | undefined} */
let probed;

async function probeWebCrypto() {
	try {
		await crypto.subtle.generateKey(ED25519, false, ["sign"]);
		return true;
	} catch {
		return false;
	}
}

function hasWebCrypto() {
	probed ??= probeWebCrypto();
	return probed;
}

export function newSeed() {
	return toHex(crypto.getRandomValues(new Uint8Array(32)));
}

/** The public key. @param {string} seed */
export function accountOf(seed) {
	return toHex(noble.getPublicKey(fromHex(seed, 32)));
}

/** @param {string} seed @returns {Promise<Key>} */
export async function keyFromSeed(seed) {
	const account = accountOf(seed);
	if (!await hasWebCrypto())
		return { account, secret: fromHex(seed) };
	const wrapped = concat(fromHex(PKCS8_PREFIX), fromHex(seed));
	const secret = await crypto.subtle.importKey("pkcs8", wrapped, ED25519,
		false, ["sign"]);
	return { account, secret };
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
	if (await hasWebCrypto()) {
		const imported = await crypto.subtle.importKey("raw", key, ED25519,
			false, ["verify"]);
		return crypto.subtle.verify(ED25519, imported, signature, message);
	}
	const k = littleEndian(sha512(concat(commitment, key, message))) % order;
	return Boolean(noble.Point.BASE.multiplyUnsafe(s)
		.equals(r.add(a.multiplyUnsafe(k))));
}
