/* A hint that memory will be read, or written, soon. Any address will do.
 *
 * To gcc a function that only reads and prefetches has no effect, and it drops
 * the calls that it can see, under link-time optimisation all of them. The
 * empty statement is that effect. */
#ifndef BCAI_BASE_PREFETCH_H
#define BCAI_BASE_PREFETCH_H

static inline void prefetch(const void *address)
{
	__builtin_prefetch(address);
	__asm__ volatile("");
}

#endif
