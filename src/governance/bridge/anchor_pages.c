/* Pages of old anchors, which have left the state. SPEC main-chain 6. */
#include "governance/bridge/chains.h"

#include "base/arena.h"
#include "governance/internal.h"

#include <stdlib.h>
#include <string.h>

/* The number of newest anchors that always remain in the state. A joining node
 * fetches the checkpoints of that many. */
#define ANCHORS_KEPT 16u
/* Reports can settle a skipped anchor only while it is in the state, so this
 * must far exceed the time that a main chain needs for finality. */
#define ANCHOR_KEPT_MS (7 * MS_DAY)

/* ---- Reading ---- */

uint32_t governance_anchor_pages(const struct governance *g)
{
	return g->chains.page_count;
}

const struct anchors_summary *
governance_anchors_summary(const struct governance *g, uint32_t page)
{
	assert(page > 0 && page <= g->chains.page_count);
	return &g->chains.pages[page - 1];
}

uint32_t governance_anchor_page_of(const struct governance *g, uint64_t height)
{
	uint32_t low = 0, high = g->chains.page_count;

	while (low < high) {
		const uint32_t middle = low + (high - low) / 2;

		if (g->chains.pages[middle].last_height < height)
			low = middle + 1;
		else
			high = middle;
	}
	return low < g->chains.page_count ? low + 1 : 0;
}

enum err anchor_page_read(struct anchor_page *out,
			  const struct anchors_summary *summary,
			  struct bytes record)
{
	struct hash hash;
	struct reader r;

	anchor_page_hash(&hash, record);
	if (!hash_equal(&hash, &summary->hash))
		return ERR_DATA_DAMAGED;
	memset(out, 0, sizeof(*out));
	reader_init(&r, record.data, record.size);
	for (uint32_t i = 0; i < ANCHOR_PAGE_ANCHORS; i++) {
		struct chain_anchor *a = &out->anchors[i];

		a->data.height = read_u64(&r);
		anchor_fields_read(&r, a, &out->leaves[i]);
		signatures_drop(&a->signatures);
	}
	return reader_done(&r) ? ERR_OK : ERR_DATA_DAMAGED;
}

enum err anchor_record_read(struct chain_anchor *out, uint64_t height,
			    struct bytes record)
{
	uint32_t leaves;
	struct reader r;

	*out = (struct chain_anchor){.data.height = height};
	reader_init(&r, record.data, record.size);
	anchor_fields_read(&r, out, &leaves);
	signatures_drop(&out->signatures);
	return r.bad ? ERR_DATA_DAMAGED : ERR_OK;
}

uint32_t anchor_page_find(const struct anchor_page *page, uint64_t height)
{
	uint32_t at = 0;

	while (at < ANCHOR_PAGE_ANCHORS &&
	       page->anchors[at].data.height != height)
		at++;
	return at;
}

/* ---- Retiring ---- */

static void add_summary(struct chains *c, const struct anchors_summary *s)
{
	if (c->page_count == c->page_room) {
		c->page_room = 2 * c->page_room + 16;
		c->pages = mem_resize(c->pages, c->page_room * sizeof(*s));
	}
	c->pages[c->page_count++] = *s;
}

/* Age is measured from the newest anchor and not from the block time, so that
 * an otherwise empty block never changes the state for this reason. */
bool anchor_page_is_due(const struct governance *g)
{
	const struct chains *c = &g->chains;

	return c->anchor_count >= ANCHOR_PAGE_ANCHORS + ANCHORS_KEPT &&
	       c->anchors[c->anchor_count - 1]->a.made_ms >=
		       later(c->anchors[ANCHOR_PAGE_ANCHORS - 1]->a.made_ms,
			     ANCHOR_KEPT_MS);
}

/* Move the oldest anchors from the state and from memory to `page`. */
static void take_anchors(struct chains *c, struct writer *page,
			 struct anchors_summary *summary,
			 const struct closing_host *host)
{
	for (uint32_t i = 0; i < ANCHOR_PAGE_ANCHORS; i++) {
		struct anchor_entry *a = c->anchors[i];
		struct governance_key key;

		summary->last_height = a->a.data.height;
		if (a->a.settled.outcome == CHAIN_EXECUTED)
			summary->confirmed_height = a->a.data.height;
		write_u64(page, a->a.data.height);
		anchor_fields_write(page, &a->a, a->leaves);
		governance_key_anchor(&key, a->a.data.height);
		host->remove(host->context, (struct bytes){key.data, key.size});
		anchor_free(a);
	}
	c->anchor_count -= ANCHOR_PAGE_ANCHORS;
	memmove(c->anchors, c->anchors + ANCHOR_PAGE_ANCHORS,
		c->anchor_count * sizeof(struct anchor_entry *));
}

void anchor_page_retire(struct governance *g, const struct closing_host *host)
{
	struct retired_id id = {RECORD_ANCHOR_PAGE, g->chains.page_count + 1};
	uint8_t *room = mem_resize(NULL, GOVERNANCE_RECORD_BYTES_MAX);
	struct anchors_summary summary = {0};
	struct governance_key key;
	struct writer w;

	writer_init(&w, room, GOVERNANCE_RECORD_BYTES_MAX);
	take_anchors(&g->chains, &w, &summary, host);
	assert(!w.bad);
	anchor_page_hash(&summary.hash, (struct bytes){room, w.size});
	host->store(host->context, retired_key(&key, id),
		    (struct bytes){room, w.size});
	add_summary(&g->chains, &summary);

	id.kind = RECORD_ANCHORS_SUMMARY;
	writer_init(&w, room, ANCHORS_SUMMARY_BYTES);
	anchors_summary_write(&w, &summary);
	host->put(host->context, retired_key(&key, id),
		  (struct bytes){room, w.size});

	/* The global values count the anchors, and may already be flushed. */
	governance_key_single(&key, RECORD_GLOBALS);
	writer_init(&w, room, GOVERNANCE_RECORD_BYTES_MAX);
	globals_record_write(&w, g);
	assert(!w.bad);
	host->put(host->context, (struct bytes){key.data, key.size},
		  (struct bytes){room, w.size});
	free(room);
}

/* ---- Loading ---- */

bool anchors_summary_load(struct governance *g, uint32_t page,
			  struct bytes value)
{
	struct chains *c = &g->chains;
	struct anchors_summary summary;

	if (anchors_summary_read(&summary, value) ||
	    page != c->page_count + 1 || c->anchor_count < ANCHORS_KEPT ||
	    summary.last_height >= c->anchors[0]->a.data.height ||
	    governance_anchor_page_of(g, summary.last_height) != 0)
		return false;
	add_summary(c, &summary);
	return true;
}
