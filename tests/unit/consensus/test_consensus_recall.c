/* A sign log may be an old copy or begun anew: what others hold of the key
 * counts. SPEC consensus 16. */
#include "tests/unit/support/consensus_bench.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <string.h>

#include <cmocka.h>

#define PEERS  7u
#define OTHERS 0xeu /* 1, 2 and 3 */

static struct bench asker, peers[PEERS]; /* peers[0] is not used. */

/* This node and the others, of the same weight each. */
static void begin(uint32_t count)
{
	for (uint32_t i = 0; i < count; i++) {
		struct bench *b = i == 0 ? &asker : &peers[i];

		bench_init_weights(b, i, NULL, count);
		b->config.recalls = i == 0;
		bench_start(b);
	}
}

/* Four, with so many views in reach. */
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

/* What peer `from` answers, as it comes over the network. */
static void answer_of(uint32_t from, struct consensus_event *out)
{
	const struct consensus_message *m;
	struct consensus_event ev = {.kind = CONSENSUS_RECALL,
				     .request = {.epoch = 2}};

	peers[from].now_ms += 10; /* It answers not more often. */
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

/* It says NULLIFY in view 1, which peers from `first` on hear, and is then
 * replaced by a copy that was made before. */
static void go_back_heard(uint32_t count, uint32_t first)
{
	begin(count);
	for (uint32_t i = 1; status().recalling; i++)
		tell(i);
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

static void nothing_is_signed_until_a_quorum_has_told(void **state)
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

/* Nothing leads out of the last view of the window. What was notarized there
 * before this node could sign still needs its FINALIZE. */
static void the_last_view_is_finalized_once_others_have_told(void **state)
{
	uint64_t last = 0;
	struct block_header h;
	struct hash d;

	(void)state;
	begin_with(16);
	while (bench_view(&asker) != last) {
		last = bench_view(&asker);
		bench_certificate(&asker, OTHERS, VOTE_NULLIFY, last, NULL);
	}
	h = bench_block(&asker, last, NULL, 1);
	d = bench_digest(&asker, &h);
	bench_good_block(&asker, &h);
	bench_certificate(&asker, OTHERS, VOTE_NOTARIZE, last, &d);
	assert_int_equal(bench_view(&asker), last);
	assert_null(bench_sent_vote(&asker, VOTE_FINALIZE, last));
	for (uint32_t i = 1; status().recalling; i++)
		tell(i);
	assert_non_null(bench_sent_vote(&asker, VOTE_FINALIZE, last));
	end(4);
}

/* Its store is lost. So many blocks are final at once that the rest of the log
 * is read in the next step: what others repeat of the key before that is no
 * sign that the log is old. */
static void what_the_log_has_yet_to_bring_is_not_missed(void **state)
{
	struct consensus_root genesis;
	struct block_header h, parent = {0};
	struct hash d;

	(void)state;
	begin_with(64);
	genesis = asker.config.root;
	for (uint32_t i = 1; status().recalling; i++)
		tell(i);
	for (uint64_t view = 1; view < 20; view++) {
		if (view % 4 == 0) { /* Its own: it proposes nothing. */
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
	while (asker.up.timer_ms == asker.now_ms)
		bench_wait(&asker, 0);
	assert_true(consensus_is_recovered(asker.core));
	tell(1);
	tell(2);
	bench_wait(&asker, 1000);
	assert_true(status().may_sign);
	end(4);
}

static void one_alone_asks_nobody(void **state)
{
	(void)state;
	begin(1);
	assert_true(status().may_sign);
	end(1);
}

static void who_is_not_told_is_asked_again(void **state)
{
	(void)state;
	begin(4);
	bench_wait(&asker, 100);
	assert_non_null(bench_sent(&asker, MESSAGE_RECALL));
	end(4);
}

static void older_versions_hold_up_no_whole_log(void **state)
{
	struct consensus_event ev = {.kind = CONSENSUS_PEER, .mute = true};

	(void)state;
	begin(4);
	ev.from = 1;
	bench_step(&asker, &ev);
	assert_false(status().may_sign);
	ev.from = 2;
	bench_step(&asker, &ev);
	assert_true(status().may_sign);
	end(4);
}

static void who_tells_after_an_upgrade_counts_once(void **state)
{
	struct consensus_event ev = {
		.kind = CONSENSUS_PEER, .from = 1, .mute = true};

	(void)state;
	begin(4);
	bench_step(&asker, &ev);
	tell(1);
	assert_false(status().may_sign);
	tell(2);
	assert_true(status().may_sign);
	end(4);
}

static void an_old_copy_waits_for_all_and_learns(void **state)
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
	/* It is in the log now, and is said again like any own vote. */
	bench_restart(&asker);
	assert_non_null(bench_sent_vote(&asker, VOTE_NULLIFY, 1));
	assert_false(status().log_is_old);
	end(4);
}

static void who_comes_up_when_it_signs_again_is_still_asked(void **state)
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
	assert_null(bench_sent(&asker, MESSAGE_RECALL)); /* It is quiet. */
	bench_step(&asker, &ev);
	assert_non_null(bench_sent(&asker, MESSAGE_RECALL));
	tell(3);
	assert_true(status().may_sign);
	assert_false(consensus_sign_allowed(asker.core, &nullify));
	end(4);
}

/* The last one may be the only one that knows. */
static void who_is_linked_has_two_messages_time_to_tell(void **state)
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

static void a_start_between_forgets_nothing(void **state)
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

/* Else several old copies would wait for each other. */
static void the_last_to_tell_ends_the_waiting(void **state)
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

static void a_lost_log_begins_with_what_others_told(void **state)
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

/* A lost log, and what was found out about it in the epoch before. */
static void what_was_known_in_an_older_epoch_stays_known(void **state)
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

static void an_answer_takes_no_longer_than_an_honest_one(void **state)
{
	static uint8_t many[100000];
	struct consensus_event ev;
	size_t size = 0;

	(void)state;
	go_back(4);
	answer_of(1, &ev);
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

static void only_signatures_count(void **state)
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

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(nothing_is_signed_until_a_quorum_has_told),
		cmocka_unit_test(
			the_last_view_is_finalized_once_others_have_told),
		cmocka_unit_test(what_the_log_has_yet_to_bring_is_not_missed),
		cmocka_unit_test(one_alone_asks_nobody),
		cmocka_unit_test(who_is_not_told_is_asked_again),
		cmocka_unit_test(older_versions_hold_up_no_whole_log),
		cmocka_unit_test(who_tells_after_an_upgrade_counts_once),
		cmocka_unit_test(an_old_copy_waits_for_all_and_learns),
		cmocka_unit_test(
			who_comes_up_when_it_signs_again_is_still_asked),
		cmocka_unit_test(who_is_linked_has_two_messages_time_to_tell),
		cmocka_unit_test(a_start_between_forgets_nothing),
		cmocka_unit_test(a_quorum_of_others_is_enough_two_views_later),
		cmocka_unit_test(the_last_to_tell_ends_the_waiting),
		cmocka_unit_test(a_lost_log_begins_with_what_others_told),
		cmocka_unit_test(what_was_known_in_an_older_epoch_stays_known),
		cmocka_unit_test(
			what_no_earlier_start_can_have_said_is_a_second_process),
		cmocka_unit_test(an_answer_takes_no_longer_than_an_honest_one),
		cmocka_unit_test(only_signatures_count),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
