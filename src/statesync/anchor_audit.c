/* Comparison of a downloaded state snapshot with all anchors of the main chain,
 * before the snapshot is installed. SPEC snapshots 5.6. */
#include "statesync/steps.h"

#include "base/arena.h"
#include "governance/records/retired.h"

#include <stdlib.h>

struct audit {
	struct join_peers *sources;
	struct join_source *by;
	uint64_t height; /* of the snapshot */
	struct history_gap gap;
	struct chain_anchor *records; /* in ascending order of height */
	size_t record_count;
	struct anchors_summary *summaries; /* of page 1, 2, ... */
	size_t page_count;
	size_t page_number; /* of `page`; 0: none */
	bool has_page;
	struct anchor_page page;
	bool is_damaged;
};

/* ---- The state ---- */

static void take_anchor(struct audit *a, uint64_t height, struct bytes record)
{
	const size_t size = a->record_count * sizeof(*a->records);

	a->records = mem_grow(a->records, size, size + sizeof(*a->records));
	a->is_damaged |= anchor_record_read(&a->records[a->record_count++],
					    height, record) != ERR_OK;
}

static void take_summary(struct audit *a, struct bytes record)
{
	const size_t size = a->page_count * sizeof(*a->summaries);

	a->summaries =
		mem_grow(a->summaries, size, size + sizeof(*a->summaries));
	a->is_damaged |= anchors_summary_read(&a->summaries[a->page_count++],
					      record) != ERR_OK;
}

static bool take_record(void *context, struct bytes key, struct bytes record)
{
	struct audit *a = context;
	struct reader r;

	reader_init(&r, key.data + 1, key.size - 1);
	if (key.data[0] == RECORD_ANCHOR)
		take_anchor(a, read_u64(&r), record);
	else if (key.data[0] == RECORD_ANCHORS_SUMMARY)
		take_summary(a, record);
	else if (key.data[0] == RECORD_GAP)
		a->gap = gap_of_record(record);
	return !a->is_damaged;
}

/* Any peer can supply a page, because the state has its hash. */
static bool fetch_page(struct audit *a, size_t number)
{
	struct join_peers *s = a->sources;
	struct bytes answer;

	if (a->page_number == number)
		return a->has_page;
	a->page_number = number;
	a->has_page = false;
	for (size_t i = 0; i < s->count && !a->has_page; i++)
		a->has_page =
			join_source_is_usable(s, &s->list[i]) &&
			join_source_call(s, &s->list[i], &answer,
					 SNAPSHOT_ANCHOR_PAGE, number) &&
			anchor_page_read(&a->page, &a->summaries[number - 1],
					 answer) == ERR_OK;
	return a->has_page;
}

static enum anchor_presence find_in_state(struct audit *a,
					  const struct logged_anchor *wanted,
					  uint64_t *made_ms)
{
	const struct chain_anchor *list = a->records;
	const struct chain_anchor *record = NULL;
	size_t count = a->record_count;
	size_t page = 0;

	while (page < a->page_count &&
	       a->summaries[page].last_height < wanted->height)
		page++;
	if (page < a->page_count) {
		if (!fetch_page(a, page + 1))
			return ANCHOR_UNAVAILABLE;
		list = a->page.anchors;
		count = ANCHOR_PAGE_ANCHORS;
	}
	for (size_t i = 0; i < count && !record; i++)
		if (list[i].data.height == wanted->height)
			record = &list[i];
	return anchor_presence_of(wanted, record, a->height, made_ms);
}

/* ---- Anchors that are newer than the state ---- */

static enum err compare_peer(struct audit *a, const struct logged_anchor *with,
			     struct err_text *why)
{
	const struct join_witness witness = {with->height,
					     with->roots.checkpoint, true};

	return witness_compare(a->sources, a->by, &witness, why);
}

/* Whether the state has an anchor that was made and confirmed after its gap. */
static bool has_anchored_since_gap(const struct audit *a)
{
	for (size_t i = 0; i < a->record_count; i++)
		if (a->records[i].made_ms >= a->gap.until_ms &&
		    a->records[i].settled.outcome == CHAIN_EXECUTED)
			return true;
	return false;
}

static enum anchor_presence
find(void *context, const struct logged_anchor *wanted, uint64_t *made_ms)
{
	struct audit *a = context;
	const enum anchor_presence presence = find_in_state(a, wanted, made_ms);
	struct err_text why;
	enum err e;

	if (presence != ANCHOR_AWAITED)
		return presence;
	e = compare_peer(a, wanted, &why);
	if (e == ERR_OK) {
		*made_ms = UINT64_MAX; /* after the snapshot, and so its gap */
		return ANCHOR_PRESENT;
	}
	/* A restored network can stay below its lost anchors for a long time,
	 * and nobody may ever reach the height of a forged anchor. */
	if (e == ERR_CHECK_FAILED || wanted->dropped_block > 0 ||
	    (a->gap.until_ms > 0 && !has_anchored_since_gap(a)))
		return ANCHOR_ABSENT;
	return ANCHOR_UNAVAILABLE;
}

/* ---- The verdict ---- */

/* Without the newest anchor as a trusted checkpoint, former validators could
 * have written any anchors into the state. The newest matching anchor takes its
 * place. */
static enum err confirm_validators(struct audit *a,
				   const struct logged_anchor *newest,
				   struct err_text *text)
{
	struct err_text why = {""};
	enum err e =
		newest->height > 0 ? compare_peer(a, newest, &why) : ERR_OK;

	if (!e && a->by->offer.epoch < a->by->vouched_epoch)
		e = err_set(&why, ERR_CHECK_FAILED,
			    "offers a snapshot from an earlier consensus epoch "
			    "than the main chain's anchor");
	return e ? err_set(text, e == ERR_NOT_FOUND ? ERR_NOT_PROVEN : e,
			   "peer %s %.180s", a->by->name, why.text)
		 : ERR_OK;
}

static enum err decide(struct audit *a, const struct anchor_check *check,
		       struct err_text *text)
{
	const struct join_order *order = a->sources->order;
	struct join_audit *out = &a->sources->result->audit;
	enum err e;

	out->verdict = anchor_check_verdict(check, order->anchors, &out->text);
	out->is_done = true;
	if (out->verdict >= ANCHORS_FOREIGN)
		return err_set(text, ERR_CHECK_FAILED,
			       "do not trust peer %s: %.200s", a->by->name,
			       out->text.text);
	if (order->needs_all_anchors &&
	    anchor_check_is_partial(check, order->anchors, text))
		return ERR_NOT_PROVEN;
	if (out->verdict != ANCHORS_ACKNOWLEDGED)
		return order->expects_loss
			       ? err_set(text, ERR_CHECK_FAILED,
					 "the peers' history has changed; run "
					 "the command again")
			       : ERR_OK;
	e = order->expects_loss ? confirm_validators(a, &check->newest, text)
				: ERR_OK;
	if (e || order->accepts_loss)
		return e;
	out->needs_consent = true;
	return err_set(text, ERR_CHECK_FAILED, "%s", out->text.text);
}

enum err anchor_audit(struct join_peers *s, const struct snapshot_file *file,
		      struct join_source *by, struct err_text *text)
{
	struct audit *a = mem_alloc(sizeof(*a));
	struct anchor_history history = {.find = find, .context = a};
	struct anchor_check check = {.next = 0};
	enum err e;

	a->sources = s;
	a->by = by;
	a->height = file->head->header.height;
	e = snapshot_file_each(file, take_record, a, text);
	if (!e && a->is_damaged)
		e = err_set(text, ERR_CHECK_FAILED,
			    "the state snapshot of peer %s has an invalid "
			    "anchor record",
			    by->name);
	if (!e) {
		history.gap = a->gap;
		(void)anchor_check_step(&check, s->order->anchors, &history,
					SIZE_MAX);
		e = decide(a, &check, text);
	}
	free(a->records);
	free(a->summaries);
	free(a);
	return e;
}
