/* Proof that a consensus epoch has ended (the epoch seal).
 *
 * The last block of an epoch announces the next validator set. The seal
 * consists of the headers from that block to a block with a finalization
 * certificate, followed by the certificate. Blocks built on the last block are
 * empty and repeat the announcement; they exist only to finalise it.
 *
 *   u8 1  u32 count  count headers  certificate
 *
 * Pure: no I/O. */
#ifndef BCAI_LEDGER_EPOCH_SEAL_H
#define BCAI_LEDGER_EPOCH_SEAL_H

#include "consensus/block.h"
#include "consensus/certificate.h"

/* The number of views that consensus keeps. At the start of an epoch, all of
 * them may come after the last finalised block. */
#define EPOCH_SEAL_HEADERS_MAX 512u

struct epoch_seal {
	struct block_header headers[EPOCH_SEAL_HEADERS_MAX];
	uint32_t count;
	struct certificate certificate; /* its signatures are lent */
};

size_t epoch_seal_size(const struct epoch_seal *s);
void epoch_seal_write(struct writer *w, const struct epoch_seal *s);
/* Marks the reader as bad if the format is unknown, or if there are no headers
 * or too many. */
void epoch_seal_read(struct reader *r, struct epoch_seal *s);

/* `voters` is the validator set of the epoch that ends. Returns ERR_BAD_BLOCK
 * if the first header announces no set or the headers do not form a chain, and
 * ERR_BAD_CERTIFICATE unless the certificate is a quorum's finalization of the
 * last header. */
enum err epoch_seal_verify(const struct epoch_seal *s,
			   const struct electorate *voters,
			   const struct hash *genesis, verify_fn verify,
			   void *context) MUST_USE;

#endif
