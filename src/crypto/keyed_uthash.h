/* uthash with a keyed hash function. Include this header, never <uthash.h>,
 * whose default function lets an outsider choose keys that collide.
 *
 * uthash iterates in insertion order, so no result depends on the secret. */
#ifndef BCAI_CRYPTO_KEYED_UTHASH_H
#define BCAI_CRYPTO_KEYED_UTHASH_H

#ifdef UTHASH_H
#error "include crypto/keyed_uthash.h instead of <uthash.h>"
#endif

#include "base/arena.h"
#include "crypto/table_hash.h"

#define HASH_FUNCTION(key, size, value) ((value) = table_hash(key, size))

/* By default uthash exits with 255 and no message. */
#define uthash_fatal(message) mem_exhausted()

#include <uthash.h> /* IWYU pragma: export */

/* Empty a table whose handle is `hh`, and call `release` for each item. */
#define TABLE_FREE(head, release)                                              \
	do {                                                                   \
		__typeof__(head) next_ = (head);                               \
                                                                               \
		HASH_CLEAR(hh, head);                                          \
		while (next_) {                                                \
			__typeof__(head) item_ = next_;                        \
                                                                               \
			next_ = item_->hh.next;                                \
			release(item_);                                        \
		}                                                              \
	} while (0)

#endif
