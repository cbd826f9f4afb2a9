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
	  "The node's place in the network and how far it is.")                \
	X(NODE_OVERVIEW, "node.overview", RPC_READ, false,                     \
	  "The five lines of the dashboard, in words, and what stands behind " \
	  "them.")                                                             \
	X(NODE_HEALTH, "node.health", RPC_READ, false,                         \
	  "One row for each thing the node watches about itself.")             \
	X(NODE_METRICS, "node.metrics", RPC_READ, false,                       \
	  "The node's metrics as of now (doc/reference/metrics.md).")          \
	X(NODE_ALERTS, "node.alerts", RPC_READ, false,                         \
	  "The alert rules as this node judges them (doc/runbook.md).")        \
	X(NODE_READY, "node.ready", RPC_READ, false,                           \
	  "Whether it can serve: synced, and in touch with a quorum.")         \
	X(NODE_STOP, "node.stop", RPC_OPERATE, true, "Begin an orderly stop.") \
	X(BACKUP_STREAM, "backup.stream", RPC_OPERATE, true,                   \
	  "Pass the caller a descriptor from which it reads a backup without " \
	  "keys (doc/spec/backup.md).")                                        \
	X(BACKUP_VERIFIED, "backup.verified", RPC_OPERATE, true,               \
	  "Tell the node that the backup it sent is written and verified.")    \
	X(LOG_LEVEL, "log.level", RPC_OPERATE, true,                           \
	  "Change what is logged until the next start.")                       \
	X(MONITOR_TEST, "monitor.test", RPC_OPERATE, true,                     \
	  "Send a test alert to each receiver that the configuration names, "  \
	  "and wait for what comes of it.")                                    \
	X(PEER_LIST, "peer.list", RPC_READ, false,                             \
	  "The peers in the address book and their connections.")              \
	X(PEER_ADD, "peer.add", RPC_OPERATE, true,                             \
	  "Put a peer into the book and dial it.")                             \
	X(PEER_REMOVE, "peer.remove", RPC_OPERATE, true,                       \
	  "Forget a peer and close its connection.")                           \
	X(PEER_BAN, "peer.ban", RPC_OPERATE, true,                             \
	  "Refuse a peer for a while, or for good.")                           \
	X(PEER_UNBAN, "peer.unban", RPC_OPERATE, true, "Lift a ban.")          \
	X(VALIDATOR_LIST, "validator.list", RPC_READ, false,                   \
	  "The validators of this epoch, and with `pending` those that are "   \
	  "to be.")                                                            \
	X(VALIDATOR_HISTORY, "validator.history", RPC_READ, false,             \
	  "Who validated in which epoch of consensus, the newest first, and "  \
	  "with `proofs` what shows it to who knows the genesis alone.")       \
	X(EVIDENCE_LIST, "evidence.list", RPC_READ, false,                     \
	  "Proofs that a validator signed what it must not.")                  \
	X(PROPOSAL_LIST, "proposal.list", RPC_READ, false,                     \
	  "Proposals by state, type, proposer or whose vote is missing; the "  \
	  "newest first, or in another order.")                                \
	X(PROPOSAL_GET, "proposal.get", RPC_READ, false,                       \
	  "One proposal with its text and tally.")                             \
	X(PROPOSAL_PREVIEW, "proposal.preview", RPC_READ, false,               \
	  "What actions would change if they were executed now.")              \
	X(TALLY_GET, "tally.get", RPC_READ, false,                             \
	  "How a proposal stands now.")                                        \
	X(VOTE_LIST, "vote.list", RPC_READ, false,                             \
	  "Every ballot of a proposal that counts.")                           \
	X(VOTER_GET, "voter.get", RPC_READ, false,                             \
	  "An account: its power and its next nonce.")                         \
	X(VOTER_BALLOTS, "voter.ballots", RPC_READ, false,                     \
	  "What an account voted, the newest proposal first.")                 \
	X(VOTER_POWER, "voter.power", RPC_READ, false,                         \
	  "An account's power as a statement: its own, lent and borrowed, "    \
	  "and "                                                               \
	  "why it has none.")                                                  \
	X(VOTER_AGENDA, "voter.agenda", RPC_READ, false,                       \
	  "Open and coming votes with an account's part in each, the nearest " \
	  "end first.")                                                        \
	X(VOTE_GET, "vote.get", RPC_READ, false,                               \
	  "An account's ballot, and the transaction that carried it.")         \
	X(DELEGATE_LIST, "delegate.list", RPC_READ, false,                     \
	  "Delegates by what is entrusted to them, and how they voted "        \
	  "lately.")                                                           \
	X(DELEGATION_LIST, "delegation.list", RPC_READ, false,                 \
	  "The delegations that an account made, or those that lead to it.")   \
	X(VOTER_LIST, "voter.list", RPC_READ, false,                           \
	  "The accounts with most stake or reputation.")                       \
	X(VOTER_FIND, "voter.find", RPC_READ, false,                           \
	  "Accounts by how their public keys begin, and end, in the order of " \
	  "keys.")                                                             \
	X(PARAMS_LIST, "params.list", RPC_READ, false,                         \
	  "The parameters in force.")                                          \
	X(MEMBER_LIST, "member.list", RPC_READ, false,                         \
	  "Members and invitations, in the order of the register. A filtered " \
	  "page may be short or empty before the end.")                        \
	X(MEMBER_GET, "member.get", RPC_READ, false,                           \
	  "A member, by name or by any key that the account has had.")         \
	X(REGISTRARS_GET, "registrars.get", RPC_READ, false,                   \
	  "Who keeps the register of members.")                                \
	X(REGISTER_ACTS, "register.acts", RPC_READ, false,                     \
	  "The acts of the register, newest first.")                           \
	X(REGISTER_ACT, "register.act", RPC_READ, false,                       \
	  "One of them, with its invitations.")                                \
	X(COUNCIL_GET, "council.get", RPC_READ, false,                         \
	  "The emergency council.")                                            \
	X(COUNCIL_ACTS, "council.acts", RPC_READ, false,                       \
	  "The acts of the council, newest first.")                            \
	X(COUNCIL_ACT, "council.act", RPC_READ, false,                         \
	  "An act with what it does, and what undoes it.")                     \
	X(STATS_GET, "stats.get", RPC_READ, false,                             \
	  "Totals over accounts, proposals and ballots.")                      \
	X(ALERT_LIST, "alert.list", RPC_READ, false,                           \
	  "What the detectors found, newest first; then validators that "      \
	  "signed what they must not, as kind equivocation.")                  \
	X(TX_SUBMIT, "tx.submit", RPC_OPERATE, false,                          \
	  "Hand in a signed transaction and wait for what becomes of it. "     \
	  "Many may wait at once on one connection.")                          \
	X(TX_GET, "tx.get", RPC_READ, false,                                   \
	  "A final transaction and its outcome.")                              \
	X(TX_FIND, "tx.find", RPC_READ, false,                                 \
	  "Final transactions by how their ids begin, and end, in the order "  \
	  "of ids: whole ids for those that were shown shortened.")            \
	X(RECEIPT_GET, "receipt.get", RPC_READ, false,                         \
	  "The proof that a transaction is final, for checking offline.")      \
	X(NETWORK_GET, "network.get", RPC_READ, false,                         \
	  "What shows who founded the network to a client that knows its "     \
	  "hash.")                                                             \
	X(STATE_PROOF, "state.proof", RPC_READ, false,                         \
	  "Records of the state, proven under the newest certified "           \
	  "checkpoint (doc/spec/proofs.md).")                                  \
	X(STATE_CLOSED, "state.closed", RPC_READ, false,                       \
	  "The records of a closed vote, whose root the state has.")           \
	X(BLOCK_GET, "block.get", RPC_READ, false, "A final block.")           \
	X(CHECKPOINT_GET, "checkpoint.get", RPC_READ, false,                   \
	  "A checkpoint and who signed it.")                                   \
	X(CHAIN_STATUS, "chain.status", RPC_READ, false,                       \
	  "The EVM chains that the network knows and those that this node is " \
	  "configured for.")                                                   \
	X(CHAIN_MEMBERS, "chain.members", RPC_READ, false,                     \
	  "The validators as gateways know them, by place in the genesis.")    \
	X(TREASURY_GET, "treasury.get", RPC_READ, false,                       \
	  "What the treasury holds, and the payments that votes decided.")     \
	X(EXECUTION_LIST, "execution.list", RPC_READ, false,                   \
	  "Chain batches, the newest of each chain first.")                    \
	X(EXECUTION_SHOW, "execution.show", RPC_READ, false,                   \
	  "One chain batch: what it does, who signed, what came of it.")       \
	X(EXECUTION_RETRY, "execution.retry", RPC_OPERATE, true,               \
	  "Let this node bring a chain batch there now, whatever its turn; "   \
	  "one that was settled only when the chain has lost it since.")       \
	X(EXECUTION_CANCEL, "execution.cancel", RPC_OPERATE, true,             \
	  "Let this validator sign the cancellation of a chain batch that is " \
	  "not settled; more than two thirds of the weight cancel it.")        \
	X(ANCHOR_LIST, "anchor.list", RPC_READ, false,                         \
	  "Checkpoints for the main chain, newest first; without one those "   \
	  "in this node's own journal.")                                       \
	X(ANCHOR_STATUS, "anchor.status", RPC_READ, false,                     \
	  "The latest anchor; {} when there is none.")                         \
	X(OUTCOME_PROOF, "outcome.proof", RPC_READ, false,                     \
	  "How a proposal ended, with the proof that a contract can check.")   \
	X(ACTION_SIMULATE, "action.simulate", RPC_READ, false,                 \
	  "What actions for a chain would do there now.")                      \
	X(DB_COMPACT, "db.compact", RPC_OPERATE, true,                         \
	  "Begin to compact the store; db.stats tells how far it is.")         \
	X(DB_STATS, "db.stats", RPC_READ, false,                               \
	  "Figures of the store and of this socket.")                          \
	X(AUDIT_TAIL, "audit.tail", RPC_OPERATE, false,                        \
	  "The newest entries of the audit log.")                              \
	X(EVENTS_SUBSCRIBE, "events.subscribe", RPC_READ, false,               \
	  "From now on this connection also gets `event` notifications, "      \
	  "{subscription, seq, event}; seq has no gaps. A reader that is too " \
	  "slow gets error -32003 with from_height, and the end.")             \
	X(EVENTS_UNSUBSCRIBE, "events.unsubscribe", RPC_READ, false,           \
	  "End a subscription.")                                               \
	X(RPC_LIST, "rpc.methods", RPC_READ, false, "This table.")

/* X(symbol, name): the types of events.subscribe, ADMIN_EVENT_symbol. */
#define RPC_EVENTS(X)                                                          \
	X(BLOCK, "block")                                                      \
	X(TX, "tx")                                                            \
	X(PROPOSAL, "proposal")                                                \
	X(BALLOT, "ballot")                                                    \
	X(DELEGATION, "delegation")                                            \
	X(TRANSFER, "transfer")                                                \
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
