/* The stored history that the roll depends on. SPEC authority 2.2. */
#ifndef BCAI_GOVERNANCE_AUTHORITY_ROLL_STATE_H
#define BCAI_GOVERNANCE_AUTHORITY_ROLL_STATE_H

#include "base/bytes.h"
#include "base/error.h"
#include "governance/proposals/deadlines.h"

#define ROLL_HALTS_MAX 32U
/* The end of the founding period until the first invitation. */
#define ROLL_AWAITS_INVITE UINT64_MAX

struct governance;

struct roll_halt {
	uint64_t since_ms, length_ms;
};

struct roll_state {
	uint64_t protected_ms;	  /* when protection began; 0: it has not */
	uint64_t founding_end_ms; /* 0: there was no founding period */
	uint32_t founder;
	uint32_t halt_count;
	struct roll_halt halts[ROLL_HALTS_MAX]; /* oldest first */
	bool is_pending; /* the record is to be written */

	struct deadlines holds; /* `holds_roll_ms` of undecided appeals */
	uint64_t block_hold_ms; /* the earliest when this block began */
};

void roll_record_write(struct writer *w, const struct governance *g);
enum err roll_record_load(struct governance *g, struct reader *key,
			  struct bytes value, struct err_text *text);
/* Whether the loaded record fits the accounts. */
bool roll_record_fits(const struct governance *g);

#endif
