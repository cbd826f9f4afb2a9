/* Verification of a hidden vote's bulletin. SPEC hidden-votes 3. */
#include "crypto/bulletin.h"

#include "base/arena.h"

#include <stdlib.h>

#define REFUTE(text, ...) err_set(text, ERR_CHECK_FAILED, __VA_ARGS__)

void bulletin_report(const struct bulletin *b, const char *stage, uint32_t done)
{
	if (b->progress && b->count > 0)
		b->progress(b->context, stage, done, b->count);
}

struct ciphertext *bulletin_sorted(const struct bulletin *b)
{
	struct ciphertext *list = mem_take((b->count + 1) * sizeof(*list));

	for (uint32_t i = 0; i < b->count; i++)
		list[i] = b->ballots[i].encrypted.ciphertext;
	shuffle_sort(list, b->count);
	return list;
}

static enum err verify_key(const struct bulletin *b, struct err_text *text)
{
	const struct dkg *dkg = &b->dkg;

	for (uint32_t j = 1; j <= dkg->count; j++) {
		if (!dkg_commit_is_valid(&dkg->commits[j - 1]))
			return REFUTE(text,
				      "the encryption key of trustee %u is "
				      "invalid",
				      j);
		if (!dkg_deal_is_valid(dkg, j, &dkg->deals[j - 1]))
			return REFUTE(text,
				      "the coefficients of trustee %u do not "
				      "match its commitment",
				      j);
	}
	for (uint32_t j = 1; j <= dkg->count; j++)
		if (!dkg_confirmation_is_valid(dkg, j,
					       &b->confirmations[j - 1]))
			return REFUTE(text,
				      "the confirmation of trustee %u is false",
				      j);
	if (!point_is_valid(b->vote.key) ||
	    !point_equal(b->vote.key, dkg_public_key(dkg, 0)))
		return REFUTE(text, "the vote's key does not follow from the "
				    "trustees' coefficients");
	return ERR_OK;
}

static enum err verify_ballots(const struct bulletin *b, struct err_text *text)
{
	static const char STAGE[] = "verifying ballot proofs";

	for (uint32_t i = 0; i < b->count; i++) {
		const struct bulletin_ballot *ballot = &b->ballots[i];

		bulletin_report(b, STAGE, i);
		if (!ballot_verify(&ballot->encrypted, &b->vote, ballot->voter))
			return REFUTE(text,
				      "the ballot of account %u has a false "
				      "proof",
				      ballot->voter);
	}
	bulletin_report(b, STAGE, b->count);
	return ERR_OK;
}

static bool are_different_trustees(const struct bulletin_turns *turns,
				   const struct dkg *dkg)
{
	bool seen[DKG_TRUSTEES_MAX + 1] = {true};

	for (uint32_t k = 0; k < turns->count; k++) {
		const uint8_t j = turns->trustees[k];

		if (j > dkg->count || seen[j])
			return false;
		seen[j] = true;
	}
	return true;
}

/* ---- Sealed votes ---- */

static enum err open_ballots(struct bulletin *b, struct err_text *text)
{
	static const char STAGE[] = "decrypting ballots";
	const uint8_t *trustees = b->sharers.trustees;

	if (!are_different_trustees(&b->sharers, &b->dkg))
		return REFUTE(text, "the key shares are not from different "
				    "trustees");
	for (uint32_t k = 0; k < b->sharers.count; k++)
		if (!dkg_share_is_valid(&b->dkg, trustees[k], b->shares[k]))
			return REFUTE(text,
				      "the key share of trustee %u is false",
				      trustees[k]);
	if (b->sharers.count < b->dkg.threshold)
		return ERR_OK;

	const struct group_scalar secret =
		dkg_secret_key(trustees, b->shares, b->dkg.threshold);

	for (uint32_t i = 0; i < b->count; i++) {
		bulletin_report(b, STAGE, i);
		b->plaintexts[i] = ballot_open(
			&b->ballots[i].encrypted.ciphertext, secret);
	}
	bulletin_report(b, STAGE, b->count);
	b->tie_point = decryption_tie_point(secret);
	b->is_decrypted = true;
	return ERR_OK;
}

/* ---- Secret votes ---- */

/* Replaces the list by the shuffle's output. */
static bool verify_shuffle(const struct bulletin *b, struct ciphertext *list,
			   uint32_t turn)
{
	static const char STAGE[] = "verifying a shuffle";
	const struct shuffle s = {&b->vote, b->count, list,
				  &b->shuffles[turn].head,
				  b->shuffles[turn].rows};
	struct shuffle_hashing hashing = {0};
	struct shuffle_cursor cursor;

	while (!shuffle_hash_some(&hashing, &cursor, &s, b->count))
		continue;
	for (uint32_t i = 0; i < b->count; i++) {
		bulletin_report(b, STAGE, i);
		if (!shuffle_verify_row(&cursor, &s))
			return false;
	}
	bulletin_report(b, STAGE, b->count);
	for (uint32_t i = 0; i < b->count; i++)
		list[i] = s.rows[i].output;
	return true;
}

static bool verify_decryption(const struct bulletin *b,
			      const struct ciphertext *list, uint32_t turn)
{
	static const char STAGE[] = "verifying a decryption";
	const struct group_point key =
		dkg_public_key(&b->dkg, b->decrypters.trustees[turn]);

	for (uint32_t i = 0; i < b->count; i++) {
		bulletin_report(b, STAGE, i);
		if (!decryption_verify(&b->decryptions[turn].rows[i], &b->vote,
				       key, list[i].a))
			return false;
	}
	bulletin_report(b, STAGE, b->count);
	return decryption_verify(&b->decryptions[turn].head, &b->vote, key,
				 decryption_tie_base());
}

static void combine(struct bulletin *b, const struct ciphertext *list)
{
	static const char STAGE[] = "combining decryptions";
	const uint32_t t = b->dkg.threshold;
	struct group_scalar weights[DKG_THRESHOLD_MAX];
	struct group_point factors[DKG_THRESHOLD_MAX];

	dkg_weights(weights, b->decrypters.trustees, t);
	for (uint32_t i = 0; i < b->count; i++) {
		bulletin_report(b, STAGE, i);
		for (uint32_t k = 0; k < t; k++)
			factors[k] = b->decryptions[k].rows[i].factor;
		b->plaintexts[i] = plaintext_extract(
			decryption_message(list[i].b, factors, weights, t));
	}
	bulletin_report(b, STAGE, b->count);
	for (uint32_t k = 0; k < t; k++)
		factors[k] = b->decryptions[k].head.factor;
	b->tie_point = decryption_combine(factors, weights, t);
	b->is_decrypted = true;
}

static bool are_enough(const struct bulletin *b,
		       const struct bulletin_turns *turns, bool is_last)
{
	return (turns->count == b->dkg.threshold ||
		(b->may_be_partial && is_last)) &&
	       are_different_trustees(turns, &b->dkg);
}

static enum err verify_turns(struct bulletin *b, struct ciphertext *list,
			     struct err_text *text)
{
	const uint32_t t = b->dkg.threshold;

	if (b->count == 0 && b->may_be_partial && b->shufflers.count == 0)
		return ERR_OK;
	if (b->count == 0 ||
	    !are_enough(b, &b->shufflers, b->decrypters.count == 0))
		return REFUTE(text,
			      "the ballots lack the shuffles of %u different "
			      "trustees",
			      t);
	for (uint32_t k = 0; k < b->shufflers.count; k++)
		if (!verify_shuffle(b, list, k))
			return REFUTE(text,
				      "the shuffle of trustee %u is false",
				      b->shufflers.trustees[k]);
	if (!are_enough(b, &b->decrypters, true))
		return REFUTE(text,
			      "the ballots lack the decryptions of %u "
			      "different trustees",
			      t);
	for (uint32_t k = 0; k < b->decrypters.count; k++)
		if (!verify_decryption(b, list, k))
			return REFUTE(text,
				      "the decryption of trustee %u is false",
				      b->decrypters.trustees[k]);
	if (b->decrypters.count == t)
		combine(b, list);
	return ERR_OK;
}

enum err bulletin_verify(struct bulletin *b, struct err_text *text)
{
	enum err e = verify_key(b, text);

	if (!e)
		e = verify_ballots(b, text);
	if (e)
		return e;
	b->plaintexts = mem_alloc((b->count + 1) * sizeof(*b->plaintexts));
	if (!b->is_secret)
		return open_ballots(b, text);

	struct ciphertext *list = bulletin_sorted(b);

	e = verify_turns(b, list, text);
	free(list);
	return e;
}

void bulletin_fini(struct bulletin *b)
{
	for (uint32_t k = 0; k < DKG_THRESHOLD_MAX; k++) {
		free(b->shuffles[k].rows);
		free(b->decryptions[k].rows);
	}
	free(b->ballots);
	free(b->plaintexts);
}
