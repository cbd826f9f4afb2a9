/* Keyed hash functions for in-memory hash tables.
 *
 * With an unkeyed hash, whoever chooses the keys of a table can make them
 * collide, and every lookup then walks all of them. These functions use a
 * secret that each process draws at random before main() starts.
 *
 * A value therefore differs from process to process. Use it only to find a
 * slot: never store it, send it, or let the order of slots decide anything. */
#ifndef BCAI_CRYPTO_TABLE_HASH_H
#define BCAI_CRYPTO_TABLE_HASH_H

#include <stddef.h>
#include <stdint.h>

/* SipHash-2-4, cut to 32 bits. */
uint32_t table_hash(const void *key, size_t size);

/* Random words for table_hash_u32(); constant after the start. */
extern uint32_t table_hash_words[4][256];

/* Simple tabulation hashing, for integer keys on hot paths. Unlike a random
 * multiplier, it keeps linear probing at a constant expected cost for every set
 * of keys (Patrascu and Thorup, "The Power of Simple Tabulation Hashing"). */
static inline uint32_t table_hash_u32(uint32_t key)
{
	return table_hash_words[0][key & 0xffu] ^
	       table_hash_words[1][key >> 8 & 0xffu] ^
	       table_hash_words[2][key >> 16 & 0xffu] ^
	       table_hash_words[3][key >> 24];
}

#endif
