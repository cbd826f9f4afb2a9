/* What is easily lost without a trace: refusals that two places hold, things
 * said or asked once too often, and what comes late. */
#include "tests/unit/support/consensus_bench.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <string.h>

#include <cmocka.h>

/* Sets of voters, a bit each. Views are led by view mod 4. */
#define NOT_0 0xeu

static struct statement say(enum vote_kind kind, uint64_t view, uint8_t digest)
{
	struct statement s = {.kind = kind, .epoch = 2, .view = view};

	s.digest.b[0] = digest;
	return s;
}

/* --- The gate, asked by hand --- */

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

static void the_gate_lets_no_second_block_be_notarized(void **state)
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

static void the_gate_finalizes_nothing_that_is_settled(void **state)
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
	bench_sync(&b, true); /* It does not say FINALIZE at once. */
	bench_certificate(&b, NOT_0, VOTE_NOTARIZE, 1, &d);
	bench_certificate(&b, NOT_0, VOTE_FINALIZE, 1, &d);
	assert_int_equal(consensus_root(b.core)->view, 1);
	bench_sync(&b, false);
	s.digest = d;
	assert_false(consensus_sign_allowed(b.core, &s));
	bench_fini(&b);
}

/* The log says NULLIFY of a view that was beyond the window of an older store.
 * Once the store has caught up the record is gone, and the view is still not
 * to be finalized. */
static void what_could_not_be_kept_is_never_finalized(void **state)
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

static void a_leader_that_gave_up_signs_no_block(void **state)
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

static void a_leader_repeats_its_own_proposal_and_nobody_elses(void **state)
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
		/* At a standstill, and with the NULLIFY. */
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

static void a_leader_keeps_the_distance_to_its_own_block(void **state)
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

/* The host was asked for a block of a view that an import has passed. */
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

/* --- Asked once --- */

static void a_payload_is_asked_for_once(void **state)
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

/* It will be needed, though this node votes in another view. */
static void what_others_notarized_is_asked_for(void **state)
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

static void a_block_is_asked_for_once_and_not_when_settled(void **state)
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

/* --- Said where it is needed --- */

static void who_is_not_in_a_notarization_passes_it_on(void **state)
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
	/* All others see the votes that it is made of. */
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

/* Rule 5: after 2 delta, then at intervals that double three times. What is
 * sent with a request is the re-broadcast of a standstill. */
static void nullify_is_repeated_ever_less_often(void **state)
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

static void a_nullify_is_repeated_with_what_led_into_its_view(void **state)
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
	bench_wait(&b, 90); /* A standstill: all is said again. */
	bench_wait(&b, 110);
	assert_non_null(bench_sent_vote(&b, VOTE_NULLIFY, 2));
	assert_null(bench_sent_certificate(&b, VOTE_NULLIFY, 1));
	/* The intervals begin anew with the view. */
	for (int k = 0; k < 2; k++) {
		bench_wait(&b, 190);
		bench_wait(&b, 10);
		assert_non_null(bench_sent_vote(&b, VOTE_NULLIFY, 2));
		assert_null(bench_sent(&b, MESSAGE_REQUEST));
		assert_non_null(bench_sent_certificate(&b, VOTE_NULLIFY, 1));
	}
	bench_fini(&b);
}

/* Rule 8: of many views above the root the first and the last twelve. */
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

/* What the host or the proposer has not answered is asked once more. */
static void who_does_not_answer_is_asked_again(void **state)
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
	/* Without a standstill, too, together with the NULLIFY. */
	bench_init(&b, 0);
	bench_start(&b);
	bench_propose(&b, &h1);
	for (int k = 0; k < 7; k++)
		bench_wait(&b, 100);
	assert_non_null(bench_sent_vote(&b, VOTE_NULLIFY, 1));
	assert_null(bench_sent(&b, MESSAGE_REQUEST));
	assert_non_null(bench_asked(&b, ASK_PAYLOAD));
	bench_fini(&b);
	/* Proofs that did not come. */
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

/* --- Finalizations that come in another order --- */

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

/* More than f misbehave: a quorum finalises a block that does not stand on the
 * last final one. */
static void a_final_block_beside_the_last_one_raises_the_alarm(void **state)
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

/* Whoever hands in a certificate may reuse its memory. */
static void the_roots_finalization_is_kept_with_its_signatures(void **state)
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

/* --- What makes a proposal good, and when it is looked at --- */

/* The root's time is long past when a chain stands on it. */
static void a_time_must_be_after_the_parents_not_only_the_roots(void **state)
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

static void missing_proofs_are_asked_for_once(void **state)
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

static void what_cannot_be_good_costs_nobody_a_payload(void **state)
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

static void a_node_that_imports_asks_for_nothing_to_vote_on(void **state)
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

/* --- Where bounds are --- */

/* Rule 9: up to 8 views from the root at once, then after one delta. */
static void the_ninth_view_without_a_final_block_is_in_no_hurry(void **state)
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

/* Rule 9: silent in the last 5 views, not in the last 4. */
static void a_leader_unseen_for_five_views_gets_its_time(void **state)
{
	struct bench b;

	(void)state;
	bench_init(&b, 0);
	bench_start(&b);
	bench_work(&b, true);
	for (uint64_t v = 1; v <= 9; v++) {
		/* Validator 2 says nothing from the start on. */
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

/* The last view of the window is notarized and there is no next one, until a
 * finalization makes room. */
static void a_full_window_is_left_when_there_is_room(void **state)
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

/* One proposal can lead through many views. What there is no room for is done
 * in a step of its own, at once. */
static void a_step_without_room_is_gone_on_with(void **state)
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

/* --- Work --- */

/* Rule 10: a proposal with something in it is work, whatever the host says. */
static void a_proposal_with_content_makes_timers_run(void **state)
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
	/* Once its view is over without it, it is none. */
	bench_certificate(&b, NOT_0, VOTE_NULLIFY, 1, NULL);
	assert_int_equal(bench_view(&b), 2);
	assert_true(b.up.timer_ms == CONSENSUS_NEVER);
	bench_fini(&b);
	/* Nor is an empty one. */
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

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(nothing_is_signed_before_the_start),
		cmocka_unit_test(the_gate_lets_no_second_block_be_notarized),
		cmocka_unit_test(the_gate_finalizes_nothing_that_is_settled),
		cmocka_unit_test(what_could_not_be_kept_is_never_finalized),
		cmocka_unit_test(a_leader_that_gave_up_signs_no_block),
		cmocka_unit_test(
			a_leader_repeats_its_own_proposal_and_nobody_elses),
		cmocka_unit_test(a_leader_keeps_the_distance_to_its_own_block),
		cmocka_unit_test(an_import_lets_the_next_leader_build),
		cmocka_unit_test(a_payload_is_asked_for_once),
		cmocka_unit_test(what_others_notarized_is_asked_for),
		cmocka_unit_test(
			a_block_is_asked_for_once_and_not_when_settled),
		cmocka_unit_test(who_is_not_in_a_notarization_passes_it_on),
		cmocka_unit_test(nullify_is_repeated_ever_less_often),
		cmocka_unit_test(
			a_nullify_is_repeated_with_what_led_into_its_view),
		cmocka_unit_test(a_rebroadcast_covers_both_ends),
		cmocka_unit_test(who_does_not_answer_is_asked_again),
		cmocka_unit_test(an_older_finalization_hides_no_later_one),
		cmocka_unit_test(
			a_final_block_beside_the_last_one_raises_the_alarm),
		cmocka_unit_test(
			the_roots_finalization_is_kept_with_its_signatures),
		cmocka_unit_test(
			a_time_must_be_after_the_parents_not_only_the_roots),
		cmocka_unit_test(missing_proofs_are_asked_for_once),
		cmocka_unit_test(what_cannot_be_good_costs_nobody_a_payload),
		cmocka_unit_test(
			a_node_that_imports_asks_for_nothing_to_vote_on),
		cmocka_unit_test(
			the_ninth_view_without_a_final_block_is_in_no_hurry),
		cmocka_unit_test(a_leader_unseen_for_five_views_gets_its_time),
		cmocka_unit_test(back_off_stays_at_its_cap),
		cmocka_unit_test(a_full_window_is_left_when_there_is_room),
		cmocka_unit_test(a_step_without_room_is_gone_on_with),
		cmocka_unit_test(a_proposal_with_content_makes_timers_run),
		cmocka_unit_test(the_leader_has_a_delta_for_its_heartbeat),
		cmocka_unit_test(a_finalised_parent_of_a_later_view_is_a_fork),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
