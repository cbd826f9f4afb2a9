/* What a ledger emits, on its way into a write: ballots that come in crowds
 * become runs, and a vote with runs becomes pages when it closes
 * (ballot_pages.h). Everything else goes under its key in the state. */
#ifndef BCAI_DB_BALLOT_PACKING_H
#define BCAI_DB_BALLOT_PACKING_H

#include "ledger/ledger.h"
#include "storage/store.h"

/* So many ballots of one vote in one block are a crowd. */
#define BALLOT_PACKING_MIN 8u

struct ballot_packing;

/* For the ledger that was loaded from this store; it is borrowed. *out is set
 * also after an error, one of ballot_run_counts_read. */
enum err ballot_packing_new(struct ballot_packing **out, struct ledger *ledger,
			    struct store *s, struct err_text *text) MUST_USE;
/* Free and null. */
void ballot_packing_free(struct ballot_packing **p);

/* Behind ledger_block_begin: the sink of that block, which fills `to`. */
struct ledger_sink ballot_packing_begin(struct ballot_packing *p,
					struct store_batch *to);
/* Behind ledger_block_end, before `to` is written. */
void ballot_packing_end(struct ballot_packing *p);

/* A record of the state or a ballot of a closed vote; free *record. While
 * blocks are not written it may be an older one than the ledger has, or none.
 * Errors of ballot_pages_get. */
enum err ballot_packing_get(const struct ballot_packing *p, struct store *s,
			    uint8_t **record, size_t *size, struct bytes key,
			    uint64_t written_height) MUST_USE;

#endif
