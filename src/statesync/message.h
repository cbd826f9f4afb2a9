/* The requests and responses of state sync. SPEC snapshots 3. */
#ifndef BCAI_STATESYNC_MESSAGE_H
#define BCAI_STATESYNC_MESSAGE_H

#include "base/bytes.h"

enum snapshot_topic {
	SNAPSHOT_OFFER = 1,
	SNAPSHOT_EPOCHS = 2,
	SNAPSHOT_HEAD = 3,
	SNAPSHOT_CHUNK = 4,
	SNAPSHOT_CHECKPOINT = 5,
	SNAPSHOT_HEADERS = 6,
	SNAPSHOT_ANCHOR_PAGE = 7,
};

enum snapshot_status {
	SNAPSHOT_HERE = 0,
	SNAPSHOT_LATER = 1,
	SNAPSHOT_NONE = 2,
};

/* A request. The response repeats it, followed by a status and the data. */
struct snapshot_question {
	uint8_t topic;
	uint64_t number; /* a height, an epoch or a page */
	uint32_t index;	 /* of a chunk, or of a part of the head */
};
#define SNAPSHOT_QUESTION_BYTES 13u

static inline void snapshot_question_write(struct writer *w,
					   const struct snapshot_question *q)
{
	write_u8(w, q->topic);
	write_u64(w, q->number);
	write_u32(w, q->index);
}

static inline void snapshot_question_read(struct reader *r,
					  struct snapshot_question *q)
{
	q->topic = read_u8(r);
	q->number = read_u64(r);
	q->index = read_u32(r);
}

#endif
