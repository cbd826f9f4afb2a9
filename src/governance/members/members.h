/* Read-only interface of the membership register: names, keys, guardians,
 * registrars and their acts. The rules are in doc/spec/members.md.
 *
 * Every query works under every protocol version. An `account` argument must be
 * the index of an existing account. Returned pointers are valid until the next
 * state change. */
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

/* Whether the account took its name after voting on the proposal had ended.
 * For display only: before PROTOCOL_DATED_NAMES, nodes can differ.
 * SPEC authority 1.3. */
bool governance_name_is_later(const struct governance *g, uint32_t account,
			      const struct proposal *p);

/* Find the account whose folded name matches. Returns ERR_UNKNOWN_ACCOUNT if
 * there is none. Returns ERR_NAME_AMBIGUOUS if a genesis before version 6 gave
 * the name to several accounts, unless exactly one of them has this exact
 * spelling. */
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

/* Whether the account's current key may cast its ballot on a proposal in
 * voting. SPEC members 5.4, 6.3. */
bool governance_key_may_vote(const struct governance *g,
			     const struct proposal *p, uint32_t account);

/* The former key that casts the account's ballot on a vote on the register, or
 * NULL if there is none. SPEC members 5.4. */
const struct public_key *
governance_voting_former_key(const struct governance *g,
			     const struct proposal *p, uint32_t account);

/* Whether the account joined too recently to vote on this proposal. */
bool governance_is_on_probation(const struct governance *g,
				const struct proposal *p, uint32_t account);

/* Find the account of a pending key. SPEC members 6.9. */
bool governance_find_pending_key(const struct governance *g, uint32_t *account,
				 const struct public_key *key);

/* The digest that the key `fresh` signs in order to replace `old`. */
void member_key_digest(struct hash *out, const struct hash *genesis,
		       const struct public_key *old,
		       const struct public_key *fresh);

/* Returns false if the payload introduces a new key that has not signed
 * member_key_digest. */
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
	MEMBER_EXPIRED = 5,   /* one whose link no longer works */
	/* Excluded by the genesis. With members.equal, also any account without
	 * a vote, such as a node's account. */
	MEMBER_OUTSIDE = 6,
};

/* Returns "member", "invited", "excluded", "left", "withdrawn", "expired" or
 * "outside", or NULL for an unknown value. */
const char *member_state_name(uint32_t state);

enum member_state governance_member_state(const struct governance *g,
					  uint32_t account);

/* When the latest link of an invited account stops, or stopped, working. */
uint64_t governance_link_expiry_ms(const struct governance *g,
				   uint32_t account);

/* Whether the account was excluded by an act, or has left. */
bool governance_is_former_member(const struct governance *g, uint32_t account);

/* Operations that are limited per account and governance epoch. */
enum member_quota {
	QUOTA_NAMES,
	QUOTA_LONG_TEXTS,
	QUOTA_ACTS,
	QUOTA_INVITATIONS,
	MEMBER_QUOTAS
};

struct guardian_set {
	uint8_t count;
	uint8_t threshold;
	uint32_t accounts[LIMIT_GUARDIANS];
};

struct member_profile {
	uint32_t invited_by; /* the act that let it in; 0: none */
	uint32_t removed_by; /* the act by which it is out; 0: it is not */
	uint64_t invited_ms; /* when its invite was proposed; not stored */
	uint64_t joined_ms;  /* when it accepted; 0: it did not */
	/* The expiry of an invitation, the time at which an exclusion by the
	 * registrars took effect, or for a member who left, the time of the
	 * latest key recovery. Otherwise, and before version 9, 0. */
	uint64_t standing_ms;
	uint32_t link_act;	/* the act of its latest new link; 0: none */
	uint32_t link_count;	/* of new links */
	uint64_t link_until_ms; /* 0: its invite's expiry applies */
	/* It has a standing time, but has departed. SPEC members 4.8. */
	bool is_delisted;
	struct guardian_set guardians;
	/* The guardians who stay in charge for a while after a change. */
	struct guardian_set former_guardians;
	uint64_t former_guardians_until_ms;
	uint32_t quota_epoch;
	uint32_t used[MEMBER_QUOTAS]; /* in that epoch */
	uint64_t named_ms;	      /* when it took its name; 0: unknown */
	bool stores_named_ms;	      /* from PROTOCOL_DATED_NAMES on */

	/* The newest act that concerns only this member, and the newest such
	 * act that is pending; 0 if there is none. */
	uint32_t last_act;
	uint32_t last_pending;
	/* The head of the unordered list of its executed key replacements. */
	uint32_t last_replacement;
	/* The newest invite or link act that it proposed. */
	uint32_t last_invite;
	/* The newest report of its death or resignation. */
	uint32_t last_departure;
	/* Its open proposals that use reserved voting slots. */
	uint32_t open_reserved;
};

/* Never NULL. The profile is all zeros if the register has no data on the
 * account. */
const struct member_profile *governance_profile(const struct governance *g,
						uint32_t account);

/* The guardians who could approve a key replacement proposed at `time_ms`. */
const struct guardian_set *governance_guardians_at(const struct governance *g,
						   uint32_t account,
						   uint64_t time_ms);

/* ---- Registrars and acts ---- */

const struct registrars *governance_registrars(const struct governance *g);
bool governance_is_registrar(const struct governance *g, uint32_t account);

enum register_state {
	REGISTER_OPEN = 1,    /* waits for approvals */
	REGISTER_DELAYED = 2, /* approved; takes effect at due_ms */
	REGISTER_DONE = 3,
	REGISTER_FAILED = 4, /* approved, and could not be done: `failure` */
	REGISTER_EXPIRED = 5,
	REGISTER_OBJECTED = 6,	 /* by the key that it would replace */
	REGISTER_RETRACTED = 7,	 /* by its author */
	REGISTER_OVERTURNED = 8, /* stopped or undone by a vote */
};

/* Names of kinds ("invite", "withdraw", "replace", "exclude", "leave", "link")
 * and of states ("open", "delayed" and so on). NULL for an unknown value. */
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
	uint64_t due_ms; /* time of expiry, execution or completion */
	enum err failure;
	uint8_t approval_count;
	uint32_t approvals[REGISTER_APPROVALS]; /* accounts, the author first */
	char *ground;				/* "" when none was given */

	uint32_t appeal;     /* appeal proposal by another member; 0: none */
	uint32_t own_appeal; /* appeal proposal by the member concerned */
	uint64_t appeal_until_ms; /* 0: see governance_appeal_end_ms */

	/* Bit i: approval i came from an account that was not a registrar. */
	uint64_t not_registrars;

	/* Invite, withdraw, link. */
	uint32_t count;
	uint32_t *accounts;	  /* of a link act, for each key; else NULL */
	struct public_key *keys;  /* NULL for an invite that is not pending */
	uint32_t first_account;	  /* of the `count` that an invite made, or
				     NO_ACCOUNT */
	uint64_t expires_ms;	  /* of its invitations */
	uint32_t previous_invite; /* by the same author; 0: none */

	/* Replace, exclude, leave. */
	uint32_t member;		    /* NO_ACCOUNT for other kinds */
	struct public_key old_key, new_key; /* of a replacement */
	uint32_t previous;		    /* act about that member; 0: none */
	uint32_t previous_pending;	    /* the same among those pending */
	uint32_t previous_replacement;	    /* see last_replacement */
	bool is_departure;		    /* an exclusion; see departure.h */

	/* Replace, from version 9 on. SPEC members 4.5 to 4.7, 6.5. */
	bool is_own;	   /* signed by the key that it replaces */
	bool is_contested; /* repeated after an objection */
	bool by_wallet;	   /* requested by the linked address */
	bool holds_seat;   /* a registrar's seat does not follow it yet */
	bool has_guardians;
	struct guardian_set
		guardians; /* those in charge when it was proposed */

	uint32_t older, newer; /* among all that are pending; 0: none */
};

uint32_t governance_register_count(const struct governance *g);

/* Numbers 1 to count; NULL for another one. */
const struct register_act *governance_register_act(const struct governance *g,
						   uint32_t number);

/* Open or delayed. */
bool register_act_is_pending(const struct register_act *a);

/* The newest pending act, or 0. Its field `older` links to the next one. */
uint32_t governance_register_pending(const struct governance *g);

/* The approvals that currently count. Approval by either the registrars or the
 * guardians is enough. A group that cannot approve this act has a threshold of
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

/* The open proposal that appeals against the act, or 0. An open appeal suspends
 * a pending act. An individual appeal is returned before a general appeal. */
uint32_t governance_open_appeal(const struct governance *g,
				const struct register_act *a);

/* For an act that is done: the time at which its appeal period ends. */
uint64_t governance_appeal_end_ms(const struct governance *g,
				  const struct register_act *a);

/* Whether the act can be appealed now, by the member that it concerns (`own`)
 * or by another member. */
bool governance_may_appeal(const struct governance *g,
			   const struct register_act *a, bool own);

/* The change that an EVENT_MEMBER reports. */
enum member_step {
	MEMBER_STEP_JOINED = 1,
	MEMBER_STEP_NAMED = 2,
	MEMBER_STEP_GUARDIANS = 3,
	MEMBER_STEP_KEY = 4,
	MEMBER_STEP_EXCLUDED = 5,
	MEMBER_STEP_LEFT = 6,
	MEMBER_STEP_RESTORED = 7,
	MEMBER_STEP_WALLET = 8,	   /* the address that can replace the key */
	MEMBER_STEP_WITHDRAWN = 9, /* an invitation whose author departed */
	MEMBER_STEP_LINK = 10,
	MEMBER_STEP_ACCESS_ENDED = 11, /* the member stays listed */
};

/* "joined", "named", "guardians", "key", "excluded", "left", "restored",
 * "wallet", "withdrawn", "link", "access-ended". */
const char *member_step_name(uint32_t step);

/* ---- For the ledger ---- */

/* Set the name that the genesis gives the account. From version 6 on, the name
 * is `stored` in the state. Names from an earlier genesis are set again before
 * the records are loaded. */
void governance_found_name(struct governance *g, uint32_t account,
			   const char *name, bool stored);

/* Set the registrars of the genesis, after the validators. A key without an
 * account gets an empty account. Can return ERR_GENESIS. */
enum err governance_found_registrars(struct governance *g,
				     const struct registrars *registrars,
				     struct err_text *text) MUST_USE;

/* Whether a former key of the account may sign this payload: an appeal against
 * the act that replaced the key, or ballots that the key still casts. */
bool governance_former_key_may_sign(const struct governance *g,
				    uint32_t account,
				    const struct public_key *signer,
				    const struct payload *payload);

#endif
