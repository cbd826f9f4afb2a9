/* Handler for validator.availability. The node reads its blocks in the
 * background, and responds later. */
#include "admin/availability_report.h"
#include "admin/methods/values.h"

/* The node's own error, which reports the progress, must come first. */
#define TIMEOUT_MS (AVAILABILITY_WAIT_MS + 5000U)
#define PPM	   1000000U

bool availability_row_ppm(const struct availability_row *row, uint64_t *out)
{
	const uint64_t measured_ms = row->filled_ms + row->missed_ms;

	*out = measured_ms > 0 ? row->filled_ms * PPM / measured_ms : 0;
	return measured_ms > 0;
}

static json_t *row_value(const struct availability_row *row)
{
	json_t *o = json_object();
	uint64_t ppm;

	json_put(o, "node_id", json_key(&row->node_id));
	json_put(o, "availability_ppm",
		 availability_row_ppm(row, &ppm) ? json_count(ppm)
						 : json_null());
	json_put(o, "measured_ms", json_u64(row->filled_ms + row->missed_ms));
	json_put(o, "unavailable_ms", json_u64(row->missed_ms));
	return o;
}

void admin_answer_availability(struct admin_server *server, uint64_t ticket,
			       const struct availability_report *report)
{
	json_t *o = json_object(), *rows = json_array();

	for (size_t i = 0; i < report->count; i++)
		json_push(rows, row_value(&report->rows[i]));
	put_node_names(rows, "node_id", &(struct rpc_call){.server = server});
	json_put(o, "validators", rows);
	json_put(o, "period_start_ms", json_u64(report->from_ms));
	json_put(o, "period_end_ms", json_u64(report->to_ms));
	json_put(o, "halts", json_count(report->halts));
	json_put(o, "network_halted_ms", json_u64(report->halted_ms));
	json_put(o, "missing_blocks_ms", json_u64(report->missing_ms));
	admin_answer(server, ticket, ERR_OK, NULL, o);
}

enum err rpc_VALIDATOR_AVAILABILITY_handler(struct rpc_call *call)
{
	const struct availability_request request = {
		.period_ms =
			call_number(call, "period_ms", AVAILABILITY_DEFAULT_MS),
		.until_ms = call_number(call, "until_ms", 0),
		.is_public = call->conn->is_public,
	};
	uint64_t ticket;
	enum err e;

	if (request.period_ms == 0 || request.period_ms > AVAILABILITY_MAX_MS)
		return err_set(&call->text, ERR_RPC_PARAMS,
			       "the period must be from 1 ms to 366 days");
	/* The node's cache covers all but two hours of such a period. */
	if (request.is_public &&
	    (request.until_ms > 0 || request.period_ms < AVAILABILITY_DAY_MS))
		return err_set(&call->text, ERR_RPC_PARAMS,
			       "over HTTP, the period must last at least a day "
			       "and end now; use a node's admin socket for "
			       "other periods");
	e = call_later(call, TIMEOUT_MS, &ticket);
	if (!e)
		call->server->backend->availability(call->server->ctx, &request,
						    ticket);
	return e;
}
