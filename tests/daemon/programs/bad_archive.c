/* A faulty bcai-govd that serves incorrect historical blocks to its peers. The
 * current contents of the file $BCAI_BAD_ARCHIVE select the fault. Responses to
 * its own clients remain correct. */
#include "db/blockstore.h"
#include "node/archive/response.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#define COPIES	    40000u /* per event, to span several pieces */
#define EVENT_BYTES ((size_t)33)

/* The linker's --wrap gives these names. */
__typeof__(store_get) real_get __asm__("__real_store_get");
__typeof__(store_get) bad_get __asm__("__wrap_store_get");
__typeof__(archive_response_make)
	real_make __asm__("__real_archive_response_make");
__typeof__(archive_response_make)
	bad_make __asm__("__wrap_archive_response_make");

static _Thread_local char lie[32];

static bool is(const char *name)
{
	return strcmp(lie, name) == 0;
}

static void change_last_result(uint8_t *raw, size_t size)
{
	if (size <
	    1 + BLOCK_HEADER_BYTES + 8 + BATCH_REF_BYTES + STORED_RESULT_BYTES)
		return;
	raw[size - 9] ^= is("proposal");
	raw[size - 13] ^= is("code") || is("uncertified");
	raw[size - 25] ^= is("account");
}

enum err bad_get(struct store *s, uint8_t **value, size_t *size,
		 const void *key, size_t key_size, struct err_text *text)
{
	const char kind = *(const char *)key;
	enum err e = real_get(s, value, size, key, key_size, text);

	if (e || !lie[0])
		return e;
	if (kind == 'h')
		change_last_result(*value, *size);
	if (kind == 'b')
		(*value)[*size / 2] ^= is("batch");
	if (kind == 'v' && is("events")) {
		*size = COPIES * EVENT_BYTES;
		*value = mem_resize(*value, *size);
		for (size_t i = 1; i < COPIES; i++)
			memcpy(*value + i * EVENT_BYTES, *value, EVENT_BYTES);
	}
	return ERR_OK;
}

/* Remove the checkpoint that would expose incorrect block results. */
static void drop_outcomes(struct writer *w)
{
	struct reader r;

	reader_init(&r, w->data, w->size);
	read_u32(&r);
	read_blob(&r, w->size);
	read_lend(&r, read_u32(&r) * (size_t)(8 + HASH_BYTES));
	memset(w->data + 4, 0, 4);
	memmove(w->data + 8, w->data + r.offset, reader_left(&r));
	w->size = 8 + reader_left(&r);
}

static bool refuses(const struct archive_question *q, const atomic_bool *stop)
{
	static uint64_t gap; /* the first requested height */

	if (is("slow") && q->topic != ARCHIVE_WITNESS) {
		(void)fprintf(stderr, "stalling %d %" PRIu64 "\n", q->topic,
			      q->height);
		for (int i = 0; i < 35 && !*stop; i++)
			usleep(100000);
		return true;
	}
	if (q->topic != ARCHIVE_EXCERPT)
		return false;
	if (!gap)
		gap = q->height;
	return is("witness") || (is("gap") && q->height == gap);
}

enum err bad_make(struct archive_response *out, struct store *s,
		  const struct archive_question *q, struct outcome_list *kept,
		  const atomic_bool *stop)
{
	const char *path = getenv("BCAI_BAD_ARCHIVE");
	FILE *file = path ? fopen(path, "r") : NULL;
	enum err e;

	if (!file || !fgets(lie, sizeof(lie), file))
		lie[0] = '\0';
	if (file)
		(void)fclose(file);
	(void)kept; /* A cache would carry one fault into the next. */
	e = real_make(out, s, q, NULL, stop);
	if (refuses(q, stop))
		return ERR_NOT_FOUND;
	if (e || out->w.size == 0)
		return e;
	if (q->topic == ARCHIVE_EXCERPT && (is("uncertified") || is("bare")))
		drop_outcomes(&out->w);
	if (q->topic == ARCHIVE_CHECKPOINT && is("checkpoint"))
		out->w.data[CHECKPOINT_BYTES - 1] ^= 1;
	if (q->topic == ARCHIVE_PLACES && is("place"))
		out->w.data[out->w.size - 1]++;
	if (q->topic == ARCHIVE_PLACES && is("denial"))
		out->w.size = 0;
	return ERR_OK;
}
