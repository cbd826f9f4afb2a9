#include "storage/backupmark.h"

#include "base/files.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define NAME	  "backed-up"
#define KEYS_NAME "backed-up-keys"
#define BYTES_MAX 24u

static enum err write_mark(const char *dir, const char *name, const char *data,
			   struct err_text *text)
{
	char path[FILE_PATH_BYTES];
	const enum err e = file_path(path, dir, name);

	return e ? e : file_replace(path, data, strlen(data), 0644, text);
}

enum err backup_mark_keep(const char *dir, uint64_t time_ms,
			  struct err_text *text)
{
	char data[BYTES_MAX];

	snprintf(data, sizeof(data), "%" PRIu64 "\n", time_ms);
	return write_mark(dir, NAME, data, text);
}

enum err backup_mark_keys(const char *dir, const char *chain_key,
			  struct err_text *text)
{
	return write_mark(dir, KEYS_NAME, chain_key, text);
}

bool backup_mark_has_keys(const char *dir)
{
	return file_is_there(dir, KEYS_NAME);
}

bool backup_mark_has_chain_key(const char *dir, const char *chain_key)
{
	const size_t length = strlen(chain_key);
	char path[FILE_PATH_BYTES];
	uint8_t *data;
	size_t size;
	bool has;

	if (file_path(path, dir, KEYS_NAME) != ERR_OK ||
	    file_read(&data, &size, path, length, NULL) != ERR_OK)
		return false;
	has = size == length && memcmp(data, chain_key, length) == 0;
	free(data);
	return has;
}

uint64_t backup_mark_read(const char *dir)
{
	char path[FILE_PATH_BYTES];
	const char *line;
	uint64_t time_ms = 0;
	uint8_t *data;
	size_t size;

	if (file_path(path, dir, NAME) != ERR_OK ||
	    file_read(&data, &size, path, BYTES_MAX, NULL) != ERR_OK)
		return 0;
	line = (const char *)data;
	if (strcmp(line + strspn(line, "0123456789"), "\n") == 0)
		time_ms = strtoull(line, NULL, 10);
	free(data);
	return time_ms;
}
