/* A run of a closed vote's records as it goes over the wire: the place that was
 * asked for, then the records from there on. A request is the place alone. The
 * bytes: doc/spec/ledger.md, "Ballots of closed votes". */
#ifndef BCAI_NODE_BALLOTS_PIECE_H
#define BCAI_NODE_BALLOTS_PIECE_H

#include "db/ballot_index.h"

#define PIECE_PLACE_BYTES 9u
/* A piece ends with the record that brings it to this size, or with the vote.
 * Checking that much takes about a millisecond. */
#define PIECE_BYTES_FULL 24576u
#define PIECE_BYTES_MAX	 (PIECE_BYTES_FULL + 2u * LIMIT_REASON_BYTES)

void piece_place_write(struct writer *w, const struct vote_place *place);
void piece_place_read(struct reader *r, struct vote_place *out);
/* Add the store's records to a writer of PIECE_BYTES_MAX that holds the place.
 * Errors of shelf_each. */
enum err piece_fill(struct writer *w, struct store *s,
		    struct vote_place from) MUST_USE;
/* False when it is no piece, or the visit was ended. */
bool piece_each(struct bytes piece, vote_visit *visit, void *context) MUST_USE;

#endif
