/* Fields about elections in the responses of other methods. Both functions add
 * nothing for an ordinary proposal. */
#ifndef BCAI_ADMIN_METHODS_ELECTION_METHODS_H
#define BCAI_ADMIN_METHODS_ELECTION_METHODS_H

#include "admin/json/election_json.h"
#include "admin/methods/values.h"

/* Add the summary "election". It lacks the winners' labels while the node lacks
 * the definition, so that the other rows of a list do not fail. */
void call_put_election(struct rpc_call *call, json_t *o,
		       const struct proposal *p);

/* Add "candidacy" if the account can still accept or decline a nomination.
 * Errors: ERR_NOT_READY, ERR_IO, ERR_DATA_DAMAGED. */
MUST_USE enum err call_put_candidacy(struct rpc_call *call, json_t *o,
				     const struct proposal *p,
				     uint32_t account);

#endif
