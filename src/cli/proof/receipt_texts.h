/* The proposals that a saved receipt page encloses. SPEC proofs 6.17;
 * src/web/offline/enclosure.js has the same rules. */
#ifndef BCAI_CLI_PROOF_RECEIPT_TEXTS_H
#define BCAI_CLI_PROOF_RECEIPT_TEXTS_H

#include "cli/core/cli.h"
#include "proto/codec_tx.h"

/* Fails with ERR_CHECK_FAILED if the accepted `vote` was signed for other texts
 * than the untrusted `proposals`, which may be NULL. */
enum err receipt_texts_check(json_t *proposals, const struct payload_vote *vote,
			     const struct hash *genesis,
			     struct err_text *text) MUST_USE;

#endif
