/* Descriptors of the methods for proposals and their ballots. */
#include "admin/schema/descriptor.h"

#include "admin/schema/power.h"
#include "admin/schema/election_fields.h"
#include "admin/schema/hidden_fields.h"
#include "admin/schema/call_fields.h"

#define FIELD_FORECAST                                                         \
	{                                                                      \
		"forecast", "forecast or absent", UNIT_NONE,                   \
			"Expected base, quorum and refusals, without a "       \
			"proof; absent unless "                                \
			"the proposal is submitted under member protection",   \
			CSV_OMITTED                                            \
	}

static const struct rpc_param PROPOSALS_PARAMS[] = {
	{"state", RPC_STRING, false,
	 "Return only proposals in this state; open selects submitted and "
	 "voting, accepted selects all that passed and were not cancelled, and "
	 "decided adds rejected to those",
	 "proposal_filter"},
	{"type", RPC_STRING, false, "Return only proposals of this type",
	 "proposal_type"},
	{"tallies", RPC_BOOL, false,
	 "Include the tally of each proposal, without proof (default: false)"},
	{"proposer", RPC_HASH, false,
	 "Return only proposals created by this account; requires sorting by "
	 "number"},
	{"not_voted_by", RPC_HASH, false,
	 "Return only proposals in voting on which this account can vote and "
	 "has not voted, in person or through a delegate"},
	{"sort", RPC_STRING, false,
	 "Sort key: number, submitted, closing or turnout; proposals without a "
	 "value for the key are omitted (default: number)",
	 "proposal_order"},
	{"ascending", RPC_BOOL, false,
	 "Sort in ascending instead of descending order (default: false)"},
	PARAM_LIMIT,
	PARAM_CURSOR,
	PARAM_PROOF,
	PARAMS_END};

static const struct rpc_field PROPOSAL_LIST_RESULT[] = {
	{"proposals[]", "proposal", UNIT_NONE,
	 "Proposals that match the filters"},
	{"cursor", "string or null", UNIT_NONE,
	 "Cursor for the next page; null on the last page"},
	FIELD_PROOF,
	FIELDS_END};

RPC_METHOD(
	PROPOSAL_LIST, "proposal.list", RPC_READ, RPC_PUBLIC,
	.doc = "List proposals, optionally filtered by state, type, proposer "
	       "or missing ballot. The default order is newest first.",
	.params = PROPOSALS_PARAMS, .result = PROPOSAL_LIST_RESULT,
	.errors = RPC_ERRORS(ERR_UNKNOWN_ACCOUNT, ERR_NOT_READY));

static const struct rpc_param PROPOSAL_PARAMS[] = {
	{"proposal", RPC_NUMBER, true, "Proposal number"},
	{"hidden", RPC_BOOL, false, "Has no effect"},
	PARAM_PROOF,
	PARAMS_END};

#define FIELD_EXTENDED                                                         \
	{                                                                      \
		"extended_ms", "decimal or absent", UNIT_DURATION,             \
			"Time by which late changes of outcome or a detector " \
			"alert extended voting; absent if it is 0"             \
	}

#define FIELD_HALTED                                                           \
	{                                                                      \
		"halted_ms", "decimal or absent", UNIT_DURATION,               \
			"Time by which halts of the network extended an open " \
			"vote with a fixed end; absent if it is 0, and for "   \
			"other votes, whose records do not show it"            \
	}

static const struct rpc_field PROPOSAL_GET_RESULT[] = {
	{"", "proposal", UNIT_NONE, ""},
	{"description", "string", UNIT_TEXT,
	 "Full description of the proposal"},
	{"proposer_key", "hash", UNIT_KEY,
	 "Public key from which the proposal ID was computed; the proposer's "
	 "current key may differ"},
	{"nonce", "decimal", UNIT_ID,
	 "Nonce of the transaction that created the proposal; part of the "
	 "proposal ID"},
	{"starts_ms", "time or null", UNIT_TIME,
	 "Start of voting that the proposer requested; null if none was "
	 "requested"},
	{"ends_ms", "time or null", UNIT_TIME,
	 "End of voting that the proposer requested; null if none was "
	 "requested"},
	{"appeals", "number or null", UNIT_ID,
	 "Number of the register act that the proposal would overturn; null if "
	 "it appeals against no act, and 4294967295 for a general appeal"},
	FIELD_EXTENDED,
	FIELD_HALTED,
	{"actions[]", "action", UNIT_NONE,
	 "Actions that are executed if the proposal passes"},
	{"actions_layout", "hex", UNIT_NONE,
	 "The actions in the binary encoding that is hashed (governance.md "
	 "11); empty if there are none"},
	{"validators", "object or null", UNIT_NONE,
	 "Effect on the validator set; null if no action changes the set, the "
	 "proposal ended without being executed, or the network's protocol "
	 "version has a fixed set"},
	{"validators.epoch", "number or null", UNIT_ID,
	 "First consensus epoch in which the change is, or could be, in "
	 "effect; null if the change is waiting or was superseded"},
	{"validators.count", "number", UNIT_COUNT,
	 "Number of validators before the change"},
	{"validators.may_fail", "number", UNIT_COUNT,
	 "Number of validators that can fail before the change, in the worst "
	 "case, without halting the network"},
	{"validators.count_next", "number", UNIT_COUNT,
	 "Number of validators after the change"},
	{"validators.may_fail_next", "number", UNIT_COUNT,
	 "Number of validators that can fail after the change, in the worst "
	 "case, without halting the network"},
	{"validators.waits_for", "string or null", UNIT_NONE,
	 "Reason why the change is not yet in effect, as in `validator.list`; "
	 "null if it is not waiting"},
	{"validators.overruled", "boolean", UNIT_NONE,
	 "Whether a later decision superseded the change before it took "
	 "effect"},
	{"tally", "tally", UNIT_NONE, "Tally of the proposal"},
	{"vetoes.accounts[]", "hash", UNIT_ACCOUNT,
	 "Public keys of the accounts that vetoed the proposal"},
	{"vetoes.accounts_names[]", "string or null", UNIT_TEXT,
	 "Member names of `accounts`, in the same order; null for an account "
	 "without a name"},
	{"vetoes.reasons[]", "string", UNIT_NONE,
	 "Reason given for each veto, in the order of `vetoes.accounts`"},
	{"vetoes.last_reason", "string or null", UNIT_NONE,
	 "Reason given for the latest veto; null if there is no veto"},
	{"vetoes.of_members", "number", UNIT_COUNT,
	 "Number of vetoes from council members, now or when the proposal "
	 "ended"},
	{"vetoes.needed", "number", UNIT_COUNT,
	 "Number of council members' vetoes that cancels the proposal, now "
	 "or when it ended; always the current number if `minutes` is absent"},
	{"vetoes.cancelled_it", "boolean", UNIT_NONE,
	 "Whether the proposal is cancelled because of vetoes"},
	{"vetoes.overridden", "boolean", UNIT_NONE,
	 "Whether the voters have overridden the vetoes"},
	{"ratifies", "number or null", UNIT_ID,
	 "Number of the council act that the proposal ratifies; null if it is "
	 "not a ratification"},
	{"minutes", "minutes or absent", UNIT_NONE,
	 "Facts recorded at the end of the vote; absent before, and if none "
	 "were recorded"},
	FIELD_VOTE_KEY,
	FIELD_TRUSTEES,
	FIELD_FORECAST,
	{"postponed_to", "number or absent", UNIT_ID,
	 "For a cancelled item: the meeting to which it was postponed; it has "
	 "no proof"},
	{"text_hidden", "boolean or absent", UNIT_NONE,
	 "True if this node's operator has hidden the proposal's texts. They "
	 "are returned for verification, and should not be displayed"},
	FIELD_PROOF,
	FIELDS_END};

RPC_METHOD(PROPOSAL_GET, "proposal.get", RPC_READ, RPC_PUBLIC,
	   .doc = "Return a proposal with its text, actions and tally.",
	   .params = PROPOSAL_PARAMS, .result = PROPOSAL_GET_RESULT,
	   .errors = RPC_ERRORS(ERR_UNKNOWN_PROPOSAL, ERR_NOT_READY));

static const struct rpc_param PREVIEW_PARAMS[] = {
	{"proposal", RPC_NUMBER, false,
	 "Number of the proposal whose type and actions are used; required "
	 "unless `type` is given"},
	{"type", RPC_STRING, false,
	 "Proposal type under which `actions` are evaluated; required unless "
	 "`proposal` is given",
	 "proposal_type"},
	{"actions", RPC_HEX, false,
	 "Encoded actions to evaluate (governance.md 11) (default: the actions "
	 "of `proposal`)"},
	PARAMS_END};

static const struct rpc_field PROPOSAL_PREVIEW_RESULT[] = {
	{"executable", "boolean", UNIT_NONE,
	 "Whether the actions could be executed now"},
	{"error", "object or null", UNIT_NONE,
	 "Error that execution would cause; null if the actions are "
	 "executable"},
	{"error.code", "number", UNIT_ID, "Error number"},
	{"error.name", "string", UNIT_TEXT, "Error name"},
	{"error.message", "string", UNIT_NONE,
	 "Human-readable details of the error"},
	{"error.hint", "string", UNIT_NONE, "Suggested next step"},
	{"changes[].what", "string", UNIT_NONE,
	 "Human-readable name of the item that an action would change; the "
	 "list is empty if the actions are not executable"},
	{"changes[].from", "string", UNIT_NONE, "Human-readable current value"},
	{"changes[].to", "string", UNIT_NONE, "Human-readable new value"},
	{"changes[].when", "string", UNIT_NONE,
	 "Human-readable time at which the change would take effect"},
	{"effects[].kind", "action_kind", UNIT_NONE,
	 "Kind of the action. Every action has a row, even if the actions are "
	 "not executable"},
	{"effects[].when", "string", UNIT_NONE,
	 "When the action takes effect: at_once, next_epoch, next_validators "
	 "(with the next consensus epoch), upgrade or chain"},
	{"effects[].before", "decimal or null", UNIT_VARIES,
	 "Current value of the item that the action changes: a parameter "
	 "value, reputation in milli-points, a validator's weight, a number of "
	 "seats or a protocol version; null if not applicable"},
	{"effects[].after", "decimal or null", UNIT_VARIES,
	 "Value after the action, in the same unit as `before`; null if not "
	 "applicable"},
	{"effects[].unit", "string or null", UNIT_NONE,
	 "Unit of the parameter; null for other actions"},
	{"effects[].call", "object or null", UNIT_NONE,
	 "Decoded contract call; null for other actions"},
	{"effects[].call.contract", "string or null", UNIT_NONE,
	 "Network contract that is called: gateway, treasury, vault, "
	 "parameters or token; null for a third-party contract, whose function "
	 "names prove nothing about its behaviour"},
	{"effects[].call.function", "string or null", UNIT_NONE,
	 "Name of the called function; null if unknown"},
	{"effects[].call.arguments[].type", "string", UNIT_NONE,
	 "ABI type of the argument, or terms for a gateway policy"},
	{"effects[].call.arguments[].value", "string", UNIT_VARIES,
	 "Value of the argument as text"},
	{"validators", "object or null", UNIT_NONE,
	 "Effect on the validator set; null if the actions are not executable, "
	 "no action changes the set, or the network's protocol version has a "
	 "fixed set"},
	{"validators.decided_before", "boolean", UNIT_NONE,
	 "Whether the change was approved by earlier proposals and would be "
	 "activated by this protocol upgrade"},
	{"validators.epoch", "number", UNIT_ID,
	 "First consensus epoch in which the change could take effect"},
	{"validators.count", "number", UNIT_COUNT,
	 "Number of validators before the change"},
	{"validators.may_fail", "number", UNIT_COUNT,
	 "Number of validators that can fail before the change, in the worst "
	 "case, without halting the network"},
	{"validators.count_there", "number", UNIT_COUNT,
	 "Number of validators if the change took effect immediately, with "
	 "only the new validators that are ready"},
	{"validators.may_fail_there", "number", UNIT_COUNT,
	 "Number of the `count_there` validators that can fail, in the worst "
	 "case, without halting the network"},
	{"validators.count_next", "number", UNIT_COUNT,
	 "Number of validators once all new validators have joined"},
	{"validators.may_fail_next", "number", UNIT_COUNT,
	 "Number of the `count_next` validators that can fail, in the worst "
	 "case, without halting the network"},
	{"validators.waits_for", "string or null", UNIT_NONE,
	 "Reason why the change would not take effect immediately, as in "
	 "`validator.list`; null if it would"},
	{"validators.height", "decimal", UNIT_HEIGHT,
	 "Height of the latest block"},
	{"validators.named[].node_id", "hash", UNIT_NODE,
	 "Public key of a validator whose weight would change"},
	{"validators.named[].node_id_name", "string or null", UNIT_TEXT,
	 "Name of the node, from the genesis or its account; null if it has "
	 "none",
	 CSV_OMITTED},
	{"validators.named[].weight", "decimal", UNIT_WEIGHT,
	 "Current weight of the validator"},
	{"validators.named[].pending_weight", "decimal", UNIT_WEIGHT,
	 "Weight after the change; 0 if the validator would be removed"},
	{"validators.named[].declared_ms", "time or null", UNIT_TIME,
	 "Time at which the node last declared itself in sync and ready to "
	 "validate; null if it never has"},
	{"validators.named[].height", "decimal or null", UNIT_HEIGHT,
	 "Block height that the validator has reached; null if this node "
	 "cannot reach it"},
	{"thresholds[].mechanism", "mechanism", UNIT_NONE,
	 "Voting mechanism of a set of thresholds that a vote on these actions "
	 "would have to pass; the list is empty if they are not executable or "
	 "already submitted"},
	{"thresholds[].quorum_bp", "number", UNIT_BP,
	 "Quorum, in basis points"},
	{"thresholds[].counts_abstain", "boolean", UNIT_NONE,
	 "Whether abstentions count towards the quorum"},
	{"thresholds[].counts_against", "boolean", UNIT_NONE,
	 "Whether ballots against count towards the quorum"},
	{"thresholds[].floor_bp", "number", UNIT_BP,
	 "Token floor, in basis points"},
	{"thresholds[].approval_bp", "number", UNIT_BP,
	 "Approval threshold, in basis points"},
	{"thresholds[].strict", "boolean", UNIT_NONE,
	 "Whether approval must exceed the threshold"},
	{"raised_types[]", "proposal_type", UNIT_NONE,
	 "Types that would get thresholds which this vote need not meet, and "
	 "which may therefore be unreachable"},
	{"overridden_types[]", "proposal_type or absent", UNIT_NONE,
	 "With member protection: types that would get a quorum or approval "
	 "threshold below that of standard, which still applies"},
	{"may_end_early", "boolean or absent", UNIT_NONE,
	 "True if a public vote on these actions without a chosen end would "
	 "end as soon as its outcome is certain; otherwise absent",
	 CSV_OMITTED},
	{"repeats[]", "object or absent", UNIT_NONE,
	 "Up to 64 repetitions of a payment or call, which could therefore be "
	 "made twice; absent if there is none"},
	{"repeats[].proposal", "number or absent", UNIT_ID,
	 "Number of the other proposal; absent for the status own"},
	{"repeats[].status", "string or absent", UNIT_NONE,
	 "Its status: waiting (passed, and not executed yet), open (submitted "
	 "earlier, and not decided yet), unknown (it may have been executed), "
	 "paid (executed at most 62 days before this submission, or since) or "
	 "own (an earlier action of this proposal)"},
	{"repeats[].actions[]", "number or absent", UNIT_ID,
	 "The repeating actions that their author must confirm, numbered from "
	 "1: payments and, except in an emergency, calls by the treasury"},
	{"repeats[].option", "number or absent", UNIT_ID,
	 "In an election without winners: the option that repeats it, numbered "
	 "from 1. Each such option has its own row"},
	{"undoes[]", "object or absent", UNIT_NONE,
	 "Up to 16 pending proposals whose change to an office the actions "
	 "would undo; absent if there is none, or after the submission",
	 CSV_OMITTED},
	{"undoes[].proposal", "number or absent", UNIT_ID,
	 "Number of the pending proposal", CSV_OMITTED},
	{"undoes[].title", "string or absent", UNIT_TEXT, "Its title",
	 CSV_OMITTED},
	{"undoes[].action", "number or absent", UNIT_ID,
	 "The action that would undo it, numbered from 1", CSV_OMITTED},
	{"undoes[].combined", "hex or absent", UNIT_NONE,
	 "An encoded list with one action, which replaces that action and "
	 "includes the pending change; absent if no action can include it",
	 CSV_OMITTED},
	{"concentration", "object or absent", UNIT_NONE,
	 "A validator that would have at least one third of the weight after "
	 "the actions, and could halt the network alone; absent if there is "
	 "none, or if the actions do not change the validators"},
	{"concentration.node_id", "hash or absent", UNIT_NODE,
	 "Public key of the validator"},
	{"concentration.node_id_name", "string or null or absent", UNIT_TEXT,
	 "Name of the node, from the genesis or its account; null if it has "
	 "none",
	 CSV_OMITTED},
	{"concentration.weight", "decimal or absent", UNIT_WEIGHT,
	 "Weight of the validator after the change"},
	{"concentration.total", "decimal or absent", UNIT_WEIGHT,
	 "Total weight after the change"},
	{"concentration.quorum", "boolean or absent", UNIT_NONE,
	 "Whether the validator would have more than two thirds, and could "
	 "finalise blocks and sign payments alone"},
	{"concentration.interim", "boolean or absent", UNIT_NONE,
	 "Whether `total` omits the other new validators, which may never "
	 "join"},
	{"concentration.option", "number or null or absent", UNIT_ID,
	 "In an election without winners: the option with that effect, "
	 "numbered from 1; otherwise null"},
	FIELDS_END};

RPC_METHOD(PROPOSAL_PREVIEW, "proposal.preview", RPC_READ, RPC_PUBLIC,
	   .doc = "Show what a proposal's actions would change if they were "
		  "executed now.",
	   .params = PREVIEW_PARAMS, .result = PROPOSAL_PREVIEW_RESULT,
	   .errors = RPC_ERRORS(ERR_UNKNOWN_PROPOSAL, ERR_NOT_READY,
				ERR_DATA_DAMAGED));

static const struct rpc_field TALLY_GET_RESULT[] = {
	{"", "tally", UNIT_NONE, ""},
	FIELD_EXTENDED,
	FIELD_HALTED,
	FIELD_REPORTED_LOSS,
	FIELD_REVIEW,
	{"type", "proposal_type", UNIT_NONE,
	 "Proposal type, as in the `proposal` object"},
	{"title", "string", UNIT_TEXT, "Title of the proposal"},
	{"reason", "string", UNIT_TEXT,
	 "Reason for the proposal's outcome, as in the `proposal` object"},
	{"voting_start_ms", "time or null", UNIT_TIME,
	 "Time at which voting opened or is scheduled to open; null if not yet "
	 "known"},
	{"voting_end_ms", "time or null", UNIT_TIME,
	 "Time at which voting ended or is scheduled to end; null if not yet "
	 "known"},
	FIELD_EXPECTED_END(""),
	FIELD_MAY_END_EARLY(""),
	FIELD_ENDED_EARLY(""),
	{"ended_ms", "time or null", UNIT_TIME,
	 "Time at which the proposal reached its final state; null until then"},
	{"snapshot_height", "decimal", UNIT_HEIGHT,
	 "Height of the block that opened voting, at which voting power was "
	 "fixed; 0 before voting opens"},
	{"waits_for_slot", "boolean or absent", UNIT_NONE,
	 "True if the planned start has passed, and voting opens when a "
	 "reserved slot is free (governance.md 7)"},
	{"not_voted[]", "object or absent", UNIT_NONE,
	 "Up to five of the largest accounts that have not voted, directly or "
	 "through a delegate; absent unless the proposal is in voting"},
	{"not_voted[].account", "hash", UNIT_ACCOUNT,
	 "Public key of the account"},
	{"not_voted[].name", "string or null", UNIT_TEXT,
	 "Member name of the account; null if it has none"},
	{"not_voted[].weight", "decimal", UNIT_WEIGHT,
	 "Voting power of the account that has not been cast"},
	{"carriers[].account", "hash", UNIT_ACCOUNT,
	 "Public key of a delegate that has voted; the five that cast the most "
	 "delegated voting power are listed"},
	{"carriers[].name", "string or null", UNIT_TEXT,
	 "Member name of the account; null if it has none"},
	{"carriers[].choice", "ballot_choice", UNIT_CHOICE,
	 "Choice on the ballot: for, against, abstain or hidden"},
	{"carriers[].carried", "decimal", UNIT_WEIGHT,
	 "Delegated voting power that the delegate cast"},
	{"carriers[].counted", "decimal", UNIT_WEIGHT,
	 "Part of `carried` that counts after the delegation cap"},
	FIELD_VOTE_KEY,
	FIELD_TRUSTEES,
	FIELD_FORECAST,
	FIELD_PROOF,
	FIELDS_END};

RPC_METHOD(TALLY_GET, "tally.get", RPC_READ, RPC_PUBLIC,
	   .doc = "Return the current tally of a proposal.",
	   .params = PROPOSAL_PARAMS, .result = TALLY_GET_RESULT,
	   .errors = RPC_ERRORS(ERR_UNKNOWN_PROPOSAL, ERR_NOT_READY));

static const struct rpc_param VOTES_PARAMS[] = {
	{"proposal", RPC_NUMBER, true, "Proposal number"},
	PARAM_LIMIT,
	PARAM_CURSOR,
	PARAM_PROOF,
	PARAMS_END};

static const struct rpc_field VOTE_LIST_RESULT[] = {
	{"votes[].account", "hash", UNIT_ACCOUNT, "Public key of the voter"},
	{"votes[].name", "string or null", UNIT_TEXT,
	 "Member name of the account; null if it has none"},
	{"votes[].choice", "ballot_choice", UNIT_CHOICE,
	 "Choice on the ballot: for, against, abstain or hidden"},
	{"votes[].weight", "decimal", UNIT_WEIGHT,
	 "The voter's own voting power under the proposal's mechanism, without "
	 "delegations"},
	FIELD_SCALE("votes[]."),
	{"votes[].stake", "decimal", UNIT_TOKENS,
	 "The voter's stake at the voting-power snapshot, in micro-tokens"},
	{"votes[].reputation", "decimal", UNIT_POINTS,
	 "The voter's reputation at the voting-power snapshot, in "
	 "milli-points"},
	{"votes[].height", "decimal", UNIT_HEIGHT,
	 "Height of the block that contains the counted ballot"},
	{"votes[].position", "number", UNIT_ID,
	 "Position of the voter in the order of first ballots, from 0"},
	{"votes[].nonce", "decimal", UNIT_ID,
	 "Nonce of the transaction that cast the ballot"},
	{"votes[].changes", "number", UNIT_COUNT,
	 "Number of times that the ballot was replaced"},
	{"votes[].reason", "string", UNIT_TEXT,
	 "Reason that the voter gave; may be empty"},
	{"votes[].proposal", "number", UNIT_ID, "Proposal number"},
	{"votes[].delegated", "decimal or absent", UNIT_WEIGHT,
	 "Delegated voting power that counts with this ballot, after the "
	 "delegation cap; absent if it is 0"},
	FIELD_COUNTED("votes[]."),
	FIELD_MARKS("votes[]."),
	FIELD_SPOILED("votes[]."),
	FIELD_PROXY("votes[]."),
	{"cursor", "decimal or null", UNIT_ID,
	 "Cursor for the next page; null on the last page"},
	FIELD_PROOF,
	FIELDS_END};

RPC_METHOD(VOTE_LIST, "vote.list", RPC_READ, RPC_PUBLIC,
	   .doc = "List the counted ballots of a proposal.",
	   .params = VOTES_PARAMS, .result = VOTE_LIST_RESULT,
	   .errors = RPC_ERRORS(ERR_UNKNOWN_PROPOSAL, ERR_NOT_READY,
				ERR_DATA_DAMAGED, ERR_IO));

static const struct rpc_param BALLOT_PARAMS[] = {
	{"proposal", RPC_NUMBER, true, "Proposal number"},
	{"account", RPC_HASH, true, "Public key of the voter"},
	PARAM_PROOF,
	PARAMS_END};

static const struct rpc_field VOTE_GET_RESULT[] = {
	{"", "ballot", UNIT_NONE, ""},
	{"proposal", "number", UNIT_ID, "Proposal number"},
	{"account", "hash", UNIT_ACCOUNT, "Current public key of the voter"},
	{"name", "string or null", UNIT_TEXT,
	 "Member name of the account; null if it has none"},
	{"tx", "hash or null", UNIT_ID,
	 "ID of the transaction that cast the ballot, for use with `tx.get` "
	 "and `receipt.get`; null if its block is pruned and no peer supplies "
	 "it"},
	{"delegated", "decimal or absent", UNIT_WEIGHT,
	 "Delegated voting power that counts with this ballot, after the "
	 "delegation cap; absent if it is 0"},
	FIELD_COUNTED(""),
	FIELD_PROOF,
	FIELDS_END};

RPC_METHOD(VOTE_GET, "vote.get", RPC_READ, RPC_PUBLIC,
	   .doc = "Return an account's ballot on a proposal and the ID of the "
		  "transaction that cast it.",
	   .params = BALLOT_PARAMS, .result = VOTE_GET_RESULT,
	   .errors = RPC_ERRORS(ERR_UNKNOWN_ACCOUNT, ERR_UNKNOWN_PROPOSAL,
				ERR_NOT_FOUND, ERR_BUSY, ERR_TIMEOUT,
				ERR_NOT_READY, ERR_DATA_DAMAGED, ERR_IO));

static const struct rpc_field ACTION_SIMULATE_RESULT[] = {
	{"ok", "boolean", UNIT_NONE,
	 "Whether the gateway would execute the actions successfully"},
	{"reason", "string", UNIT_TEXT,
	 "Reason why execution would fail; empty if it would succeed"},
	{"held", "boolean", UNIT_NONE,
	 "Whether the gateway would delay the actions before executing them"},
	{"binds", "boolean", UNIT_NONE,
	 "Whether this network allows a call to require a specific proxy "
	 "implementation"},
	{"checks_results", "boolean or absent", UNIT_NONE,
	 "True if the network and the gateway support calls that must return "
	 "true; otherwise absent"},
	{"frozen", "boolean or absent", UNIT_NONE,
	 "True if the guards have frozen the gateway; otherwise absent"},
	{"calls[].ok", "boolean or null", UNIT_NONE,
	 "Whether the call would succeed; false if it reverts or returns "
	 "false. Null if the RPC endpoint cannot determine it, or if an "
	 "unknown function returns 0"},
	{"calls[].reason", "string", UNIT_TEXT,
	 "Reason why the call would fail; empty if it would succeed"},
	{"calls[].words", "string", UNIT_TEXT,
	 "Human-readable description of the call"},
	{"calls[].reverted", "boolean or absent", UNIT_NONE,
	 "True if the call would revert; otherwise absent"},
	{"calls[].returned", "number or absent", UNIT_ID,
	 "0 or 1 if the call would return exactly that word; otherwise absent"},
	{"calls[].boolean", "boolean or absent", UNIT_NONE,
	 "True if the selector is that of a well-known function that returns a "
	 "boolean; otherwise absent"},
	{"calls[].code_hash", "hash or absent", UNIT_ID,
	 "Hash of the target's code, if the call's code hash is zero and the "
	 "target has code; otherwise absent"},
	{"calls[].decimals", "number or absent", UNIT_COUNT,
	 "Decimal places of the third-party token that the call pays or whose "
	 "limit it sets; otherwise absent"},
	{"calls[].symbol", "string or absent", UNIT_TEXT,
	 "Symbol that this token claims; otherwise absent"},
	{"calls[].gas_used", "decimal or null", UNIT_GAS,
	 "Gas that the call would use; null if unknown"},
	{"calls[].implementation", "address or null", UNIT_ADDRESS,
	 "Current implementation of the target if it is a third-party proxy; "
	 "otherwise null"},
	{"changes[].what", "string", UNIT_NONE,
	 "Human-readable name of the item that would change"},
	{"changes[].from", "string", UNIT_NONE, "Human-readable current value"},
	{"changes[].to", "string", UNIT_NONE, "Human-readable new value"},
	{"changes[].kind", "string", UNIT_NONE,
	 "Kind of change: coins, tokens, parameter, paused or code"},
	{"changes[].contract", "address or null", UNIT_ADDRESS,
	 "Address of the token or of the contract that would change; null if "
	 "not applicable"},
	{"changes[].holder", "address or null", UNIT_ADDRESS,
	 "Address whose coin or token balance would change; null for other "
	 "kinds"},
	{"changes[].key", "string or null", UNIT_NONE,
	 "Key of the parameter that would change; null for other kinds"},
	{"changes[].decimals", "number or null", UNIT_COUNT,
	 "Number of decimal places of the native coin or the network's token; "
	 "otherwise null"},
	{"changes[].before", "string", UNIT_VARIES,
	 "Current value, depending on `kind`: a balance in base units, a "
	 "parameter value, 0 or 1 for paused, or the address of the code"},
	{"changes[].after", "string", UNIT_VARIES,
	 "New value, in the same form as `before`"},
	{"treasury[]", "object", UNIT_NONE,
	 "Balances of the treasury or its Safe, in the same form as `changes`. "
	 "A traced token also has its `symbol` and `decimals`"},
	{"traced", "string or absent", UNIT_NONE,
	 "Result of the search for changed balances: complete, partial or "
	 "unavailable. Absent unless an action is a treasury-call or has a "
	 "signature"},
	{"tokens[]", "object or absent", UNIT_NONE,
	 "The `address`, `symbol` and `decimals` of each token that this "
	 "search read; the last two can be null"},
	{"read_ms", "time", UNIT_TIME,
	 "Time at which the simulation ran; HTTP clients share one cached "
	 "result (evm-endpoints.md)"},
	FIELDS_END};

RPC_METHOD(ACTION_SIMULATE, "action.simulate", RPC_READ, RPC_PUBLIC,
	   .doc = "Simulate transfer and call actions against the current "
		  "state of their EVM chain.",
	   .params = PREVIEW_PARAMS, .result = ACTION_SIMULATE_RESULT,
	   .errors = RPC_ERRORS(ERR_UNKNOWN_PROPOSAL, ERR_NOT_READY,
				ERR_DATA_DAMAGED, ERR_NO_MAIN_CHAIN,
				ERR_TIMEOUT, ERR_BUSY, ERR_RATE_LIMITED,
				ERR_CHAIN_UNREACHABLE, ERR_CHAIN_WRONG_ID,
				ERR_CHAIN_ANSWER, ERR_CHAIN_REFUSED,
				ERR_CHAIN_CONTRACTS));

static const struct rpc_field PROPOSAL_PROXIES_RESULT[] = {
	{"proxies[].position", "number", UNIT_ID,
	 "Position in the list, from 0"},
	{"proxies[].principal", "hash", UNIT_ACCOUNT,
	 "Key of the represented member when voting ended"},
	{"proxies[].principal_name", "string or null", UNIT_TEXT,
	 "Member name of `principal`; null if there is none"},
	{"proxies[].holder", "hash", UNIT_ACCOUNT,
	 "Key of the member who cast the vote, when voting ended"},
	{"proxies[].holder_name", "string or null", UNIT_TEXT,
	 "Member name of `holder`; null if there is none"},
	{"cursor", "decimal or null", UNIT_ID,
	 "Cursor for the next page; null on the last page"},
	FIELD_PROOF,
	FIELDS_END};

RPC_METHOD(PROPOSAL_PROXIES, "proposal.proxies", RPC_READ, RPC_PUBLIC,
	   .doc = "List who represented whom in a vote that has ended.",
	   .params = VOTES_PARAMS, .result = PROPOSAL_PROXIES_RESULT,
	   .errors = RPC_ERRORS(ERR_UNKNOWN_PROPOSAL, ERR_WRONG_STATE,
				ERR_NOT_READY));
