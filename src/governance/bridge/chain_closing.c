/* Closing of a chain, by which the network gives up the chain's contracts. SPEC
 * main-chain 10. */
#include "governance/bridge/chains.h"

#include "governance/bridge/treasury_calls.h"
#include "governance/elections/enact.h"
#include "governance/internal.h"
#include "governance/query/index.h"

#include <string.h>

/* The least time after a deadline in which a chain batch can be cancelled and
 * reported before it is abandoned. */
#define ABANDON_MIN_MS MS_HOUR

/* ---- The action ---- */

enum err close_chain_check(const struct governance *g,
			   const struct action_close_chain *a,
			   struct err_text *text)
{
	const struct chain_entry *c = chain_of(g, a->chain);
	const enum err err = chain_check_usable(g, a->chain, text);

	if (err || evm_address_is_zero(&a->stake_to))
		return err;
	if (c != g->chains.main)
		return err_set(text, ERR_ACTION_NOT_ALLOWED,
			       "stake-to applies only to the main chain");
	if (release_is_lost(&c->s.contracts, &a->stake_to) ||
	    evm_address_equal(&a->stake_to, &c->s.contracts.gateway) ||
	    evm_address_equal(&a->stake_to, &c->s.contracts.treasury))
		return err_set(
			text, ERR_UNUSABLE_RECIPIENT,
			"stake-to names the token or one of the contracts "
			"that the network is giving up");
	return ERR_OK;
}

void close_chain_apply(struct governance *g, const struct action_close_chain *a)
{
	struct chain_entry *c = chain_of(g, a->chain);

	c->s.closing = true;
	c->s.stake_to = a->stake_to;
	memset(&c->taken, 0, sizeof(c->taken));
	chain_changed(g, c);
	if (c == g->chains.main)
		anchors_skip_last(g);
}

static bool closes_chain(const struct governance *g, const struct entry *e,
			 uint64_t chain)
{
	struct enactment enacted;

	if (e->p.on_chain || enactment_of(&enacted, g, e) != ERR_OK)
		return false;
	for (uint32_t i = 0; i < enacted.actions.count; i++) {
		const struct action *a = &enacted.actions.list[i];

		if (a->kind == ACTION_CLOSE_CHAIN &&
		    a->close_chain.chain == chain)
			return true;
	}
	return false;
}

bool governance_closing_is_decided(const struct governance *g,
				   const struct chain_state *chain)
{
	const struct index_query queued = {.states = 1U << STATE_QUEUED};
	struct index_place place = {0, 0};
	struct index_walk walk;

	index_begin(&walk, governance_index(g), &queued, &place);
	while (index_next(&walk, &place))
		if (closes_chain(g, entry_of(g, place.number), chain->id))
			return true;
	return chain->closing;
}

/* ---- Steps ---- */

uint64_t batch_abandon_ms(const struct governance *g,
			  const struct chain_batch *b)
{
	const uint64_t window_ms =
		governance_param_global(&g->params, PARAM_EXECUTION_WINDOW);

	return later(b->deadline_s * MS_SECOND,
		     window_ms > ABANDON_MIN_MS ? window_ms : ABANDON_MIN_MS);
}

/* When the next step of a chain is due. Chain batches are abandoned in the
 * order of their nonces. A rotation that has been created must first take
 * effect, because every chain batch and the signers depend on it. */
static uint64_t step_ms(const struct governance *g, const struct chain_entry *c)
{
	struct deadline waiting;

	if (!c->s.closing)
		return UINT64_MAX;
	if (c->s.settled < c->s.next_nonce)
		return batch_abandon_ms(g, &c->batches[c->s.settled]->b);
	if (rotation_of(g, c->s.id, c->s.epoch + 1) ||
	    (c == g->chains.main && deadlines_first(&g->chains.due, &waiting)))
		return UINT64_MAX;
	return g->advance.time_ms;
}

uint64_t closing_chains_next_ms(const struct governance *g)
{
	uint64_t next = UINT64_MAX;

	for (uint32_t i = 0; i < g->chains.count; i++) {
		const uint64_t due_ms = step_ms(g, g->chains.list[i]);

		if (due_ms < next)
			next = due_ms;
	}
	return next;
}

/* Whether the vault's tokens are known to be still in the vault, although they
 * were to be paid out. Closing would then lose them permanently. */
static bool last_release_failed(const struct governance *g,
				const struct chain_entry *c)
{
	const struct chain_withdrawal *x =
		governance_withdrawal(g, c->last_release);

	return x && x->state == WITHDRAWAL_RETURNED &&
	       c->batches[x->nonce]->b.settled.outcome != CHAIN_ABANDONED;
}

/* Depositors keep their claims, as owed by the next vault. */
static void give_up_vault(struct governance *g, struct chain_state *main)
{
	main->vault = 0;
	main->correction = 0;
	main->first_deposit = main->next_deposit;
	g->chains.lost_count = 0;
	deposits_turn(g);
	anchors_turn(g);
}

static void close_now(struct governance *g, struct chain_entry *c)
{
	const struct governance_event event = {
		.kind = EVENT_CHAIN_CLOSED,
		.account = NO_ACCOUNT,
		.amount = c->s.id,
	};

	rotations_close(g, c);
	chain_batches_turn(
		g, c); /* Nothing is signed again for these contracts. */
	c->s.open = false;
	c->s.closed = true;
	memset(&c->said, 0, sizeof(c->said));
	treasury_forget(c);
	if (c == g->chains.main)
		give_up_vault(g, &c->s);
	event_add(g, &event);
}

static void take_step(struct governance *g, struct chain_entry *c)
{
	const struct evm_address to = c->s.stake_to;

	if (c->s.settled < c->s.next_nonce) {
		chain_batch_abandon(g, c->batches[c->s.settled]);
		return;
	}
	chain_changed(g, c);
	memset(&c->s.stake_to, 0, sizeof(c->s.stake_to));
	if (!evm_address_is_zero(&to) && c->s.vault > 0) {
		c->last_release = withdrawal_of_vault(g, &to);
		return;
	}
	if (!last_release_failed(g, c))
		close_now(g, c);
	c->s.closing = false;
	c->last_release = 0;
	claims_share_loss(g);
}

bool closing_chains_do_next_due(struct governance *g)
{
	for (uint32_t i = 0; i < g->chains.count; i++) {
		struct chain_entry *c = g->chains.list[i];
		const uint64_t due_ms = step_ms(g, c);

		if (due_ms != UINT64_MAX && due_ms <= g->advance.time_ms) {
			take_step(g, c);
			return true;
		}
	}
	return false;
}
