/* Tests of the membership register with random transactions and with corrupt
 * records. */
#include "tests/unit/support/members_fixture.h"

#include <stdlib.h>
#include <string.h>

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

	switch (below(20)) {
	case 0:
		club_apply(registrar, invite(stranger, 2));
		break;
	case 1:
		club_apply(registrar,
			   below(2) ? withdraw(stranger, 1) : exclude(other));
		break;
	case 2:
		club_apply(who, replace(3 + other, stranger));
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
	const char *given = getenv("BCAI_TEST_SEED");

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
	qsort(club->disk.records, club->disk.count, sizeof(struct record),
	      record_compare);
}

/* A state that loads must also be able to apply further blocks. */
static enum err load_without(const struct record *missing)
{
	struct ledger *l = ledger_open(&club->hash, &club->genesis);
	struct ledger_block next = *ledger_last_block(club->l);
	enum err err = ERR_OK;

	for (size_t i = 0; !err && i < club->disk.count; i++) {
		const struct record *r = &club->disk.records[i];

		if (r != missing)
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
		size_t size = r->value_size;

		if (!strchr("AGKPag", r->key[0]))
			continue;
		assert_int_equal(load_without(r), ERR_DATA_DAMAGED);
		for (r->value_size = 0; r->value_size < size; r->value_size++)
			assert_int_equal(load_without(NULL), ERR_DATA_DAMAGED);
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

int main(void)
{
	const struct CMUnitTest tests[] = {
		HEADS(a_reloaded_one_member_one_vote_club_stays_equal),
		TOKENS(a_reloaded_token_weighted_club_stays_equal),
		HEADS(a_missing_or_truncated_record_is_refused),
		HEADS(a_changed_byte_is_refused_or_harmless),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
