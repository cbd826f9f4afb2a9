/* The minutes of a proposal: facts of its end that cannot be derived from a
 * later state. SPEC governance 21. */
#ifndef BCAI_GOVERNANCE_PROPOSALS_MINUTES_H
#define BCAI_GOVERNANCE_PROPOSALS_MINUTES_H

#include "governance/governance.h"

#define MINUTES_PROXIES_MAX 2000U

struct proxy {
	uint32_t principal;
	uint32_t holder; /* cast the principal's vote */
};

/* As stored under RECORD_MINUTES. People are account indices. */
struct minutes {
	uint64_t height; /* at which voting, or else the proposal, ended */
	bool has_ended;	 /* the fields up to `unusable` are final */
	uint8_t vetoes, vetoes_needed;
	uint32_t cancelled_by; /* signed the cancellation; or NO_ACCOUNT */
	uint8_t unusable_count;
	uint32_t unusable[LIMIT_COUNCIL]; /* their seat had a former key */
	bool lists_proxies; /* false if delegated votes are omitted */
	uint32_t proxy_count;
	struct proxy proxies[]; /* ascending by principal */
};

/* NULL while the proposal is open, and if it ended before PROTOCOL_MINUTES. */
const struct minutes *governance_minutes(const struct governance *g,
					 uint32_t number);

/* The account that cast the principal's vote, or NO_ACCOUNT. */
uint32_t minutes_holder_of(const struct minutes *m, uint32_t principal);

void minutes_record_write(struct writer *w, const struct minutes *m);
/* Returns NULL if the record is invalid or has an index of `accounts` or more.
 * The caller frees the result. */
struct minutes *minutes_record_read(struct bytes value, uint32_t accounts);

/* ---- For the governance module ---- */

struct carry_graph;
struct entry;

/* The votes that proxies carry in an open vote without a ballot of their own.
 * The caller frees the result. */
struct minutes *minutes_of_carried(const struct governance *g,
				   const struct entry *e);
/* The same for up to `count` votes that one account carries, or would carry by
 * voting now. */
struct minutes *minutes_of_holder(const struct entry *e,
				  const struct carry_graph *graph,
				  uint32_t holder, uint32_t count);
/* Call when voting ends, before its snapshot is released. */
void minutes_note_proxies(struct governance *g, struct entry *e);
/* Call when the proposal has reached a final state. */
void minutes_note_end(struct governance *g, struct entry *e);

#endif
