#include "admin/schema/election_fields.h"

const struct rpc_field ELECTION_FIELDS[] = {
	{"method", "election_method", UNIT_NONE, "Counting method"},
	{"options", "number", UNIT_COUNT, "Number of options"},
	{"seats", "number or null", UNIT_COUNT,
	 "Number of seats; null for a budget"},
	{"winners", "array or null", UNIT_NONE,
	 "Winning options; null until the count ends, and if the proposal is "
	 "rejected. The proposal's state shows whether their actions were "
	 "executed"},
	{"winners[]", "number", UNIT_ID,
	 "Numbers of the winning options, ascending"},
	{"labels[]", "string or absent", UNIT_NONE,
	 "Labels of the first eight `winners`; absent without winners, in a "
	 "nested tally, and while the node lacks the definition"},
	{"too_few_elected", "boolean or absent", UNIT_NONE,
	 "True if an office has fewer winners than its threshold, so that the "
	 "result cannot take effect; absent otherwise, and whenever `labels` "
	 "is absent"},
	{"partly_paid", "boolean or absent", UNIT_NONE,
	 "True if the execution failed, but at least one winner was paid "
	 "separately; absent otherwise, and in a nested tally"},
	FIELDS_ELECTION_COURSE,
	FIELDS_END};

const struct rpc_field MARK_FIELDS[] = {
	{"option", "number", UNIT_ID, "Number of the option, from 1"},
	{"value", "number", UNIT_VARIES,
	 "Rank, score or points; 1 for a choice or an approval"},
	FIELDS_END};

const struct rpc_field CANDIDACY_FIELDS[] = {
	{"option", "number", UNIT_ID,
	 "Number of the candidate's option, from 1"},
	{"consent", "string", UNIT_NONE,
	 "The candidate's consent: pending, accepted or declined"},
	FIELDS_END};
