// Meetings: the call, the proven record and the minutes. SPEC meetings.
import { decodeActions, encodeActions } from "./actions.js";
import { fromUtf8, Reader, toHex } from "./bytes.js";
import { checkElectionResult, provenElection } from "./election-result.js";
import { checking, decodeVerified, demand, demandKnown } from "./errors.js";
import { textHash } from "./proposal.js";
import { provenProposal, provenText } from "./proven.js";
import { decodeAccount, recordKey } from "./records.js";

/** @import { Bytes, Integer } from "./bytes.js" */
/** @import { Client } from "./client.js" */
/** @import { Key } from "./keys.js" */

/** @typedef {{account: string, name: string | null}} Person */
/** @typedef {Person & {approves: boolean, cancels: boolean, chair: string | null,
 *   chair_name: string | null}} Position */
/** A row of `meeting.list`.
 * @typedef {{meeting: number, title: string, place: string, state: string, author: string,
 *   author_name: string | null, chair: string, chair_name: string | null, approve_by_ms: string, replace_by_ms?: string,
 *   announced_ms: string | null, starts_ms: string, ends_ms: string, ended_ms: string | null,
 *   full_ballot: boolean, demands_needed: number, items: number[], positions: Position[],
 *   demands: Person[], postponed_to?: number, postponed_from?: number, postponed?: boolean,
 *   elections_remain?: boolean}} Meeting */
/** @typedef {{conveners: Person[], conveners_needed: number, notice_ms: string}} Conveners */
/** @typedef {{all_seats: boolean, repeats: number | null}} Terms */
/** The result of `meeting.forecast`.
 * @typedef {Terms & {vote_kind: string | null, base: number, quorum_required: number,
 *   without_access: number, on_probation: number, new_keys: number, refused: Person[], blocked: boolean}} Forecast */

export const REASON_WITHDRAWN = 25;
const STATES = ["planned", "announced", "ended", "cancelled", "expired"];
const ITEMS_MAX = 96;
const POSITIONS_MAX = 32;
const DEMANDS_MAX = 20;
const NOBODY = 0xffffffff;
const RESULT_PAGES_MAX = 1024;

/** Calls a meeting, and adds its number, as the node reports it, to the result of `client.send`.
 * @param {Client} client @param {Key} key
 * @param {{title: string, place?: string, chair: string, starts_ms: Integer, ends_ms: Integer,
 *   items: import("./payloads.js").Submit[]}} fields Each item is like the payload `submit`, without dates. */
export async function callMeeting(client, key, fields) {
	const sent = await client.send(key, { meeting: { ...fields, step: "call" } });
	const { meeting } = await client.callRecent("proposal.get", { proposal: sent.proposal });
	return { ...sent, meeting: Number(meeting) };
}

/** The expected quorum and voters of an item, as the node reports them, before its meeting is called.
 * @param {Client} client @param {{type?: string, title: string, description?: string, actions?: any[]}} item
 * @param {Integer} startsMs @returns {Promise<Forecast>} */
export const forecastItem = (client, { type = "standard", title, description = "", actions = [] }, startsMs) =>
	client.call("meeting.forecast", {
		type, actions: encodeActions(actions), text_hash: toHex(textHash(title, description)), starts_ms: `${startsMs}`,
	});

/** Replaces the given parts of an unopened resolution, as the chair. The result names the new item.
 * @param {Client} client @param {Key} key @param {number} proposal
 * @param {{title?: string, description?: string, actions?: import("./actions.js").Action[]}} changes */
export async function amendItem(client, key, proposal, changes) {
	const { meeting, type, title, description, actions_layout, privacy = "public" } = await client.proposal(proposal);
	const item = { title, description, actions: decodeActions(actions_layout || "00"), ...changes, type, privacy };
	return client.send(key, { meeting: { step: "amend", meeting, proposal, items: [item] } });
}

/** People are account indexes. @param {Bytes} record */
function decodeMeeting(record) {
	const reader = new Reader(record);
	const meeting = {
		state: STATES[reader.u8() - 1],
		full_ballot: reader.flag(),
		author: reader.u32(),
		chair: reader.u32(),
		approve_by_ms: reader.time(),
		announced_ms: reader.time() || null,
		starts_ms: reader.time(),
		ends_ms: reader.time(),
		ended_ms: reader.time() || null,
		title: fromUtf8(reader.blob()),
		place: fromUtf8(reader.blob()),
		items: reader.list(reader.u8(), ITEMS_MAX, () => reader.u32()),
		positions: reader.list(reader.u8(), POSITIONS_MAX, () =>
			({ index: reader.u32(), approves: reader.flag(), cancels: reader.flag(), chair: reader.u32() })),
		demands_needed: reader.u8(),
		demands: reader.list(reader.u8(), DEMANDS_MAX, () => reader.u32()),
	};
	demandKnown(meeting.state && !reader.left, "unknown kind of meeting");
	return meeting;
}

/** A name that was taken after the meeting is omitted, because it may have been another member's.
 * @param {Client} client @param {ReturnType<typeof decodeMeeting>} meeting */
async function readPeople(client, { author, chair, positions, demands, ended_ms }) {
	const all = [author, chair, ...demands, ...positions.flatMap((each) => [each.index, each.chair])];
	const indexes = [...new Set(all)].filter((index) => index !== NOBODY);
	const records = await client.state.readEach(indexes.map((index) => recordKey("A", index)));
	/** @type {Record<number, Person>} */
	const people = {};
	for (const [i, record] of records.entries()) {
		demand(record, "an account of the meeting is missing");
		const { account, name, named_ms } = decodeAccount(record);
		people[indexes[i]] = { account, name: ended_ms && named_ms >= ended_ms ? null : name };
	}
	return people;
}

/** Reads a meeting with state proofs. `value` is like a row of `meeting.list`, with times as
 * numbers, or null if there is no such meeting.
 * @param {Client} client @param {number} number @param {Integer} [minHeight] */
export async function provenMeeting(client, number, minHeight) {
	const { records: [record], ...asOf } = await client.state.read([recordKey("5", number)], minHeight);
	if (!record) return { ...asOf, value: null };
	const meeting = decodeVerified(() => decodeMeeting(record));
	const people = await readPeople(client, meeting);
	const chairOf = (/** @type {number} */ index) =>
		({ chair: people[index]?.account ?? null, chair_name: people[index]?.name ?? null });
	return { ...asOf, value: {
		meeting: number, ...meeting, ...chairOf(meeting.chair),
		author: people[meeting.author].account, author_name: people[meeting.author].name,
		positions: meeting.positions.map(({ index, chair, ...steps }) =>
			({ ...people[index], ...steps, ...chairOf(chair) })),
		demands: meeting.demands.map((index) => people[index]),
	} };
}

/** The proven terms of a meeting's items, by their numbers; empty if the meeting has no terms.
 * Both records are read together, because amendments and run-offs change them.
 * @param {Client} client @param {number} number @param {Integer} [minHeight]
 * @returns {Promise<Map<number, Terms>>} */
export async function provenTerms(client, number, minHeight) {
	const { records: [meeting, terms] } = await client.state.read([recordKey("5", number), recordKey("6", number)], minHeight);
	if (!meeting || !terms) return new Map();
	return decodeVerified(() => {
		const reader = new Reader(terms);
		const all = new Map(decodeMeeting(meeting).items.map((proposal) => {
			const row = { repeats: reader.u32() || null, all_seats: reader.flag() };
			reader.u32(); // The seats that were due at the opening.
			return [proposal, row];
		}));
		demandKnown(!reader.left, "unknown terms of a meeting");
		return all;
	});
}

/** All pages of an election's count. @param {Client} client @param {number} proposal */
async function fetchResult(client, proposal) {
	let page = await client.call("election.get", { proposal });
	const { result } = page;
	for (let i = 0; page.cursor && i < RESULT_PAGES_MAX; i++) {
		page = await client.call("election.get", { proposal, cursor: page.cursor });
		for (const list of ["rounds", "pairwise"]) result?.[list]?.push(...page.result?.[list] ?? []);
	}
	return result;
}

/** @param {Client} client @param {number} proposal */
async function provenItem(client, proposal) {
	const { value: record } = await provenProposal(client, proposal);
	const { id, value: text } = await provenText(client, proposal);
	demand(record && text, "an item of the meeting is missing");
	// Nominations can change the id until voting opens.
	demand(!record.snapshot_height || id === record.id, "the text differs from the ledger");
	const count = record.election && (await provenElection(client, proposal)).value;
	const item = { proposal, ...text, ...record, winners: count?.winners ?? null, result: null };
	if (!count?.result_hash) return item;
	const result = await fetchResult(client, proposal);
	await checkElectionResult(result, item, count);
	return { ...item, result };
}

/** Like `provenMeeting`, with `agenda`: the verified text, terms, tally and count of each item.
 * @param {Client} client @param {number} number @param {Integer} [minHeight] */
export async function provenMinutes(client, number, minHeight) {
	const { value, ...asOf } = await provenMeeting(client, number, minHeight);
	if (!value) return { ...asOf, value };
	const terms = await provenTerms(client, number, asOf.height);
	const agenda = [];
	for (const proposal of value.items)
		agenda.push({ ...await checking("proposal", () => provenItem(client, proposal)), ...terms.get(proposal) });
	return { ...asOf, value: { ...value, agenda } };
}
