/* Chains and the validators that sign for them. */
#include "governance/bridge/chains.h"

#include "base/arena.h"
#include "governance/internal.h"

#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

/* ---- Sets of seats ---- */

bool seats_have(const struct seats *s, uint32_t seat)
{
	return (s->bits[seat / 64] >> seat % 64 & 1) != 0;
}

void seats_put(struct seats *s, uint32_t seat, bool in)
{
	uint64_t bit = UINT64_C(1) << seat % 64;

	if (in)
		s->bits[seat / 64] |= bit;
	else
		s->bits[seat / 64] &= ~bit;
}

bool seats_are_none(const struct seats *s)
{
	static const struct seats none;

	return memcmp(s, &none, sizeof(none)) == 0;
}

uint64_t seats_weight(const struct chains *c, const struct seats *s)
{
	uint64_t weight = 0;

	for (uint32_t i = 0; i < c->seat_count; i++)
		if (seats_have(s, i))
			weight += c->seats[i].weight;
	return weight;
}

/* ---- Seats ---- */

/* SPEC main-chain 1. 2^39 * 5 is far from the end. */
bool is_quorum(const struct chains *c, uint64_t weight, bool emergency)
{
	return emergency ? weight * 5 > c->weight * 4
			 : weight * 3 > c->weight * 2;
}

void seat_add(struct governance *g, uint32_t account, uint64_t weight)
{
	struct chains *c = &g->chains;

	assert(c->seat_count < LIMIT_VALIDATORS);
	c->seats[c->seat_count++] =
		(struct seat){.account = account, .weight = weight};
	c->weight += weight;
}

uint32_t seat_of(const struct governance *g, uint32_t account)
{
	for (uint32_t i = 0; i < g->chains.seat_count; i++)
		if (g->chains.seats[i].account == account)
			return i;
	return LIMIT_VALIDATORS;
}

enum err seat_check(const struct governance *g, uint32_t account,
		    uint32_t *seat, struct err_text *text)
{
	*seat = seat_of(g, account);
	return *seat < LIMIT_VALIDATORS
		       ? ERR_OK
		       : err_set(text, ERR_NOT_VALIDATOR,
				 "only a validator of the current consensus "
				 "epoch can send this transaction");
}

uint32_t governance_seat_count(const struct governance *g)
{
	return g->chains.seat_count;
}

const struct public_key *governance_seat_key(const struct governance *g,
					     uint32_t validator,
					     uint64_t *weight)
{
	const struct seat *seat = &g->chains.seats[validator];

	if (validator >= g->chains.seat_count)
		return NULL;
	if (weight)
		*weight = seat->weight;
	return &g->accounts.list[seat->account].key;
}

/* ---- Chains ---- */

static void chain_free(struct chain_entry *c)
{
	for (uint64_t i = 0; i < c->s.next_nonce; i++) {
		free(c->batches[i]->b.signatures.by_seat);
		free(c->batches[i]->b.cancel.by_seat);
		reports_fini(&c->batches[i]->reports);
		free(c->batches[i]);
	}
	free(c->batches);
	for (uint32_t i = 0; i < c->rotation_count; i++)
		rotation_free(c->rotations[i]);
	free(c->rotations);
	free(c->words);
	reports_fini(&c->treasury_reports);
	free(c);
}

void chains_fini(struct chains *c)
{
	for (uint32_t i = 0; i < c->count; i++)
		chain_free(c->list[i]);
	free(c->list);
	for (uint32_t i = 0; i < c->anchor_count; i++)
		anchor_free(c->anchors[i]);
	free(c->anchors);
	free(c->pages);
	for (uint32_t i = 0; i < c->deposit_count; i++) {
		reports_fini(&c->deposits[i]->reports);
		free(c->deposits[i]);
	}
	free(c->deposits);
	reports_fini(&c->losses);
	free(c->lost);
	free(c->claims.list);
	free(c->withdrawals);
	free(c->open_withdrawals);
	deadlines_fini(&c->due);
	links_fini(&c->links);
	outcomes_fini(&c->outcomes);
}

struct chain_entry *chain_of(const struct governance *g, uint64_t id)
{
	for (uint32_t i = 0; i < g->chains.count; i++)
		if (g->chains.list[i]->s.id == id)
			return g->chains.list[i];
	return NULL;
}

struct chain_entry *chain_add(struct governance *g, uint64_t id)
{
	struct chains *all = &g->chains;
	struct chain_entry *c = mem_alloc(sizeof(*c));

	all->list = mem_resize(all->list,
			       (all->count + 1) * sizeof(struct chain_entry *));
	all->list[all->count++] = c;
	c->place = all->count;
	c->s.id = id;
	c->s.epoch = c->s.first_epoch = 1;
	return c;
}

void chain_open(struct governance *g, struct chain_entry *c)
{
	c->s.open = true;
	c->s.closed = false;
	if (c->opened == 0)
		c->opened = ++g->chains.opened;
	if (!g->chains.main)
		g->chains.main = c;
}

void chain_changed(struct governance *g, struct chain_entry *c)
{
	pending_chain(g, PENDING_CHAIN, c->place, 0, &c->pending);
}

enum err chain_check_usable(const struct governance *g, uint64_t id,
			    struct err_text *text)
{
	const struct chain_state *c = governance_chain(g, id);

	if (c && (c->closing || c->closed))
		return err_set(text, ERR_CHAIN_CLOSED,
			       "chain %" PRIu64 " is %s", id,
			       c->closed ? "closed" : "closing");
	if (!c || !c->open)
		return err_set(text, ERR_NO_MAIN_CHAIN,
			       "the validators have not attested contracts "
			       "on chain %" PRIu64 "%s",
			       id,
			       g->chains.main ? "" : " or on any other chain");
	return ERR_OK;
}

const struct chain_contracts *
governance_chain_contracts(const struct governance *g, uint64_t chain,
			   uint64_t epoch)
{
	const struct chain_entry *c = chain_of(g, chain);
	const struct former_contracts *former = former_contracts_of(c, epoch);

	return former ? &former->contracts : &c->s.contracts;
}

void governance_chain_domain(const struct governance *g, struct hash *out,
			     uint64_t chain, uint64_t epoch)
{
	const struct chain_entry *c = chain_of(g, chain);
	const struct former_contracts *former = former_contracts_of(c, epoch);
	const bool salted = former ? former->salted : c->s.salted;

	chain_domain_salted(
		out, chain,
		&governance_chain_contracts(g, chain, epoch)->gateway,
		salted ? &g->genesis : NULL);
}

uint32_t governance_chain_count(const struct governance *g)
{
	return g->chains.count;
}

const struct chain_state *governance_chain_at(const struct governance *g,
					      uint32_t place)
{
	return place < g->chains.count ? &g->chains.list[place]->s : NULL;
}

const struct chain_state *governance_chain(const struct governance *g,
					   uint64_t id)
{
	const struct chain_entry *c = chain_of(g, id);

	return c ? &c->s : NULL;
}

const struct chain_state *governance_main_chain(const struct governance *g)
{
	return g->chains.main ? &g->chains.main->s : NULL;
}

/* ---- Words: SPEC main-chain 4.2 ---- */

const struct payload_chain_word *
governance_chain_attestation(const struct governance *g, uint64_t id,
			     uint32_t validator)
{
	const struct chain_entry *c = chain_of(g, id);

	return c && validator < g->chains.seat_count &&
			       seats_have(&c->said, validator)
		       ? &c->words[validator]
		       : NULL;
}

const struct chain_contracts *governance_chain_word(const struct governance *g,
						    uint64_t id,
						    uint32_t validator)
{
	const struct payload_chain_word *w =
		governance_chain_attestation(g, id, validator);

	return w ? &w->contracts : NULL;
}

static bool contracts_are_same(const struct chain_contracts *a,
			       const struct chain_contracts *b)
{
	return evm_address_equal(&a->gateway, &b->gateway) &&
	       evm_address_equal(&a->treasury, &b->treasury) &&
	       evm_address_equal(&a->vault, &b->vault) &&
	       evm_address_equal(&a->parameters, &b->parameters) &&
	       evm_address_equal(&a->token, &b->token);
}

static bool attestations_are_same(const struct payload_chain_word *a,
				  const struct payload_chain_word *b)
{
	return contracts_are_same(&a->contracts, &b->contracts) &&
	       a->salted == b->salted &&
	       a->first_sequence == b->first_sequence &&
	       a->first_total == b->first_total;
}

/* None can fill the list with chains that nobody else knows. */
static uint32_t count_unopened(const struct governance *g, uint32_t seat)
{
	uint32_t count = 0;

	for (uint32_t i = 0; i < g->chains.count; i++)
		count += g->chains.list[i]->opened == 0 &&
			 seats_have(&g->chains.list[i]->said, seat);
	return count;
}

static enum err check_chain_room(const struct governance *g,
				 const struct chain_entry *c, uint32_t seat,
				 struct err_text *text)
{
	if (c && c->s.closed) /* It has kept its place among the chains. */
		return ERR_OK;
	if (g->chains.opened >= LIMIT_CHAINS)
		return err_set(text, ERR_TOO_MANY_CHAINS,
			       "the network already uses %u chains",
			       g->chains.opened);
	if (c && seats_have(&c->said, seat))
		return ERR_OK;
	if (count_unopened(g, seat) >= LIMIT_CHAINS)
		return err_set(text, ERR_TOO_MANY_CHAINS,
			       "the validator has already attested contracts "
			       "on %u chains that are not in use yet",
			       LIMIT_CHAINS);
	return ERR_OK;
}

enum err chain_word_check(const struct governance *g,
			  const struct governance_context *ctx,
			  const struct payload_chain_word *w,
			  struct err_text *text)
{
	const struct chain_entry *c = chain_of(g, w->chain);
	uint32_t seat;
	enum err err = seat_check(g, ctx->account, &seat, text);

	if (err)
		return err;
	if (w->chain == 0 || evm_address_is_zero(&w->contracts.gateway))
		return err_set(text, ERR_MALFORMED,
			       "the chain ID or the gateway address is zero");
	if (c && c->s.open)
		return err_set(text, ERR_CHAIN_SETTLED,
			       "chain %" PRIu64 " is already in use", w->chain);
	if (c && seats_have(&c->said, seat) &&
	    attestations_are_same(&c->words[seat], w))
		return err_set(
			text, ERR_CHAIN_SETTLED,
			"the validator has already attested these contracts");
	err = check_chain_room(g, c, seat, text);
	if (!err)
		err = members_check_fixed(g, text);
	/* Its gateway would have members that nobody has turned. */
	if (!err && governance_validators(g, g->validators.running + 1))
		return err_set(text, ERR_WRONG_STATE,
			       "the validator set is about to change; try "
			       "again after the change");
	return err;
}

/* Who says the same as this word. */
static uint64_t weight_behind(const struct governance *g,
			      const struct chain_entry *c,
			      const struct payload_chain_word *word)
{
	uint64_t weight = 0;

	for (uint32_t i = 0; i < g->chains.seat_count; i++)
		if (seats_have(&c->said, i) &&
		    attestations_are_same(&c->words[i], word))
			weight += g->chains.seats[i].weight;
	return weight;
}

void chain_word_apply(struct governance *g,
		      const struct governance_context *ctx,
		      const struct payload_chain_word *w)
{
	struct chain_entry *c = chain_of(g, w->chain);
	uint32_t seat = seat_of(g, ctx->account);
	const struct governance_event event = {
		.kind = EVENT_CHAIN,
		.account = ctx->account,
		.amount = w->chain,
	};

	if (!c)
		c = chain_add(g, w->chain);
	if (!c->words)
		c->words = mem_alloc(LIMIT_VALIDATORS * sizeof(*c->words));
	c->words[seat] = *w;
	seats_put(&c->said, seat, true);
	pending_chain(g, PENDING_CHAIN, c->place, 0, &c->pending);
	if (!is_quorum(&g->chains, weight_behind(g, c, w), false))
		return;
	c->s.contracts = w->contracts;
	c->s.salted = w->salted;
	chain_open(g, c);
	if (c == g->chains.main) {
		c->s.vault = w->first_total;
		c->s.deposit_shift = c->s.next_deposit - w->first_sequence;
		claims_begin(g);
	}
	event_add(g, &event);
}
