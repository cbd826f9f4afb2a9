/* The node's interface to the HTTP listener (doc/spec/http.md).
 *
 * The listener runs in its own thread and outlives the admin servers that it is
 * attached to. Call these functions only from the node's thread. */
#ifndef BCAI_HTTP_HTTP_H
#define BCAI_HTTP_HTTP_H

#include "base/error.h"
#include "http/access/refused_hosts.h"
#include "http/settings.h"
#include "monitor/readings.h"

struct admin_server;
struct hash;
struct http;
struct lineage;

/* Check that the addresses parse and the files are usable. Returns ERR_CONFIG
 * with the configuration key in the text. */
enum err http_check(const struct http_settings *settings,
		    const struct metrics_settings *metrics,
		    struct err_text *text) MUST_USE;
/* Open the listening socket. `settings` is borrowed for the listener's
 * lifetime. Returns ERR_CONFIG for invalid settings, or ERR_IO if the port is
 * in use. */
enum err http_new(struct http **out, const struct http_settings *settings,
		  const struct metrics_settings *metrics,
		  struct err_text *text) MUST_USE;
/* Like http_new(), but listens at metrics.listen and serves only /metrics. */
enum err http_new_metrics(struct http **out,
			  const struct metrics_settings *metrics,
			  bool is_private, struct err_text *text) MUST_USE;
/* Serve /reminders from this directory, which is borrowed. Call this before
 * http_start(). */
void http_set_data_dir(struct http *h, const char *data_dir);
/* Start the listener's thread, unless it is already running. */
enum err http_start(struct http *h, struct err_text *text) MUST_USE;
/* Forward API calls to `server` until it is freed. Without a server, the API
 * returns 503. */
enum err http_attach(struct http *h, struct admin_server *server,
		     const struct hash *genesis, const struct lineage *lineage,
		     struct err_text *text) MUST_USE;
/* Add the listener's own metrics to `out`. */
void http_measure(const struct http *h, struct readings *out);
/* Whether visitors are refused for their host name; `text` then names it. */
enum site_state http_site_state(struct http *h, struct err_text *text);
/* Copy the readings that /metrics serves from now on. */
void http_publish(struct http *h, const struct readings *r);
/* Reload the certificate and key for new connections. After an error, the old
 * pair stays in use. */
enum err http_renew(struct http *h, struct err_text *text) MUST_USE;
/* Call this after the admin server has been freed. */
void http_free(struct http **h);

#endif
