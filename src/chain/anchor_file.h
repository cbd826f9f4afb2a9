/* The format of the file `anchors.checked`: an anchor log with its position,
 * and the calls that were spent on reading it. The module does no I/O. */
#ifndef BCAI_CHAIN_ANCHOR_FILE_H
#define BCAI_CHAIN_ANCHOR_FILE_H

#include "chain/anchor_log.h"
#include "chain/scan_allowance.h"

#define ANCHOR_FILE_BYTES_MAX ((size_t)1 << 20)

/* A log that exceeds the file is saved as an empty log, so that the allowance
 * is always saved. The caller frees the data. */
struct bytes anchor_file_encode(const struct anchor_log *log,
				const struct scan_allowance *allowance);
/* Fill an empty log and an unused allowance. Returns false and changes nothing
 * if the data is corrupt, or belongs to another gateway or network. */
bool anchor_file_decode(struct anchor_log *log,
			struct scan_allowance *allowance, struct bytes data);

#endif
