/* Limits on the key changes of an account. They bound its record, which lists
 * every former key. SPEC members 4.3, 4.5, 4.7. */
#ifndef BCAI_GOVERNANCE_MEMBERS_KEY_LIMITS_H
#define BCAI_GOVERNANCE_MEMBERS_KEY_LIMITS_H

#include "base/limits.h"
#include "base/protocol.h"

/* A thief must not be able to use up the key changes that a recovery needs. */
#define OWN_REPLACEMENTS_MAX (LIMIT_FORMER_KEYS / 2)

/* From PROTOCOL_PACED_RECOVERY on, a wallet whose account has this many former
 * keys waits between its replacements. Reaching its limit takes 20 years. */
#define WALLET_PACED_FROM	24U
#define WALLET_PACE_DAYS	90U
#define WALLET_REPLACEMENTS_MAX 108U
#define RECOVERIES_MAX		(WALLET_REPLACEMENTS_MAX + OWN_REPLACEMENTS_MAX)

/* New links stop at this many former keys, which leaves as many for recoveries.
 * They do not count against own replacements. */
#define LINKS_MAX 60U

/* Clients warn about the wallet's limit from this many former keys on. */
#define KEY_CHANGES_SHOWN_FROM 12U

/* The number of former keys at which a wallet can no longer replace the key. */
static inline uint32_t wallet_replacements_max(uint64_t protocol)
{
	return protocol >= PROTOCOL_PACED_RECOVERY ? WALLET_REPLACEMENTS_MAX
						   : OWN_REPLACEMENTS_MAX;
}

#endif
