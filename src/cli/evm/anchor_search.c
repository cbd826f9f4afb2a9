#include "cli/evm/anchor_search.h"

#include "base/clock.h"
#include "chain/anchor_reader.h"
#include "chain/values.h"
#include "cli/core/render.h"

#include <string.h>

/* chain/rpc.h does not use a failed endpoint for one second. */
#define PAUSE_MS 1100U
/* A scan is long if it needs this many calls, or this much time. */
#define LONG_CALLS 1000U
#define LONG_MS	   30000U

struct search {
	struct anchor_reader reader;
	struct chain_client *client;
	struct progress progress;
	bool is_estimated;
};

struct cost {
	uint64_t blocks, calls, ms;
};

static void step(struct anchor_reader *r, struct chain_client *client)
{
	struct err_text text = {""};
	json_t *results = NULL;
	json_t *requests = anchor_reader_requests(r, UINT64_MAX);
	/* The scan repeats its own requests, with smaller ranges. */
	const enum err e =
		r->state == ANCHOR_READS_PAGES
			? chain_client_ask_once(client, &results, NULL,
						requests, &text)
			: chain_client_each(client, &results, requests, &text);

	anchor_reader_take(r, e, results, &text);
	json_decref(results);
}

/* ---- The estimate ---- */

/* The first block with the gateway's code. Returns 0 if the endpoint lacks old
 * state. The scan does not rely on the result. */
static uint64_t find_deployment(const struct search *s)
{
	const struct evm_address *gateway = &s->reader.log->gateway;
	uint64_t low = 0;
	uint64_t high = s->reader.new_blocks.to;

	while (low < high) {
		const uint64_t middle = low + ((high - low) / 2);
		struct err_text unused;
		json_t *code = NULL;

		if (chain_client_ask_once(
			    s->client, &code, "eth_getCode",
			    json_pack("[oo]",
				      json_data(gateway->b, EVM_ADDRESS_BYTES),
				      json_quantity(middle)),
			    &unused))
			return 0;
		if (json_string_length(code) > strlen("0x"))
			high = middle;
		else
			low = middle + 1;
		json_decref(code);
	}
	return low;
}

static struct cost cost_from(const struct search *s, uint64_t block,
			     struct cost page)
{
	struct cost c = {0};

	c.blocks = block_set_size(&s->reader.log->unread, block);
	c.calls = log_pager_calls(&s->reader.scan.pager, c.blocks);
	c.ms = c.calls * page.ms / page.calls;
	return c;
}

static bool is_long(struct cost c)
{
	return c.calls >= LONG_CALLS || c.ms >= LONG_MS;
}

static void announce_cost(struct search *s, struct cost page)
{
	uint64_t deployment;
	struct cost cost;

	s->is_estimated = true;
	if (!is_long(cost_from(s, 0, page)))
		return;
	deployment = find_deployment(s);
	cost = cost_from(s, deployment, page);
	if (!is_long(cost))
		return;
	if (deployment > 0)
		s->progress.total = s->reader.blocks_read + cost.blocks;
	cli_note(
		s->progress.cli,
		"reading all anchors takes %s %s calls and %s, because the RPC "
		"endpoint returns the logs of about %s in a call; an endpoint "
		"with "
		"wider ranges needs fewer",
		deployment > 0 ? "about" : "up to", show_count(cost.calls),
		show_duration(cost.ms),
		show_some(s->reader.scan.pager.span.good, "block"));
}

/* The first page of the final size shows the endpoint's speed. */
static void read_next(struct search *s)
{
	struct anchor_reader *r = &s->reader;
	const bool is_sample =
		!s->is_estimated && log_pager_is_settled(&r->scan.pager);
	const uint64_t read_before = r->blocks_read;
	struct cost page;
	uint64_t began_ms;

	if (anchor_reader_waits(r))
		clock_sleep_ms(PAUSE_MS);
	began_ms = clock_mono_ms();
	step(r, s->client);
	page.ms = clock_mono_ms() - began_ms;
	page.blocks = r->blocks_read - read_before;
	page.calls = log_pager_calls(&r->scan.pager, page.blocks);
	if (is_sample && page.calls > 0 && !anchor_reader_is_over(r))
		announce_cost(s, page);
}

enum err anchor_search(struct anchor_log *log, struct chain_client *client,
		       const struct cli *cli, struct err_text *text)
{
	struct search s = {.client = client};
	struct anchor_reader *r = &s.reader;
	bool has_head = false;

	anchor_reader_init(r, log);
	progress_begin(&s.progress, cli, "reading anchors", "blocks", 0);
	while (!anchor_reader_is_over(r)) {
		has_head = r->state == ANCHOR_READS_PAGES;
		if (r->blocks_read > 0)
			progress_step(&s.progress, r->blocks_read);
		if (cli->timeout_given && has_head &&
		    clock_mono_ms() - s.progress.started_ms > cli->timeout_ms)
			anchor_reader_stop(r, "timeout; increase --timeout");
		else
			read_next(&s);
	}
	if (s.progress.shown > 0)
		progress_end(&s.progress, r->blocks_read);
	if (r->error && !has_head)
		return err_set(text, r->error, "%s", r->text.text);
	if (r->error)
		log->incomplete = r->text;
	return ERR_OK;
}
