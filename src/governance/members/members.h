/* The register of members, for readers: names, keys, guardians, registrars and
 * their acts. The rules: doc/spec/members.md.
 *
 * Every query answers in networks of every version. An `account` is an index
 * that exists. What is returned is lent until the next change. */
#ifndef BCAI_GOVERNANCE_MEMBERS_MEMBERS_H
#define BCAI_GOVERNANCE_MEMBERS_MEMBERS_H

#include "governance/governance.h"
#include "governance/members/name.h"
#include "governance/payload.h"

/* One member, one vote: every stake and weight is a number of members. */
bool governance_counts_heads(const struct governance *g);

/* ---- Names ---- */

/* "" when the account has none. */
const char *governance_name(const struct governance *g, uint32_t account);

/* Whose name folds as this one does. ERR_UNKNOWN_ACCOUNT; ERR_NAME_AMBIGUOUS
 * when a genesis before version 6 gave it to several, and not exactly one of
 * them spells it this way. */
enum err governance_find_name(const struct governance *g, uint32_t *account,
			      struct bytes name) MUST_USE;

/* ---- Keys ----
 * governance_find_account finds an account by every key that it ever had, its
 * invitation's too. The one that signs now is governance_account()->key. */

/* The account's key when the block of that height ended. */
const struct public_key *governance_key_at(const struct governance *g,
					   uint32_t account, uint64_t height);

/* The key that went into the proposal's id. */
const struct public_key *governance_proposer_key(const struct governance *g,
						 const struct proposal *p);

/* The block that gave the account its key; 0 when it never had another. The key
 * votes where the snapshot's height is above that. */
uint64_t governance_key_height(const struct governance *g, uint32_t account);

/* What the key `fresh` signs to take the place of `old`. */
void member_key_digest(struct hash *out, const struct hash *genesis,
		       const struct public_key *old,
		       const struct public_key *fresh);

/* False when the payload brings a new key that has not signed that digest. */
bool member_key_is_proven(const struct payload *payload,
			  const struct hash *genesis,
			  const struct public_key *signer);

/* ---- Members ---- */

/* The numbers up to MEMBER_WITHDRAWN are stored; the others are derived. */
enum member_state {
	MEMBER_ACTIVE = 0,
	MEMBER_INVITED = 1,
	MEMBER_EXCLUDED = 2,
	MEMBER_LEFT = 3,
	MEMBER_WITHDRAWN = 4, /* an invitation that was taken back */
	MEMBER_EXPIRED = 5,   /* one that was not accepted in time */
	/* Excluded by the genesis; where heads count also an account without a
	 * vote, such as a node's. */
	MEMBER_OUTSIDE = 6,
};

/* "member", "invited", "excluded", "left", "withdrawn", "expired", "outside";
 * NULL for a number that is none. */
const char *member_state_name(uint32_t state);

enum member_state governance_member_state(const struct governance *g,
					  uint32_t account);

/* What an account may do only so often in an epoch. */
enum member_quota {
	QUOTA_NAMES,
	QUOTA_LONG_TEXTS,
	QUOTA_ACTS,
	QUOTA_INVITATIONS,
	MEMBER_QUOTAS
};

struct member_profile {
	uint32_t invited_by; /* the act that let it in; 0: none */
	uint32_t removed_by; /* the act by which it is out; 0: it is not */
	uint64_t joined_ms;  /* when it accepted; 0: it did not */
	uint8_t guardian_count;
	uint8_t guardian_threshold;
	uint32_t guardians[LIMIT_GUARDIANS]; /* accounts */
	uint32_t quota_epoch;
	uint32_t used[MEMBER_QUOTAS]; /* in that epoch */

	/* The newest act about this member alone, and the newest such that is
	 * pending; 0: none. */
	uint32_t last_act;
	uint32_t last_pending;
};

/* Never NULL: zeros for an account of which the register knows nothing. */
const struct member_profile *governance_profile(const struct governance *g,
						uint32_t account);

/* ---- Registrars and acts ---- */

const struct registrars *governance_registrars(const struct governance *g);
bool governance_is_registrar(const struct governance *g, uint32_t account);

enum register_state {
	REGISTER_OPEN = 1,    /* waits for approvals */
	REGISTER_DELAYED = 2, /* approved: done when it falls due */
	REGISTER_DONE = 3,
	REGISTER_FAILED = 4, /* approved, and could not be done: `failure` */
	REGISTER_EXPIRED = 5,
	REGISTER_OBJECTED = 6,	 /* by the key that it would replace */
	REGISTER_RETRACTED = 7,	 /* by its author */
	REGISTER_OVERTURNED = 8, /* stopped or undone by a vote */
};

/* "invite", "withdraw", "replace", "exclude", "leave"; "open", "delayed" and so
 * on. NULL for a number that is none. */
const char *register_kind_name(uint32_t kind);
const char *register_state_name(uint32_t state);

#define REGISTER_APPROVALS (LIMIT_REGISTRARS + LIMIT_GUARDIANS)

struct register_act {
	uint32_t number; /* 1, 2, 3, ... */
	enum register_kind kind;
	enum register_state state;
	uint32_t author;
	uint64_t nonce; /* of the transaction that proposed it */
	uint64_t created_ms;
	uint64_t due_ms; /* it expires, is done, or was over then */
	enum err failure;
	uint8_t approval_count;
	uint32_t approvals[REGISTER_APPROVALS]; /* accounts, the author first */
	char *ground;				/* "" when none was given */

	uint32_t appeal; /* the proposal by which another appealed; 0: none */
	uint32_t own_appeal; /* that of the member whom it concerns */

	/* Invite, withdraw. */
	uint32_t count;
	struct public_key *keys; /* NULL for an invite that is not pending */
	uint32_t first_account;	 /* of the `count` that an invite made, or
				    NO_ACCOUNT */
	uint64_t expires_ms;	 /* of its invitations */

	/* Replace, exclude, leave. */
	uint32_t member;		    /* NO_ACCOUNT for other kinds */
	struct public_key old_key, new_key; /* of a replacement */
	uint32_t previous;		    /* act about that member; 0: none */
	uint32_t previous_pending;	    /* the same among those pending */

	uint32_t older, newer; /* among all that are pending; 0: none */
};

uint32_t governance_register_count(const struct governance *g);

/* Numbers 1 to count; NULL for another one. */
const struct register_act *governance_register_act(const struct governance *g,
						   uint32_t number);

/* Open or delayed. */
bool register_act_is_pending(const struct register_act *a);

/* The newest pending act, from which `older` leads on; 0: none. */
uint32_t governance_register_pending(const struct governance *g);

/* The approvals that count now. Either body suffices; one that has no say needs
 * 0. */
struct register_support {
	uint32_t registrars, registrars_needed;
	uint32_t guardians, guardians_needed;
};

struct register_support
governance_register_support(const struct governance *g,
			    const struct register_act *a);

/* Would the account's approval be taken now? */
bool governance_may_approve(const struct governance *g,
			    const struct register_act *a, uint32_t account);

/* The proposal that appeals against it and has not ended; 0: none. It stays an
 * act that is pending. */
uint32_t governance_open_appeal(const struct governance *g,
				const struct register_act *a);

/* Could it be taken to a vote now: by the member it concerns (`own`), or by
 * another? */
bool governance_may_appeal(const struct governance *g,
			   const struct register_act *a, bool own);

/* What EVENT_MEMBER tells. */
enum member_step {
	MEMBER_STEP_JOINED = 1,
	MEMBER_STEP_NAMED = 2,
	MEMBER_STEP_GUARDIANS = 3,
	MEMBER_STEP_KEY = 4,
	MEMBER_STEP_EXCLUDED = 5,
	MEMBER_STEP_LEFT = 6,
	MEMBER_STEP_RESTORED = 7,
};

/* "joined", "named", "guardians", "key", "excluded", "left", "restored". */
const char *member_step_name(uint32_t step);

/* ---- For the ledger ---- */

/* The name that a genesis gives the account. From version 6 on it is `stored`
 * in the state. An earlier one is given again before the records are loaded. */
void governance_found_name(struct governance *g, uint32_t account,
			   const char *name, bool stored);

/* At genesis, behind the validators. A key without an account gets one with
 * nothing in it. ERR_GENESIS. */
enum err governance_found_registrars(struct governance *g,
				     const struct registrars *registrars,
				     struct err_text *text) MUST_USE;

/* Is this the appeal of a former key against the act that replaced it? Such a
 * key signs nothing else. */
bool governance_is_key_appeal(const struct governance *g,
			      const struct public_key *signer,
			      const struct payload *payload);

#endif
