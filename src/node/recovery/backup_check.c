#include "node/state.h"

#include "admin/json/json.h"
#include "backup/check_file.h"
#include "backup/later.h"
#include "backup/rotated.h"
#include "backup/shell.h"
#include "base/clock.h"
#include "base/log.h"

#include <stdlib.h>

/* The network may come up a moment after the node. */
#define RETRY_WAITING_S 5U
#define RETRY_SIGNING_S 60U
/* A shorter wait is part of an ordinary start, and is not logged. */
#define SLOW_LISTING_S 10U

#define WAITS_FOR(place)                                                       \
	"waiting up to two minutes for " place ", which may name a later "     \
	"backup"

static json_t *part(const struct node *n, const char *name)
{
	return json_object_get(n->backup_check.record, name);
}

static void save(struct node *n)
{
	struct err_text text = {""};
	const enum err e = backup_check_file_save(n->backup_check.record,
						  n->config->data_dir, &text);

	if (e)
		node_fail(n, e, "failed to save the recovery: %s", text.text);
}

static bool precedes(const struct node *n, const char *file, uint64_t time_ms)
{
	return backup_name_precedes(file, &n->genesis_hash, time_ms);
}

/* A block that is pruned, or that the name omits, cannot be compared. But a
 * file from before the start cannot have a block that was made after the start.
 */
static bool has_newer_block(const struct node *n, const char *file,
			    uint64_t height)
{
	const json_t *first = part(n, "first_new");

	return first && height >= json_get_number(first, "height") &&
	       precedes(n, file, json_get_number(first, "started_ms"));
}

static bool lacks_block(const void *node, const char *file,
			const struct backup_name *name)
{
	const struct node *n = node;
	struct block_header header;
	struct hash digest;

	if (name->height > commit_durable_height(n))
		return true;
	if (!name->block[0] ||
	    blockstore_header(n->store, &header, name->height))
		return has_newer_block(n, file, name->height);
	block_digest(&digest, &n->genesis_hash, &header);
	return !backup_id_matches(name->block, digest.b);
}

static struct backup_comparison comparison(const struct node *n)
{
	const uint64_t height = n->backup_check.height;

	return (struct backup_comparison){
		.genesis = &n->genesis_hash,
		.node = secret_key_public(n->key),
		.height = height,
		.height_ms = lost_history_time_of(n, height),
		.gap_until_ms = gap_last(ledger_governance(n->ledger)).until_ms,
		.lacks_block = lacks_block,
		.context = n};
}

static const char *find_highest(struct backup_name *name, const struct node *n)
{
	const struct backup_comparison with = comparison(n);

	return backup_later_find(name, n->backup_check.record, &with);
}

static bool needs_listing(const struct backup_check *c)
{
	return c->listings[BACKUP_DIRECTORY].is_needed ||
	       c->listings[BACKUP_COPIES].is_needed;
}

/* An unfinished check keeps its height across restarts, because the node may
 * meanwhile pass the height of a backup with other blocks. */
static void conclude(struct node *n)
{
	struct backup_check *c = &n->backup_check;
	struct backup_name name;

	c->later = find_highest(&name, n);
	if (!c->later)
		json_object_clear(part(n, "later"));
	if (c->later || needs_listing(c)) {
		json_put(c->record, "height", json_u64(c->height));
	} else {
		json_object_del(c->record, "height");
		json_object_del(c->record, "first_new");
	}
	save(n);
	recovery_wake(n);
}

/* A directory that is not mounted seems empty, so only backup_list shows that a
 * confirmation has dismissed all the backups that it covers. A confirmation
 * with a future date would also cover the next backups. */
static void finish_confirmation(struct node *n)
{
	struct backup_check *c = &n->backup_check;

	if (!needs_listing(c) &&
	    (n->config->backup_list[0] ||
	     json_get_number(c->record, "confirmed_ms") > clock_wall_ms()))
		json_object_del(c->record, "confirmed_ms");
}

/* --- Listings --- */

static bool is_directory(const struct backup_listing *l)
{
	return l == &l->node->backup_check.listings[BACKUP_DIRECTORY];
}

static const char *name_of(const struct backup_listing *l)
{
	return is_directory(l) ? "the listing of the backup directory"
			       : "backup_list";
}

static void note_failure(struct backup_listing *l, const struct err_text *text)
{
	const struct node *n = l->node;

	l->retry_s =
		n->recovery.up_s +
		(n->backup_check.waits ? RETRY_WAITING_S : RETRY_SIGNING_S);
	if (lasting_is_due(&l->failure, clock_mono_ms()))
		log_warn(NODE, "%s failed, and will be retried: %s", name_of(l),
			 text->text);
}

static void on_list(void *listing, const struct subprocess_end *end)
{
	struct backup_listing *l = listing;
	struct node *n = l->node;
	struct backup_check *c = &n->backup_check;
	struct err_text text = {""};
	json_auto_t *list = json_object();

	if (n->stopping)
		return;
	if (backup_shell_result(end, &text)) {
		note_failure(l, &text);
		return;
	}

	const struct backup_comparison with = comparison(n);

	backup_shell_parse_list(list, end);
	backup_later_add(c->record, list, &with);
	l->is_needed = false;
	c->waits &= needs_listing(c);
	finish_confirmation(n);
	conclude(n);
}

static void start_listings(struct node *n)
{
	struct backup_check *c = &n->backup_check;

	for (size_t i = 0; i < BACKUP_PLACES; i++) {
		struct backup_listing *l = &c->listings[i];
		const struct backup_shell shell = {
			i == BACKUP_DIRECTORY ? BACKUP_LIST_DIRECTORY
					      : n->config->backup_list,
			n->config->data_dir,
			i == BACKUP_DIRECTORY ? c->dir : "", "",
			BACKUP_LIST_TIMEOUT_MS};
		struct err_text text = {""};

		if (l->is_needed && !l->child &&
		    n->recovery.up_s >= l->retry_s &&
		    backup_shell_start(&l->child, n->loop, &shell, on_list, l,
				       &text))
			note_failure(l, &text);
	}
}

static void log_missing(const struct backup_check *c, const char *consequence)
{
	for (size_t i = 0; i < BACKUP_PLACES; i++) {
		if (c->listings[i].is_needed)
			log_warn(NODE, "%s has not succeeded, so this node %s",
				 name_of(&c->listings[i]), consequence);
	}
}

const char *backup_check_describe_wait(const struct node *n)
{
	const struct backup_listing *copies =
		&n->backup_check.listings[BACKUP_COPIES];

	if (!copies->is_needed)
		return WAITS_FOR("the directory of `backup rotate`");
	return copies->retry_s == 0
		       ? WAITS_FOR("backup_list")
		       : WAITS_FOR("backup_list") "; the command has failed, "
						  "see the log";
}

/* --- The check --- */

static void load(struct node *n)
{
	struct backup_check *c = &n->backup_check;

	if (!c->record)
		c->record = backup_check_file_load(n->config->data_dir);
}

void backup_check_open(struct node *n)
{
	const struct ledger_block *last = ledger_last_block(n->ledger);
	struct backup_check *c = &n->backup_check;
	struct backup_name name;
	uint64_t unfinished = 0;

	load(n);
	c->height = last->height;
	if (json_get_u64(part(n, "height"), &unfinished) &&
	    unfinished < c->height)
		c->height = unfinished;
	c->later = find_highest(&name, n);
	if (!c->later && json_object_size(part(n, "later")) > 0) {
		json_object_clear(part(n, "later"));
		save(n);
	}
	if (!node_is_validator(n))
		return;
	c->dir = backup_rotation_dir(n->config->data_dir);
	c->listings[BACKUP_DIRECTORY] =
		(struct backup_listing){.node = n, .is_needed = c->dir != NULL};
	c->listings[BACKUP_COPIES] = (struct backup_listing){
		.node = n, .is_needed = n->config->backup_list[0] != '\0'};
	/* A confirmation covers the data only until the next block. */
	c->waits = needs_listing(c) &&
		   json_get_number(c->record, "confirmed_ms") <= last->time_ms;
	start_listings(n);
}

void backup_check_close(struct node *n)
{
	struct backup_check *c = &n->backup_check;

	for (size_t i = 0; i < BACKUP_PLACES; i++)
		subprocess_cancel(&c->listings[i].child);
	json_decref(c->record);
	free(c->dir);
}

/* Blocks have the corrected time, but the names of backups the machine's. */
static void note_first_new_block(struct node *n)
{
	const struct ledger_block *last = ledger_last_block(n->ledger);
	const uint64_t started_ms =
		lost_history_started_ms(n, clocks_now_ms(n));
	uint64_t height = last->height;

	if (height <= n->backup_check.height || last->time_ms < started_ms)
		return;
	while (height - 1 > n->backup_check.height &&
	       (height - 1 > commit_durable_height(n) ||
		lost_history_time_of(n, height - 1) >= started_ms))
		height--;
	json_put(
		n->backup_check.record, "first_new",
		json_pack(
			"{s:o,s:o}", "height", json_u64(height), "started_ms",
			json_u64(lost_history_started_ms(n, clock_wall_ms()))));
	conclude(n);
}

void backup_check_on_second(struct node *n)
{
	struct backup_check *c = &n->backup_check;
	struct backup_name name;

	start_listings(n);
	if (c->waits && n->recovery.up_s == SLOW_LISTING_S)
		log_missing(c, "waits up to two minutes before it signs");
	if (c->waits && n->recovery.up_s >= BACKUP_CHECK_WAIT_S) {
		log_missing(c, "continues without checking for later backups");
		c->waits = false;
		conclude(n);
	}
	if ((c->later || needs_listing(c)) && !part(n, "first_new"))
		note_first_new_block(n);
	if (c->later && find_highest(&name, n) != c->later)
		conclude(n);
}

bool backup_check_shows_branch(const struct node *n)
{
	const struct ledger_block *last = ledger_last_block(n->ledger);
	const struct backup_check *c = &n->backup_check;
	struct backup_name name;

	if (!c->later || c->height >= last->height ||
	    !precedes(n, c->later, last->time_ms) ||
	    !backup_later_identify(&name, c->later,
				   json_object_get(part(n, "later"), c->later)))
		return false;
	/* An applied block can be compared only once it is stored. */
	return name.height > last->height ||
	       (name.height <= commit_durable_height(n) &&
		lacks_block(n, c->later, &name));
}

void backup_check_confirm(struct node *n)
{
	struct backup_check *c = &n->backup_check;

	load(n); /* The replay of the sign log precedes backup_check_open(). */
	c->later = NULL;
	c->waits = false;
	c->height = ledger_last_block(n->ledger)->height;
	backup_check_file_confirm(c->record);
	/* Otherwise the next listing dismisses the files. */
	if (!n->recovery.restarts)
		finish_confirmation(n);
	save(n);
}
