/* Reading of the records that may be retired (governance/records/retired.h),
 * which a node can lack after state sync. */
#ifndef BCAI_ADMIN_METHODS_RETIRED_LOOKUP_H
#define BCAI_ADMIN_METHODS_RETIRED_LOOKUP_H

#include "admin/server/server.h"
#include "governance/records/retired.h"

/* Read a record, whether or not it is still in the state. The caller frees its
 * data. Any error other than ERR_NOT_FOUND also fails the call, so that a
 * record that the node lacks is never reported as empty. */
enum err call_stored_record(struct rpc_call *call, struct admin_bytes *out,
			    struct retired_id id) MUST_USE;
/* Let the call succeed after all. The caller must mark the record as
 * unavailable in the result. */
void call_forget_unread(struct rpc_call *call);

#endif
