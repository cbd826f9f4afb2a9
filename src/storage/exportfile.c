/* The layout, integers big-endian:
 *
 *    8  "bcaimove"
 *    4  version: 3 with trustee seeds, else 2 with retired chain keys, else 1
 *    8  bytes of the file
 *   32  genesis hash
 *   32  public key of the node
 * and for each of the six parts, in the order of enum export_part:
 *    8  its bytes, 0 when there is none
 *    n  the contents of its file
 * and from version 2
 *    8  bytes of the retired chain keys; not 0 in version 2
 *    n  those keys
 * and in version 3
 *    8  bytes of the trustee seeds, not 0
 *    n  those seeds
 * and in the end
 *   32  H("bcai-gov/export/1", all before)
 *
 * The length distinguishes a truncated file from a modified file. */
#include "storage/exportfile.h"

#include "base/arena.h"
#include "base/assert.h"

#include <inttypes.h>
#include <string.h>

#define MAGIC		     "bcaimove"
#define MAGIC_BYTES	     8u
#define VERSION		     1u
#define VERSION_RETIRED_KEYS 2u
#define VERSION_SEEDS	     3u
#define DOMAIN		     "bcai-gov/export/1"
#define HEADER_BYTES	     (MAGIC_BYTES + 4u + 8u + HASH_BYTES + PUBLIC_KEY_BYTES)
#define LEAST_BYTES	     (HEADER_BYTES + EXPORT_PARTS * 8u + HASH_BYTES)

const struct export_part_info *export_part_info(enum export_part part)
{
	static const struct export_part_info PARTS[EXPORT_PARTS] = {
		[EXPORT_GENESIS] = {"genesis.json", true, false},
		[EXPORT_CONFIG] = {"config.yaml", false, false},
		[EXPORT_PEERS] = {"peers.json", false, false},
		[EXPORT_CHAIN_KEY] = {"keys/chain.key", false, true},
		[EXPORT_SIGN_LOG] = {"keys/sign.log", true, true},
		[EXPORT_NODE_KEY] = {"keys/node.key", true, true},
	};

	return &PARTS[part];
}

void export_file_write(uint8_t **data, size_t *size,
		       const struct export_file *f)
{
	const size_t retired = f->retired_keys.size;
	const uint32_t version = f->seeds.size > 0 ? VERSION_SEEDS
				 : retired > 0	   ? VERSION_RETIRED_KEYS
						   : VERSION;
	struct writer w;
	struct hash sum;

	*size = LEAST_BYTES + 8 * (version - VERSION) + retired + f->seeds.size;
	for (int i = 0; i < EXPORT_PARTS; i++)
		*size += f->part[i].size;
	*data = mem_alloc(*size);
	writer_init(&w, *data, *size);
	write_bytes(&w, MAGIC, MAGIC_BYTES);
	write_u32(&w, version);
	write_u64(&w, *size);
	write_bytes(&w, f->is.genesis.b, HASH_BYTES);
	write_bytes(&w, f->is.key.b, PUBLIC_KEY_BYTES);
	for (int i = 0; i < EXPORT_PARTS; i++) {
		write_u64(&w, f->part[i].size);
		write_bytes(&w, f->part[i].data, f->part[i].size);
	}
	if (version >= VERSION_RETIRED_KEYS) {
		write_u64(&w, retired);
		write_bytes(&w, f->retired_keys.data, retired);
	}
	if (version == VERSION_SEEDS) {
		write_u64(&w, f->seeds.size);
		write_bytes(&w, f->seeds.data, f->seeds.size);
	}
	hash_bytes(&sum, DOMAIN, *data, w.size);
	write_bytes(&w, sum.b, HASH_BYTES);
	assert(!w.bad && w.size == *size);
}

/* Check the magic bytes, the version, the length and the checksum. */
static enum err check_whole(struct bytes data, struct err_text *text)
{
	struct hash sum, found;
	struct reader r;
	uint32_t version;
	uint64_t size;

	if (data.size < MAGIC_BYTES ||
	    memcmp(data.data, MAGIC, MAGIC_BYTES) != 0)
		return err_set(text, ERR_CHECK_FAILED,
			       "the file was not made by `validator export`");
	reader_init(&r, data.data + MAGIC_BYTES, data.size - MAGIC_BYTES);
	version = read_u32(&r);
	size = read_u64(&r);
	if (!r.bad && version > VERSION_SEEDS)
		return err_set(
			text, ERR_DATA_NEWER,
			"the export file has unsupported format version %u",
			version);
	if (r.bad || data.size < LEAST_BYTES || data.size < size)
		return err_set(
			text, ERR_CHECK_FAILED,
			"the file is truncated at %zu bytes; copy it again",
			data.size);
	hash_bytes(&sum, DOMAIN, data.data, data.size - HASH_BYTES);
	memcpy(found.b, data.data + data.size - HASH_BYTES, HASH_BYTES);
	if (version < VERSION || data.size != size || !hash_equal(&sum, &found))
		return err_set(text, ERR_CHECK_FAILED,
			       "the file is corrupt (checksum mismatch); copy "
			       "it again");
	return ERR_OK;
}

static bool read_extra(struct reader *r, struct bytes *out, bool may_be_empty)
{
	const uint64_t size = read_u64(r);

	if ((size == 0 && !may_be_empty) || size > reader_left(r))
		return false;
	*out = (struct bytes){read_lend(r, (size_t)size), (size_t)size};
	return true;
}

enum err export_file_read(struct export_file *out, struct bytes data,
			  struct err_text *text)
{
	struct reader r;
	uint32_t version;
	enum err e = check_whole(data, text);

	memset(out, 0, sizeof(*out));
	if (e)
		return e;
	reader_init(&r, data.data, data.size - HASH_BYTES);
	read_lend(&r, MAGIC_BYTES);
	version = read_u32(&r);
	read_lend(&r, 8);
	read_copy(&r, out->is.genesis.b, HASH_BYTES);
	read_copy(&r, out->is.key.b, PUBLIC_KEY_BYTES);
	for (int i = 0; i < EXPORT_PARTS; i++) {
		const struct export_part_info *info =
			export_part_info((enum export_part)i);
		uint64_t size = read_u64(&r);

		if (size > reader_left(&r) || (size == 0 && info->is_needed))
			return err_set(text, ERR_CHECK_FAILED,
				       "%s is missing from the export file",
				       info->name);
		out->part[i].size = (size_t)size;
		out->part[i].data = read_lend(&r, (size_t)size);
	}
	if (version >= VERSION_RETIRED_KEYS &&
	    !read_extra(&r, &out->retired_keys, version == VERSION_SEEDS))
		return err_set(text, ERR_CHECK_FAILED,
			       "the retired chain keys are missing from the "
			       "export file");
	if (version == VERSION_SEEDS && !read_extra(&r, &out->seeds, false))
		return err_set(
			text, ERR_CHECK_FAILED,
			"the trustee seeds are missing from the export file");
	if (!reader_done(&r))
		return err_set(text, ERR_CHECK_FAILED,
			       "the export file has trailing data after its "
			       "last part");
	return ERR_OK;
}
