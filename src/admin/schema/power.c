/* Descriptors of the methods for voting power from a token. */
#include "admin/schema/power.h"

#include "admin/schema/descriptor.h"

const struct rpc_field TOKEN_FIELDS[] = {
	{"source", "string", UNIT_NONE,
	 "Interface of the token: balances, erc5805 or compound"},
	{"clock", "string", UNIT_NONE,
	 "Clock of the token: block, timestamp or l1-block"},
	{"chain", "decimal", UNIT_ID, "EVM chain ID"},
	{"address", "address", UNIT_ADDRESS, "Address of the token"},
	{"decimals", "number", UNIT_COUNT, "Decimal places of the token"},
	{"unit_exponent", "number", UNIT_COUNT,
	 "One unit of voting power is 10 to this power of base units"},
	{"symbol", "string", UNIT_TEXT, "Symbol of the token"},
	FIELDS_END};

const struct rpc_field READING_FIELDS[] = {
	{"number", "number", UNIT_ID,
	 "Governance epoch of the reading, which is also the `snapshot_epoch` "
	 "of its proposals"},
	{"block", "decimal", UNIT_HEIGHT, "Number of the EVM block"},
	{"block_hash", "data", UNIT_ID, "Hash of the EVM block"},
	{"time_ms", "time", UNIT_TIME, "Timestamp of the EVM block"},
	{"timepoint", "decimal", UNIT_VARIES,
	 "Value of the token's clock at which voting power is read"},
	{"base", "decimal", UNIT_TOKENS, "Voting power of the whole supply"},
	{"attested", "decimal", UNIT_TOKENS,
	 "Voting power that has been attested so far"},
	{"holders", "number", UNIT_COUNT,
	 "Number of holders whose power has been attested"},
	{"live", "boolean", UNIT_NONE, "Whether further power can be attested"},
	{"scale", "number or absent", UNIT_COUNT,
	 "Present if the supply has outgrown the unit of voting power: amounts "
	 "of this reading and its votes are divided by 10 to this power",
	 CSV_OMITTED},
	{"lost", "boolean or absent", UNIT_NONE,
	 "True if the validators can no longer read it, which cancels its open "
	 "votes"},
	FIELDS_END};

#define READING_PARAMS                                                         \
	{"proposal", RPC_NUMBER, false,                                        \
	 "Use the reading of this proposal's vote or nominations, or else "    \
	 "the newest"},                                                        \
	{                                                                      \
		"reading", RPC_NUMBER, false,                                  \
			"Number of the reading (default: the newest)"          \
	}

static const struct rpc_param POWER_GET_PARAMS[] = {READING_PARAMS, PARAM_PROOF,
						    PARAMS_END};

static const struct rpc_field POWER_GET_RESULT[] = {
	{"token", "voting_token", UNIT_NONE, "Token that gives voting power"},
	{"holders", "number", UNIT_COUNT, "Number of holders with an account"},
	{"minimum", "decimal", UNIT_TOKENS,
	 "Voting power that a new holder needs now"},
	{"outage", "boolean", UNIT_NONE,
	 "Whether open votes are being extended, because the validators cannot "
	 "read the token"},
	{"reading", "reading or null", UNIT_NONE,
	 "Selected reading; null before the first"},
	{"site_grants", "boolean", UNIT_NONE,
	 "Whether grants can name a site and be revoked"},
	{"fallback", "number or absent", UNIT_ID,
	 "If the selected reading is lost: the newest reading in which power "
	 "can still be attested"},
	FIELD_PROOF,
	FIELDS_END};

RPC_METHOD(POWER_GET, "power.get", RPC_READ, RPC_PUBLIC,
	   .doc = "Return the token that gives voting power, and one of its "
		  "readings (token-power.md).",
	   .params = POWER_GET_PARAMS, .result = POWER_GET_RESULT,
	   .errors = RPC_ERRORS(ERR_TOKEN_POWER, ERR_NO_READING,
				ERR_UNKNOWN_PROPOSAL));

static const struct rpc_param POWER_HOLDER_PARAMS[] = {
	{"address", RPC_STRING, false, "EVM address; required without `key`"},
	{"key", RPC_HASH, false,
	 "Account key of a holder, or a current or replaced voting key"},
	READING_PARAMS,
	PARAM_PROOF,
	PARAMS_END};

static const struct rpc_field POWER_HOLDER_RESULT[] = {
	{"address", "address", UNIT_ADDRESS, "Address of the holder"},
	{"account", "hash or null", UNIT_ACCOUNT,
	 "Account key; null until a grant has settled", CSV_WITHOUT_NAME},
	{"key", "hash or null", UNIT_KEY,
	 "Current voting key; null until a grant has settled"},
	{"issued_s", "decimal or null", UNIT_VARIES,
	 "Time of issue of the current grant, in seconds since 1970; null "
	 "without a grant"},
	{"expires_ms", "time or null", UNIT_TIME,
	 "Time at which the current grant expires; null without a grant"},
	{"reading", "number or null", UNIT_ID,
	 "Number of the selected reading; null before the first"},
	{"power", "decimal or null", UNIT_TOKENS,
	 "Voting power in that reading; null unless it is attested"},
	{"revoked", "boolean or absent", UNIT_NONE,
	 "True if the grant was revoked. `key` is then the account key, which "
	 "cannot sign"},
	FIELD_SCALE(""),
	FIELD_PROOF,
	FIELDS_END};

RPC_METHOD(POWER_HOLDER, "power.holder", RPC_READ, RPC_PUBLIC,
	   .doc = "Return a token holder's voting key and attested power, "
		  "without calling the token.",
	   .params = POWER_HOLDER_PARAMS, .result = POWER_HOLDER_RESULT,
	   .errors = RPC_ERRORS(ERR_TOKEN_POWER, ERR_NO_READING,
				ERR_UNKNOWN_PROPOSAL, ERR_UNKNOWN_ACCOUNT));

static const struct rpc_param POWER_REQUEST_PARAMS[] = {
	{"address", RPC_STRING, true, "EVM address of the holder"},
	{"reading", RPC_NUMBER, true, "Number of the reading"},
	{"key", RPC_HASH, true, "Voting key"},
	{"signature", RPC_HEX, true,
	 "Signature of the request by the voting key (wire.md 5.10)"},
	{"issued_s", RPC_NUMBER, false,
	 "Time of issue of a grant, in seconds since 1970; requires `proof` "
	 "and `grant`"},
	{"proof", RPC_HEX, false,
	 "Signature of the grant by the voting key (token-power.md 4)"},
	{"grant", RPC_STRING, false,
	 "Signature of the grant by the wallet, in hex with or without 0x; at "
	 "most 2,048 bytes"},
	{"site", RPC_STRING, false,
	 "Origin that the grant names (default: the plain text)"},
	{"revoke", RPC_BOOL, false,
	 "Whether the text is a revocation, whose result has no `power`; "
	 "requires `site`. Without `grant`, `key` and `issued_s` must be those "
	 "of the current grant"},
	PARAMS_END};

static const struct rpc_field POWER_REQUEST_RESULT[] = {
	{"state", "string", UNIT_NONE,
	 "attested (the key can vote), pending, no_power (a new address has "
	 "less than `minimum`), unavailable (no result yet, because of "
	 "`reason`) or refused. no_power and refused are not in the ledger, "
	 "and cannot be proven"},
	{"address", "address", UNIT_ADDRESS, "Address of the holder"},
	{"reading", "number", UNIT_ID, "Number of the reading"},
	{"power", "decimal or null", UNIT_TOKENS,
	 "Voting power; null unless the state is attested or no_power, and for "
	 "a grant that has settled without power in a lost reading"},
	{"minimum", "decimal or null", UNIT_TOKENS,
	 "Voting power that a new holder needs; null unless the state is "
	 "no_power"},
	{"reason", "string or null", UNIT_NONE,
	 "Name of the error; null unless the state is unavailable or refused"},
	{"text", "string", UNIT_TEXT,
	 "Explanation; empty if the state is attested or pending"},
	{"retry_after_ms", "number or null", UNIT_DURATION,
	 "Time after which to repeat the request; null if the state is final"},
	FIELD_SCALE(""),
	FIELDS_END};

RPC_METHOD(POWER_REQUEST, "power.request", RPC_READ, RPC_PUBLIC,
	   .doc = "Have the validators attest a token holder's voting power. "
		  "Returns immediately; repeat the same request until its "
		  "state is final.",
	   .params = POWER_REQUEST_PARAMS, .result = POWER_REQUEST_RESULT,
	   .errors = RPC_ERRORS(ERR_TOKEN_POWER));
