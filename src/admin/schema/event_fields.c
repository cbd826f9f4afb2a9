/* Descriptions and field tables of the event types. */
#include "admin/schema/results.h"

#include "admin/schema/election_fields.h"
#include "base/assert.h"

#include <string.h>

static const struct rpc_field BLOCK_EVENT[] = {
	{"", "event", UNIT_NONE, ""},
	{"hash", "hash", UNIT_ID, "Hash of the block"},
	{"txs", "number", UNIT_COUNT,
	 "Number of transactions that the block applied"},
	FIELDS_END};

static const struct rpc_field TX_EVENT[] = {
	{"", "event", UNIT_NONE, ""},
	{"account", "hash", UNIT_ACCOUNT,
	 "Public key of the account that signed the transaction"},
	{"index", "number", UNIT_ID,
	 "Position of the transaction among the results of its block, from 0"},
	{"result", "outcome", UNIT_NONE, "Result of the transaction"},
	FIELDS_END};

static const struct rpc_field PROPOSAL_EVENT[] = {
	{"", "event", UNIT_NONE, ""},
	{"proposal", "number", UNIT_ID, "Proposal number"},
	{"state", "proposal_state", UNIT_NONE,
	 "Proposal state, as in the `proposal` object"},
	{"reason", "string or absent", UNIT_TEXT,
	 "Change other than a change of state: \"amended\" (the text changed), "
	 "\"end moved\" (the end of voting changed), \"consent accepted\", "
	 "\"consent declined\" or \"counted\" (the count of an election "
	 "ended). A hidden vote also has \"key generation\", \"key "
	 "generated\", \"trustee absent\", \"trustee barred\", \"turn "
	 "abandoned\", \"seed lost\", \"shuffle verified\", \"decryption "
	 "verified\" and "
	 "\"opening "
	 "ballots\". Otherwise absent"},
	{"voting_end_ms", "time or absent", UNIT_TIME,
	 "New end of voting; present only if `reason` is \"end moved\""},
	{"election", "boolean or absent", UNIT_NONE,
	 "True if the proposal is an election and not a draft; `election.get` "
	 "returns its options and winners"},
	{"account", "hash or absent", UNIT_ACCOUNT,
	 "Public key of the candidate for a consent, or of the trustee that is "
	 "absent or barred; otherwise absent"},
	{"option", "number or absent", UNIT_ID,
	 "Number of the candidate's option; present only for a consent"},
	{"advisory", "boolean or absent", UNIT_NONE,
	 "True from the end of voting if too few members attended for a motion "
	 "from the floor to be binding"},
	FIELDS_END};

static const struct rpc_field BALLOT_EVENT[] = {
	{"", "event", UNIT_NONE, ""},
	{"proposal", "number", UNIT_ID, "Proposal number"},
	{"account", "hash", UNIT_ACCOUNT, "Public key of the voter"},
	{"choice", "ballot_choice", UNIT_CHOICE,
	 "Choice on the ballot: for, against, abstain or hidden"},
	{"election", "boolean or absent", UNIT_NONE,
	 "True if the proposal is an election, in which against rejects all "
	 "options"},
	FIELD_MARKS(""),
	{"proxy", "hash or absent", UNIT_ACCOUNT,
	 "Public key of the proxy that cast the ballot in a secret vote",
	 CSV_WITHOUT_NAME},
	FIELDS_END};

static const struct rpc_field DELEGATION_EVENT[] = {
	{"", "event", UNIT_NONE, ""},
	{"account", "hash", UNIT_ACCOUNT,
	 "Public key of the delegating account"},
	FIELDS_END};

static const struct rpc_field TRANSFER_EVENT[] = {
	{"", "event", UNIT_NONE, ""},
	{"account", "hash", UNIT_ACCOUNT, "Public key of the sender"},
	{"to", "hash", UNIT_ACCOUNT, "Public key of the recipient",
	 CSV_WITHOUT_NAME},
	{"amount", "decimal", UNIT_TOKENS,
	 "Transferred stake, in micro-tokens"},
	FIELDS_END};

static const struct rpc_field MATURITY_EVENT[] = {
	{"", "event", UNIT_NONE, ""},
	{"lots", "number", UNIT_COUNT, "Number of stake lots that matured"},
	{"amount", "decimal", UNIT_TOKENS,
	 "Total stake that matured, in micro-tokens"},
	FIELDS_END};

static const struct rpc_field DEPOSIT_EVENT[] = {
	{"", "event", UNIT_NONE, ""},
	{"proposal", "number", UNIT_ID, "Proposal number"},
	{"account", "hash", UNIT_ACCOUNT,
	 "Public key of the account that owns the deposit"},
	{"what", "deposit_change", UNIT_NONE,
	 "Change to the deposit: locked, returned or burnt"},
	{"amount", "decimal", UNIT_TOKENS,
	 "Amount of the deposit, in micro-tokens"},
	FIELDS_END};

static const struct rpc_field VETO_EVENT[] = {
	{"", "event", UNIT_NONE, ""},
	{"proposal", "number", UNIT_ID, "Proposal number"},
	{"account", "hash", UNIT_ACCOUNT,
	 "Public key of the council member that vetoed the proposal"},
	{"vetoes", "decimal", UNIT_COUNT,
	 "Number of vetoes on the proposal, including this one"},
	FIELDS_END};

static const struct rpc_field ACT_EVENT[] = {
	{"", "event", UNIT_NONE, ""},
	{"act", "number", UNIT_ID, "Number of the council act"},
	{"state", "act_state", UNIT_NONE,
	 "New state of the act: open, delayed, done, failed or expired"},
	{"author", "hash", UNIT_ACCOUNT,
	 "Public key of the council member that proposed the act"},
	{"ratification", "number or absent", UNIT_ID,
	 "Number of the proposal in which the voters ratify the act; absent if "
	 "there is none"},
	FIELDS_END};

static const struct rpc_field REGISTER_EVENT[] = {
	{"", "event", UNIT_NONE, ""},
	{"act", "number", UNIT_ID, "Number of the register act"},
	{"state", "register_state", UNIT_NONE,
	 "New state of the act: open, delayed, done, failed, expired, "
	 "objected, retracted or overturned"},
	{"account", "hash", UNIT_ACCOUNT,
	 "Public key of the member that the act concerns or, if there is no "
	 "such member, of its author"},
	FIELDS_END};

static const struct rpc_field MEMBER_EVENT[] = {
	{"", "event", UNIT_NONE, ""},
	{"account", "hash", UNIT_ACCOUNT, "Public key of the member"},
	{"step", "member_step", UNIT_NONE,
	 "Change to the member: joined, named, guardians, key, excluded, left, "
	 "restored, wallet, withdrawn (an invitation whose author is no "
	 "longer a member), link (a new link) or access-ended (the member "
	 "stays "
	 "listed, and needs a new link)"},
	{"act", "number or absent", UNIT_ID,
	 "Number of the register act that caused the change; absent if no act "
	 "caused it"},
	FIELDS_END};

static const struct rpc_field OFFICE_EVENT[] = {
	{"", "event", UNIT_NONE, ""},
	{"office", "string", UNIT_TEXT, "Name of the office"},
	{"step", "string", UNIT_NONE,
	 "Change: defined, abolished, nominated, endorsed, unendorsed (dropped "
	 "from the list), shortlisting (began), elected, chosen (by one holder "
	 "for a vacancy), "
	 "appointed, resigned or removed"},
	{"account", "hash or absent", UNIT_ACCOUNT,
	 "Candidate or holder; absent for a change of the definition and for "
	 "shortlisting"},
	{"proposal", "number or absent", UNIT_ID,
	 "Number of the election; absent if the change concerns none"},
	FIELDS_END};

static const struct rpc_field MEETING_EVENT[] = {
	{"", "event", UNIT_NONE, ""},
	{"meeting", "number", UNIT_ID, "Number of the meeting"},
	{"step", "meeting_step", UNIT_NONE, "Change (meetings.md 6)"},
	{"item", "number or absent", UNIT_ID,
	 "Number of the proposal that the step concerns"},
	{"by", "hash or absent", UNIT_ACCOUNT,
	 "Member who took the step, or whom it concerns"},
	FIELDS_END};

static const struct rpc_field CHAIN_EVENT[] = {
	{"", "event", UNIT_NONE, ""},
	{"what", "string", UNIT_NONE,
	 "Subject of the event: chain (a chain was opened), chain_closed, "
	 "batch (a chain batch), anchor, stake_in (a stake deposit), "
	 "deposit_lost (a deposit that the chain has lost) or stake_out (a "
	 "stake withdrawal or a returned deposit)"},
	{"step", "string or absent", UNIT_NONE,
	 "Step that was reached: made, certified, cancelling, executed, "
	 "failed, cancelled, skipped, abandoned or lost; for stake_out, "
	 "waiting, leaving, released or returned; absent if the subject has no "
	 "steps"},
	{"number", "decimal", UNIT_VARIES,
	 "Value that depends on `what`: the EVM chain ID, the nonce of the "
	 "chain batch, the height of the anchor, or the stake in micro-tokens"},
	{"proposal", "number or absent", UNIT_ID,
	 "Number of the proposal that the chain batch executes; absent if "
	 "there is none"},
	{"account", "hash or absent", UNIT_ACCOUNT,
	 "Public key of the validator whose attestation opened the chain, of "
	 "the proposer, or of the owner of the stake; absent if no account is "
	 "involved"},
	FIELDS_END};

static const struct rpc_field EPOCH_EVENT[] = {
	{"", "event", UNIT_NONE, ""},
	{"epoch", "decimal", UNIT_ID, "Number of the new governance epoch"},
	FIELDS_END};

static const struct rpc_field HALT_EVENT[] = {
	{"", "event", UNIT_NONE, ""},
	{"extended_ms", "decimal", UNIT_DURATION,
	 "Time by which the deadlines moved; a "
	 "deadline with less than 10 s left moved by up to 5 s more"},
	FIELDS_END};

static const struct rpc_field PARAMETER_EVENT[] = {
	{"", "event", UNIT_NONE, ""},
	{"name", "string", UNIT_TEXT, "Parameter name"},
	{"value", "decimal", UNIT_VARIES,
	 "New value, in effect from this event on"},
	FIELDS_END};

static const struct rpc_field REPUTATION_EVENT[] = {
	{"", "event", UNIT_NONE, ""},
	{"account", "hash", UNIT_ACCOUNT, "Public key of the recipient"},
	{"amount", "decimal", UNIT_POINTS,
	 "Awarded reputation, in milli-points"},
	FIELDS_END};

static const struct rpc_field SETTING_EVENT[] = {
	{"", "event", UNIT_NONE, ""},
	{"what", "string", UNIT_NONE,
	 "Kind of the executed action, or the step in a change of the "
	 "validator set"},
	{"account", "hash or absent", UNIT_ACCOUNT,
	 "Public key of the proposer, or of the validator that leaves or is "
	 "removed; absent if no account is involved"},
	{"proposal", "number or absent", UNIT_ID,
	 "For an upgrade, the proposal that scheduled or cancelled it"},
	{"epoch", "decimal or absent", UNIT_ID,
	 "Consensus epoch to which a change of the validator set refers; "
	 "otherwise absent"},
	FIELDS_END};

static const struct rpc_field ALERT_EVENT[] = {
	{"", "event", UNIT_NONE, ""},
	{"alert", "number or null", UNIT_ID,
	 "Number of the detector alert; null if no detector raised it"},
	{"kind", "string", UNIT_NONE,
	 "Kind of alert, as in `alert.list`, or a problem that this node found "
	 "on an EVM chain, such as vault-differs"},
	{"proposal", "number or null", UNIT_ID,
	 "Number of the proposal that the alert concerns; null if there is "
	 "none"},
	{"account", "hash or null", UNIT_ACCOUNT,
	 "Public key of the first account that the alert names; null if it "
	 "names none"},
	FIELDS_END};

static const struct rpc_field CHECKPOINT_EVENT[] = {
	{"", "event", UNIT_NONE, ""},
	{"state_root", "hash", UNIT_ID, "State root of the checkpoint"},
	FIELDS_END};

static const struct rpc_field PEER_EVENT[] = {
	{"", "event", UNIT_NONE, ""},
	{"node_id", "hash", UNIT_NODE, "Public key of the peer"},
	{"what", "string", UNIT_NONE,
	 "New state of the connection: up or down"},
	FIELDS_END};

static const struct rpc_field EVIDENCE_EVENT[] = {
	{"", "event", UNIT_NONE, ""},
	{"signer", "hash", UNIT_NODE, "Public key of the offending validator",
	 CSV_WITH_NAME},
	{"kind", "evidence_kind", UNIT_NONE,
	 "Kind of misbehaviour, as in `evidence.list`"},
	FIELDS_END};

static const struct {
	const char *doc;
	const struct rpc_field *fields;
} EVENTS[ADMIN_EVENT_TYPES] = {
	[ADMIN_EVENT_BLOCK] = {"a block was finalised", BLOCK_EVENT},
	[ADMIN_EVENT_TX] = {"a transaction was applied", TX_EVENT},
	[ADMIN_EVENT_PROPOSAL] = {"a proposal changed state, was amended, or "
				  "had its end of voting moved",
				  PROPOSAL_EVENT},
	[ADMIN_EVENT_BALLOT] = {"an account cast a ballot", BALLOT_EVENT},
	[ADMIN_EVENT_DELEGATION] = {"an account's delegations changed",
				    DELEGATION_EVENT},
	[ADMIN_EVENT_TRANSFER] = {"stake was transferred to another account",
				  TRANSFER_EVENT},
	[ADMIN_EVENT_MATURITY] =
		{"stake matured and now counts as voting power",
		 MATURITY_EVENT},
	[ADMIN_EVENT_DEPOSIT] =
		{"a proposal deposit was locked, returned or burnt",
		 DEPOSIT_EVENT},
	[ADMIN_EVENT_VETO] = {"a council member vetoed a proposal", VETO_EVENT},
	[ADMIN_EVENT_ACT] = {"a council act changed state", ACT_EVENT},
	[ADMIN_EVENT_REGISTER] =
		{"an act of the membership register changed state",
		 REGISTER_EVENT},
	[ADMIN_EVENT_MEMBER] =
		{"a member's entry in the membership register changed",
		 MEMBER_EVENT},
	[ADMIN_EVENT_OFFICE] =
		{"the rules, candidates or holders of an office changed",
		 OFFICE_EVENT},
	[ADMIN_EVENT_MEETING] = {"a meeting or its agenda changed; filters by "
				 "account or proposal never omit this event",
				 MEETING_EVENT},
	[ADMIN_EVENT_CHAIN] = {"an EVM chain was opened, or a chain batch, "
			       "anchor, stake deposit or withdrawal progressed",
			       CHAIN_EVENT},
	[ADMIN_EVENT_EPOCH] = {"a governance epoch began", EPOCH_EVENT},
	[ADMIN_EVENT_HALT] = {"the network resumed after a halt and extended "
			      "its running deadlines",
			      HALT_EVENT},
	[ADMIN_EVENT_PARAMETER] = {"a parameter changed value",
				   PARAMETER_EVENT},
	[ADMIN_EVENT_REPUTATION] = {"an account was awarded reputation",
				    REPUTATION_EVENT},
	[ADMIN_EVENT_SETTING] =
		{"an action without an event type of its own was executed, or "
		 "a change of the validator set progressed",
		 SETTING_EVENT},
	[ADMIN_EVENT_ALERT] = {"a detector raised an alert", ALERT_EVENT},
	[ADMIN_EVENT_CHECKPOINT] = {"a checkpoint was certified",
				    CHECKPOINT_EVENT},
	[ADMIN_EVENT_PEER] = {"a peer connected or disconnected", PEER_EVENT},
	[ADMIN_EVENT_EVIDENCE] =
		{"the node obtained evidence of validator misbehaviour",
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

const struct rpc_field *rpc_event_fields_named(const char *type)
{
#define EVENT_NAME(symbol, name) [ADMIN_EVENT_##symbol] = (name),
	static const char *const NAMES[] = {RPC_EVENTS(EVENT_NAME)};
#undef EVENT_NAME

	for (size_t i = 0; i < ADMIN_EVENT_TYPES; i++) {
		if (strcmp(NAMES[i], type) == 0)
			return EVENTS[i].fields;
	}
	return rpc_object_fields("event");
}
