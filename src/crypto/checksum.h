/* A fast checksum against accidental damage.
 *
 * SipHash-2-4 with a key of zeros. It is the same on every machine and may be
 * stored, but anybody can forge it: never use it to authenticate data or to
 * index a hash table. */
#ifndef BCAI_CRYPTO_CHECKSUM_H
#define BCAI_CRYPTO_CHECKSUM_H

#include <stddef.h>
#include <stdint.h>

uint64_t checksum_bytes(const void *data, size_t size);

#endif
