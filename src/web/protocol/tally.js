// Computation of the tally from the sums in a proposal record: SPEC governance
// 6 and SPEC members 7.1. Field names are those of "tally" in
// doc/reference/rpc.md, and optional fields are absent unless they are set.

/** @import { Power, ProposalRecord } from "./records.js" */

const WHOLE_BP = 10000n;
export const UNANIMITY_BP = 10000;
const TWO_THIRDS_BP = 6667;
const WITH_FLOOR = ["quadratic", "reputation-weighted"];

/** @param {ProposalRecord} proposal @param {Power} power */
function weigh({ rules, electorate }, { stake, quadratic, reputation }) {
	if (rules.mechanism === "quadratic")
		return quadratic;
	if (rules.mechanism === "reputation-weighted")
		return reputation;
	if (rules.mechanism !== "hybrid" || !electorate.reputation)
		return stake;
	if (!electorate.stake)
		return reputation;
	return BigInt(rules.weight_tokens) * stake * electorate.reputation +
		BigInt(rules.weight_reputation) * reputation * electorate.stake;
}

/**
 * @param {ProposalRecord} proposal
 * @param {ProposalRecord["electorate"]} own
 * @param {Power} carried
 */
function count(proposal, own, carried) {
	const direct = weigh(proposal, own);
	const delegated = weigh(proposal, carried);
	return { weight: direct + delegated, direct, delegated,
		voters: own.voters, stake: own.stake + carried.stake };
}

/** @param {ProposalRecord} proposal @param {keyof ProposalRecord["own"]} choice */
const countChoice = (proposal, choice) =>
	count(proposal, proposal.own[choice], proposal.carried[choice]);

/** @template {Record<string, any>} Sum @param {Sum[]} sums @returns {Sum} */
const total = (sums) => sums.reduce((sum, each) => /** @type {Sum} */ (
	Object.fromEntries(Object.keys(sum).map((field) => [field, sum[field] + each[field]]))));

/** All ballots as one sum, until the last ballot of a hidden vote is opened. Otherwise null.
 * @param {ProposalRecord} proposal */
function countHidden(proposal) {
	const { state, own, carried, unopened } = proposal;
	if (!unopened || (state !== "voting" && !unopened.own.voters))
		return null;
	return count(proposal, total([unopened.own, ...Object.values(own)]),
		total([unopened.carried, ...Object.values(carried)]));
}

/** @param {bigint | null} reached Null if it is hidden.
 * @param {number} bp @param {bigint} base */
function hurdle(reached, bp, base, isExact = false) {
	const required = isExact && bp === TWO_THIRDS_BP ? (2n * base + 2n) / 3n :
		(BigInt(bp) * base + WHOLE_BP - 1n) / WHOLE_BP;
	return { required, reached, met: reached === null ? null : reached >= required };
}

/**
 * @param {ProposalRecord["rules"]} rules
 * @param {bigint} yes
 * @param {bigint} no
 */
function isApproved({ mechanism, approval_bp, strict }, yes, no) {
	if (approval_bp === UNANIMITY_BP)
		return yes > 0n && no === 0n;
	const margin =
		mechanism === "one-member-one-vote" && approval_bp === TWO_THIRDS_BP ?
			3n * yes - 2n * (yes + no) :
			WHOLE_BP * yes - BigInt(approval_bp) * (yes + no);
	return yes > no && (strict ? margin > 0n : margin >= 0n);
}

/** SPEC members 5.4 and 7.4. @param {ProposalRecord} proposal
 * @returns {{members_before_ms?: string, includes_invitations?: boolean}} */
function whoVotes({ rules, electorate_ms }) {
	if (electorate_ms)
		return { members_before_ms: `${electorate_ms}` };
	return rules.invitations_vote ? { includes_invitations: true } : {};
}

/** The fields of a meeting's item. @param {ProposalRecord} proposal */
function itemOf({ state, voting_end_ms, conditions }) {
	const { meeting, is_from_floor, is_advisory, is_continued, countdown_ms } = conditions;
	return {
		...meeting ? { meeting } : {},
		...is_from_floor ? { from_floor: true } : {},
		...is_advisory ? { advisory: true } : {},
		...countdown_ms && state === "voting" && !is_continued ? { closing: true, closes_ms: `${voting_end_ms}` } : {},
	};
}

/** The fields that only the first set has: SPEC authority 2.6 and 2.9.
 * @param {ProposalRecord} proposal @param {ReturnType<typeof firstSetOf>} figures */
function callOf({ rules, conditions, ends_ms }, { choices, eligible: { weight: base } }) {
	const { continuation_ms, is_continued, own_ballots: reached, quorum_halvings } = conditions;
	const needsAttendance = continuation_ms && !is_continued;
	const votes = Object.values(choices).reduce((sum, { weight }) => sum + weight, 0n);
	const quorum = (2n * base + 2n) / 3n + (votes > reached ? votes - reached : 0n);
	const required = conditions.is_on_authority ? (quorum < base ? quorum : base) : base / 2n + 1n;
	return {
		...continuation_ms ? { continuation_ms: `${continuation_ms}` } : {},
		...is_continued ? { continued_from_ms: `${ends_ms}` } : {},
		...conditions.restored_ms
			? { lost_from_ms: `${conditions.lost_from_ms}`, restored_ms: `${conditions.restored_ms}` }
			: {},
		...quorum_halvings ? { quorum_halvings } : {},
		...conditions.power_scale ? { scale: conditions.power_scale } : {},
		...rules.fixed_end && ends_ms && !needsAttendance ? { fixed_end: true } : {},
		...needsAttendance ? { attendance: { required, reached, met: reached >= required } } : {},
	};
}

/**
 * While the ballots of a hidden vote are encrypted, `choices` has only `hidden`, and every
 * figure that depends on the choices is null.
 * @param {ProposalRecord} proposal One whose voting has opened.
 */
function firstSetOf(proposal) {
	const { rules, electorate } = proposal;
	const { mechanism, counts_abstain, counts_against, strict } = rules;
	const yes = countChoice(proposal, "for");
	const against = countChoice(proposal, "against");
	const abstain = countChoice(proposal, "abstain");
	const base = weigh(proposal, electorate) - proposal.conditions.outside_base;
	const opposed = counts_against ? against : { weight: 0n, stake: 0n };
	const hidden = countHidden(proposal);
	// A hurdle is known early only if all choices count towards it.
	const cast = counts_against ? hidden : null;
	const quorum = hurdle(hidden ? (counts_abstain ? cast : null)?.weight ?? null :
		yes.weight + opposed.weight + (counts_abstain ? abstain.weight : 0n),
	rules.quorum_bp, base, proposal.conditions.is_protected);
	const floor = hurdle(hidden ? cast?.stake ?? null : yes.stake + opposed.stake + abstain.stake,
		WITH_FLOOR.includes(mechanism) ? rules.floor_bp : 0, electorate.stake);
	const { ballots_needed } = proposal.conditions;
	const met = hidden ? null : isApproved(rules, yes.weight, against.weight) && yes.voters >= ballots_needed;
	/** @type {Record<string, typeof yes>} */
	const choices = hidden ? { hidden } : { for: yes, against, abstain };
	return {
		mechanism,
		choices,
		// The number of a token's holders is unknown: SPEC token-power 3.
		eligible: { weight: base, voters: electorate.stake && !electorate.voters ? null : electorate.voters,
			...whoVotes(proposal) },
		quorum: { ...quorum, bp: rules.quorum_bp, counts_abstain,
			...counts_against ? { counts_against } : {} },
		floor,
		approval: { threshold_bp: rules.approval_bp, strict, met, ...ballots_needed ? { ballots_needed } : {} },
		would_pass: hidden ? null : base > 0n && quorum.met && floor.met && met,
	};
}

/**
 * The tally under all required sets of thresholds: SPEC authority 1.1.
 * @param {ProposalRecord} proposal One whose voting has opened.
 * @param {ReturnType<typeof import("./records.js").decodeThresholds>} sets The further sets.
 * @returns {ReturnType<typeof firstSetOf> & ReturnType<typeof callOf> & {further?: ReturnType<typeof firstSetOf>[]}}
 */
export function tallyOf(proposal, sets = []) {
	const figures = firstSetOf(proposal);
	const first = { ...figures, ...itemOf(proposal), ...callOf(proposal, figures) };
	const { rules } = proposal;
	const further = sets.map((set) => {
		const { approval_bp, strict } = set.approval_bp ? set : rules;
		const { invitations_vote } = rules;
		return firstSetOf({ ...proposal, rules: { ...rules, ...set, approval_bp, strict, invitations_vote } });
	});
	const would_pass = first.would_pass && further.every((set) => set.would_pass);
	return sets.length ? { ...first, would_pass, further } : first;
}
