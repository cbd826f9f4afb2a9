/* A set of EVM block numbers, as a bounded list of ranges. */
#ifndef BCAI_CHAIN_BLOCK_SET_H
#define BCAI_CHAIN_BLOCK_SET_H

#include <stdbool.h>
#include <stdint.h>

#define BLOCK_SET_RANGES 16U

/* Both ends are included. The range is empty if `from` is above `to`. */
struct block_range {
	uint64_t from, to;
};

/* Start with zeros. A set that would need more ranges gains the blocks between
 * its two closest ranges, so it never loses a block. */
struct block_set {
	/* Ascending, and not adjacent. The last is a spare for changes. */
	struct block_range range[BLOCK_SET_RANGES + 1];
	unsigned count;
};

void block_set_add(struct block_set *set, struct block_range blocks);
void block_set_remove(struct block_set *set, struct block_range blocks);
bool block_set_overlaps(const struct block_set *set, struct block_range blocks);
/* The number of its blocks from `first` on. */
uint64_t block_set_size(const struct block_set *set, uint64_t first);

#endif
