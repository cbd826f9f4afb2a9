/* The one table of what can be asked: the methods of the admin socket and the
 * words of the command line.
 *
 * It feeds the server's dispatch and checks, the command line's parser and
 * --help, the man pages, bash completion, doc/rpc.md and doc/errors.md. A
 * handler is named after its row: rpc_NODE_STATUS in the server, cmd_STATUS in
 * src/cli. This module holds no behaviour. */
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

/* X(symbol, name, role, audited, what it does); what it answers: answers.h */
#define RPC_METHODS(X)                                                         \
	X(NODE_STATUS, "node.status", RPC_READ, false,                         \
	  "The node's place in the network and how far it is.")                \
	X(NODE_OVERVIEW, "node.overview", RPC_READ, false,                     \
	  "The five lines of the dashboard, in words, and what stands behind " \
	  "them.")                                                             \
	X(NODE_HEALTH, "node.health", RPC_READ, false,                         \
	  "One row for each thing the node watches about itself.")             \
	X(NODE_METRICS, "node.metrics", RPC_READ, false,                       \
	  "The node's metrics as of now (doc/metrics.md).")                    \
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

/* --- Words of the command line --- */

#define CLI_GROUPS(X)                                                          \
	X(SETUP, "Set-up")                                                     \
	X(NODE, "Node")                                                        \
	X(PEERS, "Peers")                                                      \
	X(GOVERNANCE, "Governance")                                            \
	X(MEMBERS, "Members")                                                  \
	X(PROOF, "Proof")                                                      \
	X(CONSENSUS, "Consensus")                                              \
	X(KEYS, "Keys")                                                        \
	X(CHAIN, "Main chain")                                                 \
	X(DATA, "Data")                                                        \
	X(STREAM, "Stream and tools")                                          \
	X(MEASURE, "Replay and load")

enum cli_group {
#define CLI_GROUP_ENUM(symbol, title) CLI_GROUP_##symbol,
	CLI_GROUPS(CLI_GROUP_ENUM)
#undef CLI_GROUP_ENUM
		CLI_GROUP_COUNT
};

/* X(symbol, words, group, fewest, most arguments, arguments, what it does) */
#define CLI_MANY 1000
#define CLI_COMMANDS(X)                                                        \
	X(INIT, "init", SETUP, 0, 0, "",                                       \
	  "make a data directory: node key, genesis and configuration")        \
	X(JOIN, "join", SETUP, 1, CLI_MANY, "PUBKEY@HOST:PORT…",               \
	  "make a data directory of the genesis and a snapshot, from peers")   \
	X(GENESIS_ENTRY, "genesis entry", SETUP, 0, 0, "",                     \
	  "sign what the other founders of a network need of this node")       \
	X(GENESIS_MAKE, "genesis make", SETUP, 1, CLI_MANY, "ENTRIES…",        \
	  "make the genesis of a network from the entries of its founders")    \
	X(GENESIS_SHOW, "genesis show", SETUP, 1, 1, "FILE",                   \
	  "say what a genesis holds, with the short hash to compare")          \
	X(DOCTOR, "doctor", SETUP, 0, 0, "",                                   \
	  "check keys, permissions, configuration, clock, disk and peers")     \
	X(CONFIG_CHECK, "config check", SETUP, 0, 1, "[FILE]",                 \
	  "check a configuration file")                                        \
	X(CONFIG_SHOW, "config show", SETUP, 0, 1, "[FILE]",                   \
	  "show each setting and where its value comes from")                  \
	X(TESTNET_UP, "testnet up", SETUP, 0, 0, "",                           \
	  "make and start a network of local nodes")                           \
	X(TESTNET_DOWN, "testnet down", SETUP, 0, 0, "",                       \
	  "stop the nodes of a local network")                                 \
	X(TESTNET_STATUS, "testnet status", SETUP, 0, 0, "",                   \
	  "what the nodes of a local network do")                              \
	X(TESTNET_KILL, "testnet kill", SETUP, 1, 1, "N|chain",                \
	  "kill -9 node N of a local network, or its main chain")              \
	X(TESTNET_START, "testnet start", SETUP, 0, 1, "[N|chain]",            \
	  "start node N of a local network again, or all that is down")        \
	X(TESTNET_LOGS, "testnet logs", SETUP, 0, 1, "[N|chain]",              \
	  "show the log of node N, or of all")                                 \
	X(STATUS, "status", NODE, 0, 0, "", "where the node stands")           \
	X(TOP, "top", NODE, 0, 64, "[NODE…]",                                  \
	  "watch nodes in the terminal; a NODE is a data directory, a socket " \
	  "or a URL")                                                          \
	X(DASHBOARD, "dashboard", NODE, 0, 64, "[NODE…]",                      \
	  "watch and operate them in a browser: serve the page on loopback "   \
	  "and print its link")                                                \
	X(HEALTH, "health", NODE, 0, 0, "",                                    \
	  "whether the node is well; exit 6 when not")                         \
	X(MONITOR_ALERTS, "monitor alerts", NODE, 0, 0, "",                    \
	  "the node's own alerts; exit 6 when one that is no news fires")      \
	X(MONITOR_RULES, "monitor rules", NODE, 0, 0, "",                      \
	  "print the alert rules for Prometheus")                              \
	X(MONITOR_BOARD, "monitor board", NODE, 0, 0, "",                      \
	  "print a board for Grafana")                                         \
	X(MONITOR_METRICS, "monitor metrics", NODE, 0, 0, "",                  \
	  "the node's metrics, as Prometheus reads them")                      \
	X(READY, "ready", NODE, 0, 0, "",                                      \
	  "whether the node can serve; exit 6 when not")                       \
	X(WAIT, "wait", NODE, 1, 3,                                            \
	  "height N | synced | proposal NUMBER STATE",                         \
	  "wait until the node, or a proposal, is that far; exit 6 when it "   \
	  "can no longer be, which a veto alone never decides")                \
	X(STOP, "stop", NODE, 0, 0, "", "stop the node and wait for its end")  \
	X(VERSION, "version", NODE, 0, 0, "",                                  \
	  "print the release, commit, protocol versions and data schemas")     \
	X(LOG_LEVEL, "log level", NODE, 1, 1, "LEVEL|SUBSYSTEM=LEVEL",         \
	  "change what the node logs: error, warn, info or debug")             \
	X(MONITOR_TEST, "monitor test", NODE, 0, 0, "",                        \
	  "let the node send a test alert; exit 6 when it does not arrive")    \
	X(PEERS, "peers", PEERS, 0, 0, "", "list the peers")                   \
	X(PEER_ADD, "peer add", PEERS, 1, 1, "PUBKEY@HOST:PORT",               \
	  "add a peer and dial it")                                            \
	X(PEER_REMOVE, "peer remove", PEERS, 1, 1, "PUBKEY", "forget a peer")  \
	X(PEER_BAN, "peer ban", PEERS, 1, 1, "PUBKEY", "refuse a peer")        \
	X(PEER_UNBAN, "peer unban", PEERS, 1, 1, "PUBKEY", "lift a ban")       \
	X(PROPOSAL_LIST, "proposal list", GOVERNANCE, 0, 0, "",                \
	  "list proposals, newest first unless sorted otherwise")              \
	X(PROPOSAL_SHOW, "proposal show", GOVERNANCE, 1, 1, "NUMBER",          \
	  "show a proposal with its text and tally")                           \
	X(PROPOSAL_SUBMIT, "proposal submit", GOVERNANCE, 0, 0, "",            \
	  "submit a proposal, or keep it as a draft")                          \
	X(PROPOSAL_PUBLISH, "proposal publish", GOVERNANCE, 1, 1, "NUMBER",    \
	  "submit a draft")                                                    \
	X(PROPOSAL_AMEND, "proposal amend", GOVERNANCE, 1, 1, "NUMBER",        \
	  "replace the texts of a draft")                                      \
	X(PROPOSAL_CANCEL, "proposal cancel", GOVERNANCE, 1, 1, "NUMBER",      \
	  "cancel a proposal that is not yet voted on")                        \
	X(PROPOSAL_VETO, "proposal veto", GOVERNANCE, 1, 1, "NUMBER",          \
	  "as a member of the council, keep a proposal from being executed")   \
	X(VOTE, "vote", GOVERNANCE, 2, 256,                                    \
	  "NUMBER for|against|abstain [NUMBER CHOICE]…",                       \
	  "cast ballots; several go in one signed transaction")                \
	X(VOTE_LIST, "vote list", GOVERNANCE, 1, 1, "NUMBER",                  \
	  "every ballot of a proposal that counts")                            \
	X(DELEGATE_SET, "delegate set", GOVERNANCE, 1, 1, "KEY|PUBKEY|none",   \
	  "let another account vote for this one, or for some types nobody")   \
	X(DELEGATE_CLEAR, "delegate clear", GOVERNANCE, 0, CLI_MANY,           \
	  "[SERIAL…]", "end delegations")                                      \
	X(DELEGATE_LIST, "delegate list", GOVERNANCE, 0, 1, "[KEY|PUBKEY]",    \
	  "the delegations an account made, or received")                      \
	X(STAKE_TRANSFER, "stake transfer", GOVERNANCE, 2, 2,                  \
	  "KEY|PUBKEY TOKENS", "send stake to another account, or a new one")  \
	X(TALLY, "tally", GOVERNANCE, 1, 1, "NUMBER", "how a proposal stands") \
	X(VOTER_SHOW, "voter show", GOVERNANCE, 1, 1, "KEY|PUBKEY",            \
	  "an account's power, nonce, participation and what it did last")     \
	X(VOTER_POWER, "voter power", GOVERNANCE, 1, 2, "KEY|PUBKEY [N]",      \
	  "what an account owns, lends and borrows, now or in proposal N")     \
	X(VOTER_AGENDA, "voter agenda", GOVERNANCE, 1, 1, "KEY|PUBKEY",        \
	  "open and coming votes, and who votes with the account's power")     \
	X(VOTER_BALLOT, "voter ballot", GOVERNANCE, 2, 2, "KEY|PUBKEY N",      \
	  "an account's ballot on proposal N, and its transaction")            \
	X(VOTER_BALLOTS, "voter ballots", GOVERNANCE, 1, 1, "KEY|PUBKEY",      \
	  "what an account voted, newest proposal first")                      \
	X(VOTER_LIST, "voter list", GOVERNANCE, 0, 0, "",                      \
	  "the accounts with most stake or reputation")                        \
	X(DELEGATES, "delegates", GOVERNANCE, 0, 0, "",                        \
	  "whom most is entrusted to, and how they voted lately")              \
	X(TREASURY, "treasury", GOVERNANCE, 0, 0, "",                          \
	  "what the treasury holds, and what it has paid")                     \
	X(PARAMS, "params", GOVERNANCE, 0, 0, "",                              \
	  "the parameters in force, with their bounds")                        \
	X(COUNCIL_SHOW, "council show", GOVERNANCE, 0, 1, "[ACT]",             \
	  "who sits in the emergency council, and how many must agree; or an " \
	  "act")                                                               \
	X(COUNCIL_LIST, "council list", GOVERNANCE, 0, 0, "",                  \
	  "the acts of the council, newest first")                             \
	X(COUNCIL_ACT, "council act", GOVERNANCE, 0, 0, "",                    \
	  "as a member, propose what the council should do, and approve it")   \
	X(COUNCIL_APPROVE, "council approve", GOVERNANCE, 1, 1, "ACT",         \
	  "as a member, agree to an act")                                      \
	X(STATS, "stats", GOVERNANCE, 0, 0, "",                                \
	  "totals of accounts, proposals and ballots, and turnouts")           \
	X(ALERTS, "alerts", GOVERNANCE, 0, 0, "",                              \
	  "what the detectors found, newest first")                            \
	X(MEMBERS_LIST, "members list", MEMBERS, 0, 0, "",                     \
	  "members and invitations, with who let them in")                     \
	X(MEMBERS_SHOW, "members show", MEMBERS, 0, 1, "[MEMBER]",             \
	  "the registrars; or a member, by name or key")                       \
	X(MEMBERS_ACTS, "members acts", MEMBERS, 0, 1, "[ACT]",                \
	  "the acts of the register, newest first; or one")                    \
	X(MEMBERS_INVITE, "members invite", MEMBERS, 0, 0, "",                 \
	  "as a registrar, make a one-time link, or one for each row of a "    \
	  "list")                                                              \
	X(MEMBERS_WITHDRAW, "members withdraw", MEMBERS, 1, CLI_MANY,          \
	  "LINK|PUBKEY…", "as a registrar, make invitations void")             \
	X(MEMBERS_ACCEPT, "members accept", MEMBERS, 1, 1, "LINK|-",           \
	  "become a member, with a key that is made here")                     \
	X(MEMBERS_NAME, "members name", MEMBERS, 0, 1, "[NAME]",               \
	  "take a name, in any script")                                        \
	X(MEMBERS_GUARDIANS, "members guardians", MEMBERS, 0, CLI_MANY,        \
	  "[MEMBER…]", "name who may replace your key when it is lost")        \
	X(MEMBERS_RECOVER, "members recover", MEMBERS, 1, 1, "MEMBER|REQUEST", \
	  "ask for a new key; as a guardian or registrar, vouch for such a "   \
	  "request")                                                           \
	X(MEMBERS_APPROVE, "members approve", MEMBERS, 1, 1, "ACT",            \
	  "as a registrar or guardian, agree to an act")                       \
	X(MEMBERS_OBJECT, "members object", MEMBERS, 1, 1, "ACT",              \
	  "stop the replacement of your key, or an act that you proposed")     \
	X(MEMBERS_EXCLUDE, "members exclude", MEMBERS, 1, 1, "MEMBER",         \
	  "as a registrar, propose to exclude a member")                       \
	X(MEMBERS_LEAVE, "members leave", MEMBERS, 0, 0, "",                   \
	  "give up your membership")                                           \
	X(MEMBERS_APPEAL, "members appeal", MEMBERS, 1, 1, "ACT",              \
	  "take an act to a vote; for overturns it")                           \
	X(RECEIPT_GET, "receipt get", PROOF, 1, 1, "TX",                       \
	  "fetch the proof that a transaction is final, as soon as there is "  \
	  "one")                                                               \
	X(RECEIPT_VERIFY, "receipt verify", PROOF, 1, 1, "FILE|-",             \
	  "check such a proof offline; exit 6 when it does not hold")          \
	X(BLOCK, "block", PROOF, 1, 1, "HEIGHT|latest|HASH",                   \
	  "show a final block; by its hash only a recent one")                 \
	X(TX_SHOW, "tx show", PROOF, 1, 1, "TX",                               \
	  "show a final transaction and its outcome; an id may be shortened, " \
	  "as it is shown")                                                    \
	X(TX_DECODE, "tx decode", PROOF, 1, 1, "HEX|FILE|-",                   \
	  "say in words what a signed transaction does; offline")              \
	X(TX_SUBMIT, "tx submit", PROOF, 1, 1, "HEX|FILE|-",                   \
	  "hand in a transaction signed elsewhere")                            \
	X(CHECKPOINT, "checkpoint", PROOF, 0, 1, "[HEIGHT]",                   \
	  "show a checkpoint and who signed it")                               \
	X(AUDIT_TAIL, "audit tail", PROOF, 0, 0, "",                           \
	  "the newest entries of the audit log")                               \
	X(AUDIT_VERIFY, "audit verify", PROOF, 0, 1, "[FILE]",                 \
	  "check the audit log's chain of hashes; offline")                    \
	X(VALIDATORS, "validators", CONSENSUS, 0, 0, "",                       \
	  "list the validators of this epoch")                                 \
	X(VALIDATOR_STATUS, "validator status", CONSENSUS, 0, 0, "",           \
	  "which epoch it is, how many validators may fail, what a change "    \
	  "of them waits for, and whom evidence convicts")                     \
	X(VALIDATOR_DECLARE, "validator declare", CONSENSUS, 0, 0, "",         \
	  "say with this node's key that it may validate and is there")        \
	X(VALIDATOR_REPLACE_KEY, "validator replace-key", CONSENSUS, 1, 1,     \
	  "OLD",                                                               \
	  "put this node in the place of the validator OLD, by its owner's "   \
	  "signature and without a vote; OLD never validates again")           \
	X(VALIDATOR_EXPORT, "validator export", CONSENSUS, 1, 1, "FILE",       \
	  "take this node's key and sign log into a file, for another "        \
	  "machine; the node must not run, and never signs here again")        \
	X(VALIDATOR_IMPORT, "validator import", CONSENSUS, 1, 1, "FILE",       \
	  "make a data directory of what validator export wrote")              \
	X(VALIDATOR_LEAVE, "validator leave", CONSENSUS, 0, 0, "",             \
	  "give up this node's place among the validators; asks first when "   \
	  "fewer may fail then")                                               \
	X(EVIDENCE, "evidence", CONSENSUS, 0, 0, "",                           \
	  "proofs that a validator signed what it must not")                   \
	X(KEY_NEW, "key new", KEYS, 1, 1, "NAME", "make a key")                \
	X(KEY_SHOW, "key show", KEYS, 1, 1, "NAME", "show a public key")       \
	X(KEY_LIST, "key list", KEYS, 0, 0, "", "list the keys")               \
	X(KEY_PASSWD, "key passwd", KEYS, 1, 1, "NAME",                        \
	  "change or remove a key's passphrase")                               \
	X(KEY_RECALL, "key recall", KEYS, 0, 0, "",                            \
	  "begin a lost sign log anew: say that no other machine uses the "    \
	  "node's key; asks first")                                            \
	X(KEY_EXPORT, "key export", KEYS, 1, 1, "NAME",                        \
	  "write a key's secret seed to stdout; asks first")                   \
	X(KEY_IMPORT, "key import", KEYS, 1, 2, "NAME [FILE]",                 \
	  "take a key from its seed or a key file; stdin without FILE")        \
	X(KEY_LINK, "key link", KEYS, 1, 1, "NAME",                            \
	  "link an address of the main chain to an account, by both "          \
	  "signatures")                                                        \
	X(CHAIN_DEPLOY, "chain deploy", CHAIN, 0, 0, "",                       \
	  "put the contracts on a chain and the chain into the configuration") \
	X(CHAIN_STATUS, "chain status", CHAIN, 0, 0, "",                       \
	  "the chains of the network, and what this node sees of them")        \
	X(CHAIN_DOCTOR, "chain doctor", CHAIN, 0, 0, "",                       \
	  "check end point, contracts, members, vault and payer; exit 6 when " \
	  "something is wrong")                                                \
	X(CHAIN_UPGRADE, "chain upgrade", CHAIN, 0, 0, "",                     \
	  "put the gateway's new code on a chain, and write the action by "    \
	  "which a constitutional proposal lets it take that")                 \
	X(CHAIN_TERMS, "chain terms", CHAIN, 0, 0, "",                         \
	  "what waits at the gateway and who may stop or recover it; with "    \
	  "options, the proposal that changes that")                           \
	X(CHAIN_STOP, "chain stop", CHAIN, 1, 1, "NONCE|all",                  \
	  "as a guard, stop what the gateway holds")                           \
	X(CHAIN_RECOVER, "chain recover", CHAIN, 0, 0, "",                     \
	  "as one of the recovery set, name validators in the place of those " \
	  "whose keys are lost; after the notice, let them begin")             \
	X(ANCHOR_STATUS, "anchor status", CHAIN, 0, 0, "",                     \
	  "how far the network is anchored")                                   \
	X(ANCHOR_LIST, "anchor list", CHAIN, 0, 0, "",                         \
	  "the anchors, newest first")                                         \
	X(ANCHOR_GET, "anchor get", CHAIN, 0, 1, "[HEIGHT]",                   \
	  "fetch an anchor with what proves who signed it")                    \
	X(ANCHOR_VERIFY, "anchor verify", CHAIN, 0, 1, "[HEIGHT|FILE|-]",      \
	  "compare an anchor on the chain with what this node stored, or "     \
	  "check such a file offline; exit 6 when it does not hold")           \
	X(ANCHOR_PROVE, "anchor prove", CHAIN, 1, 1, "PROPOSAL",               \
	  "the proof of how a proposal ended, as a contract takes it")         \
	X(EXECUTION_LIST, "execution list", CHAIN, 0, 0, "",                   \
	  "what was decided for chains, newest first")                         \
	X(EXECUTION_SHOW, "execution show", CHAIN, 1, 2,                       \
	  "PROPOSAL | CHAIN NONCE",                                            \
	  "one of these: its calls, who signed, what came of it")              \
	X(EXECUTION_RETRY, "execution retry", CHAIN, 2, 2, "CHAIN NONCE",      \
	  "let this node send it now, whatever its turn; also what the chain " \
	  "has lost after it was final")                                       \
	X(EXECUTION_CANCEL, "execution cancel", CHAIN, 2, 2, "CHAIN NONCE",    \
	  "let this validator sign its cancellation; also of what the "        \
	  "gateway holds")                                                     \
	X(STAKE_DEPOSIT, "stake deposit", CHAIN, 2, 2,                         \
	  "KEY|PUBKEY|none TOKENS",                                            \
	  "put tokens of the main chain into the vault, as an account's "      \
	  "stake; none: to back stake that is there without, so that it can "  \
	  "be withdrawn")                                                      \
	X(STAKE_WITHDRAW, "stake withdraw", CHAIN, 2, 2, "ADDRESS TOKENS",     \
	  "take mature stake out, to an address of the main chain")            \
	X(BACKUP_CREATE, "backup create", DATA, 1, 1, "FILE",                  \
	  "write what a start needs into a new file and verify it; the node "  \
	  "may run")                                                           \
	X(BACKUP_VERIFY, "backup verify", DATA, 1, 1, "FILE",                  \
	  "check a backup against the validators' certificates; offline; "     \
	  "exit 6 when it does not hold")                                      \
	X(RESTORE, "restore", DATA, 1, 1, "FILE",                              \
	  "make a data directory of a backup; keys and sign log that are "     \
	  "there stay")                                                        \
	X(DB_CHECK, "db check", DATA, 0, 0, "",                                \
	  "replay the stored blocks from the genesis on, or from a snapshot "  \
	  "where old ones are not kept; the node must not run")                \
	X(DB_STATS, "db stats", DATA, 0, 0, "",                                \
	  "sizes, growth, and when the disk will be full")                     \
	X(DB_COMPACT, "db compact", DATA, 0, 0, "",                            \
	  "give the space of deleted data back; the node may run")             \
	X(DB_WIPE, "db wipe", DATA, 0, 0, "",                                  \
	  "delete the store of a stopped node; keys and sign log stay")        \
	X(DEBUG_BUNDLE, "debug bundle", DATA, 0, 1, "[FILE|-]",                \
	  "write what a maintainer needs into a tar archive, without "         \
	  "secrets; "                                                          \
	  "the node may run, hang or be stopped")                              \
	X(WATCH, "watch", STREAM, 0, CLI_MANY, "[TYPE…]",                      \
	  "print events as they happen")                                       \
	X(EXPORT_POSTGRES, "export postgres", STREAM, 0, 1, "[DATABASE]",      \
	  "follow the ledger into PostgreSQL: a name, URI or conninfo; "       \
	  "absent: as PG* variables say")                                      \
	X(COMPLETION, "completion bash", STREAM, 0, 0, "",                     \
	  "print the completion script for bash")                              \
	X(REPLAY, "replay", MEASURE, 1, 1, "FILE.csv",                         \
	  "run a recorded election through a network and compare the sums")    \
	X(LOAD, "load", MEASURE, 0, 0, "",                                     \
	  "send many transactions and measure the way to finality")

enum cli_command_id {
#define CLI_ENUM(symbol, words, group, fewest, most, arguments, doc)           \
	CLI_##symbol,
	CLI_COMMANDS(CLI_ENUM)
#undef CLI_ENUM
		CLI_COMMAND_COUNT
};

struct cli_option {
	const char *name;  /* without dashes; NULL ends a list */
	const char *value; /* what stands for the value; NULL: a flag */
	bool many;	   /* may be repeated */
	const char *doc;
};

struct cli_command {
	const char *words;
	enum cli_group group;
	int arguments_min;
	int arguments_max;
	const char *arguments;
	const char *doc;
	const struct cli_option *options; /* ended by a NULL name */
};

const struct cli_command *cli_command(enum cli_command_id id);
const struct cli_option *cli_global_options(void);
const char *cli_group_title(enum cli_group group);

/* X(words, what it does): what --action and --revert take. */
#define CLI_ACTIONS(X)                                                         \
	X("text WORDS", "put a resolution on record")                          \
	X("parameter KEY=VALUE", "set a parameter; params lists them")         \
	X("reputation KEY CONTRIBUTION POINTS",                                \
	  "award an account points for a code_commit, bug_report, "            \
	  "security_audit, documentation, community_support, research or "     \
	  "governance_proposal")                                               \
	X("validators add NODE WEIGHT",                                        \
	  "give a node weight among the validators, or another weight")        \
	X("validators remove NODE", "take it away")                            \
	X("council threshold=N [delayed=M] KEY,KEY,…",                         \
	  "name the emergency council: N of it act at once, M after a delay; " \
	  "absent: more than half")                                            \
	X("council none", "have none")                                         \
	X("registrars threshold=N KEY,KEY,…",                                  \
	  "name the registrars, of whom N must approve an act; a name with "   \
	  "blanks or commas stands in double quotes")                          \
	X("registrars none", "have none")                                      \
	X("appeal ACT",                                                        \
	  "overturn an act of the register, as members appeal proposes")       \
	X("upgrade VERSION BUILD HEIGHT",                                      \
	  "say from which height on a version of the protocol is needed, and " \
	  "the hash of a program that has it")                                 \
	X("transfer CHAIN TOKEN|coin TO AMOUNT",                               \
	  "pay from the treasury on a chain, in least units: 1.5e18 are one "  \
	  "and a half coins")                                                  \
	X("call CHAIN TARGET DATA gas=N code=HASH [value=N] "                  \
	  "[implementation=ADDRESS]",                                          \
	  "call a contract there with exactly that gas, if its code has that " \
	  "hash; a value comes from the treasury. A proxy must still have "    \
	  "that implementation; absent: the one it has at submission")         \
	X("override NUMBER",                                                   \
	  "bring back a proposal that the council has vetoed")

/* The exit codes of the command line. */
#define CLI_EXITS(X)                                                           \
	X(OK, 0, "it worked")                                                  \
	X(REFUSED, 1, "refused by the network or the node")                    \
	X(UNREACHABLE, 2, "the daemon cannot be reached")                      \
	X(USAGE, 3, "the command's words are off")                             \
	X(FORBIDDEN, 4, "not permitted")                                       \
	X(NOT_FOUND, 5, "there is no such thing")                              \
	X(CHECK_FAILED, 6, "a check failed, or the node is not ready")         \
	X(TIMEOUT, 7, "timed out")

enum cli_exit {
#define CLI_EXIT_ENUM(symbol, number, doc) CLI_EXIT_##symbol = (number),
	CLI_EXITS(CLI_EXIT_ENUM)
#undef CLI_EXIT_ENUM
};

#endif
