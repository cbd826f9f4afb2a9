#include "cli/evm/log_search.h"

#include "base/clock.h"
#include "cli/core/render.h"

#include <string.h>

#define TIMEOUT_MS 30000u /* for a client without a command's options */
/* chain/rpc.h does not use a failed endpoint for one second. */
#define PAUSE_MS 1100u

void log_search_step(struct log_scan *scan, struct chain_client *c)
{
	struct err_text text;
	json_t *results;
	enum err e;

	if (scan->state == LOG_SCAN_WAITING)
		clock_sleep_ms(PAUSE_MS);
	e = chain_client_ask_once(c, &results, NULL, log_scan_requests(scan),
				  &text);
	log_scan_take(scan, e, results, &text);
	json_decref(results);
}

void log_search_run(struct log_scan *scan, struct chain_client *c)
{
	const struct cli *cli = chain_client_cli(c);
	const uint64_t timeout_ms = cli ? cli->timeout_ms : TIMEOUT_MS;
	struct progress progress;

	progress_begin(&progress, cli, "reading logs", "blocks", 0);
	do {
		if (cli && scan->blocks_read > 0)
			progress_step(&progress, scan->blocks_read);
		log_search_step(scan, c);
	} while (!log_scan_is_over(scan) &&
		 clock_mono_ms() - progress.started_ms < timeout_ms);
	if (progress.shown > 0)
		progress_end(&progress, scan->blocks_read);
	if (log_scan_is_over(scan))
		return;
	scan->state = LOG_SCAN_FAILED;
	err_set(&scan->problem, ERR_TIMEOUT,
		"timeout after the latest %s; increase --timeout",
		show_some(scan->blocks_read, "block"));
}

bool log_search(struct log_list *out, struct chain_client *c,
		const struct log_query *query)
{
	struct log_scan scan = {.state = LOG_SCAN_FAILED};
	const char *event = query->event[0];
	uint64_t head;

	if (!chain_client_head(c, &head, &scan.problem)) {
		log_scan_init(&scan, query, head);
		log_search_run(&scan, c);
	}
	*out = scan.found;
	if (scan.state == LOG_SCAN_FAILED)
		cli_note(chain_client_cli(c),
			 "cannot read all %.*s events (%s); another --endpoint "
			 "may return them",
			 (int)strcspn(event, "("), event, scan.problem.text);
	return scan.state == LOG_SCAN_COMPLETE;
}
