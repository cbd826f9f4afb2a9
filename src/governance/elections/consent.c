/* The consent transaction. */
#include "governance/elections/consent.h"

#include "governance/elections/definition.h"
#include "governance/internal.h"
#include "governance/offices/offices.h"

/* Registrars who replace a candidate's key must not be able to
 * withdraw the candidacy. */
static enum err find_candidacy(uint32_t *option, const struct governance *g,
			       const struct entry *e, uint32_t account,
			       struct err_text *text)
{
	struct election_definition d;

	if (e->p.election.office == OFFICE_NONE || !contents_election(e, &d))
		return err_set(text, ERR_WRONG_STATE,
			       "proposal %u is not an election to an office",
			       e->p.number);
	for (uint32_t i = 0; i < d.option_count; i++) {
		const struct public_key *key = &d.options[i].account;
		uint32_t holder = NO_ACCOUNT;

		if (!accounts_find(&g->accounts, &holder, key) ||
		    holder != account)
			continue;
		if (!key_passes_seat(g, account, key))
			return err_set(text, ERR_UNAUTHORISED,
				       "the candidate's key was recovered "
				       "after the nomination in proposal %u, "
				       "so the candidacy cannot be changed",
				       e->p.number);
		*option = i;
		return ERR_OK;
	}
	return err_set(text, ERR_UNAUTHORISED,
		       "the account is not a candidate in proposal %u",
		       e->p.number);
}

static bool takes_consent(const struct proposal *p, uint64_t time_ms)
{
	return p->state == STATE_DRAFT || p->state == STATE_SUBMITTED ||
	       (p->state == STATE_VOTING && time_ms < p->voting_end_ms);
}

enum err consent_check(const struct governance *g,
		       const struct governance_context *ctx,
		       const struct payload_consent *c, struct err_text *text)
{
	const struct entry *e = entry_of(g, c->proposal);
	uint32_t option = 0;

	if (!e)
		return err_set(text, ERR_UNKNOWN_PROPOSAL, "proposal %u",
			       c->proposal);
	if (!hash_equal(&c->id, &e->p.id))
		return err_set(
			text, ERR_OTHER_PROPOSAL,
			"the consent does not name the id of proposal %u",
			c->proposal);
	if (!takes_consent(&e->p, ctx->time_ms))
		return err_set(text, ERR_WRONG_STATE,
			       "proposal %u is no longer open, so candidacies "
			       "cannot change",
			       c->proposal);

	const struct election_summary *s = &e->p.election;
	enum err err = find_candidacy(&option, g, e, ctx->account, text);

	if (!err && c->accept && member_has_departed(g, ctx->account))
		err = member_check_standing(g, ctx->account, text);
	if (!err &&
	    option_set_has(c->accept ? &s->consented : &s->declined, option))
		return err_set(text, ERR_WRONG_STATE,
			       "the candidate has already %s",
			       c->accept ? "consented" : "declined");
	return err;
}

void consent_set(struct governance *g, struct entry *e, uint32_t option,
		 uint32_t account, bool accept)
{
	const struct governance_event event = {
		.kind = EVENT_CONSENT,
		.proposal = e->p.number,
		.account = account,
		.state = e->p.state,
		.other = option + 1,
		.amount = accept,
	};

	option_set_put(&e->p.election.consented, option, accept);
	option_set_put(&e->p.election.declined, option, !accept);
	e->count_rules->withdrawn[option] = !accept;
	pending_proposal(g, e);
	event_add(g, &event);
}

void consent_apply(struct governance *g, const struct governance_context *ctx,
		   const struct payload_consent *c)
{
	struct entry *e = entry_of(g, c->proposal);
	uint32_t option = 0;
	enum err err = find_candidacy(&option, g, e, ctx->account, NULL);

	assert(!err);
	consent_set(g, e, option, ctx->account, c->accept);
}
