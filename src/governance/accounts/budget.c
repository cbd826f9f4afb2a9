#include "governance/accounts/budget.h"

#include "governance/hidden/internal.h"

#include <inttypes.h>

bool budget_applies(const struct governance *g)
{
	return rule_applies(g, PROTOCOL_BYTE_BUDGET);
}

/* The ballots of an ended vote must not be read, because nodes release them
 * from memory at different times. */
static bool has_open_ballot(const struct governance *g, uint32_t account,
			    uint32_t number)
{
	const struct entry *e = entry_of(g, number);

	return e && e->p.state == STATE_VOTING &&
	       ballots_find(&e->ballots, account);
}

/* A first ballot may have a reason, and a changed ballot may not, so each
 * proposal gives an account one free reason. */
static bool are_ordinary_ballots(const struct governance *g, uint32_t account,
				 const struct payload_vote *v)
{
	for (uint32_t i = 0; i < v->count; i++)
		if (v->ballots[i].reason.size > 0 &&
		    has_open_ballot(g, account, v->ballots[i].proposal))
			return false;
	return true;
}

static bool is_validator(const struct governance *g, uint32_t account)
{
	const struct public_key *key = &g->accounts.list[account].key;
	const struct validator_set *set =
		governance_validators(g, g->validators.running);

	return validator_plan_weight(&g->settings.validators, key) > 0 ||
	       (set && validator_set_find(set, key) < set->count);
}

static bool is_right(const struct payload *p)
{
	if (p->kind == PAYLOAD_SUBMIT)
		return appeal_of(&p->submit.actions) > 0;
	if (p->kind == PAYLOAD_MEETING)
		return p->meeting.step == MEETING_OPEN ||
		       p->meeting.step == MEETING_CLOSE ||
		       p->meeting.step == MEETING_WITHDRAW ||
		       p->meeting.step == MEETING_DEMAND;
	if (p->kind == PAYLOAD_REGISTER_ACT)
		return p->register_act.kind == REGISTER_REPLACE;
	return p->kind == PAYLOAD_REGISTER_OBJECT ||
	       p->kind == PAYLOAD_REGISTER_APPROVE ||
	       p->kind == PAYLOAD_RECOVER || p->kind == PAYLOAD_ACCEPT ||
	       p->kind == PAYLOAD_RESIGN || p->kind == PAYLOAD_UNDELEGATE ||
	       p->kind == PAYLOAD_VETO || p->kind == PAYLOAD_COUNCIL_APPROVE ||
	       p->kind == PAYLOAD_LEAVE;
}

bool budget_always_charges(const struct payload *payload, size_t size)
{
	return payload->kind != PAYLOAD_VOTE &&
	       !payload_kind_is_automatic(payload->kind) &&
	       (size > BUDGET_EXEMPT_BYTES || !is_right(payload));
}

bool budget_exempts(const struct governance *g, uint32_t account,
		    const struct payload *payload, size_t size)
{
	if (payload->kind == PAYLOAD_VOTE)
		return are_ordinary_ballots(g, account, &payload->vote);
	/* A trustee need not be a validator any more. */
	if (payload->kind == PAYLOAD_TRUSTEE &&
	    trustee_check(g, account, &payload->trustee, NULL) == ERR_OK)
		return true;
	if (payload_kind_is_automatic(payload->kind))
		return is_validator(g, account);
	return size <= BUDGET_EXEMPT_BYTES && is_right(payload);
}

/* Each withdrawal can cause a chain batch, which every validator signs and
 * reports, and for which a relayer pays gas. */
size_t budget_charge_of(const struct payload *payload, size_t size)
{
	return size + (payload->kind == PAYLOAD_WITHDRAW
			       ? BUDGET_WITHDRAWAL_BYTES
			       : 0);
}

/* An idle network may not have made the first block of the next epoch yet. */
uint32_t budget_used(const struct governance *g, struct budget_usage usage,
		     uint64_t time_ms)
{
	uint64_t ends_ms =
		later(g->epoch_start_ms,
		      governance_param_global(&g->params, PARAM_EPOCH_MS));
	bool is_over = time_ms > g->advance.time_ms && time_ms >= ends_ms;

	return usage.epoch == g->accounts.epoch && !is_over ? usage.bytes : 0;
}

uint64_t budget_limit(const struct governance *g, uint32_t account)
{
	return power_byte_limit(
		g, account,
		governance_param_global(&g->params, PARAM_BYTES_PER_EPOCH));
}

enum err budget_check(const struct governance *g, uint32_t account,
		      uint32_t used, size_t size, struct err_text *text)
{
	const uint64_t general =
		governance_param_global(&g->params, PARAM_BYTES_PER_EPOCH);
	const uint64_t limit = budget_limit(g, account);

	if (used + size <= limit)
		return ERR_OK;
	return err_set(text, ERR_BYTE_BUDGET,
		       "it has used %" PRIu32 " of %" PRIu64
		       " bytes (%s), and this transaction has %zu",
		       used, limit,
		       limit < general ? "the limit below proposal.min_stake"
				       : "account.bytes_per_epoch",
		       size);
}

void budget_charge(const struct governance *g, struct budget_usage *usage,
		   size_t size)
{
	uint64_t bytes = budget_used(g, *usage, g->advance.time_ms) + size;

	usage->epoch = g->accounts.epoch;
	usage->bytes = bytes < UINT32_MAX ? (uint32_t)bytes : UINT32_MAX;
}
