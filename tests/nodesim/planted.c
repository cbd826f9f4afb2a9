/* Further faults are in bandwidth.c, disk.c, database.c, planted_recall.c and
 * sign_log.c. */
#include "tests/nodesim/planted.h"

#include "db/checkpoint_note.h"
#include "ledger/statetree_branch.h"
#include "governance/bridge/chain_postponing.h"
#include "governance/delegation/carry.h"
#include "node/api/backend.h"
#include "node/api/health.h"
#include "node/epoch/later_epoch.h"
#include "node/monitor/assessment.h"
#include "node/state.h"
#include "storage/store_tail.h"
#include "storage/trustee_seed.h"
#include "tests/nodesim/sim.h"

enum planted planted;

#define PLANTED_NAME(symbol, name) [PLANTED_##symbol] = (name),
const char *const PLANTED_NAMES[PLANTED_COUNT] = {PLANTED_FAULTS(PLANTED_NAME)};
const char *const PLANTED_TESTS[PLANTED_COUNT] = {
	[PLANTED_NO_SEND_WINDOW] =
		"a_burst_on_slow_links_delays_no_other_member",
	[PLANTED_ACCEPTED_BEFORE_WRITE] =
		"an_accepted_transaction_survives_a_power_cut",
	[PLANTED_SIGNS_DESPITE_EVIDENCE] =
		"a_proof_of_lost_blocks_stops_several_validators",
	[PLANTED_RECALL_OMITS_NULLIFY] =
		"a_nullify_vote_reveals_an_outdated_sign_log",
};

WRAP(store_tail_mend);
enum err wrap_store_tail_mend(size_t *cut, const char *folder,
			      struct err_text *text)
{
	*cut = 0;
	return planted == PLANTED_TORN_TAIL_KEPT
		       ? ERR_OK
		       : real_store_tail_mend(cut, folder, text);
}

WRAP(writeahead_restore);
enum err wrap_writeahead_restore(struct node *n, struct err_text *text)
{
	return planted == PLANTED_PAYLOADS_NOT_RESTORED
		       ? ERR_OK
		       : real_writeahead_restore(n, text);
}

WRAP(electorate_quorum);
uint64_t wrap_electorate_quorum(const struct electorate *e)
{
	return planted == PLANTED_SMALL_QUORUM ? (e->total + 1) / 2
					       : real_electorate_quorum(e);
}

WRAP(checkpoint_note_put);
void wrap_checkpoint_note_put(struct store_batch *to,
			      const struct hash *genesis,
			      const struct checkpoint *own,
			      const struct signature *signature)
{
	if (planted != PLANTED_NO_CHECKPOINT_NOTES)
		real_checkpoint_note_put(to, genesis, own, signature);
}

WRAP(backend_answer);
void wrap_backend_answer(void *node, uint64_t ticket,
			 const struct txpool_outcome *outcome)
{
	struct txpool_outcome reported = *outcome;

	if (planted == PLANTED_PENDING_IS_REFUSED &&
	    outcome->refused == ERR_SHUTTING_DOWN)
		reported.refused = ERR_BUSY;
	/* As if set_unknown in txpool.c returned a certain refusal. */
	if (planted == PLANTED_SET_UNKNOWN && outcome->refused == ERR_TIMEOUT)
		reported.refused = ERR_WRONG_STATE;
	real_backend_answer(node, ticket, &reported);
}

static void drop_leaf(void *context, struct bytes key, struct bytes value)
{
}

/* The only visitor is add_leaf in deferred_votes.c. */
WRAP(statetree_branch_visit_some);
bool wrap_statetree_branch_visit_some(const struct statetree *t,
				      struct statetree_branch *b,
				      uint32_t budget, statetree_leaf *visit,
				      void *context)
{
	return real_statetree_branch_visit_some(
		t, b, budget, planted == PLANTED_ADD_LEAF ? drop_leaf : visit,
		context);
}

/* A delegate keeps the power of a delegator who votes later. */
WRAP(carry_walk_some);
bool wrap_carry_walk_some(struct carry_walk *w, const struct carry *c,
			  const struct carry_graph *g, uint32_t *budget)
{
	const bool is_done = real_carry_walk_some(w, c, g, budget);

	if (is_done && planted == PLANTED_DELEGATE_KEEPS_POWER)
		w->move_count = 0;
	return is_done;
}

WRAP(governance_note_gap);
void wrap_governance_note_gap(struct governance *g, uint64_t since_ms,
			      uint64_t time_ms)
{
	if (planted == PLANTED_EVERY_GAP_IS_A_HALT)
		since_ms -= HOUR / MS;
	real_governance_note_gap(g, since_ms, time_ms);
}

WRAP(postponed_batch_replace);
bool wrap_postponed_batch_replace(struct governance *g,
				  struct chain_batch_entry *b)
{
	const enum chain_outcome outcome = b->b.settled.outcome;

	if (planted == PLANTED_EXECUTED_PAYMENT_REPLACED &&
	    outcome == CHAIN_EXECUTED)
		b->b.settled.outcome = CHAIN_FAILED;

	const bool is_replaced = real_postponed_batch_replace(g, b);

	b->b.settled.outcome = outcome;
	return is_replaced;
}

WRAP(recovery_begin);
void wrap_recovery_begin(struct node *n)
{
	if (planted != PLANTED_SIGNS_ON_OLD_DATA)
		real_recovery_begin(n);
}

WRAP(recovery_stops_signing);
bool wrap_recovery_stops_signing(const struct recovery_facts *f)
{
	return planted == PLANTED_SIGNS_DESPITE_EVIDENCE
		       ? f->has_later_set || f->is_outvoted
		       : real_recovery_stops_signing(f);
}

/* The remembered validators, which admission.c drops, are the second remedy. */
WRAP(later_epoch_take);
bool wrap_later_epoch_take(struct node *n, struct bytes proofs)
{
	return (planted != PLANTED_ADMITS_BY_OLD_DATA ||
		epoch_is_own_quorum(n, &n->voters)) &&
	       real_later_epoch_take(n, proofs);
}

WRAP(lost_history_mark);
void wrap_lost_history_mark(struct node *n, struct consensus_event *ev,
			    const struct consensus_ask *ask)
{
	real_lost_history_mark(n, ev, ask);
	if (planted == PLANTED_GAP_NOT_MARKED)
		ev->built.evidence = (struct hash){0};
}

WRAP(health_is_ready);
enum err wrap_health_is_ready(const struct node *n, struct err_text *text)
{
	return planted == PLANTED_ALWAYS_READY ? ERR_OK
					       : real_health_is_ready(n, text);
}

WRAP(assessment_without_self);
uint64_t wrap_assessment_without_self(enum absence absences[VOTERS_MAX],
				      const struct assessment *a,
				      const struct health_facts *f,
				      uint64_t max_age_ms)
{
	const uint64_t weight =
		real_assessment_without_self(absences, a, f, max_age_ms);

	return planted == PLANTED_CAN_STOP_COUNTS_ITSELF ? a->online_weight
							 : weight;
}

WRAP(trustee_seed_erase);
enum err wrap_trustee_seed_erase(const char *keys, uint32_t proposal,
				 struct err_text *text)
{
	return planted == PLANTED_SEEDS_KEPT
		       ? ERR_OK
		       : real_trustee_seed_erase(keys, proposal, text);
}

WRAP(txpool_pop);
void wrap_txpool_pop(struct txpool *pool, uint64_t batch, uint64_t now_ms)
{
	real_txpool_pop(pool, batch, now_ms);
	if (planted == PLANTED_ACCEPTED_BEFORE_WRITE && batch > 0)
		txpool_kept(pool, batch);
}
