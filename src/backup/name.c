#include "backup/name.h"

#include "base/assert.h"
#include "base/hex.h"

#include <ctype.h>
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>

#define SUFFIX ".backup"
/* In a shape, x is a hex digit and 9 a decimal digit. */
#define ID_SHAPE	  "xxxxxxxx"
#define START_SHAPE	  ID_SHAPE "-9999-99-99-999999999"
#define HEIGHT_DIGITS_MAX 19U

static void make_id(char out[BACKUP_ID_DIGITS + 1], const uint8_t *bytes)
{
	hex_encode(out, bytes, BACKUP_ID_DIGITS / 2);
}

bool backup_id_matches(const char *id, const uint8_t *bytes)
{
	char own[BACKUP_ID_DIGITS + 1];

	make_id(own, bytes);
	return strcmp(id, own) == 0;
}

void backup_name_begin(char out[BACKUP_NAME_BYTES], const struct hash *genesis,
		       uint64_t time_ms)
{
	const time_t seconds = (time_t)(time_ms / 1000);
	char network[BACKUP_ID_DIGITS + 1];
	char stamp[32];
	struct tm parts;

	make_id(network, genesis->b);
	strftime(stamp, sizeof(stamp), "%F-%H%M%S", gmtime_r(&seconds, &parts));
	snprintf(out, BACKUP_NAME_BYTES, "%s-%s%03u" SUFFIX, network, stamp,
		 (unsigned)(time_ms % 1000));
}

bool backup_name_precedes(const char *file, const struct hash *genesis,
			  uint64_t time_ms)
{
	char limit[BACKUP_NAME_BYTES];

	backup_name_begin(limit, genesis, time_ms);
	return strcmp(file, limit) < 0;
}

bool backup_name_complete(char *path, size_t size,
			  const struct public_key *node, uint64_t height,
			  const struct hash *block)
{
	char node_id[BACKUP_ID_DIGITS + 1];
	char block_id[BACKUP_ID_DIGITS + 1];
	char *suffix = strrchr(path, '.');

	assert(suffix);
	make_id(node_id, node->b);
	make_id(block_id, block->b);

	const size_t space = size - (size_t)(suffix - path);

	return (size_t)snprintf(suffix, space, "-%s-%" PRIu64 "-%s" SUFFIX,
				node_id, height, block_id) < space;
}

static bool has_shape(const char *text, const char *shape)
{
	for (; *shape; shape++, text++) {
		const int c = (unsigned char)*text;

		if (*shape == 'x' ? !isxdigit(c)
				  : (*shape == '9' ? !isdigit(c) : c != *shape))
			return false;
	}
	return true;
}

bool backup_name_parse(struct backup_name *out, const char *path)
{
	const char *slash = strrchr(path, '/');
	const char *at = slash ? slash + 1 : path;

	*out = (struct backup_name){0};
	if (!has_shape(at, START_SHAPE))
		return false;
	memcpy(out->network, at, BACKUP_ID_DIGITS);
	at += strlen(START_SHAPE);
	if (!has_shape(at, "-" ID_SHAPE "-9"))
		return strcmp(at, SUFFIX) == 0;
	memcpy(out->node, at + 1, BACKUP_ID_DIGITS);
	at += strlen("-" ID_SHAPE "-");

	const size_t digits = strspn(at, "0123456789");

	if (digits > HEIGHT_DIGITS_MAX || !has_shape(at + digits, "-" ID_SHAPE))
		return false;
	out->height = strtoull(at, NULL, 10);
	at += digits + 1;
	memcpy(out->block, at, BACKUP_ID_DIGITS);
	return strcmp(at + BACKUP_ID_DIGITS, SUFFIX) == 0;
}
