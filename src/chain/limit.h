/* Finds by trying how much an end point takes at once: calls in a request,
 * blocks in a range. Providers word their limits in too many ways to read them.
 *
 * Pure. A size that was refused is tried again, ever more rarely: plans change,
 * and a refusal may have had another cause. */
#ifndef BCAI_CHAIN_LIMIT_H
#define BCAI_CHAIN_LIMIT_H

struct chain_limit {
	unsigned size; /* to try next: from 1 to `most` */
	unsigned most;
	unsigned good;	  /* the largest that is known to pass; 0: none */
	unsigned refused; /* 0: no limit is known */
	unsigned passes, patience; /* until `refused` is tried again */
};

void chain_limit_init(struct chain_limit *l, unsigned most);
void chain_limit_passed(struct chain_limit *l, unsigned size);
void chain_limit_refused(struct chain_limit *l, unsigned size);

#endif
