/* Tests of the membership register with random transactions and with corrupt
 * records. */
#include "governance/members/records.h"
#include "tests/unit/support/members_fixture.h"

#include <stdlib.h>
#include <string.h>

#include "tests/unit/support/suite.h"

#define PEOPLE 40
#define BLOCKS 150

static unsigned seed;

static uint32_t below(uint32_t n)
{
	return (uint32_t)rand_r(&seed) % n;
}

static uint32_t somebody(void)
{
	return below(below(2) ? MEMBERS : PEOPLE);
}

/* Drafts, dates, awards and seats, while members' keys and status change. */
static struct payload any_proposal(uint32_t other)
{
	const struct action award = {
		ACTION_REPUTATION,
		.reputation = {account_key(other), CONTRIBUTION_RESEARCH, 7}};
	const struct action seat = {ACTION_VALIDATORS,
				    .validators = {account_key(other), 1}};
	struct payload p = submit();

	if (below(2))
		p = below(3) ? propose(TYPE_STANDARD, award)
			     : propose(TYPE_CONSTITUTIONAL, seat);
	p.submit.draft = below(3) == 0;
	p.submit.ends_ms = below(2) ? club->time_ms + 40000 : 0;
	return p;
}

static struct payload any_change(uint32_t proposal)
{
	const struct payload all[] = {
		{PAYLOAD_AMEND, .amend = {proposal, words("Again")}},
		{PAYLOAD_PUBLISH, .publish = {proposal}},
		{PAYLOAD_CANCEL, .cancel = {proposal}},
		{PAYLOAD_VETO, .veto = {proposal, words("No")}},
	};

	return all[below(4)];
}

static void send_any(void)
{
	static const char *const NAMES[] = {"", "Ann", "ANN",
					    "Ånn with a longer name"};
	uint32_t act = governance_register_count(gov()) - below(3);
	uint32_t proposal = governance_proposal_count(gov()) - below(3);
	uint32_t who = somebody(), other = somebody(), registrar = below(3);
	uint32_t stranger = MEMBERS + below(PEOPLE - MEMBERS);

	switch (below(21)) {
	case 0:
		club_apply(registrar, invite(stranger, 2));
		break;
	case 1:
		club_apply(registrar,
			   below(2) ? withdraw(stranger, 1) : exclude(other));
		break;
	case 2:
		club_apply(who, replace(below(4) ? 3 + other : who, stranger));
		break;
	case 3:
		club_apply(stranger,
			   accept_as(other + MEMBERS, NAMES[below(4)]));
		break;
	case 4:
		club_apply(who, below(2) ? guardians(other, 2, 1)
					 : name_is(NAMES[below(4)]));
		break;
	case 5:
		club_apply(who, below(8) ? object(act) : resign());
		break;
	case 6:
		club_apply(who, appeal(act - below(4)));
		break;
	case 7:
		club_apply(who,
			   below(2) ? delegate_to(other) : pay(other, TOKEN));
		break;
	case 8:
	case 9:
	case 10:
		club_apply(registrar, approve(act));
		break;
	case 11:
		club_apply(who, below(3) ? any_change(proposal)
					 : any_proposal(other));
		break;
	case 12:
		club_apply(other, link_wallet(other, below(4) > 0));
		club_apply(stranger, recover_by_wallet(3 + who, 3 + who));
		break;
	default:
		club_apply(who, ballot(proposal,
				       below(4) ? CHOICE_FOR : CHOICE_AGAINST));
	}
}

static void assert_electorates_stand(void)
{
	for (uint32_t n = 1; n <= governance_proposal_count(gov()); n++) {
		const struct proposal *p = proposal_of(n);
		struct tally_result result;
		unsigned __int128 sum = 0;

		if (p->state != STATE_VOTING)
			continue;
		for (uint32_t i = 0; i < governance_account_count(gov()); i++)
			sum += governance_ballot_weight(gov(), p, i);
		governance_evaluate(gov(), &result, p);
		assert_true(sum == result.base);
		assert_true(!governance_counts_heads(gov()) ||
			    sum == p->total.voters);
	}
}

static void assert_pending_are_listed(void)
{
	uint32_t next = governance_register_pending(gov());

	for (uint32_t n = governance_register_count(gov()); n > 0; n--) {
		if (!register_act_is_pending(act_of(n)))
			continue;
		assert_int_equal(next, n);
		next = act_of(n)->older;
	}
	assert_int_equal(next, 0);
}

static void live(void)
{
	const char *given = getenv("BCAI_SEED");

	seed = given ? (unsigned)strtoul(given, NULL, 10) : 1;
	for (int block = 0; block < BLOCKS; block++) {
		club_begin(below(40) ? below(4000) : MS_DAY);
		for (uint32_t i = below(24); i > 0; i--)
			send_any();
		club_end();
		assert_electorates_stand();
		assert_pending_are_listed();
	}
	assert_true(governance_register_count(gov()) > 10);
}

static void a_reloaded_one_member_one_vote_club_stays_equal(void **state)
{
	(void)state;
	live();
}

static void a_reloaded_token_weighted_club_stays_equal(void **state)
{
	(void)state;
	live();
}

/* ---- Corruption ---- */

static void make_records_of_each_kind(void)
{
	enact(invite(100, 3));
	assert_does(100, accept_as(200, "Zoë"));
	assert_does(200, guardians(4, 2, 2));
	enact(withdraw(101, 1));
	enact(replace(5, 205));
	club_wait(DELAY_MS);
	enact(exclude(6));
	open_vote(6, appeal(4));
	assert_does(7, resign());
	assert_does(0, invite(110, 2));
	enact(replace(8, 208));
	if (club_runs_version_9()) {
		assert_does(200, guardians(3, 1, 1));
		assert_does(4, replace(4, 204));
	}
	qsort(club->disk.records, club->disk.count, sizeof(struct record),
	      record_compare);
}

/* Such a ballot stays on the disk, but is no part of the state. */
static bool is_closed_ballot(const struct record *r)
{
	return r->key[0] == 'B' &&
	       proposal_of(r->key[4])->state != STATE_VOTING;
}

/* A state that loads must also be able to apply further blocks. */
static enum err load_without(const struct record *missing)
{
	struct ledger *l = ledger_open(&club->hash, &club->genesis);
	struct ledger_block next = *ledger_last_block(club->l);
	enum err err = ERR_OK;

	for (size_t i = 0; !err && i < club->disk.count; i++) {
		const struct record *r = &club->disk.records[i];

		if (r != missing && !is_closed_ballot(r) &&
		    !is_retired(&club->disk, r))
			err = ledger_load(l, key_of(r), value_of(r), NULL);
	}
	if (!err)
		err = ledger_load_finish(l, NULL);
	if (!err) {
		next.height++;
		next.time_ms += MS_HOUR;
		ledger_block_begin(l, &next);
		assert_true(ledger_work_some(l, UINT32_MAX));
	}
	ledger_free(&l);
	return err;
}

static void a_missing_or_truncated_record_is_refused(void **state)
{
	(void)state;
	make_records_of_each_kind();
	assert_int_equal(load_without(NULL), ERR_OK);
	for (size_t i = 0; i < club->disk.count; i++) {
		struct record *r = &club->disk.records[i];
		size_t size = r->value_size, loaded = 0;

		if (!strchr("AGKPag", r->key[0]))
			continue;
		assert_int_equal(load_without(r), ERR_DATA_DAMAGED);
		for (r->value_size = 0; r->value_size < size; r->value_size++)
			loaded += load_without(NULL) != ERR_DATA_DAMAGED;
		/* Without the optional fields of version 9, these two are valid
		 * records of an earlier version. */
		assert_in_range(loaded, 0,
				club_runs_version_9() &&
					strchr("Pa", r->key[0]));
	}
}

/* Not every change is detectable from the records: any timestamp is valid. */
static void a_changed_byte_is_refused_or_harmless(void **state)
{
	unsigned refused = 0, all = 0;

	(void)state;
	make_records_of_each_kind();
	for (size_t i = 0; i < club->disk.count; i++) {
		struct record *r = &club->disk.records[i];

		if (!strchr("Aag", r->key[0]) ||
		    (r->key[0] == 'A' && r->key[4] < MEMBERS))
			continue;
		for (size_t at = 0; at < 2 * r->value_size; at++, all++) {
			uint8_t bit = at % 2 ? 0x40 : 1;

			r->value[at / 2] ^= bit;
			refused += load_without(NULL) == ERR_DATA_DAMAGED;
			r->value[at / 2] ^= bit;
		}
	}
	assert_true(refused > all / 2);
}

static struct record *record_of(uint8_t kind, uint32_t number)
{
	struct record *r = club->disk.records;

	while (r->key[0] != kind || r->key[4] != number)
		r++;
	return r;
}

/* Load the state with this act in place of the stored one. */
static enum err load_with_act(const struct register_act *a)
{
	struct record *r = record_of('a', a->number), kept = *r;
	uint8_t value[512];
	struct writer w;
	enum err err;

	writer_init(&w, value, sizeof(value));
	register_act_record_write(&w, a);
	r->value = value;
	r->value_size = w.size;
	err = load_without(NULL);
	*r = kept;
	return err;
}

#define assert_act_is_refused(number, change)                                  \
	do {                                                                   \
		struct register_act a = *act_of(number);                       \
                                                                               \
		assert_int_equal(load_with_act(&a), ERR_OK);                   \
		change;                                                        \
		assert_int_equal(load_with_act(&a), ERR_DATA_DAMAGED);         \
	} while (0)

static void impossible_fields_of_an_act_are_refused(void **state)
{
	enum { INVITE = 1, DONE = 3, PENDING = 7, OWN = 8 };
	const struct guardian_set unknown = {1, 1, {99}}, self = {1, 1, {8}};

	(void)state;
	make_records_of_each_kind();
	assert_act_is_refused(INVITE, a.has_guardians = true);
	assert_act_is_refused(INVITE, a.is_contested = true);
	assert_act_is_refused(INVITE, a.not_registrars = 4);
	assert_act_is_refused(DONE, a.has_guardians = false);
	assert_act_is_refused(DONE, a.appeal_until_ms = 0);
	assert_act_is_refused(DONE, a.new_key = a.old_key);
	assert_act_is_refused(PENDING, a.is_own = true);
	assert_act_is_refused(PENDING, a.holds_seat = true);
	assert_act_is_refused(PENDING, a.guardians = unknown);
	assert_act_is_refused(PENDING, a.guardians = self);
	assert_act_is_refused(PENDING, a.guardians.threshold = 1);
	assert_act_is_refused(OWN, a.old_key = account_key(5));
}

/* Load the state with one byte changed, counted from the end of a record. */
static enum err load_with_byte(struct record *r, size_t from_end, uint8_t byte)
{
	uint8_t *at = &r->value[r->value_size - from_end], kept = *at;
	enum err err;

	*at = byte;
	err = load_without(NULL);
	*at = kept;
	return err;
}

static void impossible_times_of_an_account_are_refused(void **state)
{
	const size_t time_bytes = 6;
	struct record *r;

	(void)state;
	carry_through(exclude(7));
	open_vote(7, appeal(1));
	for (uint32_t who = 0; who < 3; who++)
		assert_does(who, ballot(1, CHOICE_FOR));
	club_wait(15 * MS_SECOND);
	open_vote(0, submit());
	see_out(1);
	assert_does(4, guardians(5, 1, 1));
	assert_does(4, guardians(6, 1, 1));
	qsort(club->disk.records, club->disk.count, sizeof(struct record),
	      record_compare);

	/* This record ends with the previous guardians: 1, 1, account 5. */
	r = record_of('A', 4);
	assert_int_equal(load_with_byte(r, 1, 7), ERR_OK);
	assert_int_equal(load_with_byte(r, 1, 4), ERR_DATA_DAMAGED);
	assert_int_equal(load_with_byte(r, 1, 99), ERR_DATA_DAMAGED);
	assert_int_equal(load_with_byte(r, 2, 0), ERR_DATA_DAMAGED);
	assert_int_equal(load_with_byte(r, 2, 2), ERR_DATA_DAMAGED);

	/* This one ends with the standing and time that proposal 2 sees. */
	r = record_of('A', 7);
	assert_int_equal(r->value[r->value_size - time_bytes - 1],
			 MEMBER_EXCLUDED);
	assert_int_equal(load_with_byte(r, time_bytes + 1, MEMBER_ACTIVE),
			 ERR_DATA_DAMAGED);
	assert_int_equal(load_with_byte(r, time_bytes + 1, MEMBER_WITHDRAWN),
			 ERR_DATA_DAMAGED);
}

TEST_SUITE(test_register_records)
{
	const struct CMUnitTest tests[] = {
		HEADS(a_reloaded_one_member_one_vote_club_stays_equal),
		TOKENS(a_reloaded_token_weighted_club_stays_equal),
		HEADS(a_missing_or_truncated_record_is_refused),
		HEADS(a_changed_byte_is_refused_or_harmless),
		HEADS_IN(9, impossible_fields_of_an_act_are_refused),
		HEADS_IN(9, impossible_times_of_an_account_are_refused),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
