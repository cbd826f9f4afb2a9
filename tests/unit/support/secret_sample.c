/* Trustees and voters of a secret vote, with fixed seeds. */
#include "tests/unit/support/secret_sample.h"

#include "base/arena.h"
#include "base/assert.h"

#include <stdlib.h>

static void generate_key(struct bulletin *b)
{
	struct dkg *dkg = &b->dkg;
	struct dkg_complaint complaint;

	for (uint8_t j = 1; j <= dkg->count; j++)
		dkg->commits[j - 1] =
			dkg_make_commit(dkg, j, &(struct group_seed){{j}});
	for (uint8_t j = 1; j <= dkg->count; j++)
		dkg_make_deal(&dkg->deals[j - 1], dkg, j,
			      &(struct group_seed){{j}});
	for (uint8_t j = 1; j <= dkg->count; j++) {
		const struct group_seed seed = {{j}};
		const bool is_dealt = dkg_make_share(&b->shares[j - 1],
						     &complaint, dkg, j, &seed);

		assert(is_dealt);
		b->confirmations[j - 1] =
			dkg_make_confirmation(b->shares[j - 1], &seed);
	}
	vote_context_init(&b->vote, &dkg->id, dkg_public_key(dkg, 0));
}

static void cast(struct bulletin *b)
{
	b->ballots = mem_take(b->count * sizeof(*b->ballots));
	for (uint32_t i = 0; i < b->count; i++) {
		const struct plaintext plaintext = {{(uint8_t)(1 + i % 3)}};
		const bool is_encrypted =
			ballot_encrypt(&b->ballots[i].encrypted, &b->vote, i,
				       &plaintext, &(struct group_seed){{0}});

		assert(is_encrypted);
		b->ballots[i].voter = i;
	}
}

static void shuffle(struct bulletin *b, struct ciphertext *list, uint8_t j)
{
	const uint32_t turn = b->shufflers.count++;
	struct shuffle_row *rows = mem_take(b->count * sizeof(*rows));
	const bool is_shuffled =
		shuffle_prove(&b->shuffles[turn].head, rows, &b->vote, list,
			      b->count, &(struct group_seed){{j}});

	assert(is_shuffled);
	b->shufflers.trustees[turn] = j;
	b->shuffles[turn].rows = rows;
	for (uint32_t i = 0; i < b->count; i++)
		list[i] = rows[i].output;
}

static void decrypt(struct bulletin *b, const struct ciphertext *list,
		    uint8_t j)
{
	const uint32_t turn = b->decrypters.count++;
	const struct group_scalar share = b->shares[j - 1];
	const struct group_point key = point_base(share);
	const struct group_seed seed = {{j}};
	struct decryption_row *rows = mem_take(b->count * sizeof(*rows));
	bool is_valid =
		decryption_prove(&b->decryptions[turn].head, &b->vote, share,
				 key, decryption_tie_base(), &seed);

	for (uint32_t i = 0; i < b->count; i++)
		is_valid &= decryption_prove(&rows[i], &b->vote, share, key,
					     list[i].a, &seed);
	assert(is_valid);
	b->decrypters.trustees[turn] = j;
	b->decryptions[turn].rows = rows;
}

void secret_sample(struct bulletin *out, uint8_t trustees, uint32_t ballots)
{
	const uint8_t threshold = (uint8_t)(trustees / 2 + 1);

	*out = (struct bulletin){
		.is_secret = true,
		.dkg = {.count = trustees, .threshold = threshold},
		.count = ballots,
	};
	hash_bytes(&out->dkg.id, "test/secret-sample", &ballots,
		   sizeof(ballots));
	generate_key(out);
	cast(out);

	struct ciphertext *list = bulletin_sorted(out);

	for (uint8_t k = 0; k < threshold; k++)
		shuffle(out, list, (uint8_t)(trustees - k));
	for (uint8_t k = 0; k < threshold; k++)
		decrypt(out, list, (uint8_t)(trustees - k));
	free(list);
}
