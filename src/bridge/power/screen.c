#include "bridge/power/screen.h"

#include "base/clock.h"
#include "base/log.h"
#include "bridge/endpoint_check.h"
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
	    s->items.size + token_screen_item_bytes(&item) > sizeof(s->data))
		return;
	if (r->needs_wallet)
		power_grant_digest(&digest, w, &r->entry);
	token_screen_item_write(&s->items, &item);
	s->ids[s->count++] = r->id;
}

static bool has_block(const struct power_work *w, const json_t *result)
{
	const struct reading *reading =
		governance_reading(power_governance(w), w->screen.reading);
	struct token_header header;

	return token_header(&header, result) &&
	       hash_equal(&header.hash, &reading->point.block_hash);
}

static bool take_results(struct power_work *w, const json_t *results)
{
	const struct power_screen *s = &w->screen;
	struct bytes data;

	if (!has_block(w, json_array_get(results, 1)) ||
	    !json_read_bytes(&data, json_array_get(results, 0)))
		return false;

	const size_t count = token_screen_count(data);
	const bool is_valid = count > 0 && count <= s->count;

	for (size_t i = 0; is_valid && i < count; i++) {
		const struct token_screened result = token_screened(data, i);

		power_sponsor_screened(w, &s->ids[i], &result);
	}
	free((void *)data.data);
	return is_valid;
}

static void on_results(void *context, enum err e, const json_t *results,
		       const char *data, const struct err_text *text)
{
	struct power_work *w = context;
	struct power_screen *s = &w->screen;
	struct err_text why = {"the result is invalid, or from another fork"};
	const bool has_failed = e || !take_results(w, results);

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
	const struct reading *newest =
		governance_newest_reading(power_governance(w));
	json_t *call = token_request_screen(
		&w->token->address, w->token->source == TOKEN_SOURCE_COMPOUND,
		w->token->unit_exponent,
		(struct bytes){s->data, s->items.size});

	s->reading = newest->epoch;
	w->calls.sent += 2;
	chain_rpc_each(w->chain->rpc,
		       json_pack("[oo]", call,
				 token_request_header(newest->point.block)),
		       on_results, w);
}
