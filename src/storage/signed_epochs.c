#include "storage/signed_epochs.h"

#include "base/files.h"

#define NAME	  "signed-epochs"
#define BYTES_MAX ((size_t)1 << 20)

enum err signed_epochs_save(const char *dir, struct bytes proofs)
{
	char path[FILE_PATH_BYTES];
	const enum err e = file_path(path, dir, NAME);

	return e ? e : file_replace(path, proofs.data, proofs.size, 0640, NULL);
}

struct bytes signed_epochs_load(const char *dir)
{
	char path[FILE_PATH_BYTES];
	uint8_t *data;
	size_t size;

	if (file_path(path, dir, NAME) ||
	    file_read(&data, &size, path, BYTES_MAX, NULL))
		return (struct bytes){NULL, 0};
	return (struct bytes){data, size};
}

enum err signed_epochs_remove(const char *dir, struct err_text *text)
{
	return file_remove_tree(dir, NAME, text);
}
