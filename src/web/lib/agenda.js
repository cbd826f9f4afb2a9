// The member's status in votes, for the key in use. That can be a pending key, or a
// replaced key that casts the ballot in a vote on the register: SPEC members 5.4, 6.9.
import { followDelegates } from "./live.js";
import { ask, askRows, session } from "./session.js";
import { tokenPower } from "./token-power.js";

/** @import { Standing } from "./answers.js" */

/** The account for which the key in use may be able to vote. */
export const voter = () =>
	session.me ?? session.pending ?? session.replaced;

/** In a secret vote, a proxy's ballot is recorded as the member's. Pages show it like a
 * delegate's ballot in any other vote. @param {Standing} vote @returns {Standing} */
function withProxyAsDelegate(vote) {
	const { proxy: to, proxy_name: to_name = null } = vote.ballot ?? {};
	if (!to) return vote;
	const part = { to, to_name, carrier: to, carrier_name: to_name, stake: "0", choice: "hidden" };
	return { ...vote, ballot: null, lent: [part], represented: true };
}

/** Returns nothing for a replaced key that has no part in the vote.
 * @param {Standing} reported @returns {Standing | undefined} */
function forKeyInUse(reported) {
	if (reported.state === "voting") followDelegates(reported.lent.flatMap(({ to, chain }) => chain ?? to));
	const vote = withProxyAsDelegate(reported);
	const { obstacle, voting_key } = vote;
	if (session.replaced) return voting_key === session.entry?.account ? vote : undefined;
	return obstacle?.why === "new_key" && voting_key ? { ...vote, obstacle: { ...obstacle, why: "recovered_key" } } : vote;
}

/** @param {string} account */
const agendaParams = (account) => ({
	account,
	eligibility: true,
	pending_key: account === session.pending?.account || undefined,
	former_key: account === session.replaced?.account || undefined,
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
export const waitsForMe = (vote) => (vote.may_vote && !vote.ballot) || Boolean(vote.proxy_ballots_left);
