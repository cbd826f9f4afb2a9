/* Read-only query for the acts of a member's old key, each with the step that
 * the holder of the new key can take against it.
 *
 * The old key controls the account until a recovery takes effect. Afterwards it
 * can appeal, and casts the ballot in roll votes (SPEC members 5.1, 5.4). The
 * state has no history of names, guardians, candidacies or transfers, so such
 * acts are not listed. */
#ifndef BCAI_GOVERNANCE_QUERY_OLD_KEY_H
#define BCAI_GOVERNANCE_QUERY_OLD_KEY_H

#include "governance/authority/eligibility.h"

#define OLD_KEY_ACTS_MAX 64U

enum old_key_kind {
	OLD_KEY_BALLOT,
	OLD_KEY_PROXY_BALLOT,
	OLD_KEY_PROPOSAL,
	OLD_KEY_APPEAL, /* against its own replacement */
	OLD_KEY_DELEGATION,
	OLD_KEY_REGISTER_ACT,
};

enum remedy {
	REMEDY_NONE,
	REMEDY_VOTE,
	REMEDY_USE_OLD_KEY, /* only that key can replace the ballot */
	REMEDY_ASK_MEMBERS, /* only the ballots of others can */
	REMEDY_APPEAL_RESULT,
	REMEDY_CANCEL,
	REMEDY_UNDELEGATE,
	REMEDY_RETRACT,
	REMEDY_APPEAL_ACT,
	REMEDY_WAIT, /* a pending key can only vote */
};

struct old_key_act {
	enum old_key_kind kind;
	enum remedy remedy;
	/* The proposal, the delegation's serial number, or the register act. */
	uint32_t number;
	/* The represented member, the delegate, or NO_ACCOUNT. */
	uint32_t account;
	uint64_t height; /* of a ballot; otherwise 0 */
};

struct old_key_acts {
	struct old_key_act list[OLD_KEY_ACTS_MAX];
	uint32_t count;
};

/* Access to the ballots of closed votes, which exist only in storage. */
struct closed_ballots {
	/* Fills the nonce and the height, unless `signer` has not signed the
	 * ballot of `voter`. */
	bool (*read)(void *context, struct governance_ballot *out,
		     uint32_t proposal, uint32_t voter, uint32_t signer);
	void *context;
};

/* Whether the account's current key can have any such acts to show. */
bool old_key_is_watched(const struct governance *g, uint32_t account);

/* `key` is KEY_CURRENT or KEY_PENDING. */
void old_key_list(const struct governance *g, struct old_key_acts *out,
		  uint32_t account, enum signing_key key,
		  const struct closed_ballots *closed);

#endif
