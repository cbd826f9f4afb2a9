/* Fuzz target for state sync: the head of a state snapshot, a chunk, and a
 * checkpoint sent to a joining node. Accepted records must re-encode to the
 * same bytes. */
#include "base/assert.h"
#include "ledger/snapshot.h"
#include "statesync/epoch_proofs.h"

#include <stdlib.h>
#include <string.h>

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size);

struct again {
	struct snapshot_cutter *cutter;
	struct writer w;
};

static bool write_again(void *context, struct bytes key, struct bytes record)
{
	struct again *a = context;

	return snapshot_cutter_add(a->cutter, &a->w, key, record);
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
	const struct bytes raw = {data, size};
	const struct subtree other = {.size = size};
	struct again a = {.cutter = snapshot_cutter_new(2048)};
	struct shown_checkpoint shown;
	struct snapshot_head *head;

	if (snapshot_head_read(&head, &other.hash, raw, NULL) == ERR_OK)
		snapshot_head_free(&head);
	if (shown_checkpoint_read(&shown, raw))
		assert(shown.raw.size < size);
	assert(!snapshot_chunk_holds(&other, raw));
	writer_init(&a.w, mem_alloc(size + 1), size);
	if (size > 0 && snapshot_chunk_each(raw, write_again, &a))
		assert(a.w.size == size && memcmp(a.w.data, data, size) == 0);
	free(a.w.data);
	snapshot_cutter_free(&a.cutter);
	return 0;
}
