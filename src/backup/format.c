#include "backup/format.h"

#include "base/assert.h"
#include "db/blockstore.h"

#include <string.h>

#define GENESIS_BYTES_MAX (UINT64_C(4) << 30)
#define VERSION_DIGITS	  6u

static const struct {
	const char *file;
	uint64_t least, most;
} KINDS[BACKUP_END + 1] = {
	[BACKUP_ABOUT] = {NULL, 1, BACKUP_ABOUT_BYTES_MAX},
	[BACKUP_SECRETS] = {NULL, 1, BACKUP_SECRETS_BYTES_MAX},
	[BACKUP_GENESIS] = {"genesis.json", 1, GENESIS_BYTES_MAX},
	[BACKUP_PEERS] = {"peers.json", 1, INT64_MAX},
	[BACKUP_AUDIT] = {"audit.log", 1, INT64_MAX},
	[BACKUP_ANCHORS] = {"anchors.log", 1, INT64_MAX},
	[BACKUP_SNAPSHOT] = {NULL, 1, INT64_MAX},
	[BACKUP_PAGE] = {NULL, 1, BACKUP_PAGE_BYTES_MAX},
	[BACKUP_END] = {NULL, HASH_BYTES, HASH_BYTES},
};

const char *backup_file_name(enum backup_kind kind)
{
	assert(KINDS[kind].file);
	return KINDS[kind].file;
}

void backup_frame_write(uint8_t out[BACKUP_FRAME_BYTES], enum backup_kind kind,
			uint64_t size)
{
	struct writer w;

	writer_init(&w, out, BACKUP_FRAME_BYTES);
	write_u8(&w, (uint8_t)kind);
	write_u64(&w, size);
}

bool backup_frame_read(struct backup_frame *out,
		       const uint8_t raw[BACKUP_FRAME_BYTES])
{
	struct reader r;
	uint8_t kind;

	reader_init(&r, raw, BACKUP_FRAME_BYTES);
	kind = read_u8(&r);
	if (kind < BACKUP_ABOUT || kind > BACKUP_END)
		return false;
	out->kind = (enum backup_kind)kind;
	out->size = read_u64(&r);
	return out->size >= KINDS[kind].least && out->size <= KINDS[kind].most;
}

static bool begins(struct bytes b, const char *text)
{
	return b.size >= strlen(text) &&
	       memcmp(b.data, text, strlen(text)) == 0;
}

/* Recognise files that users commonly pass instead of a backup. */
static const char *what_else(struct bytes front)
{
	if (front.size == 0)
		return "the file is empty";
	if (begins(front, "\x1f\x8b") || begins(front, "\x28\xb5\x2f\xfd") ||
	    begins(front, "\3757zXZ") || begins(front, "BZh"))
		return "the file is compressed; decompress it first";
	if (begins(front, "bcaimove"))
		return "the file is an exported validator, not a backup; use "
		       "`validator import`";
	return "the file is not a backup made by `backup create`";
}

/* SPEC backup 1 */
enum err backup_words_end(size_t *end, struct bytes front,
			  struct err_text *text)
{
	const uint8_t *nul, *at;
	unsigned version = 0;

	if (!begins(front, BACKUP_TITLE))
		return err_set(text, ERR_CHECK_FAILED, "%s", what_else(front));
	nul = memchr(front.data, 0, front.size);
	if (!nul)
		return err_set(
			text, ERR_CHECK_FAILED,
			"the backup is truncated, or its header is corrupt");
	at = front.data + strlen(BACKUP_TITLE);
	for (unsigned i = 0; i < VERSION_DIGITS && *at >= '0' && *at <= '9';
	     i++)
		version = 10 * version + (unsigned)(*at++ - '0');
	if (*at != '\n' || version == 0 || version == BACKUP_ENCRYPTED_VERSION)
		return err_set(text, ERR_CHECK_FAILED,
			       "the first line of the backup is corrupt");
	if (version > BACKUP_VERSION)
		return err_set(text, ERR_DATA_NEWER,
			       "the backup has format version %u; this release "
			       "supports versions up to %u",
			       version, BACKUP_ENCRYPTED_VERSION);
	*end = (size_t)(nul - front.data) + 1;
	return ERR_OK;
}

void backup_about_write(struct writer *w, const struct backup_about *a)
{
	write_bytes(w, a->genesis.b, HASH_BYTES);
	write_bytes(w, a->node.b, PUBLIC_KEY_BYTES);
	write_u64(w, a->made_ms);
	write_u64(w, a->height);
	write_u64(w, a->base);
	write_u64(w, a->snapshot);
	write_u32(w, a->urls_cut);
	write_blob(w, a->config.data, a->config.size);
}

bool backup_about_read(struct backup_about *out, struct bytes raw)
{
	struct reader r;

	reader_init(&r, raw.data, raw.size);
	read_copy(&r, out->genesis.b, HASH_BYTES);
	read_copy(&r, out->node.b, PUBLIC_KEY_BYTES);
	out->made_ms = read_u64(&r);
	out->height = read_u64(&r);
	out->base = read_u64(&r);
	out->snapshot = read_u64(&r);
	out->urls_cut = read_u32(&r);
	out->config = read_blob(&r, BACKUP_CONFIG_BYTES_MAX);
	return reader_done(&r) && out->base <= out->snapshot &&
	       out->snapshot <= out->height;
}

void backup_record_write(struct writer *w, struct bytes key, struct bytes value)
{
	write_varint(w, key.size);
	write_bytes(w, key.data, key.size);
	write_varint(w, value.size);
	write_bytes(w, value.data, value.size);
}

struct bytes backup_record_key(struct reader *r)
{
	struct bytes key = {.size = read_varint_max(r, STORE_KEY_BYTES_MAX)};

	key.data = read_lend(r, key.size);
	r->bad |= key.size == 0;
	return key;
}

/* SPEC backup 2 */
bool backup_key_is_possible(struct bytes key)
{
	static const uint8_t SIZES[UINT8_MAX + 1] = {
		['b'] = 45, ['c'] = 41, ['f'] = 9,  ['h'] = 9,	['k'] = 9,
		['p'] = 45, ['q'] = 9,	['t'] = 17, ['u'] = 45, ['v'] = 9,
		['w'] = 9,  ['z'] = 5,	['d'] = 9,
	};
	const size_t size = SIZES[key.data[0]];
	const bool is_fence = key.size == 1 && key.data[0] == 'f';

	return size ? key.size == size || is_fence
		    : key.size < BLOCKSTORE_KEY_BYTES;
}

bool backup_record_read(struct reader *r, struct bytes *key,
			struct bytes *value)
{
	if (reader_left(r) == 0)
		return false;
	*key = backup_record_key(r);
	value->size = read_varint_max(r, BACKUP_PAGE_BYTES_MAX);
	value->data = read_lend(r, value->size);
	return !r->bad;
}
