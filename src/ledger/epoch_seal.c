#include "ledger/epoch_seal.h"

#define LAYOUT 1

size_t epoch_seal_size(const struct epoch_seal *s)
{
	return 1 + 4 + (size_t)s->count * BLOCK_HEADER_BYTES +
	       certificate_size(&s->certificate);
}

void epoch_seal_write(struct writer *w, const struct epoch_seal *s)
{
	write_u8(w, LAYOUT);
	write_u32(w, s->count);
	for (uint32_t i = 0; i < s->count; i++)
		block_header_write(w, &s->headers[i]);
	certificate_write(w, &s->certificate);
}

void epoch_seal_read(struct reader *r, struct epoch_seal *s)
{
	uint8_t layout = read_u8(r);

	s->count = read_u32(r);
	if (layout != LAYOUT || s->count == 0 ||
	    s->count > EPOCH_SEAL_HEADERS_MAX) {
		s->count = 0;
		r->bad = true;
		return;
	}
	for (uint32_t i = 0; i < s->count; i++)
		block_header_read(r, &s->headers[i]);
	certificate_read(r, &s->certificate);
}

static bool follows(const struct block_header *h,
		    const struct block_header *before,
		    const struct hash *before_digest)
{
	return h->epoch == before->epoch && h->height == before->height + 1 &&
	       h->view > before->view && h->parent_view == before->view &&
	       hash_equal(&h->parent, before_digest) &&
	       block_repeats_seal(h, before);
}

enum err epoch_seal_verify(const struct epoch_seal *s,
			   const struct electorate *voters,
			   const struct hash *genesis, verify_fn verify,
			   void *context)
{
	const struct statement *what = &s->certificate.what;
	struct hash digest;

	if (s->count == 0 || s->headers[0].epoch != voters->epoch ||
	    !block_seals(&s->headers[0]))
		return ERR_BAD_BLOCK;
	for (uint32_t i = 0; i < s->count; i++) {
		if (i > 0 &&
		    !follows(&s->headers[i], &s->headers[i - 1], &digest))
			return ERR_BAD_BLOCK;
		block_digest(&digest, genesis, &s->headers[i]);
	}
	if (what->kind != VOTE_FINALIZE ||
	    what->view != s->headers[s->count - 1].view ||
	    !hash_equal(&what->digest, &digest))
		return ERR_BAD_CERTIFICATE;
	return certificate_verify(&s->certificate, voters, genesis, verify,
				  context);
}
