// The trustees of a hidden vote and their progress, from a state proof: SPEC
// hidden-votes 6.2. The trustees' messages are not verified.
import { TRUSTEES_MAX } from "./actions.js";
import { Reader, toHex } from "./bytes.js";
import { decodeVerified } from "./errors.js";
import { notePrivacy } from "./privacy.js";
import { named } from "./protobuf.js";
import { decodeProposal, readHiddenProgress, recordKey } from "./records.js";

/** @import { Bytes, Integer } from "./bytes.js" */
/** @import { Client } from "./client.js" */

const PHASES = named(["waiting", "commit", "deal", "confirm", "keyed", "shares", "opening", "ended",
	"queued", "turn", "verifying"]);
const FAULTS = named(["absent", "barred"]);
/** A trustee's messages, in order, and the phase that awaits each. */
const STEPS = [["commit", "commit"], ["deal", "deal"], ["confirm", "confirm"], ["share", "shares"]];
const SENT_CONFIRMATION = 3;
const HEAD_BYTES = { shuffle: 288, decryption: 128 };

/** @param {Reader} reader @param {string} phase */
function readTrustee(reader, phase) {
	reader.u32(); // Its account's index.
	const key = reader.hex(32);
	const [number, fault, sent] = reader.take(3);
	const [step, phaseOfStep] = STEPS[sent] ?? [];
	return {
		key, number, sent,
		/** @type {string | null} */
		fault: fault ? FAULTS.decode(fault) : null,
		awaited: !fault && phase === phaseOfStep ? step : null,
		has_share: sent >= SENT_CONFIRMATION,
	};
}

/** @typedef {ReturnType<typeof readTrustee>} Trustee */

/** Returns the first coefficient of each trustee of the attempt, or null before its confirmation.
 * @param {Reader} reader @param {Trustee[]} list @param {number} threshold @param {string} phase */
function readKeyParts(reader, list, threshold, phase) {
	const dealers = list.filter(({ number }) => number);
	const sizes = [64, 32 * (threshold + (phase === "ended" ? 0 : dealers.length)), 64, 32];
	return dealers.map(({ sent }) => {
		const [, deal, confirmation] = sizes.slice(0, sent).map((size) => reader.take(size));
		return confirmation ? toHex(deal.subarray(0, 32)) : null;
	});
}

/** Reads the progress of a secret vote, and marks the trustees that it awaits. `step` counts
 * the verified steps, of which the first `threshold` are shuffles: SPEC hidden-votes 4.6.
 * @param {Reader} reader @param {Trustee[]} list @param {number} threshold @param {string} phase */
function readTurns(reader, list, threshold, phase) {
	const ballots = reader.u32();
	const step = reader.u8();
	reader.u64(); // Received parts.
	const verified = reader.u32();
	reader.take(list.length); // Abandoned turns.
	const takers = Array.from({ length: step }, (_, i) =>
		reader.take(1 + (i < threshold ? HEAD_BYTES.shuffle : HEAD_BYTES.decryption))[0]);
	const current = reader.u8();
	const done = takers.slice(step < threshold ? 0 : threshold);
	for (const each of phase === "turn" ? list : [])
		if (current ? each.number === current : !each.fault && !done.includes(each.number))
			each.awaited = current ? "rows" : "head";
	return { ballots, step, steps: 2 * threshold, verified };
}

/** Decodes a trustees' record (`k`). @param {Bytes} record */
export function decodeTrustees(record) {
	const reader = new Reader(record);
	const progress = readHiddenProgress(reader);
	/** @type {string} */
	const phase = PHASES.decode(progress.phase);
	reader.u8(); // Credit.
	const count = reader.u8();
	// The key id follows the threshold and the attempt.
	const [threshold = 0, attempt = 0] = reader.take(count && 34);
	const list = reader.list(count, TRUSTEES_MAX, () => readTrustee(reader, phase));
	const sound = list.filter(({ fault }) => !fault).length;
	const key_parts = readKeyParts(reader, list, threshold, phase);
	const turns = reader.left ? readTurns(reader, list, threshold, phase) : null;
	return { ...progress, phase, attempt, threshold: threshold || null,
		spare: Math.max(sound - threshold, 0), turns, key_parts,
		list: list.map(({ key, fault, awaited, has_share }) => ({ key, fault, awaited, has_share })) };
}

/**
 * `value` is null for a public vote and for a draft. `spare` is the number of further
 * trustees that can fail without making the vote expire. `turns` is null until a secret
 * vote is being decrypted.
 * @param {Client} client
 * @param {number} number
 * @param {Integer} [minHeight]
 */
export async function provenTrustees(client, number, minHeight) {
	const { height, time_ms, value } = await provenHiddenVote(client, number, minHeight);
	return { height, time_ms, value };
}

/** Like `provenTrustees`, with the proposal's record from the same proof as `vote`.
 * @param {Client} client @param {number} number @param {Integer} [minHeight] */
export async function provenHiddenVote(client, number, minHeight) {
	const { records: [record, trustees], ...asOf } =
		await client.state.read([recordKey("P", number), recordKey("k", number)], minHeight);
	if (!record || !trustees)
		return { ...asOf, vote: null, value: null };
	const vote = decodeProposal(record);
	const { id, state, reason_code, privacy } = vote;
	notePrivacy(client, number, vote);
	return { ...asOf, vote,
		value: { id, state, reason_code, privacy, ...decodeVerified(() => decodeTrustees(trustees)) } };
}
