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
/* The charge to a peer's share for each byte of a certificate. */
#define VERIFY_COST 64u
/* How often a search repeats its request, which a peer may drop. */
#define SEARCH_REPEATS 20u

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
	/* The last block needs no read, and ends a conflict without delay. */
	if (v >= 0 && is_comparable(n, tip->height) &&
	    !hash_is_zero(&tip->digest) &&
	    (tip->height == commit_final_height(n) ||
	     is_due(&n->history.validators[v].tip_ms)))
		compare(n, v, tip->height, &tip->digest);
}

bool history_first_header(struct node *n, struct block_header *out,
			  struct bytes response)
{
	struct wire_sync_blocks m;
	struct reader r;

	if (wire_decode_sync_blocks(&m, node_arena_in(n, 2 * response.size),
				    response, NULL) != ERR_OK ||
	    m.count == 0)
		return false;
	reader_init(&r, m.blocks[0].header.data, m.blocks[0].header.size);
	block_header_read(&r, out);
	return reader_done(&r);
}

void history_on_blocks(struct node *n, const struct public_key *peer,
		       struct bytes body)
{
	const int v = validator_of(n, peer);
	struct block_header first;

	if (v >= 0 && is_due(&n->history.validators[v].blocks_ms) &&
	    history_first_header(n, &first, body) &&
	    is_comparable(n, first.height - 1))
		compare(n, v, first.height - 1, &first.parent);
}

/* Other validators serve block sync, so their responses are only examined once
 * a conflict is known, or if this node outweighs them. */
static bool takes_proofs(struct node *n, const struct public_key *peer)
{
	const int v = validator_of(n, peer);

	return node_is_validator(n) &&
	       (v < 0 || n->history.validators[v].conflict > 0 ||
		epoch_is_own_quorum(n, &n->voters));
}

void history_request_block(struct node *n, const struct public_key *peer,
			   uint64_t height)
{
	const struct wire_sync_request m = {.from_height = height,
					    .max_blocks = 1};
	const struct bytes body =
		wire_encode_sync_request(node_arena(n, 0), &m);

	if (net_send(n->net, peer, wire_kind_class(WIRE_SYNC_REQUEST),
		     WIRE_SYNC_REQUEST, body.data, body.size))
		log_debug(NET, "failed to request a block for comparison");
}

void history_on_conflict(struct node *n, const struct public_key *peer,
			 uint64_t height)
{
	const int v = validator_of(n, peer);

	if (v < 0 || !is_comparable(n, height))
		return;
	n->history.validators[v].conflict = height;
	if (takes_proofs(n, peer))
		history_request_block(n, peer, height);
	recovery_on_comparison(n);
}

static struct fork_search *search_of(struct node *n,
				     const struct public_key *peer)
{
	for (uint32_t i = 0; i < HISTORY_SEARCHES; i++) {
		if (public_key_equal(&n->history.searches[i].peer, peer))
			return &n->history.searches[i];
	}
	return NULL;
}

static void search_on(struct node *n, const struct fork_search *s)
{
	if (s->common < s->other)
		history_request_block(n, &s->peer,
				      s->other - (s->other - s->common) / 2);
}

/* The peer has another block at `height`. */
static void search_below(struct node *n, const struct public_key *peer,
			 uint64_t height)
{
	const uint64_t first = net_peer_first(n->net, peer);
	struct fork_search *s = search_of(n, peer);

	if (!s) {
		s = &n->history.searches[n->history.search_count++ %
					 HISTORY_SEARCHES];
		*s = (struct fork_search){
			*peer,
			first > commit_base(n) ? first - 1 : commit_base(n),
			height, SEARCH_REPEATS};
	}
	if (height < s->other)
		s->other = height;
	search_on(n, s);
}

void history_on_second(struct node *n)
{
	for (uint32_t i = 0; i < HISTORY_SEARCHES; i++) {
		struct fork_search *s = &n->history.searches[i];

		if (s->repeats > 0) {
			s->repeats--;
			search_on(n, s);
		}
	}
}

void history_on_peer_up(struct node *n, const struct public_key *peer)
{
	const uint64_t own = commit_durable_height(n);
	const uint64_t other = net_peer_height(n->net, peer);
	struct fork_search *s = search_of(n, peer);

	if (s)
		memset(s, 0, sizeof(*s));
	if (own > 0 && other > 0 && takes_proofs(n, peer))
		history_request_block(n, peer, other < own ? other : own);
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

/* Whether the headers form a chain to the block that `c` finalises. */
static bool read_chain(const struct node *n, const struct wire_sync_blocks *m,
		       struct block_header *first, struct certificate *c)
{
	struct block_header h;
	struct hash digest;
	struct reader r;

	reader_init(&r, m->certificate.data, m->certificate.size);
	certificate_read(&r, c);
	if (!reader_done(&r) || c->what.kind != VOTE_FINALIZE)
		return false;
	first->parent = c->what.digest;
	for (size_t i = m->count + m->header_count; i-- > 0; *first = h) {
		const struct bytes raw = i < m->count
						 ? m->blocks[i].header
						 : m->headers[i - m->count];

		reader_init(&r, raw.data, raw.size);
		block_header_read(&r, &h);
		block_digest(&digest, &n->genesis_hash, &h);
		if (!reader_done(&r) || !hash_equal(&digest, &first->parent))
			return false;
	}
	return m->count > 0;
}

bool history_take_proof(struct node *n, const struct public_key *peer,
			struct bytes body)
{
	struct block_header first = {0};
	struct wire_sync_blocks m;
	struct electorate room;
	struct certificate c;
	struct hash digest;

	if (!takes_proofs(n, peer) || !serve_may_read(n, peer) ||
	    wire_decode_sync_blocks(&m, node_arena_in(n, 2 * body.size), body,
				    NULL) ||
	    !read_chain(n, &m, &first, &c))
		return false;
	block_digest(&digest, &n->genesis_hash, &first);

	const bool forks_below =
		history_differs(n, first.height - 1, &first.parent);
	const struct electorate *set = epoch_voters(n, c.what.epoch, &room);
	const uint32_t me = epoch_me(n, c.what.epoch);
	struct fork_search *s = search_of(n, peer);

	if (!forks_below && !history_differs(n, first.height, &digest)) {
		if (s && first.height > s->common && first.height < s->other) {
			s->common = first.height;
			search_on(n, s);
		}
		return false;
	}
	serve_charge(n, peer, VERIFY_COST * m.certificate.size);
	/* The blocks after the end of an epoch are certified, but discarded
	 * (SPEC consensus 17). Epoch proofs reveal a real fork there. */
	if (!set || block_seals(&first) ||
	    certificate_verify(&c, set, &n->genesis_hash, drive_verify, n))
		return false;
	if (me == CONSENSUS_OBSERVER || !voter_set_has(&c.voters, me))
		return true;
	recovery_on_conflict(n, peer, first.height - forks_below, !forks_below);
	if (forks_below)
		search_below(n, peer, first.height - 1);
	else if (s)
		s->repeats = 0;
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

bool history_is_outvoted(const struct node *n)
{
	uint64_t weight = 0;
	uint32_t count = 0;

	if (!node_is_validator(n) || n->history.epoch != n->voters.epoch)
		return false;
	for (uint32_t i = 0; i < n->voters.count; i++) {
		if (n->history.validators[i].conflict > 0) {
			weight += n->voters.voters[i].weight;
			count++;
		}
	}
	return count > 1 && weight > n->voters.total / 3;
}
