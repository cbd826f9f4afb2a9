/* The file names of `backup rotate`. SPEC backup 7.
 *
 * A name is NETWORK-DATE-TIME-NODE-HEIGHT-BLOCK.backup, so that a mere listing
 * shows whether a node's data lacks the last block of one of its backups.
 * Earlier releases wrote NETWORK-DATE-TIME.backup. The names of one network
 * sort by time. */
#ifndef BCAI_BACKUP_NAME_H
#define BCAI_BACKUP_NAME_H

#include "crypto/hash.h"
#include "crypto/sign.h"

#define BACKUP_NAME_BYTES 96
/* The length of NETWORK, NODE and BLOCK. They are the first hex digits of the
 * genesis hash, the node's public key and the last block's digest. */
#define BACKUP_ID_DIGITS 8

struct backup_name {
	char network[BACKUP_ID_DIGITS + 1];
	/* Empty or 0 in a name of an earlier release. */
	char node[BACKUP_ID_DIGITS + 1], block[BACKUP_ID_DIGITS + 1];
	uint64_t height;
};

/* Write NETWORK-DATE-TIME.backup, which is known before the backup exists. */
void backup_name_begin(char out[BACKUP_NAME_BYTES], const struct hash *genesis,
		       uint64_t time_ms);
/* Add the other parts to a path that ends with such a name. Returns false if
 * the result does not fit into `size` bytes. */
bool backup_name_complete(char *path, size_t size,
			  const struct public_key *node, uint64_t height,
			  const struct hash *block) MUST_USE;
/* Returns false unless the path ends with a name of either form. */
bool backup_name_parse(struct backup_name *out, const char *path) MUST_USE;
/* Whether a file of this network is dated before that time. */
bool backup_name_precedes(const char *file, const struct hash *genesis,
			  uint64_t time_ms);
/* Whether a part of a name abbreviates this hash or key. */
bool backup_id_matches(const char *id, const uint8_t *bytes);

#endif
