/* Paged access to stored events for the public connection (PUBLIC_EVENTS).
 *
 * The HTTP listener requests the next page only after it has processed the
 * previous page. It can therefore handle blocks of any size, and events cost
 * nothing while there are no subscribers. */
#include "admin/server/server.h"

#include "admin/json/json.h"

#include <string.h>

#define PAGE_US		 1500u
#define PAGE_MARKS_BYTES 4096u /* encoded; about 50 KiB of JSON */

struct page {
	uint64_t height, position; /* of the next event */
	uint64_t types, limit;
	json_t *events;
	size_t marks_bytes;
};

static bool is_full(const struct page *p)
{
	return json_array_size(p->events) >= p->limit ||
	       p->marks_bytes >= PAGE_MARKS_BYTES;
}

void block_events_fini(struct block_events *b)
{
	admin_events_fini(&b->events);
	memset(b, 0, sizeof(*b));
}

void event_pages_fini(struct admin_server *server)
{
	block_events_fini(&server->paged_live);
	block_events_fini(&server->paged_past);
}

static void gather(void *arg, const struct admin_event *event)
{
	struct block_events *b = arg;

	admin_events_add(&b->events, event);
	if (event->told_by)
		b->told_by = *event->told_by;
}

enum err block_events_read(const struct admin_server *s,
			   struct block_events *out, uint64_t height,
			   struct err_text *text)
{
	const struct admin_need need = {.kind = ADMIN_NEED_BLOCK,
					.height = height};
	struct admin_fetched got;
	enum err e = older_fetch(s, &got, &need, text);

	out->height = height;
	return e ? e : s->backend->events_at(s->ctx, height, gather, out);
}

struct admin_event block_events_at(const struct block_events *b, size_t index)
{
	struct admin_event event = b->events.list[index];

	if (event.told_by)
		event.told_by = &b->told_by;
	return event;
}

/* Returns false if the page fills up before the end of the block. */
static bool add_events(struct page *p, const struct block_events *b)
{
	for (; p->position < b->events.count; p->position++) {
		const struct admin_event event =
			block_events_at(b, p->position);

		if (is_full(p))
			return false;
		if (p->types >> event.type & 1) {
			json_push(p->events, event_value(&event));
			p->marks_bytes += event.marks.size;
		}
	}
	p->height++;
	p->position = 0;
	return true;
}

/* A block that spans several pages is cached, so that it is decoded only once.
 * Readers of older blocks do not evict the block that live streams are
 * reading. */
static enum err add_block(struct rpc_call *call, struct page *p)
{
	struct block_events *kept = json_get_flag(call->params, "live")
					    ? &call->server->paged_live
					    : &call->server->paged_past;
	struct block_events block = {0};
	enum err e;

	if (kept->height == p->height) {
		if (add_events(p, kept))
			block_events_fini(kept);
		return ERR_OK;
	}
	e = block_events_read(call->server, &block, p->height, &call->text);
	if (e || add_events(p, &block)) {
		block_events_fini(&block);
		return e;
	}
	block_events_fini(kept);
	*kept = block;
	return ERR_OK;
}

enum err event_page_handler(struct rpc_call *call)
{
	const uint64_t from = call_number(call, "from_height", 1);
	struct page p = {
		.height = from,
		.position = call_number(call, "from_position", 0),
		.types = call_number(call, "types", 0),
		.limit = call_number(call, "limit", 1),
		.events = json_array(),
	};
	enum err e = ERR_OK;

	while (!e && p.height <= call->server->height && !is_full(&p)) {
		e = add_block(call, &p);
		if (work_timer_exceeds(&call->work, PAGE_US))
			break;
	}
	call->result = json_object();
	json_put(call->result, "events", p.events);
	json_put(call->result, "height", json_u64(p.height));
	json_put(call->result, "position", json_u64(p.position));
	/* An error in a later block is returned with the next page. */
	return p.height == from ? e : ERR_OK;
}
