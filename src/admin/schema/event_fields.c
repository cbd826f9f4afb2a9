/* What events tell. */
#include "admin/schema/results.h"

#include "base/assert.h"

static const struct rpc_field BLOCK_EVENT[] = {
	{"", "event", ""},
	{"hash", "hash", ""},
	{"txs", "number", "transactions that took effect"},
	FIELDS_END};

static const struct rpc_field TX_EVENT[] = {
	{"", "event", ""},
	{"account", "hash", "who signed it"},
	{"index", "number", "its place among the results of the block, from 0"},
	{"result", "outcome", ""},
	FIELDS_END};

static const struct rpc_field PROPOSAL_EVENT[] = {
	{"", "event", ""},
	{"proposal", "number", ""},
	{"state", "string", "as of a proposal"},
	{"reason", "string or absent",
	 "amended: its texts are others; end moved: voting ends at another "
	 "time"},
	{"voting_end_ms", "time or absent", "then: when"},
	FIELDS_END};

static const struct rpc_field BALLOT_EVENT[] = {
	{"", "event", ""},
	{"proposal", "number", ""},
	{"account", "hash", ""},
	{"choice", "string", "for, against or abstain"},
	FIELDS_END};

static const struct rpc_field DELEGATION_EVENT[] = {
	{"", "event", ""}, {"account", "hash", ""}, FIELDS_END};

static const struct rpc_field TRANSFER_EVENT[] = {
	{"", "event", ""},
	{"account", "hash", "from whom"},
	{"to", "hash", ""},
	{"amount", "decimal", "micro-tokens"},
	FIELDS_END};

static const struct rpc_field MATURITY_EVENT[] = {
	{"", "event", ""},
	{"lots", "number", "how many parts of it"},
	{"amount", "decimal", "micro-tokens in all"},
	FIELDS_END};

static const struct rpc_field DEPOSIT_EVENT[] = {
	{"", "event", ""},
	{"proposal", "number", ""},
	{"account", "hash", "whose it is"},
	{"what", "string", "locked, returned or burnt"},
	{"amount", "decimal", "micro-tokens"},
	FIELDS_END};

static const struct rpc_field VETO_EVENT[] = {
	{"", "event", ""},
	{"proposal", "number", ""},
	{"account", "hash", ""},
	{"vetoes", "decimal", "how many there are now"},
	FIELDS_END};

static const struct rpc_field ACT_EVENT[] = {
	{"", "event", ""},
	{"act", "number", ""},
	{"state", "string", "open, delayed, done, failed or expired"},
	{"author", "hash", ""},
	{"ratification", "number or absent",
	 "the proposal with which the voters decide on it"},
	FIELDS_END};

static const struct rpc_field REGISTER_EVENT[] = {
	{"", "event", ""},
	{"act", "number", "of the register"},
	{"state", "string",
	 "open, delayed, done, failed, expired, objected, retracted or "
	 "overturned"},
	{"account", "hash", "whom the act concerns, or else its author"},
	FIELDS_END};

static const struct rpc_field MEMBER_EVENT[] = {
	{"", "event", ""},
	{"account", "hash", ""},
	{"step", "string",
	 "joined, named, guardians, key, excluded, left or restored"},
	{"act", "number or absent", "the act of the register that did it"},
	FIELDS_END};

static const struct rpc_field CHAIN_EVENT[] = {
	{"", "event", ""},
	{"what", "string",
	 "chain: it is open; batch: of a chain batch; anchor; stake_in: a "
	 "deposit; stake_out: a withdrawal, or a deposit that goes back"},
	{"step", "string or absent",
	 "made, certified, cancelling, executed, failed, cancelled or skipped; "
	 "of stake_out waiting, leaving, released or returned"},
	{"number", "decimal",
	 "the chain's id, the nonce of the chain batch, the anchor's height, "
	 "or micro-tokens"},
	{"proposal", "number or absent", "that the chain batch carries out"},
	{"account", "hash or absent",
	 "who opened the chain with its word, whose proposal it is, or whose "
	 "stake"},
	FIELDS_END};

static const struct rpc_field EPOCH_EVENT[] = {
	{"", "event", ""}, {"epoch", "decimal", "its number"}, FIELDS_END};

static const struct rpc_field PARAMETER_EVENT[] = {
	{"", "event", ""},
	{"name", "string", ""},
	{"value", "decimal", "from now on"},
	FIELDS_END};

static const struct rpc_field REPUTATION_EVENT[] = {
	{"", "event", ""},
	{"account", "hash", ""},
	{"amount", "decimal", "milli-points"},
	FIELDS_END};

static const struct rpc_field SETTING_EVENT[] = {
	{"", "event", ""},
	{"what", "string", "the kind of the action, or what validators do"},
	{"account", "hash or absent",
	 "who proposed it; who leaves, or is taken out"},
	{"epoch", "decimal or absent", "of consensus, of validators"},
	FIELDS_END};

static const struct rpc_field ALERT_EVENT[] = {
	{"", "event", ""},
	{"alert", "number or null", "as in alert.list; so the next two"},
	{"kind", "string", ""},
	{"proposal", "number or null", ""},
	{"account", "hash or null", "the first that it names"},
	FIELDS_END};

static const struct rpc_field CHECKPOINT_EVENT[] = {
	{"", "event", ""}, {"state_root", "hash", ""}, FIELDS_END};

static const struct rpc_field PEER_EVENT[] = {{"", "event", ""},
					      {"node_id", "hash", "the peer"},
					      {"what", "string", "up or down"},
					      FIELDS_END};

static const struct rpc_field EVIDENCE_EVENT[] = {
	{"", "event", ""},
	{"signer", "hash", "the validator"},
	{"kind", "string", "as in evidence.list"},
	FIELDS_END};

static const struct {
	const char *doc;
	const struct rpc_field *fields;
} EVENTS[ADMIN_EVENT_TYPES] = {
	[ADMIN_EVENT_BLOCK] = {"a block is final", BLOCK_EVENT},
	[ADMIN_EVENT_TX] = {"a transaction took effect", TX_EVENT},
	[ADMIN_EVENT_PROPOSAL] = {"a proposal came to another state, got other "
				  "texts or another end",
				  PROPOSAL_EVENT},
	[ADMIN_EVENT_BALLOT] = {"somebody voted", BALLOT_EVENT},
	[ADMIN_EVENT_DELEGATION] = {"an account's delegations changed",
				    DELEGATION_EVENT},
	[ADMIN_EVENT_TRANSFER] = {"stake went to another account",
				  TRANSFER_EVENT},
	[ADMIN_EVENT_MATURITY] = {"stake that had arrived counts from now on",
				  MATURITY_EVENT},
	[ADMIN_EVENT_DEPOSIT] = {"the deposit of a proposal", DEPOSIT_EVENT},
	[ADMIN_EVENT_VETO] = {"a member of the council vetoed a proposal",
			      VETO_EVENT},
	[ADMIN_EVENT_ACT] = {"an act of the council came to another state",
			     ACT_EVENT},
	[ADMIN_EVENT_REGISTER] =
		{"an act of the register came to another state",
		 REGISTER_EVENT},
	[ADMIN_EVENT_MEMBER] = {"a member's entry changed", MEMBER_EVENT},
	[ADMIN_EVENT_CHAIN] = {"what concerns an EVM chain", CHAIN_EVENT},
	[ADMIN_EVENT_EPOCH] = {"an epoch of governance began", EPOCH_EVENT},
	[ADMIN_EVENT_PARAMETER] = {"a parameter got another value",
				   PARAMETER_EVENT},
	[ADMIN_EVENT_REPUTATION] = {"an account was awarded points",
				    REPUTATION_EVENT},
	[ADMIN_EVENT_SETTING] = {"a proposal has settled something else",
				 SETTING_EVENT},
	[ADMIN_EVENT_ALERT] = {"a detector found something", ALERT_EVENT},
	[ADMIN_EVENT_CHECKPOINT] = {"a checkpoint is certified",
				    CHECKPOINT_EVENT},
	[ADMIN_EVENT_PEER] = {"a connection came up or went down", PEER_EVENT},
	[ADMIN_EVENT_EVIDENCE] = {"a validator signed what it must not",
				  EVIDENCE_EVENT},
};

const struct rpc_field *rpc_event_fields(enum admin_event_type type)
{
	assert(type < ADMIN_EVENT_TYPES);
	return EVENTS[type].fields;
}

const char *rpc_event_doc(enum admin_event_type type)
{
	assert(type < ADMIN_EVENT_TYPES);
	return EVENTS[type].doc;
}
