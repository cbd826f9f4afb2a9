/* Events as streams send them: places, filters and text (SPEC http 4). No I/O.
 */
#ifndef BCAI_HTTP_EVENT_H
#define BCAI_HTTP_EVENT_H

#include "admin/server/public.h"
#include "http/buffer.h"

#define EVENT_TALLY	   ADMIN_EVENT_TYPES /* the listener's own type */
#define EVENT_STORED_TYPES ((UINT64_C(1) << EVENT_TALLY) - 1)
#define EVENT_ACCOUNTS	   4u
#define PAGE_EVENTS	   128u

struct place {
	uint64_t height; /* 0: none */
	uint32_t position;
};

struct event {
	struct place place;
	uint32_t type;
	uint32_t account_count;
	uint64_t proposal; /* 0: it names none */
	struct public_key accounts[EVENT_ACCOUNTS];
	struct buffer *text; /* Owned; as it is sent. */
};

struct filter {
	uint64_t types;	   /* a bit each */
	uint64_t proposal; /* 0: any */
	struct public_key account;
	bool has_account;
};

extern const struct rpc_param STREAM_PARAMS[];

bool place_is_before(struct place a, struct place b);
struct place place_after(struct place p);
/* The line "id: …" that makes a client go on at `next`. */
void place_write_id(struct buffer *out, struct place next);
/* Where a stream begins; height 0 for "now". `last_id` may be NULL.
 * ERR_RPC_PARAMS. */
enum err place_parse(struct place *out, const json_t *params,
		     const char *last_id, struct err_text *text) MUST_USE;

/* ERR_RPC_PARAMS for an unknown type. */
enum err filter_parse(struct filter *out, const json_t *params,
		      struct err_text *text) MUST_USE;
bool filter_passes(const struct filter *filter, const struct event *event);

void event_init(struct event *event, const json_t *value);

/* The parameters of PUBLIC_EVENTS. */
json_t *page_params(uint64_t types, struct place from);
/* Of an event; or where the answer to PUBLIC_EVENTS says to go on. */
struct place place_of(const json_t *value);

#endif
