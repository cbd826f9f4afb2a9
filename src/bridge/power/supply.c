#include "bridge/power/supply.h"

#include "bridge/mainchain.h"
#include "bridge/power/work.h"

#include <inttypes.h>

/* The latest supply can change by this fraction between two validators' calls.
 */
#define DRIFT_DIVISOR 1000U

/* The last two are only for a Compound-style token. */
enum { AT_SUPPLY, AT_LATEST, AT_VOTES };

/* The value in the reading's epoch, which can begin before a block has put a
 * pending change in force. */
static uint64_t stated_supply(const struct power_work *w)
{
	const struct governance *g = power_governance(w);
	const struct param_change *change =
		&governance_settings(g)->change[PARAM_POWER_SUPPLY];
	uint64_t ends_ms = 0;

	(void)governance_epoch(g, &ends_ms);
	if (mainchain_protocol(w->main) >= PROTOCOL_STATED_SUPPLY &&
	    change->pending && w->readings.start_ms >= ends_ms)
		return change->next;
	return governance_param_global(governance_params(g),
				       PARAM_POWER_SUPPLY);
}

static bool is_stated_collection(const struct power_work *w)
{
	return w->token->source == TOKEN_SOURCE_BALANCES &&
	       stated_supply(w) > 0;
}

json_t *power_supply_requests(const struct power_work *w,
			      const struct reading_point *point)
{
	const struct power_token *token = w->token;
	json_t *supply = is_stated_collection(w)
				 ? token_request_collection(&token->address,
							    &point->block)
				 : token_request_base(token, point->block,
						      point->timepoint);

	if (token->source != TOKEN_SOURCE_COMPOUND)
		return json_pack("[o]", supply);
	return json_pack(
		"[ooo]", supply, token_request_total(&token->address, NULL),
		token_request_votes(token, &token->address, point->timepoint));
}

static enum err take_amount(struct u256 *out, const json_t *result,
			    struct err_text *text)
{
	struct err_text why = {"the result is missing or malformed"};

	if (token_amount(out, result))
		return ERR_OK;
	(void)chain_result_error(result, &why);
	return err_set(text, ERR_CHAIN_ANSWER, "the token's supply: %s",
		       why.text);
}

static bool reads_supply(const struct power_work *w)
{
	return mainchain_protocol(w->main) >= PROTOCOL_READ_SUPPLY;
}

static enum err take_exact(const struct power_work *w,
			   struct reading_point *point, const json_t *result,
			   struct err_text *text)
{
	struct u256 supply;

	if (take_amount(&supply, result, text))
		return ERR_CHAIN_ANSWER;
	point->scale = power_from_supply(&point->base, w->token, &supply);
	if (point->scale > 0 && !reads_supply(w))
		return err_set(text, ERR_CHAIN_ANSWER,
			       "its supply exceeds 2^56 units of power; "
			       "upgrade the protocol version");
	if (point->base == 0)
		return err_set(
			text, ERR_CHAIN_ANSWER,
			"it has no supply before the finalised block %" PRIu64,
			point->block);
	return ERR_OK;
}

static bool is_between(uint64_t value, uint64_t a, uint64_t b)
{
	return (a <= value && value <= b) || (b <= value && value <= a);
}

/* Such a token has no history of its supply, and its endpoints need no old
 * state. Validators with and without that state must still agree. */
static enum err take_recent(const struct power_work *w,
			    struct reading_point *point,
			    const struct reading_point *claimed,
			    const json_t *results, struct err_text *text)
{
	struct reading_point latest = *point;

	if (take_exact(w, &latest, json_array_get(results, AT_LATEST), text))
		return ERR_CHAIN_ANSWER;

	const bool has_state =
		!take_exact(w, point, json_array_get(results, AT_SUPPLY),
			    NULL) &&
		point->scale == latest.scale;
	const uint64_t drift = has_state ? 0 : latest.base / DRIFT_DIVISOR;

	if (!has_state)
		*point = latest;
	if (!claimed)
		return ERR_OK;
	if (is_between(claimed->base, point->base - drift, latest.base + drift))
		point->base = claimed->base;
	else if (!has_state)
		return err_set(
			text, ERR_CHAIN_ANSWER,
			"the supply has changed since the candidate's block");
	return ERR_OK;
}

static enum err take_stated(const struct power_work *w,
			    struct reading_point *point, const json_t *result,
			    struct err_text *text)
{
	struct err_text why = {"it is not an ERC-721 token"};

	point->base = stated_supply(w);
	point->scale = 0;
	if (token_is_collection(result))
		return ERR_OK;
	(void)chain_result_error(result, &why);
	return err_set(text, ERR_CHAIN_ANSWER,
		       "the token in block %" PRIu64 ": %s", point->block,
		       why.text);
}

enum err power_supply_take(const struct power_work *w,
			   struct reading_point *point,
			   const struct reading_point *claimed,
			   const json_t *results, struct err_text *text)
{
	const uint64_t configured = stated_supply(w);
	struct u256 unused;

	if (is_stated_collection(w))
		return take_stated(w, point, json_array_get(results, AT_SUPPLY),
				   text);
	if (w->token->source != TOKEN_SOURCE_COMPOUND)
		return take_exact(w, point, json_array_get(results, AT_SUPPLY),
				  text);
	/* This call shows that the token responds for the timepoint. */
	if (take_amount(&unused, json_array_get(results, AT_VOTES), text))
		return ERR_CHAIN_ANSWER;
	if (configured > 0 &&
	    (!reads_supply(w) ||
	     chain_result_error(json_array_get(results, AT_LATEST), NULL) ==
		     ERR_CHAIN_REVERTED)) {
		point->base = configured;
		return ERR_OK;
	}
	return take_recent(w, point, claimed, results, text);
}
