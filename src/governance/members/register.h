/* Internal interface of the membership register, shared by this directory and
 * its parent.
 *
 * Call an apply function only after the matching check returned ERR_OK for the
 * same arguments, and within the block that governance_advance began. */
#ifndef BCAI_GOVERNANCE_MEMBERS_REGISTER_H
#define BCAI_GOVERNANCE_MEMBERS_REGISTER_H

#include "governance/members/form.h"
#include "governance/members/members.h"
#include "governance/payload.h"
#include "governance/proposals/deadlines.h"

struct register_entry {
	struct register_act act;
	uint32_t pending; /* 1 + index of its record to write */
};

struct member_register {
	struct register_entry **list; /* Owned; number n stands at [n - 1]. */
	uint32_t count, room;
	uint32_t newest_pending;
	struct deadlines deadlines; /* of pending acts that are not stayed */
	bool begun;		    /* the registrars have a record */
	bool registrars_pending;    /* which is to be written */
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

enum err guardians_check(const struct governance *g, uint32_t account,
			 const struct payload_guardians *p,
			 struct err_text *text);
void guardians_apply(struct governance *g, uint32_t account,
		     const struct payload_guardians *p);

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

/* ERR_KEY_IN_USE. */
enum err member_check_new_key(const struct governance *g,
			      const struct public_key *key,
			      struct err_text *text);

/* Returns ERR_KEY_FIXED if the key's account cannot be used by a node. */
enum err member_check_node_key(const struct governance *g,
			       const struct public_key *key,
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

/* ---- Effects of acts: invitations.c, keys.c, removals.c ---- */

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
	REPLACE_EFFECT, REMOVE_EFFECT;

enum err accept_check(const struct governance *g, uint32_t account,
		      const struct payload_accept *p, struct err_text *text);
void accept_apply(struct governance *g, uint32_t account,
		  const struct payload_accept *p);

/* ERR_LAST_MEMBER when only the `count` accounts from `first` on can vote. */
enum err removal_check_rest(const struct governance *g, uint32_t first,
			    uint32_t count, struct err_text *text);

/* ---- registrars.c ---- */

/* Have the registrars' record written. */
void registrars_changed(struct governance *g);
enum err registrars_check_accounts(const struct governance *g,
				   const struct key_list *keys,
				   struct err_text *text);

/* ERR_UNAUTHORISED unless the account may propose or approve such an act. */
enum err register_check_say(const struct governance *g,
			    const struct register_act *a, uint32_t account,
			    struct err_text *text);
bool register_is_approved(const struct governance *g,
			  const struct register_act *a);

/* ---- acts.c ---- */

void register_fini(struct member_register *r);

/* Returns NULL if no act has this number. */
struct register_act *register_act_of(const struct governance *g,
				     uint32_t number);
const struct register_effect *register_effect_of(const struct register_act *a);

/* Append an act, taking ownership of its ground and keys. */
struct register_act *register_add(struct governance *g,
				  const struct register_act *like);

/* Set or clear the act's deadline according to its state and its appeals. */
void register_arm(struct governance *g, const struct register_act *a);

/* The one place where the state of an act changes. */
void register_become(struct governance *g, struct register_act *a,
		     enum register_state to, uint64_t due_ms);

/* It has one more approval. */
void register_consider(struct governance *g, struct register_act *a);

/* False when no act is due. */
bool register_do_next_due(struct governance *g);

/* ---- requests.c ---- */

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

/* ---- appeals.c ---- */

/* The act against which these actions appeal; 0: none. */
uint32_t appeal_of(const struct action_list *actions);

/* Whether the act with this number concerns the signer. False for 0. */
bool appeal_is_own(const struct governance *g,
		   const struct governance_context *ctx, uint32_t number);

/* Check an appeal, after its actions have been found executable. Returns ERR_OK
 * for a submission that is not an appeal. */
enum err appeal_check(const struct governance *g,
		      const struct governance_context *ctx,
		      const struct payload_submit *s, struct err_text *text);
void appeal_lodge(struct governance *g, const struct governance_context *ctx,
		  const struct proposal *p);

/* A member's own appeal locks no deposit. */
bool appeal_is_free(const struct governance *g, const struct proposal *p);

enum err overturn_check(const struct governance *g, uint32_t number,
			struct err_text *text);
void overturn_apply(struct governance *g, uint32_t number);

#endif
