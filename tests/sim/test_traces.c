/* Tests of simulator traces: the exact reasons that a node reports while its
 * network is stalled, and the reproducibility of a seed's trace. */
#include "seed.h"
#include "world.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdlib.h>
#include <string.h>

#include <cmocka.h>

struct trace {
	FILE *file;
	char *text; /* Owned. */
	size_t size;
};

static void trace_begin(struct trace *t)
{
	t->file = open_memstream(&t->text, &t->size);
	assert_non_null(t->file);
}

/* Four validators, one millisecond apart, delta 50 ms, no heartbeat. */
static void network(struct world *w, struct trace *t)
{
	const struct world_config config = {
		.voters = 4,
		.instances = 4,
		.weights = {1, 1, 1, 1},
		.delta_ms = 50,
		.window = 32,
		.delay_min_ms = 1,
		.delay_max_ms = 1,
	};

	world_init(w, &config, 1);
	trace_begin(t);
	w->trace = t->file;
}

static void give_batch(struct world *w, uint64_t at_ms, uint32_t number)
{
	for (uint32_t k = 0; k < w->config.instances; k++) {
		struct happens *h = world_schedule(w, at_ms, HAPPENS_BATCH,
						   &w->instances[k]);

		h->life = 0;
		h->number = UINT64_C(1) << number;
	}
}

static void crash(struct world *w, uint64_t at_ms, uint32_t instance)
{
	world_schedule(w, at_ms, HAPPENS_CRASH, &w->instances[instance])->life =
		0;
}

static void cut_in_halves(struct world *w)
{
	world_schedule(w, 1010, HAPPENS_PARTITION, NULL)->number = 0x1100;
	give_batch(w, 1020, 0);
	world_schedule(w, 2500, HAPPENS_HEAL, NULL);
	world_run(w, 4000);
}

static void lose_leader(struct world *w)
{
	crash(w, 1010, 1);
	give_batch(w, 1020, 0);
	world_run(w, 4000);
}

static void be_busy(struct world *w)
{
	for (uint32_t k = 0; k < 60; k++)
		give_batch(w, 1010 + 5 * k, k);
	world_run(w, 4000);
}

static void sync_slowly(struct world *w)
{
	w->config.disk_max_ms = 300;
	give_batch(w, 1020, 0);
	world_run(w, 1280);
}

static void make_bad_payloads(struct world *w)
{
	w->instances[1].actor = ACTOR_BAD_PAYLOAD;
	give_batch(w, 1020, 0);
	world_run(w, 4000);
}

static void go_back_to_a_backup(struct world *w)
{
	for (uint32_t k = 0; k < 10; k++)
		give_batch(w, 1010 + 50 * k, k);
	world_run(w, 2000);
	host_crash(w, &w->instances[0]);
	host_restore(w, &w->instances[0], 2);
	host_start(w, &w->instances[0]);
	world_run(w, 4000);
}

/* The complete expected trace of node 0 in each situation. */
static const struct situation {
	const char *name;
	void (*play)(struct world *w);
	const char *said[20];
} SITUATIONS[] = {
	{"blocks follow each other without a pause",
	 be_busy,
	 {"view 1: nullify waits: there is no work (SPEC consensus 10)"}},
	{"two of four are cut off, and come back",
	 cut_in_halves,
	 {"view 1: nullify waits: there is no work (SPEC consensus 10)",
	  "view 1: propose waits: another validator is the leader (validator "
	  "1; SPEC consensus 2)",
	  "view 1: notarize done: signed",
	  "view 1: nullify done: timeout: no quorum within 3 delta (validators "
	  "2 3; SPEC consensus 5)",
	  "view 1: commit waits: no block after the last finalised block is "
	  "notarized (SPEC consensus 7)",
	  "view 1: leave waits: no quorum of NULLIFY votes; votes are missing "
	  "(validators 2 3; SPEC consensus 6)",
	  "view 1: message refused: the message contains nothing new",
	  "view 2: commit free: not blocked",
	  "view 3: nullify waits: there is no work (SPEC consensus 10)"}},
	{"the leader is down",
	 lose_leader,
	 {"view 1: nullify waits: there is no work (SPEC consensus 10)",
	  "view 1: propose waits: another validator is the leader (validator "
	  "1; SPEC consensus 2)",
	  "view 1: notarize waits: the proposal has not arrived (validator 1; "
	  "SPEC consensus 3)",
	  "view 1: nullify done: timeout: no proposal within 2 delta "
	  "(validator 1; SPEC consensus 5)",
	  "view 3: nullify waits: there is no work (SPEC consensus 10)"}},
	{"the leader proposes nonsense",
	 make_bad_payloads,
	 {"view 1: nullify waits: there is no work (SPEC consensus 10)",
	  "view 1: notarize refused: the proposal's payload is invalid "
	  "(validator 1; SPEC consensus 3)",
	  "view 1: nullify done: the proposal is invalid "
	  "(validator 1; SPEC consensus 5)",
	  "view 3: nullify waits: there is no work (SPEC consensus 10)"}},
	{"disks take their time",
	 sync_slowly,
	 {"view 1: nullify waits: there is no work (SPEC consensus 10)",
	  "view 1: propose waits: another validator is the leader (validator "
	  "1; SPEC consensus 2)",
	  "view 1: notarize waits: the proposal has not arrived (validator 1; "
	  "SPEC consensus 3)",
	  "view 1: nullify done: timeout: no proposal within 2 delta "
	  "(validator 1; SPEC consensus 5)",
	  "view 1: notarize waits: the proposal's payload is not available and "
	  "verified yet (validator 1; SPEC consensus 3)",
	  "view 1: notarize done: signed",
	  "view 1: send waits: the sign log has not been synced to disk yet "
	  "(SPEC consensus 11)",
	  "view 1: finalize refused: this node signed a conflicting vote in "
	  "this view (SPEC consensus 4)",
	  "view 1: commit waits: no quorum of FINALIZE votes; votes are "
	  "missing (validators 0 1 2 3; SPEC consensus 7)",
	  "view 2: propose waits: another validator is the leader (validator "
	  "2; SPEC consensus 2)",
	  "view 2: notarize waits: the proposal has not arrived (validator 2; "
	  "SPEC consensus 3)",
	  "view 2: nullify waits: the proposal timeout (2 delta) has not "
	  "expired (SPEC consensus 1)",
	  "view 2: message refused: the message contains nothing new"}},
	{"a store goes back to a backup",
	 go_back_to_a_backup,
	 {"view 1: nullify waits: there is no work (SPEC consensus 10)",
	  "view 10: finalize refused: the view precedes the view at which this "
	  "node resumed (SPEC consensus 11)",
	  "view 11: sign waits: blocks are being imported "
	  "(SPEC consensus 11)",
	  "view 11: sign free: not blocked",
	  "view 11: nullify waits: there is no work (SPEC consensus 10)"}},
};

/* The next line in which node 0 reports a reason, without its timestamp. */
static const char *next_judgement(char **rest)
{
	char *line;

	while ((line = strsep(rest, "\n"))) {
		const char *text = strstr(line, "  node 0  view ");

		if (text)
			return text + strlen("  node 0  ");
	}
	return NULL;
}

static void a_node_reports_why_its_network_is_stalled(void **state)
{
	static struct world w;

	(void)state;
	for (size_t i = 0; i < sizeof(SITUATIONS) / sizeof(SITUATIONS[0]);
	     i++) {
		const struct situation *s = &SITUATIONS[i];
		const char *line;
		struct trace t;
		char *rest;
		size_t n = 0;

		print_message("%s\n", s->name);
		network(&w, &t);
		s->play(&w);
		assert_false(w.failed);
		world_fini(&w);
		fclose(t.file);
		rest = t.text;
		while ((line = next_judgement(&rest))) {
			print_message("   %s\n", line);
			assert_non_null(s->said[n]);
			assert_string_equal(line, s->said[n++]);
		}
		assert_null(s->said[n]);
		free(t.text);
	}
}

static void a_seed_always_produces_the_same_trace(void **state)
{
	(void)state;
	for (uint64_t seed = 0; seed < 20; seed++) {
		struct totals totals[3] = {{0}};
		struct trace traces[2];

		for (int k = 0; k < 2; k++) {
			trace_begin(&traces[k]);
			assert_true(seed_run(seed, UINT64_MAX, traces[k].file,
					     &totals[k]));
			fclose(traces[k].file);
		}
		assert_string_equal(traces[0].text, traces[1].text);
		assert_non_null(strstr(traces[0].text, " waits: "));
		/* Tracing does not affect the run. */
		assert_true(seed_run(seed, UINT64_MAX, NULL, &totals[2]));
		assert_memory_equal(&totals[0], &totals[1], sizeof(totals[0]));
		assert_memory_equal(&totals[0], &totals[2], sizeof(totals[0]));
		free(traces[0].text);
		free(traces[1].text);
	}
}

/* Random seeds combine this fault with others, and the outage is often
 * shorter. */
static void a_node_offline_for_ten_epochs_catches_up(void **state)
{
	const struct world_config config = {
		.voters = 4,
		.instances = 6,
		.weights = {1, 1, 1, 1},
		.delta_ms = 50,
		.window = 32,
		.delay_min_ms = 1,
		.delay_max_ms = 5,
		.recalls = true,
		.epoch_blocks = 1,
		.apply_max_ms = 10,
	};
	const struct instance *slept;
	static struct world w;

	(void)state;
	world_init(&w, &config, 1);
	slept = &w.instances[3];
	w.instances[3].sleeps = true;
	crash(&w, 1010, 3);
	for (uint32_t k = 0; k < 50; k++)
		give_batch(&w, 1100 + 100 * k, k);
	world_run(&w, 7000);
	assert_in_range(w.epoch_count, 12, WORLD_EPOCHS);
	assert_int_equal(slept->store.count, 0);
	world_schedule(&w, 7000, HAPPENS_RESTART, slept)->life = 0;
	world_run(&w, 20000);
	assert_false(w.failed);
	assert_int_equal(slept->epoch, WORLD_FIRST_EPOCH + w.epoch_count - 1);
	assert_int_equal(slept->finalised, (UINT64_C(1) << 50) - 1);
	world_fini(&w);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(a_node_reports_why_its_network_is_stalled),
		cmocka_unit_test(a_seed_always_produces_the_same_trace),
		cmocka_unit_test(a_node_offline_for_ten_epochs_catches_up),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
