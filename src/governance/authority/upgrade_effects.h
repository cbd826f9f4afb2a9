/* The effects of an upgrade to the newest protocol version on this network: the
 * rules that change, and the cases that could lock members out. This is advice
 * for clients, and no part of the protocol. */
#ifndef BCAI_GOVERNANCE_AUTHORITY_UPGRADE_EFFECTS_H
#define BCAI_GOVERNANCE_AUTHORITY_UPGRADE_EFFECTS_H

#include "governance/governance.h"

#define UPGRADE_CHANGES_MAX  16U
#define UPGRADE_LOCKOUTS_MAX (PROPOSAL_TYPES + 4U)
#define LOCKOUT_TEXT_BYTES   320U

struct upgrade_change {
	const char *id;
	uint32_t version; /* that introduces it */
	const char *text;
};

struct upgrade_lockout {
	const char *id;
	enum proposal_type type; /* of a quorum; otherwise 0 */
	uint32_t count, limit;	 /* see the result of exposure.get */
	char text[LOCKOUT_TEXT_BYTES];
};

struct upgrade_effects {
	uint32_t change_count, lockout_count;
	struct upgrade_change changes[UPGRADE_CHANGES_MAX];
	struct upgrade_lockout lockouts[UPGRADE_LOCKOUTS_MAX];
};

#define LOCKOUT_EXPIRED_INVITATIONS "expired_invitations"

/* `from` is the version in force. Linear in the number of accounts. */
void upgrade_effects_find(struct upgrade_effects *out,
			  const struct governance *g, uint32_t from);

#endif
