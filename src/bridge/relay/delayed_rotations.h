/* Tracking of this network's rotations while the gateway delays them (SPEC
 * main-chain 9). relay.c completes a rotation when its delay has passed, and
 * submits it again if the guards have stopped it. No view function shows that
 * the guards can no longer block it, so its completion is also simulated. */
#ifndef BCAI_BRIDGE_RELAY_DELAYED_ROTATIONS_H
#define BCAI_BRIDGE_RELAY_DELAYED_ROTATIONS_H

#include "base/bytes.h"

struct arena;
struct bridge_chain;
struct chain_task;

/* As hold_look(), for a rotation. */
void rotation_hold_look(struct chain_task *t);
/* The call of completeRotation(), in the arena. */
struct bytes rotation_completion(const struct chain_task *t,
				 struct arena *arena);
/* When the delay of this network's rotation ends; 0 if none is delayed. */
uint64_t rotation_delayed_until_s(const struct bridge_chain *c);

#endif
