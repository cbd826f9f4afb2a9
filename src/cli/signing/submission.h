/* Submission of one signed transaction, and the report of its outcome:
 * finalised, certainly refused, or unknown. SPEC transactions 5. */
#ifndef BCAI_CLI_SUBMISSION_H
#define BCAI_CLI_SUBMISSION_H

#include "cli/core/cli.h"

struct submission {
	struct bytes raw; /* borrowed */
	struct hash genesis;
	struct hash id;
	uint64_t nonce;
	uint64_t valid_until_ms; /* 0: `raw` cannot be decoded */
	bool has_failed_in_block;
	/* Set if submission_send() fails. */
	struct admin_error error;
	bool is_unknown;
	bool was_repeated; /* the error is not that of the first attempt */
};

/* Send a SignedTx, and wait according to --wait and --timeout. On success,
 * *result is the response of tx.submit. A failure in a block is returned like a
 * refusal. If a signal ends the process meanwhile, the outcome is reported as
 * unknown. */
enum err submission_send(struct cli *cli, struct submission *out,
			 json_t **result, const struct hash *genesis,
			 struct bytes raw) MUST_USE;
/* After a refusal, look for the transaction in the finalised blocks, and return
 * like submission_send(). The refusal remains if it is not found. */
enum err submission_find(struct cli *cli, struct submission *s,
			 json_t **result) MUST_USE;
/* Report the failure of submission_send(). Returns the exit code. */
int submission_fail(struct cli *cli, struct submission *s);
/* Name the last transaction that succeeded, if any. Call when a command fails,
 * so that its failure is not taken for a refusal of that transaction. */
void submission_remind(void);
/* Omit the reminder, because the command's error names the transaction. */
void submission_forget_success(void);
/* Add the effect of that transaction to the reminder, if the transaction was
 * only a preparatory step of the command. */
void submission_add_effect(const char *effect);
/* Reword `not_found` for a transaction id, so that it is not taken for proof
 * that nothing was sent. Other errors are not changed. */
void submission_explain_missing(struct admin_error *error);

#endif
