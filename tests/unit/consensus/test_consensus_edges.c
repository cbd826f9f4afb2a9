/* Edge cases of the consensus core whose regressions are easy to miss: refusals
 * that are enforced in two places, redundant messages and requests, and late
 * input. */
#include "tests/unit/support/consensus_bench.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <string.h>

#include <cmocka.h>

#include "tests/unit/support/suite.h"

/* Voter sets as bit masks. The leader of a view is view mod 4. */
#define NOT_0 0xeu

static struct statement say(enum vote_kind kind, uint64_t view, uint8_t digest)
{
	struct statement s = {.kind = kind, .epoch = 2, .view = view};

	s.digest.b[0] = digest;
	return s;
}

/* --- The signing gate, called directly --- */

static void nothing_is_signed_before_the_start(void **state)
{
	struct statement s = say(VOTE_NULLIFY, 1, 0);
	struct bench b;

	(void)state;
	bench_init(&b, 0);
	b.core = consensus_new(&b.config);
	assert_false(consensus_sign_allowed(b.core, &s));
	bench_fini(&b);
	bench_init(&b, 0);
	bench_start(&b);
	assert_true(consensus_sign_allowed(b.core, &s));
	s.epoch++;
	assert_false(consensus_sign_allowed(b.core, &s));
	bench_fini(&b);
}

static void the_gate_refuses_to_notarize_a_second_block(void **state)
{
	struct statement s = say(VOTE_NOTARIZE, 1, 9);
	struct block_header h;
	struct bench b;

	(void)state;
	bench_init(&b, 0);
	bench_start(&b);
	assert_true(consensus_sign_allowed(b.core, &s));
	h = bench_block(&b, 1, NULL, 1);
	bench_good_block(&b, &h);
	assert_false(consensus_sign_allowed(b.core, &s));
	s.digest = bench_digest(&b, &h);
	assert_false(consensus_sign_allowed(b.core, &s));
	bench_fini(&b);
}

static void the_gate_refuses_to_finalize_a_settled_view(void **state)
{
	struct statement s = say(VOTE_FINALIZE, 1, 0);
	struct block_header h;
	struct hash d;
	struct bench b;

	(void)state;
	bench_init(&b, 0);
	bench_start(&b);
	h = bench_block(&b, 1, NULL, 1);
	d = bench_digest(&b, &h);
	bench_good_block(&b, &h);
	bench_sync(&b, true); /* The node does not send FINALIZE immediately. */
	bench_certificate(&b, NOT_0, VOTE_NOTARIZE, 1, &d);
	bench_certificate(&b, NOT_0, VOTE_FINALIZE, 1, &d);
	assert_int_equal(consensus_root(b.core)->view, 1);
	bench_sync(&b, false);
	s.digest = d;
	assert_false(consensus_sign_allowed(b.core, &s));
	bench_fini(&b);
}

/* The sign log has a NULLIFY for a view beyond the window of an older store.
 * After the store has caught up, the record is gone, but the node must still
 * not finalize that view. */
static void a_view_with_a_dropped_record_is_never_finalized(void **state)
{
	struct consensus_event ev = {.kind = CONSENSUS_IMPORTED};
	struct block_header h;
	struct hash d;
	struct bench b;

	(void)state;
	bench_init(&b, 0);
	b.config.root.view = 100;
	b.config.root.height = 50;
	ev.imported.root = b.config.root;
	bench_start(&b);
	bench_work(&b, true);
	bench_wait(&b, 200);
	assert_non_null(bench_sent_vote(&b, VOTE_NULLIFY, 101));
	h = bench_block(&b, 101, NULL, 1);
	d = bench_digest(&b, &h);
	b.config.root.view = 3;
	b.config.root.height = 2;
	bench_restart(&b);
	bench_step(&b, &ev);
	bench_certificate(&b, NOT_0, VOTE_NOTARIZE, 101, &d);
	assert_int_equal(bench_view(&b), 102);
	assert_null(bench_sent_vote(&b, VOTE_FINALIZE, 101));
	bench_fini(&b);
}

/* --- The leader --- */

static void a_leader_that_nullified_signs_no_block(void **state)
{
	struct bench b;

	(void)state;
	bench_init(&b, 1);
	bench_start(&b);
	bench_work(&b, true);
	assert_non_null(bench_asked(&b, ASK_BUILD));
	bench_wait(&b, 200);
	assert_non_null(bench_sent_vote(&b, VOTE_NULLIFY, 1));
	bench_built(&b, 1, 4);
	assert_int_equal(b.err, ERR_SIGN_REFUSED);
	assert_null(bench_sent(&b, MESSAGE_PROPOSAL));
	bench_fini(&b);
}

static void a_leader_resends_only_its_own_proposal(void **state)
{
	struct block_header h;
	struct hash d;
	struct bench b;

	(void)state;
	bench_init(&b, 1);
	bench_start(&b);
	bench_work(&b, true);
	bench_built(&b, 1, 4);
	assert_int_equal(b.err, ERR_OK);
	d = bench_sent(&b, MESSAGE_VOTE)->vote.what.digest;
	assert_non_null(consensus_block_signature(b.core, &d));
	for (int k = 0; k < 7; k++) {
		/* It is resent during a stall, and together with the
		 * NULLIFY. */
		bench_wait(&b, 100);
		assert_true((bench_sent(&b, MESSAGE_PROPOSAL) != NULL) ==
			    (k == 4 || k == 6));
	}
	bench_fini(&b);
	bench_init(&b, 0);
	bench_start(&b);
	bench_work(&b, true);
	h = bench_block(&b, 1, NULL, 1);
	bench_good_block(&b, &h);
	assert_non_null(bench_sent_vote(&b, VOTE_NOTARIZE, 1));
	assert_null(bench_sent(&b, MESSAGE_PROPOSAL));
	bench_wait(&b, 500);
	assert_null(bench_sent(&b, MESSAGE_PROPOSAL));
	bench_fini(&b);
}

static void a_leader_keeps_the_interval_after_its_own_block(void **state)
{
	struct bench b;

	(void)state;
	bench_init_weights(&b, 0, NULL, 1);
	b.config.interval_ms = 20;
	bench_start(&b);
	bench_work(&b, true);
	bench_built(&b, 1, 1);
	assert_int_equal(consensus_root(b.core)->view, 1);
	bench_work(&b, true);
	assert_null(bench_asked(&b, ASK_BUILD));
	bench_wait(&b, 20);
	assert_non_null(bench_asked(&b, ASK_BUILD));
	bench_fini(&b);
}

/* An import passes the view for which the host was asked to build a block. */
static void an_import_lets_the_next_leader_build(void **state)
{
	struct consensus_event ev = {.kind = CONSENSUS_IMPORTED};
	struct bench b;

	(void)state;
	bench_init(&b, 1);
	bench_start(&b);
	bench_work(&b, true);
	assert_non_null(bench_asked(&b, ASK_BUILD));
	ev.imported.root.view = 4;
	ev.imported.root.height = 3;
	bench_step(&b, &ev);
	assert_int_equal(bench_view(&b), 5);
	assert_non_null(bench_asked(&b, ASK_BUILD));
	assert_int_equal(bench_asked(&b, ASK_BUILD)->view, 5);
	bench_fini(&b);
}

/* --- No duplicate requests --- */

static void a_payload_is_requested_once(void **state)
{
	struct block_header h;
	struct hash d;
	struct bench b;

	(void)state;
	bench_init(&b, 0);
	bench_start(&b);
	h = bench_block(&b, 1, NULL, 1);
	d = bench_digest(&b, &h);
	bench_propose(&b, &h);
	assert_non_null(bench_asked(&b, ASK_PAYLOAD));
	bench_propose(&b, &h);
	assert_int_equal(b.err, ERR_STALE);
	assert_null(bench_asked(&b, ASK_PAYLOAD));
	bench_votes(&b, NOT_0, VOTE_NOTARIZE, 1, &d);
	assert_int_equal(bench_view(&b), 2);
	assert_null(bench_asked(&b, ASK_PAYLOAD));
	bench_verdict(&b, &h, PAYLOAD_VALID);
	assert_int_equal(b.err, ERR_OK);
	bench_votes(&b, NOT_0, VOTE_FINALIZE, 1, &d);
	assert_int_equal(consensus_root(b.core)->view, 1);
	assert_null(bench_asked(&b, ASK_PAYLOAD));
	bench_fini(&b);
}

/* The payload will be needed, although this node votes in another view. */
static void a_payload_notarized_by_others_is_requested(void **state)
{
	struct block_header h;
	struct hash d;
	struct bench b;

	(void)state;
	bench_init(&b, 0);
	bench_start(&b);
	h = bench_block(&b, 2, NULL, 1);
	d = bench_digest(&b, &h);
	bench_propose(&b, &h);
	assert_null(bench_asked(&b, ASK_PAYLOAD));
	bench_certificate(&b, NOT_0, VOTE_NOTARIZE, 2, &d);
	assert_int_equal(bench_view(&b), 3);
	assert_non_null(bench_asked(&b, ASK_PAYLOAD));
	bench_fini(&b);
}

static void a_block_is_requested_once_and_not_when_settled(void **state)
{
	struct consensus_event ev = {.kind = CONSENSUS_IMPORTED};
	struct hash d1 = {{1}}, d2 = {{2}};
	struct bench b;

	(void)state;
	bench_init(&b, 0);
	bench_start(&b);
	bench_certificate(&b, NOT_0, VOTE_NOTARIZE, 1, &d1);
	assert_non_null(bench_asked(&b, ASK_BLOCK));
	bench_certificate(&b, NOT_0, VOTE_FINALIZE, 1, &d1);
	assert_null(bench_asked(&b, ASK_BLOCK));
	ev.imported.root.view = 5;
	ev.imported.root.height = 4;
	bench_step(&b, &ev);
	bench_certificate(&b, NOT_0, VOTE_NOTARIZE, 5, &d2);
	assert_int_equal(b.err, ERR_OK);
	assert_null(bench_asked(&b, ASK_BLOCK));
	bench_fini(&b);
}

/* --- Messages are sent only where needed --- */

static void a_node_not_in_a_notarization_forwards_it(void **state)
{
	struct block_header h;
	struct hash d;
	struct bench b;

	(void)state;
	bench_init(&b, 0);
	bench_start(&b);
	h = bench_block(&b, 1, NULL, 1);
	d = bench_digest(&b, &h);
	bench_votes(&b, NOT_0, VOTE_NOTARIZE, 1, &d);
	assert_int_equal(bench_view(&b), 2);
	assert_non_null(bench_sent_certificate(&b, VOTE_NOTARIZE, 1));
	bench_fini(&b);
	/* All other validators receive the individual votes. */
	bench_init(&b, 0);
	bench_start(&b);
	bench_good_block(&b, &h);
	bench_votes(&b, 6, VOTE_NOTARIZE, 1, &d);
	assert_int_equal(bench_view(&b), 2);
	assert_null(bench_sent_certificate(&b, VOTE_NOTARIZE, 1));
	bench_votes(&b, 6, VOTE_FINALIZE, 1, &d);
	assert_int_equal(consensus_root(b.core)->view, 1);
	assert_null(bench_sent_certificate(&b, VOTE_FINALIZE, 1));
	bench_fini(&b);
}

/* Rule 5: after 2 delta, then at intervals that double three times. Messages
 * sent together with a request belong to the rebroadcast during a stall. */
static void nullify_is_resent_at_growing_intervals(void **state)
{
	static const uint64_t TIMES_MS[] = {400, 600, 1800, 3400, 6600, 8200};
	size_t n = 0;
	struct bench b;

	(void)state;
	bench_init(&b, 0);
	bench_start(&b);
	bench_work(&b, true);
	bench_wait(&b, 200);
	for (uint64_t ms = 300; ms < 9000; ms += 100) {
		bench_wait(&b, 100);
		if (!bench_sent_vote(&b, VOTE_NULLIFY, 1) ||
		    bench_sent(&b, MESSAGE_REQUEST))
			continue;
		assert_in_range(n, 0, 5);
		assert_int_equal(ms, TIMES_MS[n++]);
	}
	assert_int_equal(n, 6);
	bench_fini(&b);
}

static void nullify_is_resent_with_the_previous_certificate(void **state)
{
	struct bench b;

	(void)state;
	bench_init(&b, 0);
	bench_start(&b);
	bench_work(&b, true);
	bench_wait(&b, 200);
	bench_wait(&b, 200);
	assert_non_null(bench_sent_vote(&b, VOTE_NULLIFY, 1));
	bench_wait(&b, 10);
	bench_certificate(&b, NOT_0, VOTE_NULLIFY, 1, NULL);
	bench_wait(&b, 90); /* During a stall, everything is rebroadcast. */
	bench_wait(&b, 110);
	assert_non_null(bench_sent_vote(&b, VOTE_NULLIFY, 2));
	assert_null(bench_sent_certificate(&b, VOTE_NULLIFY, 1));
	/* The intervals restart with each view. */
	for (int k = 0; k < 2; k++) {
		bench_wait(&b, 190);
		bench_wait(&b, 10);
		assert_non_null(bench_sent_vote(&b, VOTE_NULLIFY, 2));
		assert_null(bench_sent(&b, MESSAGE_REQUEST));
		assert_non_null(bench_sent_certificate(&b, VOTE_NULLIFY, 1));
	}
	bench_fini(&b);
}

/* Rule 8: if many views follow the last finalised block, the first and the last
 * twelve are rebroadcast. */
static void a_rebroadcast_covers_both_ends(void **state)
{
	struct bench b;

	(void)state;
	bench_init(&b, 0);
	bench_start(&b);
	bench_work(&b, true);
	for (uint64_t v = 1; v <= 30; v++)
		bench_certificate(&b, NOT_0, VOTE_NULLIFY, v, NULL);
	b.now_ms += 20000;
	bench_wait(&b, 0);
	assert_non_null(bench_sent(&b, MESSAGE_REQUEST));
	for (uint64_t v = 1; v <= 30; v++)
		assert_true((bench_sent_certificate(&b, VOTE_NULLIFY, v) !=
			     NULL) == (v <= 12 || v >= 31 - 12));
	bench_fini(&b);
}

/* A request that the host or the proposer has not answered is repeated. */
static void an_unanswered_request_is_repeated(void **state)
{
	struct consensus_event ev = {.kind = CONSENSUS_BLOCK};
	struct block_header h1, h2;
	struct hash d1;
	struct bench b;

	(void)state;
	bench_init(&b, 0);
	bench_start(&b);
	h1 = bench_block(&b, 1, NULL, 1);
	h2 = bench_block(&b, 2, &h1, 2);
	d1 = bench_digest(&b, &h1);
	bench_certificate(&b, NOT_0, VOTE_NOTARIZE, 1, &d1);
	bench_propose(&b, &h2);
	assert_non_null(bench_asked(&b, ASK_PAYLOAD));
	bench_wait(&b, 500);
	assert_int_equal(b.up.ask_count, 2);
	assert_int_equal(bench_asked(&b, ASK_BLOCK)->view, 1);
	assert_int_equal(bench_asked(&b, ASK_PAYLOAD)->view, 2);
	bench_verdict(&b, &h2, PAYLOAD_VALID);
	ev.block = h1;
	bench_step(&b, &ev);
	bench_verdict(&b, &h1, PAYLOAD_VALID);
	bench_wait(&b, 500);
	assert_non_null(bench_sent(&b, MESSAGE_REQUEST));
	assert_int_equal(b.up.ask_count, 0);
	bench_fini(&b);
	/* It is also repeated without a stall, together with the NULLIFY. */
	bench_init(&b, 0);
	bench_start(&b);
	bench_propose(&b, &h1);
	for (int k = 0; k < 7; k++)
		bench_wait(&b, 100);
	assert_non_null(bench_sent_vote(&b, VOTE_NULLIFY, 1));
	assert_null(bench_sent(&b, MESSAGE_REQUEST));
	assert_non_null(bench_asked(&b, ASK_PAYLOAD));
	bench_fini(&b);
	/* The same applies to missing proofs. */
	bench_init(&b, 0);
	bench_start(&b);
	bench_certificate(&b, NOT_0, VOTE_NULLIFY, 2, NULL);
	h1 = bench_block(&b, 3, NULL, 1);
	bench_propose(&b, &h1);
	bench_wait(&b, 500);
	assert_int_equal(bench_sent(&b, MESSAGE_REQUEST)->to, CONSENSUS_ALL);
	assert_int_equal(b.up.messages[b.up.message_count - 1].kind,
			 MESSAGE_REQUEST);
	assert_int_equal(b.up.messages[b.up.message_count - 1].to, 3);
	bench_fini(&b);
}

/* --- Finalizations that arrive out of order --- */

static void an_older_finalization_hides_no_later_one(void **state)
{
	struct consensus_event ev = {.kind = CONSENSUS_BLOCK};
	struct block_header h1, h2;
	struct hash d1, d2;
	struct bench b;

	(void)state;
	bench_init(&b, 0);
	bench_start(&b);
	h1 = bench_block(&b, 1, NULL, 1);
	h2 = bench_block(&b, 2, &h1, 2);
	d1 = bench_digest(&b, &h1);
	d2 = bench_digest(&b, &h2);
	bench_good_block(&b, &h1);
	bench_certificate(&b, NOT_0, VOTE_FINALIZE, 2, &d2);
	assert_non_null(bench_asked(&b, ASK_BLOCK));
	bench_certificate(&b, NOT_0, VOTE_FINALIZE, 1, &d1);
	assert_int_equal(consensus_root(b.core)->view, 1);
	ev.block = h2;
	bench_step(&b, &ev);
	assert_int_equal(consensus_root(b.core)->view, 2);
	bench_fini(&b);
}

/* More than f of the weight is Byzantine: a quorum finalises a block that does
 * not extend the last finalised block. */
static void a_conflicting_finalised_block_raises_the_alarm(void **state)
{
	struct block_header h;
	struct hash d;
	struct bench b;

	(void)state;
	for (int k = 0; k < 2; k++) {
		bench_init(&b, 0);
		b.config.root.view = 4;
		b.config.root.height = 3;
		bench_start(&b);
		h = bench_block(&b, 5, NULL, 1);
		if (k == 0)
			h.parent.b[7] ^= 1;
		else
			h.parent_view = 3;
		d = bench_digest(&b, &h);
		bench_propose(&b, &h);
		assert_false(b.up.forked);
		bench_certificate(&b, NOT_0, VOTE_FINALIZE, 5, &d);
		assert_true(b.up.forked);
		assert_int_equal(b.up.finalised_count, 0);
		assert_int_equal(consensus_root(b.core)->view, 4);
		bench_fini(&b);
	}
}

/* The caller may reuse the memory of a certificate that it has passed in. */
static void the_last_finalization_is_copied_with_its_signatures(void **state)
{
	struct consensus_event ev = {.kind = CONSENSUS_IMPORTED};
	const struct certificate *held;
	struct signature signatures[3];
	struct certificate c;
	struct bench b;

	(void)state;
	memset(&c, 0, sizeof(c));
	memset(signatures, 5, sizeof(signatures));
	c.what.kind = VOTE_FINALIZE;
	c.what.epoch = 2;
	c.what.view = 7;
	c.what.digest.b[0] = 1;
	c.voters.bits[0] = NOT_0;
	c.count = 3;
	c.signatures = signatures;
	bench_init(&b, 0);
	bench_start(&b);
	ev.imported.root.view = 7;
	ev.imported.root.height = 6;
	ev.imported.root.digest = c.what.digest;
	ev.imported.certificate = &c;
	bench_step(&b, &ev);
	memset(signatures, 0, sizeof(signatures));
	held = consensus_certificate(b.core, VOTE_FINALIZE, 7);
	assert_non_null(held);
	assert_int_equal(held->count, 3);
	for (int k = 0; k < 3; k++)
		assert_int_equal(held->signatures[k].b[SIGNATURE_BYTES - 1], 5);
	bench_fini(&b);
}

/* --- Proposal validation and its timing --- */

/* The last finalised block's time is long past when other blocks extend it. */
static void a_block_time_must_be_after_its_parents(void **state)
{
	struct block_header h1, h2;
	struct hash d1;
	struct bench b;

	(void)state;
	bench_init(&b, 0);
	bench_start(&b);
	h1 = bench_block(&b, 1, NULL, 0);
	h1.time_ms += 1000;
	d1 = bench_digest(&b, &h1);
	h2 = bench_block(&b, 2, &h1, 0);
	h2.time_ms = h1.time_ms;
	bench_good_block(&b, &h1);
	bench_certificate(&b, NOT_0, VOTE_NOTARIZE, 1, &d1);
	bench_propose(&b, &h2);
	assert_non_null(bench_sent_vote(&b, VOTE_NULLIFY, 2));
	assert_null(bench_sent_vote(&b, VOTE_NOTARIZE, 2));
	bench_fini(&b);
}

static void missing_proofs_are_requested_once(void **state)
{
	struct block_header h;
	struct bench b;

	(void)state;
	bench_init(&b, 0);
	bench_start(&b);
	bench_certificate(&b, NOT_0, VOTE_NULLIFY, 2, NULL);
	h = bench_block(&b, 3, NULL, 0);
	bench_propose(&b, &h);
	assert_non_null(bench_sent(&b, MESSAGE_REQUEST));
	bench_wait(&b, 10);
	assert_null(bench_sent(&b, MESSAGE_REQUEST));
	bench_fini(&b);
}

static void no_payload_is_requested_for_an_invalid_proposal(void **state)
{
	struct block_header h;
	struct bench b;

	(void)state;
	bench_init(&b, 0);
	bench_start(&b);
	h = bench_block(&b, 1, NULL, 1);
	h.height++;
	bench_propose(&b, &h);
	assert_null(bench_asked(&b, ASK_PAYLOAD));
	assert_null(bench_sent(&b, MESSAGE_REQUEST));
	bench_fini(&b);
}

static void an_importing_node_requests_nothing_to_vote_on(void **state)
{
	struct block_header h;
	struct bench b;

	(void)state;
	bench_init(&b, 0);
	bench_start(&b);
	bench_sync(&b, true);
	h = bench_block(&b, 1, NULL, 1);
	bench_propose(&b, &h);
	assert_null(bench_asked(&b, ASK_PAYLOAD));
	bench_sync(&b, false);
	assert_non_null(bench_asked(&b, ASK_PAYLOAD));
	bench_fini(&b);
	bench_init(&b, 1);
	bench_start(&b);
	bench_sync(&b, true);
	bench_work(&b, true);
	assert_null(bench_asked(&b, ASK_BUILD));
	bench_sync(&b, false);
	assert_non_null(bench_asked(&b, ASK_BUILD));
	bench_fini(&b);
}

/* --- Boundaries --- */

/* Rule 9: immediately for up to 8 views after the last finalised block, then
 * after one delta. */
static void the_ninth_view_without_finality_waits_one_delta(void **state)
{
	struct block_header h;
	struct bench b;

	(void)state;
	for (uint64_t v = 8; v <= 9; v++) {
		bench_init(&b, 2);
		bench_start(&b);
		bench_certificate(&b, 0xb, VOTE_NULLIFY, v - 1, NULL);
		h = bench_block(&b, v, NULL, 1);
		h.parent_view = v;
		bench_propose(&b, &h);
		assert_true((bench_sent_vote(&b, VOTE_NULLIFY, v) != NULL) ==
			    (v == 8));
		bench_fini(&b);
	}
}

/* Rule 9: a leader counts as silent after 5 views, not after 4. */
static void a_leader_counts_as_silent_only_after_five_views(void **state)
{
	struct bench b;

	(void)state;
	bench_init(&b, 0);
	bench_start(&b);
	bench_work(&b, true);
	for (uint64_t v = 1; v <= 9; v++) {
		/* Validator 2 sends nothing from the start. */
		if (v == 6)
			assert_null(bench_sent_vote(&b, VOTE_NULLIFY, v));
		bench_vote(&b, 1, VOTE_NULLIFY, v, NULL);
		bench_vote(&b, 3, VOTE_NULLIFY, v, NULL);
		if (bench_view(&b) == v)
			bench_wait(&b, 1000);
		assert_int_equal(bench_view(&b), v + 1);
	}
	/* One delta, now 400 ms, instead of two. */
	bench_wait(&b, 400);
	assert_non_null(bench_sent_vote(&b, VOTE_NULLIFY, 10));
	bench_fini(&b);
}

static void back_off_stays_at_its_cap(void **state)
{
	struct consensus_status s;
	struct bench b;

	(void)state;
	for (uint64_t v = 20; v < 760; v += 20) {
		bench_init(&b, 0);
		b.config.window = 1024;
		bench_start(&b);
		bench_certificate(&b, NOT_0, VOTE_NULLIFY, v, NULL);
		consensus_status(b.core, &s);
		assert_int_equal(s.view, v + 1);
		assert_int_equal(s.delta_ms, 1600);
		bench_fini(&b);
	}
}

/* The last view of the window is notarized. The next view cannot begin until a
 * finalization moves the window. */
static void a_node_continues_when_a_full_window_moves(void **state)
{
	struct block_header h10, h31;
	struct hash d10, d31;
	struct bench b;

	(void)state;
	bench_init(&b, 0);
	bench_start(&b);
	h10 = bench_block(&b, 10, NULL, 1);
	h31 = bench_block(&b, 31, &h10, 1);
	d10 = bench_digest(&b, &h10);
	d31 = bench_digest(&b, &h31);
	bench_good_block(&b, &h10);
	bench_certificate(&b, NOT_0, VOTE_NOTARIZE, 10, &d10);
	bench_certificate(&b, NOT_0, VOTE_NULLIFY, 30, NULL);
	bench_certificate(&b, NOT_0, VOTE_NOTARIZE, 31, &d31);
	assert_int_equal(bench_view(&b), 31);
	bench_certificate(&b, NOT_0, VOTE_FINALIZE, 10, &d10);
	assert_int_equal(consensus_root(b.core)->view, 10);
	assert_int_equal(bench_view(&b), 32);
	bench_fini(&b);
}

/* One proposal can advance the core through many views. Work that does not fit
 * into the step's output is done immediately in another step. */
static void a_step_with_full_output_is_continued(void **state)
{
	struct consensus_event ev = {.kind = CONSENSUS_PROPOSAL, .from = 1};
	const struct certificate *proofs[CONSENSUS_PROOFS_MAX];
	struct certificate certificates[CONSENSUS_PROOFS_MAX];
	struct signature signatures[3];
	struct bench b;

	(void)state;
	memset(certificates, 0, sizeof(certificates));
	memset(signatures, 0, sizeof(signatures));
	for (uint32_t k = 0; k < CONSENSUS_PROOFS_MAX; k++) {
		struct certificate *c = &certificates[k];

		c->what = say(VOTE_NOTARIZE, k + 1, 1);
		c->voters.bits[0] = NOT_0;
		c->count = 3;
		c->signatures = signatures;
		proofs[k] = c;
	}
	bench_init(&b, 0);
	bench_start(&b);
	ev.proposal.header = bench_block(&b, 17, NULL, 1);
	ev.proposal.proofs = proofs;
	ev.proposal.proof_count = CONSENSUS_PROOFS_MAX;
	bench_step(&b, &ev);
	assert_int_equal(b.up.record_count, 20);
	assert_int_equal(bench_view(&b), 11);
	assert_int_equal(b.up.timer_ms, b.now_ms);
	bench_wait(&b, 0);
	assert_true(b.up.timer_ms > b.now_ms);
	bench_fini(&b);
}

/* --- Pending work --- */

/* Rule 10: a non-empty proposal counts as pending work, regardless of what the
 * host reports. */
static void a_non_empty_proposal_starts_the_timers(void **state)
{
	struct block_header h;
	struct bench b;

	(void)state;
	bench_init(&b, 0);
	bench_start(&b);
	h = bench_block(&b, 1, NULL, 1);
	bench_propose(&b, &h);
	assert_int_equal(b.up.timer_ms, b.now_ms + 300);
	bench_wait(&b, 300);
	assert_non_null(bench_sent_vote(&b, VOTE_NULLIFY, 1));
	/* It no longer counts once its view has been nullified. */
	bench_certificate(&b, NOT_0, VOTE_NULLIFY, 1, NULL);
	assert_int_equal(bench_view(&b), 2);
	assert_true(b.up.timer_ms == CONSENSUS_NEVER);
	bench_fini(&b);
	/* An empty proposal does not count. */
	bench_init(&b, 0);
	bench_start(&b);
	h = bench_block(&b, 1, NULL, 0);
	bench_propose(&b, &h);
	assert_true(b.up.timer_ms == CONSENSUS_NEVER);
	bench_fini(&b);
}

static void the_leader_has_a_delta_for_its_heartbeat(void **state)
{
	struct bench b;

	(void)state;
	bench_init(&b, 0);
	b.config.heartbeat_ms = 5000;
	bench_start(&b);
	bench_wait(&b, 5099);
	assert_int_equal(b.up.timer_ms, b.now_ms + 1);
	bench_wait(&b, 1);
	assert_int_equal(b.up.timer_ms, b.now_ms + 200);
	bench_fini(&b);
}

static void a_finalised_parent_of_a_later_view_is_a_fork(void **state)
{
	struct block_header parent, child;
	struct hash d;
	struct bench b;

	(void)state;
	bench_init(&b, 0);
	bench_start(&b);
	parent = bench_block(&b, 2, NULL, 1);
	child = bench_block(&b, 1, &parent, 2);
	d = bench_digest(&b, &child);
	bench_propose(&b, &parent);
	bench_propose(&b, &child);
	bench_certificate(&b, NOT_0, VOTE_FINALIZE, 1, &d);
	assert_true(b.up.forked);
	assert_int_equal(b.up.finalised_count, 0);
	bench_fini(&b);
}

TEST_SUITE(test_consensus_edges)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(nothing_is_signed_before_the_start),
		cmocka_unit_test(the_gate_refuses_to_notarize_a_second_block),
		cmocka_unit_test(the_gate_refuses_to_finalize_a_settled_view),
		cmocka_unit_test(
			a_view_with_a_dropped_record_is_never_finalized),
		cmocka_unit_test(a_leader_that_nullified_signs_no_block),
		cmocka_unit_test(a_leader_resends_only_its_own_proposal),
		cmocka_unit_test(
			a_leader_keeps_the_interval_after_its_own_block),
		cmocka_unit_test(an_import_lets_the_next_leader_build),
		cmocka_unit_test(a_payload_is_requested_once),
		cmocka_unit_test(a_payload_notarized_by_others_is_requested),
		cmocka_unit_test(
			a_block_is_requested_once_and_not_when_settled),
		cmocka_unit_test(a_node_not_in_a_notarization_forwards_it),
		cmocka_unit_test(nullify_is_resent_at_growing_intervals),
		cmocka_unit_test(
			nullify_is_resent_with_the_previous_certificate),
		cmocka_unit_test(a_rebroadcast_covers_both_ends),
		cmocka_unit_test(an_unanswered_request_is_repeated),
		cmocka_unit_test(an_older_finalization_hides_no_later_one),
		cmocka_unit_test(
			a_conflicting_finalised_block_raises_the_alarm),
		cmocka_unit_test(
			the_last_finalization_is_copied_with_its_signatures),
		cmocka_unit_test(a_block_time_must_be_after_its_parents),
		cmocka_unit_test(missing_proofs_are_requested_once),
		cmocka_unit_test(
			no_payload_is_requested_for_an_invalid_proposal),
		cmocka_unit_test(an_importing_node_requests_nothing_to_vote_on),
		cmocka_unit_test(
			the_ninth_view_without_finality_waits_one_delta),
		cmocka_unit_test(
			a_leader_counts_as_silent_only_after_five_views),
		cmocka_unit_test(back_off_stays_at_its_cap),
		cmocka_unit_test(a_node_continues_when_a_full_window_moves),
		cmocka_unit_test(a_step_with_full_output_is_continued),
		cmocka_unit_test(a_non_empty_proposal_starts_the_timers),
		cmocka_unit_test(the_leader_has_a_delta_for_its_heartbeat),
		cmocka_unit_test(a_finalised_parent_of_a_later_view_is_a_fork),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
