/* Fuzz target for the redaction of logs and configurations in a debug bundle.
 * The first byte selects where a known secret is inserted into the rest of the
 * input. The output must not contain the secret. */
#include "base/arena.h"
#include "base/assert.h"
#include "cli/bundle/scrub.h"

#include <stdlib.h>
#include <string.h>

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size);

#define SECRET	    "correct horse"
#define INPUT_BYTES 4096u

static void expect_clean(char *text)
{
	assert(!strstr(text, SECRET));
	free(text);
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
	const size_t more = sizeof(SECRET) - 1;
	struct scrub scrub = {0};
	size_t at;
	char *text;

	if (size == 0 || size > INPUT_BYTES)
		return 0;
	at = data[0] % size;
	data++;
	size--;
	text = mem_alloc(size + more + 1);
	memcpy(text, data, at);
	memcpy(text + at, SECRET, more);
	memcpy(text + at + more, data + at, size - at);
	scrub_learn(&scrub, SECRET "\r\n");
	scrub_learn_urls(&scrub, text);
	expect_clean(scrub_text(&scrub, text));
	expect_clean(scrub_log(&scrub,
			       (struct bytes){(uint8_t *)text, size + more}));
	scrub_fini(&scrub);
	free(text);
	return 0;
}
