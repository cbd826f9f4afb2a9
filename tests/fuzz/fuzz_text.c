/* Fuzz target for text files. Accepted input must become UTF-8 with LF line
 * endings, and input that is classified as plain must be unchanged. */
#include "base/assert.h"
#include "base/text.h"

#include <stdlib.h>
#include <string.h>
#include <utf8proc.h>

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size);

static void decode(struct bytes raw, const char *encoding)
{
	struct err_text why;
	char *plain;

	if (text_decode(&plain, raw, "input", encoding, &why)) {
		assert(!plain && !text_is_plain(raw));
		assert(strncmp(why.text, "input", 5) == 0);
		return;
	}
	assert(!strchr(plain, '\r') && !strstr(plain, "\xef\xbb\xbf"));
	if (text_is_plain(raw))
		assert(strlen(plain) == raw.size &&
		       (raw.size == 0 || !memcmp(plain, raw.data, raw.size)));
	assert(utf8proc_decompose((const uint8_t *)text_trim(plain), 0, NULL, 0,
				  UTF8PROC_NULLTERM) >= 0);
	free(plain);
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
	decode((struct bytes){data, size}, NULL);
	decode((struct bytes){data, size}, "windows-1252");
	return 0;
}
