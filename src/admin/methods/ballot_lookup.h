/* Lookup of one account's ballot on one proposal, in memory or in the store. */
#ifndef BCAI_ADMIN_METHODS_BALLOT_LOOKUP_H
#define BCAI_ADMIN_METHODS_BALLOT_LOOKUP_H

#include "admin/methods/values.h"

/* Check that this node has the ballots of proposal `number`. Returns
 * ERR_NOT_READY while they are being fetched. */
enum err call_ballots_ready(struct rpc_call *call, uint32_t number) MUST_USE;

/* Read a ballot. The caller must free `raw`, even after an error. Returns
 * ERR_NOT_FOUND if the account has not voted, and ERR_NOT_READY if the call
 * must wait, for example because the ballot is newer than its stored record.
 * Other errors: ERR_IO, ERR_DATA_DAMAGED. */
enum err call_ballot(struct rpc_call *call, struct ballot_record *out,
		     struct admin_bytes *raw, uint32_t number,
		     uint32_t account) MUST_USE;

/* Add the field "delegated" (see put_delegated) for a ballot that call_ballot
 * has found. Errors: ERR_NOT_READY, ERR_IO, ERR_DATA_DAMAGED. */
enum err call_put_delegated(struct rpc_call *call, json_t *o,
			    const struct proposal *p,
			    uint32_t account) MUST_USE;
/* The same, followed by "counted" and "marks" if the proposal is an election.
 */
enum err call_put_counted(struct rpc_call *call, json_t *o,
			  const struct proposal *p, uint32_t account,
			  const struct ballot_record *b) MUST_USE;

/* The account that signed the ballot of `account`. */
uint32_t ballot_record_signer(const struct ballot_record *b, uint32_t account);
/* Add "proxy" if a proxy cast the ballot. call_put_counted includes this. */
void call_put_proxy(const struct rpc_call *call, json_t *o, uint32_t account,
		    const struct ballot_record *b);

#endif
