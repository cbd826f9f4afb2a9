/* Pages and their confirmations: the quorum that attests readings and power.
 * SPEC token-power 5. */
#include "governance/internal.h"

#include "base/arena.h"

#include <inttypes.h>
#include <string.h>

static const struct validator_set *running_set(const struct governance *g)
{
	return governance_validators(g, g->validators.running);
}

bool power_seat_of(const struct governance *g, uint32_t account, uint32_t *seat)
{
	const struct validator_set *set = running_set(g);
	const uint32_t found =
		validator_set_find(set, &g->accounts.list[account].key);

	if (seat)
		*seat = found;
	return found < set->count;
}

/* ---- Queries ---- */

const struct power_page *governance_page_at(const struct governance *g,
					    uint32_t index)
{
	return index < g->power.status.pages ? &g->power.pages[index].page
					     : NULL;
}

/* The number of open pages if the page is not among them. */
static uint32_t index_of(const struct token_power *t, uint64_t number)
{
	uint32_t index = 0;

	while (index < t->status.pages && t->pages[index].page.number != number)
		index++;
	return index;
}

const struct power_page *governance_page(const struct governance *g,
					 uint64_t number)
{
	return governance_page_at(g, index_of(&g->power, number));
}

bool page_unconfirmed(struct page_bits *out, const struct power_page *page,
		      uint32_t seat)
{
	*out = (struct page_bits){{0}};
	for (uint32_t i = 0; seat < page->seats && i < page->count; i++)
		if (!page_bits_has(&page->settled, i) &&
		    !page_bits_has(&page->confirmed[seat], i))
			page_bits_add(out, i);
	return !page_bits_are_empty(out);
}

bool page_has_quorum(const struct governance *g, const struct power_page *page,
		     uint32_t index)
{
	const struct validator_set *set = running_set(g);
	uint64_t weight = 0;

	for (uint32_t seat = 0; seat < page->seats; seat++)
		if (page_bits_has(&page->confirmed[seat], index))
			weight += set->list[seat].weight;
	return weight >= validator_set_quorum(set);
}

/* ---- Closing ---- */

static void close_page(struct token_power *t, uint32_t index)
{
	struct page_entry *entry = &t->pages[index];

	if (entry->stored) {
		t->closed_pages =
			power_list_grow(t->closed_pages, t->closed_page_count,
					sizeof(*t->closed_pages));
		t->closed_pages[t->closed_page_count++] = entry->page.number;
	}
	page_fini(&entry->page);
	t->status.pages--;
	memmove(entry, entry + 1, (t->status.pages - index) * sizeof(*entry));
	t->status_changed = true;
}

void pages_advance(struct governance *g)
{
	struct token_power *t = &g->power;

	while (t->status.pages > 0 &&
	       (governance_term(g, g->validators.running)->first_height ==
			g->advance.height ||
		g->advance.time_ms - t->pages[0].page.created_ms >=
			PAGE_LIFETIME_MS))
		close_page(t, 0);
}

/* Close the sponsor's oldest page if all its slots are in use. */
static void free_slot(struct token_power *t, uint32_t sponsor)
{
	uint32_t count = 0;

	for (uint32_t i = t->status.pages; i > 0; i--)
		if (t->pages[i - 1].page.sponsor == sponsor &&
		    ++count == PAGES_PER_SEAT)
			close_page(t, i - 1);
}

/* ---- Settling ---- */

/* This closes the page, and so invalidates the pointer. */
static void settle_reading(struct governance *g, const struct power_page *page)
{
	struct token_power *t = &g->power;
	struct reading reading = {.epoch = page->reading};

	(void)reading_candidate_read(&reading.point,
				     (struct bytes){page->data, page->size});
	reading_changed(g, reading_add(g, &reading));
	for (uint32_t i = t->status.pages; i > 0; i--)
		if (t->pages[i - 1].page.kind == PAGE_READING &&
		    t->pages[i - 1].page.reading <= reading.epoch)
			close_page(t, i - 1);
}

/* Settle the bits that have reached the quorum. Returns the number left. */
static uint32_t settle_bits(struct governance *g, struct power_page *page)
{
	struct power_entry entry;
	struct reader r;
	uint32_t left = 0;

	reader_init(&r, page->data, page->size);
	for (uint32_t i = 0; i < page->count; i++) {
		if (page->kind == PAGE_ENTRIES)
			power_entry_read(&r, &entry);
		if (page_bits_has(&page->settled, i))
			continue;
		if (!page_has_quorum(g, page, i)) {
			left++;
			continue;
		}
		page_bits_add(&page->settled, i);
		/* Validators can confirm entries from their caches, so entries
		 * do not show that the endpoints work. */
		if (page->kind == PAGE_ENTRIES)
			entry_settle(g, page->reading, &entry);
		else if (page->kind == PAGE_PROBE)
			outage_note_probe(g, page->created_ms);
		else if (page->kind == PAGE_LOSS)
			reading_mark_lost(g, page->reading);
	}
	if (page->kind == PAGE_ENTRIES)
		reading_cover_attested(g, page->reading);
	return left;
}

static void confirm(struct governance *g, uint32_t index, uint32_t seat,
		    const struct page_bits *bits)
{
	struct page_entry *entry = &g->power.pages[index];
	struct power_page *page = &entry->page;

	for (uint32_t i = 0; i < PAGE_BITS_BYTES; i++)
		page->confirmed[seat].b[i] |= bits->b[i];
	entry->changed = true;
	if (settle_bits(g, page) > 0)
		return;
	if (page->kind == PAGE_READING)
		settle_reading(g, page);
	else
		close_page(&g->power, index);
}

/* ---- Transactions ---- */

static enum err check_sender(const struct governance *g, uint32_t account,
			     struct err_text *text)
{
	if (!governance_token(g))
		return err_set(text, ERR_TOKEN_POWER,
			       "this network does not take its voting power "
			       "from a token");
	if (!power_seat_of(g, account, NULL))
		return err_set(text, ERR_UNAUTHORISED,
			       "only current validators attest voting power");
	return ERR_OK;
}

enum err power_page_check(const struct governance *g,
			  const struct governance_context *ctx,
			  const struct payload_power_page *p,
			  struct err_text *text)
{
	enum err err = power_page_check_form(NULL, p, text);

	if (!err)
		err = check_sender(g, ctx->account, text);
	if (err)
		return err;
	if (p->kind != PAGE_READING &&
	    !governance_reading_is_live(g, p->reading))
		return err_set(text, ERR_NO_READING, "reading %u is not live",
			       p->reading);
	if (p->kind == PAGE_READING && ctx->admits &&
	    !governance_reading_is_due(g, expected_ms(ctx)))
		return err_set(text, ERR_NO_READING,
			       "this governance epoch already has a reading");
	return ERR_OK;
}

static struct power_page *add_page(struct governance *g,
				   const struct payload_power_page *p)
{
	struct token_power *t = &g->power;

	t->pages =
		power_list_grow(t->pages, t->status.pages, sizeof(*t->pages));
	t->pages[t->status.pages] = (struct page_entry){0};
	t->status_changed = true;

	struct power_page *page = &t->pages[t->status.pages++].page;
	const enum err err = power_page_check_form(&page->count, p, NULL);

	assert(!err);
	page->number = ++t->status.last_page;
	page->created_ms = g->advance.time_ms;
	page->kind = (enum page_kind)p->kind;
	page->reading =
		p->kind == PAGE_READING ? g->accounts.epoch : p->reading;
	page->seats = running_set(g)->count;
	page->confirmed = mem_alloc(page->seats * sizeof(*page->confirmed));
	page_set_data(page, p->data);
	return page;
}

void power_page_apply(struct governance *g,
		      const struct governance_context *ctx,
		      const struct payload_power_page *p)
{
	struct page_bits all = {{0}};
	uint32_t seat;

	if (p->kind == PAGE_READING &&
	    !governance_reading_is_due(g, g->advance.time_ms))
		return;
	power_seat_of(g, ctx->account, &seat);
	free_slot(&g->power, seat);

	struct power_page *page = add_page(g, p);

	page->sponsor = seat;
	for (uint32_t i = 0; i < page->count; i++)
		page_bits_add(&all, i);
	confirm(g, g->power.status.pages - 1, seat, &all);
}

enum err power_confirm_check(const struct governance *g,
			     const struct governance_context *ctx,
			     const struct payload_power_confirm *c,
			     struct err_text *text)
{
	const struct power_page *page = governance_page(g, c->page);
	enum err err = power_confirm_check_form(c, text);

	if (!err)
		err = check_sender(g, ctx->account, text);
	if (err)
		return err;
	if (!page && (ctx->admits || c->page > g->power.status.last_page))
		return err_set(text, ERR_UNKNOWN_PAGE, "page %" PRIu64,
			       c->page);
	if (page && !page_bits_fit(&c->bits, page->count))
		return err_set(text, ERR_MALFORMED,
			       "page %" PRIu64 " has only %u entries", c->page,
			       page->count);
	return ERR_OK;
}

void power_confirm_apply(struct governance *g,
			 const struct governance_context *ctx,
			 const struct payload_power_confirm *c)
{
	const uint32_t index = index_of(&g->power, c->page);
	uint32_t seat;

	power_seat_of(g, ctx->account, &seat);
	if (index < g->power.status.pages)
		confirm(g, index, seat, &c->bits);
}
