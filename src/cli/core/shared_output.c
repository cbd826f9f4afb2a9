/* Declarations of the output that several commands share. */
#include "cli/core/output.h"

const struct cli_field PLAIN_OUTPUT[] = {
	OUT("name", TEXT),
	OUT_END,
};

const struct cli_field FINDING_OUTPUT[] = {
	OUT("name", TEXT),    OUT("text", TEXT), OUT("chain", ID),
	OUT("warning", NONE), OUT_END,
};

const struct cli_field REQUEST_OUTPUT[] = {
	OUT("params.node_id", NODE),   OUT("params.for_ms", DURATION),
	OUT("params.proposal", ID),    OUT("params.chain", ID),
	OUT("params.nonce", ID),       OUT("params.level", VARIES),
	OUT("params.address", VARIES), OUT_END,
};

const struct cli_field TX_OUTPUT[] = {
	OUT("page", ID),
	OUT("tx", ID),
	OUT("nonce", ID),
	OUT("proposal", ID),
	OUT("proposal_id", ID),
	OUT("ids_hash", ID),
	OUT("act", ID),
	OUT("serials", ID),
	OUT("principal", ACCOUNT),
	OUT("chain", ID),
	OUT("number", ID),
	OUT("outcome", ID),
	OUT("chain_tx", ID),
	OUT("digest", ID),
	OUT("first_sequence", ID),
	OUT("port", ID),
	OUT("protocol", ID),
	OUT("type", ID),
	OUT("of", ID),
	OUT("delegation", ID),
	OUT("account", ACCOUNT),
	OUT("target", ACCOUNT),
	OUT("owner", ACCOUNT),
	OUT("guardians[]", ACCOUNT),
	OUT_CSV("to", ACCOUNT, CSV_WITHOUT_NAME),
	OUT_CSV("member", ACCOUNT, CSV_WITHOUT_NAME),
	OUT_CSV("stake_account", ACCOUNT, CSV_WITHOUT_NAME),
	OUT("new_key", KEY),
	OUT("keys", KEY),
	OUT("old", NODE),
	OUT("address", ADDRESS),
	OUT("gateway", ADDRESS),
	OUT("treasury", ADDRESS),
	OUT("vault", ADDRESS),
	OUT("parameters", ADDRESS),
	OUT("token", ADDRESS),
	OUT("valid_until_ms", TIME),
	OUT("starts_ms", TIME),
	OUT("ends_ms", TIME),
	OUT("expires_ms", TIME),
	OUT("size", SIZE),
	OUT("amount", TOKENS),
	OUT("fee", BASE),
	OUT("first_total", TOKENS),
	OUT("block", HEIGHT),
	OUT("threshold", COUNT),
	OUT("title", TEXT),
	OUT("description", TEXT),
	OUT("reason", TEXT),
	OUT("ground", TEXT),
	OUT("office", TEXT),
	OUT("statement", TEXT),
	OUT("new_name", TEXT),
	OUT("host", NONE),
	OUT("ballots.proposal", ID),
	OUT("ballots.id", ID),
	OUT("ballots.vote_key", NONE),
	OUT("ballots.ciphertext", NONE),
	OUT("ballots.voter_index", ID),
	OUT_FROM("ballots", "ballot"),
	OUT_FROM("actions", "action"),
	OUT_FROM("revert", "action"),
	OUT_FROM("rules", "action"),
	OUT_FROM("preview", "proposal.preview"),
	OUT_FROM("simulation", "action.simulate"),
	OUT_FROM("simulation.treasury", "action.simulate:changes"),
	OUT_FROM("register_act", "register.act"),
	OUT_FROM("", "tx.get"),
	OUT_END,
};

const struct cli_field PROPOSED_OUTPUT[] = {
	OUT_GROUP("", TX_OUTPUT),   OUT("id", ID), OUT("voting_start_ms", TIME),
	OUT("voting_end_ms", TIME), OUT_END,
};

const struct cli_field KEY_OUTPUT[] = {
	OUT("name", TEXT),
	OUT("public_key", KEY),
	OUT("peer_key", KEY),
	OUT("address", ADDRESS),
	OUT_END,
};

const struct cli_field DATA_DIR_OUTPUT[] = {
	OUT("dir", NONE),     OUT("file", NONE),       OUT("chain_id", NONE),
	OUT("node_id", NODE), OUT("genesis_hash", ID), OUT_END,
};

const struct cli_field HISTORY_OUTPUT[] = {
	OUT("blocks", COUNT),
	OUT("transactions", COUNT),
	OUT("checkpoints", COUNT),
	OUT("epochs", COUNT),
	OUT("signatures", COUNT),
	OUT("unverified_blocks", COUNT),
	OUT("invalid_transactions", COUNT),
	OUT("linked_blocks", COUNT),
	OUT("closed_votes", COUNT),
	OUT("closed_ballots", COUNT),
	OUT("lacking_votes", COUNT),
	OUT("retired_records", COUNT),
	OUT("lacking_records", COUNT),
	OUT("height", HEIGHT),
	OUT("first_height", HEIGHT),
	OUT("final_height", HEIGHT),
	OUT("snapshot_height", HEIGHT),
	OUT("state_root", ID),
	OUT_END,
};

const struct cli_field BACKUP_OUTPUT[] = {
	OUT_GROUP("", HISTORY_OUTPUT),
	OUT_GROUP("", DATA_DIR_OUTPUT),
	OUT("bytes", SIZE),
	OUT("set_aside.bytes", SIZE),
	OUT("seconds", VARIES),
	OUT("hash", ID),
	OUT("made_by", NODE),
	OUT("made_ms", TIME),
	OUT("lost_from_ms", TIME),
	OUT("affected_count", COUNT),
	OUT("affected.proposal", ID),
	OUT_END,
};

static const struct cli_field SIGNERS_OUTPUT[] = {
	OUT("threshold", COUNT),
	OUT("members", ADDRESS),
	OUT_END,
};

static const struct cli_field POLICY_OUTPUT[] = {
	OUT("retry_ms", DURATION),
	OUT("delay_ms", DURATION),
	OUT("silence_ms", DURATION),
	OUT("notice_ms", DURATION),
	OUT_GROUP("guards", SIGNERS_OUTPUT),
	OUT_GROUP("recovery", SIGNERS_OUTPUT),
	OUT_END,
};

const struct cli_field GATEWAY_OUTPUT[] = {
	OUT("chain", ID),
	OUT("tx", ID),
	OUT("network", ID),
	OUT("epoch", ID),
	OUT("gateway", ADDRESS),
	OUT("wallet", ADDRESS),
	OUT("code", ADDRESS),
	OUT("members.address", ADDRESS),
	OUT("members.weight", WEIGHT),
	OUT("threshold", COUNT),
	OUT("votes", COUNT),
	OUT("from_ms", TIME),
	OUT("gas", GAS),
	OUT("fee_wei", BASE),
	OUT_GROUP("guards", SIGNERS_OUTPUT),
	OUT_GROUP("terms", POLICY_OUTPUT),
	OUT_GROUP("guards_requests.guards", SIGNERS_OUTPUT),
	OUT("guards_requests.from_ms", TIME),
	OUT("limits.name", TEXT),
	OUT("limits.asset", ADDRESS),
	OUT("limits.per_day", VARIES),
	OUT("limits.decimals", COUNT),
	OUT("guards_ready", COUNT),
	OUT("recovery_ready", COUNT),
	OUT("limits.units_per_day", BASE),
	OUT_END,
};

const struct cli_field DEPLOYMENT_OUTPUT[] = {
	OUT_GROUP("", GATEWAY_OUTPUT),
	OUT("contracts{}", ADDRESS),
	OUT("safe", ADDRESS),
	OUT("token", ADDRESS),
	OUT("trial_deposit_from", ADDRESS),
	OUT("modules", ADDRESS),
	OUT("members", COUNT),
	OUT("transactions", COUNT),
	OUT("members_hash", ID),
	OUT("start_block", HEIGHT),
	OUT_END,
};
