#include "base/refusal_cause.h"

#include <stddef.h>
#include <string.h>

static const char *const NAMES[] = {
	[REFUSAL_NONCE_PENDING] = "nonce_pending",
	[REFUSAL_FINALIZED] = "finalized",
	[REFUSAL_NOT_SEARCHED] = "not_searched",
};

const char *refusal_cause_name(enum refusal_cause cause)
{
	return NAMES[cause];
}

enum refusal_cause refusal_cause_from_name(const char *name)
{
	for (size_t i = 0; i < sizeof(NAMES) / sizeof(NAMES[0]); i++) {
		if (NAMES[i] && strcmp(NAMES[i], name) == 0)
			return (enum refusal_cause)i;
	}
	return REFUSAL_UNSPECIFIED;
}
