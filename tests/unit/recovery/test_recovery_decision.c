/* The recovery decision, for every combination of its facts. */
#include "recovery/decision.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <cmocka.h>

#include "tests/unit/support/suite.h"

#define FLAG(name) offsetof(struct recovery_facts, name)

/* The signs of lost history come first. */
#define SIGNS 11U
static const size_t FLAGS[] = {
	FLAG(has_later_set),	     FLAG(lacks_blocks),
	FLAG(has_conflict),	     FLAG(is_log_unknown),
	FLAG(is_log_outdated),	     FLAG(has_claim),
	FLAG(has_proven_height),     FLAG(exceeds_tolerance),
	FLAG(is_outvoted),	     FLAG(has_later_copy),
	FLAG(is_confirmed),	     FLAG(is_declared_sole),
	FLAG(has_silent_validator),  FLAG(has_configured_peer),
	FLAG(has_disconnected_peer), FLAG(has_listened),
	FLAG(is_applying),
};
#define FLAG_COUNT (sizeof(FLAGS) / sizeof(FLAGS[0]))

static bool *flag(struct recovery_facts *f, size_t index)
{
	return (bool *)((char *)f + FLAGS[index]);
}

static bool is_alone(const struct recovery_facts *f)
{
	return f->role >= ROLE_OWN_QUORUM;
}

static bool is_validator(const struct recovery_facts *f)
{
	return f->role >= ROLE_NEEDS_OTHERS;
}

static void for_all(bool (*is_right)(struct recovery_facts f,
				     struct recovery_decision d))
{
	struct recovery_facts f = {0};

	for (uint32_t bits = 0; bits < 1U << FLAG_COUNT; bits++) {
		for (size_t i = 0; i < FLAG_COUNT; i++)
			*flag(&f, i) = bits >> i & 1;
		for (unsigned i = 0; i < 3 * (ROLE_ONLY_VALIDATOR + 1); i++) {
			f.role = (enum recovery_role)(i / 3);
			f.quiet = (enum recovery_quiet)(i % 3);
			if (!is_right(f, recovery_decide(&f)))
				fail_msg("role %u, quiet %u, flags %#x", i / 3,
					 i % 3, bits);
		}
	}
}

/* The table of the specification, with the gravest evidence first. */
static bool has_first_evidence(struct recovery_facts f,
			       struct recovery_decision d)
{
	const bool alone = is_alone(&f);
	const bool signs = is_validator(&f);

	if (f.has_later_set)
		return d.evidence == DOUBT_LATER_SET;
	if (f.role == ROLE_WITHOUT_LOG)
		return d.evidence == DOUBT_NO_SIGN_LOG;
	if (signs && f.lacks_blocks)
		return d.evidence == DOUBT_LOST_BLOCKS;
	if (signs && f.has_conflict)
		return d.evidence == DOUBT_CONFLICT;
	if (alone && (f.has_claim || (f.is_log_unknown && f.has_proven_height)))
		return d.evidence == DOUBT_PEER_AHEAD;
	if (signs && f.has_later_copy)
		return d.evidence == DOUBT_LATER_BACKUP;
	if ((signs && f.is_log_unknown) || (alone && f.is_log_outdated))
		return d.evidence == DOUBT_SIGN_LOG;
	return d.evidence == DOUBT_NONE;
}

static void the_gravest_evidence_is_reported(void **state)
{
	(void)state;
	for_all(has_first_evidence);
}

/* Each reason to wait, stated without the order of the evidence. */
static bool must_wait_alone(const struct recovery_facts *f)
{
	const bool is_old = f->is_log_unknown || f->is_log_outdated;
	const bool may_have_unknown_peers =
		f->role == ROLE_ONLY_VALIDATOR && !f->is_declared_sole &&
		(f->is_log_unknown || !f->has_configured_peer);

	return f->quiet == QUIET_SHORT || f->lacks_blocks || f->has_conflict ||
	       (f->has_claim && (is_old || f->quiet != QUIET_CLAIM_EXPIRED)) ||
	       (f->is_log_unknown && f->has_proven_height) ||
	       (is_old && (f->has_silent_validator ||
			   f->has_disconnected_peer || may_have_unknown_peers));
}

static bool signs_as_specified(struct recovery_facts f,
			       struct recovery_decision d)
{
	const bool stops = f.has_later_set || f.has_conflict ||
			   f.has_later_copy || f.is_outvoted;

	if (recovery_stops_signing(&f) != stops)
		return false;
	if (!is_validator(&f) || stops)
		return !d.may_sign;
	if (!is_alone(&f))
		return d.may_sign == f.has_listened;
	return d.may_sign ==
	       (!f.is_applying && (f.is_confirmed || !must_wait_alone(&f)));
}

static void a_validator_signs_only_without_a_reason_to_wait(void **state)
{
	(void)state;
	for_all(signs_as_specified);
}

static bool confirms_as_specified(struct recovery_facts f,
				  struct recovery_decision d)
{
	const bool is_tolerated = !is_alone(&f) && !f.exceeds_tolerance &&
				  (d.evidence == DOUBT_SIGN_LOG ||
				   d.evidence == DOUBT_NO_SIGN_LOG);
	const bool has_lost_votes =
		is_validator(&f) && (f.has_later_set || f.lacks_blocks);

	if (d.evidence == DOUBT_NONE || f.is_outvoted)
		return d.risk == RISK_NONE && !d.gives_up_peers &&
		       !d.replaces_log && !d.abandons_epochs && !d.restarts &&
		       !d.records_gap;
	return d.risk == (is_tolerated ? RISK_DOUBLE_SIGN : RISK_ROLLBACK) &&
	       d.records_gap == (is_validator(&f) && !is_tolerated) &&
	       d.gives_up_peers ==
		       (is_alone(&f) || d.evidence == DOUBT_SIGN_LOG) &&
	       d.replaces_log == has_lost_votes &&
	       d.abandons_epochs == f.has_later_set &&
	       d.restarts == (has_lost_votes || f.has_later_set ||
			      d.evidence == DOUBT_PEER_AHEAD);
}

static void a_confirmation_has_the_stated_risk_and_effects(void **state)
{
	(void)state;
	for_all(confirms_as_specified);
}

static bool needs_a_sign(struct recovery_facts f, struct recovery_decision d)
{
	for (size_t i = 0; i < SIGNS; i++) {
		if (*flag(&f, i))
			return true;
	}
	return !is_validator(&f) || (d.evidence == DOUBT_NONE &&
				     (d.may_sign || !f.has_listened ||
				      f.is_applying || f.quiet == QUIET_SHORT));
}

static void an_ordinary_restart_never_needs_the_operator(void **state)
{
	(void)state;
	for_all(needs_a_sign);
}

static void only_a_vote_of_another_history_is_abandoned(void **state)
{
	static const struct {
		const char *name;
		struct later_vote vote;
		bool is_abandoned;
	} CASES[] = {
		{"child", {11, 500, 10, 500, true, 0}, false},
		{"child of the marked block",
		 {11, 500, 10, 500, true, 500},
		 false},
		{"sibling of an uncertified root",
		 {10, 499, 10, 500, false, 0},
		 false},
		{"that sibling after an old gap",
		 {10, 499, 10, 500, false, 100},
		 false},
		{"before the marked block",
		 {11, 499, 10, 400, false, 500},
		 false},
		{"older than a certified root",
		 {30, 499, 10, 500, true, 0},
		 true},
		{"from a clock jump", {10, 900, 10, 500, true, 0}, true},
		{"from before the gap", {30, 400, 10, 500, false, 450}, true},
	};

	(void)state;
	for (size_t i = 0; i < sizeof(CASES) / sizeof(CASES[0]); i++) {
		if (recovery_is_vote_abandoned(&CASES[i].vote) !=
		    CASES[i].is_abandoned)
			fail_msg("%s", CASES[i].name);
	}
}

TEST_SUITE(test_recovery_decision)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(the_gravest_evidence_is_reported),
		cmocka_unit_test(
			a_validator_signs_only_without_a_reason_to_wait),
		cmocka_unit_test(
			a_confirmation_has_the_stated_risk_and_effects),
		cmocka_unit_test(only_a_vote_of_another_history_is_abandoned),
		cmocka_unit_test(an_ordinary_restart_never_needs_the_operator),
	};

	return cmocka_run_group_tests_name("recovery_decision", tests, NULL,
					   NULL);
}
