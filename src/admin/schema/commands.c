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
			"Include the state records that prove the response "   \
			"(proofs.md 3) (default: true over HTTP, except for "  \
			"lists; otherwise false)"                              \
	}

static const struct rpc_param PROOF_PARAMS[] = {PARAM_PROOF, PARAMS_END};
static const struct rpc_param NONE[] = {PARAMS_END};
static const struct rpc_param LOG_PARAMS[] = {
	{"level", RPC_STRING, true,
	 "Log level for all subsystems, or subsystem=level for one subsystem"},
	PARAMS_END};
static const struct rpc_param ADDRESS_PARAMS[] = {
	{"address", RPC_STRING, true, "Peer to add, as PUBKEY@host:port"},
	PARAMS_END};
static const struct rpc_param NODE_PARAMS[] = {
	{"node_id", RPC_HASH, true, "Public key of the peer"}, PARAMS_END};
static const struct rpc_param BAN_PARAMS[] = {
	{"node_id", RPC_HASH, true, "Public key of the peer"},
	{"for_ms", RPC_NUMBER, false,
	 "Duration of the ban in milliseconds (default: permanent)"},
	PARAMS_END};
static const struct rpc_param PAGE_PARAMS[] = {
	{"limit", RPC_NUMBER, false,
	 "Maximum number of entries per page, 1 to 200 (default: 100)"},
	{"cursor", RPC_STRING, false,
	 "The `cursor` of the previous response; omit it for the first page"},
	PARAMS_END};
static const struct rpc_param PROPOSALS_PARAMS[] = {
	{"state", RPC_STRING, false,
	 "Return only proposals in this state; open selects submitted and "
	 "voting, accepted selects all that passed and were not cancelled, and "
	 "decided adds rejected to those"},
	{"type", RPC_STRING, false, "Return only proposals of this type"},
	{"tallies", RPC_BOOL, false,
	 "Include the tally of each proposal, without proof (default: false)"},
	{"proposer", RPC_HASH, false,
	 "Return only proposals created by this account; requires sorting by "
	 "number"},
	{"not_voted_by", RPC_HASH, false,
	 "Return only proposals in voting on which this account can vote and "
	 "has not voted"},
	{"sort", RPC_STRING, false,
	 "Sort key: number, submitted, closing or turnout; proposals without a "
	 "value for the key are omitted (default: number)"},
	{"ascending", RPC_BOOL, false,
	 "Sort in ascending instead of descending order (default: false)"},
	{"limit", RPC_NUMBER, false,
	 "Maximum number of entries per page, 1 to 200 (default: 100)"},
	{"cursor", RPC_STRING, false,
	 "The `cursor` of the previous response; omit it for the first page"},
	PARAM_PROOF,
	PARAMS_END};
static const struct rpc_param PROPOSAL_PARAMS[] = {
	{"proposal", RPC_NUMBER, true, "Proposal number"},
	PARAM_PROOF,
	PARAMS_END};
static const struct rpc_param PREVIEW_PARAMS[] = {
	{"proposal", RPC_NUMBER, false,
	 "Number of the proposal whose type and actions are used; required "
	 "unless `type` is given"},
	{"type", RPC_STRING, false,
	 "Proposal type under which `actions` are evaluated; required unless "
	 "`proposal` is given"},
	{"actions", RPC_HEX, false,
	 "Encoded actions to evaluate (governance.md 11) (default: the actions "
	 "of `proposal`)"},
	PARAMS_END};
static const struct rpc_param VALIDATORS_PARAMS[] = {
	{"pending", RPC_BOOL, false,
	 "Include validators that were voted in but have not joined yet "
	 "(default: false)"},
	{"candidates", RPC_BOOL, false,
	 "Include the 256 most recently declared candidates that have not been "
	 "voted in (default: false)"},
	PARAMS_END};
static const struct rpc_param CAN_STOP_PARAMS[] = {
	{"max_age_ms", RPC_NUMBER, false,
	 "Count only validators that voted or reported within this time "
	 "(default: 10000)"},
	PARAMS_END};
static const struct rpc_param HISTORY_PARAMS[] = {
	{"epoch", RPC_NUMBER, false,
	 "Newest consensus epoch to return (default: the latest)"},
	{"proofs", RPC_BOOL, false,
	 "Include the proof of each validator set (default: false)"},
	{"limit", RPC_NUMBER, false,
	 "Maximum number of entries per page, 1 to 200 (default: 100)"},
	{"cursor", RPC_STRING, false,
	 "The `cursor` of the previous response; omit it for the first page"},
	PARAMS_END};
static const struct rpc_param CHAINS_PARAMS[] = {
	{"rotation", RPC_NUMBER, false,
	 "List up to 16 signer rotations, starting at this gateway epoch "
	 "(default: the rotations that have not reached the gateway)"},
	PARAMS_END};
static const struct rpc_param SIGNERS_PARAMS[] = {
	{"epoch", RPC_NUMBER, false,
	 "List the signers of this gateway epoch; the list is empty if the "
	 "network has not decided on them (default: the current validators)"},
	{"chain", RPC_NUMBER, false,
	 "EVM chain ID to which `epoch` refers (default: the main chain)"},
	PARAMS_END};
static const struct rpc_param ELECTION_PARAMS[] = {
	{"proposal", RPC_NUMBER, true, "Proposal number"},
	{"limit", RPC_NUMBER, false,
	 "Maximum number of rounds and of pairwise rows per page, 1 to 200 "
	 "(default: 200)"},
	{"cursor", RPC_STRING, false,
	 "The `cursor` of the previous response; omit it for the first page"},
	PARAM_PROOF,
	PARAMS_END};
static const struct rpc_param VOTES_PARAMS[] = {
	{"proposal", RPC_NUMBER, true, "Proposal number"},
	{"limit", RPC_NUMBER, false,
	 "Maximum number of entries per page, 1 to 200 (default: 100)"},
	{"cursor", RPC_STRING, false,
	 "The `cursor` of the previous response; omit it for the first page"},
	PARAM_PROOF,
	PARAMS_END};
static const struct rpc_param POWER_PARAMS[] = {
	{"account", RPC_HASH, true, "Public key of the account"},
	{"proposal", RPC_NUMBER, false,
	 "Also return the account's position on the proposal with this number"},
	PARAM_PROOF,
	PARAMS_END};
static const struct rpc_param AGENDA_PARAMS[] = {
	{"account", RPC_HASH, true, "Public key of the account"},
	{"proposal", RPC_NUMBER, false,
	 "Return only the proposal with this number, whatever its state"},
	{"tallies", RPC_BOOL, false,
	 "Include the tally of each proposal, without proof (default: false)"},
	{"limit", RPC_NUMBER, false,
	 "Maximum number of entries per page, 1 to 200 (default: 100)"},
	{"cursor", RPC_STRING, false,
	 "The `cursor` of the previous response; omit it for the first page"},
	PARAM_PROOF,
	PARAMS_END};
static const struct rpc_param BALLOT_PARAMS[] = {
	{"proposal", RPC_NUMBER, true, "Proposal number"},
	{"account", RPC_HASH, true, "Public key of the voter"},
	PARAM_PROOF,
	PARAMS_END};
static const struct rpc_param TREASURY_PARAMS[] = {
	{"limit", RPC_NUMBER, false,
	 "Maximum number of chain batches to scan for payments, 1 to 200 "
	 "(default: 100)"},
	{"cursor", RPC_STRING, false,
	 "The `cursor` of the previous response; omit it for the first page"},
	PARAMS_END};
static const struct rpc_param BALLOTS_PARAMS[] = {
	{"account", RPC_HASH, true, "Public key of the account"},
	{"limit", RPC_NUMBER, false,
	 "Maximum number of entries per page, 1 to 200 (default: 100)"},
	{"cursor", RPC_STRING, false,
	 "The `cursor` of the previous response; omit it for the first page"},
	PARAM_PROOF,
	PARAMS_END};
static const struct rpc_param DELEGATIONS_PARAMS[] = {
	{"account", RPC_HASH, true, "Public key of the account"},
	{"received", RPC_BOOL, false,
	 "List the delegations to the account instead of those that it made "
	 "(default: false)"},
	{"limit", RPC_NUMBER, false,
	 "Maximum number of entries per page with `received`, 1 to 200 "
	 "(default: 100)"},
	{"cursor", RPC_STRING, false,
	 "The `cursor` of the previous response; omit it for the first page"},
	PARAM_PROOF,
	PARAMS_END};
static const struct rpc_param VOTERS_PARAMS[] = {
	{"by", RPC_STRING, false,
	 "Sort order. With stake or reputation, the 4,096 largest accounts are "
	 "listed, and ranks may shift between pages; with index, all accounts "
	 "are listed by index (default: stake)"},
	{"limit", RPC_NUMBER, false,
	 "Maximum number of entries per page, 1 to 200 (default: 100)"},
	{"cursor", RPC_STRING, false,
	 "The `cursor` of the previous response; omit it for the first page"},
	PARAM_PROOF,
	PARAMS_END};
static const struct rpc_param MEMBERS_PARAMS[] = {
	{"state", RPC_STRING, false,
	 "Return only entries in this membership state (default: all states "
	 "except outside)"},
	{"prefix", RPC_STRING, false,
	 "Return only members whose name starts with this text, ignoring case "
	 "and accents"},
	{"search", RPC_STRING, false,
	 "Return only members whose name contains this text, ignoring case and "
	 "accents"},
	{"not_voted", RPC_NUMBER, false,
	 "Return only members who can vote on this proposal and have not "
	 "voted, including invitations that can vote once accepted; the "
	 "proposal must be in voting"},
	{"invited_by", RPC_HASH, false,
	 "Return only members whose invitation this registrar proposed or "
	 "approved"},
	{"guarded_by", RPC_HASH, false,
	 "Return only members who have this account as a guardian"},
	{"limit", RPC_NUMBER, false,
	 "Maximum number of entries per page, 1 to 200 (default: 100)"},
	{"cursor", RPC_STRING, false,
	 "The `cursor` of the previous response; omit it for the first page"},
	PARAM_PROOF,
	PARAMS_END};
static const struct rpc_param MEMBER_PARAMS[] = {
	{"account", RPC_HASH, false,
	 "Current key, former key or invitation key of the member; give either "
	 "this or `name`"},
	{"name", RPC_STRING, false,
	 "Name of the member, ignoring case; give either this or `account`"},
	{"address", RPC_STRING, false,
	 "EVM address that the account has linked; give this instead of "
	 "`account` and `name`"},
	PARAM_PROOF,
	PARAMS_END};
static const struct rpc_param REGISTER_PARAMS[] = {
	{"account", RPC_HASH, false,
	 "Return only acts that concern this account"},
	{"approver", RPC_HASH, false,
	 "Return only pending acts that this registrar or guardian can "
	 "approve"},
	{"pending", RPC_BOOL, false,
	 "Return only open and delayed acts (default: false)"},
	{"limit", RPC_NUMBER, false,
	 "Maximum number of entries per page, 1 to 200 (default: 100)"},
	{"cursor", RPC_STRING, false,
	 "The `cursor` of the previous response; omit it for the first page"},
	PARAM_PROOF,
	PARAMS_END};
#define ALERT_KIND(symbol, number, name, ...) name ", "
static const struct rpc_param ALERTS_PARAMS[] = {
	{"kind", RPC_STRING, false,
	 "Return only alerts of this kind: " DETECTORS(
		 ALERT_KIND) "equivocation"},
	{"proposal", RPC_NUMBER, false,
	 "Return only alerts about the proposal with this number"},
	{"from_height", RPC_NUMBER, false,
	 "Return only alerts raised at this height or later"},
	{"limit", RPC_NUMBER, false,
	 "Maximum number of entries per page, 1 to 200 (default: 100)"},
	{"cursor", RPC_STRING, false,
	 "The `cursor` of the previous response; omit it for the first page"},
	PARAMS_END};
static const struct rpc_param ACTS_PARAMS[] = {
	{"limit", RPC_NUMBER, false,
	 "Maximum number of entries per page, 1 to 200 (default: 100)"},
	{"cursor", RPC_STRING, false,
	 "The `cursor` of the previous response; omit it for the first page"},
	PARAM_PROOF,
	PARAMS_END};
static const struct rpc_param ACT_PARAMS[] = {
	{"act", RPC_NUMBER, true, "Number of the act"},
	PARAM_PROOF,
	PARAMS_END};
static const struct rpc_param ACCOUNT_PARAMS[] = {
	{"account", RPC_HASH, true, "Public key of the account"},
	PARAM_PROOF,
	PARAMS_END};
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
static const struct rpc_param TX_PARAMS[] = {
	{"tx", RPC_HASH, true, "Transaction ID"}, PARAMS_END};
static const struct rpc_param RECEIPT_PARAMS[] = {
	{"tx", RPC_HASH, true, "Transaction ID"},
	{"when", RPC_BOOL, false,
	 "Include `checkpoint_in_ms`, the time until a receipt with the result "
	 "is expected (default: false)"},
	PARAMS_END};
static const struct rpc_param FIND_PARAMS[] = {
	{"begins", RPC_STRING, true, "Prefix to match, 1 to 64 hex digits"},
	{"ends", RPC_STRING, false, "Suffix to match, 1 to 64 hex digits"},
	{"limit", RPC_NUMBER, false,
	 "Maximum number of entries per page, 1 to 200 (default: 100)"},
	{"cursor", RPC_STRING, false,
	 "The `cursor` of the previous response; omit it for the first page"},
	PARAMS_END};
static const struct rpc_param NETWORK_PARAMS[] = {
	{"file_from", RPC_NUMBER, false,
	 "Include a chunk of the genesis file, starting at this byte offset"},
	PARAM_PROOF,
	PARAMS_END};
static const struct rpc_param KEYS_PARAMS[] = {
	{"keys", RPC_STRINGS, true,
	 "Keys of the state records to prove, in hex; at most 256"},
	{"min_height", RPC_NUMBER, false,
	 "Return not_ready until the checkpoint covers the block at this "
	 "height"},
	PARAMS_END};
static const struct rpc_param CLOSED_PARAMS[] = {
	{"proposal", RPC_NUMBER, true, "Proposal number"},
	{"cursor", RPC_STRING, false,
	 "The `cursor` of the previous response; omit it for the first page"},
	PARAMS_END};
static const struct rpc_param HEIGHT_PARAMS[] = {
	{"height", RPC_NUMBER, false,
	 "Block height; 0 selects the latest (default: 0)"},
	PARAMS_END};
static const struct rpc_param COUNT_PARAMS[] = {
	{"count", RPC_NUMBER, false,
	 "Number of entries to return, 1 to 200 (default: 20)"},
	PARAMS_END};
#define EVENT_NAME(symbol, name) " " name
static const struct rpc_param EVENTS_PARAMS[] = {
	{"types", RPC_STRINGS, false,
	 "Event types to deliver (default: all). Valid types:" RPC_EVENTS(
		 EVENT_NAME)},
	{"from_height", RPC_NUMBER, false,
	 "Height of the first block whose events are delivered (default: the "
	 "next block)"},
	{"from_position", RPC_NUMBER, false,
	 "Position of the first event to deliver within the block at "
	 "`from_height` (default: 0)"},
	PARAMS_END};
static const struct rpc_param SUBSCRIPTION_PARAMS[] = {
	{"subscription", RPC_NUMBER, true,
	 "Subscription ID returned by `events.subscribe`"},
	PARAMS_END};

static const struct rpc_param EXECUTIONS_PARAMS[] = {
	{"proposal", RPC_NUMBER, false,
	 "Return only the chain batch of the proposal with this number"},
	{"limit", RPC_NUMBER, false,
	 "Maximum number of entries per page, 1 to 200 (default: 100)"},
	{"cursor", RPC_STRING, false,
	 "The `cursor` of the previous response; omit it for the first page"},
	PARAMS_END};
static const struct rpc_param BATCH_PARAMS[] = {
	{"proposal", RPC_NUMBER, false,
	 "Number of the proposal whose chain batch is selected; give either "
	 "this or both `chain` and `nonce`"},
	{"chain", RPC_NUMBER, false,
	 "EVM chain ID of the chain batch; used with `nonce`"},
	{"nonce", RPC_NUMBER, false,
	 "Nonce of the chain batch; used with `chain`"},
	PARAMS_END};
static const struct rpc_param OUTCOME_PARAMS[] = {
	{"proposal", RPC_NUMBER, true, "Proposal number"},
	{"height", RPC_NUMBER, false,
	 "Height of the anchor to prove against (default: the latest confirmed "
	 "anchor)"},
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
	[RPC_VALIDATOR_CAN_STOP] = CAN_STOP_PARAMS,
	[RPC_VALIDATOR_HISTORY] = HISTORY_PARAMS,
	[RPC_TALLY_GET] = PROPOSAL_PARAMS,
	[RPC_ELECTION_GET] = ELECTION_PARAMS,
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
	[RPC_CHAIN_MEMBERS] = SIGNERS_PARAMS,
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
	static const enum err ELECTION_ERRORS[] = {
		ERR_UNKNOWN_PROPOSAL, ERR_NOT_FOUND, ERR_NOT_READY,
		ERR_DATA_DAMAGED,     ERR_IO,	     ERR_OK};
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
	static const enum err REMOVE_ERRORS[] = {ERR_PEER_UNKNOWN, ERR_CONFIG,
						 ERR_OK};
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
		[RPC_PEER_REMOVE] = REMOVE_ERRORS,
		[RPC_PEER_BAN] = PEER_ERRORS,
		[RPC_PEER_UNBAN] = PEER_ERRORS,
		[RPC_PROPOSAL_LIST] = ACCOUNT_ERRORS,
		[RPC_PROPOSAL_GET] = PROPOSAL_ERRORS,
		[RPC_PROPOSAL_PREVIEW] = PREVIEW_ERRORS,
		[RPC_VALIDATOR_HISTORY] = HISTORY_ERRORS,
		[RPC_TALLY_GET] = PROPOSAL_ERRORS,
		[RPC_ELECTION_GET] = ELECTION_ERRORS,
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
