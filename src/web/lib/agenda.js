// The member's status in votes, for the key in use. The node reports it for the
// account's current key, but in a vote on the register a replaced key may cast
// the ballot instead: SPEC members 5.4.
import { followDelegates } from "./live.js";
import { ask, askRows, session } from "./session.js";
import { tokenPower } from "./token-power.js";

/** @import { Standing } from "./answers.js" */

const BALLOT_CHANGES_MAX = 16;

/** The account for which the key in use may be able to vote. */
export const voter = () =>
	session.me ?? session.pending ?? session.replaced;

/** In a secret vote, a proxy's ballot is recorded as the member's. Pages show it like a
 * delegate's ballot in any other vote. @param {Standing} vote @returns {Standing} */
function withProxyAsDelegate(vote) {
	const { proxy: to, proxy_name: to_name = null } = vote.ballot ?? {};
	if (!to) return vote;
	const part = { to, to_name, carrier: to, carrier_name: to_name, stake: "0", choice: "hidden" };
	return { ...vote, ballot: null, lent: [part] };
}

/** Returns nothing for a replaced key that has no part in the vote.
 * @param {Standing} reported @returns {Standing | undefined} */
function forKeyInUse(reported) {
	if (reported.state === "voting") followDelegates(reported.lent.flatMap(({ to, chain }) => chain ?? to));
	const vote = withProxyAsDelegate(reported);
	const { entry, replaced } = session;
	const { obstacle, ballot, state } = vote;
	if (obstacle?.why !== "new_key" || !vote.voting_key)
		return replaced ? undefined : vote;
	if (!replaced)
		return { ...vote, obstacle: { ...obstacle, why: "recovered_key" } };
	if (vote.voting_key !== entry?.account)
		return undefined;
	const changes_left = BALLOT_CHANGES_MAX - (ballot?.changes ?? 0);
	return {
		...vote,
		obstacle: null,
		may_vote: state === "voting" && changes_left > 0,
		ballot: ballot && { ...ballot, changes_left },
	};
}

/** @param {string} account */
const agendaParams = (account) => ({
	account,
	eligibility: true,
	pending_key: account === session.pending?.account || undefined,
});

/** The open and upcoming votes, with an account's status in each.
 * @param {string} account */
export const agendaOf = (account, tallies = true) =>
	askRows("voter.agenda", "votes", { ...agendaParams(account), tallies });

/** The agenda of the key in use. */
export async function agenda(tallies = true) {
	if (tokenPower.parts?.isHolder()) return tokenPower.parts.holderStandings();
	const account = voter()?.account;
	const votes = account ? await agendaOf(account, tallies) : [];
	return votes.flatMap((vote) => forKeyInUse(vote) ?? []);
}

/** @param {number} proposal */
export async function standingIn(proposal) {
	if (tokenPower.parts?.isHolder()) return (await tokenPower.parts.holderStandings(proposal))[0];
	const account = voter()?.account;
	if (!account) return undefined;
	const { votes } = await ask("voter.agenda", { ...agendaParams(account), proposal });
	return forKeyInUse(votes[0]);
}

/** @param {Standing} vote */
export const waitsForMe = (vote) => vote.may_vote && !vote.ballot;
