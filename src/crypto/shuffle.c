/* Proof and verification of shuffles. SPEC hidden-votes 3.3. */
#include "crypto/shuffle.h"

#include "base/arena.h"
#include "base/assert.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>

_Static_assert(sizeof(struct shuffle_head) == 288 &&
		       sizeof(struct shuffle_row) == 224,
	       "no padding");

/* ---- Challenges ---- */

enum column { INPUT, OUTPUT, PERMUTATION, COMMITMENT, CHAIN };

/* The first passes give the seed, and the others the challenge. */
#define SEED_PASSES 3U
static const enum column PASSES[SHUFFLE_HASH_PASSES] = {
	INPUT, OUTPUT, PERMUTATION, COMMITMENT,
	INPUT, OUTPUT, PERMUTATION, CHAIN};

static void hash_pair(struct transcript *t, const struct ciphertext *c)
{
	transcript_point(t, c->a, ",");
	transcript_point(t, c->b, ",");
}

static void hash_cell(struct transcript *t, const struct shuffle *s,
		      enum column column, uint32_t row)
{
	switch (column) {
	case INPUT:
		hash_pair(t, &s->input[row]);
		break;
	case OUTPUT:
		hash_pair(t, &s->rows[row].output);
		break;
	case PERMUTATION:
		transcript_point(t, s->rows[row].permutation, ",");
		break;
	case COMMITMENT:
		transcript_point(t, s->rows[row].commitment, ",");
		break;
	case CHAIN:
		transcript_point(t, s->rows[row].chain, ",");
		break;
	}
}

static void hash_step(struct shuffle_hashing *h, const struct shuffle *s)
{
	struct transcript *t = &h->transcript;

	if (h->pass == 0 && h->row == 0)
		transcript_init_vote(t, "shuffle-challenges", s->vote);
	if (h->pass == SEED_PASSES && h->row == 0) {
		transcript_init_vote(t, "shuffle-challenge", s->vote);
		for (size_t i = 0; i < 5; i++)
			transcript_point(t, s->head->commitments[i], ",");
	}
	hash_cell(t, s, PASSES[h->pass], h->row);
	if (++h->row < s->count)
		return;
	h->row = 0;
	if (++h->pass == SEED_PASSES)
		h->seed = transcript_digest(t);
	if (h->pass == SHUFFLE_HASH_PASSES)
		transcript_point(t, s->vote->key, "");
}

bool shuffle_hash_some(struct shuffle_hashing *hashing,
		       struct shuffle_cursor *out, const struct shuffle *s,
		       uint32_t steps)
{
	assert(s->count > 0);
	for (; steps > 0 && hashing->pass < SHUFFLE_HASH_PASSES; steps--)
		hash_step(hashing, s);
	if (hashing->pass < SHUFFLE_HASH_PASSES)
		return false;
	*out = (struct shuffle_cursor){
		.seed = hashing->seed,
		.challenge = transcript_challenge(&hashing->transcript),
		.product = scalar_of(1),
		.sums = {{{1}}, {{1}}, {{1}}, {{1}}},
	};
	return true;
}

/* The challenge u of an input row. */
static struct group_scalar row_challenge(const struct hash *seed, uint32_t row)
{
	char text[HASH_HEX_BYTES];
	struct transcript t;

	snprintf(text, sizeof(text), "%" PRIu32, row);
	transcript_init(&t, text);

	const struct hash index = transcript_digest(&t);

	hash_hex(text, seed);
	transcript_init(&t, text);
	hash_hex(text, &index);
	transcript_text(&t, text);
	return transcript_challenge(&t);
}

/* ---- Verification ---- */

/* sum + x * p - y * q, which also checks that p and q are valid. */
static struct group_point add_terms(bool *bad, struct group_point sum,
				    struct group_scalar x, struct group_point p,
				    struct group_scalar y, struct group_point q)
{
	return point_sub(bad, point_add(bad, sum, point_mul(bad, x, p)),
			 point_mul(bad, y, q));
}

static bool verify_head(const struct shuffle_cursor *k, const struct shuffle *s)
{
	const struct group_scalar *r = s->head->responses;
	bool bad = false;

	for (size_t i = 0; i < 4; i++)
		if (!scalar_is_reduced(r[i]))
			return false;

	const struct group_point last =
		point_sub(&bad, s->rows[s->count - 1].chain,
			  point_mul(&bad, k->product, point_generator(-1)));
	struct group_point expected[5];

	expected[0] = point_sub(&bad, point_base(r[0]),
				point_mul_sum(&bad, k->challenge, k->sums[0]));
	expected[1] = point_sub(&bad, point_base(r[1]),
				point_mul_sum(&bad, k->challenge, last));
	expected[2] = point_add(&bad, k->sums[1], point_base(r[2]));
	expected[3] = point_sub(&bad, k->sums[2],
				point_mul(&bad, r[3], s->vote->key));
	expected[4] = point_sub(&bad, k->sums[3], point_base(r[3]));
	return !bad &&
	       memcmp(expected, s->head->commitments, sizeof(expected)) == 0;
}

bool shuffle_verify_row(struct shuffle_cursor *cursor, const struct shuffle *s)
{
	const uint32_t i = cursor->row;

	if (i >= s->count || !scalar_is_reduced(s->rows[i].chain_response) ||
	    !scalar_is_reduced(s->rows[i].challenge_response))
		return false;

	const struct shuffle_row *row = &s->rows[i];
	const struct group_scalar f = row->challenge_response;
	const struct group_scalar u = row_challenge(&cursor->seed, i);
	const struct group_scalar cu = scalar_mul(cursor->challenge, u);
	const struct group_point h = point_generator((int32_t)i);
	const struct group_point previous =
		i > 0 ? s->rows[i - 1].chain : point_generator(-1);
	struct group_point *sums = cursor->sums;
	bool bad = false;
	const struct group_point commitment =
		add_terms(&bad, point_base(row->chain_response), f, previous,
			  cursor->challenge, row->chain);

	cursor->product = scalar_mul(cursor->product, u);
	sums[0] =
		point_add(&bad, sums[0], point_sub(&bad, row->permutation, h));
	sums[1] = add_terms(&bad, sums[1], f, h, cu, row->permutation);
	sums[2] = add_terms(&bad, sums[2], f, row->output.b, cu, s->input[i].b);
	sums[3] = add_terms(&bad, sums[3], f, row->output.a, cu, s->input[i].a);
	cursor->row++;
	return !bad && point_equal(commitment, row->commitment) &&
	       (cursor->row < s->count || verify_head(cursor, s));
}

bool shuffle_verify(const struct shuffle *s)
{
	struct shuffle_hashing hashing = {0};
	struct shuffle_cursor cursor = {0};

	while (!shuffle_hash_some(&hashing, &cursor, s, UINT32_MAX))
		continue;
	while (cursor.row < s->count)
		if (!shuffle_verify_row(&cursor, s))
			return false;
	return true;
}

void shuffle_cursor_write(struct writer *w, const struct shuffle_cursor *cursor)
{
	write_u32(w, cursor->row);
	write_bytes(w, cursor->seed.b, HASH_BYTES);
	write_bytes(w, cursor->challenge.b, GROUP_BYTES);
	write_bytes(w, cursor->product.b, GROUP_BYTES);
	write_bytes(w, cursor->sums, sizeof(cursor->sums));
}

void shuffle_cursor_read(struct reader *r, struct shuffle_cursor *out)
{
	out->row = read_u32(r);
	read_copy(r, out->seed.b, HASH_BYTES);
	read_copy(r, out->challenge.b, GROUP_BYTES);
	read_copy(r, out->product.b, GROUP_BYTES);
	read_copy(r, out->sums, sizeof(out->sums));
	r->bad |= !scalar_is_reduced(out->challenge) ||
		  !scalar_is_reduced(out->product);
}

/* ---- Proof ---- */

static int by_bytes(const void *a, const void *b)
{
	return memcmp(a, b, sizeof(struct ciphertext));
}

void shuffle_sort(struct ciphertext *list, uint32_t count)
{
	qsort(list, count, sizeof(*list), by_bytes);
}

/* The secrets of one output row, with the letters of the specification. */
struct row_secrets {
	uint32_t source; /* p(i) */
	struct group_scalar rho, r, sigma, epsilon, delta, v;
};

struct prover {
	struct shuffle s; /* a read-only view of `head` and `rows` */
	struct shuffle_head *head;
	struct shuffle_row *rows;
	struct row_secrets *secrets; /* Owned. */
	struct group_scalar nonces[4], witnesses[4];
	bool bad;
};

/* The remainder of a random 128-bit number, whose bias is below 2^-96. */
static uint32_t random_below(struct group_scalar random, uint32_t bound)
{
	unsigned __int128 number = 0;

	for (size_t i = 0; i < sizeof(number); i++)
		number = number << 8 | random.b[i];
	return (uint32_t)(number % bound);
}

static void draw_secrets(struct prover *p, const struct group_seed *seed)
{
	struct transcript t;
	uint32_t drawn = 0;

	transcript_init_vote(&t, "shuffle-secrets", p->s.vote);
	for (uint32_t i = 0; i < p->s.count; i++)
		hash_pair(&t, &p->s.input[i]);
	for (size_t i = 0; i < 4; i++)
		p->nonces[i] = transcript_nonce(&t, seed, drawn++);
	for (uint32_t i = 0; i < p->s.count; i++) {
		struct row_secrets *x = &p->secrets[i];
		const uint32_t other = random_below(
			transcript_nonce(&t, seed, drawn++), i + 1);

		x->source = p->secrets[other].source;
		p->secrets[other].source = i;
		x->rho = transcript_nonce(&t, seed, drawn++);
		x->r = transcript_nonce(&t, seed, drawn++);
		x->sigma = transcript_nonce(&t, seed, drawn++);
		x->epsilon = transcript_nonce(&t, seed, drawn++);
		x->delta = transcript_nonce(&t, seed, drawn++);
	}
}

/* sum + x * point. */
static struct group_point add_term(struct prover *p, struct group_point sum,
				   struct group_scalar x,
				   struct group_point point)
{
	return point_add(&p->bad, sum, point_mul(&p->bad, x, point));
}

/* The output, the commitment to the permutation, and U1 to U5. */
static void permute(struct prover *p)
{
	const struct group_point key = p->s.vote->key;
	const struct group_scalar minus =
		scalar_sub(scalar_of(0), p->nonces[3]);
	struct group_point *u = p->head->commitments;

	for (size_t i = 0; i < 3; i++)
		u[i] = point_base(p->nonces[i]);
	u[3] = point_mul(&p->bad, minus, key);
	u[4] = point_base(minus);
	for (uint32_t i = 0; i < p->s.count; i++) {
		const struct row_secrets *x = &p->secrets[i];
		const struct ciphertext *in = &p->s.input[x->source];
		const struct group_point h = point_generator((int32_t)i);
		struct ciphertext *out = &p->rows[i].output;

		out->a = point_add(&p->bad, in->a, point_base(x->rho));
		out->b = add_term(p, in->b, x->rho, key);
		p->rows[x->source].permutation =
			point_add(&p->bad, point_base(x->r), h);
		u[2] = add_term(p, u[2], x->delta, h);
		u[3] = add_term(p, u[3], x->delta, out->b);
		u[4] = add_term(p, u[4], x->delta, out->a);
	}
}

static void commit_to_chain(struct prover *p, const struct hash *seed)
{
	struct group_point previous = point_generator(-1);
	struct group_scalar *w = p->witnesses;

	for (uint32_t i = 0; i < p->s.count; i++) {
		struct row_secrets *x = &p->secrets[i];
		struct shuffle_row *row = &p->rows[i];

		x->v = row_challenge(seed, x->source);
		row->commitment =
			add_term(p, point_base(x->epsilon), x->delta, previous);
		row->chain = add_term(p, point_base(x->sigma), x->v, previous);
		previous = row->chain;
		w[0] = scalar_add(w[0], x->r);
		w[1] = scalar_add(scalar_mul(w[1], x->v), x->sigma);
		w[2] = scalar_add(w[2], scalar_mul(x->r, x->v));
		w[3] = scalar_add(w[3], scalar_mul(x->rho, x->v));
	}
}

static void respond(struct prover *p, struct group_scalar c)
{
	for (size_t i = 0; i < 4; i++)
		p->head->responses[i] = scalar_add(
			p->nonces[i], scalar_mul(c, p->witnesses[i]));
	for (uint32_t i = 0; i < p->s.count; i++) {
		const struct row_secrets *x = &p->secrets[i];

		p->rows[i].chain_response =
			scalar_add(x->epsilon, scalar_mul(c, x->sigma));
		p->rows[i].challenge_response =
			scalar_add(x->delta, scalar_mul(c, x->v));
	}
}

bool shuffle_prove(struct shuffle_head *head, struct shuffle_row *rows,
		   const struct vote_context *vote,
		   const struct ciphertext *input, uint32_t count,
		   const struct group_seed *seed)
{
	assert(count > 0);

	struct prover p = {
		.s = {vote, count, input, head, rows},
		.head = head,
		.rows = rows,
		.secrets = mem_alloc(count * sizeof(*p.secrets)),
	};
	struct shuffle_hashing hashing = {0};

	draw_secrets(&p, seed);
	permute(&p);
	while (hashing.pass < SEED_PASSES)
		hash_step(&hashing, &p.s);
	commit_to_chain(&p, &hashing.seed);
	while (hashing.pass < SHUFFLE_HASH_PASSES)
		hash_step(&hashing, &p.s);
	respond(&p, transcript_challenge(&hashing.transcript));

	const bool is_valid = !p.bad;

	group_wipe(p.secrets, count * sizeof(*p.secrets));
	free(p.secrets);
	group_wipe(&p, sizeof(p));
	return is_valid;
}
