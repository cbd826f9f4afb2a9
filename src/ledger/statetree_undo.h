/* An undo list leads from a state back to an earlier one. For each key that
 * differs it has
 *
 *	u8 key size, key, u8 0 (there was no record) or u8 1, blob record */
#ifndef BCAI_LEDGER_STATETREE_UNDO_H
#define BCAI_LEDGER_STATETREE_UNDO_H

#include "ledger/statetree.h"

/* `record` has no data where there was none. */
void undo_write(struct writer *w, struct bytes key, struct bytes record);
/* The key's earlier record, lent; without data when the list has none. */
struct bytes undo_find(struct bytes list, struct bytes key);
/* Pin the earlier state, as statetree_pin. The tree's own records stay as they
 * are, whatever the list says. False: it is no such list; nothing is pinned. */
bool undo_pin(struct statetree *t, uint32_t *version, struct hash *root,
	      struct bytes list) MUST_USE;

#endif
