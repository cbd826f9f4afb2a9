/* Proxies in secret votes. A shuffle cannot carry weights, so a delegate casts
 * a separate ballot for each member. SPEC hidden-votes 8. */
#ifndef BCAI_GOVERNANCE_HIDDEN_PROXY_BALLOTS_H
#define BCAI_GOVERNANCE_HIDDEN_PROXY_BALLOTS_H

#include "governance/authority/eligibility.h"

#define PROXY_NO_LIMIT UINT32_MAX

/* The account for which the signer casts a well-formed ballot. */
uint32_t ballot_voter(const struct ballot *b, uint32_t signer);

/* The most ballots of other members that one proxy can have in a secret vote
 * that has opened. */
uint32_t proxy_ballot_limit(const struct proposal *p);

/* A member whose ballot a proxy is entitled to cast. */
struct proxy_member {
	uint32_t account;
	uint32_t signer; /* of its ballot; NO_ACCOUNT if it has none */
	bool can_cast;
};

/* List the members that `proxy` represents in a secret vote during voting, in
 * ascending order. The limit goes to the first members without a ballot. The
 * caller frees the list. */
struct proxy_member *governance_proxy_mandates(const struct governance *g,
					       const struct proposal *p,
					       uint32_t proxy, uint32_t *count);
/* The same, but `can_cast` also requires that this key of the proxy may vote.
 */
struct proxy_member *
governance_proxy_members(const struct governance *g, const struct proposal *p,
			 uint32_t proxy, enum signing_key key, uint32_t *count);

/* Check that the signer may cast the ballot of another member. */
MUST_USE enum err proxy_check_ballot(const struct governance *g,
				     const struct proposal *p, uint32_t signer,
				     uint32_t member, struct err_text *text);
/* Check the limit of each vote, after all ballots have passed their checks. */
MUST_USE enum err proxy_check_limits(const struct governance *g,
				     uint32_t signer,
				     const struct payload_vote *v,
				     struct err_text *text);

#endif
