#include "admin/schema/hidden_fields.h"

const struct rpc_field TRUSTEES_FIELDS[] = {
	{"phase", "hidden_phase", UNIT_NONE,
	 "Current phase: commit, deal and confirm generate the key, and shares "
	 "and opening follow voting (hidden-votes.md 4.2)"},
	{"deadline_ms", "time or null", UNIT_TIME,
	 "Time at which the awaited trustees become absent, or at which the "
	 "phase waiting ends; null in other phases"},
	{"attempt", "number", UNIT_ID, "Attempt of key generation, from 0"},
	{"threshold", "number or null", UNIT_COUNT,
	 "Number of trustees that can decrypt the ballots together; null until "
	 "the trustees are chosen"},
	{"spare", "number", UNIT_COUNT,
	 "Number of further trustees that can fail without making the vote "
	 "expire"},
	{"opened", "number", UNIT_COUNT, "Number of ballots decrypted so far"},
	{"spoiled", "number", UNIT_COUNT,
	 "Number of the opened ballots that were invalid; the abstentions "
	 "include them"},
	{"list[].key", "hash", UNIT_KEY,
	 "Node key of the trustee; the list is empty until the trustees are "
	 "chosen"},
	{"list[].name", "string or null", UNIT_TEXT,
	 "Name of the node, from the genesis or its account; null if it has "
	 "none"},
	{"list[].fault", "string or null", UNIT_NONE,
	 "absent after a missed deadline, or barred after a false message; "
	 "otherwise null"},
	{"list[].awaited", "string or null", UNIT_NONE,
	 "Step that the vote awaits from the trustee: commit, deal, confirm or "
	 "share; otherwise null"},
	{"list[].has_share", "boolean", UNIT_NONE,
	 "Whether the trustee has confirmed a share of the key"},
	FIELDS_END};
