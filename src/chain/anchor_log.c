#include "chain/anchor_log.h"

#include "base/arena.h"

#include <stdlib.h>
#include <string.h>

struct anchor_list {
	struct logged_anchor *anchor;
	size_t count;
};

void anchor_log_fini(struct anchor_log *log)
{
	free(log->anchor);
	free(log->drop);
	free(log->binding);
	*log = (struct anchor_log){
		.gateway = log->gateway,
		.genesis = log->genesis,
		.finality_depth = log->finality_depth,
	};
}

static void append(struct anchor_list *list, const struct logged_anchor *a)
{
	const size_t size = list->count * sizeof(*a);

	list->anchor = mem_grow(list->anchor, size, size + sizeof(*a));
	list->anchor[list->count++] = *a;
}

static void replace_anchors(struct anchor_log *log, struct anchor_list list)
{
	free(log->anchor);
	log->anchor = list.anchor;
	log->count = list.count;
}

static bool has_unread(const struct anchor_log *log, uint64_t from, uint64_t to)
{
	return block_set_overlaps(&log->unread, (struct block_range){from, to});
}

/* ---- New blocks ---- */

struct block_range anchor_log_new_blocks(const struct anchor_log *log,
					 uint64_t head)
{
	return (struct block_range){log->final > 0 ? log->final + 1 : 0, head};
}

static void forget_from(struct anchor_log *log, uint64_t block, uint64_t head)
{
	size_t kept = 0;
	size_t drops = 0;

	for (size_t i = 0; i < log->count; i++) {
		struct logged_anchor a = log->anchor[i];

		a.is_provisional |= a.block >= block;
		if (a.block < block || (!a.is_matched && a.block <= head))
			log->anchor[kept++] = a;
	}
	log->count = kept;
	for (size_t i = 0; i < log->count; i++)
		if (log->anchor[i].dropped_block >= block)
			log->anchor[i].dropped_block = 0;
	for (size_t i = 0; i < log->drop_count; i++)
		if (log->drop[i].block < block)
			log->drop[drops++] = log->drop[i];
	log->drop_count = drops;
	while (log->binding_count > 0 &&
	       log->binding[log->binding_count - 1].block >= block)
		log->binding_count--;
	block_set_remove(&log->unread, (struct block_range){block, UINT64_MAX});
}

void anchor_log_extend(struct anchor_log *log, uint64_t head, uint64_t final)
{
	const struct block_range blocks = anchor_log_new_blocks(log, head);

	forget_from(log, blocks.from, head);
	block_set_add(&log->unread, blocks);
	if (final > log->final)
		log->final = final;
}

bool anchor_log_set_source(struct anchor_log *log, const char *url)
{
	const struct hash before = log->source;
	const uint64_t top =
		log->oldest_event > 0 ? log->oldest_event - 1 : log->final;

	keccak256(&log->source, url, strlen(url));
	if (hash_equal(&before, &log->source) || log->unread.count == 0 ||
	    log->unread.range[0].from > 0 || log->unread.range[0].to >= top)
		return false;
	block_set_add(&log->unread, (struct block_range){0, top});
	return true;
}

static void remove_provisional(struct anchor_log *log,
			       struct block_range blocks)
{
	size_t kept = 0;

	for (size_t i = 0; i < log->count; i++) {
		const struct logged_anchor a = log->anchor[i];

		if (!a.is_provisional || a.block < blocks.from ||
		    a.block > blocks.to)
			log->anchor[kept++] = a;
	}
	log->count = kept;
}

/* ---- Bindings ---- */

/* The index of the first binding at or above `block`. */
static size_t binding_from(const struct anchor_log *log, uint64_t block)
{
	size_t at = 0;

	while (at < log->binding_count && log->binding[at].block < block)
		at++;
	return at;
}

/* A binding that is not a handover names the network that was already using the
 * gateway. */
static void add_binding(struct anchor_log *log, const struct anchor_event *e)
{
	const size_t at = binding_from(log, e->anchor.block);

	if (at == log->binding_count ||
	    log->binding[at].block != e->anchor.block) {
		const size_t size = sizeof(*log->binding);

		log->binding = mem_resize(log->binding,
					  (log->binding_count + 1) * size);
		memmove(&log->binding[at + 1], &log->binding[at],
			(log->binding_count++ - at) * size);
		log->binding[at] = (struct logged_binding){
			.block = e->anchor.block,
			.was_ours = e->is_ours && !e->is_handover,
		};
	}
	log->binding[at].is_ours = e->is_ours;
}

/* Only the binding before a handover shows whose anchors lie between the two.
 * If they are ours, those above `page` were skipped, and must be read again. */
static void link_bindings(struct anchor_log *log, struct block_range page)
{
	for (size_t i = log->binding_count; i-- > 1;) {
		const struct logged_binding *before = &log->binding[i - 1];
		struct logged_binding *b = &log->binding[i];

		if (b->was_ours || !before->is_ours ||
		    has_unread(log, before->block + 1, b->block))
			continue;
		b->was_ours = true;
		block_set_add(&log->unread,
			      (struct block_range){page.to + 1, b->block});
	}
}

static bool is_ours_before(const struct anchor_log *log, uint64_t block)
{
	const size_t at = binding_from(log, block);

	return at < log->binding_count ? log->binding[at].was_ours
				       : !log->is_foreign;
}

/* ---- Anchors and drops ---- */

/* Mark the newest anchor of the drop's height that is below `end_block`. */
static bool mark_dropped(struct anchor_list list, struct logged_drop drop,
			 uint64_t end_block)
{
	for (size_t i = list.count; i-- > 0;) {
		struct logged_anchor *a = &list.anchor[i];

		if (a->height == drop.height && a->block < end_block) {
			a->dropped_block = drop.block;
			return true;
		}
	}
	return false;
}

static void add_drop(struct anchor_log *log, struct anchor_list page,
		     const struct anchor_event *e)
{
	const struct logged_drop drop = {e->anchor.height, e->anchor.block};

	if (mark_dropped(page, drop, UINT64_MAX))
		return;
	for (size_t i = 0; i < log->drop_count; i++)
		if (log->drop[i].height == drop.height &&
		    log->drop[i].block == drop.block)
			return;
	log->drop = mem_resize(log->drop, (log->drop_count + 1) * sizeof(drop));
	log->drop[log->drop_count++] = drop;
}

static bool precedes(const struct logged_anchor *a,
		     const struct logged_anchor *b)
{
	return a->block < b->block ||
	       (a->block == b->block && a->height < b->height);
}

static void merge(struct anchor_log *log, struct anchor_list page)
{
	struct anchor_list all = {.count = 0};
	size_t known = 0;

	for (size_t i = 0; i < page.count; i++) {
		const struct logged_anchor *a = &page.anchor[i];

		while (known < log->count && precedes(&log->anchor[known], a))
			append(&all, &log->anchor[known++]);
		if (known == log->count || precedes(a, &log->anchor[known]))
			append(&all, a);
		else if (a->dropped_block > 0)
			log->anchor[known].dropped_block = a->dropped_block;
	}
	while (known < log->count)
		append(&all, &log->anchor[known++]);
	replace_anchors(log, all);
}

void anchor_log_add_page(struct anchor_log *log, struct block_range blocks,
			 const struct anchor_event *event, size_t count)
{
	struct anchor_list page = {.count = 0};
	bool is_ours;

	block_set_remove(&log->unread, blocks);
	remove_provisional(log, blocks);
	if (count > 0 && (log->oldest_event == 0 ||
			  event[0].anchor.block < log->oldest_event))
		log->oldest_event = event[0].anchor.block;
	for (size_t i = 0; i < count; i++)
		if (event[i].kind == ANCHOR_BOUND)
			add_binding(log, &event[i]);
	link_bindings(log, blocks);
	is_ours = is_ours_before(log, blocks.from);
	for (size_t i = 0; i < count; i++) {
		if (event[i].kind == ANCHOR_BOUND)
			is_ours = event[i].is_ours;
		else if (is_ours && event[i].kind == ANCHOR_DROPPED)
			add_drop(log, page, &event[i]);
		else if (is_ours)
			append(&page, &event[i].anchor);
	}
	if (page.count > 0)
		merge(log, page);
	free(page.anchor);
	for (size_t i = 0; i < log->drop_count; i++)
		(void)mark_dropped(
			(struct anchor_list){log->anchor, log->count},
			log->drop[i], log->drop[i].block);
	if (log->unread.count == 0)
		log->drop_count = 0;
}

/* ---- Compaction ---- */

static bool is_settled(const struct anchor_log *log, size_t index)
{
	return index < log->count && log->anchor[index].is_matched &&
	       log->anchor[index].block <= log->final;
}

void anchor_log_compact(struct anchor_log *log)
{
	struct anchor_list kept = {.count = 0};

	for (size_t i = 0; i < log->count; i++) {
		const struct logged_anchor *a = &log->anchor[i];

		if (!is_settled(log, i) || !is_settled(log, i + 1) ||
		    has_unread(log, a->block, a[1].block))
			append(&kept, a);
	}
	replace_anchors(log, kept);
}
