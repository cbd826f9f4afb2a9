/* Evidence as governance takes it: what two statements of one validator, or its
 * false vouch, say of it, and whether they are its own. The bytes:
 * doc/spec/consensus.md, 12. */
#ifndef BCAI_LEDGER_JUDGE_H
#define BCAI_LEDGER_JUDGE_H

#include "governance/validators/offences.h"

extern const struct judge ledger_judge;

#endif
