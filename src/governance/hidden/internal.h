/* The rules of hidden votes, as the rest of governance calls them. */
#ifndef BCAI_GOVERNANCE_HIDDEN_INTERNAL_H
#define BCAI_GOVERNANCE_HIDDEN_INTERNAL_H

#include "governance/hidden/form.h"
#include "governance/hidden/hidden.h"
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
/* The most candidates that an election can have. */
uint32_t privacy_options_max(const struct entry *e);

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
void hidden_expire(struct governance *g, struct entry *e);

/* ---- keygen.c ---- */

/* Begin an attempt with the trustees that have no fault, or expire. */
void keygen_begin(struct governance *g, struct entry *e);
void keygen_apply(struct governance *g, struct entry *e, struct trustee *t,
		  const struct payload_trustee *p);

/* ---- opening.c ---- */

/* Store the encryption of a ballot that has just been cast or replaced. */
void opening_keep(struct entry *e, const struct governance_ballot *held,
		  struct bytes field, uint32_t signer, const struct power *own);
void opening_apply_share(struct governance *g, struct entry *e,
			 struct trustee *t, struct bytes data);
/* Open the next ballot, and decide the vote after the last. */
void opening_next(struct governance *g, struct entry *e);

/* ---- load.c ---- */

/* Returns false if the record is corrupt or contradicts its proposal. */
bool hidden_load(struct governance *g, struct entry *e, struct bytes value);
/* Returns false if a record is missing. */
bool hidden_load_finish(const struct governance *g);

#endif
