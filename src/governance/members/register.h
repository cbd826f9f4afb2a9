/* Internal interface of the membership register, shared by this directory and
 * its parent.
 *
 * Call an apply function only after the matching check returned ERR_OK for the
 * same arguments, and within the block that governance_advance began. */
#ifndef BCAI_GOVERNANCE_MEMBERS_REGISTER_H
#define BCAI_GOVERNANCE_MEMBERS_REGISTER_H

#include "governance/members/form.h"
#include "governance/members/general_appeal.h"
#include "governance/members/links.h"
#include "governance/members/members.h"
#include "governance/members/result_appeal.h"
#include "governance/members/wallets.h"
#include "governance/payload.h"
#include "governance/proposals/deadlines.h"

struct register_entry {
	struct register_act act;
	uint32_t pending; /* 1 + index of its record to write */
};

struct reserved_key;

struct member_register {
	struct register_entry **list; /* Owned; number n stands at [n - 1]. */
	uint32_t count, room;
	uint32_t newest_pending;
	uint32_t general_appeal;    /* the latest proposal of that kind, or 0 */
	struct deadlines deadlines; /* of acts without an open appeal */
	bool begun;		    /* the registrars have a record */
	bool registrars_pending;    /* which is to be written */
	struct reserved_key *reserved; /* Owned; see reserved_keys.c. */
	uint64_t *joins; /* Owned; when invitations were accepted, ascending. */
	uint32_t join_count, join_room;
	struct deadlines reviews; /* by account + 1; see roles.c */
	uint32_t withdrawing;	  /* the next invite that a review withdraws */
	bool delists;		  /* reviews take accounts off the list */
};

/* ---- membership.c ---- */

/* The profile, for modification. The caller must mark the account's record for
 * writing. */
struct member_profile *member_profile(struct governance *g, uint32_t account);
void member_tell(struct governance *g, uint32_t account, enum member_step step,
		 uint32_t act);

/* ERR_MEMBER_RATE when `count` more would be above `max` in this epoch. */
enum err member_quota_check(const struct governance *g, uint32_t account,
			    enum member_quota quota, uint32_t count,
			    uint64_t max, struct err_text *text);
void member_quota_use(struct governance *g, uint32_t account,
		      enum member_quota quota, uint32_t count);

/* Set the membership status from the next voting-power snapshot on. With
 * members.equal this also grants or removes the vote. `removed_by` is the act
 * that removes the member, or 0. */
void member_set_standing(struct governance *g, uint32_t account,
			 enum member_state standing, uint32_t removed_by);

/* Nobody has accepted it. */
bool member_is_invitation(const struct governance *g, uint32_t account);

/* Both return ERR_NOT_MEMBER for an unaccepted invitation. The second also does
 * so for an account that is excluded or has left. */
enum err member_check_joined(const struct governance *g, uint32_t account,
			     struct err_text *text);
enum err member_check_standing(const struct governance *g, uint32_t account,
			       struct err_text *text);

/* Checks for every payload: whether the signer's membership status or
 * members.equal forbids it. */
enum err member_check_signer(const struct governance *g, uint32_t account,
			     const struct payload *p, struct err_text *text);
/* Whether it is on probation now. */
bool member_is_new(const struct governance *g, uint32_t account);

/* ---- roles.c ---- */

/* Whether a replacement of the key is open to appeal, or has been overturned
 * since that time. */
bool member_key_was_disputed(const struct governance *g, uint32_t account,
			     uint64_t since_ms);
/* When the account's roles end. UINT64_MAX for a member, for NO_ACCOUNT, and
 * during an appeal. */
uint64_t member_departure_ms(const struct governance *g, uint32_t account);
/* Whether the account has resigned, or can no longer appeal its exclusion.
 * Always false before PROTOCOL_ROLES_END. */
bool member_has_departed(const struct governance *g, uint32_t account);
/* ERR_NOT_MEMBER if it has. `role` is for the message. */
enum err roles_check(const struct governance *g, uint32_t account,
		     const char *role, struct err_text *text);
/* Call when an account's time of departure or its invitations change. */
void roles_review(struct governance *g, uint32_t account);
/* Whether a review may change a vote up to that time. */
bool roles_may_change_by(const struct governance *g, uint64_t until_ms);
/* Call before a block's due work. */
void roles_begin_block(struct governance *g);
void roles_end_delegations(struct governance *g, uint32_t account);
/* Whether a recovery keeps the account's key from acting in a role. Pass
 * `is_open_role` for standing for a named office, endorsing and meetings. */
bool roles_are_suspended(const struct governance *g, uint32_t account,
			 bool is_open_role);
/* End the roles that are due. Returns true when none is left. */
bool roles_end_some(struct governance *g, uint32_t budget);

/* ---- trusted_recovery.c ---- */

/* Whether a trusted recovery replaced this former key. */
bool key_had_trusted_recovery(const struct governance *g, uint32_t account,
			      const struct public_key *key);
/* Whether only own replacements and trusted recoveries lead from this key to
 * the account's current key. */
bool key_passes_seat(const struct governance *g, uint32_t account,
		     const struct public_key *key);
/* Move council seats to the keys that trusted recoveries have introduced. */
void council_follow_keys(struct governance *g);
/* Move a seat back. Call after restoring the key, while the act is still done.
 */
void council_return_seat(struct governance *g,
			 const struct register_act *undone);

/* ---- guardians.c ---- */

enum err guardians_check(const struct governance *g, uint32_t account,
			 const struct payload_guardians *p,
			 struct err_text *text);
void guardians_apply(struct governance *g, uint32_t account,
		     const struct payload_guardians *p);
/* Remove the account's guardians with immediate effect. */
void guardians_clear(struct governance *g, uint32_t account);
/* The guardians who can approve this key replacement. */
const struct guardian_set *guardians_of_act(const struct governance *g,
					    const struct register_act *a);
bool guardians_equal(const struct guardian_set *a,
		     const struct guardian_set *b);
bool guardians_contain(const struct guardian_set *set, uint32_t account);

/* ---- reserved_keys.c ---- */

/* Reserve or release the new keys of a pending act. */
void reserved_keys_add(struct member_register *r, const struct register_act *a);
void reserved_keys_remove(struct member_register *r,
			  const struct register_act *a);
/* If the act is a stopped replacement, keep its new key for a repetition. */
void reserved_keys_keep(struct member_register *r,
			const struct register_act *a);
/* The newest stopped replacement with this new key, or NULL if there is none
 * that is recent. */
const struct register_act *reserved_keys_attempt(const struct governance *g,
						 const struct public_key *key);
/* The member of the latest replacement with this new key, or NO_ACCOUNT. */
uint32_t reserved_keys_member(const struct member_register *r,
			      const struct public_key *key);
void reserved_keys_fini(struct member_register *r);
/* Always false before PROTOCOL_RESERVED_KEYS. */
bool key_is_reserved(const struct governance *g, const struct public_key *key);

/* ---- pending_keys.c ---- */

/* The checks that precede those of a pending key's ballots. */
enum err pending_key_check(const struct governance *g,
			   const struct governance_context *ctx,
			   const struct payload *payload,
			   struct err_text *text);

/* ---- joins.c ---- */

/* Record that an invitation was accepted. After loading, call joins_sort. */
void joins_add(struct member_register *r, uint64_t time_ms);
void joins_remove(struct member_register *r, uint64_t time_ms);
void joins_sort(struct member_register *r);
/* The number of invitations accepted at or after `time_ms`. */
uint32_t joins_since(const struct member_register *r, uint64_t time_ms);

/* ---- naming.c ---- */

/* ERR_BAD_NAME, ERR_NAME_TAKEN. */
enum err naming_check_free(const struct governance *g, uint32_t account,
			   struct bytes name, struct err_text *text);
enum err naming_check(const struct governance *g, uint32_t account,
		      struct bytes name, struct err_text *text);
void naming_apply(struct governance *g, uint32_t account, struct bytes name);

/* ---- keys.c ---- */

/* Find the account whose current key this is. Fails with ERR_UNKNOWN_ACCOUNT or
 * ERR_KEY_REPLACED. */
enum err member_find_signing(const struct governance *g, uint32_t *account,
			     const struct public_key *key,
			     struct err_text *text);

/* Fails with ERR_KEY_IN_USE or ERR_KEY_RESERVED. Pass `has_reserved` if the
 * reservation is the caller's own. */
enum err member_check_new_key(const struct governance *g,
			      const struct public_key *key, bool has_reserved,
			      struct err_text *text);
/* Fails with ERR_KEY_FIXED if the account belongs to a node, or already has
 * `most` former keys. */
enum err member_check_rekey(const struct governance *g, uint32_t account,
			    uint32_t most, struct err_text *text);

/* Returns ERR_KEY_FIXED if the key's account cannot be used by a node. */
enum err member_check_node_key(const struct governance *g,
			       const struct public_key *key,
			       struct err_text *text);
/* Returns ERR_KEY_FIXED if the account must not declare itself as a node. */
enum err member_check_declare(const struct governance *g, uint32_t account,
			      struct err_text *text);
void member_set_key(struct governance *g, uint32_t account,
		    const struct public_key *key);

/* For a completed key replacement: whether a vote has since restored an even
 * earlier key of the account. */
bool member_key_was_revoked(const struct governance *g,
			    const struct register_act *a);

/* How many of the accounts have, or had, one of these keys. */
uint32_t member_count_seated(const struct governance *g, struct key_list seats,
			     const uint32_t *accounts, uint32_t count);

/* ---- replacements.c ---- */

/* Set the fields that version 9 adds to a replacement that is being
 * proposed. */
void replacement_classify(const struct governance *g, struct register_act *a);
/* Whether the act is a replacement that an objection or another change of key
 * has stopped. */
bool replacement_was_stopped(const struct register_act *a);
/* Whether it was proposed recently enough to be repeated as contested. */
bool replacement_is_recent(const struct governance *g,
			   const struct register_act *a);
/* Whether the act is a replacement that was executed from version 9 on, and
 * then undone. */
bool replacement_was_undone(const struct register_act *a);
/* The executed replacement that gave the account this key, or NULL. */
const struct register_act *replacement_to(const struct governance *g,
					  uint32_t account,
					  const struct public_key *key);
/* The latest replacement by registrars, guardians or the wallet that leads to
 * the account's current key, or NULL. */
const struct register_act *latest_recovery(const struct governance *g,
					   uint32_t account);
/* Whether the key's holder replaced it with a key of their own choice. */
bool key_was_given_up(const struct governance *g, uint32_t account,
		      const struct public_key *key);
/* Whether a recovery that is still in effect replaced the key. */
bool key_was_recovered(const struct governance *g, uint32_t account,
		       const struct public_key *key);
/* Whether only the key's holder has changed the account's key since. */
bool key_leads_to_current(const struct governance *g, uint32_t account,
			  const struct public_key *key);

/* ---- Effects of acts: invitations.c, replacements.c, removals.c ---- */

struct register_effect {
	/* Check whether the act could take effect at the given time. An act
	 * that is only being proposed has the number 0. */
	enum err (*check)(const struct governance *g,
			  const struct register_act *a, uint64_t time_ms,
			  struct err_text *text);
	void (*carry_out)(struct governance *g, struct register_act *a);
	void (*undo)(struct governance *g, const struct register_act *a);
};

extern const struct register_effect INVITE_EFFECT, WITHDRAW_EFFECT,
	REPLACE_EFFECT, REMOVE_EFFECT, LINK_EFFECT;

enum err accept_check(const struct governance *g, uint32_t account,
		      const struct payload_accept *p, struct err_text *text);
void accept_apply(struct governance *g, uint32_t account,
		  const struct payload_accept *p);
/* The latest acceptance of one of the act's links, or 0. */
uint64_t invite_last_joined_ms(const struct governance *g,
			       const struct register_act *a);
/* Whether overturning the executed invite or link act `a`, can affect this
 * account of the act. `appeal` is NULL until it has been submitted. */
bool uninvite_reaches(const struct governance *g, const struct register_act *a,
		      uint32_t account, const struct proposal *appeal);
/* Withdraw or exclude such an account, or remove its access. */
void uninvite_account(struct governance *g, const struct register_act *a,
		      uint32_t account, const struct proposal *appeal);
/* Check that overturning such an act would leave a voter. */
enum err uninvite_check(const struct governance *g,
			const struct register_act *a, struct err_text *text);

/* ERR_LAST_MEMBER if removing this number of voters would leave none. */
enum err removal_check_rest(const struct governance *g, uint32_t voters,
			    struct err_text *text);

/* ---- registrars.c ---- */

/* Have the registrars' record written. */
void registrars_changed(struct governance *g);
/* Move the seats whose key was replaced to the accounts' current keys, except
 * for seats that an act holds back. SPEC members 6.5. */
void registrars_follow_keys(struct governance *g);
enum err registrars_check_accounts(const struct governance *g,
				   const struct key_list *keys,
				   struct err_text *text);

/* ERR_UNAUTHORISED unless the account may propose or approve such an act. */
enum err register_check_say(const struct governance *g,
			    const struct register_act *a, uint32_t account,
			    struct err_text *text);
/* Append the account's approval, with the role in which it was given. */
void register_add_approval(const struct governance *g, struct register_act *a,
			   uint32_t account);
bool register_is_approved(const struct governance *g,
			  const struct register_act *a);
bool register_support_has_registrars(const struct register_support *s);
bool register_support_has_guardians(const struct register_support *s);

/* ---- acts.c ---- */

void register_fini(struct member_register *r);

/* Returns NULL if no act has this number. */
struct register_act *register_act_of(const struct governance *g,
				     uint32_t number);
const struct register_effect *register_effect_of(const struct register_act *a);

/* Append an act, taking ownership of its ground and keys. */
struct register_act *register_add(struct governance *g,
				  const struct register_act *like);
/* Complete the accounts' lists of executed replacements, after all acts have
 * been loaded. */
void register_list_old_undone(struct governance *g);

/* Set or clear the act's deadline according to its state and its appeals. */
void register_arm(struct governance *g, const struct register_act *a);

/* The one place where the state of an act changes. */
void register_become(struct governance *g, struct register_act *a,
		     enum register_state to, uint64_t due_ms);

/* It has one more approval. */
void register_consider(struct governance *g, struct register_act *a);

/* Move the act's running deadline after the halt in g->halt.
 * Returns false if the act has no such deadline. */
bool register_extend(struct governance *g, struct register_act *a);

/* False when no act is due. */
bool register_do_next_due(struct governance *g);

/* ---- requests.c ---- */

/* ERR_MEMBER_RATE if the act would exceed a quota of its author. */
enum err register_check_pace(const struct governance *g,
			     const struct register_act *a,
			     struct err_text *text);
/* Add a checked act, taking ownership of its ground and keys. */
void register_propose(struct governance *g, const struct register_act *draft);
enum err register_act_check(const struct governance *g,
			    const struct governance_context *ctx,
			    const struct payload_register_act *p,
			    struct err_text *text);
void register_act_apply(struct governance *g,
			const struct governance_context *ctx,
			const struct payload_register_act *p);
enum err register_approve_check(const struct governance *g, uint32_t account,
				uint32_t number, struct err_text *text);
void register_approve_apply(struct governance *g, uint32_t account,
			    uint32_t number);
enum err register_object_check(const struct governance *g, uint32_t account,
			       uint32_t number, struct err_text *text);
void register_object_apply(struct governance *g, uint32_t account,
			   uint32_t number);
enum err resign_check(const struct governance *g,
		      const struct governance_context *ctx,
		      struct err_text *text);
void resign_apply(struct governance *g, const struct governance_context *ctx);

/* ---- wallets.c ---- */

enum err wallet_recover_check(const struct governance *g,
			      const struct governance_context *ctx,
			      const struct payload_recover *p,
			      struct err_text *text);
void wallet_recover_apply(struct governance *g,
			  const struct governance_context *ctx,
			  const struct payload_recover *p);
/* Turn recovery by the wallet off, and make its pending replacement fail. */
void wallet_revoke(struct governance *g, uint32_t account);
/* Object to the wallet's pending replacement, if there is one. */
void wallet_object(struct governance *g, uint32_t account);

/* ---- appeals.c ---- */

/* The act against which these actions appeal, APPEAL_GENERAL or APPEAL_RESULT;
 * 0: none. */
uint32_t appeal_of(const struct action_list *actions);

/* Whether such an appeal is exempt from the limits on proposals. Only one
 * general appeal runs at a time, and a result has at most one appeal. */
bool appeal_has_own_slot(uint32_t appeals);

/* The running appeal against this act alone, or 0. */
uint32_t appeal_individual(const struct governance *g,
			   const struct register_act *a);

/* Whether the act with this number concerns the signer. False for 0. */
bool appeal_is_own(const struct governance *g,
		   const struct governance_context *ctx, uint32_t number);

/* Check an appeal, after its actions have been found executable. Returns ERR_OK
 * for a submission that is not an appeal. */
enum err appeal_check(const struct governance *g,
		      const struct governance_context *ctx,
		      const struct payload_submit *s, struct err_text *text);
/* Whether a member's own appeal gets more than one place in the queue of
 * appeals, because the member cannot have caused the act alone. */
bool appeal_is_guaranteed(const struct governance *g,
			  const struct governance_context *ctx,
			  uint32_t number);
void appeal_lodge(struct governance *g, const struct governance_context *ctx,
		  struct proposal *p);
/* Release the acts that an ended appeal has suspended. */
void appeal_ended(struct governance *g, const struct proposal *p);
/* Limit the quorum and the periods if `p` is a protected appeal. */
void appeal_adapt_rules(const struct governance *g, struct proposal *p);

/* A member's own appeal locks no deposit. */
bool appeal_is_free(const struct governance *g, const struct proposal *p);

enum err overturn_check(const struct governance *g, uint32_t number,
			struct err_text *text);
void overturn_apply(struct governance *g, uint32_t number);

/* ---- electorate.c ---- */

struct entry;

/* A count of the eligible accounts that is in progress. */
struct census {
	struct snapshot at;
	uint32_t next; /* account */
	struct power_sum total;
	uint32_t outside; /* of the total, those outside the base */
};

/* Refuse actions on the register that are combined with other decisions. */
enum err electorate_check(const struct governance *g, uint64_t time_ms,
			  const struct action_list *actions,
			  struct err_text *text);
/* The invitations that would be eligible if a vote on the actions opened now.
 * Linear in the number of acts, and in the accounts of unexpired invites. */
uint32_t electorate_invitations(const struct governance *g,
				const struct action_list *actions);
/* The value of `electorate_ms` for a proposal that is being submitted. */
uint64_t electorate_time(const struct governance *g, const struct entry *e);
/* The same for actions, with the probation counted back from `time_ms`. */
uint64_t electorate_time_of(const struct governance *g,
			    const struct action_list *actions,
			    uint64_t time_ms);
/* Compute the total of a snapshot of this block. Each call does a bounded
 * amount of work; returns true when the results are set. */
bool electorate_count_some(struct governance *g, const struct snapshot *s,
			   struct power_sum *total, uint32_t *outside);

#endif
