#include "cli/core/journal_path.h"

#include "base/owner.h"

#include <dirent.h>
#include <fnmatch.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

static bool find_state_dir(char out[FILE_PATH_BYTES])
{
	const char *state = getenv("XDG_STATE_HOME"), *home = getenv("HOME");

	if (state && state[0] == '/')
		return file_path(out, state, "bcai-gov") == ERR_OK;
	return home && home[0] == '/' &&
	       file_path(out, home, ".local/state/bcai-gov") == ERR_OK;
}

static bool make_writable_dir(char path[FILE_PATH_BYTES])
{
	for (char *slash = strchr(path + 1, '/'); slash;
	     slash = strchr(slash + 1, '/')) {
		*slash = '\0';
		(void)owner_mkdir(path, S_IRWXU);
		*slash = '/';
	}
	(void)owner_mkdir(path, S_IRWXU);
	return access(path, W_OK) == 0;
}

static const char *choose_dir(char state[FILE_PATH_BYTES], const char *keys,
			      const char *name)
{
	const bool has_state = find_state_dir(state);

	if (file_is_there(keys, name))
		return keys;
	if (has_state && file_is_there(state, name))
		return state;
	if (access(keys, W_OK) == 0)
		return keys;
	return has_state && make_writable_dir(state) ? state : NULL;
}

bool journal_path_choose(char out[FILE_PATH_BYTES], const struct cli *cli,
			 const char *name)
{
	char state[FILE_PATH_BYTES];
	const char *dir = choose_dir(state, cli->keys, name);

	if (dir && file_path(out, dir, name) == ERR_OK)
		return true;
	cli_note(cli,
		 "cannot write a journal to %s or to $XDG_STATE_HOME; if this "
		 "command is interrupted, check whether it took effect before "
		 "you run it again",
		 cli->keys);
	return false;
}

void journal_path_each(const struct cli *cli, const char *pattern,
		       void (*visit)(const char *path, const void *context),
		       const void *context)
{
	char state[FILE_PATH_BYTES], path[FILE_PATH_BYTES];
	const char *const dirs[] = {cli->keys,
				    find_state_dir(state) ? state : ""};

	for (size_t i = 0; i < sizeof(dirs) / sizeof(dirs[0]); i++) {
		DIR *dir = opendir(dirs[i]);
		const struct dirent *entry;

		if (!dir)
			continue;
		while ((entry = readdir(dir)))
			if (fnmatch(pattern, entry->d_name, 0) == 0 &&
			    file_path(path, dirs[i], entry->d_name) == ERR_OK)
				visit(path, context);
		(void)closedir(dir);
	}
}
