/* The writer of Belenios archives. Hashes and signatures cover the exact JSON
 * text, so the order of the fields matters. SPEC hidden-votes 7. */
#include "admin/json/belenios.h"

#include "admin/json/json.h"
#include "base/arena.h"
#include "base/assert.h"
#include "base/u256.h"
#include "crypto/base64url.h"

#include <stdio.h>
#include <stdlib.h>

#define TAR_BLOCK 512U
/* Trustee j signs with the credential of this index plus j. */
#define TRUSTEE_CREDENTIALS 0xffffff00U

/* Every key with which this file proves anything is public. */
static const struct group_seed NO_SEED;

struct archive {
	const struct bulletin *b;
	uint8_t *data;
	size_t size;
	json_t *parent; /* the hash of the last event, or NULL */
	uint32_t height;
};

/* ---- Values ---- */

/* json_pack for formats and values that cannot fail. */
#define PACK(...) allocated(json_pack(__VA_ARGS__))

static void *allocated(void *pointer)
{
	if (!pointer)
		mem_exhausted();
	return pointer;
}

/* Steals the value. The caller frees the text. */
static char *dump(json_t *value)
{
	char *text = allocated(json_dumps(value, JSON_COMPACT));

	json_decref(value);
	return text;
}

static struct hash sha256(const char *text)
{
	struct transcript t;

	transcript_init(&t, text);
	return transcript_digest(&t);
}

/* SHA-256 in Base64 with the standard alphabet. */
static void fingerprint(char out[FINGERPRINT_BYTES], const char *text)
{
	const struct hash digest = sha256(text);

	base64url_encode(out, FINGERPRINT_BYTES, digest.b, HASH_BYTES);
	for (char *c = strpbrk(out, "-_"); c; c = strpbrk(c, "-_"))
		*c = *c == '-' ? '+' : '/';
}

static json_t *point_value(struct group_point p)
{
	char text[POINT_TEXT_BYTES];

	point_text(text, p);
	return json_string(text);
}

static json_t *scalar_value(struct group_scalar s)
{
	struct u256 number;

	for (size_t i = 0; i < GROUP_BYTES; i++)
		number.b[i] = s.b[GROUP_BYTES - 1 - i];
	return json_u256(&number);
}

static json_t *proof_value(struct schnorr_proof proof)
{
	return PACK("{soso}", "challenge", scalar_value(proof.challenge),
		    "response", scalar_value(proof.response));
}

static json_t *pair_value(const struct ciphertext *c)
{
	return PACK("{soso}", "alpha", point_value(c->a), "beta",
		    point_value(c->b));
}

/* A Schnorr proof with the prefix "KIND|MESSAGE|". */
static json_t *signature(const char *kind, const char *message,
			 struct group_scalar key)
{
	struct transcript t;

	transcript_init(&t, kind);
	transcript_text(&t, "|");
	transcript_text(&t, message);
	transcript_text(&t, "|");
	return proof_value(schnorr_prove(&t, key, &NO_SEED));
}

/* ---- Members and events ---- */

static void put_member(struct archive *a, const char *name, const char *text)
{
	struct {
		char name[100], mode[8], owner[8], group[8], size[12], time[12];
		char checksum[8], type, unused[355];
	} head = {.mode = "0000644",
		  .owner = "0000000",
		  .group = "0000000",
		  .time = "00000000000",
		  .type = '0'};
	const size_t size = strlen(text);
	const size_t added = (2 + (size - 1) / TAR_BLOCK) * TAR_BLOCK;
	unsigned sum = 0;

	_Static_assert(sizeof(head) == TAR_BLOCK, "no padding");
	assert(size > 0 && size <= UINT32_MAX);
	snprintf(head.name, sizeof(head.name), "%s", name);
	snprintf(head.size, sizeof(head.size), "%011o", (unsigned)size);
	memset(head.checksum, ' ', sizeof(head.checksum));
	for (size_t i = 0; i < sizeof(head); i++)
		sum += ((const uint8_t *)&head)[i];
	snprintf(head.checksum, sizeof(head.checksum), "%06o", sum & 0777777U);
	a->data = mem_grow(a->data, a->size, a->size + added);
	memset(a->data + a->size, 0, added);
	memcpy(a->data + a->size, &head, TAR_BLOCK);
	memcpy(a->data + a->size + TAR_BLOCK, text, size);
	a->size += added;
}

/* Steals the value, and returns the hash that names its member. */
static json_t *put_hashed(struct archive *a, const char *kind, json_t *value)
{
	char *text = dump(value);
	const struct hash hash = sha256(text);
	char name[HASH_HEX_BYTES + sizeof(".event.json")];
	char hex[HASH_HEX_BYTES];

	hash_hex(hex, &hash);
	snprintf(name, sizeof(name), "%s.%.5s.json", hex, kind);
	put_member(a, name, text);
	free(text);
	return json_string(hex);
}

static json_t *put_data(struct archive *a, json_t *value)
{
	return put_hashed(a, "data", value);
}

/* Steals the payload, which may be NULL. */
static void put_event(struct archive *a, const char *type, json_t *payload)
{
	json_t *hash = payload ? put_data(a, payload) : NULL;

	a->parent = put_hashed(a, "event",
			       PACK("{so*sIssso*}", "parent", a->parent,
				    "height", (json_int_t)a->height++, "type",
				    type, "payload", hash));
}

static void put_turn(struct archive *a, const char *type, uint8_t trustee,
		     json_t *payload)
{
	put_event(a, type,
		  PACK("{siso}", "owner", trustee, "payload",
		       put_data(a, payload)));
}

/* ---- Setup ---- */

static struct group_scalar signing_key(const struct bulletin *b, uint32_t j)
{
	return ballot_credential(&b->vote.id, TRUSTEE_CREDENTIALS + j);
}

static json_t *signed_message(json_t *value, struct group_scalar key)
{
	char *text = dump(value);
	json_t *o = PACK("{ssso}", "message", text, "signature",
			 signature("sigmsg", text, key));

	free(text);
	return o;
}

static json_t *certificate(const struct bulletin *b, uint32_t j)
{
	const struct group_scalar key = signing_key(b, j);

	return signed_message(
		PACK("{s{sssisisi}soso}", "context", "group", "Ed25519", "size",
		     b->dkg.count, "threshold", b->dkg.threshold, "index",
		     (int)j, "verification", point_value(point_base(key)),
		     "encryption",
		     point_value(b->dkg.commits[j - 1].encryption_key)),
		key);
}

static json_t *coefficients(const struct dkg *dkg, uint32_t j)
{
	json_t *list = json_array();

	for (uint32_t k = 0; k < dkg->threshold; k++)
		json_push(list, point_value(dkg->deals[j - 1].coefficients[k]));
	return list;
}

static json_t *certificates_signature(const struct bulletin *b, json_t *certs,
				      uint32_t j)
{
	char *text = dump(PACK("{sOso}", "certs", certs, "coefexps",
			       coefficients(&b->dkg, j)));
	json_t *proof = signature("sigmsg|certs_sig", text, signing_key(b, j));

	free(text);
	return proof;
}

static json_t *verification_key(const struct bulletin *b, uint32_t j)
{
	char text[POINT_TEXT_BYTES];

	point_text(text, dkg_public_key(&b->dkg, j));
	return PACK("{sossso}", "pok", proof_value(b->confirmations[j - 1]),
		    "public_key", text, "signature",
		    signature("sigmsg", text, signing_key(b, j)));
}

static json_t *trustees_value(const struct bulletin *b)
{
	json_t *certs = json_array();
	json_t *dealt = json_array();
	json_t *signatures = json_array();
	json_t *keys = json_array();

	for (uint32_t j = 1; j <= b->dkg.count; j++)
		json_push(certs, certificate(b, j));
	for (uint32_t j = 1; j <= b->dkg.count; j++) {
		json_push(dealt, signed_message(PACK("{so}", "coefexps",
						     coefficients(&b->dkg, j)),
						signing_key(b, j)));
		json_push(signatures, certificates_signature(b, certs, j));
		json_push(keys, verification_key(b, j));
	}
	return PACK("[[s{sisosososo}]]", "Pedersen", "threshold",
		    b->dkg.threshold, "certs", certs, "coefexps", dealt,
		    "signatures", signatures, "verification_keys", keys);
}

/* ---- Ballots ---- */

static json_t *ballot_value(const struct bulletin *b, uint32_t index,
			    json_t *uuid, json_t *credential)
{
	const struct bulletin_ballot *ballot = &b->ballots[index];
	json_t *o = PACK("{sOsssOs[{soso}]}", "election_uuid", uuid,
			 "election_hash", b->vote.fingerprint, "credential",
			 credential, "answers", "choices",
			 pair_value(&ballot->encrypted.ciphertext), "proof",
			 proof_value(ballot->encrypted.proof));
	char *text = dump(json_incref(o));
	char hash[FINGERPRINT_BYTES];

	fingerprint(hash, text);
	free(text);
	json_put(
		o, "signature",
		PACK("{ssso}", "hash", hash, "proof",
		     signature("sig", hash,
			       ballot_credential(&b->vote.id, ballot->voter))));
	return o;
}

static void put_setup_and_ballots(struct archive *a)
{
	static const char STAGE[] = "exporting ballots";
	const struct bulletin *b = a->b;
	json_t *credentials = json_array();
	json_t *setup = json_object();
	char text[VOTE_TEXT_BYTES];

	vote_context_text(text, &b->vote.id, b->vote.key);

	json_t *election = allocated(json_loads(text, 0, NULL));

	for (uint32_t i = 0; i < b->count; i++)
		json_push(credentials,
			  point_value(point_base(ballot_credential(
				  &b->vote.id, b->ballots[i].voter))));
	json_put(setup, "election", put_data(a, json_incref(election)));
	json_put(setup, "trustees", put_data(a, trustees_value(b)));
	json_put(setup, "credentials", put_data(a, json_incref(credentials)));
	put_event(a, "Setup", setup);
	for (uint32_t i = 0; i < b->count; i++) {
		bulletin_report(b, STAGE, i);
		put_event(a, "Ballot",
			  ballot_value(b, i, json_object_get(election, "uuid"),
				       json_array_get(credentials, i)));
	}
	bulletin_report(b, STAGE, b->count);
	put_event(a, "EndBallots", NULL);
	json_decref(credentials);
	json_decref(election);
}

static void put_tally(struct archive *a, const struct ciphertext *sorted)
{
	const json_int_t count = a->b->count;
	json_t *pairs = json_array();

	for (uint32_t i = 0; i < a->b->count; i++)
		json_push(pairs, pair_value(&sorted[i]));
	put_event(a, "EncryptedTally",
		  PACK("{sIsIso}", "num_tallied", count, "total_weight", count,
		       "encrypted_tally", put_data(a, PACK("[o]", pairs))));
}

/* ---- Shuffles, decryptions and the result ---- */

static json_t *shuffle_value(const struct shuffle_head *head,
			     const struct shuffle_row *rows, uint32_t count)
{
	const struct group_point *u = head->commitments;
	const struct group_scalar *s = head->responses;
	json_t *pairs = json_array();
	json_t *t = json_array();
	json_t *e = json_array();
	json_t *f = json_array();
	json_t *c = json_array();
	json_t *d = json_array();

	for (uint32_t i = 0; i < count; i++) {
		json_push(pairs, pair_value(&rows[i].output));
		json_push(t, point_value(rows[i].commitment));
		json_push(e, scalar_value(rows[i].chain_response));
		json_push(f, scalar_value(rows[i].challenge_response));
		json_push(c, point_value(rows[i].permutation));
		json_push(d, point_value(rows[i].chain));
	}
	return PACK("{s[o]s[[[ooo[oo]o][oooooo]oo]]}", "ciphertexts", pairs,
		    "proofs", point_value(u[0]), point_value(u[1]),
		    point_value(u[2]), point_value(u[3]), point_value(u[4]), t,
		    scalar_value(s[0]), scalar_value(s[1]), scalar_value(s[2]),
		    scalar_value(s[3]), e, f, c, d);
}

static void put_decryption(struct archive *a, uint8_t trustee,
			   const struct decryption_row *rows)
{
	json_t *factors = json_array();
	json_t *proofs = json_array();

	for (uint32_t i = 0; i < a->b->count; i++) {
		json_push(factors, point_value(rows[i].factor));
		json_push(proofs, proof_value(rows[i].proof));
	}
	put_turn(a, "PartialDecryption", trustee,
		 PACK("{s[o]s[o]}", "decryption_factors", factors,
		      "decryption_proofs", proofs));
}

static void put_result(struct archive *a, const struct plaintext *plaintexts)
{
	json_t *rows = json_array();

	for (uint32_t i = 0; i < a->b->count; i++) {
		json_t *row = json_array();

		for (size_t k = 0; k < PLAINTEXT_BYTES; k++)
			json_push(row, json_integer(plaintexts[i].b[k]));
		json_push(rows, row);
	}
	put_event(a, "Result", PACK("{s[o]}", "result", rows));
}

static void put_secret_turns(struct archive *a)
{
	const struct bulletin *b = a->b;

	for (uint32_t k = 0; k < b->shufflers.count; k++)
		put_turn(a, "Shuffle", b->shufflers.trustees[k],
			 shuffle_value(&b->shuffles[k].head,
				       b->shuffles[k].rows, b->count));
	put_event(a, "EndShuffles", NULL);
	for (uint32_t k = 0; k < b->decrypters.count; k++)
		put_decryption(a, b->decrypters.trustees[k],
			       b->decryptions[k].rows);
	put_result(a, b->plaintexts);
}

/* Belenios has no message for a key share, so this decrypts with it. */
static void put_share(struct archive *a, const struct ciphertext *sorted,
		      uint32_t turn)
{
	static const char STAGE[] = "exporting a decryption";
	const struct bulletin *b = a->b;
	const struct group_point key = point_base(b->shares[turn]);
	struct decryption_row *rows = mem_take(b->count * sizeof(*rows));

	for (uint32_t i = 0; i < b->count; i++) {
		bulletin_report(b, STAGE, i);

		const bool is_valid =
			decryption_prove(&rows[i], &b->vote, b->shares[turn],
					 key, sorted[i].a, &NO_SEED);

		assert(is_valid);
	}
	bulletin_report(b, STAGE, b->count);
	put_decryption(a, b->sharers.trustees[turn], rows);
	free(rows);
}

static void put_sealed_turns(struct archive *a, const struct ciphertext *sorted)
{
	const struct bulletin *b = a->b;
	const struct group_scalar secret = dkg_secret_key(
		b->sharers.trustees, b->shares, b->dkg.threshold);
	struct plaintext *plaintexts = mem_take(b->count * sizeof(*plaintexts));

	put_event(a, "EndShuffles", NULL);
	for (uint32_t k = 0; k < b->dkg.threshold; k++)
		put_share(a, sorted, k);
	for (uint32_t i = 0; i < b->count; i++)
		plaintexts[i] = ballot_open(&sorted[i], secret);
	put_result(a, plaintexts);
	free(plaintexts);
}

uint8_t *belenios_archive(size_t *size, const struct bulletin *b)
{
	struct ciphertext *sorted = bulletin_sorted(b);
	struct archive a = {.b = b};

	assert(b->is_decrypted && b->count > 0);
	put_member(&a, "BELENIOS", "{\"version\":1,\"timestamp\":\"0\"}");
	put_setup_and_ballots(&a);
	put_tally(&a, sorted);
	if (b->is_secret)
		put_secret_turns(&a);
	else
		put_sealed_turns(&a, sorted);
	json_decref(a.parent);
	free(sorted);
	*size = a.size;
	return a.data;
}
