#include "cli/evm/anchor_search.h"

#include "base/clock.h"
#include "cli/core/render.h"

/* chain/rpc.h does not use a failed endpoint for one second. */
#define PAUSE_MS 1100U

static void step(struct anchor_reader *r, struct chain_client *client)
{
	struct err_text text = {""};
	json_t *results = NULL;
	json_t *requests = anchor_reader_requests(r);
	enum err e;

	if (anchor_reader_waits(r))
		clock_sleep_ms(PAUSE_MS);
	/* The scan repeats its own requests, with smaller ranges. */
	e = r->is_scanning
		    ? chain_client_ask_once(client, &results, NULL, requests,
					    &text)
		    : chain_client_each(client, &results, requests, &text);
	anchor_reader_take(r, e, results, &text);
	json_decref(results);
}

enum err anchor_search(struct anchor_log *log, struct chain_client *client,
		       const struct cli *cli, struct err_text *text)
{
	struct anchor_reader r;
	struct progress progress;

	anchor_reader_init(&r, log, true);
	progress_begin(&progress, cli, "reading anchors", "blocks", 0);
	while (!r.is_over) {
		if (r.scan.blocks_read > 0)
			progress_step(&progress, r.scan.blocks_read);
		if (cli->timeout_given && r.is_scanning &&
		    clock_mono_ms() - progress.started_ms > cli->timeout_ms)
			anchor_reader_stop(&r, "timeout; increase --timeout");
		else
			step(&r, client);
	}
	if (progress.shown > 0)
		progress_end(&progress, r.scan.blocks_read);
	anchor_reader_fini(&r);
	if (r.error && !r.is_scanning)
		return err_set(text, r.error, "%s", r.text.text);
	if (r.error)
		log->incomplete = r.text;
	return ERR_OK;
}
