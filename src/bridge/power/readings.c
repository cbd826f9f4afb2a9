#include "bridge/power/readings.h"

#include "base/clock.h"
#include "bridge/reading/contract_calls.h"
#include "bridge/reading/endpoint_check.h"
#include "bridge/mainchain.h"
#include "bridge/power/supply.h"
#include "bridge/power/work.h"
#include "chain/token_votes.h"

#include <inttypes.h>

#define CLOCK_LEAD 900U /* of clock() over the latest block */
/* Without a fixed block, a candidate can be this much older than the finalised
 * block, because validators poll at different times. */
#define SLACK_S	      15U
#define IDLE_MS	      (60 * MS_SECOND)
#define SEARCH_FACTOR 8U
#define RETRY_MIN_MS  500U
#define RETRY_MAX_MS  60000U

enum { AT_HEADER, AT_NEXT };
/* Positions from the end of the batch that reads the token. */
enum { AT_SAME_HEADER = 1, AT_LATEST, AT_CLOCK };

static void propose(struct power_work *w)
{
	struct power_readings *r = &w->readings;
	struct writer out;

	writer_init(&out, r->own_data, sizeof(r->own_data));
	reading_candidate_write(&out, &r->point);
	r->own = (struct payload_power_page){.kind = PAGE_READING,
					     .data = {r->own_data, out.size}};
}

/* `why` is NULL if `point` is complete, and empty for a regular wait. */
static void finish(struct power_work *w, const struct err_text *why)
{
	struct power_readings *r = &w->readings;

	r->is_busy = false;
	mainchain_look(w->main);
	if (r->page != 0) {
		power_confirm_candidate(w, r->page, why ? NULL : &r->point);
		return;
	}
	r->problem = why ? *why : (struct err_text){""};
	r->again_ms = clock_mono_ms() +
		      client_interval_ms(w->chain, r->due_ms,
					 why ? RETRY_MIN_MS : 4 * RETRY_MIN_MS,
					 RETRY_MAX_MS);
	if (!why)
		propose(w);
}

static enum err unusable(struct err_text *text, const char *subject,
			 const json_t *result)
{
	struct err_text why = {"the result is missing or malformed"};

	(void)chain_result_error(result, &why);
	return err_set(text, ERR_CHAIN_ANSWER, "%s: %s", subject, why.text);
}

/* With the wrong clock, a token can report zero for everybody. Compound-style
 * tokens have no clock(). */
static enum err check_clock(const struct power_work *w, const json_t *results,
			    struct err_text *text)
{
	const json_t *result = token_last_result(results, AT_CLOCK);
	struct token_header latest;
	uint64_t clock = 0;

	if (!token_header(&latest, token_last_result(results, AT_LATEST)))
		return unusable(text, "the latest block",
				token_last_result(results, AT_LATEST));
	if (chain_result_error(result, NULL) == ERR_CHAIN_REVERTED)
		return ERR_OK;
	if (!view_number(&clock, result))
		return unusable(text, "clock()", result);
	/* Some endpoints run a call in the context of the next block. */
	if (clock <= w->readings.point.timepoint ||
	    clock > token_clock_at(w->token, &latest) + CLOCK_LEAD)
		return err_set(text, ERR_CHAIN_ANSWER,
			       "clock() returns %" PRIu64
			       ", which does not match the clock \"%s\" of the "
			       "genesis",
			       clock, token_clock_name(w->token->clock));
	return ERR_OK;
}

static enum err take_token(struct power_work *w, const json_t *results,
			   struct err_text *text)
{
	struct token_header header;

	if (!token_header(&header,
			  token_last_result(results, AT_SAME_HEADER)) ||
	    !hash_equal(&header.hash, &w->readings.point.block_hash))
		return err_set(text, ERR_CHAIN_ANSWER,
			       "the finalised block %" PRIu64 " has changed",
			       w->readings.point.block);

	if (w->token->source != TOKEN_SOURCE_BALANCES &&
	    check_clock(w, results, text))
		return ERR_CHAIN_ANSWER;
	return power_supply_take(w, &w->readings.point,
				 w->readings.page ? &w->readings.claimed : NULL,
				 results, text);
}

static void on_token(void *context, enum err e, const json_t *results,
		     const char *data, const struct err_text *text)
{
	struct err_text why;

	(void)data;
	if (e)
		finish(context, text);
	else
		finish(context,
		       take_token(context, results, &why) ? &why : NULL);
}

static void request(struct power_work *w, json_t *requests,
		    chain_rpc_done *done)
{
	w->readings.is_busy = true;
	w->calls.sent += json_array_size(requests);
	chain_rpc_each(w->chain->rpc, requests, done, w);
}

static void request_token(struct power_work *w)
{
	const struct reading_point *point = &w->readings.point;
	json_t *requests = power_supply_requests(w, point);

	if (w->token->source != TOKEN_SOURCE_BALANCES) {
		json_array_append_new(
			requests,
			token_request_clock(&w->token->address, NULL));
		json_array_append_new(requests, token_request_tagged("latest"));
	}
	json_array_append_new(requests, token_request_header(point->block));
	request(w, requests, on_token);
}

static bool is_before(const struct token_header *header, uint64_t time_ms)
{
	return header->time_s < (time_ms + MS_SECOND - 1) / MS_SECOND;
}

static enum err take_headers(struct power_work *w, const json_t *results,
			     struct err_text *text)
{
	struct power_readings *r = &w->readings;
	const json_t *first = json_array_get(results, AT_HEADER);
	const json_t *second = json_array_get(results, AT_NEXT);
	struct token_header header;
	struct token_header next = {0};

	if (!token_header(&header, first) || header.number != r->block)
		return unusable(text, "the finalised block", first);
	if (r->is_fixed &&
	    (!token_header(&next, second) || next.number != r->block + 1))
		return unusable(text, "the finalised block", second);
	if (r->is_fixed &&
	    (!is_before(&header, r->start_ms) || is_before(&next, r->start_ms)))
		return err_set(text, ERR_CHAIN_ANSWER,
			       "block %" PRIu64 " is not the last block before "
			       "the governance epoch",
			       header.number);
	if (!r->is_fixed && header.time_s + SLACK_S < r->final_s)
		return err_set(text, ERR_CHAIN_ANSWER, "the block is too old");
	if (token_clock_at(w->token, &header) == 0)
		return err_set(
			text, ERR_CHAIN_ANSWER,
			"block %" PRIu64 " has no value for the clock \"%s\"",
			header.number, token_clock_name(w->token->clock));
	r->point = (struct reading_point){
		.block = header.number,
		.block_hash = header.hash,
		.block_time_s = header.time_s,
		.timepoint = token_timepoint(w->token, &header),
	};
	return ERR_OK;
}

static void on_headers(void *context, enum err e, const json_t *results,
		       const char *data, const struct err_text *text)
{
	struct err_text why;

	(void)data;
	if (e)
		finish(context, text);
	else if (take_headers(context, results, &why))
		finish(context, &why);
	else
		request_token(context);
}

static void request_headers(struct power_work *w, uint64_t block)
{
	w->readings.block = block;
	request(w,
		json_pack("[oo*]", token_request_header(block),
			  w->readings.is_fixed ? token_request_header(block + 1)
					       : NULL),
		on_headers);
}

/* --- The choice of the block --- */

static chain_rpc_done on_searched;

/* Step back from the finalised block in growing steps, and then bisect, so that
 * no header is much older than the result. */
static void search(struct power_work *w)
{
	struct power_readings *r = &w->readings;

	if (r->after == 0 || (r->step == 0 && r->after - r->before == 1)) {
		request_headers(w, r->before);
		return;
	}
	if (r->step == 0)
		r->block = r->before + (r->after - r->before) / 2;
	else
		r->block = r->after > r->step ? r->after - r->step : 0;
	request(w, json_pack("[o]", token_request_header(r->block)),
		on_searched);
}

static void on_searched(void *context, enum err e, const json_t *results,
			const char *data, const struct err_text *text)
{
	struct power_work *w = context;
	struct power_readings *r = &w->readings;
	const json_t *result = json_array_get(results, 0);
	struct token_header header = {0};
	struct err_text why = {""};

	(void)data;
	/* A pruned header counts as early. take_headers() checks the result. */
	if (e || (!token_header_is_missing(result) &&
		  !token_header(&header, result))) {
		(void)unusable(&why, "a finalised block", result);
		finish(w, e ? text : &why);
		return;
	}
	if (is_before(&header, r->start_ms)) {
		r->before = r->block;
		r->step = 0;
	} else {
		r->after = r->block;
		if (r->step < UINT32_MAX)
			r->step *= SEARCH_FACTOR;
	}
	search(w);
}

/* Whether the reading must use the last block before its epoch. A new network
 * does not wait for that block's finality. Neither does one whose chain is
 * idle, has a wrong clock, or could not finalise the block within the epoch. */
static bool has_fixed_block(const struct power_work *w,
			    const struct token_header *final)
{
	const struct governance *g = power_governance(w);
	const uint64_t now_ms = power_now_ms(w);
	const uint64_t half_ms =
		governance_param_global(governance_params(g), PARAM_EPOCH_MS) /
		2;

	if (!governance_newest_reading(g) ||
	    !is_before(final, now_ms + IDLE_MS))
		return false;
	return !is_before(final, w->readings.start_ms) ||
	       (!w->readings.is_idle && !is_before(final, now_ms - half_ms));
}

static void choose(struct power_work *w, const struct token_header *final)
{
	static const struct err_text WAIT = {""};
	struct power_readings *r = &w->readings;

	r->is_fixed = has_fixed_block(w, final);
	r->final_s = final->time_s;
	if ((r->is_fixed && is_before(final, r->start_ms)) ||
	    (r->page != 0 && (r->block > final->number ||
			      (r->is_fixed && r->block == final->number)))) {
		finish(w, &WAIT);
	} else if (r->page != 0 || !r->is_fixed) {
		request_headers(w, r->page != 0 ? r->block : final->number);
	} else {
		r->before = 0;
		r->after = final->number;
		r->step = 1;
		search(w);
	}
}

static void on_final(void *context, enum err e, const json_t *results,
		     const char *data, const struct err_text *text)
{
	const json_t *result = json_array_get(results, 0);
	struct token_header final;
	struct err_text why = {""};

	(void)data;
	if (!e && token_header(&final, result)) {
		choose(context, &final);
		return;
	}
	(void)unusable(&why,
		       "the finalised block (if the chain has no finality, set "
		       "finality_depth)",
		       result);
	finish(context, e ? text : &why);
}

static enum err take_tip(const struct power_work *w, struct token_header *out,
			 const json_t *result, struct err_text *text)
{
	if (endpoint_check_problem(w->chain, text))
		return ERR_CHAIN_ANSWER;
	return token_header(out, result)
		       ? ERR_OK
		       : unusable(text, "the latest block", result);
}

static void on_tip(void *context, enum err e, const json_t *results,
		   const char *data, const struct err_text *text)
{
	struct power_work *w = context;
	const uint64_t depth = w->chain->config->finality_depth;
	struct token_header tip = {0};
	struct err_text why;

	(void)data;
	if (e || take_tip(w, &tip, json_array_get(results, 0), &why)) {
		finish(w, e ? text : &why);
		return;
	}
	w->readings.is_idle = is_before(&tip, power_now_ms(w) - IDLE_MS);

	const uint64_t deep = tip.number > depth ? tip.number - depth : 0;

	request(w,
		json_pack("[o]", depth > 0 ? token_request_header(deep)
					   : token_request_tagged("finalized")),
		on_final);
}

static void begin(struct power_work *w, uint64_t page, uint32_t epoch)
{
	w->readings.page = page;
	w->readings.start_ms =
		governance_epoch_start_ms(power_governance(w), epoch);
	request(w, json_pack("[o]", token_request_tagged("latest")), on_tip);
}

void power_readings_check(struct power_work *w, const struct power_page *page)
{
	(void)reading_candidate_read(&w->readings.claimed,
				     (struct bytes){page->data, page->size});
	w->readings.block = w->readings.claimed.block;
	begin(w, page->number, page->reading);
}

void power_readings_poll(struct power_work *w)
{
	struct power_readings *r = &w->readings;
	const uint64_t now_ms = clock_mono_ms();

	if (power_submit_page(w, &r->own))
		return;
	if (!governance_reading_is_due(power_governance(w), power_now_ms(w))) {
		r->due_ms = 0;
		r->problem.text[0] = '\0';
		return;
	}
	if (r->due_ms == 0) {
		r->due_ms = now_ms;
		r->again_ms = now_ms + power_turn_ms(w);
	}
	if (now_ms < r->again_ms)
		mainchain_look_at(w->main, r->again_ms);
	else if (!r->is_busy)
		begin(w, 0,
		      power_epoch_at(power_governance(w), power_now_ms(w)));
}
