/* Accounts for node keys in a one-member-one-vote network. SPEC members 7.6.
 *
 * Only accounts send transactions, and such a network has no transfer that
 * could create one. A member therefore sponsors the node's account, which has
 * no stake and thus no vote. */
#ifndef BCAI_GOVERNANCE_SPONSOR_H
#define BCAI_GOVERNANCE_SPONSOR_H

#include "governance/governance.h"
#include "governance/payload.h"

/* The digest that a node key signs to consent to its account. */
void sponsor_proof_digest(struct hash *out, const struct hash *genesis,
			  const struct public_key *node);

enum err sponsor_check(const struct governance *g, uint32_t sender,
		       const struct payload_sponsor *s,
		       struct err_text *text) MUST_USE;
void sponsor_apply(struct governance *g, const struct governance_context *ctx,
		   const struct payload_sponsor *s);

/* Restrict a sponsored account that is not a validator to the transactions of a
 * node, so that it cannot, for example, occupy a name. */
enum err sponsor_check_sender(const struct governance *g, uint32_t sender,
			      const struct payload *p,
			      struct err_text *text) MUST_USE;

#endif
