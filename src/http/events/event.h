/* Events of the HTTP streams: their positions, filters and wire format (SPEC
 * http 4). It does no I/O. */
#ifndef BCAI_HTTP_EVENTS_EVENT_H
#define BCAI_HTTP_EVENTS_EVENT_H

#include "admin/schema/fields.h"
#include "admin/server/public.h"
#include "http/buffer.h"

/* The types that the listener generates. */
#define EVENT_TALLY  ADMIN_EVENT_TYPES
#define EVENT_PROOF  (EVENT_TALLY + 1)
#define EVENT_STATUS (EVENT_TALLY + 2)

#define EVENT_TYPES	   (EVENT_STATUS + 1)
#define EVENT_STORED_TYPES ((UINT64_C(1) << EVENT_TALLY) - 1)
#define EVENT_ACCOUNTS	   4u
#define FILTER_VOTERS	   8u
#define PAGE_EVENTS	   128u

struct place {
	uint64_t height; /* 0: none */
	uint32_t position;
};

struct event {
	struct place place;
	uint32_t type;
	uint32_t account_count;
	bool is_closing;   /* the tally of an item that counts down */
	uint64_t proposal; /* 0: no proposal */
	struct public_key accounts[EVENT_ACCOUNTS];
	struct buffer *text; /* Owned; in wire format. */
};

struct filter {
	uint64_t types;	   /* one bit per type */
	uint64_t proposal; /* 0: any */
	struct public_key account;
	bool has_account, only_closing;
	uint32_t voter_count; /* 0: `account` also applies to ballots */
	struct public_key voters[FILTER_VOTERS]; /* distinct */
};

extern const struct rpc_param STREAM_PARAMS[];

bool place_is_before(struct place a, struct place b);
struct place place_after(struct place p);
/* Write the "id: …" line that makes a client resume at `next`. */
void place_write_id(struct buffer *out, struct place next);
/* Parse the start position of a stream; height 0 means "now". `last_id` may be
 * NULL. Returns ERR_RPC_PARAMS if the position is invalid. */
enum err place_parse(struct place *out, const json_t *params,
		     const char *last_id, struct err_text *text) MUST_USE;

/* ERR_RPC_PARAMS for an unknown type or invalid voters. */
enum err filter_parse(struct filter *out, const json_t *params,
		      struct err_text *text) MUST_USE;
bool filter_passes(const struct filter *filter, const struct event *event);

/* Returns NULL if `type` is past the last type. */
const char *event_type_name(uint32_t type);
const char *event_doc(uint32_t type);
const struct rpc_field *event_fields(uint32_t type);
/* Whether only the latest such event of each proposal matters. */
bool event_is_periodic(const struct event *event);
void event_init(struct event *event, const json_t *value);

/* The parameters of PUBLIC_EVENTS. */
json_t *page_params(uint64_t types, struct place from);
/* Returns the position of an event, or the next position from a PUBLIC_EVENTS
 * response. */
struct place place_of(const json_t *value);

#endif
