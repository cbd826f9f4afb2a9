// The encrypted channel between two devices of a member: SPEC http 12.
import { access } from "../lib/access.js";
import { Mistake } from "../lib/mistake.js";
import { randomBytes } from "../lib/webauthn.js";
import { concat, fromHex, toHex, toInteger } from "../protocol/bytes.js";
import { isRefusal } from "../protocol/errors.js";
import { hash } from "../protocol/hash.js";
import { PASSING, pause, persist, READ_PATIENCE_MS, request } from "../protocol/http.js";
import { accountOf } from "../protocol/keys.js";
import { xsalsa20poly1305 } from "../vendor/ciphers/salsa.js";
import { Point, utils } from "../vendor/ed25519/index.js";

/** The positions of the messages. */
export const [REQUEST, SEED, RECEIPT] = [0, 1, 2];
const LIFETIME_MS = 600_000;
const POLL_MS = 1500;
const NONCE_BYTES = 24;
const DIGITS = 6;

/** Treats invalid data from the link or the relay as a failed link.
 * @template T @param {() => T} work */
function orFailed(work) {
	try {
		return work();
	} catch {
		throw new Mistake("device.failed");
	}
}

/** Derives the secrets that two devices share.
 * @param {string} own this device's temporary seed @param {string} other the other's public key */
export function agree(own, other) {
	const point = orFailed(() => Point.fromBytes(fromHex(other, 32), false));
	if (point.isSmallOrder() || !point.isTorsionFree()) throw new Mistake("device.failed");
	const shared = point.multiply(utils.getExtendedPublicKey(fromHex(own)).scalar).toBytes();
	const keys = fromHex([accountOf(own), toHex(point.toBytes())].sort().join(""));
	const derive = (/** @type {string} */ use) => hash(`bcai-gov/device-${use}/1`, shared, keys);
	return {
		digits: `${toInteger(derive("digits"))}`.slice(-DIGITS),
		receipt: toHex(derive("receipt")),
		/** @param {string} seed @param {boolean} isSaved whether the member has a backup */
		encrypt(seed, isSaved) {
			const nonce = randomBytes(NONCE_BYTES);
			const plain = concat([Number(isSaved)], fromHex(seed));
			return toHex(concat(nonce, xsalsa20poly1305(derive("key"), nonce).encrypt(plain)));
		},
		decrypt: (/** @type {string} */ message) =>
			orFailed(() => {
				const bytes = fromHex(message);
				const cipher = xsalsa20poly1305(derive("key"), bytes.slice(0, NONCE_BYTES));
				const plain = cipher.decrypt(bytes.slice(NONCE_BYTES));
				return { isSaved: plain[0] === 1, seed: toHex(plain.slice(1)) };
			}),
	};
}

export class Channel {
	/** @param {string} offer the first device's temporary public key */
	constructor(offer) {
		this.id = toHex(hash("bcai-gov/device-channel/1", fromHex(offer, 32)));
		// Enforced here too, because the server is not trusted.
		this.expiresMs = Date.now() + LIFETIME_MS;
	}

	/** @param {string} method @returns {Promise<string[]>} the messages so far */
	async #call(method, params = {}) {
		if (Date.now() > this.expiresMs) throw new Mistake("device.failed");
		const send = () => request(access, method, { channel: this.id, ...params });
		try {
			return (await persist(READ_PATIENCE_MS, send)).messages;
		} catch (error) {
			throw isRefusal(error, "not_found") ? new Mistake("device.failed") : error;
		}
	}

	open() {
		return this.#call("relay.open");
	}

	/** @param {number} index @param {string} message */
	async send(index, message) {
		const messages = await this.#call("relay.exchange", { index, message });
		if (messages[index] !== message) throw new Mistake("device.failed");
	}

	/** Waits for a message while `place` is on the page. A phone disconnects a browser in the
	 * background, so transient errors are ignored.
	 * @param {number} index @param {Element} place */
	async receive(index, place) {
		while (place.isConnected) {
			const messages = await this.#call("relay.exchange").catch((error) => {
				if (!isRefusal(error, ...PASSING)) throw error;
			});
			if (messages?.[index] && place.isConnected) return messages[index];
			await pause(POLL_MS);
		}
		throw new Mistake("device.failed");
	}
}
