/* The HTTP listener as the node sees it (doc/spec/http.md).
 *
 * It runs in a thread of its own and outlives the admin servers that it is
 * attached to. All functions here are for the node's thread. */
#ifndef BCAI_HTTP_HTTP_H
#define BCAI_HTTP_HTTP_H

#include "base/error.h"
#include "http/settings.h"
#include "monitor/readings.h"

struct admin_server;
struct http;

/* Whether the addresses parse and the files serve; ERR_CONFIG names the key. */
enum err http_check(const struct http_settings *settings,
		    const struct metrics_settings *metrics,
		    struct err_text *text) MUST_USE;
/* Listen. `settings` is borrowed for the listener's life. ERR_CONFIG, or ERR_IO
 * for a port in use. */
enum err http_new(struct http **out, const struct http_settings *settings,
		  const struct metrics_settings *metrics,
		  struct err_text *text) MUST_USE;
/* The same at metrics.listen, for /metrics alone. */
enum err http_new_metrics(struct http **out,
			  const struct metrics_settings *metrics,
			  struct err_text *text) MUST_USE;
/* Begin to answer, unless it does. */
enum err http_start(struct http *h, struct err_text *text) MUST_USE;
/* Answer from this server until it is freed; without one the API says 503. */
enum err http_attach(struct http *h, struct admin_server *server,
		     struct err_text *text) MUST_USE;
/* Add its own series. */
void http_measure(const struct http *h, struct readings *out);
/* What /metrics answers from now on; copied. */
void http_publish(struct http *h, const struct readings *r);
/* Read certificate and key again, for new connections. After an error the old
 * ones stay in use. */
enum err http_renew(struct http *h, struct err_text *text) MUST_USE;
/* After the server was freed. */
void http_free(struct http **h);

#endif
