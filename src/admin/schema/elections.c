/* Descriptors of the methods for elections. */
#include "admin/schema/descriptor.h"
#include "admin/schema/election_fields.h"

#include "admin/schema/hidden_fields.h"

static const struct rpc_param ELECTION_PARAMS[] = {
	{"proposal", RPC_NUMBER, true, "Proposal number"},
	{"limit", RPC_NUMBER, false,
	 "Maximum number of rounds and of pairwise rows per page, 1 to 200 "
	 "(default: 200)"},
	PARAM_CURSOR,
	PARAM_PROOF,
	PARAMS_END};

static const struct rpc_field ELECTION_GET_RESULT[] = {
	{"proposal", "number", UNIT_ID, "Proposal number"},
	{"id", "hash", UNIT_ID,
	 "Proposal ID, which covers the method and the options"},
	{"type", "proposal_type", UNIT_NONE,
	 "Proposal type, as in the `proposal` object"},
	{"state", "proposal_state", UNIT_NONE,
	 "Proposal state, as in the `proposal` object"},
	{"reason", "string", UNIT_TEXT,
	 "Reason for the proposal's outcome, as in the `proposal` object"},
	{"title", "string", UNIT_TEXT, "Title of the proposal"},
	{"definition", "action or absent", UNIT_NONE,
	 "Method, rules and options; absent after the first page"},
	{"actions_layout", "hex or absent", UNIT_NONE,
	 "Canonical encoding of the proposal's actions; absent after the first "
	 "page unless the request sets `proof` to true"},
	{"tie_order", "array or null", UNIT_NONE,
	 "Order that resolves ties; null before voting opens, and in a hidden "
	 "vote until its ballots are opened"},
	{"tie_order[]", "number", UNIT_ID,
	 "Option numbers; the earlier option is favoured in a tie"},
	{"consents[]", "candidacy", UNIT_NONE,
	 "Consent of each candidate; empty unless the election fills an "
	 "office"},
	{"withdrawn[]", "number", UNIT_ID,
	 "Options that the count omits because their candidates have not "
	 "accepted"},
	{"weight_unit", "string", UNIT_NONE,
	 "Unit of the count's weights: members, tokens, reputation or weight"},
	{"weight_decimals", "number", UNIT_COUNT,
	 "Power of ten by which a weight of the count is divided to get "
	 "`weight_unit`"},
	{"work", "decimal", UNIT_COUNT, "Units of counting work done so far"},
	{"winners", "array or null", UNIT_NONE,
	 "Winning options; null until the count ends, and if the proposal is "
	 "rejected"},
	{"winners[]", "number", UNIT_ID,
	 "Numbers of the winning options, in order of election"},
	{"result", "object or null", UNIT_NONE,
	 "Details of the count (counting.md); null unless a count has ended"},
	{"result.method", "election_method", UNIT_NONE, "Counting method"},
	{"result.seats", "number or null", UNIT_COUNT,
	 "Number of seats; null for a budget"},
	{"result.ballots", "number", UNIT_COUNT,
	 "Number of ballots with marks and weight"},
	{"result.weight", "decimal", UNIT_WEIGHT,
	 "Total weight of the ballots with marks"},
	{"result.winners[]", "number", UNIT_ID,
	 "Options that the method selected. They have not won if the proposal "
	 "is rejected; use the top-level `winners`"},
	{"result.options[].number", "number", UNIT_ID,
	 "Number of the option, from 1"},
	{"result.options[].withdrawn", "boolean", UNIT_NONE,
	 "Whether the count omitted the option"},
	{"result.options[].cost", "string or absent", UNIT_FRACTION,
	 "Cost in the budget's unit, as a decimal fraction; only for budgets"},
	{"result.options[].ratio", "string or absent", UNIT_NONE,
	 "Majority that the option needs over the default option, such as 1:1; "
	 "absent without a default option and for that option"},
	{"result.tie_order[]", "number", UNIT_ID,
	 "Option numbers; the earlier option is favoured in a tie"},
	{"result.totals[]", "decimal or absent", UNIT_WEIGHT,
	 "Sum of weight times value for each option; absent for ranked "
	 "methods"},
	{"result.rounds[].round", "number", UNIT_ID,
	 "Number of the round, from 1"},
	{"result.rounds[].step", "string", UNIT_NONE,
	 "Step: count, surplus, exclude, iterate, fund, skip, drop or elect"},
	{"result.rounds[].option", "number or null", UNIT_ID,
	 "Option that the step concerns; null if there is no single option"},
	{"result.rounds[].reason", "string", UNIT_TEXT,
	 "Stable word for the reason of the step, such as fewest-votes"},
	{"result.rounds[].votes[]", "string or absent", UNIT_FRACTION,
	 "Votes of each option, as decimal fractions; only for transferable "
	 "votes"},
	{"result.rounds[].quota", "string or absent", UNIT_FRACTION,
	 "Quota, as a decimal fraction; present with `votes`"},
	{"result.rounds[].exhausted", "string or absent", UNIT_FRACTION,
	 "Votes that no option has, as a decimal fraction; present with "
	 "`votes`"},
	{"result.rounds[].amount", "string or absent", UNIT_FRACTION,
	 "Surplus or money, as a decimal fraction; absent if the step has "
	 "neither"},
	{"result.rounds[].elected[]", "number", UNIT_ID,
	 "Options elected or funded in the round"},
	{"result.rounds[].excluded[]", "number", UNIT_ID,
	 "Options excluded in the round"},
	{"result.rounds[].tie", "string or null", UNIT_NONE,
	 "Rule that resolved a tie: earlier-round, cost, votes or order; null "
	 "without a tie"},
	{"result.pairwise[][]", "decimal or absent", UNIT_WEIGHT,
	 "Weight that prefers the row's option to the column's option; only "
	 "for Schulze"},
	{"result.default_option", "number or null or absent", UNIT_ID,
	 "Default option, or null if there is none; only for Schulze"},
	{"result.quorum", "decimal or absent", UNIT_WEIGHT,
	 "Weight that must prefer an option to the default option; only for "
	 "Schulze"},
	{"result.strict_ratios", "boolean or absent", UNIT_NONE,
	 "Whether an option must exceed its ratio; only for Schulze"},
	{"result.budget", "string or absent", UNIT_FRACTION,
	 "Budget in its unit, as a decimal fraction; only for budgets"},
	{"result.spent", "string or absent", UNIT_FRACTION,
	 "Total cost of the selected options, as a decimal fraction; only for "
	 "budgets"},
	{"result.share", "string or absent", UNIT_FRACTION,
	 "Money for each unit of weight, as a decimal fraction; only for Equal "
	 "Shares"},
	{"result.bounded", "boolean", UNIT_NONE,
	 "Whether the work limit cut an iteration short"},
	{"offset", "decimal", UNIT_COUNT,
	 "Number of rounds, and of rows of the pairwise table, that precede "
	 "this page"},
	{"cursor", "decimal or null", UNIT_ID,
	 "Cursor for the next page, which continues `result.rounds` and "
	 "`result.pairwise`; null on the last page"},
	{"result_layout", "hex or absent", UNIT_NONE,
	 "Canonical encoding of the complete result (proofs.md 3.7); only if "
	 "the count has ended and the request sets `proof` to true"},
	FIELDS_ELECTION_COURSE,
	FIELD_PRIVACY,
	FIELD_PROOF,
	{"min_support_bp", "number or absent", UNIT_BP,
	 "Minimum support (elections.md 4.2); absent before voting opens, and "
	 "if the election's rules have none"},
	{"opening_block", "hash or absent", UNIT_ID,
	 "Digest of the block that drew the tie order; absent unless the "
	 "opening of the vote recorded it"},
	{"unsupported", "array or absent", UNIT_NONE,
	 "Options that the count omits for lack of support; absent if there "
	 "are none"},
	{"unsupported[].option", "number or absent", UNIT_ID,
	 "Number of the option, from 1"},
	{"unsupported[].reason", "string or absent", UNIT_NONE,
	 "Condition that it missed: tally, majority, minimum, cost, allowance "
	 "or recounts"},
	{"unsupported[].support", "decimal or absent", UNIT_WEIGHT,
	 "Weight of the ballots that support it"},
	{"unsupported[].voted", "decimal or absent", UNIT_WEIGHT,
	 "Weight of the ballots for and against the election"},
	{"payouts", "array or absent", UNIT_NONE,
	 "Separate payments of the winners; absent unless one of them has "
	 "ended without being executed"},
	{"payouts[].option", "number or absent", UNIT_ID,
	 "Number of the winning option, from 1"},
	{"payouts[].state", "string or absent", UNIT_NONE,
	 "State: pending, paid, unpaid, or unknown if the chain was closed"},
	FIELDS_END};

RPC_METHOD(ELECTION_GET, "election.get", RPC_READ, RPC_PUBLIC,
	   .doc = "Return an election with its options, consents, winners and "
		  "the rounds of its count. The error is `not_found` for an "
		  "ordinary proposal.",
	   .params = ELECTION_PARAMS, .result = ELECTION_GET_RESULT,
	   .errors = RPC_ERRORS(ERR_UNKNOWN_PROPOSAL, ERR_NOT_FOUND,
				ERR_NOT_READY, ERR_DATA_DAMAGED, ERR_IO));
