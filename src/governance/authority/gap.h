/* Gaps: periods whose blocks were lost when the only validator was restored.
 * proposals/halt.c restarts the running periods. SPEC authority 4.1. */
#ifndef BCAI_GOVERNANCE_AUTHORITY_GAP_H
#define BCAI_GOVERNANCE_AUTHORITY_GAP_H

#include "base/bytes.h"
#include "base/error.h"

struct entry;
struct governance;
struct proposal;

/* All zeros if there is no gap. */
struct history_gap {
	uint64_t from_ms;  /* of the last block that survived */
	uint64_t until_ms; /* of the first block after the restore */
};

/* The record RECORD_GAP. */
struct gap_state {
	struct history_gap last;
	uint64_t probation_from_ms; /* later changes were then on probation */
	/* The end of the last gap that may hide withdrawals, or 0. */
	uint64_t long_until_ms;
	bool is_pending;
};

/* Call after governance_note_gap, if the next block records lost history. */
void gap_begin(struct governance *g, struct history_gap gap);
struct history_gap gap_last(const struct governance *g);
/* Like gap_last, for a RECORD_GAP outside a ledger. */
struct history_gap gap_of_record(struct bytes record);
/* Whether the proposal was submitted before the gap, and could take ballots or
 * candidacies during it. */
bool gap_affects(struct history_gap gap, const struct proposal *p);
/* For a report on an affected proposal. Borrowed until the next block. */
struct bytes gap_title(const struct governance *g, uint32_t number);

/* ---- Internal to governance ---- */

/* Mark an affected proposal, before the halt moves its dates. */
void gap_mark(struct governance *g, struct entry *e);
/* The full period of an open vote, and of nominations or shortlisting. */
uint64_t gap_voting_ms(const struct governance *g, const struct proposal *p);
uint64_t gap_nominations_ms(const struct governance *g,
			    const struct proposal *p);

void gap_record_write(struct writer *w, const struct governance *g);
enum err gap_record_load(struct governance *g, struct reader *key,
			 struct bytes value, struct err_text *text);

#endif
