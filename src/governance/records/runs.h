/* Records that come before what they belong to: kept until it comes.
 *
 * Pieces of one size, in runs of one number each. Numbers ascend; a run is
 * taken when its number's turn has come, and goes then, so that what is kept
 * and what it becomes never weigh together. */
#ifndef BCAI_GOVERNANCE_RUNS_H
#define BCAI_GOVERNANCE_RUNS_H

#include <stddef.h>
#include <stdint.h>

struct run {
	uint32_t number;
	uint32_t count;
	uint32_t capacity;
	void *list; /* Owned. */
};

struct runs {
	struct run *list; /* Owned. */
	uint32_t count;
	uint32_t taken;
};

/* All zeros is an empty one. */
void runs_fini(struct runs *r);
/* One more piece of that size; its bytes are anything. Lent until the next
 * one. */
void *runs_add(struct runs *r, uint32_t number, size_t piece);
/* The number's run, when it is the next; else an empty one. The caller's, to
 * free its list. */
struct run runs_take(struct runs *r, uint32_t number);
uint32_t runs_left(const struct runs *r);

#endif
