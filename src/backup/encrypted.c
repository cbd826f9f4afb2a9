#include "backup/encrypted.h"

#include "base/arena.h"
#include "base/files.h"
#include "crypto/envelope.h"

#include <errno.h>
#include <inttypes.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#define FILE_DOMAIN  "bcai-gov/backup/2"
#define SLOTS_DOMAIN "bcai-gov/backup-slots/2"
#define NONCE_BYTES  16U
#define LABEL_BYTES  (HASH_BYTES + PUBLIC_KEY_BYTES + 8 + 8 + NONCE_BYTES + 4)
/* The number of segments per system call. */
#define READ_SEGMENTS 4U

_Static_assert(sizeof(struct backup_slots) ==
		       161 * STREAM_SEALED_KEY_BYTES + HASH_BYTES,
	       "the format fixes the slots");

enum err backup_read_stored(int fd, void *out, struct backup_span range,
			    struct err_text *text)
{
	for (size_t done = 0; done < range.size;) {
		const ssize_t got =
			pread(fd, (uint8_t *)out + done, range.size - done,
			      (off_t)(range.start + done));

		if (got <= 0)
			return file_fail(text, got ? errno : ENODATA, "read",
					 "the backup");
		done += (size_t)got;
	}
	return ERR_OK;
}

/* --- The front --- */

uint64_t backup_front_slots_start(const struct backup_front *front)
{
	return front->envelope.start + front->envelope.size;
}

static uint64_t front_size(const struct backup_front *front)
{
	return backup_front_slots_start(front) + sizeof(front->slots);
}

bool backup_front_has_keys(const struct backup_front *front)
{
	return front->envelope.size > ENVELOPE_EXTRA_BYTES + STREAM_KEY_BYTES;
}

static struct hash slots_checksum(const struct backup_front *front)
{
	struct hasher hasher;
	struct hash sum;

	hasher_init(&hasher, SLOTS_DOMAIN);
	hasher_add(&hasher, front->hash.b, HASH_BYTES);
	hasher_add(&hasher, front->slots.keys, sizeof(front->slots.keys));
	hasher_final(&hasher, &sum);
	return sum;
}

bool backup_front_peek(struct backup_front *out, int fd)
{
	uint8_t raw[BACKUP_WORDS_BYTES + LABEL_BYTES];
	const size_t title = strlen(BACKUP_ENCRYPTED_TITLE);
	const ssize_t got = pread(fd, raw, sizeof(raw), 0);

	if (got < (ssize_t)title ||
	    memcmp(raw, BACKUP_ENCRYPTED_TITLE, title) != 0)
		return false;

	const size_t words = strnlen((const char *)raw, (size_t)got);
	struct reader r;

	*out = (struct backup_front){.envelope.start = words + 1 + LABEL_BYTES};
	reader_init(&r, raw + words, (size_t)got - words);
	(void)read_u8(&r);
	read_copy(&r, out->label.genesis.b, HASH_BYTES);
	read_copy(&r, out->label.node.b, PUBLIC_KEY_BYTES);
	out->label.made_ms = read_u64(&r);
	out->label.height = read_u64(&r);
	(void)read_lend(&r, NONCE_BYTES);
	out->envelope.size = read_u32(&r);
	return true;
}

static enum err corrupt_front(struct err_text *text)
{
	return err_set(text, ERR_CHECK_FAILED,
		       "the backup is truncated, or its header is corrupt");
}

enum err backup_front_read(struct backup_front *front, int fd,
			   struct err_text *text)
{
	const uint64_t envelope = front->envelope.size;
	const uint64_t size = backup_front_slots_start(front);
	struct stat st;

	if (fstat(fd, &st) != 0)
		return file_fail(text, errno, "stat", "the backup");
	if (front_size(front) > (uint64_t)st.st_size ||
	    envelope > BACKUP_SECRETS_BYTES_MAX + STREAM_KEY_BYTES ||
	    (envelope > 0 &&
	     envelope < ENVELOPE_EXTRA_BYTES + STREAM_KEY_BYTES))
		return corrupt_front(text);

	uint8_t *raw = mem_alloc(size);
	enum err e = backup_read_stored(fd, raw, (struct backup_span){0, size},
					text);

	hash_bytes(&front->hash, FILE_DOMAIN, raw, size);
	free(raw);
	if (!e)
		e = backup_read_stored(
			fd, &front->slots,
			(struct backup_span){size, sizeof(front->slots)}, text);

	const struct hash sum = slots_checksum(front);

	return e || hash_equal(&sum, &front->slots.checksum)
		       ? e
		       : corrupt_front(text);
}

enum err backup_front_write(struct backup_front *out, const char *words,
			    const struct backup_about *about,
			    struct bytes envelope, backup_sink *sink,
			    void *context, struct err_text *text)
{
	const size_t start = strlen(words) + 1 + LABEL_BYTES;
	const size_t size = start + envelope.size + sizeof(out->slots);
	uint8_t nonce[NONCE_BYTES];
	struct writer w;

	*out = (struct backup_front){.label = {.genesis = about->genesis,
					       .node = about->node,
					       .made_ms = about->made_ms,
					       .height = about->height},
				     .envelope = {start, envelope.size}};
	random_bytes(nonce, sizeof(nonce));
	writer_init(&w, mem_alloc(size), size);
	write_bytes(&w, words, strlen(words) + 1);
	write_bytes(&w, about->genesis.b, HASH_BYTES);
	write_bytes(&w, about->node.b, PUBLIC_KEY_BYTES);
	write_u64(&w, about->made_ms);
	write_u64(&w, about->height);
	write_bytes(&w, nonce, sizeof(nonce));
	write_blob(&w, envelope.data, envelope.size);
	hash_bytes(&out->hash, FILE_DOMAIN, w.data, w.size);
	out->slots.checksum = slots_checksum(out);
	write_bytes(&w, &out->slots, sizeof(out->slots));

	const enum err e = sink(context, (struct bytes){w.data, w.size}, text);

	free(w.data);
	return e;
}

/* --- The key --- */

static bool is_free(const struct stream_sealed_key *slot)
{
	static const struct stream_sealed_key FREE;

	return memcmp(slot, &FREE, sizeof(FREE)) == 0;
}

bool backup_cipher_add(struct backup_cipher *c,
		       const struct public_key *recipient)
{
	struct backup_slots *slots = &c->front.slots;
	size_t i = 0;

	while (i < BACKUP_SLOTS && !is_free(&slots->keys[i]))
		i++;
	if (i == BACKUP_SLOTS ||
	    !stream_key_seal(&slots->keys[i], &c->key, recipient))
		return false;
	slots->checksum = slots_checksum(&c->front);
	return true;
}

bool backup_cipher_open(struct backup_cipher *c,
			const struct secret_key *recipient)
{
	const struct stream_sealed_key *keys = c->front.slots.keys;

	for (size_t i = 0; i < BACKUP_SLOTS; i++) {
		if (!is_free(&keys[i]) &&
		    stream_key_open(&c->key, &keys[i], recipient))
			return true;
	}
	return false;
}

/* --- The segments --- */

static uint64_t smaller(uint64_t a, uint64_t b)
{
	return a < b ? a : b;
}

uint64_t backup_cipher_contents_size(const struct backup_cipher *c,
				     uint64_t file_size)
{
	const uint64_t stored =
		file_size - smaller(file_size, front_size(&c->front));
	const uint64_t rest = stored % BACKUP_STORED_SEGMENT_BYTES;

	return stored / BACKUP_STORED_SEGMENT_BYTES * BACKUP_SEGMENT_BYTES +
	       (rest - smaller(rest, STREAM_SEGMENT_EXTRA_BYTES));
}

static enum err corrupt_segment(uint64_t at, struct err_text *text)
{
	return err_set(text, ERR_CHECK_FAILED,
		       "the backup is corrupt or truncated at or after byte "
		       "%" PRIu64,
		       at);
}

enum err backup_cipher_read(const struct backup_cipher *c, int fd,
			    uint64_t file_size, uint8_t *out,
			    struct backup_span range, struct err_text *text)
{
	uint8_t stored[READ_SEGMENTS * BACKUP_STORED_SEGMENT_BYTES];
	uint8_t clear[BACKUP_SEGMENT_BYTES];
	uint64_t index = range.start / BACKUP_SEGMENT_BYTES;
	uint64_t skip = range.start % BACKUP_SEGMENT_BYTES;

	for (uint64_t i = 0, left = range.size; left > 0; i++, index++) {
		const uint64_t at = front_size(&c->front) +
				    index * BACKUP_STORED_SEGMENT_BYTES;
		const uint64_t rest = file_size - at;
		const uint64_t needed =
			(skip + left + BACKUP_SEGMENT_BYTES - 1) /
			BACKUP_SEGMENT_BYTES * BACKUP_STORED_SEGMENT_BYTES;
		const struct backup_span next = {
			at, smaller(smaller(needed, sizeof(stored)), rest)};
		const enum err e =
			i % READ_SEGMENTS
				? ERR_OK
				: backup_read_stored(fd, stored, next, text);
		const struct bytes segment = {
			stored +
				i % READ_SEGMENTS * BACKUP_STORED_SEGMENT_BYTES,
			smaller(rest, BACKUP_STORED_SEGMENT_BYTES)};
		const struct stream_position position = {&c->front.hash, index,
							 segment.size == rest};
		const uint64_t size =
			smaller(left, BACKUP_SEGMENT_BYTES - skip);
		const bool is_whole = size == BACKUP_SEGMENT_BYTES;

		if (e)
			return e;
		if (!stream_decrypt(is_whole ? out : clear, segment, &c->key,
				    position))
			return corrupt_segment(at, text);
		if (!is_whole)
			memcpy(out, clear + skip, size);
		out += size;
		left -= size;
		skip = 0;
	}
	return ERR_OK;
}
