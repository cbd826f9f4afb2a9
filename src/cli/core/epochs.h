/* The validator set of each consensus epoch, and the proofs of its changes. In
 * JSON the proofs are an array of hex strings, starting with epoch 1
 * (ledger/epochs.h). */
#ifndef BCAI_CLI_CORE_EPOCHS_H
#define BCAI_CLI_CORE_EPOCHS_H

#include "cli/core/cli.h"

#include "ledger/epochs.h"

/* Fetch the proofs of all epochs up to `epoch` from the node. The list is empty
 * for epoch 0. Returns an exit code, after printing any error. */
int epochs_fetch(struct cli *cli, uint32_t epoch, json_t **list);

/* Decode a list of proofs, which may be NULL. Call epochs_free() afterwards,
 * even after an error. Fails with ERR_MALFORMED. */
enum err epochs_read(struct epoch_proofs *out, const json_t *list,
		     struct err_text *text) MUST_USE;
void epochs_free(struct epoch_proofs *proofs);

/* Decode the proofs in the field "epochs" of `file`, or of the file that
 * --epochs names. Fails with ERR_CHECK_FAILED or an error of input_load(). */
enum err epochs_take(struct epoch_proofs *out, struct cli *cli,
		     const json_t *file, struct err_text *text) MUST_USE;

/* Read the initial validator set and the genesis hash from --genesis, or from
 * the genesis in the data directory. Fails with ERR_NOT_FOUND or the error of
 * an invalid genesis. */
enum err epochs_founders(struct cli *cli, struct electorate *out,
			 struct hash *genesis, struct err_text *text) MUST_USE;

/* Derive the validator set of `epoch` from the local genesis and the node's
 * proofs. out->count is 0 if the network's genesis is not available. `text`
 * describes a failed verification, and is "" otherwise. Returns an exit code,
 * like epochs_fetch(). */
int epochs_prove(struct cli *cli, struct electorate *out, uint32_t epoch,
		 const struct hash *genesis, struct err_text *text);

/* Print the signers of a block or checkpoint with their shares of the voting
 * power. `indent` is the width of the label column. */
void epochs_show_signed(const json_t *o, int indent);

/* Run `validators --history`. */
int epochs_show(struct cli *cli);

#endif
