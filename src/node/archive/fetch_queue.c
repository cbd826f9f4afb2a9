/* The queue of pending fetches and searches, which also caches their
 * results. */
#include "node/archive/internal.h"

#include "base/clock.h"

#include <stdlib.h>
#include <utlist.h>

/* Separate limits for searches and fetches, because a search waits for
 * fetches. */
#define OPEN_MAX    32u
#define ENDED_MAX   256u
#define CACHE_BYTES ((uint64_t)16 * 1024 * 1024) /* beside the newest */
#define KEEP_MS	    30000u
/* Lifetime of a result that another peer might improve on. It is long enough
 * for all waiting callers to read it. */
#define KEEP_SHORT_MS 2000u

static void forget(struct archive *a, struct fetch_item *w)
{
	DL_DELETE(a->wants, w);
	block_range_fini(&w->excerpt);
	free(w);
}

static bool answers(const struct fetch_item *w,
		    const struct archive_question *q)
{
	const struct archive_question *own = &w->question;
	struct archive_question same = *q;

	if (own->topic != q->topic)
		return false;
	if (q->topic != ARCHIVE_PLACES)
		return own->height == q->height ||
		       (w->result == ERR_OK && w->excerpt.first <= q->height &&
			q->height <= w->excerpt.last);
	/* The base may advance faster than a search completes. A caller that
	 * looks for a full ID has already checked the blocks pruned since its
	 * first request. For partial IDs see fetch_ids(). */
	same.height = own->height;
	return archive_question_equal(own, &same);
}

static bool is_open(const struct fetch_item *w, bool places)
{
	return w->result == ERR_BUSY &&
	       (w->question.topic == ARCHIVE_PLACES) == places;
}

enum err fetch_queue_get(struct archive *a, const struct fetch_item **out,
			 const struct archive_question *q,
			 struct err_text *text)
{
	const struct fetch_item *found = NULL;
	uint32_t open = 0;
	struct fetch_item *w;

	DL_FOREACH (a->wants, w) {
		open += is_open(w, q->topic == ARCHIVE_PLACES);
		if ((!found || found->result) && answers(w, q))
			found = w;
	}
	*out = found;
	if (found && found->result == ERR_PRUNED && text)
		*text = found->why;
	if (found)
		return found->result;
	/* If the queue is full, the caller retries when an item completes. */
	if (open < OPEN_MAX) {
		w = mem_alloc(sizeof(*w));
		w->question = *q;
		w->result = ERR_BUSY;
		DL_APPEND(a->wants, w);
		archive_stir(a);
	}
	return ERR_BUSY;
}

struct fetch_item *fetch_queue_next(const struct archive *a, bool places)
{
	struct fetch_item *w = a->wants;

	while (w && !is_open(w, places))
		w = w->next;
	return w;
}

static uint64_t bytes_of(const struct fetch_item *w)
{
	const struct block_range *x = &w->excerpt;

	return x->store ? store_size(x->store) +
				  x->outcomes.count * sizeof(*x->outcomes.list)
			: 0;
}

/* Evict the oldest items, and pending items that `fresh` satisfies. Only new
 * blocks evict blocks, because callers may not have read the previous blocks
 * yet. */
static void make_room(struct archive *a, const struct fetch_item *fresh)
{
	const bool has_blocks = fresh->excerpt.store != NULL;
	struct fetch_item *w, *next;
	uint64_t bytes = 0;
	uint32_t count = 0;

	DL_FOREACH (a->wants, w) {
		if (w->result != ERR_BUSY) {
			bytes += bytes_of(w);
			count++;
		}
	}
	DL_FOREACH_SAFE(a->wants, w, next)
	{
		if (w->result == ERR_BUSY) {
			if (has_blocks && answers(fresh, &w->question))
				forget(a, w);
		} else if (count >= ENDED_MAX ||
			   (has_blocks && w->excerpt.store &&
			    bytes > CACHE_BYTES)) {
			bytes -= bytes_of(w);
			count--;
			forget(a, w);
		}
	}
}

void fetch_queue_end(struct archive *a, struct fetch_item **w, enum err result)
{
	struct fetch_item *ended = *w;
	bool lasts = ended->excerpt.store ||
		     (ended->places.count > 0 &&
		      ended->question.begins == ARCHIVE_DIGITS);

	*w = NULL;
	ended->result = result;
	ended->until_ms = clock_mono_ms() + (lasts ? KEEP_MS : KEEP_SHORT_MS);
	DL_DELETE(a->wants, ended);
	make_room(a, ended);
	DL_APPEND(a->wants, ended);
	archive_stir(a);
	admin_resume(a->node->admin);
}

void fetch_queue_expire(struct archive *a)
{
	const uint64_t now = clock_mono_ms();
	struct fetch_item *w, *next;

	DL_FOREACH_SAFE(a->wants, w, next)
	{
		if (w->result != ERR_BUSY && now >= w->until_ms)
			forget(a, w);
	}
}

void fetch_queue_free(struct archive *a)
{
	while (a->wants)
		forget(a, a->wants);
}
