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

#endif
