/* The JSON form of a meeting, for the node and for verifying clients. */
#ifndef BCAI_ADMIN_JSON_MEETING_JSON_H
#define BCAI_ADMIN_JSON_MEETING_JSON_H

#include "governance/meetings/meeting.h"

#include <jansson.h>

/* Add the key of an account to `o` as `field`, or null for NO_ACCOUNT. */
typedef void account_writer(json_t *o, const char *field, void *context,
			    uint32_t account);

json_t *meeting_value(const struct meeting *m, account_writer *put,
		      void *context);
/* Add the list "terms", if the meeting has any. */
void meeting_put_terms(json_t *o, const struct meeting *m);
/* Add the fields of one row of that list, except "proposal". */
void item_terms_put(json_t *o, const struct item_terms *terms);

#endif
