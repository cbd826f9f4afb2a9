/* Stake from one account to another. */
#include "governance/internal.h"

#include "governance/accounts/stake.h"
#include "governance/bridge/lost_releases.h"
#include "governance/token_text.h"

/* When what is sent now will count. */
static uint64_t mature_ms(const struct governance *g,
			  const struct governance_context *ctx)
{
	return stake_mature_ms(
		ctx->time_ms,
		governance_param_global(&g->params, PARAM_STAKE_MATURITY_MS));
}

static enum err check_room(const struct governance *g,
			   const struct governance_context *ctx, uint32_t to,
			   struct err_text *text)
{
	if (stake_has_room(&g->accounts.list[to], mature_ms(g, ctx),
			   ctx->time_ms))
		return ERR_OK;
	return err_set(text, ERR_TOO_MANY_LOTS,
		       "it already has %u, which is the limit",
		       LIMIT_STAKE_LOTS);
}

/* SPEC governance 8: transfer. */
enum err transfer_check(const struct governance *g,
			const struct governance_context *ctx,
			const struct payload_transfer *t, struct err_text *text)
{
	const struct governance_account *x = &g->accounts.list[ctx->account];
	uint64_t least =
		governance_param_global(&g->params, PARAM_ACCOUNT_MIN_STAKE);
	char limit[TOKEN_TEXT_BYTES], total[TOKEN_TEXT_BYTES];
	uint32_t to;
	bool exists = accounts_find(&g->accounts, &to, &t->to);

	if (t->amount == 0)
		return err_set(text, ERR_MALFORMED, "the amount is zero");
	if (exists && to == ctx->account)
		return err_set(text, ERR_MALFORMED,
			       "an account cannot transfer stake to itself");
	if (t->amount > stake_free(x, least))
		return err_set(text, ERR_NOT_ENOUGH_STAKE,
			       "it has %s, of which %s can be transferred",
			       token_text(total, stake_held(x)),
			       token_text(limit, stake_free(x, least)));

	const enum err e = lost_releases_check_transfer(g, ctx->time_ms, text);

	if (e)
		return e;
	if (exists && member_is_invitation(g, to))
		return member_check_joined(g, to, text);
	if (exists)
		return check_room(g, ctx, to, text);
	if (key_is_reserved(g, &t->to))
		return err_set(text, ERR_KEY_RESERVED,
			       "the key cannot receive stake yet");
	if (g->accounts.count >= LIMIT_ACCOUNTS)
		return err_set(text, ERR_TOO_MANY_ACCOUNTS, "%u",
			       g->accounts.count);
	if (t->amount < least)
		return err_set(text, ERR_BELOW_MINIMUM_STAKE,
			       "a transfer that creates an account must be at "
			       "least %s",
			       token_text(limit, least));
	if (governance_protocol(g, ctx->height) >= PROTOCOL_USABLE_RECIPIENTS &&
	    !public_key_is_usable(&t->to))
		return err_set(
			text, ERR_UNUSABLE_RECIPIENT,
			"the recipient is not a valid public key; an EVM "
			"address cannot receive stake");
	return ERR_OK;
}

uint32_t account_make(struct governance *g, const struct public_key *key,
		      uint64_t height, uint32_t funder)
{
	const struct governance_account born = {
		.key = *key,
		.from = height + 1,
		.base_epoch = g->accounts.epoch,
		.birth = height,
		.funder = funder,
	};
	uint32_t account = accounts_add(&g->accounts, &born);

	edges_make_room(&g->edges, g->accounts.count);
	g->globals_pending = true;
	return account;
}

void transfer_apply(struct governance *g, const struct governance_context *ctx,
		    const struct payload_transfer *t)
{
	struct governance_event event = {
		.kind = EVENT_TRANSFER,
		.account = ctx->account,
		.amount = t->amount,
	};

	if (!accounts_find(&g->accounts, &event.other, &t->to))
		event.other =
			account_make(g, &t->to, ctx->height, ctx->account);
	stake_take(&g->accounts, ctx->account, ctx->height + 1, t->amount);
	stake_put(&g->accounts, event.other, ctx->height + 1, t->amount,
		  mature_ms(g, ctx), ctx->time_ms);
	claim_trim(g, ctx->account, event.other);
	g->globals_pending = true;
	event_add(g, &event);
}
