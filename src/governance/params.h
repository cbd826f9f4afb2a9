/* The parameters of governance: one table with names, defaults and bounds.
 *
 * Set by name at genesis; part of the replicated state from then on. This
 * module knows values and bounds, not what they mean for a proposal. */
#ifndef BCAI_GOVERNANCE_PARAMS_H
#define BCAI_GOVERNANCE_PARAMS_H

#include "base/bytes.h"
#include "base/error.h"
#include "governance/params_later.h"
#include "governance/types.h"

#define MS_SECOND UINT64_C(1000)
#define MS_HOUR	  (3600 * MS_SECOND)
#define MS_DAY	  (24 * MS_HOUR)
#define TOKEN	  UINT64_C(1000000) /* micro-tokens */
#define POINT	  UINT64_C(1000)    /* milli-points */
#define BP_ONE	  LIMIT_BP	    /* basis points */

/* X(symbol, name, unit, min, max, default, sentence)
 * Thresholds of the detectors; doc/adr/0011 has the reasons. */
#define PARAM_DETECT_TABLE(X)                                                  \
	X(DETECT_HISTORY, "detect.history", "votes", 1, 16, 8,                 \
	  "number of recent votes in which a ballot makes an account count "   \
	  "as active")                                                         \
	X(DETECT_HISTORY_MIN, "detect.history_min", "votes", 1, 16, 3,         \
	  "number of votes that must have ended before a power surge can be "  \
	  "detected")                                                          \
	X(DETECT_SURGE_SHARE, "detect.surge_share_bp", "bp", 1, 10000, 1000,   \
	  "share of the cast voting power at which one account with no "       \
	  "recent ballot raises a power-surge alert")                          \
	X(DETECT_SURGE_TIMES, "detect.surge_times", "times", 2, 1000, 5,       \
	  "multiple of the median turnout, in tokens, at which a vote raises " \
	  "a power-surge alert")                                               \
	X(DETECT_SURGE_WINDOW, "detect.surge_window", "votes", 1, 16, 8,       \
	  "number of recent votes from which the median turnout is "           \
	  "calculated")                                                        \
	X(DETECT_DORMANT_ACCOUNTS, "detect.dormant_accounts", "accounts", 2,   \
	  LIMIT_ACCOUNTS, 5,                                                   \
	  "minimum number of long-inactive accounts with the same choice for " \
	  "a dormant-accounts alert")                                          \
	X(DETECT_DORMANT_SHARE, "detect.dormant_share_bp", "bp", 1, 10000,     \
	  1000,                                                                \
	  "minimum share of the cast voting power for a dormant-accounts "     \
	  "alert")                                                             \
	X(DETECT_SWING_ACCOUNTS, "detect.swing_accounts", "accounts", 0, 3, 3, \
	  "a late-swing alert is raised if at most this many accounts change " \
	  "the outcome in the late window")                                    \
	X(DETECT_SNIPE_ACCOUNTS, "detect.snipe_accounts", "accounts", 0, 3, 3, \
	  "a quorum-sniping alert is raised if at most this many accounts "    \
	  "complete the quorum in the late window")                            \
	X(DETECT_SYBIL_ACCOUNTS, "detect.sybil_accounts", "accounts", 2,       \
	  LIMIT_ACCOUNTS, 10,                                                  \
	  "minimum number of accounts with a common origin, similar balances " \
	  "and the same choice for a sybil-burst alert")                       \
	X(DETECT_SYBIL_SHARE, "detect.sybil_share_bp", "bp", 0, 10000, 100,    \
	  "minimum share of the cast voting power for a sybil-burst alert")    \
	X(DETECT_SYBIL_BLOCKS, "detect.sybil_blocks", "blocks", 1, 1000000,    \
	  100,                                                                 \
	  "span of blocks within which new accounts count as having a common " \
	  "origin")                                                            \
	X(DETECT_WINDOW_MS, "detect.window_ms", "ms", MS_SECOND, 365 * MS_DAY, \
	  MS_DAY,                                                              \
	  "time window in which proposals are counted for a flooding alert")   \
	X(DETECT_FLOOD_ACCOUNT, "detect.flood_account", "proposals", 2, 128,   \
	  5,                                                                   \
	  "number of proposals from one account within detect.window_ms that " \
	  "raises a flooding alert")                                           \
	X(DETECT_FLOOD_ALL, "detect.flood_all", "proposals", 2, 128, 50,       \
	  "number of proposals from all accounts within detect.window_ms "     \
	  "that raises a flooding alert")                                      \
	X(DETECT_FUNNEL_DELEGATIONS, "detect.funnel_delegations",              \
	  "delegations", 1, 1000000, 20,                                       \
	  "minimum number of new delegations to one account in a governance "  \
	  "epoch for a delegation-funnel alert")                               \
	X(DETECT_FUNNEL_SHARE, "detect.funnel_share_bp", "bp", 1, 10000, 500,  \
	  "minimum share of all stake in those delegations for a "             \
	  "delegation-funnel alert")                                           \
	X(DETECT_REPLAYS, "detect.replays", "transactions", 1, 1000000, 32,    \
	  "number of one account's transactions with a used nonce in a "       \
	  "governance epoch that raises a replay alert")

/* X(symbol, name, unit, min, max, default, sentence) */
#define PARAM_GLOBAL_TABLE(X)                                                  \
	X(PROPOSAL_MIN_STAKE, "proposal.min_stake", "micro-tokens", 0,         \
	  LIMIT_STAKE_TOTAL, 5000 * TOKEN,                                     \
	  "minimum stake that an account needs to create a proposal")          \
	X(PROPOSAL_MAX_OPEN, "proposal.max_open", "proposals", 1,              \
	  LIMIT_PROPOSALS_OPEN, 3,                                             \
	  "maximum number of proposals per account that are submitted or in "  \
	  "voting at the same time")                                           \
	X(PROPOSAL_MAX_PER_EPOCH, "proposal.max_per_epoch", "proposals", 1,    \
	  10000, 100,                                                          \
	  "maximum number of new proposals and drafts per account and "        \
	  "governance epoch")                                                  \
	X(PROPOSAL_DEPOSIT, "proposal.deposit", "micro-tokens", 0,             \
	  LIMIT_STAKE_TOTAL, 10000 * TOKEN,                                    \
	  "stake that is locked as a deposit from the submission of a "        \
	  "proposal until it ends")                                            \
	X(DEPOSIT_GROWTH_BP, "proposal.deposit_growth_bp", "bp", 0, 10000,     \
	  100,                                                                 \
	  "increase of the deposit for each open proposal in the network")     \
	X(DRAFT_EXPIRY_MS, "draft.expiry_ms", "ms", MS_SECOND, 365 * MS_DAY,   \
	  30 * MS_DAY, "time after which an unpublished draft expires")        \
	X(VOTE_MIN_STAKE, "vote.min_stake", "micro-tokens", 1,                 \
	  LIMIT_STAKE_TOTAL, TOKEN,                                            \
	  "minimum stake that an account without reputation needs to vote")    \
	X(STAKE_MATURITY_MS, "stake.maturity_ms", "ms", 0, 30 * MS_DAY,        \
	  MS_DAY,                                                              \
	  "waiting period before received stake counts as voting power")       \
	X(ACCOUNT_MIN_STAKE, "account.min_stake", "micro-tokens", 1,           \
	  LIMIT_STAKE_TOTAL, TOKEN,                                            \
	  "minimum amount of stake that creates a new account")                \
	X(EPOCH_MS, "epoch.length_ms", "ms", MS_SECOND, 365 * MS_DAY, MS_DAY,  \
	  "length of a governance epoch, the period for rate limits, "         \
	  "reputation decay and parameter changes")                            \
	X(REPUTATION_KEPT_BP, "reputation.kept_bp", "bp", 1, 10000, 9800,      \
	  "share of its reputation that an account keeps at the end of each "  \
	  "governance epoch")                                                  \
	X(REPUTATION_CAP_CODE_COMMIT, "reputation.cap_code_commit",            \
	  "milli-points", 0, LIMIT_REPUTATION_TOTAL, 1000 * POINT,             \
	  "maximum reputation awarded per governance epoch for code commits")  \
	X(REPUTATION_CAP_BUG_REPORT, "reputation.cap_bug_report",              \
	  "milli-points", 0, LIMIT_REPUTATION_TOTAL, 1000 * POINT,             \
	  "maximum reputation awarded per governance epoch for bug reports")   \
	X(REPUTATION_CAP_SECURITY_AUDIT, "reputation.cap_security_audit",      \
	  "milli-points", 0, LIMIT_REPUTATION_TOTAL, 1000 * POINT,             \
	  "maximum reputation awarded per governance epoch for security "      \
	  "audits")                                                            \
	X(REPUTATION_CAP_DOCUMENTATION, "reputation.cap_documentation",        \
	  "milli-points", 0, LIMIT_REPUTATION_TOTAL, 500 * POINT,              \
	  "maximum reputation awarded per governance epoch for documentation") \
	X(REPUTATION_CAP_COMMUNITY_SUPPORT,                                    \
	  "reputation.cap_community_support", "milli-points", 0,               \
	  LIMIT_REPUTATION_TOTAL, 500 * POINT,                                 \
	  "maximum reputation awarded per governance epoch for community "     \
	  "support")                                                           \
	X(REPUTATION_CAP_RESEARCH, "reputation.cap_research", "milli-points",  \
	  0, LIMIT_REPUTATION_TOTAL, 1000 * POINT,                             \
	  "maximum reputation awarded per governance epoch for research")      \
	X(REPUTATION_CAP_GOVERNANCE_PROPOSAL,                                  \
	  "reputation.cap_governance_proposal", "milli-points", 0,             \
	  LIMIT_REPUTATION_TOTAL, 500 * POINT,                                 \
	  "maximum reputation awarded per governance epoch for governance "    \
	  "proposals")                                                         \
	X(REPUTATION_TECHNICAL_PROPOSAL, "reputation.technical_proposal",      \
	  "milli-points", 0, 1000 * POINT, 10 * POINT,                         \
	  "reputation awarded to the proposer of an executed technical "       \
	  "proposal")                                                          \
	X(COUNCIL_DELAY_MS, "council.delay_ms", "ms", 0, 30 * MS_DAY, MS_DAY,  \
	  "delay before a council act takes effect if it has only the "        \
	  "approvals for delayed execution")                                   \
	X(COUNCIL_EXPIRY_MS, "council.expiry_ms", "ms", MS_SECOND,             \
	  365 * MS_DAY, 7 * MS_DAY,                                            \
	  "time after which an unapproved council act expires")                \
	X(EXECUTION_WINDOW, "execution.window_ms", "ms", 60 * MS_SECOND,       \
	  365 * MS_DAY, 14 * MS_DAY,                                           \
	  "time within which a decision must be executed on its EVM chain")    \
	X(LINK_GRACE, "link.grace_ms", "ms", MS_SECOND, 365 * MS_DAY, MS_DAY,  \
	  "time that the remaining validators have to link an EVM address "    \
	  "once more than two thirds have done so")                            \
	X(ANCHOR_CHECKPOINTS, "anchor.checkpoints", "checkpoints", 8, 1000000, \
	  30,                                                                  \
	  "number of regular checkpoints that causes an anchor on the main "   \
	  "chain; from protocol version 10, as many periods of "               \
	  "anchor.ms must also pass")                                          \
	X(ANCHOR_MS, "anchor.ms", "ms", MS_SECOND, 365 * MS_DAY,               \
	  600 * MS_SECOND,                                                     \
	  "time between two anchors if a proposal has ended since the last "   \
	  "one")                                                               \
	X(PARAMETER_COOLDOWN_MS, "parameter.cooldown_ms", "ms", 0,             \
	  365 * MS_DAY, 7 * MS_DAY,                                            \
	  "minimum time between two changes of the same parameter")            \
	X(DELEGATION_DEPTH, "delegation.depth", "hops", 1,                     \
	  LIMIT_DELEGATION_DEPTH, 8,                                           \
	  "maximum number of delegations that voting power follows to reach "  \
	  "an account that voted")                                             \
	X(DELEGATION_MAX_PER_EPOCH, "delegation.max_per_epoch", "delegations", \
	  1, 10000, 32,                                                        \
	  "maximum number of new delegations per account and governance "      \
	  "epoch")                                                             \
	X(TOKENS_FLOOR_BP, "tokens_floor_bp", "bp", 0, 5000, 200,              \
	  "minimum share of all stake that must vote for or abstain in a "     \
	  "quadratic or reputation-weighted vote")                             \
	PARAM_DETECT_TABLE(X)

/* X(symbol, name, unit, min, max, standard, technical, emergency,
 *   constitutional, treasury, parameter, crosschain, sentence) */
#define PARAM_TYPE_TABLE(X)                                                    \
	X(MECHANISM, "mechanism", "mechanism", MECHANISM_TOKEN,                \
	  MECHANISM_HYBRID, MECHANISM_QUADRATIC, MECHANISM_HYBRID,             \
	  MECHANISM_TOKEN, MECHANISM_QUADRATIC, MECHANISM_QUADRATIC,           \
	  MECHANISM_HYBRID, MECHANISM_QUADRATIC,                               \
	  "voting mechanism: 1 token-weighted, 2 quadratic, 3 "                \
	  "reputation-weighted, 4 hybrid")                                     \
	X(WEIGHT_TOKENS, "weight_tokens", "weight", 1, LIMIT_HYBRID_WEIGHT,    \
	  50, 30, 50, 50, 50, 40, 50, "weight of tokens in a hybrid vote")     \
	X(WEIGHT_REPUTATION, "weight_reputation", "weight", 1,                 \
	  LIMIT_HYBRID_WEIGHT, 50, 70, 50, 50, 50, 60, 50,                     \
	  "weight of reputation in a hybrid vote")                             \
	X(DELAY_MS, "delay_ms", "ms", 0, 30 * MS_DAY, MS_DAY, MS_DAY, 0,       \
	  2 * MS_DAY, MS_DAY, MS_DAY, MS_DAY,                                  \
	  "delay from submission to the start of voting")                      \
	X(VOTING_MS, "voting_ms", "ms", MS_SECOND, 90 * MS_DAY, 7 * MS_DAY,    \
	  7 * MS_DAY, MS_DAY, 14 * MS_DAY, 7 * MS_DAY, 7 * MS_DAY, 7 * MS_DAY, \
	  "length of the voting period")                                       \
	X(TIMELOCK_MS, "timelock_ms", "ms", 0, 30 * MS_DAY, MS_DAY, MS_DAY, 0, \
	  2 * MS_DAY, MS_DAY, MS_DAY, MS_DAY,                                  \
	  "delay between a proposal passing and the execution of its actions") \
	X(LATE_WINDOW_BP, "late_window_bp", "bp", 0, 10000, 1250, 1250, 1250,  \
	  1250, 1250, 1250, 1250,                                              \
	  "length of the late window as a share of the voting period; a late " \
	  "change of outcome extends voting by up to twice this length")       \
	X(QUORUM_BP, "quorum_bp", "bp", 1, 10000, 1000, 1000, 1000, 1000,      \
	  1000, 1000, 1000,                                                    \
	  "share of all voting power that must vote for, or cast another "     \
	  "ballot that counts towards the quorum")                             \
	X(QUORUM_ABSTAIN, "quorum_counts_abstain", "0 or 1", 0, 1, 1, 1, 0, 0, \
	  0, 1, 1, "1 if abstentions count towards the quorum, otherwise 0")   \
	X(APPROVAL_BP, "approval_bp", "bp", 5000, 10000, 5000, 5000, 6700,     \
	  6700, 5000, 5000, 5000,                                              \
	  "approval threshold: votes for, as a share of votes for and "        \
	  "against; 10000 means unanimity")                                    \
	X(APPROVAL_STRICT, "approval_strict", "0 or 1", 0, 1, 1, 1, 0, 0, 1,   \
	  1, 1,                                                                \
	  "1 if approval must exceed approval_bp; 0 if reaching it is enough") \
	X(CARRY_CAP_BP, "carry_cap_bp", "bp", 1, 10000, 10000, 10000, 10000,   \
	  1500, 10000, 10000, 10000,                                           \
	  "maximum delegated voting power that one voter can use, as a share " \
	  "of all voting power")

enum param_type {
#define PARAM_ENUM(symbol, ...) PARAM_TYPE_##symbol,
	PARAM_TYPE_TABLE(PARAM_ENUM)
#undef PARAM_ENUM
		PARAM_TYPES
};

/* The globals, then each type's block, standard first, then what came later:
 * the order of their values everywhere. */
enum param_global {
#define PARAM_ENUM(symbol, ...) PARAM_##symbol,
	PARAM_GLOBAL_TABLE(PARAM_ENUM) PARAM_GLOBALS,
	PARAM_BEFORE_LATER = PARAM_GLOBALS + PROPOSAL_TYPES * PARAM_TYPES - 1,
	PARAM_LATER_TABLE(PARAM_ENUM)
#undef PARAM_ENUM
		PARAM_COUNT
};
/* Those that every genesis and every record of parameters holds. */
#define PARAM_ALWAYS ((size_t)PARAM_BEFORE_LATER + 1)

struct governance_params {
	uint64_t value[PARAM_COUNT];
};

#define PARAM_NAME_BYTES 48

/* Who may change a parameter, besides proposals of type parameter. */
enum param_class {
	PARAM_NORMAL,
	PARAM_FIXED,	 /* nobody: it is the genesis's */
	PARAM_EMERGENCY, /* emergency proposals and the council, too */
};

struct governance_param_info {
	char name[PARAM_NAME_BYTES]; /* "standard.voting_ms" */
	uint32_t type;		     /* whose rule it is; 0: a global */
	enum param_class class;
	uint64_t step;	/* most that one change may add or take; 0: any */
	uint32_t since; /* version of the protocol it came with; 0: always */
	const char *unit;
	const char *sentence;
	uint64_t value_default;
	uint64_t min;
	uint64_t max;
};

void governance_params_default(struct governance_params *p);
/* Delay, voting and expiry in seconds or minutes, for a network on one desk:
 * delay and timelock 1 s, voting 20 s, drafts 10 min, for every type. */
void governance_params_fast(struct governance_params *p);

/* Apply the preset "members" for a network of this protocol version. SPEC
 * members 7. */
void governance_params_members(struct governance_params *p, uint32_t protocol);

/* Permit every privacy mode that the other parameters allow, for a new network
 * with PROTOCOL_HIDDEN_VOTES. */
void governance_params_permit_hidden(struct governance_params *p);

/* The row of parameter `index` < PARAM_COUNT. */
void governance_param_info(struct governance_param_info *out, size_t index);
/* The same, with the bounds of a protocol version. */
void governance_param_info_in(struct governance_param_info *out, size_t index,
			      uint32_t protocol);
/* Whether the parameter limits the power of the registrars. */
bool governance_param_binds_registrars(size_t index);
/* The index of a name, or PARAM_COUNT. */
size_t governance_param_find(const char *name);
size_t governance_param_find_bytes(struct bytes name);
/* The same for a block that is judged by that version of the protocol: what
 * came with a later one does not exist. */
size_t governance_param_known(struct bytes name, uint32_t protocol);
/* "normal", "fixed", "emergency". */
const char *governance_param_class_name(enum param_class class);

uint64_t governance_param_global(const struct governance_params *p,
				 enum param_global which);
uint64_t governance_param_type(const struct governance_params *p,
			       enum proposal_type type, enum param_type which);

/* ERR_PARAMETER_BOUNDS: no such name, or a value outside its bounds; `p` is
 * unchanged and `text` says which. */
enum err governance_param_set(struct governance_params *p, const char *name,
			      uint64_t value, struct err_text *text) MUST_USE;

bool governance_param_in_bounds(size_t index, uint64_t value);
bool governance_param_is_default(size_t index, uint64_t value);

/* What must hold between parameters, whatever their own bounds say.
 * ERR_PARAMETER_BOUNDS. */
enum err governance_params_check(const struct governance_params *p,
				 struct err_text *text) MUST_USE;

/* u16 count, then a u64 a parameter in their order, without later ones at the
 * end that have their default. */
#define GOVERNANCE_PARAMS_BYTES_MAX (2 + 8 * PARAM_COUNT)
size_t governance_params_size(const struct governance_params *p);
void governance_params_write(struct writer *w,
			     const struct governance_params *p);
/* `p` is undefined after an error.
 *
 * ERR_MALFORMED         cut short, not as written, or with parameters that only
 *                       a later release knows; `text` says so
 * ERR_PARAMETER_BOUNDS  a value outside its bounds */
enum err governance_params_read(struct governance_params *p, struct reader *r,
				struct err_text *text) MUST_USE;

#endif
