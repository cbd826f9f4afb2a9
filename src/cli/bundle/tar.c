#include "cli/bundle/tar.h"

#include "base/assert.h"

#include <string.h>

#define BLOCK_BYTES 512u

struct header {
	char name[100], mode[8], uid[8], gid[8], size[12], time[12], sum[8];
	char type, link[100], magic[6], version[2], rest[247];
};
_Static_assert(sizeof(struct header) == BLOCK_BYTES, "one block");

static const char ZEROS[2 * BLOCK_BYTES];

static void put_octal(char *field, size_t size, uint64_t value)
{
	field[--size] = '\0';
	for (; size > 0; value /= 8)
		field[--size] = (char)('0' + value % 8);
}

void tar_add(FILE *out, const char *name, const char *text, uint64_t time_ms)
{
	struct header h = {
		.type = '0', .magic = "ustar", .version = {'0', '0'}};
	const size_t size = strlen(text);
	uint64_t sum = 0;

	assert(strlen(name) < sizeof(h.name));
	memcpy(h.name, name, strlen(name) + 1);
	put_octal(h.mode, sizeof(h.mode), 0600);
	put_octal(h.uid, sizeof(h.uid), 0);
	put_octal(h.gid, sizeof(h.gid), 0);
	put_octal(h.size, sizeof(h.size), size);
	put_octal(h.time, sizeof(h.time), time_ms / 1000);
	memset(h.sum, ' ', sizeof(h.sum));
	for (size_t i = 0; i < sizeof(h); i++)
		sum += ((const uint8_t *)&h)[i];
	put_octal(h.sum, sizeof(h.sum) - 1, sum);
	fwrite(&h, sizeof(h), 1, out);
	fwrite(text, 1, size, out);
	fwrite(ZEROS, 1, (BLOCK_BYTES - size % BLOCK_BYTES) % BLOCK_BYTES, out);
}

void tar_end(FILE *out)
{
	fwrite(ZEROS, sizeof(ZEROS), 1, out);
}
