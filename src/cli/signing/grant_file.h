/* The grants of contract wallets in the key directory. Validators require such
 * a grant again in each reading (SPEC token-power 4.1).
 *
 * A file is named after the network, the address, the voting key and the time
 * of issue, so that an attempt to link never replaces the grant in use. It
 * contains no secret. */
#ifndef BCAI_CLI_SIGNING_GRANT_FILE_H
#define BCAI_CLI_SIGNING_GRANT_FILE_H

#include "governance/power/form.h"

/* Store the grant's site and the wallet's signature. Unless `replaces`, an
 * existing file remains. */
enum err grant_file_write(const char *dir, const struct grant_scope *scope,
			  const struct power_grant *grant, bool replaces,
			  struct err_text *text) MUST_USE;
/* Complete a grant that has its key and time of issue, except for the proof.
 * Its signature then points into `signature`. Returns false if the file is
 * missing or invalid. */
bool grant_file_read(struct power_grant *grant,
		     uint8_t signature[GRANT_SIGNATURE_BYTES], const char *dir,
		     const struct grant_scope *scope);

#endif
