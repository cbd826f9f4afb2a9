/* Every error the program can report, in one table.
 *
 * The table makes the enum, the names, the sentences and hints people read,
 * the numbers programs read and the reference page doc/reference/errors.md. The
 * number of an error is its enum value; numbers are never reused.
 *
 * Domains: 100 node, 200 peer, 300 consensus, 400 governance and transactions,
 * 500 key, 600 main chain, 700 storage, 800 audit, 900 configuration; the
 * negative ones are those of JSON-RPC 2.0. */
#ifndef BCAI_BASE_ERROR_H
#define BCAI_BASE_ERROR_H

#include <stddef.h>

/* X(symbol, number, name, sentence, hint) */
#define ERROR_TABLE(X)                                                         \
	X(OK, 0, "ok", "it worked", "")                                        \
	/* JSON-RPC and its transport. */                                      \
	X(RPC_PARSE, -32700, "parse_error", "the line is not JSON",            \
	  "send one JSON object a line")                                       \
	X(RPC_REQUEST, -32600, "invalid_request",                              \
	  "the object is not a JSON-RPC 2.0 request",                          \
	  "it needs jsonrpc, method and, for an answer, id")                   \
	X(RPC_METHOD, -32601, "unknown_method", "there is no such method",     \
	  "rpc.methods lists them")                                            \
	X(RPC_PARAMS, -32602, "invalid_params",                                \
	  "a parameter is missing, unknown or of the wrong kind",              \
	  "the error's message names it")                                      \
	X(RPC_INTERNAL, -32603, "internal", "the node failed at this request", \
	  "the node's log says more; please report it")                        \
	X(RPC_TOO_LARGE, -32000, "request_too_large",                          \
	  "the request is longer than one line may be (1 MiB)",                \
	  "split it; lists are paged with limit and cursor")                   \
	X(RPC_FORBIDDEN, -32001, "forbidden", "this connection may only read", \
	  "use the operator's socket as a user of its group")                  \
	X(RPC_BUSY, -32002, "too_many_connections",                            \
	  "the node has as many connections as it takes",                      \
	  "close one, or try again shortly")                                   \
	X(RPC_SLOW_READER, -32003, "slow_reader",                              \
	  "events were produced faster than this reader took them",            \
	  "subscribe again with from_height; nothing is lost")                 \
	/* Node. */                                                            \
	X(NOT_READY, 100, "not_ready", "the node is not ready yet",            \
	  "it will be by itself; ready tells what it waits for")               \
	X(SHUTTING_DOWN, 101, "shutting_down", "the node is stopping",         \
	  "try another node")                                                  \
	X(TIMEOUT, 102, "timeout", "no answer came in time",                   \
	  "it may still happen: look before you repeat it; health tells "      \
	  "whether the network goes on")                                       \
	X(NOT_FOUND, 103, "not_found", "there is no such thing here",          \
	  "check the number, hash or path")                                    \
	X(CHECK_FAILED, 104, "check_failed", "a check did not hold",           \
	  "the message says which")                                            \
	X(NO_MEMORY, 105, "no_memory", "there is no memory left for this",     \
	  "free some memory or raise the limit (ulimit -v); an encrypted key " \
	  "takes 256 MiB to open; a busy node may succeed later")              \
	X(UNREACHABLE, 106, "daemon_unreachable",                              \
	  "the node's socket cannot be reached",                               \
	  "is bcai-govd running? --data-dir or --socket names another one")    \
	X(ROOT_DIVERGED, 107, "state_root_diverged",                           \
	  "this node's state differs from what a quorum signed",               \
	  "move db away and start again, so that it is fetched from peers; "   \
	  "keep the old one and report it")                                    \
	X(BUSY, 108, "busy", "the node's queue for this is full",              \
	  "try again after retry_after_ms")                                    \
	X(PROCESS_STATE, 109, "process_state",                                 \
	  "the process runs already, or does not run",                         \
	  "testnet status shows what runs")                                    \
	X(PROTOCOL_OLD, 110, "protocol_old",                                   \
	  "the network has a version of the protocol that this program lacks", \
	  "install a program that has it and start again; the data stays")     \
	X(HTTP_REQUEST, 111, "bad_request", "the HTTP request is malformed",   \
	  "the message says how")                                              \
	X(HTTP_HOST, 112, "wrong_host",                                        \
	  "this node does not serve that host name",                           \
	  "its operator lists the names in http.hosts")                        \
	X(HTTP_VERB, 113, "method_not_allowed",                                \
	  "this path does not take that HTTP method",                          \
	  "/api/openapi.json describes each path")                             \
	X(HTTP_LIMIT, 114, "too_many_requests",                                \
	  "this client or its network is over its limit",                      \
	  "try again after retry_after_ms")                                    \
	/* Peers. */                                                           \
	X(PEER_MALFORMED, 200, "peer_malformed",                               \
	  "a peer sent something that is not a message",                       \
	  "compare the versions of both")                                      \
	X(PEER_WRONG_NETWORK, 201, "peer_wrong_network",                       \
	  "the peer belongs to another network (another genesis)",             \
	  "compare the genesis hashes of both")                                \
	X(PEER_WRONG_VERSION, 202, "peer_wrong_version",                       \
	  "the peer runs a version this one does not speak with",              \
	  "upgrade the older of the two")                                      \
	X(PEER_BANNED, 203, "peer_banned", "the peer is banned",               \
	  "peer unban lifts it")                                               \
	X(PEER_UNKNOWN, 204, "peer_unknown", "there is no such peer",          \
	  "peers lists them")                                                  \
	X(PEER_IDENTITY, 205, "peer_identity",                                 \
	  "the sender named is not the peer that sent it",                     \
	  "it was refused; nothing needs doing")                               \
	X(PEER_ADDRESS, 206, "peer_address",                                   \
	  "the address is not PUBKEY@host:port",                               \
	  "64 hex digits, @, a host and a port")                               \
	X(PEER_DOWN, 207, "peer_down", "the peer is not connected",            \
	  "peers tells why")                                                   \
	X(NO_SOURCE, 208, "no_source", "no peer gives a whole snapshot",       \
	  "try again, with more peers: what was fetched is kept; --full "      \
	  "needs no snapshot")                                                 \
	/* Consensus. */                                                       \
	X(NOT_VALIDATOR, 300, "not_validator",                                 \
	  "the signer is not a validator of this epoch",                       \
	  "validators lists them")                                             \
	X(EQUIVOCATION, 301, "equivocation",                                   \
	  "a validator signed two conflicting messages",                       \
	  "evidence shows both")                                               \
	X(BAD_CERTIFICATE, 302, "bad_certificate",                             \
	  "the certificate does not carry a quorum of valid signatures",       \
	  "fetch it again, from another node")                                 \
	X(BAD_BLOCK, 303, "bad_block",                                         \
	  "the block does not follow from its parent",                         \
	  "a node rejects such a block; if the node stopped, the block was "   \
	  "finalised, so keep the data directory and report it")               \
	X(STALE, 304, "stale", "the message is about what is already final",   \
	  "it was dropped; nothing needs doing")                               \
	X(SIGN_REFUSED, 305, "sign_refused",                                   \
	  "signing this would contradict what was signed before",              \
	  "another process may use this key: stop one of them")                \
	X(TOO_FAR, 306, "too_far", "the message is too far ahead",             \
	  "wait: a node catches up by itself")                                 \
	X(BAD_ELECTORATE, 307, "bad_electorate",                               \
	  "these validators could not go on: none, too many, one twice, or "   \
	  "too few that are up",                                               \
	  "validators tells who is up; in a genesis, mend them")               \
	X(BAD_EVIDENCE, 308, "bad_evidence",                                   \
	  "the evidence does not prove what it says",                          \
	  "it was refused; nothing needs doing")                               \
	X(KEY_ELSEWHERE, 309, "key_elsewhere",                                 \
	  "another process or machine runs this node's key",                   \
	  "two that sign are evidence against the key: let one run only")      \
	X(NOT_LEVEL, 310, "not_level",                                         \
	  "the declaration names no checkpoint of late",                       \
	  "a node that has caught up can declare itself")                      \
	X(KEY_RETIRED, 311, "key_retired",                                     \
	  "another key took this one's place, for good",                       \
	  "a new key can validate: key new node")                              \
	X(NOT_DECLARED, 312, "not_declared",                                   \
	  "the new node has not said lately that it is there",                 \
	  "validator declare says so; it holds for 30 seconds")                \
	X(NO_OWNER, 313, "no_owner", "the validator has named no owner",       \
	  "a vote can replace its key: validators add and validators remove")  \
	X(REPLACE_RATE, 314, "replace_rate_limited",                           \
	  "this place got a new key in this epoch of governance already",      \
	  "wait for the next one, or let a vote replace it")                   \
	/* Governance and transactions. */                                     \
	X(MALFORMED, 400, "malformed",                                         \
	  "the transaction is not encoded as the specification says",          \
	  "doc/spec/transactions.md has the exact bytes")                      \
	X(UNKNOWN_ACCOUNT, 401, "unknown_account",                             \
	  "the network has no such account",                                   \
	  "check the key; an account begins in the genesis, or when stake "    \
	  "is sent to it")                                                     \
	X(BAD_SIGNATURE, 402, "bad_signature",                                 \
	  "the signature does not match the account",                          \
	  "sign for this network's genesis hash with the account's key")       \
	X(REPLAY, 403, "replay", "the nonce was used before",                  \
	  "voter show tells the next free nonce")                              \
	X(NONCE_TOO_FAR, 404, "nonce_too_far",                                 \
	  "the nonce is 64 or more above the account's base",                  \
	  "wait until earlier transactions are final")                         \
	X(EXPIRED, 405, "expired", "the transaction's validity has passed",    \
	  "sign it again; if it was new, check this machine's clock")          \
	X(VALIDITY_TOO_LONG, 406, "validity_too_long",                         \
	  "valid_until is more than 24 h ahead",                               \
	  "use a shorter validity; check this machine's clock")                \
	X(TOO_LARGE, 407, "too_large", "a field or file exceeds its limit",    \
	  "the message names the field or file and its limit")                 \
	X(UNKNOWN_PROPOSAL, 408, "unknown_proposal",                           \
	  "there is no proposal with that number", "proposal list shows them") \
	X(NOT_VOTING, 409, "not_voting",                                       \
	  "the proposal is not open for votes now",                            \
	  "proposal show tells when voting starts and ends")                   \
	X(NOT_ELIGIBLE, 410, "not_eligible",                                   \
	  "the account may not do this: it has too little power",              \
	  "it needs the minimum stake, or some reputation")                    \
	X(BELOW_MINIMUM_STAKE, 411, "below_minimum_stake",                     \
	  "the account's stake is below the minimum for a proposal",           \
	  "params lists proposal.min_stake")                                   \
	X(TOO_MANY_OPEN, 412, "too_many_open",                                 \
	  "there are as many open proposals or drafts as there may be",        \
	  "wait until one ends, or cancel one")                                \
	X(ACTION_NOT_ALLOWED, 413, "action_not_allowed",                       \
	  "this type of proposal may not contain that action",                 \
	  "choose the type whose row allows it")                               \
	X(UNAUTHORISED, 414, "unauthorised",                                   \
	  "the account may not act on this object",                            \
	  "the proposer changes a proposal, the council's members act")        \
	X(WRONG_STATE, 415, "wrong_state",                                     \
	  "the proposal's state does not allow this",                          \
	  "proposal show tells its state")                                     \
	X(TOO_MANY_CHANGES, 416, "too_many_changes",                           \
	  "the ballot was replaced as often as it may be (16 times)",          \
	  "the last ballot stands")                                            \
	X(DUPLICATE_BALLOT, 417, "duplicate_ballot",                           \
	  "two ballots of the transaction are for one proposal",               \
	  "give one ballot a proposal")                                        \
	X(PARAMETER_BOUNDS, 418, "parameter_out_of_bounds",                    \
	  "the parameter is unknown or its value out of bounds",               \
	  "params lists names and bounds")                                     \
	X(RATE_LIMITED, 419, "rate_limited",                                   \
	  "the account or connection sends too much",                          \
	  "try again after retry_after_ms")                                    \
	X(ALREADY_KNOWN, 420, "already_known",                                 \
	  "this transaction was received before", "wait for its receipt")      \
	X(OLDER_BALLOT, 421, "older_ballot",                                   \
	  "a ballot with a higher nonce stands already",                       \
	  "sign another one to change it")                                     \
	X(TOO_MANY_DELEGATIONS, 422, "too_many_delegations",                   \
	  "the account has as many delegations as it may",                     \
	  "delegate list shows them; delegate clear ends some")                \
	X(UNKNOWN_DELEGATION, 423, "unknown_delegation",                       \
	  "the account has no such delegation",                                \
	  "delegate list shows them with their serials")                       \
	X(DELEGATION_RATE, 424, "delegation_rate_limited",                     \
	  "the account made as many delegations in this epoch as it may",      \
	  "wait for the next epoch; clearing is never limited")                \
	X(PROPOSAL_RATE, 425, "proposal_rate_limited",                         \
	  "the account made as many proposals in this epoch as it may",        \
	  "wait for the next epoch; amending a draft is never limited")        \
	X(NOT_ENOUGH_STAKE, 430, "not_enough_stake",                           \
	  "the account has less free stake than that",                         \
	  "voter show tells what it holds and what is locked in deposits")     \
	X(UNKNOWN_ACT, 432, "unknown_act", "there is no act with that number", \
	  "council list and members acts show them")                           \
	X(NO_WAY_BACK, 434, "no_way_back",                                     \
	  "what is to undo the act does not put back what it changes",         \
	  "for each parameter of the act, name the value it has now")          \
	X(TOO_MANY_ACCOUNTS, 431, "too_many_accounts",                         \
	  "the network has as many accounts as it may",                        \
	  "send to an account that exists")                                    \
	X(TOO_MANY_LOTS, 433, "too_many_lots",                                 \
	  "the receiver waits for stake to mature at too many times",          \
	  "wait until some of it counts")                                      \
	X(PARAMETER_COOLDOWN, 440, "parameter_cooldown",                       \
	  "the parameter was changed a short while ago",                       \
	  "params tells when; parameter.cooldown_ms is the wait")              \
	X(AWARD_CAP, 441, "award_cap",                                         \
	  "the epoch has no points left for that",                             \
	  "params lists the caps; propose it for a later epoch")               \
	X(UPGRADE, 442, "upgrade_not_possible",                                \
	  "the version is not a later one, or its height has passed",          \
	  "status tells the version and the height")                           \
	X(OTHER_PROPOSAL, 443, "other_proposal",                               \
	  "the ballot is for another text than that proposal has",             \
	  "read the proposal again, from another node if in doubt")            \
	X(BAD_NAME, 444, "bad_name", "that cannot be a name",                  \
	  "use up to 96 bytes of visible characters, in any script")           \
	X(NAME_TAKEN, 445, "name_taken", "another account has that name",      \
	  "add something to it; case and spacing make no difference")          \
	X(NAME_AMBIGUOUS, 446, "name_ambiguous",                               \
	  "several accounts have that name", "give the key instead")           \
	X(MEMBER_RATE, 447, "member_rate_limited",                             \
	  "the account has done that as often as an epoch allows",             \
	  "try again in the next epoch; params lists the limits")              \
	X(NOT_MEMBER, 448, "not_member", "the account is not a member",        \
	  "an invitation must be accepted first; an exclusion can be "         \
	  "appealed")                                                          \
	X(INVITATION_VOID, 449, "invitation_void",                             \
	  "that is no invitation that can be accepted",                        \
	  "ask a registrar for a new one")                                     \
	X(KEY_IN_USE, 450, "key_in_use",                                       \
	  "the key is or was that of an account", "make a new key")            \
	X(KEY_REPLACED, 451, "key_replaced",                                   \
	  "the account has another key by now",                                \
	  "use the new key; an invitation works only once")                    \
	X(KEY_TOO_NEW, 452, "key_too_new",                                     \
	  "the vote opened before the account got this key",                   \
	  "a ballot of the old key stands; the new key votes in later votes")  \
	X(KEY_FIXED, 453, "key_fixed",                                         \
	  "the key of that account cannot change, or cannot be a node's",      \
	  "nodes have accounts of their own, and validator replace changes "   \
	  "their keys")                                                        \
	X(LAST_MEMBER, 454, "last_member", "nobody would be left to vote",     \
	  "invite another member first")                                       \
	X(NO_APPEAL, 455, "no_appeal", "the act cannot be taken to a vote",    \
	  "it is over, too old, or has been appealed already")                 \
	X(EQUAL_VOTES, 456, "equal_votes",                                     \
	  "every member of this network has one vote",                         \
	  "there is no stake or reputation to move; a whole vote can be "      \
	  "delegated")                                                         \
	X(BAD_DATES, 457, "bad_dates",                                         \
	  "the dates are outside what the rules allow",                        \
	  "params lists the delays and periods")                               \
	/* Keys. */                                                            \
	X(KEY_UNKNOWN, 500, "key_unknown", "there is no key with that name",   \
	  "key list shows them; --keys names another folder")                  \
	X(KEY_EXISTS, 501, "key_exists", "a key with that name exists",        \
	  "choose another name; keys are never overwritten")                   \
	X(KEY_PASSPHRASE, 502, "key_passphrase",                               \
	  "the passphrase does not open the key",                              \
	  "try again; a lost one cannot be recovered")                         \
	X(KEY_DAMAGED, 503, "key_damaged", "the key file is damaged",          \
	  "restore it from a backup")                                          \
	X(KEY_NO_PASSPHRASE, 504, "key_no_passphrase",                         \
	  "the key is encrypted and no passphrase was given",                  \
	  "use a terminal, BCAI_GOV_PASSPHRASE, --passphrase-file or, for "    \
	  "the daemon, passphrase_file")                                       \
	X(KEY_PERMISSIONS, 505, "key_permissions",                             \
	  "others can read the file of a key or passphrase", "chmod 600 it")   \
	X(KEY_NAME, 506, "key_name",                                           \
	  "a key's name is letters, digits, dot, dash and underscore",         \
	  "choose such a name, at most 63 bytes")                              \
	X(KEY_KIND, 507, "key_kind", "the key is of the other kind",           \
	  "accounts sign with an Ed25519 key, EVM chains take secp256k1")      \
	X(SIGNATURE_RULE, 508, "signature_rule",                               \
	  "the installed libsodium judges signatures as the network does not", \
	  "install a version with the rule of 1.0.18")                         \
	X(KEY_MOVED, 509, "key_moved",                                         \
	  "the node's key has moved to another machine",                       \
	  "start it there; key new node makes this one a node of its own")     \
	/* Main chain. */                                                      \
	X(NO_MAIN_CHAIN, 600, "no_main_chain",                                 \
	  "this network has no main chain for that",                           \
	  "chain status lists its chains; chain deploy makes one")             \
	X(CHAIN_UNREACHABLE, 601, "chain_unreachable",                         \
	  "no end point of the main chain answers",                            \
	  "check the URLs in the configuration, and the network")              \
	X(CHAIN_WRONG_ID, 602, "chain_wrong_id",                               \
	  "the end point belongs to another chain",                            \
	  "compare its chain id with the configuration")                       \
	X(CHAIN_ANSWER, 603, "chain_answer",                                   \
	  "the end point's answer makes no sense", "use another end point")    \
	X(CHAIN_REVERTED, 604, "chain_reverted", "the contract refuses this",  \
	  "the message has the contract's reason")                             \
	X(CHAIN_REFUSED, 605, "chain_refused", "the main chain refuses this",  \
	  "the message has its words")                                         \
	X(CHAIN_PAYER_LOW, 606, "payer_low",                                   \
	  "the payer's account cannot pay for the transaction",                \
	  "send coins to it; what waits goes on by itself")                    \
	X(CHAIN_FEE_CAP, 607, "fee_above_cap",                                 \
	  "gas costs more than the cap allows",                                \
	  "wait, or raise a node's fee_cap_gwei or a command's "               \
	  "--fee-cap-gwei")                                                    \
	X(CHAIN_CONTRACTS, 608, "chain_contracts",                             \
	  "the contracts on the chain are not those expected",                 \
	  "chain doctor names what differs")                                   \
	X(ADDRESS_TAKEN, 609, "address_taken",                                 \
	  "another account has linked this address",                           \
	  "use an address of your own")                                        \
	X(NOT_LINKED, 610, "not_linked",                                       \
	  "the validator has linked no main-chain address",                    \
	  "its node does that when it starts with a chain key")                \
	X(UNKNOWN_BATCH, 611, "unknown_batch",                                 \
	  "there is no such chain batch, anchor or deposit",                   \
	  "execution list and anchor list show them")                          \
	X(CHAIN_SETTLED, 612, "chain_settled", "that is settled already",      \
	  "nothing needs doing")                                               \
	X(VAULT_SHORT, 613, "vault_short",                                     \
	  "the vault on the main chain does not hold that much",               \
	  "withdraw less, or wait for deposits")                               \
	X(MIXED_ACTIONS, 614, "mixed_actions",                                 \
	  "the proposal's actions cannot be executed all or none",             \
	  "keep those for one chain, and the network's own, in a proposal "    \
	  "each")                                                              \
	X(TOO_MANY_CHAINS, 615, "too_many_chains",                             \
	  "the network knows as many chains as it may",                        \
	  "use one of those that chain status lists")                          \
	/* Storage. */                                                         \
	X(IO, 700, "io_error", "the system refuses a file or a port",          \
	  "the message names it: check permissions, the disk, who has the "    \
	  "port")                                                              \
	X(DATA_DAMAGED, 701, "data_damaged", "stored data is damaged",         \
	  "db: db wipe and start again, the rest is fetched from "             \
	  "peers, if there are any; keys/sign.log: key recall begins it anew") \
	X(DATA_NEWER, 702, "data_newer",                                       \
	  "the data was written by a newer version",                           \
	  "install that version or a later one")                               \
	X(DATA_LOCKED, 703, "data_locked",                                     \
	  "another process uses the data directory", "stop it first")          \
	X(DATA_OTHER_NETWORK, 704, "data_other_network",                       \
	  "the data belongs to another network",                               \
	  "use another data directory or the right genesis")                   \
	X(DISK_FULL, 705, "disk_full", "the disk is full",                     \
	  "free some space; nothing acknowledged is lost")                     \
	X(DATA_OTHER_KEY, 706, "data_other_key",                               \
	  "the file belongs to another key",                                   \
	  "each key has its own sign log and journal: put the one back that"   \
	  " this key wrote last")                                              \
	X(FILE_EXISTS, 707, "file_exists", "the file exists already",          \
	  "choose another name, or remove it yourself")                        \
	X(DATA_OLDER, 708, "data_older",                                       \
	  "the data was written by an older version, in records of its own",   \
	  "move db away and start again: the node fetches all from its peers") \
	X(PRUNED, 709, "pruned", "this node does not keep what is that old",   \
	  "ask a node with keep: all, or connect to one; peers shows what "    \
	  "each keeps")                                                        \
	X(DATABASE, 710, "database_refuses", "the database refuses",           \
	  "the message is PostgreSQL's; the role must own the schema, or be "  \
	  "allowed to create it")                                              \
	X(DATABASE_AWAY, 711, "database_unavailable",                          \
	  "the database is not available",                                     \
	  "check the argument, PGHOST, PGUSER and ~/.pgpass: psql takes the "  \
	  "same")                                                              \
	/* Audit. */                                                           \
	X(AUDIT_DAMAGED, 800, "audit_damaged",                                 \
	  "a log's chain of hashes is broken",                                 \
	  "audit verify names the record; keep the log elsewhere, and the "    \
	  "node begins a new one when it starts")                              \
	/* Configuration. */                                                   \
	X(CONFIG, 900, "config", "the configuration is not usable",            \
	  "the message names file, line and column")                           \
	X(GENESIS, 901, "genesis", "the genesis is not usable",                \
	  "the message names what is wrong")                                   \
	X(USAGE, 902, "usage", "the command's words are off",                  \
	  "--help explains the command")

enum err {
#define ERROR_ENUM(symbol, number, name, sentence, hint)                       \
	ERR_##symbol = (number),
	ERROR_TABLE(ERROR_ENUM)
#undef ERROR_ENUM
};

/* Context for people: which ballot, which field, which file. */
#define ERR_TEXT_BYTES 256
struct err_text {
	char text[ERR_TEXT_BYTES];
};

struct error_info {
	enum err code;
	const char *symbol;   /* "ERR_REPLAY" */
	const char *name;     /* "replay" */
	const char *sentence; /* what happened */
	const char *hint;     /* what to do; may be empty */
};

/* The table's row of `code`, or that of ERR_RPC_INTERNAL for a number that is
 * not in the table. Never NULL. */
const struct error_info *error_info(enum err code);
const char *error_name(enum err code);

/* The code with this number, or ERR_RPC_INTERNAL. */
enum err error_from_number(int number);

/* All rows, in the order of the table. */
const struct error_info *error_table(size_t *count);

/* Write the context and return `code`, so that a failing function can end in
 * one line. `text` may be NULL. */
enum err err_set(struct err_text *text, enum err code, const char *format, ...)
	__attribute__((format(printf, 3, 4)));

#define MUST_USE __attribute__((warn_unused_result))

#endif
