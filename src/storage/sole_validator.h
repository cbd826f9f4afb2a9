/* The operator's confirmation that no other validator exists, as a file in the
 * data directory. `key recover-sign-log` writes it, and the node removes it
 * when it signs again. */
#ifndef BCAI_STORAGE_SOLE_VALIDATOR_H
#define BCAI_STORAGE_SOLE_VALIDATOR_H

#include "base/error.h"

#include <stdbool.h>

bool sole_validator_is_confirmed(const char *dir);
/* Give or withdraw the confirmation. */
enum err sole_validator_confirm(const char *dir, bool is_confirmed,
				struct err_text *text) MUST_USE;

#endif
