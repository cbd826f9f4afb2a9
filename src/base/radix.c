#include "base/radix.h"

#include <string.h>

static void sort_by_byte(uint64_t *to, const uint64_t *from, uint32_t count,
			 unsigned shift)
{
	uint32_t next[256] = {0};
	uint32_t before = 0;

	for (uint32_t i = 0; i < count; i++)
		next[from[i] >> shift & 0xff]++;
	for (unsigned v = 0; v < 256; v++) {
		uint32_t many = next[v];

		next[v] = before;
		before += many;
	}
	for (uint32_t i = 0; i < count; i++)
		to[next[from[i] >> shift & 0xff]++] = from[i];
}

void radix_sort(uint64_t *list, uint64_t *spare, uint32_t count,
		unsigned ignored_bytes)
{
	uint64_t *from = list, *to = spare;
	uint64_t differ = 0;

	for (uint32_t i = 1; i < count; i++)
		differ |= list[i] ^ list[0];
	for (unsigned shift = 8 * ignored_bytes; shift < 64; shift += 8) {
		uint64_t *sorted = to;

		if ((differ >> shift & 0xff) == 0)
			continue;
		sort_by_byte(sorted, from, count, shift);
		to = from;
		from = sorted;
	}
	if (from != list)
		memcpy(list, from, count * sizeof(*list));
}
