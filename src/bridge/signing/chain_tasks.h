/* Tasks: the chain batches, cancellations, anchors and rotations that this
 * validator has to sign and relay. */
#ifndef BCAI_BRIDGE_SIGNING_CHAIN_TASKS_H
#define BCAI_BRIDGE_SIGNING_CHAIN_TASKS_H

#include "base/bytes.h"
#include "base/error.h"
#include "base/limits.h"
#include "bridge/relay/batch_order.h"
#include "bridge/relay/batch_retry.h"
#include "bridge/relay/batch_unsent.h"
#include "bridge/relay/delayed_batches.h"
#include "bridge/preview/dry_run.h"
#include "bridge/stops/proxy_check.h"
#include "bridge/relay/relay.h"
#include "bridge/relay/relay_gas.h"
#include "bridge/stops/size_check.h"
#include "crypto/hash.h"
#include "governance/bridge/mainchain.h"
#include "governance/payload.h"

struct arena;
struct bridge_chain;
struct lost_batch;

/* The size of an arena for task_call_data(). */
#define TASK_CALL_BYTES (512u * 1024u)

/* A message that validators sign and relay to the gateway. */
struct chain_task {
	struct bridge_chain *client;
	enum chain_kind kind;
	uint64_t number;
	struct hash goal;	/* names it for the sender */
	struct dry_run dry_run; /* of a chain batch */
	bool told;		/* the dry run's result is logged */
	uint64_t epoch;		/* of the members whose certificate is sent */
	struct hold hold;
	struct batch_order order;
	struct batch_retry retry;
	struct batch_unsent unsent;
	struct relay_gas gas;
	struct proxy_check proxies;
	struct size_check size;
	bool objects;		 /* this validator wants it cancelled */
	bool is_stopped_by_safe; /* the reason for that is module_check.h */
	bool has_stop_vote;	 /* of a guard, in a finalised block */
	bool is_observed;    /* it is neither signed nor relayed (waiting.h) */
	uint64_t overdue_ms; /* when an emergency was first past its deadline */
	bool requires_true;  /* a call needs gateway version 3 */
	bool requests_guards; /* it is sent even during a freeze */
	uint64_t created_ms;
	uint64_t mined_ms; /* when this node saw its transaction mined, or 0 */
	enum relay_step step;
	enum relay_state state;
	uint64_t since_ms; /* when it could have been sent first; 0: never */
	uint64_t due_ms;
	bool accepted;	   /* the gateway would take the call */
	uint32_t refusals; /* times that it would not have worked */
	struct err_text problem;
	struct lost_batch *lost; /* Owned; NULL: the state has it pending. */
	struct chain_task *next;
};

/* Create and remove tasks to match the state, and sign those that are due. */
void tasks_look(struct bridge_chain *c);
void tasks_free(struct bridge_chain *c);
struct chain_task *task_find(const struct bridge_chain *c, enum chain_kind kind,
			     uint64_t number);
/* The call data for the gateway; `data` is NULL if a part is missing. */
struct bytes task_call_data(const struct chain_task *t, struct arena *arena);
/* The chain batch's contents. The caller frees *memory, which `calls` point
 * into. */
void task_batch_data(struct chain_batch_data *out,
		     struct chain_call calls[LIMIT_EXECUTED_ACTIONS],
		     uint8_t **memory, const struct chain_task *t);
/* The digest that the signers of that gateway epoch sign. */
void task_batch_digest(struct hash *out, const struct chain_task *t,
		       uint64_t epoch);
/* Whether two chain batches call a common contract. */
bool tasks_share_a_target(const struct chain_task *a,
			  const struct chain_task *b);
/* Also sets t->goal, which differs for each step. */
void task_set_step(struct chain_task *t, enum relay_step step);
/* The gateway epoch whose signers sign the task. */
uint64_t task_epoch(const struct chain_task *t);
/* This validator's index among those signers; UINT32_MAX if it is not among
 * them or lacks the key. */
uint32_t task_place(const struct chain_task *t);
/* The chain batch that a task is for. */
const struct chain_batch *task_batch(const struct chain_task *t);
/* The signatures collected for the task. */
const struct chain_signatures *task_signed(const struct chain_task *t);
/* Whether the state has that item pending. */
bool task_is_wanted(const struct bridge_chain *c, enum chain_kind kind,
		    uint64_t number);
/* The task for a chain batch that the chain has lost, which is kept while the
 * node runs. NULL if its actions cannot be read. */
struct chain_task *task_of_lost(struct bridge_chain *c,
				const struct chain_batch *b,
				struct err_text *text);
/* Whether the task has enough signatures. */
bool task_is_certified(const struct chain_task *t);

#endif
