/* What answers must say, worked out from single records of the state.
 *
 * A node runs this to learn which records to prove; a client, on the records
 * that were proven, to check the answer. No I/O here. */
#ifndef BCAI_ADMIN_PROVEN_PROVEN_H
#define BCAI_ADMIN_PROVEN_PROVEN_H

#include "admin/schema/commands.h"
#include "governance/voting/closed.h"
#include "ledger/genesis.h"

#include <jansson.h>

/* A set of records is a JSON object: by the key in hex, a string of the
 * record's bytes, or null for one without data. */
void records_put(json_t *records, struct bytes key, struct bytes record);

struct proven {
	json_t *records; /* Borrowed. */
	void *context;
	/* The key is not in `records`. It may be put there now, or later. */
	void (*want)(void *context, struct bytes key);

	bool enough; /* set by `want`: no more records will come */

	/* A client's alone. The two functions may answer NULL: what depends on
	 * them is left out then. */
	uint64_t height; /* of the checkpoint */
	struct hash genesis_hash;
	const struct genesis *head;
	const struct genesis *(*whole_genesis)(void *context);
	const json_t *(*closed_records)(void *context, uint32_t number,
					const struct closed_vote *vote);

	bool undecided;	 /* proven_exists said no, for want of a closed vote */
	bool torn;	 /* records of two checkpoints do not fit together */
	bool unreadable; /* a record has a layout that this program lacks */
};

struct proven_method {
	/* The members of `said` that records settle, as they must be; NULL when
	 * there is no such thing. `said` is the answer, or a row of it, and may
	 * be anything. The result counts only if no record was lacking. */
	json_t *(*expect)(struct proven *s, const json_t *params,
			  const json_t *said);
	const char *list; /* the member with the rows; NULL: a single thing */
	bool rows_end;	  /* a row may be gone at a later checkpoint */
};

/* For chain.status, whose answer is a bare list with no room for a proof. */
extern const struct proven_method PROVEN_CHAINS;

/* NULL when no records stand behind its answer. */
const struct proven_method *proven_method(enum rpc_method_id method);
/* `expect` for a whole answer, with the names beside its keys. A row that
 * stands for nothing is null. */
json_t *proven_answer(struct proven *s, const struct proven_method *m,
		      const json_t *params, const json_t *answer);
/* Set every name beside a key to that account's, also in parts of the answer
 * that no record settles. */
void proven_names(struct proven *s, json_t *answer);
/* Is all there that the question names? */
bool proven_exists(struct proven *s, const struct proven_method *m,
		   const json_t *params);

#endif
