/* Parser for the JSON files of the Safe Transaction Builder. It does no I/O.
 *
 * The file's checksum is ignored: scripts omit it, and anybody can compute it.
 */
#ifndef BCAI_CLI_SIGNING_SAFE_BATCH_H
#define BCAI_CLI_SIGNING_SAFE_BATCH_H

#include "base/arena.h"
#include "governance/proposals/actions.h"

#include <jansson.h>

#define SAFE_BATCH_BYTES (1u << 20)

struct safe_batch {
	uint64_t chain;
	struct evm_address safe; /* zeros if the file names no Safe */
	struct action_call calls[ACTIONS_MAX]; /* without gas or conditions */
	uint32_t count;
};

/* `plain` is a result of base/text.h. Call data and signatures are stored in
 * the arena. ERR_MALFORMED and ERR_TOO_LARGE name the transaction and the
 * cause. */
enum err safe_batch_parse(struct safe_batch *out, struct arena *arena,
			  const char *plain, struct err_text *text) MUST_USE;

/* Return ERR_USAGE unless the file is for a treasury in `chains`, which is the
 * result of chain.status. */
enum err safe_batch_check(const struct safe_batch *batch, const json_t *chains,
			  struct err_text *text) MUST_USE;

/* A plain payment becomes a transfer, which needs no delay within the limits.
 * Every other call becomes a treasury-call. */
struct action safe_batch_action(const struct action_call *call);

#endif
