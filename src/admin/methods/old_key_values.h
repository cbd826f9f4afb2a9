/* The response field that lists the acts of a member's old key. */
#ifndef BCAI_ADMIN_METHODS_OLD_KEY_VALUES_H
#define BCAI_ADMIN_METHODS_OLD_KEY_VALUES_H

#include "admin/methods/values.h"
#include "governance/authority/eligibility.h"

/* Add "old_key_acts" to the result, unless there are none. Has the errors of
 * call_ballot, except ERR_NOT_FOUND. */
MUST_USE enum err call_put_old_key_acts(struct rpc_call *call, uint32_t account,
					enum signing_key key);

#endif
