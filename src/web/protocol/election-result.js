// Verification of an election's progress and result. The state has the winners and
// the hash of the result, whose encoding is in SPEC counting 11.
import { concat, fixed, isZero, Reader, toHex, unsigned, varint } from "./bytes.js";
import { checking, demand } from "./errors.js";
import { hash } from "./hash.js";
import { atMost, named } from "./protobuf.js";
import { decodeProposal, recordKey } from "./records.js";

/** @import { Bytes, Integer } from "./bytes.js" */
/** @import { Client } from "./client.js" */
/** @import { Election } from "./election.js" */
/** @typedef {NonNullable<Awaited<ReturnType<typeof provenElection>>["value"]>} ProvenElection */

const STEPS = ["count", "surplus", "exclude", "iterate", "fund", "skip", "drop", "elect"];
const REASONS = ["no-support", "first-preferences", "largest-surplus", "fewest-votes",
	"reached-quota", "remaining", "most-votes", "fits", "over-budget", "stopped",
	"best-value", "unaffordable", "below-quorum", "below-majority", "beats-all",
	"strongest-paths", "default-wins"];
const FIGURE = /^(0|[1-9]\d*)(\.\d+)?$/;
const TIES = [null, "earlier-round", "cost", "votes", "order"];
/** @type {Record<string, number>} */
const VOTE_DECIMALS = { stv: 5, meek: 9 };
/** @type {Record<string, [unit: string, decimals: number]>} */
const WEIGHT_UNITS = {
	"one-member-one-vote": ["members", 0],
	"token-weighted": ["tokens", 6],
	"reputation-weighted": ["reputation", 3],
	quadratic: ["weight", 9],
	hybrid: ["weight", 16],
};

const SHORTFALLS = named(["tally", "majority", "minimum", "cost", "allowance", "recounts"]);
const PAYOUTS = named(["pending", "paid", "unpaid", "unknown"]);

/** @typedef {{option: number, reason: string, support: bigint, voted: bigint}} Shortfall */
/** @typedef {{option: number, state: string}} Payout */

/** Reads the optional end of the record `l`: SPEC elections 3.6.
 * @param {Reader} reader @param {number} options */
function readExtension(reader, options) {
	/** @type {{unsupported: Shortfall[], payouts: Payout[]}} */
	const lists = { unsupported: [], payouts: [] };
	if (!reader.left) return lists;
	const voted = reader.u64();
	for (let option = 1; option <= options; option++) {
		const [payout, shortfall] = reader.take(2);
		if (payout) lists.payouts.push({ option, state: PAYOUTS.decode(payout) });
		if (shortfall)
			lists.unsupported.push(
				{ option, reason: SHORTFALLS.decode(shortfall), support: reader.u64(), voted });
	}
	reader.end();
	return lists;
}

/** Decodes the record `l`, which exists once voting has opened.
 * @param {Bytes | null} record */
export function decodeProgress(record) {
	if (!record)
		return { tie_order: null, work: 0n, winners: null, result_hash: null,
			unsupported: [], payouts: [] };
	const reader = new Reader(record);
	const options = (/** @type {number} */ count) =>
		[...reader.take(count)].map((index) => index + 1);
	const tie_order = options(reader.u16());
	const work = reader.u64();
	const winners = reader.flag() ? options(reader.u16()) : null;
	const result_hash = winners && reader.hex(32);
	return { tie_order, work, winners, result_hash, ...readExtension(reader, tie_order.length) };
}

/**
 * Reads an election. `value` is null for any other proposal. `winners` are in order
 * of election, and null before the count has ended or if the proposal was rejected.
 * A hidden vote has no `tie_order` until its ballots are opened.
 * @param {Client} client
 * @param {number} number
 * @param {Integer} [minHeight]
 */
export async function provenElection(client, number, minHeight) {
	const { records: [record, counted, terms], ...asOf } = await client.state.read(
		[..."Plm"].map((letter) => recordKey(letter, number)), minHeight);
	const proposal = record && decodeProposal(record);
	if (!proposal?.election)
		return { ...asOf, value: null };
	const { id, state, election, rules } = proposal;
	const { needs_majority, replaces, run_off_of, continued_in, awaits_handover } = proposal.conditions;
	const progress = decodeProgress(counted);
	if (proposal.privacy && (!terms || isZero(terms.subarray(2))))
		progress.tie_order = null;
	const [weight_unit, weight_decimals] = WEIGHT_UNITS[rules.mechanism];
	const withdrawn = Array.from({ length: election.options }, (_, i) => i + 1)
		.filter((option) => election.office && !election.consented.includes(option));
	return { ...asOf, value: {
		id, state, ...election, ...progress, withdrawn, weight_unit, weight_decimals,
		needs_majority, replaces, run_off_of, continued_in,
		handover_ms: awaits_handover ? proposal.execute_after_ms : null,
		min_support_bp: terms ? new Reader(terms).u16() : null,
		winners: state === "rejected" ? null : progress.winners,
	} };
}

/** @param {unknown} text */
const placesOf = (text) => String(text).split(".")[1]?.length ?? 0;

/** The number of places is checked, because it is not part of a figure's encoding.
 * Padding is refused, so that equal figures are equal strings.
 * @param {unknown} text @param {number} places */
function parseFigure(text, places) {
	demand(typeof text === "string" && FIGURE.test(text) && placesOf(text) === places,
		`expected a figure with ${places} decimal places`);
	return unsigned(text.replace(".", ""), 128);
}

/** LEB128 of up to 128 bits. @param {unknown} text */
function figure(text, places = 0) {
	const bytes = [];
	let rest = parseFigure(text, places);
	for (; rest > 127n; rest >>= 7n)
		bytes.push(Number(rest & 127n) | 128);
	return [...bytes, Number(rest)];
}

/** @param {unknown} list @param {number} [length] @returns {any[]} */
function listOf(list, length) {
	demand(Array.isArray(list) && list.length === (length ?? list.length),
		"a list is missing or has the wrong length");
	return atMost(list, 1024, "entries");
}

/** @param {unknown} list @param {number} count */
const figures = (list, count, places = 0) =>
	listOf(list, count).flatMap((each) => figure(each, places));

/** @param {any} option */
function checkedOption(option) {
	demand(Number.isInteger(option) && option > 0, "expected the number of an option");
	return option;
}

/** @param {unknown} list */
const optionList = (list) => concat(fixed(listOf(list).length, 2),
	...listOf(list).map((option) => fixed(checkedOption(option) - 1, 1)));

/** @param {any} round @param {number} number @param {Election} election */
function writeRound(round, number, { method, options, decimals }) {
	demand(round?.round === number, "the rounds are out of order");
	const { votes, quota, exhausted, amount, option } = round;
	const places = VOTE_DECIMALS[method] ?? 0;
	const hasVotes = votes || quota || exhausted;
	return concat([(hasVotes ? 1 : 0) | (amount ? 2 : 0)],
		varint(STEPS.indexOf(round.step)), varint(REASONS.indexOf(round.reason)),
		varint(TIES.indexOf(round.tie)), varint(option === null ? 0 : checkedOption(option)),
		optionList(round.elected), optionList(round.excluded),
		hasVotes ? concat(figures(votes, options.length, places),
			figure(quota, places), figure(exhausted, places)) : [],
		amount ? figure(amount, places + decimals) : []);
}

/** @param {any} result @param {Election} election */
function writeResult(result, election) {
	const { bounded, totals, pairwise, spent, share } = result;
	const { method, decimals, options: { length: count } } = election;
	const rounds = listOf(result.rounds);
	return concat([(bounded ? 1 : 0) | (totals ? 2 : 0) | (pairwise ? 4 : 0)],
		varint(count), varint(result.ballots), varint(result.weight),
		[VOTE_DECIMALS[method] ?? 0], spent ? figure(spent, decimals) : [0],
		share ? concat(figure(share, placesOf(share)), varint(placesOf(share) - decimals)) :
			[0, 0],
		optionList(result.winners), totals ? figures(totals, count) : [],
		pairwise ? listOf(pairwise, count).flatMap((row) => figures(row, count)) : [],
		varint(rounds.length),
		...rounds.map((round, i) => writeRound(round, i + 1, election)));
}

/** Checks the rules that a result repeats, which its hash does not cover.
 * @param {any} result @param {Election} election @param {ProvenElection} proven */
function repeatsRules(result, election, proven) {
	const money = (/** @type {unknown} */ text) =>
		text ? parseFigure(text, election.decimals) : 0n;
	return result.method === election.method &&
		result.seats === (election.seats || null) &&
		(result.default_option ?? null) === election.default_option &&
		(result.quorum ?? "0") === "0" && !result.strict_ratios &&
		money(result.budget) === election.budget &&
		JSON.stringify(result.tie_order) === JSON.stringify(proven.tie_order) &&
		listOf(result.options, election.options.length).every((option, i) =>
			option?.number === i + 1 && (option.ratio ?? "1:1") === "1:1" &&
			option.withdrawn === (proven.withdrawn.includes(i + 1) ||
				proven.unsupported.some((each) => each.option === i + 1)) &&
			money(option.cost) === election.options[i].cost);
}

/**
 * Verifies every round and figure of a result. Throws CheckFailed.
 * @param {any} result From election.get, with the rounds and rows of all pages.
 * @param {{id: string, actions: any[]}} proposal From Client.proposal.
 * @param {ProvenElection} proven From a checkpoint after the end of the count.
 */
export function checkElectionResult(result, { id, actions: [election] }, proven) {
	return checking("election", () => {
		demand(id === proven.id, "the definition differs from the ledger");
		demand(result && repeatsRules(result, election, proven),
			"the result's rules differ from the ledger");
		demand(toHex(hash("bcai-gov/count-result/1", writeResult(result, election))) ===
			proven.result_hash, "the result differs from the ledger");
		demand(!proven.winners || `${proven.winners}` === `${result.winners}`, "the winners differ from the result");
	});
}
