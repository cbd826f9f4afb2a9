#include "cli/server/successor_site.h"

#include "base/data_files.h"
#include "cli/data/backup_verify.h"
#include "cli/data/db_check.h"
#include "cli/power/founding.h"
#include "cli/server/standby.h"
#include "cli/setup/predecessor.h"
#include "cli/setup/setup.h"
#include "config/preflight.h"
#include "db/blockstore.h"

#include <dirent.h>
#include <errno.h>
#include <string.h>

#define GENESIS "genesis.json"

static const char ARCHIVE_CONFIG[] =
	"role: observer\nstrangers: refuse\nhttp.access: members\n";

/* An older backup would bring back excluded members and replaced keys. A ledger
 * that cannot be opened is no obstacle, because its files are kept. */
static enum err check_ledger(const char *dir, uint64_t height,
			     struct err_text *text)
{
	struct stopped_node *node = NULL;
	struct block_header header;
	struct err_text unused;
	const enum err e = stopped_node_open(&node, dir, &unused);
	const bool is_ahead =
		!e && (node->base > height ||
		       !blockstore_header(node->store, &header, height + 1));

	stopped_node_close(&node);
	if (e == ERR_DATA_LOCKED)
		return err_set(text, e,
			       "the old network's node is running; stop it, "
			       "and then make the backup");
	if (is_ahead)
		return err_set(
			text, ERR_CHECK_FAILED,
			"this server has later blocks than the backup; make a "
			"new backup with `bcai-gov backup create FILE`");
	return ERR_OK;
}

static enum err check_existing(const struct server *s, bool *is_done,
			       struct err_text *text)
{
	struct checked_backup *backup = NULL;
	struct hash existing;
	enum err e = checked_backup_open(&backup, s->cli,
					 cli_option(s->cli, "successor-of"),
					 NULL, text);

	if (e)
		return e;

	const struct backup_about *about = &backup->file->about;

	genesis_hash(&existing, s->genesis);
	*is_done = lineage_has(&s->genesis->lineage, &about->genesis) &&
		   s->genesis->lineage.height == about->height;
	if (hash_equal(&existing, &about->genesis))
		e = check_ledger(s->cli->data_dir, about->height, text);
	else if (!*is_done)
		e = err_set(text, ERR_DATA_OTHER_NETWORK,
			    "%.100s has neither this backup's network nor its "
			    "successor",
			    s->cli->data_dir);
	checked_backup_close(&backup);
	return e;
}

/* The old network must not make way for an invalid genesis. The node key does
 * not exist yet, so the check uses a random key. */
static enum err check_genesis(struct genesis *g, struct err_text *text)
{
	struct secret_key *key = secret_key_new();
	enum err e =
		genesis_add_validator(g, secret_key_public(key), 1, "", text);

	if (!e)
		e = genesis_check(g, text);
	if (!e)
		e = preflight_genesis(g, text);
	g->validator_count = 0;
	secret_key_free(&key);
	return e;
}

enum err successor_site_plan(struct server *s, struct err_text *text)
{
	struct genesis *g = s->genesis;
	char id[LIMIT_CHAIN_ID_BYTES + 1];
	bool is_done = false;
	enum err e = s->is_founded ? check_existing(s, &is_done, text) : ERR_OK;

	if (e || is_done)
		return e;
	genesis_fini(g);
	genesis_init(g);
	(void)snprintf(id, sizeof(id), "%.*s", (int)LIMIT_CHAIN_ID_BYTES,
		       s->domain.name);
	e = setup_genesis(g, id, false, text);
	if (!e)
		e = predecessor_take(s->cli, g, text);
	if (!e)
		e = check_genesis(g, text);
	if (!e && g->token.source && !s->is_founded)
		e = founding_check_endpoint(s->cli, &g->token, text);
	if (!e && s->is_founded &&
	    !cli_confirm(s->cli,
			 "Replace this site's network with the successor?"))
		e = err_set(text, ERR_USAGE,
			    "to replace this site's network, confirm on a "
			    "terminal or with --yes");
	return e;
}

static enum err move_entry(const char *from, const char *to, const char *name,
			   struct err_text *text)
{
	char before[FILE_PATH_BYTES];
	char after[FILE_PATH_BYTES];
	enum err e = file_path(before, from, name);

	if (!e)
		e = file_path(after, to, name);
	return e ? e : file_move(before, after, text);
}

/* Move the network's entries except its genesis. `part` is the name of `from`
 * in the data directory. */
static enum err move_entries(const char *from, const char *to, const char *part,
			     struct err_text *text)
{
	enum err e = ERR_OK;
	DIR *dir = opendir(from);

	if (!dir)
		return errno == ENOENT
			       ? ERR_OK
			       : file_fail(text, errno, "open directory", from);
	for (struct dirent *f = readdir(dir); f && !e; f = readdir(dir)) {
		if (data_file_is(part, f->d_name, DATA_NETWORK) &&
		    strcmp(f->d_name, GENESIS) != 0)
			e = move_entry(from, to, f->d_name, text);
	}
	closedir(dir);
	return e;
}

/* The key moves first, so that the old node cannot start without its ledger.
 * The genesis moves last, so that a repetition finds the old network. */
static enum err move_network(const struct server *s, const char *archive,
			     struct err_text *text)
{
	const char *dir = s->cli->data_dir;
	char path[FILE_PATH_BYTES];
	enum err e = file_path(path, archive, "config.yaml");

	if (!e)
		e = file_replace(path, ARCHIVE_CONFIG, strlen(ARCHIVE_CONFIG),
				 0600, text);
	if (!e)
		e = file_path(path, archive, "keys");
	if (!e)
		e = setup_folder(path, text);
	if (!e)
		e = move_entries(s->keys, path, "keys", text);
	if (!e)
		e = move_entries(dir, archive, "", text);
	return e ? e : move_entry(dir, archive, GENESIS, text);
}

enum err successor_site_make_way(struct server *s, struct err_text *text)
{
	const struct lineage *lineage = &s->genesis->lineage;
	char archive[FILE_PATH_BYTES];
	char hash[HASH_HEX_BYTES];
	char name[32];
	struct data_lock *lock = NULL;

	if (!s->is_founded || s->genesis->validator_count > 0)
		return ERR_OK;
	hash_hex(hash, &lineage->networks[lineage->count - 1]);
	(void)snprintf(name, sizeof(name), "predecessor-%.8s", hash);

	enum err e = data_lock_take(&lock, s->cli->data_dir, text);

	/* The directory may be a restored copy of the site. */
	if (!e && !standby_is_on(s->cli->data_dir))
		e = standby_begin(s->cli->data_dir, s->domain.name, false,
				  text);
	if (!e)
		e = file_make_folder(archive, s->cli->data_dir, name, text);
	if (!e)
		e = move_network(s, archive, text);
	data_lock_release(&lock);
	if (e)
		return e;
	s->is_founded = false;
	add_finding(s->steps, "archive", true,
		    "the old network's ledger and node key are in %.200s",
		    archive);
	return ERR_OK;
}
