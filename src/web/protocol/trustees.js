// The trustees of a hidden vote and their progress, from a state proof: SPEC
// hidden-votes 6.2. The trustees' messages are not verified.
import { Reader } from "./bytes.js";
import { decodeVerified } from "./errors.js";
import { named } from "./protobuf.js";
import { decodeProposal, readHiddenProgress, recordKey } from "./records.js";

/** @import { Bytes, Integer } from "./bytes.js" */
/** @import { Client } from "./client.js" */

const TRUSTEES_MAX = 7;
const PHASES = named(["waiting", "commit", "deal", "confirm", "keyed", "shares", "opening", "ended"]);
const FAULTS = named(["absent", "barred"]);
/** A trustee's messages, in order, and the phase that awaits each. */
const STEPS = [["commit", "commit"], ["deal", "deal"], ["confirm", "confirm"], ["share", "shares"]];
const SENT_CONFIRMATION = 3;

/** @param {Reader} reader @param {string} phase */
function readTrustee(reader, phase) {
	reader.u32(); // Its account's index.
	const key = reader.hex(32);
	const [, fault, sent] = reader.take(3);
	const [step, phaseOfStep] = STEPS[sent] ?? [];
	return {
		key,
		/** @type {string | null} */
		fault: fault ? FAULTS.decode(fault) : null,
		awaited: !fault && phase === phaseOfStep ? step : null,
		has_share: sent >= SENT_CONFIRMATION,
	};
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
	return { ...progress, phase, attempt, threshold: threshold || null,
		spare: Math.max(sound - threshold, 0), list };
}

/**
 * `value` is null for a public vote and for a draft. `spare` is the number of further
 * trustees that can fail without making the vote expire.
 * @param {Client} client
 * @param {number} number
 * @param {Integer} [minHeight]
 */
export async function provenTrustees(client, number, minHeight) {
	const { records: [record, trustees], ...asOf } =
		await client.state.read([recordKey("P", number), recordKey("k", number)], minHeight);
	if (!record || !trustees)
		return { ...asOf, value: null };
	const { id, state, reason_code } = decodeProposal(record);
	return { ...asOf, value: { id, state, reason_code, ...decodeVerified(() => decodeTrustees(trustees)) } };
}
