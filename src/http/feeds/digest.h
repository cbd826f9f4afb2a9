/* Builder of one document from several paginated RPC lists, shared by the
 * calendar and the news feed.
 *
 * Each page is requested in the client's own scheduling round (calls.h). */
#ifndef BCAI_HTTP_FEEDS_DIGEST_H
#define BCAI_HTTP_FEEDS_DIGEST_H

#include "http/transport/head.h"
#include "http/server.h"
#include "http/feeds/words.h"

/* Common state, which must be the first member of a format's own state. The
 * text built so far is in the connection's `held` buffer, where it counts
 * towards the memory limit. */
struct digest {
	const struct digest_format *format;
	const struct digest_step *step;
	json_t *params;
	json_t *account; /* within `params`, or NULL */
	json_t *seen;
	const struct words *words;
	const char *site_name; /* empty: not configured */
	/* The URL of the app, without a final slash. */
	char origin[sizeof("https://") + HTTP_HOST_BYTES + HTTP_PREFIX_BYTES];
};

struct digest_step {
	enum rpc_method_id method;
	/* Return the request's parameters as a new object, or NULL to skip the
	 * step. */
	json_t *(*ask)(const struct digest *d);
	/* Append a page's content to `out`. Return false to fetch no more
	 * pages. */
	bool (*take)(struct digest *d, struct buffer *out, json_t *page);
};

struct digest_format {
	const char *type;
	const struct rpc_param *params;
	size_t state_size;
	const struct digest_step *steps; /* ends with a NULL `ask` */
	/* Write the complete document around the text that the steps added. */
	void (*finish)(struct digest *d, struct buffer *out,
		       const struct buffer *added);
	void (*release)(struct digest *d); /* may be NULL */
};

enum err digest_serve(struct request *r, const struct digest_format *format,
		      struct err_text *text) MUST_USE;
/* Returns true only the first time for each `id`. A row can appear twice if it
 * moves between pages. */
bool digest_claim(struct digest *d, const char *id);

#endif
