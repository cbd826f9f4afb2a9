#include "http/encoding.h"

#include "base/arena.h"

#include <stdlib.h>
#include <string.h>
#include <strings.h>
#include <zlib.h>

#define GZIP_WINDOW_BITS (MAX_WBITS + 16)
#define MEMORY_LEVEL	 8

/* `rest` follows the name of a coding, as in ";q=0.5, br". */
static bool has_weight(const char *rest)
{
	rest += strspn(rest, " \t;");
	if (strncasecmp(rest, "q=", 2) != 0)
		return *rest == ',' || *rest == '\0';
	rest += 2 + strspn(rest + 2, "0.");
	return *rest >= '1' && *rest <= '9';
}

bool encoding_is_accepted(const char *header, const char *coding)
{
	const size_t size = strlen(coding);

	for (const char *at = header; at; at = strchr(at, ',')) {
		at += strspn(at, ", \t");
		if (strcspn(at, ",; \t") == size &&
		    strncasecmp(at, coding, size) == 0)
			return has_weight(at + size);
	}
	return false;
}

struct buffer *encoding_gzip(struct buffer *body, enum gzip_effort effort)
{
	z_stream z = {0};
	uint8_t *packed;

	if (body->is_gzip_tried)
		return body->gzip;
	body->is_gzip_tried = true;
	if (deflateInit2(&z, (int)effort, Z_DEFLATED, GZIP_WINDOW_BITS,
			 MEMORY_LEVEL, Z_DEFAULT_STRATEGY) != Z_OK)
		return NULL;
	packed = mem_alloc(body->size + 1);
	z.next_in = (uint8_t *)body->data;
	z.next_out = packed;
	z.avail_in = z.avail_out = (uInt)body->size;
	if (deflate(&z, Z_FINISH) == Z_STREAM_END)
		body->gzip = buffer_new(packed, z.total_out);
	deflateEnd(&z);
	free(packed);
	return body->gzip;
}
