#include "cli/chain/anchor_history.h"

#include "base/clock.h"

/* The time for a node that is in sync to receive the latest blocks. */
#define CATCH_UP_MS 2000U
#define FETCH_MS    10000U

struct ledger_view {
	json_t *anchors; /* newest first */
	uint64_t checkpoint_height;
	bool is_partial; /* older anchors are not available */
	bool is_in_sync;
	struct history_gap gap;
};

static uint64_t height_at(const struct ledger_view *v, size_t index)
{
	return json_get_number(json_array_get(v->anchors, index), "height");
}

static enum anchor_presence find(void *context, const struct logged_anchor *a,
				 uint64_t *made_ms)
{
	const struct ledger_view *v = context;
	const size_t count = json_array_size(v->anchors);
	struct chain_anchor record = {.made_ms = 0};
	size_t low = 0;
	size_t high = count;
	const json_t *row;

	while (low < high) {
		const size_t middle = low + ((high - low) / 2);

		if (height_at(v, middle) > a->height)
			low = middle + 1;
		else
			high = middle;
	}
	if (low == count && v->is_partial)
		return ANCHOR_UNAVAILABLE;
	if (low == count || height_at(v, low) != a->height)
		return anchor_presence_of(a, NULL, v->checkpoint_height,
					  made_ms);
	row = json_array_get(v->anchors, low);
	json_get_hash(json_object_get(row, "checkpoint"),
		      &record.data.checkpoint);
	json_get_hash(json_object_get(row, "state_root"),
		      &record.data.state_root);
	json_get_hash(json_object_get(row, "outcome_root"),
		      &record.data.outcome_root);
	record.made_ms = json_get_number(row, "made_ms");
	return anchor_presence_of(a, &record, v->checkpoint_height, made_ms);
}

/* After state sync, a node lacks its old anchors until it has fetched them. */
static int read_anchors(struct ledger_view *v, struct cli *cli)
{
	struct admin_error lacking;
	const int failed =
		cli_call_pages_held(cli, "anchor.list", NULL, "anchors", 0,
				    FETCH_MS, &v->anchors, &lacking);

	v->is_partial = lacking.code != ERR_OK;
	return failed;
}

/* The anchors come last, so they include those up to the checkpoint. */
static int read_view(struct ledger_view *v, struct cli *cli)
{
	json_t *result = NULL;
	struct admin_error error;
	const int failed = cli_call(cli, "node.status", NULL, &result);

	if (failed)
		return failed;
	v->is_in_sync = json_get_flag(result, "synced");
	v->gap.from_ms = json_get_number(result, "lost_from_ms");
	v->gap.until_ms = json_get_number(result, "restored_ms");
	json_decref(result);
	if (cli_ask(cli, "checkpoint.get", NULL, &result, &error) == ERR_OK) {
		v->checkpoint_height = json_get_number(result, "height");
		json_decref(result);
	}
	return read_anchors(v, cli);
}

/* `in_sync` is whether the node was in sync before, and is updated. */
static int compare(struct anchor_check *out, struct anchor_log *log,
		   struct cli *cli, bool *in_sync)
{
	struct ledger_view view = {.anchors = NULL};
	const int failed = read_view(&view, cli);
	const struct anchor_history history = {
		.find = find,
		.context = &view,
		.gap = view.gap,
		.current_to = *in_sync && view.is_in_sync ? log->final : 0,
	};

	*out = (struct anchor_check){.next = 0};
	*in_sync = view.is_in_sync;
	if (!failed)
		(void)anchor_check_step(out, log, &history, SIZE_MAX);
	json_decref(view.anchors);
	return failed;
}

int anchor_history_compare(struct anchor_check *out, struct anchor_log *log,
			   struct cli *cli)
{
	bool in_sync = false;
	const int failed = compare(out, log, cli, &in_sync);

	if (failed || out->awaited.count == 0 || !in_sync)
		return failed;
	clock_sleep_ms(CATCH_UP_MS);
	return compare(out, log, cli, &in_sync);
}
