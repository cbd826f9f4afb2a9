/* Seeded randomness, cheap signatures and simulated hardware tokens. */
#ifndef BCAI_NODESIM_KEYS_H
#define BCAI_NODESIM_KEYS_H

#include "crypto/sign.h"

/* Run the self-test of the real signatures, then replace them. */
void keys_init(void);
/* For a scenario that measures CPU time. Call it before any signature. */
void keys_use_real_signatures(void);
/* The same number always gives the same key. */
struct secret_key *keys_make(unsigned number);

#endif
