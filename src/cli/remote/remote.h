/* Light client for a remote node over HTTP(S).
 *
 * The node is not trusted: a response reaches a command only after its proofs
 * have been verified, and any part without a proof is reported on stderr. This
 * is the public header of the directory; commands keep using cli_ask(). */
#ifndef BCAI_CLI_REMOTE_REMOTE_H
#define BCAI_CLI_REMOTE_REMOTE_H

#include "cli/core/cli.h"
#include "crypto/read_pass.h"

struct genesis;

/* Run the command, with cli->remote set if --node or BCAI_GOV_NODE names a
 * node, then report what was proven. Returns the command's exit code, or 6 if
 * any verification failed. */
int remote_run(struct cli *cli, cli_handler *command);

/* Use the node and network of an invitation link. Call this before the first
 * request. `url` may be NULL, and is ignored if a node or a socket was
 * specified. ERR_USAGE. */
enum err remote_use(struct cli *cli, const char *url,
		    const struct hash *genesis, struct err_text *text) MUST_USE;

/* Implementation of cli_ask() when cli->remote is set. */
enum err remote_ask(struct remote *r, const char *method, json_t *params,
		    json_t **result, struct admin_error *error) MUST_USE;

/* Like remote_ask(), but without verification. For commands that need the live
 * state, and more of it than can be kept for verification. */
enum err remote_ask_unproven(struct remote *r, const char *method,
			     json_t *params, json_t **result,
			     struct admin_error *error) MUST_USE;

/* Like remote_ask(), for a caller that verifies the response itself. Borrows
 * `params`. */
enum err remote_ask_raw(struct remote *r, const char *method,
			const json_t *params, json_t **result,
			struct admin_error *error) MUST_USE;

/* Add the records with the hex `keys` to the set `records` (admin/proven), all
 * proven at one checkpoint that covers `min_height`. *time_ms becomes its time,
 * unless there are no keys. */
enum err remote_prove(struct remote *r, json_t *records, const json_t *keys,
		      uint64_t min_height, uint64_t *time_ms,
		      struct admin_error *error) MUST_USE;

/* Get the genesis hash that the node must have, without contacting it.
 * ERR_NOT_FOUND if none is specified or pinned yet; other errors as for
 * input_genesis(). */
enum err remote_network(struct remote *r, struct hash *genesis,
			struct err_text *text) MUST_USE;

/* The time from which a transaction's validity counts. The node's `claimed_ms`
 * could prolong a signature, so it counts only if a checkpoint proves that
 * block time is ahead of this machine's clock. SPEC proofs 4.5. */
uint64_t remote_now_ms(const struct remote *r, uint64_t claimed_ms);

/* The URL of the node. Borrowed. */
const char *remote_url(const struct remote *r);

/* The verified head of the genesis; NULL before the first request. */
const struct genesis *remote_genesis_head(const struct remote *r);

/* A response that is neither verified nor listed as unproven, or NULL. It must
 * not be signed, nor displayed except as the node's own report. Takes ownership
 * of `params`. */
json_t *remote_peek(struct remote *r, const char *method, json_t *params);

/* Offer a key for signing read passes (reader.h). `name` may be NULL. Does
 * nothing without --node. */
void remote_offer_key(const struct cli *cli, const char *name,
		      const struct secret_key *key);
/* A new copy of a key that is already open, or NULL. */
struct secret_key *remote_opened_key(const struct cli *cli, const char *name);

/* Whether the last tx.submit was sent more than once. */
bool remote_was_repeated(const struct remote *r);

/* Whether the site is private, and accepts none of the available keys. */
bool remote_is_shut_out(struct remote *r);

/* The caller sets the first two fields. */
struct remote_pass {
	enum read_pass_scope scope;
	uint64_t lifetime_ms;
	char chars[READ_PASS_CHARS + 1];
	struct public_key key;
	uint64_t expires_ms;
	const char *url; /* Borrowed. */
};
/* Sign a pass with a key that the site has just accepted. ERR_USAGE if the site
 * is public. */
enum err remote_make_pass(struct remote *r, struct remote_pass *pass,
			  struct admin_error *error) MUST_USE;

#endif
