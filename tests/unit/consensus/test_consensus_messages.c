/* Tests of incoming consensus messages: messages that fill a gap, duplicates,
 * requests, and messages signed with this node's own key. */
#include "tests/unit/support/consensus_bench.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <string.h>

#include <cmocka.h>

#include "tests/unit/support/suite.h"

/* Voter sets as bit masks. The leader of a view is view mod 4. */
#define NOT_0 0xeu

static void give_block(struct bench *b, const struct block_header *h)
{
	struct consensus_event ev = {.kind = CONSENSUS_BLOCK, .block = *h};

	bench_step(b, &ev);
}

/* --- This node's own key --- */

static void only_a_known_proposal_of_the_own_key_is_accepted(void **state)
{
	struct block_header h;
	struct bench b;

	(void)state;
	bench_init(&b, 1);
	bench_start(&b);
	bench_work(&b, true);
	bench_built(&b, 1, 4);
	h = bench_sent(&b, MESSAGE_PROPOSAL)->proposal.header;
	bench_propose(&b, &h);
	assert_int_equal(b.err, ERR_STALE);
	assert_false(b.up.key_used_elsewhere);
	h.time_ms++;
	bench_propose(&b, &h);
	assert_true(b.up.key_used_elsewhere);
	bench_fini(&b);
}

/* The sign log may have lost the last votes before the crash. */
static void own_votes_up_to_the_resume_view_may_be_unknown(void **state)
{
	struct hash d = {{1}};
	struct bench b;

	(void)state;
	bench_init(&b, 0);
	bench_start(&b);
	bench_certificate(&b, NOT_0, VOTE_NULLIFY, 2, NULL);
	bench_restart(&b);
	assert_int_equal(bench_view(&b), 3);
	bench_vote(&b, 0, VOTE_NOTARIZE, 3, &d);
	assert_false(b.up.key_used_elsewhere);
	bench_vote(&b, 0, VOTE_NOTARIZE, 4, &d);
	assert_true(b.up.key_used_elsewhere);
	bench_fini(&b);
}

/* --- Missing blocks --- */

static void a_missing_block_may_arrive_as_a_proposal(void **state)
{
	struct block_header h;
	struct hash d;
	struct bench b;

	(void)state;
	bench_init(&b, 0);
	bench_start(&b);
	h = bench_block(&b, 1, NULL, 1);
	d = bench_digest(&b, &h);
	bench_certificate(&b, NOT_0, VOTE_NOTARIZE, 1, &d);
	assert_non_null(bench_asked(&b, ASK_BLOCK));
	bench_propose(&b, &h);
	assert_non_null(bench_asked(&b, ASK_PAYLOAD));
	bench_wait(&b, 500);
	assert_null(bench_asked(&b, ASK_BLOCK));
	/* A response that arrives now is useless but harmless. */
	bench_verdict(&b, &h, PAYLOAD_VALID);
	give_block(&b, &h);
	assert_int_equal(b.err, ERR_BAD_BLOCK);
	assert_null(bench_asked(&b, ASK_PAYLOAD));
	bench_fini(&b);
}

/* Three blocks of one leader; others notarized the last. */
static void an_equivocators_notarized_block_is_still_requested(void **state)
{
	struct block_proposal p;
	struct block_header h;
	struct hash d;
	struct bench b;

	(void)state;
	memset(&p, 0, sizeof(p));
	bench_init(&b, 0);
	bench_start(&b);
	for (uint8_t payload = 1; payload <= 2; payload++) {
		h = bench_block(&b, 1, NULL, payload);
		bench_propose(&b, &h);
	}
	assert_int_equal(b.up.evidence_count, 1);
	h = bench_block(&b, 1, NULL, 3);
	d = bench_digest(&b, &h);
	p.header = h;
	assert_false(consensus_wants_proposal(b.core, &p));
	bench_certificate(&b, NOT_0, VOTE_NOTARIZE, 1, &d);
	assert_non_null(bench_asked(&b, ASK_BLOCK));
	assert_true(consensus_wants_proposal(b.core, &p));
	bench_propose(&b, &h);
	assert_non_null(consensus_block(b.core, &d));
	assert_true(hash_equal(&bench_asked(&b, ASK_PAYLOAD)->digest, &d));
	assert_false(consensus_wants_proposal(b.core, &p));
	bench_wait(&b, 500);
	assert_null(bench_asked(&b, ASK_BLOCK));
	bench_fini(&b);
}

static void one_response_is_enough(void **state)
{
	struct block_header h;
	struct hash d;
	struct bench b;

	(void)state;
	bench_init(&b, 0);
	bench_start(&b);
	h = bench_block(&b, 1, NULL, 1);
	d = bench_digest(&b, &h);
	bench_certificate(&b, NOT_0, VOTE_NOTARIZE, 1, &d);
	give_block(&b, &h);
	assert_int_equal(b.err, ERR_OK);
	assert_non_null(bench_asked(&b, ASK_PAYLOAD));
	give_block(&b, &h);
	assert_int_equal(b.err, ERR_BAD_BLOCK);
	assert_null(bench_asked(&b, ASK_PAYLOAD));
	bench_fini(&b);
}

/* A gap of one height normally closes quickly. The node counts as behind only
 * if the block does not arrive. */
static void a_node_is_behind_if_a_finalised_block_stays_missing(void **state)
{
	struct hash d = {{1}};
	struct bench b;

	(void)state;
	bench_init(&b, 0);
	bench_start(&b);
	bench_certificate(&b, NOT_0, VOTE_FINALIZE, 1, &d);
	assert_false(b.up.behind);
	bench_wait(&b, 499);
	assert_false(b.up.behind);
	bench_wait(&b, 1);
	assert_true(b.up.behind);
	assert_int_equal(b.up.behind_view, 1);
	bench_fini(&b);
}

/* Views that are 32 apart share a slot in the ring. */
static void views_outside_the_window_do_not_affect_it(void **state)
{
	struct block_header h, far;
	struct hash d;
	struct bench b;

	(void)state;
	bench_init(&b, 0);
	b.config.root.view = 100;
	b.config.root.height = 50;
	bench_start(&b);
	h = bench_block(&b, 101, NULL, 0);
	d = bench_digest(&b, &h);
	bench_propose(&b, &h);
	far = bench_block(&b, 133, NULL, 0);
	give_block(&b, &far);
	assert_int_equal(b.err, ERR_TOO_FAR);
	bench_vote(&b, 2, VOTE_NOTARIZE, 69, &d);
	assert_int_equal(b.err, ERR_STALE);
	assert_non_null(consensus_block(b.core, &d));
	bench_fini(&b);
}

/* A gap of two heights cannot be explained by a message in flight. */
static void a_gap_of_two_heights_means_behind_immediately(void **state)
{
	struct block_header h1, h2;
	struct hash d2;
	struct bench b;

	(void)state;
	for (uint64_t height = 1; height <= 2; height++) {
		bench_init(&b, 0);
		bench_start(&b);
		h1 = bench_block(&b, 1, NULL, 1);
		h2 = bench_block(&b, 2, &h1, 1);
		h2.height = height;
		d2 = bench_digest(&b, &h2);
		bench_propose(&b, &h2);
		bench_certificate(&b, NOT_0, VOTE_FINALIZE, 2, &d2);
		assert_true(b.up.behind == (height == 2));
		assert_int_equal(b.up.behind_view, 2);
		assert_int_equal(b.up.behind_height, height);
		bench_fini(&b);
	}
}

/* The slots in the ring of views are reused. */
static void a_reused_slot_keeps_nothing_of_its_old_view(void **state)
{
	struct consensus_event ev = {.kind = CONSENSUS_IMPORTED};
	struct hash d1 = {{1}}, d2 = {{2}};
	struct block_header h;
	struct bench b;

	(void)state;
	bench_init(&b, 0);
	bench_start(&b);
	bench_certificate(&b, NOT_0, VOTE_NOTARIZE, 1, &d1);
	bench_vote(&b, 3, VOTE_NOTARIZE, 1, &d2);
	assert_int_equal(b.up.evidence_count, 1);
	bench_certificate(&b, NOT_0, VOTE_NULLIFY, 2, NULL);
	h = bench_block(&b, 3, NULL, 0);
	h.parent_view = 2;
	bench_propose(&b, &h);
	assert_non_null(bench_sent(&b, MESSAGE_REQUEST));
	ev.imported.root.view = 32;
	ev.imported.root.height = 20;
	bench_step(&b, &ev);
	b.config.root = ev.imported.root;
	bench_vote(&b, 3, VOTE_NOTARIZE, 33, &d1);
	bench_vote(&b, 3, VOTE_NOTARIZE, 33, &d2);
	assert_int_equal(b.up.evidence_count, 1);
	bench_certificate(&b, NOT_0, VOTE_NULLIFY, 34, NULL);
	h = bench_block(&b, 35, NULL, 0);
	bench_propose(&b, &h);
	assert_non_null(bench_sent(&b, MESSAGE_REQUEST));
	bench_work(&b, true);
	bench_wait(&b, 500);
	assert_null(bench_asked(&b, ASK_BLOCK));
	bench_fini(&b);
}

/* Every signer of the certificate contradicts an earlier vote. */
static void evidence_of_one_step_is_bounded(void **state)
{
	struct consensus_event ev = {.kind = CONSENSUS_CERTIFICATE};
	struct signature signatures[20];
	struct hash d = {{1}};
	struct bench b;

	(void)state;
	bench_init_weights(&b, 0, NULL, 21);
	bench_start(&b);
	memset(signatures, 0, sizeof(signatures));
	ev.certificate.what.kind = VOTE_NOTARIZE;
	ev.certificate.what.epoch = 2;
	ev.certificate.what.view = 1;
	ev.certificate.what.digest.b[0] = 2;
	ev.certificate.signatures = signatures;
	for (uint32_t i = 1; i <= 20; i++) {
		/* Two blocks, so that neither is notarized. */
		d.b[1] = (uint8_t)(i % 2);
		bench_vote(&b, i, VOTE_NOTARIZE, 1, &d);
		voter_set_add(&ev.certificate.voters, i);
		ev.certificate.count++;
	}
	bench_step(&b, &ev);
	assert_int_equal(b.err, ERR_OK);
	assert_int_equal(b.up.evidence_count, CONSENSUS_EVIDENCE_MAX);
	bench_fini(&b);
}

/* --- Responses to peers --- */

static void a_notarization_is_sent_only_to_a_peer_that_skips_it(void **state)
{
	struct block_header h;
	struct hash d;
	struct bench b;

	(void)state;
	bench_init(&b, 0);
	bench_start(&b);
	h = bench_block(&b, 1, NULL, 1);
	d = bench_digest(&b, &h);
	bench_good_block(&b, &h);
	bench_votes(&b, 6, VOTE_NOTARIZE, 1, &d);
	bench_vote(&b, 3, VOTE_NOTARIZE, 1, &d);
	assert_int_equal(b.up.message_count, 0);
	bench_votes(&b, 6, VOTE_FINALIZE, 1, &d);
	bench_vote(&b, 3, VOTE_NULLIFY, 1, NULL);
	assert_int_equal(b.up.message_count, 0);
	bench_fini(&b);
}

static void a_response_begins_with_the_last_finalised_block(void **state)
{
	struct consensus_event ev = {.kind = CONSENSUS_REQUEST, .from = 2};
	struct block_header h;
	struct hash d, other = {{7}};
	struct bench b;

	(void)state;
	bench_init(&b, 0);
	bench_start(&b);
	h = bench_block(&b, 1, NULL, 1);
	d = bench_digest(&b, &h);
	bench_good_block(&b, &h);
	bench_votes(&b, 6, VOTE_NOTARIZE, 1, &d);
	bench_votes(&b, 6, VOTE_FINALIZE, 1, &d);
	bench_certificate(&b, NOT_0, VOTE_NULLIFY, 2, NULL);
	bench_certificate(&b, NOT_0, VOTE_FINALIZE, 3, &other);
	ev.request.epoch = 2;
	ev.request.view = 1;
	bench_step(&b, &ev);
	assert_int_equal(b.up.message_count, 3);
	for (uint64_t v = 1; v <= 3; v++) {
		const struct certificate *c = b.up.messages[v - 1].certificate;

		assert_int_equal(c->what.view, v);
		assert_int_equal(c->what.kind,
				 v == 2 ? VOTE_NULLIFY : VOTE_FINALIZE);
	}
	/* A peer that has the finalised block receives only the rest. */
	ev.from = 3;
	ev.request.view = 2;
	bench_step(&b, &ev);
	assert_int_equal(b.up.message_count, 2);
	bench_fini(&b);
}

static void the_finalised_block_counts_towards_the_response(void **state)
{
	struct consensus_event ev = {.kind = CONSENSUS_REQUEST, .from = 2};
	struct block_header h;
	struct hash d;
	struct bench b;

	(void)state;
	bench_init(&b, 0);
	bench_start(&b);
	h = bench_block(&b, 1, NULL, 1);
	d = bench_digest(&b, &h);
	bench_good_block(&b, &h);
	bench_certificate(&b, NOT_0, VOTE_FINALIZE, 1, &d);
	for (uint64_t v = 2; v <= 30; v++)
		bench_certificate(&b, NOT_0, VOTE_NULLIFY, v, NULL);
	ev.request.epoch = 2;
	bench_step(&b, &ev);
	assert_int_equal(b.up.message_count, CONSENSUS_ANSWER_MAX);
	bench_fini(&b);
}

static void a_request_from_outside_the_epoch_is_refused(void **state)
{
	struct consensus_event ev = {.kind = CONSENSUS_REQUEST, .from = 4};
	struct bench b;

	(void)state;
	bench_init(&b, 0);
	bench_start(&b);
	bench_certificate(&b, NOT_0, VOTE_NULLIFY, 1, NULL);
	ev.request.epoch = 2;
	bench_step(&b, &ev);
	assert_int_equal(b.err, ERR_NOT_VALIDATOR);
	ev.from = 3;
	ev.request.epoch = 3;
	bench_step(&b, &ev);
	assert_int_equal(b.err, ERR_NOT_VALIDATOR);
	assert_int_equal(b.up.message_count, 0);
	ev.request.epoch = 2;
	bench_step(&b, &ev);
	assert_int_equal(b.up.message_count, 1);
	bench_fini(&b);
}

/* --- Messages that are worth verifying --- */

static void messages_for_settled_views_need_no_verification(void **state)
{
	struct signature signatures[3];
	struct certificate c;
	struct block_header h;
	struct hash d;
	struct vote v = {.what = {VOTE_PROPOSAL, 2, 1, {{1}}}, .voter = 2};
	struct bench b;

	(void)state;
	memset(&c, 0, sizeof(c));
	memset(signatures, 0, sizeof(signatures));
	bench_init(&b, 0);
	bench_start(&b);
	assert_false(consensus_wants_vote(b.core, &v));
	h = bench_block(&b, 1, NULL, 1);
	d = bench_digest(&b, &h);
	c.what.kind = VOTE_NULLIFY;
	c.what.epoch = 2;
	c.what.view = 1;
	c.voters.bits[0] = NOT_0;
	c.count = 3;
	c.signatures = signatures;
	assert_true(consensus_wants_certificate(b.core, &c));
	bench_good_block(&b, &h);
	bench_votes(&b, 6, VOTE_NOTARIZE, 1, &d);
	bench_votes(&b, 6, VOTE_FINALIZE, 1, &d);
	assert_int_equal(consensus_root(b.core)->view, 1);
	assert_false(consensus_wants_certificate(b.core, &c));
	bench_fini(&b);
}

/* The host's filter must not hide a fork from the core, and the core must not
 * mistake a duplicate for a fork. */
static void a_conflicting_certificate_passes_the_filter(void **state)
{
	struct signature signatures[3];
	struct hash d1 = {{1}}, d2 = {{2}};
	struct certificate c;
	struct bench b;

	(void)state;
	memset(&c, 0, sizeof(c));
	memset(signatures, 0, sizeof(signatures));
	c.what.kind = VOTE_NOTARIZE;
	c.what.epoch = 2;
	c.what.view = 1;
	c.what.digest = d2;
	c.voters.bits[0] = NOT_0;
	c.count = 3;
	c.signatures = signatures;
	bench_init(&b, 0);
	bench_start(&b);
	bench_certificate(&b, NOT_0, VOTE_NOTARIZE, 1, &d1);
	bench_certificate(&b, NOT_0, VOTE_NOTARIZE, 1, &d1);
	assert_false(b.up.forked);
	assert_true(consensus_wants_certificate(b.core, &c));
	bench_certificate(&b, NOT_0, VOTE_NOTARIZE, 1, &d2);
	assert_true(b.up.forked);
	assert_false(consensus_wants_certificate(b.core, &c));
	bench_fini(&b);
}

/* A proposal, like a vote, shows that its leader is active. */
static void a_proposal_marks_its_leader_as_active(void **state)
{
	struct consensus_status s;
	struct block_header h;
	struct bench b;

	(void)state;
	bench_init(&b, 0);
	bench_start(&b);
	bench_certificate(&b, 0xbu, VOTE_NULLIFY, 9, NULL);
	consensus_status(b.core, &s);
	assert_false(voter_set_has(&s.seen, 2));
	h = bench_block(&b, 10, NULL, 0);
	bench_propose(&b, &h);
	consensus_status(b.core, &s);
	assert_true(voter_set_has(&s.seen, 2));
	bench_fini(&b);
}

/* --- The clock --- */

static void a_leader_wakes_to_build_an_empty_block(void **state)
{
	struct consensus_event nothing = {.kind = CONSENSUS_BUILT};
	struct bench b;

	(void)state;
	bench_init(&b, 1);
	bench_start(&b);
	bench_work(&b, true);
	nothing.built.view = 1;
	nothing.built.nothing = true;
	bench_step(&b, &nothing);
	assert_int_equal(b.up.timer_ms, b.now_ms + 50);
	bench_fini(&b);
}

static void only_the_next_four_leaders_broadcast_a_certificate(void **state)
{
	static const uint64_t WEIGHTS[] = {1, 1, 1, 1, 1, 1, 1};

	(void)state;
	for (uint32_t me = 0; me < 7; me++) {
		const struct consensus_message *sent = NULL;
		struct bench b;

		bench_init_weights(&b, me, WEIGHTS, 7);
		bench_start(&b);
		for (uint32_t i = 1; i < 7 && !sent; i++) {
			bench_vote(&b, (me + i) % 7, VOTE_NULLIFY, 1, NULL);
			sent = bench_sent_certificate(&b, VOTE_NULLIFY, 1);
		}
		assert_int_equal(sent ? sent->to : me,
				 me >= 2 && me <= 5 ? CONSENSUS_ALL : 2);
		bench_fini(&b);
	}
}

TEST_SUITE(test_consensus_messages)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(
			only_the_next_four_leaders_broadcast_a_certificate),
		cmocka_unit_test(
			only_a_known_proposal_of_the_own_key_is_accepted),
		cmocka_unit_test(
			own_votes_up_to_the_resume_view_may_be_unknown),
		cmocka_unit_test(a_missing_block_may_arrive_as_a_proposal),
		cmocka_unit_test(
			an_equivocators_notarized_block_is_still_requested),
		cmocka_unit_test(one_response_is_enough),
		cmocka_unit_test(
			a_node_is_behind_if_a_finalised_block_stays_missing),
		cmocka_unit_test(views_outside_the_window_do_not_affect_it),
		cmocka_unit_test(a_gap_of_two_heights_means_behind_immediately),
		cmocka_unit_test(a_reused_slot_keeps_nothing_of_its_old_view),
		cmocka_unit_test(evidence_of_one_step_is_bounded),
		cmocka_unit_test(
			a_notarization_is_sent_only_to_a_peer_that_skips_it),
		cmocka_unit_test(
			a_response_begins_with_the_last_finalised_block),
		cmocka_unit_test(
			the_finalised_block_counts_towards_the_response),
		cmocka_unit_test(a_request_from_outside_the_epoch_is_refused),
		cmocka_unit_test(
			messages_for_settled_views_need_no_verification),
		cmocka_unit_test(a_conflicting_certificate_passes_the_filter),
		cmocka_unit_test(a_proposal_marks_its_leader_as_active),
		cmocka_unit_test(a_leader_wakes_to_build_an_empty_block),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
