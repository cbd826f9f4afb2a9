/* Tests of evidence in governance. A validator that is proven to have
 * equivocated is removed unless the others need it. Evidence that proves
 * nothing new changes nothing. */
#include "tests/unit/support/validators_fixture.h"

#include "base/protocol.h"
#include "governance/internal.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdlib.h>
#include <string.h>

#include <cmocka.h>

#include "tests/unit/support/suite.h"

/* Evidence in the format of this test's stub verifier. */
struct piece {
	struct charge charge;
	bool is_forged;
};

static bool read_piece(struct charge *out, struct bytes raw, uint32_t protocol)
{
	(void)protocol;
	if (raw.size != sizeof(struct piece))
		return false;
	*out = ((const struct piece *)(const void *)raw.data)->charge;
	return true;
}

static uint32_t judged;

static bool piece_holds(const struct hash *genesis,
			const struct validator_set *set, struct bytes raw)
{
	const struct piece *p = (const void *)raw.data;

	assert_memory_equal(genesis, &test_genesis, sizeof(*genesis));
	assert_int_equal(set->epoch, p->charge.epoch);
	judged++;
	return !p->is_forged;
}

static const struct judge JUDGE = {.read = read_piece, .holds = piece_holds};

static void start(struct net *t, uint32_t validators, uint32_t down)
{
	net_init(t, validators, PROTOCOL_VALIDATOR_CHANGES);
	governance_set_judge(t->n.g, &JUDGE);
	net_rounds(t, ROUNDS, down);
}

static uint32_t account_of(const struct net *t, uint32_t validator)
{
	struct public_key key = validator_key_of(validator);
	uint32_t account;

	assert_true(governance_find_account(t->n.g, &account, &key));
	return account;
}

/* Within a block. */
static enum err bring(struct net *t, uint32_t account, const struct piece *what)
{
	const struct payload p = {
		.kind = PAYLOAD_EVIDENCE,
		.evidence.raw = {(const uint8_t *)what, sizeof(*what)},
	};

	return gov_apply(&t->n, account, &p, NULL);
}

static struct piece piece_of(uint32_t epoch, uint32_t place)
{
	struct piece p;

	memset(&p, 0, sizeof(p));
	p.charge = (struct charge){
		.epoch = epoch, .place = place, .view = 7, .kind = 2};
	return p;
}

/* In a block of its own, by validator 0. */
static enum err accuse(struct net *t, uint32_t epoch, uint32_t place)
{
	const struct piece p = piece_of(epoch, place);
	enum err err;

	net_begin(t, 0);
	err = bring(t, account_of(t, 0), &p);
	net_end(t);
	return err;
}

static uint64_t planned(const struct net *t, uint32_t validator)
{
	struct public_key key = validator_key_of(validator);

	return validator_plan_weight(&governance_settings(t->n.g)->validators,
				     &key);
}

static const struct offence *offence(const struct net *t, uint32_t validator)
{
	struct public_key key = validator_key_of(validator);

	return governance_offence(t->n.g, &key);
}

static uint32_t alerts_of(const struct net *t, enum detector kind)
{
	uint32_t found = 0;

	for (uint32_t i = 1; i <= governance_alert_count(t->n.g); i++)
		found += governance_alert(t->n.g, i)->kind == kind;
	return found;
}

static void turn(struct net *t)
{
	assert_non_null(governance_next_validators(t->n.g));
	t->epoch++;
	net_begin(t, 0);
	net_end(t);
}

static void an_equivocator_is_removed_one_epoch_later(void **state)
{
	const struct alert *a;
	struct net t;

	(void)state;
	start(&t, 4, NOBODY);
	assert_int_equal(accuse(&t, 0, 1), ERR_OK);
	assert_int_equal(planned(&t, 1), 0);
	assert_int_equal(next_weight(&t, 1), 0);
	assert_int_equal(next_weight(&t, 2), 100);
	assert_int_equal(offence(&t, 1)->out, 1);
	assert_int_equal(alerts_of(&t, DETECT_NEEDED), 0);
	assert_int_equal(alerts_of(&t, DETECT_REMOVED), 1);
	a = governance_alert(t.n.g, governance_alert_count(t.n.g));
	assert_int_equal(a->account[0], account_of(&t, 1));
	assert_true(a->figure[0] == 0 && a->figure[1] == 7 &&
		    a->figure[2] == 2 && a->figure[3] == 1);
	turn(&t);
	assert_int_equal(governance_validators(t.n.g, 1)->count, 3);
	net_fini(&t);
}

/* The set without the offender has lapsed, and no other set is usable yet. */
static void a_removal_persists_when_the_next_set_lapses(void **state)
{
	struct net t;

	(void)state;
	start(&t, 4, NOBODY);
	assert_int_equal(accuse(&t, 0, 1), ERR_OK);
	net_rounds(&t, ROUNDS, 2);
	t.n.time_ms = governance_next_until_ms(t.n.g);
	net_begin(&t, 0);
	net_end(&t);
	assert_null(governance_next_validators(t.n.g));
	assert_int_equal(offence(&t, 1)->out, 1);
	assert_int_equal(map_try_load(&t.map, t.n.g), ERR_OK);
	assert_int_equal(accuse(&t, 0, 1), ERR_NOT_VALIDATOR);
	net_begin(&t, 2);
	net_end(&t);
	assert_int_equal(next_weight(&t, 1), 0);
	turn(&t);
	assert_int_equal(governance_validators(t.n.g, 1)->count, 3);
	net_fini(&t);
}

/* The offender is elected again before another set is built. The current set
 * then becomes the next set again, and the validator is accountable again from
 * that epoch on. */
static void an_offender_elected_again_is_accountable_again(void **state)
{
	struct net t;

	(void)state;
	start(&t, 4, NOBODY);
	assert_int_equal(accuse(&t, 0, 1), ERR_OK);
	t.n.time_ms = governance_next_until_ms(t.n.g);
	net_decide(&t, 1, 100);
	assert_int_equal(next_weight(&t, 1), 100);
	assert_int_equal(accuse(&t, 0, 1), ERR_NOT_VALIDATOR);
	assert_int_equal(map_try_load(&t.map, t.n.g), ERR_OK);
	turn(&t);
	assert_int_equal(accuse(&t, 0, 1), ERR_NOT_VALIDATOR);
	net_rounds(&t, 1, NOBODY);
	assert_null(governance_next_validators(t.n.g));
	/* It has moved to the end of the plan. */
	assert_int_equal(accuse(&t, 1, 3), ERR_OK);
	assert_int_equal(next_weight(&t, 1), 0);
	assert_int_equal(offence(&t, 1)->out, 2);
	net_fini(&t);
}

static void a_needed_offender_stays_until_others_have_joined(void **state)
{
	struct net t;

	(void)state;
	start(&t, 4, 2);
	assert_int_equal(accuse(&t, 0, 1), ERR_OK);
	net_rounds(&t, 2, 2);
	assert_int_equal(planned(&t, 1), 100);
	assert_int_equal(offence(&t, 1)->out, 0);
	assert_null(governance_next_validators(t.n.g));
	assert_int_equal(alerts_of(&t, DETECT_NEEDED), 1);
	assert_int_equal(alerts_of(&t, DETECT_REMOVED), 0);
	assert_int_equal(accuse(&t, 0, 1), ERR_WRONG_STATE);

	net_begin(&t, 2);
	net_end(&t);
	assert_int_equal(planned(&t, 1), 0);
	assert_int_equal(next_weight(&t, 2), 100);
	assert_int_equal(offence(&t, 1)->out, 1);
	assert_int_equal(alerts_of(&t, DETECT_REMOVED), 1);
	net_fini(&t);
}

static void a_usable_set_remains_if_all_have_equivocated(void **state)
{
	struct net t;

	(void)state;
	start(&t, 3, NOBODY);
	net_begin(&t, 0);
	for (uint32_t i = 0; i < 3; i++) {
		const struct piece p = piece_of(0, (i + 1) % 3);

		assert_int_equal(bring(&t, account_of(&t, i), &p), ERR_OK);
	}
	net_end(&t);
	assert_int_equal(governance_next_validators(t.n.g)->count, 1);
	assert_int_equal(alerts_of(&t, DETECT_REMOVED), 2);
	assert_int_equal(alerts_of(&t, DETECT_NEEDED), 1);
	net_fini(&t);
}

static void evidence_that_proves_nothing_is_refused(void **state)
{
	static const struct {
		const char *name;
		uint32_t by; /* ALICE: not a validator */
		uint32_t epoch, place;
		bool is_forged;
		enum err expected;
	} CASES[] = {
		{"no validator brings it", NOBODY, 0, 1, false,
		 ERR_NOT_VALIDATOR},
		{"an epoch to come", 0, 1, 1, false, ERR_NOT_VALIDATOR},
		{"nobody's place", 0, 0, 4, false, ERR_NOT_VALIDATOR},
		{"the last place of all", 0, 0, UINT32_MAX, false,
		 ERR_NOT_VALIDATOR},
		{"it is out by vote", 0, 0, 3, false, ERR_NOT_VALIDATOR},
		{"not signed by it", 0, 0, 1, true, ERR_BAD_EVIDENCE},
		{"good", 0, 0, 1, false, ERR_OK},
	};
	struct payload p = {.kind = PAYLOAD_EVIDENCE,
			    .evidence.raw = text_of("no evidence")};
	struct net t;

	(void)state;
	start(&t, 4, NOBODY);
	net_begin(&t, 0);
	assert_int_equal(gov_apply(&t.n, account_of(&t, 0), &p, NULL),
			 ERR_MALFORMED);
	net_end(&t);
	net_decide(&t, 3, 0);
	for (size_t i = 0; i < sizeof(CASES) / sizeof(CASES[0]); i++) {
		struct piece what = piece_of(CASES[i].epoch, CASES[i].place);
		uint32_t before;

		what.is_forged = CASES[i].is_forged;
		net_begin(&t, 0);
		before = judged;
		if (bring(&t,
			  CASES[i].by == NOBODY ? ALICE
						: account_of(&t, CASES[i].by),
			  &what) != CASES[i].expected)
			fail_msg("%s: %s", CASES[i].name, t.n.text.text);
		/* Signatures are expensive, so they are verified last. */
		assert_int_equal(judged - before,
				 CASES[i].expected != ERR_NOT_VALIDATOR);
		net_end(&t);
		assert_int_equal(offence(&t, 1) != NULL,
				 CASES[i].expected == ERR_OK);
	}
	net_fini(&t);
}

/* Earlier protocol versions had no penalties. */
static void evidence_from_an_earlier_version_has_no_effect(void **state)
{
	struct piece what = piece_of(0, 1);
	struct net t;

	(void)state;
	start(&t, 4, NOBODY);
	governance_founded_with(t.n.g, PROTOCOL_VALIDATOR_CHANGES - 1);
	net_begin(&t, 0);
	assert_int_equal(bring(&t, account_of(&t, 0), &what),
			 ERR_NOT_VALIDATOR);
	governance_founded_with(t.n.g, PROTOCOL_VALIDATOR_CHANGES);
	assert_int_equal(bring(&t, account_of(&t, 2), &what), ERR_OK);
	net_end(&t);
	net_fini(&t);
}

static void a_sender_gets_one_piece_of_evidence_per_block(void **state)
{
	struct piece what = piece_of(0, 1);
	struct net t;

	(void)state;
	start(&t, 4, NOBODY);
	what.is_forged = true;
	net_begin(&t, 0);
	assert_int_equal(bring(&t, account_of(&t, 3), &what), ERR_BAD_EVIDENCE);
	assert_int_equal(bring(&t, account_of(&t, 3), &what), ERR_RATE_LIMITED);
	what.is_forged = false;
	assert_int_equal(bring(&t, account_of(&t, 2), &what), ERR_OK);
	assert_int_equal(bring(&t, account_of(&t, 0), &what), ERR_WRONG_STATE);
	net_end(&t);
	what = piece_of(0, 2);
	net_begin(&t, 0);
	assert_int_equal(bring(&t, account_of(&t, 3), &what), ERR_OK);
	net_end(&t);
	net_fini(&t);
}

static void duplicate_evidence_changes_nothing(void **state)
{
	struct net once, twice;

	(void)state;
	start(&once, 4, 2);
	start(&twice, 4, 2);
	assert_int_equal(accuse(&once, 0, 1), ERR_OK);
	assert_int_equal(accuse(&twice, 0, 1), ERR_OK);
	for (int i = 0; i < 3; i++) {
		net_begin(&once, 0);
		net_end(&once);
		assert_int_equal(accuse(&twice, 0, 1), ERR_WRONG_STATE);
		map_assert_equal(&once.map, &twice.map);
	}
	net_fini(&once);
	net_fini(&twice);
}

/* The validator also declares itself, as it must after an absence. */
static void vote_in(struct net *t, uint32_t validator)
{
	struct payload p = {.kind = PAYLOAD_DECLARE};
	struct hash digest = {{1}};

	governance_note_checkpoint(t->n.g, t->n.height, &digest, &digest);
	p.declare.protocol = PROTOCOL_VALIDATOR_CHANGES;
	p.declare.height = t->n.height;
	p.declare.checkpoint = digest;
	net_begin(t, 0);
	assert_int_equal(gov_apply(&t->n, account_of(t, validator), &p, NULL),
			 ERR_OK);
	net_weigh(t, validator, 100);
	net_end(t);
}

/* This applies whether evidence or a vote removed the validator. */
static void old_evidence_has_no_effect_after_re_election(void **state)
{
	(void)state;
	for (int by_vote = 0; by_vote < 2; by_vote++) {
		struct public_key key = validator_key_of(1);
		struct net t;
		uint32_t at;

		start(&t, 4, NOBODY);
		if (by_vote)
			net_decide(&t, 1, 0);
		else
			assert_int_equal(accuse(&t, 0, 1), ERR_OK);
		turn(&t);
		vote_in(&t, 1);
		assert_int_equal(accuse(&t, 0, 1), ERR_NOT_VALIDATOR);
		turn(&t);
		assert_int_equal(accuse(&t, 0, 1), ERR_NOT_VALIDATOR);
		net_decide(&t, 2, 200);
		turn(&t);
		assert_int_equal(accuse(&t, 0, 1), ERR_NOT_VALIDATOR);
		assert_int_equal(planned(&t, 1), 100);

		/* New offences count. */
		at = validator_set_find(governance_validators(t.n.g, 2), &key);
		assert_int_equal(accuse(&t, 2, at), ERR_OK);
		assert_int_equal(planned(&t, 1), 0);
		assert_int_equal(offence(&t, 1)->out, 4);
		net_fini(&t);
	}
}

/* If a vote restores the weight before the validator has left, it still leaves
 * and may then rejoin. */
static void a_validator_elected_while_leaving_leaves_first(void **state)
{
	struct net t;

	(void)state;
	start(&t, 4, NOBODY);
	assert_int_equal(accuse(&t, 0, 1), ERR_OK);
	net_decide(&t, 1, 100);
	assert_int_equal(accuse(&t, 0, 1), ERR_NOT_VALIDATOR);
	turn(&t);
	assert_int_equal(governance_validators(t.n.g, 1)->count, 3);
	assert_int_equal(planned(&t, 1), 100);
	net_fini(&t);
}

/* Evidence that arrives while the next set is pending applies to the set after
 * it. */
static void an_offender_in_the_next_set_leaves_the_set_after(void **state)
{
	struct net t;

	(void)state;
	start(&t, 4, NOBODY);
	net_decide(&t, 2, 200);
	assert_int_equal(accuse(&t, 0, 1), ERR_OK);
	assert_int_equal(next_weight(&t, 1), 100);
	assert_int_equal(offence(&t, 1)->out, 0);
	turn(&t);
	assert_int_equal(offence(&t, 1)->out, 2);
	assert_int_equal(governance_next_validators(t.n.g)->epoch, 2);
	assert_int_equal(next_weight(&t, 1), 0);
	net_fini(&t);
}

/* Two validators have equivocated. One was voted out and the other is offline,
 * so a set is usable only without both. */
static void two_offenders_are_removed_together(void **state)
{
	struct net t;

	(void)state;
	start(&t, 3, NOBODY);
	net_decide(&t, 0, 110);
	net_rounds(&t, ROUNDS, 2);
	assert_int_equal(accuse(&t, 0, 1), ERR_OK);
	assert_int_equal(accuse(&t, 0, 2), ERR_OK);
	net_decide(&t, 1, 0);
	turn(&t);
	assert_int_equal(offence(&t, 2)->out, 2);
	assert_int_equal(governance_next_validators(t.n.g)->count, 1);
	turn(&t);
	assert_int_equal(offence(&t, 1)->out, 2);
	assert_int_equal(map_try_load(&t.map, t.n.g), ERR_OK);
	net_fini(&t);
}

/* ---- Records ---- */

static void random_block(struct net *t, struct chance *c)
{
	uint32_t who = chance_below(c, 5);

	if (governance_next_validators(t->n.g) && chance_below(c, 4) == 0)
		t->epoch++;
	if (chance_below(c, 3) == 0) {
		vote_in(t, who);
		return;
	}
	net_begin(t, chance_below(c, 6));
	if (chance_below(c, 2) == 0) {
		const struct piece p = piece_of(
			t->epoch - chance_below(c, 2) % (t->epoch + 1), who);
		enum err err = bring(t, account_of(t, chance_below(c, 5)), &p);

		assert_true(err == ERR_OK || err == ERR_NOT_VALIDATOR ||
			    err == ERR_WRONG_STATE);
	}
	net_end(t);
}

/* A state that is reloaded after every block must match one that is never
 * reloaded. */
static void a_reloaded_state_stays_equal_to_the_original(void **state)
{
	struct chance a, b;
	struct net once, always;
	uint32_t count;

	(void)state;
	chance_init(&a, 7);
	b = a;
	start(&once, 5, NOBODY);
	start(&always, 5, NOBODY);
	for (int i = 0; i < 300; i++) {
		struct governance *read = map_load(&always.map, always.n.g);

		governance_free(&always.n.g);
		always.n.g = read;
		governance_set_judge(read, &JUDGE);
		random_block(&once, &a);
		random_block(&always, &b);
		map_assert_equal(&once.map, &always.map);
	}
	governance_offences(once.n.g, &count);
	assert_true(once.epoch > 10 && count == 5);
	net_fini(&once);
	net_fini(&always);
}

static void corrupt_records_are_refused(void **state)
{
	struct net t;

	(void)state;
	start(&t, 4, NOBODY);
	assert_int_equal(accuse(&t, 0, 1), ERR_OK);
	turn(&t);
	assert_int_equal(map_try_load(&t.map, t.n.g), ERR_OK);
	for (size_t i = 0; i < t.map.count; i++) {
		struct map_record *r = &t.map.list[i];
		size_t whole = r->size;

		if (r->key[0] != RECORD_OFFENCE)
			continue;
		for (r->size = 0; r->size < whole; r->size++)
			assert_int_equal(map_try_load(&t.map, t.n.g),
					 ERR_DATA_DAMAGED);
		/* A wrong epoch, index or account; removal with a set that does
		 * not exist; or a pending removal of a non-validator. */
		for (size_t at = 0; at < 8; at++) {
			r->value[at] ^= 2;
			assert_int_equal(map_try_load(&t.map, t.n.g),
					 ERR_DATA_DAMAGED);
			r->value[at] ^= 2;
		}
		for (uint8_t out = 0; out <= 2; out += 2) {
			r->value[whole - 1] = out;
			assert_int_equal(map_try_load(&t.map, t.n.g),
					 ERR_DATA_DAMAGED);
		}
		r->value[whole - 1] = 1;
		r->key[4]++;
		assert_int_equal(map_try_load(&t.map, t.n.g), ERR_DATA_DAMAGED);
		r->key[4]--;
		assert_int_equal(map_try_load(&t.map, t.n.g), ERR_OK);
	}
	net_fini(&t);
}

TEST_SUITE(test_governance_offences)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(an_equivocator_is_removed_one_epoch_later),
		cmocka_unit_test(a_removal_persists_when_the_next_set_lapses),
		cmocka_unit_test(
			an_offender_elected_again_is_accountable_again),
		cmocka_unit_test(
			a_needed_offender_stays_until_others_have_joined),
		cmocka_unit_test(a_usable_set_remains_if_all_have_equivocated),
		cmocka_unit_test(evidence_that_proves_nothing_is_refused),
		cmocka_unit_test(
			evidence_from_an_earlier_version_has_no_effect),
		cmocka_unit_test(a_sender_gets_one_piece_of_evidence_per_block),
		cmocka_unit_test(duplicate_evidence_changes_nothing),
		cmocka_unit_test(old_evidence_has_no_effect_after_re_election),
		cmocka_unit_test(
			a_validator_elected_while_leaving_leaves_first),
		cmocka_unit_test(
			an_offender_in_the_next_set_leaves_the_set_after),
		cmocka_unit_test(two_offenders_are_removed_together),
		cmocka_unit_test(a_reloaded_state_stays_equal_to_the_original),
		cmocka_unit_test(corrupt_records_are_refused),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
