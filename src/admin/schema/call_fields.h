/* The descriptors of the fields that json_put_call() adds. */
#ifndef BCAI_ADMIN_SCHEMA_CALL_FIELDS_H
#define BCAI_ADMIN_SCHEMA_CALL_FIELDS_H

#define FIELDS_CALL                                                            \
	{"continuation_ms", "decimal or absent", UNIT_DURATION,                \
	 "For a short vote: the time by which it continues if too few "        \
	 "members attend (authority.md 2.6)"},                                 \
		{"continued_from_ms", "time or absent", UNIT_TIME,             \
		 "The chosen end of a short vote that was continued"},         \
		{"lost_from_ms", "time or absent", UNIT_TIME,                  \
		 "If a restore affected the vote: the time from which "        \
		 "ballots and candidacies may be lost (authority.md 4.1)"},    \
		{"restored_ms", "time or absent", UNIT_TIME,                   \
		 "The time of the last such restore"},                         \
		{"quorum_halvings", "number or absent", UNIT_COUNT,            \
		 "For a second call: how often its quorums were halved "       \
		 "(authority.md 2.9)"},                                        \
	{                                                                      \
		"repeat_until_ms", "time or absent", UNIT_TIME,                \
			"After a missed quorum: the deadline for a second "    \
			"call"                                                 \
	}

#define FIELDS_ITEM                                                            \
	{"meeting", "number or absent", UNIT_ID,                               \
	 "For an item of a meeting: the meeting's number"},                    \
		{"awaits_chair", "boolean or absent", UNIT_NONE,               \
		 "True while only the chair or the meeting's end can open "    \
		 "the item"},                                                  \
		{"awaits_key", "boolean or absent", UNIT_NONE,                 \
		 "True while a hidden item lacks the key that it needs to "    \
		 "open"},                                                      \
		{"from_floor", "boolean or absent", UNIT_NONE,                 \
		 "True for a motion from the floor"},                          \
		{"closing", "boolean or absent", UNIT_NONE,                    \
		 "True during the item's countdown"},                          \
		{"closes_ms", "time or absent", UNIT_TIME,                     \
		 "End of that countdown; each new voter restarts it"},         \
		{"advisory", "boolean or absent", UNIT_NONE,                   \
		 "True if too few members attended for a motion from the "     \
		 "floor to be binding"},                                       \
		{"withdrawn", "boolean or absent", UNIT_NONE,                  \
		 "True if the chair withdrew or amended the item"},            \
		{"amended_in", "number or absent", UNIT_ID,                    \
		 "The item with the amended text"},                            \
	{                                                                      \
		"amends", "number or absent", UNIT_ID,                         \
			"The item whose text this item replaces"               \
	}

#define FIELD_REVIEW                                                           \
	{                                                                      \
		"review", "review or absent", UNIT_NONE,                       \
			"For a list vote that has opened: its recent "         \
			"ballots, and the wait for appeals (authority.md "     \
			"2.11). A row of a list has it only if the result "    \
			"has waited",                                          \
			CSV_OMITTED                                            \
	}

#define FIELD_MAY_END_EARLY(prefix)                                            \
	{                                                                      \
		prefix "may_end_early", "boolean or absent", UNIT_NONE,        \
			"True if the vote has not ended, and will end before " \
			"`voting_end_ms` as soon as the remaining voters "     \
			"cannot change its outcome; otherwise absent",         \
			CSV_OMITTED                                            \
	}

#define FIELD_ENDED_EARLY(prefix)                                              \
	{                                                                      \
		prefix "ended_early", "boolean or absent", UNIT_NONE,          \
			"True if voting was cut short because the remaining "  \
			"voters could not change the outcome; otherwise "      \
			"absent",                                              \
			CSV_OMITTED                                            \
	}

#define FIELD_EXPECTED_END(prefix)                                             \
	{                                                                      \
		prefix "expected_end_ms", "time or absent", UNIT_TIME,         \
			"End of an open vote if no further ballot is cast, "   \
			"without a "                                           \
			"proof; absent unless a detector alert or missing "    \
			"attendance "                                          \
			"would extend it",                                     \
			CSV_OMITTED                                            \
	}

/* The fields of `cannot_pass`. */
#define FIELDS_CANNOT_PASS                                                     \
	{"cannot_pass.cause", "vote_obstacle or absent", UNIT_NONE,            \
	 "Rule that stops the vote (meetings.md 7.3)", CSV_OMITTED},           \
		{"cannot_pass.voters", "number or absent", UNIT_COUNT,         \
		 "Members who can vote; only for the cause `quorum`",          \
		 CSV_OMITTED},                                                 \
		{"cannot_pass.quorum_required", "number or absent",            \
		 UNIT_COUNT,                                                   \
		 "Votes that the quorum needs; only for the cause `quorum`",   \
		 CSV_OMITTED},                                                 \
	{                                                                      \
		"cannot_pass.retry_ms", "time or null or absent", UNIT_TIME,   \
			"Opening that avoids the cause; null if waiting does " \
			"not help, "                                           \
			"or the proposal has been submitted",                  \
			CSV_OMITTED                                            \
	}

/* The node's reports on a vote that have no proof. */
#define FIELD_REPORTED_LOSS                                                    \
	{"repeated_in", "number or absent", UNIT_ID,                           \
	 "For a vote that has lost its key: its first repetition among the "   \
	 "next 4,096 proposals that was not cancelled; it has no proof"},      \
		{"reported_loss_ms", "time or absent", UNIT_TIME,              \
		 "Like `lost_from_ms`, for a restore that the "                \
		 "ledger does not record; it has no proof"},                   \
		{"cannot_pass", "object or absent", UNIT_NONE,                 \
		 "Present in `proposal.get` and `tally.get` if the node "      \
		 "expects "                                                    \
		 "that no ballots can pass the vote; it has no proof",         \
		 CSV_OMITTED},                                                 \
		FIELDS_CANNOT_PASS

#endif
