/* Descriptors of the methods for a validator that doubts its history. */
#include "admin/schema/descriptor.h"

static const struct rpc_field RECOVERY_RESULT[] = {
	{"evidence", "string", UNIT_NONE,
	 "`none`, `no-sign-log`, `sign-log`, `later-backup`, `peer-ahead`, "
	 "`conflict`, `lost-blocks` or `later-set`"},
	{"text", "string", UNIT_NONE, "The evidence as text"},
	{"silent[].node_id", "hash", UNIT_NODE, "Key of the peer"},
	{"silent[].label", "string", UNIT_TEXT, "Its name and short key"},
	{"risk", "string", UNIT_NONE,
	 "Risk of a confirmation: `none`, `double-sign` or `rollback`"},
	{"pending", "boolean", UNIT_NONE,
	 "Whether the result can still change without the operator"},
	{"obstacle", "string or absent", UNIT_NONE,
	 "Reason why a confirmation would be refused"},
	{"should_restore", "boolean", UNIT_NONE,
	 "Whether to restore the later backup instead of confirming"},
	FIELDS_END};

RPC_METHOD(VALIDATOR_RECOVERY, "validator.recovery", RPC_READ, RPC_PRIVATE,
	   .doc = "Return the evidence against this node's own history.",
	   .params = RPC_NO_PARAMS, .result = RECOVERY_RESULT,
	   .errors = RPC_NO_ERRORS);

static const struct rpc_param RESUME_PARAMS[] = {
	{"evidence", RPC_STRING, true, "As validator.recovery returned it"},
	{"risk", RPC_STRING, true, "As validator.recovery returned it"},
	PARAMS_END};

RPC_METHOD(
	VALIDATOR_RESUME, "validator.resume", RPC_OPERATE, RPC_PRIVATE,
	.doc = "Accept the risk, and sign without the silent peers. The node "
	       "may restart within its process, which closes the socket.",
	.params = RESUME_PARAMS, .result = RPC_NO_FIELDS,
	.errors = RPC_ERRORS(ERR_NOT_READY), .audited = true);
