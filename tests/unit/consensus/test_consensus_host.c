/* Tests of the interface between the consensus core and its host: late and
 * duplicate responses, replay of the sign log, and status reports. */
#include "tests/unit/support/consensus_bench.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <string.h>

#include <cmocka.h>

#include "tests/unit/support/suite.h"

/* Voter sets as bit masks. The leader of a view is view mod 4. */
#define NOT_0 0xeu
#define NOT_1 0xdu
#define NOT_3 0x7u

/* --- Responses from the host --- */

static void only_the_first_verdict_on_a_payload_counts(void **state)
{
	struct block_header h;
	struct bench b;

	(void)state;
	bench_init(&b, 0);
	bench_start(&b);
	h = bench_block(&b, 1, NULL, 1);
	bench_good_block(&b, &h);
	bench_verdict(&b, &h, PAYLOAD_INVALID);
	assert_int_equal(b.err, ERR_STALE);
	assert_null(bench_sent_vote(&b, VOTE_NULLIFY, 1));
	bench_fini(&b);
}

static void only_the_requested_block_is_proposed(void **state)
{
	struct bench b;

	(void)state;
	bench_init(&b, 1);
	bench_start(&b);
	bench_built(&b, 1, 4);
	assert_int_equal(b.err, ERR_STALE);
	assert_null(bench_sent(&b, MESSAGE_PROPOSAL));
	bench_fini(&b);
	/* The node leads again, but the response is for the previous view that
	 * it led. */
	bench_init(&b, 1);
	bench_start(&b);
	bench_work(&b, true);
	for (uint64_t v = 1; v <= 4; v++)
		bench_certificate(&b, NOT_1, VOTE_NULLIFY, v, NULL);
	assert_int_equal(bench_asked(&b, ASK_BUILD)->view, 5);
	bench_built(&b, 1, 4);
	assert_int_equal(b.err, ERR_STALE);
	assert_null(bench_sent(&b, MESSAGE_PROPOSAL));
	bench_built(&b, 5, 4);
	assert_non_null(bench_sent(&b, MESSAGE_PROPOSAL));
	bench_fini(&b);
}

/* A skipped block is notarized while the host is building. The host does not
 * know the contents of that block. */
static void a_proposal_extends_the_parent_it_was_built_for(void **state)
{
	const struct consensus_message *m;
	struct block_header h;
	struct hash d;
	struct bench b;

	(void)state;
	bench_init(&b, 3);
	bench_start(&b);
	bench_work(&b, true);
	h = bench_block(&b, 2, NULL, 1);
	d = bench_digest(&b, &h);
	bench_good_block(&b, &h);
	bench_certificate(&b, NOT_3, VOTE_NULLIFY, 1, NULL);
	bench_certificate(&b, NOT_3, VOTE_NULLIFY, 2, NULL);
	assert_true(hash_equal(&bench_asked(&b, ASK_BUILD)->digest,
			       &consensus_root(b.core)->digest));
	bench_certificate(&b, NOT_3, VOTE_NOTARIZE, 2, &d);
	bench_built(&b, 3, 1);
	m = bench_sent(&b, MESSAGE_PROPOSAL);
	assert_non_null(m);
	assert_int_equal(m->proposal.header.parent_view, 0);
	assert_int_equal(m->proposal.header.height, 1);
	assert_true(hash_equal(&m->proposal.header.parent,
			       &consensus_root(b.core)->digest));
	bench_fini(&b);
}

static void a_proposal_contains_everything_the_host_built(void **state)
{
	struct consensus_event ev = {.kind = CONSENSUS_BUILT};
	const struct block_header *h;
	struct bench b;

	(void)state;
	bench_init(&b, 1);
	bench_start(&b);
	bench_work(&b, true);
	ev.built.view = 1;
	ev.built.time_ms = 1; /* Long before the last finalised block. */
	ev.built.payload.b[0] = 1;
	ev.built.evidence.b[0] = 2;
	ev.built.set_change.b[0] = 3;
	bench_step(&b, &ev);
	h = &bench_sent(&b, MESSAGE_PROPOSAL)->proposal.header;
	assert_int_equal(h->payload.b[0], 1);
	assert_int_equal(h->evidence.b[0], 2);
	assert_int_equal(h->set_change.b[0], 3);
	assert_int_equal(h->time_ms, 5001);
	bench_fini(&b);
}

/* Rule 2: up to 16 proofs, including the finalization of the last finalised
 * block if that block is the parent. */
static void a_proposal_carries_no_more_proofs_than_fit(void **state)
{
	const struct consensus_message *m;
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
	bench_votes(&b, 6, VOTE_FINALIZE, 1, &d);
	for (uint64_t v = 2; v <= 19; v++)
		bench_certificate(&b, NOT_0, VOTE_NULLIFY, v, NULL);
	bench_work(&b, true);
	bench_built(&b, 20, 1);
	m = bench_sent(&b, MESSAGE_PROPOSAL);
	assert_non_null(m);
	assert_int_equal(m->proposal.proof_count, CONSENSUS_PROOFS_MAX);
	assert_int_equal(m->proposal.proofs[0]->what.kind, VOTE_FINALIZE);
	assert_int_equal(m->proposal.proofs[0]->what.view, 1);
	for (uint32_t k = 1; k < CONSENSUS_PROOFS_MAX; k++) {
		assert_int_equal(m->proposal.proofs[k]->what.kind,
				 VOTE_NULLIFY);
		assert_int_equal(m->proposal.proofs[k]->what.view, 20 - k);
	}
	bench_fini(&b);
}

/* --- Requests to the host --- */

static void a_request_contains_all_that_the_host_needs(void **state)
{
	const struct consensus_ask *ask;
	struct block_header h;
	struct hash d;
	struct bench b;

	(void)state;
	bench_init(&b, 2);
	bench_start(&b);
	bench_work(&b, true);
	h = bench_block(&b, 1, NULL, 1);
	d = bench_digest(&b, &h);
	bench_certificate(&b, 0xbu, VOTE_NOTARIZE, 1, &d);
	ask = bench_asked(&b, ASK_BLOCK);
	assert_int_equal(ask->view, 1);
	assert_true(hash_equal(&ask->digest, &d));
	assert_int_equal(ask->from, 1);
	bench_propose(&b, &h);
	ask = bench_asked(&b, ASK_PAYLOAD);
	assert_int_equal(ask->view, 1);
	assert_true(hash_equal(&ask->digest, &d));
	assert_int_equal(ask->header.payload.b[0], 1);
	assert_int_equal(ask->from, 1);
	ask = bench_asked(&b, ASK_BUILD);
	assert_int_equal(ask->view, 2);
	assert_true(hash_equal(&ask->digest, &d));
	assert_int_equal(ask->header.height, 1);
	assert_int_equal(ask->parent_time_ms, h.time_ms);
	assert_true(ask->from == CONSENSUS_OBSERVER);
	bench_fini(&b);
}

/* More notarized blocks are missing than one step can request. */
static void requests_that_do_not_fit_are_made_later(void **state)
{
	struct hash d = {{1}};
	struct bench b;

	(void)state;
	bench_init(&b, 0);
	b.config.window = 256;
	bench_start(&b);
	for (uint64_t v = 1; v <= 70; v++) {
		bench_certificate(&b, NOT_0, VOTE_NOTARIZE, v, &d);
		assert_int_equal(b.up.ask_count, 1);
	}
	b.now_ms += 20000;
	bench_wait(&b, 0);
	assert_int_equal(b.up.ask_count, 64);
	assert_int_equal(b.up.asks[63].view, 64);
	bench_fini(&b);
}

/* --- The sign log --- */

/* Only the NOTARIZE was synced to disk, and no other node can supply the
 * block. */
static void a_sole_validator_resumes_from_its_own_votes(void **state)
{
	struct hash digest;
	struct bench b;

	(void)state;
	bench_init_weights(&b, 0, NULL, 1);
	bench_start(&b);
	bench_work(&b, true);
	bench_built(&b, 1, 1);
	digest = consensus_root(b.core)->digest;
	assert_int_equal(consensus_root(b.core)->height, 1);
	b.log_count = 1;
	bench_restart(&b);
	assert_int_equal(consensus_root(b.core)->height, 1);
	assert_true(hash_equal(&consensus_root(b.core)->digest, &digest));
	bench_fini(&b);
}

static void a_proposal_is_restored_as_it_was_signed(void **state)
{
	struct signature signature;
	struct hash digest;
	struct bench b;

	(void)state;
	bench_init(&b, 1);
	bench_start(&b);
	bench_work(&b, true);
	bench_built(&b, 1, 4);
	signature = bench_sent(&b, MESSAGE_PROPOSAL)->proposal.signature;
	assert_int_equal(signature.b[1], VOTE_PROPOSAL);
	bench_restart(&b);
	assert_memory_equal(
		&bench_sent(&b, MESSAGE_PROPOSAL)->proposal.signature,
		&signature, sizeof(signature));
	/* Its payload was available before it was signed. */
	digest = bench_sent(&b, MESSAGE_VOTE)->vote.what.digest;
	bench_certificate(&b, NOT_1, VOTE_NOTARIZE, 1, &digest);
	assert_int_equal(bench_view(&b), 2);
	assert_null(bench_asked(&b, ASK_PAYLOAD));
	bench_fini(&b);
}

static void a_logged_certificate_without_a_quorum_is_corrupt(void **state)
{
	struct bytes record;
	struct bench b;

	(void)state;
	bench_init(&b, 0);
	bench_start(&b);
	bench_certificate(&b, NOT_0, VOTE_NULLIFY, 1, NULL);
	assert_int_equal(b.log_count, 1);
	consensus_free(&b.core);
	b.core = consensus_new(&b.config);
	record = (struct bytes){b.log[0].data, b.log[0].size};
	/* Replace voter 3 with a voter that does not exist. */
	b.log[0].data[1 + 45] = 0x16;
	assert_int_equal(consensus_recover(b.core, &record, 1),
			 ERR_DATA_DAMAGED);
	b.log[0].data[1 + 45] = NOT_0;
	assert_int_equal(consensus_recover(b.core, &record, 1), ERR_OK);
	bench_fini(&b);
}

static void the_log_can_be_compacted_after_a_restart(void **state)
{
	struct bench b;

	(void)state;
	bench_init(&b, 0);
	bench_start(&b);
	bench_certificate(&b, NOT_0, VOTE_NULLIFY, 9, NULL);
	b.config.root.view = 7;
	b.config.root.height = 5;
	bench_restart(&b);
	assert_int_equal(consensus_log_from(b.core, 7), 8);
	assert_int_equal(consensus_log_from(b.core, 3), 4);
	b.config.root.view = 12;
	bench_restart(&b);
	assert_int_equal(consensus_log_from(b.core, 12), 10);
	bench_fini(&b);
}

/* An import brings the view of the newest record back into the window. */
static void a_node_resumes_at_the_end_of_its_log_after_import(void **state)
{
	struct consensus_event ev = {.kind = CONSENSUS_IMPORTED};
	struct consensus_status s;
	struct bench b;

	(void)state;
	bench_init(&b, 0);
	b.config.root.view = 100;
	b.config.root.height = 50;
	bench_start(&b);
	bench_work(&b, true);
	bench_wait(&b, 200);
	b.config.root.view = 3;
	b.config.root.height = 2;
	bench_restart(&b);
	ev.imported.root.view = 60;
	ev.imported.root.height = 30;
	bench_step(&b, &ev);
	assert_int_equal(bench_view(&b), 61);
	ev.imported.root.view = 80;
	ev.imported.root.height = 40;
	bench_step(&b, &ev);
	assert_int_equal(bench_view(&b), 101);
	/* Validators that this node could not have heard are not counted as
	 * silent. */
	consensus_status(b.core, &s);
	assert_int_equal(voter_set_count(&s.seen), 4);
	bench_fini(&b);
}

/* --- Status reports --- */

static void the_status_reflects_the_state(void **state)
{
	struct consensus_status s;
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
	bench_votes(&b, 6, VOTE_FINALIZE, 1, &d);
	consensus_status(b.core, &s);
	assert_int_equal(s.epoch, 2);
	assert_int_equal(s.view, 2);
	assert_int_equal(s.leader, 2);
	assert_int_equal(s.finalised_view, 1);
	assert_int_equal(s.finalised_height, 1);
	assert_false(s.working);
	assert_false(s.syncing);
	assert_true(s.may_sign);
	assert_int_equal(voter_set_count(&s.seen), 4);
	bench_work(&b, true);
	consensus_status(b.core, &s);
	assert_true(s.working);
	bench_sync(&b, true);
	consensus_status(b.core, &s);
	assert_true(s.syncing);
	assert_false(s.may_sign);
	bench_sync(&b, false);
	/* Last heard in view 1; counted up to view 6. */
	bench_certificate(&b, NOT_3, VOTE_NULLIFY, 5, NULL);
	consensus_status(b.core, &s);
	assert_true(voter_set_has(&s.seen, 3));
	bench_certificate(&b, NOT_3, VOTE_NULLIFY, 6, NULL);
	consensus_status(b.core, &s);
	assert_false(voter_set_has(&s.seen, 3));
	assert_int_equal(voter_set_count(&s.seen), 3);
	/* Another process uses this node's key. */
	bench_vote(&b, 0, VOTE_NOTARIZE, 7, &d);
	consensus_status(b.core, &s);
	assert_false(s.may_sign);
	bench_fini(&b);
}

static void the_last_final_view_exposes_only_its_finalization(void **state)
{
	struct consensus_event ev = {.kind = CONSENSUS_IMPORTED};
	struct signature signatures[3];
	struct certificate c;
	struct bench b;

	(void)state;
	memset(&c, 0, sizeof(c));
	memset(signatures, 0, sizeof(signatures));
	c.what.kind = VOTE_FINALIZE;
	c.what.epoch = 2;
	c.what.view = 7;
	c.what.digest.b[0] = 1;
	c.voters.bits[0] = NOT_0;
	c.count = 3;
	c.signatures = signatures;
	bench_init(&b, 0);
	bench_start(&b);
	assert_null(consensus_certificate(b.core, VOTE_FINALIZE, 0));
	ev.imported.root.view = 7;
	ev.imported.root.height = 6;
	ev.imported.root.digest = c.what.digest;
	ev.imported.certificate = &c;
	bench_step(&b, &ev);
	assert_non_null(consensus_certificate(b.core, VOTE_FINALIZE, 7));
	assert_null(consensus_certificate(b.core, VOTE_NOTARIZE, 7));
	assert_null(consensus_certificate(b.core, VOTE_FINALIZE, 6));
	bench_fini(&b);
}

/* --- Votes whose verification the host may defer --- */

static bool is_surplus(const struct bench *b, uint32_t voter,
		       enum vote_kind kind, uint64_t view,
		       const struct hash *digest)
{
	const struct vote v = {.what = {.kind = kind,
					.epoch = b->voters.epoch,
					.view = view,
					.digest = *digest},
			       .voter = voter};

	return consensus_vote_is_surplus(b->core, &v);
}

static void only_a_vote_that_changes_nothing_is_surplus(void **state)
{
	const struct hash one = {{1}}, other = {{2}}, none = {{0}};
	struct bench b;

	(void)state;
	bench_init(&b, CONSENSUS_OBSERVER);
	bench_start(&b);
	assert_false(is_surplus(&b, 3, VOTE_NOTARIZE, 1, &one));
	bench_certificate(&b, NOT_3, VOTE_NOTARIZE, 1, &one);
	assert_true(is_surplus(&b, 3, VOTE_NOTARIZE, 1, &one));
	assert_false(is_surplus(&b, 3, VOTE_NOTARIZE, 1, &other));
	assert_false(is_surplus(&b, 4, VOTE_NOTARIZE, 1, &one));
	assert_false(is_surplus(&b, 3, VOTE_FINALIZE, 1, &one));
	bench_certificate(&b, NOT_3, VOTE_FINALIZE, 1, &one);
	assert_true(is_surplus(&b, 3, VOTE_FINALIZE, 1, &one));
	/* Together with these votes it would be evidence. */
	bench_vote(&b, 3, VOTE_NULLIFY, 1, NULL);
	assert_false(is_surplus(&b, 3, VOTE_FINALIZE, 1, &one));
	assert_true(is_surplus(&b, 3, VOTE_NOTARIZE, 1, &one));
	bench_vote(&b, 3, VOTE_NOTARIZE, 1, &other);
	assert_false(is_surplus(&b, 3, VOTE_NOTARIZE, 1, &one));
	bench_certificate(&b, NOT_3, VOTE_NULLIFY, 2, NULL);
	assert_false(is_surplus(&b, 3, VOTE_NULLIFY, 2, &none));
	/* Its voter was last heard in view 1. */
	bench_certificate(&b, NOT_3, VOTE_NOTARIZE, 3, &one);
	assert_true(is_surplus(&b, 3, VOTE_NOTARIZE, 3, &one));
	bench_certificate(&b, NOT_3, VOTE_NOTARIZE, 4, &one);
	assert_false(is_surplus(&b, 3, VOTE_NOTARIZE, 3, &one));
	bench_vote(&b, 3, VOTE_NOTARIZE, 4, &one);
	bench_certificate(&b, NOT_3, VOTE_NOTARIZE, 9, &one);
	assert_true(is_surplus(&b, 3, VOTE_NOTARIZE, 3, &one));
	bench_fini(&b);
	/* This node's key may be in use elsewhere. */
	bench_init(&b, 3);
	bench_start(&b);
	bench_certificate(&b, NOT_3, VOTE_NOTARIZE, 1, &one);
	assert_false(is_surplus(&b, 3, VOTE_NOTARIZE, 1, &one));
	bench_fini(&b);
}

TEST_SUITE(test_consensus_host)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(only_the_first_verdict_on_a_payload_counts),
		cmocka_unit_test(only_the_requested_block_is_proposed),
		cmocka_unit_test(
			a_proposal_extends_the_parent_it_was_built_for),
		cmocka_unit_test(a_proposal_contains_everything_the_host_built),
		cmocka_unit_test(a_proposal_carries_no_more_proofs_than_fit),
		cmocka_unit_test(a_request_contains_all_that_the_host_needs),
		cmocka_unit_test(requests_that_do_not_fit_are_made_later),
		cmocka_unit_test(a_sole_validator_resumes_from_its_own_votes),
		cmocka_unit_test(a_proposal_is_restored_as_it_was_signed),
		cmocka_unit_test(
			a_logged_certificate_without_a_quorum_is_corrupt),
		cmocka_unit_test(the_log_can_be_compacted_after_a_restart),
		cmocka_unit_test(
			a_node_resumes_at_the_end_of_its_log_after_import),
		cmocka_unit_test(the_status_reflects_the_state),
		cmocka_unit_test(
			the_last_final_view_exposes_only_its_finalization),
		cmocka_unit_test(only_a_vote_that_changes_nothing_is_surplus),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
