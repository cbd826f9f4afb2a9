/* Undo lists, which lead from a state back to an earlier state. Each key that
 * differs has one entry:
 *
 *   u8 key size, key, u8 0 (there was no record) or u8 1, blob record */
#ifndef BCAI_LEDGER_STATETREE_UNDO_H
#define BCAI_LEDGER_STATETREE_UNDO_H

#include "ledger/statetree.h"

/* `record` has no data where there was none. */
void undo_write(struct writer *w, struct bytes key, struct bytes record);
/* The key's earlier record (borrowed). Its data is NULL if the list has
 * none. */
struct bytes undo_find(struct bytes list, struct bytes key);
/* Pin the earlier state, like statetree_pin. The live records never change,
 * whatever the list contains. Returns false, and pins nothing, if the list is
 * malformed. */
bool undo_pin(struct statetree *t, uint32_t *version, struct hash *root,
	      struct bytes list) MUST_USE;

/* A filter that turns the later state's records into the earlier state's, both
 * in ascending order. `visit` returns false to stop. */
struct undo_merge {
	bool (*visit)(void *context, struct bytes key, struct bytes record);
	void *context;
	struct undo_entry *entries; /* owned; they borrow from the list */
	size_t count, next;
	bool stopped;
};

/* Set `visit` and `context` in a zeroed struct first. */
void undo_merge_begin(struct undo_merge *m, struct bytes list);
/* Pass the next record of the later state. Returns false after a stop. */
bool undo_merge_add(void *merge, struct bytes key, struct bytes record);
/* Visit the remaining records, and free the entries. */
void undo_merge_end(struct undo_merge *m);

#endif
