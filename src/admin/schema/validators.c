/* Descriptors of the methods for validators. */
#include "admin/schema/descriptor.h"

static const struct rpc_param VALIDATORS_PARAMS[] = {
	{"pending", RPC_BOOL, false,
	 "Include validators that were voted in but have not joined yet "
	 "(default: false)"},
	{"candidates", RPC_BOOL, false,
	 "Include the 256 most recently declared candidates that have not been "
	 "voted in (default: false)"},
	PARAMS_END};

#define FIELDS_MISSING                                                         \
	{"missing[]", "object or absent", UNIT_NONE,                           \
	 "Validators that do not take part in consensus; absent if there are " \
	 "none"},                                                              \
		{"missing[].node_id", "hash", UNIT_NODE,                       \
		 "Public key of the missing validator"},                       \
		{"missing[].node_id_name", "string or null", UNIT_TEXT,        \
		 "Name of the node, from the genesis or its account; null if " \
		 "it has none",                                                \
		 CSV_OMITTED},                                                 \
	{                                                                      \
		"missing[].reason", "string", UNIT_TEXT,                       \
			"Reason why the validator does not count: "            \
			"disconnected, connecting, unresponsive, not-voting, " \
			"syncing, no-sign-log, recalling, sign-log-old, "      \
			"sign-log-ahead, data-missing, disk-stalled, token, "  \
			"observer, cut-off, unconfirmed or behind-this-sentry" \
	}

static const struct rpc_field VALIDATOR_LIST_RESULT[] = {
	{"validators[].node_id", "hash", UNIT_NODE,
	 "Public key of the validator"},
	{"validators[].node_id_name", "string or null", UNIT_TEXT,
	 "Name of the node, from the genesis or its account; null if it has "
	 "none",
	 CSV_OMITTED},
	{"validators[].weight", "decimal", UNIT_WEIGHT,
	 "Current weight; 0 if the node is not in the validator set"},
	{"validators[].pending_weight", "decimal", UNIT_WEIGHT,
	 "Weight once all approved changes are in effect; 0 if the node will "
	 "not be in the validator set"},
	{"validators[].online", "boolean", UNIT_NONE,
	 "Whether the validator takes part in consensus; for a node outside "
	 "the validator set, whether it is connected"},
	{"validators[].reason", "string or absent", UNIT_TEXT,
	 "Reason why the validator does not take part, as in "
	 "`missing[].reason`; absent if it does"},
	{"validators[].last_signed_height", "decimal", UNIT_HEIGHT,
	 "Height of the latest block that this node saw the validator sign"},
	{"validators[].eth_address", "address or null", UNIT_ADDRESS,
	 "EVM address linked to the validator's account; null if it has none"},
	{"validators[].state", "string", UNIT_NONE,
	 "Membership status: validator, leaving (voted out), joining (voted "
	 "in, but not yet in the validator set) or candidate (declared, but "
	 "not voted in)"},
	{"validators[].since_epoch", "number or null", UNIT_ID,
	 "Consensus epoch since which the node has been in the validator set "
	 "without interruption; null if it is not in the set"},
	{"validators[].since_height", "decimal or null", UNIT_HEIGHT,
	 "First block of `since_epoch`, or 0 if that epoch is the genesis "
	 "epoch or has no block yet; null if the node is not in the validator "
	 "set"},
	{"validators[].protocol", "number or null", UNIT_ID,
	 "Protocol version that the validator is known to support; null if "
	 "unknown"},
	{"validators[].declared_ms", "decimal or null", UNIT_TIME,
	 "Time at which the node last declared itself ready to validate; null "
	 "if it never has"},
	{"validators[].owner", "hash or null", UNIT_ACCOUNT,
	 "Owner key, which can replace the validator's key; null if it has "
	 "none"},
	{"validators[].successor", "hash or null", UNIT_NODE,
	 "Key that replaced this key, which can never validate again; null if "
	 "it was not replaced"},
	{"validators[].height", "decimal or null", UNIT_HEIGHT,
	 "Block height that the validator has reached; null if this node "
	 "cannot reach it"},
	{"epoch", "number", UNIT_ID, "Current consensus epoch"},
	{"next_epoch", "number or null", UNIT_ID,
	 "Number of the next consensus epoch, once its validator set is fixed; "
	 "null until then"},
	{"may_fail", "number", UNIT_COUNT,
	 "Number of further validators that can fail now, in the worst case, "
	 "without halting the network; 0 if `quorum` is false or absent"},
	{"quorum", "boolean or absent", UNIT_NONE,
	 "Whether a quorum of validators is online; absent if the node "
	 "receives no votes and no peer reports them"},
	FIELDS_MISSING,
	{"duplicate_key", "boolean or absent", UNIT_NONE,
	 "True while another process uses this node's key"},
	{"may_fail_all_online", "number", UNIT_COUNT,
	 "Value of `may_fail` if all validators are online"},
	{"may_fail_next", "number", UNIT_COUNT,
	 "Value of `may_fail_all_online` once all approved changes are in "
	 "effect"},
	{"waits_for", "string or null", UNIT_NONE,
	 "Reason why an approved change of the validator set is not yet in "
	 "effect: joining (a new validator is not ready), seen (too few of the "
	 "remaining validators were seen proposing), up (too few validators of "
	 "the next set are online) or chain (signatures for the gateways are "
	 "missing); null if nothing is waiting"},
	{"offences[].node_id", "hash", UNIT_NODE,
	 "Public key of a validator with proven misbehaviour, which has lost "
	 "or will lose its weight"},
	{"offences[].node_id_name", "string or null", UNIT_TEXT,
	 "Name of the node, from the genesis or its account; null if it has "
	 "none",
	 CSV_OMITTED},
	{"offences[].kind", "evidence_kind", UNIT_NONE,
	 "Kind of misbehaviour, as in `evidence.list`"},
	{"offences[].epoch", "number", UNIT_ID,
	 "Consensus epoch in which the misbehaviour occurred"},
	{"offences[].view", "decimal", UNIT_ID,
	 "View in which the misbehaviour occurred; for a false vouch, the "
	 "sequence number of the transaction batch"},
	{"offences[].height", "decimal", UNIT_HEIGHT,
	 "Height of the block that contains the evidence"},
	{"offences[].out_epoch", "number or null", UNIT_ID,
	 "First consensus epoch without the offender; null if the other "
	 "validators cannot continue without it"},
	{"checkpoint_height", "decimal or null", UNIT_HEIGHT,
	 "Height of the latest checkpoint to which a validator declaration can "
	 "refer; null if there is none"},
	{"checkpoint", "hash or null", UNIT_ID,
	 "Digest of the checkpoint at `checkpoint_height`; null if there is "
	 "none"},
	{"control_proposals[]", "object or absent", UNIT_NONE,
	 "Open and recently passed proposals that change the control of the "
	 "network, the most serious first and at most 32 of each kind; absent "
	 "if there are none, over HTTP, and until the node has caught up"},
	{"control_proposals[].proposal", "number or absent", UNIT_ID,
	 "Number of the proposal"},
	{"control_proposals[].kind", "string or absent", UNIT_NONE,
	 "Its most serious change: two-thirds-of-weight, one-third-of-weight, "
	 "validators, protocol, voting-rules, council, registrars or trustees"},
	{"control_proposals[].text", "string or absent", UNIT_TEXT,
	 "Description of its changes and its next deadline"},
	{"control_proposals_total", "number or absent", UNIT_COUNT,
	 "Number of such proposals, including those that are not listed"},
	FIELDS_END};

RPC_METHOD(VALIDATOR_LIST, "validator.list", RPC_READ, RPC_PUBLIC,
	   .doc = "List the current validator set and, optionally, pending "
		  "validators and candidates.",
	   .params = VALIDATORS_PARAMS, .result = VALIDATOR_LIST_RESULT,
	   .errors = RPC_NO_ERRORS, .in_dashboard = true);

static const struct rpc_param CAN_STOP_PARAMS[] = {
	{"max_age_ms", RPC_NUMBER, false,
	 "Count only validators that voted or reported within this time "
	 "(default: 10000)"},
	PARAMS_END};

static const struct rpc_field VALIDATOR_CAN_STOP_RESULT[] = {
	{"can_stop", "boolean", UNIT_NONE,
	 "Whether the current validator set, and the next set if it is "
	 "decided, have a quorum without this node. Also true for a duplicate "
	 "process that signs nothing while the other process signs. False "
	 "while a hidden vote cannot spare the node as a trustee"},
	{"unconfirmed", "boolean", UNIT_NONE,
	 "Whether `can_stop` is false only because validators were not heard "
	 "within `max_age_ms`, so that a later request may succeed"},
	{"observer", "boolean or absent", UNIT_NONE,
	 "True if the node is an observer, also in the next validator set, so "
	 "that stopping it does not affect the quorum"},
	{"text", "string", UNIT_TEXT,
	 "Human-readable explanation of the result"},
	FIELDS_MISSING,
	{"trustee", "string or absent", UNIT_TEXT,
	 "Present if the node is a trustee of a running hidden vote: the most "
	 "urgent vote, its spare trustees, and those that are awaited or "
	 "unavailable"},
	{"trustee_needed", "boolean or absent", UNIT_NONE,
	 "Whether a hidden vote has too few available trustees without this "
	 "node, so that the node must return with its seeds"},
	{"can_restart", "boolean or absent", UNIT_NONE,
	 "True if `can_stop` is false only because a hidden vote needs this "
	 "node when voting ends, so that a restart is harmless"},
	FIELDS_END};

RPC_METHOD(
	VALIDATOR_CAN_STOP, "validator.can_stop", RPC_READ, RPC_PRIVATE,
	.doc = "Report whether the network keeps its quorum without this node.",
	.params = CAN_STOP_PARAMS, .result = VALIDATOR_CAN_STOP_RESULT,
	.errors = RPC_NO_ERRORS);

static const struct rpc_param HISTORY_PARAMS[] = {
	{"epoch", RPC_NUMBER, false,
	 "Newest consensus epoch to return (default: the latest)"},
	{"proofs", RPC_BOOL, false,
	 "Include the proof of each validator set (default: false)"},
	PARAM_LIMIT,
	PARAM_CURSOR,
	PARAMS_END};

static const struct rpc_field VALIDATOR_HISTORY_RESULT[] = {
	{"epochs[].epoch", "decimal", UNIT_ID, "Consensus epoch"},
	{"epochs[].first_height", "decimal", UNIT_HEIGHT,
	 "Height of the first block of the epoch; 0 if the epoch has not "
	 "started"},
	{"epochs[].decided_ms", "time or null", UNIT_TIME,
	 "Time at which the epoch's validator set was fixed; null for the "
	 "genesis set"},
	{"epochs[].validators[].node_id", "hash", UNIT_NODE,
	 "Public key of the validator"},
	{"epochs[].validators[].weight", "decimal", UNIT_WEIGHT,
	 "Weight of the validator in the epoch"},
	{"epochs[].changes[].node_id", "hash", UNIT_NODE,
	 "Public key of a validator whose weight differs from the previous "
	 "epoch"},
	{"epochs[].changes[].node_id_name", "string or null", UNIT_TEXT,
	 "Name of the node, from the genesis or its account; null if it has "
	 "none",
	 CSV_OMITTED},
	{"epochs[].changes[].from", "decimal", UNIT_WEIGHT,
	 "Weight in the previous epoch; 0 if the validator joined"},
	{"epochs[].changes[].to", "decimal", UNIT_WEIGHT,
	 "Weight in this epoch; 0 if the validator left"},
	{"epochs[].proof", "hex or null or absent", UNIT_NONE,
	 "Proof of the epoch's validator set (ledger.md 7.9); null for the "
	 "genesis epoch and for an epoch that has not started; absent unless "
	 "`proofs` is set"},
	{"cursor", "decimal or null", UNIT_ID,
	 "Cursor for the next page; null on the last page"},
	FIELDS_END};

RPC_METHOD(VALIDATOR_HISTORY, "validator.history", RPC_READ, RPC_PUBLIC,
	   .doc = "List the validator set of each consensus epoch, newest "
		  "first. With `proofs`, a client can verify each set starting "
		  "from the genesis.",
	   .params = HISTORY_PARAMS, .result = VALIDATOR_HISTORY_RESULT,
	   .errors = RPC_ERRORS(ERR_DATA_DAMAGED));

static const struct rpc_param AVAILABILITY_PARAMS[] = {
	{"period_ms", RPC_NUMBER, false,
	 "Length of the period, at most 366 days; over HTTP, at least a day "
	 "(default: 30 days)"},
	{"until_ms", RPC_NUMBER, false,
	 "End of the period; not accepted over HTTP (default: the time of the "
	 "last finalised block)"},
	PARAMS_END};

static const struct rpc_field VALIDATOR_AVAILABILITY_RESULT[] = {
	{"validators[].node_id", "hash", UNIT_NODE,
	 "Public key of a node that was a validator in the period; only the "
	 "512 most recent are listed"},
	{"validators[].node_id_name", "string or null", UNIT_TEXT,
	 "Name of the node, from the genesis or its account; null if it has "
	 "none",
	 CSV_OMITTED},
	{"validators[].availability_ppm", "number or null", UNIT_PPM,
	 "Share of `measured_ms` in which the validator filled its turns as "
	 "leader, in millionths; null if no time was measured"},
	{"validators[].measured_ms", "decimal", UNIT_DURATION,
	 "Time in which the node was a validator, without halts, missing "
	 "blocks and the time before its first turn in each consensus epoch"},
	{"validators[].unavailable_ms", "decimal", UNIT_DURATION,
	 "Part of `measured_ms` in which the validator's latest turn as leader "
	 "had produced no finalised block"},
	{"period_start_ms", "time", UNIT_TIME,
	 "Start of the period, or the time of the genesis if that is later"},
	{"period_end_ms", "time", UNIT_TIME,
	 "End of the period, or the time of the last finalised block if that "
	 "is earlier"},
	{"halts", "number", UNIT_COUNT,
	 "Number of halts of the network that overlap the period"},
	{"network_halted_ms", "decimal", UNIT_DURATION,
	 "Time of the period in which the network was halted"},
	{"missing_blocks_ms", "decimal", UNIT_DURATION,
	 "Time at the start of the period for which this node has no blocks, "
	 "because it pruned them or joined by state sync"},
	FIELDS_END};

RPC_METHOD(VALIDATOR_AVAILABILITY, "validator.availability", RPC_READ,
	   RPC_PUBLIC,
	   .doc = "Return the share of time in which each validator filled its "
		  "turns as leader, derived from finalised blocks. If reading "
		  "the blocks takes more than 20 s, the error is `not_ready`, "
		  "and a repeated request continues the work.",
	   .params = AVAILABILITY_PARAMS,
	   .result = VALIDATOR_AVAILABILITY_RESULT,
	   .errors = RPC_ERRORS(ERR_NOT_READY, ERR_BUSY, ERR_TIMEOUT,
				ERR_DATA_DAMAGED, ERR_IO),
	   .in_dashboard = true);

static const struct rpc_param PAGE_PARAMS[] = {PARAM_LIMIT, PARAM_CURSOR,
					       PARAMS_END};

static const struct rpc_field EVIDENCE_LIST_RESULT[] = {
	{"evidence[].id", "hash", UNIT_ID, "ID of the evidence"},
	{"evidence[].kind", "evidence_kind", UNIT_NONE,
	 "Kind of misbehaviour: two_proposals, two_notarize, two_finalize, "
	 "nullify_finalize, invalid_batch or false_vouch"},
	{"evidence[].signer", "hash", UNIT_NODE,
	 "Public key of the offending validator", CSV_WITH_NAME},
	{"evidence[].signer_name", "string or null", UNIT_TEXT,
	 "Name of the node, from the genesis or its account; null if it has "
	 "none"},
	{"evidence[].epoch", "decimal", UNIT_ID,
	 "Consensus epoch in which the misbehaviour occurred"},
	{"evidence[].view", "decimal", UNIT_ID,
	 "View in which the misbehaviour occurred; for invalid_batch and "
	 "false_vouch, the sequence number of the transaction batch"},
	{"evidence[].height", "decimal", UNIT_HEIGHT,
	 "Height of the block that contains the evidence; 0 if no block "
	 "contains it"},
	{"evidence[].out_epoch", "number or null", UNIT_ID,
	 "First consensus epoch from which this evidence excludes the "
	 "validator; null if it caused no removal"},
	{"cursor", "decimal or null", UNIT_ID,
	 "Cursor for the next page; null on the last page"},
	FIELDS_END};

RPC_METHOD(EVIDENCE_LIST, "evidence.list", RPC_READ, RPC_PUBLIC,
	   .doc = "List the evidence of validator misbehaviour that this node "
		  "has.",
	   .params = PAGE_PARAMS, .result = EVIDENCE_LIST_RESULT,
	   .errors = RPC_NO_ERRORS, .in_dashboard = true);
