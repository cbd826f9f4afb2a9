// The checks that tie a certified vote to its ballots and to the genesis: SPEC proofs 6.2, 6.9 and 6.13.
// src/admin/proven/recount_binding.c and recount_outcome.c have the same rules.
import { hasNoResult } from "./ballot-status.js";
import { fromHex, Reader, toHex } from "./bytes.js";
import { demand } from "./errors.js";
import { decodeBallot } from "./records.js";
import { tallyOf } from "./tally.js";

/** @import { Power, ProposalRecord } from "./records.js" */
/** @typedef {ReturnType<typeof import("./records.js").decodeThresholds>} Sets */

const HEADS = "one-member-one-vote";
const WHOLE_BP = 10000n;
const UNITS = /** @type {const} */ (["stake", "quadratic", "reputation"]);
/** The reasons for which the thresholds reject a vote. The lowest code that applies is recorded. */
const [NO_POWER, BELOW_QUORUM, BELOW_FLOOR, NOT_APPROVED] = [1, 2, 3, 4];
/** The reasons for which a count rejects an election. It applies the thresholds to the winner too: SPEC elections 3.5. */
const NO_WINNER = [NO_POWER, BELOW_QUORUM, BELOW_FLOOR, NOT_APPROVED, 12, 19];
const [NO_KEY, NOT_DECRYPTED, ROLL_DOUBLED, READING_LOST] = [13, 14, 17, 22];
const WITH_FLOOR = ["quadratic", "reputation-weighted"];

/** SPEC governance 6. @param {bigint} stake */
export function quadratic(stake) {
	const square = stake << 40n;
	let root = square;
	for (let next = (root + 1n) / 2n; next < root; next = (root + square / root) / 2n)
		root = next;
	return root;
}

/** SPEC governance 10.5. @param {ProposalRecord} vote @param {string} record A voter's `C` record. */
function countedPower({ rules, electorate }, record) {
	const reader = new Reader(fromHex(record));
	const bp = BigInt(rules.carry_cap_bp);
	return UNITS.map((unit) => {
		const [carried, cap] = [reader.varint(), electorate[unit] * bp / WHOLE_BP];
		return bp < WHOLE_BP && carried > cap ? cap : carried;
	});
}

/** Returns the sums by choice, and the number of the ballots that no proxy signed.
 * @param {ProposalRecord & {number: number}} vote @param {{key: string, value: string}[]} closed
 * @param {boolean} oneVoteEach */
function addUp(vote, closed, oneVoteEach) {
	/** @type {Record<string, bigint[]>} */
	const sums = Object.fromEntries(["for", "against", "abstain", "hidden"].map((choice) => [choice, Array(7).fill(0n)]));
	const values = new Map(closed.map(({ key, value }) => [toHex(fromHex(key)), value]));
	let ownBallots = 0n;
	for (const [key, value] of values) {
		if (!key.startsWith("42"))
			continue;
		const voter = parseInt(key.slice(10), 16);
		const { choice, stake, reputation, signer_index = voter } = decodeBallot(fromHex(value));
		demand(!oneVoteEach || stake === 1n, `the ballot of account ${voter} does not count as one vote`);
		demand(signer_index === voter || vote.privacy === "secret", `the ballot of account ${voter} has another signer`);
		const carried = countedPower(vote, values.get(`43${key.slice(2)}`) ?? "000000");
		for (const [i, part] of [1n, stake, quadratic(stake), reputation, ...carried].entries())
			sums[choice][i] += part;
		ownBallots += BigInt(signer_index === voter);
	}
	return { sums, ownBallots };
}

/** A secret ballot has no choice, so only the sum over all choices is compared.
 * @param {ProposalRecord} vote @param {Record<string, bigint[]>} sums */
function checkSums({ own, carried, unopened, privacy }, sums) {
	/** @param {Power & {voters: number}} direct @param {Power} delegated */
	const row = (direct, delegated) =>
		[BigInt(direct.voters), ...UNITS.map((unit) => direct[unit]), ...UNITS.map((unit) => delegated[unit])];
	/** @param {bigint[][]} rows */
	const total = (rows) => rows.reduce((sum, each) => sum.map((part, i) => part + each[i]));
	const found = Object.values(sums);
	const certified = [row(own.for, carried.for), row(own.against, carried.against), row(own.abstain, carried.abstain),
		unopened ? row(unopened.own, unopened.carried) : Array(7).fill(0n)];
	demand(privacy === "secret" ? `${total(found).slice(0, 2)},0` === `${total(certified).slice(0, 2)},${total(certified)[4]}` :
		`${found}` === `${certified}`, "the ballots do not add up to the certified tally");
}

/** The id does not cover these copies, which select the count.
 * @param {ProposalRecord} vote @param {any[]} actions */
function checkActions({ action_count, election: summary }, actions) {
	const election = actions.find(({ kind }) => kind === "election");
	const office = election?.office && (["council", "registrars"].includes(election.office) ? election.office : "named");
	demand(action_count === actions.length && `${election && [election.method, election.options.length, election.seats, office]}` ===
		`${summary && [summary.method, summary.options, summary.seats, summary.office]}`,
	"the certified proposal does not match its actions");
}

/** Whether `checkVote` derives the outcome from the ballots. @param {ProposalRecord} vote */
export const isOutcomeVerified = (vote) => !vote.privacy && !vote.election && !hasNoResult(vote);

/** The reason for the rejection of a tally that does not pass. @param {ReturnType<typeof tallyOf>} tally */
const rejectionOf = (tally) => Math.min(...[tally, ...tally.further ?? []].map(({ eligible, quorum, floor }) =>
	eligible.weight <= 0n ? NO_POWER : !quorum.met ? BELOW_QUORUM : !floor.met ? BELOW_FLOOR : NOT_APPROVED));

/** Only a vote without a result can have stopped before its planned end: SPEC proofs 6.13.
 * @param {ProposalRecord} vote @param {number} checkpointMs Of the proof of `vote`. */
export function checkDates(vote, checkpointMs) {
	const { voting_start_ms, voting_end_ms, ended_ms } = vote;
	const reachedMs = hasNoResult(vote) ? voting_start_ms : voting_end_ms;
	demand(voting_start_ms <= voting_end_ms && reachedMs <= Math.min(checkpointMs, ended_ms || Infinity),
		"the dates of the vote contradict each other or the checkpoint");
}

/** Whether the vote can have ended without a result, for its certified reason. @param {ProposalRecord} vote */
const canEndUndecided = ({ reason_code, privacy, conditions, electorate }) =>
	reason_code > NOT_APPROVED && (privacy || ![NO_KEY, NOT_DECRYPTED].includes(reason_code)) &&
	(reason_code !== ROLL_DOUBLED || conditions.is_on_authority) && (reason_code !== READING_LOST || !electorate.voters);

/** @param {ProposalRecord} vote @param {ReturnType<typeof tallyOf>} tally @param {boolean} isCounted Of an election. */
function checkOutcome(vote, tally, isCounted) {
	const { state, reason_code, election, privacy } = vote;
	const isConcealed = "hidden" in tally.choices;
	let follows;
	if (hasNoResult(vote))
		follows = !isCounted && canEndUndecided(vote) &&
			(isConcealed || !privacy || !Object.values(tally.choices).some(({ voters }) => voters));
	else if (tally.attendance?.met === false)
		follows = false;
	else if (state !== "rejected")
		follows = tally.would_pass && (["passed", "queued", "executed"].includes(state) ? !reason_code : !["draft", "submitted"].includes(state));
	else if (isConcealed)
		follows = privacy === "secret" && reason_code === BELOW_QUORUM &&
			[tally, ...tally.further ?? []].some(({ quorum }) => tally.choices.hidden.weight < quorum.required);
	else
		follows = tally.would_pass ? election && NO_WINNER.includes(reason_code) : reason_code === rejectionOf(tally);
	demand(follows, `the certified outcome (${state}) does not follow from the ballots`);
}

/**
 * Verifies a vote's tally and outcome against its ballots, and returns the tally. It neither
 * decrypts ballots nor counts an election's marks. `closed` must have passed `addClosed`, which verifies its keys.
 * @param {ProposalRecord & {number: number}} vote
 * @param {{sets: Sets, actions: any[], closed: {key: string, value: string}[], isCounted: boolean, oneVoteEach: boolean}} verified
 */
export function checkVote(vote, { sets, actions, closed, isCounted, oneVoteEach }) {
	checkActions(vote, actions);
	demand([vote.rules, ...sets].every(({ mechanism }) => (mechanism === HEADS) === oneVoteEach),
		"the vote's mechanism contradicts the genesis");
	demand([vote.rules, ...sets].every(({ mechanism, floor_bp }) => !floor_bp || WITH_FLOOR.includes(mechanism)),
		"the vote has a floor of stake, but its mechanism has none");
	const { sums, ownBallots } = addUp(vote, closed, oneVoteEach);
	checkSums(vote, sums);
	checkOutcome(vote, tallyOf({ ...vote, conditions: { ...vote.conditions, own_ballots: ownBallots } }, sets), isCounted);
	return tallyOf(vote, sets);
}
