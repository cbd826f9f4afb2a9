#include "tests/generator/authority/club.h"

#include "governance/voting/marks.h"

#include <stdlib.h>

static void define_board(struct world *w, struct office_rules *out)
{
	gen_office_rules(w->gen, out, CLUB_BOARD_NAME);
	if (out->term_ms > 0)
		out->term_ms = 365 * MS_DAY * out->groups;
	out->nomination_ms = 7 * MS_DAY;
	trace(w, "board: %u seats in %u groups by %s, %s a term", out->seats,
	      out->groups, count_method_name(out->method - 1),
	      out->term_ms ? "with" : "without");
}

struct genesis *club_init(struct club *c, struct sequence *s, bool is_old)
{
	struct world *w = &c->w;
	struct genesis *genesis = world_init(w, s);
	struct actor *founder = gen_founder(w->gen, 0);
	const bool in_meetings = world_one_in(w, 2);

	if (is_old)
		genesis->protocol = w->gen->options.protocol =
			PROTOCOL_MEMBER_PROTECTION - 1;
	trace(w, "setup --votes %s, protocol version %u",
	      in_meetings ? "meetings" : "days", genesis->protocol);
	preset_apply_setup(genesis, in_meetings);
	if (genesis_add_account(genesis, &founder->key, 1, 0, "", NULL))
		abort();
	genesis->registrars = (struct registrars){1, {founder->key}, 1};
	define_board(w, &genesis->offices[genesis->office_count++]);
	c->people[c->count++].key = founder;
	return genesis;
}

/* ---- The register ---- */

static int compare_keys(const void *a, const void *b)
{
	return public_key_compare(a, b);
}

void club_sort_keys(struct public_key *keys, uint32_t count)
{
	qsort(keys, count, sizeof(*keys), compare_keys);
}

struct payload club_new_link(const struct public_key *link,
			     const uint32_t *account)
{
	return (struct payload){
		PAYLOAD_REGISTER_ACT,
		.register_act = {REGISTER_LINK, .keys = {link, 1},
				 .accounts = account, .account_count = 1}};
}

static struct key_list keys_of(struct club *c, uint32_t first, uint32_t count)
{
	struct public_key *keys = gen_alloc(c->w.gen, count * sizeof(*keys));

	for (uint32_t i = 0; i < count; i++) {
		const struct person *person = &c->people[first + i];

		keys[i] = (person->key ? person->key : person->link)->key;
	}
	club_sort_keys(keys, count);
	return (struct key_list){keys, count};
}

bool club_register(struct club *c, const struct payload *act)
{
	struct world *w = &c->w;
	const struct registrars *all = governance_registrars(w->g);
	const struct payload approval = {
		PAYLOAD_REGISTER_APPROVE,
		.register_approve.act = governance_register_count(w->g) + 1};
	uint32_t given = 0;

	for (uint32_t i = 0; i < all->count; i++)
		given += world_send(w, gen_find(w->gen, &all->members[i]),
				    given > 0 ? &approval : act);
	return given > 0 && given >= all->threshold;
}

bool club_invite(struct club *c, uint32_t count, uint64_t expires_ms)
{
	struct payload p = {
		PAYLOAD_REGISTER_ACT,
		.register_act = {REGISTER_INVITE, .expires_ms = expires_ms}};
	struct person *people = &c->people[c->count];

	assert(c->count + count <= CLUB_PEOPLE_MAX);
	for (uint32_t i = 0; i < count; i++)
		people[i] = (struct person){.link = gen_add_person(c->w.gen)};
	p.register_act.keys = keys_of(c, c->count, count);
	if (!club_register(c, &p) ||
	    gen_account(c->w.gen, &people->link->key) == NO_ACCOUNT)
		return false;
	for (uint32_t i = 0; i < count; i++)
		people[i].account = gen_account(c->w.gen, &people[i].link->key);
	c->count += count;
	return true;
}

bool club_join(struct club *c, struct person *person)
{
	struct actor *key = gen_add_person(c->w.gen);
	const struct payload p = {PAYLOAD_ACCEPT, .accept.key = key->key};

	if (!world_send(&c->w, person->link, &p))
		return false;
	person->key = key;
	return true;
}

/* ---- Proposals ---- */

struct action club_parameter(const char *name, uint64_t value)
{
	return (struct action){ACTION_PARAMETER,
			       .parameter = {gen_text(name), value}};
}

struct action club_appointment(struct club *c, uint32_t slot, uint32_t first,
			       uint32_t count)
{
	const struct key_list keys = keys_of(c, first, count);
	const uint32_t threshold = 1 + world_roll(&c->w, count);

	if (slot == CLUB_REGISTRARS)
		return (struct action){ACTION_REGISTRARS,
				       .registrars = {keys, threshold}};
	return (struct action){
		ACTION_COUNCIL,
		.council = {keys.list, count, threshold, threshold}};
}

uint32_t club_propose(struct world *w, const struct actor *proposer,
		      enum proposal_type type, const struct action *action)
{
	const struct payload p = {PAYLOAD_SUBMIT,
				  .submit = {type, .title = gen_text("Motion"),
					     .actions = {action, 1}}};

	if (world_send(w, proposer, &p))
		return governance_proposal_count(w->g);
	trace(w, "%s refused: %s", action_kind_name(action->kind),
	      w->refusal.text);
	return 0;
}

uint32_t club_call_election(struct world *w, const struct actor *proposer,
			    uint32_t slot)
{
	const struct office *o = governance_office(w->g, slot);
	const struct settings *s = governance_settings(w->g);
	struct election_definition d = {
		.method = slot == CLUB_BOARD ? o->rules.method - 1
					     : COUNT_APPROVAL,
		.office = office_kind_of(o->rules.name),
		.threshold = slot == CLUB_BOARD ? 0 : s->registrars.threshold,
	};
	struct action action;

	assert(slot != CLUB_COUNCIL);
	memcpy(d.office_name, o->rules.name, sizeof(d.office_name));
	for (uint32_t i = 0; i < office_seat_count(o, s); i++)
		d.seats += office_seat_due_ms(o, i) <= w->now_ms;
	if (election_pack(&action, &w->gen->arena, &d, NULL))
		return 0;
	return club_propose(w, proposer,
			    slot == CLUB_BOARD ? TYPE_STANDARD
					       : TYPE_CONSTITUTIONAL,
			    &action);
}

uint32_t club_appeal_result(struct world *w, const struct actor *proposer,
			    uint32_t number)
{
	const struct action action = {ACTION_APPEAL_RESULT,
				      .appeal_result.proposal = number};

	return club_propose(w, proposer, TYPE_STANDARD, &action);
}

static struct payload office_step(const struct world *w, uint32_t slot,
				  enum office_step step)
{
	const struct office *o = governance_office(w->g, slot);
	struct payload p = {PAYLOAD_OFFICE,
			    .office = {step, .proposal = o->election}};

	memcpy(p.office.name, o->rules.name, sizeof(p.office.name));
	return p;
}

bool club_stand(struct world *w, const struct actor *member, uint32_t slot)
{
	const struct payload p = office_step(w, slot, OFFICE_STAND);

	return world_send(w, member, &p);
}

bool club_endorse(struct world *w, const struct actor *member, uint32_t slot,
		  const struct actor *candidate)
{
	const struct office *o = governance_office(w->g, slot);
	struct payload p = office_step(w, slot, OFFICE_ENDORSE);

	p.office.account = candidate->key;
	return (o->rules.endorsers || o->shortlist) &&
	       world_send(w, member, &p);
}

/* ---- Ballots ---- */

static uint32_t best_mark(const struct election_definition *d, uint32_t marks)
{
	switch (d->method) {
	case COUNT_SINGLE:
	case COUNT_APPROVAL:
	case COUNT_GREEDY:
	case COUNT_EQUAL_SHARES:
		return 1;
	case COUNT_SCORE:
		return d->max_score;
	case COUNT_POINTS:
		return marks > 0 ? d->points / marks : 0;
	case COUNT_STV:
	case COUNT_IRV:
	case COUNT_MEEK:
	case COUNT_SCHULZE:
		return 0;
	}
	abort();
}

struct slate club_slate(const struct world *w, uint32_t number,
			const struct option_set *wanted)
{
	const struct proposal *p = governance_proposal(w->g, number);
	struct election_definition d;
	struct slate s = {0};

	if (!world_election(w, number, &d))
		return s;

	const uint32_t seats = d.seats > 0 && d.seats < OFFICE_SEATS_MAX
				       ? d.seats
				       : OFFICE_SEATS_MAX;
	const uint32_t limit = d.method == COUNT_SINGLE ? 1 : d.max_choices;

	for (uint32_t i = 0; i < d.option_count && s.count < seats; i++)
		if ((!wanted || option_set_has(wanted, i)) &&
		    !election_is_withdrawn(&p->election, i))
			s.options[s.count++] = (uint8_t)i;
	s.marks = limit > 0 && limit < s.count ? limit : s.count;
	s.value = best_mark(&d, s.marks);
	return s;
}

bool club_delegate(struct world *w, const struct actor *principal,
		   const struct actor *proxy, uint64_t expires_ms)
{
	const struct payload p = {PAYLOAD_DELEGATE,
				  .delegate = {DELEGATION_FULL, true,
					       proxy->key,
					       .expires_ms = expires_ms}};

	return world_send(w, principal, &p);
}

/* Successive voters begin with different options, which spreads their marks. */
bool club_vote_for(struct world *w, const struct actor *signer,
		   uint32_t account, uint32_t number, enum choice choice,
		   const struct slate *slate)
{
	const struct proposal *p = governance_proposal(w->g, number);
	const uint32_t turn = governance_ballot_count(w->g, number);
	struct ballot b = {number, choice, .has_id = true, .id = p->id};
	const struct payload vote = {PAYLOAD_VOTE, .vote = {&b, 1}};
	struct count_mark marks[OFFICE_SEATS_MAX];
	uint8_t encoded[MARKS_BYTES_MAX];

	if (choice == CHOICE_FOR && slate->count > 0) {
		for (uint32_t i = 0; i < slate->marks; i++)
			marks[i] = (struct count_mark){
				.option = slate->options[(turn + i) %
							 slate->count],
				.value = slate->value ? slate->value : i + 1};
		if (marks_encode(&b.marks, encoded, marks, slate->marks, NULL))
			abort();
	}
	if (proposal_is_hidden(p)) {
		arena_reset(&w->gen->arena);
		gen_seal(w->gen, &b, p, account);
	}
	return world_send(w, signer, &vote);
}

bool club_vote(struct world *w, const struct actor *voter, uint32_t number,
	       enum choice choice, const struct slate *slate)
{
	return voter &&
	       club_vote_for(w, voter, gen_account(w->gen, &voter->key), number,
			     choice, slate);
}

void club_support(struct club *c, uint32_t number)
{
	world_wait_while(&c->w, number, STATE_SUBMITTED);

	const struct slate slate = club_slate(&c->w, number, NULL);

	for (uint32_t i = 0; i < c->count; i++)
		club_vote(&c->w, c->people[i].key, number, CHOICE_FOR, &slate);
}

void club_pass(struct club *c, uint32_t number)
{
	if (number > 0)
		club_support(c, number);
	if (number == 0 || !world_wait_for_result(&c->w, number))
		violate(&c->w, "the unanimous proposal #%u failed", number);
}

void club_upgrade(struct club *c)
{
	struct world *w = &c->w;
	const struct actor *founder = c->people[0].key;
	const struct action upgrade = {
		ACTION_UPGRADE,
		.upgrade = {w->sequence->protocol, .height = w->height + 16}};
	const struct action protection =
		club_parameter("members.protection", 1);

	club_pass(c, club_propose(w, founder, TYPE_TECHNICAL, &upgrade));
	world_activate_upgrade(w);
	club_pass(c,
		  club_propose(w, founder, TYPE_CONSTITUTIONAL, &protection));
	world_wait(w, w->now_ms + world_param(w, PARAM_EPOCH_MS));
}
