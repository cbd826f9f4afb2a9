#include "admin/schema/election_fields.h"

const struct rpc_field ELECTION_FIELDS[] = {
	{"method", "election_method", "Counting method"},
	{"options", "number", "Number of options"},
	{"seats", "number or null", "Number of seats; null for a budget"},
	{"winners", "array or null",
	 "Winning options; null until the count ends, and if the proposal is "
	 "rejected. The proposal's state shows whether their actions were "
	 "executed"},
	{"winners[]", "number", "Numbers of the winning options, ascending"},
	{"labels[]", "string or absent",
	 "Labels of the first eight `winners`; absent without winners, in a "
	 "nested tally, and while the node lacks the definition"},
	{"too_few_elected", "boolean or absent",
	 "True if an office has fewer winners than its threshold, so that "
	 "the result cannot take effect; absent otherwise, and whenever "
	 "`labels` is absent"},
	FIELDS_END};

const struct rpc_field MARK_FIELDS[] = {
	{"option", "number", "Number of the option, from 1"},
	{"value", "number",
	 "Rank, score or points; 1 for a choice or an approval"},
	FIELDS_END};

const struct rpc_field CANDIDACY_FIELDS[] = {
	{"option", "number", "Number of the candidate's option, from 1"},
	{"consent", "string",
	 "The candidate's consent: pending, accepted or declined"},
	FIELDS_END};

const struct rpc_field ELECTION_GET_FIELDS[] = {
	{"proposal", "number", "Proposal number"},
	{"id", "hash", "Proposal ID, which covers the method and the options"},
	{"type", "proposal_type", "Proposal type, as in the `proposal` object"},
	{"state", "proposal_state",
	 "Proposal state, as in the `proposal` object"},
	{"reason", "string",
	 "Reason for the proposal's outcome, as in the `proposal` object"},
	{"title", "string", "Title of the proposal"},
	{"definition", "action or absent",
	 "Method, rules and options; absent after the first page"},
	{"actions_layout", "hex or absent",
	 "Canonical encoding of the proposal's actions; absent after the first "
	 "page unless the request sets `proof` to true"},
	{"tie_order", "array or null",
	 "Order that resolves ties; null before voting opens"},
	{"tie_order[]", "number",
	 "Option numbers; the earlier option is favoured in a tie"},
	{"consents[]", "candidacy",
	 "Consent of each candidate; empty unless the election fills an "
	 "office"},
	{"withdrawn[]", "number",
	 "Options that the count omits because their candidates have not "
	 "accepted"},
	{"weight_unit", "string",
	 "Unit of the count's weights: members, tokens, reputation or weight"},
	{"weight_decimals", "number",
	 "Power of ten by which a weight of the count is divided to get "
	 "`weight_unit`"},
	{"work", "decimal", "Units of counting work done so far"},
	{"winners", "array or null",
	 "Winning options; null until the count ends, and if the proposal is "
	 "rejected"},
	{"winners[]", "number",
	 "Numbers of the winning options, in order of election"},
	{"result", "object or null",
	 "Details of the count (counting.md); null unless a count has ended"},
	{"result.method", "election_method", "Counting method"},
	{"result.seats", "number or null",
	 "Number of seats; null for a budget"},
	{"result.ballots", "number", "Number of ballots with marks and weight"},
	{"result.weight", "decimal", "Total weight of the ballots with marks"},
	{"result.winners[]", "number",
	 "Options that the method selected. They have not won if the proposal "
	 "is rejected; use the top-level `winners`"},
	{"result.options[].number", "number", "Number of the option, from 1"},
	{"result.options[].withdrawn", "boolean",
	 "Whether the count omitted the option"},
	{"result.options[].cost", "string or absent",
	 "Cost in the budget's unit, as a decimal fraction; only for budgets"},
	{"result.options[].ratio", "string or absent",
	 "Majority that the option needs over the default option, such as 1:1; "
	 "absent without a default option and for that option"},
	{"result.tie_order[]", "number",
	 "Option numbers; the earlier option is favoured in a tie"},
	{"result.totals[]", "decimal or absent",
	 "Sum of weight times value for each option; absent for ranked "
	 "methods"},
	{"result.rounds[].round", "number", "Number of the round, from 1"},
	{"result.rounds[].step", "string",
	 "Step: count, surplus, exclude, iterate, fund, skip, drop or elect"},
	{"result.rounds[].option", "number or null",
	 "Option that the step concerns; null if there is no single option"},
	{"result.rounds[].reason", "string",
	 "Stable word for the reason of the step, such as fewest-votes"},
	{"result.rounds[].votes[]", "string or absent",
	 "Votes of each option, as decimal fractions; only for transferable "
	 "votes"},
	{"result.rounds[].quota", "string or absent",
	 "Quota, as a decimal fraction; present with `votes`"},
	{"result.rounds[].exhausted", "string or absent",
	 "Votes that no option has, as a decimal fraction; present with "
	 "`votes`"},
	{"result.rounds[].amount", "string or absent",
	 "Surplus or money, as a decimal fraction; absent if the step has "
	 "neither"},
	{"result.rounds[].elected[]", "number",
	 "Options elected or funded in the round"},
	{"result.rounds[].excluded[]", "number",
	 "Options excluded in the round"},
	{"result.rounds[].tie", "string or null",
	 "Rule that resolved a tie: earlier-round, cost, votes or order; null "
	 "without a tie"},
	{"result.pairwise[][]", "decimal or absent",
	 "Weight that prefers the row's option to the column's option; only "
	 "for Schulze"},
	{"result.default_option", "number or null or absent",
	 "Default option, or null if there is none; only for Schulze"},
	{"result.quorum", "decimal or absent",
	 "Weight that must prefer an option to the default option; only for "
	 "Schulze"},
	{"result.strict_ratios", "boolean or absent",
	 "Whether an option must exceed its ratio; only for Schulze"},
	{"result.budget", "string or absent",
	 "Budget in its unit, as a decimal fraction; only for budgets"},
	{"result.spent", "string or absent",
	 "Total cost of the selected options, as a decimal fraction; only for "
	 "budgets"},
	{"result.share", "string or absent",
	 "Money for each unit of weight, as a decimal fraction; only for Equal "
	 "Shares"},
	{"result.bounded", "boolean",
	 "Whether the work limit cut an iteration short"},
	{"offset", "decimal",
	 "Number of rounds, and of rows of the pairwise table, that precede "
	 "this page"},
	{"cursor", "decimal or null",
	 "Cursor for the next page, which continues `result.rounds` and "
	 "`result.pairwise`; null on the last page"},
	{"result_layout", "hex or absent",
	 "Canonical encoding of the complete result (proofs.md 3.7); only if "
	 "the count has ended and the request sets `proof` to true"},
	FIELD_PROOF,
	FIELDS_END};
