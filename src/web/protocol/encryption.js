// Encryption of hidden ballots, with the proof that binds each to its vote and its
// voter: SPEC hidden-votes 2 and 3.2. @noble/ed25519 provides the group operations.
import { Point } from "../vendor/ed25519/index.js";
import { blake2b } from "../vendor/hashes/blake2.js";
import { sha256 } from "../vendor/hashes/sha2.js";
import { concat, fixed, fromHex, toHex, toInteger, utf8 } from "./bytes.js";
import { demand } from "./errors.js";
import { pause } from "./http.js";

/** @import { Bytes } from "./bytes.js" */
/** The vote's id and public key, and the index of the voter's account.
 * @typedef {{id: string, key: string, voter: number}} Context */

const G = Point.BASE;
const ORDER = Point.CURVE().n;
const PADDING_BITS = 14n;
const QUESTION = {
	type: "NonHomomorphic",
	value: { answers: Array.from({ length: 30 }, (_, i) => `${i + 1}`), question: "ballot" },
};
// Embedding takes about eight multiplications, and more than 60 in under 0.1% of all
// plaintexts.
const SLOT = { multiplications: 48, perBallot: 12, leastMs: 300, mostMs: 2500, mostPerBallotMs: 500 };

/** @param {bigint} number */
const littleEndian = (number) => fixed(number, 32).reverse();
/** @param {Point} point */
const textOf = (point) => toHex(point.toBytes().reverse());

function randomScalar() {
	const bytes = crypto.getRandomValues(new Uint8Array(64));
	const scalar = toInteger(bytes) % (ORDER - 1n) + 1n;
	bytes.fill(0);
	return scalar;
}

/** Returns null unless the bytes are the canonical encoding of a point of prime order.
 * @param {Bytes} bytes */
function validPoint(bytes) {
	let point;
	try {
		point = Point.fromBytes(bytes, false);
	} catch {
		return null;
	}
	return !point.is0() && point.isTorsionFree() ? point : null;
}

/** Whether the vote's key is the sum of the trustees' parts: SPEC hidden-votes 3.1.
 * @param {string} key @param {(string | null)[]} parts */
export function isKeyOf(key, parts) {
	try {
		return key === toHex(parts.map((each) => Point.fromBytes(fromHex(each ?? "", 32), false))
			.reduce((sum, point) => sum.add(point)).toBytes());
	} catch {
		return false;
	}
}

/** The running time depends on the plaintext. @param {Bytes} plaintext */
export function embed(plaintext) {
	for (let y = toInteger(plaintext) << PADDING_BITS; ; y++) {
		const point = validPoint(littleEndian(y));
		if (point)
			return point;
	}
}

/** @param {string} id @param {string} keyText */
function fingerprintOf(id, keyText) {
	const digest = sha256(utf8(JSON.stringify({
		version: 1, description: "bcai-gov/1", name: id, group: "Ed25519", public_key: keyText,
		questions: [QUESTION], uuid: id.slice(0, 16).replaceAll("0", "z"),
	})));
	return btoa(String.fromCharCode(...digest)).replace(/=+$/, "");
}

/** Returns the function that computes the challenge of a ballot's proof.
 * @param {Context} context */
export function challenger({ id, key, voter }) {
	const idBytes = fromHex(id, 32);
	const keyText = toHex(fromHex(key, 32).reverse());
	const wide = blake2b(concat(idBytes, fixed(voter, 4)),
		{ dkLen: 64, key: utf8("bcai-gov/credential/1") });
	const credential = G.multiplyUnsafe(toInteger(wide.reverse()) % ORDER);
	const prefix = `raweg|${fingerprintOf(toHex(idBytes), keyText)}|${textOf(credential)}|${keyText}`;
	/** @type {(a: Point, b: Point, commitment: Point) => bigint} */
	return (a, b, commitment) => toInteger(sha256(
		utf8(`${prefix},${textOf(a)},${textOf(b)}|${textOf(commitment)}`))) % ORDER;
}

/** Does all work that is independent of the plaintext. Only the returned function
 * has the random scalars.
 * @param {Context} context */
function prepare(context) {
	const key = validPoint(fromHex(context.key, 32));
	demand(key, "the vote's key is not a valid point");
	const [r, w] = [randomScalar(), randomScalar()];
	const [a, commitment] = [G.multiply(r), G.multiply(w)];
	const challenge = challenger(context);
	const start = performance.now();
	const mask = key.multiply(r);
	return {
		multiplicationMs: performance.now() - start,
		/** @param {Point} message */
		encrypt(message) {
			const b = mask.add(message);
			const c = challenge(a, b, commitment);
			const s = (w + (ORDER - c) * r) % ORDER;
			return toHex(concat(key.toBytes(), fixed(context.voter, 4), a.toBytes(), b.toBytes(),
				littleEndian(c), littleEndian(s)));
		},
	};
}

/**
 * Returns the field `hidden` of each ballot. It resolves at the end of a time slot that
 * depends only on the device's speed, so that the time of the next request does not
 * show how long embedding took. Ballots that share one `plaintext` object share its
 * embedding, because repeating it for all of a proxy's members would overrun the slot.
 * @param {(Context & {plaintext: Bytes})[]} ballots
 */
export async function encryptBallots(ballots) {
	const prepared = ballots.map(prepare);
	const plaintexts = [...new Set(ballots.map(({ plaintext }) => plaintext))];
	const count = plaintexts.length;
	const unitMs = Math.min(...prepared.map((each) => each.multiplicationMs));
	const slotMs = Math.max(SLOT.leastMs, Math.min(
		unitMs * (SLOT.multiplications + SLOT.perBallot * count),
		SLOT.mostMs + SLOT.mostPerBallotMs * count)) + unitMs * (ballots.length - count);
	const start = performance.now();
	const messages = plaintexts.map(embed);
	const fields = prepared.splice(0).map(({ encrypt }, i) =>
		encrypt(messages[plaintexts.indexOf(ballots[i].plaintext)]));
	await pause(slotMs - (performance.now() - start) % slotMs);
	return fields;
}
