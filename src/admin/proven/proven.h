/* Derivation of expected RPC responses from individual state records.
 *
 * A node runs this code to find the records that it must prove. A client runs
 * it on the proven records to verify the response. This module does no I/O. */
#ifndef BCAI_ADMIN_PROVEN_PROVEN_H
#define BCAI_ADMIN_PROVEN_PROVEN_H

#include "admin/schema/commands.h"
#include "governance/voting/closed.h"
#include "ledger/genesis.h"

#include <jansson.h>

/* Add a record to a record set. The set is a JSON object that maps the key in
 * hex to a string of the record's bytes, or to null if `record` has no data. */
void records_put(json_t *records, struct bytes key, struct bytes record);

struct proven {
	json_t *records; /* Borrowed. */
	void *context;
	/* Called for a key that is not in `records`. The callback may add the
	 * record immediately or later. */
	void (*want)(void *context, struct bytes key);

	bool enough; /* set by `want`: no more records will come */

	/* Set only by clients. If one of the two functions returns NULL, the
	 * fields that depend on it are omitted. */
	uint64_t height; /* of the checkpoint */
	struct hash genesis_hash;
	const struct genesis *head;
	const struct genesis *(*whole_genesis)(void *context);
	const json_t *(*closed_records)(void *context, uint32_t number,
					const struct closed_vote *vote);

	bool undecided;	 /* proven_exists() lacked a closed vote's records */
	bool torn;	 /* records from two checkpoints are inconsistent */
	bool unreadable; /* a record has a layout unknown to this release */
};

struct proven_method {
	/* Return the expected values of the fields of `said` that records
	 * determine, or NULL if the requested item does not exist. `said` is
	 * the untrusted response, or one row of it. The result is valid only if
	 * no record was missing. */
	json_t *(*expect)(struct proven *s, const json_t *params,
			  const json_t *said);
	const char *list; /* field with the rows; NULL if not a list */
	bool rows_end;	  /* a row may be gone at a later checkpoint */
};

/* For chain.status, whose response is a bare array and cannot carry a proof. */
extern const struct proven_method PROVEN_CHAINS;

/* Returns NULL if the method's response cannot be proven. */
const struct proven_method *proven_method(enum rpc_method_id method);
/* Apply `expect` to a complete response and add the member names that accompany
 * its keys. A row for an item that does not exist becomes null. */
json_t *proven_answer(struct proven *s, const struct proven_method *m,
		      const json_t *params, const json_t *answer);
/* Set each name that accompanies a key to the proven name of that account, even
 * in parts of the response that no record determines. */
void proven_names(struct proven *s, json_t *answer);
/* Return true if every item that the request refers to exists. */
bool proven_exists(struct proven *s, const struct proven_method *m,
		   const json_t *params);

#endif
