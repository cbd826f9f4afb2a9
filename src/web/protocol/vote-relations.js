// The relations between the certified facts of a vote, which every honest ledger maintains: SPEC proofs 6.16.
// src/admin/proven/recount_relations.c has the same rules.
import { fromHex, Reader } from "./bytes.js";
import { demand } from "./errors.js";
import { decodeMinutes } from "./minutes.js";
import { decodeBallot } from "./records.js";
import { quadratic } from "./vote-binding.js";

/** @import { Bytes } from "./bytes.js" */
/** @import { ProposalRecord } from "./records.js" */
/** @typedef {{key: string, value: string}[]} Rows */

const TOO_MANY_VOTES = "the voters exceed the number or the voting power of the eligible accounts";

/** The decoded records with this first byte, by account index.
 * @template T @param {Rows} closed @param {string} letter In hex. @param {(record: Bytes) => T} decode */
const byVoter = (closed, letter, decode) => new Map(closed.filter(({ key }) => key.startsWith(letter))
	.map(({ key, value }) => [parseInt(key.slice(-8), 16), decode(fromHex(value))]));

/** @param {Bytes} record */
function decodeCarried(record) {
	const reader = new Reader(record);
	return { stake: reader.varint(), quadratic: reader.varint(), reputation: reader.varint() };
}

/** @param {Rows} closed With keys in lower case. */
export const decodeRows = (closed) =>
	({ ballots: byVoter(closed, "42", decodeBallot), carried: byVoter(closed, "43", decodeCarried) });

/** @typedef {ReturnType<typeof decodeRows>} Cast */

/** A token's holders have no known number and no quadratic total.
 * @param {ProposalRecord} vote @param {Cast} cast @param {boolean} hasToken */
function checkTotals({ electorate, conditions }, { ballots, carried }, hasToken) {
	const powers = [...[...ballots.values()].map(({ stake, reputation }) => ({ stake, quadratic: quadratic(stake), reputation })),
		...carried.values()];
	/** @param {keyof typeof powers[0]} unit */
	const sum = (unit) => powers.reduce((total, power) => total + power[unit], 0n);
	demand(sum("stake") <= electorate.stake - conditions.outside_base && sum("reputation") <= electorate.reputation &&
		(hasToken || (sum("quadratic") <= electorate.quadratic && ballots.size <= electorate.voters)), TOO_MANY_VOTES);
}

/** @param {Bytes} record `v` @param {Cast} cast */
function checkProxies(record, { ballots, carried }) {
	const { listsProxies, proxies } = decodeMinutes(record);
	const left = new Map([...carried].map(([holder, { stake }]) => [holder, Number(stake)]));
	const delegated = [...left.values()].reduce((sum, count) => sum + count, 0) +
		[...ballots].filter(([voter, { signer_index = voter }]) => signer_index !== voter).length;
	const fit = proxies.every(([principal, holder], i) => {
		const ballot = ballots.get(principal);
		if (principal === holder || (i > 0 && principal <= proxies[i - 1][0]))
			return false;
		if (ballot)
			return ballot.signer_index === holder;
		const count = left.get(holder) ?? 0;
		left.set(holder, count - 1);
		return count > 0;
	});
	demand(fit && proxies.length === (listsProxies ? delegated : 0), "the certified list of proxies contradicts the ballots");
}

/**
 * @param {ProposalRecord} vote
 * @param {Cast} cast
 * @param {{counts: {ballots: number, carried: number}, minutes?: Bytes | null, height: bigint,
 *   oneVoteEach: boolean, hasToken: boolean}} facts `counts` is from `b`, and `height` from the last proof.
 */
export function checkRelations(vote, cast, { counts, minutes, height, oneVoteEach, hasToken }) {
	const { electorate, conditions, rules, snapshot_height, privacy } = vote;
	const { ballots, carried } = cast;
	demand(oneVoteEach ? electorate.stake === BigInt(electorate.voters) : !conditions.outside_base,
		"the base of the quorum contradicts the number of the eligible accounts");
	demand(snapshot_height <= height, "voting opened above the height of the checkpoint");
	demand(counts.ballots === ballots.size && counts.carried === carried.size,
		"the certified numbers of ballots and delegates contradict the ballots");
	for (const [voter, ballot] of ballots) {
		demand(ballot.height >= snapshot_height && ballot.height <= height,
			`the ballot of account ${voter} was cast before voting opened, or above the height of the checkpoint`);
		demand(ballot.stake >= rules.min_stake || ballot.reputation,
			`account ${voter} lacks the stake or the reputation that a voter needs`);
	}
	for (const voter of carried.keys())
		demand(ballots.has(voter) && privacy !== "secret", `account ${voter} cannot carry delegated votes`);
	checkTotals(vote, cast, hasToken);
	if (minutes && oneVoteEach)
		checkProxies(minutes, cast);
}
