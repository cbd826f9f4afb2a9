/* The earlier networks that a successor's genesis names. This is a claim of the
 * successor's founders, which no earlier network has signed.
 * SPEC successors 1. */
#ifndef BCAI_CRYPTO_LINEAGE_H
#define BCAI_CRYPTO_LINEAGE_H

#include "base/bytes.h"
#include "crypto/hash.h"

#define LINEAGE_MAX	  8U
#define LINEAGE_BYTES_MAX (1 + LINEAGE_MAX * HASH_BYTES + 8 + 8 + 1)

struct lineage {
	uint32_t count;			   /* 0: the network is no successor */
	struct hash networks[LINEAGE_MAX]; /* genesis hashes, oldest first */
	uint64_t height, time_ms; /* of the last block that was carried over */
	bool is_private; /* new nodes serve only members and admitted peers */
};

/* A full list loses its second entry, because passkeys depend on the first. */
void lineage_append(struct lineage *l, const struct hash *network);
bool lineage_has(const struct lineage *l, const struct hash *network);

size_t lineage_size(const struct lineage *l);
void lineage_write(struct writer *w, const struct lineage *l);
void lineage_read(struct reader *r, struct lineage *l);

#endif
