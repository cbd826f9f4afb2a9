#include "governance/validators/validators.h"

#include "base/arena.h"
#include "base/protocol.h"
#include "governance/internal.h"
#include "governance/proposals/execute.h"

#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

#define DOMAIN "bcai-gov/validators/1"
/* A validator counts as active if it proposed a block within this many leader
 * rotations of the current set. */
#define VALIDATOR_SEEN_ROUNDS 8u
/* How long blocks may announce the next set before it lapses. */
#define VALIDATOR_NEXT_MS (10u * 60u * 1000u)

/* ---- One set ---- */

void validator_set_write(struct writer *w, const struct validator_set *s)
{
	write_u32(w, s->epoch);
	write_u32(w, s->protocol);
	write_u32(w, s->count);
	for (uint32_t i = 0; i < s->count; i++) {
		write_bytes(w, s->list[i].key.b, PUBLIC_KEY_BYTES);
		write_u64(w, s->list[i].weight);
	}
}

bool validator_set_read(struct reader *r, struct validator_set *out)
{
	uint32_t count;

	memset(out, 0, sizeof(*out));
	out->epoch = read_u32(r);
	out->protocol = read_u32(r);
	count = read_u32(r);
	if (r->bad || count == 0 || count > LIMIT_VALIDATORS)
		return false;
	for (uint32_t i = 0; i < count; i++) {
		struct public_key key;
		uint64_t weight;

		read_copy(r, key.b, PUBLIC_KEY_BYTES);
		weight = read_u64(r);
		if (r->bad || weight == 0 || weight > LIMIT_VALIDATOR_WEIGHT ||
		    validator_set_find(out, &key) < i)
			return false;
		out->list[i].key = key;
		out->list[i].weight = weight;
		out->count++;
	}
	return true;
}

void validator_set_hash(struct hash *out, const struct hash *genesis,
			const struct validator_set *s)
{
	uint8_t input[HASH_BYTES + VALIDATOR_SET_BYTES_MAX];
	struct writer w;

	writer_init(&w, input, sizeof(input));
	write_bytes(&w, genesis->b, HASH_BYTES);
	validator_set_write(&w, s);
	assert(!w.bad);
	hash_bytes(out, DOMAIN, input, w.size);
}

uint32_t validator_set_find(const struct validator_set *s,
			    const struct public_key *key)
{
	uint32_t i = 0;

	while (i < s->count && !public_key_equal(&s->list[i].key, key))
		i++;
	return i;
}

static uint64_t total_weight(const struct validator_set *s)
{
	uint64_t total = 0;

	for (uint32_t i = 0; i < s->count; i++)
		total += s->list[i].weight;
	return total;
}

uint64_t validator_quorum_of(uint64_t total)
{
	return total - (total - 1) / 3;
}

uint64_t validator_set_quorum(const struct validator_set *s)
{
	return validator_quorum_of(total_weight(s));
}

static int heaviest_first(const void *a, const void *b)
{
	uint64_t x = *(const uint64_t *)a, y = *(const uint64_t *)b;

	return (x < y) - (x > y);
}

uint32_t validator_set_spare(const struct validator_set *s)
{
	uint64_t left = total_weight(s) - validator_set_quorum(s);
	uint64_t weights[LIMIT_VALIDATORS];
	uint32_t spare = 0;

	for (uint32_t i = 0; i < s->count; i++)
		weights[i] = s->list[i].weight;
	qsort(weights, s->count, sizeof(weights[0]), heaviest_first);
	for (; spare < s->count && weights[spare] <= left; spare++)
		left -= weights[spare];
	return spare;
}

/* ---- The network's validator sets ---- */

void validators_fini(struct validators *v)
{
	for (uint32_t i = 0; i < v->count; i++)
		free(v->terms[i]);
	free(v->terms);
}

struct validator_term *validators_add(struct validators *v)
{
	struct validator_term *t = mem_alloc(sizeof(*t));

	v->terms = mem_grow(v->terms, v->count * sizeof(void *),
			    (v->count + 1) * sizeof(void *));
	t->set.epoch = v->count;
	v->terms[v->count++] = t;
	return t;
}

void governance_add_founder(struct governance *g, const struct public_key *key,
			    uint64_t weight)
{
	struct validators *v = &g->validators;
	struct validator_set *first =
		v->count > 0 ? &v->terms[0]->set : &validators_add(v)->set;

	assert(v->count == 1 && first->count < LIMIT_VALIDATORS);
	first->list[first->count].key = *key;
	first->list[first->count++].weight = weight;
}

void governance_founded_with(struct governance *g, uint32_t protocol)
{
	struct validators *v = &g->validators;

	for (uint32_t i = 0; v->count > 0 && i < v->terms[0]->set.count; i++)
		v->since[i] = protocol < PROTOCOL_VALIDATOR_CHANGES;
}

uint32_t governance_running_epoch(const struct governance *g)
{
	return g->validators.running;
}

const struct validator_term *governance_term(const struct governance *g,
					     uint32_t epoch)
{
	return epoch < g->validators.count ? g->validators.terms[epoch] : NULL;
}

const struct validator_set *governance_validators(const struct governance *g,
						  uint32_t epoch)
{
	const struct validator_term *t = governance_term(g, epoch);

	return t ? &t->set : NULL;
}

const struct validator_set *
governance_next_validators(const struct governance *g)
{
	return g->validators.wait == WAIT_CHAIN
		       ? NULL
		       : governance_validators(g, g->validators.running + 1);
}

/* A set does not lapse if rotation signatures may already move the gateways to
 * it. */
uint64_t governance_next_until_ms(const struct governance *g)
{
	const struct validator_term *t =
		governance_term(g, g->validators.running + 1);

	return t && !rotations_are_made(g)
		       ? later(t->made_ms, VALIDATOR_NEXT_MS)
		       : UINT64_MAX;
}

const char *validators_wait_name(enum validators_wait wait)
{
	static const char *const names[] = {
		[WAIT_JOINING] = "joining",
		[WAIT_SEEN] = "seen",
		[WAIT_CHAIN] = "chain",
	};

	return names[wait];
}

/* Whether the next set needs rotations that have not been created yet. */
static bool awaits_readiness(const struct governance *g)
{
	return g->validators.wait == WAIT_CHAIN && !rotations_are_made(g);
}

/* Whether the node has proposed a block or sent a declaration since the next
 * set was created. */
static bool has_shown_life(const struct governance *g,
			   const struct public_key *key)
{
	const struct validators *v = &g->validators;
	const struct validator_set *now = &v->terms[v->running]->set;
	const struct validator_term *next = v->terms[v->running + 1];
	const struct candidate *x = governance_candidate(g, key);
	const uint32_t at = validator_set_find(now, key);

	return governance_spoken(g, key) >= next->set.protocol &&
	       ((at < now->count && v->seen[at] > next->made_height) ||
		(x && x->successor == 0 && x->declared_ms > next->made_ms));
}

bool governance_next_awaits(const struct governance *g,
			    const struct public_key *key)
{
	const struct validator_set *next =
		governance_validators(g, g->validators.running + 1);

	return awaits_readiness(g) &&
	       validator_set_find(next, key) < next->count &&
	       !has_shown_life(g, key);
}

enum validators_wait governance_validators_wait(const struct governance *g)
{
	return awaits_readiness(g) ? WAIT_SEEN : g->validators.wait;
}

uint64_t governance_validator_seen(const struct governance *g, uint32_t place)
{
	return place < LIMIT_VALIDATORS ? g->validators.seen[place] : 0;
}

bool governance_validator_is_away(const struct governance *g, uint32_t place)
{
	const struct validators *v = &g->validators;
	uint32_t count = v->terms[v->running]->set.count;

	return v->begun && place < count &&
	       g->advance.height - v->seen[place] >
		       VALIDATOR_SEEN_ROUNDS * count;
}

static void tell(struct governance *g, enum validators_step step,
		 uint32_t epoch)
{
	const struct governance_event event = {
		.kind = EVENT_VALIDATORS,
		.account = NO_ACCOUNT,
		.from = step,
		.amount = epoch,
	};

	event_add(g, &event);
}

/* ---- A block begins ---- */

/* The protocol version of the current block. */
static uint32_t version_now(const struct governance *g)
{
	return settings_protocol(&g->settings, g->advance.height);
}

/* Whether validator set changes are enabled in the current block. Only tests
 * have a network without validators. */
static bool have_begun(const struct governance *g)
{
	return g->validators.count > 0 &&
	       version_now(g) >= PROTOCOL_VALIDATOR_CHANGES;
}

bool governance_takes_epoch(const struct governance *g, uint32_t epoch)
{
	const struct validators *v = &g->validators;

	return epoch == v->running ||
	       (epoch == v->running + 1 && governance_next_validators(g));
}

void governance_note_block(struct governance *g, uint32_t epoch,
			   uint32_t proposer)
{
	struct validators *v = &g->validators;

	assert(governance_takes_epoch(g, epoch));
	v->turns = epoch > v->running;
	v->proposer = proposer;
}

void governance_note_seal(struct governance *g)
{
	g->validators.seals = true;
}

/* The terms of this epoch and of the previous one must exist. */
static void note_since(struct validators *v, uint32_t epoch)
{
	const struct validator_set *old = &v->terms[epoch - 1]->set;
	const struct validator_set *now = &v->terms[epoch]->set;
	uint32_t since[LIMIT_VALIDATORS] = {0};

	for (uint32_t i = 0; i < now->count; i++) {
		uint32_t was = validator_set_find(old, &now->list[i].key);

		since[i] = was < old->count ? v->since[was] : epoch;
	}
	memcpy(v->since, since, sizeof(since));
}

/* Epoch transition. Remaining validators keep their time of last activity, and
 * new validators count as active. */
static void turn(struct governance *g, uint64_t height)
{
	struct validators *v = &g->validators;
	const struct validator_set *old = &v->terms[v->running]->set;
	struct validator_term *t = v->terms[v->running + 1];
	uint64_t seen[LIMIT_VALIDATORS] = {0};

	for (uint32_t i = 0; i < t->set.count; i++) {
		uint32_t was = validator_set_find(old, &t->set.list[i].key);

		seen[i] = was < old->count ? v->seen[was] : height;
	}
	memcpy(v->seen, seen, sizeof(seen));
	note_since(v, v->running + 1);
	t->first_height = height;
	v->running++;
	v->turns = false;
	v->flushed = v->running;
	v->presence_pending = true;
	seats_turn(g, &t->set);
	tell(g, VALIDATORS_BEGUN, v->running);
}

void validators_advance(struct governance *g)
{
	struct validators *v = &g->validators;
	uint64_t height = g->advance.height;
	uint32_t count;

	if (!have_begun(g))
		return;
	count = v->terms[v->running]->set.count;
	for (uint32_t i = 0; !v->begun && i < count; i++)
		v->seen[i] = height;
	v->presence_pending = v->presence_pending || !v->begun;
	v->begun = true;
	if (v->turns)
		turn(g, height);
	count = v->terms[v->running]->set.count;
	if (v->proposer >= count ||
	    (height - v->seen[v->proposer] <= count && !awaits_readiness(g)))
		return;
	v->seen[v->proposer] = height;
	v->presence_pending = true;
}

void validators_note_checkpoint(struct governance *g, uint64_t height,
				const struct hash *digest)
{
	struct validators *v = &g->validators;

	if (!v->begun)
		return;
	v->checkpoints[1] = v->checkpoints[0];
	v->checkpoints[0].height = height;
	v->checkpoints[0].digest = *digest;
	v->presence_pending = true;
}

/* ---- A block ends: the next set ---- */

static bool is_seen(const struct governance *g, const struct public_key *key)
{
	const struct validator_set *now =
		governance_validators(g, g->validators.running);
	uint32_t i = validator_set_find(now, key);

	return (i < now->count && !governance_validator_is_away(g, i)) ||
	       candidate_is_there(g, key, 0);
}

uint32_t governance_spoken(const struct governance *g,
			   const struct public_key *key)
{
	const struct validator_set *now =
		governance_validators(g, g->validators.running);
	const struct candidate *x = governance_candidate(g, key);
	uint32_t said = x ? x->protocol : 0;

	if (said < version_now(g) && now &&
	    validator_set_find(now, key) < now->count)
		return version_now(g);
	return said;
}

enum err validators_works(const struct governance *g,
			  const struct validator_set *s, struct err_text *text)
{
	uint64_t seen = 0;

	for (uint32_t i = 0; i < s->count; i++)
		if (is_seen(g, &s->list[i].key) &&
		    governance_spoken(g, &s->list[i].key) >= s->protocol)
			seen += s->list[i].weight;
	if (s->count == 0)
		return err_set(text, ERR_BAD_ELECTORATE,
			       "no validator would remain");
	if (seen >= validator_set_quorum(s))
		return ERR_OK;
	return err_set(text, ERR_BAD_ELECTORATE,
		       "the next set has a total weight of %" PRIu64
		       ", of which %" PRIu64
		       " was recently online; a quorum needs %" PRIu64,
		       total_weight(s), seen, validator_set_quorum(s));
}

struct draft {
	struct validator_set set;
	bool changes;	  /* differs from the current set */
	bool lacks;	  /* a new validator is not online yet */
	uint64_t planned; /* total weight of the plan */
	uint64_t stays;	  /* current weight of those that remain */
};

/* The order seldom changes. */
static uint32_t place_of(const struct validator_set *s,
			 const struct public_key *key, uint32_t likely)
{
	return likely < s->count && public_key_equal(&s->list[likely].key, key)
		       ? likely
		       : validator_set_find(s, key);
}

static void draft_next(struct draft *out, const struct governance *g,
		       const struct validator_plan *plan, uint32_t protocol)
{
	const struct validator_set *now =
		governance_validators(g, g->validators.running);
	struct validator_set *s = &out->set;

	memset(out, 0, sizeof(*out));
	s->epoch = now->epoch + 1;
	s->protocol = protocol;
	for (uint32_t i = 0; i < plan->count; i++) {
		uint32_t at = place_of(now, &plan->list[i].key, i);

		out->planned += plan->list[i].weight;
		if (at == now->count &&
		    !candidate_is_there(g, &plan->list[i].key, s->protocol)) {
			out->lacks = true;
			continue;
		}
		/* A forgiven validator is accountable again from the next
		 * epoch, so a new epoch must begin. */
		if (at == now->count ||
		    plan->list[i].weight != now->list[at].weight ||
		    (g->validators.vacant &&
		     offence_is_forgiven(g, &plan->list[i].key)))
			out->changes = true;
		if (at < now->count)
			out->stays += now->list[at].weight;
		s->list[s->count].key = plan->list[i].key;
		s->list[s->count++].weight = plan->list[i].weight;
	}
	if (s->count != now->count || protocol > version_now(g) ||
	    seats_want_turn(g) || settings_network_is_pending(&g->settings))
		out->changes = true;
}

/* When several validators join while others leave, the first to come online
 * must not get all of the voting power. */
static bool is_too_few(const struct governance *g, const struct draft *d)
{
	const struct validator_set *now =
		governance_validators(g, g->validators.running);

	return d->lacks &&
	       total_weight(&d->set) < validator_quorum_of(d->planned) &&
	       d->stays < validator_set_quorum(now);
}

enum err validators_plan_works(const struct governance *g,
			       const struct validator_plan *plan,
			       struct err_text *text)
{
	struct draft draft;

	draft_next(&draft, g, plan, version_now(g));
	if (is_too_few(g, &draft))
		return err_set(text, ERR_BAD_ELECTORATE,
			       "too few of the elected validators are online");
	return validators_works(g, &draft.set, text);
}

enum validators_wait validators_draft(const struct governance *g,
				      const struct validator_plan *plan,
				      struct validator_set *out)
{
	struct draft draft;

	draft_next(&draft, g, plan, version_now(g));
	*out = draft.set;
	if (is_too_few(g, &draft)) {
		*out = *governance_validators(g, g->validators.running);
		return WAIT_JOINING;
	}
	if (draft.changes && validators_works(g, out, NULL))
		return WAIT_SEEN;
	return draft.lacks ? WAIT_JOINING : WAIT_NONE;
}

static void make(struct governance *g, const struct validator_set *next)
{
	struct validator_term *t = validators_add(&g->validators);

	t->set = *next;
	t->made_height = g->advance.height;
	t->made_ms = g->advance.time_ms;
	if (g->validators.vacant) /* Rewrite the lapsed set's record. */
		g->validators.flushed = next->epoch;
	g->validators.vacant = false;
	g->validators.presence_pending = true;
	tell(g, VALIDATORS_MADE, next->epoch);
}

/* Draft the next set with the scheduled protocol version, if enough validators
 * support it. */
static bool draft_upgrade(struct draft *out, const struct governance *g)
{
	const struct upgrade_plan *plan = &g->settings.upgrade;

	if (plan->height != UPGRADE_WAITS ||
	    g->advance.height < plan->not_before)
		return false;
	draft_next(out, g, &g->settings.validators, plan->version);
	return !is_too_few(g, out) &&
	       validators_works(g, &out->set, NULL) == ERR_OK;
}

/* SPEC governance 16.2. */
static enum validators_wait make_next(struct governance *g)
{
	enum validators_wait rest;
	struct draft draft;

	if (!draft_upgrade(&draft, g))
		draft_next(&draft, g, &g->settings.validators, version_now(g));
	rest = draft.lacks ? WAIT_JOINING : WAIT_NONE;
	if (draft.set.count == 0 || !draft.changes)
		return rest;
	if (is_too_few(g, &draft))
		return WAIT_JOINING;
	if (validators_works(g, &draft.set, NULL))
		return WAIT_SEEN;
	make(g, &draft.set);
	if (rule_applies(g, PROTOCOL_READY_ROTATIONS))
		return rotations_are_needed(g, &draft.set) ? WAIT_CHAIN : rest;
	return rotations_make(g, &draft.set) ? WAIT_CHAIN : rest;
}

/* Signed rotations cannot be withdrawn, so they are created only when a quorum
 * of the next set has shown that it is running. SPEC main-chain 9. */
static enum validators_wait rotate_when_ready(struct governance *g)
{
	struct validators *v = &g->validators;
	struct validator_term *next = v->terms[v->running + 1];
	uint64_t alive = 0;

	for (uint32_t i = 0; i < next->set.count; i++)
		if (has_shown_life(g, &next->set.list[i].key))
			alive += next->set.list[i].weight;
	if (alive < validator_set_quorum(&next->set))
		return WAIT_CHAIN;
	/* The time for signing and announcing starts now. */
	next->made_ms = g->advance.time_ms;
	v->flushed = next->set.epoch;
	return rotations_make(g, &next->set) ? WAIT_CHAIN : WAIT_NONE;
}

/* The protocol version of the next set applies to the block after this one. */
static void seal(struct governance *g)
{
	const struct validator_set *next = governance_next_validators(g);

	g->validators.seals = false;
	if (next)
		network_params_turn(g);
	if (!next || next->protocol <= version_now(g))
		return;
	settings_begin_version(&g->settings, next->protocol,
			       g->advance.height + 1);
	g->settings_pending = true;
}

/* Discard the next set if this block did not announce it and no later block
 * can. */
static void lapse(struct governance *g)
{
	struct validators *v = &g->validators;

	if (g->advance.time_ms < governance_next_until_ms(g))
		return;
	free(v->terms[--v->count]);
	v->vacant = true;
	if (v->wait == WAIT_CHAIN)
		v->wait = WAIT_NONE;
	v->flushed = v->count;
	v->presence_pending = true;
	tell(g, VALIDATORS_LAPSED, v->count);
}

void governance_settle(struct governance *g)
{
	struct validators *v = &g->validators;
	enum validators_wait wait;
	bool ends = v->seals;

	work_finish(g);
	if (ends)
		seal(g);
	if (!have_begun(g))
		return;
	if (!ends)
		lapse(g);
	offences_settle(g);
	if (governance_next_validators(g))
		return;
	if (v->wait != WAIT_CHAIN)
		wait = make_next(g);
	else if (awaits_readiness(g))
		wait = rotate_when_ready(g);
	else
		wait = rotations_are_due(g) ? WAIT_NONE : WAIT_CHAIN;
	if (wait == v->wait)
		return;
	v->wait = wait;
	v->presence_pending = true;
	if (wait != WAIT_NONE)
		tell(g, VALIDATORS_WAIT, v->running + 1);
}

/* ---- Records: SPEC governance 16.4 ---- */

void term_record_write(struct writer *w, const struct validator_term *t)
{
	validator_set_write(w, &t->set);
	write_u64(w, t->made_height);
	write_u64(w, t->made_ms);
	write_u64(w, t->first_height);
}

void term_record_write_vacant(struct writer *w, uint32_t epoch)
{
	write_u32(w, epoch);
}

/* Load the next set in order. Only the last set may be unstarted or lapsed. */
bool term_record_load(struct governance *g, uint32_t epoch, struct bytes value)
{
	struct validators *v = &g->validators;
	const struct validator_term *before;
	struct validator_term t = {0};
	struct reader r;

	reader_init(&r, value.data, value.size);
	if (epoch == 0 || epoch != v->count || v->vacant)
		return false;
	if (value.size == sizeof(epoch)) {
		v->vacant = read_u32(&r) == epoch && v->running == epoch - 1;
		return v->vacant;
	}
	if (!validator_set_read(&r, &t.set))
		return false;
	t.made_height = read_u64(&r);
	t.made_ms = read_u64(&r);
	t.first_height = read_u64(&r);
	before = v->terms[epoch - 1];
	if (!reader_done(&r) || t.set.epoch != epoch ||
	    v->running != epoch - 1 || t.made_height == 0 ||
	    t.made_height < before->first_height ||
	    (t.first_height > 0 && t.first_height <= t.made_height))
		return false;
	*validators_add(v) = t;
	if (t.first_height > 0)
		note_since(v, ++v->running);
	return true;
}

void validators_record_write(struct writer *w, const struct validators *v)
{
	uint32_t count = v->terms[v->running]->set.count;

	write_u32(w, v->count);
	write_u8(w, (uint8_t)v->wait);
	for (uint32_t i = 0; i < 2; i++) {
		write_u64(w, v->checkpoints[i].height);
		write_bytes(w, v->checkpoints[i].digest.b, HASH_BYTES);
	}
	for (uint32_t i = 0; i < count; i++)
		write_varint(w, v->seen[i]);
}

/* Behind all sets. */
bool validators_record_load(struct governance *g, struct bytes value)
{
	struct validators *v = &g->validators;
	struct reader r;
	uint8_t wait;

	reader_init(&r, value.data, value.size);
	if (v->count == 0 || read_u32(&r) != v->count)
		return false;
	wait = read_u8(&r);
	v->wait = (enum validators_wait)wait;
	for (uint32_t i = 0; i < 2; i++) {
		v->checkpoints[i].height = read_u64(&r);
		read_copy(&r, v->checkpoints[i].digest.b, HASH_BYTES);
	}
	for (uint32_t i = 0; i < v->terms[v->running]->set.count; i++) {
		v->seen[i] = read_varint(&r);
		if (v->seen[i] == 0)
			return false;
	}
	v->begun = true;
	return reader_done(&r) && wait <= WAIT_CHAIN &&
	       (wait != WAIT_CHAIN || v->count > v->running + 1) &&
	       v->checkpoints[0].height >= v->checkpoints[1].height;
}
