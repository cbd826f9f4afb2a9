/* Radix sort for large arrays of integers. It makes one pass for each byte in
 * which the numbers differ, least significant byte first. */
#ifndef BCAI_BASE_RADIX_H
#define BCAI_BASE_RADIX_H

#include <stdint.h>

/* Stable sort in ascending order, ignoring the `ignored_bytes` least
 * significant bytes. `spare` is scratch space for the same number of
 * elements. */
void radix_sort(uint64_t *list, uint64_t *spare, uint32_t count,
		unsigned ignored_bytes);

#endif
