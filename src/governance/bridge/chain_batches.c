/* The life cycle of chain batches, from the end of the timelock until their
 * outcome is settled (SPEC main-chain 5). */
#include "governance/bridge/chains.h"

#include "base/arena.h"
#include "base/protocol.h"
#include "governance/bridge/chain_payouts.h"
#include "governance/bridge/chain_postponing.h"
#include "governance/bridge/lost_nonces.h"
#include "governance/bridge/lost_releases.h"
#include "governance/internal.h"
#include "governance/proposals/execute.h"
#include "governance/elections/enact.h"

#include <stdlib.h>
#include <string.h>

/* ---- For readers ---- */

struct chain_batch_entry *chain_batch_of(const struct governance *g,
					 uint64_t chain, uint64_t nonce)
{
	const struct chain_entry *c = chain_of(g, chain);

	return c && nonce < c->s.next_nonce ? c->batches[nonce] : NULL;
}

const struct chain_batch *governance_batch(const struct governance *g,
					   uint64_t chain, uint64_t nonce)
{
	const struct chain_batch_entry *b = chain_batch_of(g, chain, nonce);

	return b ? &b->b : NULL;
}

const struct chain_batch *governance_batch_of(const struct governance *g,
					      uint32_t proposal)
{
	const struct entry *e = entry_of(g, proposal);

	if (!e || !e->batch)
		return NULL;
	return e->batch->b.option ? payouts_leading_batch(g, e) : &e->batch->b;
}

/* ---- Life ---- */

struct chain_batch_entry *chain_batch_add(struct governance *g,
					  struct chain_entry *c)
{
	struct chain_batch_entry *b = mem_alloc(sizeof(*b));

	if (c->s.next_nonce == c->room) {
		c->room = c->room ? 2 * c->room : 8;
		c->batches = mem_resize(
			c->batches,
			c->room * sizeof(struct chain_batch_entry *));
	}
	b->b.chain = c->s.id;
	b->b.nonce = c->s.next_nonce;
	c->batches[c->s.next_nonce++] = b;
	g->chains.batches++;
	return b;
}

static void changed(struct governance *g, struct chain_batch_entry *b,
		    enum chain_step step)
{
	uint32_t place = chain_of(g, b->b.chain)->place;
	const struct entry *e = entry_of(g, b->b.proposal);
	const struct governance_event event = {
		.kind = EVENT_BATCH,
		.proposal = b->b.proposal,
		.account = e ? e->p.proposer : NO_ACCOUNT,
		.from = step,
		.state = e ? e->p.state : 0,
		.other = place - 1,
		.amount = b->b.nonce,
	};

	pending_chain(g, PENDING_BATCH, place, (uint32_t)b->b.nonce,
		      &b->pending);
	if (step)
		event_add(g, &event);
}

/* A fifth of the weight can refuse an emergency, and with it holds up all that
 * comes behind until the deadline. */
#define EMERGENCY_WINDOW_MS MS_DAY

/* From a deadline on: to cancel one that is stuck, and to settle the next. */
#define SETTLE_S (MS_HOUR / MS_SECOND)
/* Many that are made at once must not put off deadlines for ever. */
#define BEHIND_MAX_S (MS_DAY / MS_SECOND)

static uint64_t deadline_s(const struct governance *g,
			   const struct chain_batch_entry *b)
{
	const struct chain_entry *c = chain_of(g, b->b.chain);
	uint64_t window_ms =
		governance_param_global(&g->params, PARAM_EXECUTION_WINDOW);
	uint64_t own_s, behind_s = 0;

	if (b->b.foreign)
		return g->advance.time_ms / MS_SECOND;
	if (b->b.emergency && window_ms > EMERGENCY_WINDOW_MS)
		window_ms = EMERGENCY_WINDOW_MS;
	own_s = later(g->advance.time_ms, window_ms) / MS_SECOND;
	for (uint64_t n = c->s.settled; n < b->b.nonce; n++) {
		const struct chain_batch *before = &c->batches[n]->b;

		if (before->settled.outcome == CHAIN_PENDING &&
		    !before->foreign &&
		    before->deadline_s + SETTLE_S > behind_s)
			behind_s = before->deadline_s + SETTLE_S;
	}
	return behind_s > own_s && behind_s - own_s <= BEHIND_MAX_S ? behind_s
								    : own_s;
}

/* What its chain's members of that epoch sign. */
static void find_digests(const struct governance *g,
			 const struct chain_batch_entry *b, uint64_t epoch,
			 struct hash *batch, struct hash *cancel)
{
	struct chain_call calls[LIMIT_EXECUTED_ACTIONS];
	struct chain_batch_data data = {
		.epoch = epoch,
		.nonce = b->b.nonce,
		.deadline_s = b->b.deadline_s,
		.emergency = b->b.emergency,
		.calls = calls,
	};
	struct hash domain, what = b->calls;
	uint8_t *memory = NULL;

	if (!b->calls_kept) {
		data.call_count = chain_batch_calls(g, b, calls, &memory);
		chain_calls_hash(&what, &data);
		free(memory);
	}
	governance_chain_domain(g, &domain, b->b.chain, b->b.epoch);
	chain_batch_digest_of(batch, &domain, &data, &what);
	chain_cancel_digest(cancel, &domain, epoch, b->b.nonce);
}

static void name_digests(struct governance *g, struct chain_batch_entry *b)
{
	b->b.epoch = governance_chain(g, b->b.chain)->epoch;
	find_digests(g, b, b->b.epoch, &b->b.signatures.digest,
		     &b->b.cancel.digest);
}

/* What one did that was settled before PROTOCOL_VALIDATOR_CHANGES is not known
 * any more. */
bool chain_batch_had_digest(const struct governance *g,
			    const struct chain_batch_entry *b,
			    const struct hash *digest)
{
	uint64_t first =
		governance_chain_epoch_at(g, b->b.chain, b->b.made_height);
	/* Until it expired, the current signers could sign it again too. */
	const uint64_t end = governance_chain(g, b->b.chain)->epoch +
			     governance_batch_has_expired(g, &b->b);

	if (b->b.settled.outcome != CHAIN_PENDING && !b->calls_kept)
		return first < b->b.epoch;
	for (uint64_t epoch = first; epoch < end; epoch++) {
		struct hash batch, cancel;

		find_digests(g, b, epoch, &batch, &cancel);
		if (hash_equal(&batch, digest) || hash_equal(&cancel, digest))
			return true;
	}
	return false;
}

/* Also epochs from before it was made: a gateway that has not turned yet does
 * the same calls for the members that it has. */
bool governance_batch_is(const struct governance *g,
			 const struct chain_batch *b, const struct hash *digest)
{
	const struct chain_batch_entry *entry =
		chain_batch_of(g, b->chain, b->nonce);

	if (b->foreign ||
	    (b->settled.outcome != CHAIN_PENDING && !entry->calls_kept))
		return false;
	for (uint64_t epoch = governance_chain(g, b->chain)->epoch; epoch > 0;
	     epoch--) {
		struct hash batch, cancel;

		find_digests(g, entry, epoch, &batch, &cancel);
		if (hash_equal(&batch, digest))
			return true;
	}
	return false;
}

static struct chain_signatures *signatures_of(struct chain_batch_entry *b,
					      enum chain_kind kind)
{
	return kind == CHAIN_CANCEL ? &b->b.cancel : &b->b.signatures;
}

static uint64_t cancel_ms(const struct chain_batch *b)
{
	return later(b->deadline_s * MS_SECOND, CANCEL_AFTER_MS);
}

/* Whether the state already records that this settled chain batch did not run.
 */
static bool is_only_cancelled(const struct chain_batch *b)
{
	return b->foreign || b->settled.outcome == CHAIN_CANCELLED ||
	       b->settled.outcome == CHAIN_LOST;
}

bool governance_batch_has_expired(const struct governance *g,
				  const struct chain_batch *b)
{
	return chain_outcome_is_reported(b->settled.outcome) &&
	       !is_only_cancelled(b) &&
	       (g->advance.time_ms >= cancel_ms(b) ||
		governance_batch_is_duplicate(g, b)) &&
	       rule_applies(g, PROTOCOL_LOST_BATCHES);
}

bool governance_batch_is_unpaid(const struct governance *g,
				const struct chain_batch *b)
{
	return b->proposal != 0 &&
	       b->nonce >= governance_chain(g, b->chain)->first_nonce &&
	       (b->settled.outcome == CHAIN_FAILED ||
		b->settled.outcome == CHAIN_CANCELLED ||
		(b->settled.outcome == CHAIN_LOST &&
		 governance_batch_is_duplicate(g, b)));
}

/* Whether a chain batch that ran must not run again on a chain that has lost
 * it. A second attempt of a failed chain batch could succeed. */
static bool cannot_be_resent(const struct governance *g,
			     const struct chain_batch *b)
{
	return governance_batch_has_expired(g, b) ||
	       (b->settled.outcome == CHAIN_FAILED && !b->foreign &&
		rule_applies(g, PROTOCOL_LOST_FAILURES));
}

/* What fills its nonce on a chain that has lost it. */
enum chain_kind governance_batch_resend_kind(const struct governance *g,
					     const struct chain_batch *b)
{
	return is_only_cancelled(b) || cannot_be_resent(g, b) ? CHAIN_CANCEL
							      : CHAIN_BATCH;
}

bool chain_batch_again(const struct governance *g,
		       const struct chain_batch_entry *b, enum chain_kind kind,
		       struct hash *digest)
{
	const struct chain_state *c = governance_chain(g, b->b.chain);
	uint64_t epoch = c->epoch;
	bool cancelled = governance_batch_resend_kind(g, &b->b) == CHAIN_CANCEL;
	struct hash batch, cancel;

	if (b->b.settled.outcome == CHAIN_PENDING || !b->calls_kept ||
	    b->b.settled.outcome == CHAIN_ABANDONED ||
	    b->b.nonce < c->first_nonce ||
	    (kind == CHAIN_CANCEL) != cancelled ||
	    (b->b.epoch == epoch && !governance_batch_has_expired(g, &b->b) &&
	     (cancelled ? b->b.cancel_certified : b->b.certified)))
		return false;
	find_digests(g, b, epoch, &batch, &cancel);
	*digest = cancelled ? cancel : batch;
	return true;
}

bool governance_batch_again(const struct governance *g, uint64_t chain,
			    uint64_t nonce, enum chain_kind *kind,
			    struct hash *digest)
{
	const struct chain_batch_entry *b = chain_batch_of(g, chain, nonce);

	if (!b)
		return false;
	*kind = governance_batch_resend_kind(g, &b->b);
	return chain_batch_again(g, b, *kind, digest);
}

void chain_batch_renew(struct governance *g, struct chain_batch_entry *b,
		       enum chain_kind kind)
{
	if (b->b.epoch == governance_chain(g, b->b.chain)->epoch &&
	    signatures_of(b, kind)->by_seat)
		return;
	/* One validator's signature must not erase that it was certified. */
	if (b->b.epoch == governance_chain(g, b->b.chain)->epoch &&
	    cannot_be_resent(g, &b->b)) {
		const struct hash digest = b->b.cancel.digest;

		b->b.cancel_certified = false;
		signatures_restart(&b->b.cancel);
		b->b.cancel.digest = digest;
		return;
	}
	b->b.certified = b->b.cancel_certified = false;
	signatures_restart(&b->b.signatures);
	signatures_restart(&b->b.cancel);
	name_digests(g, b);
}

/* It was said of the nonce before. */
static void forget_taken(struct governance *g, struct chain_entry *c)
{
	if (seats_are_none(&c->taken))
		return;
	memset(&c->taken, 0, sizeof(c->taken));
	pending_chain(g, PENDING_CHAIN, c->place, 0, &c->pending);
}

/* What it does is settled: from now on it can be signed. */
static void chain_batch_make(struct governance *g, struct chain_batch_entry *b)
{
	forget_taken(g, chain_of(g, b->b.chain));
	b->b.made_ms = g->advance.time_ms;
	b->b.made_height = g->advance.height;
	b->b.pay_gas = chain_pay_gas(governance_protocol(g, g->advance.height));
	b->b.deadline_s = deadline_s(g, b);
	name_digests(g, b);
	changed(g, b, STEP_MADE);
}

/* Some had signed what a chain has lost; now others would have to. */
static void forget_again(struct governance *g, struct chain_batch_entry *b)
{
	if (!b->b.signatures.by_seat && !b->b.cancel.by_seat &&
	    b->reports.count == 0)
		return;
	reports_fini(&b->reports);
	signatures_drop(&b->b.signatures);
	signatures_drop(&b->b.cancel);
	changed(g, b, 0);
}

/* The old certificate is in the ledger, and works where the gateway has not
 * turned yet. */
void chain_batches_turn(struct governance *g, struct chain_entry *c)
{
	for (uint64_t n = 0; n < c->s.next_nonce; n++) {
		struct chain_batch_entry *b = c->batches[n];

		if (b->b.settled.outcome != CHAIN_PENDING) {
			forget_again(g, b);
			continue;
		}
		b->b.closed = b->b.closed || b->b.certified;
		b->b.certified = b->b.cancel_certified = false;
		signatures_restart(&b->b.signatures);
		signatures_restart(&b->b.cancel);
		reports_fini(&b->reports);
		b->delay_reports = (struct seats){0};
		name_digests(g, b);
		changed(g, b, 0);
	}
}

static void wait_for_chain(struct governance *g, struct entry *e, bool wait,
			   uint64_t until_ms)
{
	entry_delist(g, e);
	e->p.on_chain = wait;
	e->p.execute_after_ms = until_ms;
	entry_enlist(g, e);
	pending_proposal(g, e);
}

/* Its chain did it. Who built what was decided has earned it: execution of
 * nothing else. */
static void end_executed(struct governance *g, struct entry *e)
{
	const struct execution x = {.type = e->p.type,
				    .proposer = e->p.proposer,
				    .height = g->advance.height,
				    .time_ms = g->advance.time_ms};
	const struct action_list nothing = {NULL, 0};
	enum err err;

	deposit_return(g, e);
	err = execute_actions(g, &x, &nothing, NULL);
	assert(!err);
	end_proposal(g, e, STATE_EXECUTED, REASON_NONE, x.time_ms);
}

static void end_unknown(struct governance *g, struct entry *e,
			enum proposal_reason reason)
{
	deposit_return(g, e);
	end_proposal(g, e, STATE_EXPIRED, reason, g->advance.time_ms);
}

void chain_batch_for_proposal(struct governance *g, struct chain_entry *c,
			      struct entry *e, uint32_t option)
{
	struct chain_batch_entry *earlier = e->batch;

	e->batch = chain_batch_add(g, c);
	e->batch->earlier = earlier;
	e->batch->b.proposal = e->p.number;
	e->batch->b.option = option;
	e->batch->b.emergency = e->p.type == TYPE_EMERGENCY;
	chain_batch_make(g, e->batch);
}

static void make_for_proposal(struct governance *g, struct chain_entry *c,
			      struct entry *e, uint32_t option)
{
	chain_batch_for_proposal(g, c, e, option);
	postpone_for_order(g, e->batch);
}

/* One that a veto stopped and an override brought back has a chain batch
 * already: what is to happen once waits until it is known that this did not. */
enum err chain_carry(struct governance *g, struct entry *e, uint64_t time_ms)
{
	struct enactment enacted;
	struct chain_batch_entry *b = e->batch;
	struct chain_entry *c;
	enum err err;

	if (b && b->b.settled.outcome == CHAIN_PENDING) {
		wait_for_chain(g, e, false, later(time_ms, CANCEL_AFTER_MS));
		return ERR_OK;
	}
	if (b && attempt_effect(b) == CHAIN_EXECUTED) {
		end_executed(g, e);
		return ERR_OK;
	}
	if (b && b->b.settled.outcome == CHAIN_ABANDONED) {
		end_unknown(g, e, REASON_ABANDONED);
		return ERR_OK;
	}
	enactment_of(&enacted, g, e);
	err = chain_actions_recheck(g, &c, e, &enacted.actions);
	if (err)
		return err;
	if (attempt_may_be_lost(g, c, &e->p)) {
		end_unknown(g, e, REASON_MAY_HAVE_RUN);
		return ERR_OK;
	}

	const struct count_list winners = payouts_winners(g, e);

	wait_for_chain(g, e, true, e->p.execute_after_ms);
	if (winners.count == 0)
		make_for_proposal(g, c, e, 0);
	for (uint32_t i = 0; i < winners.count; i++)
		make_for_proposal(g, c, e, winners.options[i] + 1U);
	return ERR_OK;
}

void chain_batch_release(struct governance *g, const uint32_t *numbers,
			 uint32_t count)
{
	struct chain_batch_entry *b = chain_batch_add(g, g->chains.main);

	memcpy(b->withdrawals, numbers, count * sizeof(*numbers));
	b->withdrawal_count = count;
	chain_batch_make(g, b);
}

/* ---- Cancelling ---- */

static void start_cancelling(struct governance *g, struct chain_batch_entry *b)
{
	b->b.cancelling = true;
	changed(g, b, STEP_CANCELLING);
}

void chain_batch_postpone(struct governance *g, struct chain_batch_entry *b)
{
	b->b.postponed = true;
	if (b->b.cancelling)
		changed(g, b, 0);
	else
		start_cancelling(g, b);
}

void chain_recall(struct governance *g, struct entry *e)
{
	if (e->batch && e->batch->b.settled.outcome == CHAIN_PENDING &&
	    !e->batch->b.cancelling)
		start_cancelling(g, e->batch);
}

void chain_batch_note_delay(struct governance *g, struct chain_batch_entry *b,
			    uint32_t seat)
{
	seats_put(&b->delay_reports, seat, true);
	changed(g, b, 0);
}

void chain_nonce_taken(struct governance *g, struct chain_entry *c,
		       uint32_t seat)
{
	struct chain_batch_entry *b;

	seats_put(&c->taken, seat, true);
	pending_chain(g, PENDING_CHAIN, c->place, 0, &c->pending);
	if (!is_quorum(&g->chains, seats_weight(&g->chains, &c->taken), false))
		return;
	b = chain_batch_add(g, c);
	b->b.foreign = true;
	chain_batch_make(g, b);
	start_cancelling(g, b);
}

/* The first that time will cancel. They are few: a chain settles one after the
 * other, and all that are later made have later deadlines but where the window
 * became shorter. */
static struct chain_batch_entry *next_to_cancel(const struct governance *g)
{
	struct chain_batch_entry *next = NULL;

	for (uint32_t i = 0; i < g->chains.count; i++) {
		const struct chain_entry *c = g->chains.list[i];

		for (uint64_t n = c->s.settled; n < c->s.next_nonce; n++) {
			struct chain_batch_entry *b = c->batches[n];

			if (b->b.settled.outcome == CHAIN_PENDING &&
			    !b->b.cancelling &&
			    (!next || cancel_ms(&b->b) < cancel_ms(&next->b)))
				next = b;
		}
	}
	return next;
}

uint64_t chain_batches_next_ms(const struct governance *g)
{
	const struct chain_batch_entry *b = next_to_cancel(g);

	return b ? cancel_ms(&b->b) : UINT64_MAX;
}

bool chain_batches_do_next_due(struct governance *g, uint64_t time_ms)
{
	struct chain_batch_entry *b = next_to_cancel(g);

	if (!b || cancel_ms(&b->b) > time_ms)
		return false;
	start_cancelling(g, b);
	return true;
}

/* ---- Signed, and settled ---- */

/* A quorum has signed the cancellation of a chain batch that had run, which
 * validators do only if the chain has lost it. A failure had no effect to undo.
 */
static void mark_lost(struct governance *g, struct chain_batch_entry *b)
{
	struct entry *e = entry_of(g, b->b.proposal);
	const bool executed = b->b.settled.outcome == CHAIN_EXECUTED;

	b->b.settled = (struct chain_settled){.outcome = CHAIN_LOST};
	signatures_drop(&b->b.signatures);
	reports_fini(&b->reports);
	changed(g, b, STEP_LOST);
	payout_note(g, &b->b);
	if (!executed)
		return;
	if (e && e->p.state == STATE_EXECUTED &&
	    attempt_effect(attempt_latest(g, &b->b)) != CHAIN_EXECUTED)
		end_proposal(g, e, STATE_EXPIRED, REASON_NOT_CARRIED_OUT,
			     g->advance.time_ms);
	withdrawals_undo(g, b);
}

void chain_batch_signed(struct governance *g, struct chain_batch_entry *b,
			enum chain_kind kind)
{
	struct chain_signatures *s = signatures_of(b, kind);
	bool *certified =
		kind == CHAIN_BATCH ? &b->b.certified : &b->b.cancel_certified;
	bool before = *certified;

	*certified = is_quorum(&g->chains, s->weight,
			       kind == CHAIN_BATCH && b->b.emergency);
	/* It was settled before: whoever brings it finds them in the ledger. */
	if (b->b.settled.outcome != CHAIN_PENDING) {
		if (*certified)
			signatures_drop(s);
		changed(g, b, 0);
		if (*certified && governance_batch_has_expired(g, &b->b))
			mark_lost(g, b);
		return;
	}
	if (b->b.cancel_certified && !b->b.cancelling) {
		start_cancelling(g, b);
		return;
	}
	changed(g, b,
		*certified && !before && kind == CHAIN_BATCH ? STEP_CERTIFIED
							     : 0);
}

/* A proposal that was vetoed meanwhile has ended already. */
static void tell_proposal(struct governance *g,
			  const struct governance_context *ctx,
			  struct chain_batch_entry *b)
{
	struct entry *e = entry_of(g, b->b.proposal);
	enum chain_outcome outcome = attempt_effect(b);

	if (!e || !e->p.on_chain)
		return;
	if (b->b.option) {
		payout_note(g, &b->b);
		outcome = payouts_outcome(g, e);
	}
	if (outcome == CHAIN_PENDING)
		return;
	if (outcome == CHAIN_EXECUTED) {
		end_executed(g, e);
		return;
	}
	if (outcome == CHAIN_ABANDONED) {
		end_unknown(g, e, REASON_ABANDONED);
		return;
	}
	if (attempt_may_be_lost(g, chain_of(g, b->b.chain), &e->p)) {
		end_unknown(g, e, REASON_MAY_HAVE_RUN);
		return;
	}
	deposit_return(g, e);
	if (outcome == CHAIN_FAILED) {
		e->p.failure = ERR_CHAIN_REVERTED;
		end_proposal(g, e, STATE_EXECUTION_FAILED, REASON_EXECUTION,
			     ctx->time_ms);
	} else {
		end_proposal(g, e, STATE_EXPIRED, REASON_NOT_CARRIED_OUT,
			     ctx->time_ms);
	}
}

/* A proposal's actions are forgotten when it ends. */
static void keep_calls(const struct governance *g, struct chain_batch_entry *b)
{
	struct chain_call calls[LIMIT_EXECUTED_ACTIONS];
	struct chain_batch_data data = {.calls = calls};
	uint8_t *memory;

	data.call_count = chain_batch_calls(g, b, calls, &memory);
	chain_calls_hash(&b->calls, &data);
	b->calls_kept = true;
	free(memory);
}

/* The chain batch has just got its outcome. */
static void conclude(struct governance *g, const struct governance_context *ctx,
		     struct chain_batch_entry *b)
{
	static const enum chain_step steps[] = {
		[CHAIN_EXECUTED] = STEP_EXECUTED,
		[CHAIN_FAILED] = STEP_FAILED,
		[CHAIN_CANCELLED] = STEP_CANCELLED,
		[CHAIN_ABANDONED] = STEP_ABANDONED,
	};
	struct chain_entry *c = chain_of(g, b->b.chain);

	signatures_drop(&b->b.signatures);
	signatures_drop(&b->b.cancel);
	reports_fini(&b->reports);
	b->delay_reports = (struct seats){0};
	while (c->s.settled < c->s.next_nonce &&
	       c->batches[c->s.settled]->b.settled.outcome != CHAIN_PENDING)
		c->s.settled++;
	changed(g, b, steps[b->b.settled.outcome]);
	if (postponed_batch_replace(g, b))
		return;
	tell_proposal(g, ctx, b);
	withdrawals_settle(g, ctx, b);
}

/* The chain has lost a failure or a cancellation, and somebody has executed the
 * chain batch with its public certificate. Voters must not grant it again,
 * and a replacement must not run. */
static void correct(struct governance *g, const struct governance_context *ctx,
		    struct chain_batch_entry *b)
{
	struct entry *e = entry_of(g, b->b.proposal);
	struct chain_batch_entry *latest = attempt_latest(g, &b->b);

	signatures_drop(&b->b.signatures);
	signatures_drop(&b->b.cancel);
	reports_fini(&b->reports);
	changed(g, b, STEP_EXECUTED);
	if (latest->b.settled.outcome == CHAIN_PENDING) {
		latest->b.postponed = false;
		start_cancelling(g, latest);
		return;
	}
	payout_note(g, &b->b);
	if (e->p.state != STATE_EXECUTION_FAILED &&
	    (e->p.state != STATE_EXPIRED ||
	     e->p.reason != REASON_NOT_CARRIED_OUT))
		return;
	if (!b->b.option || payouts_outcome(g, e) == CHAIN_EXECUTED) {
		e->p.failure = ERR_OK;
		end_proposal(g, e, STATE_EXECUTED, REASON_NONE, ctx->time_ms);
	} else if (e->p.state == STATE_EXPIRED) {
		e->p.failure = ERR_CHAIN_REVERTED;
		end_proposal(g, e, STATE_EXECUTION_FAILED, REASON_EXECUTION,
			     ctx->time_ms);
	}
}

/* An amount that no stake covers is not written off, because another account
 * may have that stake. The vault then differs, which stops releases.
 * A closing chain is the exception, because its last release must proceed. */
static void conclude_lost_release(struct governance *g,
				  const struct governance_context *ctx,
				  struct chain_batch_entry *b,
				  const struct payload_chain_report *r)
{
	conclude(g, ctx, b);

	const uint64_t covered = lost_releases_settle(g, &b->b, r->releases);

	if (g->chains.main->s.closing) {
		vault_lose(g, r->amount - covered);
		chain_changed(g, g->chains.main);
	}
}

void chain_batch_settle(struct governance *g,
			const struct governance_context *ctx,
			struct chain_batch_entry *b,
			const struct payload_chain_report *latest)
{
	const struct said *said = reports_settled(&g->chains, &b->reports);

	if (!said) {
		changed(g, b, 0);
		return;
	}
	/* Only a report of a freeze has no outcome. */
	if (said->bytes[0] == CHAIN_PENDING) {
		reports_fini(&b->reports);
		postpone_for_freeze(g, b);
		return;
	}
	if (b->b.settled.outcome != CHAIN_PENDING) {
		settled_from(&b->b.settled, said);
		correct(g, ctx, b);
		return;
	}
	if (g->validators.begun)
		keep_calls(g, b);
	settled_from(&b->b.settled, said);
	if (release_may_be_lost(g, &b->b)) {
		conclude_lost_release(g, ctx, b, latest);
		return;
	}
	if (chain_of(g, b->b.chain) == g->chains.main)
		vault_write_off(g, said);
	conclude(g, ctx, b);
}

void chain_batch_abandon(struct governance *g, struct chain_batch_entry *b)
{
	const struct governance_context ctx = block_context(g);

	keep_calls(g, b);
	b->b.settled.outcome = CHAIN_ABANDONED;
	conclude(g, &ctx, b);
}
