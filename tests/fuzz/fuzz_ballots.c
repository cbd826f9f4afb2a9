/* Any bytes as the record of a closed vote, which is written as it was read,
 * and as a piece of a vote's ballots, which never has a root of zeros. */
#include "base/assert.h"
#include "node/ballots/gather.h"
#include "node/ballots/piece.h"

#include <string.h>

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size);

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
	const struct bytes input = {data, size};
	struct closed_vote vote = {.ballots = 2, .carried = 1};
	struct gather *g = gather_new(1, &vote);
	uint8_t again[256];
	struct writer w;

	if (piece_each(input, gather_add, g))
		assert(g->state == GATHER_MORE);
	gather_free(&g);
	if (closed_record_read(&vote, input) != ERR_OK)
		return 0;
	writer_init(&w, again, sizeof(again));
	closed_record_write(&w, &vote);
	assert(w.size == size && memcmp(again, data, size) == 0);
	return 0;
}
