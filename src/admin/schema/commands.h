/* The list of the admin socket's methods, and the type of their descriptors.
 *
 * Each row has a descriptor in the file of its subject in this directory, and a
 * handler that is named after it, such as rpc_NODE_STATUS_handler. */
#ifndef BCAI_ADMIN_COMMANDS_H
#define BCAI_ADMIN_COMMANDS_H

#include "base/error.h"

#include <stdbool.h>
#include <stddef.h>

/* --- Methods of the socket --- */

enum rpc_role {
	RPC_READ,
	RPC_OPERATE, /* refused on a read-only connection */
};

/* Access over HTTP. The numbers differ from those of the roles, so that
 * RPC_METHOD() detects a role in place of an exposure. */
enum rpc_exposure {
	RPC_PRIVATE = RPC_OPERATE + 1, /* only on the sockets */
	RPC_PUBLIC, /* also for anybody over HTTP, whatever its role */
};

/* The reference and rpc.methods list the methods in this order. */
/* clang-format off */
#define RPC_METHODS(X) \
	X(NODE_STATUS) \
	X(NODE_OVERVIEW) \
	X(NODE_HEALTH) \
	X(NODE_METRICS) \
	X(NODE_ALERTS) \
	X(NODE_READY) \
	X(NODE_STOP) \
	X(CLOCK_CONFIRM) \
	X(NODE_CHECK) \
	X(BACKUP_STREAM) \
	X(BACKUP_VERIFIED) \
	X(LOG_LEVEL) \
	X(MONITOR_TEST) \
	X(PEER_LIST) \
	X(PEER_ADD) \
	X(PEER_REMOVE) \
	X(PEER_BAN) \
	X(PEER_UNBAN) \
	X(VALIDATOR_LIST) \
	X(VALIDATOR_CAN_STOP) \
	X(VALIDATOR_RECOVERY) \
	X(VALIDATOR_RESUME) \
	X(VALIDATOR_HISTORY) \
	X(VALIDATOR_AVAILABILITY) \
	X(EVIDENCE_LIST) \
	X(PROPOSAL_LIST) \
	X(PROPOSAL_GET) \
	X(PROPOSAL_PROXIES) \
	X(PROPOSAL_PREVIEW) \
	X(TALLY_GET) \
	X(ELECTION_GET) \
	X(VOTE_LIST) \
	X(PLAINTEXT_LIST) \
	X(PROXY_LIST) \
	X(VOTER_GET) \
	X(VOTER_BALLOTS) \
	X(VOTER_POWER) \
	X(VOTER_AGENDA) \
	X(VOTE_GET) \
	X(POWER_GET) \
	X(POWER_HOLDER) \
	X(POWER_REQUEST) \
	X(DELEGATE_LIST) \
	X(DELEGATION_LIST) \
	X(VOTER_LIST) \
	X(VOTER_FIND) \
	X(PARAMS_LIST) \
	X(EXPOSURE_GET) \
	X(MEMBER_LIST) \
	X(MEMBER_GET) \
	X(REGISTRARS_GET) \
	X(REGISTER_ACTS) \
	X(REGISTER_ACT) \
	X(OFFICE_LIST) \
	X(MEETING_LIST) \
	X(MEETING_GET) \
	X(MEETING_FORECAST) \
	X(MEETING_OUTLOOK) \
	X(PROPOSAL_FORECAST) \
	X(COUNCIL_GET) \
	X(COUNCIL_ACTS) \
	X(COUNCIL_ACT) \
	X(STATS_GET) \
	X(ALERT_LIST) \
	X(TX_SUBMIT) \
	X(TX_CHECK) \
	X(TX_GET) \
	X(TX_FIND) \
	X(RECEIPT_GET) \
	X(NETWORK_GET) \
	X(STATE_PROOF) \
	X(STATE_CLOSED) \
	X(STATE_BALLOTS) \
	X(STATE_SIGNATURES) \
	X(STATE_PART) \
	X(BLOCK_GET) \
	X(CHECKPOINT_GET) \
	X(CHAIN_STATUS) \
	X(CHAIN_MEMBERS) \
	X(CHAIN_ACCOUNT) \
	X(TREASURY_GET) \
	X(TREASURY_FOREIGN) \
	X(EXECUTION_LIST) \
	X(EXECUTION_SHOW) \
	X(EXECUTION_RETRY) \
	X(EXECUTION_CANCEL) \
	X(ANCHOR_LIST) \
	X(ANCHOR_STATUS) \
	X(OUTCOME_PROOF) \
	X(ACTION_SIMULATE) \
	X(DB_COMPACT) \
	X(DB_STATS) \
	X(AUDIT_TAIL) \
	X(EVENTS_SUBSCRIBE) \
	X(EVENTS_UNSUBSCRIBE) \
	X(RPC_LIST)
/* clang-format on */

/* X(symbol, name): the types of events.subscribe, ADMIN_EVENT_symbol. */
#define RPC_EVENTS(X)                                                          \
	X(BLOCK, "block")                                                      \
	X(TX, "tx")                                                            \
	X(PROPOSAL, "proposal")                                                \
	X(BALLOT, "ballot")                                                    \
	X(DELEGATION, "delegation")                                            \
	X(TRANSFER, "transfer")                                                \
	X(HALT, "halt")                                                        \
	X(MATURITY, "maturity")                                                \
	X(DEPOSIT, "deposit")                                                  \
	X(VETO, "veto")                                                        \
	X(ACT, "act")                                                          \
	X(REGISTER, "register")                                                \
	X(MEMBER, "member")                                                    \
	X(OFFICE, "office")                                                    \
	X(MEETING, "meeting")                                                  \
	X(CHAIN, "chain")                                                      \
	X(EPOCH, "epoch")                                                      \
	X(PARAMETER, "parameter")                                              \
	X(REPUTATION, "reputation")                                            \
	X(SETTING, "setting")                                                  \
	X(ALERT, "alert")                                                      \
	X(CHECKPOINT, "checkpoint")                                            \
	X(PEER, "peer")                                                        \
	X(EVIDENCE, "evidence")

enum rpc_method_id {
#define RPC_ENUM(symbol) RPC_##symbol,
	RPC_METHODS(RPC_ENUM)
#undef RPC_ENUM
		RPC_METHOD_COUNT
};

enum rpc_kind {
	RPC_STRING,
	RPC_NUMBER, /* a non-negative integer, or one in a string */
	RPC_HASH,   /* 64 hex digits */
	RPC_HEX,
	RPC_STRINGS, /* an array of strings */
	RPC_BOOL,
};

struct rpc_param {
	const char *name; /* NULL ends a list */
	enum rpc_kind kind;
	bool required;
	const char *doc;
	const char *values; /* the name of an enumeration (enums.h), or NULL */
};

struct rpc_field;

struct rpc_method {
	const char *name;
	enum rpc_role role; /* required on a socket */
	enum rpc_exposure exposure;
	bool audited;
	bool redacted;	   /* details of the host are emptied over HTTP */
	bool in_dashboard; /* the page of `bcai-gov dashboard` may call it */
	const char *doc;
	/* The lists are never NULL. */
	const struct rpc_param *params; /* ended by a NULL name */
	const struct rpc_field *result; /* ended by a NULL name */
	const enum err *errors; /* ended by ERR_OK; without the common errors */
};

const struct rpc_method *rpc_method(enum rpc_method_id id);
/* The errors that any method may answer with, ended by ERR_OK. */
const enum err *rpc_common_errors(void);
/* RPC_METHOD_COUNT when there is none. */
enum rpc_method_id rpc_method_find(const char *name, size_t size);
const char *rpc_kind_name(enum rpc_kind kind);

#endif
