/* News as Atom (RFC 4287; SPEC http 9). No I/O. */
#ifndef BCAI_HTTP_ATOM_H
#define BCAI_HTTP_ATOM_H

#include "http/buffer.h"
#include "http/words.h"

struct atom_feed {
	const struct words *words;
	const char *origin;	    /* like "https://host" */
	const char *network, *name; /* its genesis hash and chain id */
	const char *account;	    /* in hex, or "" */
};

struct atom_entry {
	const char *page; /* of the app: "proposal" or "act" */
	uint64_t number;
	const char *kind;
	const char *account; /* in hex; NULL: it is the same for everybody */
	uint64_t time_ms;
	const char *headline, *title; /* ours, then the user's */
	/* Some readers show this one as HTML, so it has no user's text. */
	const char *body;
	uint64_t deadline_ms; /* follows the body, unless it is 0 */
};

void atom_begin(struct buffer *out, const struct atom_feed *feed,
		uint64_t updated_ms);
void atom_add_entry(struct buffer *out, const struct atom_feed *feed,
		    const struct atom_entry *entry);
void atom_end(struct buffer *out);

#endif
