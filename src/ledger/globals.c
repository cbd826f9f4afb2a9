#include "ledger/globals.h"

#include "base/protocol.h"

#include <string.h>

#define VERSION 1u
/* An early checkpoint is due after this fraction of checkpoint.ms. The lower
 * limit bounds the signatures and disk space that traffic can cause. */
#define EARLY_DIVISOR 8u
#define EARLY_MIN_MS  250u
/* The same bound in blocks, for periods in which block time does not advance.
 */
#define UNTIMED_BLOCKS 16u

void globals_init(struct globals *g, const struct hash *genesis,
		  uint64_t time_ms)
{
	struct block_header header;

	memset(g, 0, sizeof(*g));
	block_genesis(&header, &g->last.digest, genesis, time_ms);
	g->last.time_ms = time_ms;
	g->checkpoint_time_ms = time_ms;
	g->regular_time_ms = time_ms;
	g->checkpoint_block = g->last.digest;
	merkle_init(&g->outcomes);
}

bool globals_is_early(const struct globals *g)
{
	return g->regular_time_ms < g->checkpoint_time_ms;
}

void globals_write(struct writer *w, const struct globals *g)
{
	write_u8(w, VERSION);
	write_u64(w, g->last.height);
	write_u64(w, g->last.view);
	write_u32(w, g->last.epoch);
	write_u64(w, g->last.time_ms);
	write_bytes(w, g->last.digest.b, HASH_BYTES);
	write_u64(w, g->result_count);
	write_u64(w, g->checkpoint_height);
	write_u64(w, g->checkpoint_previous);
	write_u64(w, g->checkpoint_time_ms);
	write_bytes(w, g->checkpoint_block.b, HASH_BYTES);
	write_u32(w, g->checkpoint_epoch);
	write_bytes(w, g->checkpoint_outcome.b, HASH_BYTES);
	write_u32(w, g->fresh_blocks);
	merkle_write(w, &g->outcomes);
	if (globals_is_early(g))
		write_u64(w, g->regular_time_ms);
}

void globals_read(struct reader *r, struct globals *g)
{
	if (read_u8(r) != VERSION)
		r->bad = true;
	g->last.height = read_u64(r);
	g->last.view = read_u64(r);
	g->last.epoch = read_u32(r);
	g->last.time_ms = read_u64(r);
	read_copy(r, g->last.digest.b, HASH_BYTES);
	g->result_count = read_u64(r);
	g->checkpoint_height = read_u64(r);
	g->checkpoint_previous = read_u64(r);
	g->checkpoint_time_ms = read_u64(r);
	read_copy(r, g->checkpoint_block.b, HASH_BYTES);
	g->checkpoint_epoch = read_u32(r);
	read_copy(r, g->checkpoint_outcome.b, HASH_BYTES);
	g->fresh_blocks = read_u32(r);
	merkle_read(r, &g->outcomes);
	g->regular_time_ms = g->checkpoint_time_ms;
	if (reader_left(r) > 0) {
		g->regular_time_ms = read_u64(r);
		if (!globals_is_early(g))
			r->bad = true;
	}
	if (g->checkpoint_height > g->last.height)
		r->bad = true;
}

/* SPEC ledger 6. */
static uint64_t interval_ms(const struct network_params *params,
			    uint32_t protocol)
{
	const uint64_t regular_ms = params->value[NETWORK_CHECKPOINT_MS];
	const uint64_t early_ms = regular_ms / EARLY_DIVISOR;

	if (protocol < PROTOCOL_EARLY_CHECKPOINTS || regular_ms <= EARLY_MIN_MS)
		return regular_ms;
	return early_ms > EARLY_MIN_MS ? early_ms : EARLY_MIN_MS;
}

uint64_t globals_deadline_ms(const struct globals *g,
			     const struct network_params *params,
			     uint32_t protocol)
{
	if (g->fresh_blocks == 0)
		return 0;
	return g->checkpoint_time_ms + interval_ms(params, protocol);
}

static bool is_regular(const struct globals *g,
		       const struct network_params *params)
{
	return g->fresh_blocks >= params->value[NETWORK_CHECKPOINT_BLOCKS] ||
	       g->last.time_ms - g->regular_time_ms >=
		       params->value[NETWORK_CHECKPOINT_MS];
}

static bool is_due(const struct globals *g, const struct network_params *params,
		   uint32_t protocol, uint64_t gap_ms)
{
	if (g->fresh_blocks == 0)
		return false;
	if (protocol >= PROTOCOL_UNTIMED_CHECKPOINTS && gap_ms == 1 &&
	    g->last.height - g->checkpoint_height >= UNTIMED_BLOCKS)
		return true;
	return g->fresh_blocks >= params->value[NETWORK_CHECKPOINT_BLOCKS] ||
	       g->last.time_ms - g->checkpoint_time_ms >=
		       interval_ms(params, protocol);
}

void globals_advance(struct globals *g, const struct network_params *params,
		     uint32_t protocol, const struct ledger_update *up)
{
	const uint64_t gap_ms = up->block.time_ms - g->last.time_ms;

	g->last = up->block;
	g->result_count += up->result_count;
	if (up->result_count > 0) {
		struct hash leaf;

		outcome_leaf(&leaf, up->block.height, &up->results_root);
		merkle_add(&g->outcomes, &leaf);
	}
	if (up->result_count > 0 || up->event_count > 0)
		g->fresh_blocks++;
	if (!is_due(g, params, protocol, gap_ms))
		return;
	if (is_regular(g, params))
		g->regular_time_ms = g->last.time_ms;
	g->checkpoint_previous = g->checkpoint_height;
	g->checkpoint_height = g->last.height;
	g->checkpoint_time_ms = g->last.time_ms;
	g->checkpoint_block = g->last.digest;
	g->checkpoint_epoch = g->last.epoch;
	merkle_root(&g->checkpoint_outcome, &g->outcomes);
	g->fresh_blocks = 0;
	merkle_init(&g->outcomes);
}

void globals_checkpoint(struct checkpoint *out, const struct globals *g)
{
	memset(out, 0, sizeof(*out));
	out->epoch = g->checkpoint_epoch;
	out->height = g->checkpoint_height;
	out->previous = g->checkpoint_previous;
	out->time_ms = g->checkpoint_time_ms;
	out->block = g->checkpoint_block;
	out->outcome_root = g->checkpoint_outcome;
}
