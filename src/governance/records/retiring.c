/* Incremental removal of the texts of ended proposals and of old anchors from
 * the state. SPEC governance 20. */
#include "governance/records/retiring.h"

#include "base/arena.h"
#include "base/protocol.h"
#include "governance/elections/counter.h"
#include "governance/internal.h"

#include <stdlib.h>

/* Budget units charged for one proposal, and for one page of anchors. */
#define PROPOSAL_UNITS 16u
#define PAGE_UNITS     1024u

void entry_texts_set_title(struct entry_texts *t, struct bytes title)
{
	free(t->title);
	t->title = mem_copy(title.data, title.size);
	t->title_size = title.size;
}

void entry_texts_set_reason(struct entry_texts *t, struct bytes reason)
{
	t->has_reason = true;
	cancel_reason_hash(&t->reason_hash, reason);
}

void entry_texts_fini(struct entry_texts *t)
{
	free(t->title);
}

bool governance_retired_title(const struct governance *g, struct bytes *out,
			      uint32_t number)
{
	const struct entry *e = entry_of(g, number);

	if (!e || !e->texts.retired)
		return false;
	*out = (struct bytes){e->texts.title, e->texts.title_size};
	return true;
}

static bool version_retires(const struct governance *g)
{
	return governance_protocol(g, g->advance.height) >=
	       PROTOCOL_RETIRED_RECORDS;
}

static bool has_ended(const struct entry *e)
{
	return e->p.ended_ms > 0;
}

void retiring_note(struct governance *g, const struct entry *e)
{
	if (g->closing.retiring.begun && has_ended(e))
		number_queue_push(&g->closing.retiring.due, e->p.number);
}

/* A proposal ends a second time if its veto is overridden, so this function
 * also works for a proposal that already has a summary. */
static void retire_texts(struct entry *e, const struct closing_host *host)
{
	const uint32_t number = e->p.number;
	const struct texts_summary summary = {
		.title = {e->texts.title, e->texts.title_size},
		.actions_retired = !proposal_needs_actions(&e->p),
		.has_reason = e->texts.has_reason,
		.reason_hash = e->texts.reason_hash,
	};
	uint8_t value[TEXTS_SUMMARY_BYTES_MAX];
	struct governance_key key;
	struct writer w;

	governance_key_texts(&key, number);
	host->retire(host->context, (struct bytes){key.data, key.size});
	governance_key_reason(&key, number);
	host->retire(host->context, (struct bytes){key.data, key.size});
	governance_key_actions(&key, number);
	if (summary.actions_retired)
		host->retire(host->context, (struct bytes){key.data, key.size});
	writer_init(&w, value, sizeof(value));
	texts_summary_write(&w, &summary);
	assert(!w.bad);
	host->put(host->context,
		  retired_key(&key, (struct retired_id){RECORD_TEXTS_SUMMARY,
							number}),
		  (struct bytes){value, w.size});
	e->texts.retired = true;
}

/* The next proposal to examine, or NULL. */
static struct entry *take_next(struct governance *g)
{
	struct retiring *r = &g->closing.retiring;

	r->begun |= r->swept == g->entry_count;
	return entry_of(g, r->begun ? number_queue_pop(&r->due) : ++r->swept);
}

bool retiring_some(struct governance *g, const struct closing_host *host,
		   uint32_t budget)
{
	if (!version_retires(g))
		return true;
	/* A result can be large, so each gets a slice of its own. */
	if (counter_store_result(g, host))
		return false;
	while (budget > 0) {
		struct entry *e = take_next(g);
		uint32_t units = PROPOSAL_UNITS;

		if (e && has_ended(e)) {
			retire_texts(e, host);
		} else if (!e) {
			if (!anchor_page_is_due(g))
				return true;
			anchor_page_retire(g, host);
			units = PAGE_UNITS;
		}
		budget -= units < budget ? units : budget;
	}
	return false;
}

bool texts_summary_load(struct entry *e, struct bytes value)
{
	struct texts_summary summary;

	/* Neither the texts nor the reason may be in the state as well. */
	if (texts_summary_read(&summary, value) || e->texts.title ||
	    e->texts.has_reason || !(has_ended(e) || e->p.overridden) ||
	    summary.actions_retired == proposal_needs_actions(&e->p) ||
	    (summary.has_reason && e->p.state != STATE_CANCELLED))
		return false;
	entry_texts_set_title(&e->texts, summary.title);
	e->texts.has_reason = summary.has_reason;
	e->texts.reason_hash = summary.reason_hash;
	e->texts.retired = true;
	return true;
}

bool retiring_resume(struct governance *g)
{
	const bool begun = version_retires(g);

	g->closing.retiring.begun = begun;
	for (uint32_t i = 0; i < g->entry_count; i++) {
		const struct entry *e = &g->entries[i];

		if (e->texts.retired ? !begun : begun && has_ended(e))
			return false;
	}
	return begun ? !anchor_page_is_due(g) : g->chains.page_count == 0;
}
