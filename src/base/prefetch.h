/* Prefetch hints for memory that will soon be read or written.
 *
 * The address need not be valid. gcc considers a function that only reads and
 * prefetches to have no effect, and removes the calls that it can see (with
 * link-time optimisation, all of them). The empty asm statement gives the
 * function a side effect to prevent this. */
#ifndef BCAI_BASE_PREFETCH_H
#define BCAI_BASE_PREFETCH_H

static inline void prefetch(const void *address)
{
	__builtin_prefetch(address);
	__asm__ volatile("");
}

#endif
