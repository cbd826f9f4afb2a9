/* Fuzz target for stored ballots. The record of a closed vote must re-encode to
 * the same bytes, a piece of a vote's ballots must never have an all-zero root,
 * and the ballots of a run or a page must be in ascending order. */
#include "base/assert.h"
#include "db/ballot_pages.h"
#include "db/ballot_root.h"
#include "node/sync/ballot_message.h"

#include <string.h>

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size);

static bool ascends(void *context, uint32_t account, struct bytes record)
{
	uint32_t *least = context;

	assert(account >= *least &&
	       record.size <= BALLOT_PAGES_RECORD_BYTES_MAX);
	*least = account + 1;
	return true;
}

static void read_packed(struct bytes value)
{
	const struct store_key keys[] = {
		key_numbered(BALLOT_PAGES_RUN, 1, 0),
		key_numbered(BALLOT_PAGES_PAGE, 2, BALLOT_PAGES_END)};
	struct store *s = store_new_memory();
	struct store_batch batch;
	const struct store_batch *list[] = {&batch};
	uint32_t least[2] = {0};
	enum err e;

	store_batch_init(&batch);
	for (size_t i = 0; i < 2; i++)
		blockstore_put(&batch, &keys[i], value.data, value.size);
	e = store_write(s, list, 1, false, NULL);
	assert(e == ERR_OK);
	e = ballot_pages_each_open(s, 1, ascends, &least[0]);
	assert(e == ballot_pages_each(s, 2, 0, ascends, &least[1]));
	assert(least[0] == least[1]);
	store_batch_fini(&batch);
	store_close(&s);
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
	const struct bytes input = {data, size};
	struct closed_vote vote = {.ballots = 2, .carried = 1};
	struct ballot_root *g = ballot_root_new(1, &vote);
	uint8_t again[256];
	struct writer w;

	if (ballot_message_each(input, ballot_root_add, g))
		assert(g->state == BALLOT_ROOT_PARTIAL);
	ballot_root_free(&g);
	if (size > 0)
		read_packed(input);
	if (closed_record_read(&vote, input) != ERR_OK)
		return 0;
	writer_init(&w, again, sizeof(again));
	closed_record_write(&w, &vote);
	assert(w.size == size && memcmp(again, data, size) == 0);
	return 0;
}
