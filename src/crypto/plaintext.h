/* The 30 bytes that an encrypted ballot contains, and their embedding in a
 * point. The rules of an election are not known here. SPEC hidden-votes 2.1. */
#ifndef BCAI_CRYPTO_PLAINTEXT_H
#define BCAI_CRYPTO_PLAINTEXT_H

#include "crypto/group_types.h"

#include <stdbool.h>

#define PLAINTEXT_BYTES	     30U
#define PLAINTEXT_VALUE_BITS (8 * (PLAINTEXT_BYTES - 1))

/* The choice, and then a bit field for each option. */
struct plaintext {
	uint8_t b[PLAINTEXT_BYTES];
};

struct plaintext_layout {
	uint32_t options; /* 0 in a motion */
	uint32_t width;	  /* in bits, 1 to 32 */
};

/* Returns false if values up to `largest` for so many options do not fit. */
bool plaintext_layout_init(struct plaintext_layout *out, uint32_t options,
			   uint32_t largest);
/* `values` has an entry for each option. Returns false if a value is too wide.
 */
bool plaintext_pack(struct plaintext *out, struct plaintext_layout layout,
		    uint8_t choice, const uint32_t *values);
/* The choice is in->b[0]. Returns false if an unused bit is set. */
bool plaintext_unpack(uint32_t *values, struct plaintext_layout layout,
		      const struct plaintext *in);

/* The running time depends on the plaintext, so a client must not let the time
 * of a request show it. */
struct group_point plaintext_embed(const struct plaintext *in);
/* Works on any 32 bytes. */
struct plaintext plaintext_extract(struct group_point point);

#endif
