/* The record of the sign log that holds a small payload: a block that is not
 * final, and batches that it lists (SPEC consensus 11). Bytes alone; when one
 * is written and read is in writeahead.h.
 *
 *    1  128, which no record of consensus begins with
 *    8  seed of the mask
 * and masked:
 *    8  height of the last block that the store had
 *    4  length, and the block as the store has it: header, references
 * and to the end, for each batch:
 *   44  its reference
 *    4  length, and the batch
 *
 * Voters choose the bytes of a batch. Bare, they could pass for a record behind
 * a torn one, which makes a power cut look like damage. */
#ifndef BCAI_NODE_DRIVER_PAYLOAD_RECORD_H
#define BCAI_NODE_DRIVER_PAYLOAD_RECORD_H

#include "consensus/block.h"
#include "ledger/batch.h"
#include "storage/signlog.h"

#define PAYLOAD_RECORD_BATCHES 128u

struct payload_record {
	uint64_t seed; /* that no voter knows */
	uint64_t height;
	struct bytes block;
	struct {
		struct batch_ref ref;
		struct bytes raw;
	} batches[PAYLOAD_RECORD_BATCHES];
	uint32_t batch_count;
};

/* Its size; 0: it does not fit. */
size_t payload_record_write(uint8_t out[SIGNLOG_PAYLOAD_MAX],
			    const struct payload_record *p);

/* False for anything else. *out points into `room`; its block has a header at
 * least. */
bool payload_record_read(struct payload_record *out,
			 uint8_t room[SIGNLOG_PAYLOAD_MAX],
			 struct bytes record);

/* By its first byte alone. */
bool payload_record_is(struct bytes record);

#endif
