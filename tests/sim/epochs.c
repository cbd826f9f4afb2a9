/* Validator sets of the simulated consensus epochs. When an epoch ends, the
 * next set is drawn from all simulated validators, using the seed. */
#include "world.h"

#include "base/arena.h"
#include "base/assert.h"

#include <stdlib.h>
#include <string.h>

#define FEWEST 3u

static struct epoch *add(struct world *w, uint64_t root_height,
			 const uint64_t weights[WORLD_INSTANCES])
{
	struct epoch *e = mem_alloc(sizeof(*e));
	struct voter voters[WORLD_INSTANCES];
	uint32_t count = 0;
	uint64_t total = 0;
	enum err err;

	memset(voters, 0, sizeof(voters));
	for (uint32_t who = 0; who < WORLD_INSTANCES; who++) {
		e->seat[who] = CONSENSUS_OBSERVER;
		if (weights[who] == 0)
			continue;
		voters[count].key = w->keys[who];
		voters[count].weight = weights[who];
		total += weights[who];
		e->who[count] = who;
		e->seat[who] = count++;
	}
	e->quorum = total - (total - 1) / 3;
	e->root_height = root_height;
	err = electorate_init(&e->voters, WORLD_FIRST_EPOCH + w->epoch_count,
			      voters, count);
	assert(err == ERR_OK && w->epoch_count < WORLD_EPOCHS);
	w->epochs[w->epoch_count++] = e;
	return e;
}

void epochs_init(struct world *w)
{
	uint64_t weights[WORLD_INSTANCES] = {0};

	for (uint32_t who = 0; who < w->config.instances; who++)
		w->keys[who].b[0] = (uint8_t)(who + 1);
	memcpy(weights, w->config.weights,
	       w->config.voters * sizeof(weights[0]));
	add(w, 0, weights)->lasts = w->config.epoch_blocks;
}

void epochs_fini(struct world *w)
{
	for (uint32_t k = 0; k < w->epoch_count; k++) {
		free(w->epochs[k]->views);
		free(w->epochs[k]);
	}
}

struct epoch *epoch_of(const struct world *w, uint32_t number)
{
	uint32_t k = number - WORLD_FIRST_EPOCH;

	return k < w->epoch_count ? w->epochs[k] : NULL;
}

uint64_t epoch_weight(const struct epoch *e, uint32_t who)
{
	return e->seat[who] == CONSENSUS_OBSERVER
		       ? 0
		       : e->voters.voters[e->seat[who]].weight;
}

/* A set is usable if its faulty weight, including a node restored from an old
 * copy and a node that is offline, is within the tolerated limit, and if every
 * quorum contains an honest validator that keeps its store. */
static bool works(const struct world *w,
		  const uint64_t weights[WORLD_INSTANCES])
{
	uint64_t total = 0, faulty = 0, lost = 0;
	uint32_t count = 0;

	for (uint32_t who = 0; who < w->config.instances; who++) {
		const struct instance *i = &w->instances[who];

		total += weights[who];
		count += weights[who] > 0;
		if (i->actor != ACTOR_HONEST || i->is_old || i->is_blind ||
		    i->is_replaced || i->sleeps)
			faulty += weights[who];
		else if (i->loses_store)
			lost += weights[who];
	}
	return count >= FEWEST && faulty <= (total - 1) / 3 &&
	       faulty + lost < total - (total - 1) / 3;
}

bool epochs_need_store(const struct world *w, const struct instance *i)
{
	for (uint32_t k = 0; k + 1 < w->epoch_count; k++) {
		uint64_t gone = epoch_weight(w->epochs[k], i->who);

		for (uint32_t who = 0; who < w->config.instances; who++) {
			if (w->instances[who].actor != ACTOR_HONEST)
				gone += epoch_weight(w->epochs[k], who);
		}
		if (gone >= w->epochs[k]->quorum)
			return true;
	}
	return false;
}

/* Change only the weights, add or remove one validator, or draw a new set. */
static void draw(const struct world *w, struct random *r,
		 uint64_t weights[WORLD_INSTANCES])
{
	uint64_t kind = random_below(r, 3);
	uint32_t one = (uint32_t)random_below(r, w->config.instances);

	for (uint32_t who = 0; who < w->config.instances; who++) {
		uint64_t drawn = 1 + random_below(r, 3);

		if (kind == 0 && weights[who] > 0)
			weights[who] = drawn;
		else if (kind == 1 && who == one)
			weights[who] = weights[who] > 0 ? 0 : drawn;
		else if (kind == 2)
			weights[who] = random_percent(r, 60) ? drawn : 0;
	}
}

struct epoch *epoch_begin(struct world *w, uint32_t number,
			  uint64_t root_height)
{
	struct epoch *e = epoch_of(w, number);
	const struct epoch *before = epoch_of(w, number - 1);
	uint64_t weights[WORLD_INSTANCES], drawn[WORLD_INSTANCES];
	struct random r;

	if (e)
		return e;
	assert(before);
	if (w->epoch_count == WORLD_EPOCHS) {
		world_fail(w, "more epochs than the test can see");
		return NULL;
	}
	random_seed(&r, w->seed * WORLD_EPOCHS + number);
	for (uint32_t who = 0; who < WORLD_INSTANCES; who++)
		weights[who] = epoch_weight(before, who);
	/* The current set is usable, so it is kept if all attempts fail. */
	for (int k = 0; k < 50; k++) {
		memcpy(drawn, weights, sizeof(drawn));
		draw(w, &r, drawn);
		if (works(w, drawn)) {
			memcpy(weights, drawn, sizeof(weights));
			break;
		}
	}
	e = add(w, root_height, weights);
	e->lasts = 1 + (uint32_t)random_below(&r, w->config.epoch_blocks);
	world_say(w, NULL, "epoch %u: %u validators, quorum %llu of %llu",
		  number, e->voters.count, (unsigned long long)e->quorum,
		  (unsigned long long)e->voters.total);
	return e;
}

uint64_t epoch_lapses(const struct world *w, uint32_t number, uint64_t height)
{
	const struct epoch *e = epoch_of(w, number);
	uint64_t made = e ? e->root_height + e->lasts : 0;

	return e && w->config.next_blocks > 0 && height > made
		       ? (height - 1 - made) / w->config.next_blocks
		       : 0;
}

void epoch_next_set(const struct world *w, struct hash *out, uint32_t number,
		    uint64_t height)
{
	memset(out, 0, sizeof(*out));
	out->b[0] = 0x5e;
	out->b[1] = (uint8_t)(number + 1);
	out->b[2] = (uint8_t)epoch_lapses(w, number, height);
}

bool epoch_may_end(const struct world *w, uint32_t number, uint64_t height)
{
	const struct epoch *e = epoch_of(w, number);

	return w->config.epoch_blocks > 0 &&
	       height >= e->root_height + e->lasts;
}
