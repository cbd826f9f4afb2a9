/* A bump allocator: many small pieces, freed all at once, with a byte bound.
 *
 * Used for decoding (the bound is the defence against messages that unfold)
 * and for what lives as long as one step. Pieces are aligned for any type. */
#ifndef BCAI_BASE_ARENA_H
#define BCAI_BASE_ARENA_H

#include <stddef.h>

struct arena_chunk;

struct arena {
	struct arena_chunk *head; /* Owned. */
	size_t used;		  /* Bytes handed out since the last reset. */
	size_t limit;		  /* Most bytes it may hand out. */
};

void arena_init(struct arena *a, size_t limit);
/* Give everything back to the system. */
void arena_fini(struct arena *a);
/* Forget all pieces; keeps one chunk for what comes next. */
void arena_reset(struct arena *a);

/* `size` bytes, or NULL when the bound would be passed or memory is out. The
 * bytes are not cleared. */
void *arena_alloc(struct arena *a, size_t size);

/* Report that the system has no memory left, and end the process. Calls the
 * handler, which must not return; without a handler it aborts. */
_Noreturn void mem_exhausted(void);
/* Set that handler, or remove it with NULL. */
void mem_on_exhaustion(void (*handler)(void));

/* Allocations that never return NULL: they call mem_exhausted instead. Free
 * with free(). */
void *mem_take(size_t size);		  /* not cleared */
void *mem_alloc(size_t size);		  /* cleared */
void *mem_resize(void *old, size_t size); /* not cleared */
/* As mem_resize(), for a buffer that grows in small steps: it reserves the next
 * power of two, so appending takes linear time in all. `old` is NULL or came
 * from mem_grow() with a size of at least `old_size`. */
void *mem_grow(void *old, size_t old_size, size_t size);
void *mem_copy(const void *data, size_t size);
/* As free(), which may keep the piece's pages; here the system gets them. */
void mem_release(void *piece, size_t size);

/* Cleared pages straight from the system, never NULL, and back to it. */
void *mem_map(size_t size);
void mem_unmap(void *pages, size_t size);

#endif
