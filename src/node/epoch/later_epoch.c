#include "node/state.h"

#include "node/epoch/later_epoch.h"
#include "base/arena.h"
#include "base/log.h"
#include "ledger/epochs.h"
#include "node/epoch/proof_exchange.h"
#include "storage/signed_epochs.h"

#include <inttypes.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#define PROOFS_FILE    "later-epochs"
#define ABANDONED_FILE "abandoned-epochs"
/* Proofs beyond this size are verified, but not stored. */
#define STORED_BYTES_MAX    ((size_t)WIRE_EPOCH_PROOF_BYTES_MAX)
#define ABANDONED_BYTES_MAX (64 * STORED_BYTES_MAX)
/* Verifications for one message, which bounds the event loop's work. */
#define VERIFICATIONS_MAX 16u

#define ADVICE "see \"A second history\" in doc/operations/recovery.md"

struct later_epoch {
	struct electorate latest;
	uint64_t height; /* after which `latest` began; 0: nothing is proven */
	struct writer stored; /* the verified proofs, as in PROOFS_FILE */
	bool is_unsaved;
	uint64_t began_height; /* of the node's epoch; 0 after a start */
	uint32_t signed_epoch; /* last saved; UINT32_MAX after a start */
	/* The blocks in abandoned proofs. A proof stays valid without its first
	 * headers, so each header counts. */
	struct hash *abandoned;
	size_t abandoned_count;
	/* The proof that read_next() has parsed last. */
	struct bytes proof;
	struct validator_set set;
	struct epoch_seal seal;
	struct hash last_block;
};

bool later_epoch_is_proven(const struct node *n)
{
	return later_epoch_height(n) > 0;
}

uint64_t later_epoch_height(const struct node *n)
{
	return n->later->latest.epoch > n->voters.epoch ? n->later->height : 0;
}

const struct electorate *later_epoch_validators(const struct node *n)
{
	return later_epoch_is_proven(n) ? &n->later->latest : &n->voters;
}

/* --- Parsing --- */

static bool read_next(struct node *n, struct reader *r)
{
	struct later_epoch *l = n->later;

	l->proof = read_blob(r, STORED_BYTES_MAX - 4);
	if (r->bad || !epoch_proof_read(&l->set, &l->seal, l->proof))
		return false;
	block_digest(&l->last_block, &n->genesis_hash, &l->seal.headers[0]);
	return l->set.epoch > 0;
}

static bool read_stored(struct node *n, uint32_t epoch)
{
	struct reader r;

	reader_init(&r, n->later->stored.data, n->later->stored.size);
	while (read_next(n, &r)) {
		if (n->later->set.epoch == epoch)
			return true;
	}
	return false;
}

static bool is_abandoned(const struct later_epoch *l)
{
	for (size_t i = 0; i < l->abandoned_count; i++) {
		if (hash_equal(&l->abandoned[i], &l->last_block))
			return true;
	}
	return false;
}

/* --- Conflicts --- */

/* Whether the node's last block cannot precede the parsed end of its epoch.
 * Height, view and time all increase along a chain. The time reveals a second
 * history even while it is still shorter than the first. */
static bool contradicts_own_blocks(const struct node *n)
{
	const struct ledger_block *own = ledger_last_block(n->ledger);
	const struct block_header *end = &n->later->seal.headers[0];

	if (own->height == 0 || own->epoch != end->epoch || n->epoch.due)
		return false;
	if (own->height == end->height)
		return !hash_equal(&own->digest, &n->later->last_block);
	if (own->height + 1 == end->height)
		return !hash_equal(&own->digest, &end->parent);
	return own->height > end->height || own->view >= end->view ||
	       own->time_ms > end->time_ms;
}

bool later_epoch_excludes(struct node *n, const struct block_header *h)
{
	const struct block_header *end = &n->later->seal.headers[0];

	if (!later_epoch_is_proven(n) || !read_stored(n, h->epoch + 1))
		return false;
	return h->height > end->height || h->time_ms > end->time_ms ||
	       (block_seals(h) &&
		!hash_equal(&h->set_change, &end->set_change));
}

static enum err check_own_blocks(struct node *n, struct err_text *text)
{
	const struct electorate *latest = later_epoch_validators(n);

	if (!later_epoch_is_proven(n) ||
	    !(history_is_refuted(n) || (read_stored(n, n->voters.epoch + 1) &&
					contradicts_own_blocks(n))))
		return ERR_OK;
	return err_set(text, ERR_OTHER_HISTORY,
		       "the other side has the certified validator set "
		       "(consensus epoch %u, %u validators); this node is in "
		       "epoch %u, and its block %" PRIu64
		       " is not in their history; " ADVICE,
		       latest->epoch, latest->count, n->voters.epoch,
		       ledger_last_block(n->ledger)->height);
}

/* Whether the parsed proof names another set for an epoch that this node has
 * entered. Former validators can forge such a proof, so it counts only if this
 * node's key alone was a quorum then, and still is. */
static bool may_be_own_fork(const struct node *n, struct electorate *before)
{
	const struct later_epoch *l = n->later;
	const struct validator_set *own = governance_validators(
		ledger_governance(n->ledger), l->set.epoch);
	struct hash named;

	if (!own || l->set.epoch > n->voters.epoch ||
	    !epoch_is_own_quorum(n, &n->voters) ||
	    ledger_electorate(n->ledger, before, l->set.epoch - 1) != ERR_OK)
		return false;
	validator_set_hash(&named, &n->genesis_hash, own);
	return epoch_is_own_quorum(n, before) &&
	       !hash_equal(&named, &l->seal.headers[0].set_change);
}

/* --- Verifying and storing --- */

static void keep(struct later_epoch *l)
{
	if (l->stored.size + 4 + l->proof.size > STORED_BYTES_MAX)
		return;
	write_blob(&l->stored, l->proof.data, l->proof.size);
	l->is_unsaved = true;
}

/* Stops at the first invalid proof, and at the first new proof whose epoch
 * ended before `from_ms`. Returns ERR_OK or ERR_OTHER_HISTORY. */
static enum err verify(struct node *n, struct bytes proofs, uint32_t budget,
		       uint64_t from_ms, struct err_text *text)
{
	struct later_epoch *l = n->later;
	struct reader r;

	reader_init(&r, proofs.data, proofs.size);
	while (budget > 0 && read_next(n, &r) && !is_abandoned(l)) {
		struct electorate set = *later_epoch_validators(n);
		const bool is_next = l->set.epoch == set.epoch + 1;
		uint64_t height;

		if (!is_next && !may_be_own_fork(n, &set))
			continue;
		budget--;
		if (l->seal.headers[0].time_ms < from_ms ||
		    epochs_step(&set, &height, l->proof, &n->genesis_hash))
			break;
		keep(l);
		if (!is_next)
			return err_set(
				text, ERR_OTHER_HISTORY,
				"both sides have a certified validator set for "
				"consensus epoch %u; the other side's has %u "
				"validators and began after height %" PRIu64
				"; " ADVICE,
				set.epoch, set.count, height);
		l->latest = set;
		l->height = height;
	}
	return check_own_blocks(n, text);
}

/* A failed write is repeated every second. */
static void save(struct node *n)
{
	struct later_epoch *l = n->later;

	if (l->is_unsaved)
		l->is_unsaved =
			file_replace(node_path(n, PROOFS_FILE), l->stored.data,
				     l->stored.size, 0640, NULL) != ERR_OK;
}

void later_epoch_save(struct node *n)
{
	n->later->is_unsaved = true;
	save(n);
}

static void forget(struct node *n)
{
	n->later->height = 0;
	n->later->stored.size = 0;
	n->later->is_unsaved = false;
	(void)unlink(node_path(n, PROOFS_FILE));
}

/* The sender may be the only node that has the finalization. Validators that
 * stop signing because of it must be able to finalise the block themselves. */
static void pass_finalization(struct node *n)
{
	struct consensus_event ev = {.kind = CONSENSUS_CERTIFICATE,
				     .from = CONSENSUS_OBSERVER};

	if (!node_is_validator(n) || !read_stored(n, n->voters.epoch + 1))
		return;
	ev.certificate = n->later->seal.certificate;
	drive_event(n, &ev);
}

bool later_epoch_take(struct node *n, struct bytes proofs)
{
	const uint32_t before = later_epoch_validators(n)->epoch;
	struct err_text text = {""};
	const enum err e = verify(n, proofs, VERIFICATIONS_MAX,
				  rollback_proofs_from_ms(n), &text);
	const struct electorate *latest = later_epoch_validators(n);

	if (!e && latest->epoch == before)
		return false;
	save(n);
	if (e) {
		node_fail(n, e, "%s", text.text);
		return false;
	}
	log_info(NODE,
		 "received proof that consensus epoch %u began after height "
		 "%" PRIu64 " with %u validators; this node is in epoch %u",
		 latest->epoch, n->later->height, latest->count,
		 n->voters.epoch);
	epoch_update_neighbours(n);
	pass_finalization(n);
	return true;
}

/* If the epoch has ended with another block, the remaining proofs do not start
 * at the node's validator set any more. */
void later_epoch_on_transition(struct node *n)
{
	n->later->began_height = ledger_last_block(n->ledger)->height;
	if (n->later->height > 0 &&
	    (!later_epoch_is_proven(n) ||
	     (read_stored(n, n->voters.epoch) &&
	      !hash_equal(&n->later->last_block,
			  &ledger_last_block(n->ledger)->digest))))
		forget(n);
}

/* A validator that is a quorum alone may have no peer with the later blocks,
 * and an observer must be able to follow a rollback after `db wipe`. */
static void save_signed(struct node *n)
{
	const char *dir = n->config->data_dir;
	struct writer w;
	enum err e;

	if (n->later->signed_epoch == n->voters.epoch ||
	    later_epoch_is_proven(n) ||
	    commit_durable_height(n) < n->later->began_height)
		return;
	if (n->voters.epoch > 0 && node_is_validator(n) &&
	    !epoch_is_own_quorum(n, &n->voters)) {
		writer_init(&w, mem_take(STORED_BYTES_MAX), STORED_BYTES_MAX);
		proof_exchange_write(n, &w, 1);
		e = signed_epochs_save(dir, (struct bytes){w.data, w.size});
		free(w.data);
	} else {
		e = signed_epochs_remove(dir, NULL);
	}
	if (!e)
		n->later->signed_epoch = n->voters.epoch;
}

void later_epoch_on_second(struct node *n)
{
	struct err_text text = {""};
	const enum err e = check_own_blocks(n, &text);

	save(n);
	save_signed(n);
	if (e)
		node_fail(n, e, "%s", text.text);
	else
		pass_finalization(n);
}

/* --- Opening --- */

static enum err load_abandoned(struct node *n, struct err_text *text)
{
	struct later_epoch *l = n->later;
	struct reader r;
	uint8_t *data;
	size_t size;
	const enum err e = file_read(&data, &size, node_path(n, ABANDONED_FILE),
				     ABANDONED_BYTES_MAX, text);

	if (e)
		return e == ERR_NOT_FOUND ? ERR_OK : e;
	reader_init(&r, data, size);
	while (read_next(n, &r)) {
		l->abandoned = mem_resize(l->abandoned,
					  (l->abandoned_count + l->seal.count) *
						  sizeof(*l->abandoned));
		for (uint32_t i = 0; i < l->seal.count; i++)
			block_digest(&l->abandoned[l->abandoned_count++],
				     &n->genesis_hash, &l->seal.headers[i]);
	}
	free(data);
	return ERR_OK;
}

static enum err load_proofs(struct node *n, struct err_text *text)
{
	uint8_t *data;
	size_t size;
	enum err e = file_read(&data, &size, node_path(n, PROOFS_FILE),
			       STORED_BYTES_MAX, text);

	if (e)
		return e == ERR_NOT_FOUND ? ERR_OK : e;
	e = verify(n, (struct bytes){data, size}, UINT32_MAX, 0, text);
	free(data);
	if (!e && !later_epoch_is_proven(n))
		forget(n);
	return e;
}

static enum err load_signed(struct node *n, struct err_text *text)
{
	const struct bytes proofs = signed_epochs_load(n->config->data_dir);
	const enum err e = verify(n, proofs, UINT32_MAX, 0, text);

	free((void *)proofs.data);
	/* A copy in PROOFS_FILE would outlive the sign log. */
	n->later->is_unsaved = false;
	return e;
}

/* Append the proofs that go beyond the node's data to ABANDONED_FILE. */
static enum err abandon(struct node *n, struct err_text *text)
{
	const struct writer *stored = &n->later->stored;
	uint8_t *data = NULL;
	size_t size = 0;
	enum err e = file_read(&data, &size, node_path(n, ABANDONED_FILE),
			       ABANDONED_BYTES_MAX - stored->size, text);

	if (e && e != ERR_NOT_FOUND)
		return e;
	data = mem_resize(data, size + stored->size + 1);
	memcpy(data + size, stored->data, stored->size);
	e = file_replace(n->path, data, size + stored->size, 0640, text);
	free(data);
	if (e)
		return e;
	forget(n);
	e = signed_epochs_remove(n->config->data_dir, text);
	return e ? e : load_abandoned(n, text);
}

enum err later_epoch_open(struct node *n, struct err_text *text)
{
	enum err e;

	n->later = mem_alloc(sizeof(*n->later));
	n->later->signed_epoch = UINT32_MAX;
	writer_init(&n->later->stored, mem_take(STORED_BYTES_MAX),
		    STORED_BYTES_MAX);
	e = load_abandoned(n, text);
	if (!e)
		e = load_signed(n, text);
	if (!e)
		e = load_proofs(n, text);
	if (n->recovery.saved.abandons_epochs && (!e || e == ERR_OTHER_HISTORY))
		e = abandon(n, text);
	return e;
}

void later_epoch_close(struct node *n)
{
	if (!n->later)
		return;
	free(n->later->stored.data);
	free(n->later->abandoned);
	free(n->later);
	n->later = NULL;
}
