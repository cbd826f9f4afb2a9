#include "admin/schema/commands.h"

#include "base/assert.h"
#include "governance/detectors/detect.h"

#include <string.h>

/* --- Methods --- */

#define PARAMS_END                                                             \
	{                                                                      \
		NULL, RPC_STRING, false, NULL                                  \
	}

#define PARAM_PROOF                                                            \
	{                                                                      \
		"proof", RPC_BOOL, false,                                      \
			"with the records behind the answer (proofs.md 3); "   \
			"over HTTP the default, except for lists"              \
	}

static const struct rpc_param PROOF_PARAMS[] = {PARAM_PROOF, PARAMS_END};
static const struct rpc_param NONE[] = {PARAMS_END};
static const struct rpc_param LOG_PARAMS[] = {
	{"level", RPC_STRING, true, "a level, or subsystem=level"}, PARAMS_END};
static const struct rpc_param ADDRESS_PARAMS[] = {
	{"address", RPC_STRING, true, "PUBKEY@host:port"}, PARAMS_END};
static const struct rpc_param NODE_PARAMS[] = {
	{"node_id", RPC_HASH, true, "the peer's public key"}, PARAMS_END};
static const struct rpc_param BAN_PARAMS[] = {
	{"node_id", RPC_HASH, true, "the peer's public key"},
	{"for_ms", RPC_NUMBER, false, "how long; absent: for good"},
	PARAMS_END};
static const struct rpc_param PAGE_PARAMS[] = {
	{"limit", RPC_NUMBER, false, "most entries, 1 to 200; 100"},
	{"cursor", RPC_STRING, false, "where the last page ended"},
	PARAMS_END};
static const struct rpc_param PROPOSALS_PARAMS[] = {
	{"state", RPC_STRING, false,
	 "only proposals in this state; open: submitted or voting"},
	{"type", RPC_STRING, false, "only proposals of this type"},
	{"proposer", RPC_HASH, false, "only this account's, by number"},
	{"not_voted_by", RPC_HASH, false,
	 "only those open to this account's vote that it has not voted on"},
	{"sort", RPC_STRING, false,
	 "number (the default), or submitted, closing, turnout: then only "
	 "proposals that have it; the largest first"},
	{"ascending", RPC_BOOL, false, "the smallest first"},
	{"limit", RPC_NUMBER, false, "most entries, 1 to 200; 100"},
	{"cursor", RPC_STRING, false, "where the last page ended"},
	PARAM_PROOF,
	PARAMS_END};
static const struct rpc_param PROPOSAL_PARAMS[] = {
	{"proposal", RPC_NUMBER, true, "its number"}, PARAM_PROOF, PARAMS_END};
static const struct rpc_param PREVIEW_PARAMS[] = {
	{"proposal", RPC_NUMBER, false, "a proposal's own actions"},
	{"type", RPC_STRING, false, "or those of a proposal of this type"},
	{"actions", RPC_HEX, false, "in the layout of the specification"},
	PARAMS_END};
static const struct rpc_param VALIDATORS_PARAMS[] = {
	{"pending", RPC_BOOL, false, "those that are to be, too"},
	{"candidates", RPC_BOOL, false,
	 "those that only declared themselves, too: the latest 256"},
	PARAMS_END};
static const struct rpc_param HISTORY_PARAMS[] = {
	{"epoch", RPC_NUMBER, false, "begin with this one; absent: the newest"},
	{"proofs", RPC_BOOL, false, "with their proofs"},
	{"limit", RPC_NUMBER, false, "most entries, 1 to 200; 100"},
	{"cursor", RPC_STRING, false, "where the last page ended"},
	PARAMS_END};
static const struct rpc_param CHAINS_PARAMS[] = {
	{"rotation", RPC_NUMBER, false,
	 "show rotations from this epoch of the gateway on, 16 at most; "
	 "absent: those that it lacks"},
	PARAMS_END};
static const struct rpc_param VOTES_PARAMS[] = {
	{"proposal", RPC_NUMBER, true, "its number"},
	{"limit", RPC_NUMBER, false, "most entries, 1 to 200; 100"},
	{"cursor", RPC_STRING, false, "where the last page ended"},
	PARAM_PROOF,
	PARAMS_END};
static const struct rpc_param POWER_PARAMS[] = {
	{"account", RPC_HASH, true, "its public key"},
	{"proposal", RPC_NUMBER, false, "also its part in this vote"},
	PARAM_PROOF,
	PARAMS_END};
static const struct rpc_param AGENDA_PARAMS[] = {
	{"account", RPC_HASH, true, "its public key"},
	{"proposal", RPC_NUMBER, false, "only this one, in whatever state"},
	{"limit", RPC_NUMBER, false, "most entries, 1 to 200; 100"},
	{"cursor", RPC_STRING, false, "where the last page ended"},
	PARAM_PROOF,
	PARAMS_END};
static const struct rpc_param BALLOT_PARAMS[] = {
	{"proposal", RPC_NUMBER, true, "its number"},
	{"account", RPC_HASH, true, "the voter's public key"},
	PARAM_PROOF,
	PARAMS_END};
static const struct rpc_param TREASURY_PARAMS[] = {
	{"limit", RPC_NUMBER, false,
	 "most chain batches to look at, 1 to 200; 100"},
	{"cursor", RPC_STRING, false, "where the last page ended"},
	PARAMS_END};
static const struct rpc_param BALLOTS_PARAMS[] = {
	{"account", RPC_HASH, true, "its public key"},
	{"limit", RPC_NUMBER, false, "most entries, 1 to 200; 100"},
	{"cursor", RPC_STRING, false, "where the last page ended"},
	PARAM_PROOF,
	PARAMS_END};
static const struct rpc_param DELEGATIONS_PARAMS[] = {
	{"account", RPC_HASH, true, "its public key"},
	{"received", RPC_BOOL, false, "those that lead to it"},
	{"limit", RPC_NUMBER, false, "most entries received, 1 to 200; 100"},
	{"cursor", RPC_STRING, false, "where the last page ended"},
	PARAM_PROOF,
	PARAMS_END};
static const struct rpc_param VOTERS_PARAMS[] = {
	{"by", RPC_STRING, false,
	 "stake (the default) or reputation: the largest 4,096, whose ranks "
	 "may shift between pages; index: all, in the order of the register"},
	{"limit", RPC_NUMBER, false, "most entries, 1 to 200; 100"},
	{"cursor", RPC_STRING, false, "where the last page ended"},
	PARAM_PROOF,
	PARAMS_END};
static const struct rpc_param MEMBERS_PARAMS[] = {
	{"state", RPC_STRING, false,
	 "only those in this state; absent: all but outside"},
	{"prefix", RPC_STRING, false, "only names that begin so, in any case"},
	{"search", RPC_STRING, false, "only names that contain this"},
	{"not_voted", RPC_NUMBER, false,
	 "only those who may vote on this open proposal and have not"},
	{"invited_by", RPC_HASH, false,
	 "only those whose invitation this registrar made or approved"},
	{"guarded_by", RPC_HASH, false, "only those who have this guardian"},
	{"limit", RPC_NUMBER, false, "most entries, 1 to 200; 100"},
	{"cursor", RPC_STRING, false, "where the last page ended"},
	PARAM_PROOF,
	PARAMS_END};
static const struct rpc_param MEMBER_PARAMS[] = {
	{"account", RPC_HASH, false,
	 "its public key, a former one, or that of its invitation"},
	{"name", RPC_STRING, false, "or its name, in any case"},
	PARAM_PROOF,
	PARAMS_END};
static const struct rpc_param REGISTER_PARAMS[] = {
	{"account", RPC_HASH, false, "only those that concern this account"},
	{"approver", RPC_HASH, false,
	 "only those that wait for this registrar or guardian"},
	{"pending", RPC_BOOL, false, "only open and delayed ones"},
	{"limit", RPC_NUMBER, false, "most entries, 1 to 200; 100"},
	{"cursor", RPC_STRING, false, "where the last page ended"},
	PARAM_PROOF,
	PARAMS_END};
#define ALERT_KIND(symbol, number, name, ...) name ", "
static const struct rpc_param ALERTS_PARAMS[] = {
	{"kind", RPC_STRING, false,
	 "only this kind: " DETECTORS(ALERT_KIND) "equivocation"},
	{"proposal", RPC_NUMBER, false, "only those about this proposal"},
	{"from_height", RPC_NUMBER, false, "only those of this block or later"},
	{"limit", RPC_NUMBER, false, "most entries, 1 to 200; 100"},
	{"cursor", RPC_STRING, false, "where the last page ended"},
	PARAMS_END};
static const struct rpc_param ACTS_PARAMS[] = {
	{"limit", RPC_NUMBER, false, "most entries, 1 to 200; 100"},
	{"cursor", RPC_STRING, false, "where the last page ended"},
	PARAM_PROOF,
	PARAMS_END};
static const struct rpc_param ACT_PARAMS[] = {
	{"act", RPC_NUMBER, true, "its number"}, PARAM_PROOF, PARAMS_END};
static const struct rpc_param ACCOUNT_PARAMS[] = {
	{"account", RPC_HASH, true, "its public key"}, PARAM_PROOF, PARAMS_END};
static const struct rpc_param SUBMIT_PARAMS[] = {
	{"tx", RPC_HEX, true, "the SignedTx"},
	{"wait", RPC_STRING, false,
	 "accepted: it outlasts a crash, which an observer knows when it is "
	 "final; or finalized (the default)"},
	{"timeout_ms", RPC_NUMBER, false,
	 "answer error 102 after that long; 30000, at most 600000"},
	PARAMS_END};
static const struct rpc_param TX_PARAMS[] = {{"tx", RPC_HASH, true, "its id"},
					     PARAMS_END};
static const struct rpc_param RECEIPT_PARAMS[] = {
	{"tx", RPC_HASH, true, "its id"},
	{"when", RPC_BOOL, false, "also tell when to ask again for the result"},
	PARAMS_END};
static const struct rpc_param FIND_PARAMS[] = {
	{"begins", RPC_STRING, true, "its first hex digits, 1 to 64"},
	{"ends", RPC_STRING, false, "its last ones"},
	{"limit", RPC_NUMBER, false, "most entries, 1 to 200; 100"},
	{"cursor", RPC_STRING, false, "where the last page ended"},
	PARAMS_END};
static const struct rpc_param NETWORK_PARAMS[] = {
	{"file_from", RPC_NUMBER, false,
	 "with a piece of the genesis file, from this offset on"},
	PARAM_PROOF,
	PARAMS_END};
static const struct rpc_param KEYS_PARAMS[] = {
	{"keys", RPC_STRINGS, true, "of records, in hex; 256 at most"},
	{"min_height", RPC_NUMBER, false,
	 "not_ready until the checkpoint covers this block"},
	PARAMS_END};
static const struct rpc_param CLOSED_PARAMS[] = {
	{"proposal", RPC_NUMBER, true, "its number"},
	{"cursor", RPC_STRING, false, "where the last page ended"},
	PARAMS_END};
static const struct rpc_param HEIGHT_PARAMS[] = {
	{"height", RPC_NUMBER, false, "absent or 0: the latest"}, PARAMS_END};
static const struct rpc_param COUNT_PARAMS[] = {
	{"count", RPC_NUMBER, false, "how many, 1 to 1000; 20"}, PARAMS_END};
#define EVENT_NAME(symbol, name) " " name
static const struct rpc_param EVENTS_PARAMS[] = {
	{"types", RPC_STRINGS, false,
	 "absent: all; else some of:" RPC_EVENTS(EVENT_NAME)},
	{"from_height", RPC_NUMBER, false,
	 "begin with the events of that block; absent: with the next one"},
	{"from_position", RPC_NUMBER, false,
	 "and in it with the event at that position"},
	PARAMS_END};
static const struct rpc_param SUBSCRIPTION_PARAMS[] = {
	{"subscription", RPC_NUMBER, true, "what subscribe answered"},
	PARAMS_END};

static const struct rpc_param EXECUTIONS_PARAMS[] = {
	{"proposal", RPC_NUMBER, false, "only those of this proposal"},
	{"limit", RPC_NUMBER, false, "most entries, 1 to 200; 100"},
	{"cursor", RPC_STRING, false, "where the last page ended"},
	PARAMS_END};
static const struct rpc_param BATCH_PARAMS[] = {
	{"proposal", RPC_NUMBER, false, "the chain batch of this proposal"},
	{"chain", RPC_NUMBER, false, "or the one with this chain id"},
	{"nonce", RPC_NUMBER, false, "and this nonce"},
	PARAMS_END};
static const struct rpc_param OUTCOME_PARAMS[] = {
	{"proposal", RPC_NUMBER, true, "its number"},
	{"height", RPC_NUMBER, false,
	 "against the anchor of this height; absent: the latest confirmed"},
	PARAMS_END};

static const struct rpc_param *const METHOD_PARAMS[RPC_METHOD_COUNT] = {
	[RPC_LOG_LEVEL] = LOG_PARAMS,
	[RPC_PEER_LIST] = PAGE_PARAMS,
	[RPC_PEER_ADD] = ADDRESS_PARAMS,
	[RPC_PEER_REMOVE] = NODE_PARAMS,
	[RPC_PEER_BAN] = BAN_PARAMS,
	[RPC_PEER_UNBAN] = NODE_PARAMS,
	[RPC_EVIDENCE_LIST] = PAGE_PARAMS,
	[RPC_PROPOSAL_LIST] = PROPOSALS_PARAMS,
	[RPC_PROPOSAL_GET] = PROPOSAL_PARAMS,
	[RPC_PROPOSAL_PREVIEW] = PREVIEW_PARAMS,
	[RPC_VALIDATOR_LIST] = VALIDATORS_PARAMS,
	[RPC_VALIDATOR_HISTORY] = HISTORY_PARAMS,
	[RPC_TALLY_GET] = PROPOSAL_PARAMS,
	[RPC_VOTE_LIST] = VOTES_PARAMS,
	[RPC_VOTER_GET] = ACCOUNT_PARAMS,
	[RPC_VOTER_BALLOTS] = BALLOTS_PARAMS,
	[RPC_VOTER_POWER] = POWER_PARAMS,
	[RPC_VOTER_AGENDA] = AGENDA_PARAMS,
	[RPC_VOTE_GET] = BALLOT_PARAMS,
	[RPC_DELEGATE_LIST] = PAGE_PARAMS,
	[RPC_TREASURY_GET] = TREASURY_PARAMS,
	[RPC_DELEGATION_LIST] = DELEGATIONS_PARAMS,
	[RPC_VOTER_LIST] = VOTERS_PARAMS,
	[RPC_ALERT_LIST] = ALERTS_PARAMS,
	[RPC_MEMBER_LIST] = MEMBERS_PARAMS,
	[RPC_MEMBER_GET] = MEMBER_PARAMS,
	[RPC_REGISTER_ACTS] = REGISTER_PARAMS,
	[RPC_REGISTER_ACT] = ACT_PARAMS,
	[RPC_PARAMS_LIST] = PROOF_PARAMS,
	[RPC_STATS_GET] = PROOF_PARAMS,
	[RPC_COUNCIL_GET] = PROOF_PARAMS,
	[RPC_REGISTRARS_GET] = PROOF_PARAMS,
	[RPC_COUNCIL_ACTS] = ACTS_PARAMS,
	[RPC_COUNCIL_ACT] = ACT_PARAMS,
	[RPC_TX_SUBMIT] = SUBMIT_PARAMS,
	[RPC_TX_GET] = TX_PARAMS,
	[RPC_TX_FIND] = FIND_PARAMS,
	[RPC_VOTER_FIND] = FIND_PARAMS,
	[RPC_RECEIPT_GET] = RECEIPT_PARAMS,
	[RPC_CHAIN_STATUS] = CHAINS_PARAMS,
	[RPC_NETWORK_GET] = NETWORK_PARAMS,
	[RPC_STATE_PROOF] = KEYS_PARAMS,
	[RPC_STATE_CLOSED] = CLOSED_PARAMS,
	[RPC_BLOCK_GET] = HEIGHT_PARAMS,
	[RPC_CHECKPOINT_GET] = HEIGHT_PARAMS,
	[RPC_EXECUTION_LIST] = EXECUTIONS_PARAMS,
	[RPC_EXECUTION_SHOW] = BATCH_PARAMS,
	[RPC_EXECUTION_RETRY] = BATCH_PARAMS,
	[RPC_EXECUTION_CANCEL] = BATCH_PARAMS,
	[RPC_ANCHOR_LIST] = PAGE_PARAMS,
	[RPC_OUTCOME_PROOF] = OUTCOME_PARAMS,
	[RPC_ACTION_SIMULATE] = PREVIEW_PARAMS,
	[RPC_AUDIT_TAIL] = COUNT_PARAMS,
	[RPC_EVENTS_SUBSCRIBE] = EVENTS_PARAMS,
	[RPC_EVENTS_UNSUBSCRIBE] = SUBSCRIPTION_PARAMS,
};

/* --- What they may refuse with --- */

static const enum err *method_errors(enum rpc_method_id id)
{
	static const enum err NO_ERRORS[] = {ERR_OK};
	static const enum err SUBMIT_ERRORS[] = {ERR_MALFORMED,
						 ERR_TOO_LARGE,
						 ERR_EXPIRED,
						 ERR_VALIDITY_TOO_LONG,
						 ERR_BAD_SIGNATURE,
						 ERR_UNKNOWN_ACCOUNT,
						 ERR_REPLAY,
						 ERR_NONCE_TOO_FAR,
						 ERR_UNKNOWN_PROPOSAL,
						 ERR_PROPOSAL_RATE,
						 ERR_UNKNOWN_ACT,
						 ERR_NO_WAY_BACK,
						 ERR_NOT_VOTING,
						 ERR_NOT_ELIGIBLE,
						 ERR_BELOW_MINIMUM_STAKE,
						 ERR_TOO_MANY_OPEN,
						 ERR_UNAUTHORISED,
						 ERR_WRONG_STATE,
						 ERR_TOO_MANY_CHANGES,
						 ERR_DUPLICATE_BALLOT,
						 ERR_TOO_MANY_DELEGATIONS,
						 ERR_UNKNOWN_DELEGATION,
						 ERR_NOT_ENOUGH_STAKE,
						 ERR_TOO_MANY_ACCOUNTS,
						 ERR_OLDER_BALLOT,
						 ERR_ACTION_NOT_ALLOWED,
						 ERR_PARAMETER_BOUNDS,
						 ERR_PARAMETER_COOLDOWN,
						 ERR_AWARD_CAP,
						 ERR_UPGRADE,
						 ERR_NOT_VALIDATOR,
						 ERR_BAD_ELECTORATE,
						 ERR_NOT_LEVEL,
						 ERR_KEY_RETIRED,
						 ERR_NOT_DECLARED,
						 ERR_NO_OWNER,
						 ERR_REPLACE_RATE,
						 ERR_NOT_LINKED,
						 ERR_NO_MAIN_CHAIN,
						 ERR_NOT_READY,
						 ERR_TIMEOUT,
						 ERR_BUSY,
						 ERR_RATE_LIMITED,
						 ERR_OK};
	static const enum err PROPOSAL_ERRORS[] = {ERR_UNKNOWN_PROPOSAL,
						   ERR_NOT_READY, ERR_OK};
	static const enum err PREVIEW_ERRORS[] = {
		ERR_UNKNOWN_PROPOSAL, ERR_NOT_READY, ERR_DATA_DAMAGED, ERR_OK};
	static const enum err VOTES_ERRORS[] = {ERR_UNKNOWN_PROPOSAL,
						ERR_NOT_READY, ERR_DATA_DAMAGED,
						ERR_IO, ERR_OK};
	static const enum err BALLOTS_ERRORS[] = {
		ERR_UNKNOWN_ACCOUNT, ERR_NOT_READY, ERR_DATA_DAMAGED, ERR_IO,
		ERR_OK};
	static const enum err STANDING_ERRORS[] = {ERR_UNKNOWN_ACCOUNT,
						   ERR_UNKNOWN_PROPOSAL,
						   ERR_NOT_READY,
						   ERR_DATA_DAMAGED,
						   ERR_IO,
						   ERR_OK};
	static const enum err BALLOT_ERRORS[] = {ERR_UNKNOWN_ACCOUNT,
						 ERR_UNKNOWN_PROPOSAL,
						 ERR_NOT_FOUND,
						 ERR_PRUNED,
						 ERR_BUSY,
						 ERR_TIMEOUT,
						 ERR_NOT_READY,
						 ERR_DATA_DAMAGED,
						 ERR_IO,
						 ERR_OK};
	static const enum err DELEGATES_ERRORS[] = {
		ERR_NOT_READY, ERR_DATA_DAMAGED, ERR_IO, ERR_OK};
	static const enum err TREASURY_ERRORS[] = {
		ERR_BUSY,	  ERR_TIMEOUT, ERR_NOT_READY,
		ERR_DATA_DAMAGED, ERR_IO,      ERR_OK};
	static const enum err ACCOUNT_ERRORS[] = {ERR_UNKNOWN_ACCOUNT,
						  ERR_NOT_READY, ERR_OK};
	static const enum err MEMBERS_ERRORS[] = {
		ERR_UNKNOWN_ACCOUNT, ERR_UNKNOWN_PROPOSAL, ERR_NOT_VOTING,
		ERR_NOT_READY, ERR_OK};
	static const enum err MEMBER_ERRORS[] = {
		ERR_UNKNOWN_ACCOUNT, ERR_NAME_AMBIGUOUS, ERR_NOT_READY, ERR_OK};
	static const enum err ACT_ERRORS[] = {ERR_UNKNOWN_ACT, ERR_NOT_READY,
					      ERR_OK};
	static const enum err BACKUP_ERRORS[] = {
		ERR_BUSY, ERR_NOT_READY, ERR_SHUTTING_DOWN, ERR_IO, ERR_OK};
	static const enum err VERIFIED_ERRORS[] = {ERR_NOT_FOUND, ERR_DISK_FULL,
						   ERR_IO, ERR_OK};
	static const enum err TEST_ERRORS[] = {ERR_BUSY, ERR_TIMEOUT, ERR_OK};
	static const enum err PEER_ERRORS[] = {ERR_PEER_UNKNOWN, ERR_OK};
	static const enum err ADDRESS_ERRORS[] = {ERR_PEER_ADDRESS,
						  ERR_PEER_BANNED, ERR_OK};
	static const enum err STORED_ERRORS[] = {
		ERR_NOT_FOUND, ERR_PRUNED,	 ERR_BUSY, ERR_TIMEOUT,
		ERR_NOT_READY, ERR_DATA_DAMAGED, ERR_OK};
	static const enum err TX_FIND_ERRORS[] = {
		ERR_BUSY, ERR_TIMEOUT, ERR_NOT_READY, ERR_DATA_DAMAGED, ERR_OK};
	static const enum err FIND_ERRORS[] = {ERR_NOT_READY, ERR_DATA_DAMAGED,
					       ERR_OK};
	static const enum err PROOF_ERRORS[] = {ERR_NOT_READY, ERR_DATA_DAMAGED,
						ERR_IO, ERR_OK};
	static const enum err CLOSED_ERRORS[] = {
		ERR_UNKNOWN_PROPOSAL, ERR_NOT_FOUND, ERR_NOT_READY,
		ERR_DATA_DAMAGED,     ERR_IO,	     ERR_OK};
	static const enum err HISTORY_ERRORS[] = {ERR_DATA_DAMAGED, ERR_OK};
	static const enum err RECEIPT_ERRORS[] = {
		ERR_NOT_FOUND, ERR_PRUNED,	 ERR_BUSY, ERR_TIMEOUT,
		ERR_NOT_READY, ERR_DATA_DAMAGED, ERR_OK};
	static const enum err BATCH_ERRORS[] = {ERR_UNKNOWN_BATCH,
						ERR_NOT_READY, ERR_OK};
	static const enum err RETRY_ERRORS[] = {
		ERR_UNKNOWN_BATCH, ERR_CHAIN_SETTLED, ERR_NO_MAIN_CHAIN,
		ERR_NOT_READY, ERR_OK};
	static const enum err CANCEL_ERRORS[] = {
		ERR_UNKNOWN_BATCH, ERR_CHAIN_SETTLED, ERR_NOT_VALIDATOR,
		ERR_WRONG_STATE,   ERR_NOT_READY,     ERR_OK};
	static const enum err OUTCOME_ERRORS[] = {
		ERR_UNKNOWN_PROPOSAL, ERR_UNKNOWN_BATCH, ERR_NOT_FOUND,
		ERR_NOT_READY, ERR_OK};
	static const enum err SIMULATE_ERRORS[] = {
		ERR_UNKNOWN_PROPOSAL, ERR_NOT_READY,	     ERR_DATA_DAMAGED,
		ERR_NO_MAIN_CHAIN,    ERR_TIMEOUT,	     ERR_BUSY,
		ERR_RATE_LIMITED,     ERR_CHAIN_UNREACHABLE, ERR_CHAIN_WRONG_ID,
		ERR_CHAIN_ANSWER,     ERR_CHAIN_REFUSED,     ERR_OK};
	static const enum err AUDIT_ERRORS[] = {ERR_AUDIT_DAMAGED, ERR_IO,
						ERR_OK};
	static const enum err SUBSCRIBE_ERRORS[] = {
		ERR_BUSY, ERR_RPC_SLOW_READER, ERR_PRUNED, ERR_OK};
	static const enum err SUBSCRIPTION_ERRORS[] = {ERR_NOT_FOUND, ERR_OK};
	static const enum err *const ERRORS[RPC_METHOD_COUNT] = {
		[RPC_BACKUP_STREAM] = BACKUP_ERRORS,
		[RPC_BACKUP_VERIFIED] = VERIFIED_ERRORS,
		[RPC_MONITOR_TEST] = TEST_ERRORS,
		[RPC_PEER_ADD] = ADDRESS_ERRORS,
		[RPC_PEER_REMOVE] = PEER_ERRORS,
		[RPC_PEER_BAN] = PEER_ERRORS,
		[RPC_PEER_UNBAN] = PEER_ERRORS,
		[RPC_PROPOSAL_LIST] = ACCOUNT_ERRORS,
		[RPC_PROPOSAL_GET] = PROPOSAL_ERRORS,
		[RPC_PROPOSAL_PREVIEW] = PREVIEW_ERRORS,
		[RPC_VALIDATOR_HISTORY] = HISTORY_ERRORS,
		[RPC_TALLY_GET] = PROPOSAL_ERRORS,
		[RPC_VOTE_LIST] = VOTES_ERRORS,
		[RPC_ALERT_LIST] = PROPOSAL_ERRORS,
		[RPC_MEMBER_LIST] = MEMBERS_ERRORS,
		[RPC_MEMBER_GET] = MEMBER_ERRORS,
		[RPC_REGISTER_ACTS] = ACCOUNT_ERRORS,
		[RPC_REGISTER_ACT] = ACT_ERRORS,
		[RPC_COUNCIL_ACT] = ACT_ERRORS,
		[RPC_VOTER_GET] = ACCOUNT_ERRORS,
		[RPC_VOTER_BALLOTS] = BALLOTS_ERRORS,
		[RPC_VOTER_POWER] = STANDING_ERRORS,
		[RPC_VOTER_AGENDA] = STANDING_ERRORS,
		[RPC_VOTE_GET] = BALLOT_ERRORS,
		[RPC_DELEGATE_LIST] = DELEGATES_ERRORS,
		[RPC_TREASURY_GET] = TREASURY_ERRORS,
		[RPC_DELEGATION_LIST] = ACCOUNT_ERRORS,
		[RPC_TX_SUBMIT] = SUBMIT_ERRORS,
		[RPC_TX_GET] = STORED_ERRORS,
		[RPC_TX_FIND] = TX_FIND_ERRORS,
		[RPC_VOTER_FIND] = FIND_ERRORS,
		[RPC_RECEIPT_GET] = RECEIPT_ERRORS,
		[RPC_STATE_PROOF] = PROOF_ERRORS,
		[RPC_STATE_CLOSED] = CLOSED_ERRORS,
		[RPC_BLOCK_GET] = STORED_ERRORS,
		[RPC_CHECKPOINT_GET] = STORED_ERRORS,
		[RPC_EXECUTION_SHOW] = BATCH_ERRORS,
		[RPC_EXECUTION_RETRY] = RETRY_ERRORS,
		[RPC_EXECUTION_CANCEL] = CANCEL_ERRORS,
		[RPC_OUTCOME_PROOF] = OUTCOME_ERRORS,
		[RPC_ACTION_SIMULATE] = SIMULATE_ERRORS,
		[RPC_AUDIT_TAIL] = AUDIT_ERRORS,
		[RPC_EVENTS_SUBSCRIBE] = SUBSCRIBE_ERRORS,
		[RPC_EVENTS_UNSUBSCRIBE] = SUBSCRIPTION_ERRORS,
	};

	return ERRORS[id] ? ERRORS[id] : NO_ERRORS;
}

const enum err *rpc_common_errors(void)
{
	static const enum err COMMON[] = {ERR_RPC_PARSE,     ERR_RPC_REQUEST,
					  ERR_RPC_METHOD,    ERR_RPC_PARAMS,
					  ERR_RPC_INTERNAL,  ERR_RPC_TOO_LARGE,
					  ERR_RPC_FORBIDDEN, ERR_RPC_BUSY,
					  ERR_SHUTTING_DOWN, ERR_OK};

	return COMMON;
}

static struct rpc_method methods[RPC_METHOD_COUNT] = {
#define RPC_ROW(symbol, name, role, audited, doc)                              \
	[RPC_##symbol] = {name, role, audited, doc, NULL, NULL},
	RPC_METHODS(RPC_ROW)
#undef RPC_ROW
};

const struct rpc_method *rpc_method(enum rpc_method_id id)
{
	struct rpc_method *m;

	assert(id < RPC_METHOD_COUNT);
	m = &methods[id];
	if (!m->params)
		m->params = METHOD_PARAMS[id] ? METHOD_PARAMS[id] : NONE;
	if (!m->errors)
		m->errors = method_errors(id);
	return m;
}

enum rpc_method_id rpc_method_find(const char *name, size_t size)
{
	for (int i = 0; i < RPC_METHOD_COUNT; i++) {
		if (strlen(methods[i].name) == size &&
		    memcmp(methods[i].name, name, size) == 0)
			return (enum rpc_method_id)i;
	}
	return RPC_METHOD_COUNT;
}

const char *rpc_kind_name(enum rpc_kind kind)
{
	switch (kind) {
	case RPC_STRING:
		return "string";
	case RPC_NUMBER:
		return "number";
	case RPC_HASH:
		return "hash";
	case RPC_HEX:
		return "hex";
	case RPC_STRINGS:
		return "strings";
	case RPC_BOOL:
		return "boolean";
	}
	return "";
}

/* --- Command line --- */

#define OPTIONS_END                                                            \
	{                                                                      \
		NULL, NULL, false, NULL                                        \
	}
#define OPTION_AS                                                              \
	{                                                                      \
		"as", "KEY", false, "the key that signs, by its name"          \
	}
#define OPTION_FUNDS                                                           \
	{                                                                      \
		"as", "KEY", false,                                            \
			"who gives this node's key the stake of an account, "  \
			"if it has none"                                       \
	}
#define OPTION_PRESET                                                          \
	{                                                                      \
		"preset", "NAME", false,                                       \
			"members: one member, one vote; the list needs no "    \
			"stake"                                                \
	}
#define OPTION_REGISTRARS                                                      \
	{                                                                      \
		"registrars", "SPEC", false,                                   \
			"who lets members in: [threshold=N] NAME,…"          \
	}
#define OPTION_COUNCIL                                                           \
	{                                                                        \
		"council", "SPEC", false,                                        \
			"the emergency council: threshold=N [delayed=M] KEY,…" \
	}
#define OPTION_ACTION                                                          \
	{                                                                      \
		"action", "SPEC", true,                                        \
			"what it does when executed: text, parameter, "        \
			"reputation, validators, council, upgrade, transfer, " \
			"call, override or registrars, and their words; man "  \
			"bcai-gov, "                                           \
			"ACTIONS"                                              \
	}
#define OPTION_VALID                                                           \
	{                                                                      \
		"valid", "SECONDS", false,                                     \
			"how long the signature holds; 3600, at most 86400"    \
	}
#define OPTION_NONCE                                                           \
	{                                                                      \
		"nonce", "N", false,                                           \
			"use this nonce instead of the next free one"          \
	}
#define OPTION_DIR                                                             \
	{                                                                      \
		"dir", "DIR", false, "where the network lives; ./testnet"      \
	}
#define OPTION_LIMIT                                                           \
	{                                                                      \
		"limit", "N", false, "show at most N entries; 0: all"          \
	}
#define OPTION_GENESIS                                                         \
	{                                                                      \
		"genesis", "FILE", false, "the network's genesis"              \
	}
#define OPTION_LISTEN                                                          \
	{                                                                      \
		"listen", "HOST:PORT", false, "where peers reach this node"    \
	}
#define OPTION_ADVERTISE                                                       \
	{                                                                      \
		"advertise", "HOST:PORT", false,                               \
			"the address told to peers, when it differs"           \
	}
#define OPTION_PARAM                                                           \
	{                                                                      \
		"param", "KEY=VALUE", true,                                    \
			"set a parameter of the genesis; params --defaults "   \
			"lists them; protocol=1: start with that version"      \
	}
#define OPTION_ENDPOINT                                                        \
	{                                                                      \
		"endpoint", "URL", false,                                      \
			"JSON-RPC of the chain; absent: the node's own"        \
	}
#define OPTION_ENCRYPT                                                         \
	{                                                                      \
		"encrypt", NULL, false, "protect the key with a passphrase"    \
	}
#define OPTION_ACCOUNTS                                                        \
	{                                                                      \
		"accounts", "FILE.csv", false,                                 \
			"its accounts: columns name, key, stake, reputation"   \
	}
#define OPTION_ENTRIES                                                         \
	{                                                                      \
		"entries", "FILE", false,                                      \
			"the founders' entries, which have their addresses"    \
	}

static const struct cli_option GLOBAL_OPTIONS[] = {
	{"socket", "PATH", false,
	 "the daemon's socket; admin.sock in the data directory"},
	{"node", "URL", false,
	 "ask this node over HTTP(S) instead, and check its answers; "
	 "BCAI_GOV_NODE"},
	{"ca-file", "FILE", false,
	 "trust this certificate for its TLS; BCAI_GOV_CA_FILE"},
	{"data-dir", "DIR", false, "the node's data directory; ~/.bcai-gov"},
	{"keys", "DIR", false,
	 "the folder of keys; keys in the data directory"},
	{"genesis", "FILE", false,
	 "the network to trust, or to sign for without a node"},
	{"genesis-hash", "HASH", false, "the same by its hash"},
	{"output", "FORMAT", false,
	 "table, json, ndjson, tsv or csv; -o for short"},
	{"decimal", "MARK", false,
	 "in CSV: point, or comma (-o csv then writes semicolons)"},
	{"encoding", "NAME", false,
	 "of a list or description that is not Unicode: windows-1252, …"},
	{"wait", "WHAT", false,
	 "for transactions: accepted or finalized (the default)"},
	{"timeout", "SECONDS", false, "give up after that long; 30"},
	{"passphrase-file", "FILE", false, "read the key's passphrase there"},
	{"yes", NULL, false, "ask nothing"},
	{"dry-run", NULL, false, "show what would be sent, send nothing"},
	{"help", NULL, false, "explain the command; -h for short"},
	{"version", NULL, false, "print the version"},
	OPTIONS_END};

static const struct cli_option NO_OPTIONS[] = {OPTIONS_END};
static const struct cli_option INIT_OPTIONS[] = {
	OPTION_GENESIS,
	{"genesis-hash", "HASH", false,
	 "what that must hash to, whole or as genesis show shortens it"},
	OPTION_ENTRIES,
	{"chain-id", "ID", false, "make a new network of that name"},
	OPTION_ACCOUNTS,
	{"validator", "PUBKEY=WEIGHT", true,
	 "its validators; none: this node alone"},
	OPTION_PARAM,
	OPTION_PRESET,
	OPTION_REGISTRARS,
	OPTION_COUNCIL,
	OPTION_LISTEN,
	OPTION_ADVERTISE,
	{"bootstrap", "PEER", true, "PUBKEY@HOST:PORT to dial first"},
	{"role", "ROLE", false, "auto or observer"},
	OPTION_ENCRYPT,
	OPTIONS_END};
static const struct cli_option JOIN_OPTIONS[] = {
	{"genesis-hash", "HASH", false, "what the genesis must hash to"},
	{"anchor", "GATEWAY@ENDPOINT", false,
	 "compare with the newest anchor on the main chain"},
	{"trust", "HEIGHT:HASH", false,
	 "compare with this checkpoint or block"},
	{"full", NULL, false, "take no snapshot: the node replays all blocks"},
	OPTION_LISTEN,
	OPTION_ADVERTISE,
	OPTION_ENCRYPT,
	OPTIONS_END};
static const struct cli_option ENTRY_OPTIONS[] = {
	{"chain-id", "ID", false, "the name of the network"},
	{"name", "NAME", false, "that of your organisation"},
	{"address", "HOST:PORT", false, "where the others reach this node"},
	{"weight", "N", false, "its weight among the validators; 100"},
	OPTIONS_END};
static const struct cli_option MAKE_OPTIONS[] = {
	{"file", "FILE", false, "where the genesis is written"},
	OPTION_ACCOUNTS,
	OPTION_PARAM,
	OPTION_PRESET,
	OPTION_REGISTRARS,
	OPTION_COUNCIL,
	OPTIONS_END};
static const struct cli_option SHOW_OPTIONS[] = {OPTION_ENTRIES, OPTIONS_END};
static const struct cli_option PARAMS_OPTIONS[] = {
	{"defaults", NULL, false,
	 "those that a new network has, with what --param takes; asks no node"},
	OPTIONS_END};
static const struct cli_option UP_OPTIONS[] = {
	OPTION_DIR,
	{"validators", "N", false, "how many validators; 4"},
	{"observers", "N", false, "how many observers; 0"},
	{"voters", "FILE.csv", false,
	 "the voters: name,stake,reputation; absent: the ten of the demo"},
	{"chain-id", "ID", false, "the network's name; testnet-1"},
	{"fast", NULL, false,
	 "voting delay, period and timelock in seconds, not days"},
	OPTION_PARAM,
	OPTION_PRESET,
	OPTION_REGISTRARS,
	OPTION_COUNCIL,
	{"main-chain", NULL, false,
	 "start an EVM chain too (anvil), put the contracts on it and wait "
	 "until it is open"},
	{"second-chain", NULL, false, "and another one"},
	{"tls", NULL, false, "serve HTTPS, with a self-signed certificate"},
	{"set", "KEY=VALUE", true, "a line for each node's configuration"},
	OPTIONS_END};
static const struct cli_option STATUS_OPTIONS[] = {
	{"as", "KEY", false,
	 "tell what waits for this key's vote; absent: the only key there is"},
	OPTIONS_END};
static const struct cli_option DIR_OPTIONS[] = {OPTION_DIR, OPTIONS_END};
static const struct cli_option DOWN_OPTIONS[] = {
	OPTION_DIR,
	{"remove", NULL, false, "remove the directory too"},
	OPTIONS_END};
static const struct cli_option LOGS_OPTIONS[] = {
	OPTION_DIR,
	{"lines", "N", false, "the last N lines of each; 20"},
	OPTIONS_END};
static const struct cli_option BAN_OPTIONS[] = {
	{"for", "SECONDS", false, "how long; absent: for good"}, OPTIONS_END};
static const struct cli_option LIST_OPTIONS[] = {OPTION_LIMIT, OPTIONS_END};
static const struct cli_option PROPOSALS_OPTIONS[] = {
	{"state", "STATE", false,
	 "only those in this state; open: submitted or voting"},
	{"open", NULL, false, "the same as --state open"},
	{"type", "TYPE", false, "only those of this type"},
	{"proposer", "KEY", false, "only this key's, by number"},
	{"not-voted", "KEY", false,
	 "only those open to this key's vote that it has not voted on"},
	{"sort", "ORDER", false,
	 "number (the default), submitted, closing or turnout; the largest "
	 "first"},
	{"ascending", NULL, false, "the smallest first"},
	OPTION_LIMIT,
	OPTIONS_END};
static const struct cli_option DELEGATE_OPTIONS[] = {
	OPTION_AS,
	{"types", "TYPE,TYPE…", false,
	 "for proposals of these types only, before any other delegation"},
	{"amount", "TOKENS", false, "only so much of the own stake"},
	{"expires", "TIME", false,
	 "30d, 12h, 90m or 45s from now; absent: never"},
	OPTION_VALID,
	OPTION_NONCE,
	OPTIONS_END};
static const struct cli_option CLEAR_OPTIONS[] = {
	OPTION_AS,
	{"all", NULL, false, "all of them"},
	OPTION_VALID,
	OPTION_NONCE,
	OPTIONS_END};
static const struct cli_option DELEGATIONS_OPTIONS[] = {
	{"received", NULL, false, "those that lead to it"},
	OPTION_LIMIT,
	OPTIONS_END};
static const struct cli_option VOTERS_OPTIONS[] = {
	{"by", "WHAT", false, "stake (the default) or reputation"},
	{"limit", "N", false,
	 "show at most N entries; 100, or all with 0 or -o csv"},
	OPTIONS_END};
static const struct cli_option PROPOSE_OPTIONS[] = {
	OPTION_AS,
	{"type", "TYPE", false,
	 "standard, technical, emergency, constitutional, treasury, "
	 "parameter or crosschain"},
	{"title", "TEXT", false, "one line, at most 200 bytes"},
	{"description", "TEXT", false, "what it is about"},
	{"description-file", "FILE", false, "the same from a file; - is stdin"},
	{"from", "DATE", false,
	 "when voting opens, in local time: 2027-03-01, or \"1 March 2027 "
	 "18:00\"; none: as its type has it"},
	{"until", "DATE", false,
	 "when it closes; a day without a time counts to its end"},
	{"draft", NULL, false, "keep it as a draft until published"},
	OPTION_ACTION,
	OPTION_VALID,
	OPTION_NONCE,
	OPTIONS_END};
static const struct cli_option AMEND_OPTIONS[] = {
	OPTION_AS,
	{"title", "TEXT", false, "one line, at most 200 bytes"},
	{"description", "TEXT", false, "what it is about"},
	{"description-file", "FILE", false, "the same from a file; - is stdin"},
	OPTION_ACTION,
	{"from", "DATE", false,
	 "when voting opens, in local time: 2027-03-01, or \"1 March 2027 "
	 "18:00\"; none: as its type has it"},
	{"until", "DATE", false,
	 "when it closes; a day without a time counts to its end"},
	{"no-actions", NULL, false, "take all actions out"},
	OPTION_VALID,
	OPTION_NONCE,
	OPTIONS_END};
static const struct cli_option SIGN_OPTIONS[] = {OPTION_AS, OPTION_VALID,
						 OPTION_NONCE, OPTIONS_END};
static const struct cli_option REASON_OPTIONS[] = {
	OPTION_AS,
	{"reason", "TEXT", false, "why, at most 1 KiB"},
	OPTION_VALID,
	OPTION_NONCE,
	OPTIONS_END};
static const struct cli_option VOTE_OPTIONS[] = {
	OPTION_AS,
	{"reason", "TEXT", false, "why, at most 1 KiB"},
	{"id", "ID", true,
	 "the id that the proposal must have, once for each ballot; absent: "
	 "that of the text shown"},
	OPTION_VALID,
	OPTION_NONCE,
	OPTIONS_END};
static const struct cli_option MEMBERS_LIST_OPTIONS[] = {
	{"not-voted", "NUMBER", false,
	 "only those who may still vote on this proposal and have not"},
	{"state", "STATE", false,
	 "only member, invited, excluded, left, withdrawn, expired or outside"},
	{"search", "TEXT", false, "only names that contain this"},
	{"invited-by", "MEMBER", false,
	 "only those whom this registrar let in"},
	{"invitations", "FILE.csv", true,
	 "add the columns of what members invite wrote, such as mail "
	 "addresses; never the links"},
	OPTION_LIMIT,
	OPTIONS_END};
static const struct cli_option MEMBERS_ACTS_OPTIONS[] = {
	{"pending", NULL, false, "only those that have not ended"},
	{"about", "MEMBER", false, "only those that concern this member"},
	{"waiting-for", "MEMBER", false,
	 "only those that this registrar or guardian can approve"},
	OPTION_LIMIT,
	OPTIONS_END};
static const struct cli_option MEMBERS_INVITE_OPTIONS[] = {
	OPTION_AS,
	{"from", "LIST.csv", false,
	 "the people, with a column of names; none of it is sent"},
	{"file", "FILE.csv", false,
	 "where the links are written; if it is there, go on with its links"},
	{"url", "URL", false,
	 "where members open the web app; absent: that of --node"},
	{"until", "DATE", false,
	 "when the links expire; absent: as late as may be"},
	{"reason", "TEXT", false, "why, for the public record"},
	OPTION_VALID,
	OPTIONS_END};
static const struct cli_option MEMBERS_ACCEPT_OPTIONS[] = {
	{"as", "KEY", false, "your key; it is made if it is not there"},
	{"name", "NAME", false, "your public name; absent: none"},
	OPTION_ENCRYPT,
	OPTION_VALID,
	OPTIONS_END};
static const struct cli_option MEMBERS_NAME_OPTIONS[] = {
	OPTION_AS,
	{"remove", NULL, false, "have none; old blocks keep it"},
	OPTION_VALID,
	OPTION_NONCE,
	OPTIONS_END};
static const struct cli_option MEMBERS_GUARDIANS_OPTIONS[] = {
	OPTION_AS,
	{"threshold", "N", false, "how many it takes; more than half"},
	{"remove", NULL, false, "have none"},
	OPTION_VALID,
	OPTION_NONCE,
	OPTIONS_END};
static const struct cli_option MEMBERS_RECOVER_OPTIONS[] = {
	{"new-key", "KEY", false,
	 "to ask: the new key; it is made if it is not there"},
	OPTION_ENCRYPT,
	{"url", "URL", false,
	 "where members open the web app; absent: that of --node"},
	OPTION_AS,
	{"reason", "TEXT", false, "why, for the public record"},
	OPTION_VALID,
	OPTION_NONCE,
	OPTIONS_END};
static const struct cli_option MEMBERS_APPEAL_OPTIONS[] = {
	OPTION_AS,
	{"title", "TEXT", false, "of the proposal"},
	{"reason", "TEXT", false, "why, for the public record"},
	OPTION_VALID,
	OPTION_NONCE,
	OPTIONS_END};
static const struct cli_option ALERTS_OPTIONS[] = {
	{"kind", "KIND", false, "only this kind"},
	{"proposal", "NUMBER", false, "only those about this proposal"},
	{"from", "HEIGHT", false, "only those of this block or later"},
	OPTION_LIMIT,
	OPTIONS_END};
static const struct cli_option COUNCIL_ACT_OPTIONS[] = {
	OPTION_AS,
	{"title", "TEXT", false, "one line, at most 200 bytes"},
	{"action", "SPEC", true, "what it does, as for proposal submit"},
	{"revert", "SPEC", true,
	 "what undoes that if the voters do not ratify it"},
	OPTION_VALID,
	OPTION_NONCE,
	OPTIONS_END};
static const struct cli_option VALIDATORS_OPTIONS[] = {
	{"pending", NULL, false, "those that are to be, with today's weight"},
	{"history", NULL, false, "those of each epoch, the newest first"},
	{"candidates", NULL, false, "nodes that declared themselves, too"},
	{"limit", "N", false, "with --history: at most N epochs; 0: all"},
	OPTIONS_END};
static const struct cli_option DECLARE_OPTIONS[] = {
	{"address", "HOST:PORT", false,
	 "where others find it; absent: as peers tell each other"},
	{"owner", "KEY|PUBKEY", false,
	 "who may name another key in its place; stays as it was when absent"},
	OPTION_FUNDS,
	OPTION_VALID,
	OPTION_NONCE,
	OPTIONS_END};
static const struct cli_option REPLACE_OPTIONS[] = {
	{"owner", "KEY", false, "the key that OLD named as its owner"},
	{"next-owner", "KEY|PUBKEY", false,
	 "who owns the new one; absent: the same"},
	{"offline", "PUBKEY", false,
	 "only sign, for the new node of that key, and print the signature; "
	 "asks no node"},
	{"signature", "HEX", false, "what --offline printed, for --owner"},
	OPTION_FUNDS,
	OPTION_GENESIS,
	{"genesis-hash", "HASH", false, "the network, for --offline"},
	OPTION_VALID,
	OPTIONS_END};
static const struct cli_option LEAVE_OPTIONS[] = {OPTION_VALID, OPTION_NONCE,
						  OPTIONS_END};
static const struct cli_option TALLY_OPTIONS[] = {
	{"explain", NULL, false, "say how the outcome follows"},
	{"record", "FILE", false,
	 "recount, without a node, a record saved from the proposal's page"},
	OPTIONS_END};
static const struct cli_option RECEIPT_OPTIONS[] = {
	{"file", "FILE", false, "write it there instead of to stdout"},
	OPTIONS_END};
static const struct cli_option VERIFY_OPTIONS[] = {
	{"epochs", "FILE", false,
	 "a later receipt, which proves the validators for this one, too"},
	{"id", "ID", true,
	 "the id that the proposal must have, once for each ballot of a vote"},
	OPTION_GENESIS,
	{"genesis-hash", "HASH", false,
	 "the hash the genesis must have; without --genesis, that of the "
	 "genesis in the data directory"},
	OPTIONS_END};
static const struct cli_option DECODE_OPTIONS[] = {
	OPTION_GENESIS,
	{"genesis-hash", "HASH", false,
	 "the network; needed to check the signature"},
	OPTIONS_END};
static const struct cli_option TAIL_OPTIONS[] = {
	{"count", "N", false, "how many; 20"}, OPTIONS_END};
static const struct cli_option KEY_OPTIONS[] = {
	{"evm", NULL, false, "a key for EVM chains, with an address there"},
	OPTION_ENCRYPT,
	OPTIONS_END};
static const struct cli_option LINK_OPTIONS[] = {
	{"evm", "KEY", false, "the EVM key whose address it is"},
	OPTION_VALID,
	OPTION_NONCE,
	OPTIONS_END};
#define OPTION_CHAIN                                                           \
	{                                                                      \
		"chain", "ID", false, "of the chain; the main chain"           \
	}
#define OPTION_GATEWAY                                                         \
	{                                                                      \
		"gateway", "ADDRESS", false,                                   \
			"with --endpoint, in the place of a node"              \
	}
#define OPTION_FEE_CAP                                                         \
	{                                                                      \
		"fee-cap-gwei", "N", false,                                    \
			"most that a unit of gas may cost; absent: 500"        \
	}
#define OPTION_RETRY                                                           \
	{                                                                      \
		"retry", "TIME", false,                                        \
			"so long a chain batch that fails is tried; at first " \
			"1h"                                                   \
	}
#define OPTION_RECOVERY                                                        \
	{                                                                      \
		"recovery", "GROUP", false,                                    \
			"who may name validators when keys are lost: "         \
			"[threshold=N] ADDRESS|KEY,..., council or none"       \
	}
#define OPTION_SILENCE                                                         \
	{                                                                      \
		"silence", "TIME", false,                                      \
			"without a certificate, before they may; at first "    \
			"180d"                                                 \
	}
#define OPTION_NOTICE                                                          \
	{                                                                      \
		"notice", "TIME", false,                                       \
			"from then on until those sign; at first 30d"          \
	}
static const struct cli_option DEPLOY_OPTIONS[] = {
	{"endpoint", "URL", false,
	 "JSON-RPC of the chain; the configuration gets it, too"},
	{"payer", "KEY", false, "the funded EVM key that pays for it"},
	{"members", "FILE.csv", false,
	 "address,weight of each validator; absent: what the node says"},
	{"token", "ADDRESS", false,
	 "the token that stake is in, 18 decimals; absent: a new one"},
	{"supply", "TOKENS", false,
	 "of the new token, all of it the payer's; 1000000000"},
	OPTION_RETRY,
	OPTION_RECOVERY,
	OPTION_SILENCE,
	OPTION_NOTICE,
	{"second-chain", NULL, false,
	 "its vault takes no stake; so, too, where node or configuration have "
	 "another main chain"},
	{"finality-depth", "N", false,
	 "blocks after which one is final, where the chain does not tell"},
	{"config", "FILE", false,
	 "where the chain is added; config.yaml in the data directory"},
	OPTION_FEE_CAP,
	OPTIONS_END};
static const struct cli_option CHAIN_DOCTOR_OPTIONS[] = {OPTION_ENDPOINT,
							 OPTIONS_END};
static const struct cli_option CHAIN_UPGRADE_OPTIONS[] = {
	OPTION_ENDPOINT,
	{"payer", "KEY", false, "the funded EVM key that pays for it"},
	OPTION_CHAIN,
	OPTION_RETRY,
	OPTION_RECOVERY,
	OPTION_SILENCE,
	OPTION_NOTICE,
	OPTION_FEE_CAP,
	OPTIONS_END};
static const struct cli_option CHAIN_TERMS_OPTIONS[] = {
	OPTION_ENDPOINT,
	OPTION_CHAIN,
	OPTION_GATEWAY,
	{"limit", "ASSET[=AMOUNT]", true,
	 "least units a day that are not held (1.5e18, or any), of coin, "
	 "token, stake or a token's address; at first 0"},
	{"delay", "TIME", false,
	 "so long more than that is held, or none; with the first limit 2d"},
	{"guards", "GROUP", false,
	 "who may stop what is held; with the first limit the council"},
	OPTION_RETRY,
	OPTION_RECOVERY,
	OPTION_SILENCE,
	OPTION_NOTICE,
	OPTIONS_END};
static const struct cli_option CHAIN_STOP_OPTIONS[] = {
	OPTION_ENDPOINT,
	OPTION_CHAIN,
	OPTION_GATEWAY,
	{"from", "KEY", false, "the guard's EVM key, with coins for gas"},
	OPTION_FEE_CAP,
	OPTIONS_END};
static const struct cli_option CHAIN_RECOVER_OPTIONS[] = {
	OPTION_ENDPOINT,
	OPTION_CHAIN,
	OPTION_GATEWAY,
	{"from", "KEY", false,
	 "an EVM key of the recovery set, with coins for gas"},
	{"members", "FILE.csv", false,
	 "address,weight of those who are to sign; absent: the network's "
	 "validators of now"},
	{"epoch", "N", false,
	 "theirs at the gateway; absent: the network's, or with --members the "
	 "next"},
	OPTION_FEE_CAP,
	OPTIONS_END};
static const struct cli_option EXECUTIONS_OPTIONS[] = {
	{"proposal", "NUMBER", false, "only those of this proposal"},
	OPTION_LIMIT,
	OPTIONS_END};
static const struct cli_option ANCHOR_VERIFY_OPTIONS[] = {
	OPTION_ENDPOINT,
	{"gateway", "ADDRESS", false,
	 "the contract where it stands, from somebody you trust; absent: as "
	 "the node says"},
	{"epochs", "FILE", false,
	 "a later receipt or anchor, which proves the validators for this "
	 "file, too"},
	{"genesis", "FILE", false,
	 "the network's genesis; absent: that in the data directory"},
	OPTIONS_END};
static const struct cli_option PROVE_OPTIONS[] = {
	{"height", "HEIGHT", false,
	 "against the anchor of this height; absent: the latest on the chain"},
	OPTIONS_END};
static const struct cli_option DEPOSIT_OPTIONS[] = {
	{"from", "EVM-KEY", false, "whose address has the tokens, and pays"},
	OPTION_ENDPOINT,
	OPTION_FEE_CAP,
	OPTIONS_END};
static const struct cli_option BACKUP_OPTIONS[] = {
	{"with-keys", NULL, false,
	 "add the data directory's keys and the credentials in its "
	 "configuration, encrypted with a passphrase"},
	{"config", "FILE", false,
	 "the node's configuration; config.yaml in the data directory"},
	OPTIONS_END};
static const struct cli_option BUNDLE_OPTIONS[] = {
	{"config", "FILE", false,
	 "the node's configuration; config.yaml in the data directory"},
	{"log", "FILE", false,
	 "the node's log; log_file, or else the service's journal"},
	OPTIONS_END};
static const struct cli_option BACKUP_VERIFY_OPTIONS[] = {
	{"genesis-hash", "HASH", false, "the network that it must be of"},
	{"with-keys", NULL, false, "also that the passphrase opens its keys"},
	{"full", NULL, false,
	 "also the history before its snapshot, as db check does"},
	OPTIONS_END};
static const struct cli_option RESTORE_OPTIONS[] = {
	{"genesis-hash", "HASH", false, "the network that it must be of"},
	{"without-keys", NULL, false, "do not take the keys that it holds"},
	{"replace", NULL, false,
	 "put a store that is there aside, into db/before-restore"},
	OPTION_ENCRYPT,
	OPTIONS_END};
static const struct cli_option PASSWD_OPTIONS[] = {
	{"new-passphrase-file", "FILE", false, "read the new one there"},
	{"remove", NULL, false, "leave the key without a passphrase"},
	OPTIONS_END};
static const struct cli_option DB_WIPE_OPTIONS[] = {
	{"full", NULL, false,
	 "the next start replays all blocks, and takes no snapshot"},
	OPTIONS_END};

static const struct cli_option RULES_OPTIONS[] = {
	{"job", "NAME", false, "the job that scrapes the nodes; bcai-gov"},
	{"runbook", "URL", false, "where the alerts' links find runbook.md"},
	{"drill", "SECONDS", false, "to rehearse: no rule waits longer"},
	OPTIONS_END};
static const struct cli_option DASHBOARD_OPTIONS[] = {
	{"port", "N", false, "of 127.0.0.1; any free one"}, OPTIONS_END};
static const struct cli_option WATCH_OPTIONS[] = {
	{"from", "HEIGHT[.POSITION]", false,
	 "begin with that block, or with that event of it"},
	{"count", "N", false, "end after N events"},
	{"no-names", NULL, false,
	 "look up no names and titles: for thousands of events a second"},
	OPTIONS_END};
static const struct cli_option EXPORT_POSTGRES_OPTIONS[] = {
	{"schema", "NAME", false, "where the tables are; bcai"},
	{"once", NULL, false, "catch up with the node and end"},
	{"from", "HEIGHT", false, "begin a new schema's history there; 1"},
	{"no-contents", NULL, false,
	 "do not ask what each transaction says: faster, above all with "
	 "--node"},
	OPTIONS_END};
static const struct cli_option REPLAY_OPTIONS[] = {
	{"titles", "FILE.csv", false, "titles of the proposals, by number"},
	{"dir", "DIR", false, "start the network there and leave it"},
	{"validators", "N", false, "validators of that network; 4"},
	{"network", "DIR", false, "use the running network of testnet up"},
	{"seed", "TEXT", false, "what the voters' keys are derived from"},
	{"independent", NULL, false,
	 "all proposals at once, an account for each ballot: faster, but no "
	 "voter has a history"},
	{"voters-file", "FILE.csv", false,
	 "only write the voters as testnet up --voters takes them"},
	OPTIONS_END};
static const struct cli_option LOAD_OPTIONS[] = {
	{"network", "DIR", false,
	 "use the running network of testnet up or load; absent: start one"},
	{"validators", "N", false, "validators of the started network; 4"},
	{"dir", "DIR", false,
	 "start the network there, and leave it running; absent: it is "
	 "removed at the end"},
	{"clients", "C", false, "accounts that sign; 500"},
	{"bystanders", "N", false,
	 "further accounts of a started network, that do not vote; 0"},
	{"delegating", "N", false,
	 "of these, how many delegate to one in fifty of those that sign; 0"},
	{"rate", "R", false, "transactions a second; 0: as many as go"},
	{"seconds", "S", false, "for how long; 10"},
	{"txs", "N", false, "transactions, at most; rate times seconds"},
	{"ballots-per-tx", "K", false, "ballots in each, 1 to 128; 1"},
	{"http", NULL, false,
	 "the clients are people who listen, read and vote once in the web app "
	 "of an observer, an hour pressed into --seconds; then 10,000 and 60 "
	 "by default"},
	{"tls", NULL, false, "with --http: over TLS"},
	{"slow-readers", "N", false,
	 "with --http: further streams that ask for all events and read none; "
	 "0"},
	{"in-flight", "N", false, "most unanswered at a time; 4096"},
	{"limit", NULL, false,
	 "measure also how fast this machine verifies these signatures when "
	 "it does nothing else"},
	OPTIONS_END};

static const struct cli_option *const COMMAND_OPTIONS[CLI_COMMAND_COUNT] = {
	[CLI_INIT] = INIT_OPTIONS,
	[CLI_JOIN] = JOIN_OPTIONS,
	[CLI_GENESIS_ENTRY] = ENTRY_OPTIONS,
	[CLI_GENESIS_MAKE] = MAKE_OPTIONS,
	[CLI_GENESIS_SHOW] = SHOW_OPTIONS,
	[CLI_PARAMS] = PARAMS_OPTIONS,
	[CLI_TESTNET_UP] = UP_OPTIONS,
	[CLI_TESTNET_DOWN] = DOWN_OPTIONS,
	[CLI_TESTNET_STATUS] = DIR_OPTIONS,
	[CLI_TESTNET_KILL] = DIR_OPTIONS,
	[CLI_TESTNET_START] = DIR_OPTIONS,
	[CLI_TESTNET_LOGS] = LOGS_OPTIONS,
	[CLI_STATUS] = STATUS_OPTIONS,
	[CLI_PEER_BAN] = BAN_OPTIONS,
	[CLI_PROPOSAL_LIST] = PROPOSALS_OPTIONS,
	[CLI_PROPOSAL_SUBMIT] = PROPOSE_OPTIONS,
	[CLI_PROPOSAL_PUBLISH] = SIGN_OPTIONS,
	[CLI_PROPOSAL_AMEND] = AMEND_OPTIONS,
	[CLI_PROPOSAL_CANCEL] = REASON_OPTIONS,
	[CLI_VOTE] = VOTE_OPTIONS,
	[CLI_PROPOSAL_VETO] = REASON_OPTIONS,
	[CLI_COUNCIL_LIST] = LIST_OPTIONS,
	[CLI_COUNCIL_ACT] = COUNCIL_ACT_OPTIONS,
	[CLI_COUNCIL_APPROVE] = SIGN_OPTIONS,
	[CLI_VOTE_LIST] = LIST_OPTIONS,
	[CLI_DELEGATE_SET] = DELEGATE_OPTIONS,
	[CLI_DELEGATE_CLEAR] = CLEAR_OPTIONS,
	[CLI_DELEGATE_LIST] = DELEGATIONS_OPTIONS,
	[CLI_STAKE_TRANSFER] = SIGN_OPTIONS,
	[CLI_VOTER_AGENDA] = LIST_OPTIONS,
	[CLI_DELEGATES] = LIST_OPTIONS,
	[CLI_TREASURY] = LIST_OPTIONS,
	[CLI_VOTER_BALLOTS] = LIST_OPTIONS,
	[CLI_VOTER_LIST] = VOTERS_OPTIONS,
	[CLI_MEMBERS_LIST] = MEMBERS_LIST_OPTIONS,
	[CLI_MEMBERS_ACTS] = MEMBERS_ACTS_OPTIONS,
	[CLI_MEMBERS_INVITE] = MEMBERS_INVITE_OPTIONS,
	[CLI_MEMBERS_WITHDRAW] = REASON_OPTIONS,
	[CLI_MEMBERS_ACCEPT] = MEMBERS_ACCEPT_OPTIONS,
	[CLI_MEMBERS_NAME] = MEMBERS_NAME_OPTIONS,
	[CLI_MEMBERS_GUARDIANS] = MEMBERS_GUARDIANS_OPTIONS,
	[CLI_MEMBERS_RECOVER] = MEMBERS_RECOVER_OPTIONS,
	[CLI_MEMBERS_APPROVE] = SIGN_OPTIONS,
	[CLI_MEMBERS_OBJECT] = SIGN_OPTIONS,
	[CLI_MEMBERS_EXCLUDE] = REASON_OPTIONS,
	[CLI_MEMBERS_LEAVE] = SIGN_OPTIONS,
	[CLI_MEMBERS_APPEAL] = MEMBERS_APPEAL_OPTIONS,
	[CLI_TALLY] = TALLY_OPTIONS,
	[CLI_VALIDATORS] = VALIDATORS_OPTIONS,
	[CLI_VALIDATOR_DECLARE] = DECLARE_OPTIONS,
	[CLI_VALIDATOR_REPLACE_KEY] = REPLACE_OPTIONS,
	[CLI_VALIDATOR_LEAVE] = LEAVE_OPTIONS,
	[CLI_ALERTS] = ALERTS_OPTIONS,
	[CLI_RECEIPT_GET] = RECEIPT_OPTIONS,
	[CLI_RECEIPT_VERIFY] = VERIFY_OPTIONS,
	[CLI_TX_DECODE] = DECODE_OPTIONS,
	[CLI_TX_SUBMIT] = DECODE_OPTIONS, /* for --dry-run, which decodes */
	[CLI_AUDIT_TAIL] = TAIL_OPTIONS,
	[CLI_EVIDENCE] = LIST_OPTIONS,
	[CLI_KEY_NEW] = KEY_OPTIONS,
	[CLI_KEY_IMPORT] = KEY_OPTIONS,
	[CLI_BACKUP_CREATE] = BACKUP_OPTIONS,
	[CLI_DEBUG_BUNDLE] = BUNDLE_OPTIONS,
	[CLI_BACKUP_VERIFY] = BACKUP_VERIFY_OPTIONS,
	[CLI_RESTORE] = RESTORE_OPTIONS,
	[CLI_KEY_PASSWD] = PASSWD_OPTIONS,
	[CLI_KEY_LINK] = LINK_OPTIONS,
	[CLI_CHAIN_DEPLOY] = DEPLOY_OPTIONS,
	[CLI_CHAIN_DOCTOR] = CHAIN_DOCTOR_OPTIONS,
	[CLI_CHAIN_UPGRADE] = CHAIN_UPGRADE_OPTIONS,
	[CLI_CHAIN_TERMS] = CHAIN_TERMS_OPTIONS,
	[CLI_CHAIN_STOP] = CHAIN_STOP_OPTIONS,
	[CLI_CHAIN_RECOVER] = CHAIN_RECOVER_OPTIONS,
	[CLI_ANCHOR_LIST] = LIST_OPTIONS,
	[CLI_ANCHOR_GET] = RECEIPT_OPTIONS,
	[CLI_ANCHOR_VERIFY] = ANCHOR_VERIFY_OPTIONS,
	[CLI_ANCHOR_PROVE] = PROVE_OPTIONS,
	[CLI_EXECUTION_LIST] = EXECUTIONS_OPTIONS,
	[CLI_STAKE_DEPOSIT] = DEPOSIT_OPTIONS,
	[CLI_STAKE_WITHDRAW] = SIGN_OPTIONS,
	[CLI_DB_WIPE] = DB_WIPE_OPTIONS,
	[CLI_MONITOR_RULES] = RULES_OPTIONS,
	[CLI_DASHBOARD] = DASHBOARD_OPTIONS,
	[CLI_WATCH] = WATCH_OPTIONS,
	[CLI_EXPORT_POSTGRES] = EXPORT_POSTGRES_OPTIONS,
	[CLI_REPLAY] = REPLAY_OPTIONS,
	[CLI_LOAD] = LOAD_OPTIONS,
};

static struct cli_command commands[CLI_COMMAND_COUNT] = {
#define CLI_ROW(symbol, words, group, fewest, most, arguments, doc)            \
	[CLI_##symbol] = {                                                     \
		words, CLI_GROUP_##group, fewest, most, arguments, doc, NULL},
	CLI_COMMANDS(CLI_ROW)
#undef CLI_ROW
};

const struct cli_command *cli_command(enum cli_command_id id)
{
	struct cli_command *c;

	assert(id < CLI_COMMAND_COUNT);
	c = &commands[id];
	if (!c->options)
		c->options =
			COMMAND_OPTIONS[id] ? COMMAND_OPTIONS[id] : NO_OPTIONS;
	return c;
}

const struct cli_option *cli_global_options(void)
{
	return GLOBAL_OPTIONS;
}

const char *cli_group_title(enum cli_group group)
{
	static const char *const TITLES[CLI_GROUP_COUNT] = {
#define CLI_GROUP_TITLE(symbol, title) title,
		CLI_GROUPS(CLI_GROUP_TITLE)
#undef CLI_GROUP_TITLE
	};

	assert(group < CLI_GROUP_COUNT);
	return TITLES[group];
}
