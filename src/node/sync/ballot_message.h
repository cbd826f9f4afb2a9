/* A run of a closed vote's records as it goes over the wire: the place that was
 * asked for, then the records from there on. A request is the place alone. The
 * bytes: doc/spec/ledger.md, "Ballots of closed votes". */
#ifndef BCAI_NODE_SYNC_BALLOT_MESSAGE_H
#define BCAI_NODE_SYNC_BALLOT_MESSAGE_H

#include "db/ballot_index.h"

#define BALLOT_MESSAGE_PLACE_BYTES 9u
/* A piece ends with the record that brings it to this size, or with the vote.
 * Checking that much takes about a millisecond. */
#define BALLOT_MESSAGE_BYTES_FULL 24576u
#define BALLOT_MESSAGE_BYTES_MAX                                               \
	(BALLOT_MESSAGE_BYTES_FULL + 2u * LIMIT_REASON_BYTES)

void ballot_message_place_write(struct writer *w,
				const struct vote_place *place);
void ballot_message_place_read(struct reader *r, struct vote_place *out);
/* Add the store's records to a writer of BALLOT_MESSAGE_BYTES_MAX that holds
 * the place. Errors of ballot_index_each. */
enum err ballot_message_fill(struct writer *w, struct store *s,
			     struct vote_place from) MUST_USE;
/* False when it is no piece, or the visit was ended. */
bool ballot_message_each(struct bytes piece, vote_visit *visit,
			 void *context) MUST_USE;

#endif
