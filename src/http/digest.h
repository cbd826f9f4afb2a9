/* One document from several of the node's lists, page by page and each in the
 * client's turn: what the calendar and the news share. */
#ifndef BCAI_HTTP_DIGEST_H
#define BCAI_HTTP_DIGEST_H

#include "http/head.h"
#include "http/server.h"
#include "http/words.h"

/* The first member of a format's own state. Its text so far is the connection's
 * `held`, where it counts as pinned memory. */
struct digest {
	const struct digest_format *format;
	const struct digest_step *step;
	json_t *params;
	json_t *account; /* within `params`, or NULL */
	json_t *seen;
	const struct words *words;
	char origin[sizeof("https://") + HTTP_HOST_BYTES];
};

struct digest_step {
	enum rpc_method_id method;
	/* Its parameters as a new object; NULL skips the step. */
	json_t *(*ask)(const struct digest *d);
	/* Add what a page gives to `out`. False: no further page is wanted. */
	bool (*take)(struct digest *d, struct buffer *out, json_t *page);
};

struct digest_format {
	const char *type;
	const struct rpc_param *params;
	size_t state_size;
	const struct digest_step *steps; /* until one without `ask` */
	/* The document around what the steps have added. */
	void (*finish)(struct digest *d, struct buffer *out,
		       const struct buffer *added);
	void (*release)(struct digest *d); /* may be NULL */
};

enum err digest_serve(struct request *r, const struct digest_format *format,
		      struct err_text *text) MUST_USE;
/* True only once for each `id`: a row may move between two pages. */
bool digest_claim(struct digest *d, const char *id);

#endif
