/* The comparison of one device's offers with the ledger's checks. */
#include "tests/generator/offers/offers.h"

#include "governance/hidden/form.h"
#include "governance/hidden/proxy_ballots.h"
#include "governance/internal.h"
#include "governance/proposals/minutes.h"
#include "governance/query/offers.h"
#include "governance/query/voter_power.h"

#include <stdlib.h>

static bool device_may_send(const struct world *w, const struct device *d,
			    const struct payload *p)
{
	const struct governance_context ctx = {
		.account = d->account,
		.nonce = w->nonce +
			 (d->key == KEY_PENDING ? PENDING_NONCE_MIN : 0),
		.height = w->height,
		.time_ms = w->block_ms,
		.former_key = d->key == KEY_FORMER,
		.pending_key = d->key == KEY_PENDING,
	};

	return (!ctx.former_key ||
		governance_former_key_may_sign(w->g, d->account, &d->actor->key,
					       p)) &&
	       governance_check(w->g, &ctx, p, NULL) == ERR_OK;
}

/* The check reads no ciphertext, so the ballot is not encrypted. */
static bool may_cast(const struct world *w, const struct device *d,
		     const struct proposal *p, uint32_t voter)
{
	const struct hidden_field field = {.key = p->vote_key, .voter = voter};
	struct ballot b = {p->number, CHOICE_AGAINST, .has_id = true,
			   .id = p->id};
	const struct payload vote = {PAYLOAD_VOTE, .vote = {&b, 1}};
	uint8_t room[HIDDEN_FIELD_BYTES];

	if (proposal_is_hidden(p)) {
		hidden_field_write(room, &field);
		b.choice = CHOICE_HIDDEN;
		b.hidden = (struct bytes){room, sizeof(room)};
	}
	return device_may_send(w, d, &vote);
}

static bool may_appeal(const struct world *w, const struct device *d,
		       const struct action *action)
{
	const struct payload p = {PAYLOAD_SUBMIT,
				  .submit = {TYPE_STANDARD,
					     .title = gen_text("Forged"),
					     .actions = {action, 1}}};

	return device_may_send(w, d, &p);
}

static bool may_appeal_result(const struct world *w, const struct device *d,
			      uint32_t number)
{
	return may_appeal(w, d,
			  &(struct action){ACTION_APPEAL_RESULT,
					   .appeal_result.proposal = number});
}

/* The device of the key that casts the account's ballot in that vote. */
static struct device voting_device(struct world *w, const struct proposal *p,
				   uint32_t account)
{
	const struct public_key *former =
		governance_voting_former_key(w->g, p, account);

	return former ? (struct device){gen_find(w->gen, former), account,
					KEY_FORMER}
		      : (struct device){gen_owner(w->gen, account), account,
					KEY_CURRENT};
}

/* ---- Votes ---- */

static void check_proxy_list(struct world *w, const struct device *d,
			     const struct proposal *p,
			     const struct voter_power *power)
{
	uint32_t count = 0;
	uint32_t left = 0;
	struct proxy_member *list =
		governance_proxy_members(w->g, p, d->account, d->key, &count);

	for (uint32_t i = 0; i < count; i++) {
		const bool is_missing = list[i].signer == NO_ACCOUNT;

		if (list[i].can_cast && !may_cast(w, d, p, list[i].account))
			violate(w,
				"#%u refuses the ballot of %u that is offered "
				"to proxy %u",
				p->number, list[i].account, d->account);
		left += list[i].can_cast && is_missing;
		if (list[i].can_cast)
			w->sequence->situations |= CASE_PROXY_BALLOT;
		else if (is_missing && power->obstacle.kind == OBSTACLE_NEW_KEY)
			w->sequence->situations |= CASE_BARRED_PROXY;
	}
	free(list);
	if (left != power->proxy_ballots_left)
		violate(w,
			"#%u reports %u missing ballots to proxy %u, instead "
			"of %u",
			p->number, power->proxy_ballots_left, d->account, left);
}

static bool is_offered_to(struct world *w, const struct device *proxy,
			  const struct proposal *p, uint32_t member)
{
	struct voter_power power;
	bool is_named = false;

	governance_key_power(w->g, &power, p, proxy->account, proxy->key);
	for (uint32_t i = 0; i < power.principal_count; i++)
		is_named |= power.principals[i] == member;
	return is_named;
}

/* A member and its proxy must get the same statement. */
static void check_loan(struct world *w, const struct proposal *p,
		       uint32_t member, const struct loan *loan)
{
	bool can_be_cast = loan->carrier != NO_ACCOUNT;

	for (uint32_t i = 0; !can_be_cast && i < loan->chain_length; i++) {
		const struct device d = voting_device(w, p, loan->chain[i]);

		if (p->privacy == PRIVACY_SECRET)
			can_be_cast = is_offered_to(w, &d, p, member) &&
				      may_cast(w, &d, p, member);
		else
			can_be_cast = d.account != member &&
				      may_cast(w, &d, p, d.account);
	}
	if (can_be_cast == loan->is_stranded)
		violate(w, "#%u wrongly reports the vote of %u as %s",
			p->number, member,
			loan->is_stranded ? "stranded" : "castable");
	if (loan->is_stranded)
		w->sequence->situations |= CASE_STRANDED;
	else if (p->privacy == PRIVACY_SECRET &&
		 governance_ballot_of(w->g, p->number, loan->delegate, NULL))
		w->sequence->situations |= CASE_PROXY_HAS_VOTED;

	struct minutes *m = minutes_of_carried(w->g, entry_of(w->g, p->number));

	if (minutes_holder_of(m, member) != loan->carrier)
		violate(w, "#%u names a carrier for %u that it does not count",
			p->number, member);
	free(m);
}

static void check_vote(struct world *w, const struct device *d,
		       const struct proposal *p)
{
	const struct public_key *former =
		governance_voting_former_key(w->g, p, d->account);
	struct voter_power power;

	/* Clients show a replaced key only the votes whose `voting_key` it is.
	 */
	if (d->key == KEY_FORMER &&
	    !(former && public_key_equal(former, &d->actor->key)))
		return;
	governance_key_power(w->g, &power, p, d->account, d->key);
	if (power.may_vote != may_cast(w, d, p, d->account))
		violate(w, "#%u wrongly %s key kind %u of %u a ballot",
			p->number, power.may_vote ? "offers" : "denies", d->key,
			d->account);
	if (power.may_vote && d->key != KEY_CURRENT)
		w->sequence->situations |= d->key == KEY_PENDING
						   ? CASE_PENDING_BALLOT
						   : CASE_FORMER_BALLOT;
	check_proxy_list(w, d, p, &power);
	for (uint32_t i = 0; i < power.loan_count; i++)
		check_loan(w, p, d->account, &power.loans[i]);
}

/* ---- The old key ---- */

static bool is_admitted(struct world *w, const struct device *d,
			const struct old_key_act *a)
{
	const struct proposal *p = governance_proposal(w->g, a->number);
	struct device old = {0};

	switch (a->remedy) {
	case REMEDY_VOTE:
		return may_cast(w, d, p,
				a->kind == OLD_KEY_PROXY_BALLOT ? a->account
								: d->account);
	case REMEDY_USE_OLD_KEY:
		old = voting_device(w, p, d->account);
		return old.actor != d->actor &&
		       may_cast(w, &old, p, d->account);
	case REMEDY_APPEAL_RESULT:
		return may_appeal_result(w, d, a->number);
	case REMEDY_CANCEL:
		return device_may_send(
			w, d,
			&(struct payload){PAYLOAD_CANCEL,
					  .cancel.proposal = a->number});
	case REMEDY_UNDELEGATE:
		return device_may_send(
			w, d,
			&(struct payload){PAYLOAD_UNDELEGATE,
					  .undelegate = {.serials = &a->number,
							 .count = 1}});
	case REMEDY_RETRACT:
		return device_may_send(
			w, d,
			&(struct payload){PAYLOAD_REGISTER_OBJECT,
					  .register_object.act = a->number});
	case REMEDY_APPEAL_ACT:
		return may_appeal(w, d,
				  &(struct action){ACTION_APPEAL,
						   .appeal.act = a->number});
	case REMEDY_NONE:
		return a->kind != OLD_KEY_BALLOT ||
		       !may_cast(w, d, p, d->account);
	case REMEDY_ASK_MEMBERS:
		return proposal_is_open(p);
	case REMEDY_WAIT:
		return d->key == KEY_PENDING;
	}
	return false;
}

static bool has_act(const struct old_key_acts *acts, enum old_key_kind kind,
		    uint32_t number)
{
	for (uint32_t i = 0; i < acts->count; i++)
		if (acts->list[i].kind == kind &&
		    acts->list[i].number == number)
			return true;
	return false;
}

static bool read_nothing(void *context, struct governance_ballot *out,
			 uint32_t proposal, uint32_t voter, uint32_t signer)
{
	(void)context;
	(void)out;
	(void)proposal;
	(void)voter;
	(void)signer;
	return false;
}

/* The ballots of open votes are listed if the replaced key has signed them, and
 * never if this key has. */
static void check_old_ballots(struct offers *o, const struct device *d,
			      const struct old_key_acts *acts)
{
	struct world *w = &o->c.w;
	const struct register_act *a = latest_recovery(w->g, d->account);
	const struct actor *old = a && old_key_is_watched(w->g, d->account)
					  ? gen_find(w->gen, &a->old_key)
					  : NULL;

	if (d->key == KEY_PENDING)
		old = gen_owner(w->gen, d->account);
	for (uint32_t n = 1; n <= governance_proposal_count(w->g); n++) {
		const struct actor *signer = o->signer[n][d->account];
		const struct governance_ballot *b =
			governance_ballot_of(w->g, n, d->account, NULL);
		const bool is_listed = has_act(acts, OLD_KEY_BALLOT, n);

		if (!signer ||
		    governance_proposal(w->g, n)->state != STATE_VOTING ||
		    ballot_is_by_pending_key(b))
			continue;
		if (is_listed ? signer == d->actor : signer == old)
			violate(w,
				"the ballot of %u on #%u is wrongly %s as an "
				"act of the old key",
				d->account, n,
				is_listed ? "listed" : "omitted");
		if (is_listed)
			w->sequence->situations |= CASE_OLD_BALLOT;
	}
}

static void check_old_key(struct offers *o, const struct device *d)
{
	static const struct closed_ballots CLOSED = {read_nothing, NULL};
	struct world *w = &o->c.w;
	struct old_key_acts acts;

	old_key_list(w->g, &acts, d->account, d->key, &CLOSED);
	if (acts.count > 0 && d->key == KEY_CURRENT &&
	    !old_key_is_watched(w->g, d->account))
		violate(w, "the old key of %u has acts, but is not watched",
			d->account);
	for (uint32_t i = 0; i < acts.count; i++) {
		const struct old_key_act *a = &acts.list[i];

		if (!is_admitted(w, d, a))
			violate(w,
				"remedy %u against act kind %u, number %u, of "
				"the old key of %u is wrong",
				a->remedy, a->kind, a->number, d->account);
		w->sequence->episodes |= 1U << a->remedy;
		if (a->kind == OLD_KEY_APPEAL)
			w->sequence->situations |= CASE_OLD_APPEAL;
	}
	check_old_ballots(o, d, &acts);
}

void check_statements(struct offers *o, const struct device *d)
{
	struct world *w = &o->c.w;

	for (uint32_t n = 1; n <= governance_proposal_count(w->g); n++) {
		const struct proposal *p = governance_proposal(w->g, n);

		if (p->state == STATE_VOTING)
			check_vote(w, d, p);
		else if (d->key == KEY_CURRENT && p->state == STATE_QUEUED &&
			 offer_result_appeal(w->g, d->account, p) !=
				 may_appeal_result(w, d, n))
			violate(w,
				"the offer of an appeal against #%u to %u is "
				"wrong",
				n, d->account);
	}
	if (d->key != KEY_FORMER)
		check_old_key(o, d);
}
