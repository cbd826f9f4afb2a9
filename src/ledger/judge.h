/* Evidence verifier for governance. It extracts the accusation from two
 * conflicting statements or a false vouch, and verifies that the accused
 * validator signed them. The format is in doc/spec/consensus.md, 12. */
#ifndef BCAI_LEDGER_JUDGE_H
#define BCAI_LEDGER_JUDGE_H

#include "governance/validators/offences.h"

extern const struct judge ledger_judge;

#endif
