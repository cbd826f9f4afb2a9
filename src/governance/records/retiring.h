/* Removal of the texts of ended proposals from the state, as the last step of
 * governance_close_some(). The public interface is retired.h. */
#ifndef BCAI_GOVERNANCE_RECORDS_RETIRING_H
#define BCAI_GOVERNANCE_RECORDS_RETIRING_H

#include "governance/records/retired.h"

struct closing_host;
struct entry;

/* The data for a proposal's summary record. It is in memory from the start,
 * because the texts themselves cannot be read when they are retired. */
struct entry_texts {
	uint8_t *title; /* Owned. */
	size_t title_size;
	struct hash reason_hash;
	bool has_reason;
	bool retired; /* the state has the summary record */
};

void entry_texts_set_title(struct entry_texts *t, struct bytes title);
void entry_texts_set_reason(struct entry_texts *t, struct bytes reason);
void entry_texts_fini(struct entry_texts *t);

/* Note that the proposal's record was written, so it may have ended. */
void retiring_note(struct governance *g, const struct entry *e);
/* Retire what is due, for about `budget` microseconds. Returns true when
 * nothing is left. */
bool retiring_some(struct governance *g, const struct closing_host *host,
		   uint32_t budget);

/* Load a summary record, after all texts, actions and reasons. Returns false if
 * it is corrupt or does not match the proposal. */
bool texts_summary_load(struct entry *e, struct bytes value);
/* Call after loading. Returns false unless exactly the records that the
 * protocol version requires are retired. */
bool retiring_resume(struct governance *g);

#endif
