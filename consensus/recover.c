#include "base/assert.h"
#include "consensus/state.h"

#include <string.h>

#define RECORD_BYTES (1 + VOTE_BYTES + BLOCK_HEADER_BYTES + SIGNATURE_BYTES)

static void note_record(struct consensus *c, uint64_t view)
{
	if (view > c->record_view)
		c->record_view = view;
}

/* The header goes with a NOTARIZE: were it only in memory, a block that all
 * notarized could be lost by all. */
void record_vote(struct consensus *c, const struct vote *vote,
		 const struct held_block *block)
{
	uint8_t bytes[RECORD_BYTES];
	struct writer w;

	writer_init(&w, bytes, sizeof(bytes));
	write_u8(&w, vote->what.kind == VOTE_NOTARIZE && !block ? RECORD_BARE
								: RECORD_VOTE);
	vote_write(&w, vote);
	if (block) {
		assert(vote->what.kind == VOTE_NOTARIZE);
		block_header_write(&w, &block->header);
		write_bytes(&w, block->signature.b, SIGNATURE_BYTES);
	}
	assert(!w.bad);
	output_record(c, bytes, w.size);
	note_record(c, vote->what.view);
}

/* What led into a view goes into the log before anything signed there: its
 * signers may not say it again. */
void record_certificate(struct consensus *c,
			const struct certificate *certificate)
{
	uint8_t bytes[CONSENSUS_RECORD_MAX];
	struct writer w;

	writer_init(&w, bytes, sizeof(bytes));
	write_u8(&w, RECORD_CERTIFICATE);
	certificate_write(&w, certificate);
	assert(!w.bad);
	output_record(c, bytes, w.size);
	note_record(c, certificate->what.view + 1);
}

void record_own_proposal(struct consensus *c, const struct held_block *block)
{
	uint8_t bytes[RECORD_BYTES];
	struct writer w;

	writer_init(&w, bytes, sizeof(bytes));
	write_u8(&w, RECORD_PROPOSAL);
	block_header_write(&w, &block->header);
	write_bytes(&w, block->signature.b, SIGNATURE_BYTES);
	assert(!w.bad);
	output_record(c, bytes, w.size);
	note_record(c, block->header.view);
}

static void write_from(uint8_t out[CONSENSUS_LOST_BYTES], uint32_t epoch,
		       uint64_t view)
{
	struct writer w;

	writer_init(&w, out, CONSENSUS_LOST_BYTES);
	write_u8(&w, RECORD_FROM);
	write_u32(&w, epoch);
	write_u64(&w, view);
	assert(!w.bad && w.size == CONSENSUS_LOST_BYTES);
}

void record_from(struct consensus *c, uint64_t view)
{
	uint8_t bytes[CONSENSUS_LOST_BYTES];

	write_from(bytes, c->voters.epoch, view);
	output_record(c, bytes, sizeof(bytes));
	note_record(c, view);
}

void consensus_lost_record(uint8_t out[CONSENSUS_LOST_BYTES])
{
	write_from(out, 0, 0);
}

static void read_vote(struct reader *r, struct record *out)
{
	vote_read(r, &out->vote);
	if (out->vote.what.kind == VOTE_NOTARIZE && out->type == RECORD_VOTE) {
		block_header_read(r, &out->header);
		read_copy(r, out->proposal.b, SIGNATURE_BYTES);
	}
	out->epoch = out->vote.what.epoch;
	out->view = out->vote.what.view;
}

bool record_read(struct record *out, struct reader *r)
{
	memset(out, 0, sizeof(*out));
	out->type = (enum record_type)read_u8(r);
	switch (out->type) {
	case RECORD_VOTE:
	case RECORD_BARE:
		read_vote(r, out);
		break;
	case RECORD_CERTIFICATE:
		certificate_read(r, &out->certificate);
		out->epoch = out->certificate.what.epoch;
		out->view = out->certificate.what.view + 1;
		break;
	case RECORD_PROPOSAL:
		block_header_read(r, &out->header);
		read_copy(r, out->proposal.b, SIGNATURE_BYTES);
		out->epoch = out->header.epoch;
		out->view = out->header.view;
		break;
	case RECORD_FROM:
		out->epoch = read_u32(r);
		out->view = read_u64(r);
		return !r->bad;
	default:
		return false;
	}
	return !r->bad && out->view > 0;
}

static bool record_parse(struct record *out, struct bytes record)
{
	struct reader r;

	reader_init(&r, record.data, record.size);
	return record_read(out, &r) && reader_done(&r);
}

void consensus_track_unknown(bool *is_unknown, struct bytes record)
{
	struct record r;

	if (record_parse(&r, record) && r.type == RECORD_FROM)
		*is_unknown = r.view == 0;
}

/* Does it say what only a record of this node can? */
static bool is_own(const struct consensus *c, const struct record *r)
{
	const struct statement *what = &r->vote.what;
	struct hash digest;

	if (r->type == RECORD_CERTIFICATE)
		return certificate_check(&r->certificate, &c->voters) == ERR_OK;
	if (r->type == RECORD_PROPOSAL)
		return r->header.proposer == c->config.me;
	if (r->vote.voter != c->config.me)
		return false;
	if (what->kind != VOTE_NOTARIZE || r->type == RECORD_BARE)
		return true;
	block_digest(&digest, &c->config.genesis, &r->header);
	return hash_equal(&digest, &what->digest) &&
	       r->header.view == what->view;
}

/* The first place is the leader's first proposal's, which another one may have
 * taken while the record was out of reach; the second one then holds what was
 * certified. What this node notarized it held. */
static void keep_block(const struct consensus *c, struct slot *s,
		       const struct record *r)
{
	struct held_block *block;
	struct hash digest;

	block_digest(&digest, &c->config.genesis, &r->header);
	block = slot_block(s, &digest);
	if (!block)
		block = &s->blocks[s->blocks[0].held ? 1 : 0];
	if (block->held)
		return;
	block->held = true;
	block->is_signed = true;
	block->payload =
		r->type == RECORD_VOTE ? PAYLOAD_GOOD : PAYLOAD_UNASKED;
	block->header = r->header;
	block->digest = digest;
	block->signature = r->proposal;
	if (s->wants && hash_equal(&s->wanted, &digest))
		s->wants = false;
}

void record_keep(struct consensus *c, struct slot *s, const struct record *r)
{
	const struct statement *what = &r->vote.what;

	if (r->type == RECORD_PROPOSAL) {
		keep_block(c, s, r);
		return;
	}
	if ((MUTANT(FORGET_NULLIFY) && what->kind == VOTE_NULLIFY) ||
	    slot_has_voted(s, c->config.me, what->kind))
		return;
	if (what->kind == VOTE_NOTARIZE && r->type == RECORD_VOTE &&
	    !MUTANT(FORGET_HEADER))
		keep_block(c, s, r);
	slot_record(s, &r->vote);
}

static void keep_certificate(struct slot *s,
			     const struct certificate *certificate)
{
	if (!slot_certificate(s, certificate->what.kind))
		slot_certify(s, certificate);
}

/* What the bug "only the last record counts" would know. */
static void forget_all(struct consensus *c)
{
	for (uint64_t v = c->views.low; v < c->views.limit; v++) {
		struct slot *s = views_slot(&c->views, v);

		memset(s->voted, 0, c->voters.count);
		memset(s->has, 0, sizeof(s->has));
		memset(s->blocks, 0, sizeof(s->blocks));
	}
	c->resume_view = 0;
}

/* SPEC consensus 16: the last one counts. What came since the start is not
 * among the records that are read again. */
static void read_from(struct consensus *c, uint64_t view)
{
	if (!c->started)
		c->from_view = view;
}

/* SPEC consensus 11: older epochs are ignored; a later one means that
 * this instance is a thing of the past, which must not sign. The highest view
 * counts, not the last: a late FINALIZE of an older view may follow. */
static enum err read_record(struct consensus *c, struct bytes record)
{
	struct record r;
	uint64_t view;

	if (!record_parse(&r, record))
		return ERR_DATA_DAMAGED;
	if (r.type == RECORD_FROM && r.view == 0) {
		read_from(c, UINT64_MAX);
		return ERR_OK;
	}
	if (r.epoch < c->voters.epoch) {
		if (r.type == RECORD_FROM) /* It was known then. */
			read_from(c, 0);
		return ERR_OK;
	}
	if (r.epoch > c->voters.epoch) {
		/* The records of that epoch show whether its history is known.
		 */
		if (r.type == RECORD_FROM || c->from_view != UINT64_MAX)
			read_from(c, 0);
		c->unkept_view = UINT64_MAX;
		return ERR_OK;
	}
	if (MUTANT(RESUME_LAST))
		forget_all(c);
	note_record(c, r.view);
	if (r.type == RECORD_FROM) {
		read_from(c, r.view);
		return ERR_OK;
	}
	if (r.view > c->resume_view)
		c->resume_view = r.view;
	view = r.type == RECORD_CERTIFICATE ? r.view - 1 : r.view;
	if (view <= c->root.view)
		return ERR_OK;
	if (!is_own(c, &r))
		return ERR_DATA_DAMAGED;
	if (r.view >= c->views.limit && r.view > c->unkept_view)
		c->unkept_view = r.view;
	if (view >= c->views.limit)
		return ERR_OK;
	if (view < c->uncounted_view)
		c->uncounted_view = view;
	if (r.type == RECORD_CERTIFICATE)
		keep_certificate(views_slot(&c->views, view), &r.certificate);
	else
		record_keep(c, views_slot(&c->views, view), &r);
	return ERR_OK;
}

enum err consensus_recover(struct consensus *c, const struct bytes *records,
			   size_t count)
{
	enum err err = ERR_OK;
	size_t placed = 0; /* All before this one. */

	assert(!c->started && !c->lent);
	for (size_t i = 0; i < count && err == ERR_OK; i++) {
		err = read_record(c, records[i]);
		if (c->unkept_view == 0)
			placed = i + 1;
	}
	if (err != ERR_OK || placed == count)
		return err;
	c->lent = records + placed;
	c->lent_count = count - placed;
	return ERR_OK;
}

bool consensus_is_recovered(const struct consensus *c)
{
	return !c->lent;
}

static void count_view(struct consensus *c, struct slot *s)
{
	for (int k = VOTE_NOTARIZE; k <= VOTE_FINALIZE; k++) {
		struct signature signature;
		struct statement what;

		if (s->has[VOTE_INDEX(k)])
			rules_certified(c, s, (enum vote_kind)k);
		if (c->config.me == CONSENSUS_OBSERVER ||
		    !slot_vote(s, c->config.me, (enum vote_kind)k, &what,
			       &signature))
			continue;
		what.epoch = c->voters.epoch;
		rules_count(c, s, &what);
	}
}

/* What the log brought back is counted like news, as far as this step has
 * room. */
static void count_recovered(struct consensus *c)
{
	uint64_t v = c->uncounted_view;

	if (v <= c->root.view)
		v = c->root.view + 1;
	for (; v < c->views.limit && output_has_room(c); v++) {
		if (views_peek(&c->views, v))
			count_view(c, views_slot(&c->views, v));
	}
	c->uncounted_view = v < c->views.limit ? v : UINT64_MAX;
}

void recover_resume(struct consensus *c)
{
	if (c->resume_view > c->view && c->resume_view < c->views.limit)
		rules_go_to(c, c->resume_view, 0);
	count_recovered(c);
	for (uint32_t i = 0; i < c->voters.count; i++)
		c->seen[i] = c->view;
	timers_rebroadcast(c);
}

/* The log is in the order of time, hence nearly in that of views: to go on at
 * the first record that had no place reads each only once more. */
static void read_on(struct consensus *c)
{
	uint64_t highest = c->unkept_view;

	c->unkept_view = 0;
	while (c->lent_count > 0) {
		enum err err = read_record(c, c->lent[0]);

		assert(err == ERR_OK); /* Checked when they were lent. */
		if (c->unkept_view != 0) {
			c->unkept_view = highest;
			return;
		}
		c->lent++;
		c->lent_count--;
	}
	c->lent = NULL;
}

void recover_more(struct consensus *c)
{
	bool is_waiting = c->lent && !MUTANT(LOG_ONCE);

	if (is_waiting)
		read_on(c);
	if (is_waiting && !c->lent)
		recover_resume(c);
	else
		count_recovered(c);
}

uint64_t consensus_log_from(const struct consensus *c, uint64_t durable_view)
{
	assert(durable_view <= c->root.view);
	/* Until it is known what the key signed, the log says that it is not.
	 */
	if (c->from_view == UINT64_MAX)
		return 0;
	return durable_view + 1 < c->record_view ? durable_view + 1
						 : c->record_view;
}

bool consensus_record_reaches(struct bytes record, uint32_t epoch,
			      uint64_t view)
{
	struct record r;

	if (!record_parse(&r, record))
		return true;
	if (view == 0)
		return true;
	return r.epoch != epoch ? r.epoch > epoch : r.view >= view;
}
