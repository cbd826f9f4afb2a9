/* Comparison of the RPC endpoints of one chain with the clock and with each
 * other. It does no I/O and reads no clock. doc/operations/evm-endpoints.md
 * gives the rules and their reasons. */
#ifndef BCAI_CHAIN_FRESHNESS_H
#define BCAI_CHAIN_FRESHNESS_H

#include "base/error.h"

#include <stdbool.h>
#include <stdint.h>

/* The defaults of the settings max_block_age_ms and max_finality_lag_ms. */
#define FRESHNESS_LIMITS_DEFAULT ((struct freshness_limits){600000, 10800000})

/* 0 disables a limit, but not the comparison between endpoints. */
struct freshness_limits {
	uint64_t block_age_ms;
	uint64_t finality_lag_ms; /* between the finalised block and the head */
};

struct freshness_block {
	bool known;
	uint64_t number;
	uint64_t time_ms;
	uint64_t still_ms; /* for how long its number has been the same */
};

enum freshness_mining {
	MINING_UNKNOWN,	  /* not a development node */
	MINING_ON_DEMAND, /* a development node that mines each transaction */
	MINING_TIMED,	  /* another development node; its clock is arbitrary */
};

/* The last observation of one endpoint. */
struct freshness_sample {
	struct freshness_block head, final;
	uint64_t read_ms; /* by network_time_ms() */
	enum freshness_mining mining;
};

enum freshness {
	FRESHNESS_UNKNOWN,
	FRESHNESS_CURRENT,
	/* Another endpoint is better: */
	FRESHNESS_BEHIND,
	FRESHNESS_AHEAD, /* of the clock */
	FRESHNESS_FINAL_BEHIND,
	/* A limit is exceeded, and no endpoint is better: */
	FRESHNESS_STALLED,
	FRESHNESS_FINAL_STALLED,
};

/* The age of the head when it was read; 0 if its time was in the future. */
uint64_t freshness_age_ms(const struct freshness_sample *s);
/* Whether the head's time agrees with the clock. */
bool freshness_is_on_time(const struct freshness_sample *s);
/* Whether the sample needs no comparison with other endpoints. */
bool freshness_is_clear(const struct freshness_sample *s);
/* Whether the result for the sample can depend on `mining`. */
bool freshness_exceeds(const struct freshness_sample *s,
		       const struct freshness_limits *limits);

/* Evaluate `all[index]`. If it is stale, `why` describes the cause, as in "has
 * stalled: …". */
enum freshness freshness_evaluate(const struct freshness_sample *all,
				  unsigned count, unsigned index,
				  const struct freshness_limits *limits,
				  struct err_text *why);
bool freshness_is_stale(enum freshness f);
/* Whether other endpoints should be preferred. */
bool freshness_is_inferior(enum freshness f);

#endif
