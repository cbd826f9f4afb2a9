#include "governance/query/old_key.h"

#include "governance/authority/roll.h"
#include "governance/hidden/internal.h"
#include "governance/hidden/proxy_ballots.h"
#include "governance/proposals/minutes.h"
#include "governance/query/offers.h"
#include "governance/query/voter_power.h"

#include <stdlib.h>

/* An act is reported this long after the old key has lost its last right. */
#define WATCH_MS (90 * MS_DAY)
/* The number of the latest proposals, and of register acts, that are read. */
#define SEARCHED_MAX 1024U

struct search {
	const struct governance *g;
	const struct closed_ballots *closed;
	struct old_key_acts *out;
	uint32_t account;
	enum signing_key key;
	const struct register_act *recovery; /* may be NULL */
	/* The old key's end: UINT64_MAX and UINT32_MAX while it is pending. */
	uint64_t height, time_ms;
	uint32_t proposals;
};

static const struct register_act *recent_recovery(const struct governance *g,
						  uint32_t account)
{
	const struct register_act *a = latest_recovery(g, account);

	return a && g->advance.time_ms < later(roll_entry_ms(g, a->due_ms),
					       WATCH_MS)
		       ? a
		       : NULL;
}

static const struct register_act *pending_recovery(const struct governance *g,
						   uint32_t account)
{
	const struct register_act *earliest = NULL;

	for (const struct register_act *a = register_act_of(
		     g, governance_profile(g, account)->last_pending);
	     a; a = register_act_of(g, a->previous_pending))
		if (a->kind == REGISTER_REPLACE)
			earliest = a;
	return earliest;
}

/* The appeal that the replaced key has submitted, unless it ended long ago. */
static const struct proposal *recent_appeal(const struct governance *g,
					    const struct register_act *a)
{
	const struct proposal *p = governance_proposal(g, a->own_appeal);

	if (!p || a->state != REGISTER_DONE ||
	    (p->ended_ms > 0 &&
	     g->advance.time_ms >= later(p->ended_ms, WATCH_MS)))
		return NULL;
	return p;
}

static const struct register_act *last_replacement(const struct governance *g,
						   uint32_t account)
{
	return register_act_of(
		g, governance_profile(g, account)->last_replacement);
}

bool old_key_is_watched(const struct governance *g, uint32_t account)
{
	for (const struct register_act *a = last_replacement(g, account); a;
	     a = register_act_of(g, a->previous_replacement))
		if (recent_appeal(g, a))
			return true;
	return recent_recovery(g, account) != NULL;
}

static void add(const struct search *s, struct old_key_act act)
{
	if (s->out->count < OLD_KEY_ACTS_MAX)
		s->out->list[s->out->count++] = act;
}

/* ---- Remedies ---- */

static bool may_vote(const struct search *s, const struct proposal *p,
		     enum signing_key key)
{
	struct voter_power power;
	uint32_t owner = NO_ACCOUNT;

	if (p->state != STATE_VOTING ||
	    (key == KEY_PENDING &&
	     (!s->recovery || !governance_find_pending_key(
				      s->g, &owner, &s->recovery->new_key))))
		return false;
	governance_key_power(s->g, &power, p, s->account, key);
	return power.may_vote;
}

static bool admits(const struct search *s, const struct payload *payload)
{
	return s->key == KEY_CURRENT &&
	       offer_is_admitted(s->g, s->account, payload);
}

static enum remedy result_remedy(const struct search *s,
				 const struct proposal *p)
{
	return s->key == KEY_CURRENT && offer_result_appeal(s->g, s->account, p)
		       ? REMEDY_APPEAL_RESULT
		       : REMEDY_NONE;
}

static enum remedy ballot_remedy(const struct search *s,
				 const struct proposal *p)
{
	if (may_vote(s, p, s->key))
		return REMEDY_VOTE;
	if (may_vote(s, p, s->key == KEY_PENDING ? KEY_CURRENT : KEY_FORMER))
		return REMEDY_USE_OLD_KEY;
	return result_remedy(s, p);
}

static enum remedy proposal_remedy(const struct search *s,
				   const struct proposal *p)
{
	const struct payload cancel = {PAYLOAD_CANCEL,
				       .cancel.proposal = p->number};

	if (admits(s, &cancel))
		return REMEDY_CANCEL;
	if (may_vote(s, p, s->key))
		return REMEDY_VOTE;
	return proposal_is_open(p) ? REMEDY_ASK_MEMBERS : result_remedy(s, p);
}

static enum remedy act_remedy(const struct search *s, uint32_t act)
{
	const struct payload retraction = {PAYLOAD_REGISTER_OBJECT,
					   .register_object.act = act};

	if (s->key == KEY_PENDING)
		return REMEDY_WAIT;
	if (admits(s, &retraction))
		return REMEDY_RETRACT;
	return offer_act_appeal(s->g, s->account, act) ? REMEDY_APPEAL_ACT
						       : REMEDY_NONE;
}

/* ---- Ballots ---- */

/* The height of the voter's ballot if the old key signed it, or else 0. */
static uint64_t old_ballot(const struct search *s, const struct proposal *p,
			   uint32_t voter)
{
	const struct governance_ballot *b =
		governance_ballot_of(s->g, p->number, voter, NULL);
	struct governance_ballot stored = {0};

	if (b && ballot_signer(entry_of(s->g, p->number), b) != s->account)
		return 0;
	if (!b && governance_closed(s->g, p->number) &&
	    s->closed->read(s->closed->context, &stored, p->number, voter,
			    s->account))
		b = &stored;
	if (!b || ballot_is_by_pending_key(b))
		return 0;
	return b->height < s->height ||
			       governance_voting_former_key(s->g, p, s->account)
		       ? b->height
		       : 0;
}

static void add_proxy_ballot(const struct search *s, const struct proposal *p,
			     uint32_t member, enum remedy remedy)
{
	const uint64_t height = old_ballot(s, p, member);

	if (height > 0)
		add(s, (struct old_key_act){OLD_KEY_PROXY_BALLOT, remedy,
					    p->number, member, height});
}

static void add_proxy_ballots(const struct search *s, const struct proposal *p)
{
	const struct minutes *m = governance_minutes(s->g, p->number);
	uint32_t count = 0;
	struct proxy_member *list =
		governance_proxy_members(s->g, p, s->account, s->key, &count);

	for (uint32_t i = 0; i < count; i++)
		add_proxy_ballot(s, p, list[i].account,
				 list[i].can_cast ? REMEDY_VOTE
						  : REMEDY_ASK_MEMBERS);
	free(list);
	for (uint32_t i = 0; m && i < m->proxy_count; i++)
		if (m->proxies[i].holder == s->account)
			add_proxy_ballot(s, p, m->proxies[i].principal,
					 result_remedy(s, p));
}

/* The key may have been stolen before the request, so every ballot counts in a
 * vote that was still open then. */
static void add_ballots(const struct search *s)
{
	const uint32_t count = governance_proposal_count(s->g);

	for (uint32_t i = 0; i < count && i < SEARCHED_MAX; i++) {
		const struct proposal *p = governance_proposal(s->g, count - i);

		if (!proposal_was_opened(p) || p->state == STATE_CANCELLED ||
		    p->voting_end_ms <= s->recovery->created_ms)
			continue;

		const uint64_t height = old_ballot(s, p, s->account);

		if (height > 0)
			add(s, (struct old_key_act){
				       OLD_KEY_BALLOT, ballot_remedy(s, p),
				       p->number, NO_ACCOUNT, height});
		if (p->privacy == PRIVACY_SECRET)
			add_proxy_ballots(s, p);
	}
}

/* ---- Other acts ---- */

static void add_proposal(const struct search *s, enum old_key_kind kind,
			 const struct proposal *p)
{
	add(s, (struct old_key_act){kind, proposal_remedy(s, p), p->number,
				    NO_ACCOUNT, 0});
}

static void add_appeals(const struct search *s)
{
	for (const struct register_act *a = last_replacement(s->g, s->account);
	     a; a = register_act_of(s->g, a->previous_replacement))
		if (recent_appeal(s->g, a))
			add_proposal(s, OLD_KEY_APPEAL, recent_appeal(s->g, a));
}

static void add_proposals(const struct search *s)
{
	const struct entry *e =
		entry_of(s->g, s->g->accounts.list[s->account].last_made);

	for (uint32_t i = 0; e && i < SEARCHED_MAX &&
			     e->p.created_ms >= s->recovery->created_ms;
	     i++, e = entry_of(s->g, e->made_before)) {
		const bool is_appeal = e->p.number == s->recovery->own_appeal;

		if (e->p.number <= s->proposals &&
		    e->p.state != STATE_CANCELLED &&
		    !(is_appeal && recent_appeal(s->g, s->recovery)))
			add_proposal(s,
				     is_appeal ? OLD_KEY_APPEAL
					       : OLD_KEY_PROPOSAL,
				     &e->p);
	}
}

static void add_delegations(const struct search *s)
{
	struct governance_delegation list[LIMIT_DELEGATIONS];
	const uint32_t count = governance_delegations(s->g, list, s->account);

	for (const struct governance_delegation *d = list; d < list + count;
	     d++)
		if (d->from <= s->height && d->target != NO_ACCOUNT &&
		    (d->expires_ms == 0 ||
		     d->expires_ms > s->g->advance.time_ms))
			add(s, (struct old_key_act){OLD_KEY_DELEGATION,
						    s->key == KEY_PENDING
							    ? REMEDY_WAIT
							    : REMEDY_UNDELEGATE,
						    d->serial, d->target, 0});
}

static void add_register_acts(const struct search *s)
{
	for (uint32_t i = 1; i <= SEARCHED_MAX; i++) {
		const struct register_act *a =
			register_act_of(s->g, s->recovery->number + i);

		if (!a || a->created_ms >= s->time_ms)
			return;
		if (a->author == s->account &&
		    (a->state == REGISTER_DONE || register_act_is_pending(a)))
			add(s, (struct old_key_act){OLD_KEY_REGISTER_ACT,
						    act_remedy(s, a->number),
						    a->number, NO_ACCOUNT, 0});
	}
}

static void find_end(struct search *s)
{
	const struct accounts *all = &s->g->accounts;
	const struct former_key *f =
		accounts_former(all, all->list[s->account].former);

	while (f && !public_key_equal(&f->key, &s->recovery->old_key))
		f = accounts_former(all, f->previous);
	assert(f);
	s->height = f->height;
	s->time_ms = s->recovery->due_ms;
	s->proposals = f->proposals;
}

void old_key_list(const struct governance *g, struct old_key_acts *out,
		  uint32_t account, enum signing_key key,
		  const struct closed_ballots *closed)
{
	struct search s = {
		.g = g,
		.closed = closed,
		.out = out,
		.account = account,
		.key = key,
		.recovery = key == KEY_PENDING ? pending_recovery(g, account)
					       : recent_recovery(g, account),
		.height = UINT64_MAX,
		.time_ms = UINT64_MAX,
		.proposals = UINT32_MAX,
	};

	out->count = 0;
	add_appeals(&s);
	if (!s.recovery)
		return;
	if (key != KEY_PENDING)
		find_end(&s);
	add_delegations(&s);
	add_ballots(&s);
	add_proposals(&s);
	add_register_acts(&s);
}
