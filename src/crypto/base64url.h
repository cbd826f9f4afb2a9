/* Base64 with the URL alphabet and without padding (RFC 4648, section 5). */
#ifndef BCAI_CRYPTO_BASE64URL_H
#define BCAI_CRYPTO_BASE64URL_H

#include "base/error.h"

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

/* `capacity` must suffice for the text and its NUL. */
void base64url_encode(char *out, size_t capacity, const uint8_t *data,
		      size_t size);
/* Ignores white space, which mail programs insert into long lines. Returns
 * false if the text is invalid or the data exceeds `capacity`. */
bool base64url_decode(uint8_t *out, size_t capacity, size_t *size,
		      const char *text) MUST_USE;

#endif
