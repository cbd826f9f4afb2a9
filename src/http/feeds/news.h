/* Synchronous access to the entries of the news feed (SPEC http 9), so that
 * `bcai-gov mail` applies the feed's rules and wording. */
#ifndef BCAI_HTTP_FEEDS_NEWS_H
#define BCAI_HTTP_FEEDS_NEWS_H

#include "base/error.h"
#include "http/feeds/atom.h"

struct news_reader {
	const char *account; /* in hex: any key that the account has had */
	const struct words *words;
	/* Results of votes that ended after this time are exempt from the
	 * feed's limit on results. */
	uint64_t complete_from_ms;
	void *context;
	/* Call a method of the node. Takes ownership of `params`, and passes
	 * ownership of *result. */
	enum err (*call)(void *context, const char *method, json_t *params,
			 json_t **result);
	/* The entry and its strings are valid only during the call. */
	void (*visit)(void *context, const struct atom_entry *entry);
};

/* Visit each entry once, in no particular order. Returns the first error of
 * `call`. */
enum err news_read(const struct news_reader *reader) MUST_USE;

#endif
