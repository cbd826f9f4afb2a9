/* What the files of this folder share. A function that fails has set r->error.
 */
#ifndef BCAI_CLI_REMOTE_INTERNAL_H
#define BCAI_CLI_REMOTE_INTERNAL_H

#include "admin/proven/proof.h"
#include "admin/proven/proven.h"
#include "cli/remote/remote.h"
#include "cli/remote/transport.h"
#include "ledger/epochs.h"
#include "ledger/statetree.h"

/* All pointers but the first are owned. */
struct trust {
	const char *source; /* of the hash, for people */
	struct hash hash;
	struct genesis *head;	  /* NULL until the node has shown it */
	uint32_t accounts;	  /* that it counts */
	struct genesis *whole;	  /* NULL until it is needed */
	struct hash first_root;	  /* of the genesis's state; zeros likewise */
	json_t *epochs;		  /* their proofs in hex, from epoch 1 on */
	struct electorate voters; /* of the epoch that was needed last */
	struct hash certified;	  /* the checkpoint that was verified last */
	uint64_t height;	  /* the highest ever seen */
	uint64_t epoch;		  /* of that one */
};

struct remote {
	struct cli *cli;
	struct transport *transport; /* Owned, as are the JSON values. */
	struct trust trust;
	uint64_t until_ms; /* monotonic; of the question in hand */
	struct admin_error error;
	bool caught;	       /* a check failed: nothing more is asked */
	json_t *closed;	       /* by proposal: its checked records */
	uint64_t closed_count; /* of all of them */
	json_t *listed;	       /* by method: the rows of its pages so far */

	/* For the report. */
	bool has_state; /* as of this checkpoint: */
	uint64_t state_height, state_ms;
	bool has_receipt;
	bool replaced;	  /* live values by later certified ones */
	json_t *unproven; /* by method: its members' names, or true for all */
};

/* --- remote.c --- */

/* Unchecked; waits while the node says when to try again. Borrows `params`. */
enum err remote_call(struct remote *r, const char *method, const json_t *params,
		     json_t **result) MUST_USE;
/* Sleep, unless the question's time would be over. */
bool remote_pause(const struct remote *r, uint64_t ms);
/* ERR_CHECK_FAILED */
enum err remote_refute(struct remote *r, const char *format, ...)
	__attribute__((format(printf, 2, 3)));
/* The same for a proof that the node refused with r->error. */
enum err remote_lacks(struct remote *r, const char *what);
/* Settle *answer by `expected`, which is taken. */
void remote_settle(struct remote *r, const char *method, json_t **answer,
		   json_t *expected);
/* The same, unless they differ. */
enum err remote_expect(struct remote *r, const char *method, json_t **answer,
		       json_t *expected) MUST_USE;
/* An answer holds as of this checkpoint; zeros: as of the genesis. */
void remote_proven(struct remote *r, const struct checkpoint *c);
/* That part of an answer is the node's word; NULL: all of it. */
void remote_unproven(struct remote *r, const char *method, const char *part);
/* Signing uses only proven fields of what it looks up, and shows no others. */
void remote_forget_lookups(struct remote *r);

/* --- known.c: what is remembered between runs --- */

/* The network pinned for this address. ERR_NOT_FOUND, ERR_CONFIG, ERR_IO. */
enum err known_network(const struct remote *r, struct hash *out,
		       struct err_text *text) MUST_USE;
/* "height" or "epoch" of the highest checkpoint seen of r->trust.hash. */
uint64_t known_seen(const struct remote *r, const char *what);
/* Pin r->trust; a failure is told, and no more. */
bool known_keep(const struct remote *r);
/* Where the node's genesis file is kept, once it was needed. */
enum err known_genesis_path(const struct remote *r,
			    char out[FILE_PATH_BYTES]) MUST_USE;

/* --- trust.c --- */

/* Learn the head of the genesis, once. */
enum err trust_begin(struct remote *r) MUST_USE;
void trust_fini(struct trust *t);
/* Set r->trust.whole. */
enum err trust_whole(struct remote *r) MUST_USE;
/* Set r->trust.voters, with the proofs that lead there in r->trust.epochs. */
enum err trust_epoch(struct remote *r, uint32_t epoch) MUST_USE;
/* A certified checkpoint was seen. */
enum err trust_note(struct remote *r, const struct checkpoint *c) MUST_USE;
/* The state root that it certifies; at height 0 that of the genesis. */
enum err trust_root(struct remote *r, struct hash *root,
		    const struct checkpoint_certificate *c) MUST_USE;

/* --- state.c, closed.c --- */

enum err state_ask(struct remote *r, enum rpc_method_id method, json_t *params,
		   json_t **result) MUST_USE;
/* What chain.status answered. */
enum err state_chains(struct remote *r, const json_t *params,
		      json_t **answer) MUST_USE;
/* All records of a closed vote, checked against its root; lent. NULL when
 * they are too many to fetch for the sake of one. */
enum err closed_fetch(struct remote *r, const json_t **records, uint32_t number,
		      const struct closed_vote *vote) MUST_USE;

/* --- history.c: each checks what its method answered --- */

typedef enum err remote_check(struct remote *r, const json_t *params,
			      json_t **answer);
remote_check history_submitted, history_tx, history_receipt, history_checkpoint,
	history_epochs;

#endif
