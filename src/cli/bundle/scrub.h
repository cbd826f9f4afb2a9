/* Removal of secrets from the contents of a debug bundle.
 *
 * The node is not meant to log secrets. This module protects against secrets
 * that others put into its log or command line, and against bugs. The caller
 * frees the returned strings. */
#ifndef BCAI_CLI_BUNDLE_SCRUB_H
#define BCAI_CLI_BUNDLE_SCRUB_H

#include "base/bytes.h"

#include <jansson.h>

#define SCRUB_MARK "[removed]"

/* Known secrets that no pattern would detect. Initialise with zeros. */
struct scrub {
	char **known;
	size_t count;
};

void scrub_fini(struct scrub *s);
/* Register the first line of `secret`, unless it is too short to be
 * distinguished from ordinary words. */
void scrub_learn(struct scrub *s, const char *secret);
/* Register the user names, passwords and tokens of all URLs in `text`. */
void scrub_learn_urls(struct scrub *s, const char *text);

/* Copy `text` without registered secrets and invitation secrets, and with URLs
 * reduced to scheme, host and port. */
char *scrub_text(const struct scrub *s, const char *text);
/* Apply scrub_text to every string in `value`, in place. */
void scrub_json(const struct scrub *s, json_t *value);
/* Like scrub_text, but also remove anything that may be a key: long runs of hex
 * or base64, PEM blocks and lines that are not text. */
char *scrub_log(const struct scrub *s, struct bytes log);

#endif
