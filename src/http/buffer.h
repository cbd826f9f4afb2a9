/* Growable, reference-counted byte buffer that connections can share. It is not
 * thread-safe. */
#ifndef BCAI_HTTP_BUFFER_H
#define BCAI_HTTP_BUFFER_H

#include <jansson.h>
#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

struct buffer {
	char *data; /* followed by a NUL */
	size_t size, capacity;
	uint32_t references;
	uint32_t holders; /* requests charged for its memory */
	char etag[35];	  /* empty until buffer_etag() is called */
	uint32_t batches; /* references of waiting batches (batch.c) */
	bool is_gzip_tried;
	struct buffer *gzip; /* Owned; set by encoding_gzip(). */
	struct {
		uint8_t *data; /* Owned. */
		size_t size;
		uint32_t crc;
	} blocks; /* set by joined_body_add() */
};

struct buffer *buffer_new(const void *data, size_t size);
struct buffer *buffer_share(struct buffer *b);
/* Release one reference, unless *b is NULL, and set *b to NULL. */
void buffer_drop(struct buffer **b);

void buffer_add(struct buffer *b, const void *data, size_t size);
void buffer_add_text(struct buffer *b, const char *text);
void buffer_print(struct buffer *b, const char *format, ...)
	__attribute__((format(printf, 2, 3)));
void buffer_add_json(struct buffer *b, const json_t *value);
/* Remove the first `size` bytes. */
void buffer_consume(struct buffer *b, size_t size);
/* Returns the quoted ETag. The buffer must not change afterwards. */
const char *buffer_etag(struct buffer *b);

#endif
