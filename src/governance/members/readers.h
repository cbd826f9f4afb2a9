/* The keys that the ledger entitles to read a private site (SPEC http 11). This
 * is a query for the HTTP listener, and no rule of the protocol. */
#ifndef BCAI_GOVERNANCE_MEMBERS_READERS_H
#define BCAI_GOVERNANCE_MEMBERS_READERS_H

#include "governance/governance.h"

struct register_act;

/* `account` is the result of governance_find_account for `key`, or NO_ACCOUNT.
 * The caller passes the time, because an idle network has no recent block. */
bool governance_key_may_read(const struct governance *g,
			     const struct public_key *key, uint32_t account,
			     uint64_t now_ms);

/* The act that has replaced `key` or removed its member, or NULL. */
const struct register_act *
governance_act_against_key(const struct governance *g,
			   const struct public_key *key, uint32_t account);

#endif
