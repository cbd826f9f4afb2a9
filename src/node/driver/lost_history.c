#include "node/state.h"

#include "backup/rotated.h"
#include "base/clock.h"
#include "base/files.h"
#include "base/log.h"
#include "node/driver/clocks.h"
#include "node/driver/lost_history.h"
#include "node/monitor/peer_reports.h"

#include <stdlib.h>

#define FILE_NAME  "history-gap"
#define FILE_BYTES 17U
/* A peer's report can arrive after its response has ended the recovery. */
#define REPORT_DELAY_MS 5000U

enum err lost_history_open(struct node *n, struct err_text *text)
{
	struct lost_history *lost = &n->lost_history;
	const char *path = node_path(n, FILE_NAME);
	uint8_t *data = NULL;
	size_t size = 0;
	const enum err e = file_read(&data, &size, path, FILE_BYTES, text);
	struct reader r;

	lost->opened_ms = clock_mono_ms();
	lost->backup_height =
		backup_rotated_height(n->config->data_dir, &n->genesis_hash,
				      secret_key_public(n->key),
				      ledger_last_block(n->ledger)->time_ms);
	if (e)
		return e == ERR_NOT_FOUND ? ERR_OK : e;
	reader_init(&r, data, size);
	lost->gap.from_ms = read_u64(&r);
	lost->gap.until_ms = read_u64(&r);
	lost->is_local = read_u8(&r) != 0;

	const bool is_valid =
		reader_done(&r) && lost->gap.from_ms < lost->gap.until_ms;

	free(data);
	return is_valid ? ERR_OK
			: err_set(text, ERR_CHECK_FAILED,
				  "%.120s is corrupt; delete it, and inform "
				  "the members of the last restore yourself",
				  path);
}

static bool can_record(const struct node *n)
{
	return governance_protocol(ledger_governance(n->ledger),
				   ledger_last_block(n->ledger)->height + 1) >=
	       PROTOCOL_HISTORY_GAPS;
}

/* The gap begins at the last applied block. */
static enum err save(struct node *n, uint64_t until_ms, bool is_local,
		     struct err_text *text)
{
	const uint64_t from_ms = ledger_last_block(n->ledger)->time_ms;
	struct lost_history *lost = &n->lost_history;
	uint8_t data[FILE_BYTES];
	struct writer w;

	lost->gap.from_ms = from_ms;
	lost->gap.until_ms = until_ms > from_ms ? until_ms : from_ms + 1;
	lost->is_local = is_local;
	writer_init(&w, data, sizeof(data));
	write_u64(&w, lost->gap.from_ms);
	write_u64(&w, lost->gap.until_ms);
	write_u8(&w, lost->is_local);
	return file_replace(node_path(n, FILE_NAME), data, w.size, 0640, text);
}

enum err lost_history_save(struct node *n, struct err_text *text)
{
	return save(n, clocks_now_ms(n), false, text);
}

static void save_or_log(struct node *n, uint64_t until_ms, bool is_local)
{
	struct err_text text = {""};

	if (save(n, until_ms, is_local, &text))
		log_error(NODE, "failed to record the restore: %s", text.text);
}

/* The start of this process, by the clock that gives blocks their time. */
static uint64_t started_ms(struct node *n)
{
	return clock_span_ms(
		clock_span_ms(n->lost_history.opened_ms, clock_mono_ms()),
		clocks_now_ms(n));
}

/* --- Evidence --- */

static bool is_quorum_restored(const struct node *n)
{
	return electorate_weight(&n->voters, &n->lost_history.restored) >=
	       electorate_quorum(&n->voters);
}

static bool reports_unknown_history(const struct node *n,
				    const struct public_key *peer)
{
	const struct peer_facts p = peer_reports_of(n, peer);

	return p.has_report && p.report.absence == ABSENCE_SIGN_LOG_OLD;
}

/* Unless a quorum has lost its history, some signer of each block has kept it.
 * The only validator saves its gap at the end of its pause instead. */
void lost_history_watch(struct node *n, const struct public_key *peer)
{
	struct lost_history *lost = &n->lost_history;
	struct consensus_status c;

	if (n->voters.count == 1 || !node_is_validator(n) ||
	    ledger_last_block(n->ledger)->time_ms >= started_ms(n) ||
	    is_quorum_restored(n))
		return;
	consensus_status(n->consensus, &c);
	if (c.log_is_old)
		lost->unknown_ms = clock_mono_ms();
	if (lost->unknown_ms == 0 ||
	    clock_mono_ms() > lost->unknown_ms + REPORT_DELAY_MS)
		return;

	const int voter = peer ? electorate_find(&n->voters, peer) : -1;

	voter_set_add(&lost->restored, n->me);
	if (voter >= 0 && reports_unknown_history(n, peer))
		voter_set_add(&lost->restored, (uint32_t)voter);
	if (!is_quorum_restored(n))
		return;
	log_warn(NODE, "a quorum of validators has lost its signing history, "
		       "so blocks after the newest data may be lost");
	save_or_log(n, started_ms(n), false);
	node_update_work(n);
}

bool lost_history_is_old_copy(const struct node *n)
{
	return commit_final_height(n) < n->lost_history.backup_height;
}

/* Whether a new block on this parent is the first after a gap. */
static bool precedes_gap(struct node *n, const struct hash *parent)
{
	const struct block_header *h = consensus_block(n->consensus, parent);
	const uint64_t height =
		h ? h->height : consensus_root(n->consensus)->height;
	const uint64_t time_ms =
		h ? h->time_ms : consensus_root(n->consensus)->time_ms;

	return time_ms < n->lost_history.gap.until_ms ||
	       (height < n->lost_history.backup_height &&
		time_ms < started_ms(n));
}

/* --- Blocks --- */

bool lost_history_needs_block(const struct node *n)
{
	return node_is_validator(n) &&
	       (ledger_last_block(n->ledger)->time_ms <
			n->lost_history.gap.until_ms ||
		(n->voters.count == 1 && lost_history_is_old_copy(n)));
}

void lost_history_mark(struct node *n, struct consensus_event *ev,
		       const struct consensus_ask *ask)
{
	const uint64_t until_ms = n->lost_history.gap.until_ms;

	if (!precedes_gap(n, &ask->digest))
		return;
	ev->built.nothing = false;
	if (n->voters.count == 1 && ev->built.time_ms < until_ms)
		ev->built.time_ms = until_ms;
	if (can_record(n))
		ev->built.evidence = BLOCK_GAP_MARK;
}

/* One validator among several must not be able to restart every vote. */
bool lost_history_permits(struct node *n, const struct block_header *header)
{
	return hash_is_zero(&header->evidence) ||
	       (hash_equal(&header->evidence, &BLOCK_GAP_MARK) &&
		(n->voters.count == 1 ||
		 (can_record(n) && precedes_gap(n, &header->parent))));
}

/* The restored validators were the quorum of a set that has been replaced. */
static void discard_gap(struct node *n)
{
	struct err_text text = {""};

	n->lost_history.gap = (struct history_gap){0};
	if (file_remove_tree(n->config->data_dir, FILE_NAME, &text))
		log_error(NODE, "%s", text.text);
}

static void compare_with_backups(struct node *n,
				 const struct ledger_block *block)
{
	struct lost_history *lost = &n->lost_history;

	if (block->height > lost->backup_height ||
	    block->time_ms < started_ms(n))
		return;
	log_warn(NODE,
		 "blocks %llu to %llu are lost: this node's backups have them, "
		 "but the ledger continues from older data; see \"Roll back "
		 "the network\" in doc/operations/recovery.md",
		 (unsigned long long)block->height,
		 (unsigned long long)lost->backup_height);
	lost->backup_height = 0;
	save_or_log(n, block->time_ms, !block->follows_gap);
}

/* Peers may supply later blocks, so only the first new block shows the bounds
 * of a gap that the ledger does not record. */
void lost_history_on_block(struct node *n, const struct ledger_block *block)
{
	const struct history_gap gap = n->lost_history.gap;
	const uint64_t parent_ms = ledger_last_block(n->ledger)->time_ms;

	compare_with_backups(n, block);
	if (block->seals)
		n->lost_history.restored = (struct voter_set){0};
	if (parent_ms < gap.from_ms || parent_ms >= gap.until_ms ||
	    block->follows_gap)
		return;
	if (block->time_ms >= gap.until_ms)
		save_or_log(n, block->time_ms,
			    gap_last(ledger_governance(n->ledger)).until_ms <=
				    gap.from_ms);
	else if (block->seals)
		discard_gap(n);
}

void lost_history_local_gap(void *node, struct history_gap *out)
{
	const struct node *n = node;

	if (n->lost_history.is_local)
		*out = n->lost_history.gap;
}
