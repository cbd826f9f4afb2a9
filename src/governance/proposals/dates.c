#include "governance/proposals/dates.h"

#include "base/span.h"
#include "governance/authority/short_vote.h"
#include "governance/internal.h"

static uint64_t bound_of(const struct governance_params *params,
			 enum proposal_type type, enum param_global of_standard)
{
	return params->value[of_standard + ((size_t)type - 1) * PARAM_DATES];
}

static uint64_t greater(uint64_t a, uint64_t b)
{
	return a > b ? a : b;
}

struct date_bounds dates_bounds(const struct governance_params *params,
				enum proposal_type type)
{
	uint64_t delay =
		governance_param_type(params, type, PARAM_TYPE_DELAY_MS);
	uint64_t voting =
		governance_param_type(params, type, PARAM_TYPE_VOTING_MS);
	uint64_t latest = bound_of(params, type, PARAM_STANDARD_DELAY_MAX_MS);
	uint64_t least = bound_of(params, type, PARAM_STANDARD_VOTING_MIN_MS);
	uint64_t most = bound_of(params, type, PARAM_STANDARD_VOTING_MAX_MS);

	return (struct date_bounds){
		.delay_min_ms = delay,
		.delay_max_ms = greater(delay, latest),
		.voting_min_ms = least > 0 && least < voting ? least : voting,
		.voting_max_ms = greater(voting, most),
	};
}

static bool is_within(uint64_t date_ms, uint64_t from_ms, uint64_t min_ms,
		      uint64_t max_ms)
{
	return date_ms >= later(from_ms, min_ms) &&
	       date_ms <= later(from_ms, max_ms);
}

static enum err refuse_start(const struct date_bounds *b,
			     enum proposal_type type, struct err_text *text)
{
	char min[SPAN_BYTES], max[SPAN_BYTES];

	span_text(min, b->delay_min_ms);
	if (b->delay_min_ms == b->delay_max_ms)
		return err_set(text, ERR_BAD_DATES,
			       "the delay before voting on a proposal of type "
			       "%s is fixed at %s; do not choose a start",
			       proposal_type_name(type), min);
	return err_set(text, ERR_BAD_DATES,
		       "voting on a proposal of type %s must start between %s "
		       "and %s after submission",
		       proposal_type_name(type), min,
		       span_text(max, b->delay_max_ms));
}

static enum err refuse_end(const struct date_bounds *b, enum proposal_type type,
			   struct err_text *text)
{
	char min[SPAN_BYTES], max[SPAN_BYTES], delay[SPAN_BYTES];

	span_text(min, b->voting_min_ms);
	if (b->voting_min_ms == b->voting_max_ms)
		return err_set(text, ERR_BAD_DATES,
			       "the voting period of a proposal of type %s is "
			       "fixed at %s; do not choose an end",
			       proposal_type_name(type), min);
	return err_set(text, ERR_BAD_DATES,
		       "voting on a proposal of type %s must last between %s "
		       "and %s, counted from its opening, which is at least %s "
		       "after submission",
		       proposal_type_name(type), min,
		       span_text(max, b->voting_max_ms),
		       span_text(delay, b->delay_min_ms));
}

enum err dates_check(const struct governance_params *params,
		     enum proposal_type type, uint64_t time_ms,
		     uint64_t starts_ms, uint64_t ends_ms,
		     struct err_text *text)
{
	const struct date_bounds b = dates_bounds(params, type);

	if (starts_ms == 0)
		starts_ms = later(time_ms, b.delay_min_ms);
	if (!is_within(starts_ms, time_ms, b.delay_min_ms, b.delay_max_ms))
		return refuse_start(&b, type, text);
	if (ends_ms > 0 &&
	    !is_within(ends_ms, starts_ms, b.voting_min_ms, b.voting_max_ms))
		return refuse_end(&b, type, text);
	return ERR_OK;
}

void dates_schedule(struct proposal *p, const struct governance_params *params,
		    uint64_t start_ms)
{
	struct rules *rules = &p->rules;
	const uint64_t default_ms =
		governance_param_type(params, p->type, PARAM_TYPE_VOTING_MS);

	/* SPEC authority 2.9. */
	if (p->conditions.quorum_halvings > 0 && p->ends_ms > 0)
		p->ends_ms = greater(p->ends_ms, later(start_ms, default_ms));
	if (proposal_has_fixed_end(p))
		rules->late_window_ms = 0;
	if (proposal_has_fixed_end(p) && p->ends_ms > start_ms) {
		rules->voting_ms = p->ends_ms - start_ms;
	} else if (p->ends_ms > 0) {
		uint64_t left_ms = greater(p->ends_ms, start_ms) - start_ms;

		rules->voting_ms = greater(
			left_ms, dates_bounds(params, p->type).voting_min_ms);
		if (rules->late_window_ms > rules->voting_ms)
			rules->late_window_ms = rules->voting_ms;
	}
	p->voting_start_ms = start_ms;
	p->voting_end_ms = later(start_ms, rules->voting_ms);
	if (p->conditions.is_protected)
		p->conditions.continuation_ms =
			p->ends_ms > 0 && period_is_short(rules->voting_ms,
							  default_ms)
				? default_ms
				: 0;
}
