/* Safe repetition of a command whose transaction would add to that of an
 * earlier run: a transfer, a withdrawal, a proposal, a council act or a
 * meeting's items. SPEC transactions 5. */
#ifndef BCAI_CLI_SIGNING_RESEND_H
#define BCAI_CLI_SIGNING_RESEND_H

#include "cli/signing/nonce.h"

struct resend {
	const struct hash *genesis;
	const struct public_key *key;
	const struct payload *payload;
	uint64_t now_ms;
	bool is_nonce_given;
	/* The nonce for a new signature. It is changed to that of an earlier
	 * run if that run's transaction has expired. */
	struct nonce_choice *choice;
};

/* Lock the request's journal, and resend the transaction of an earlier run
 * whose outcome was not reported. Returns the exit code. With 0, *result is the
 * result of that transaction, or NULL if the caller may sign. *is_covered is
 * false if the request needs no journal. */
int resend_earlier(struct cli *cli, const struct resend *r, bool *is_covered,
		   json_t **result);
/* Record a SignedTx in that journal before it is sent. If that fails, only an
 * emergency continues. */
enum err resend_record(const struct payload *payload,
		       const struct nonce_choice *choice, const struct hash *id,
		       struct bytes raw, struct admin_error *error) MUST_USE;

#endif
