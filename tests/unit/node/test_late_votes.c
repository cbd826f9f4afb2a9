/* Tests of votes that arrive after their quorum. A forged vote reveals whether
 * it was verified, because its sender is then blamed. The event loop does not
 * run. */
#include "tests/unit/support/node_fixture.h"

#include "node/driver/evidence.h"

#include <setjmp.h>
#include <stdarg.h>
#include <cmocka.h>

#include "tests/unit/support/suite.h"

/* Three of the others are a quorum. */
#define VOTERS 5u
#define LATE   0u
#define ME     4u
#define QUORUM 0xeu

static const uint64_t WEIGHTS[VOTERS] = {1, 3, 3, 3, 1};

static const struct statement FOR = {VOTE_NOTARIZE, 0, 1, {{1}}};
static const struct statement OTHER = {VOTE_NOTARIZE, 0, 1, {{2}}};
static const struct statement FINAL = {VOTE_FINALIZE, 0, 1, {{1}}};
static const struct statement SKIP = {VOTE_NULLIFY, 0, 1, {{0}}};

#define BLAME "sent an invalid vote message: bad_certificate"

static void certify(struct scene *s, const struct statement *what,
		    uint32_t voters)
{
	scene_say(s, 1, WIRE_CERTIFICATE,
		  scene_certificate(s, what->kind, what->view, &what->digest,
				    voters));
}

static struct scene *behind(const struct statement *what)
{
	struct scene *s = scene_new(WEIGHTS, VOTERS, ME);

	certify(s, what, QUORUM);
	return s;
}

static void say(struct scene *s, const struct statement *what)
{
	scene_vote(s, LATE, LATE, LATE, what);
}

static void forge(struct scene *s, size_t from, const struct statement *what)
{
	scene_vote(s, from, LATE, 3, what);
}

static bool counts(const struct scene *s, const struct statement *what)
{
	const struct vote v = {.what = *what, .voter = LATE};

	return !consensus_wants_vote(s->node->consensus, &v);
}

static void a_vote_after_its_quorum_is_not_verified(void **state)
{
	struct scene *s = behind(&FOR);

	(void)state;
	forge(s, LATE, &FOR);
	forge(s, LATE, &FOR);
	say(s, &FINAL);
	late_votes_look(s->node);
	assert_string_not_equal(scene_blame(s, LATE), BLAME);
	assert_false(counts(s, &FOR));
	assert_true(counts(s, &FINAL));
	scene_free(s);
}

static void a_late_vote_still_counts_as_evidence(void **state)
{
	static const struct {
		const struct statement *surplus, *against;
		enum evidence_kind kind;
	} CASES[] = {
		{&FOR, &OTHER, EVIDENCE_TWO_NOTARIZE},
		{&FINAL, &SKIP, EVIDENCE_NULLIFY_FINALIZE},
	};

	(void)state;
	for (size_t i = 0; i < 4; i++) {
		const struct statement *said[] = {CASES[i / 2].surplus,
						  CASES[i / 2].against};
		struct scene *s = behind(said[0]);

		say(s, said[i % 2]);
		say(s, said[1 - i % 2]);
		assert_int_equal(
			evidence_kept(s->node, 0, LATE, CASES[i / 2].kind), 1);
		scene_free(s);
	}
}

static void a_late_vote_is_evidence_against_a_certified_vote(void **state)
{
	struct scene *s = behind(&FOR);

	(void)state;
	say(s, &FOR);
	certify(s, &OTHER, QUORUM | 1u << LATE);
	assert_int_equal(evidence_kept(s->node, 0, LATE, EVIDENCE_TWO_NOTARIZE),
			 1);
	scene_free(s);
}

static void a_forged_late_vote_neither_counts_nor_takes_a_slot(void **state)
{
	struct scene *s = behind(&FOR);

	(void)state;
	forge(s, 2, &FOR);
	assert_string_equal(scene_blame(s, 2), BLAME);
	forge(s, LATE, &FOR);
	say(s, &OTHER);
	assert_string_equal(scene_blame(s, LATE), BLAME);
	assert_int_equal(evidence_kept(s->node, 0, LATE, EVIDENCE_TWO_NOTARIZE),
			 0);
	scene_free(s);

	s = behind(&FOR);
	say(s, &FOR);
	forge(s, LATE, &FOR);
	assert_true(counts(s, &FOR));
	scene_free(s);
}

/* SPEC consensus 9: for five views, as if the vote had been verified
 * immediately. */
static void a_late_voter_counts_as_active(void **state)
{
	struct scene *s = behind(&FOR);
	struct consensus_status status;
	struct statement skip = SKIP;

	(void)state;
	say(s, &FOR);
	for (skip.view = 2; skip.view <= 6; skip.view++) {
		certify(s, &skip, QUORUM);
		late_votes_look(s->node);
		consensus_status(s->node->consensus, &status);
		assert_int_equal(voter_set_has(&status.seen, LATE),
				 status.view <= FOR.view + 5);
	}
	scene_free(s);
}

/* SPEC consensus 16. */
static void a_late_vote_is_returned_in_recovery(void **state)
{
	const uint8_t question[4 + INSTANCE_BYTES + 4 + 8] = {0, 0, 0, LATE};
	struct scene *s = behind(&FOR);

	(void)state;
	say(s, &FOR);
	scene_say(s, LATE, WIRE_RECALL,
		  (struct bytes){question, sizeof(question)});
	assert_true(counts(s, &FOR));
	scene_free(s);
}

TEST_SUITE(test_late_votes)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(a_vote_after_its_quorum_is_not_verified),
		cmocka_unit_test(a_late_vote_still_counts_as_evidence),
		cmocka_unit_test(
			a_late_vote_is_evidence_against_a_certified_vote),
		cmocka_unit_test(
			a_forged_late_vote_neither_counts_nor_takes_a_slot),
		cmocka_unit_test(a_late_voter_counts_as_active),
		cmocka_unit_test(a_late_vote_is_returned_in_recovery),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
