/* The proofs of the consensus epochs that a validator has reached, as a file
 * outside the store. After a loss of the store, they keep former validators
 * from supplying another history. The file ends with its sign log, so that it
 * does not obstruct a deliberate rollback. SPEC consensus 16. */
#ifndef BCAI_STORAGE_SIGNED_EPOCHS_H
#define BCAI_STORAGE_SIGNED_EPOCHS_H

#include "base/bytes.h"
#include "base/error.h"

/* `proofs` has one blob for each epoch from 1 on. */
enum err signed_epochs_save(const char *dir, struct bytes proofs) MUST_USE;
/* Returns unverified proofs, which the caller frees. They are empty if the file
 * is missing or unreadable. */
struct bytes signed_epochs_load(const char *dir);
enum err signed_epochs_remove(const char *dir, struct err_text *text) MUST_USE;

#endif
