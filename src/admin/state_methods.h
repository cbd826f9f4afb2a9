/* Proofs beside answers (doc/spec/proofs.md). */
#ifndef BCAI_ADMIN_STATE_METHODS_H
#define BCAI_ADMIN_STATE_METHODS_H

#include "admin/commands.h"

#define PROOF_KEYS_MAX 256u

#endif
