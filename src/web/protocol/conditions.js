// The decoder for the conditions of a vote: SPEC authority 3.
import { demandKnown } from "./errors.js";

/** @import { Reader } from "./bytes.js" */

/** Reads the list, or returns zeros for a record without conditions.
 * @param {Reader | null} reader */
export function readConditions(reader) {
	let next = reader ? reader.u8() : 0;
	/** @param {number} tag */
	const take = (tag) => {
		if (!reader || next !== tag) return 0n;
		const value = reader.u64();
		next = reader.u8();
		return value;
	};
	const conditions = {
		is_protected: take(1) > 0n,
		is_on_authority: take(2) > 0n,
		trusts_guardians: take(30) > 0n,
		base_before_ms: Number(take(31)),
		outside_base: take(32),
		holds_roll_ms: Number(take(33)),
		last_act: Number(take(40)),
		undo_steps: Number(take(41)),
		contests: Number(take(42)),
		ballots_needed: Number(take(43)),
		replaces: Number(take(50)),
		run_off_of: Number(take(51)),
		continued_in: Number(take(52)),
		needs_majority: take(53) > 0n,
		awaits_handover: take(54) > 0n,
		continuation_ms: take(60),
		own_ballots: take(61),
		is_continued: take(62) > 0n,
		call_subject: take(63),
		quorum_halvings: Number(take(64)),
		has_own_slot: take(65) > 0n,
		is_overflow: take(66) > 0n,
		lost_from_ms: take(70),
		restored_ms: take(71),
		qualified_options: Number(take(72)),
		meeting: Number(take(80)),
		awaits_chair: take(81) > 0n,
		is_from_floor: take(82) > 0n,
		countdown_ms: Number(take(83)),
		is_advisory: take(84) > 0n,
		power_scale: Number(take(85)),
	};
	demandKnown(next === 0, "unknown condition of a vote");
	return conditions;
}
