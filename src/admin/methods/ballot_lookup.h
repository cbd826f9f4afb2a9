/* One account's ballot on one proposal, from memory and from the store. */
#ifndef BCAI_ADMIN_METHODS_BALLOT_LOOKUP_H
#define BCAI_ADMIN_METHODS_BALLOT_LOOKUP_H

#include "admin/methods/values.h"

/* Are the ballots of that vote here? ERR_NOT_READY: they are being fetched. */
enum err call_ballots_ready(struct rpc_call *call, uint32_t number) MUST_USE;

/* For a ballot that is newer than its record the call waits (ERR_NOT_READY).
 * `raw` is to be freed, also after an error.
 * ERR_NOT_FOUND: the account has not voted. ERR_NOT_READY, ERR_IO,
 * ERR_DATA_DAMAGED. */
enum err call_ballot(struct rpc_call *call, struct ballot_record *out,
		     struct admin_bytes *raw, uint32_t number,
		     uint32_t account) MUST_USE;

#endif
