#include "admin/schema/hidden_fields.h"

const struct rpc_field TRUSTEES_FIELDS[] = {
	{"phase", "hidden_phase", UNIT_NONE,
	 "Current phase: commit, deal and confirm generate the key. After "
	 "voting, a sealed vote has shares and opening, and a secret vote has "
	 "queued, turn, verifying and opening (hidden-votes.md 4.2)"},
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
	{"step", "number or absent", UNIT_COUNT,
	 "Number of verified shuffles and decryptions; only in a secret vote"},
	{"steps", "number or absent", UNIT_COUNT,
	 "Number of steps of a secret vote: `threshold` shuffles, and then as "
	 "many decryptions"},
	{"list[].key", "hash", UNIT_KEY,
	 "Node key of the trustee; the list is empty until the trustees are "
	 "chosen"},
	{"list[].name", "string or null", UNIT_TEXT,
	 "Name of the node, from the genesis or its account; null if it has "
	 "none"},
	{"list[].fault", "string or null", UNIT_NONE,
	 "absent after a missed deadline or a lost seed, or barred after a "
	 "false message; "
	 "otherwise null"},
	{"list[].awaited", "string or null", UNIT_NONE,
	 "Step that the vote awaits from the trustee: commit, deal, confirm, "
	 "share, head (it may begin a turn) or rows; otherwise null"},
	{"list[].has_share", "boolean", UNIT_NONE,
	 "Whether the trustee has confirmed a share of the key"},
	{"list[].turn", "boolean or absent", UNIT_NONE,
	 "Whether the trustee is taking the current step; only in a secret "
	 "vote"},
	FIELDS_END};
