#include "http/buffer.h"

#include "admin/json/writer.h"
#include "base/arena.h"
#include "base/assert.h"
#include "crypto/hash.h"

#include <stdarg.h>
#include <stdlib.h>
#include <string.h>

struct buffer *buffer_new(const void *data, size_t size)
{
	struct buffer *b = mem_alloc(sizeof(*b));

	b->references = 1;
	buffer_add(b, data, size);
	return b;
}

struct buffer *buffer_share(struct buffer *b)
{
	b->references++;
	return b;
}

void buffer_drop(struct buffer **b)
{
	for (struct buffer *at = *b, *next; at && --at->references == 0;
	     at = next) {
		next = at->gzip;
		free(at->blocks.data);
		free(at->data);
		free(at);
	}
	*b = NULL;
}

void buffer_add(struct buffer *b, const void *data, size_t size)
{
	if (b->size + size >= b->capacity) {
		b->capacity = b->size + b->size / 2 + size + 1;
		b->data = mem_resize(b->data, b->capacity);
	}
	memcpy(b->data + b->size, data, size);
	b->size += size;
	b->data[b->size] = '\0';
}

void buffer_print(struct buffer *b, const char *format, ...)
{
	va_list args;
	char *text;
	int size;

	va_start(args, format);
	size = vasprintf(&text, format, args);
	va_end(args);
	assert(size >= 0);
	buffer_add(b, text, (size_t)size);
	free(text);
}

void buffer_add_text(struct buffer *b, const char *text)
{
	buffer_add(b, text, strlen(text));
}

void buffer_add_json(struct buffer *b, const json_t *value)
{
	struct json_writer w = {NULL, 0, 0};

	json_write(&w, value);
	buffer_add(b, w.data, w.size);
	free(w.data);
}

void buffer_consume(struct buffer *b, size_t size)
{
	b->size -= size;
	memmove(b->data, b->data + size, b->size + 1);
}

const char *buffer_etag(struct buffer *b)
{
	char hex[HASH_HEX_BYTES];
	struct hash hash;

	if (!b->etag[0]) {
		hash_bytes(&hash, "bcai-gov/etag/1", b->data, b->size);
		hash_hex(hex, &hash);
		snprintf(b->etag, sizeof(b->etag), "\"%.32s\"", hex);
	}
	return b->etag;
}
