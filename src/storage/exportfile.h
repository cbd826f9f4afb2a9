/* The file format of `validator export`, which moves a validator to another
 * machine. One file contains the key, the sign log and the other files that the
 * data directory needs.
 *
 * The encoding is canonical. Performs no I/O. The layout is in exportfile.c. */
#ifndef BCAI_STORAGE_EXPORTFILE_H
#define BCAI_STORAGE_EXPORTFILE_H

#include "base/bytes.h"
#include "base/error.h"
#include "storage/signlog.h"

#include <stdbool.h>

/* Enough for a genesis with the maximum number of accounts, plus the other
 * parts. */
#define EXPORT_BYTES_MAX (UINT64_C(6) << 30)

/* In installation order. The node key is last, because a directory without it
 * cannot start a node. */
enum export_part {
	EXPORT_GENESIS,
	EXPORT_CONFIG,
	EXPORT_PEERS,
	EXPORT_CHAIN_KEY,
	EXPORT_SIGN_LOG,
	EXPORT_NODE_KEY,
};
#define EXPORT_PARTS 6

struct export_part_info {
	const char *name; /* in the data directory */
	bool is_needed;	  /* the others may be missing, and are empty then */
	bool is_secret;
};
const struct export_part_info *export_part_info(enum export_part part);

struct export_file {
	struct signlog_identity is;	 /* the key and its network */
	struct bytes part[EXPORT_PARTS]; /* Borrowed. */
	/* The files of the retired chain keys, each preceded by its size as a
	 * u32. Borrowed; may be empty. */
	struct bytes retired_keys;
	/* The trustee's seed files, concatenated. Borrowed; may be empty. */
	struct bytes seeds;
};

/* Encode the file. The caller wipes and frees *data. */
void export_file_write(uint8_t **data, size_t *size,
		       const struct export_file *f);
/* Decode the file. The parts point into `data`, and their contents are not
 * validated.
 *
 *   ERR_CHECK_FAILED  not an export file, or corrupt
 *   ERR_DATA_NEWER    written by a later release */
enum err export_file_read(struct export_file *out, struct bytes data,
			  struct err_text *text) MUST_USE;

#endif
