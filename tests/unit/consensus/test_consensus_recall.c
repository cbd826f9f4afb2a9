/* Tests of signing-history recovery (SPEC consensus 16). A sign log may be an
 * old copy or newly created, so a node also uses the votes of its key that
 * other validators have stored. */
#include "tests/unit/support/consensus_bench.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <string.h>

#include <cmocka.h>

#include "tests/unit/support/suite.h"

#define PEERS  7u
#define OTHERS 0xeu /* 1, 2 and 3 */

static struct bench asker, peers[PEERS]; /* peers[0] is not used. */

/* Start this node and its peers, all with the same weight. */
static void begin(uint32_t count)
{
	for (uint32_t i = 0; i < count; i++) {
		struct bench *b = i == 0 ? &asker : &peers[i];

		bench_init_weights(b, i, NULL, count);
		b->config.recalls = i == 0;
		bench_start(b);
	}
}

/* Start four validators with a window of this many views. */
static void begin_with(uint32_t window)
{
	for (uint32_t i = 0; i < 4; i++) {
		struct bench *b = i == 0 ? &asker : &peers[i];

		bench_init(b, i);
		b->config.window = window;
		b->config.recalls = i == 0;
		bench_start(b);
	}
}

static void end(uint32_t count)
{
	bench_fini(&asker);
	for (uint32_t i = 1; i < count; i++)
		bench_fini(&peers[i]);
}

/* The response of peer `from`, as received over the network. */
static void answer_of(uint32_t from, struct consensus_event *out)
{
	const struct consensus_message *m;
	struct consensus_event ev = {.kind = CONSENSUS_RECALL,
				     .request = {.epoch = 2}};

	peers[from].now_ms += 10; /* The peer limits how often it responds. */
	bench_step(&peers[from], &ev);
	m = bench_sent(&peers[from], MESSAGE_RECORDS);
	assert_non_null(m);
	assert_int_equal(m->to, 0);
	memset(out, 0, sizeof(*out));
	out->kind = CONSENSUS_RECORDS;
	out->from = from;
	out->records = m->records;
}

static void tell(uint32_t from)
{
	struct consensus_event ev;

	answer_of(from, &ev);
	bench_step(&asker, &ev);
	assert_int_equal(asker.err, ERR_OK);
}

static struct consensus_status status(void)
{
	struct consensus_status out;

	consensus_status(asker.core, &out);
	return out;
}

/* The peers respond in turn, until the node has enough responses. */
static void finish_recovery(uint32_t count)
{
	for (uint32_t i = 1; i < count && status().recalling; i++)
		tell(i);
	assert_false(status().recalling);
}

/* The node sends NULLIFY in view 1 to the peers from `first` on, and is then
 * restored from an earlier copy. */
static void go_back_heard(uint32_t count, uint32_t first)
{
	begin(count);
	finish_recovery(count);
	bench_work(&asker, true);
	bench_wait(&asker, 200);
	assert_non_null(bench_sent_vote(&asker, VOTE_NULLIFY, 1));
	for (uint32_t i = first; i < count; i++)
		bench_vote(&peers[i], 0, VOTE_NULLIFY, 1, NULL);
	asker.log_count = 0;
	bench_restart(&asker);
}

static void go_back(uint32_t count)
{
	go_back_heard(count, 1);
}

static void nothing_is_signed_until_a_quorum_has_responded(void **state)
{
	(void)state;
	begin(4);
	bench_work(&asker, true);
	tell(1);
	assert_true(status().recalling);
	assert_false(status().may_sign);
	tell(2);
	assert_false(status().recalling);
	assert_true(status().may_sign);
	end(4);
}

/* The last view of the window cannot be nullified. A block that was notarized
 * there before this node could sign still needs its FINALIZE. */
static void the_last_view_is_finalized_after_recovery(void **state)
{
	uint64_t last = 0;
	struct block_header h;
	struct hash d;

	(void)state;
	begin_with(16);
	while (bench_view(&asker) != last) {
		last = bench_view(&asker);
		assert_in_range(last, 1, asker.config.window);
		bench_certificate(&asker, OTHERS, VOTE_NULLIFY, last, NULL);
	}
	h = bench_block(&asker, last, NULL, 1);
	d = bench_digest(&asker, &h);
	bench_good_block(&asker, &h);
	bench_certificate(&asker, OTHERS, VOTE_NOTARIZE, last, &d);
	assert_int_equal(bench_view(&asker), last);
	assert_null(bench_sent_vote(&asker, VOTE_FINALIZE, last));
	finish_recovery(4);
	assert_non_null(bench_sent_vote(&asker, VOTE_FINALIZE, last));
	end(4);
}

/* The store is lost. So many blocks are finalised at once that the rest of the
 * sign log is read only in the next step. Votes of this key that peers return
 * before then must not mark the log as outdated. */
static void unread_log_records_do_not_mark_the_log_outdated(void **state)
{
	struct consensus_root genesis;
	struct block_header h, parent = {0};
	struct hash d;

	(void)state;
	begin_with(64);
	genesis = asker.config.root;
	finish_recovery(4);
	for (uint64_t view = 1; view < 20; view++) {
		/* The node leads this view but proposes nothing. */
		if (view % 4 == 0) {
			bench_certificate(&asker, OTHERS, VOTE_NULLIFY, view,
					  NULL);
			continue;
		}
		h = bench_block(&asker, view, view > 1 ? &parent : NULL, 1);
		d = bench_digest(&asker, &h);
		bench_good_block(&asker, &h);
		bench_certificate(&asker, OTHERS, VOTE_NOTARIZE, view, &d);
		parent = h;
	}
	bench_certificate(&asker, OTHERS, VOTE_FINALIZE, 19, &d);
	for (uint64_t view = 20; view < 41; view++)
		bench_certificate(&asker, OTHERS, VOTE_NULLIFY, view, NULL);
	bench_work(&asker, true);
	bench_wait(&asker, 10000);
	assert_non_null(bench_sent_vote(&asker, VOTE_NULLIFY, 41));
	asker.config.root = genesis;
	asker.config.window = 32;
	bench_restart(&asker);
	bench_certificate(&asker, OTHERS, VOTE_FINALIZE, 19, &d);
	assert_int_equal(consensus_root(asker.core)->view, 19);
	assert_false(consensus_is_recovered(asker.core));
	bench_vote(&asker, 0, VOTE_NULLIFY, 41, NULL);
	bench_run_due_timers(&asker);
	assert_true(consensus_is_recovered(asker.core));
	tell(1);
	tell(2);
	bench_wait(&asker, 1000);
	assert_true(status().may_sign);
	end(4);
}

static void a_sole_validator_sends_no_request(void **state)
{
	(void)state;
	begin(1);
	assert_true(status().may_sign);
	end(1);
}

static void a_peer_that_does_not_respond_is_asked_again(void **state)
{
	(void)state;
	begin(4);
	bench_wait(&asker, 100);
	assert_non_null(bench_sent(&asker, MESSAGE_RECALL));
	end(4);
}

static void a_connection_is_no_response(void **state)
{
	struct consensus_event ev = {.kind = CONSENSUS_PEER};

	(void)state;
	begin(4);
	for (ev.from = 1; ev.from <= 2; ev.from++)
		bench_step(&asker, &ev);
	tell(1);
	assert_false(status().may_sign);
	tell(2);
	assert_true(status().may_sign);
	end(4);
}

static void an_old_copy_waits_for_all_and_recovers_its_votes(void **state)
{
	const struct statement nullify = {
		.kind = VOTE_NULLIFY, .epoch = 2, .view = 1};

	(void)state;
	go_back(4);
	tell(1);
	assert_true(status().log_is_old);
	tell(2);
	assert_false(status().may_sign);
	assert_int_equal(status().untold.bits[0], 1 << 3);
	tell(3);
	assert_true(status().may_sign);
	assert_false(consensus_sign_allowed(asker.core, &nullify));
	/* The vote is in the sign log now, and is resent like any other own
	 * vote. */
	bench_restart(&asker);
	assert_non_null(bench_sent_vote(&asker, VOTE_NULLIFY, 1));
	assert_false(status().log_is_old);
	end(4);
}

static void a_peer_that_connects_after_recovery_is_still_asked(void **state)
{
	const struct statement nullify = {
		.kind = VOTE_NULLIFY, .epoch = 2, .view = 1};
	struct consensus_event ev = {.kind = CONSENSUS_PEER, .from = 3};

	(void)state;
	go_back_heard(4, 3);
	tell(1);
	tell(2);
	assert_true(status().may_sign);
	assert_true(consensus_sign_allowed(asker.core, &nullify));
	for (int i = 0; i < 20; i++)
		bench_wait(&asker, 1000);
	/* The node has stopped sending requests. */
	assert_null(bench_sent(&asker, MESSAGE_RECALL));
	bench_step(&asker, &ev);
	assert_non_null(bench_sent(&asker, MESSAGE_RECALL));
	tell(3);
	assert_true(status().may_sign);
	assert_false(consensus_sign_allowed(asker.core, &nullify));
	end(4);
}

/* The last peer may be the only one that has the vote. */
static void a_connected_peer_gets_a_round_trip_to_respond(void **state)
{
	struct consensus_event ev = {.kind = CONSENSUS_PEER, .from = 3};

	(void)state;
	begin(4);
	bench_step(&asker, &ev);
	tell(1);
	tell(2);
	bench_wait(&asker, 199);
	assert_false(status().may_sign);
	assert_int_equal(asker.up.timer_ms, asker.now_ms + 1);
	bench_wait(&asker, 1);
	assert_true(status().may_sign);
	end(4);
}

static void a_restart_during_recovery_loses_nothing(void **state)
{
	(void)state;
	go_back(4);
	tell(1);
	bench_restart(&asker);
	assert_true(status().log_is_old);
	tell(1);
	tell(2);
	assert_false(status().may_sign);
	tell(3);
	assert_true(status().may_sign);
	end(4);
}

static void a_quorum_of_others_is_enough_two_views_later(void **state)
{
	(void)state;
	go_back(7);
	for (uint32_t i = 1; i <= 5; i++) {
		assert_true(status().view == 1 && !status().may_sign);
		tell(i);
	}
	assert_false(status().may_sign);
	bench_certificate(&asker, 0x3e, VOTE_NULLIFY, 1, NULL);
	assert_false(status().may_sign);
	bench_certificate(&asker, 0x3e, VOTE_NULLIFY, 2, NULL);
	assert_int_equal(status().view, 3);
	assert_true(status().may_sign);
	end(7);
}

/* Otherwise several old copies would wait for each other. */
static void the_last_response_ends_the_wait(void **state)
{
	(void)state;
	go_back(7);
	for (uint32_t i = 1; i <= 5; i++)
		tell(i);
	assert_false(status().may_sign);
	tell(6);
	assert_int_equal(status().view, 1);
	assert_true(status().may_sign);
	end(7);
}

static void a_lost_log_is_rebuilt_from_the_responses(void **state)
{
	(void)state;
	begin(4);
	consensus_lost_record(asker.log[0].data);
	asker.log[0].size = CONSENSUS_LOST_BYTES;
	asker.log_count = 1;
	bench_restart(&asker);
	tell(1);
	tell(2);
	assert_true(status().log_is_old);
	assert_false(status().may_sign);
	tell(3);
	assert_true(status().may_sign);
	bench_restart(&asker);
	assert_false(status().log_is_old);
	end(4);
}

/* The sign log was lost, and recovery took place in the previous epoch. */
static void recovery_results_of_an_older_epoch_are_kept(void **state)
{
	(void)state;
	begin(4);
	for (size_t i = 0; i < 2; i++) {
		consensus_lost_record(asker.log[i].data);
		asker.log[i].size = CONSENSUS_LOST_BYTES;
	}
	asker.log[1].data[4] = 1; /* epoch */
	asker.log[1].data[12] = 9;
	asker.log_count = 1;
	bench_restart(&asker);
	assert_true(status().log_is_old);
	asker.log_count = 2;
	bench_restart(&asker);
	assert_false(status().log_is_old);
	end(4);
}

static void
what_no_earlier_start_can_have_said_is_a_second_process(void **state)
{
	(void)state;
	begin(4);
	tell(1);
	tell(2);
	bench_vote(&asker, 0, VOTE_NULLIFY, 2, NULL);
	assert_false(asker.up.key_used_elsewhere);
	assert_true(status().log_is_old);
	tell(3);
	bench_vote(&asker, 0, VOTE_NULLIFY, 3, NULL);
	assert_true(asker.up.key_used_elsewhere);
	end(4);
}

static bool holds(void *context, const struct public_key *key,
		  const void *bytes, size_t size,
		  const struct signature *signature)
{
	(void)context;
	(void)bytes;
	(void)size;
	return signature->b[0] == key->b[0];
}

static enum err verify(struct bytes records, uint32_t voter)
{
	return consensus_records_verify(records, voter, &asker.voters,
					&asker.config.genesis, holds, NULL);
}

static void a_response_is_limited_to_the_size_of_an_honest_one(void **state)
{
	static uint8_t many[100000];
	struct consensus_event ev;
	size_t size = 0;

	(void)state;
	go_back(4);
	answer_of(1, &ev);
	assert_in_range(ev.records.size, 1, sizeof(many) / 2);
	while (size + ev.records.size <= sizeof(many)) {
		memcpy(many + size, ev.records.data, ev.records.size);
		size += ev.records.size;
	}
	assert_int_equal(verify((struct bytes){many, 2 * ev.records.size}, 0),
			 ERR_OK);
	assert_int_equal(verify((struct bytes){many, size}, 0),
			 ERR_PEER_MALFORMED);
	end(4);
}

static void only_signed_votes_count(void **state)
{
	struct consensus_event ev;
	uint8_t forged[1024];

	(void)state;
	go_back(4);
	answer_of(1, &ev);
	assert_in_range(ev.records.size, 1, sizeof(forged));
	assert_int_equal(verify(ev.records, 0), ERR_OK);
	assert_int_equal(verify(ev.records, 1), ERR_PEER_MALFORMED);
	memcpy(forged, ev.records.data, ev.records.size);
	forged[ev.records.size - SIGNATURE_BYTES] ^= 1;
	assert_int_equal(verify((struct bytes){forged, ev.records.size}, 0),
			 ERR_BAD_CERTIFICATE);
	assert_int_equal(verify((struct bytes){forged, ev.records.size - 1}, 0),
			 ERR_PEER_MALFORMED);
	consensus_lost_record(forged);
	assert_int_equal(
		verify((struct bytes){forged, CONSENSUS_LOST_BYTES}, 0),
		ERR_PEER_MALFORMED);
	end(4);
}

TEST_SUITE(test_consensus_recall)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(
			nothing_is_signed_until_a_quorum_has_responded),
		cmocka_unit_test(the_last_view_is_finalized_after_recovery),
		cmocka_unit_test(
			unread_log_records_do_not_mark_the_log_outdated),
		cmocka_unit_test(a_sole_validator_sends_no_request),
		cmocka_unit_test(a_peer_that_does_not_respond_is_asked_again),
		cmocka_unit_test(a_connection_is_no_response),
		cmocka_unit_test(
			an_old_copy_waits_for_all_and_recovers_its_votes),
		cmocka_unit_test(
			a_peer_that_connects_after_recovery_is_still_asked),
		cmocka_unit_test(a_connected_peer_gets_a_round_trip_to_respond),
		cmocka_unit_test(a_restart_during_recovery_loses_nothing),
		cmocka_unit_test(a_quorum_of_others_is_enough_two_views_later),
		cmocka_unit_test(the_last_response_ends_the_wait),
		cmocka_unit_test(a_lost_log_is_rebuilt_from_the_responses),
		cmocka_unit_test(recovery_results_of_an_older_epoch_are_kept),
		cmocka_unit_test(
			what_no_earlier_start_can_have_said_is_a_second_process),
		cmocka_unit_test(
			a_response_is_limited_to_the_size_of_an_honest_one),
		cmocka_unit_test(only_signed_votes_count),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
