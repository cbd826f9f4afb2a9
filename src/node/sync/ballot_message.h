/* The wire format for records of a closed vote. A request is a position (struct
 * vote_place). A response, called a piece, repeats the position and lists the
 * records from there on. See doc/spec/ledger.md, "Ballots of closed votes". */
#ifndef BCAI_NODE_SYNC_BALLOT_MESSAGE_H
#define BCAI_NODE_SYNC_BALLOT_MESSAGE_H

#include "db/ballot_index.h"
#include "governance/voting/marks.h"

#define BALLOT_MESSAGE_PLACE_BYTES 9u
/* A piece ends with the record that reaches this size, or with the vote's last
 * record. Verifying a full piece takes about a millisecond. */
#define BALLOT_MESSAGE_BYTES_FULL 24576u
#define BALLOT_MESSAGE_BYTES_MAX                                               \
	(BALLOT_MESSAGE_BYTES_FULL + 2u * LIMIT_REASON_BYTES + MARKS_BYTES_MAX)

void ballot_message_place_write(struct writer *w,
				const struct vote_place *place);
void ballot_message_place_read(struct reader *r, struct vote_place *out);
/* Append stored records to a writer of BALLOT_MESSAGE_BYTES_MAX bytes that
 * already contains the position. Returns errors of ballot_index_each(). */
enum err ballot_message_fill(struct writer *w, struct store *s,
			     struct vote_place from) MUST_USE;
/* Visit each record. Returns false if the piece is malformed or `visit` stopped
 * the iteration. */
bool ballot_message_each(struct bytes piece, vote_visit *visit,
			 void *context) MUST_USE;

#endif
