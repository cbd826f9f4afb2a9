/* Canonical byte encoding of the result of a count (SPEC counting 11). */
#ifndef BCAI_COUNTING_ENCODING_H
#define BCAI_COUNTING_ENCODING_H

#include "base/bytes.h"
#include "counting/count.h"

/* The longest encoding for n options. At most n + 1 rounds have votes, which
 * are below 2^91 and take 13 bytes each. A pairwise table is smaller. */
#define COUNT_RESULT_BYTES(n) (((size_t)(n) + 1) * (13 * (size_t)(n) + 256))

void count_result_write(struct writer *w, const struct count_result *result,
			uint32_t options);

/* Decode the result of a count with `options` options. After ERR_OK, release it
 * with count_result_fini(). Fails with ERR_DATA_DAMAGED. */
MUST_USE enum err count_result_read(struct count_result *out, uint32_t options,
				    struct bytes encoded);
void count_result_fini(struct count_result *decoded);

/* A list of distinct options. The reader turns bad for any other list. */
void count_list_write(struct writer *w, const struct count_list *list);
void count_list_read(struct reader *r, struct count_list *out,
		     uint32_t options);
/* Whether the entries are distinct and below `options`. */
bool count_list_is_valid(const struct count_list *list, uint32_t options);

#endif
