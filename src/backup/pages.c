#include "backup/pages.h"

#include "base/arena.h"
#include "storage/store_impl.h"

#include <stdlib.h>
#include <string.h>

/* Cache size. A replay reads sequentially at one position for each validator's
 * batches, and at a few more. */
#define KEPT_PAGES 128u
/* Only one page larger than this is cached. */
#define KEPT_BYTES (4 * BACKUP_PAGE_BYTES)
#define KEY_ROOM   (VARINT_BYTES_MAX + STORE_KEY_BYTES_MAX)

struct page {
	uint8_t *data; /* Owned. */
	size_t size;
};

/* A cached page. It covers the keys from its first key to that of the next
 * page. */
struct kept_page {
	struct page page;
	struct bytes first, next; /* `next` is empty in the last page */
	uint8_t next_room[KEY_ROOM];
};

struct pages {
	struct store store;
	const struct backup_file *f;
	struct kept_page kept[KEPT_PAGES + 1];
	unsigned turn;
};

static struct pages *pages_of(struct store *s)
{
	return (struct pages *)(void *)s;
}

/* `at` is where a page's frame begins, here and below. */
static enum err first_key(const struct backup_file *f, struct bytes *key,
			  uint8_t room[KEY_ROOM], uint64_t at,
			  struct err_text *text)
{
	const uint64_t start = at + BACKUP_FRAME_BYTES, left = f->size - start;
	const size_t size = left < KEY_ROOM ? left : KEY_ROOM;
	struct reader r;
	enum err e = backup_file_read(f, room, start, size, text);

	reader_init(&r, room, e ? 0 : size);
	*key = backup_record_key(&r);
	return !e && r.bad ? ERR_CHECK_FAILED : e;
}

/* Moves *at on to the next page. */
static enum err read_page(const struct backup_file *f, struct page *out,
			  uint64_t *at, struct err_text *text)
{
	const uint64_t start = *at + BACKUP_FRAME_BYTES;
	struct backup_frame frame;
	enum err e = backup_file_frame(f, &frame, *at, text);

	out->size = 0;
	if (e || frame.kind != BACKUP_PAGE)
		return e ? e : ERR_CHECK_FAILED;
	out->data = mem_resize(out->data, frame.size);
	e = backup_file_read(f, out->data, start, frame.size, text);
	out->size = e ? 0 : frame.size;
	*at = start + frame.size;
	return e;
}

/* The last page whose first key is not above `key`, or else the first page. */
static enum err find_page(const struct backup_file *f, uint64_t *at,
			  struct bytes key, struct err_text *text)
{
	size_t low = 0, high = f->mark_count;
	uint8_t room[KEY_ROOM];
	struct bytes first;
	enum err e = ERR_OK;

	while (!e && high - low > 1) {
		size_t middle = low + (high - low) / 2;

		e = first_key(f, &first, room, f->marks[middle], text);
		if (!e && store_compare(first, key) <= 0)
			low = middle;
		else
			high = middle;
	}
	*at = f->marks[low];
	for (uint64_t i = 1; !e && i < f->stride; i++) {
		struct backup_frame frame;
		uint64_t next;

		e = backup_file_frame(f, &frame, *at, text);
		next = *at + BACKUP_FRAME_BYTES + frame.size;
		if (e || next >= f->pages_end)
			break;
		e = first_key(f, &first, room, next, text);
		if (e || store_compare(first, key) > 0)
			break;
		*at = next;
	}
	return e;
}

static bool answers_for(const struct kept_page *k, struct bytes key)
{
	return k->page.size > 0 && store_compare(k->first, key) <= 0 &&
	       (k->next.size == 0 || store_compare(key, k->next) < 0);
}

static enum err page_for(struct pages *p, const struct page **out,
			 struct bytes key, struct err_text *text)
{
	struct page page = {NULL, 0};
	struct kept_page *k;
	struct reader r;
	uint64_t at;
	enum err e;

	for (unsigned i = 0; i <= KEPT_PAGES; i++) {
		*out = &p->kept[i].page;
		if (answers_for(&p->kept[i], key))
			return ERR_OK;
	}
	e = find_page(p->f, &at, key, text);
	if (!e)
		e = read_page(p->f, &page, &at, text);
	k = &p->kept[page.size > KEPT_BYTES ? KEPT_PAGES
					    : p->turn++ % KEPT_PAGES];
	free(k->page.data);
	k->page = page;
	reader_init(&r, page.data, page.size);
	k->first = backup_record_key(&r);
	k->next.size = 0;
	if (!e && at < p->f->pages_end)
		e = first_key(p->f, &k->next, k->next_room, at, text);
	if (e || r.bad)
		k->page.size = 0;
	*out = &k->page;
	return e;
}

static enum err pages_get(struct store *s, uint8_t **value, size_t *size,
			  struct bytes key, struct err_text *text)
{
	const struct page *page;
	struct bytes k, v;
	struct reader r;
	enum err e = page_for(pages_of(s), &page, key, text);

	*value = NULL;
	*size = 0;
	if (e)
		return e;
	reader_init(&r, page->data, page->size);
	while (backup_record_read(&r, &k, &v)) {
		int order = store_compare(k, key);

		if (order > 0)
			break;
		if (order == 0) {
			*value = memcpy(mem_alloc(v.size + 1), v.data, v.size);
			*size = v.size;
			return ERR_OK;
		}
	}
	return ERR_NOT_FOUND;
}

/* Uses a private page, because the visitor may look up other keys. */
static enum err pages_scan(struct store *s, struct bytes prefix,
			   struct bytes from, size_t limit, store_visit visit,
			   void *context, struct err_text *text)
{
	const struct backup_file *f = pages_of(s)->f;
	struct page page = {NULL, 0};
	bool goes_on = true;
	size_t seen = 0;
	uint64_t at;
	enum err e = find_page(f, &at, from, text);

	while (!e && goes_on && at < f->pages_end) {
		struct bytes key, value;
		struct reader r;

		e = read_page(f, &page, &at, text);
		reader_init(&r, page.data, page.size);
		while (goes_on && backup_record_read(&r, &key, &value)) {
			if (seen > 0 || store_compare(key, from) >= 0)
				goes_on = store_has_prefix(key, prefix) &&
					  visit(context, key, value) &&
					  ++seen != limit;
		}
	}
	free(page.data);
	return e;
}

static enum err pages_last(struct store *s, struct bytes prefix,
			   store_visit visit, void *context,
			   struct err_text *text)
{
	const struct backup_file *f = pages_of(s)->f;
	struct bytes key, value, last_key = {NULL, 0}, last_value = {NULL, 0};
	uint8_t greatest[STORE_KEY_BYTES_MAX];
	struct page page = {NULL, 0};
	struct reader r;
	uint64_t at;
	enum err e;

	for (size_t i = 0; i < sizeof(greatest); i++)
		greatest[i] = i < prefix.size ? prefix.data[i] : 0xff;
	e = find_page(f, &at, (struct bytes){greatest, sizeof(greatest)}, text);
	if (!e)
		e = read_page(f, &page, &at, text);
	reader_init(&r, page.data, page.size);
	while (backup_record_read(&r, &key, &value)) {
		if (store_has_prefix(key, prefix)) {
			last_key = key;
			last_value = value;
		}
	}
	if (last_key.size > 0)
		visit(context, last_key, last_value);
	else if (!e)
		e = ERR_NOT_FOUND;
	free(page.data);
	return e;
}

static enum err pages_write(struct store *s,
			    const struct store_batch *const *batches,
			    size_t count, bool sync, struct err_text *text)
{
	(void)s;
	(void)batches;
	(void)count;
	(void)sync;
	return err_set(text, ERR_IO, "a backup is read-only");
}

static void pages_close(struct store *s)
{
	struct pages *p = pages_of(s);

	for (unsigned i = 0; i <= KEPT_PAGES; i++)
		free(p->kept[i].page.data);
	free(p);
}

struct store *backup_pages(const struct backup_file *f)
{
	static const struct store_methods METHODS = {
		.close = pages_close,
		.get = pages_get,
		.write = pages_write,
		.scan = pages_scan,
		.last = pages_last,
	};
	struct pages *p = mem_alloc(sizeof(*p));

	p->store.methods = &METHODS;
	p->f = f;
	return &p->store;
}
