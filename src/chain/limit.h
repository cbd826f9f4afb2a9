/* Adaptive search for an RPC endpoint's size limits, such as calls per request
 * or blocks per log range.
 *
 * Limits are found by trial, because providers' error messages vary too much to
 * parse. A rejected size is retried at growing intervals, because the provider
 * plan may change or the rejection may have had another cause. The module does
 * no I/O. */
#ifndef BCAI_CHAIN_LIMIT_H
#define BCAI_CHAIN_LIMIT_H

struct chain_limit {
	unsigned size; /* to try next: from 1 to `most` */
	unsigned most;
	unsigned good;		   /* largest accepted size; 0: none yet */
	unsigned refused;	   /* smallest rejected size; 0: none */
	unsigned passes, patience; /* successes so far, and before a retry */
};

void chain_limit_init(struct chain_limit *l, unsigned most);
void chain_limit_passed(struct chain_limit *l, unsigned size);
void chain_limit_refused(struct chain_limit *l, unsigned size);

#endif
