/* Claims of depositors on the vault, which keep unbacked stake from withdrawing
 * their tokens. SPEC main-chain 7.
 *
 * The backed claims together never exceed the free vault balance, except while
 * the chain is closing. No claim exceeds the stake of its account. */
#include "governance/bridge/chains.h"

#include "base/arena.h"
#include "base/protocol.h"
#include "governance/accounts/stake.h"
#include "governance/internal.h"

#include <stdlib.h>
#include <string.h>

static uint64_t smaller(uint64_t a, uint64_t b)
{
	return a < b ? a : b;
}

/* The amount by which `a` exceeds `b`, or 0. */
static uint64_t excess(uint64_t a, uint64_t b)
{
	return a > b ? a - b : 0;
}

uint64_t vault_free(const struct chain_state *main)
{
	return excess(main->vault, main->leaving);
}

/* The tokens that are reserved for no withdrawal and no backed claim. */
static uint64_t vault_spare(const struct governance *g)
{
	return excess(vault_free(&g->chains.main->s), g->chains.claims.backed);
}

/* ---- One account ---- */

static struct claim claim_of(const struct governance *g, uint32_t account)
{
	const struct vault_claims *all = &g->chains.claims;

	return account < all->room ? all->list[account] : (struct claim){0};
}

static struct claim *claim_slot(struct vault_claims *all, uint32_t account)
{
	const uint32_t old = all->room;

	if (account >= old) {
		all->room = account + account / 2 + 1;
		all->list =
			mem_resize(all->list, all->room * sizeof(*all->list));
		memset(all->list + old, 0,
		       (all->room - old) * sizeof(*all->list));
	}
	return &all->list[account];
}

static void claim_set(struct governance *g, uint32_t account, uint64_t backed,
		      uint64_t owed)
{
	struct vault_claims *all = &g->chains.claims;
	const struct claim before = claim_of(g, account);
	struct claim *claim;

	if (before.backed == backed && before.owed == owed)
		return;
	claim = claim_slot(all, account);
	all->backed = all->backed - before.backed + backed;
	all->owed = all->owed - before.owed + owed;
	claim->backed = backed;
	claim->owed = owed;
	if (!claim->stored) {
		claim->stored = true;
		all->records++;
		chain_changed(g, g->chains.main);
	}
	pending_chain(g, PENDING_CLAIM, account, 0, &claim->pending);
}

uint64_t governance_claim(const struct governance *g, uint32_t account)
{
	const struct claim claim = claim_of(g, account);

	return claim.backed + claim.owed;
}

void claim_add(struct governance *g, uint32_t account, uint64_t amount)
{
	const struct claim claim = claim_of(g, account);
	const uint64_t backed = smaller(amount, vault_spare(g));

	if (g->chains.claims.begun)
		claim_set(g, account, claim.backed + backed,
			  claim.owed + amount - backed);
}

/* Tokens that stay behind in a vault that is given up must not entitle their
 * depositor to other accounts' tokens in the next vault. */
void claim_add_deposit(struct governance *g, uint32_t account, uint64_t amount)
{
	const struct chain_state *main = &g->chains.main->s;

	if (!main->closing || !evm_address_is_zero(&main->stake_to))
		claim_add(g, account, amount);
}

uint64_t claim_take(struct governance *g, uint32_t account, uint64_t amount)
{
	const struct claim claim = claim_of(g, account);
	const uint64_t backed = smaller(amount, claim.backed);
	const uint64_t owed = smaller(amount - backed, claim.owed);

	claim_set(g, account, claim.backed - backed, claim.owed - owed);
	return backed + owed;
}

/* The account keeps the better part of its claim. */
void claim_trim(struct governance *g, uint32_t account, uint32_t heir)
{
	const struct claim claim = claim_of(g, account);
	const uint64_t over = excess(claim.backed + claim.owed,
				     stake_held(&g->accounts.list[account]));
	const uint64_t owed = smaller(over, claim.owed);

	claim_set(g, account, claim.backed - (over - owed), claim.owed - owed);
	if (heir != NO_ACCOUNT)
		claim_set(g, heir, claim_of(g, heir).backed + (over - owed),
			  claim_of(g, heir).owed + owed);
}

uint64_t claim_limit(const struct governance *g, uint32_t account)
{
	const struct claim claim = claim_of(g, account);
	const uint64_t spare = vault_spare(g);

	return claim.backed + smaller(claim.owed, spare) +
	       excess(spare, g->chains.claims.owed);
}

/* ---- All accounts ---- */

uint64_t governance_unbacked(const struct governance *g)
{
	const struct chain_state *main = governance_main_chain(g);

	if (!main)
		return g->stake;
	return excess(g->stake, vault_free(main)) +
	       excess(main->leaving, main->vault);
}

uint64_t governance_excess_backing(const struct governance *g)
{
	const struct chain_state *main = governance_main_chain(g);

	return main ? excess(vault_free(main), g->stake) : 0;
}

/* Without this, the first accounts to withdraw would leave the whole loss to
 * the last, and to later depositors. */
void claims_share_loss(struct governance *g)
{
	const struct chain_state *main = &g->chains.main->s;
	const uint64_t before = g->chains.claims.backed, now = vault_free(main);

	if (before <= now || main->closing)
		return;
	for (uint32_t i = 0; i < g->chains.claims.room; i++) {
		const struct claim claim = claim_of(g, i);
		const uint64_t backed =
			(uint64_t)((unsigned __int128)claim.backed * now /
				   before);

		claim_set(g, i, backed, claim.owed + claim.backed - backed);
	}
}

/* Stake that an account has deposited and withdrawn many times can add up to
 * more than 64 bits. */
static void sum_history(const struct governance *g, __int128 *balance)
{
	const struct chains *c = &g->chains;

	for (uint64_t n = 0; n < c->main->s.next_deposit; n++) {
		const struct chain_deposit *d = &c->deposits[n]->d;
		uint32_t account;

		if (accounts_find(&g->accounts, &account, &d->account))
			balance[account] += d->credited;
	}
	for (uint32_t i = 0; i < c->withdrawal_count; i++) {
		const struct chain_withdrawal *x = &c->withdrawals[i].w;

		if (x->account != NO_ACCOUNT && x->state == WITHDRAWAL_RELEASED)
			balance[x->account] -= x->amount;
	}
}

/* The part of `amount` that a balance covers. */
static uint64_t covered(__int128 balance, uint64_t amount)
{
	if (balance <= 0)
		return 0;
	return balance < amount ? (uint64_t)balance : amount;
}

static void derive_claims(struct governance *g)
{
	struct chains *c = &g->chains;
	__int128 *balance = mem_alloc(g->accounts.count * sizeof(*balance));

	sum_history(g, balance);
	for (uint32_t i = 0; i < c->withdrawal_count; i++) {
		struct withdrawal_entry *x = &c->withdrawals[i];

		if (x->w.account == NO_ACCOUNT || !withdrawal_is_open(&x->w))
			continue;
		x->w.claimed = covered(balance[x->w.account], x->w.amount);
		balance[x->w.account] -= x->w.claimed;
		pending_chain(g, PENDING_WITHDRAWAL, x->w.number, 0,
			      &x->pending);
	}
	for (uint32_t i = 0; i < g->accounts.count; i++)
		claim_set(g, i,
			  covered(balance[i], stake_held(&g->accounts.list[i])),
			  0);
	free(balance);
}

/* An earlier version may have accepted withdrawals that would take other
 * accounts' deposits. Those that have no chain batch yet can be stopped. */
static void return_unbacked(struct governance *g)
{
	struct chains *c = &g->chains;

	for (uint32_t n = c->withdrawal_count;
	     n > 0 && c->claims.backed > vault_free(&c->main->s); n--) {
		struct withdrawal_entry *x = &c->withdrawals[n - 1];
		const uint32_t account = x->w.account;

		if (x->w.state != WITHDRAWAL_WAITING || account == NO_ACCOUNT ||
		    x->w.claimed == x->w.amount)
			continue;
		/* Not by claim_add, because the vault has no spare tokens yet.
		 */
		claim_set(g, account,
			  claim_of(g, account).backed + x->w.claimed, 0);
		x->w.claimed = 0;
		withdrawal_return(g, x);
	}
}

bool claims_begin(struct governance *g)
{
	struct chains *c = &g->chains;

	if (c->claims.begun || !c->main ||
	    !rule_applies(g, PROTOCOL_BACKED_STAKE))
		return false;
	c->claims.begun = true;
	chain_changed(g, c->main);
	if (c->main->s.next_deposit > 0) {
		derive_claims(g);
		return_unbacked(g);
		claims_share_loss(g);
	}
	return true;
}

/* ---- Records: SPEC main-chain 8 ---- */

void claim_record_write(struct writer *w, struct claim *claim)
{
	claim->pending = 0;
	write_varint(w, claim->backed);
	write_varint(w, claim->owed);
}

bool claim_record_load(struct governance *g, uint32_t account, struct reader *r)
{
	struct vault_claims *all = &g->chains.claims;
	struct claim *claim;
	uint64_t stake;

	if (!all->begun || account >= g->accounts.count)
		return false;
	stake = stake_held(&g->accounts.list[account]);
	claim = claim_slot(all, account);
	claim->backed = read_varint_max(r, stake);
	if (r->bad)
		return false;
	claim->owed = read_varint_max(r, stake - claim->backed);
	claim->stored = true;
	all->backed += claim->backed;
	all->owed += claim->owed;
	all->records++;
	return !r->bad;
}

bool claims_are_consistent(const struct governance *g)
{
	const struct vault_claims *all = &g->chains.claims;
	const struct chain_state *main = governance_main_chain(g);

	return !all->begun ||
	       (all->records == all->records_expected &&
		(main->closing || all->backed <= vault_free(main)));
}
