/* Tests of the end of a consensus epoch (SPEC consensus 17). An epoch ends with
 * its first finalised block that names another validator set, whichever
 * finalization covers that block. The next consensus instance starts there. */
#include "tests/unit/support/consensus_bench.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <string.h>

#include <cmocka.h>

#include "tests/unit/support/suite.h"

static unsigned int others(const struct bench *b)
{
	unsigned int all = (1u << b->voters.count) - 1;

	return b->config.me == CONSENSUS_OBSERVER ? all
						  : all & ~(1u << b->config.me);
}

static struct block_header sealing(const struct bench *b, uint64_t view,
				   const struct block_header *parent,
				   uint8_t payload)
{
	struct block_header h = bench_block(b, view, parent, payload);

	h.set_change.b[0] = 5;
	return h;
}

static void notarize(struct bench *b, const struct block_header *h)
{
	struct hash d = bench_digest(b, h);

	bench_good_block(b, h);
	bench_certificate(b, others(b), VOTE_NOTARIZE, h->view, &d);
}

static void finalize(struct bench *b, const struct block_header *h)
{
	struct hash d = bench_digest(b, h);

	bench_certificate(b, others(b), VOTE_FINALIZE, h->view, &d);
}

/* Build one block, one that ends the epoch, and two more that help to finalise
 * it. The first of five validators leads the view after them. */
static void play(struct bench *b, struct block_header h[4])
{
	bench_init_weights(b, 0, NULL, 5);
	bench_start(b);
	h[0] = bench_block(b, 1, NULL, 1);
	h[1] = sealing(b, 2, &h[0], 2);
	h[2] = sealing(b, 3, &h[1], 0);
	h[3] = sealing(b, 4, &h[2], 0);
	for (int k = 0; k < 4; k++)
		notarize(b, &h[k]);
}

static void the_first_block_naming_a_new_set_ends_the_epoch(void **state)
{
	struct block_header h[4];

	(void)state;
	for (int covers = 1; covers < 4; covers++) {
		const struct block_header *at;
		struct bench b;
		struct hash d;

		play(&b, h);
		finalize(&b, &h[covers]);
		assert_int_equal(b.up.finalised_count, 2);
		d = bench_digest(&b, &h[1]);
		assert_memory_equal(&b.up.finalised[1].digest, &d, sizeof(d));
		assert_true(consensus_root(b.core)->seals);
		assert_int_equal(consensus_root(b.core)->view, 2);
		assert_false(b.up.behind);
		assert_int_equal(b.up.timer_ms, CONSENSUS_NEVER);
		/* The core has everything needed to build the seal. */
		d = b.up.finalised[1].certificate->what.digest;
		for (int k = covers; k > 1; k--) {
			at = consensus_block(b.core, &d);
			assert_non_null(at);
			d = at->parent;
		}
		assert_memory_equal(&d,
				    covers == 1
					    ? &b.up.finalised[1].digest
					    : &consensus_root(b.core)->digest,
				    sizeof(d));
		bench_fini(&b);
	}
}

static void a_later_certificate_does_not_move_the_end(void **state)
{
	struct block_header h[4];
	struct bench b;

	(void)state;
	play(&b, h);
	finalize(&b, &h[1]);
	finalize(&b, &h[3]);
	assert_int_equal(b.up.finalised_count, 0);
	assert_int_equal(consensus_root(b.core)->view, 2);
	assert_false(b.up.forked);
	bench_fini(&b);
}

static void signs_nothing(struct bench *b)
{
	struct consensus_status s;
	uint32_t before = b->signed_count;
	size_t records = b->log_count;

	consensus_status(b->core, &s);
	assert_false(s.may_sign);
	bench_work(b, true);
	for (int k = 0; k < 10; k++)
		bench_wait(b, 1000);
	assert_int_equal(b->signed_count, before);
	assert_int_equal(b->log_count, records);
}

static void nothing_is_signed_after_the_end(void **state)
{
	struct block_header h[4];
	struct bench b;

	(void)state;
	play(&b, h);
	finalize(&b, &h[1]);
	signs_nothing(&b);
	bench_fini(&b);
}

static void nothing_is_signed_after_an_imported_end(void **state)
{
	struct consensus_event ev = {.kind = CONSENSUS_IMPORTED};
	struct bench b;

	(void)state;
	bench_init(&b, 3);
	bench_start(&b);
	ev.imported.root = (struct consensus_root){
		.view = 2, .height = 2, .time_ms = 6000, .seals = true};
	bench_step(&b, &ev);
	/* The node is the leader of that view. */
	assert_int_equal(bench_view(&b), 3);
	signs_nothing(&b);
	bench_fini(&b);
}

/* The node leads view 2 and has pending work. */
static void a_leader_adds_an_empty_block_only_when_one_is_due(void **state)
{
	const struct consensus_message *m;
	struct block_header end;
	struct bench b;

	(void)state;
	bench_init(&b, 2);
	bench_start(&b);
	bench_work(&b, true);
	end = sealing(&b, 1, NULL, 1);
	notarize(&b, &end);
	assert_null(bench_sent(&b, MESSAGE_PROPOSAL));
	assert_null(bench_asked(&b, ASK_BUILD));
	assert_int_equal(b.up.timer_ms, b.now_ms + 100);
	bench_wait(&b, 100);
	assert_null(bench_asked(&b, ASK_BUILD));
	m = bench_sent(&b, MESSAGE_PROPOSAL);
	assert_non_null(m);
	assert_memory_equal(&m->proposal.header.set_change, &end.set_change,
			    sizeof(end.set_change));
	assert_true(hash_is_zero(&m->proposal.header.payload));
	assert_int_equal(m->proposal.header.height, 2);
	assert_int_equal(m->proposal.header.time_ms, b.wall_ms);
	bench_fini(&b);
}

static void only_a_repetition_is_notarized_after_the_end(void **state)
{
	(void)state;
	for (int wrong = 0; wrong < 5; wrong++) {
		struct block_header end, h;
		struct bench b;

		bench_init(&b, 0);
		bench_start(&b);
		end = sealing(&b, 1, NULL, 1);
		notarize(&b, &end);
		h = sealing(&b, 2, &end, wrong == 1 ? 3 : 0);
		if (wrong == 2)
			h.evidence.b[0] = 1;
		else if (wrong == 3)
			h.set_change.b[0]++;
		else if (wrong == 4)
			memset(&h.set_change, 0, sizeof(h.set_change));
		bench_propose(&b, &h);
		if (wrong == 0) {
			bench_verdict(&b, &h, PAYLOAD_VALID);
			assert_non_null(bench_sent_vote(&b, VOTE_NOTARIZE, 2));
		} else {
			assert_non_null(bench_sent_vote(&b, VOTE_NULLIFY, 2));
		}
		bench_fini(&b);
	}
}

/* The store was lost or missed a write, so the sign log is already in the next
 * epoch. */
static void records_of_a_later_epoch_wait_for_its_instance(void **state)
{
	struct bytes lent[BENCH_RECORDS];
	struct consensus_status s;
	struct bench b, later;
	size_t count;

	(void)state;
	bench_init(&later, 0);
	bench_start(&later);
	bench_work(&later, true);
	bench_wait(&later, 200); /* NULLIFY of view 1, epoch 2. */
	count = later.log_count;
	assert_int_equal(count, 1);
	lent[0] = (struct bytes){later.log[0].data, later.log[0].size};

	bench_init(&b, 0);
	b.voters.epoch = 1;
	b.core = consensus_new(&b.config);
	assert_int_equal(consensus_recover(b.core, lent, count), ERR_OK);
	assert_false(consensus_is_recovered(b.core));
	consensus_status(b.core, &s);
	assert_false(s.may_sign);
	bench_fini(&b);

	/* The log may lack the votes that the key signed in this epoch. */
	bench_init(&b, 0);
	b.config.recalls = true;
	memcpy(&b.log[0], &later.log[0], sizeof(b.log[0]));
	b.log[0].data[5]++; /* Epoch. */
	b.log_count = 1;
	bench_start(&b);
	bench_vote(&b, 0, VOTE_NULLIFY, 3, NULL);
	consensus_status(b.core, &s);
	assert_false(s.log_is_old);
	assert_false(b.up.key_used_elsewhere);
	bench_fini(&b);

	bench_restart(&later);
	assert_true(consensus_is_recovered(later.core));
	assert_non_null(bench_sent_vote(&later, VOTE_NULLIFY, 1));
	bench_fini(&later);
}

static void the_loss_of_a_log_is_remembered_across_epochs(void **state)
{
	uint8_t lost[CONSENSUS_LOST_BYTES];
	struct bytes record = {lost, sizeof(lost)};
	struct consensus_status s;
	struct bench b;

	(void)state;
	consensus_lost_record(lost);
	bench_init(&b, 0);
	b.config.recalls = true;
	memcpy(b.log[0].data, lost, sizeof(lost));
	b.log[0].size = sizeof(lost);
	b.log_count = 1;
	bench_start(&b);
	consensus_status(b.core, &s);
	assert_true(s.log_is_old);
	assert_true(consensus_record_reaches(record, 2,
					     consensus_log_from(b.core, 0)));
	bench_fini(&b);
}

static void tell_nothing(struct bench *b, uint32_t from)
{
	struct consensus_event ev = {.kind = CONSENSUS_RECORDS, .from = from};

	bench_step(b, &ev);
}

/* A process that ends an epoch which began before it started repeats the
 * recovery in the next epoch. */
static void recovery_repeats_only_if_the_key_may_have_signed(void **state)
{
	static const struct {
		const char *name;
		uint32_t me, told;
		bool is_lost, recalls, log_is_old;
	} CASES[] = {
		{"most have told", 0, 2, false, false, false},
		{"too few have told", 0, 1, false, true, false},
		{"its log was lost", 0, 1, true, true, true},
		{"it has signed nothing", CONSENSUS_OBSERVER, 0, false, true,
		 false},
	};

	(void)state;
	for (size_t k = 0; k < sizeof(CASES) / sizeof(CASES[0]); k++) {
		struct consensus_config next = {.window = 77};
		struct block_header h[4];
		struct bench b;

		print_message("%s\n", CASES[k].name);
		bench_init(&b, CASES[k].me);
		b.config.recalls = true;
		if (CASES[k].is_lost) {
			consensus_lost_record(b.log[0].data);
			b.log[0].size = CONSENSUS_LOST_BYTES;
			b.log_count = 1;
		}
		bench_start(&b);
		for (uint32_t i = 1; i <= CASES[k].told; i++)
			tell_nothing(&b, i);
		h[0] = bench_block(&b, 1, NULL, 1);
		h[1] = bench_block(&b, 2, &h[0], 2);
		h[2] = sealing(&b, 3, &h[1], 0);
		for (int i = 0; i < 3; i++)
			notarize(&b, &h[i]);
		finalize(&b, &h[2]);
		consensus_config_next(&next, b.core);
		assert_int_equal(next.root.view, 0);
		assert_int_equal(next.root.height, 3);
		assert_int_equal(next.root.time_ms, h[2].time_ms);
		assert_false(next.root.seals);
		assert_int_equal(next.log_position, b.log_count);
		assert_int_equal(next.recalls, CASES[k].recalls);
		assert_int_equal(next.log_is_old, CASES[k].log_is_old);
		assert_int_equal(next.window, 77);
		/* In the first views, the key may have signed in that epoch
		 * before. */
		if (k == 0)
			assert_true(consensus_signed_before(b.core, 2));
		bench_fini(&b);
	}
}

static void an_old_log_is_old_in_the_next_epoch_too(void **state)
{
	struct consensus_status s;
	struct bench b;

	(void)state;
	bench_init(&b, 0);
	b.config.recalls = true;
	b.config.log_is_old = true;
	bench_start(&b);
	tell_nothing(&b, 1);
	tell_nothing(&b, 2);
	consensus_status(b.core, &s);
	assert_true(s.log_is_old);
	/* This also applies after a crash. */
	b.config.log_is_old = false;
	bench_restart(&b);
	tell_nothing(&b, 1);
	tell_nothing(&b, 2);
	consensus_status(b.core, &s);
	assert_false(s.may_sign);
	tell_nothing(&b, 3);
	consensus_status(b.core, &s);
	assert_true(s.may_sign);
	bench_fini(&b);
}

static void a_response_to_the_previous_instance_is_ignored(void **state)
{
	struct consensus_event ev = {.kind = CONSENSUS_RECALL, .from = 0};
	const struct consensus_message *m;
	struct consensus_status s;
	struct bench b, peer;

	(void)state;
	bench_init(&peer, 1);
	bench_start(&peer);
	bench_certificate(&peer, 0xe, VOTE_NULLIFY, 1, NULL);
	ev.request.epoch = 2;
	bench_step(&peer, &ev);
	m = bench_sent(&peer, MESSAGE_RECORDS);
	assert_non_null(m);

	bench_init(&b, 0);
	b.voters.epoch = 3;
	b.config.recalls = true;
	bench_start(&b);
	ev.kind = CONSENSUS_RECORDS;
	ev.from = 1;
	ev.records = m->records;
	bench_step(&b, &ev);
	consensus_status(b.core, &s);
	assert_true(voter_set_has(&s.untold, 1));
	bench_fini(&b);
	bench_fini(&peer);
}

TEST_SUITE(test_consensus_seal)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(
			the_first_block_naming_a_new_set_ends_the_epoch),
		cmocka_unit_test(a_later_certificate_does_not_move_the_end),
		cmocka_unit_test(nothing_is_signed_after_the_end),
		cmocka_unit_test(nothing_is_signed_after_an_imported_end),
		cmocka_unit_test(
			a_leader_adds_an_empty_block_only_when_one_is_due),
		cmocka_unit_test(only_a_repetition_is_notarized_after_the_end),
		cmocka_unit_test(
			records_of_a_later_epoch_wait_for_its_instance),
		cmocka_unit_test(the_loss_of_a_log_is_remembered_across_epochs),
		cmocka_unit_test(
			recovery_repeats_only_if_the_key_may_have_signed),
		cmocka_unit_test(an_old_log_is_old_in_the_next_epoch_too),
		cmocka_unit_test(
			a_response_to_the_previous_instance_is_ignored),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
