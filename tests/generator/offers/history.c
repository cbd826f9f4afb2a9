/* A club in which members name proxies, lose keys, and vote with every key that
 * they have had. After each event, all statements are checked. */
#include "tests/generator/offers/offers.h"

#include "governance/hidden/proxy_ballots.h"
#include "governance/internal.h"
#include "governance/proposals/minutes.h"
#include "governance/query/voter_power.h"

#include <stdlib.h>

#define EVENTS	    60U
#define DEVICES_MAX (3 * CLUB_PEOPLE_MAX)
/* Encryption is costly, so only multiples of this seed have secret votes. */
#define SEED_OF_SECRET_VOTES 4U

static_assert(EVENTS + 1 < OFFERS_VOTES_MAX, "each event can add a proposal");

/* The current key, the latest former key, and a pending key of each member. */
static uint32_t list_devices(struct club *c, struct device out[DEVICES_MAX])
{
	struct world *w = &c->w;
	uint32_t count = 0;

	for (uint32_t i = 0; i < c->count; i++) {
		uint32_t account = c->people[i].account;
		const struct register_act *done =
			latest_recovery(w->g, account);
		const struct register_act *pending = register_act_of(
			w->g, governance_profile(w->g, account)->last_pending);

		out[count++] = (struct device){gen_owner(w->gen, account),
					       account, KEY_CURRENT};
		if (done)
			out[count++] = (struct device){
				gen_find(w->gen, &done->old_key), account,
				KEY_FORMER};
		if (pending && governance_find_pending_key(w->g, &account,
							   &pending->new_key))
			out[count++] = (struct device){
				gen_find(w->gen, &pending->new_key), account,
				KEY_PENDING};
	}
	return count;
}

static uint32_t any_account(struct club *c)
{
	return c->people[world_roll(&c->w, c->count)].account;
}

/* ---- Ballots ---- */

/* The members that a ballot names must be those whose votes it then casts. */
static void check_carried(struct world *w, const struct proposal *p,
			  uint32_t holder, const struct voter_power *named)
{
	struct minutes *m = minutes_of_carried(w->g, entry_of(w->g, p->number));
	struct power carried = {0};

	governance_carried_by(w->g, p->number, holder, &carried);
	for (uint32_t i = 0; i < named->principal_count; i++)
		if (minutes_holder_of(m, named->principals[i]) != holder)
			violate(w,
				"the ballot of %u on #%u does not count for %u",
				holder, p->number, named->principals[i]);
	if (carried.tokens != named->principal_count &&
	    (named->principal_count > 0 || p->rules.carry_cap_bp >= BP_ONE))
		violate(w,
			"the ballot of %u on #%u counts for other members than "
			"it named",
			holder, p->number);
	if (named->principal_count > 0)
		w->sequence->situations |= CASE_CARRIED;
	free(m);
}

static void vote(struct offers *o, const struct device *d,
		 const struct proposal *p)
{
	static const struct slate NO_MARKS;
	struct world *w = &o->c.w;
	const uint32_t number = p->number;
	uint32_t voter = d->account;
	struct voter_power named;

	if (world_one_in(w, 2))
		gen_proxy_member(w->gen, &voter, p, d->account);
	governance_key_power(w->g, &named, p, d->account, d->key);
	if (!club_vote_for(w, d->actor, voter, number,
			   world_one_in(w, 6) ? CHOICE_AGAINST : CHOICE_FOR,
			   &NO_MARKS))
		return;
	p = governance_proposal(w->g, number);
	if (voter == d->account)
		o->signer[number][voter] = d->actor;
	if (p->privacy != PRIVACY_SECRET)
		check_carried(w, p, d->account, &named);
}

static void vote_everywhere(struct offers *o, const struct device *d)
{
	struct world *w = &o->c.w;

	for (uint32_t n = 1; n <= governance_proposal_count(w->g); n++)
		if (governance_proposal(w->g, n)->state == STATE_VOTING &&
		    !world_one_in(w, 3))
			vote(o, d, governance_proposal(w->g, n));
}

/* ---- Time ---- */

/* The statements before a vote opens or ends, by account. */
struct promises {
	enum proposal_state state;
	struct voter_power power[OFFERS_MEMBERS + 1];
};

static void check_promise(struct world *w, const struct proposal *p,
			  uint32_t account, const struct voter_power *stated)
{
	const struct minutes *m = governance_minutes(w->g, p->number);
	struct voter_power now;

	if (m && m->lists_proxies && stated->loan_count > 0 &&
	    stated->loans[0].carrier != NO_ACCOUNT) {
		w->sequence->situations |= CASE_RECORDED_PROXY;
		if (minutes_holder_of(m, account) != stated->loans[0].carrier)
			violate(w, "the minutes of #%u lack the proxy of %u",
				p->number, account);
	}
	if (p->state != STATE_VOTING || stated->principal_count == 0)
		return;
	w->sequence->situations |= CASE_PROMISED_PROXY;
	governance_key_power(w->g, &now, p, account,
			     governance_voting_former_key(w->g, p, account)
				     ? KEY_FORMER
				     : KEY_CURRENT);
	if (now.principal_count != stated->principal_count ||
	    memcmp(now.principals, stated->principals,
		   now.principal_count * sizeof(*now.principals)) != 0)
		violate(w,
			"#%u opened with other members for proxy %u than it "
			"had named",
			p->number, account);
}

/* Step to the next deadline, and follow one vote through it. */
static void step(struct club *c)
{
	struct world *w = &c->w;
	const uint32_t number =
		w->live_count > 0 ? w->live[world_roll(w, w->live_count)] : 0;
	const struct proposal *p = governance_proposal(w->g, number);
	const uint64_t next_ms = world_next_ms(w);
	struct promises *before = mem_alloc(sizeof(*before));
	const bool is_followed = p && proposal_is_open(p);

	before->state = is_followed ? p->state : STATE_DRAFT;
	for (uint32_t i = 0; is_followed && i < c->count; i++)
		governance_voter_power(w->g, &before->power[i], p,
				       c->people[i].account);
	if (next_ms < UINT64_MAX)
		world_wait(w, next_ms);
	p = governance_proposal(w->g, number);
	for (uint32_t i = 0;
	     is_followed && p->state != before->state && i < c->count; i++)
		check_promise(w, p, c->people[i].account, &before->power[i]);
	free(before);
}

static void pass_time(struct club *c)
{
	const uint64_t until_ms = c->w.now_ms + world_span(&c->w, 3 * MS_DAY);

	while (world_next_ms(&c->w) <= until_ms)
		step(c);
	world_wait(&c->w, until_ms);
}

/* ---- Other events ---- */

static void propose(struct world *w, const struct device *d)
{
	const struct action rule =
		club_parameter("proposal.max_open", 5 + world_roll(w, 3));
	const bool is_rule = world_one_in(w, 3);
	const bool is_secret = w->sequence->seed % SEED_OF_SECRET_VOTES == 0 &&
			       world_one_in(w, 2);
	const struct payload p = {
		PAYLOAD_SUBMIT,
		.submit = {
			is_rule ? TYPE_CONSTITUTIONAL : TYPE_STANDARD,
			.title = gen_text("Motion"),
			.actions = {&rule, is_rule},
			.privacy = is_secret ? PRIVACY_SECRET : PRIVACY_PUBLIC,
			.starts_ms = world_one_in(w, 3) ? w->now_ms + 5 * MS_DAY
							: 0}};

	world_send(w, d->actor, &p);
}

static void delegate(struct club *c, const struct device *d)
{
	struct world *w = &c->w;
	const bool is_conditional = world_one_in(w, 3);
	const struct payload p = {
		PAYLOAD_DELEGATE,
		.delegate = {is_conditional ? DELEGATION_CONDITIONAL
					    : DELEGATION_FULL,
			     true, gen_owner(w->gen, any_account(c))->key,
			     .types = is_conditional ? 1U << (TYPE_STANDARD - 1)
						     : 0,
			     .expires_ms =
				     world_one_in(w, 3)
					     ? w->now_ms + MS_HOUR +
						       world_span(w, 9 * MS_DAY)
					     : 0}};

	world_send(w, d->actor,
		   world_one_in(w, 6) ? &(struct payload){PAYLOAD_UNDELEGATE}
				      : &p);
}

/* By the member, by a registrar, or by another member who may be a guardian. */
static void replace_key(struct club *c, const struct device *d)
{
	struct world *w = &c->w;
	const struct guardian_set *guardians =
		&governance_profile(w->g, d->account)->guardians;
	const struct payload p = {
		PAYLOAD_REGISTER_ACT,
		.register_act = {REGISTER_REPLACE,
				 .member = gen_owner(w->gen, d->account)->key,
				 .key = gen_add_person(w->gen)->key}};
	uint32_t author = guardians->count > 0 ? guardians->accounts[0]
					       : c->people[0].account;

	if (world_one_in(w, 5))
		author = d->account;
	world_send(w, gen_owner(w->gen, author), &p);
}

static void use_register(struct club *c, const struct device *d)
{
	struct world *w = &c->w;
	const struct member_profile *profile =
		governance_profile(w->g, d->account);
	const struct public_key other = gen_owner(w->gen, any_account(c))->key;
	const struct action appeal = {ACTION_APPEAL,
				      .appeal.act = profile->last_replacement};
	const struct payload steps[] = {
		{PAYLOAD_GUARDIANS,
		 .guardians = {.keys = {&other, 1}, .threshold = 1}},
		{PAYLOAD_REGISTER_OBJECT,
		 .register_object.act = profile->last_pending},
		{PAYLOAD_REGISTER_ACT,
		 .register_act = {REGISTER_EXCLUDE, .member = other,
				  .ground = gen_text("Arrears")}},
		{PAYLOAD_RESIGN},
	};

	if (d->key == KEY_FORMER)
		club_propose(w, d->actor, TYPE_STANDARD, &appeal);
	else
		world_send(w, d->actor,
			   &steps[world_roll(w, world_one_in(w, 4) ? 4 : 3)]);
}

static void play_event(struct offers *o, const struct device *d)
{
	struct club *c = &o->c;
	const uint32_t roll = world_roll(&c->w, 16);

	if (roll < 5)
		vote_everywhere(o, d);
	else if (roll < 7)
		propose(&c->w, d);
	else if (roll < 10)
		delegate(c, d);
	else if (roll < 11)
		replace_key(c, d);
	else if (roll < 13)
		use_register(c, d);
	else
		pass_time(c);
}

static void found(struct club *c, struct sequence *s)
{
	struct world *w = &c->w;
	struct genesis *genesis = club_init(c, s, false);
	uint64_t *values = genesis->governance.value;

	values[PARAM_DELEGATION_DEPTH] = 1 + world_roll(w, 3);
	if (world_one_in(w, 4) &&
	    genesis_param_set(genesis, "standard.carry_cap_bp", 2000, NULL))
		abort();
	world_start(w, genesis);
	c->people[0].account = gen_account(w->gen, &c->people[0].key->key);
	if (!club_invite(c, OFFERS_MEMBERS - 2, w->now_ms + MS_DAY))
		abort();
	for (uint32_t i = 1; i < c->count; i++)
		club_join(c, &c->people[i]);
	world_wait(w, w->now_ms + 100 * MS_DAY);
	/* This member is on probation, and makes results wait. */
	if (!club_invite(c, 1, w->now_ms + MS_DAY) ||
	    !club_join(c, &c->people[c->count - 1]))
		abort();
}

/* Random events rarely recover a proxy's key between its own secret ballot and
 * those of its members. */
static void lose_proxy_key(struct club *c)
{
	static const struct slate NO_MARKS;
	struct world *w = &c->w;
	const struct actor *proxy = c->people[1].key;
	const struct payload motion = {PAYLOAD_SUBMIT,
				       .submit = {TYPE_STANDARD,
						  .title = gen_text("Motion"),
						  .privacy = PRIVACY_SECRET}};
	const struct payload recovery = {
		PAYLOAD_REGISTER_ACT,
		.register_act = {REGISTER_REPLACE, .member = proxy->key,
				 .key = gen_add_person(w->gen)->key}};

	if (!club_delegate(w, c->people[2].key, proxy, 0) ||
	    !world_send(w, proxy, &motion))
		abort();
	world_wait(w, w->now_ms + MS_HOUR);
	world_wait_while(w, 1, STATE_SUBMITTED);
	if (!club_vote(w, proxy, 1, CHOICE_FOR, &NO_MARKS))
		abort();
	world_wait(w, w->now_ms + MS_SECOND);
	if (!club_register(c, &recovery))
		abort();
}

/* A block makes the state that of the present time, as on a running node. */
static void add_block(struct world *w)
{
	world_wait(w, w->now_ms + MS_SECOND);
	world_send(w, &w->gen->actors[0], &(struct payload){PAYLOAD_PUBLISH});
}

void play_offers(struct sequence *s)
{
	struct offers *o = mem_alloc(sizeof(*o));
	struct world *w = &o->c.w;
	struct device devices[DEVICES_MAX] = {0};

	found(&o->c, s);
	if (s->seed % (4 * (uint64_t)SEED_OF_SECRET_VOTES) == 0)
		lose_proxy_key(&o->c);
	for (uint32_t i = 0; i < EVENTS && !world_has_failed(w); i++) {
		add_block(w);

		const uint32_t count = list_devices(&o->c, devices);

		for (uint32_t k = 0; k < count; k++)
			check_statements(o, &devices[k]);
		play_event(o, &devices[world_roll(w, count)]);
	}
	world_fini(w);
	free(o);
}
