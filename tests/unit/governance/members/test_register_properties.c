/* Seeded property tests of the membership register in a one-member-one-vote
 * network. The fixture also checks that a reloaded state continues identically.
 *
 * BCAI_SEED sets the seed of the first run, and REGISTER_RUNS the number of
 * runs. Each further run uses the next seed. */
#include "tests/unit/support/members_fixture.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "tests/unit/support/suite.h"

#define FIRST_KEY    2000 /* of those that are not in the genesis */
#define PEOPLE_MAX   64
#define VOTES_MAX    256
#define STEPS	     900
#define PROBATION_MS 40000
#define NOBODY	     UINT32_MAX

static unsigned chance;
static uint32_t next_key;

static uint32_t below(uint32_t n)
{
	return (uint32_t)rand_r(&chance) % n;
}

static unsigned setting(const char *name, unsigned otherwise)
{
	const char *given = getenv(name);

	return given ? (unsigned)strtoul(given, NULL, 10) : otherwise;
}

/* The fixture's teardown closes the last club, also after a failure. */
static void run_seeds(void (*run)(void), unsigned runs)
{
	const unsigned first = setting("BCAI_SEED", 1);

	club_reload_interval = 7;
	for (unsigned i = 0; i < setting("REGISTER_RUNS", runs); i++) {
		if (i > 0)
			club_close(NULL);
		chance = first + i;
		next_key = FIRST_KEY;
		printf("BCAI_SEED=%u\n", chance);
		fflush(stdout);
		club_plan(9);
		genesis_preset_members(&club->genesis);
		run();
	}
}

static uint32_t number_of(const struct public_key *key)
{
	uint32_t who = 0;

	while (!is_key_of(key, who))
		who = who + 1 == MEMBERS ? FIRST_KEY : who + 1;
	return who;
}

/* One of the latest few of `count` numbered things. */
static uint32_t recent(uint32_t count, uint32_t few)
{
	return count - below(count < few ? count + 1 : few);
}

/* ---- The model ----
 * It learns from the node only which acts were executed or undone, and which
 * transactions were accepted. It derives the rest from the specification. */

struct link {
	uint32_t key;
	uint32_t act;	      /* the replacement that introduced it, or 0 */
	uint64_t recovery_ms; /* 0 unless others chose the key */
};

struct person {
	enum member_state standing;
	uint32_t invitation; /* key */
	uint32_t invited_by, removed_by;
	uint64_t expires_ms, joined_ms;
	uint64_t
		disputed_ms; /* a removal that is ignored from this time back */
	uint64_t handover_height; /* when another holder last got the account */
	struct link keys[LIMIT_FORMER_KEYS + 1]; /* without revoked ones */
	uint32_t key_count;
	uint32_t delegate;
	uint64_t delegate_recovery_ms; /* of the key that delegated */
};

struct poll {
	uint64_t electorate_ms; /* 0: an ordinary vote */
	uint64_t height;	/* of the snapshot; 0 before */
	bool is_eligible[PEOPLE_MAX];
	uint32_t delegate[PEOPLE_MAX];
	enum choice choice[PEOPLE_MAX]; /* 0: no ballot */
};

static struct model {
	struct person people[PEOPLE_MAX];
	uint32_t count;
	struct poll polls[VOTES_MAX];
	uint32_t person_of[FIRST_KEY + STEPS + 1]; /* by key */
	bool was_done[STEPS + 1];		   /* by act */
	uint32_t invitation_of[STEPS + 1];	   /* by act */
} model;

/* Ballots that the runs together have accepted. */
static struct {
	unsigned former_keys, removed, invited, delegated, wallets;
} seen;

static uint32_t current_key(const struct person *x)
{
	return x->keys[x->key_count - 1].key;
}

static void add_person(uint32_t key, struct person x)
{
	x.keys[0].key = x.invitation = key;
	x.key_count = 1;
	x.delegate = NOBODY;
	model.person_of[key] = model.count;
	model.people[model.count++] = x;
}

static struct person *person_with(const struct public_key *key)
{
	return &model.people[model.person_of[number_of(key)]];
}

static struct person *subject_of(const struct register_act *a)
{
	if (a->member == NO_ACCOUNT)
		return &model.people[model.person_of
					     [model.invitation_of[a->number]]];
	return person_with(&governance_account(gov(), a->member)->key);
}

static void remove_person(struct person *x, enum member_state standing,
			  uint32_t act, uint64_t disputed_ms)
{
	x->standing = standing;
	x->removed_by = act;
	x->disputed_ms = disputed_ms;
}

static uint64_t last_recovery_ms(const struct person *x)
{
	uint64_t time_ms = 0;

	for (uint32_t i = 0; i < x->key_count; i++)
		if (x->keys[i].recovery_ms > 0)
			time_ms = x->keys[i].recovery_ms;
	return time_ms;
}

static void model_execute(const struct register_act *a, uint64_t height)
{
	struct person *x = subject_of(a);
	const bool by_others = a->author != a->member || a->by_wallet;

	if (a->kind == REGISTER_INVITE) {
		add_person(model.invitation_of[a->number],
			   (struct person){MEMBER_INVITED,
					   .invited_by = a->number,
					   .expires_ms = a->expires_ms});
	} else if (a->kind == REGISTER_REPLACE) {
		x->keys[x->key_count++] =
			(struct link){number_of(&a->new_key), a->number,
				      by_others ? club->time_ms : 0};
		seen.wallets += a->by_wallet;
		if (by_others)
			x->handover_height = height;
	} else if (a->kind == REGISTER_EXCLUDE) {
		remove_person(x, MEMBER_EXCLUDED, a->number, club->time_ms);
	} else if (a->kind == REGISTER_LEAVE) {
		remove_person(x, MEMBER_LEFT, a->number, last_recovery_ms(x));
	} else if (x->standing == MEMBER_INVITED) {
		remove_person(x, MEMBER_WITHDRAWN, a->number, 0);
	}
}

static void model_undo(const struct register_act *a, uint64_t height)
{
	struct person *x = subject_of(a);

	if (a->kind == REGISTER_INVITE) {
		remove_person(x,
			      x->joined_ms ? MEMBER_EXCLUDED : MEMBER_WITHDRAWN,
			      a->number, 0);
	} else if (a->kind == REGISTER_REPLACE) {
		do
			assert_true(x->key_count > 1);
		while (x->keys[--x->key_count].act != a->number);
		x->handover_height = height;
	} else if (x->removed_by == a->number) {
		remove_person(x,
			      a->kind == REGISTER_WITHDRAW ? MEMBER_INVITED
							   : MEMBER_ACTIVE,
			      0, 0);
	}
}

static bool is_eligible(const struct person *x, const struct poll *v)
{
	if (v->electorate_ms == 0)
		return x->standing == MEMBER_ACTIVE ||
		       (x->standing == MEMBER_INVITED &&
			x->expires_ms > club->time_ms);
	return x->joined_ms < v->electorate_ms &&
	       (x->standing == MEMBER_ACTIVE ||
		x->disputed_ms >= v->electorate_ms);
}

/* The only key that can cast the person's ballot now, or NOBODY. */
static uint32_t voting_key(uint32_t person, const struct poll *v)
{
	const struct person *x = &model.people[person];

	if (!v->is_eligible[person] || (x->invited_by > 0 && x->joined_ms == 0))
		return NOBODY;
	if (v->electorate_ms == 0)
		return x->handover_height < v->height ? current_key(x) : NOBODY;
	for (uint32_t i = 1; i < x->key_count; i++)
		if (x->keys[i].recovery_ms >= v->electorate_ms)
			return x->keys[i - 1].key;
	return current_key(x);
}

static void take_snapshot(struct poll *v, uint64_t height)
{
	v->height = height;
	for (uint32_t i = 0; i < model.count; i++) {
		v->is_eligible[i] = is_eligible(&model.people[i], v);
		v->delegate[i] = model.people[i].delegate;
		if (v->electorate_ms > 0 &&
		    model.people[i].delegate_recovery_ms >= v->electorate_ms)
			v->delegate[i] = NOBODY;
	}
}

/* Give each eligible person's one vote to one choice at most. */
static void assert_recount(const struct proposal *p, const struct poll *v)
{
	uint64_t own[CHOICES] = {0}, delegated[CHOICES] = {0}, total = 0;

	for (uint32_t i = 0; i < model.count; i++) {
		uint32_t at = i;

		if (!v->is_eligible[i])
			continue;
		total++;
		for (uint32_t hop = 0;
		     hop < p->rules.depth && at != NOBODY && !v->choice[at];
		     hop++)
			at = v->delegate[at];
		if (at != NOBODY && v->choice[at])
			(at == i ? own : delegated)[v->choice[at] - 1]++;
	}
	assert_int_equal(p->total.voters, total);
	assert_int_equal(p->total.power.tokens, total);
	for (uint32_t c = 0; c < CHOICES; c++) {
		assert_int_equal(p->tally.choice[c].power.tokens, own[c]);
		assert_int_equal(p->tally.carried[c].tokens, delegated[c]);
		seen.delegated += delegated[c] > 0;
	}
}

/* A snapshot does not see the acts of its own block. */
static void follow_block(void)
{
	const uint64_t height = ledger_last_block(club->l)->height;

	for (uint32_t n = 1; n <= governance_proposal_count(gov()); n++) {
		if (proposal_of(n)->state != STATE_VOTING)
			continue;
		if (model.polls[n].height == 0)
			take_snapshot(&model.polls[n], height);
		assert_recount(proposal_of(n), &model.polls[n]);
	}
	for (size_t i = 0; i < club->up.event_count; i++) {
		const struct governance_event *e = &club->up.events[i];

		if (e->kind != EVENT_REGISTER)
			continue;
		if (e->amount == REGISTER_DONE) {
			model.was_done[e->from] = true;
			model_execute(act_of(e->from), height);
		} else if (e->amount == REGISTER_OVERTURNED &&
			   model.was_done[e->from]) {
			model_undo(act_of(e->from), height);
		}
	}
}

/* ---- Random transactions: each function makes at most one block ---- */

static uint32_t anybody(void)
{
	return below(model.count);
}

/* Often the current key, and sometimes any key that was meant for the person.
 */
static uint32_t some_key(uint32_t person)
{
	const struct person *x = &model.people[person];
	uint32_t key = current_key(x);

	if (below(2))
		return key;
	if (below(2))
		return x->keys[below(x->key_count)].key;
	for (uint32_t k = FIRST_KEY; k < next_key; k++)
		if (model.person_of[k] == person && below(2))
			key = k;
	return key;
}

static uint32_t fresh_key(uint32_t person)
{
	model.person_of[next_key] = person;
	return next_key++;
}

static uint32_t some_registrar(void)
{
	return current_key(&model.people[below(3)]);
}

static void send_invitation_act(void)
{
	const struct person *x = &model.people[anybody()];
	const bool invites = x->standing != MEMBER_INVITED;
	uint32_t key = invites ? fresh_key(0) : x->invitation;

	model.invitation_of[governance_register_count(gov()) + 1] = key;
	club_send(some_registrar(),
		  invites ? invite(key, 1) : withdraw(key, 1));
}

static void send_accept(void)
{
	const uint32_t person = recent(model.count - 1, 4);
	const uint32_t key = fresh_key(person);
	struct person *x = &model.people[person];

	if (club_send(x->invitation, accept_as(key, "")) != ERR_OK)
		return;
	assert_int_equal(x->standing, MEMBER_INVITED);
	x->standing = MEMBER_ACTIVE;
	x->joined_ms = club->time_ms;
	x->keys[0].key = key;
}

static void send_replacement(void)
{
	const struct register_act *a =
		act_of(recent(governance_register_count(gov()), 4));
	const uint32_t person = anybody(), old = some_key(person);
	const uint32_t authors[] = {old, some_registrar(),
				    some_key(below(MEMBERS))};

	if (a && a->state == REGISTER_OBJECTED)
		club_send(authors[1 + below(2)],
			  replace(number_of(&a->old_key),
				  number_of(&a->new_key)));
	else
		club_send(authors[below(3)], replace(old, fresh_key(person)));
}

static void send_by_wallet(void)
{
	const uint32_t person = anybody(), key = some_key(person);

	if (below(2))
		club_send(key, link_wallet(person, below(8) > 0));
	else
		club_send(fresh_key(person), recover_by_wallet(key, person));
}

static void send_about_act(void)
{
	const uint32_t act = recent(governance_register_count(gov()), 3);
	const struct register_act *a = act_of(act);

	if (a && a->kind == REGISTER_REPLACE && below(4) == 0)
		club_send(current_key(subject_of(a)), object(act));
	else
		club_send(below(4) ? some_registrar()
				   : some_key(below(MEMBERS)),
			  approve(act));
}

static void send_proposal(void)
{
	const uint32_t act = recent(governance_register_count(gov()), 8);
	const struct register_act *a = below(3) ? act_of(act) : NULL;
	const bool on_register = a || below(3) == 0;
	struct payload p = submit();
	uint32_t who = some_key(anybody());

	if (a)
		p = appeal(act);
	else if (on_register)
		p = set_parameter(TYPE_CONSTITUTIONAL, "register.max_per_epoch",
				  1000 + below(100));
	if (a && a->kind == REGISTER_REPLACE && below(2))
		who = number_of(&a->old_key);
	if (club_send(who, p) == ERR_OK && on_register)
		model.polls[governance_proposal_count(gov())].electorate_ms =
			(a ? a->created_ms : club->time_ms) - PROBATION_MS;
}

static void send_delegation(void)
{
	const uint32_t person = anybody(), to = anybody();

	if (club_send(current_key(&model.people[person]),
		      delegate_to(current_key(&model.people[to]))) != ERR_OK)
		return;
	model.people[person].delegate = to;
	model.people[person].delegate_recovery_ms =
		last_recovery_ms(&model.people[person]);
}

static void send_ballot(void)
{
	const uint32_t n = recent(governance_proposal_count(gov()), 5);
	const uint32_t person = anybody(), key = some_key(person);
	const enum choice choice = below(4) ? CHOICE_FOR : CHOICE_AGAINST;
	const struct person *x = &model.people[person];
	struct poll *v = &model.polls[n];
	const bool may_vote = n > 0 && proposal_of(n)->state == STATE_VOTING &&
			      voting_key(person, v) == key;

	assert_int_equal(club_send(key, ballot(n, choice)) == ERR_OK, may_vote);
	if (!may_vote)
		return;
	v->choice[person] = choice;
	seen.former_keys += key != current_key(x);
	seen.removed += x->standing != MEMBER_ACTIVE && v->electorate_ms > 0;
	seen.invited += x->joined_ms >= proposal_of(n)->voting_start_ms;
}

static void send_any(void)
{
	const uint32_t kind = below(42), who = some_key(anybody());

	if (kind < 2)
		send_invitation_act();
	else if (kind < 4)
		send_accept();
	else if (kind < 7)
		send_replacement();
	else if (kind < 8)
		club_send(some_registrar(), exclude(who));
	else if (kind < 9)
		club_send(who, below(4) ? guardians(below(MEMBERS), 1, 1)
					: resign());
	else if (kind < 16)
		send_about_act();
	else if (kind < 19)
		send_proposal();
	else if (kind < 20)
		send_delegation();
	else if (kind < 24)
		club_wait(MS_SECOND * (uint64_t)below(5));
	else if (kind < 26)
		send_by_wallet();
	else
		send_ballot();
}

static void run_against_model(void)
{
	uint64_t *value = club->genesis.governance.value;

	value[PARAM_REGISTER_PROBATION_MS] = PROBATION_MS;
	value[PARAM_REGISTER_APPEAL_MS] = PROBATION_MS;
	value[PARAM_INVITATION_EXPIRY_MS] = PROBATION_MS;
	value[PARAM_EPOCH_MS] = 10 * MS_SECOND;
	world_start(club);
	memset(&model, 0, sizeof(model));
	for (uint32_t who = 0; who < MEMBERS; who++)
		add_person(who, (struct person){MEMBER_ACTIVE});
	for (uint32_t step = 0; step < STEPS && model.count < PEOPLE_MAX / 2;
	     step++) {
		send_any();
		follow_block();
	}
}

static void every_vote_counts_each_person_once(void **state)
{
	(void)state;
	run_seeds(run_against_model, 12);
	printf("ballots of former keys: %u, of removed members: %u, of late "
	       "acceptances: %u\n",
	       seen.former_keys, seen.removed, seen.invited);
	/* A single run need not reach every case. */
	if (!getenv("REGISTER_RUNS"))
		assert_true(seen.former_keys && seen.removed && seen.invited &&
			    seen.delegated && seen.wallets);
}

/* ---- A minority with all registrar seats ----
 * Members 0 to 3 control every key that is not in the genesis. The other five
 * members use only their own keys. */

#define MINORITY 4
#define ROUNDS	 10

static uint32_t victim(void)
{
	return MINORITY + below(MEMBERS - MINORITY);
}

static uint32_t key_of_account(uint32_t account)
{
	return number_of(&governance_account(gov(), account)->key);
}

static uint32_t hostile_key(void)
{
	const uint32_t account = below(governance_account_count(gov()));
	const uint32_t key =
		account == index_of(VALIDATOR) ? 0 : key_of_account(account);

	return key >= FIRST_KEY ? key : below(MINORITY);
}

static void try_act(struct payload act)
{
	if (club_apply(0, act) == ERR_OK)
		club_apply(1, approve(governance_register_count(gov())));
}

static void attack_once(void)
{
	const uint32_t act = recent(governance_register_count(gov()), 6);
	const uint32_t who = hostile_key(), key = next_key++;
	const struct register_act *a = act_of(act);

	switch (below(11)) {
	case 0:
		try_act(invite(key, 1));
		club_apply(key, accept_as(next_key++, ""));
		break;
	case 1:
		try_act(exclude(key_of_account(victim())));
		break;
	case 2:
	case 3:
		try_act(replace(key_of_account(victim()), key));
		break;
	case 4:
		if (!a || a->kind != REGISTER_REPLACE)
			break;
		if (key_of_account(a->member) >= FIRST_KEY)
			club_apply(key_of_account(a->member), object(act));
		try_act(replace(number_of(&a->old_key),
				number_of(&a->new_key)));
		break;
	case 5:
		if (who >= FIRST_KEY)
			club_apply(who,
				   below(3) ? resign() : replace(who, key));
		break;
	case 6:
		club_apply(who, below(2) ? delegate_to(0) : guardians(3, 1, 1));
		break;
	case 7:
		club_apply(3, replace(key_of_account(victim()), key));
		break;
	case 8:
		club_apply(who, appeal(act));
		break;
	case 9:
		club_apply(who, link_wallet(key, true));
		if (who >= FIRST_KEY)
			club_apply(key, recover_by_wallet(who, key));
		break;
	default:
		club_apply(who, set_parameter(TYPE_CONSTITUTIONAL,
					      "register.probation_ms", 0));
	}
}

/* The majority supports every appeal and rejects everything else. The minority
 * votes the other way, with every key that it has. */
static void cast_ballots(uint32_t n)
{
	const bool is_appeal = proposal_of(n)->appeals > 0;
	const enum choice fair = is_appeal ? CHOICE_FOR : CHOICE_AGAINST;
	const enum choice hostile = is_appeal ? CHOICE_AGAINST : CHOICE_FOR;

	if (proposal_of(n)->state != STATE_VOTING ||
	    governance_ballot_of(gov(), n, MINORITY, NULL))
		return;
	for (uint32_t who = MINORITY; who < MEMBERS; who++)
		assert_int_equal(club_apply(who, ballot(n, fair)), ERR_OK);
	for (uint32_t who = 0; who < MINORITY; who++)
		club_apply(who, ballot(n, hostile));
	for (uint32_t who = FIRST_KEY; who < next_key; who++)
		club_apply(who, ballot(n, hostile));
	assert_int_equal(proposal_of(n)->tally.choice[fair - 1].voters,
			 MEMBERS - MINORITY);
	assert_int_equal(proposal_of(n)->total.voters, MEMBERS);
}

static void defend(bool appeals)
{
	for (uint32_t n = 1; n <= governance_proposal_count(gov()); n++)
		cast_ballots(n);
	for (uint32_t n = 1; appeals && n <= governance_register_count(gov());
	     n++) {
		const uint32_t member = act_of(n)->member;

		club_apply(member >= MINORITY && member < MEMBERS ? member
								  : victim(),
			   appeal(n));
	}
}

static void run_attack(void)
{
	const uint32_t first_appeal = below(ROUNDS + 1);

	world_start(club);
	/* Restoring a key, then the membership, and then undoing an invitation
	 * takes three votes in a row. */
	for (uint32_t round = 0; round < ROUNDS + 30; round++) {
		club_begin(4 * MS_SECOND);
		for (uint32_t i = 0; round < ROUNDS && i < 8; i++)
			attack_once();
		defend(round >= first_appeal);
		club_end();
	}
	for (uint32_t who = MINORITY; who < MEMBERS; who++) {
		assert_int_equal(key_of_account(who), who);
		assert_int_equal(state_of(who), MEMBER_ACTIVE);
	}
	assert_int_equal(governance_total(gov())->voters, MEMBERS);
	assert_int_equal(governance_register_pending(gov()), 0);
}

static void a_majority_that_appeals_keeps_its_votes(void **state)
{
	(void)state;
	run_seeds(run_attack, 12);
}

TEST_SUITE(test_register_properties)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test_teardown(every_vote_counts_each_person_once,
					  club_close),
		cmocka_unit_test_teardown(
			a_majority_that_appeals_keeps_its_votes, club_close),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
