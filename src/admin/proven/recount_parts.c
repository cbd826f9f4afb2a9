/* The shuffles, decryptions and plaintexts in the record of a secret vote. SPEC
 * proofs 6.8. */
#include "admin/proven/recount_parts.h"

#include "base/arena.h"
#include "base/hex.h"
#include "governance/hidden/secret.h"

/* Add the step's head to the bulletin, and return room for its rows. */
static uint8_t *add_step(struct bulletin *b, struct plaintext **plaintexts,
			 const struct hidden_vote *v, uint32_t step)
{
	void *rows = mem_take(b->count * secret_row_size(v, step));

	if (step == secret_steps(v)) {
		*plaintexts = rows;
		return rows;
	}

	const bool is_shuffle = secret_is_shuffle(v, step);
	struct bulletin_turns *turns =
		is_shuffle ? &b->shufflers : &b->decrypters;
	const uint32_t k = turns->count++;

	turns->trustees[k] = v->mix.steps[step].trustee;
	if (is_shuffle) {
		b->shuffles[k].head = v->mix.steps[step].head.shuffle;
		b->shuffles[k].rows = rows;
	} else {
		b->decryptions[k].head = v->mix.steps[step].head.decryption;
		b->decryptions[k].rows = rows;
	}
	return rows;
}

static bool take_part(uint8_t *out, size_t size, const json_t *hex,
		      struct bytes hashes, uint32_t index)
{
	struct hash certified;
	struct hash found;

	if (!json_is_string(hex) ||
	    !hex_decode(out, size, json_string_value(hex),
			json_string_length(hex)) ||
	    !hashes.data || !secret_summary_find(&certified, hashes, index))
		return false;
	secret_part_hash(&found, (struct bytes){out, size});
	return hash_equal(&found, &certified);
}

enum err recount_take_parts(struct bulletin *b, struct plaintext **plaintexts,
			    const struct hidden_vote *v, const json_t *parts,
			    struct bytes hashes, struct err_text *text)
{
	const uint32_t steps = secret_complete_steps(v);
	size_t next = 0;

	*plaintexts = NULL;
	if (steps > 0 && v->mix.ballots != b->count)
		return err_set(text, ERR_CHECK_FAILED,
			       "%u ballots were cast, but %u were shuffled",
			       b->count, v->mix.ballots);
	for (uint32_t step = 0; step < steps; step++) {
		uint8_t *rows = add_step(b, plaintexts, v, step);

		for (uint32_t part = 0; part < secret_parts(v); part++) {
			const uint32_t index = secret_part_index(step, part);
			const size_t size = secret_part_size(v, index);

			if (!take_part(rows, size,
				       json_array_get(parts, next++), hashes,
				       index))
				return err_set(text, ERR_CHECK_FAILED,
					       "part %u of step %u is missing, "
					       "or does not match its "
					       "certified hash",
					       part, step);
			rows += size;
		}
	}
	return ERR_OK;
}
