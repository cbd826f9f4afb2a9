/* The turns of a secret vote: the time at which this node proves a turn, and
 * the submission of its head and parts. SPEC hidden-votes 4.6. */
#include "node/trustee/internal.h"

#include "base/arena.h"

#include <stdlib.h>

/* A shuffle takes about 1 ms for each ballot on an idle core. */
#define PROVING_MS	  2000U
#define PROVING_BALLOT_MS 3U

uint64_t turns_proving_ms(const struct hidden_vote *v)
{
	return PROVING_MS + (uint64_t)PROVING_BALLOT_MS * v->mix.ballots;
}

/* Trustees with fewer abandoned turns come first. The others follow the last
 * shuffler in a circle, so that an absent trustee is waited for only once. */
static uint32_t priority_of(const struct hidden_vote *v, uint32_t proposal,
			    const struct trustee *t)
{
	const struct trustee *last =
		v->mix.step > 0 ? secret_step_trustee(v, v->mix.step - 1U)
				: &v->trustees[proposal % v->count];

	return (uint32_t)t->abandoned * v->count +
	       (uint32_t)(t - last + v->count) % v->count;
}

static uint32_t rank_of(const struct hidden_vote *v, uint32_t proposal,
			const struct trustee *self)
{
	const uint32_t own = priority_of(v, proposal, self);
	uint32_t rank = 0;

	for (uint32_t i = 0; i < v->count; i++)
		rank += secret_is_eligible(v, &v->trustees[i]) &&
			priority_of(v, proposal, &v->trustees[i]) < own;
	return rank;
}

/* A step can use only one shuffle, so their starts are staggered. All
 * decryptions have the same input, so they are proven concurrently. */
uint64_t turns_delay_ms(const struct hidden_vote *v, uint32_t proposal,
			const struct trustee *self)
{
	const enum trustee_step step = hidden_awaited_step(v, self);

	if ((v->phase != HIDDEN_TURN && v->phase != HIDDEN_VERIFYING) ||
	    !secret_is_eligible(v, self))
		return TURN_NEVER;
	if (v->phase == HIDDEN_VERIFYING &&
	    secret_step_trustee(v, v->mix.step) == self)
		return TURN_NEVER;
	if (step == TRUSTEE_ROWS || !secret_is_shuffle(v, v->mix.step))
		return 0;
	return step ? rank_of(v, proposal, self) * turns_proving_ms(v)
		    : TURN_NEVER;
}

bool turns_has_decrypted(const struct hidden_vote *v, const struct trustee *t)
{
	for (uint32_t step = v->dkg.threshold; step < v->mix.step; step++)
		if (secret_step_trustee(v, step) == t)
			return true;
	return false;
}

/* The state still awaits this message, so an earlier success concerns a turn
 * that the ledger has discarded since. */
static void send_again(struct node *n, const struct payload *p)
{
	if (!own_txs_say(n->own_txs, p))
		return;
	own_txs_take_back(n->own_txs, p);
	own_txs_say(n->own_txs, p);
}

static void send_parts(struct node *n, const struct tracked_vote *vote)
{
	uint8_t *room = mem_take(TURN_PART_BYTES_MAX);
	struct payload p = {.kind = PAYLOAD_TRUSTEE};

	for (uint32_t part = 0; part < TRUSTEE_PARTS_MAX && duties_can_send(n);
	     part++) {
		if (!(vote->due_parts >> part & 1))
			continue;
		turn_part(&p.trustee, room, vote->turn, part);
		send_again(n, &p);
	}
	free(room);
}

void turns_send(struct node *n, struct tracked_vote *vote)
{
	struct payload head = {.kind = PAYLOAD_TRUSTEE};

	if (!vote->turn || !vote->stage.step || !duties_can_send(n))
		return;
	if (vote->due_parts) {
		send_parts(n, vote);
		return;
	}
	turn_head(&head.trustee, vote->turn);
	/* Losing the race for one step must not delay the next step. */
	if (!vote->has_retried && own_txs_problem(n->own_txs, &head)) {
		own_txs_take_back(n->own_txs, &head);
		vote->has_retried = true;
	}
	send_again(n, &head);
}

void turns_update(struct tracked_vote *vote, const struct hidden_vote *v)
{
	vote->due_parts = 0;
	if (!vote->turn)
		return;
	if (vote->stage.duty != DUTY_SERVE || !turn_is_useful(vote->turn, v)) {
		turn_free(vote->turn);
		vote->turn = NULL;
	} else {
		vote->due_parts = turn_due_parts(vote->turn, v);
	}
}
