#include "chain/batch_input.h"

#include "crypto/evm_word.h"

#define WORD	      ((uint64_t)EVM_WORD_BYTES)
#define BATCH_ACTIONS (4 * WORD) /* the position of a field in its struct */
#define ACTION_DATA   (2 * WORD)

/* A reader that starts at this position; it is bad if that is out of bounds. */
static struct reader reader_at(struct bytes input, uint64_t position)
{
	struct reader r;

	reader_init(&r, input.data, input.size);
	read_lend(&r, position);
	return r;
}

/* The low 64 bits of a word, or 0. The relayer chooses the offsets, and
 * Solidity accepts some negative ones, so sums of offsets must wrap. */
static uint64_t number_at(struct bytes input, uint64_t position)
{
	struct reader r = reader_at(input, position);

	read_lend(&r, WORD - sizeof(uint64_t));
	return read_u64(&r);
}

/* The position of a dynamic field of a tuple. */
static uint64_t follow(struct bytes input, uint64_t tuple, uint64_t field)
{
	return tuple + number_at(input, tuple + field);
}

static bool read_release(struct stake_release *out, struct bytes input,
			 uint64_t action, const struct evm_address *vault)
{
	struct reader head = reader_at(input, action);
	struct reader r = reader_at(input, follow(input, action, ACTION_DATA));
	const uint64_t size = word_read_u64(&r);
	const uint8_t *data = read_lend(&r, size);
	struct evm_address target;

	word_read_address(&head, &target);
	return !head.bad && !r.bad && evm_address_equal(&target, vault) &&
	       release_call_read(out, (struct bytes){data, size});
}

size_t batch_input_releases(uint8_t out[RELEASES_BYTES_MAX], struct bytes input,
			    const struct evm_address *vault)
{
	const uint64_t batch = follow(input, ABI_SELECTOR_BYTES, 0);
	const uint64_t actions = follow(input, batch, BATCH_ACTIONS);
	const uint64_t count = number_at(input, actions);
	struct writer w;

	if (count > LIMIT_ACTIONS)
		return 0;
	writer_init(&w, out, RELEASES_BYTES_MAX);
	for (uint64_t i = 0; i < count; i++) {
		struct stake_release release;

		if (!read_release(&release, input,
				  follow(input, actions + WORD, i * WORD),
				  vault))
			return 0;
		releases_add(&w, &release);
	}
	return w.size;
}
