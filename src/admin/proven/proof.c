#include "admin/proven/proof.h"

#include "admin/json/json.h"
#include "admin/proven/proven.h"
#include "base/hex.h"
#include "ledger/statetree.h"
#include "ledger/treestream.h"

#include <string.h>

#define ROW_BYTES_MAX	     (4u << 20)
#define CLOSED_ROW_BYTES_MAX (64u << 10)

struct bytes proof_bytes(struct arena *arena, const json_t *o, const char *name)
{
	const json_t *hex = json_object_get(o, name);
	const size_t digits = json_string_length(hex);
	uint8_t *data = arena_alloc(arena, digits / 2 + 1);

	if (!data || !json_is_string(hex) ||
	    !hex_decode(data, digits / 2, json_string_value(hex), digits))
		return (struct bytes){NULL, 0};
	return (struct bytes){data, digits / 2};
}

static bool read_certificate(struct proof_head *out, const char *hex)
{
	const size_t size = strlen(hex) / 2;
	struct reader r;

	if (size > sizeof(out->raw) ||
	    !hex_decode(out->raw, size, hex, strlen(hex)))
		return false;
	reader_init(&r, out->raw, size);
	checkpoint_certificate_read(&r, &out->certificate);
	return reader_done(&r);
}

enum err proof_read_head(struct proof_head *out, const json_t *proof,
			 struct err_text *text)
{
	uint64_t height;

	memset(out, 0, sizeof(*out));
	if (!json_get_u64(json_object_get(proof, "height"), &height))
		return err_set(text, ERR_CHECK_FAILED,
			       "the response contains no proof");
	out->node_height = json_get_number(proof, "node_height");
	out->current = json_get_flag(proof, "current");
	if (height > 0 &&
	    (!read_certificate(out, json_get_text(proof, "certificate")) ||
	     out->certificate.checkpoint.height != height))
		return err_set(
			text, ERR_CHECK_FAILED,
			"the proof has no valid certificate for its height");
	return ERR_OK;
}

/* SPEC proofs 2.1. */
static bool take_record(json_t *records, struct arena *arena, const json_t *row,
			const struct hash *root)
{
	const struct bytes key = proof_bytes(arena, row, "key");
	const struct bytes record = proof_bytes(arena, row, "value");
	const struct bytes raw = proof_bytes(arena, row, "proof");
	struct statetree_value said, found;
	struct statetree_proof path;
	struct reader r;

	if (key.size == 0 || key.size > STATETREE_KEY_BYTES || !raw.data)
		return false;
	reader_init(&r, raw.data, raw.size);
	if (statetree_proof_read(&r, &path, arena) || !reader_done(&r) ||
	    statetree_verify(&path, root, key, &found) !=
		    (record.data ? STATETREE_PRESENT : STATETREE_ABSENT))
		return false;
	statetree_value_of(&said, record);
	if (record.data && !statetree_value_equal(&said, &found))
		return false;
	records_put(records, key, record);
	return true;
}

enum err proof_take_records(json_t *records, const json_t *proof,
			    const struct hash *root, struct err_text *text)
{
	const json_t *rows = json_object_get(proof, "records");
	struct arena arena;
	enum err e = ERR_OK;

	arena_init(&arena, ROW_BYTES_MAX);
	for (size_t i = 0; !e && i < json_array_size(rows); i++) {
		const json_t *row = json_array_get(rows, i);

		arena_reset(&arena);
		if (!take_record(records, &arena, row, root))
			e = err_set(text, ERR_CHECK_FAILED,
				    "the proof of record %.80s does not match "
				    "the certified state root",
				    json_get_text(row, "key"));
	}
	arena_fini(&arena);
	return e;
}

bool proof_take_closed(json_t *records, struct treestream *tree,
		       const json_t *rows)
{
	bool good = json_array_size(rows) > 0;
	struct arena arena;

	arena_init(&arena, CLOSED_ROW_BYTES_MAX);
	for (size_t i = 0; good && i < json_array_size(rows); i++) {
		const json_t *row = json_array_get(rows, i);
		const struct bytes key = proof_bytes(&arena, row, "key");
		const struct bytes record = proof_bytes(&arena, row, "value");

		good = record.data && treestream_add(tree, key, record, 1);
		if (good)
			records_put(records, key, record);
		arena_reset(&arena);
	}
	arena_fini(&arena);
	return good;
}

/* SPEC proofs 1.1. */
bool proof_read_network(struct genesis *head, uint32_t *accounts,
			struct hash *hash, const json_t *network,
			struct err_text *text)
{
	struct hash accounts_hash;
	struct arena arena;
	struct bytes raw;
	bool good;

	arena_init(&arena, 2 * GENESIS_HEAD_BYTES_MAX);
	raw = proof_bytes(&arena, network, "head");
	good = raw.data &&
	       json_get_hash(json_object_get(network, "accounts_hash"),
			     &accounts_hash) &&
	       !genesis_read_head(head, accounts, raw, text);
	if (good)
		genesis_hash_of(hash, raw, &accounts_hash);
	arena_fini(&arena);
	return good;
}
