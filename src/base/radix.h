/* Sort many numbers without comparing them: a pass for each byte in which they
 * differ, the lowest first. */
#ifndef BCAI_BASE_RADIX_H
#define BCAI_BASE_RADIX_H

#include <stdint.h>

/* Ascending by all but the `ignored_bytes` lowest bytes; numbers that are equal
 * in the others keep their order. `spare` has room for as many, and is
 * overwritten. */
void radix_sort(uint64_t *list, uint64_t *spare, uint32_t count,
		unsigned ignored_bytes);

#endif
