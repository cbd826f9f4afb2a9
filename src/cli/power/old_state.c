#include "cli/power/old_state.h"

#include "base/span.h"
#include "chain/rpc.h"
#include "chain/token_votes.h"
#include "chain/values.h"
#include "governance/proposals/dates.h"
#include "governance/voting/tally.h"

#include <inttypes.h>

/* Creation code that returns block.timestamp. */
#define TIMESTAMP_CODE "0x4260005260206000f3"

struct search {
	struct chain_client *client;
	const struct evm_address *token;
	struct token_header head;
	uint64_t age_ms;
	struct err_text *text;
};

/* A property that blocks have from some number on. */
typedef enum err block_test(const struct search *s, uint64_t block, bool *has);

uint64_t old_state_needed_ms(const struct governance_params *params)
{
	uint64_t longest_ms = 0;

	for (unsigned i = 1; i <= PROPOSAL_TYPES; i++) {
		const enum proposal_type type = (enum proposal_type)i;
		struct rules rules;

		rules_from_params(&rules, params, type);

		const uint64_t vote_ms =
			dates_bounds(params, type).voting_max_ms +
			2 * rules.late_window_ms;

		if (vote_ms > longest_ms)
			longest_ms = vote_ms;
	}
	return longest_ms + 2 * governance_param_global(params, PARAM_EPOCH_MS);
}

static enum err refuse(const struct search *s, uint64_t block, const char *why)
{
	char age[SPAN_BYTES];

	return err_set(s->text, ERR_CHECK_FAILED,
		       "balances need an archive endpoint with the state of "
		       "the last %s, but block %" PRIu64 " fails: %s",
		       span_text(age, s->age_ms), block, why);
}

/* Takes `request`. The caller owns *out, which can be an error's marker. */
static enum err fetch(const struct search *s, json_t **out, json_t *request)
{
	json_t *results = NULL;
	const enum err e = chain_client_each(
		s->client, &results, json_pack("[o]", request), s->text);

	*out = json_incref(json_array_get(results, 0));
	json_decref(results);
	return e;
}

/* A pruned header is all zeros. */
static enum err read_header(const struct search *s, struct token_header *out,
			    json_t *request)
{
	struct err_text why = {"the result is malformed"};
	json_t *result = NULL;
	enum err e = fetch(s, &result, request);

	*out = (struct token_header){0};
	if (!e && !token_header_is_missing(result) &&
	    !token_header(out, result)) {
		(void)chain_result_error(result, &why);
		e = err_set(s->text, ERR_CHAIN_ANSWER,
			    "cannot read a block: %s", why.text);
	}
	json_decref(result);
	return e;
}

static enum err is_in_period(const struct search *s, uint64_t block, bool *has)
{
	struct token_header header;
	const enum err e = read_header(s, &header, token_request_header(block));

	*has = header.time_s + s->age_ms / MS_SECOND > s->head.time_s;
	return e;
}

static enum err has_supply(const struct search *s, uint64_t block, bool *has)
{
	struct err_text why = {""};
	struct u256 supply;
	json_t *result = NULL;
	enum err e = fetch(s, &result, token_request_total(s->token, &block));

	*has = !e && token_amount(&supply, result) && !u256_is_zero(&supply);
	if (!e && chain_result_error(result, &why) == ERR_CHAIN_REFUSED)
		e = refuse(s, block, why.text);
	if (!e && chain_result_error(result, NULL) == ERR_CHAIN_REVERTED) {
		json_decref(result);
		e = fetch(s, &result,
			  token_request_collection(s->token, &block));
		*has = !e && token_is_collection(result);
	}
	json_decref(result);
	return e;
}

/* Advance *block to the first block with the property, or to the head. */
static enum err bisect(const struct search *s, uint64_t *block,
		       block_test *test)
{
	uint64_t last = s->head.number;
	uint64_t middle = *block;
	enum err e = ERR_OK;

	while (!e && *block < last) {
		bool has = false;

		e = test(s, middle, &has);
		if (has)
			last = middle;
		else
			*block = middle + 1;
		middle = *block + (last - *block) / 2;
	}
	return e;
}

/* Takes `block`. */
static json_t *request_timestamp(json_t *block)
{
	return json_pack("[s[{ss}o]]", "eth_call", "data", TIMESTAMP_CODE,
			 block);
}

/* Takes `block`. */
static enum err has_timestamp(const struct search *s, json_t *block, bool *has)
{
	json_t *result = NULL;
	uint64_t time_s = 0;
	const enum err e = fetch(s, &result, request_timestamp(block));

	*has = !e && view_number(&time_s, result) && time_s > 0;
	json_decref(result);
	return e;
}

/* A block without a supply is older than the token, or its state is missing. A
 * call that never returns zero distinguishes the two, if the endpoint runs it.
 */
static enum err check_empty_block(const struct search *s, uint64_t block)
{
	bool has = false;
	enum err e = has_timestamp(s, json_quantity(block), &has);

	if (e || has)
		return e;
	e = has_timestamp(s, json_string("latest"), &has);
	return has ? refuse(s, block, "the endpoint returns empty results") : e;
}

/* With the latest state for every block, moved tokens would vote again. Some
 * endpoints run a call in the context of the next block. */
static enum err check_context(const struct search *s,
			      const struct token_header *old)
{
	json_t *result = NULL;
	uint64_t time_s = 0;
	struct token_header next;
	enum err e =
		read_header(s, &next, token_request_header(old->number + 1));

	if (e || next.time_s == 0 || next.time_s >= s->head.time_s)
		return e;
	e = fetch(s, &result, request_timestamp(json_quantity(old->number)));
	if (!e && view_number(&time_s, result) && time_s >= s->head.time_s)
		e = refuse(s, old->number,
			   "the endpoint uses the latest state instead");
	json_decref(result);
	return e;
}

static enum err find_oldest(const struct search *s, struct token_header *out)
{
	uint64_t block = 1;
	enum err e = bisect(s, &block, is_in_period);

	const uint64_t needed = --block;

	if (!e)
		e = bisect(s, &block, has_supply);
	/* The timestamp of block 0 can be zero. */
	if (!e && block > needed && block > 1)
		e = check_empty_block(s, block - 1);
	if (!e)
		e = read_header(s, out, token_request_header(block));
	if (!e && out->time_s == 0)
		return refuse(s, block, "the endpoint has pruned it");
	return e ? e : check_context(s, out);
}

enum err old_state_check(struct old_state *out, struct chain_client *client,
			 const struct evm_address *token, uint64_t age_ms,
			 struct err_text *text)
{
	struct search s = {.client = client,
			   .token = token,
			   .age_ms = age_ms,
			   .text = text};
	struct token_header oldest = {0};
	char needed[SPAN_BYTES];
	char found[SPAN_BYTES];
	enum err e = read_header(&s, &s.head, token_request_tagged("latest"));

	if (!e)
		e = find_oldest(&s, &oldest);
	if (e)
		return e;

	const uint64_t found_ms =
		s.head.time_s > oldest.time_s
			? (s.head.time_s - oldest.time_s) * MS_SECOND
			: 0;

	span_text(needed, age_ms);
	out->is_complete = found_ms + MS_SECOND > age_ms;
	if (out->is_complete)
		err_set(&out->summary, ERR_CHECK_FAILED,
			"the endpoint has the state of the last %s, which the "
			"longest vote needs",
			needed);
	else
		err_set(&out->summary, ERR_CHECK_FAILED,
			"the longest vote needs the state of the last %s, but "
			"only %s is verified; if the token had a supply before "
			"block %" PRIu64 ", use an archive endpoint",
			needed, span_text(found, found_ms), oldest.number);
	return ERR_OK;
}
