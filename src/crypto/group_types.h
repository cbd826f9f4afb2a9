/* The elements of the group in which ballots are encrypted. group.h has the
 * operations. */
#ifndef BCAI_CRYPTO_GROUP_TYPES_H
#define BCAI_CRYPTO_GROUP_TYPES_H

#include <stdint.h>

#define GROUP_BYTES 32U

/* Encoded as in RFC 8032. */
struct group_point {
	uint8_t b[GROUP_BYTES];
};

/* Little-endian. */
struct group_scalar {
	uint8_t b[GROUP_BYTES];
};

#endif
