/* The encoding of an election ballot's marks, in transactions and records.
 *
 * Each mark is a u8 option, from 0, and a minimal LEB128 value from 1 to
 * 2^32 - 1. Options ascend, so a set of marks has one encoding. The rules of a
 * particular election are not checked here (marked.h). */
#ifndef BCAI_GOVERNANCE_VOTING_MARKS_H
#define BCAI_GOVERNANCE_VOTING_MARKS_H

#include "base/bytes.h"
#include "counting/count.h"

#define MARKS_BYTES_MAX (6 * (size_t)COUNT_OPTIONS_MAX)

struct marks {
	size_t count;
	struct count_mark list[COUNT_OPTIONS_MAX]; /* ascending by option */
};

/* Empty input has no marks. Fails with ERR_MALFORMED; `why` may be NULL. */
MUST_USE enum err marks_decode(struct marks *out, struct bytes encoded,
			       struct err_text *why);

/* Encode marks of any order into `buffer`, to which `out` then points. Marks
 * with the value 0 are omitted. Fails with ERR_MALFORMED if an option is
 * repeated or out of range. */
MUST_USE enum err marks_encode(struct bytes *out,
			       uint8_t buffer[MARKS_BYTES_MAX],
			       const struct count_mark *list, size_t count,
			       struct err_text *why);

/* The checks that need no state: marks, if there are any, must decode and
 * belong to CHOICE_FOR. Fails with ERR_MALFORMED. */
MUST_USE enum err marks_check_form(uint32_t choice, struct bytes encoded,
				   struct err_text *why);

#endif
