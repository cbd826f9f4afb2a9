/* What came of proposals, as a tree that a contract can check: SPEC
 * main-chain 6. */
#include "governance/bridge/chains.h"

#include "base/arena.h"
#include "governance/elections/progress.h"
#include "governance/internal.h"

#include <stdlib.h>
#include <string.h>

void outcomes_fini(struct outcomes *o)
{
	free(o->list);
	for (size_t i = 0; i < OUTCOME_PROOF_MAX; i++)
		free(o->levels[i]);
}

/* ---- The tree ---- */

/* Two EVM words: the winners as a bit set, and the hash of the result. */
static void winners_write(uint8_t *out, const struct election_progress *p)
{
	const size_t set_bytes = COUNT_OPTIONS_MAX / 8;

	memset(out, 0, set_bytes);
	for (uint32_t i = 0; i < p->winners.count; i++) {
		const uint8_t option = p->winners.options[i];

		out[set_bytes - 1 - option / 8] |= (uint8_t)(1u << option % 8);
	}
	memcpy(out + set_bytes, p->result_hash.b, HASH_BYTES);
}

/* Returns the size of the payload. */
static size_t payload_write(uint8_t out[OUTCOME_PAYLOAD_BYTES_MAX],
			    const struct outcome *o, const struct entry *e)
{
	const struct chain_outcome_data data = {
		.proposal = o->proposal,
		.id = e->p.id,
		.state = o->state,
		.reason = o->reason,
		.ended_ms = o->ended_ms,
	};

	chain_outcome_payload(out, &data);
	if (!e->progress || !e->progress->counted)
		return OUTCOME_PAYLOAD_BYTES;
	winners_write(out + OUTCOME_PAYLOAD_BYTES, e->progress);
	return OUTCOME_PAYLOAD_BYTES_MAX;
}

static void join(struct hash *out, const struct hash *a, const struct hash *b)
{
	if (memcmp(a->b, b->b, HASH_BYTES) < 0)
		keccak256_pair(out, a, b);
	else
		keccak256_pair(out, b, a);
}

/* Put a hash behind the others of its level; returns its place. */
static uint32_t put(struct outcomes *o, size_t level, uint32_t place,
		    const struct hash *hash)
{
	if (place == o->level_room[level]) {
		o->level_room[level] = place ? 2 * place : 16;
		o->levels[level] = mem_resize(
			o->levels[level], o->level_room[level] * sizeof(*hash));
	}
	o->levels[level][place] = *hash;
	return place;
}

static void grow(struct outcomes *o, uint32_t index, const struct entry *e)
{
	uint8_t payload[OUTCOME_PAYLOAD_BYTES_MAX];
	struct hash hash;
	size_t level = 0;

	keccak256(&hash, payload, payload_write(payload, &o->list[index], e));
	keccak256(&hash, hash.b, HASH_BYTES);
	/* Each that completes a pair makes the one above. */
	while (put(o, level, index, &hash) % 2 == 1) {
		join(&hash, &o->levels[level][index - 1],
		     &o->levels[level][index]);
		index /= 2;
		level++;
	}
}

/* The greatest power of two below n, which is at least 2. */
static uint32_t left_size(uint32_t n, size_t *level)
{
	*level = 0;
	while (UINT64_C(2) << *level < n)
		++*level;
	return UINT32_C(1) << *level;
}

/* Of the leaves from `first` on, where a subtree begins. */
static void subtree(const struct outcomes *o, struct hash *out, uint32_t first,
		    uint32_t count)
{
	struct hash right;
	uint32_t left;
	size_t level;

	if (count == 1) {
		*out = o->levels[0][first];
		return;
	}
	left = left_size(count, &level);
	if (count == 2 * left) {
		*out = o->levels[level + 1][first >> (level + 1)];
		return;
	}
	subtree(o, &right, first + left, count - left);
	join(out, &o->levels[level][first >> level], &right);
}

void outcomes_root(const struct outcomes *o, struct hash *out, uint32_t leaves)
{
	if (leaves == 0)
		memset(out, 0, sizeof(*out));
	else
		subtree(o, out, 0, leaves);
}

void governance_outcome_root(const struct governance *g, struct hash *out)
{
	outcomes_root(&g->chains.outcomes, out, g->chains.outcomes.count);
}

/* From the leaf up. */
static uint32_t prove(const struct outcomes *o, struct hash *proof,
		      uint32_t first, uint32_t count, uint32_t index)
{
	uint32_t left, size;
	size_t level;

	if (count == 1)
		return 0;
	left = left_size(count, &level);
	if (index < left) {
		size = prove(o, proof, first, left, index);
		subtree(o, &proof[size], first + left, count - left);
	} else {
		size = prove(o, proof, first + left, count - left,
			     index - left);
		subtree(o, &proof[size], first, left);
	}
	return size + 1;
}

size_t governance_outcome_prove(const struct governance *g, uint32_t proposal,
				uint32_t leaves,
				uint8_t payload[OUTCOME_PAYLOAD_BYTES_MAX],
				struct hash proof[OUTCOME_PROOF_MAX],
				uint32_t *proof_count)
{
	const struct outcomes *o = &g->chains.outcomes;
	const struct entry *e = entry_of(g, proposal);
	uint32_t at = e ? e->outcome : 0;

	if (leaves == 0 || leaves > o->count)
		leaves = o->count;
	while (at > leaves)
		at = o->list[at - 1].before;
	if (at == 0)
		return 0;
	*proof_count = prove(o, proof, 0, leaves, at - 1);
	return payload_write(payload, &o->list[at - 1], e);
}

/* ---- New ones ---- */

struct outcome *outcome_make(struct outcomes *o)
{
	if (o->count == o->room) {
		o->room = o->room ? 2 * o->room : 16;
		o->list = mem_resize(o->list, o->room * sizeof(*o->list));
	}
	memset(&o->list[o->count], 0, sizeof(*o->list));
	return &o->list[o->count++];
}

void outcome_plant(struct governance *g, uint32_t index)
{
	struct outcomes *o = &g->chains.outcomes;
	struct entry *e = entry_of(g, o->list[index].proposal);

	o->list[index].before = e->outcome;
	e->outcome = index + 1;
	grow(o, index, e);
}

void outcome_add(struct governance *g, const struct entry *e)
{
	struct outcomes *o = &g->chains.outcomes;
	struct outcome *outcome = outcome_make(o);
	uint32_t slot = 0;

	outcome->proposal = e->p.number;
	outcome->state = (uint8_t)e->p.state;
	outcome->reason = (uint8_t)e->p.reason;
	outcome->ended_ms = e->p.ended_ms;
	outcome_plant(g, o->count - 1);
	pending_chain(g, PENDING_OUTCOME, o->count, 0, &slot);
}
