/* Ballots as a store holds them: each under its key in the state, or many in
 * one value (ADR 0021). For any thread.
 *
 *	o number(4) serial(4)	a run: ballots of an open vote, as they came
 *	n number(4) last(4)	a page: those of a closed vote, ascending, up to
 *				that account; its last page has BALLOT_PAGES_END
 *
 * Both hold entries of account(3) size(1) record. Of two records of one ballot
 * a page's counts, else that of the greater height. Every reader here fails as
 *store_scan does, and with ERR_DATA_DAMAGED. */
#ifndef BCAI_DB_BALLOT_PAGES_H
#define BCAI_DB_BALLOT_PAGES_H

#include "db/blockstore.h"

enum ballot_pages_key { BALLOT_PAGES_PAGE = 'n', BALLOT_PAGES_RUN = 'o' };
#define BALLOT_PAGES_END UINT32_MAX
/* Only what the state tree holds whole: memory then stands in for a run. */
#define BALLOT_PAGES_RECORD_BYTES_MAX (HASH_BYTES - 1u)
#define BALLOT_PAGES_ENTRY_BYTES_MAX  (4u + BALLOT_PAGES_RECORD_BYTES_MAX)

void ballot_pages_entry_write(struct writer *w, uint32_t account,
			      struct bytes record);
/* False at the end, and when the reader turns bad. */
bool ballot_pages_entry_read(struct reader *r, uint32_t *account,
			     struct bytes *record);

/* False ends the visit. */
typedef bool ballot_pages_visit(void *context, uint32_t account,
				struct bytes record);

/* The ballots of a vote that has runs, ascending. Takes about 35 bytes of
 * memory for each entry. */
enum err ballot_pages_each_open(struct store *s, uint32_t number,
				ballot_pages_visit *visit,
				void *context) MUST_USE;
/* Those of any other vote, from that account on. */
enum err ballot_pages_each(struct store *s, uint32_t number, uint32_t from,
			   ballot_pages_visit *visit, void *context) MUST_USE;
/* One of these; free *record. ERR_NOT_FOUND. */
enum err ballot_pages_get(struct store *s, uint8_t **record, size_t *size,
			  uint32_t number, uint32_t account) MUST_USE;
/* Add the removal of its pages, if it has any. */
enum err ballot_pages_drop_pages(struct store *s, struct store_batch *to,
				 uint32_t number) MUST_USE;

#endif
