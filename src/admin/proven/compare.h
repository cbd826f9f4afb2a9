/* An answer beside what proven_answer() expects of it. */
#ifndef BCAI_ADMIN_PROVEN_COMPARE_H
#define BCAI_ADMIN_PROVEN_COMPARE_H

#include "admin/schema/results.h"
#include "base/error.h"

#include <jansson.h>
#include <stdbool.h>

/* Released clients require this exact text for REASON_NOT_CARRIED_OUT, and
 * report any other as a lie. They always send `proof: true`, so nodes keep the
 * text for such requests. It is inaccurate when validators cancel a chain batch
 * before its deadline: accept it, but show proposal_reason_text(). */
#define PROVEN_REASON_NOT_EXECUTED "its chain did not carry it out in time"

/* Is a member missing, or other than expected? `text` names the first, with
 * both values. Members that are not expected do not count. */
bool answer_differs(const json_t *said, const json_t *expected,
		    struct err_text *text);
/* The same for what lag cannot explain, when the expectation is of a checkpoint
 * before the answer; and when it is of one after it. */
bool answer_defies_earlier(const json_t *said, const json_t *expected,
			   struct err_text *text);
bool answer_defies_later(const json_t *said, const json_t *expected,
			 struct err_text *text);

/* A new reference: the answer with all that is expected put in. The names of
 * its other members become keys of the object `unproven`. */
json_t *answer_settle(json_t *said, json_t *expected, json_t *unproven);
/* The same for the names of documented members that it leaves out. */
void answer_lacks(const json_t *said, const struct rpc_field *fields,
		  json_t *lacking);

#endif
