#include "tests/nodesim/operator.h"

#include "backup/output.h"
#include "backup/source.h"
#include "backup/unpack.h"
#include "cli/data/backup_verify.h"
#include "cli/data/db_check.h"
#include "cli/data/history.h"
#include "consensus/consensus.h"
#include "db/join_stage.h"
#include "storage/signlog.h"
#include "storage/store_wipe.h"
#include "tests/nodesim/oracle.h"
#include "tests/nodesim/world.h"

#include <fcntl.h>
#include <string.h>
#include <unistd.h>

#define BACKUP_FILE "backup"

WRAP(progress_step);
void wrap_progress_step(struct progress *p, uint64_t done)
{
}

/* A node may have no ledger yet, or no certificate of its last block. */
static bool succeeded(const struct host *h, const char *command, enum err e,
		      const struct err_text *text)
{
	sim_log("%s on %s: %s", command, h->name, error_name(e));
	REQUIRE(!e || e == ERR_NOT_FOUND || e == ERR_NOT_READY ||
			(e == ERR_DISK_FULL && h->met_full_disk),
		"storage: %s on %s failed with %s: %s", command, h->name,
		error_name(e), text->text);
	return !e;
}

void operator_check_db(struct host *h)
{
	struct err_text text = {""};
	struct history_summary summary;
	struct progress progress = {0};
	struct stopped_node *n;
	enum err e = stopped_node_open(&n, h->name, &text);

	if (!e && n->snapshot)
		e = history_check_chunks(n->snapshot, &text);
	if (!e) {
		const struct history_order order = {
			n->store, &n->genesis, n->base > 0 ? n->snapshot : NULL,
			HISTORY_FULL};

		e = history_check(&summary, &order, &progress, &text);
	}
	if (!e)
		e = history_require_valid(&summary, &text);
	stopped_node_close(&n);
	succeeded(h, "db check", e, &text);
}

void operator_wipe(struct host *h, bool is_full)
{
	char path[FILE_PATH_BYTES];

	sim_log("wipe %s%s", h->name, is_full ? " for a full sync" : "");
	h->data_losses++;
	MUST(join_end(h->name, NULL));
	MUST(join_mark_full(h->name, is_full, NULL));
	if (!is_full)
		MUST(file_make_folder(path, h->name, JOIN_FOLDER, NULL));
	MUST(store_wipe_begin(host_path(h, "db"), NULL));
	MUST(snapshot_remove_all(h->name, NULL));
	MUST(store_wipe_finish(host_path(h, "db"), NULL));
}

static enum err put(void *output, struct bytes data, struct err_text *text)
{
	return backup_output_put(output, data, text);
}

static void write_backup(const char *path, struct backup_source *source,
			 const struct backup_about *about)
{
	char words[BACKUP_WORDS_BYTES];
	struct backup_output output;

	unlink(path);
	backup_words(words, about, false);
	MUST(backup_output_init(&output, path, NULL, NULL));
	MUST(put(&output, (struct bytes){(uint8_t *)words, strlen(words) + 1},
		 NULL));
	MUST(backup_put_about(put, &output, about, NULL));
	MUST(backup_source_write(source, put, &output, NULL));
	MUST(backup_output_end(&output, NULL));
	MUST(backup_output_publish(&output, NULL));
	backup_output_fini(&output);
}

bool operator_back_up(struct host *h)
{
	struct backup_source *source = NULL;
	struct err_text text = {""};
	struct backup_about about;
	struct stopped_node *n;
	enum err e = stopped_node_open(&n, h->name, &text);

	if (!e) {
		const struct backup_order order = {h->name,	 n->hash,
						   *host_key(h), n->store,
						   n->snapshot,	 n->base};

		e = backup_source_open(&source, &order, &text);
	}
	if (!e)
		e = backup_source_about(source, &about, &text);
	if (!e)
		write_backup(host_path(h, BACKUP_FILE), source, &about);
	backup_source_close(&source);
	stopped_node_close(&n);
	return succeeded(h, "backup create", e, &text);
}

static enum err ignore_piece(void *context, const struct backup_piece *piece,
			     struct err_text *text)
{
	return ERR_OK;
}

bool operator_restore(struct host *h)
{
	const int fd = open(host_path(h, BACKUP_FILE), O_RDONLY);
	struct backup_file *file = NULL;
	struct err_text text = {""};
	char stage[FILE_PATH_BYTES];
	enum err e;

	if (fd < 0)
		return false;
	h->data_losses++;
	e = backup_file_open(&file, fd, 1024, NULL, NULL, &text);
	if (!e)
		e = unpack_fill(stage, h->name, file, ignore_piece, NULL,
				&text);
	if (!e)
		e = unpack_settings(stage, file->about.config,
				    (struct bytes){0}, &text);
	if (!e)
		e = unpack_commit(h->name, &file->hash, &text);
	backup_file_close(&file);
	close(fd);
	sim_log("restore %s", h->name);
	REQUIRE(!e, "storage: restore on %s failed: %s", h->name, text.text);
	return true;
}

void operator_replace_sign_log(struct host *h)
{
	const struct signlog_identity identity = {world.genesis_hash,
						  *host_key(h)};
	const char *path = host_path(h, "keys/sign.log");
	uint8_t record[CONSENSUS_LOST_BYTES];

	sim_log("replace the sign log of %s", h->name);
	h->data_losses++;
	oracle_forget_statements(h);
	consensus_lost_record(record);
	MUST(unlink(path));
	MUST(signlog_create_with(path, &identity,
				 (struct bytes){record, sizeof(record)}, NULL));
}
