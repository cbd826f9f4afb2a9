/* Comparison of this node's finalised blocks with those of the validators. A
 * TIP identifies a block of a validator that is behind this node, and a sync
 * response the block of a validator that is ahead. SPEC wire 5.1. */
#include "node/state.h"

#include "node/peers/history.h"
#include "base/clock.h"
#include "node/epoch/later_epoch.h"
#include "node/monitor/peer_reports.h"

#include <string.h>

/* A comparison reads the store or decodes a message again. */
#define COMPARE_MS 1000u
/* A validator that takes part in consensus may lag by this many blocks. */
#define LAG_BLOCKS 4u

/* The index of that key in the latest proven validator set, or -1. */
static int validator_of(struct node *n, const struct public_key *peer)
{
	const struct electorate *set = later_epoch_validators(n);

	if (n->history.epoch != set->epoch) {
		memset(&n->history, 0, sizeof(n->history));
		n->history.epoch = set->epoch;
	}
	return electorate_find(set, peer);
}

static bool is_due(uint64_t *last_ms)
{
	const uint64_t now = clock_mono_ms();

	if (*last_ms > 0 && now < *last_ms + COMPARE_MS)
		return false;
	*last_ms = now;
	return true;
}

/* A node that has pruned a height, or joined after it, cannot compare the
 * block. But a validator that votes with a quorum far below this node's height
 * is building another history. */
static bool votes_far_below(const struct node *n, int validator,
			    uint64_t height)
{
	const struct peer_facts p = peer_reports_of(
		n, &later_epoch_validators(n)->voters[validator].key);

	return p.has_report && p.report.absence == ABSENCE_NONE &&
	       p.report.has_quorum &&
	       height + LAG_BLOCKS < commit_durable_height(n);
}

static void compare(struct node *n, int validator, uint64_t height,
		    const struct hash *other)
{
	uint64_t *conflict = &n->history.validators[validator].conflict;
	struct hash own = n->commit.durable_digest;
	struct block_header header;

	if (height < commit_durable_height(n)) {
		if (blockstore_header(n->store, &header, height) != ERR_OK) {
			*conflict = votes_far_below(n, validator, height)
					    ? commit_durable_height(n)
					    : 0;
			return;
		}
		block_digest(&own, &n->genesis_hash, &header);
	}
	if (!hash_equal(&own, other))
		*conflict = height;
	else if (height >= *conflict)
		*conflict = 0;
}

static bool is_comparable(const struct node *n, uint64_t height)
{
	return height > 0 && height <= commit_durable_height(n);
}

void history_on_tip(struct node *n, const struct public_key *peer,
		    const struct wire_tip *tip)
{
	const int v = validator_of(n, peer);

	if (v >= 0)
		n->history.validators[v].epoch = tip->epoch;
	if (v >= 0 && is_comparable(n, tip->height) &&
	    !hash_is_zero(&tip->digest) &&
	    is_due(&n->history.validators[v].tip_ms))
		compare(n, v, tip->height, &tip->digest);
}

void history_on_blocks(struct node *n, const struct public_key *peer,
		       struct bytes body)
{
	const int v = validator_of(n, peer);
	struct block_header first;
	struct wire_sync_blocks m;
	struct reader r;

	if (v < 0 || !is_due(&n->history.validators[v].blocks_ms) ||
	    wire_decode_sync_blocks(&m, node_arena_in(n, 2 * body.size), body,
				    NULL) != ERR_OK ||
	    m.count == 0)
		return;
	reader_init(&r, m.blocks[0].header.data, m.blocks[0].header.size);
	block_header_read(&r, &first);
	if (reader_done(&r) && is_comparable(n, first.height - 1))
		compare(n, v, first.height - 1, &first.parent);
}

/* Counts only validators whose last block is in `epoch` or a later one. */
static uint64_t conflict_from(const struct node *n, uint32_t epoch)
{
	const struct electorate *set = later_epoch_validators(n);
	uint64_t weight = 0, height = 0;

	if (n->history.epoch != set->epoch)
		return 0;
	for (uint32_t i = 0; i < set->count; i++) {
		const uint64_t conflict = n->history.validators[i].conflict;

		if (conflict == 0 || n->history.validators[i].epoch < epoch)
			continue;
		weight += set->voters[i].weight;
		/* Histories that differ at one height differ at all later
		 * heights. */
		if (conflict > height)
			height = conflict;
	}
	return weight > electorate_faulty(set) ? height : 0;
}

uint64_t history_conflict(const struct node *n)
{
	return conflict_from(n, 0);
}

bool history_is_refuted(const struct node *n)
{
	return conflict_from(n, later_epoch_validators(n)->epoch) > 0;
}
