#include "crypto/base64url.h"

#include <sodium.h>
#include <string.h>

#define VARIANT sodium_base64_VARIANT_URLSAFE_NO_PADDING

void base64url_encode(char *out, size_t capacity, const uint8_t *data,
		      size_t size)
{
	sodium_bin2base64(out, capacity, data, size, VARIANT);
}

bool base64url_decode(uint8_t *out, size_t capacity, size_t *size,
		      const char *text)
{
	return sodium_base642bin(out, capacity, text, strlen(text), " \t\r\n",
				 size, NULL, VARIANT) == 0;
}
