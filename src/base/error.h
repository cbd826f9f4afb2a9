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

#include <stdbool.h>
#include <stddef.h>

/* X(symbol, number, name, sentence, hint) */
#define ERROR_TABLE(X)                                                         \
	X(OK, 0, "ok", "success", "")                                          \
	/* JSON-RPC and its transport. */                                      \
	X(RPC_PARSE, -32700, "parse_error",                                    \
	  "the request or response is not valid JSON of the expected form",    \
	  "send one JSON object per line; if a response is at fault, check "   \
	  "that the address or socket belongs to a governance node")           \
	X(RPC_REQUEST, -32600, "invalid_request",                              \
	  "not a valid JSON-RPC 2.0 request",                                  \
	  "send one object with the fields jsonrpc and method, and with id "   \
	  "if you need a response")                                            \
	X(RPC_METHOD, -32601, "unknown_method", "unknown RPC method",          \
	  "the method rpc.methods lists all methods")                          \
	X(RPC_PARAMS, -32602, "invalid_params",                                \
	  "a request parameter is missing, unknown or invalid",                \
	  "correct that parameter; doc/reference/rpc.md describes each "       \
	  "method")                                                            \
	X(RPC_INTERNAL, -32603, "internal", "internal error",                  \
	  "see the node's log for details, and report this as a bug")          \
	X(RPC_TOO_LARGE, -32000, "request_too_large",                          \
	  "the request is too large",                                          \
	  "split it into smaller requests; the limit on the node's socket is " \
	  "1 MiB per line")                                                    \
	X(RPC_FORBIDDEN, -32001, "forbidden",                                  \
	  "this connection is not permitted to make the request",              \
	  "use the node's admin socket, as a user in the socket's group; for " \
	  "the dashboard, open the link that `bcai-gov dashboard` printed")    \
	X(RPC_BUSY, -32002, "too_many_connections",                            \
	  "the node has reached its connection limit",                         \
	  "close an unused connection, or try again shortly")                  \
	X(RPC_SLOW_READER, -32003, "slow_reader",                              \
	  "the client read events more slowly than the node produced them",    \
	  "subscribe again with from_height to receive the missed events")     \
	/* Node. */                                                            \
	X(NOT_READY, 100, "not_ready",                                         \
	  "the node or the requested data is not ready yet",                   \
	  "try again later; `bcai-gov ready` shows whether the node is still " \
	  "starting or catching up")                                           \
	X(SHUTTING_DOWN, 101, "shutting_down", "the node is shutting down",    \
	  "wait for its restart, or use another node; repeat a transaction "   \
	  "only with the same nonce")                                          \
	X(TIMEOUT, 102, "timeout", "the operation timed out",                  \
	  "it may still complete, so check before you repeat it; `bcai-gov "   \
	  "health` shows whether the network is making progress")              \
	X(NOT_FOUND, 103, "not_found", "not found",                            \
	  "check the name, number, hash or path")                              \
	X(CHECK_FAILED, 104, "check_failed", "verification failed",            \
	  "do not rely on the data or setup concerned until this check "       \
	  "passes")                                                            \
	X(NO_MEMORY, 105, "no_memory", "out of memory",                        \
	  "free some memory or raise the memory limit of the process (ulimit " \
	  "-v, or that of its service or container), then try again")          \
	X(UNREACHABLE, 106, "daemon_unreachable", "cannot reach the node",     \
	  "start the node with `bcai-govd --data-dir DIR` or `systemctl "      \
	  "start "                                                             \
	  "bcai-govd`; if it is running, check --data-dir or --socket, or "    \
	  "wait until its state sync has ended, which SIGTERM interrupts")     \
	X(ROOT_DIVERGED, 107, "state_root_diverged",                           \
	  "this node's state differs from the state that a quorum of "         \
	  "validators signed",                                                 \
	  "move the db directory aside and restart, so that the node syncs "   \
	  "from its peers; keep the old directory and report this as a bug")   \
	X(BUSY, 108, "busy", "the node is too busy to accept the request",     \
	  "try again shortly; retry_after_ms, if present in the error, is "    \
	  "the time to wait")                                                  \
	X(PROCESS_STATE, 109, "process_state",                                 \
	  "the test network process is in the wrong state",                    \
	  "`bcai-gov testnet status` shows which processes are running")       \
	X(PROTOCOL_OLD, 110, "protocol_old",                                   \
	  "the network requires a protocol version that this release does "    \
	  "not support",                                                       \
	  "install a newer release and restart the node; its data is not "     \
	  "affected")                                                          \
	X(HTTP_REQUEST, 111, "bad_request", "the HTTP request is malformed",   \
	  "correct the request and send it again")                             \
	X(HTTP_HOST, 112, "wrong_host",                                        \
	  "the request's host name is missing or is not served here",          \
	  "use a host name that the server is configured for; a node's "       \
	  "operator lists them in the setting http.hosts")                     \
	X(HTTP_VERB, 113, "method_not_allowed",                                \
	  "the HTTP method is not allowed for this path",                      \
	  "/api/openapi.json lists the methods of each API path")              \
	X(HTTP_LIMIT, 114, "too_many_requests",                                \
	  "too many requests or connections from this client or its IP "       \
	  "network",                                                           \
	  "try again later; retry_after_ms, if present in the error, is the "  \
	  "time to wait")                                                      \
	X(PASS_REQUIRED, 115, "pass_required",                                 \
	  "this site is for members only, and the request has no pass",        \
	  "sign in with your key; for bcai-gov, select it with --read-as")     \
	X(PASS_INVALID, 116, "pass_invalid", "the read pass is invalid",       \
	  "sign a new pass for this site; `bcai-gov pass` prints one")         \
	X(PASS_EXPIRED, 117, "pass_expired", "the read pass has expired",      \
	  "sign a new pass; `bcai-gov pass` prints one")                       \
	X(NO_ACCESS, 118, "not_a_member",                                      \
	  "this site is for members only, and this key has no access",         \
	  "use the current key of a member, or contact a registrar")           \
	X(NOT_PROVEN, 119, "not_proven", "not proven",                         \
	  "no check failed, but evidence is missing; do not rely on the data " \
	  "until the proof is complete")                                       \
	X(WITHHELD, 120, "withheld",                                           \
	  "the transaction is finalised, but is withheld because it contains " \
	  "a removed name",                                                    \
	  "do not submit it again; its signer can still read it")              \
	/* Peers. */                                                           \
	X(PEER_MALFORMED, 200, "peer_malformed",                               \
	  "a peer sent a malformed message",                                   \
	  "if this repeats, check that both nodes run compatible releases")    \
	X(PEER_WRONG_NETWORK, 201, "peer_wrong_network",                       \
	  "the peer belongs to a different network",                           \
	  "check the peer's address, and that both nodes have the same "       \
	  "genesis hash")                                                      \
	X(PEER_WRONG_VERSION, 202, "peer_wrong_version",                       \
	  "the peer runs an incompatible version",                             \
	  "upgrade the node that has the older release")                       \
	X(PEER_BANNED, 203, "peer_banned",                                     \
	  "one of the two nodes has banned the other",                         \
	  "run `bcai-gov peer unban` on the node that set the ban")            \
	X(PEER_UNKNOWN, 204, "peer_unknown", "unknown peer",                   \
	  "`bcai-gov peers` lists the known peers")                            \
	X(PEER_IDENTITY, 205, "peer_identity",                                 \
	  "the peer did not prove that it owns the expected key",              \
	  "the peer was rejected; if you configured it, check the public key " \
	  "in its address")                                                    \
	X(PEER_ADDRESS, 206, "peer_address", "invalid network address",        \
	  "write a peer as PUBKEY@host:port (PUBKEY is a node ID of 64 hex "   \
	  "digits, or a complete peer key), and "                              \
	  "a listen or advertise address as host:port")                        \
	X(PEER_DOWN, 207, "peer_down", "the peer is not connected",            \
	  "`bcai-gov peers` shows the state of the connection")                \
	X(NO_SOURCE, 208, "no_source",                                         \
	  "no peer can supply a complete state snapshot",                      \
	  "try again with more peers (the download resumes), or use --full "   \
	  "to replay all blocks instead")                                      \
	/* Consensus. */                                                       \
	X(NOT_VALIDATOR, 300, "not_validator",                                 \
	  "the node or signer is not an active validator for this operation",  \
	  "`bcai-gov validators` lists the current validator set")             \
	X(EQUIVOCATION, 301, "equivocation",                                   \
	  "a validator signed two conflicting messages",                       \
	  "`bcai-gov evidence` lists the recorded conflicts; notify the "      \
	  "operators of the validators")                                       \
	X(BAD_CERTIFICATE, 302, "bad_certificate",                             \
	  "the certificate lacks valid signatures from a quorum of "           \
	  "validators",                                                        \
	  "do not trust this data; fetch it again from another node or "       \
	  "backup")                                                            \
	X(BAD_BLOCK, 303, "bad_block",                                         \
	  "the block is invalid or does not follow the previous block",        \
	  "a rejected block needs no action; if the node stopped, the block "  \
	  "was finalised: keep the data directory and report this as a bug")   \
	X(STALE, 304, "stale", "the consensus message is out of date",         \
	  "the message was ignored; no action is needed")                      \
	X(SIGN_REFUSED, 305, "sign_refused",                                   \
	  "signing refused because it would conflict with an earlier "         \
	  "signature of this key",                                             \
	  "check whether another process uses this node's key, and stop one "  \
	  "of the two")                                                        \
	X(TOO_FAR, 306, "too_far",                                             \
	  "the message is too far ahead of this node's state",                 \
	  "no action is needed; the node catches up automatically")            \
	X(BAD_ELECTORATE, 307, "bad_electorate",                               \
	  "the validator set would be invalid or unable to reach a quorum",    \
	  "a set needs 1 or more distinct validators within the size limit, "  \
	  "and over 2/3 of its weight online; see `bcai-gov validators`")      \
	X(BAD_EVIDENCE, 308, "bad_evidence",                                   \
	  "the evidence does not prove that the validator misbehaved",         \
	  "the evidence was rejected; no action is needed")                    \
	X(KEY_ELSEWHERE, 309, "key_elsewhere",                                 \
	  "another process or machine is using this node's key",               \
	  "run only one node with this key; a validator that signs "           \
	  "conflicting messages can be removed")                               \
	X(NOT_LEVEL, 310, "not_level",                                         \
	  "the node's declaration of readiness does not refer to one of the "  \
	  "last two checkpoints",                                              \
	  "wait until the node is in sync, then run `bcai-gov validator "      \
	  "declare` again")                                                    \
	X(KEY_RETIRED, 311, "key_retired",                                     \
	  "this validator key has been permanently replaced by another key",   \
	  "use the replacement key, or create a new one with `bcai-gov key "   \
	  "new node`")                                                         \
	X(NOT_DECLARED, 312, "not_declared",                                   \
	  "the new node has not recently announced that it is online",         \
	  "run `bcai-gov validator declare` on the new node, then retry "      \
	  "within 30 seconds")                                                 \
	X(NO_OWNER, 313, "no_owner",                                           \
	  "the validator has no owner account that could authorise a new key", \
	  "replace the key by a proposal with the actions `validators add` "   \
	  "and `validators remove`")                                           \
	X(REPLACE_RATE, 314, "replace_rate_limited",                           \
	  "the validator's key was replaced too recently",                     \
	  "wait for the next governance epoch, or for 30 days if an EVM "      \
	  "chain is open; or replace the key by a proposal")                   \
	X(INVALID_FINAL_TX, 315, "invalid_final_transaction",                  \
	  "a finalised block contains an invalid transaction",                 \
	  "keep a copy of db and notify the other operators; a node that "     \
	  "stopped here can skip the block with `bcai-gov db wipe`; see "      \
	  "doc/operations/join.md")                                            \
	X(OTHER_HISTORY, 316, "other_history",                                 \
	  "this node's blocks conflict with another certified history",        \
	  "keep the data of all nodes, and follow \"A second history\" in "    \
	  "doc/operations/recovery.md")                                        \
	/* Governance and transactions. */                                     \
	X(MALFORMED, 400, "malformed",                                         \
	  "the transaction or input is malformed",                             \
	  "correct the input; doc/spec/transactions.md specifies "             \
	  "transactions, and doc/reference/files.md describes input files")    \
	X(UNKNOWN_ACCOUNT, 401, "unknown_account", "unknown account",          \
	  "check the key or name; an account is created by the genesis, by "   \
	  "an invitation or by receiving stake")                               \
	X(BAD_SIGNATURE, 402, "bad_signature", "invalid signature",            \
	  "check that the right key signed, and that it signed for this "      \
	  "network's genesis hash")                                            \
	X(REPLAY, 403, "replay",                                               \
	  "the transaction's nonce has already been used",                     \
	  "an earlier attempt may have taken effect under another id; check "  \
	  "the account with `bcai-gov voter show` before you sign with a new " \
	  "nonce")                                                             \
	X(NONCE_TOO_FAR, 404, "nonce_too_far",                                 \
	  "the nonce is 64 or more above the account's lowest unused nonce",   \
	  "wait until earlier transactions are finalised, or use the next "    \
	  "free nonce, which `bcai-gov voter show` prints")                    \
	X(EXPIRED, 405, "expired", "the transaction has expired",              \
	  "sign it again with the same nonce; if it was just signed, check "   \
	  "the clock of the "                                                  \
	  "machine that signed it")                                            \
	X(VALIDITY_TOO_LONG, 406, "validity_too_long",                         \
	  "the transaction's expiry time (valid_until) is more than 24 hours " \
	  "ahead",                                                             \
	  "use a shorter validity period, and check the clock of the machine " \
	  "that signed it")                                                    \
	X(TOO_LARGE, 407, "too_large", "a size limit is exceeded",             \
	  "make the field, list or file smaller")                              \
	X(UNKNOWN_PROPOSAL, 408, "unknown_proposal", "unknown proposal",       \
	  "`bcai-gov proposal list` lists the proposals")                      \
	X(NOT_VOTING, 409, "not_voting",                                       \
	  "the proposal is not open for voting",                               \
	  "`bcai-gov proposal show` shows when voting starts and ends")        \
	X(NOT_ELIGIBLE, 410, "not_eligible", "the account is not eligible",    \
	  "`bcai-gov voter show` shows whether the account has a vote, and "   \
	  "`bcai-gov voter agenda` shows why it cannot vote on an open "       \
	  "proposal")                                                          \
	X(BELOW_MINIMUM_STAKE, 411, "below_minimum_stake",                     \
	  "the stake or amount is below the required minimum",                 \
	  "`bcai-gov params` lists the minimums, such as proposal.min_stake "  \
	  "and account.min_stake")                                             \
	X(TOO_MANY_OPEN, 412, "too_many_open",                                 \
	  "too many proposals, drafts, acts or withdrawals are open",          \
	  "wait until one of them ends; only a proposal or draft of your own " \
	  "can be cancelled")                                                  \
	X(ACTION_NOT_ALLOWED, 413, "action_not_allowed",                       \
	  "the action is not allowed in this proposal or council act",         \
	  "change the action or the proposal type; doc/spec/governance.md "    \
	  "lists the actions of each type")                                    \
	X(UNAUTHORISED, 414, "unauthorised",                                   \
	  "the account is not authorised to do this",                          \
	  "sign with the key of an account that has the required role, such "  \
	  "as the proposer, a council member or a registrar")                  \
	X(WRONG_STATE, 415, "wrong_state",                                     \
	  "the operation is not allowed in the current state",                 \
	  "check the state with `bcai-gov proposal show`, `council list`, "    \
	  "`members acts`, `execution show` or `validator status`")            \
	X(TOO_MANY_CHANGES, 416, "too_many_changes",                           \
	  "the ballot has already been changed 16 times, which is the limit",  \
	  "the last accepted ballot remains valid and cannot be changed "      \
	  "again")                                                             \
	X(DUPLICATE_BALLOT, 417, "duplicate_ballot",                           \
	  "the transaction contains two ballots for the same proposal",        \
	  "include only one ballot per proposal")                              \
	X(PARAMETER_BOUNDS, 418, "parameter_out_of_bounds",                    \
	  "the parameter is unknown or cannot be set to this value",           \
	  "`bcai-gov params` lists the parameters and their allowed ranges")   \
	X(RATE_LIMITED, 419, "rate_limited",                                   \
	  "a rate limit or a pending transaction blocks the request",          \
	  "try again later; retry_after_ms, if present in the error, is the "  \
	  "time to wait")                                                      \
	X(ALREADY_KNOWN, 420, "already_known",                                 \
	  "the node has already received this transaction",                    \
	  "do not send it again; wait until it is finalised")                  \
	X(OLDER_BALLOT, 421, "older_ballot",                                   \
	  "the account has already cast a newer ballot (one with a higher "    \
	  "nonce)",                                                            \
	  "to change your choice, sign a new ballot")                          \
	X(TOO_MANY_DELEGATIONS, 422, "too_many_delegations",                   \
	  "the account has reached its limit of delegations",                  \
	  "see `bcai-gov delegate list` and end some with `delegate clear`; "  \
	  "those that an open vote uses count until that vote ends")           \
	X(UNKNOWN_DELEGATION, 423, "unknown_delegation", "unknown delegation", \
	  "`bcai-gov delegate list` lists the account's delegations and "      \
	  "their serial numbers")                                              \
	X(DELEGATION_RATE, 424, "delegation_rate_limited",                     \
	  "the account has reached its limit of new delegations for this "     \
	  "governance epoch",                                                  \
	  "wait for the next governance epoch (parameter epoch.length_ms); "   \
	  "you can still end delegations")                                     \
	X(PROPOSAL_RATE, 425, "proposal_rate_limited",                         \
	  "the account has reached its limit of new proposals for this "       \
	  "governance epoch",                                                  \
	  "wait for the next governance epoch (parameter epoch.length_ms); "   \
	  "you can still amend drafts")                                        \
	X(NOT_ENOUGH_STAKE, 430, "not_enough_stake",                           \
	  "the account does not have enough available stake",                  \
	  "`bcai-gov voter show` shows its stake and how much is locked in "   \
	  "proposal deposits")                                                 \
	X(UNKNOWN_ACT, 432, "unknown_act", "unknown act",                      \
	  "`bcai-gov council list` and `bcai-gov members acts` list the acts") \
	X(NO_WAY_BACK, 434, "no_way_back",                                     \
	  "the council act's revert actions would not restore the current "    \
	  "values",                                                            \
	  "for each parameter that the act changes, give a revert action "     \
	  "that sets its current value")                                       \
	X(TOO_MANY_ACCOUNTS, 431, "too_many_accounts",                         \
	  "the network has reached its limit of accounts",                     \
	  "no more accounts can be created; use an existing account")          \
	X(TOO_MANY_LOTS, 433, "too_many_lots",                                 \
	  "the recipient has too many incoming amounts of stake that are "     \
	  "still in their waiting period",                                     \
	  "try again when one of them has matured; the parameter "             \
	  "stake.maturity_ms is the waiting period")                           \
	X(PARAMETER_COOLDOWN, 440, "parameter_cooldown",                       \
	  "the parameter was changed too recently to be changed again",        \
	  "wait until parameter.cooldown_ms has passed since the last "        \
	  "change; see `bcai-gov params`")                                     \
	X(AWARD_CAP, 441, "award_cap",                                         \
	  "the reputation award would exceed a cap",                           \
	  "award fewer points, or wait for a later governance epoch; "         \
	  "`bcai-gov params` lists the caps per epoch (reputation.cap_*)")     \
	X(UPGRADE, 442, "upgrade_not_possible",                                \
	  "the protocol upgrade cannot be scheduled",                          \
	  "choose a version above the current and any scheduled one, and a "   \
	  "future height; see `bcai-gov status`")                              \
	X(OTHER_PROPOSAL, 443, "other_proposal",                               \
	  "the proposal's content differs from the content that the ballot "   \
	  "is for",                                                            \
	  "read the proposal again before you vote; if in doubt, compare it "  \
	  "on another node")                                                   \
	X(BAD_NAME, 444, "bad_name", "invalid account name",                   \
	  "use up to 96 bytes of visible characters, in any script")           \
	X(NAME_TAKEN, 445, "name_taken",                                       \
	  "the name is already used by another account",                       \
	  "choose a different name; differences in case or spacing are "       \
	  "ignored")                                                           \
	X(NAME_AMBIGUOUS, 446, "name_ambiguous",                               \
	  "several accounts have this name",                                   \
	  "identify the account by its public key instead")                    \
	X(MEMBER_RATE, 447, "member_rate_limited",                             \
	  "the account has reached its limit for this operation in this "      \
	  "governance epoch",                                                  \
	  "try again in the next governance epoch; `bcai-gov params` lists "   \
	  "the limits and epoch.length_ms")                                    \
	X(NOT_MEMBER, 448, "not_member", "the account is not a member",        \
	  "an invited person must first run `bcai-gov members accept`; an "    \
	  "exclusion can be appealed with `bcai-gov members appeal`")          \
	X(INVITATION_VOID, 449, "invitation_void",                             \
	  "the invitation is not valid",                                       \
	  "it may be unapproved, used, withdrawn or expired; ask a registrar " \
	  "to check it or to issue a new one")                                 \
	X(KEY_IN_USE, 450, "key_in_use",                                       \
	  "the key belongs, or once belonged, to an account",                  \
	  "create a new key with `bcai-gov key new`")                          \
	X(KEY_REPLACED, 451, "key_replaced",                                   \
	  "the key is no longer the account's current key",                    \
	  "sign with the account's current key; an invitation can be used "    \
	  "only once")                                                         \
	X(KEY_TOO_NEW, 452, "key_too_new",                                     \
	  "the account's key is too new for this proposal",                    \
	  "a ballot cast with the old key remains valid; `bcai-gov voter "     \
	  "agenda` shows for each open proposal which key, if any, can "       \
	  "vote on it")                                                        \
	X(KEY_FIXED, 453, "key_fixed",                                         \
	  "this use or change of a key is not allowed",                        \
	  "give each node a new key of its own, and replace a node's key "     \
	  "with `bcai-gov validator replace-key`; a member can change keys "   \
	  "only a limited number of times")                                    \
	X(LAST_MEMBER, 454, "last_member", "no member would be left to vote",  \
	  "invite another member, and wait until the invitation is accepted")  \
	X(NO_APPEAL, 455, "no_appeal",                                         \
	  "this register act or result cannot be appealed",                    \
	  "`bcai-gov members acts` or `proposal show` shows its state; it "    \
	  "cannot be appealed once it is void, too old or already appealed")   \
	X(EQUAL_VOTES, 456, "equal_votes",                                     \
	  "this is not possible in a network with one vote per member",        \
	  "such a network has no transferable stake and no reputation; a "     \
	  "member can still delegate the whole vote")                          \
	X(BAD_DATES, 457, "bad_dates",                                         \
	  "the dates are outside the allowed range",                           \
	  "choose dates within the range; `bcai-gov params` lists the limits " \
	  "for voting periods and invitations")                                \
	X(BYTE_BUDGET, 458, "byte_budget",                                     \
	  "the transaction exceeds the rest of the account's byte budget",     \
	  "wait for the next governance epoch; you can still vote, object "    \
	  "and appeal, and change a ballot without --reason")                  \
	X(KEY_RESERVED, 459, "key_reserved",                                   \
	  "the key is reserved for an invitation or a key replacement",        \
	  "wait until the act has ended and can no longer be repeated; "       \
	  "`bcai-gov members acts` lists the acts")                            \
	X(CANNOT_SPONSOR, 464, "cannot_sponsor",                               \
	  "this account cannot sponsor a node",                                \
	  "with one vote per member, use another member's account; in other "  \
	  "networks, transfer stake to the node's key")                        \
	X(TOO_FEW_ELECTED, 465, "too_few_elected",                             \
	  "fewer candidates were elected than the office's threshold",         \
	  "the office is unchanged; hold another election with more "          \
	  "consenting candidates")                                             \
	X(UNKNOWN_OFFICE, 466, "unknown_office", "unknown office",             \
	  "`bcai-gov office list` lists the offices")                          \
	X(ELECTION_PENDING, 467, "election_pending",                           \
	  "an election of this office is already pending",                     \
	  "join it with `bcai-gov office stand` before voting opens, or wait " \
	  "for its end")                                                       \
	X(OFFICE_CHANGED, 468, "office_changed",                               \
	  "another proposal changed the office after this election was "       \
	  "submitted",                                                         \
	  "the election has no effect; call a new one if it is still needed")  \
	X(PRIVACY, 480, "privacy_not_allowed",                                 \
	  "the proposal cannot have this privacy mode",                        \
	  "choose a mode that the parameter TYPE.privacy or office.privacy "   \
	  "permits")                                                           \
	X(BALLOT_PRIVACY, 481, "ballot_privacy",                               \
	  "the ballot does not match the privacy mode or the key of the vote", \
	  "reload the proposal and vote again, with a client that supports "   \
	  "hidden votes")                                                      \
	X(NOT_PROXY, 488, "not_proxy",                                         \
	  "the signer is not the member's proxy in this secret vote",          \
	  "only a direct delegation from before voting opened counts; "        \
	  "otherwise the member must vote in person")                          \
	X(PROXY_BALLOT, 489, "proxy_ballot_refused",                           \
	  "the proxy cannot cast this member's ballot",                        \
	  "vote again; the client then omits the ballots that cannot be cast") \
	/* Voting power from a token. */                                       \
	X(POWER_UNKNOWN, 490, "power_unknown",                                 \
	  "the validators have not attested the account's voting power",       \
	  "request the voting power, and send the transaction again")          \
	X(NO_READING, 491, "no_reading", "no usable reading of the token",     \
	  "try again shortly; if this persists, check the validators' RPC "    \
	  "endpoints")                                                         \
	X(GRANT_EXPIRED, 492, "grant_expired",                                 \
	  "the wallet's grant is not valid at this time",                      \
	  "sign a new grant with the wallet")                                  \
	X(GRANT_OUTDATED, 493, "grant_outdated",                               \
	  "the account has a newer grant", "sign a new grant with the wallet") \
	X(KEY_RATE, 494, "key_rate",                                           \
	  "the account has replaced its voting key too often",                 \
	  "use the current voting key, or wait")                               \
	X(TOKEN_POWER, 495, "not_with_token_power",                            \
	  "not available with this network's source of voting power",          \
	  "see doc/spec/token-power.md for the features that apply")           \
	X(UNKNOWN_PAGE, 496, "unknown_page",                                   \
	  "the page of attestations is not open",                              \
	  "no action is needed; the page has settled or expired")              \
	X(ABOVE_SUPPLY, 497, "above_supply",                                   \
	  "the attested voting power would exceed the token's supply",         \
	  "upgrade the protocol version, or raise power.supply")               \
	X(BAD_GRANT, 498, "bad_grant", "a signature of the grant is invalid",  \
	  "sign the grant with the wallet of the holder's address")            \
	/* Keys. */                                                            \
	X(KEY_UNKNOWN, 500, "key_unknown", "key not found",                    \
	  "`bcai-gov key list` lists the keys; use --keys to select another "  \
	  "key directory")                                                     \
	X(KEY_EXISTS, 501, "key_exists",                                       \
	  "a key with this name already exists",                               \
	  "choose another name or directory; keys are never overwritten")      \
	X(KEY_PASSPHRASE, 502, "key_passphrase", "wrong passphrase",           \
	  "check the passphrase and try again; a lost passphrase cannot be "   \
	  "recovered")                                                         \
	X(KEY_DAMAGED, 503, "key_damaged", "the key file is corrupt",          \
	  "restore it from a backup")                                          \
	X(KEY_NO_PASSPHRASE, 504, "key_no_passphrase",                         \
	  "a passphrase is required, but no usable one was given",             \
	  "enter it at a terminal, or use BCAI_GOV_PASSPHRASE or "             \
	  "--passphrase-file; for bcai-govd, set passphrase_file")             \
	X(KEY_PERMISSIONS, 505, "key_permissions",                             \
	  "other users have access to a file that contains a secret",          \
	  "restrict the file to its owner with `chmod 600 FILE`")              \
	X(KEY_NAME, 506, "key_name", "invalid key name",                       \
	  "use at most 63 letters, digits, dots, dashes and underscores")      \
	X(KEY_KIND, 507, "key_kind", "the key is of the wrong type",           \
	  "accounts and nodes need an Ed25519 key, and EVM chains need a "     \
	  "secp256k1 key, which `key new` and `key import` make with --evm")   \
	X(SIGNATURE_RULE, 508, "signature_rule",                               \
	  "the installed libsodium does not verify signatures as the network " \
	  "requires",                                                          \
	  "install a version of libsodium that accepts the same signatures "   \
	  "as 1.0.18")                                                         \
	X(KEY_MOVED, 509, "key_moved",                                         \
	  "this node's key was exported to another machine",                   \
	  "run the validator on that machine; to use this directory for a "    \
	  "separate node, run `bcai-gov key new node`")                        \
	X(TOKEN, 510, "token_failed", "the PKCS#11 token cannot sign",         \
	  "check that the token is connected and that this user can access "   \
	  "it; `p11-kit list-modules` lists the modules and tokens")           \
	X(TOKEN_PIN, 511, "token_pin", "cannot log in to the PKCS#11 token",   \
	  "check the PIN before you try again, because a token locks itself "  \
	  "after a few wrong PINs")                                            \
	X(KEY_IN_TOKEN, 512, "key_in_token",                                   \
	  "this is not possible with a key in a PKCS#11 token",                \
	  "a token can sign for accounts, owners, and the keys \"node\" and "  \
	  "\"chain\"; "                                                        \
	  "manage its PIN and its backups with its own tools")                 \
	/* Main chain. */                                                      \
	X(NO_MAIN_CHAIN, 600, "no_main_chain",                                 \
	  "the required EVM chain is not set up for this network or node",     \
	  "`bcai-gov chain status` lists the chains; `bcai-gov chain deploy` " \
	  "sets one up")                                                       \
	X(CHAIN_UNREACHABLE, 601, "chain_unreachable",                         \
	  "no RPC endpoint of the EVM chain is available",                     \
	  "check the endpoint URLs (in the configuration or --endpoint) and "  \
	  "the network connection")                                            \
	X(CHAIN_WRONG_ID, 602, "chain_wrong_id",                               \
	  "the RPC endpoint serves a different EVM chain",                     \
	  "check the endpoint URL and the configured EVM chain ID")            \
	X(CHAIN_ANSWER, 603, "chain_answer",                                   \
	  "the EVM chain's RPC endpoint returned an invalid response",         \
	  "try again, or use another RPC endpoint")                            \
	X(CHAIN_REVERTED, 604, "chain_reverted",                               \
	  "the contract rejected the call",                                    \
	  "resolve the cause before you retry; not every contract returns a "  \
	  "reason")                                                            \
	X(CHAIN_REFUSED, 605, "chain_refused",                                 \
	  "the EVM chain or its RPC endpoint rejected the request",            \
	  "resolve the cause, or try another RPC endpoint")                    \
	X(CHAIN_PAYER_LOW, 606, "payer_low",                                   \
	  "the account that pays for gas on the EVM chain has insufficient "   \
	  "funds",                                                             \
	  "send native coins to that account; a node then retries "            \
	  "automatically, but a command must be run again")                    \
	X(CHAIN_FEE_CAP, 607, "fee_above_cap",                                 \
	  "the gas price is above the configured cap",                         \
	  "wait for a lower price, or raise the cap (the node's setting "      \
	  "fee_cap_gwei, or the option --fee-cap-gwei)")                       \
	X(CHAIN_CONTRACTS, 608, "chain_contracts",                             \
	  "the contracts on the EVM chain do not match what the network "      \
	  "expects",                                                           \
	  "`bcai-gov chain doctor` checks the contracts and reports the "      \
	  "differences")                                                       \
	X(ADDRESS_TAKEN, 609, "address_taken",                                 \
	  "the EVM address is already linked to another account",              \
	  "link a different address")                                          \
	X(NOT_LINKED, 610, "not_linked",                                       \
	  "the validator's EVM address is not linked to its account, or not "  \
	  "yet in use",                                                        \
	  "start the validator's node with its EVM key (the key named "        \
	  "chain), which it links automatically; see `bcai-gov chain doctor`") \
	X(UNKNOWN_BATCH, 611, "unknown_batch",                                 \
	  "unknown chain batch, anchor or signer change on the EVM chain",     \
	  "`bcai-gov execution list` lists the chain batches, and `bcai-gov "  \
	  "anchor list` the anchors")                                          \
	X(CHAIN_SETTLED, 612, "chain_settled",                                 \
	  "this EVM chain operation is already recorded or complete",          \
	  "if a decision has failed, propose it again; otherwise no action "   \
	  "is needed")                                                         \
	X(VAULT_SHORT, 613, "vault_short",                                     \
	  "the stake vault on the main chain has insufficient tokens",         \
	  "withdraw a smaller amount, or wait until the vault is funded")      \
	X(MIXED_ACTIONS, 614, "mixed_actions",                                 \
	  "the proposal combines actions that cannot be executed atomically",  \
	  "submit one proposal for each EVM chain, and a separate one for "    \
	  "actions on the governance network")                                 \
	X(TOO_MANY_CHAINS, 615, "too_many_chains",                             \
	  "the limit on the number of EVM chains is reached",                  \
	  "use one of the chains that `bcai-gov chain status` lists")          \
	X(CHAIN_CLOSED, 616, "chain_closed",                                   \
	  "the network has closed this EVM chain, or is closing it",           \
	  "wait until the chain opens with new contracts; `bcai-gov chain "    \
	  "status` shows its state")                                           \
	X(UNUSABLE_RECIPIENT, 617, "unusable_recipient",                       \
	  "the recipient could never use the funds",                           \
	  "check the recipient's address or key")                              \
	X(STAKE_UNBACKED, 618, "stake_unbacked",                               \
	  "the stake is not backed by tokens in the vault",                    \
	  "withdraw a smaller amount, or wait until the vault is funded; "     \
	  "other accounts' deposits are reserved for them")                    \
	X(REPEATED_PAYMENT, 619, "repeated_payment",                           \
	  "the proposal repeats a payment",                                    \
	  "remove the payment, or confirm it as intended")                     \
	X(PREDICTED_LOSS, 620, "predicted_loss",                               \
	  "the transaction would lose funds",                                  \
	  "nothing was signed; follow the step in the message")                \
	/* Storage. */                                                         \
	X(IO, 700, "io_error", "a file, network or process operation failed",  \
	  "check the path and its permissions, the disk, or whether another "  \
	  "program uses the port")                                             \
	X(DATA_DAMAGED, 701, "data_damaged", "stored data is corrupt",         \
	  "for keys/sign.log, see `key recover-sign-log`; for db, run "        \
	  "`bcai-gov db wipe` if peers can supply the data; restore other "    \
	  "files from a backup")                                               \
	X(DATA_NEWER, 702, "data_newer",                                       \
	  "the data was written by a newer release",                           \
	  "install that release or a later one")                               \
	X(DATA_LOCKED, 703, "data_locked",                                     \
	  "another process is using the data",                                 \
	  "stop it (a node with `bcai-gov stop`) or wait, then try again")     \
	X(DATA_OTHER_NETWORK, 704, "data_other_network",                       \
	  "the data belongs to a different network or chain",                  \
	  "check that the directory or file that you named matches the "       \
	  "genesis and the configured chain")                                  \
	X(DISK_FULL, 705, "disk_full", "not enough disk space or inodes",      \
	  "free some space, or delete files if inodes ran out (see df -h and " \
	  "df -i); also check quotas and the file size limit (ulimit -f)")     \
	X(DATA_OTHER_KEY, 706, "data_other_key",                               \
	  "the file was written for a different key",                          \
	  "each key has its own sign log or transaction journal; check that "  \
	  "the key is the intended one, and never use an old copy of a sign "  \
	  "log")                                                               \
	X(FILE_EXISTS, 707, "file_exists",                                     \
	  "the file, directory or setting already exists",                     \
	  "choose another location; do not remove existing data unless you "   \
	  "are sure that it is not needed")                                    \
	X(DATA_OLDER, 708, "data_older",                                       \
	  "the data was written by an older release in a format that is no "   \
	  "longer supported",                                                  \
	  "move the db directory aside and restart; the node then syncs from " \
	  "its peers")                                                         \
	X(PRUNED, 709, "pruned",                                               \
	  "the requested history has been pruned from this node",              \
	  "query or connect to an archive node, which has all blocks; "        \
	  "`bcai-gov peers` shows how much history each peer keeps")           \
	X(DATABASE, 710, "database_refuses",                                   \
	  "the PostgreSQL operation failed",                                   \
	  "check that the database role owns the schema or may create it, "    \
	  "and that no other application uses the schema")                     \
	X(DATABASE_AWAY, 711, "database_unavailable",                          \
	  "the PostgreSQL database is not available",                          \
	  "check that the server is running, and check the connection "        \
	  "string, PGHOST, PGUSER and ~/.pgpass, for example with psql")       \
	/* Audit. */                                                           \
	X(AUDIT_DAMAGED, 800, "audit_damaged",                                 \
	  "a hash-chained log, such as the audit log, is corrupt",             \
	  "`bcai-gov audit verify` finds the bad record in the audit log; "    \
	  "move the log aside and keep it, and the node creates a new one at " \
	  "start")                                                             \
	/* Configuration. */                                                   \
	X(CONFIG, 900, "config", "invalid configuration",                      \
	  "correct the configuration; doc/reference/configuration.md "         \
	  "describes each setting")                                            \
	X(GENESIS, 901, "genesis", "invalid genesis",                          \
	  "for a new network, correct the genesis or its input; to join an "   \
	  "existing network, get an unmodified copy of its genesis file")      \
	X(USAGE, 902, "usage", "invalid arguments",                            \
	  "run the command with --help to see its usage")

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
	/* A literal that replaces the general hint of the code, or NULL. */
	const char *hint;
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

/* Whether a transaction may take effect although its submission ended with
 * this error. Any other error means that this submission has no effect, now or
 * later; it does not cover other submissions of the same bytes.
 * SPEC transactions 5. */
bool error_leaves_outcome_unknown(enum err code);

#define HINT_ACTIVATE_VERSION                                                  \
	"a protocol upgrade must activate first; if none is proposed or "      \
	"scheduled, run `bcai-gov proposal submit --action upgrade --as KEY`"

/* All rows, in the order of the table. */
const struct error_info *error_table(size_t *count);

/* Write the context and return `code`, so that a failing function can end in
 * one line. `text` may be NULL. */
enum err err_set(struct err_text *text, enum err code, const char *format, ...)
	__attribute__((format(printf, 3, 4)));
/* Give a hint to the error that err_set() has just written, and return `code`.
 * `text` and `hint` may be NULL. */
enum err err_advise(struct err_text *text, enum err code, const char *hint);

#define MUST_USE __attribute__((warn_unused_result))

#endif
