/* The limit above which a gap between two blocks can be a halt. */
#ifndef BCAI_GOVERNANCE_PROPOSALS_HALT_H
#define BCAI_GOVERNANCE_PROPOSALS_HALT_H

#include <stdint.h>

struct governance;

/* L of SPEC governance 19, for the gap before the next block. */
uint64_t governance_halt_limit_ms(const struct governance *g);

#endif
