/* uthash with a keyed hash function. Include this header, never <uthash.h>,
 * whose default function lets an outsider choose keys that collide.
 *
 * uthash iterates in insertion order, so no result depends on the secret. */
#ifndef BCAI_CRYPTO_KEYED_UTHASH_H
#define BCAI_CRYPTO_KEYED_UTHASH_H

#ifdef UTHASH_H
#error "include crypto/keyed_uthash.h instead of <uthash.h>"
#endif

#include "crypto/table_hash.h"

#define HASH_FUNCTION(key, size, value) ((value) = table_hash(key, size))

#include <uthash.h> /* IWYU pragma: export */

#endif
