/* The validator's part in replacing a decision that was cancelled against the
 * will of the network and of the guards. SPEC main-chain 5.
 *
 * All validators must send the same report, so the evidence is limited to
 * finalised events and their order. */
#ifndef BCAI_BRIDGE_STOPS_REPLACEMENTS_H
#define BCAI_BRIDGE_STOPS_REPLACEMENTS_H

#include <stdbool.h>
#include <stdint.h>

struct bridge_chain;
struct chain_batch;
struct chain_log;
struct chain_task;
struct counter_reading;

/* A chain batch that the gateway may have received during a freeze. */
struct arrival;

/* Track the events Held and Frozen. */
void arrivals_on_log(struct bridge_chain *c, const struct chain_log *log);
/* Forget the arrivals that a finalised reading shows to precede any freeze. */
void arrivals_on_reading(struct bridge_chain *c,
			 const struct counter_reading *r);
/* Forget the arrivals from that block on. */
void arrivals_forget(struct bridge_chain *c, uint64_t block);
/* Whether the events so far show that the nonce arrived during a freeze that
 * has ended. That forgets the arrival, and sets *block to its block. */
bool arrivals_take(struct bridge_chain *c, uint64_t nonce, uint64_t *block);
/* The first block that a restarted node needs to find the arrivals again;
 * UINT64_MAX if there is none. */
uint64_t arrivals_first_block(const struct bridge_chain *c);

/* Whether the state would replace this cancelled chain batch if a quorum
 * reported it as postponed. */
bool replacement_is_possible(const struct bridge_chain *c,
			     const struct chain_batch *b);
/* Whether the task is a replacement that must be neither signed nor relayed,
 * because the original may have been executed, or can be executed again. */
bool replacement_must_wait(const struct chain_task *t);
/* For a chain batch that the chain has executed: raise an alert and return true
 * if the state records another execution of the same decision. */
bool replacement_alert_if_repeated(const struct bridge_chain *c,
				   const struct chain_batch *b);

#endif
