/* The table of commands, from which the parser, the help pages, the manual
 * page, the command reference and bash completion are all derived.
 *
 * Each command X defines `const struct cli_command COMMAND_X` beside its
 * function, and has a row in CLI_COMMANDS. */
#ifndef BCAI_CLI_CORE_COMMANDS_H
#define BCAI_CLI_CORE_COMMANDS_H

#include "admin/schema/commands.h"
#include "cli/core/options.h"

/* X(symbol, name, title). The name is the argument of `bcai-gov help GROUP`. It
 * must not be a command, or the first word of a command, in another group. The
 * overview has 26 columns for the title. */
#define CLI_GROUPS(X)                                                          \
	X(SETUP, "setup", "Node and testnet setup")                            \
	X(NODE, "node", "Status and monitoring")                               \
	X(PEERS, "networking", "Peer connections")                             \
	X(GOVERNANCE, "governance", "Proposals and voting")                    \
	X(MEMBERS, "members", "Membership register")                           \
	X(PROOF, "proofs", "Receipts and blocks")                              \
	X(CONSENSUS, "consensus", "Validator set")                             \
	X(KEYS, "keys", "Key management")                                      \
	X(CHAIN, "evm", "EVM chains and contracts")                            \
	X(DATA, "data", "Backups and storage")                                 \
	X(STREAM, "tools", "Events, export, completion")                       \
	X(MEASURE, "testing", "Replay and load tests")

enum cli_group {
#define CLI_GROUP_ENUM(symbol, name, title) CLI_GROUP_##symbol,
	CLI_GROUPS(CLI_GROUP_ENUM)
#undef CLI_GROUP_ENUM
		CLI_GROUP_COUNT
};

/* Within each group, help lists the commands in this order. */
/* clang-format off */
#define CLI_COMMANDS(X) \
	X(SETUP) \
	X(INIT) \
	X(JOIN) \
	X(NETWORK_EXPORT) \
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
	X(RPC) \
	X(STOP) \
	X(CLOCK_CONFIRM) \
	X(VERSION) \
	X(LOG_LEVEL) \
	X(MONITOR_TEST) \
	X(PEERS) \
	X(PEER_ADD) \
	X(PEER_ADMIT) \
	X(PEER_REMOVE) \
	X(PEER_BAN) \
	X(PEER_UNBAN) \
	X(PROPOSAL_LIST) \
	X(PROPOSAL_SHOW) \
	X(PROPOSAL_PROXIES) \
	X(PROPOSAL_SUBMIT) \
	X(PROPOSAL_REPEAT) \
	X(PROPOSAL_PUBLISH) \
	X(PROPOSAL_AMEND) \
	X(PROPOSAL_CANCEL) \
	X(PROPOSAL_VETO) \
	X(PROPOSAL_APPEAL) \
	X(VOTE) \
	X(VOTE_LIST) \
	X(VOTE_ANONYMOUS) \
	X(VOTE_REPORT) \
	X(DELEGATE_SET) \
	X(DELEGATE_CLEAR) \
	X(DELEGATE_LIST) \
	X(STAKE_TRANSFER) \
	X(TALLY) \
	X(ELECTION_CREATE) \
	X(ELECTION_CONSENT) \
	X(ELECTION_VOTE) \
	X(ELECTION_SHOW) \
	X(ELECTION_EXPORT) \
	X(COUNT) \
	X(VOTER_SHOW) \
	X(VOTER_POWER) \
	X(VOTER_AGENDA) \
	X(VOTER_BALLOT) \
	X(VOTER_BALLOTS) \
	X(VOTER_LIST) \
	X(DELEGATES) \
	X(TREASURY) \
	X(PARAMS) \
	X(MEETING_CALL) \
	X(MEETING_APPROVE) \
	X(MEETING_POSTPONE) \
	X(MEETING_CANCEL) \
	X(MEETING_CHAIR) \
	X(MEETING_LIST) \
	X(MEETING_SHOW) \
	X(MEETING_OPEN) \
	X(MEETING_CLOSE) \
	X(MEETING_ADD) \
	X(MEETING_AMEND) \
	X(MEETING_WITHDRAW) \
	X(MEETING_DEMAND) \
	X(MEETING_END) \
	X(MEETING_MINUTES) \
	X(OFFICE_LIST) \
	X(OFFICE_SHOW) \
	X(OFFICE_ELECT) \
	X(OFFICE_STAND) \
	X(OFFICE_ENDORSE) \
	X(OFFICE_RESIGN) \
	X(OFFICE_APPOINT) \
	X(OFFICE_DEFINE) \
	X(COUNCIL_SHOW) \
	X(COUNCIL_LIST) \
	X(COUNCIL_ACT) \
	X(COUNCIL_APPROVE) \
	X(STATS) \
	X(ALERTS) \
	X(POWER_SHOW) \
	X(POWER_LINK) \
	X(POWER_DELEGATE) \
	X(POWER_REVOKE) \
	X(POWER_REQUEST) \
	X(POWER_VERIFY) \
	X(POWER_CHECK) \
	X(POWER_CONNECT) \
	X(MEMBERS_LIST) \
	X(MEMBERS_SHOW) \
	X(MEMBERS_ACTS) \
	X(MEMBERS_INVITE) \
	X(MEMBERS_LINK) \
	X(MEMBERS_WITHDRAW) \
	X(MEMBERS_ACCEPT) \
	X(MEMBERS_NAME) \
	X(MEMBERS_GUARDIANS) \
	X(MEMBERS_REPLACE_KEY) \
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
	X(VALIDATOR_CAN_STOP) \
	X(VALIDATOR_RESUME) \
	X(VALIDATOR_SPONSOR) \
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
	X(KEY_ROTATE) \
	X(KEY_RECALL) \
	X(KEY_EXPORT) \
	X(KEY_IMPORT) \
	X(KEY_ATTACH) \
	X(KEY_CHECK) \
	X(KEY_LINK) \
	X(KEY_RECOVER) \
	X(PASS) \
	X(CHAIN_PREPARE) \
	X(CHAIN_DEPLOY) \
	X(CHAIN_ADOPT) \
	X(CHAIN_STATUS) \
	X(CHAIN_SIGNERS) \
	X(CHAIN_DOCTOR) \
	X(CHAIN_UPGRADE) \
	X(CHAIN_TERMS) \
	X(CHAIN_STOP) \
	X(CHAIN_FREEZE) \
	X(CHAIN_UNFREEZE) \
	X(CHAIN_APPROVE) \
	X(CHAIN_OPPOSE) \
	X(CHAIN_RECOVER) \
	X(CHAIN_GUARDS) \
	X(CHAIN_HANDOVER) \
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
	X(BACKUP_ROTATE) \
	X(BACKUP_VERIFY) \
	X(RESTORE) \
	X(DB_CHECK) \
	X(DB_STATS) \
	X(DB_COMPACT) \
	X(DB_WIPE) \
	X(DEBUG_BUNDLE) \
	X(WATCH) \
	X(EXPORT_POSTGRES) \
	X(MAIL) \
	X(MAIL_SETUP) \
	X(MAIL_TEST) \
	X(MAIL_STATUS) \
	X(MAIL_JOURNAL) \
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
struct cli_field;
/* Returns the exit code. */
typedef int cli_handler(struct cli *cli);

#define CLI_MANY 1000

struct cli_command {
	const char *words; /* the name: one or two words */
	/* An older name that runs the same command, or NULL. Command lists omit
	 * it. */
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
	/* The command changes local state directly, so --dry-run is refused. */
	bool no_dry_run;
	/* The command needs the local node or its files, so --node is refused.
	 */
	bool is_local;
	/* For a command that prints a list: the RPC method, and the field of
	 * its result that has the rows. An empty list gets its CSV header from
	 * them. */
	struct {
		enum rpc_method_id method;
		const char *rows;
	} list;
	/* The fields that the command prints, apart from those of `list`
	 * (output.h). */
	const struct cli_field *output;
	cli_handler *run;
};

#define CLI_DECLARE(symbol) extern const struct cli_command COMMAND_##symbol;
CLI_COMMANDS(CLI_DECLARE)
#undef CLI_DECLARE

const struct cli_command *cli_command(enum cli_command_id id);
/* Never NULL. An option with a NULL name ends the list. */
const struct cli_option *cli_options_of(const struct cli_command *c);
bool cli_takes_actions(const struct cli_command *c);
/* The command's second word if its first word is `word`, otherwise NULL. */
const char *cli_subcommand_of(const struct cli_command *c, const char *word);
bool cli_has_subcommands(const char *word);

const char *cli_group_name(enum cli_group group);
const char *cli_group_title(enum cli_group group);
/* Returns CLI_GROUP_COUNT if no group has this name. */
enum cli_group cli_group_find(const char *name);

/* One form of the value of --action and --revert. */
struct cli_action {
	const char *form; /* NULL ends the list */
	const char *doc;
};
extern const struct cli_action CLI_ACTION_FORMS[];

/* X(form, description) for each action. */
#define CLI_ACTIONS(X)                                                         \
	X("text WORDS", "Record a resolution")                                 \
	X("parameter KEY=VALUE",                                               \
	  "Set a network parameter. The command params lists them")            \
	X("reputation KEY CONTRIBUTION POINTS",                                \
	  "Award reputation points to an account. CONTRIBUTION is "            \
	  "code_commit, bug_report, security_audit, documentation, "           \
	  "community_support, research or governance_proposal")                \
	X("validators add NODE WEIGHT",                                        \
	  "Add a node to the validator set, or change its weight")             \
	X("validators remove NODE", "Remove a node from the validator set")    \
	X("council threshold=N [delayed=M] KEY,KEY,…",                         \
	  "Appoint the emergency council. N members can act immediately, and " \
	  "M members after a delay (default for M: more than half, but at "    \
	  "most N)")                                                           \
	X("council none", "Dissolve the emergency council")                    \
	X("registrars threshold=N KEY,KEY,…",                                  \
	  "Appoint the registrars, N of whom must approve each act. Put a "    \
	  "name that contains spaces or commas in double quotes")              \
	X("registrars none", "Remove all registrars")                          \
	X("appeal ACT", "Overturn an act of the membership register, or with " \
			"\"all\" every appealable act of the registrars. The " \
			"command members appeal proposes this action")         \
	X("upgrade", "As the only action of proposal submit: schedule the "    \
		     "newest protocol version, with the node's build and a "   \
		     "height that lies after the vote")                        \
	X("upgrade VERSION BUILD HEIGHT",                                      \
	  "Schedule protocol version VERSION from block HEIGHT. BUILD is 64 "  \
	  "hex digits that name a release to operators")                       \
	X("transfer CHAIN TOKEN|coin TO AMOUNT",                               \
	  "Pay from the treasury on an EVM chain. AMOUNT is in base units: "   \
	  "1.5e18 is 1.5 native coins")                                        \
	X("treasury-call CHAIN TARGET SIGNATURE [ARGUMENT…] [value=N]",        \
	  "Call a contract as the treasury or its Safe, after the gateway's "  \
	  "delay. An example is approve(address,uint256) ADDRESS 1.5e18. "     \
	  "Write an array or tuple as [1,2]. DATA and the other arguments of " \
	  "call work too")                                                     \
	X("import FILE [gas=N]",                                               \
	  "Add the payments and calls in a JSON file of the Safe Transaction " \
	  "Builder, or the payments in a .csv file. N is the gas of each "     \
	  "call that will succeed only later")                                 \
	X("call CHAIN TARGET DATA [gas=N] [code=HASH] [value=N] "              \
	  "[implementation=ADDRESS] [returns=true|any] [sig=SIGNATURE]",       \
	  "Call a contract as the gateway, not as the treasury. Voters "       \
	  "see the arguments if SIGNATURE is given. The call gets "            \
	  "exactly this much gas, provided that the target's "                 \
	  "code has the given hash (default for both: from a simulation, "     \
	  "with a margin for the gas). The treasury pays the value. A proxy "  \
	  "must still point to the given implementation (default: its "        \
	  "implementation at submission). With returns=true the call fails "   \
	  "unless it returns true (default: true for ERC-20 and Safe "         \
	  "functions, for a SIGNATURE such as f(address)(bool), and if gas "   \
	  "or code is omitted and a simulation returns 0 or 1)")               \
	X("reconcile CHAIN TOKENS",                                            \
	  "Set the correction of the network's record of the vault balance, "  \
	  "such as -12.5. It replaces the previous correction. The command "   \
	  "health prints the action that is needed")                           \
	X("close-chain CHAIN [stake-to=ADDRESS]",                              \
	  "Give up the contracts on an EVM chain, so that it can open with "   \
	  "new contracts. With stake-to, all tokens in the vault are paid to " \
	  "ADDRESS. The treasury is not paid out")                             \
	X("trustees NODE,NODE,…|validators",                                   \
	  "Name 1 to 7 node keys as the trustees of later hidden votes, or "   \
	  "return that duty to the validators. Each trustee must run a node")  \
	X("office NAME seats=N [RULE=VALUE…]",                                 \
	  "Define or change an office. The rules are term=TIME, groups=N "     \
	  "(default: 1), method=NAME (default: approval), nominations=TIME "   \
	  "(default: 7d), endorsers=N, vacancies=appointment, marks=seats "    \
	  "and majority=no; with convenes=yes, its holders call meetings. "    \
	  "With none "                                                         \
	  "in place of the rules, abolish it")                                 \
	X("dismiss OFFICE MEMBER",                                             \
	  "Remove a holder from an office. A proposal with only such actions " \
	  "needs a simple majority")                                           \
	X("appeal-result NUMBER",                                              \
	  "Cancel the waiting result of a proposal; see proposal appeal")      \
	X("override NUMBER", "Override the council's veto of a proposal")

/* X(symbol, number, description): the exit codes of the command line. */
#define CLI_EXITS(X)                                                           \
	X(OK, 0, "Success")                                                    \
	X(REFUSED, 1,                                                          \
	  "The node or the network rejected the request, or another error "    \
	  "occurred")                                                          \
	X(UNREACHABLE, 2, "The node cannot be reached")                        \
	X(USAGE, 3, "Invalid arguments")                                       \
	X(FORBIDDEN, 4, "Permission denied")                                   \
	X(NOT_FOUND, 5, "The requested item was not found")                    \
	X(CHECK_FAILED, 6,                                                     \
	  "A check failed, a claim is not proven, or the node is not ready")   \
	X(TIMEOUT, 7, "The operation timed out")

enum cli_exit {
#define CLI_EXIT_ENUM(symbol, number, doc) CLI_EXIT_##symbol = (number),
	CLI_EXITS(CLI_EXIT_ENUM)
#undef CLI_EXIT_ENUM
};

#endif
