/* Deposits that the main chain has lost although they were final. SPEC
 * main-chain 7. */
#include "governance/bridge/chains.h"

#include "base/arena.h"
#include "governance/internal.h"

void lost_deposit_add(struct chains *c, uint32_t number)
{
	c->lost = mem_grow(c->lost, c->lost_count * sizeof(*c->lost),
			   (c->lost_count + 1) * sizeof(*c->lost));
	c->lost[c->lost_count++] = number;
}

static uint32_t credited_account(const struct governance *g,
				 const struct chain_deposit *d)
{
	uint32_t account;

	return d->credited > 0 && accounts_find(&g->accounts, &account,
						&d->account)
		       ? account
		       : NO_ACCOUNT;
}

/* The refund of a lost deposit would be paid with other accounts' tokens.
 * Returns false if there is none, or if it is already in a chain batch. */
static bool drop_refund(struct governance *g, const struct chain_deposit *d)
{
	static const struct public_key nobody;

	if (d->credited == d->amount || public_key_equal(&d->account, &nobody))
		return false;
	for (uint32_t n = g->chains.withdrawal_count; n > 0; n--) {
		struct withdrawal_entry *x = &g->chains.withdrawals[n - 1];

		if (x->w.account == NO_ACCOUNT &&
		    x->w.state == WITHDRAWAL_WAITING &&
		    x->w.amount == d->amount - d->credited &&
		    evm_address_equal(&x->w.to, &d->from)) {
			withdrawal_return(g, x);
			return true;
		}
	}
	return false;
}

/* Take back the claim of a lost deposit. A waiting withdrawal that has used the
 * claim would be paid with other accounts' tokens, so it is returned. */
static void revoke_claim(struct governance *g, uint32_t account,
			 uint64_t amount)
{
	uint64_t rest = amount - claim_take(g, account, amount);

	for (uint32_t n = g->chains.withdrawal_count; n > 0 && rest > 0; n--) {
		struct withdrawal_entry *x = &g->chains.withdrawals[n - 1];
		const uint64_t part = x->w.claimed < rest ? x->w.claimed : rest;

		if (x->w.account != account ||
		    x->w.state != WITHDRAWAL_WAITING || part == 0)
			continue;
		x->w.claimed -= part;
		rest -= part;
		withdrawal_return(g, x);
	}
}

/* The account keeps its stake, because it may have voted with it or passed it
 * on, and because the deposit is usually mined again. */
static void lose(struct governance *g, struct deposit_entry *d)
{
	const struct governance_event event = {
		.kind = EVENT_DEPOSIT_LOST,
		.account = credited_account(g, &d->d),
		.other = (uint32_t)d->d.sequence,
		.amount = d->d.amount,
	};

	d->d.lost = true;
	d->loss = drop_refund(g, &d->d) ? LOSS_UNREFUNDED : LOSS_CREDITED;
	lost_deposit_add(&g->chains, (uint32_t)d->d.sequence);
	vault_lose(g, d->d.amount);
	if (event.account != NO_ACCOUNT)
		revoke_claim(g, event.account, d->d.credited);
	deposit_changed(g, d);
	event_add(g, &event);
}

void deposits_report_loss(struct governance *g, uint32_t seat,
			  struct bytes report)
{
	struct chains *c = &g->chains;
	struct chain_state *main = &c->main->s;
	struct payload_chain_report r;
	const struct said *said;
	bool good;

	reports_put(&c->losses, seat, report);
	chain_changed(g, c->main);
	said = reports_settled(c, &c->losses);
	if (!said)
		return;
	good = report_read(&r, (struct bytes){said->bytes, said->size});
	assert(good);
	for (uint64_t n = r.amount; n < main->next_deposit; n++)
		if (!c->deposits[n]->d.lost)
			lose(g, c->deposits[n]);
	main->deposit_shift =
		main->next_deposit - c->deposits[r.amount]->d.vault_sequence;
	claims_share_loss(g);
	/* The remaining reports use the old numbering. */
	deposits_turn(g);
}

/* The index in the list of the oldest lost deposit that equals `d`, or the
 * length of the list. The order of the list changes when the state is loaded.
 */
static uint32_t find_lost(const struct chains *c, const struct chain_deposit *d)
{
	uint32_t found = c->lost_count;

	for (uint32_t i = 0; i < c->lost_count; i++) {
		const struct chain_deposit *lost = &c->deposits[c->lost[i]]->d;

		if (hash_equal(&lost->tx, &d->tx) &&
		    lost->amount == d->amount &&
		    public_key_equal(&lost->account, &d->account) &&
		    (found == c->lost_count || c->lost[i] < c->lost[found]))
			found = i;
	}
	return found;
}

bool deposit_repeats(struct governance *g, const struct governance_context *ctx,
		     struct chain_deposit *d)
{
	struct chains *c = &g->chains;
	const uint32_t at = find_lost(c, d);
	struct deposit_entry *lost;
	uint32_t account;

	if (at == c->lost_count)
		return false;
	lost = c->deposits[c->lost[at]];
	c->lost[at] = c->lost[--c->lost_count];
	d->credited = lost->d.credited;
	lost->d.credited = 0;
	if (lost->loss == LOSS_UNREFUNDED)
		deposit_refund(g, ctx, d);
	lost->loss = LOSS_REPAIRED;
	deposit_changed(g, lost);
	account = credited_account(g, d);
	if (account != NO_ACCOUNT) {
		claim_add_deposit(g, account, d->credited);
		claim_trim(g, account, NO_ACCOUNT);
	}
	return true;
}
