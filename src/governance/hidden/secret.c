/* Queries on the turns and parts of a secret vote. SPEC hidden-votes 4.6 and
 * 6.4. */
#include "governance/hidden/secret.h"

const struct trustee *secret_step_trustee(const struct hidden_vote *v,
					  uint32_t step)
{
	const uint32_t number =
		step < secret_steps(v) ? v->mix.steps[step].trustee : 0;

	for (uint32_t i = 0; number > 0 && i < v->count; i++)
		if (v->trustees[i].number == number)
			return &v->trustees[i];
	return NULL;
}

bool secret_is_eligible(const struct hidden_vote *v, const struct trustee *t)
{
	const uint32_t current = v->mix.step;

	for (uint32_t i = secret_is_shuffle(v, current) ? 0 : v->dkg.threshold;
	     i < current; i++)
		if (v->mix.steps[i].trustee == t->number)
			return false;
	return !t->fault && current < secret_steps(v);
}

uint32_t secret_round(const struct hidden_vote *v)
{
	return secret_is_shuffle(v, v->mix.step) ? v->mix.step
						 : v->dkg.threshold;
}

struct bytes secret_head(const struct hidden_vote *v, uint32_t step)
{
	return (struct bytes){(const uint8_t *)&v->mix.steps[step].head,
			      secret_is_shuffle(v, step)
				      ? sizeof(struct shuffle_head)
				      : sizeof(struct decryption_row)};
}

void secret_head_hash(struct hash *out, struct bytes head)
{
	hash_bytes(out, "bcai-gov/turn/1", head.data, head.size);
}

uint32_t secret_parts(const struct hidden_vote *v)
{
	return (v->mix.ballots + TRUSTEE_PART_ROWS - 1) / TRUSTEE_PART_ROWS;
}

uint64_t secret_all_parts(const struct hidden_vote *v)
{
	const uint32_t parts = secret_parts(v);

	return parts < TRUSTEE_PARTS_MAX ? (UINT64_C(1) << parts) - 1
					 : UINT64_MAX;
}

size_t secret_row_size(const struct hidden_vote *v, uint32_t step)
{
	if (secret_is_shuffle(v, step))
		return sizeof(struct shuffle_row);
	return step < secret_steps(v) ? sizeof(struct decryption_row)
				      : sizeof(struct plaintext);
}

uint32_t secret_rows_in_part(uint32_t rows, uint32_t part)
{
	const uint32_t before = part * TRUSTEE_PART_ROWS;

	if (rows <= before)
		return 0;
	return rows - before < TRUSTEE_PART_ROWS ? rows - before
						 : TRUSTEE_PART_ROWS;
}

size_t secret_part_size(const struct hidden_vote *v, uint32_t index)
{
	const uint32_t step = index / TRUSTEE_PARTS_MAX;

	if (step > secret_steps(v))
		return 0;
	return secret_row_size(v, step) *
	       secret_rows_in_part(v->mix.ballots, index % TRUSTEE_PARTS_MAX);
}

uint32_t secret_complete_steps(const struct hidden_vote *v)
{
	return v->mix.step + (secret_is_decrypted(v) ? 1U : 0U);
}

void secret_part_hash(struct hash *out, struct bytes record)
{
	hash_bytes(out, "bcai-gov/part/1", record.data, record.size);
}

bool secret_summary_find(struct hash *out, struct bytes summary, uint32_t index)
{
	const size_t parts = summary.size > 0 ? summary.data[0] : 0;
	const size_t part = index % TRUSTEE_PARTS_MAX;
	const size_t at = index / TRUSTEE_PARTS_MAX * parts + part;

	if (part >= parts || parts > TRUSTEE_PARTS_MAX ||
	    (summary.size - 1) % (parts * HASH_BYTES) != 0 ||
	    at >= summary.size / HASH_BYTES)
		return false;
	memcpy(out->b, summary.data + 1 + at * HASH_BYTES, HASH_BYTES);
	return true;
}
