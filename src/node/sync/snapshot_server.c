/* The server side of state sync. Responses are charged to the peer's budget
 * (serve.h). A handler returns ERR_NOT_READY for the response "later" and any
 * other error for "none". */
#include "node/sync/snapshots.h"

#include "base/clock.h"
#include "base/log.h"
#include "db/retired_records.h"
#include "node/api/receipts.h"
#include "node/state.h"
#include "node/sync/serve.h"
#include "statesync/message.h"

#include <stdlib.h>

/* Time limit for building a list. The peer requests the rest separately. */
#define LIST_US 1000u
/* The budget charged for that time. */
#define LIST_BYTES ((size_t)128 * 1024)

_Static_assert(SNAPSHOT_QUESTION_BYTES + 1 +
			       SNAPSHOT_HEAD_BYTES(SNAPSHOT_PART_CHUNKS) <=
		       (size_t)LIMIT_MESSAGE_BYTES,
	       "a part of a head is one message");

/* Writes an empty blob if the record is missing. */
static enum err put_stored(const struct node *n, struct writer *w,
			   struct store_key key)
{
	uint8_t *raw = NULL;
	size_t size = 0;
	enum err e = blockstore_get(n->store, &key, &raw, &size);

	write_blob(w, raw, e ? 0 : size);
	free(raw);
	return e;
}

/* `begun` is the height of a snapshot that the peer has partly downloaded. */
static enum err put_offer(struct node *n, struct writer *w, uint64_t begun)
{
	const struct snapshot_file *f = snapshots_newest(n);
	uint64_t height = snapshots_lend(n, &f, begun) == ERR_OK
				  ? begun
				  : snapshots_offer(n);

	if (!f || f->head->header.height != height)
		return put_stored(n, w, key_checkpoint(height));
	write_blob(w, f->head->certificate_raw.data,
		   f->head->certificate_raw.size);
	return ERR_OK;
}

static bool has_room(const struct writer *w, uint64_t began_us)
{
	return w->size < SNAPSHOT_CHUNK_BYTES_MAX &&
	       clock_mono_us() < began_us + LIST_US;
}

static enum err put_epochs(struct node *n, struct writer *w, uint64_t first)
{
	uint64_t began_us = clock_mono_us(), epoch = first;
	struct admin_bytes proof;

	while (epoch <= UINT32_MAX &&
	       (epoch == first || has_room(w, began_us)) &&
	       backend_epoch_proof(n, (uint32_t)epoch, &proof) == ERR_OK) {
		write_blob(w, proof.data, proof.size);
		free(proof.data);
		epoch++;
	}
	return epoch > first ? ERR_OK : ERR_NOT_FOUND;
}

static enum err put_headers(const struct node *n, struct writer *w,
			    uint64_t highest)
{
	uint64_t began_us = clock_mono_us(), height = highest;
	struct block_header header;

	while (height > 0 && (height == highest || has_room(w, began_us)) &&
	       blockstore_header(n->store, &header, height) == ERR_OK) {
		block_header_write(w, &header);
		height--;
	}
	return height < highest ? ERR_OK : ERR_NOT_FOUND;
}

static bool may_be_missing(const struct node *n, uint64_t height)
{
	const struct store_key note = key_missing_checkpoint(height);

	return (height >= commit_base(n) && blockstore_has(n->store, &note)) ||
	       (height >= checkpoints_certified_height(n) &&
		height <= ledger_checkpoint_height(n->ledger));
}

static enum err put_checkpoint(const struct node *n, struct writer *w,
			       uint64_t height)
{
	const size_t start = w->size + 4;
	struct governance_key term;
	struct checkpoint c;
	struct reader r;
	enum err e = put_stored(n, w, key_checkpoint(height));

	if (e)
		return may_be_missing(n, height) ? ERR_OK : e;
	reader_init(&r, w->data + start, w->size - start);
	checkpoint_read(&r, &c);
	governance_key_term(&term, c.epoch);
	(void)put_stored(n, w, key_term_proof(height));
	(void)put_stored(n, w, key_state((struct bytes){term.data, term.size}));
	return ERR_OK;
}

static enum err put_anchor_page(const struct node *n, struct writer *w,
				uint64_t number)
{
	const struct retired_id id = {RECORD_ANCHOR_PAGE, (uint32_t)number, 0};
	uint8_t *data;
	size_t size;

	if (number == 0 || number > UINT32_MAX ||
	    retired_get(n->store, &data, &size, id) != ERR_OK)
		return ERR_NOT_FOUND;
	write_bytes(w, data, size);
	free(data);
	return ERR_OK;
}

static enum err put_part(struct node *n, struct writer *w,
			 const struct snapshot_question *q)
{
	const struct snapshot_file *f;
	enum err e = snapshots_lend(n, &f, q->number);

	if (e)
		return e;
	if (q->topic == SNAPSHOT_HEAD) {
		const struct bytes part = snapshot_head_part(f->head, q->index);

		if (part.size == 0)
			return ERR_NOT_FOUND;
		write_bytes(w, part.data, part.size);
		return ERR_OK;
	}
	if (q->index >= f->head->count)
		return ERR_NOT_FOUND;
	e = snapshot_file_read(f, w->data + w->size, q->index, NULL);
	w->size += f->head->chunks[q->index].size;
	return e;
}

static enum err put_answer(struct node *n, const struct public_key *peer,
			   struct writer *w, const struct snapshot_question *q)
{
	if (!serve_may_read(n, peer))
		return ERR_NOT_READY;
	switch (q->topic) {
	case SNAPSHOT_OFFER:
		return put_offer(n, w, q->number);
	case SNAPSHOT_EPOCHS:
		serve_charge(n, peer, LIST_BYTES);
		return put_epochs(n, w, q->number);
	case SNAPSHOT_HEAD:
	case SNAPSHOT_CHUNK:
		return put_part(n, w, q);
	case SNAPSHOT_CHECKPOINT:
		return put_checkpoint(n, w, q->number);
	case SNAPSHOT_HEADERS:
		serve_charge(n, peer, LIST_BYTES);
		return put_headers(n, w, q->number);
	case SNAPSHOT_ANCHOR_PAGE:
		return put_anchor_page(n, w, q->number);
	default:
		return ERR_NOT_FOUND; /* A topic of a newer release. */
	}
}

void snapshots_on_request(struct node *n, const struct public_key *peer,
			  struct bytes body)
{
	struct snapshot_question q;
	struct reader r;
	struct writer w;
	enum err e;

	reader_init(&r, body.data, body.size);
	snapshot_question_read(&r, &q);
	if (!reader_done(&r)) {
		net_peer_penalise(n->net, peer, 20,
				  "sent a malformed snapshot request");
		return;
	}
	writer_init(&w, mem_resize(NULL, (size_t)LIMIT_MESSAGE_BYTES),
		    (size_t)LIMIT_MESSAGE_BYTES);
	snapshot_question_write(&w, &q);
	write_u8(&w, SNAPSHOT_HERE);
	e = put_answer(n, peer, &w, &q);
	if (e) {
		w.size = SNAPSHOT_QUESTION_BYTES;
		write_u8(&w,
			 e == ERR_NOT_READY ? SNAPSHOT_LATER : SNAPSHOT_NONE);
	}
	serve_charge(n, peer, w.size);
	if (net_send(n->net, peer, wire_kind_class(WIRE_SNAPSHOT),
		     WIRE_SNAPSHOT, w.data, w.size) != ERR_OK)
		log_debug(NET, "failed to send a state snapshot response");
	free(w.data);
}
