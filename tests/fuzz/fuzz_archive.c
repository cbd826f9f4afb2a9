/* Fuzz target for archive messages and block ranges. A block range is prefixed
 * with a genesis hash and verified against a network whose single validator
 * signs anything. An accepted range must be accepted with the same contents
 * after it is served again. */
#include "base/assert.h"
#include "node/archive/block_range.h"
#include "node/archive/response.h"

#include <stdlib.h>
#include <string.h>

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size);

static const struct archive_question FROM_ONE = {
	.topic = ARCHIVE_EXCERPT, .height = 1, .count = ARCHIVE_BLOCKS_MAX};

static bool always(void *context, const struct public_key *key,
		   const void *bytes, size_t size,
		   const struct signature *signature)
{
	(void)context;
	(void)key;
	(void)bytes;
	(void)size;
	(void)signature;
	return true;
}

static void message(struct bytes raw)
{
	struct archive_places places;
	struct archive_message m;
	struct writer w;

	writer_init(&w, mem_alloc(raw.size + 1), raw.size);
	if (archive_request_read(&m, raw)) {
		archive_request_write(&w, &m);
	} else if (archive_answer_read(&m, raw)) {
		archive_answer_write(&w, &m);
		if (archive_places_read(&places, &m.question, m.piece))
			assert(m.piece.size ==
			       (size_t)places.count * (HASH_BYTES + 8));
	}
	assert(!w.bad &&
	       (w.size == 0 || memcmp(w.data, raw.data, raw.size) == 0));
	free(w.data);
}

static void serve_again(const struct block_range *x,
			const struct block_range_trust *trust)
{
	struct archive_question q = FROM_ONE;
	struct block_range again;
	struct archive_response d;

	q.count = (uint8_t)x->last;
	assert(archive_response_make(&d, x->store, &q, NULL, NULL) == ERR_OK);
	assert(block_range_check(&again, trust, &q,
				 (struct bytes){d.w.data, d.w.size},
				 NULL) == ERR_OK);
	assert(again.last < x->last || hash_equal(&again.witness, &x->witness));
	block_range_fini(&again);
	free(d.w.data);
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
	const struct voter founder = {.key = {{5}}, .weight = 1};
	struct block_range_trust trust = {.verify = always};
	struct block_range x;
	struct bytes raw;

	message((struct bytes){data, size});
	if (size < HASH_BYTES)
		return 0;
	memcpy(trust.genesis.b, data, HASH_BYTES);
	raw = (struct bytes){data + HASH_BYTES, size - HASH_BYTES};
	assert(electorate_init(&trust.of_blocks, 0, &founder, 1) == ERR_OK);
	trust.of_checkpoint = trust.of_blocks;
	trust.seals = store_new_memory();
	/* Serving a certified range would need all blocks below its
	 * checkpoint. */
	if (!block_range_check(&x, &trust, &FROM_ONE, raw, NULL) &&
	    !x.certified)
		serve_again(&x, &trust);
	block_range_fini(&x);
	if (!block_range_check_checkpoint(&x, &trust, raw, NULL))
		assert(raw.size <= CHECKPOINT_CERTIFICATE_BYTES_MAX);
	block_range_fini(&x);
	store_close(&trust.seals);
	return 0;
}
