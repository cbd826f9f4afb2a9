/* Export of a hidden vote as an archive of Belenios 3.0, so that independent
 * programs can verify its proofs. SPEC hidden-votes 7. */
#ifndef BCAI_ADMIN_JSON_BELENIOS_H
#define BCAI_ADMIN_JSON_BELENIOS_H

#include "crypto/bulletin.h"

/* The bulletin must be verified and decrypted. The same bulletin always gives
 * the same bytes, which the caller frees. */
uint8_t *belenios_archive(size_t *size, const struct bulletin *b);

#endif
