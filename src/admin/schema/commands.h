/* The table of the admin socket's methods.
 *
 * It feeds the server's dispatch and checks, doc/reference/rpc.md and
 * doc/reference/errors.md. A handler is named after its row, for example
 * rpc_NODE_STATUS_handler. This module holds no behaviour. */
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

/* X(symbol, name, role, audited, what it does); what it answers: results.h */
#define RPC_METHODS(X)                                                         \
	X(NODE_STATUS, "node.status", RPC_READ, false,                         \
	  "Return the node's identity, role, sync status and protocol "        \
	  "version.")                                                          \
	X(NODE_OVERVIEW, "node.overview", RPC_READ, false,                     \
	  "Return the dashboard's five summary lines and the data that they "  \
	  "are based on.")                                                     \
	X(NODE_HEALTH, "node.health", RPC_READ, false,                         \
	  "Run the node's health checks and return one row for each check.")   \
	X(NODE_METRICS, "node.metrics", RPC_READ, false,                       \
	  "Return the current values of the node's metrics "                   \
	  "(doc/reference/metrics.md).")                                       \
	X(NODE_ALERTS, "node.alerts", RPC_READ, false,                         \
	  "Return the state of each operational alert rule on this node "      \
	  "(doc/runbook.md).")                                                 \
	X(NODE_READY, "node.ready", RPC_READ, false,                           \
	  "Report whether the node is ready to serve requests: in sync and "   \
	  "part of a live network.")                                           \
	X(NODE_STOP, "node.stop", RPC_OPERATE, true,                           \
	  "Start a graceful shutdown of the node.")                            \
	X(BACKUP_STREAM, "backup.stream", RPC_OPERATE, true,                   \
	  "Pass the caller a file descriptor from which it can read a backup " \
	  "without keys (doc/spec/backup.md).")                                \
	X(BACKUP_VERIFIED, "backup.verified", RPC_OPERATE, true,               \
	  "Notify the node that the backup it sent has been written and "      \
	  "verified.")                                                         \
	X(LOG_LEVEL, "log.level", RPC_OPERATE, true,                           \
	  "Change the log level until the node restarts.")                     \
	X(MONITOR_TEST, "monitor.test", RPC_OPERATE, true,                     \
	  "Send a test alert to each configured receiver and wait for the "    \
	  "results.")                                                          \
	X(PEER_LIST, "peer.list", RPC_READ, false,                             \
	  "List the peers in the address book with their connection status.")  \
	X(PEER_ADD, "peer.add", RPC_OPERATE, true,                             \
	  "Add a peer to the address book and connect to it.")                 \
	X(PEER_REMOVE, "peer.remove", RPC_OPERATE, true,                       \
	  "Remove a peer from the address book and disconnect from it.")       \
	X(PEER_BAN, "peer.ban", RPC_OPERATE, true,                             \
	  "Ban a peer, temporarily or permanently.")                           \
	X(PEER_UNBAN, "peer.unban", RPC_OPERATE, true,                         \
	  "Lift the ban on a peer.")                                           \
	X(VALIDATOR_LIST, "validator.list", RPC_READ, false,                   \
	  "List the current validator set and, optionally, pending "           \
	  "validators and candidates.")                                        \
	X(VALIDATOR_CAN_STOP, "validator.can_stop", RPC_READ, false,           \
	  "Report whether the network keeps its quorum without this node.")    \
	X(VALIDATOR_HISTORY, "validator.history", RPC_READ, false,             \
	  "List the validator set of each consensus epoch, newest first. "     \
	  "With `proofs`, a client can verify each set starting from the "     \
	  "genesis.")                                                          \
	X(EVIDENCE_LIST, "evidence.list", RPC_READ, false,                     \
	  "List the evidence of validator misbehaviour that this node has.")   \
	X(PROPOSAL_LIST, "proposal.list", RPC_READ, false,                     \
	  "List proposals, optionally filtered by state, type, proposer or "   \
	  "missing ballot. The default order is newest first.")                \
	X(PROPOSAL_GET, "proposal.get", RPC_READ, false,                       \
	  "Return a proposal with its text, actions and tally.")               \
	X(PROPOSAL_PREVIEW, "proposal.preview", RPC_READ, false,               \
	  "Show what a proposal's actions would change if they were executed " \
	  "now.")                                                              \
	X(TALLY_GET, "tally.get", RPC_READ, false,                             \
	  "Return the current tally of a proposal.")                           \
	X(ELECTION_GET, "election.get", RPC_READ, false,                       \
	  "Return an election with its options, consents, winners and the "    \
	  "rounds of its count. The error is `not_found` for an ordinary "     \
	  "proposal.")                                                         \
	X(VOTE_LIST, "vote.list", RPC_READ, false,                             \
	  "List the counted ballots of a proposal.")                           \
	X(VOTER_GET, "voter.get", RPC_READ, false,                             \
	  "Return an account with its stake, reputation, delegations and "     \
	  "next nonce.")                                                       \
	X(VOTER_BALLOTS, "voter.ballots", RPC_READ, false,                     \
	  "List the ballots of an account, newest proposal first.")            \
	X(VOTER_POWER, "voter.power", RPC_READ, false,                         \
	  "Return an account's own, delegated and received voting power, or "  \
	  "the reason why it has none.")                                       \
	X(VOTER_AGENDA, "voter.agenda", RPC_READ, false,                       \
	  "List open and upcoming votes with an account's position on each, "  \
	  "earliest end first.")                                               \
	X(VOTE_GET, "vote.get", RPC_READ, false,                               \
	  "Return an account's ballot on a proposal and the ID of the "        \
	  "transaction that cast it.")                                         \
	X(DELEGATE_LIST, "delegate.list", RPC_READ, false,                     \
	  "List delegates by delegated stake, with their recent ballots. "     \
	  "This method serves the command `delegates`; the command `delegate " \
	  "list` calls `delegation.list`.")                                    \
	X(DELEGATION_LIST, "delegation.list", RPC_READ, false,                 \
	  "List the delegations that an account has made or received. This "   \
	  "method serves the command `delegate list`; the command "            \
	  "`delegates` calls `delegate.list`.")                                \
	X(VOTER_LIST, "voter.list", RPC_READ, false,                           \
	  "List accounts by stake, reputation or index.")                      \
	X(VOTER_FIND, "voter.find", RPC_READ, false,                           \
	  "Find accounts by a prefix and an optional suffix of their public "  \
	  "key. Results are in key order.")                                    \
	X(PARAMS_LIST, "params.list", RPC_READ, false,                         \
	  "List the network's parameters with their current values and "       \
	  "limits.")                                                           \
	X(MEMBER_LIST, "member.list", RPC_READ, false,                         \
	  "List members and invitations by account index. With a filter, a "   \
	  "page can be short or empty although more pages follow.")            \
	X(MEMBER_GET, "member.get", RPC_READ, false,                           \
	  "Look up a member by name or by any key that the account has had.")  \
	X(REGISTRARS_GET, "registrars.get", RPC_READ, false,                   \
	  "Return the registrars, who maintain the membership register.")      \
	X(REGISTER_ACTS, "register.acts", RPC_READ, false,                     \
	  "List the acts of the membership register, newest first.")           \
	X(REGISTER_ACT, "register.act", RPC_READ, false,                       \
	  "Return an act of the membership register with its invitations.")    \
	X(COUNCIL_GET, "council.get", RPC_READ, false,                         \
	  "Return the members and thresholds of the emergency council.")       \
	X(COUNCIL_ACTS, "council.acts", RPC_READ, false,                       \
	  "List the acts of the emergency council, newest first.")             \
	X(COUNCIL_ACT, "council.act", RPC_READ, false,                         \
	  "Return a council act with its actions and the actions that revert " \
	  "it.")                                                               \
	X(STATS_GET, "stats.get", RPC_READ, false,                             \
	  "Return network-wide totals for accounts, proposals and ballots.")   \
	X(ALERT_LIST, "alert.list", RPC_READ, false,                           \
	  "List detector alerts, newest first, followed by evidence of "       \
	  "validator misbehaviour as kind equivocation.")                      \
	X(TX_SUBMIT, "tx.submit", RPC_OPERATE, false,                          \
	  "Submit a signed transaction and wait until it is accepted or "      \
	  "finalised. Many submissions can be pending on one connection.")     \
	X(TX_GET, "tx.get", RPC_READ, false,                                   \
	  "Return a finalised transaction and its result.")                    \
	X(TX_FIND, "tx.find", RPC_READ, false,                                 \
	  "Find finalised transactions by a prefix and an optional suffix of " \
	  "their ID, for example to expand a shortened ID. Results are in ID " \
	  "order.")                                                            \
	X(RECEIPT_GET, "receipt.get", RPC_READ, false,                         \
	  "Return a receipt, which proves offline that a transaction is "      \
	  "finalised.")                                                        \
	X(NETWORK_GET, "network.get", RPC_READ, false,                         \
	  "Return the genesis data that a client needs to verify the "         \
	  "founding validators against a known genesis hash.")                 \
	X(STATE_PROOF, "state.proof", RPC_READ, false,                         \
	  "Return state records with Merkle proofs against the latest "        \
	  "certified checkpoint (doc/spec/proofs.md).")                        \
	X(STATE_CLOSED, "state.closed", RPC_READ, false,                       \
	  "Return the records of a closed vote. The state contains only "      \
	  "their Merkle root.")                                                \
	X(BLOCK_GET, "block.get", RPC_READ, false,                             \
	  "Return a finalised block.")                                         \
	X(CHECKPOINT_GET, "checkpoint.get", RPC_READ, false,                   \
	  "Return a checkpoint and its signatures.")                           \
	X(CHAIN_STATUS, "chain.status", RPC_READ, false,                       \
	  "List the EVM chains that the network has registered or this node "  \
	  "is configured for, with their status.")                             \
	X(CHAIN_MEMBERS, "chain.members", RPC_READ, false,                     \
	  "List the validators with the signer addresses that the gateways "   \
	  "use, in validator set order.")                                      \
	X(TREASURY_GET, "treasury.get", RPC_READ, false,                       \
	  "Return the treasury's balances and the payments that proposals "    \
	  "have approved.")                                                    \
	X(EXECUTION_LIST, "execution.list", RPC_READ, false,                   \
	  "List chain batches by chain, newest first.")                        \
	X(EXECUTION_SHOW, "execution.show", RPC_READ, false,                   \
	  "Return a chain batch with its calls, signatures and outcome.")      \
	X(EXECUTION_RETRY, "execution.retry", RPC_OPERATE, true,               \
	  "Make this node relay a chain batch immediately, without waiting "   \
	  "for its relayer slot. A settled chain batch is relayed again only " \
	  "if the chain has since lost it.")                                   \
	X(EXECUTION_CANCEL, "execution.cancel", RPC_OPERATE, true,             \
	  "Make this validator sign the cancellation of an unsettled chain "   \
	  "batch. Cancellation needs more than two thirds of the weight.")     \
	X(ANCHOR_LIST, "anchor.list", RPC_READ, false,                         \
	  "List the anchors (checkpoints published on the main chain), "       \
	  "newest first. Without a main chain, list the anchors in this "      \
	  "node's local journal.")                                             \
	X(ANCHOR_STATUS, "anchor.status", RPC_READ, false,                     \
	  "Return the latest anchor, or {} if there is none.")                 \
	X(OUTCOME_PROOF, "outcome.proof", RPC_READ, false,                     \
	  "Return the outcome of a proposal with a proof that a contract can " \
	  "verify.")                                                           \
	X(ACTION_SIMULATE, "action.simulate", RPC_READ, false,                 \
	  "Simulate transfer and call actions against the current state of "   \
	  "their EVM chain.")                                                  \
	X(DB_COMPACT, "db.compact", RPC_OPERATE, true,                         \
	  "Start compacting the store. Use `db.stats` to follow the "          \
	  "progress.")                                                         \
	X(DB_STATS, "db.stats", RPC_READ, false,                               \
	  "Return statistics of the store and the admin socket.")              \
	X(AUDIT_TAIL, "audit.tail", RPC_OPERATE, false,                        \
	  "Return the latest entries of the audit log.")                       \
	X(EVENTS_SUBSCRIBE, "events.subscribe", RPC_READ, false,               \
	  "Subscribe this connection to `event` notifications of the form "    \
	  "{subscription, seq, event}, where seq has no gaps. A client that "  \
	  "reads too slowly receives error -32003 with the from_height at "    \
	  "which to resume, and is disconnected.")                             \
	X(EVENTS_UNSUBSCRIBE, "events.unsubscribe", RPC_READ, false,           \
	  "Cancel an event subscription.")                                     \
	X(RPC_LIST, "rpc.methods", RPC_READ, false,                            \
	  "List all methods with their roles, parameters and errors.")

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
#define RPC_ENUM(symbol, name, role, audited, doc) RPC_##symbol,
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
};

struct rpc_method {
	const char *name;
	enum rpc_role role;
	bool audited;
	const char *doc;
	const struct rpc_param *params; /* ended by a NULL name; never NULL */
	const enum err *errors; /* ended by ERR_OK; those of all apart */
};

const struct rpc_method *rpc_method(enum rpc_method_id id);
/* The errors that any method may answer with, ended by ERR_OK. */
const enum err *rpc_common_errors(void);
/* RPC_METHOD_COUNT when there is none. */
enum rpc_method_id rpc_method_find(const char *name, size_t size);
const char *rpc_kind_name(enum rpc_kind kind);

#endif
