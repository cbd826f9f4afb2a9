/* The scheduler of counts: it shares each block's work between the elections in
 * the state `counting`, and records their results. Internal to governance.
 * SPEC elections 3.4. */
#ifndef BCAI_GOVERNANCE_ELECTIONS_COUNTER_H
#define BCAI_GOVERNANCE_ELECTIONS_COUNTER_H

#include "base/bytes.h"

struct closing_host;
struct counter;
struct entry;
struct governance;
struct hash;

/* Counts that run concurrently. Further counts wait, and use no memory. */
#define COUNTER_RUNNING_MAX 16U

struct counter *counter_new(void);
void counter_free(struct counter *c);

/* Begin the progress of an election whose voting opens. Only a public election
 * gets its tie order here. */
void counter_open(struct governance *g, struct entry *e);
/* Draw the tie order from a block's digest or from a hidden vote's tie point.
 */
void counter_draw_ties(struct governance *g, struct entry *e,
		       const struct hash *source);
/* Fix the minimum support, unless it is fixed or the protocol has none. An
 * election that was open during the upgrade gets it when voting ends. */
void counter_fix_terms(struct governance *g, struct entry *e);
/* Queue an election that has entered the state `counting`. */
void counter_add(struct governance *g, const struct entry *e);

void counter_begin_block(struct governance *g);
/* Do one unit of governance_work(). Returns false if the block has none left.
 */
bool counter_work_some(struct governance *g);
/* Store one result of this block. Returns false if none was left. */
bool counter_store_result(struct governance *g,
			  const struct closing_host *host);
/* When the counts need another block, or UINT64_MAX. */
uint64_t counter_next_ms(const struct governance *g);

/* Load a progress record. Returns false if it is corrupt, or contradicts its
 * proposal. */
bool counter_load(struct governance *g, struct entry *e, struct bytes value);
/* Returns false if a progress record is missing. */
bool counter_load_finish(const struct governance *g);

#endif
