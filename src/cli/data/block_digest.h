/* The digest of a block of the local node, whether it is running or stopped. */
#ifndef BCAI_CLI_DATA_BLOCK_DIGEST_H
#define BCAI_CLI_DATA_BLOCK_DIGEST_H

#include "cli/core/cli.h"

/* Errors: ERR_NOT_FOUND above the node's height, ERR_PRUNED. */
enum err block_digest_read(struct hash *out, struct cli *cli, uint64_t height,
			   struct err_text *text) MUST_USE;

#endif
