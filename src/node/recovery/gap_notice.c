#include "node/state.h"

#include "node/recovery/gap_notice.h"
#include "base/log.h"

#include <stdlib.h>

#define FILE_NAME  "earlier-gap"
#define FILE_BYTES 16U
/* How long the web app shows the notice of a gap. */
#define NOTICE_MS (UINT64_C(14) * 24 * 60 * 60 * 1000)

/* A damaged file is ignored, because it must not keep a validator from
 * starting. */
void gap_notice_open(struct node *n)
{
	struct history_gap gap;
	uint8_t *data = NULL;
	size_t size = 0;
	struct reader r;

	if (file_read(&data, &size, node_path(n, FILE_NAME), FILE_BYTES, NULL))
		return;
	reader_init(&r, data, size);
	gap.from_ms = read_u64(&r);
	gap.until_ms = read_u64(&r);
	if (reader_done(&r) && gap.from_ms <= gap.until_ms)
		n->recovery.earlier_gap = gap;
	free(data);
}

void gap_notice_extend(void *node, struct history_gap *gap)
{
	const struct node *n = node;
	const struct history_gap earlier = n->recovery.earlier_gap;

	if (earlier.until_ms > 0 && earlier.until_ms <= gap->until_ms &&
	    gap->until_ms - earlier.until_ms < NOTICE_MS &&
	    earlier.from_ms < gap->from_ms)
		gap->from_ms = earlier.from_ms;
}

void gap_notice_keep(struct node *n, struct history_gap gap)
{
	uint8_t data[FILE_BYTES];
	struct err_text text = {""};
	struct writer w;

	if (gap.until_ms <= n->recovery.earlier_gap.until_ms)
		return;
	gap_notice_extend(n, &gap);
	n->recovery.earlier_gap = gap;
	writer_init(&w, data, sizeof(data));
	write_u64(&w, gap.from_ms);
	write_u64(&w, gap.until_ms);
	if (file_replace(node_path(n, FILE_NAME), data, w.size, 0640, &text))
		log_warn(NODE, "failed to save the earlier gap: %s", text.text);
}
