/* The rows of a secret vote in memory and in records, from their arrival until
 * they are retired. SPEC hidden-votes 6.4. */
#include "governance/hidden/internal.h"

#include "base/arena.h"

#include <stdlib.h>

void parts_begin(struct entry *e)
{
	e->parts = mem_alloc(sizeof(*e->parts));
}

void parts_free(struct entry *e)
{
	struct parts *p = e->parts;

	if (!p)
		return;
	for (uint32_t i = 0; i < SECRET_ROW_LISTS; i++)
		free(p->rows[i]);
	free(p->verifier.input);
	free(p->summary);
	free(p);
	e->parts = NULL;
}

const struct plaintext *governance_plaintext(const struct governance *g,
					     uint32_t number, uint32_t row)
{
	const struct entry *e = entry_of(g, number);

	if (!e || !e->parts || row >= e->hidden->opened)
		return NULL;

	const struct plaintext *all = e->parts->rows[secret_steps(e->hidden)];

	return &all[row];
}

struct ciphertext *parts_input(const struct entry *e)
{
	const uint32_t round = secret_round(e->hidden);
	const uint32_t count = e->hidden->mix.ballots;
	const struct shuffle_row *last =
		round > 0 ? e->parts->rows[round - 1] : NULL;
	struct ciphertext *input = mem_take(count * sizeof(*input));

	for (uint32_t i = 0; i < count; i++)
		input[i] = last ? last[i].output
				: e->ballots.hidden[i].encrypted.ciphertext;
	if (!last)
		shuffle_sort(input, count);
	return input;
}

static void copy_rows(struct entry *e, uint32_t step, uint32_t first,
		      struct bytes rows)
{
	const size_t size = secret_row_size(e->hidden, step);
	struct parts *p = e->parts;

	if (!p->rows[step])
		p->rows[step] = mem_alloc(e->hidden->mix.ballots * size);
	memcpy((uint8_t *)p->rows[step] + first * size, rows.data, rows.size);
	p->stored[step] |= UINT64_C(1) << first / TRUSTEE_PART_ROWS;
}

void parts_put(struct governance *g, struct entry *e, uint32_t first,
	       struct bytes rows)
{
	const uint32_t step = e->hidden->mix.step;
	const uint32_t index =
		secret_part_index(step, first / TRUSTEE_PART_ROWS);

	copy_rows(e, step, first, rows);
	pending_part(g, e, index, &e->parts->pending[index]);
}

/* The last part of the plaintexts grows. */
static size_t current_size(const struct hidden_vote *v, uint32_t index)
{
	if (index / TRUSTEE_PARTS_MAX != secret_steps(v))
		return secret_part_size(v, index);
	return sizeof(struct plaintext) *
	       secret_rows_in_part(v->opened, index % TRUSTEE_PARTS_MAX);
}

static struct bytes record_of(const struct entry *e, uint32_t index)
{
	const uint32_t step = index / TRUSTEE_PARTS_MAX;
	const uint8_t *rows = e->parts->rows[step];

	return (struct bytes){rows + secret_row_size(e->hidden, step) *
					      TRUSTEE_PART_ROWS *
					      (index % TRUSTEE_PARTS_MAX),
			      current_size(e->hidden, index)};
}

void parts_flush(struct writer *w, struct entry *e, uint32_t index)
{
	const struct bytes record = record_of(e, index);

	e->parts->pending[index] = 0;
	secret_part_hash(&e->parts->hashes[index], record);
	write_bytes(w, record.data, record.size);
}

/* ---- Closing ---- */

static size_t summary_size(const struct hidden_vote *v)
{
	return 1 +
	       (size_t)secret_complete_steps(v) * secret_parts(v) * HASH_BYTES;
}

static void close_part(struct entry *e, uint32_t step, uint32_t part,
		       const struct closing_host *host)
{
	const uint32_t index = secret_part_index(step, part);
	const size_t at = (size_t)step * secret_parts(e->hidden) + part;
	struct governance_key room;

	governance_key_part(&room, e->p.number, index);

	const struct bytes key = {room.data, room.size};

	if (step >= secret_complete_steps(e->hidden)) {
		if (e->parts->stored[step] >> part & 1)
			host->remove(host->context, key);
		return;
	}
	memcpy(e->parts->summary + 1 + at * HASH_BYTES,
	       e->parts->hashes[index].b, HASH_BYTES);
	host->retire(host->context, key);
}

bool parts_close_one(struct entry *e, uint32_t at,
		     const struct closing_host *host)
{
	const struct hidden_vote *v = e->hidden;
	const uint32_t parts = secret_parts(v);
	struct governance_key key;

	if (at == 0) {
		e->parts->summary = mem_alloc(summary_size(v));
		e->parts->summary[0] = (uint8_t)parts;
	}
	if (at / parts <= v->mix.step) {
		close_part(e, at / parts, at % parts, host);
		return false;
	}
	governance_key_vote(&key, RECORD_PART_HASHES, e->p.number);
	e->has_part_hashes = secret_complete_steps(v) > 0;
	if (e->has_part_hashes)
		host->put(host->context, (struct bytes){key.data, key.size},
			  (struct bytes){e->parts->summary, summary_size(v)});
	return true;
}

/* ---- Loading ---- */

bool parts_load(struct entry *e, uint32_t index, struct bytes value)
{
	const uint32_t step = index / TRUSTEE_PARTS_MAX;

	if (!e->parts || step > e->hidden->mix.step || value.size == 0 ||
	    value.size != current_size(e->hidden, index))
		return false;
	copy_rows(e, step, index % TRUSTEE_PARTS_MAX * TRUSTEE_PART_ROWS,
		  value);
	secret_part_hash(&e->parts->hashes[index], value);
	return true;
}

bool parts_load_hashes(struct entry *e, struct bytes value)
{
	const struct hidden_vote *v = e->hidden;

	e->has_part_hashes = v && e->closed && secret_complete_steps(v) > 0 &&
			     value.size == summary_size(v) &&
			     value.data[0] == secret_parts(v);
	return e->has_part_hashes;
}

/* The tally of the plaintexts is not stored until it is complete. */
static bool take_plaintexts(struct entry *e)
{
	const struct hidden_vote *v = e->hidden;
	const struct plaintext *all = e->parts->rows[secret_steps(v)];
	uint32_t spoiled = 0;

	mixing_find_weights(e);
	for (uint32_t i = 0; i < v->opened; i++) {
		if (!(e->parts->stored[v->mix.step] >> i / TRUSTEE_PART_ROWS &
		      1))
			return false;
		spoiled += mixing_tally(e, &all[i]);
	}
	return spoiled == v->spoiled &&
	       (!secret_is_decrypted(v) ||
		tally_is_same(&e->parts->tally, &e->p.tally));
}

bool parts_load_finish(struct entry *e)
{
	const struct hidden_vote *v = e->hidden;

	if (!e->parts)
		return e->has_part_hashes == (secret_complete_steps(v) > 0);
	for (uint32_t i = 0; i < v->mix.step; i++)
		if (e->parts->stored[i] != secret_all_parts(v))
			return false;
	if (v->mix.step == secret_steps(v))
		return take_plaintexts(e);
	return (v->mix.received & ~e->parts->stored[v->mix.step]) == 0;
}
