/* Decisions to pay from the treasury, and the invariants that compare the
 * ledger with the gateway model. Each decision has its own payee. */
#ifndef BCAI_NODESIM_PAYMENTS_H
#define BCAI_NODESIM_PAYMENTS_H

#include "tests/nodesim/clients.h"
#include "tests/nodesim/gateway.h"

/* Amounts that the gateway pays immediately, delays, and cannot pay. */
enum payment_amount {
	PAYMENT_SMALL = 1,
	PAYMENT_LARGE = GATEWAY_LIMIT + 1,
	PAYMENT_EXCESSIVE = GATEWAY_FUNDS + 1,
};

struct payment {
	const struct submission *submission;
	enum proposal_state state; /* 0: there is no proposal yet */
	unsigned batches;	   /* that the ledger has created for it */
	bool is_stopped; /* on purpose, so the validators may cancel it */
};

/* As of the highest block that any node has applied. */
struct payments {
	struct chain_state chain;
	struct hash signers; /* zeros until they are fixed */
	/* Of the first chain batch that is not settled. */
	uint64_t deadline_s;
	bool is_postponed;
	bool needs_reputation; /* which the deciding account lacks */
	struct payment list[GATEWAY_PAYEES];
	unsigned count;
};
extern struct payments payments;

/* Add an account to the genesis whose vote alone decides a payment. */
void payments_plan(void);
/* Propose a payment, vote for it, and wait for its chain batch. Returns NULL if
 * that fails or takes long, in which case it may still be paid. */
const struct payment *payments_decide(enum payment_amount amount);
/* The same, but wait only until it has passed. */
const struct payment *payments_pass(enum payment_amount amount);
/* Make the deciding account the council. Call it after payments_plan. */
void payments_plan_council(void);
void payments_veto(const struct payment *p);
void payments_expect_stop(const struct payment *p);
unsigned payments_executed_count(void);

void payments_on_block(const struct governance *g);
/* Compare the payments with the chain. Every block does this too. */
void payments_check(void);

#endif
