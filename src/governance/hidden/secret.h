/* The turns of a secret vote: its progress, its parts and its plaintexts. The
 * functions that take a `struct hidden_vote` need no state, so they also work
 * on a proven record. SPEC hidden-votes 4.6 and 6.4. */
#ifndef BCAI_GOVERNANCE_HIDDEN_SECRET_H
#define BCAI_GOVERNANCE_HIDDEN_SECRET_H

#include "crypto/plaintext.h"
#include "governance/hidden/form.h"
#include "governance/hidden/hidden.h"

/* The most eligible members, and so the most ballots. */
#define SECRET_MEMBERS_MAX (TRUSTEE_PARTS_MAX * TRUSTEE_PART_ROWS)
/* The most votes that are shuffled and decrypted at the same time. */
#define SECRET_RUNNING_MAX 16U
/* The number of abandoned turns that makes a trustee absent. */
#define SECRET_ABANDONED_MAX 8U

/* ---- Progress ---- */

/* Steps 0 to t - 1 are shuffles, and steps t to 2t - 1 are decryptions. The
 * rows of step 2t are the plaintexts. */
static inline uint32_t secret_steps(const struct hidden_vote *v)
{
	return 2U * v->dkg.threshold;
}

static inline bool secret_is_shuffle(const struct hidden_vote *v, uint32_t step)
{
	return step < v->dkg.threshold;
}

/* Whether all plaintexts are known. */
static inline bool secret_is_decrypted(const struct hidden_vote *v)
{
	return v->mix.ballots > 0 && v->opened == v->mix.ballots;
}

/* The trustee that completed the step or is taking it; otherwise NULL. */
const struct trustee *secret_step_trustee(const struct hidden_vote *v,
					  uint32_t step);
/* Whether the trustee has yet to shuffle, or to decrypt if the shuffles are
 * complete. It may have to wait for another trustee's turn. */
bool secret_is_eligible(const struct hidden_vote *v, const struct trustee *t);
/* The field `round` of heads and rows: the number of verified shuffles. */
uint32_t secret_round(const struct hidden_vote *v);
/* The head of a step that has a trustee. The result borrows from `v`. */
struct bytes secret_head(const struct hidden_vote *v, uint32_t step);
/* H("bcai-gov/turn/1", head), with which the rows of a turn begin. */
void secret_head_hash(struct hash *out, struct bytes head);

/* ---- Parts ---- */

/* The record RECORD_PART of a step's part has the index step * 64 + part. It
 * contains only rows: struct shuffle_row, decryption_row or plaintext. */
static inline uint32_t secret_part_index(uint32_t step, uint32_t part)
{
	return step * TRUSTEE_PARTS_MAX + part;
}

/* The number of parts in each step. */
uint32_t secret_parts(const struct hidden_vote *v);
/* The value of `mix.received` for a complete turn. */
uint64_t secret_all_parts(const struct hidden_vote *v);
/* How many of the first `rows` rows are in that part. */
uint32_t secret_rows_in_part(uint32_t rows, uint32_t part);
size_t secret_row_size(const struct hidden_vote *v, uint32_t step);
/* The size of a complete part, or 0 if the vote has no such index. */
size_t secret_part_size(const struct hidden_vote *v, uint32_t index);
/* The number of complete steps, including that of the plaintexts. Their parts
 * are retired when the vote is closed. */
uint32_t secret_complete_steps(const struct hidden_vote *v);
/* H("bcai-gov/part/1", record). */
void secret_part_hash(struct hash *out, struct bytes record);
/* Find a retired part's hash in the vote's RECORD_PART_HASHES. Returns false if
 * the summary is corrupt or has no such part. */
bool secret_summary_find(struct hash *out, struct bytes summary,
			 uint32_t index);

/* ---- Plaintexts ---- */

/* A plaintext, in the order of the last shuffle, for hidden_plaintext_read.
 * NULL if it is unknown, or if the vote is closed and released (closed.h). */
const struct plaintext *governance_plaintext(const struct governance *g,
					     uint32_t number, uint32_t row);

#endif
