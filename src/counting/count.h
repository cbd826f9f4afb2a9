/* Election counting: rules and ballots in, winners and rounds out.
 *
 * Pure and deterministic, with integer arithmetic only. It knows no file
 * format, wire encoding or voter. doc/spec/counting.md defines the rules.
 * Options are indices from 0 here; error texts number them from 1. */
#ifndef BCAI_COUNTING_COUNT_H
#define BCAI_COUNTING_COUNT_H

#include "base/error.h"

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#define COUNT_OPTIONS_MAX	 256U
#define COUNT_BALLOTS_MAX	 (UINT32_C(1) << 24)
#define COUNT_WEIGHT_MAX	 (UINT64_C(1) << 60) /* of all ballots together */
#define COUNT_MONEY_MAX		 (UINT64_C(1) << 60) /* of a budget or a cost */
#define COUNT_WORK_LIMIT	 (UINT64_C(1) << 36)
#define COUNT_MONEY_DECIMALS_MAX 18U
#define COUNT_NO_OPTION		 UINT32_MAX

/* An allowance that count_run() uses up in well under a millisecond. */
#define COUNT_SLICE_WORK 16384U

/* The tables below are X(symbol, stable name). */
#define COUNT_METHODS(X)                                                       \
	X(SINGLE, "single")                                                    \
	X(APPROVAL, "approval")                                                \
	X(SCORE, "score")                                                      \
	X(POINTS, "points")                                                    \
	X(STV, "stv")                                                          \
	X(IRV, "irv")                                                          \
	X(MEEK, "meek")                                                        \
	X(SCHULZE, "schulze")                                                  \
	X(GREEDY, "greedy")                                                    \
	X(EQUAL_SHARES, "equal-shares")

#define COUNT_STEPS(X)                                                         \
	X(COUNT, "count")                                                      \
	X(SURPLUS, "surplus")                                                  \
	X(EXCLUDE, "exclude")                                                  \
	X(ITERATE, "iterate")                                                  \
	X(FUND, "fund")                                                        \
	X(SKIP, "skip")                                                        \
	X(DROP, "drop")                                                        \
	X(ELECT, "elect")

/* The third column explains the reason to people. */
#define COUNT_REASONS(X)                                                       \
	X(NO_SUPPORT, "no-support", "no ballot supports the option")           \
	X(FIRST_PREFERENCES, "first-preferences", "first preferences")         \
	X(LARGEST_SURPLUS, "largest-surplus", "largest surplus")               \
	X(FEWEST_VOTES, "fewest-votes", "fewest votes")                        \
	X(REACHED_QUOTA, "reached-quota", "reached the quota")                 \
	X(REMAINING, "remaining", "no more candidates than seats remain")      \
	X(MOST_VOTES, "most-votes", "most votes")                              \
	X(FITS, "fits", "most votes, and the cost fits the budget")            \
	X(OVER_BUDGET, "over-budget", "the cost exceeds the remaining budget") \
	X(STOPPED, "stopped", "the selection stopped at an earlier project")   \
	X(BEST_VALUE, "best-value",                                            \
	  "most effective votes among the affordable projects")                \
	X(UNAFFORDABLE, "unaffordable",                                        \
	  "its supporters' remaining shares are below the cost")               \
	X(BELOW_QUORUM, "below-quorum",                                        \
	  "too few prefer it to the default option")                           \
	X(BELOW_MAJORITY, "below-majority",                                    \
	  "it lacks the required majority over the default option")            \
	X(BEATS_ALL, "beats-all", "preferred to every remaining option")       \
	X(STRONGEST_PATHS, "strongest-paths",                                  \
	  "no remaining option beats it by a stronger path")                   \
	X(DEFAULT_WINS, "default-wins", "no other option remains")

#define COUNT_TIES(X)                                                          \
	X(NONE, "none")                                                        \
	X(EARLIER_ROUND, "earlier-round")                                      \
	X(COST, "cost")                                                        \
	X(VOTES, "votes")                                                      \
	X(ORDER, "order")

enum count_method {
#define COUNT_ENUM(symbol, name) COUNT_##symbol,
	COUNT_METHODS(COUNT_ENUM)
#undef COUNT_ENUM
};

enum count_step {
#define COUNT_ENUM(symbol, name) COUNT_STEP_##symbol,
	COUNT_STEPS(COUNT_ENUM)
#undef COUNT_ENUM
};

enum count_reason {
#define COUNT_ENUM(symbol, name, text) COUNT_REASON_##symbol,
	COUNT_REASONS(COUNT_ENUM)
#undef COUNT_ENUM
};

enum count_tie {
#define COUNT_ENUM(symbol, name) COUNT_TIE_##symbol,
	COUNT_TIES(COUNT_ENUM)
#undef COUNT_ENUM
};

/* How Equal Shares spends the money that its first run leaves. */
enum count_completion {
	COUNT_COMPLETION_ADD1, /* raise the shares until they would overspend */
	COUNT_COMPLETION_EXHAUSTIVE, /* or until no further project fits */
	COUNT_COMPLETION_NONE,
};

struct count_ratio {
	uint32_t numerator, denominator;
};

/* Start from count_rules_init(). A field that the method does not use must
 * keep its initial value, so that no rule is silently ignored. */
struct count_rules {
	enum count_method method;
	uint32_t options;
	uint32_t seats; /* may exceed `options`; 0 for budgets */
	bool withdrawn[COUNT_OPTIONS_MAX];
	/* Every option once. The earlier option is favoured in a tie. */
	uint8_t tie_order[COUNT_OPTIONS_MAX];
	uint64_t work_limit; /* at most COUNT_WORK_LIMIT */

	uint32_t max_choices; /* marks on one ballot; 0 for no limit */
	uint32_t max_score;   /* score: the highest score */
	/* Points and greedy: the most that a ballot distributes. Greedy
	 * selection takes approval ballots if this is 0. */
	uint32_t points;

	/* Budgets. */
	uint64_t budget;
	uint64_t costs[COUNT_OPTIONS_MAX];
	bool stop_at_first_misfit; /* greedy */
	/* The budget and the costs are in 10^-money_decimals of a whole unit.
	 * This affects only the increment of Equal Shares. */
	uint32_t money_decimals;
	enum count_completion completion; /* Equal Shares */

	/* Schulze. The quorum and the ratios need a default option. */
	uint32_t default_option; /* or COUNT_NO_OPTION */
	uint64_t quorum; /* weight that must prefer an option to the default */
	struct count_ratio ratios[COUNT_OPTIONS_MAX]; /* at least 1:1 */
	bool strict_ratios;    /* a ratio must be exceeded, not only reached */
	bool ignores_unranked; /* a ballot compares only its ranked options */
};

/* `value` is 1 for a choice or an approval, the score or the points (0 equals
 * no mark), or the rank from 1. The ranks of n marks are 1 to n, except that
 * Schulze allows equal ranks and gaps. */
struct count_mark {
	uint32_t option;
	uint32_t value;
};

/* The marks may be in any order. A ballot without marks is blank. */
struct count_ballot {
	uint64_t weight;
	const struct count_mark *marks;
	size_t mark_count;
};

struct count_list {
	uint32_t count;
	uint8_t options[COUNT_OPTIONS_MAX];
};

/* One step of a count. Its figures are in units of 10^-decimals. */
struct count_round {
	enum count_step step;
	enum count_reason reason;
	enum count_tie tie; /* the rule that chose `option` among equals */
	uint32_t option;    /* or COUNT_NO_OPTION */
	struct count_list elected, excluded;
	/* Per option, or NULL. `quota` and `exhausted` are set with it. */
	unsigned __int128 *votes;
	unsigned __int128 quota, exhausted;
	bool has_amount;
	unsigned __int128 amount; /* a surplus, or money */
};

struct count_result {
	uint64_t ballots, weight;  /* including blank ballots */
	unsigned decimals;	   /* of the figures in `rounds` */
	struct count_list winners; /* in order of election */
	struct count_round *rounds;
	uint32_t round_count;
	unsigned __int128 *totals; /* sums and budgets: per option; or NULL */
	/* Schulze: [a * options + b] is the weight that prefers a to b. NULL
	 * for other methods. */
	uint64_t *pairwise;
	uint64_t spent; /* budgets */
	/* Equal Shares: the money of one unit of weight, in units of
	 * 10^-share_decimals of the budget's unit. */
	unsigned __int128 share;
	unsigned share_decimals; /* at most 37 */
	bool bounded;		 /* a limit cut an iteration short */
};

const char *count_method_name(enum count_method method); /* NULL if unknown */
bool count_method_parse(enum count_method *out, const char *name);
const char *count_step_name(enum count_step step);
const char *count_reason_name(enum count_reason reason);
const char *count_tie_name(enum count_tie tie);

bool count_method_is_budget(enum count_method method);
bool count_method_is_ranked(enum count_method method);
/* STV, instant run-off and Meek, whose ballots are strict rankings. */
bool count_method_is_transferable(enum count_method method);

/* Set one seat (none for budgets), the tie order 0, 1, 2, ..., the highest work
 * limit, no default option and ratios of 1:1. Everything else is 0. */
void count_rules_init(struct count_rules *rules, enum count_method method,
		      uint32_t options);

/* Both return ERR_MALFORMED with the cause in `why`, which may be NULL. A
 * ballot can only be checked against valid rules. */
MUST_USE enum err count_check_rules(const struct count_rules *rules,
				    struct err_text *why);
MUST_USE enum err count_check_ballot(const struct count_rules *rules,
				     const struct count_ballot *ballot,
				     struct err_text *why);

struct count;

/* Check and copy the rules. Fails with ERR_MALFORMED or ERR_NO_MEMORY. */
MUST_USE enum err count_new(struct count **out, const struct count_rules *rules,
			    struct err_text *why);
void count_free(struct count *c); /* accepts NULL */

/* Check and copy a ballot, before count_start(). A ballot of weight 0 is
 * checked and ignored. An error leaves the count unchanged.
 *
 * ERR_MALFORMED  the ballot breaks the rules
 * ERR_TOO_LARGE  too many ballots, or too much weight
 * ERR_NO_MEMORY */
MUST_USE enum err count_add(struct count *c, const struct count_ballot *ballot,
			    struct err_text *why);

/* End the input and allocate all remaining memory, so that count_run() cannot
 * fail. After ERR_NO_MEMORY the count can only be freed. */
MUST_USE enum err count_start(struct count *c, struct err_text *why);

/* Grant `allowance` more units of work; UINT64_MAX runs to the end. Returns
 * true once the allowances add up to the work of the complete count. */
bool count_run(struct count *c, uint64_t allowance);

/* The work done: the sum of the allowances, up to that of the complete count.
 */
uint64_t count_work(const struct count *c);

/* Both are lent until count_free(). The result is NULL until count_run() has
 * returned true. */
const struct count_rules *count_rules(const struct count *c);
const struct count_result *count_result(const struct count *c);

#endif
