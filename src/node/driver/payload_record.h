/* The format of the sign log record that stores a small payload: an unfinalised
 * block and batches that it lists (SPEC consensus 11). writeahead.h describes
 * when the record is written and read.
 *
 *    1  128, a first byte that no consensus record has
 *    8  seed of the mask
 * then, masked:
 *    8  height of the last block in the store
 *    4  length, then the block in store format: header, references
 * then, masked, for each batch up to the end:
 *   44  batch reference
 *    4  length, then the batch
 *
 * The mask is needed because users choose the bytes of a batch. Unmasked, they
 * could resemble a valid record after a torn write, and a power failure would
 * be mistaken for corruption. */
#ifndef BCAI_NODE_DRIVER_PAYLOAD_RECORD_H
#define BCAI_NODE_DRIVER_PAYLOAD_RECORD_H

#include "consensus/block.h"
#include "ledger/batch.h"
#include "storage/signlog.h"

#define PAYLOAD_RECORD_BATCHES 128u

struct payload_record {
	uint64_t seed; /* unknown to users */
	uint64_t height;
	struct bytes block;
	struct {
		struct batch_ref ref;
		struct bytes raw;
	} batches[PAYLOAD_RECORD_BATCHES];
	uint32_t batch_count;
};

/* Encode a record. Returns its size, or 0 if it does not fit. */
size_t payload_record_write(uint8_t out[SIGNLOG_PAYLOAD_MAX],
			    const struct payload_record *p);

/* Decode a record; returns false if it is not a valid payload record. *out
 * points into `room`, and its block is at least as long as a header. */
bool payload_record_read(struct payload_record *out,
			 uint8_t room[SIGNLOG_PAYLOAD_MAX],
			 struct bytes record);

/* True if the first byte marks a payload record. */
bool payload_record_is(struct bytes record);

#endif
