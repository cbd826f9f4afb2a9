#include "storage/sole_validator.h"

#include "base/files.h"

#define NAME "sole-validator"

bool sole_validator_is_confirmed(const char *dir)
{
	return file_is_there(dir, NAME);
}

enum err sole_validator_confirm(const char *dir, bool is_confirmed,
				struct err_text *text)
{
	static const char CONTENT[] =
		"The operator has confirmed that no other validator exists.\n";
	char path[FILE_PATH_BYTES];

	if (!is_confirmed)
		return file_remove_tree(dir, NAME, text);
	if (file_path(path, dir, NAME) != ERR_OK)
		return err_set(text, ERR_IO, "path too long");
	return file_replace(path, CONTENT, sizeof(CONTENT) - 1, 0640, text);
}
