/* The bulletin of an honest secret vote, made without a ledger. */
#ifndef BCAI_TESTS_SECRET_SAMPLE_H
#define BCAI_TESTS_SECRET_SAMPLE_H

#include "crypto/bulletin.h"

/* Ballot i has the choice 1 + i % 3, and the last trustees take the turns. The
 * trustees' shares are in out->shares. Call bulletin_fini afterwards. */
void secret_sample(struct bulletin *out, uint8_t trustees, uint32_t ballots);

#endif
