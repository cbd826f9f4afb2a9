/* Calls and events over HTTP(S), as doc/spec/http.md has them. What comes is
 * bounded and parsed, and not checked. */
#ifndef BCAI_CLI_REMOTE_TRANSPORT_H
#define BCAI_CLI_REMOTE_TRANSPORT_H

#include "admin/client.h"

struct transport;

/* `address` as people paste it: https:// when it names no scheme; query,
 * fragment and a closing / or /api are dropped. `ca_file` is borrowed; NULL:
 * the system's authorities. ERR_USAGE. */
enum err transport_new(struct transport **out, const char *address,
		       const char *ca_file, struct err_text *text) MUST_USE;
void transport_free(struct transport **t);
/* Without user and password. */
const char *transport_url(const struct transport *t);

/* As admin_client_call, but `params` is borrowed. */
enum err transport_call(struct transport *t, const char *method,
			const json_t *params, uint64_t timeout_ms,
			json_t **result, struct admin_error *error) MUST_USE;
/* With the parameters of events.subscribe; *out is for admin_client_next, and
 * is closed before the transport is freed. */
enum err transport_subscribe(struct transport *t, struct admin_client **out,
			     const json_t *params, uint64_t timeout_ms,
			     struct admin_error *error) MUST_USE;

#endif
