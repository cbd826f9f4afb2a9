/* Many transactions, signed ahead of time, sent to several nodes at once, and
 * how long each took to become final. */
#ifndef BCAI_CLI_BULK_H
#define BCAI_CLI_BULK_H

#include "cli/testnet/network.h"

#include "governance/payload.h"
#include "governance/types.h"

/* A key that belongs to a text: the same text, the same key. For test
 * networks only: whoever knows the text can sign. The caller frees it. */
struct secret_key *bulk_key(const char *text);

enum bulk_state {
	BULK_WAITING = 0,
	BULK_SENT,
	BULK_FINAL,   /* `code` is its outcome */
	BULK_REFUSED, /* `code` says why */
	BULK_UNKNOWN, /* it may be finalised; `code` is ERR_TIMEOUT */
};

struct bulk_item {
	char *line; /* owned; tx.submit with its index as the id */
	uint32_t size;
	uint32_t tries;
	enum bulk_state state;
	int code;
	uint32_t proposal; /* it created */
	uint32_t lane;	   /* one lane goes through one node, in order */
	uint32_t via;	   /* the node it was sent to last */
	uint64_t height;
	uint64_t due_us;  /* when it was meant to be sent */
	uint64_t done_us; /* when its answer came */
	bool may_be_held; /* an attempt ended with an unknown outcome */
	char tx[2 * HASH_BYTES + 1];
};

struct bulk {
	struct bulk_item *items;
	uint32_t count, capacity;
	struct arena *arena; /* for signing */
	struct hash genesis;
	uint64_t valid_until_ms;
};

void bulk_init(struct bulk *b, const struct hash *genesis,
	       uint64_t valid_until_ms);
void bulk_fini(struct bulk *b);
/* Forget the items, keep the rest. */
void bulk_clear(struct bulk *b);
/* Sign one more, in a lane of its own unless the caller sets it. */
enum err bulk_add(struct bulk *b, const struct secret_key *key, uint64_t nonce,
		  const struct payload *payload,
		  struct err_text *text) MUST_USE;
/* Its transaction in hex, within its line. */
struct bytes bulk_item_hex(const struct bulk_item *item);

struct bulk_run {
	const struct network *net; /* its running validators take turns */
	const struct cli *cli;
	const char *what;   /* of the progress bar */
	uint64_t rate;	    /* a second; 0: as many as go */
	uint32_t in_flight; /* most unanswered at a time */
	uint64_t span; /* most items from the oldest unfinished on; 0: any */
	uint64_t limit_ms;   /* what is unsent by then is dropped; 0: none */
	uint64_t timeout_ms; /* for the answers after the last was sent */
	/* Set by bulk_send. */
	uint64_t started_us, sent_us, ended_us;
	uint32_t final, refused, unknown;
	uint32_t lost; /* connections, each with a node that ended */
};

/* Send all; after `busy`, sending pauses as requested and resumes, and what a
 * node that ends did not answer goes through another one. ERR_UNREACHABLE when
 * none is left, ERR_TIMEOUT when answers are missing. */
enum err bulk_send(struct bulk *b, struct bulk_run *run,
		   struct err_text *text) MUST_USE;

#endif
