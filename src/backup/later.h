/* The rule that decides whether a rotated backup is later than a node's data.
 * SPEC consensus 16, "Later backups".
 *
 * The daemon and `backup rotate` both apply it, to the record of check_file.h.
 * A *listing* is a JSON object from shell.h, with file names as its keys. */
#ifndef BCAI_BACKUP_LATER_H
#define BCAI_BACKUP_LATER_H

#include "backup/name.h"

#include <jansson.h>

/* The data that the backups are compared with. */
struct backup_comparison {
	const struct hash *genesis;
	const struct public_key *node;
	uint64_t height;       /* only backups above it count */
	uint64_t height_ms;    /* the time of that block */
	uint64_t gap_until_ms; /* a gap has abandoned the earlier backups */
	/* `name->block` is empty for a file of an earlier release. */
	bool (*lacks_block)(const void *context, const char *file,
			    const struct backup_name *name);
	const void *context;
};

/* Like backup_name_parse(). A name of an earlier release lacks the node and the
 * height, so they are taken from its entry in the listing or the record. */
bool backup_later_identify(struct backup_name *out, const char *file,
			   const json_t *entry) MUST_USE;
/* Add the later backups of a listing to the record. A backup that a pending
 * confirmation covers is dismissed instead. */
void backup_later_add(json_t *record, json_t *listing,
		      const struct backup_comparison *with);
/* The highest backup of the record that is still later than the data, or NULL.
 * The record owns the result. `name` gets its parts. */
const char *backup_later_find(struct backup_name *name, const json_t *record,
			      const struct backup_comparison *with);

#endif
