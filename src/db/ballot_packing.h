/* Conversion of the ledger's output into store writes. Many ballots for one
 * vote in one block are packed into runs, and a vote with runs is repacked into
 * pages when it closes (ballot_pages.h). All other records are stored under
 * their state keys. */
#ifndef BCAI_DB_BALLOT_PACKING_H
#define BCAI_DB_BALLOT_PACKING_H

#include "ledger/ledger.h"
#include "storage/store.h"

/* Minimum number of ballots for one vote in one block to form a run. */
#define BALLOT_PACKING_MIN 8u

struct ballot_packing;

/* `ledger` must have been loaded from `s`, and is borrowed. *out is set even
 * after an error. Errors of ballot_run_counts_read. */
enum err ballot_packing_new(struct ballot_packing **out, struct ledger *ledger,
			    struct store *s, struct err_text *text) MUST_USE;
/* Free and null. */
void ballot_packing_free(struct ballot_packing **p);

/* Call after ledger_block_begin. Returns the block's sink, which fills `to`. */
struct ledger_sink ballot_packing_begin(struct ballot_packing *p,
					struct store_batch *to);
/* Call after ledger_block_end, before `to` is written. */
void ballot_packing_end(struct ballot_packing *p);
/* Hand over the runs of a deferred vote whose closing block has ended. Returns
 * their number. */
uint32_t ballot_packing_take_runs(struct ballot_packing *p, uint32_t number);

/* Read a state record or a ballot of a closed vote; the caller frees *record.
 * While blocks are waiting to be written, the record may be missing or older
 * than the ledger's. Errors of ballot_pages_get. */
enum err ballot_packing_get(const struct ballot_packing *p, struct store *s,
			    uint8_t **record, size_t *size, struct bytes key,
			    uint64_t written_height) MUST_USE;

#endif
