// English phrases of the proposal for the newest protocol version.
const phrases = {
	"upgrade.title": "Activate protocol version {version}",
	"upgrade.lead": "Our network changes to the newest voting rules. This cannot be undone. Operators must update all servers first.",
	"upgrade.changes": "Rules that change",
	"upgrade.lockouts": "Cases that could lock members out",
	"upgrade.noLockout": "No such case was found.",
	"change.closed_votes": "The ballots of ended votes are archived. The network pauses until all ended votes are archived.",
	"change.byte_budget": "Each account can send only a limited amount of data.",
	"change.halts": "A network outage extends running votes and deadlines.",
	"change.probation": "New members and recovered keys wait before they vote on the register.",
	"change.roles_end": "Former members lose their seats, their delegations and the unused invitations that they issued.",
	"change.winner_support": "The winner of a payment or a seat needs a minimum support, also in elections that are already open.",
	"change.withdrawal_rounds": "Withdrawals are sent once an hour, and an account can have three pending. The network records its state on the blockchain less often.",
	"change.trustees": "Servers can be trustees of sealed and secret votes, so operators must leave the trustees’ keys out of their copies.",
	"change.thresholds": "The effect of a proposal determines the majority that it needs. A payment must also meet the rules for payments. A change of a subject’s rules must meet that subject’s rules, and a change of a shared rule those for the statutes.",
	"change.gaps": "If the servers are restored from older data, running periods start again, and proposals that could pay twice expire.",
	"change.token_supply": "The total supply is read from the token, which can change the quorum. A vote is cancelled if its reading of the token is lost.",
	"change.list_votes": "Every listed member votes on resolutions and named offices, and counts in their quorum, even if the invitation has expired.",
	"change.waiting_results": "A resolution or the election of a named office can wait for appeals. A candidate without a rival needs a majority.",
	"change.meeting_elections": "A meeting can elect a named office at any time. With member protection, a second meeting needs no quorum.",
	"lockout.expired_invitations": "Expired invitations will count in the quorum of elections to named offices: {count}. First withdraw those of people who are not members.",
	"lockout.quorum": "No recent vote met the quorum of {quorum} and any token minimum for “{type}”; the best turnout was {turnout}. If that is out of reach, lower it first, because lowering it will later need the same turnout.",
	"lockout.council": "Former members lose their seats, so the council will have {count} of the {limit} approvals that it needs. Replace those members first.",
	"lockout.registrars": "Former members lose their seats, so the registrars will have {count} of the {limit} approvals that they need. Replace those members first.",
	"lockout.validators": "The current version does not wait for the servers, so the network halts unless they are updated in time. Ask the operators to update every server first.",
};

export default phrases;
