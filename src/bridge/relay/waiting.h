/* The reason and the dates of a chain batch's wait, on every node.
 *
 * A validator has them from its tasks. An observer keeps tasks in a separate
 * list, which only reads the gateway, because guards rely on their own observer
 * and members often use one. */
#ifndef BCAI_BRIDGE_RELAY_WAITING_H
#define BCAI_BRIDGE_RELAY_WAITING_H

#include <stdint.h>

struct admin_waiting;
struct bridge_chain;
struct chain_task;

/* Keep an observer's tasks up to date. */
void waiting_poll(struct bridge_chain *c);
void waiting_free(struct bridge_chain *c);
/* The task of a pending chain batch, or NULL. A chain batch that is being
 * cancelled has a task only while it may outlive its deadline. */
struct chain_task *waiting_task(const struct bridge_chain *c, uint64_t nonce);
/* A guard has voted to stop the chain batch. */
void waiting_note_stop_vote(const struct bridge_chain *c, uint64_t nonce);
/* `out->cause` is NULL unless the chain batch is known to wait. */
void waiting_describe(struct admin_waiting *out, const struct bridge_chain *c,
		      uint64_t nonce);

#endif
