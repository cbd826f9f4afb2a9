/* Retired records in the store (governance/records/retired.h).
 *
 * A retired record is stored under its state key, but is not part of the state.
 * It is verified against the stored state whenever it is read, because the
 * checksum of the state does not cover it. A store that began with a state
 * snapshot lacks the older records until they are fetched. */
#ifndef BCAI_DB_RETIRED_RECORDS_H
#define BCAI_DB_RETIRED_RECORDS_H

#include "db/blockstore.h"
#include "governance/records/retired.h"

struct store_key key_retired(struct retired_id id);
/* The key of an empty value that exists once no retired record is lacking. */
struct store_key key_retired_complete(void);

/* Verify a record from any source. Besides the errors of store_get:
 *
 * ERR_NOT_FOUND     the stored state has no summary that refers to the record
 * ERR_CHECK_FAILED  the bytes are not that record
 * ERR_DATA_DAMAGED  the stored state is corrupt */
enum err retired_verify(struct store *s, struct retired_id id,
			struct bytes record) MUST_USE;
/* Read and verify a record. After ERR_OK the caller frees *data. Besides the
 * errors of store_get:
 *
 * ERR_NOT_FOUND     the stored state has no summary that refers to the record
 * ERR_NOT_READY     the record is retired, and this store lacks it
 * ERR_DATA_DAMAGED  the record or the stored state is corrupt */
enum err retired_get(struct store *s, uint8_t **data, size_t *size,
		     struct retired_id id) MUST_USE;

/* Advance to the next retired part of the same secret vote, whose first part
 * has the index 0. Returns false after the last part, and for other kinds. */
bool retired_next_part(struct store *s, struct retired_id *id);

struct retired_count {
	uint64_t verified;
	uint64_t lacking; /* not fetched yet; this is not corruption */
};

/* Verify all retired records. Nothing may write to `s` meanwhile.
 * ERR_DATA_DAMAGED names a record that is corrupt, or that is absent although
 * key_retired_complete() exists. Also returns the errors of store_scan. */
enum err retired_check(struct retired_count *out, struct store *s,
		       struct err_text *text) MUST_USE;

#endif
