#include "cli/data/backup_state.h"

#include "backup/secrets.h"
#include "base/clock.h"
#include "base/clock_sync.h"
#include "cli/core/retry.h"
#include "cli/data/backup_access.h"
#include "cli/server/site.h"
#include "cli/setup/data_dir.h"
#include "cli/setup/setup.h"
#include "storage/backupmark.h"

#include <dirent.h>
#include <fcntl.h>
#include <fnmatch.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

/* Backups take at most a tenth of the time. */
#define PAUSE_FACTOR 10u

static json_t *stamp_files(const char *data_dir, const char *name,
			   const char *pattern)
{
	char path[FILE_PATH_BYTES];
	DIR *d = file_path(path, data_dir, name) ? NULL : opendir(path);
	uint64_t sum = 0;
	struct stat st;

	if (!d)
		return json_null();
	for (struct dirent *f = readdir(d); f; f = readdir(d)) {
		if (fnmatch(pattern, f->d_name, FNM_PERIOD | FNM_CASEFOLD) ==
			    0 &&
		    fstatat(dirfd(d), f->d_name, &st, 0) == 0)
			sum += (uint64_t)st.st_ctim.tv_sec * 1000000000 +
			       (uint64_t)st.st_ctim.tv_nsec;
	}
	closedir(d);
	return json_u64(sum);
}

/* A restore replaces genesis.json. */
static void add_files(json_t *content, const char *data_dir)
{
	static const char *const FILES[][2] = {
		{".", "genesis.json"},
		{".", BACKUP_CONFIG_NAME},
		{".", BACKUP_PASSPHRASE_FILE},
		{"keys", "*.key"},
		{BACKUP_MAIL, BACKUP_CONFIG_NAME},
		{BACKUP_MAIL, "password"},
		{BACKUP_MAIL, "*.[ct]sv"},
		{BACKUP_MAIL, "*.json"},
		{BACKUP_SITE_FILES, "*"}};

	for (size_t i = 0; i < sizeof(FILES) / sizeof(*FILES); i++)
		json_push(content,
			  stamp_files(data_dir, FILES[i][0], FILES[i][1]));
}

/* A delayed act takes effect without a transaction. */
static enum err add_pending_acts(struct cli *cli, json_t *content,
				 struct admin_error *error)
{
	json_t *params = json_pack("{s:b}", "pending", true);
	uint64_t wait_ms = cli->timeout_ms, count = 0;
	enum err e;

	do {
		json_t *page = NULL;

		e = cli_ask_page(cli, "register.acts", params, &wait_ms, &page,
				 error);
		count += json_array_size(json_object_get(page, "acts"));
		json_decref(page);
	} while (!e && json_object_get(params, "cursor"));
	json_decref(params);
	json_push(content, json_u64(count));
	return e;
}

/* Responses can reflect a block that the node has not stored yet. */
static enum err await_stored(struct cli *cli, uint64_t height,
			     struct admin_error *error)
{
	const uint64_t until_ms = clock_mono_ms() + cli->timeout_ms;
	enum err e;

	do {
		json_t *status = NULL;

		e = cli_ask(cli, "node.status", NULL, &status, error);
		if (!e && json_get_number(status, "height") < height)
			e = cli_error_set(error, ERR_NOT_READY,
					  "its latest block is not stored");
		json_decref(status);
	} while (e && retry_pause(RETRY_NOT_READY, e, until_ms));
	return e;
}

static bool expects_keys(const struct cli *cli)
{
	return !cli_flag(cli, "without-keys") &&
	       (cli_flag(cli, "with-keys") || backup_passphrase_is_given(cli) ||
		file_is_there(cli->data_dir, BACKUP_PASSPHRASE_FILE));
}

enum err backup_state_content(struct cli *cli, json_t **out,
			      struct admin_error *error)
{
	json_t *content = json_array(), *stats = NULL;
	enum err e = add_pending_acts(cli, content, error);

	if (!e)
		e = cli_ask(cli, "stats.get", NULL, &stats, error);
	if (!e)
		e = await_stored(cli, json_get_number(stats, "height"), error);
	json_array_append(content, json_object_get(stats, "transactions"));
	json_array_append(content, json_object_get(stats, "states"));
	json_array_append(content, json_object_get(stats, "voters"));
	json_push(content, json_boolean(expects_keys(cli)));
	add_files(content, cli->data_dir);
	*out = e ? NULL : json_incref(content);
	json_decref(content);
	json_decref(stats);
	return e;
}

const char *backup_state_skips(const json_t *state, const json_t *content,
			       uint64_t now_ms)
{
	const uint64_t started_ms = json_get_number(state, "started_ms");

	/* A restore skips a backup with a future date. */
	if (started_ms > now_ms + CLOCK_JUMP_MS)
		return NULL;
	if (json_equal(content, json_object_get(state, "content")) &&
	    !json_get_text(state, "error")[0] &&
	    access(json_get_text(state, "file"), F_OK) == 0)
		return "nothing has changed since the last backup";
	if (now_ms >= started_ms && (now_ms - started_ms) / PAUSE_FACTOR <
					    json_get_number(state, "took_ms"))
		return "the pause after the last backup has not ended";
	return NULL;
}

json_t *backup_state_end(const struct history_end *end)
{
	return json_pack("{s:o,s:o}", "time_ms", json_u64(end->time_ms),
			 "withdrawals", json_u64(end->withdrawals));
}

enum err backup_state_save(const json_t *state, const char *data_dir,
			   struct err_text *text)
{
	return site_write_record(data_dir, BACKUP_STATE_FILE, state, text);
}

bool backup_state_has_keys(const char *data_dir)
{
	json_auto_t *state = site_read_record(data_dir, BACKUP_STATE_FILE);

	return backup_mark_has_keys(data_dir) ||
	       json_get_flag(state, "with_keys") ||
	       json_object_get(state, "spared");
}

void backup_state_chain_key(char out[EVM_ADDRESS_TEXT_BYTES],
			    const char *data_dir, bool with_keys)
{
	char keys[FILE_PATH_BYTES];
	struct key_info info;

	out[0] = '\0';
	if (with_keys && !file_path(keys, data_dir, "keys") &&
	    !keystore_info_evm(&info, keys, CHAIN_KEY_NAME, NULL))
		evm_address_format(out, &info.address);
}

bool backup_state_lacks_chain_key(const char *data_dir)
{
	json_auto_t *state = site_read_record(data_dir, BACKUP_STATE_FILE);
	char current[EVM_ADDRESS_TEXT_BYTES];

	backup_state_chain_key(current, data_dir, true);
	return current[0] && !backup_mark_has_chain_key(data_dir, current) &&
	       strcmp(json_get_text(state, "chain_key"), current) != 0;
}

void backup_state_resume(const struct cli *cli, const struct history_end *end,
			 bool with_keys)
{
	char chain_key[EVM_ADDRESS_TEXT_BYTES];
	struct err_text text = {""};

	if (file_is_there(cli->data_dir, BACKUP_STATE_FILE))
		return;
	backup_state_chain_key(chain_key, cli->data_dir, with_keys);

	json_t *state =
		json_pack("{s:o,s:o,s:s,s:b}", "written", backup_state_end(end),
			  "saved", backup_state_end(end), "chain_key",
			  chain_key, "with_keys", with_keys);

	if (backup_state_save(state, cli->data_dir, &text))
		cli_note(cli, "warning: the backup was not recorded: %s",
			 text.text);
	json_decref(state);
}
