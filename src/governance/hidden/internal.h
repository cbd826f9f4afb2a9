/* The rules of hidden votes, as the rest of governance calls them. */
#ifndef BCAI_GOVERNANCE_HIDDEN_INTERNAL_H
#define BCAI_GOVERNANCE_HIDDEN_INTERNAL_H

#include "governance/hidden/secret.h"
#include "governance/internal.h"

/* The units of trustee.work_per_ms that opening one ballot costs. */
#define OPENING_WORK 2U

/* ---- privacy.c ---- */

/* Whether a proposal with these valid contents may have the mode. */
enum err privacy_check(const struct governance *g, uint32_t type,
		       uint32_t privacy, const struct action_list *actions,
		       struct err_text *text);
/* Whether a well-formed ballot fits the mode and the key of its proposal. */
enum err privacy_check_ballot(const struct proposal *p, uint32_t signer,
			      const struct ballot *b, struct err_text *text);
/* Whether the vote is secret and has too many eligible members. */
bool privacy_is_too_large(uint32_t privacy, uint32_t members);
/* The most candidates that an election can have. */
uint32_t privacy_options_max(const struct entry *e);

/* ---- proxy_ballots.c ---- */

/* The ballot's own account, unless a proxy cast it. */
uint32_t ballot_signer(const struct entry *e,
		       const struct governance_ballot *held);

/* ---- trustees.c ---- */

/* Checks the sender, the step and the size, but no proof, because it also runs
 * before the signature is verified. */
enum err trustee_check(const struct governance *g, uint32_t sender,
		       const struct payload_trustee *p, struct err_text *text);
/* A false message is accepted, and bars its sender. */
void trustee_apply(struct governance *g, uint32_t sender,
		   const struct payload_trustee *p);
void trustees_choose(const struct governance *g, struct hidden_vote *v);
/* The trustees whose last message is `sent` or a later one. */
uint32_t trustees_with(const struct hidden_vote *v, enum trustee_sent sent);
void trustee_blame(struct governance *g, struct entry *e, struct trustee *t,
		   enum trustee_fault fault);

/* ---- lost_seed.c ---- */

enum err lost_seed_check(const struct hidden_vote *v, const struct trustee *t,
			 const struct payload_trustee *p,
			 struct err_text *text);
void lost_seed_apply(struct governance *g, struct entry *e, struct trustee *t);

/* ---- schedule.c ---- */

/* Enter a phase, or stay in it with a new deadline; 0 is no deadline. */
void hidden_enter(struct governance *g, struct entry *e,
		  enum hidden_phase phase, uint64_t deadline_ms);
/* Register the vote's deadline or its work with the schedule. */
void hidden_enlist(struct governance *g, const struct entry *e);
/* The time of the block plus a parameter. */
uint64_t hidden_after(const struct governance *g, enum param_global period);
void hidden_report(struct governance *g, const struct entry *e,
		   enum trustee_event what, uint32_t account);
/* The units of trustee.work_per_ms for the next row; 0 if there is no work. */
uint32_t hidden_row_work(const struct hidden_vote *v);
void hidden_expire(struct governance *g, struct entry *e);

/* ---- keygen.c ---- */

/* Begin an attempt with the trustees that have no fault, or expire. */
void keygen_begin(struct governance *g, struct entry *e);
void keygen_apply(struct governance *g, struct entry *e, struct trustee *t,
		  const struct payload_trustee *p);

/* ---- opening.c ---- */

/* Store the encryption of a ballot that has just been cast or replaced. */
void opening_keep(struct entry *e, const struct governance_ballot *held,
		  struct bytes field, uint32_t signer, const struct power *own,
		  bool is_first);
void opening_apply_share(struct governance *g, struct entry *e,
			 struct trustee *t, struct bytes data);
/* Draw an election's tie order, and enter HIDDEN_OPENING. */
void opening_begin(struct governance *g, struct entry *e,
		   struct group_point tie);
/* Open the next ballot, and decide the vote after the last. */
void opening_next(struct governance *g, struct entry *e);

/* ---- steps.c ---- */

/* The trustee of the current turn, or NULL. */
struct trustee *steps_holder(struct hidden_vote *v);
/* Voting has ended. */
void steps_enqueue(struct governance *g, struct entry *e);
/* Clear the progress of the current turn. */
void steps_forget(struct mix *m);
/* Forget the current turn. Then await another turn, begin the opening after the
 * last step, or expire. */
void steps_release(struct governance *g, struct entry *e);
void steps_abandon(struct governance *g, struct entry *e);
/* For a well-formed head or part. */
enum err steps_check(const struct hidden_vote *v, const struct trustee *t,
		     const struct payload_trustee *p, struct err_text *text);
void steps_apply(struct governance *g, struct entry *e, struct trustee *t,
		 const struct payload_trustee *p);

/* ---- mixing.c ---- */

struct marked_ballot;

/* In HIDDEN_VERIFYING or HIDDEN_OPENING. */
uint32_t mixing_row_work(const struct hidden_vote *v);
/* Before a shuffle's first row, and in the same block, mixing_hash_some must be
 * called until it returns true. */
bool mixing_needs_hashing(const struct hidden_vote *v);
bool mixing_hash_some(struct entry *e);
/* Verify or open the next row. */
void mixing_next(struct governance *g, struct entry *e);
/* These need all decryptions. */
void mixing_find_weights(struct entry *e);
void mixing_begin_opening(struct governance *g, struct entry *e);
/* Add a plaintext to `parts.tally`. Returns true if it is spoiled. */
bool mixing_tally(struct entry *e, const struct plaintext *plaintext);
/* Like governance_marked_ballot, for a plaintext of a vote in `counting`. */
bool mixing_marked_ballot(const struct governance *g, struct marked_ballot *out,
			  uint32_t number, uint32_t row);

/* ---- parts.c ---- */

/* Derived from the state while a turn is verified. All zeros otherwise. */
struct verifier {
	struct ciphertext *input; /* Owned. */
	struct vote_context vote;
	struct group_point share_key;
	struct shuffle_hashing hashing;
};

struct parts {
	void *rows[SECRET_ROW_LISTS]; /* Owned; by step. */
	uint64_t
		stored[SECRET_ROW_LISTS]; /* a bit for each part in the state */
	uint32_t pending[SECRET_ROW_LISTS * TRUSTEE_PARTS_MAX];
	/* Computed as parts arrive, so that closing does not read them all. */
	struct hash hashes[SECRET_ROW_LISTS * TRUSTEE_PARTS_MAX];
	struct verifier verifier;
	struct group_scalar weights[DKG_THRESHOLD_MAX]; /* of the decryptions */
	struct tally tally; /* of the plaintexts so far */
	uint8_t *summary;   /* Owned; the record RECORD_PART_HASHES. */
};

void parts_begin(struct entry *e);
void parts_free(struct entry *e);
/* The pairs that the current step shuffles or decrypts. The caller frees them.
 */
struct ciphertext *parts_input(const struct entry *e);
/* Store rows of the current step, which lie within one part. */
void parts_put(struct governance *g, struct entry *e, uint32_t first,
	       struct bytes rows);
void parts_flush(struct writer *w, struct entry *e, uint32_t index);
/* Retire or delete one part. Call with 0, 1, 2 and so on, until it has written
 * the summary and returns true. */
bool parts_close_one(struct entry *e, uint32_t at,
		     const struct closing_host *host);
/* These return false if a record is corrupt or missing. */
bool parts_load(struct entry *e, uint32_t index, struct bytes value);
bool parts_load_hashes(struct entry *e, struct bytes value);
bool parts_load_finish(struct entry *e);

/* ---- load.c ---- */

/* Returns false if the record is corrupt or contradicts its proposal. */
bool hidden_load(struct governance *g, struct entry *e, struct bytes value);
/* Returns false if a record is missing. */
bool hidden_load_finish(struct governance *g);

#endif
