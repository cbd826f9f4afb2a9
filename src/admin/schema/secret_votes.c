/* Descriptors of the methods of secret votes. */
#include "admin/schema/descriptor.h"

#include "admin/schema/election_fields.h"
#include "admin/schema/hidden_fields.h"

static const struct rpc_param PROXY_LIST_PARAMS[] = {
	{"proposal", RPC_NUMBER, true, "Proposal number"},
	{"account", RPC_HASH, true, "Public key of the proxy"},
	PARAM_LIMIT,
	PARAM_CURSOR,
	PARAMS_END};

static const struct rpc_field PROXY_LIST_RESULT[] = {
	{"proposal", "number", UNIT_ID, "Proposal number"},
	{"limit", "number or null", UNIT_COUNT,
	 "Maximum number of other members' ballots that one proxy can cast; "
	 "null if there is no cap"},
	{"members[].account", "hash", UNIT_ACCOUNT, "Public key of the member"},
	{"members[].name", "string or null", UNIT_TEXT,
	 "Member name of the account; null if it has none"},
	{"members[].index", "number", UNIT_ID,
	 "Account index for which the member's ballot is encrypted"},
	{"members[].cast_by", "string or null", UNIT_NONE,
	 "Signer of the member's ballot: proxy or member; null if it has no "
	 "ballot"},
	{"members[].can_cast", "boolean", UNIT_NONE,
	 "Whether the proxy can cast or replace this ballot, within the cap. "
	 "It signs with `account` if that is the vote's `voting_key`, and "
	 "otherwise with its current key"},
	{"cursor", "decimal or null", UNIT_ID,
	 "Cursor for the next page; null on the last page"},
	FIELDS_END};

RPC_METHOD(
	PROXY_LIST, "proxy.list", RPC_READ, RPC_PUBLIC,
	.doc = "List the members that an account represents in a secret vote. "
	       "The list is empty for other votes, and outside the voting "
	       "period.",
	.params = PROXY_LIST_PARAMS, .result = PROXY_LIST_RESULT,
	.errors = RPC_ERRORS(ERR_UNKNOWN_PROPOSAL, ERR_UNKNOWN_ACCOUNT));

static const struct rpc_param PLAINTEXT_LIST_PARAMS[] = {
	{"proposal", RPC_NUMBER, true, "Proposal number"},
	PARAM_LIMIT,
	PARAM_CURSOR,
	PARAM_PROOF,
	PARAMS_END};

static const struct rpc_field PLAINTEXT_LIST_RESULT[] = {
	{"proposal", "number", UNIT_ID, "Proposal number"},
	{"total", "number", UNIT_COUNT, "Number of ballots in the vote"},
	{"ballots[].proposal", "number", UNIT_ID, "Proposal number"},
	{"ballots[].position", "number", UNIT_ID,
	 "Position after the last shuffle, from 0; it is unrelated to the "
	 "voter"},
	{"ballots[].choice", "ballot_choice", UNIT_CHOICE,
	 "Choice on the ballot: for, against or abstain"},
	FIELD_MARKS("ballots[]."),
	FIELD_SPOILED("ballots[]."),
	{"part", "hex", UNIT_NONE,
	 "Record of up to 256 plaintexts that contains this page "
	 "(hidden-votes.md 6.4)"},
	{"actions_layout", "hex or absent", UNIT_NONE,
	 "The election, as in `proposal.get`; absent for a motion"},
	{"cursor", "decimal or null", UNIT_ID,
	 "Cursor for the next page; null on the last page"},
	FIELD_PROOF,
	FIELDS_END};

RPC_METHOD(PLAINTEXT_LIST, "plaintext.list", RPC_READ, RPC_PUBLIC,
	   .doc = "List the anonymous ballots of a secret vote, once all are "
		  "decrypted.",
	   .params = PLAINTEXT_LIST_PARAMS, .result = PLAINTEXT_LIST_RESULT,
	   .errors = RPC_ERRORS(ERR_UNKNOWN_PROPOSAL, ERR_WRONG_STATE,
				ERR_NOT_READY, ERR_DATA_DAMAGED, ERR_IO));
