/* A version of the protocol that the network has decided on and this program
 * does not speak: said loudly, again and again, until somebody installs it. At
 * its height the node stops: what it cannot judge it neither votes for nor
 * holds against anybody. */
#ifndef BCAI_NODE_UPGRADE_H
#define BCAI_NODE_UPGRADE_H

#include "node/epoch/urgency.h"

struct node;

const struct upgrade_plan *upgrade_plan(const struct node *n);
/* As of the last durable block. */
enum urgency upgrade_urgency(const struct node *n);

/* "from height 120 on, in 7 blocks", "since height 120"; of one that begins
 * with an epoch also what that waits for. */
#define UPGRADE_WHEN_BYTES 96
void upgrade_when(char out[UPGRADE_WHEN_BYTES], const struct node *n);

/* Was one decided that is to begin with an epoch? */
bool upgrade_waits(const struct node *n);
/* Validators whose programs lack what was decided and is not in force, as far
 * as is known: how many, and the first `max` of them. */
uint32_t upgrade_lacking(const struct node *n, struct public_key *out,
			 uint32_t max);

/* At the start, and after each durable block. */
void upgrade_remind(struct node *n);

/* Is the block at `height` judged by a version that this program lacks? */
bool upgrade_is_beyond(const struct node *n, uint64_t height);
/* ERR_PROTOCOL_OLD when the block behind `height`, the last one here, is. */
enum err upgrade_check(const struct node *n, uint64_t height,
		       struct err_text *text) MUST_USE;

/* The same once that one is durable: the node stops. */
void upgrade_stop_if_due(struct node *n);

/* Is what makes no sense here somebody's fault? Not when the sender may follow
 * a version that this program lacks: one decided on whose height is near. */
bool upgrade_may_blame(const struct node *n);
/* The same of what outlasts the moment: only who knows what others know can
 * tell that no such version was decided. */
bool upgrade_may_accuse(const struct node *n);

#endif
