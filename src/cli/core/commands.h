/* The list of commands. It feeds the parser, --help, the manual page and bash
 * completion.
 *
 * Each command X defines `const struct cli_command COMMAND_X` beside its
 * function, and has a row here. */
#ifndef BCAI_CLI_CORE_COMMANDS_H
#define BCAI_CLI_CORE_COMMANDS_H

#include "admin/schema/commands.h"
#include "cli/core/options.h"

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

/* In the order of --help, within each group. */
/* clang-format off */
#define CLI_COMMANDS(X) \
	X(INIT) \
	X(JOIN) \
	X(GENESIS_ENTRY) \
	X(GENESIS_MAKE) \
	X(GENESIS_SHOW) \
	X(DOCTOR) \
	X(CONFIG_CHECK) \
	X(CONFIG_SHOW) \
	X(TESTNET_UP) \
	X(TESTNET_DOWN) \
	X(TESTNET_STATUS) \
	X(TESTNET_KILL) \
	X(TESTNET_START) \
	X(TESTNET_LOGS) \
	X(STATUS) \
	X(TOP) \
	X(DASHBOARD) \
	X(HEALTH) \
	X(MONITOR_ALERTS) \
	X(MONITOR_RULES) \
	X(MONITOR_BOARD) \
	X(MONITOR_METRICS) \
	X(READY) \
	X(WAIT) \
	X(STOP) \
	X(VERSION) \
	X(LOG_LEVEL) \
	X(MONITOR_TEST) \
	X(PEERS) \
	X(PEER_ADD) \
	X(PEER_REMOVE) \
	X(PEER_BAN) \
	X(PEER_UNBAN) \
	X(PROPOSAL_LIST) \
	X(PROPOSAL_SHOW) \
	X(PROPOSAL_SUBMIT) \
	X(PROPOSAL_PUBLISH) \
	X(PROPOSAL_AMEND) \
	X(PROPOSAL_CANCEL) \
	X(PROPOSAL_VETO) \
	X(VOTE) \
	X(VOTE_LIST) \
	X(DELEGATE_SET) \
	X(DELEGATE_CLEAR) \
	X(DELEGATE_LIST) \
	X(STAKE_TRANSFER) \
	X(TALLY) \
	X(VOTER_SHOW) \
	X(VOTER_POWER) \
	X(VOTER_AGENDA) \
	X(VOTER_BALLOT) \
	X(VOTER_BALLOTS) \
	X(VOTER_LIST) \
	X(DELEGATES) \
	X(TREASURY) \
	X(PARAMS) \
	X(COUNCIL_SHOW) \
	X(COUNCIL_LIST) \
	X(COUNCIL_ACT) \
	X(COUNCIL_APPROVE) \
	X(STATS) \
	X(ALERTS) \
	X(MEMBERS_LIST) \
	X(MEMBERS_SHOW) \
	X(MEMBERS_ACTS) \
	X(MEMBERS_INVITE) \
	X(MEMBERS_WITHDRAW) \
	X(MEMBERS_ACCEPT) \
	X(MEMBERS_NAME) \
	X(MEMBERS_GUARDIANS) \
	X(MEMBERS_RECOVER) \
	X(MEMBERS_APPROVE) \
	X(MEMBERS_OBJECT) \
	X(MEMBERS_EXCLUDE) \
	X(MEMBERS_LEAVE) \
	X(MEMBERS_APPEAL) \
	X(RECEIPT_GET) \
	X(RECEIPT_VERIFY) \
	X(BLOCK) \
	X(TX_SHOW) \
	X(TX_DECODE) \
	X(TX_SUBMIT) \
	X(CHECKPOINT) \
	X(AUDIT_TAIL) \
	X(AUDIT_VERIFY) \
	X(VALIDATORS) \
	X(VALIDATOR_STATUS) \
	X(VALIDATOR_DECLARE) \
	X(VALIDATOR_REPLACE_KEY) \
	X(VALIDATOR_EXPORT) \
	X(VALIDATOR_IMPORT) \
	X(VALIDATOR_LEAVE) \
	X(EVIDENCE) \
	X(KEY_NEW) \
	X(KEY_SHOW) \
	X(KEY_LIST) \
	X(KEY_PASSWD) \
	X(KEY_RECALL) \
	X(KEY_EXPORT) \
	X(KEY_IMPORT) \
	X(KEY_LINK) \
	X(CHAIN_DEPLOY) \
	X(CHAIN_STATUS) \
	X(CHAIN_DOCTOR) \
	X(CHAIN_UPGRADE) \
	X(CHAIN_TERMS) \
	X(CHAIN_STOP) \
	X(CHAIN_RECOVER) \
	X(ANCHOR_STATUS) \
	X(ANCHOR_LIST) \
	X(ANCHOR_GET) \
	X(ANCHOR_VERIFY) \
	X(ANCHOR_PROVE) \
	X(EXECUTION_LIST) \
	X(EXECUTION_SHOW) \
	X(EXECUTION_RETRY) \
	X(EXECUTION_CANCEL) \
	X(STAKE_DEPOSIT) \
	X(STAKE_WITHDRAW) \
	X(BACKUP_CREATE) \
	X(BACKUP_VERIFY) \
	X(RESTORE) \
	X(DB_CHECK) \
	X(DB_STATS) \
	X(DB_COMPACT) \
	X(DB_WIPE) \
	X(DEBUG_BUNDLE) \
	X(WATCH) \
	X(EXPORT_POSTGRES) \
	X(COMPLETION) \
	X(REPLAY) \
	X(LOAD)
/* clang-format on */

enum cli_command_id {
#define CLI_ENUM(symbol) CLI_##symbol,
	CLI_COMMANDS(CLI_ENUM)
#undef CLI_ENUM
		CLI_COMMAND_COUNT
};

struct cli;
/* Returns the exit code. */
typedef int cli_handler(struct cli *cli);

#define CLI_MANY 1000

struct cli_command {
	const char *words;
	/* A released name that still works and is no longer listed, or NULL. */
	const char *alias;
	enum cli_group group;
	int arguments_min;
	int arguments_max;
	const char *arguments; /* for the usage line; "" if there are none */
	/* The line in command lists: starts with a verb, has no full stop. */
	const char *doc;
	/* Sentences for the command's own help, such as its exit codes and side
	 * effects, or NULL. */
	const char *details;
	const struct cli_option *options; /* or NULL; see cli_options_of */
	/* It changes this machine directly, so --dry-run is refused. */
	bool no_dry_run;
	/* It needs the local node or its files, so --node is refused. */
	bool is_local;
	/* For a command that prints a list: the method, and the rows in its
	 * result. They give an empty list its CSV header. */
	struct {
		enum rpc_method_id method;
		const char *rows;
	} list;
	cli_handler *run;
};

#define CLI_DECLARE(symbol) extern const struct cli_command COMMAND_##symbol;
CLI_COMMANDS(CLI_DECLARE)
#undef CLI_DECLARE

const struct cli_command *cli_command(enum cli_command_id id);
/* Never NULL; a NULL name ends the list. */
const struct cli_option *cli_options_of(const struct cli_command *c);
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
