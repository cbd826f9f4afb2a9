#include "seed.h"

#include "sim_mutant.h"
#include "world.h"

#include <string.h>

/* A seed that is even has a network with the plain faults: crashes, partitions,
 * messages that are lost, one store that goes back to a backup. One that is odd
 * has all others too, drawn from numbers of their own, so that what is added to
 * them leaves the even ones as they were. One of three has epochs that end,
 * too.
 */

#define FAULTS_MS UINT64_C(8000)
#define CLOCK_MS  UINT64_C(30000)
/* Clocks that are wrong together are so by up to an hour. */
#define TOGETHER 120
#define SLOW_MS	 UINT64_C(6000)
/* Long after any timer, and no more where clocks were ahead. */
#define RECOVERY_MS UINT64_C(20000)
/* In the second half of a small window each view lasts many times as long as
 * the one before. */
#define LATE_MS	 UINT64_C(60000000)
#define QUIET_MS UINT64_C(3000)

static const char *const ACTOR_NAME[ACTORS] = {
	[ACTOR_HONEST] = "honest",
	[ACTOR_SILENT] = "silent",
	[ACTOR_NULLIFIER] = "nullify-only",
	[ACTOR_EQUIVOCATOR] = "equivocating leader",
	[ACTOR_CONTRADICTOR] = "conflicting voter",
	[ACTOR_LATE] = "late",
	[ACTOR_REPLAYER] = "replaying",
	[ACTOR_FLOODER] = "flooding",
	[ACTOR_BAD_PAYLOAD] = "bad payloads",
	[ACTOR_FORKER] = "forking leader",
};

static void choose_network(struct world_config *c, struct random *r)
{
	static const uint32_t SIZES[] = {4, 4, 4, 4, 5, 7, 3, 1};
	static const uint32_t DELAYS[] = {3, 10, 20, 45};
	static const uint32_t LOSSES[] = {0, 2, 10, 25};
	bool equal = random_percent(r, 70);

	memset(c, 0, sizeof(*c));
	c->voters = SIZES[random_below(r, 8)];
	c->instances = c->voters;
	for (uint32_t k = 0; k < c->voters; k++)
		c->weights[k] = equal ? 1 : 1 + random_below(r, 4);
	c->delta_ms = 50;
	c->heartbeat_ms = random_percent(r, 50) ? 1000 : 0;
	c->interval_ms = random_below(r, 5);
	c->window = 32 + 16 * (uint32_t)random_below(r, 4);
	c->delay_min_ms = 1;
	c->delay_max_ms = DELAYS[random_below(r, 4)];
	c->loss_percent = LOSSES[random_below(r, 4)];
	c->duplicate_percent = (uint32_t)random_below(r, 10);
	c->disk_max_ms = (uint32_t)random_below(r, 12);
	c->recalls = true;
}

/* As many misbehave as may. */
static void choose_actors(struct world *w)
{
	uint64_t budget = electorate_faulty(&w->epochs[0]->voters);

	if (random_percent(&w->random, 40))
		return;
	for (uint32_t k = 0; k < w->config.voters; k++) {
		struct instance *i = &w->instances[random_below(
			&w->random, w->config.voters)];

		if (i->actor != ACTOR_HONEST ||
		    w->config.weights[i->who] > budget)
			continue;
		budget -= w->config.weights[i->who];
		i->actor = 1 + (enum actor)random_below(&w->random, ACTORS - 1);
		world_say(w, i, "is %s", ACTOR_NAME[i->actor]);
	}
}

static uint64_t some_time(struct world *w)
{
	return w->now_ms + random_below(&w->random, FAULTS_MS);
}

static void any_life(struct happens *h)
{
	h->life = 0;
}

static void plan_outage(struct world *w, const struct instance *i,
			uint64_t at_ms)
{
	uint64_t down_ms = 50 + random_below(&w->random, 2000);

	any_life(world_schedule(w, at_ms, HAPPENS_CRASH, i));
	any_life(world_schedule(w, at_ms + down_ms, HAPPENS_RESTART, i));
}

static void plan_faults(struct world *w)
{
	uint64_t crashes = random_below(&w->random, 8);
	uint64_t partitions = random_below(&w->random, 4);
	uint64_t at_ms = some_time(w);

	for (uint64_t k = 0; k < crashes; k++) {
		const struct instance *i = &w->instances[random_below(
			&w->random, w->config.instances)];

		plan_outage(w, i, some_time(w));
	}
	for (uint32_t k = 0; k < w->config.instances; k++) {
		w->instances[k].skew_ms =
			(int64_t)random_below(&w->random, 200) - 100;
		if (at_ms % 8 == 0) /* All at once. */
			plan_outage(w, &w->instances[k], at_ms);
	}
	for (uint64_t k = 0; k < partitions; k++) {
		uint64_t from_ms = some_time(w);
		uint64_t groups =
			random_next(&w->random) & UINT64_C(0x1111111111111111);
		struct happens *h =
			world_schedule(w, from_ms, HAPPENS_PARTITION, NULL);

		h->number = groups;
		(void)world_schedule(w,
				     from_ms + random_below(&w->random, 3000),
				     HAPPENS_HEAL, NULL);
	}
}

/* --- What odd seeds have too --- */

static uint64_t fault_time(const struct world *w, struct random *r)
{
	return w->now_ms + random_below(r, FAULTS_MS);
}

/* Clocks are apart, or far ahead or behind together, and are put right. Block
 * time may then be ahead of everybody, and nobody may wait until it is reached.
 */
static void plan_clocks(struct world *w, struct random *r)
{
	int64_t most_ms = (int64_t)random_below(r, CLOCK_MS);
	uint64_t from_ms = fault_time(w, r), until_ms = fault_time(w, r);
	bool apart = random_percent(r, 50);
	int64_t all_ms = (most_ms % 4 == 0 ? -TOGETHER : TOGETHER) * most_ms;

	if (!random_percent(r, 30) || from_ms >= until_ms)
		return;
	for (uint32_t k = 0; k < w->config.instances; k++) {
		const struct instance *i = &w->instances[k];
		int64_t off_ms = apart ? most_ms : all_ms;
		struct happens *h;

		if (apart)
			off_ms -= (int64_t)random_below(
				r, 2 * (uint64_t)most_ms + 1);
		h = world_schedule(w, from_ms, HAPPENS_CLOCK, i);
		any_life(h);
		h->number = (uint64_t)off_ms;
		any_life(world_schedule(w, until_ms, HAPPENS_CLOCK, i));
	}
}

/* Messages take longer than any view lasts at first. */
static void plan_slowness(struct world *w, struct random *r)
{
	uint64_t slow_ms = random_below(r, SLOW_MS);

	if (!random_percent(r, 30))
		return;
	world_schedule(w, fault_time(w, r), HAPPENS_SLOW, NULL)->number =
		slow_ms;
	(void)world_schedule(w, w->now_ms + FAULTS_MS, HAPPENS_SLOW, NULL);
}

/* A disk has no room, and the node ends at each write, until somebody makes
 * room. */
static void plan_full_disks(struct world *w, struct random *r)
{
	bool all = random_percent(r, 30);

	if (!random_percent(r, 30))
		return;
	for (uint32_t k = 0; k < w->config.instances; k++) {
		const struct instance *i = &w->instances[k];
		uint64_t from_ms = fault_time(w, r);
		struct happens *h;

		if (!all && random_percent(r, 60))
			continue;
		h = world_schedule(w, from_ms, HAPPENS_FULL, i);
		any_life(h);
		h->number = 1;
		any_life(world_schedule(w, from_ms + random_below(r, 4000),
					HAPPENS_FULL, i));
	}
}

/* Databases are lost, and in some worlds all nodes end at that moment. Of every
 * quorum an honest validator keeps its own: what was final is somewhere. */
static void plan_lost_stores(struct world *w, struct random *r)
{
	uint64_t left = w->epochs[0]->quorum - 1;
	uint64_t at_ms = fault_time(w, r);

	if (!random_percent(r, 40))
		return;
	for (uint32_t k = 0; k < w->config.instances; k++) {
		if (w->instances[k].actor != ACTOR_HONEST)
			left -= w->config.weights[k];
	}
	if (random_percent(r, 50)) {
		for (uint32_t k = 0; k < w->config.instances; k++)
			plan_outage(w, &w->instances[k], at_ms);
	}
	for (uint64_t n = 1 + random_below(r, 3); n > 0; n--) {
		struct instance *i =
			&w->instances[random_below(r, w->config.instances)];

		if (i->actor != ACTOR_HONEST || i->loses_store ||
		    w->config.weights[i->id] > left)
			continue;
		left -= w->config.weights[i->id];
		i->loses_store = true;
		any_life(world_schedule(w, at_ms + 1, HAPPENS_LOSS, i));
		at_ms += random_below(r, 1000);
	}
}

/* Windows that run short, where each still has two turns of every leader, and
 * hosts that take their time to build. */
static void choose_more(struct world_config *c, struct random *r)
{
	if (random_percent(r, 40) && c->voters <= 4)
		c->window = 16;
	c->build_max_ms = random_percent(r, 50) ? 0 : 30;
}

static void plan_more_faults(struct world *w, struct random *r)
{
	plan_clocks(w, r);
	plan_slowness(w, r);
	plan_full_disks(w, r);
	plan_lost_stores(w, r);
}

/* --- What one of three seeds has too --- */

/* Epochs that end after a few blocks, among validators that come and go. */
static void choose_epochs(struct world_config *c, struct random *r)
{
	static const uint32_t BLOCKS[] = {1, 2, 6, 18};
	static const uint32_t APPLY_MS[] = {1, 20, 20, 300};
	static const uint32_t NEXT_BLOCKS[] = {0, 2, 3, 8};

	while (c->voters < 4)
		c->weights[c->voters++] = 1;
	c->instances = c->voters + (uint32_t)random_below(
					   r, WORLD_INSTANCES + 1 - c->voters);
	c->epoch_blocks = BLOCKS[random_below(r, 4)];
	c->apply_max_ms = APPLY_MS[random_below(r, 4)];
	c->next_blocks = NEXT_BLOCKS[random_below(r, 4)];
}

static uint64_t faulty_weight(const struct world *w)
{
	uint64_t weight = 0;

	for (uint32_t k = 0; k < w->config.instances; k++) {
		if (w->instances[k].actor != ACTOR_HONEST)
			weight += w->config.weights[k];
	}
	return weight;
}

/* One is down while epoch after epoch passes. */
static void plan_sleep(struct world *w, struct random *r)
{
	struct instance *i =
		&w->instances[random_below(r, w->config.instances)];
	uint64_t from_ms = w->now_ms + random_below(r, 1000);

	if (!random_percent(r, 40) || i->actor != ACTOR_HONEST ||
	    faulty_weight(w) + w->config.weights[i->who] >
		    electorate_faulty(&w->epochs[0]->voters))
		return;
	i->sleeps = true;
	any_life(world_schedule(w, from_ms, HAPPENS_CRASH, i));
	any_life(world_schedule(w, from_ms + 5000 + random_below(r, 3000),
				HAPPENS_RESTART, i));
}

static void plan_batches(struct world *w)
{
	for (uint32_t b = 0; b < WORLD_BATCHES; b++) {
		uint64_t at_ms = some_time(w);
		bool all = random_percent(&w->random, 70);

		for (uint32_t k = 0; k < w->config.instances; k++) {
			struct happens *h;

			if (!all && random_percent(&w->random, 50) &&
			    k != b % w->config.instances)
				continue;
			h = world_schedule(w,
					   at_ms + random_below(&w->random, 10),
					   HAPPENS_BATCH, &w->instances[k]);
			any_life(h);
			h->number = UINT64_C(1) << b;
		}
	}
}

/* Has it begun the last epoch that anybody has, and not ended it? */
static bool is_in_last_epoch(const struct world *w, const struct instance *i)
{
	const struct block_header *last =
		&i->store.commits[i->store.count].header;

	return i->epoch == WORLD_FIRST_EPOCH + w->epoch_count - 1 &&
	       (last->epoch != i->epoch || !block_seals(last));
}

static bool is_settled(const struct world *w)
{
	uint64_t wanted = 0;

	for (uint32_t k = 0; k < w->config.instances; k++) {
		if (w->instances[k].actor == ACTOR_HONEST)
			wanted |= w->instances[k].batches;
	}
	for (uint32_t k = 0; k < w->config.instances; k++) {
		const struct instance *i = &w->instances[k];

		if (i->actor != ACTOR_HONEST)
			continue;
		if ((wanted & ~i->finalised) != 0 || i->syncing ||
		    !is_in_last_epoch(w, i) ||
		    i->store.durable != i->store.count)
			return false;
	}
	return true;
}

static void calm_down(struct world *w)
{
	w->calm = true;
	for (uint32_t k = 0; k < w->config.instances; k++) {
		struct instance *i = &w->instances[k];

		w->group[k] = 0;
		i->full = false;
		if (!i->alive)
			any_life(world_schedule(w, w->now_ms, HAPPENS_RESTART,
						i));
	}
}

static void show_stuck(struct world *w)
{
	for (uint32_t k = 0; k < w->config.instances; k++) {
		const struct instance *i = &w->instances[k];
		struct consensus_status s;

		if (!i->core)
			continue;
		consensus_status(i->core, &s);
		world_say(w, i,
			  "stands at view %llu of %u, height %llu, work %d, "
			  "timers %d, delta %llu, batches %llx of %llx",
			  (unsigned long long)s.view, s.epoch,
			  (unsigned long long)s.finalised_height, i->work,
			  s.working, (unsigned long long)s.delta_ms,
			  (unsigned long long)i->finalised,
			  (unsigned long long)i->batches);
	}
}

/* Has a node used up half of the window above its root? */
static bool is_late_in_window(const struct world *w)
{
	for (uint32_t k = 0; k < w->config.instances; k++) {
		struct consensus_status s;

		if (!w->instances[k].core)
			continue;
		consensus_status(w->instances[k].core, &s);
		if (s.view - s.finalised_view > w->config.window * 3 / 8)
			return true;
	}
	return false;
}

/* Everything that any honest node holds becomes final at all of them. */
static void check_liveness(struct world *w, uint64_t steps_max)
{
	uint64_t since_ms = w->now_ms, limit_ms = RECOVERY_MS;

	while (!w->failed && w->now_ms < since_ms + limit_ms) {
		world_run(w, w->now_ms + 250);
		if (is_settled(w) || w->steps > steps_max)
			return;
		if (is_late_in_window(w))
			limit_ms = LATE_MS;
	}
	if (w->failed)
		return;
	show_stuck(w);
	world_fail(w, "not everything is final %llu ms after the last fault",
		   (unsigned long long)limit_ms);
}

/* The network goes on from where the faults left it: what one node is handed
 * now becomes final too. */
static void check_new_work(struct world *w)
{
	for (uint32_t k = 0; k < w->config.instances && !w->failed; k++) {
		struct instance *i = &w->instances[k];

		if (i->actor != ACTOR_HONEST)
			continue;
		world_schedule(w, w->now_ms, HAPPENS_BATCH, i)->number =
			UINT64_C(1) << WORLD_BATCHES;
		world_run(w, w->now_ms);
		check_liveness(w, UINT64_MAX);
		return;
	}
}

/* SPEC consensus 10: with nothing to do and no heartbeat nobody speaks. */
static void check_quiet(struct world *w)
{
	uint64_t messages;

	for (uint32_t k = 0; k < w->config.instances; k++) {
		if (w->instances[k].actor != ACTOR_HONEST)
			return;
	}
	if (w->failed || w->config.heartbeat_ms != 0)
		return;
	/* An epoch may still need blocks, under timeouts that shrink slowly. */
	world_run(w, w->now_ms + 4 * QUIET_MS);
	messages = w->messages;
	world_run(w, w->now_ms + QUIET_MS);
	if (!w->failed && w->messages != messages)
		world_fail(w, "%llu messages while idle",
			   (unsigned long long)(w->messages - messages));
}

/* One store goes back to a backup. A network of one has nobody to get its
 * blocks back from. */
static void restore_one(struct world *w)
{
	struct instance *i =
		&w->instances[random_below(&w->random, w->config.instances)];

	if (w->config.voters == 1 || !random_percent(&w->random, 25) ||
	    epochs_need_store(w, i))
		return;
	if (i->alive)
		host_crash(w, i);
	host_restore(w, i,
		     (size_t)random_below(&w->random, i->store.count + 1));
	any_life(world_schedule(w, w->now_ms + 100, HAPPENS_RESTART, i));
}

/* An old copy of a validator's folder takes the place of what is lost, a few
 * messages or some seconds old. It counts as one that misbehaves until it knows
 * what it said, so nobody else does. It finalizes no view before the one that
 * it wakes up in: for that the smallest window has no room where all must vote.
 */
static void replace_one(struct world *w, uint64_t seed)
{
	struct instance *i;
	struct random r;
	uint64_t age_ms;

	random_seed(&r, ~seed);
	i = &w->instances[random_below(&r, w->config.instances)];
	age_ms = random_below(&r, random_percent(&r, 50) ? 60 : 3000);
	for (uint32_t k = 0; k < w->config.instances; k++) {
		if (w->instances[k].actor != ACTOR_HONEST)
			return;
	}
	if (w->failed || w->config.window < 32 || !random_percent(&r, 80))
		return;
	for (uint32_t k = i->epoch - WORLD_FIRST_EPOCH; k < w->epoch_count;
	     k++) {
		if (epoch_weight(w->epochs[k], i->who) >
		    electorate_faulty(&w->epochs[k]->voters))
			return;
	}
	i->is_replaced = true;
	host_back_up(w, i);
	world_run(w, w->now_ms + age_ms);
	if (w->failed)
		return;
	if (i->alive)
		host_crash(w, i);
	host_restore_all(w, i);
	any_life(world_schedule(w, w->now_ms + 20 + random_below(&r, 200),
				HAPPENS_RESTART, i));
}

static void play(struct world *w, uint64_t seed, struct random *more,
		 struct random *epochs, uint64_t steps_max)
{
	choose_actors(w);
	plan_faults(w);
	if (more)
		plan_more_faults(w, more);
	if (epochs)
		plan_sleep(w, epochs);
	plan_batches(w);
	world_run(w, w->now_ms + FAULTS_MS / 2);
	if (!more) { /* Else who answers late may be the only one that knows. */
		replace_one(w, seed);
		if (!w->failed)
			restore_one(w);
	}
	world_run(w, w->now_ms + FAULTS_MS / 2 + 3000);
	calm_down(w);
	check_liveness(w, steps_max);
	if (w->steps > steps_max)
		return;
	check_new_work(w);
	check_quiet(w);
}

bool seed_run(uint64_t seed, uint64_t steps_max, FILE *trace,
	      struct totals *totals)
{
	static struct world w;
	struct world_config config;
	struct random r, more, epochs;
	bool good;

	random_seed(&r, seed);
	random_seed(&more, ~seed);
	choose_network(&config, &r);
	if (seed % 2 != 0)
		choose_more(&config, &more);
	random_seed(&epochs, seed ^ UINT64_C(0x5e5e5e5e));
	if (seed % 3 == 2)
		choose_epochs(&config, &epochs);
	/* The validators then take turns, as they do in large sets. */
	if (seed % 5 == 4)
		config.announcers = 1;
	/* Networks in which all or some nodes keep their short timeouts.
	 * With adapted timeouts, the window would hardly ever run short. */
	if (seed % 8 == 1)
		config.unadapted = UINT32_MAX;
	else if (seed % 8 == 2)
		config.unadapted = (uint32_t)(seed / 8);
	world_init(&w, &config, seed);
	w.trace = trace;
	play(&w, seed, seed % 2 != 0 ? &more : NULL,
	     seed % 3 == 2 ? &epochs : NULL, steps_max);
	totals->seeds++;
	totals->steps += w.steps;
	totals->messages += w.messages;
	totals->blocks += w.chain_height;
	totals->turns += w.epoch_count - 1;
	totals->evidence += w.evidence_count;
	good = !w.failed;
	if (!good)
		printf("seed %llu fails: %s\n"
		       "replay: sim --seed %llu --trace%s%s\n",
		       (unsigned long long)seed, w.failure,
		       (unsigned long long)seed,
		       sim_mutant_name() ? " --mutant " : "",
		       sim_mutant_name() ? sim_mutant_name() : "");
	world_fini(&w);
	return good;
}
