/* The `backup rotate` command: `backup create` for a daily job, with file names
 * by date and a bounded number of files. */
#include "cli/core/cli.h"

#include "base/clock.h"
#include "base/owner.h"
#include "cli/setup/data_dir.h"
#include "cli/setup/setup.h"

#include <dirent.h>
#include <errno.h>
#include <fnmatch.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>

#define KEEP_DEFAULT 14
#define KEEP_MAX     3660
/* A name is NETWORK-DATE-TIME.backup. NETWORK starts the genesis hash, so that
 * a new network never deletes the backups of its predecessor. */
#define NETWORK_DIGITS 8
#define DAY_BYTES      (NETWORK_DIGITS + sizeof("-2000-01-01") - 1)
#define NAME_BYTES     64

static void make_name(char out[NAME_BYTES], const struct hash *genesis)
{
	const uint64_t now_ms = clock_wall_ms();
	const time_t now = (time_t)(now_ms / 1000);
	char hex[HASH_HEX_BYTES], stamp[32];
	struct tm parts;

	hash_hex(hex, genesis);
	strftime(stamp, sizeof(stamp), "%F-%H%M%S", gmtime_r(&now, &parts));
	snprintf(out, NAME_BYTES, "%.*s-%s%03u.backup", NETWORK_DIGITS, hex,
		 stamp, (unsigned)(now_ms % 1000));
}

static bool is_sibling(const char *name, const char *fresh)
{
	return strlen(name) == strlen(fresh) &&
	       strncmp(name, fresh, NETWORK_DIGITS) == 0 &&
	       fnmatch("-????"
		       "-??"
		       "-??"
		       "-[0-9]*[0-9].backup",
		       name + NETWORK_DIGITS, 0) == 0;
}

/* Keep `fresh`, and the last backup of each of the latest other days. Counting
 * days keeps repeated runs from displacing the older backups. */
static enum err prune(const char *dir, const char *fresh, uint64_t keep,
		      struct err_text *text)
{
	char path[FILE_PATH_BYTES], day[NAME_BYTES] = "";
	struct dirent **list;
	uint64_t days = 1;
	enum err e = ERR_OK;
	int count = scandir(dir, &list, NULL, alphasort);

	if (count < 0)
		return file_fail(text, errno, "list", dir);
	while (count-- > 0) {
		const char *name = list[count]->d_name;

		if (!e && is_sibling(name, fresh) && strcmp(name, fresh) != 0) {
			if (days < keep && strncmp(name, day, DAY_BYTES) != 0 &&
			    strncmp(name, fresh, DAY_BYTES) != 0)
				days++;
			else if (file_path(path, dir, name) ||
				 owner_unlink(path) != 0)
				e = file_fail(text, errno, "delete", name);
			memcpy(day, name, DAY_BYTES);
		}
		free(list[count]);
	}
	free((void *)list);
	return e;
}

static int cmd_BACKUP_ROTATE(struct cli *cli)
{
	const char *dir = cli->words[0];
	char name[NAME_BYTES], path[FILE_PATH_BYTES];
	struct err_text text = {""};
	uint64_t keep = KEEP_DEFAULT;
	struct hash genesis;
	int code;
	enum err e = cli_number(cli, "keep", KEEP_MAX, &keep, &text);

	if (!e && keep == 0)
		e = err_set(&text, ERR_USAGE, "--keep must be at least 1");
	if (!e)
		e = data_dir_genesis(cli, &genesis, &text);
	if (!e) {
		make_name(name, &genesis);
		e = file_path(path, dir, name);
	}
	if (!e)
		e = setup_folder(dir, &text);
	if (e)
		return cli_fail_code(cli, e, text.text);
	cli->words[0] = path;
	code = COMMAND_BACKUP_CREATE.run(cli);
	cli->words[0] = dir;
	if (code == CLI_EXIT_OK && prune(dir, name, keep, &text)) {
		cli_note(cli, "the backup was written, but: %s", text.text);
		code = CLI_EXIT_REFUSED;
	}
	return code;
}

static const struct cli_option ROTATE_OPTIONS[] = {
	{"keep", "DAYS", false,
	 "Number of days whose last backup is kept (default: 14)"},
	{"with-keys", NULL, false,
	 "Include the data directory's keys and the credentials in its "
	 "configuration, encrypted with a passphrase"},
	{"config", "FILE", false,
	 "Configuration file of the node (default: config.yaml in the data "
	 "directory)"},
	OPTIONS_END};

const struct cli_command COMMAND_BACKUP_ROTATE = {
	.words = "backup rotate",
	.group = CLI_GROUP_DATA,
	.arguments_min = 1,
	.arguments_max = 1,
	.arguments = "DIRECTORY",
	.doc = "Write a dated backup, and delete the oldest backups",
	.details = "Works like \"backup create\", and names the file after the "
		   "network and the time in UTC. Once the new backup is "
		   "verified, it deletes this network's other backups of the "
		   "same day, and those beyond --keep. Days without a backup "
		   "do not count. Files with other names are never deleted.",
	.options = ROTATE_OPTIONS,
	.no_dry_run = true,
	.is_local = true,
	.output = BACKUP_OUTPUT,
	.run = cmd_BACKUP_ROTATE,
};
