#include "base/arena.h"

#include <malloc.h>
#include <stdalign.h>
#include <stdbool.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>
#include <unistd.h>

#define CHUNK_BYTES 16384u
/* From here on memory comes from pages of its own. */
#define LARGE_BYTES (4u * 1024u * 1024u)

struct arena_chunk {
	struct arena_chunk *next;
	size_t capacity;
	size_t used;
	alignas(max_align_t) unsigned char data[];
};

void arena_init(struct arena *a, size_t limit)
{
	a->head = NULL;
	a->used = 0;
	a->limit = limit;
}

void arena_fini(struct arena *a)
{
	while (a->head) {
		struct arena_chunk *next = a->head->next;

		free(a->head);
		a->head = next;
	}
	a->used = 0;
}

void arena_reset(struct arena *a)
{
	struct arena_chunk *keep = a->head;

	a->used = 0;
	if (!keep)
		return;
	a->head = keep->next;
	arena_fini(a);
	keep->next = NULL;
	keep->used = 0;
	a->head = keep;
}

void *arena_alloc(struct arena *a, size_t size)
{
	const size_t align = alignof(max_align_t);
	struct arena_chunk *c = a->head;
	void *piece;

	if (size > a->limit - a->used)
		return NULL;
	size = (size + align - 1) / align * align;
	if (!c || size > c->capacity - c->used) {
		size_t capacity = size > CHUNK_BYTES ? size : CHUNK_BYTES;

		c = malloc(sizeof(*c) + capacity);
		if (!c)
			return NULL;
		c->next = a->head;
		c->capacity = capacity;
		c->used = 0;
		a->head = c;
	}
	piece = c->data + c->used;
	c->used += size;
	a->used = size > a->limit - a->used ? a->limit : a->used + size;
	return piece;
}

static void (*_Atomic exhaustion_handler)(void);

void mem_on_exhaustion(void (*handler)(void))
{
	exhaustion_handler = handler;
}

void mem_exhausted(void)
{
	static _Thread_local bool in_handler;
	void (*const handler)(void) = exhaustion_handler;

	if (handler && !in_handler) {
		in_handler = true;
		handler();
	}
	fputs("bcai-gov: out of memory\n", stderr);
	abort();
}

static void *need(void *piece)
{
	if (!piece)
		mem_exhausted();
	return piece;
}

void *mem_take(size_t size)
{
	return need(malloc(size ? size : 1));
}

/* Large arrays are read all over: with large pages, where the system has them,
 * an access misses the translation of its address less often. A hint; its
 * result does not matter.
 *
 * The advice covers every page that the allocation touches. Advice for only a
 * part splits the allocator's mapping in two, mremap() then fails, and
 * realloc() copies the whole array each time. */
static void *with_large_pages(void *piece, size_t size)
{
	size_t offset;

	if (size < LARGE_BYTES)
		return piece;
	offset = (uintptr_t)piece % (uintptr_t)sysconf(_SC_PAGESIZE);
	(void)madvise((void *)((uintptr_t)piece - offset),
		      offset + malloc_usable_size(piece), MADV_HUGEPAGE);
	return piece;
}

void *mem_alloc(size_t size)
{
	return with_large_pages(need(calloc(1, size ? size : 1)), size);
}

void *mem_resize(void *old, size_t size)
{
	return with_large_pages(need(realloc(old, size ? size : 1)), size);
}

static size_t capacity_for(size_t size)
{
	size_t capacity = 64;

	while (capacity < size && capacity <= SIZE_MAX / 2)
		capacity *= 2;
	return capacity < size ? size : capacity;
}

void *mem_grow(void *old, size_t old_size, size_t size)
{
	if (old && size <= capacity_for(old_size))
		return old;
	return mem_resize(old, capacity_for(size));
}

void *mem_copy(const void *data, size_t size)
{
	void *piece = mem_alloc(size);

	if (size > 0)
		memcpy(piece, data, size);
	return piece;
}

void mem_release(void *piece, size_t size)
{
	const uintptr_t page = (uintptr_t)sysconf(_SC_PAGESIZE);
	uintptr_t start = ((uintptr_t)piece + page - 1) / page * page;
	uintptr_t end = ((uintptr_t)piece + size) / page * page;

	if (start < end)
		(void)madvise((void *)start, end - start, MADV_DONTNEED);
	free(piece);
}

void *mem_map(size_t size)
{
	void *pages = mmap(NULL, size, PROT_READ | PROT_WRITE,
			   MAP_PRIVATE | MAP_ANONYMOUS, -1, 0);

	return need(pages == MAP_FAILED ? NULL : pages);
}

void mem_unmap(void *pages, size_t size)
{
	(void)munmap(pages, size);
}
