/* The rule that withholds old names from HTTP clients (SPEC http 7.2).
 *
 * The state does not record whether a name was removed or replaced, so every
 * name that its account no longer has counts as removed. */
#ifndef BCAI_ADMIN_METHODS_REMOVED_NAMES_H
#define BCAI_ADMIN_METHODS_REMOVED_NAMES_H

#include "admin/server/server.h"

/* Returns ERR_WITHHELD if the caller must not get this signed transaction. */
enum err removed_names_check_tx(const struct rpc_call *call,
				struct bytes raw) MUST_USE;
/* The same for the transaction in an encoded receipt. */
enum err removed_names_check_receipt(const struct rpc_call *call,
				     struct bytes raw) MUST_USE;

#endif
