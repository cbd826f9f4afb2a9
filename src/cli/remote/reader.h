/* The keys with which a command signs read passes for a private site.
 *
 * The first choice is --read-as or BCAI_GOV_READ_AS, then the keys that the
 * command has opened, then the key of --as, and then the only key in the key
 * directory. No key is opened before a site requests a pass. */
#ifndef BCAI_CLI_REMOTE_READER_H
#define BCAI_CLI_REMOTE_READER_H

#include "cli/core/cli.h"
#include "cli/remote/transport.h"

struct reader_keys;

/* `cli` is borrowed. */
struct reader_keys *reader_new(struct cli *cli);
void reader_free(struct reader_keys **r);

/* Offer a copy of `key`, unless it is in a token. `name` may be NULL. */
void reader_add(struct reader_keys *r, const char *name,
		const struct secret_key *key);
/* A new copy of the key with that name if it is open, so that its passphrase is
 * requested only once; otherwise NULL. */
struct secret_key *reader_copy(const struct reader_keys *r, const char *name);
/* Open the key of --read-as now, and request no passphrase later. Call this
 * before other threads use the keys. */
enum err reader_open_early(struct reader_keys *r,
			   struct err_text *text) MUST_USE;

/* Select the key for the next pass; `context` is a struct reader_keys. */
transport_key_source reader_key;

#endif
