/* Field tables of the objects that describe elections. */
#ifndef BCAI_ADMIN_SCHEMA_ELECTION_FIELDS_H
#define BCAI_ADMIN_SCHEMA_ELECTION_FIELDS_H

#include "admin/schema/results.h"

#define FIELD_ELECTION(prefix)                                                 \
	{                                                                      \
		prefix "election", "election or absent", UNIT_NONE,            \
			"Summary of the election; absent for an ordinary "     \
			"proposal. In an election, the choices decide only "   \
			"whether the marks are counted: for is a ballot with " \
			"marks, against rejects all options, and abstain is "  \
			"blank"                                                \
	}
#define FIELD_MARKS(prefix)                                                    \
	{                                                                      \
		prefix "marks[]", "mark or absent", UNIT_MARKS,                \
			"Marks in ascending order of option; absent unless "   \
			"the proposal is an election and the choice is for"    \
	}
#define FIELD_COUNTED(prefix)                                                  \
	{                                                                      \
		prefix "counted", "decimal or absent", UNIT_WEIGHT,            \
			"Own and delegated weight of the ballot in the unit "  \
			"of the count, which includes only ballots with "      \
			"marks; absent unless the proposal is an election"     \
	}
#define FIELDS_ELECTION_COURSE                                                 \
	{"needs_majority", "boolean or absent", UNIT_NONE,                     \
	 "True if the single seat needs more than half of the votes for and "  \
	 "against; otherwise absent"},                                         \
		{"replaces", "number or absent", UNIT_ID,                      \
		 "Election that this call replaced; otherwise absent"},        \
		{"run_off_of", "number or absent", UNIT_ID,                    \
		 "First round of this run-off; otherwise absent"},             \
		{"continued_in", "number or absent", UNIT_ID,                  \
		 "Replacement or run-off of this election; absent without "    \
		 "either"},                                                    \
		{"qualified_options", "number or absent", UNIT_COUNT,          \
		 "In a repetition: the number of first options that need no "  \
		 "new endorsements (authority.md 4.2)"},                       \
		{"no_majority", "boolean or absent", UNIT_NONE,                \
		 "True if the election was rejected because no candidate won " \
		 "a majority; otherwise absent"},                              \
	{                                                                      \
		"handover_ms", "decimal or absent", UNIT_TIME,                 \
			"End of the term for which the winners wait; absent "  \
			"unless they wait"                                     \
	}

extern const struct rpc_field ELECTION_FIELDS[];
extern const struct rpc_field MARK_FIELDS[];
extern const struct rpc_field CANDIDACY_FIELDS[];

#endif
