/* The layout: "BCJ1", chain id (8), payer (20), CRC-32C of these (4); then
 * records: length of the body (4), CRC of that length (4), body, its CRC (4).
 * A body begins with its kind (1). */
#include "chain/journal.h"

#include "base/arena.h"
#include "base/assert.h"
#include "base/files.h"
#include "base/open_file.h"
#include "chain/evm_tx.h"

#include <errno.h>
#include <fcntl.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#define MAGIC	       0x42434a31u
#define TITLE_BYTES    (4 + 8 + EVM_ADDRESS_BYTES + 4)
#define FRAME_BYTES    12u
#define FIXED_BYTES    256u /* of an attempt without its data */
#define BODY_BYTES_MAX (FIXED_BYTES + 2 * JOURNAL_DATA_MAX + 1024u)
#define FILE_BYTES_MAX (256u << 20)

enum kind { ATTEMPT = 1, DROP = 2 };

struct journal {
	int fd;
	char *path;
	size_t size; /* up to the end of the last whole record */
	bool rest;   /* something may stand behind it */
	uint8_t title[TITLE_BYTES];
};

void chain_attempt_sign(struct chain_attempt *a, const struct evm_key *payer,
			uint64_t chain, uint64_t gas, bool legacy)
{
	const struct evm_tx tx = {
		.chain = chain,
		.nonce = a->nonce,
		.tip_wei = a->fees.tip,
		.fee_cap_wei = a->fees.cap,
		.legacy = legacy,
		.gas = gas,
		.to = evm_address_is_zero(&a->to) ? NULL : &a->to,
		.value = a->value,
		.data = a->data,
	};
	size_t capacity = a->data.size + EVM_TX_OVERHEAD;
	uint8_t *raw = mem_alloc(capacity);
	struct writer w;

	writer_init(&w, raw, capacity);
	evm_tx_sign(&w, &a->tx, &tx, payer);
	assert(!w.bad);
	a->raw = (struct bytes){raw, w.size};
}

/* ---- records */

static void write_title(uint8_t out[TITLE_BYTES], uint64_t chain,
			const struct evm_address *payer)
{
	struct writer w;

	writer_init(&w, out, TITLE_BYTES);
	write_u32(&w, MAGIC);
	write_u64(&w, chain);
	write_bytes(&w, payer->b, EVM_ADDRESS_BYTES);
	write_u32(&w, crc32c(0, out, w.size));
}

static uint32_t crc_of_size(uint32_t size)
{
	uint8_t text[4];
	struct writer w;

	writer_init(&w, text, sizeof(text));
	write_u32(&w, size);
	return crc32c(0, text, sizeof(text));
}

/* The body is what `begin_record` made room for and what follows it. */
static size_t begin_record(struct writer *w)
{
	size_t at = w->size;

	write_u64(w, 0);
	return at;
}

static void end_record(struct writer *w, size_t at)
{
	size_t size = w->size - at - 8;
	struct writer head;

	assert(!w->bad && size <= BODY_BYTES_MAX);
	writer_init(&head, w->data + at, 8);
	write_u32(&head, (uint32_t)size);
	write_u32(&head, crc_of_size((uint32_t)size));
	write_u32(w, crc32c(0, w->data + at + 8, size));
}

static size_t attempt_size(const struct chain_attempt *a)
{
	return FRAME_BYTES + FIXED_BYTES + a->data.size + a->raw.size;
}

static void write_attempt(struct writer *w, const struct chain_attempt *a)
{
	size_t at = begin_record(w);

	write_u8(w, ATTEMPT);
	write_bytes(w, a->goal.b, HASH_BYTES);
	write_bytes(w, a->to.b, EVM_ADDRESS_BYTES);
	write_bytes(w, a->value.b, U256_BYTES);
	write_u64(w, a->gas);
	write_u64(w, a->nonce);
	write_u64(w, a->fees.tip);
	write_u64(w, a->fees.cap);
	write_bytes(w, a->tx.b, HASH_BYTES);
	write_blob(w, a->data.data, a->data.size);
	write_blob(w, a->raw.data, a->raw.size);
	end_record(w, at);
}

static bool read_attempt(struct chain_attempt *a, struct reader *r)
{
	read_copy(r, a->goal.b, HASH_BYTES);
	read_copy(r, a->to.b, EVM_ADDRESS_BYTES);
	read_copy(r, a->value.b, U256_BYTES);
	a->gas = read_u64(r);
	a->nonce = read_u64(r);
	a->fees.tip = read_u64(r);
	a->fees.cap = read_u64(r);
	read_copy(r, a->tx.b, HASH_BYTES);
	a->data = read_blob(r, JOURNAL_DATA_MAX);
	a->raw = read_blob(r, BODY_BYTES_MAX);
	return reader_done(r);
}

static bool read_body(const struct journal_reader *reader, const uint8_t *data,
		      size_t size)
{
	struct chain_attempt a;
	struct hash goal;
	struct reader r;
	uint8_t kind;

	reader_init(&r, data, size);
	kind = read_u8(&r);
	if (kind == ATTEMPT && read_attempt(&a, &r)) {
		reader->on_attempt(reader->context, &a);
		return true;
	}
	read_copy(&r, goal.b, HASH_BYTES);
	if (kind != DROP || !reader_done(&r))
		return false;
	reader->on_drop(reader->context, &goal);
	return true;
}

/* ---- reading */

static bool all_zero(const uint8_t *data, size_t size)
{
	for (size_t i = 0; i < size; i++)
		if (data[i] != 0)
			return false;
	return true;
}

/* The bytes of the record at `data`: 0 when it is one that was cut short,
 * SIZE_MAX when it is damaged. Only the last can have been cut short. */
static size_t record_size(const uint8_t *data, size_t left)
{
	struct reader r;
	uint32_t size;

	reader_init(&r, data, left);
	size = read_u32(&r);
	if (left < 8)
		return 0;
	if (read_u32(&r) != crc_of_size(size) || size > BODY_BYTES_MAX)
		return all_zero(data, left) ? 0 : SIZE_MAX;
	if (left - 8 < size + 4)
		return 0;
	if (crc32c(0, read_lend(&r, size), size) == read_u32(&r))
		return size + FRAME_BYTES;
	return reader_left(&r) == 0 ? 0 : SIZE_MAX;
}

static enum err read_records(struct journal *j, const uint8_t *data,
			     size_t size, const struct journal_reader *reader,
			     struct err_text *text)
{
	j->size = TITLE_BYTES;
	while (j->size < size) {
		size_t n = record_size(data + j->size, size - j->size);

		if (n == 0) {
			j->rest = true;
			break;
		}
		if (n == SIZE_MAX ||
		    !read_body(reader, data + j->size + 8, n - FRAME_BYTES))
			return err_set(text, ERR_DATA_DAMAGED,
				       "%s is corrupt at byte %zu", j->path,
				       j->size);
		j->size += n;
	}
	return ERR_OK;
}

static enum err check_title(const struct journal *j, const uint8_t *data,
			    size_t size, struct err_text *text)
{
	struct reader r;

	reader_init(&r, data, size);
	if (size < TITLE_BYTES || read_u32(&r) != MAGIC)
		return err_set(text, ERR_DATA_DAMAGED,
			       "%s is not a transaction journal", j->path);
	if (memcmp(data, j->title, TITLE_BYTES) == 0)
		return ERR_OK;
	read_lend(&r, TITLE_BYTES - 8);
	if (read_u32(&r) != crc32c(0, data, TITLE_BYTES - 4))
		return err_set(text, ERR_DATA_DAMAGED,
			       "%s has a corrupt header", j->path);
	if (memcmp(data, j->title, 12) != 0)
		return err_set(text, ERR_DATA_OTHER_NETWORK,
			       "%s belongs to another chain", j->path);
	return err_set(text, ERR_DATA_OTHER_KEY, "%s belongs to another payer",
		       j->path);
}

static enum err load(struct journal *j, const struct journal_reader *reader,
		     struct err_text *text)
{
	uint8_t *data;
	size_t size;
	enum err e = file_read(&data, &size, j->path, FILE_BYTES_MAX, text);

	if (e == ERR_NOT_FOUND) {
		j->size = TITLE_BYTES;
		return file_create(j->path, j->title, TITLE_BYTES, 0600, text);
	}
	if (e != ERR_OK)
		return e;
	e = check_title(j, data, size, text);
	if (e == ERR_OK)
		e = read_records(j, data, size, reader, text);
	free(data);
	return e;
}

static enum err open_again(struct journal *j, struct err_text *text)
{
	int fd = open(j->path, O_WRONLY | O_CLOEXEC);

	if (fd < 0)
		return file_fail(text, errno, "open", j->path);
	j->fd = fd;
	return ERR_OK;
}

enum err journal_open(struct journal **out, const char *path, uint64_t chain,
		      const struct evm_address *payer,
		      const struct journal_reader *reader,
		      struct err_text *text)
{
	struct journal *j = mem_alloc(sizeof(*j));
	enum err e;

	j->fd = -1;
	j->path = mem_copy(path, strlen(path) + 1);
	write_title(j->title, chain, payer);
	e = load(j, reader, text);
	if (e == ERR_OK)
		e = open_again(j, text);
	/* What a killed process wrote may be in memory only, and the chain is
	 * about to see it. */
	if (e == ERR_OK && fsync(j->fd) != 0)
		e = file_fail(text, errno, "sync", path);
	if (e != ERR_OK)
		journal_close(&j);
	*out = j;
	return e;
}

void journal_close(struct journal **owned)
{
	struct journal *j = *owned;

	if (!j)
		return;
	*owned = NULL;
	if (j->fd >= 0)
		close(j->fd);
	free(j->path);
	free(j);
}

/* ---- writing */

static enum err check_name(const struct journal *j, struct err_text *text)
{
	const char *loss = open_file_loss(j->fd, j->path, j->size);

	return loss ? err_set(text, ERR_IO, "%s %s", j->path, loss) : ERR_OK;
}

static enum err append(struct journal *j, const struct writer *w,
		       struct err_text *text)
{
	if (j->fd < 0 && open_again(j, text) != ERR_OK)
		return ERR_IO;
	if (check_name(j, text) != ERR_OK)
		return ERR_IO;
	if (j->rest && ftruncate(j->fd, (off_t)j->size) != 0)
		return file_fail(text, errno, "truncate", j->path);
	j->rest = true;
	if (lseek(j->fd, (off_t)j->size, SEEK_SET) < 0 ||
	    !file_write_all(j->fd, w->data, w->size) || fdatasync(j->fd) != 0)
		return file_fail(text, errno, "write", j->path);
	if (check_name(j, text) != ERR_OK)
		return ERR_IO;
	j->rest = false;
	j->size += w->size;
	return ERR_OK;
}

enum err journal_check_data(struct bytes data, struct err_text *text)
{
	if (data.size > JOURNAL_DATA_MAX)
		return err_set(text, ERR_TOO_LARGE,
			       "too large to send: the transaction has %zu "
			       "bytes of data and the limit is %u",
			       data.size, JOURNAL_DATA_MAX);
	return ERR_OK;
}

enum err journal_attempt(struct journal *j, const struct chain_attempt *a,
			 struct err_text *text)
{
	size_t capacity = attempt_size(a);
	enum err e = journal_check_data(a->data, text);
	struct writer w;
	uint8_t *data;

	if (e != ERR_OK)
		return e;
	data = mem_alloc(capacity);
	writer_init(&w, data, capacity);
	write_attempt(&w, a);
	e = append(j, &w, text);
	free(data);
	return e;
}

enum err journal_drop(struct journal *j, const struct hash *goal,
		      struct err_text *text)
{
	uint8_t data[FRAME_BYTES + 1 + HASH_BYTES];
	struct writer w;
	size_t at;

	writer_init(&w, data, sizeof(data));
	at = begin_record(&w);
	write_u8(&w, DROP);
	write_bytes(&w, goal->b, HASH_BYTES);
	end_record(&w, at);
	return append(j, &w, text);
}

size_t journal_size(const struct journal *j)
{
	return j->size;
}

enum err journal_rewrite(struct journal *j,
			 const struct chain_attempt *const *live, size_t count,
			 struct err_text *text)
{
	size_t capacity = TITLE_BYTES;
	struct writer w;
	uint8_t *data;
	enum err e;

	for (size_t i = 0; i < count; i++)
		capacity += attempt_size(live[i]);
	data = mem_alloc(capacity);
	writer_init(&w, data, capacity);
	write_bytes(&w, j->title, TITLE_BYTES);
	for (size_t i = 0; i < count; i++)
		write_attempt(&w, live[i]);
	e = file_replace(j->path, data, w.size, 0600, text);
	free(data);
	if (e != ERR_OK)
		return e;
	/* Never again into the file that was replaced. */
	close(j->fd);
	j->fd = -1;
	j->size = w.size;
	j->rest = false;
	return open_again(j, text);
}
