#include "bridge/vault/vault_check.h"

#include "base/log.h"
#include "bridge/reading/counters.h"
#include "bridge/vault/lost_deposits.h"
#include "bridge/mainchain.h"
#include "governance/token_text.h"

#include <inttypes.h>

static bool has_released_since(const struct bridge_chain *c, uint64_t block)
{
	const struct chain_state *state = client_state(c);

	for (uint64_t n = c->bygone.nonce; n < state->next_nonce; n++) {
		const struct chain_batch *b =
			governance_batch(client_governance(c), state->id, n);

		if (b->settled.block > block && b->proposal == 0)
			return true;
	}
	return false;
}

static uint64_t released_since(struct bridge_chain *c, uint64_t block)
{
	const struct governance *g = client_governance(c);
	uint32_t *bygone = &c->bygone.withdrawals;
	uint64_t sum = 0;

	for (uint32_t i = *bygone + 1; i <= governance_withdrawal_count(g);
	     i++) {
		const struct chain_withdrawal *w = governance_withdrawal(g, i);
		bool released = w->state == WITHDRAWAL_RELEASED;

		if (released &&
		    governance_batch(g, c->config->chain_id, w->nonce)
				    ->settled.block > block)
			sum += w->amount;
		else if (i == *bygone + 1 &&
			 (released || w->state == WITHDRAWAL_RETURNED))
			*bygone = i;
	}
	return sum;
}

/* The state may have settled what came later. */
static uint64_t total_at(struct bridge_chain *c, uint64_t block)
{
	const struct governance *g = client_governance(c);
	const struct chain_state *state = client_state(c);
	uint64_t total = state->vault;

	/* Asked first, since one withdrawal may stay open for years. */
	if (has_released_since(c, block))
		total += released_since(c, block);
	for (uint64_t n = state->next_deposit; n > state->first_deposit; n--) {
		const struct chain_deposit *d =
			governance_chain_deposit(g, n - 1);

		if (d->lost)
			continue;
		if (d->block <= block)
			break;
		total -= d->amount < total ? d->amount : total;
	}
	return total;
}

/* The state does not keep how much it has written off, and when. */
static bool may_have_lost_since(const struct bridge_chain *c, uint64_t block)
{
	const struct chain_state *state = client_state(c);

	for (uint64_t n = c->bygone.nonce; n < state->next_nonce; n++) {
		const struct chain_batch *b =
			governance_batch(client_governance(c), state->id, n);

		if (b->settled.block > block &&
		    (b->foreign || b->settled.outcome == CHAIN_FAILED))
			return true;
	}
	return false;
}

/* The stake that the vault can pay out: it can release no more than it counts,
 * and no more than it owns. */
static uint64_t payable(uint64_t total, bool has_tokens, uint64_t tokens)
{
	return has_tokens && tokens < total ? tokens : total;
}

bool vault_differs(const struct bridge_chain *c)
{
	return c->lost_deposits.found || (c->vault.known && !c->vault.equal);
}

bool vault_reconcile_action(char out[ADMIN_RECONCILE_BYTES],
			    const struct bridge_chain *c)
{
	const struct vault_check *v = &c->vault;
	const __int128 correction =
		(__int128)v->correction +
		payable(v->total, v->has_tokens, v->tokens) - v->expected;
	uint64_t size;

	/* Lost deposits and lost chain batches have remedies of their own. */
	if (!v->known || v->equal || c->lost_deposits.found || c->lost ||
	    c->undone || correction > RECONCILE_MAX ||
	    correction < -RECONCILE_MAX)
		return false;
	size = (uint64_t)(correction < 0 ? -correction : correction);
	snprintf(out, ADMIN_RECONCILE_BYTES,
		 "reconcile %" PRIu64 " %s%" PRIu64 ".%06" PRIu64,
		 c->config->chain_id, correction < 0 ? "-" : "", size / 1000000,
		 size % 1000000);
	return true;
}

bool vault_problem(const struct bridge_chain *c, struct err_text *text)
{
	const struct vault_check *v = &c->vault;
	char found[TOKEN_TEXT_BYTES], expected[TOKEN_TEXT_BYTES];
	char action[ADMIN_RECONCILE_BYTES], remedy[ADMIN_RECONCILE_BYTES + 64];

	if (lost_deposits_problem(c, text))
		return true;
	if (!vault_differs(c))
		return false;
	remedy[0] = '\0';
	if (vault_reconcile_action(action, c))
		snprintf(remedy, sizeof(remedy),
			 " or a constitutional proposal executes \"%s\"",
			 action);
	err_set(text, ERR_VAULT_SHORT,
		"the vault contains %s, but the ledger records %s; no stake is "
		"released until they match%s",
		token_text(found, payable(v->total, v->has_tokens, v->tokens)),
		token_text(expected, v->expected), remedy);
	return true;
}

bool vault_is_short(const struct bridge_chain *c, struct err_text *text)
{
	const struct vault_check *v = &c->vault;
	char tokens[TOKEN_TEXT_BYTES], total[TOKEN_TEXT_BYTES];

	if (!v->known || (v->has_tokens && v->tokens >= v->total))
		return false;
	if (v->has_tokens)
		err_set(text, ERR_VAULT_SHORT,
			"the vault owns only %s of the %s that it counts",
			token_text(tokens, v->tokens),
			token_text(total, v->total));
	else
		err_set(text, ERR_VAULT_SHORT,
			"the token does not return the vault's balance");
	return true;
}

bool vault_check_compare(struct bridge_chain *c,
			 const struct counter_reading *r)
{
	struct vault_check *v = &c->vault;
	const uint64_t expected = total_at(c, r->block);
	const bool equal =
		payable(r->total, r->has_tokens, r->tokens) == expected;
	const bool differed = v->known && !v->equal;
	struct err_text text;
	const bool was_short = vault_is_short(c, &text);

	/* Lost deposits raise their own alarm. */
	if (c->lost_deposits.found ||
	    (!equal && may_have_lost_since(c, r->block)))
		return false;
	*v = (struct vault_check){
		.known = true,
		.equal = equal,
		.total = r->total,
		.has_tokens = r->has_tokens,
		.tokens = r->tokens,
		.expected = expected,
		.correction = client_state(c)->correction,
	};
	if (!differed && vault_problem(c, &text)) {
		log_error(CHAIN,
			  "ALARM: the vault on %s differs from the ledger: %s",
			  c->name, text.text);
		client_alert(c, "vault-differs", 0);
	} else if (equal && !was_short && v->correction == 0 &&
		   vault_is_short(c, &text)) {
		/* The stake is covered, but no decision explains the gap. */
		log_error(CHAIN, "ALARM: the vault on %s is short: %s", c->name,
			  text.text);
		client_alert(c, "vault-differs", 0);
	} else if (equal && differed) {
		log_info(CHAIN, "the vault on %s matches the ledger again",
			 c->name);
	}
	return equal;
}
