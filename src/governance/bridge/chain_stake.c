/* Stake that comes from the main chain, and goes there: SPEC main-chain 7. */
#include "governance/bridge/chains.h"

#include "base/arena.h"
#include "base/protocol.h"
#include "governance/accounts/stake.h"
#include "governance/bridge/lost_nonces.h"
#include "governance/bridge/lost_releases.h"
#include "governance/bridge/withdrawal_rounds.h"
#include "governance/internal.h"
#include "governance/token_text.h"

#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

const char *withdrawal_state_name(uint32_t state)
{
	static const char *const names[] = {
		[WITHDRAWAL_WAITING] = "waiting",
		[WITHDRAWAL_LEAVING] = "leaving",
		[WITHDRAWAL_RELEASED] = "released",
		[WITHDRAWAL_RETURNED] = "returned",
	};

	return state < sizeof(names) / sizeof(names[0]) ? names[state] : NULL;
}

/* Stake arrives, also where there is no room for another lot: then with the
 * last one. */
static void arrive(struct governance *g, const struct governance_context *ctx,
		   uint32_t account, uint64_t amount)
{
	const struct governance_account *x = &g->accounts.list[account];
	uint64_t mature_ms = stake_mature_ms(
		ctx->time_ms,
		governance_param_global(&g->params, PARAM_STAKE_MATURITY_MS));

	if (!stake_has_room(x, mature_ms, ctx->time_ms))
		mature_ms = x->lots->list[x->lots->count - 1].mature_ms;
	g->stake += amount;
	g->globals_pending = true;
	stake_put(&g->accounts, account, ctx->height + 1, amount, mature_ms,
		  ctx->time_ms);
}

/* ---- On its way out ---- */

struct withdrawal_entry *withdrawal_add(struct governance *g)
{
	struct chains *c = &g->chains;
	struct withdrawal_entry *x;

	if (c->withdrawal_count == c->withdrawal_room) {
		c->withdrawal_room =
			c->withdrawal_room ? 2 * c->withdrawal_room : 16;
		c->withdrawals = mem_resize(c->withdrawals,
					    c->withdrawal_room * sizeof(*x));
	}
	x = &c->withdrawals[c->withdrawal_count++];
	memset(x, 0, sizeof(*x));
	x->w.number = c->withdrawal_count;
	return x;
}

static void become(struct governance *g, struct withdrawal_entry *x,
		   enum withdrawal_state state)
{
	const struct governance_event event = {
		.kind = EVENT_STAKE_OUT,
		.account = x->w.account,
		.from = state,
		.other = x->w.number,
		.amount = x->w.amount,
	};

	x->w.state = state;
	if (state == WITHDRAWAL_WAITING)
		deadlines_set(&g->chains.due, x->w.number, x->w.due_ms);
	else
		deadlines_clear(&g->chains.due, x->w.number);
	pending_chain(g, PENDING_WITHDRAWAL, x->w.number, 0, &x->pending);
	event_add(g, &event);
}

static void start_waiting(struct governance *g, uint64_t from_ms,
			  struct withdrawal_entry *x)
{
	x->w.nonce = 0;
	x->w.due_ms = later(
		from_ms,
		governance_param_global(&g->params, PARAM_STAKE_MATURITY_MS));
	become(g, x, WITHDRAWAL_WAITING);
}

struct governance_context block_context(const struct governance *g)
{
	return (struct governance_context){.account = NO_ACCOUNT,
					   .height = g->advance.height,
					   .time_ms = g->advance.time_ms};
}

static void vault_gain(struct governance *g, uint64_t amount)
{
	struct chain_state *main = &g->chains.main->s;

	main->vault += amount < UINT64_MAX - main->vault
			       ? amount
			       : UINT64_MAX - main->vault;
}

void vault_lose(struct governance *g, uint64_t amount)
{
	struct chain_entry *main = g->chains.main;

	main->s.vault -= amount < main->s.vault ? amount : main->s.vault;
}

void vault_write_off(struct governance *g, const struct said *said)
{
	struct payload_chain_report r;

	if (!report_read(&r, (struct bytes){said->bytes, said->size}) ||
	    r.amount == 0)
		return;
	vault_lose(g, r.amount);
	claims_share_loss(g);
	pending_chain(g, PENDING_CHAIN, g->chains.main->place, 0,
		      &g->chains.main->pending);
}

enum err reconcile_check(const struct governance *g,
			 const struct action_reconcile *a,
			 struct err_text *text)
{
	const struct chain_state *main = governance_main_chain(g);
	char balance[TOKEN_TEXT_BYTES];

	if (!main || main->id != a->chain)
		return err_set(text, ERR_NO_MAIN_CHAIN,
			       "chain %" PRIu64 " is not the main chain",
			       a->chain);
	if (!main->open)
		return chain_check_usable(g, a->chain, text);
	if (a->correction < main->correction &&
	    (uint64_t)(main->correction - a->correction) > main->vault)
		return err_set(text, ERR_VAULT_SHORT,
			       "the correction would make the vault balance of "
			       "%s negative",
			       token_text(balance, main->vault));
	return ERR_OK;
}

void reconcile_apply(struct governance *g, const struct action_reconcile *a)
{
	struct chain_entry *main = g->chains.main;
	const int64_t change = a->correction - main->s.correction;

	if (change >= 0)
		vault_gain(g, (uint64_t)change);
	else
		vault_lose(g, (uint64_t)-change);
	main->s.correction = a->correction;
	claims_share_loss(g);
	chain_changed(g, main);
}

/* More or less is on its way out of the vault, and of what may come back as
 * stake. */
static void leave(struct governance *g, uint32_t account, uint64_t more,
		  uint64_t less)
{
	g->chains.main->s.leaving += more - less;
	if (account != NO_ACCOUNT)
		g->chains.leaving += more - less;
	open_withdrawals_count(g, account, more > 0);
	g->globals_pending = true;
}

/* `account`: whose stake it was; NO_ACCOUNT: what nobody was credited with. */
static struct withdrawal_entry *
go_out(struct governance *g, const struct governance_context *ctx,
       uint32_t account, const struct evm_address *to, uint64_t amount)
{
	struct withdrawal_entry *x = withdrawal_add(g);

	x->w.account = account;
	x->w.to = *to;
	x->w.amount = amount;
	leave(g, account, amount, 0);
	start_waiting(g, ctx->time_ms, x);
	return x;
}

/* ---- Deposits ---- */

const struct chain_deposit *governance_chain_deposit(const struct governance *g,
						     uint64_t sequence)
{
	return sequence < g->chains.deposit_count
		       ? &g->chains.deposits[sequence]->d
		       : NULL;
}

struct deposit_entry *deposit_add(struct governance *g)
{
	struct chains *c = &g->chains;
	struct deposit_entry *d = mem_alloc(sizeof(*d));

	if (c->deposit_count == c->deposit_room) {
		c->deposit_room = c->deposit_room ? 2 * c->deposit_room : 16;
		c->deposits = mem_resize(
			c->deposits,
			c->deposit_room * sizeof(struct deposit_entry *));
	}
	d->d.sequence = c->deposit_count;
	c->deposits[c->deposit_count++] = d;
	return d;
}

void deposit_changed(struct governance *g, struct deposit_entry *d)
{
	pending_chain(g, PENDING_CHAIN_DEPOSIT, (uint32_t)d->d.sequence, 0,
		      &d->pending);
}

struct deposit_entry *deposit_at(struct governance *g, uint64_t sequence)
{
	while (sequence >= g->chains.deposit_count)
		deposit_changed(g, deposit_add(g));
	deposit_changed(g, g->chains.deposits[sequence]);
	return g->chains.deposits[sequence];
}

void deposits_turn(struct governance *g)
{
	struct chains *c = &g->chains;

	reports_fini(&c->losses);
	for (uint64_t i = c->main->s.next_deposit; i < c->deposit_count; i++) {
		reports_fini(&c->deposits[i]->reports);
		deposit_changed(g, c->deposits[i]);
	}
}

/* It came by `fund`. */
static bool is_for_nobody(const struct chain_deposit *d)
{
	static const struct public_key NOBODY;

	return public_key_equal(&d->account, &NOBODY);
}

/* Whose it is; made if it is not there and this is enough to make it. */
static uint32_t receiver(struct governance *g,
			 const struct governance_context *ctx,
			 const struct chain_deposit *d)
{
	uint32_t account;

	if (is_for_nobody(d) || governance_counts_heads(g) ||
	    governance_token(g))
		return NO_ACCOUNT;
	if (accounts_find(&g->accounts, &account, &d->account))
		return member_is_invitation(g, account) ? NO_ACCOUNT : account;
	if (d->amount < governance_param_global(&g->params,
						PARAM_ACCOUNT_MIN_STAKE) ||
	    g->accounts.count >= LIMIT_ACCOUNTS ||
	    key_is_reserved(g, &d->account) ||
	    (governance_protocol(g, ctx->height) >=
		     PROTOCOL_USABLE_RECIPIENTS &&
	     !public_key_is_usable(&d->account)))
		return NO_ACCOUNT;
	return account_make(g, &d->account, ctx->height, NO_ACCOUNT);
}

/* What nobody can be credited with goes back to who sent it, from
 * PROTOCOL_DEPOSIT_REFUNDS on. It waits as all that leaves: else a token could
 * go round and round at the relayers' cost. What is for nobody stays, and backs
 * the rest. A closing chain refunds nothing, because deposits could otherwise
 * keep it from closing. */
void deposit_refund(struct governance *g, const struct governance_context *ctx,
		    const struct chain_deposit *d)
{
	const struct chain_state *main = &g->chains.main->s;
	uint64_t rest = d->amount - d->credited;

	if (rest > 0 && rest <= vault_free(main) && !is_for_nobody(d) &&
	    !main->closing &&
	    governance_protocol(g, ctx->height) >= PROTOCOL_DEPOSIT_REFUNDS)
		go_out(g, ctx, NO_ACCOUNT, &d->from, rest);
}

static void credit(struct governance *g, const struct governance_context *ctx,
		   struct chain_deposit *d)
{
	uint64_t room = LIMIT_STAKE_TOTAL - g->stake - g->chains.leaving;
	uint32_t account = receiver(g, ctx, d);
	struct governance_event event = {
		.kind = EVENT_STAKE_IN,
		.account = account,
	};

	if (account != NO_ACCOUNT)
		d->credited = d->amount < room ? d->amount : room;
	if (d->credited > 0)
		arrive(g, ctx, account, d->credited);
	event.amount = d->credited;
	event_add(g, &event);
	deposit_refund(g, ctx, d);
	if (d->credited > 0)
		claim_add_deposit(g, account, d->credited);
}

static void settle(struct governance *g, const struct governance_context *ctx,
		   struct deposit_entry *d, const struct said *said)
{
	struct chain_state *main = &g->chains.main->s;
	struct payload_chain_report r;
	bool good = report_read(&r, (struct bytes){said->bytes, said->size});

	assert(good);
	d->d.settled = true;
	d->d.account = r.account;
	d->d.from = r.address;
	d->d.amount = r.amount;
	d->d.block = r.block;
	d->d.tx = r.tx;
	d->d.vault_sequence = chain_deposit_sequence(main, d->d.sequence);
	reports_fini(&d->reports);
	main->next_deposit++;
	vault_gain(g, r.amount);
	if (!deposit_repeats(g, ctx, &d->d))
		credit(g, ctx, &d->d);
	deposit_changed(g, d);
	pending_chain(g, PENDING_CHAIN, g->chains.main->place, 0,
		      &g->chains.main->pending);
}

void deposits_settle(struct governance *g, const struct governance_context *ctx)
{
	const struct chain_state *main = &g->chains.main->s;

	while (main->next_deposit < g->chains.deposit_count) {
		struct deposit_entry *d =
			g->chains.deposits[main->next_deposit];
		const struct said *said =
			reports_settled(&g->chains, &d->reports);

		if (!said)
			return;
		settle(g, ctx, d, said);
	}
}

/* ---- Withdrawals ---- */

uint32_t governance_withdrawal_count(const struct governance *g)
{
	return g->chains.withdrawal_count;
}

const struct chain_withdrawal *governance_withdrawal(const struct governance *g,
						     uint32_t number)
{
	return number >= 1 && number <= g->chains.withdrawal_count
		       ? &g->chains.withdrawals[number - 1].w
		       : NULL;
}

bool withdrawal_is_open(const struct chain_withdrawal *x)
{
	return x->state == WITHDRAWAL_WAITING || x->state == WITHDRAWAL_LEAVING;
}

/* Mature, and not locked. */
static uint64_t may_leave(const struct governance *g, uint32_t account)
{
	const struct governance_account *x = &g->accounts.list[account];
	uint64_t free =
		stake_free(x, governance_param_global(&g->params,
						      PARAM_ACCOUNT_MIN_STAKE));

	return free < x->power.tokens ? free : x->power.tokens;
}

/* These two give nothing back that they are sent; and a later vault or another
 * token may refuse it, and with it hold up all behind it. */
static bool goes_nowhere(const struct chain_contracts *ours,
			 const struct evm_address *to)
{
	return evm_address_equal(to, &ours->vault) ||
	       evm_address_equal(to, &ours->token);
}

bool release_is_lost(const struct chain_contracts *ours,
		     const struct evm_address *to)
{
	return goes_nowhere(ours, to) ||
	       evm_address_equal(to, &ours->parameters);
}

uint64_t governance_withdrawable(const struct governance *g, uint32_t account)
{
	const struct chain_state *main = governance_main_chain(g);
	uint64_t free, limit;

	if (!main || chain_check_usable(g, main->id, NULL))
		return 0;
	free = may_leave(g, account);
	limit = claim_limit(g, account);
	return free < limit ? free : limit;
}

/* Each costs somebody gas: dust stays. */
enum err withdraw_check(const struct governance *g,
			const struct governance_context *ctx,
			const struct payload_withdraw *w, struct err_text *text)
{
	const struct chain_state *main = governance_main_chain(g);
	uint64_t least =
		governance_param_global(&g->params, PARAM_ACCOUNT_MIN_STAKE);
	uint64_t free = may_leave(g, ctx->account);
	char part[TOKEN_TEXT_BYTES], total[TOKEN_TEXT_BYTES];

	if (w->amount == 0 || evm_address_is_zero(&w->to))
		return err_set(text, ERR_MALFORMED,
			       "a withdrawal needs a non-zero amount and a "
			       "non-zero address");
	if (!main)
		return err_set(text, ERR_NO_MAIN_CHAIN,
			       "the network has no main chain to withdraw to");
	if (main->closing || main->closed)
		return chain_check_usable(g, main->id, text);
	if (goes_nowhere(&main->contracts, &w->to) &&
	    governance_protocol(g, ctx->height) >= PROTOCOL_WITHDRAWAL_TARGETS)
		return err_set(text, ERR_MALFORMED,
			       "cannot withdraw to the vault or the token "
			       "contract, because the tokens would be lost");
	if (release_is_lost(&main->contracts, &w->to) &&
	    governance_protocol(g, ctx->height) >= PROTOCOL_USABLE_RECIPIENTS)
		return err_set(text, ERR_UNUSABLE_RECIPIENT,
			       "the parameters contract cannot pass tokens on");
	if (w->amount < least)
		return err_set(text, ERR_BELOW_MINIMUM_STAKE,
			       "a withdrawal must be at least %s",
			       token_text(part, least));
	if (w->amount > free)
		return err_set(
			text, ERR_NOT_ENOUGH_STAKE,
			"it has %s, but the mature stake that it can withdraw "
			"is %s; an account that is not in the genesis keeps "
			"account.min_stake permanently",
			token_text(total,
				   stake_held(&g->accounts.list[ctx->account])),
			token_text(part, free));
	if (w->amount > vault_free(main))
		return err_set(text, ERR_VAULT_SHORT,
			       "it contains %s, including %s reserved for "
			       "pending withdrawals",
			       token_text(total, main->vault),
			       token_text(part, main->leaving));
	if (w->amount > claim_limit(g, ctx->account))
		return err_set(
			text, ERR_STAKE_UNBACKED,
			"the account can withdraw at most %s; the rest of the "
			"vault is reserved for other accounts' deposits",
			token_text(part, claim_limit(g, ctx->account)));
	return governance_protocol(g, ctx->height) >= PROTOCOL_WITHDRAWAL_ROUNDS
		       ? open_withdrawals_check(g, ctx->account, text)
		       : ERR_OK;
}

uint32_t withdrawal_begin(struct governance *g,
			  const struct governance_context *ctx,
			  const struct payload_withdraw *w)
{
	struct chain_withdrawal *x =
		&go_out(g, ctx, ctx->account, &w->to, w->amount)->w;

	g->stake -= w->amount;
	x->claimed = claim_take(g, ctx->account, w->amount);
	x->names_owner =
		governance_protocol(g, ctx->height) >= PROTOCOL_HISTORY_GAPS;
	return x->number;
}

void withdraw_apply(struct governance *g, const struct governance_context *ctx,
		    const struct payload_withdraw *w)
{
	const struct governance_account *a = &g->accounts.list[ctx->account];

	accounts_set(&g->accounts, ctx->account, ctx->height + 1,
		     a->power.tokens - w->amount, a->power.reputation);
	withdrawal_begin(g, ctx, w);
}

/* The withdrawal's stake and claim return to its account. */
static void restore(struct governance *g, const struct governance_context *ctx,
		    const struct chain_withdrawal *x)
{
	if (x->account == NO_ACCOUNT)
		return;
	arrive(g, ctx, x->account, x->amount);
	claim_add(g, x->account, x->claimed);
}

void withdrawal_return(struct governance *g, struct withdrawal_entry *x)
{
	const struct governance_context ctx = block_context(g);

	leave(g, x->w.account, 0, x->w.amount);
	restore(g, &ctx, &x->w);
	x->w.unsent = true;
	become(g, x, WITHDRAWAL_RETURNED);
}

void withdrawal_was_paid(struct governance *g, uint32_t number, uint64_t nonce)
{
	struct withdrawal_entry *x = &g->chains.withdrawals[number - 1];

	leave(g, x->w.account, 0, x->w.amount);
	vault_lose(g, x->w.amount);
	chain_changed(g, g->chains.main);
	/* It is not among the calls of the state's chain batch. */
	x->w.unsent = true;
	x->w.nonce = nonce;
	become(g, x, WITHDRAWAL_RELEASED);
}

uint32_t withdrawal_of_vault(struct governance *g, const struct evm_address *to)
{
	const struct chain_state *main = &g->chains.main->s;
	struct withdrawal_entry *x = withdrawal_add(g);

	x->w.account = NO_ACCOUNT;
	x->w.to = *to;
	x->w.amount = main->vault;
	x->w.due_ms = g->advance.time_ms;
	x->w.nonce = main->next_nonce;
	leave(g, NO_ACCOUNT, x->w.amount, 0);
	become(g, x, WITHDRAWAL_LEAVING);
	chain_batch_release(g, &x->w.number, 1);
	return x->w.number;
}

/* Fill the second half of a round by amount. Otherwise many accounts with
 * withdrawals of one token could delay all others for months. */
static uint32_t add_largest(struct governance *g, uint32_t *numbers)
{
	const uint32_t count =
		round_select_largest(g, numbers, LIMIT_ACTIONS / 2);

	for (uint32_t i = 0; i < count; i++) {
		struct withdrawal_entry *x =
			&g->chains.withdrawals[numbers[i] - 1];

		x->w.nonce = g->chains.main->s.next_nonce;
		become(g, x, WITHDRAWAL_LEAVING);
	}
	return count;
}

bool withdrawals_do_next_due(struct governance *g, uint64_t time_ms)
{
	uint32_t numbers[LIMIT_ACTIONS], count = 0;
	uint64_t nonce = g->chains.main ? g->chains.main->s.next_nonce : 0;
	const bool closing = g->chains.main && g->chains.main->s.closing;
	const bool is_round = rounds_apply(g);
	const uint32_t oldest = is_round ? LIMIT_ACTIONS / 2 : LIMIT_ACTIONS;
	uint32_t returned = 0;
	struct deadline due;

	if (is_round ? withdrawals_next_ms(g) > time_ms
		     : lost_nonce_is_unsettled(g))
		return false;
	/* Nothing waits on a closing chain: stake returns, and refunds leave.
	 */
	while (count < oldest && deadlines_first(&g->chains.due, &due) &&
	       (closing || due.time_ms <= time_ms)) {
		struct withdrawal_entry *x =
			&g->chains.withdrawals[due.number - 1];

		if (closing && x->w.account != NO_ACCOUNT) {
			if (withdrawal_may_be_paid(g, &x->w))
				x->w.claimed = 0;
			withdrawal_return(g, x);
			if (++returned == LIMIT_ACTIONS)
				break;
			continue;
		}
		x->w.nonce = nonce;
		become(g, x, WITHDRAWAL_LEAVING);
		numbers[count++] = due.number;
	}
	if (count == 0)
		return returned > 0;
	if (is_round)
		count += add_largest(g, numbers + count);
	round_sort(numbers, count);
	chain_batch_release(g, numbers, count);
	return true;
}

void withdrawals_wait_again(struct governance *g,
			    const struct chain_batch_entry *b)
{
	for (uint32_t i = 0; i < b->withdrawal_count; i++) {
		struct withdrawal_entry *x =
			&g->chains.withdrawals[b->withdrawals[i] - 1];

		x->w.nonce = 0;
		become(g, x, WITHDRAWAL_WAITING);
	}
}

/* One whom the token refuses must not hold up those who left with him. */
static void release_alone(struct governance *g,
			  const struct chain_batch_entry *b)
{
	for (uint32_t i = 0; i < b->withdrawal_count; i++) {
		struct withdrawal_entry *x =
			&g->chains.withdrawals[b->withdrawals[i] - 1];

		x->w.nonce = g->chains.main->s.next_nonce;
		become(g, x, WITHDRAWAL_LEAVING);
		chain_batch_release(g, &x->w.number, 1);
	}
}

/* Each try costs gas, and a token may refuse somebody for ever. */
#define REFUSED_MS (30 * MS_DAY)

/* A deposit that goes back has no account to return to, and its sender cannot
 * ask once more: a cancellation, or a token that pauses, would leave it in the
 * vault for ever. */
static bool goes_again(const struct governance *g, uint64_t height,
		       const struct chain_withdrawal *x,
		       enum chain_outcome outcome)
{
	return x->account == NO_ACCOUNT && outcome != CHAIN_EXECUTED &&
	       !g->chains.main->s.closing &&
	       governance_protocol(g, height) >= PROTOCOL_REFUND_RETRY;
}

void withdrawals_settle(struct governance *g,
			const struct governance_context *ctx,
			const struct chain_batch_entry *b)
{
	bool released = b->b.settled.outcome == CHAIN_EXECUTED;

	if (release_may_be_lost(g, &b->b)) {
		withdrawals_wait_again(g, b);
		return;
	}
	if (b->b.settled.outcome == CHAIN_FAILED && b->withdrawal_count > 1) {
		release_alone(g, b);
		return;
	}
	for (uint32_t i = 0; i < b->withdrawal_count; i++) {
		struct withdrawal_entry *x =
			&g->chains.withdrawals[b->withdrawals[i] - 1];

		if (goes_again(g, ctx->height, &x->w, b->b.settled.outcome)) {
			start_waiting(g,
				      later(ctx->time_ms,
					    b->b.settled.outcome == CHAIN_FAILED
						    ? REFUSED_MS
						    : 0),
				      x);
			continue;
		}
		/* The recipient may have the tokens, so no claim returns. */
		if (b->b.settled.outcome == CHAIN_ABANDONED &&
		    (b->b.certified || b->b.closed ||
		     withdrawal_may_be_paid(g, &x->w)))
			x->w.claimed = 0;
		leave(g, x->w.account, 0, x->w.amount);
		if (released)
			vault_lose(g, x->w.amount);
		else
			restore(g, ctx, &x->w);
		become(g, x,
		       released ? WITHDRAWAL_RELEASED : WITHDRAWAL_RETURNED);
	}
	if (b->withdrawal_count > 0)
		pending_chain(g, PENDING_CHAIN, g->chains.main->place, 0,
			      &g->chains.main->pending);
}

void withdrawals_undo(struct governance *g, const struct chain_batch_entry *b)
{
	const struct governance_context ctx = block_context(g);

	for (uint32_t i = 0; i < b->withdrawal_count; i++) {
		struct withdrawal_entry *x =
			&g->chains.withdrawals[b->withdrawals[i] - 1];

		vault_gain(g, x->w.amount);
		chain_changed(g, g->chains.main);
		if (goes_again(g, ctx.height, &x->w, CHAIN_LOST)) {
			leave(g, NO_ACCOUNT, x->w.amount, 0);
			start_waiting(g, ctx.time_ms, x);
			continue;
		}
		if (x->w.amount <=
		    LIMIT_STAKE_TOTAL - g->stake - g->chains.leaving)
			restore(g, &ctx, &x->w);
		become(g, x, WITHDRAWAL_RETURNED);
	}
	claims_share_loss(g);
}
