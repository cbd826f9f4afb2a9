/* Takes secrets out of what goes into a bundle.
 *
 * The node writes none. This is for what others put into its log or command
 * line, and for our own mistakes. Results are the caller's. */
#ifndef BCAI_CLI_BUNDLE_SCRUB_H
#define BCAI_CLI_BUNDLE_SCRUB_H

#include "base/bytes.h"

#include <jansson.h>

#define SCRUB_MARK "[removed]"

/* Secrets that do not look like any; begins as zeros. */
struct scrub {
	char **known;
	size_t count;
};

void scrub_fini(struct scrub *s);
/* The first line of `secret`, unless it is too short to be told from words. */
void scrub_learn(struct scrub *s, const char *secret);
/* Users, passwords and tokens of all URLs in `text`. */
void scrub_learn_urls(struct scrub *s, const char *text);

/* Without what was learnt, the secrets of invitations, and all of a URL but
 * its scheme, host and port. */
char *scrub_text(const struct scrub *s, const char *text);
/* The same of every string in it, in place. */
void scrub_json(const struct scrub *s, json_t *value);
/* The same, and without anything that may be a key: long runs of hex or base64,
 * PEM blocks, lines that are not text. */
char *scrub_log(const struct scrub *s, struct bytes log);

#endif
