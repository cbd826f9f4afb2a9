/* The filter that keeps an ended vote from showing a name that was taken later,
 * because that name may have been another voter's. A node applies it from its
 * state, and a verifying client from proven records. SPEC authority 1.3. */
#ifndef BCAI_ADMIN_PROVEN_NAME_FILTER_H
#define BCAI_ADMIN_PROVEN_NAME_FILTER_H

#include "admin/proven/proven.h"

struct name_filter {
	/* Whether the account of `key` took its name after that vote. */
	bool (*is_later)(void *context, uint64_t proposal, const json_t *key);
	void *context;
};

/* The filter that reads the records of `s`. */
struct name_filter name_filter_proven(struct proven *s);

/* Replace later names in the method's result by null. */
void name_filter_apply(struct name_filter filter, enum rpc_method_id method,
		       const json_t *params, json_t *result);

#endif
