/* Comparison of a node's response with the values that proven_answer()
 * expects. */
#ifndef BCAI_ADMIN_PROVEN_COMPARE_H
#define BCAI_ADMIN_PROVEN_COMPARE_H

#include "admin/schema/results.h"
#include "base/error.h"

#include <jansson.h>
#include <stdbool.h>
#include <stdint.h>

/* The `reason` of a list row that has `reason_unavailable`. Clients compare it
 * verbatim. SPEC proofs 3.6. */
#define UNAVAILABLE_REASON "the reason has not been fetched from peers yet"

/* Return true if an expected field is missing or has a different value. `text`
 * then names the first such field and both values. Fields that are not in
 * `expected` are ignored. */
bool answer_differs(const json_t *said, const json_t *expected,
		    struct err_text *text);
/* Whether the id of a proposal can still change: it is a draft, or may be an
 * election that takes nominations. */
bool answer_may_be_amended(const json_t *proposal);
/* Like answer_differs(), but report only differences that lag cannot explain.
 * Use the first function if `expected` comes from a checkpoint older than the
 * response, and the second if it comes from a newer checkpoint. */
bool answer_defies_earlier(const json_t *said, const json_t *expected,
			   struct err_text *text);
bool answer_defies_later(const json_t *said, const json_t *expected,
			 struct err_text *text);

/* Overwrite the response with all expected values and return a new reference to
 * it. The names of its other fields are added as keys to the object
 * `unproven`. */
json_t *answer_settle(json_t *said, json_t *expected, json_t *unproven);
/* Add the names of documented fields that the response omits as keys to the
 * object `lacking`. */
void answer_lacks(const json_t *said, const struct rpc_field *fields,
		  json_t *lacking);

#endif
