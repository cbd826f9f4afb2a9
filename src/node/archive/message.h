/* The requests and responses of the archive protocol. SPEC archive 1. Performs
 * no I/O. */
#ifndef BCAI_NODE_ARCHIVE_MESSAGE_H
#define BCAI_NODE_ARCHIVE_MESSAGE_H

#include "base/bytes.h"
#include "crypto/hash.h"

#define ARCHIVE_QUESTION_BYTES (1 + 8 + 1 + HASH_BYTES + 2)
#define ARCHIVE_HEAD_BYTES     (ARCHIVE_QUESTION_BYTES + 4 + 1 + 4)
#define ARCHIVE_PIECE_BYTES    ((size_t)512 * 1024)
#define ARCHIVE_DOCUMENT_BYTES ((size_t)32 * 1024 * 1024)
#define ARCHIVE_BLOCKS_MAX     64u
#define ARCHIVE_PLACES_MAX     8u
#define ARCHIVE_DIGITS	       (HASH_HEX_BYTES - 1)

enum archive_topic {
	ARCHIVE_EXCERPT = 1,
	ARCHIVE_WITNESS = 2,
	ARCHIVE_CHECKPOINT = 3,
	ARCHIVE_PLACES = 4,
};

enum archive_status {
	ARCHIVE_HERE = 0,
	ARCHIVE_LATER = 1,
	ARCHIVE_NONE = 2,
};

struct archive_question {
	uint8_t topic;
	uint64_t height;      /* the first; for ARCHIVE_PLACES the last */
	uint8_t count;	      /* of blocks */
	struct hash id;	      /* zeros except for the known digits */
	uint8_t begins, ends; /* known leading and trailing hex digits */
};

/* A response. A request has only `question` and `offset`. */
struct archive_message {
	struct archive_question question;
	uint32_t offset;
	uint8_t status;
	uint32_t total;	    /* bytes of the document */
	struct bytes piece; /* Lent. */
};

/* The location of a transaction. */
struct archive_place {
	struct hash id;
	uint64_t height;
};

struct archive_places {
	struct archive_place list[ARCHIVE_PLACES_MAX];
	uint32_t count;
};

bool archive_question_equal(const struct archive_question *a,
			    const struct archive_question *b);
/* Search for IDs with this hex prefix and suffix. Returns false if they
 * conflict. */
bool archive_question_set_id(struct archive_question *q, const char *begins,
			     const char *ends);
bool archive_id_begins(const struct archive_question *q, const struct hash *id);
bool archive_id_fits(const struct archive_question *q, const struct hash *id);

void archive_request_write(struct writer *w, const struct archive_message *m);
void archive_answer_write(struct writer *w, const struct archive_message *m);
/* These return false for a message that no correct node sends. */
bool archive_request_read(struct archive_message *m, struct bytes body);
bool archive_answer_read(struct archive_message *m, struct bytes body);
bool archive_places_read(struct archive_places *out,
			 const struct archive_question *q, struct bytes raw);
/* The size of the piece at m->offset, which must be within m->total. */
size_t archive_piece_size(const struct archive_message *m);

#endif
