/* Descriptors of the methods for accounts and delegations. */
#include "admin/schema/descriptor.h"

#include "admin/schema/power.h"
#include "admin/schema/election_fields.h"
#include "admin/schema/hidden_fields.h"

#define FIELD_POWER_UNKNOWN(prefix)                                            \
	{                                                                      \
		prefix "power_unknown", "boolean or absent", UNIT_NONE,        \
			"True for a token holder without attested power in "   \
			"the two newest "                                      \
			"readings, whose `stake` is then 0. For other "        \
			"holders, `stake` is "                                 \
			"the later of those values"                            \
	}

static const struct rpc_param ACCOUNT_PARAMS[] = {
	{"account", RPC_HASH, true, "Public key of the account"},
	PARAM_PROOF,
	PARAMS_END};

static const struct rpc_field VOTER_GET_RESULT[] = {
	{"account", "hash", UNIT_ACCOUNT, "Public key of the account"},
	{"name", "string or null", UNIT_TEXT,
	 "Member name of the account; null if it has none"},
	{"state", "member_state", UNIT_NONE,
	 "Membership state, as in the `member` object"},
	{"one_member_one_vote", "boolean", UNIT_NONE,
	 "Whether the network uses one member, one vote, in which case a stake "
	 "of 1 is one vote"},
	{"index", "number", UNIT_ID,
	 "Index of the account in the account table"},
	{"stake", "decimal", UNIT_TOKENS,
	 "Total stake in micro-tokens, including stake that has not matured"},
	{"stake_mature", "decimal", UNIT_TOKENS,
	 "Part of `stake` that has matured and counts as voting power"},
	{"stake_locked", "decimal", UNIT_TOKENS,
	 "Part of `stake` that is locked as deposits for the account's "
	 "proposals"},
	{"lots[].amount", "decimal", UNIT_TOKENS,
	 "Amount of a stake lot that has not matured, in micro-tokens"},
	{"lots[].mature_ms", "time", UNIT_TIME,
	 "Time at which the lot matures"},
	{"withdrawals[].number", "number", UNIT_ID,
	 "Number of the withdrawal among all withdrawals of the network"},
	{"withdrawals[].to", "address", UNIT_ADDRESS,
	 "Recipient on the main chain of a stake withdrawal in progress"},
	{"withdrawals[].amount", "decimal", UNIT_TOKENS,
	 "Amount of the withdrawal, in micro-tokens"},
	{"withdrawals[].due_ms", "time", UNIT_TIME,
	 "Time at which the stake leaves the network"},
	{"withdrawals[].state", "withdrawal_state", UNIT_NONE,
	 "State of the withdrawal: waiting or leaving"},
	{"ended_withdrawals[]", "number or absent", UNIT_ID,
	 "Numbers of the account's latest paid or returned withdrawals, newest "
	 "first; absent if the network's recent withdrawals include none"},
	{"quadratic", "decimal", UNIT_WEIGHT,
	 "Voting power of the mature stake under the quadratic mechanism"},
	{"reputation", "decimal", UNIT_POINTS, "Reputation, in milli-points"},
	{"reputation_decay.epoch", "number", UNIT_ID,
	 "Current governance epoch"},
	{"reputation_decay.at_ms", "time", UNIT_TIME,
	 "Time at which the governance epoch ends and reputation decays"},
	{"reputation_decay.kept_bp", "number", UNIT_BP,
	 "Share of reputation that remains after the decay, in basis points"},
	{"reputation_decay.left", "decimal", UNIT_POINTS,
	 "Reputation of this account after the decay, in milli-points"},
	{"eligible", "boolean", UNIT_NONE,
	 "Whether the account is eligible to vote"},
	{"excluded", "boolean", UNIT_NONE,
	 "Whether the genesis or the membership register excludes the account "
	 "from governance"},
	{"eth_address", "address or null", UNIT_ADDRESS,
	 "EVM address linked to the account; null if it has none"},
	{"wallet_recovery", "boolean or absent", UNIT_NONE,
	 "True if the linked address can replace the account's key"},
	{"key_changes", "number or absent", UNIT_COUNT,
	 "Number of the account's former keys, which limits wallet recovery "
	 "(members.md 4.7); absent while it is below 12"},
	{"nonce", "decimal", UNIT_ID, "Lowest unused nonce of the account"},
	{"nonces_used", "decimal", UNIT_ID,
	 "Bitmap of used nonces: bit i is set if `nonce` + i is used "
	 "(transactions.md 4)"},
	{"bytes_used", "decimal or absent", UNIT_SIZE,
	 "Part of the byte budget that the account has used in this governance "
	 "epoch"},
	{"bytes_limit", "decimal or absent", UNIT_SIZE,
	 "The byte budget: account.bytes_per_epoch, or at most 16 KiB for a "
	 "token holder below proposal.min_stake who is not on the council"},
	{"delegations[]", "delegation", UNIT_NONE,
	 "Delegations that the account has made"},
	{"delegations_received.count", "number", UNIT_COUNT,
	 "Number of delegations to the account"},
	{"delegations_received.weight", "decimal", UNIT_TOKENS,
	 "Mature stake delegated to the account, including expired "
	 "delegations, in micro-tokens"},
	{"participation", "participation", UNIT_NONE,
	 "Voting record of the account"},
	{"proposals_open", "number", UNIT_COUNT,
	 "Number of the account's proposals in state submitted or voting"},
	{"drafts", "number", UNIT_COUNT,
	 "Number of the account's draft proposals"},
	FIELD_POWER_UNKNOWN(""),
	FIELD_SCALE(""),
	FIELD_PROOF,
	FIELDS_END};

RPC_METHOD(VOTER_GET, "voter.get", RPC_READ, RPC_PUBLIC,
	   .doc = "Return an account with its stake, reputation, delegations "
		  "and next nonce.",
	   .params = ACCOUNT_PARAMS, .result = VOTER_GET_RESULT,
	   .errors = RPC_ERRORS(ERR_UNKNOWN_ACCOUNT, ERR_NOT_READY));

static const struct rpc_param BALLOTS_PARAMS[] = {
	{"account", RPC_HASH, true, "Public key of the account"},
	PARAM_LIMIT,
	PARAM_CURSOR,
	PARAM_PROOF,
	PARAMS_END};

static const struct rpc_field VOTER_BALLOTS_RESULT[] = {
	{"ballots[].proposal", "number", UNIT_ID, "Proposal number"},
	{"ballots[].type", "proposal_type", UNIT_NONE,
	 "Proposal type, as in the `proposal` object"},
	{"ballots[].state", "proposal_state", UNIT_NONE,
	 "Proposal state, as in the `proposal` object"},
	{"ballots[].choice", "ballot_choice", UNIT_CHOICE,
	 "Choice on the ballot: for, against, abstain or hidden"},
	{"ballots[].weight", "decimal", UNIT_WEIGHT,
	 "The account's own voting power under the proposal's mechanism, "
	 "without delegations"},
	FIELD_SCALE("ballots[]."),
	{"ballots[].height", "decimal", UNIT_HEIGHT,
	 "Height of the block that contains the counted ballot"},
	{"ballots[].changes", "number", UNIT_COUNT,
	 "Number of times that the ballot was replaced"},
	{"ballots[].nonce", "decimal", UNIT_ID,
	 "Nonce of the transaction that cast the ballot"},
	{"ballots[].reason", "string", UNIT_TEXT,
	 "Reason that the voter gave; may be empty"},
	{"ballots[].title", "string", UNIT_TEXT, "Title of the proposal"},
	{"ballots[].delegated", "decimal or absent", UNIT_WEIGHT,
	 "Delegated voting power that counts with this ballot, after the "
	 "delegation cap; absent if it is 0"},
	FIELD_ELECTION("ballots[]."),
	FIELD_COUNTED("ballots[]."),
	FIELD_MARKS("ballots[]."),
	FIELD_SPOILED("ballots[]."),
	FIELD_PROXY("ballots[]."),
	{"cursor", "decimal or null", UNIT_ID,
	 "Cursor for the next page; null on the last page"},
	FIELD_PROOF,
	FIELDS_END};

RPC_METHOD(VOTER_BALLOTS, "voter.ballots", RPC_READ, RPC_PUBLIC,
	   .doc = "List the ballots of an account, newest proposal first.",
	   .params = BALLOTS_PARAMS, .result = VOTER_BALLOTS_RESULT,
	   .errors = RPC_ERRORS(ERR_UNKNOWN_ACCOUNT, ERR_NOT_READY,
				ERR_DATA_DAMAGED, ERR_IO));

#define ELIGIBILITY_PARAMS                                                     \
	{"eligibility", RPC_BOOL, false,                                       \
	 "Include `vote_kind`, `recent`, `proxy_ignored`, `may_appeal`, "      \
	 "`principals`, `proxy_ballots_left` and `carrier` (default: false)"}, \
		{"former_key", RPC_BOOL, false,                                \
		 "Report the votes for their `voting_key`, instead of the "    \
		 "account's "                                                  \
		 "current key (default: false)"},                              \
	{                                                                      \
		"pending_key", RPC_BOOL, false,                                \
			"Report the votes for a pending key of the account, "  \
			"instead of its "                                      \
			"current key (default: false)"                         \
	}

static const struct rpc_param POWER_PARAMS[] = {
	{"account", RPC_HASH, true, "Public key of the account"},
	{"proposal", RPC_NUMBER, false,
	 "Also return the account's position on the proposal with this number"},
	PARAM_PROOF,
	ELIGIBILITY_PARAMS,
	PARAMS_END};

static const struct rpc_field VOTER_POWER_RESULT[] = {
	{"account", "hash", UNIT_ACCOUNT, "Public key of the account"},
	{"name", "string or null", UNIT_TEXT,
	 "Member name of the account; null if it has none"},
	{"eligible", "boolean", UNIT_NONE,
	 "Whether the account could vote on a proposal that opened now"},
	{"obstacle", "obstacle or null", UNIT_NONE,
	 "Reason why the account would have no voting power on a proposal that "
	 "opened now; null if it would have some"},
	{"stake", "decimal", UNIT_TOKENS, "Mature stake, in micro-tokens"},
	{"reputation", "decimal", UNIT_POINTS, "Reputation, in milli-points"},
	{"locked", "decimal", UNIT_TOKENS,
	 "Stake locked as deposits for the account's proposals, in "
	 "micro-tokens; it still counts as voting power"},
	{"withdrawable", "decimal or absent", UNIT_TOKENS,
	 "Largest withdrawal that the account's stake and the vault allow now, "
	 "in micro-tokens; absent without a main chain"},
	{"claim", "decimal or absent", UNIT_TOKENS,
	 "Deposits that the account has not withdrawn or passed on, in "
	 "micro-tokens; absent if there are none. Unbacked stake cannot "
	 "withdraw these tokens"},
	{"maturing[].amount", "decimal", UNIT_TOKENS,
	 "Amount of a stake lot that has not matured, in micro-tokens"},
	{"maturing[].mature_ms", "time", UNIT_TIME,
	 "Time at which the lot matures"},
	{"matured[].amount", "decimal", UNIT_TOKENS,
	 "Amount of a matured stake lot in micro-tokens, even if the stake has "
	 "since left the account. The last 8 lots that this node saw mature "
	 "are listed, newest first"},
	{"matured[].mature_ms", "time", UNIT_TIME,
	 "Time at which the lot matured"},
	{"undated", "decimal", UNIT_TOKENS,
	 "Mature stake not covered by `matured`, in micro-tokens: stake from "
	 "the genesis, the membership register or older lots, or from before "
	 "this node recorded maturity times"},
	{"min_stake", "decimal", UNIT_TOKENS,
	 "Minimum stake that an account without reputation needs to vote, in "
	 "micro-tokens"},
	{"lent[]", "loan", UNIT_NONE, "Delegations that the account has made"},
	{"borrowed.principals", "number", UNIT_COUNT,
	 "Number of accounts that delegate directly to this account, as in "
	 "`delegate.list`"},
	{"borrowed.stake", "decimal", UNIT_TOKENS,
	 "Stake that reaches this account directly or through other "
	 "delegates, before the cap, in micro-tokens; only direct "
	 "delegations if `castable` is null"},
	{"vote", "standing or null", UNIT_NONE,
	 "The account's position on the requested proposal; null if the "
	 "request has no `proposal`"},
	{"castable", "decimal or null", UNIT_VOTING_STAKE,
	 "Delegated stake that the account would cast as the only voter in a"
	 " vote that opens now, with indirect delegations and after the cap:"
	 " the maximum over the proposal types. Null if more than 4,096 "
	 "delegations lead to the account"},
	{"castable_min", "decimal or null", UNIT_VOTING_STAKE,
	 "Minimum of `castable` over the proposal types; null if `castable` "
	 "is null"},
	{"ended_roles[]", "ended_role or absent", UNIT_NONE,
	 "A delegate or guardian who is no longer a member; absent if there "
	 "is none"},
	FIELD_POWER_UNKNOWN(""),
	FIELD_SCALE(""),
	FIELD_PROOF,
	FIELDS_END};

RPC_METHOD(VOTER_POWER, "voter.power", RPC_READ, RPC_PUBLIC,
	   .doc = "Return an account's own, delegated and received voting "
		  "power, or the reason why it has none.",
	   .params = POWER_PARAMS, .result = VOTER_POWER_RESULT,
	   .errors = RPC_ERRORS(ERR_UNKNOWN_ACCOUNT, ERR_UNKNOWN_PROPOSAL,
				ERR_NOT_READY, ERR_DATA_DAMAGED, ERR_IO));

static const struct rpc_param AGENDA_PARAMS[] = {
	{"account", RPC_HASH, true, "Public key of the account"},
	{"proposal", RPC_NUMBER, false,
	 "Return only the proposal with this number, whatever its state"},
	{"tallies", RPC_BOOL, false,
	 "Include the tally of each proposal, without proof (default: false)"},
	PARAM_LIMIT,
	PARAM_CURSOR,
	PARAM_PROOF,
	{"indirect", RPC_BOOL, false, "Has no effect"},
	ELIGIBILITY_PARAMS,
	{"recent_ballots", RPC_BOOL, false,
	 "Include `recent_ballots` in the first page (default: false)"},
	{"old_key_acts", RPC_BOOL, false,
	 "Include `old_key_acts` in the first page (default: false)"},
	PARAMS_END};

static const struct rpc_field VOTER_AGENDA_RESULT[] = {
	{"votes[]", "standing", UNIT_NONE,
	 "Proposals, each with the account's position on it"},
	{"recent_ballots[]", "proposal or absent", UNIT_NONE,
	 "Up to 64 votes of the last 14 days in which the account's vote is "
	 "recent (authority.md 2.11); absent if there are none"},
	{"old_key_acts[]", "object or absent", UNIT_NONE,
	 "Up to 64 acts of a key that is being recovered (with `pending_key`) "
	 "or was recently replaced; absent if there are none",
	 CSV_OMITTED},
	{"old_key_acts[].kind", "string or absent", UNIT_NONE,
	 "ballot, proxy_ballot, proposal, appeal (against its replacement), "
	 "delegation or register_act",
	 CSV_OMITTED},
	{"old_key_acts[].number", "number or absent", UNIT_ID,
	 "Number of the proposal or register act, or serial number of the "
	 "delegation",
	 CSV_OMITTED},
	{"old_key_acts[].proposal", "proposal or null or absent", UNIT_NONE,
	 "The proposal; null for a delegation or register act", CSV_OMITTED},
	{"old_key_acts[].account", "hash or null or absent", UNIT_ACCOUNT,
	 "The represented member or the delegate; otherwise null", CSV_OMITTED},
	{"old_key_acts[].name", "string or null or absent", UNIT_TEXT,
	 "Member name of the account; null if it has none", CSV_OMITTED},
	{"old_key_acts[].height", "decimal or null or absent", UNIT_HEIGHT,
	 "Height of the block that contains the ballot; otherwise null",
	 CSV_OMITTED},
	{"old_key_acts[].remedy", "string or absent", UNIT_NONE,
	 "Step that the ledger admits from the new key (vote, cancel, "
	 "undelegate, retract, appeal_act or appeal_result), or else "
	 "use_old_key, ask_members, wait (for the recovery) or none",
	 CSV_OMITTED},
	{"cursor", "string or null", UNIT_NONE,
	 "Cursor for the next page; null on the last page"},
	FIELD_PROOF,
	FIELDS_END};

RPC_METHOD(VOTER_AGENDA, "voter.agenda", RPC_READ, RPC_PUBLIC,
	   .doc = "List open and upcoming votes with an account's position on "
		  "each, earliest end first.",
	   .params = AGENDA_PARAMS, .result = VOTER_AGENDA_RESULT,
	   .errors = RPC_ERRORS(ERR_UNKNOWN_ACCOUNT, ERR_UNKNOWN_PROPOSAL,
				ERR_NOT_READY, ERR_DATA_DAMAGED, ERR_IO));

static const struct rpc_param DELEGATES_PARAMS[] = {
	PARAM_LIMIT,
	PARAM_CURSOR,
	{"indirect", RPC_BOOL, false,
	 "Include `castable` and `castable_min`, which are costly to compute "
	 "(default: false)"},
	PARAMS_END};

static const struct rpc_field DELEGATE_LIST_RESULT[] = {
	{"votes[]", "proposal", UNIT_NONE,
	 "The five proposals with the latest end of voting, among those that "
	 "opened for voting and were not cancelled"},
	{"delegates[].account", "hash", UNIT_ACCOUNT,
	 "Public key of the delegate"},
	{"delegates[].name", "string or null", UNIT_TEXT,
	 "Member name of the account; null if it has none"},
	{"delegates[].principals", "number", UNIT_COUNT,
	 "Number of accounts that delegate directly to the delegate. An "
	 "expired delegation is counted until its principal next changes a "
	 "delegation"},
	{"delegates[].stake", "decimal", UNIT_TOKENS,
	 "Stake delegated directly to the delegate, in micro-tokens"},
	{"delegates[].participation", "participation", UNIT_NONE,
	 "Voting record of the account"},
	{"delegates[].ballots[].proposal", "number", UNIT_ID,
	 "Proposal number; there is one row for each proposal in `votes`"},
	{"delegates[].ballots[].choice", "ballot_choice or null", UNIT_CHOICE,
	 "The delegate's choice: for, against, abstain or hidden; null if the "
	 "delegate "
	 "did not vote"},
	{"delegates[].ballots[].reason", "string", UNIT_TEXT,
	 "Reason that the delegate gave; may be empty"},
	{"delegates[].ballots[].election", "boolean or absent", UNIT_NONE,
	 "True if the proposal is an election, in which against rejects all "
	 "options"},
	FIELD_MARKS("delegates[].ballots[]."),
	{"cursor", "string or null", UNIT_NONE,
	 "Cursor for the next page; null on the last page"},
	{"delegates[].castable", "decimal or null or absent", UNIT_VOTING_STAKE,
	 "Delegated stake that the account would cast as the only voter in a"
	 " vote that opens now, with indirect delegations and after the cap:"
	 " the maximum over the proposal types. Null if more than 4,096 "
	 "delegations lead to the account; absent without `indirect`"},
	{"delegates[].castable_min", "decimal or null or absent",
	 UNIT_VOTING_STAKE,
	 "Minimum of `castable` over the proposal types; null if `castable` "
	 "is null; absent without `indirect`"},
	FIELDS_END};

RPC_METHOD(DELEGATE_LIST, "delegate.list", RPC_READ, RPC_PUBLIC,
	   .doc = "List delegates by delegated stake, with their recent "
		  "ballots. This method serves the command `delegates`; the "
		  "command `delegate list` calls `delegation.list`.",
	   .params = DELEGATES_PARAMS, .result = DELEGATE_LIST_RESULT,
	   .errors = RPC_ERRORS(ERR_NOT_READY, ERR_DATA_DAMAGED, ERR_IO));

static const struct rpc_param DELEGATIONS_PARAMS[] = {
	{"account", RPC_HASH, true, "Public key of the account"},
	{"received", RPC_BOOL, false,
	 "List the delegations to the account instead of those that it made "
	 "(default: false)"},
	{"limit", RPC_NUMBER, false,
	 "Maximum number of entries per page with `received`, 1 to 200 "
	 "(default: 100)"},
	PARAM_CURSOR,
	PARAM_PROOF,
	PARAMS_END};

static const struct rpc_field DELEGATION_LIST_RESULT[] = {
	{"delegations[]", "delegation", UNIT_NONE,
	 "Delegations that the account has made or, with `received`, "
	 "delegations to the account"},
	{"cursor", "decimal or null", UNIT_ID,
	 "Cursor for the next page; null on the last page"},
	FIELD_PROOF,
	FIELDS_END};

RPC_METHOD(DELEGATION_LIST, "delegation.list", RPC_READ, RPC_PUBLIC,
	   .doc = "List the delegations that an account has made or received. "
		  "This method serves the command `delegate list`; the command "
		  "`delegates` calls `delegate.list`.",
	   .params = DELEGATIONS_PARAMS, .result = DELEGATION_LIST_RESULT,
	   .errors = RPC_ERRORS(ERR_UNKNOWN_ACCOUNT, ERR_NOT_READY));

static const struct rpc_param VOTERS_PARAMS[] = {
	{"by", RPC_STRING, false,
	 "Sort order. With stake or reputation, the 4,096 largest accounts are "
	 "listed, and ranks may shift between pages; with index, all accounts "
	 "are listed by index (default: stake)"},
	PARAM_LIMIT,
	PARAM_CURSOR,
	PARAM_PROOF,
	PARAMS_END};

static const struct rpc_field VOTER_LIST_RESULT[] = {
	{"voters[].account", "hash", UNIT_ACCOUNT, "Public key of the account"},
	{"voters[].name", "string or null", UNIT_TEXT,
	 "Member name of the account; null if it has none"},
	{"voters[].stake", "decimal", UNIT_TOKENS,
	 "Mature stake, in micro-tokens"},
	{"voters[].reputation", "decimal", UNIT_POINTS,
	 "Reputation, in milli-points"},
	{"voters[].eligible", "boolean", UNIT_NONE,
	 "Whether the account is eligible to vote"},
	{"voters[].participation", "participation", UNIT_NONE,
	 "Voting record of the account"},
	{"voters[].stake_maturing", "decimal or absent", UNIT_TOKENS,
	 "Stake that does not count in votes yet, in micro-tokens; absent if "
	 "there is none"},
	FIELD_POWER_UNKNOWN("voters[]."),
	FIELD_SCALE("voters[]."),
	{"cursor", "decimal or null", UNIT_ID,
	 "Cursor for the next page; null on the last page"},
	FIELD_PROOF,
	FIELDS_END};

RPC_METHOD(VOTER_LIST, "voter.list", RPC_READ, RPC_PUBLIC,
	   .doc = "List accounts by stake, reputation or index.",
	   .params = VOTERS_PARAMS, .result = VOTER_LIST_RESULT,
	   .errors = RPC_NO_ERRORS);

static const struct rpc_param FIND_PARAMS[] = {
	{"begins", RPC_STRING, true, "Prefix to match, 1 to 64 hex digits"},
	{"ends", RPC_STRING, false, "Suffix to match, 1 to 64 hex digits"},
	PARAM_LIMIT,
	PARAM_CURSOR,
	PARAMS_END};

static const struct rpc_field VOTER_FIND_RESULT[] = {
	{"voters[].account", "hash", UNIT_ACCOUNT,
	 "Full public key of a matching account"},
	{"voters[].name", "string or null", UNIT_TEXT,
	 "Member name of the account; null if it has none"},
	{"cursor", "hash or null", UNIT_ID,
	 "Cursor for the next page; null on the last page"},
	FIELDS_END};

RPC_METHOD(VOTER_FIND, "voter.find", RPC_READ, RPC_PUBLIC,
	   .doc = "Find accounts by a prefix and an optional suffix of their "
		  "public key. Results are in key order.",
	   .params = FIND_PARAMS, .result = VOTER_FIND_RESULT,
	   .errors = RPC_ERRORS(ERR_NOT_READY, ERR_DATA_DAMAGED));
