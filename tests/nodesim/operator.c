#include "tests/nodesim/operator.h"

#include "backup/check_file.h"
#include "backup/output.h"
#include "backup/secrets.h"
#include "backup/source.h"
#include "backup/unpack.h"
#include "cli/data/backup_verify.h"
#include "cli/data/db_check.h"
#include "cli/data/history.h"
#include "consensus/consensus.h"
#include "node/state.h"
#include "statesync/join.h"
#include "statesync/own_batches.h"
#include "storage/signlog.h"
#include "db/recovery_file.h"
#include "storage/signed_epochs.h"
#include "storage/store_wipe.h"
#include "tests/nodesim/network.h"
#include "tests/nodesim/oracle.h"
#include "tests/nodesim/resume.h"
#include "tests/nodesim/task.h"
#include "tests/nodesim/world.h"

#include <fcntl.h>
#include <fts.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#define SAVED_MAX	8U
#define JOIN_TIMEOUT_MS 10000U

/* The backups or the directory copies of a host, kept on another machine. */
static struct saved_list {
	struct saved {
		char path[32];
		unsigned bootstrap; /* stands for config.yaml */
		bool has_keys;
		uint64_t height;
		unsigned unrecorded_rollbacks; /* before it was made */
	} items[SAVED_MAX];
	unsigned count;
} backups[HOSTS], copies[HOSTS];

/* A full list loses its newest item. */
static struct saved *add_saved(struct saved_list *lists, const struct host *h,
			       const char *kind)
{
	struct saved_list *list = &lists[h - hosts];

	list->count += list->count < SAVED_MAX;

	struct saved *s = &list->items[list->count - 1];

	snprintf(s->path, sizeof(s->path), "%s.%s%u", h->name, kind,
		 list->count);
	s->bootstrap = h->bootstrap;
	s->unrecorded_rollbacks = oracle.unrecorded_rollbacks;
	MUST(file_remove_tree(".", s->path, NULL));
	sim_log("create %s", s->path);
	return s;
}

static const struct saved *any_saved(const struct saved_list *lists,
				     const struct host *h)
{
	const struct saved_list *list = &lists[h - hosts];

	return list->count ? &list->items[sim_below(list->count)] : NULL;
}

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
	const struct batch_owner owner = {h->name, &world.genesis_hash,
					  host_key(h)};
	struct err_text text = {""};
	char path[FILE_PATH_BYTES];

	sim_log("wipe %s%s", h->name, is_full ? " for a full sync" : "");
	h->data_losses++;
	if (own_batches_save(&owner, &text))
		sim_log("cannot save the batches: %s", text.text);
	MUST(join_end(h->name, NULL));
	MUST(join_mark_full(h->name, is_full, NULL));
	if (!is_full)
		MUST(file_make_folder(path, h->name, JOIN_FOLDER, NULL));
	MUST(store_wipe_begin(host_path(h, "db"), NULL));
	MUST(snapshot_remove_all(h->name, NULL));
	MUST(store_wipe_finish(host_path(h, "db"), NULL));
}

void operator_remove_database(struct host *h)
{
	sim_log("remove the database of %s", h->name);
	h->data_losses++;
	MUST(file_remove_tree(h->name, "db", NULL));
}

void operator_replace_machine(struct host *h)
{
	sim_log("remove the data directory of %s", h->name);
	h->data_losses++;
	h->keys_lost_height = oracle.height;
	MUST(file_remove_tree(".", h->name, NULL));
}

static const struct passphrase *backup_passphrase(void)
{
	static struct passphrase *passphrase;

	if (!passphrase)
		MUST(passphrase_from_bytes(&passphrase, "backup", 6));
	return passphrase;
}

static enum err put(void *output, struct bytes data, struct err_text *text)
{
	return backup_output_put(output, data, text);
}

static void put_keys(struct backup_output *output, const struct host *h)
{
	struct err_text omitted = {""};
	struct bytes files, sealed;

	MUST(backup_secrets_gather(&files, h->name, host_path(h, "config.yaml"),
				   &omitted, NULL));
	MUST(backup_secrets_seal(&sealed, NULL, files, backup_passphrase()));
	backup_secrets_forget(&files);
	MUST(backup_put_frame(put, output, BACKUP_SECRETS, sealed, NULL));
	free((void *)sealed.data);
}

static void write_backup(const struct host *h, struct backup_source *source,
			 const struct backup_about *about)
{
	struct saved *backup = add_saved(backups, h, "backup");
	char words[BACKUP_WORDS_BYTES];
	struct backup_output output;

	backup->height = about->height;
	backup->has_keys = sim_one_in(2);
	backup_words(words, about, backup->has_keys);
	MUST(backup_output_init(&output, backup->path, NULL, NULL));
	MUST(put(&output, (struct bytes){(uint8_t *)words, strlen(words) + 1},
		 NULL));
	MUST(backup_put_about(put, &output, about, NULL));
	if (backup->has_keys)
		put_keys(&output, h);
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
		write_backup(h, source, &about);
	backup_source_close(&source);
	stopped_node_close(&n);
	return succeeded(h, "backup create", e, &text);
}

static enum err ignore_piece(void *context, const struct backup_piece *piece,
			     struct err_text *text)
{
	return ERR_OK;
}

static void restore(struct host *h, const struct saved *backup)
{
	const int fd = open(backup->path, O_RDONLY);
	struct bytes keys = {0};
	struct backup_file *file = NULL;
	struct err_text text = {""};
	char stage[FILE_PATH_BYTES];
	enum err e;

	MUST(fd < 0);
	h->data_losses++;
	e = backup_file_open(&file, fd, 1024, NULL, NULL, &text);
	if (!e && backup->has_keys)
		e = backup_secrets_open(&keys, file, backup_passphrase(),
					&text);
	if (!e)
		e = unpack_fill(stage, h->name, file, ignore_piece, NULL,
				&text);
	if (!e)
		e = unpack_settings(stage, file->about.config, keys, &text);
	if (!e)
		e = unpack_commit(h->name, &file->hash, &text);
	backup_secrets_forget(&keys);
	backup_file_close(&file);
	close(fd);
	sim_log("restore %s", backup->path);
	REQUIRE(!e, "storage: restore on %s failed: %s", h->name, text.text);
}

bool operator_restore(struct host *h)
{
	const struct saved *backup = any_saved(backups, h);

	if (backup)
		restore(h, backup);
	return backup != NULL;
}

static struct saved latest_backup(const struct host *h)
{
	const struct saved_list *list = &backups[h - hosts];

	MUST(list->count == 0);
	return list->items[list->count - 1];
}

void operator_restore_from(struct host *h, const struct host *source)
{
	struct saved backup = latest_backup(source);

	backup.has_keys = false;
	restore(h, &backup);
}

uint64_t operator_backup_height(const struct host *source)
{
	return latest_backup(source).height;
}

bool operator_restore_machine(struct host *h)
{
	const struct saved *backup = any_saved(backups, h);

	if (!backup)
		return false;
	operator_replace_machine(h);
	MUST(mkdir(h->name, 0700));
	if (!backup->has_keys)
		world_install_key(h);
	restore(h, backup);
	host_set_bootstrap(h, backup->bootstrap);
	return true;
}

static void copy_file(const char *to, const char *from)
{
	uint8_t *data;
	size_t size;

	MUST(file_read(&data, &size, from, INT32_MAX, NULL));
	MUST(file_create(to, data, size, 0600, NULL));
	free(data);
}

static void copy_tree(const char *to, const char *from)
{
	char *const roots[] = {(char *)from, NULL};
	FTS *walk = fts_open(roots, FTS_PHYSICAL | FTS_NOCHDIR, NULL);
	char path[FILE_PATH_BYTES];

	MUST(!walk);
	for (const FTSENT *e; (e = fts_read(walk));) {
		MUST(file_path(path, to, e->fts_path + strlen(from)));
		if (e->fts_info == FTS_D)
			MUST(mkdir(path, 0700));
		else if (e->fts_info == FTS_F)
			copy_file(path, e->fts_path);
	}
	fts_close(walk);
}

void operator_copy_directory(struct host *h)
{
	copy_tree(add_saved(copies, h, "copy")->path, h->name);
}

static void start_from(struct host *h, const struct saved *copy)
{
	operator_replace_machine(h);
	sim_log("return to %s", copy->path);
	copy_tree(h->name, copy->path);
	host_set_bootstrap(h, copy->bootstrap);
}

void operator_start_from_copy(struct host *h)
{
	const struct saved_list *list = &copies[h - hosts];

	MUST(list->count == 0);
	start_from(h, &list->items[list->count - 1]);
}

bool operator_return_to_copy(struct host *h)
{
	const struct saved *copy = any_saved(copies, h);

	if (!copy)
		return false;
	MUST(rename(host_path(h, "keys/sign.log"), "sign.log"));
	start_from(h, copy);
	MUST(rename("sign.log", host_path(h, "keys/sign.log")));
	if (copy->unrecorded_rollbacks < oracle.unrecorded_rollbacks)
		resume_confirm_again(h);
	return true;
}

void operator_resume_stopped(struct host *h)
{
	const struct recovery_event ev = {.kind = RECOVERY_SET_ABANDONED};

	sim_log("validator resume on the stopped %s", h->name);
	MUST(recovery_file_deliver(h->name, &ev, NULL));
}

void operator_replace_sign_log(struct host *h, bool confirms)
{
	const struct signlog_identity identity = {world.genesis_hash,
						  *host_key(h)};
	const char *path = host_path(h, "keys/sign.log");
	uint8_t record[CONSENSUS_LOST_BYTES];

	sim_log("replace the sign log of %s%s", h->name,
		confirms ? ", with --yes" : "");
	h->data_losses++;
	h->has_lost_sign_log = true;
	oracle_forget_statements(h);

	const struct recovery_event ev = {RECOVERY_LOG_LOST,
					  .is_sole = confirms};

	MUST(recovery_file_deliver(h->name, &ev, NULL));
	MUST(backup_check_file_confirm_stopped(h->name, "", NULL));
	MUST(signed_epochs_remove(h->name, NULL));
	consensus_lost_record(record);
	unlink(path);
	MUST(signlog_create_with(path, &identity,
				 (struct bytes){record, sizeof(record)}, NULL));
}

static enum err resume_results[HOSTS];

static void on_resume(struct ev_loop *loop, ev_timer *w, int events)
{
	const struct host *h = w->data;

	resume_results[h - hosts] = recovery_resume(h->node, NULL);
}

/* The call writes a file, so it must run in the node's own task. */
enum err operator_resume(struct host *h)
{
	static ev_timer timers[HOSTS];
	ev_timer *timer = &timers[h - hosts];
	enum err *result = &resume_results[h - hosts];

	*result = ERR_TIMEOUT;
	if (!host_enter(h))
		return *result;
	ev_timer_init(timer, on_resume, 0, 0);
	timer->data = h;
	ev_timer_start(h->node->loop, timer);
	host_leave();
	while (h->node && *result == ERR_TIMEOUT)
		task_sleep(MS);
	return *result;
}

void operator_join(struct host *h, unsigned peers, bool is_full)
{
	sim_log("%s joins%s", h->name, is_full ? " with --full" : "");
	host_set_bootstrap(h, peers);
	MUST(join_mark_full(h->name, is_full, NULL));
	h->is_joining = true;
}

static void log_note(void *context, const char *sentence)
{
	sim_log("join: %s", sentence);
}

static void ignore_progress(void *context, uint64_t had, uint64_t have,
			    uint64_t total)
{
}

bool operator_run_join(struct host *h)
{
	const struct config_list *peers = &config_get(h->config)->bootstrap;
	const bool is_full = file_is_there(h->name, JOIN_FULL_MARK);
	struct join_order order = {
		.data_dir = h->name,
		.genesis = &world.genesis,
		.genesis_hash = world.genesis_hash,
		.key = h->key,
		.node = host_key(h),
		.peers = (const char *const *)peers->items,
		.peer_count = peers->count,
		.compare_only = is_full,
		.needs_all_blocks = is_full,
		.may_replay = true,
		.yields = true,
		.patience_ms = JOIN_TIMEOUT_MS,
		.teller = {NULL, log_note, ignore_progress},
	};
	struct err_text text = {""};
	struct join_result result;
	enum join_stage stage;
	enum err e = join_look(&stage, h->name, &text);

	if (!e && stage == JOIN_INSTALLED)
		e = join_undo(h->name, &text);
	if (!e && stage != JOIN_HAS_STORE)
		e = join_run(&result, &order, &text);
	if (!e)
		e = join_end(h->name, &text);
	/* The peer with all blocks may be down. */
	if (e == ERR_NO_SOURCE || e == ERR_TIMEOUT || e == ERR_PRUNED)
		log_note(NULL, text.text);
	else
		h->is_joining = !succeeded(h, "join", e, &text);
	return !h->is_joining;
}

void operator_admit(const struct host *h, const struct host *peer)
{
	struct net *net = network_of(h);

	if (net && !net->is_guest &&
	    net_peer_origin(net, host_key(peer)) != NET_CONFIGURED) {
		sim_log("%s admits %s", h->name, peer->name);
		book_add(&net->book, host_key(peer));
	}
}

void operator_add_peer(const struct host *h, const struct host *peer)
{
	struct net *net = network_of(h);

	if (net && !net->is_guest &&
	    !book_get(&net->book, host_key(peer))->configured_host[0]) {
		sim_log("%s adds the address of %s", h->name, peer->name);
		MUST(net_peer_add(net, host_address(peer), NULL));
	}
}
