/* Comparison of this node's finalised blocks with those of the validators. A
 * TIP identifies a block of a validator that is behind this node, and a sync
 * response the block of a validator that is ahead. SPEC wire 5.1. */
#include "node/state.h"

#include "node/peers/history.h"
#include "base/clock.h"
#include "base/log.h"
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
	struct block_header header;

	if (height < commit_durable_height(n) &&
	    blockstore_header(n->store, &header, height))
		*conflict = votes_far_below(n, validator, height)
				    ? commit_durable_height(n)
				    : 0;
	else if (history_differs(n, height, other))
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

void history_on_peer_up(struct node *n, const struct public_key *peer)
{
	const uint64_t own = commit_durable_height(n);
	const uint64_t other = net_peer_height(n->net, peer);
	const struct wire_sync_request m = {
		.from_height = other < own ? other : own, .max_blocks = 1};

	if (!node_is_validator(n) || m.from_height == 0 ||
	    electorate_find(&n->voters, peer) >= 0)
		return;

	const struct bytes body =
		wire_encode_sync_request(node_arena(n, 0), &m);

	if (net_send(n->net, peer, wire_kind_class(WIRE_SYNC_REQUEST),
		     WIRE_SYNC_REQUEST, body.data, body.size))
		log_debug(NET, "failed to request a block for comparison");
}

bool history_differs(const struct node *n, uint64_t height,
		     const struct hash *other)
{
	struct hash own = n->commit.final_digest;
	struct block_header header;

	if (height != commit_final_height(n)) {
		if (!is_comparable(n, height) ||
		    blockstore_header(n->store, &header, height))
			return false;
		block_digest(&own, &n->genesis_hash, &header);
	}
	return !hash_equal(&own, other);
}

/* Whether the headers form a chain to `certified`, and the first header
 * contradicts this node's blocks. */
static bool read_fork(const struct node *n, const struct wire_sync_blocks *m,
		      const struct hash *certified, struct block_header *last)
{
	struct hash digest = {{0}};
	struct reader r;

	for (size_t i = 0; i < m->count + m->header_count; i++) {
		const struct bytes raw = i < m->count
						 ? m->blocks[i].header
						 : m->headers[i - m->count];

		reader_init(&r, raw.data, raw.size);
		block_header_read(&r, last);
		if (!reader_done(&r) ||
		    (i > 0 && !hash_equal(&last->parent, &digest)))
			return false;
		block_digest(&digest, &n->genesis_hash, last);
		if (i == 0 && !history_differs(n, last->height, &digest) &&
		    !history_differs(n, last->height - 1, &last->parent))
			return false;
	}
	return m->count > 0 && hash_equal(&digest, certified);
}

bool history_take_proof(struct node *n, const struct public_key *peer,
			struct bytes body)
{
	struct block_header last = {0};
	struct wire_sync_blocks m;
	struct electorate room;
	struct certificate c;
	struct reader r;

	if (!node_is_validator(n) || validator_of(n, peer) >= 0 ||
	    !serve_may_read(n, peer) ||
	    wire_decode_sync_blocks(&m, node_arena_in(n, 2 * body.size), body,
				    NULL))
		return false;
	reader_init(&r, m.certificate.data, m.certificate.size);
	certificate_read(&r, &c);
	if (!reader_done(&r) || c.what.kind != VOTE_FINALIZE ||
	    !read_fork(n, &m, &c.what.digest, &last))
		return false;

	const struct electorate *set = epoch_voters(n, c.what.epoch, &room);
	const uint32_t me = epoch_me(n, c.what.epoch);

	serve_charge(n, peer, LIMIT_MESSAGE_BYTES);
	if (!set ||
	    certificate_verify(&c, set, &n->genesis_hash, drive_verify, n))
		return false;
	/* The others' signatures settle the history before their epoch. */
	if (me != CONSENSUS_OBSERVER && voter_set_has(&c.voters, me) &&
	    (set == &n->voters || epoch_is_own_quorum(n, &n->voters)))
		recovery_on_conflict(n, peer, &last);
	return true;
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
