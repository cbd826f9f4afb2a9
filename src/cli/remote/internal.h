/* Declarations shared by the files of this directory. A function that fails
 * sets r->error. */
#ifndef BCAI_CLI_REMOTE_INTERNAL_H
#define BCAI_CLI_REMOTE_INTERNAL_H

#include "admin/proven/proof.h"
#include "admin/proven/proven.h"
#include "cli/remote/reader.h"
#include "cli/remote/remote.h"
#include "cli/remote/transport.h"
#include "ledger/epochs.h"
#include "ledger/statetree.h"

/* Verified knowledge about the network. All pointers except `source` are
 * owned. */
struct trust {
	const char *source; /* origin of `hash`, for messages */
	struct hash hash;
	struct genesis *head;	  /* NULL until fetched from the node */
	uint32_t accounts;	  /* number of genesis accounts */
	struct genesis *whole;	  /* NULL until it is needed */
	struct hash first_root;	  /* genesis state root; zero until needed */
	json_t *epochs;		  /* epoch proofs in hex, from epoch 1 */
	struct electorate voters; /* validator set last needed */
	struct hash certified;	  /* digest of the last verified checkpoint */
	uint64_t height;	  /* highest checkpoint ever seen */
	uint64_t epoch;		  /* consensus epoch of that checkpoint */
};

/* Extra time, so that the node's own timeout error can arrive first. */
#define REMOTE_GRACE_MS 1000u

struct remote {
	struct cli *cli;
	struct transport *transport; /* Owned, as are the JSON values. */
	struct reader_keys *keys;
	struct trust trust;
	uint64_t until_ms; /* monotonic deadline of the current request */
	uint64_t outage_since_ms; /* 0 while the node responds */
	unsigned submissions;	  /* the attempts of the last tx.submit */
	struct admin_error error;
	bool caught;	       /* verification failed; no more requests */
	json_t *closed;	       /* verified records, by proposal */
	uint64_t closed_count; /* total ballots in `closed` */
	json_t *listed;	       /* rows of earlier pages, by method */

	/* For the report. */
	bool has_state; /* state was proven at this checkpoint: */
	uint64_t state_height, state_ms;
	bool has_receipt;
	bool replaced;	  /* certified values replaced live values */
	json_t *unproven; /* by method: field names, or true for all */
};

/* --- retry.c --- */

/* Call a method without verification, with retries. Borrows `params`. */
enum err remote_call(struct remote *r, const char *method, const json_t *params,
		     json_t **result) MUST_USE;
/* Like remote_call() for tx.submit, but recovers a lost response. Returns
 * ERR_UNREACHABLE if that fails. */
enum err remote_submit(struct remote *r, const json_t *params,
		       json_t **result) MUST_USE;
/* Take the result of each attempt. Returns true, after a pause, if the error is
 * transient and there is time for another attempt. */
bool remote_retries(struct remote *r, enum err e);

/* --- remote.c --- */

/* Sleep for `ms`. Returns false, without sleeping, if that would pass the
 * deadline. */
bool remote_pause(const struct remote *r, uint64_t ms);
/* Record a failed verification. Returns ERR_CHECK_FAILED. */
enum err remote_refute(struct remote *r, const char *format, ...)
	__attribute__((format(printf, 2, 3)));
/* Like remote_refute(), for a proof that the node refused with r->error. `what`
 * is a noun phrase with its article. */
enum err remote_lacks(struct remote *r, const char *what);
/* Replace the values in *answer with the proven values in `expected`, and
 * record the remaining fields as unproven. Takes ownership of `expected`. */
void remote_settle(struct remote *r, const char *method, json_t **answer,
		   json_t *expected);
/* Like remote_settle(), but fail if *answer contradicts `expected`. */
enum err remote_expect(struct remote *r, const char *method, json_t **answer,
		       json_t *expected) MUST_USE;
/* Record that a response was proven at checkpoint `c`; height 0 is the
 * genesis. */
void remote_proven(struct remote *r, const struct checkpoint *c);
/* Record that `part` of a response is unproven; NULL means all of it. */
void remote_unproven(struct remote *r, const char *method, const char *part);
/* Drop the record of unproven fields for the lookups made while signing,
 * because signing uses and displays only proven fields. */
void remote_forget_lookups(struct remote *r);

/* --- known.c: state kept between runs --- */

/* The network pinned for this address. ERR_NOT_FOUND, ERR_CONFIG, ERR_IO. */
enum err known_network(const struct remote *r, struct hash *out,
		       struct err_text *text) MUST_USE;
/* "height" or "epoch" of the highest checkpoint seen of r->trust.hash. */
uint64_t known_seen(const struct remote *r, const char *what);
/* Save r->trust. A failure only prints a note and returns false. */
bool known_keep(const struct remote *r);
/* Path at which the downloaded genesis file is cached. */
enum err known_genesis_path(const struct remote *r,
			    char out[FILE_PATH_BYTES]) MUST_USE;

/* --- trust.c --- */

/* Fetch and verify the genesis head, unless that has been done. */
enum err trust_begin(struct remote *r) MUST_USE;
void trust_fini(struct trust *t);
/* Set r->trust.whole. */
enum err trust_whole(struct remote *r) MUST_USE;
/* Set r->trust.voters to the validator set of `epoch`, adding the proofs that
 * lead to it to r->trust.epochs. */
enum err trust_epoch(struct remote *r, uint32_t epoch) MUST_USE;
/* Record a certified checkpoint. Fails if it is at least as high as any seen,
 * but from an earlier consensus epoch. */
enum err trust_note(struct remote *r, const struct checkpoint *c) MUST_USE;
/* Verify the certificate and return its state root; at height 0, the genesis
 * state root. */
enum err trust_root(struct remote *r, struct hash *root,
		    const struct checkpoint_certificate *c) MUST_USE;

/* --- state.c, closed.c --- */

enum err state_ask(struct remote *r, enum rpc_method_id method, json_t *params,
		   json_t **result) MUST_USE;
/* Verify a chain.status response. */
enum err state_chains(struct remote *r, const json_t *params,
		      json_t **answer) MUST_USE;
/* Fetch all records of a closed vote and verify them against its root. *records
 * is borrowed, or NULL if there are too many to download just to verify a
 * single ballot. */
enum err closed_fetch(struct remote *r, const json_t **records, uint32_t number,
		      const struct closed_vote *vote) MUST_USE;

/* --- history.c: each function verifies the response of one method --- */

typedef enum err remote_check(struct remote *r, const json_t *params,
			      json_t **answer);
remote_check history_submitted, history_tx, history_receipt, history_checkpoint,
	history_epochs;

/* Look up the transaction in the `params` of tx.submit. If the node reports it
 * as final, set *answer to the unverified result of that method. */
bool history_find_submitted(struct remote *r, const json_t *params,
			    json_t **answer);

#endif
