/* The format in which a walk records its blocks for replay.c.
 *
 * A trace is a series of frames: u8 kind, u32 size, content. It contains no C
 * struct, because another release reads it. */
#ifndef BCAI_TESTS_GENERATOR_WALK_TRACE_H
#define BCAI_TESTS_GENERATOR_WALK_TRACE_H

#include "ledger/ledger.h"

#define TRACE_HEADER_BYTES  5U
#define TRACE_CONTENT_BYTES (1U << 20) /* at most */

enum trace_frame {
	TRACE_GENESIS = 1, /* u64 seed, genesis */
	TRACE_BEGIN = 2,   /* see trace_write_block */
	TRACE_TX = 3,	   /* signed transaction */
	TRACE_END = 4,	   /* results root, state root */
};

static inline void trace_write_block(struct writer *w,
				     const struct ledger_block *b)
{
	write_u64(w, b->height);
	write_u64(w, b->view);
	write_u32(w, b->epoch);
	write_u64(w, b->time_ms);
	write_bytes(w, b->digest.b, HASH_BYTES);
	write_u32(w, b->proposer);
	write_u8(w, b->seals);
#ifdef PROTOCOL_HISTORY_GAPS
	if (b->follows_gap)
		write_u8(w, 1);
#endif
}

static inline void trace_read_block(struct reader *r, struct ledger_block *b)
{
	b->height = read_u64(r);
	b->view = read_u64(r);
	b->epoch = read_u32(r);
	b->time_ms = read_u64(r);
	read_copy(r, b->digest.b, HASH_BYTES);
	b->proposer = read_u32(r);
	b->seals = read_u8(r) != 0;
#ifdef PROTOCOL_HISTORY_GAPS
	b->follows_gap = reader_left(r) > 0 && read_u8(r) != 0;
#endif
}

#endif
