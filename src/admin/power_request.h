/* A holder's request for voting power from a token, and the state of such a
 * request. SPEC wire 5.10. */
#ifndef BCAI_ADMIN_POWER_REQUEST_H
#define BCAI_ADMIN_POWER_REQUEST_H

#include "governance/power/form.h"

struct power_request {
	uint32_t reading;
	struct public_key key;	    /* the voting key; also that of the grant */
	struct signature signature; /* of power_request_digest */
	struct power_entry entry;   /* its power is ignored */
};

enum power_state {
	POWER_PENDING,
	POWER_ATTESTED,
	POWER_TOO_LITTLE,
	POWER_UNAVAILABLE,
	POWER_REFUSED,
};

struct power_progress {
	enum power_state state;
	uint64_t power;	 /* with POWER_ATTESTED and POWER_TOO_LITTLE */
	enum err reason; /* ERR_OK while pending, and once attested */
	struct err_text text;
};

#endif
