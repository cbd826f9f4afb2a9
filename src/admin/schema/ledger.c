/* Descriptors of the methods for transactions, blocks and proofs. */
#include "admin/schema/descriptor.h"

static const struct rpc_param SUBMIT_PARAMS[] = {
	{"tx", RPC_HEX, true, "Encoded SignedTx message"},
	{"wait", RPC_STRING, false,
	 "When to respond: accepted (once the transaction would survive a "
	 "crash, which on an observer means once it is finalised) or finalized "
	 "(default: finalized)"},
	{"timeout_ms", RPC_NUMBER, false,
	 "Milliseconds to wait before returning error 102, at most 600000 "
	 "(default: 30000)"},
	PARAMS_END};

static const struct rpc_field TX_SUBMIT_RESULT[] = {
	{"tx", "hash", UNIT_ID,
	 "Transaction ID; the only field if `wait` is accepted"},
	{"height", "decimal or absent", UNIT_HEIGHT,
	 "Height of the block that contains the transaction; absent if `wait` "
	 "is accepted"},
	{"index", "number or absent", UNIT_ID,
	 "Position of the transaction among the results of its block, from 0; "
	 "absent if `wait` is accepted"},
	{"result", "outcome or absent", UNIT_NONE,
	 "Result of the transaction; absent if `wait` is accepted"},
	{"proposal", "number or absent", UNIT_ID,
	 "Number of the proposal that the transaction created or acted on; "
	 "absent if there is none or `wait` is accepted"},
	FIELDS_END};

RPC_METHOD(
	TX_SUBMIT, "tx.submit", RPC_OPERATE, RPC_PUBLIC,
	.doc = "Submit a signed transaction and wait until it is accepted or "
	       "finalised. Many submissions can be pending on one connection.",
	.params = SUBMIT_PARAMS, .result = TX_SUBMIT_RESULT,
	.errors = RPC_ERRORS(
		ERR_MALFORMED, ERR_TOO_LARGE, ERR_EXPIRED,
		ERR_VALIDITY_TOO_LONG, ERR_BAD_SIGNATURE, ERR_UNKNOWN_ACCOUNT,
		ERR_REPLAY, ERR_NONCE_TOO_FAR, ERR_UNKNOWN_PROPOSAL,
		ERR_PROPOSAL_RATE, ERR_UNKNOWN_ACT, ERR_NO_WAY_BACK,
		ERR_NOT_VOTING, ERR_NOT_ELIGIBLE, ERR_BELOW_MINIMUM_STAKE,
		ERR_TOO_MANY_OPEN, ERR_UNAUTHORISED, ERR_WRONG_STATE,
		ERR_TOO_MANY_CHANGES, ERR_DUPLICATE_BALLOT,
		ERR_TOO_MANY_DELEGATIONS, ERR_UNKNOWN_DELEGATION,
		ERR_NOT_ENOUGH_STAKE, ERR_TOO_MANY_ACCOUNTS, ERR_OLDER_BALLOT,
		ERR_ACTION_NOT_ALLOWED, ERR_PARAMETER_BOUNDS,
		ERR_PARAMETER_COOLDOWN, ERR_AWARD_CAP, ERR_UPGRADE,
		ERR_NOT_VALIDATOR, ERR_BAD_ELECTORATE, ERR_NOT_LEVEL,
		ERR_KEY_RETIRED, ERR_NOT_DECLARED, ERR_NO_OWNER,
		ERR_REPLACE_RATE, ERR_NOT_LINKED, ERR_NO_MAIN_CHAIN,
		ERR_NOT_READY, ERR_TIMEOUT, ERR_BUSY, ERR_RATE_LIMITED));

static const struct rpc_param TX_CHECK_PARAMS[] = {
	{"tx", RPC_HEX, true,
	 "Encoded SignedTx message. Replace its signature, the last 64 bytes, "
	 "with zeros, so that the node cannot submit it"},
	{"invitations", RPC_NUMBER, false,
	 "Length of the list of which the transaction invites the first part; "
	 "the whole list must be within the signer's limits for this epoch"},
	PARAMS_END};

static const struct rpc_field TX_CHECK_RESULT[] = {
	{"admissible", "boolean", UNIT_NONE,
	 "Always true: a refusal is returned as an error"},
	FIELDS_END};

RPC_METHOD(TX_CHECK, "tx.check", RPC_READ, RPC_PUBLIC,
	   .doc = "Check a transaction against the current state, without "
		  "submitting it. Signatures and pending transactions are not "
		  "checked. It can return any error with which the ledger "
		  "refuses tx.submit.",
	   .params = TX_CHECK_PARAMS, .result = TX_CHECK_RESULT,
	   .errors = RPC_ERRORS(ERR_MALFORMED, ERR_TOO_LARGE, ERR_EXPIRED,
				ERR_UNKNOWN_ACCOUNT, ERR_REPLAY,
				ERR_MEMBER_RATE));

static const struct rpc_param TX_PARAMS[] = {
	{"tx", RPC_HASH, true, "Transaction ID"}, PARAMS_END};

static const struct rpc_field TX_GET_RESULT[] = {
	{"tx", "hash", UNIT_ID, "Transaction ID"},
	{"height", "decimal", UNIT_HEIGHT,
	 "Height of the block that contains the transaction"},
	{"index", "number", UNIT_ID,
	 "Position of the transaction among the results of its block, from 0"},
	{"result", "outcome", UNIT_NONE, "Result of the transaction"},
	{"proposal", "number or null", UNIT_ID,
	 "Number of the proposal that the transaction created or acted on; "
	 "null if there is none"},
	{"told_by", "hash or absent", UNIT_NODE,
	 "Public key of the peer that supplied `proposal`, which this node "
	 "could not verify (archive.md 4); absent if nothing is unverified"},
	{"raw", "hex or null", UNIT_NONE,
	 "Encoded SignedTx message; null if the node cannot read it"},
	FIELDS_END};

RPC_METHOD(TX_GET, "tx.get", RPC_READ, RPC_PUBLIC,
	   .doc = "Return a finalised transaction and its result.",
	   .params = TX_PARAMS, .result = TX_GET_RESULT,
	   .errors = RPC_ERRORS(ERR_NOT_FOUND, ERR_PRUNED, ERR_WITHHELD,
				ERR_BUSY, ERR_TIMEOUT, ERR_NOT_READY,
				ERR_DATA_DAMAGED));

static const struct rpc_param FIND_PARAMS[] = {
	{"begins", RPC_STRING, true, "Prefix to match, 1 to 64 hex digits"},
	{"ends", RPC_STRING, false, "Suffix to match, 1 to 64 hex digits"},
	PARAM_LIMIT,
	PARAM_CURSOR,
	PARAMS_END};

static const struct rpc_field TX_FIND_RESULT[] = {
	{"txs[].tx", "hash", UNIT_ID, "Full ID of a matching transaction"},
	{"searched_from", "decimal or absent", UNIT_HEIGHT,
	 "Lowest height that was searched completely. Older blocks may contain "
	 "more matches, because no peer responded or too many IDs match; "
	 "absent if all blocks were searched"},
	{"told_by", "hash or absent", UNIT_NODE,
	 "Public key of the peer that reported, unverified, that older blocks "
	 "contain no further matches; absent if the search relied on no peer"},
	{"cursor", "hash or null", UNIT_ID,
	 "Cursor for the next page; null on the last page"},
	FIELDS_END};

RPC_METHOD(TX_FIND, "tx.find", RPC_READ, RPC_PUBLIC,
	   .doc = "Find finalised transactions by a prefix and an optional "
		  "suffix of their ID, for example to expand a shortened ID. "
		  "Results are in ID order.",
	   .params = FIND_PARAMS, .result = TX_FIND_RESULT,
	   .errors = RPC_ERRORS(ERR_BUSY, ERR_TIMEOUT, ERR_NOT_READY,
				ERR_DATA_DAMAGED));

static const struct rpc_param RECEIPT_PARAMS[] = {
	{"tx", RPC_HASH, true, "Transaction ID"},
	{"when", RPC_BOOL, false,
	 "Include `checkpoint_in_ms`, the time until a receipt with the result "
	 "is expected (default: false)"},
	PARAMS_END};

static const struct rpc_field RECEIPT_GET_RESULT[] = {
	{"tx", "hash", UNIT_ID, "Transaction ID"},
	{"receipt", "hex", UNIT_NONE,
	 "Encoded receipt (ledger.md 7). To verify a receipt from a later "
	 "consensus epoch than the genesis epoch, get the validator set proofs "
	 "from `validator.history`"},
	{"checkpoint_in_ms", "decimal or absent", UNIT_DURATION,
	 "Milliseconds until the next checkpoint, which a receipt needs before "
	 "it can include the result; 0 if no checkpoint is due, or if it is "
	 "overdue or being certified; absent unless `when` is set"},
	FIELDS_END};

RPC_METHOD(RECEIPT_GET, "receipt.get", RPC_READ, RPC_PUBLIC,
	   .doc = "Return a receipt, which proves offline that a transaction "
		  "is finalised.",
	   .params = RECEIPT_PARAMS, .result = RECEIPT_GET_RESULT,
	   .errors = RPC_ERRORS(ERR_NOT_FOUND, ERR_PRUNED, ERR_WITHHELD,
				ERR_BUSY, ERR_TIMEOUT, ERR_NOT_READY,
				ERR_DATA_DAMAGED));

static const struct rpc_param NETWORK_PARAMS[] = {
	{"file_from", RPC_NUMBER, false,
	 "Include a chunk of the genesis file, starting at this byte offset"},
	PARAM_PROOF,
	PARAMS_END};

static const struct rpc_field NETWORK_GET_RESULT[] = {
	{"genesis_hash", "hash", UNIT_ID,
	 "Genesis hash, which identifies the network in every signature"},
	{"head", "hex", UNIT_NONE, "Encoded head of the genesis (ledger.md 9)"},
	{"accounts_hash", "hash", UNIT_ID,
	 "Hash of the genesis accounts, which together with `head` determines "
	 "the genesis hash"},
	{"chain_id", "string", UNIT_NONE, "Network name"},
	{"protocol", "number", UNIT_ID,
	 "Protocol version under which transactions are currently admitted"},
	{"now_ms", "time", UNIT_TIME,
	 "Current time, corrected by the validators' clocks, or the timestamp "
	 "of the latest block if that is later"},
	{"trustees[]", "hash or absent", UNIT_KEY,
	 "Node keys of the named trustees of hidden votes; absent if the "
	 "validators are the trustees"},
	{"token", "voting_token or absent", UNIT_NONE,
	 "Token that gives voting power, as in `head`; absent without one"},
	{"file", "hex or absent", UNIT_NONE,
	 "Up to 131,072 bytes of the genesis file, starting at `file_from`; "
	 "absent without that parameter"},
	{"file_size", "decimal or absent", UNIT_SIZE,
	 "Total size of the genesis file in bytes; absent without `file_from`"},
	FIELD_PROOF,
	FIELDS_END};

RPC_METHOD(NETWORK_GET, "network.get", RPC_READ, RPC_PUBLIC,
	   .doc = "Return the genesis data that a client needs to verify the "
		  "founding validators against a known genesis hash.",
	   .params = NETWORK_PARAMS, .result = NETWORK_GET_RESULT,
	   .errors = RPC_NO_ERRORS, .in_dashboard = true);

static const struct rpc_param KEYS_PARAMS[] = {
	{"keys", RPC_STRINGS, true,
	 "Keys of the state records to prove, in hex; at most 256"},
	{"min_height", RPC_NUMBER, false,
	 "Return not_ready until the checkpoint covers the block at this "
	 "height"},
	PARAMS_END};

static const struct rpc_field STATE_PROOF_RESULT[] = {
	{"", "proof", UNIT_NONE, ""}, FIELDS_END};

RPC_METHOD(STATE_PROOF, "state.proof", RPC_READ, RPC_PUBLIC,
	   .doc = "Return state records with Merkle proofs against the latest "
		  "certified checkpoint (doc/spec/proofs.md).",
	   .params = KEYS_PARAMS, .result = STATE_PROOF_RESULT,
	   .errors = RPC_ERRORS(ERR_NOT_READY, ERR_DATA_DAMAGED, ERR_IO));

static const struct rpc_param CLOSED_PARAMS[] = {
	{"proposal", RPC_NUMBER, true, "Proposal number"},
	PARAM_CURSOR,
	PARAMS_END};

static const struct rpc_field STATE_CLOSED_RESULT[] = {
	{"records[]", "object", UNIT_NONE,
	 "Records of the closed vote, in ascending key order"},
	{"records[].key", "hex", UNIT_NONE, "Key of the record"},
	{"records[].value", "hex", UNIT_NONE, "Encoded value of the record"},
	{"cursor", "decimal or null", UNIT_ID,
	 "Cursor for the next page; null on the last page"},
	FIELDS_END};

RPC_METHOD(STATE_CLOSED, "state.closed", RPC_READ, RPC_PUBLIC,
	   .doc = "Return the records of a closed vote. The state contains "
		  "only their Merkle root.",
	   .params = CLOSED_PARAMS, .result = STATE_CLOSED_RESULT,
	   .errors = RPC_ERRORS(ERR_UNKNOWN_PROPOSAL, ERR_NOT_FOUND,
				ERR_NOT_READY, ERR_DATA_DAMAGED, ERR_IO));

static const struct rpc_param BALLOTS_PARAMS[] = {
	{"proposal", RPC_NUMBER, true, "Proposal number"},
	{"voters", RPC_STRINGS, true,
	 "Account indexes of the voters, in decimal; at most 256"},
	PARAMS_END};

static const struct rpc_field STATE_BALLOTS_RESULT[] = {
	{"records[]", "object", UNIT_NONE,
	 "Ballots in the order of `voters`; the list may end early"},
	{"records[].value", "hex or null", UNIT_NONE,
	 "Encoded ballot; null if the account has none"},
	{"records[].proof", "hex", UNIT_NONE,
	 "Merkle path to the root of the closed vote"},
	FIELDS_END};

RPC_METHOD(STATE_BALLOTS, "state.ballots", RPC_READ, RPC_PUBLIC,
	   .doc = "Prove single ballots of a closed vote, or their absence "
		  "(doc/spec/proofs.md).",
	   .params = BALLOTS_PARAMS, .result = STATE_BALLOTS_RESULT,
	   .errors = RPC_ERRORS(ERR_UNKNOWN_PROPOSAL, ERR_NOT_FOUND,
				ERR_NOT_READY, ERR_DATA_DAMAGED, ERR_IO));

static const struct rpc_field STATE_SIGNATURES_RESULT[] = {
	{"signatures[]", "object", UNIT_NONE,
	 "Rows in the order of `voters`; the list may end early"},
	{"signatures[].voter", "number", UNIT_ID, "Account index of the voter"},
	{"signatures[].keys[]", "hex", UNIT_NONE,
	 "Keys of the state records that name the owners of the signing keys"},
	{"signatures[].ballot", "hex or absent", UNIT_NONE,
	 "Signed transaction of the voter's ballot, if the node has it"},
	{"signatures[].act", "number or absent", UNIT_ID,
	 "Register act that names the ballot's pending key"},
	{"signatures[].delegations[]", "object or absent", UNIT_NONE,
	 "Path from the voter to the proxy, if the node has all of it"},
	{"signatures[].delegations[].from", "number", UNIT_ID,
	 "Account index of the delegator"},
	{"signatures[].delegations[].tx", "hex", UNIT_NONE,
	 "Signed transaction of the delegation"},
	{"proposal_ids[]", "object", UNIT_NONE,
	 "Proposals that the `ids_hash` of these transactions covers"},
	{"proposal_ids[].proposal", "number", UNIT_ID, "Proposal number"},
	{"proposal_ids[].id", "hash", UNIT_ID, "Id of the proposal"},
	FIELDS_END};

RPC_METHOD(STATE_SIGNATURES, "state.signatures", RPC_READ, RPC_PUBLIC,
	   .doc = "Return the signed ballots and delegations behind the votes "
		  "of some accounts (doc/spec/proofs.md).",
	   .params = BALLOTS_PARAMS, .result = STATE_SIGNATURES_RESULT,
	   .errors = RPC_ERRORS(ERR_UNKNOWN_PROPOSAL, ERR_NOT_READY,
				ERR_DATA_DAMAGED, ERR_IO));

static const struct rpc_param PART_PARAMS[] = {
	{"proposal", RPC_NUMBER, true, "Proposal number"},
	{"index", RPC_NUMBER, true,
	 "64 times the step, plus the number of the part in that step"},
	PARAMS_END};

static const struct rpc_field STATE_PART_RESULT[] = {
	{"value", "hex", UNIT_NONE, "Up to 256 rows of the step"}, FIELDS_END};

RPC_METHOD(
	STATE_PART, "state.part", RPC_READ, RPC_PUBLIC,
	.doc = "Return a part of a secret vote's shuffles, decryptions or "
	       "plaintexts. After the vote, the state contains only its hash "
	       "(doc/spec/proofs.md).",
	.params = PART_PARAMS, .result = STATE_PART_RESULT,
	.errors = RPC_ERRORS(ERR_UNKNOWN_PROPOSAL, ERR_NOT_FOUND, ERR_NOT_READY,
			     ERR_DATA_DAMAGED, ERR_IO));

static const struct rpc_param HEIGHT_PARAMS[] = {
	{"height", RPC_NUMBER, false,
	 "Block height; 0 selects the latest (default: 0)"},
	PARAMS_END};

static const struct rpc_field BLOCK_GET_RESULT[] = {
	{"height", "decimal", UNIT_HEIGHT, "Height of the block"},
	{"hash", "hash", UNIT_ID, "Hash of the block"},
	{"parent", "hash", UNIT_ID, "Hash of the parent block"},
	{"epoch", "decimal", UNIT_ID, "Consensus epoch of the block"},
	{"view", "decimal", UNIT_ID, "View in which the block was proposed"},
	{"time_ms", "time", UNIT_TIME, "Timestamp of the block"},
	{"proposer", "hash", UNIT_NODE,
	 "Public key of the validator that proposed the block", CSV_WITH_NAME},
	{"proposer_name", "string or null", UNIT_TEXT,
	 "Name of the node, from the genesis or its account; null if it has "
	 "none"},
	{"payload_root", "hash", UNIT_ID,
	 "Root hash of the block's transaction batches; all zeros if it has "
	 "none"},
	{"batches", "number", UNIT_COUNT,
	 "Number of transaction batches in the block"},
	{"txs[].tx", "hash", UNIT_ID,
	 "ID of a transaction that the block applied, in execution order"},
	{"txs[].result", "outcome", UNIT_NONE, "Result of the transaction"},
	{"txs[].account_index", "number", UNIT_ID,
	 "Index of the account whose nonce the transaction used"},
	{"txs[].nonce", "decimal", UNIT_ID, "Nonce of the transaction"},
	{"final_height", "decimal or null", UNIT_HEIGHT,
	 "Height of the block, this one or a descendant, whose signatures "
	 "finalise this block; null if the signatures are not stored yet"},
	{"weight.signed", "decimal", UNIT_WEIGHT,
	 "Total weight of the validators in `signatures`"},
	{"weight.total", "decimal", UNIT_WEIGHT,
	 "Total weight of the epoch's validator set"},
	{"signatures[].node_id", "hash", UNIT_NODE,
	 "Public key of the validator"},
	{"signatures[].weight", "decimal", UNIT_WEIGHT,
	 "Weight of the validator in the block's epoch"},
	{"signatures[].signature", "hex", UNIT_NONE,
	 "Signature of the validator, 64 bytes"},
	{"signatures[].node_id_name", "string or null", UNIT_TEXT,
	 "Name of the node, from the genesis or its account; null if it has "
	 "none",
	 CSV_OMITTED},
	FIELDS_END};

RPC_METHOD(BLOCK_GET, "block.get", RPC_READ, RPC_PUBLIC,
	   .doc = "Return a finalised block.", .params = HEIGHT_PARAMS,
	   .result = BLOCK_GET_RESULT,
	   .errors = RPC_ERRORS(ERR_NOT_FOUND, ERR_PRUNED, ERR_BUSY,
				ERR_TIMEOUT, ERR_NOT_READY, ERR_DATA_DAMAGED));

static const struct rpc_field CHECKPOINT_GET_RESULT[] = {
	{"height", "decimal", UNIT_HEIGHT, "Height of the checkpoint"},
	{"previous", "decimal", UNIT_HEIGHT,
	 "Height of the previous checkpoint; 0 if there is none"},
	{"time_ms", "time", UNIT_TIME, "Timestamp of the block at `height`"},
	{"block_hash", "hash", UNIT_ID, "Hash of the block at `height`"},
	{"state_root", "hash", UNIT_ID,
	 "State root after the block at `height`"},
	{"outcome_root", "hash", UNIT_ID,
	 "Merkle root of the transaction results since the previous checkpoint "
	 "(ledger.md 6)"},
	{"digest", "hash", UNIT_ID,
	 "Checkpoint digest, which validators sign, anchors record and `join "
	 "--trust` accepts"},
	{"epoch", "decimal", UNIT_ID,
	 "Consensus epoch whose validator set signs the checkpoint"},
	{"certified", "boolean", UNIT_NONE,
	 "Whether a quorum has signed the checkpoint"},
	{"weight.signed", "decimal", UNIT_WEIGHT,
	 "Total weight of the validators in `signatures`"},
	{"weight.total", "decimal", UNIT_WEIGHT,
	 "Total weight of the epoch's validator set"},
	{"signatures[].node_id", "hash", UNIT_NODE,
	 "Public key of the validator"},
	{"signatures[].weight", "decimal", UNIT_WEIGHT,
	 "Weight of the validator in the checkpoint's epoch"},
	{"signatures[].signature", "hex", UNIT_NONE,
	 "Signature of the validator, 64 bytes"},
	{"signatures[].node_id_name", "string or null", UNIT_TEXT,
	 "Name of the node, from the genesis or its account; null if it has "
	 "none",
	 CSV_OMITTED},
	FIELDS_END};

RPC_METHOD(CHECKPOINT_GET, "checkpoint.get", RPC_READ, RPC_PUBLIC,
	   .doc = "Return a checkpoint and its signatures.",
	   .params = HEIGHT_PARAMS, .result = CHECKPOINT_GET_RESULT,
	   .errors = RPC_ERRORS(ERR_NOT_FOUND, ERR_PRUNED, ERR_BUSY,
				ERR_TIMEOUT, ERR_NOT_READY, ERR_DATA_DAMAGED));
