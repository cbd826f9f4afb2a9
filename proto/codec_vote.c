#include "proto/codec_vote.h"

#include "base/limits.h"

#include <string.h>

/* Protobuf tags of tx.proto: field number and wire type. */
#define NUMBER(field) ((field) << 3)
#define BYTES(field)  ((field) << 3 | 2)

enum tag {
	BODY_ACCOUNT = BYTES(1),
	BODY_NONCE = NUMBER(2),
	BODY_VALID_UNTIL = NUMBER(3),
	BODY_VOTE = BYTES(PAYLOAD_VOTE),
	VOTE_BALLOT = BYTES(1),
	VOTE_IDS_HASH = BYTES(2),
	BALLOT_PROPOSAL = NUMBER(1),
	BALLOT_CHOICE = NUMBER(2),
	BALLOT_REASON = BYTES(3),
	BALLOT_ID = BYTES(4),
	BALLOT_MARKS = BYTES(5),
	BALLOT_HIDDEN = BYTES(6),
};
_Static_assert(BODY_VOTE < 0x80, "each tag is one byte");

static inline bool take_tag(struct reader *r, enum tag tag)
{
	if (r->bad || r->offset == r->size || r->data[r->offset] != tag)
		return false;
	r->offset++;
	return true;
}

/* Inline fast path: most of these varints are a single byte. */
static inline uint64_t take_varint(struct reader *r)
{
	if (r->offset < r->size && r->data[r->offset] < 0x80)
		return r->data[r->offset++];
	return read_varint(r);
}

/* SPEC transactions 3: a field is omitted if and only if it is 0 or empty. */
static inline uint64_t take_number(struct reader *r, enum tag tag, uint64_t max)
{
	uint64_t v;

	if (!take_tag(r, tag))
		return 0;
	v = take_varint(r);
	r->bad = r->bad || v == 0 || v > max;
	return v;
}

static inline struct bytes take_bytes(struct reader *r, enum tag tag)
{
	size_t size = (size_t)take_number(r, tag, r->size);
	const uint8_t *data = size > 0 ? read_lend(r, size) : NULL;

	return data ? (struct bytes){data, size} : (struct bytes){r->data, 0};
}

/* Returns false and zeroes `out` if the field is absent. */
static inline bool take_hash(struct hash *out, struct reader *r, enum tag tag)
{
	struct bytes hash = take_bytes(r, tag);

	if (hash.size == HASH_BYTES) {
		memcpy(out->b, hash.data, HASH_BYTES);
		return true;
	}
	memset(out->b, 0, HASH_BYTES);
	r->bad = r->bad || hash.size > 0;
	return false;
}

static bool take_ballot(struct ballot *out, struct bytes raw)
{
	struct reader r = {.data = raw.data, .size = raw.size};

	out->proposal = (uint32_t)take_number(&r, BALLOT_PROPOSAL, UINT32_MAX);
	out->choice = (uint32_t)take_number(&r, BALLOT_CHOICE, UINT32_MAX);
	out->reason = take_bytes(&r, BALLOT_REASON);
	out->has_id = take_hash(&out->id, &r, BALLOT_ID);
	out->marks = take_bytes(&r, BALLOT_MARKS);
	out->hidden = take_bytes(&r, BALLOT_HIDDEN);
	return reader_done(&r);
}

static bool take_ballots(struct payload_vote *out, struct arena *arena,
			 struct bytes raw)
{
	struct bytes each[LIMIT_TX_BALLOTS];
	struct ballot *ballots;
	struct reader r;
	uint32_t count = 0;

	reader_init(&r, raw.data, raw.size);
	while (r.offset < r.size && r.data[r.offset] == VOTE_BALLOT &&
	       count < LIMIT_TX_BALLOTS) {
		each[count] = take_bytes(&r, VOTE_BALLOT);
		if (each[count++].size == 0)
			return false;
	}
	out->has_ids_hash = take_hash(&out->ids_hash, &r, VOTE_IDS_HASH);
	if (count == 0 || !reader_done(&r))
		return false;
	ballots = arena_alloc(arena, count * sizeof(*ballots));
	if (!ballots)
		return false;
	for (uint32_t i = 0; i < count; i++)
		if (!take_ballot(&ballots[i], each[i]))
			return false;
	out->ballots = ballots;
	out->count = count;
	return true;
}

bool codec_vote_read(struct tx *tx, struct arena *arena)
{
	struct bytes account, vote;
	struct reader r;

	reader_init(&r, tx->body.data, tx->body.size);
	account = take_bytes(&r, BODY_ACCOUNT);
	tx->nonce = take_number(&r, BODY_NONCE, UINT64_MAX);
	tx->valid_until_ms = take_number(&r, BODY_VALID_UNTIL, UINT64_MAX);
	vote = take_bytes(&r, BODY_VOTE);
	if (!reader_done(&r) || account.size != PUBLIC_KEY_BYTES)
		return false;
	memcpy(tx->account.b, account.data, PUBLIC_KEY_BYTES);
	tx->payload.kind = PAYLOAD_VOTE;
	return take_ballots(&tx->payload.vote, arena, vote);
}
