#include "node/state.h"

#include "base/files.h"
#include "node/driver/clocks.h"
#include "node/driver/lost_history.h"

#include <stdlib.h>

#define FILE_NAME  "history-gap"
#define FILE_BYTES 17U

enum err lost_history_open(struct node *n, struct err_text *text)
{
	struct lost_history *lost = &n->lost_history;
	const char *path = node_path(n, FILE_NAME);
	uint8_t *data = NULL;
	size_t size = 0;
	const enum err e = file_read(&data, &size, path, FILE_BYTES, text);
	struct reader r;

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

enum err lost_history_save(struct node *n, struct err_text *text)
{
	const struct ledger_block *last = ledger_last_block(n->ledger);
	const uint64_t now_ms = clocks_now_ms(n);
	struct lost_history *lost = &n->lost_history;
	uint8_t data[FILE_BYTES];
	struct writer w;

	lost->gap.from_ms = last->time_ms;
	lost->gap.until_ms =
		now_ms > last->time_ms ? now_ms : last->time_ms + 1;
	lost->is_local =
		governance_protocol(ledger_governance(n->ledger),
				    last->height + 1) < PROTOCOL_HISTORY_GAPS;
	writer_init(&w, data, sizeof(data));
	write_u64(&w, lost->gap.from_ms);
	write_u64(&w, lost->gap.until_ms);
	write_u8(&w, lost->is_local);
	return file_replace(node_path(n, FILE_NAME), data, w.size, 0640, text);
}

static bool precedes_gap(const struct node *n, uint64_t block_ms)
{
	return n->voters.count == 1 && block_ms < n->lost_history.gap.until_ms;
}

bool lost_history_needs_block(const struct node *n)
{
	return node_is_validator(n) &&
	       precedes_gap(n, ledger_last_block(n->ledger)->time_ms);
}

/* The block has exactly the saved time unless it can be marked, so that the
 * votes that it opens count as affected by a local gap. */
void lost_history_mark(const struct node *n, struct consensus_event *ev,
		       uint64_t parent_ms)
{
	const struct lost_history *lost = &n->lost_history;

	if (!precedes_gap(n, parent_ms))
		return;
	ev->built.nothing = false;
	if (lost->is_local || ev->built.time_ms < lost->gap.until_ms)
		ev->built.time_ms = lost->gap.until_ms;
	if (!lost->is_local)
		ev->built.evidence = BLOCK_GAP_MARK;
}

/* One validator among several must not be able to restart every vote. */
bool lost_history_permits(const struct node *n,
			  const struct block_header *header)
{
	return hash_is_zero(&header->evidence) ||
	       (n->voters.count == 1 &&
		hash_equal(&header->evidence, &BLOCK_GAP_MARK));
}

void lost_history_local_gap(void *node, struct history_gap *out)
{
	const struct node *n = node;

	if (n->lost_history.is_local)
		*out = n->lost_history.gap;
}
