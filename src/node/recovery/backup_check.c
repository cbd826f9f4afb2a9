#include "node/state.h"

#include "admin/json/json.h"
#include "backup/check_file.h"
#include "backup/name.h"
#include "backup/shell.h"
#include "base/clock.h"
#include "base/log.h"

#include <string.h>

#define LIST_TIMEOUT_MS 120000U
/* The network may come up a moment after the node. */
#define RETRY_WAITING_S 5U
#define RETRY_SIGNING_S 60U

static json_t *part(const struct node *n, const char *name)
{
	return json_object_get(n->recovery.backups.record, name);
}

static void save(struct node *n)
{
	struct err_text text = {""};
	const enum err e = backup_check_file_save(n->recovery.backups.record,
						  n->config->data_dir, &text);

	if (e)
		node_fail(n, e, "failed to save the recovery: %s", text.text);
}

static bool precedes(const struct node *n, const char *file, uint64_t time_ms)
{
	char limit[BACKUP_NAME_BYTES];

	backup_name_begin(limit, &n->genesis_hash, time_ms);
	return strcmp(file, limit) < 0;
}

/* A pruned block cannot be compared. But a file from before the start cannot
 * have a block that was made after the start. */
static bool lacks_pruned_block(const struct node *n, const char *file,
			       uint64_t height)
{
	const json_t *first = part(n, "first_new");

	return first && height >= json_get_number(first, "height") &&
	       precedes(n, file, json_get_number(first, "started_ms"));
}

static bool lacks_block(const struct node *n, const char *file,
			const struct backup_name *name)
{
	struct block_header header;
	struct hash digest;

	if (name->height > commit_durable_height(n))
		return true;
	if (blockstore_header(n->store, &header, name->height))
		return lacks_pruned_block(n, file, name->height);
	block_digest(&digest, &n->genesis_hash, &header);
	return !backup_id_matches(name->block, digest.b);
}

static bool is_evidence(const struct node *n, const char *file)
{
	struct backup_name name;

	return backup_name_parse(&name, file) &&
	       backup_id_matches(name.network, n->genesis_hash.b) &&
	       backup_id_matches(name.node, secret_key_public(n->key)->b) &&
	       name.height > n->recovery.backups.height &&
	       !json_object_get(part(n, "dismissed"), file) &&
	       !precedes(n, file,
			 gap_last(ledger_governance(n->ledger)).until_ms) &&
	       lacks_block(n, file, &name);
}

static const char *find_highest(const struct node *n)
{
	const char *highest = NULL;
	const char *file = NULL;
	json_t *size = NULL;
	uint64_t height = 0;

	json_object_foreach (part(n, "later"), file, size) {
		struct backup_name name;

		if (backup_name_parse(&name, file) && name.height > height &&
		    is_evidence(n, file)) {
			highest = file;
			height = name.height;
		}
	}
	return highest;
}

/* An unfinished check keeps its height across restarts, because the node may
 * meanwhile pass the height of a backup with other blocks. */
static void conclude(struct node *n)
{
	struct backup_check *c = &n->recovery.backups;

	c->later = find_highest(n);
	if (!c->later)
		json_object_clear(part(n, "later"));
	if (c->later || c->needs_list) {
		json_put(c->record, "height", json_u64(c->height));
	} else {
		json_object_del(c->record, "height");
		json_object_del(c->record, "first_new");
	}
	save(n);
	recovery_wake(n);
}

/* A confirmation covers the files that existed at its time. These include files
 * with a future date, which come from a wrong clock. */
static bool is_confirmed(const struct node *n, const char *file)
{
	const uint64_t confirmed_ms =
		json_get_number(n->recovery.backups.record, "confirmed_ms");

	return confirmed_ms > 0 && (precedes(n, file, confirmed_ms + 1) ||
				    !precedes(n, file, clock_wall_ms() + 1));
}

static void take_list(struct node *n, json_t *list)
{
	struct backup_check *c = &n->recovery.backups;
	const char *file = NULL;
	json_t *size = NULL;

	json_object_foreach (list, file, size) {
		if (!json_object_get(part(n, "later"), file) &&
		    is_evidence(n, file))
			json_put(part(n, is_confirmed(n, file) ? "dismissed"
							       : "later"),
				 file, json_true());
	}
	json_object_del(c->record, "confirmed_ms");
	c->needs_list = c->waits = false;
	conclude(n);
}

static void note_failure(struct node *n, const struct err_text *text)
{
	struct backup_check *c = &n->recovery.backups;

	c->retry_s = n->recovery.up_s +
		     (c->waits ? RETRY_WAITING_S : RETRY_SIGNING_S);
	if (lasting_is_due(&c->failure, clock_mono_ms()))
		log_warn(NODE, "backup_list failed, and will be retried: %s",
			 text->text);
}

static void on_list(void *node, const struct subprocess_end *end)
{
	struct node *n = node;
	struct err_text text = {""};
	json_auto_t *list = json_object();

	if (n->stopping)
		return;
	if (backup_shell_result(end, &text)) {
		note_failure(n, &text);
		return;
	}
	backup_shell_parse_list(list, end);
	take_list(n, list);
}

static void start_list(struct node *n)
{
	const struct backup_shell shell = {n->config->backup_list,
					   n->config->data_dir, "", "",
					   LIST_TIMEOUT_MS};
	struct err_text text = {""};

	if (backup_shell_start(&n->recovery.backups.child, n->loop, &shell,
			       on_list, n, &text))
		note_failure(n, &text);
}

static void load(struct node *n)
{
	struct backup_check *c = &n->recovery.backups;

	if (!c->record)
		c->record = backup_check_file_load(n->config->data_dir);
}

void backup_check_open(struct node *n)
{
	struct backup_check *c = &n->recovery.backups;
	uint64_t unfinished = 0;

	load(n);
	c->height = ledger_last_block(n->ledger)->height;
	if (json_get_u64(part(n, "height"), &unfinished) &&
	    unfinished < c->height)
		c->height = unfinished;
	c->later = find_highest(n);
	c->needs_list = n->config->backup_list[0] && node_is_validator(n);
	c->waits = c->needs_list && !part(n, "confirmed_ms");
	if (c->needs_list)
		start_list(n);
}

void backup_check_close(struct node *n)
{
	subprocess_cancel(&n->recovery.backups.child);
	json_decref(n->recovery.backups.record);
}

/* Blocks have the corrected time, but the names of backups the machine's. */
static void note_first_new_block(struct node *n)
{
	const struct ledger_block *last = ledger_last_block(n->ledger);
	const uint64_t started_ms =
		lost_history_started_ms(n, clocks_now_ms(n));
	uint64_t height = last->height;

	if (height <= n->recovery.backups.height || last->time_ms < started_ms)
		return;
	while (height - 1 > n->recovery.backups.height &&
	       (height - 1 > commit_durable_height(n) ||
		lost_history_time_of(n, height - 1) >= started_ms))
		height--;
	json_put(
		n->recovery.backups.record, "first_new",
		json_pack(
			"{s:o,s:o}", "height", json_u64(height), "started_ms",
			json_u64(lost_history_started_ms(n, clock_wall_ms()))));
	conclude(n);
}

void backup_check_on_second(struct node *n)
{
	struct backup_check *c = &n->recovery.backups;

	if (c->needs_list && !c->child && n->recovery.up_s >= c->retry_s)
		start_list(n);
	if (c->waits && n->recovery.up_s >= BACKUP_CHECK_WAIT_S) {
		log_warn(NODE, "backup_list has not succeeded, so this node "
			       "continues without checking for later backups");
		c->waits = false;
		conclude(n);
	}
	if ((c->later || c->needs_list) && !part(n, "first_new"))
		note_first_new_block(n);
	if (c->later && !is_evidence(n, c->later))
		conclude(n);
}

bool backup_check_shows_branch(const struct node *n)
{
	const struct ledger_block *last = ledger_last_block(n->ledger);
	const struct backup_check *c = &n->recovery.backups;
	struct backup_name name;

	if (!c->later || c->height >= last->height ||
	    !precedes(n, c->later, last->time_ms) ||
	    !backup_name_parse(&name, c->later))
		return false;
	/* An applied block can be compared only once it is stored. */
	return name.height > last->height ||
	       (name.height <= commit_durable_height(n) &&
		lacks_block(n, c->later, &name));
}

void backup_check_confirm(struct node *n)
{
	struct backup_check *c = &n->recovery.backups;

	load(n); /* The replay of the sign log precedes backup_check_open(). */
	c->later = NULL;
	c->waits = false;
	c->height = ledger_last_block(n->ledger)->height;
	backup_check_file_confirm(c->record);
	/* Otherwise the next listing dismisses the files. */
	if (!c->needs_list && n->config->backup_list[0] &&
	    !n->recovery.restarts)
		json_object_del(c->record, "confirmed_ms");
	save(n);
}
