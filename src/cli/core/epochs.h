/* Who validated in which epoch of consensus, and the proofs of that: lists of
 * hex digits, for epoch 1 and on (ledger/epochs.h). */
#ifndef BCAI_CLI_CORE_EPOCHS_H
#define BCAI_CLI_CORE_EPOCHS_H

#include "cli/core/cli.h"

#include "ledger/epochs.h"

/* The proofs up to an epoch, from the node; an empty list for epoch 0. The
 * error was told, and the return is the exit code. */
int epochs_fetch(struct cli *cli, uint32_t epoch, json_t **list);

/* The bytes of such a list, NULL for none: epochs_free() them, also after an
 * error. ERR_MALFORMED. */
enum err epochs_read(struct epoch_proofs *out, const json_t *list,
		     struct err_text *text) MUST_USE;
void epochs_free(struct epoch_proofs *proofs);

/* The same from a file of ours that was read, or of the one that --epochs
 * names. ERR_CHECK_FAILED, or those of input_load. */
enum err epochs_take(struct epoch_proofs *out, struct cli *cli,
		     const json_t *file, struct err_text *text) MUST_USE;

/* Who validates at first, and the network's hash: by --genesis, else by the
 * genesis in the data directory. ERR_NOT_FOUND, or what is wrong with it. */
enum err epochs_founders(struct cli *cli, struct electorate *out,
			 struct hash *genesis, struct err_text *text) MUST_USE;

/* The validators of an epoch of this network, from that genesis and the node's
 * proofs. Without its genesis there out->count is 0;
 * `text` says what does not hold, else it is "". Returns as epochs_fetch. */
int epochs_prove(struct cli *cli, struct electorate *out, uint32_t epoch,
		 const struct hash *genesis, struct err_text *text);

/* Who signed a block or a checkpoint, of those who validated then; the text
 * begins behind so many columns. */
void epochs_show_signed(const json_t *o, int indent);

/* `validators --history` */
int epochs_show(struct cli *cli);

#endif
