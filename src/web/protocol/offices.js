// Offices: the election that their rules require, and their proven state. SPEC offices.
import { unpackOfficeFlags } from "./actions.js";
import { fromUtf8, Reader } from "./bytes.js";
import { METHODS } from "./election.js";
import { decodeAccount, recordKey } from "./records.js";

/** @import { Bytes, Integer } from "./bytes.js" */
/** @import { Client } from "./client.js" */

/** @typedef {{office: string, seats: number, election_method: string | null, groups: number,
 *   endorsers: number, appoints: boolean, term_ms: Integer, nomination_ms: Integer,
 *   limits_marks?: boolean, plurality?: boolean, convenes?: boolean}} Rules */
/** @typedef {{account: string | null, name: string | null, ends_ms: string | null,
 *   due_ms: string | null, appointed: boolean, appointee: string | null,
 *   appointee_name: string | null}} Seat */
/** A row of `office.list`.
 * @typedef {Rules & {threshold: number, threshold_delayed: number, proposal: number | null,
 *   called_ms: string | null, nominations_end_ms: string | null, holders: Seat[],
 *   shortlist_end_ms: string | null, shortlist_places: number,
 *   endorsed: {account: string, endorsers: number}[]}} Office */

const DEFAULT_NOMINATION_MS = 3 * 86_400_000;
const TIMELY_MS = 30 * 86_400_000;
const FIRST_NAMED_SLOT = 2;
const SLOTS = 32;
const SEATS_MAX = 32;
const VACANT = 0xffffffff;

/** The `type` and `actions` of the routine election that can be called at that time, or
 * null if no seat is due or the office needs a new threshold.
 * @param {Office} row @param {number} nowMs */
export function routineElection(row, nowMs) {
	const { office, threshold, threshold_delayed } = row;
	const isNamed = office !== "council" && office !== "registrars";
	const seats = isNamed
		? row.holders.filter(({ due_ms }) => Number(due_ms) <= nowMs).length
		: row.seats;
	if (isNamed ? seats === 0 : threshold === 0 || threshold > seats) return null;
	const method = row.election_method ?? "approval";
	return {
		type: isNamed ? "standard" : "constitutional",
		actions: [
			{ kind: "election", office, method, seats, threshold, threshold_delayed, options: [] },
		],
	};
}

/** Like `routineElection`, for the agenda of a meeting under protocol version 12, which can elect a named
 * office at any time: SPEC meetings 4.
 * @param {Office} row @param {number} startsMs the start of the meeting
 * @param {"all" | "due"} seats all seats for new terms, or those that are vacant or due at the opening */
export function meetingElection(row, startsMs, seats) {
	const all = routineElection(row, Infinity);
	if (!all || all.type !== "standard" || seats === "all") return all;
	// Any number below the office's seats stands for those that will be due.
	return routineElection(row, startsMs) ?? { ...all, actions: [{ ...all.actions[0], seats: 1 }] };
}

/** Whether a new call for `seats` cannot move the office's pending election: SPEC offices 2.
 * @param {Office} row @param {number} seats
 * @param {{meeting?: number | null, voting_end_ms: Integer | null, election?: {seats?: number}}} pending */
export function keepsDates(row, seats, pending) {
	if (pending.meeting) return true;
	if (["council", "registrars"].includes(row.office) || seats > Number(pending.election?.seats)) return false;
	const handoverMs = Math.min(...row.holders.map((seat) => (seat.account && !seat.appointed ? Number(seat.ends_ms) : 0)));
	return Number(pending.voting_end_ms) <= Math.max(handoverMs, Number(row.called_ms) + TIMELY_MS);
}

/** Whether a public yes/no vote without a chosen end ends as soon as its outcome is certain: SPEC governance 7.
 * @param {Record<string, {value: string}>} params */
export function hasEarlyEnds(params) {
	const isSet = (/** @type {string} */ name) => Number(params[name]?.value) > 0;
	return isSet("vote.early_end") && !isSet("members.equal") && !isSet("power.token");
}

/** The shortest time from a call to its opening: SPEC offices 2.
 * @param {Office} row @param {string} type @param {Record<string, {value: string}>} params */
export function nominationMs({ nomination_ms }, type, params) {
	const value = (/** @type {string} */ name) => Number(params[name]?.value ?? 0);
	const usual = value("members.protection") || hasEarlyEnds(params) ? Math.min(value(`${type}.voting_ms`), DEFAULT_NOMINATION_MS) : 0;
	return Math.max(value(`${type}.delay_ms`), Number(nomination_ms) || usual);
}

/** @param {Bytes} record */
function decodeOffice(record) {
	const reader = new Reader(record);
	const rules = {
		office: fromUtf8(reader.blob()),
		seats: reader.u8(),
		election_method: METHODS[reader.u8() - 1],
		groups: reader.u8(),
		endorsers: reader.u8(),
		...unpackOfficeFlags(reader.u8()),
		term_ms: reader.u64(),
		nomination_ms: reader.u64(),
	};
	reader.take(1 + 3 * 8 + 4 + 1); // The size, three times and the latest election.
	const holders = reader.list(rules.seats, SEATS_MAX, () => {
		const index = reader.u32();
		reader.u32(); // The holder's choice for a vacancy.
		return { index, ends_ms: reader.time() || null, appointed: reader.flag() };
	});
	return { ...rules, holders };
}

/** @param {Client} client @param {number} index */
async function currentKey(client, index) {
	if (index === VACANT) return null;
	const { records: [record] } = await client.state.read([recordKey("A", index)]);
	return record && decodeAccount(record).account;
}

/** Reads the rules and holders of a named office with state proofs. `value` is null if
 * there is no such office, and for the council and the registrars.
 * @param {Client} client @param {string} name @param {Integer} [minHeight] */
export async function provenOffice(client, name, minHeight) {
	for (let slot = FIRST_NAMED_SLOT; ; slot++) {
		const { records: [record], ...asOf } =
			await client.state.read([recordKey("q", slot)], minHeight);
		if (!record || slot === SLOTS) return { ...asOf, value: null };
		const office = decodeOffice(record);
		if (office.office !== name || office.seats === 0) continue;
		const holders = await Promise.all(office.holders.map(async ({ index, ...seat }) =>
			({ account: await currentKey(client, index), ...seat })));
		return { ...asOf, value: { ...office, holders } };
	}
}
