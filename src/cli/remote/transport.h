/* HTTP(S) transport for RPC calls and events, as specified in doc/spec/http.md.
 * Responses are size-limited and parsed, but not verified. */
#ifndef BCAI_CLI_REMOTE_TRANSPORT_H
#define BCAI_CLI_REMOTE_TRANSPORT_H

#include "admin/client.h"
#include "crypto/read_pass.h"

struct transport;

/* `address` is accepted as users paste it: the scheme defaults to https, and a
 * query, a fragment and a trailing / or /api are dropped. `ca_file` is
 * borrowed; NULL selects the system's certificate authorities. ERR_USAGE. */
enum err transport_new(struct transport **out, const char *address,
		       const char *ca_file, struct err_text *text) MUST_USE;
void transport_free(struct transport **t);
/* The node's URL, without user name and password. */
const char *transport_url(const struct transport *t);

/* Lend the key for a read pass until the transport is freed. `attempt` counts
 * the keys that the site has refused in this call. *out is NULL if no key is
 * left. */
typedef enum err transport_key_source(void *context, unsigned attempt,
				      const struct secret_key **out,
				      struct err_text *text);
/* Sign a pass and repeat the request whenever the site requests a pass. */
void transport_use_keys(struct transport *t, transport_key_source *source,
			void *context);
/* The same with one key, which the transport borrows. */
void transport_use_key(struct transport *t, struct secret_key *key);

/* A private site, as described by its last request for a pass. */
struct transport_site {
	struct read_pass_site site;
	int64_t ahead_ms;	      /* its clock minus this machine's */
	const struct secret_key *key; /* of the pass in use, or NULL */
};
/* Returns NULL unless the site has requested a pass. */
const struct transport_site *transport_private_site(const struct transport *t);

/* As admin_client_call, but `params` is borrowed. */
enum err transport_call(struct transport *t, const char *method,
			const json_t *params, uint64_t timeout_ms,
			json_t **result, struct admin_error *error) MUST_USE;
/* Get a JSON document outside the API, such as "/people", that needs a pass of
 * `key` even on a public site. */
enum err transport_get(struct transport *t, const char *route,
		       const struct secret_key *key, const struct hash *genesis,
		       uint64_t timeout_ms, json_t **result,
		       struct admin_error *error) MUST_USE;
/* Whether the last call or subscription failed in a way that a restart or an
 * overload explains, unlike an unknown host or an invalid certificate. */
bool transport_may_recover(const struct transport *t);
/* Open an event stream; `params` are those of events.subscribe. Read *out with
 * admin_client_next(), and close it before freeing the transport. */
enum err transport_subscribe(struct transport *t, struct admin_client **out,
			     const json_t *params, uint64_t timeout_ms,
			     struct admin_error *error) MUST_USE;

#endif
