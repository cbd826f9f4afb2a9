#include "bridge/power/screen.h"

#include "base/clock.h"
#include "base/log.h"
#include "bridge/reading/endpoint_check.h"
#include "bridge/mainchain.h"
#include "bridge/power/routes.h"
#include "bridge/power/work.h"
#include "chain/token_votes.h"
#include "chain/values.h"

#include <stdlib.h>

#define GAP_MS	 250U /* after a call, so that the other kind gets its turn */
#define PAUSE_MS 30000U

bool power_screen_is_available(const struct power_work *w)
{
	struct err_text unused;

	return clock_mono_ms() >= w->screen.paused_ms &&
	       !endpoint_check_problem(w->chain, &unused);
}

bool power_screen_begin(struct power_work *w, unsigned kind)
{
	struct power_screen *s = &w->screen;
	const struct power_payer payer = {&s->allowances[kind], 1, NULL};

	if (s->count > 0)
		return false;
	if (clock_mono_ms() < s->next_ms[kind] ||
	    !power_calls_charge(w, &payer, 1)) {
		mainchain_look_at(w->main, clock_mono_ms() + GAP_MS);
		return false;
	}
	s->kind = kind;
	writer_init(&s->items, s->data, sizeof(s->data));
	return true;
}

/* A call has one state and one unit. */
static bool can_share_call(const struct power_work *w, uint32_t a, uint32_t b)
{
	const struct governance *g = power_governance(w);

	return a == b || (w->token->source != TOKEN_SOURCE_BALANCES &&
			  governance_reading(g, a)->point.scale ==
				  governance_reading(g, b)->point.scale);
}

void power_screen_add(struct power_work *w, const struct checked_request *r)
{
	struct power_screen *s = &w->screen;
	struct hash digest;
	const struct token_screen_item item = {
		.holder = &r->entry.address,
		.timepoint = governance_reading(power_governance(w), r->reading)
				     ->point.timepoint,
		.digest = r->needs_wallet ? &digest : NULL,
		.signature = r->entry.grant.signature};

	if (s->count == POWER_SCREEN_REQUESTS ||
	    (s->count > 0 && !can_share_call(w, s->reading, r->reading)) ||
	    s->items.size + token_screen_item_bytes(&item) > sizeof(s->data))
		return;
	if (r->needs_wallet)
		power_grant_digest(&digest, w, &r->entry);
	token_screen_item_write(&s->items, &item);
	if (s->count == 0 || r->reading > s->reading)
		s->reading = r->reading;
	s->ids[s->count++] = r->id;
}

/* Balances come from old state, but a wallet's present owners sign its grant.
 */
static bool needs_wallet_call(const struct power_work *w)
{
	return w->screen.kind == SCREEN_WALLETS &&
	       w->token->source == TOKEN_SOURCE_BALANCES;
}

static bool report(struct power_work *w, struct bytes votes,
		   struct bytes wallets)
{
	const struct power_screen *s = &w->screen;
	const size_t count =
		token_screen_count(votes.size < wallets.size ? votes : wallets);

	if (count == 0 || count > s->count)
		return false;
	for (size_t i = 0; i < count; i++) {
		struct token_screened result = token_screened(votes, i);

		result.wallet_refuses =
			token_screened(wallets, i).wallet_refuses;
		power_sponsor_screened(w, &s->ids[i], &result);
	}
	return true;
}

static bool take_results(struct power_work *w, const json_t *results,
			 struct err_text *text)
{
	const enum err e =
		power_history_verify(w, &w->screen.check, results, text);
	struct bytes votes;
	struct bytes wallets;
	bool is_valid = false;

	if (e || !json_read_bytes(&votes, json_array_get(results, 0)))
		return e == ERR_BUSY;
	if (json_read_bytes(
		    &wallets,
		    json_array_get(results, needs_wallet_call(w) ? 1 : 0))) {
		is_valid = report(w, votes, wallets);
		free((void *)wallets.data);
	}
	free((void *)votes.data);
	return is_valid;
}

static void on_results(void *context, enum err e, const json_t *results,
		       const char *data, const struct err_text *text)
{
	struct power_work *w = context;
	struct power_screen *s = &w->screen;
	struct err_text why = {"the result is invalid"};
	const bool has_failed = e || !take_results(w, results, &why);

	(void)data;
	if (has_failed && !s->has_failed) {
		if (!e)
			(void)chain_result_error(json_array_get(results, 0),
						 &why);
		log_warn(
			CHAIN,
			"cannot screen a flood of requests for voting power, "
			"so new holders depend on other validators; add an "
			"RPC endpoint that accepts eth_call without \"to\": %s",
			e ? text->text : why.text);
	}
	if (has_failed)
		s->paused_ms = clock_mono_ms() + PAUSE_MS;
	s->has_failed = has_failed;
	s->next_ms[s->kind] = clock_mono_ms() + GAP_MS;
	s->count = 0;
	mainchain_look(w->main);
}

/* The block of the newest reading descends from the blocks of the others, so
 * one header shows that the endpoint is on their fork. */
void power_screen_send(struct power_work *w)
{
	struct power_screen *s = &w->screen;
	const struct reading_point *point =
		&governance_reading(power_governance(w), s->reading)->point;
	const struct power_token token =
		power_token_scaled(w->token, point->scale);
	const struct bytes items = {s->data, s->items.size};
	const uint64_t *block =
		token.source == TOKEN_SOURCE_BALANCES ? &point->block : NULL;
	json_t *requests =
		json_pack("[o]", token_request_screen(&token, items, block));

	if (needs_wallet_call(w))
		json_array_append_new(
			requests, token_request_screen(&token, items, NULL));
	power_history_request(w, &s->check, s->reading, requests);
	w->calls.sent += json_array_size(requests);
	chain_rpc_each(w->chain->rpc, requests, on_results, w);
}
