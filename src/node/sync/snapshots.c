/* Creation and retention of state snapshots.
 *
 * At each checkpoint the store is pinned with a read view, which is cheap. A
 * snapshot file is created from a view periodically and on request. All peers
 * of a joining node can therefore serve the same, newest checkpoint without
 * coordinating. */
#include "node/sync/snapshots.h"

#include "base/assert.h"
#include "base/background_job.h"
#include "base/clock.h"
#include "base/log.h"
#include "node/commit/certified_state.h"
#include "node/commit/commit.h"
#include "node/driver/drive.h"
#include "node/state.h"

#include <fcntl.h>
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

/* Enough for PIN_MS at four checkpoints per second. */
#define PINS_MAX 48u
/* How long a superseded pin stays: the time from an offer to its request. */
#define PIN_MS	  10000u
#define FILES_MAX 3u
/* After its last use, a file stays for RESUME_MS for interrupted downloads, and
 * the blocks after it for FOLLOW_MS for nodes that have just joined. Neither is
 * kept beyond OUTDATED_MS once there is a newer snapshot. */
#define RESUME_MS   600000u
#define FOLLOW_MS   60000u
#define OUTDATED_MS (UINT64_C(6) * 3600 * 1000)
/* Pauses after creating a snapshot, in multiples of the time that it took. */
#define REST_ASKED	10u
#define REST_UNASKED	300u
#define REST_UNASKED_MS 60000u
#define REST_MAX_MS	3600000u
/* A snapshot is offered if the pause ends within this time. */
#define SOON_MS 2000u

struct pin {
	uint64_t height;
	struct store *view;   /* Owned. */
	uint64_t outdated_ms; /* when it was superseded */
};

struct kept {
	struct snapshot_file *file; /* Owned. */
	uint64_t used_ms;	    /* 0: never */
	uint64_t outdated_ms;
};

/* Times are monotonic; both lists ascend by height. */
struct snapshots {
	struct pin pins[PINS_MAX];
	size_t pin_count;
	/* The view of a pin from start-up is later than its checkpoint. */
	uint64_t undo_height;
	struct bytes undo; /* Owned. */
	struct kept files[FILES_MAX];
	size_t file_count;

	uint64_t asked_height; /* by a peer; 0: none */
	bool hurried;
	uint64_t asked_from_ms, unasked_from_ms; /* ends of the pauses */

	struct background_job *chore; /* NULL while idle */
	struct snapshot_order order;  /* owns view and certificate */
	struct snapshot_pace pace;
	uint64_t results; /* of the ledger, a second ago */
	struct snapshot_file *made;
	struct snapshot_file *removed;
	uint64_t began_ms;
	uint64_t ticks; /* seconds in which the event loop has run since then */
	struct lasting failing;
	/* Why the last attempt failed; empty if it succeeded. */
	struct err_text failure;
};

static uint64_t height_of(const struct kept *k)
{
	return k->file->head->header.height;
}

static uint64_t newest_height(const struct snapshots *s)
{
	return s->file_count ? height_of(&s->files[s->file_count - 1]) : 0;
}

static uint64_t making_height(const struct snapshots *s)
{
	return s->order.view ? s->order.header.height : 0;
}

/* ---- Pins ---- */

static void drop_pin(struct snapshots *s, size_t at)
{
	store_close(&s->pins[at].view);
	s->pin_count--;
	memmove(&s->pins[at], &s->pins[at + 1],
		(s->pin_count - at) * sizeof(s->pins[0]));
}

static struct pin *find_pin(struct snapshots *s, uint64_t height)
{
	for (size_t i = 0; i < s->pin_count; i++) {
		if (s->pins[i].height == height)
			return &s->pins[i];
	}
	return NULL;
}

static void on_pinned(struct node *n, struct pending_write *w)
{
	struct snapshots *s = n->snapshots;
	struct pin *pin = w->subject;

	if (w->dropped || pin->height <= newest_height(s)) {
		store_close(&pin->view);
	} else {
		/* Drop from the middle: old pins may have been offered, and new
		 * pins soon will be. */
		if (s->pin_count == PINS_MAX)
			drop_pin(s, PINS_MAX / 2);
		if (s->pin_count > 0)
			s->pins[s->pin_count - 1].outdated_ms = clock_mono_ms();
		s->pins[s->pin_count++] = *pin;
	}
	free(pin);
}

/* SPEC snapshots 5.2. Store the proof now, because it cannot be made after the
 * state has advanced. */
static void put_term_proof(struct node *n, struct store_batch *to,
			   const struct checkpoint *c)
{
	const struct store_key key = key_term_proof(c->height);
	uint8_t raw[STATETREE_PROOF_BYTES_MAX];
	struct statetree_proof proof;
	struct governance_key term;
	struct writer w;
	enum err e;

	governance_key_term(&term, c->epoch);
	e = ledger_prove(n->ledger, &proof, node_arena(n, 0),
			 (struct bytes){term.data, term.size});
	assert(e == ERR_OK);
	writer_init(&w, raw, sizeof(raw));
	statetree_proof_write(&w, &proof);
	blockstore_put(to, &key, raw, w.size);
}

void snapshots_on_checkpoint(struct node *n, const struct checkpoint *c)
{
	struct write_job *job = write_job_new();
	struct pin *pin = mem_alloc(sizeof(*pin));

	if (c->epoch > 0)
		put_term_proof(n, &job->changes, c);
	pin->height = c->height;
	job->view = &pin->view;
	drive_write(n, &job, on_pinned, pin, NULL);
}

static bool is_certified(const struct node *n, const struct pin *pin)
{
	const struct store_key key = key_checkpoint(pin->height);

	return blockstore_has(n->store, &key);
}

static struct pin *newest_certified(const struct node *n)
{
	struct snapshots *s = n->snapshots;

	for (size_t i = s->pin_count; i-- > 0;) {
		if (is_certified(n, &s->pins[i]))
			return &s->pins[i];
	}
	return NULL;
}

/* ---- Deleting files ---- */

static bool is_in_use(const struct kept *k, uint64_t within_ms)
{
	uint64_t now = clock_mono_ms();

	return k->used_ms > 0 && now < k->used_ms + within_ms &&
	       now < k->outdated_ms + OUTDATED_MS;
}

static void remove_file(const struct node *n, uint64_t height)
{
	char path[FILE_PATH_BYTES];

	if (snapshot_path(path, n->config->data_dir, height) == ERR_OK)
		unlink(path);
}

/* Runs in the background, because deleting a large file would stall the
 * loop. */
static enum err remove_work(void *context, const atomic_bool *stop,
			    struct err_text *text)
{
	struct node *n = context;

	(void)stop;
	(void)text;
	remove_file(n, n->snapshots->removed->head->header.height);
	snapshot_file_close(&n->snapshots->removed);
	return ERR_OK;
}

static void go_on(struct node *n);

static void on_removed(void *context, enum err e, const char *text)
{
	struct node *n = context;

	(void)e;
	(void)text;
	snapshot_file_close(&n->snapshots->removed);
	go_on(n);
}

/* Delete an unused file. If `room` is set and the list is full, delete the
 * least recently used file. The newest file is never deleted. */
static bool remove_one(struct node *n, bool room)
{
	struct snapshots *s = n->snapshots;
	size_t at = 0;

	if (s->file_count < 2)
		return false;
	for (size_t i = 1; i + 1 < s->file_count; i++) {
		if (s->files[i].used_ms < s->files[at].used_ms)
			at = i;
	}
	if (height_of(&s->files[0]) < commit_base(n))
		at = 0;
	else if (is_in_use(&s->files[at], RESUME_MS) &&
		 !(room && s->file_count == FILES_MAX))
		return false;
	s->removed = s->files[at].file;
	s->file_count--;
	memmove(&s->files[at], &s->files[at + 1],
		(s->file_count - at) * sizeof(s->files[0]));
	background_job_start(&s->chore, n->loop, remove_work, on_removed, n);
	return true;
}

/* ---- Making ---- */

static enum err make_work(void *context, const atomic_bool *stop,
			  struct err_text *text)
{
	struct snapshots *s = ((struct node *)context)->snapshots;

	return snapshot_file_make(&s->made, &s->order, stop, text);
}

static void end_order(struct snapshots *s)
{
	store_close(&s->order.view);
	free((void *)s->order.certificate.data);
	s->order.certificate.data = NULL;
}

static void rest(struct snapshots *s, uint64_t took_ms, bool failed)
{
	uint64_t now = clock_mono_ms();
	uint64_t long_ms = REST_UNASKED_MS + REST_UNASKED * took_ms;

	s->unasked_from_ms =
		now + (long_ms < REST_MAX_MS ? long_ms : REST_MAX_MS);
	s->asked_from_ms = now + REST_ASKED * took_ms + (failed ? PIN_MS : 0);
}

static void on_made(void *context, enum err e, const char *text)
{
	struct node *n = context;
	struct snapshots *s = n->snapshots;
	const uint64_t now = clock_mono_ms(), height = making_height(s);
	const uint64_t took_ms =
		clock_span_ms(s->began_ms + s->pace.paused_ms, now);
	/* A suspension of the process must not lengthen the pauses. */
	const uint64_t awake_ms = 1000 * (s->ticks + 1);

	rest(s, took_ms < awake_ms ? took_ms : awake_ms, e != ERR_OK);
	/* Keep the pin for a retry: an idle network may not make another
	 * checkpoint for a long time. */
	if (e && s->pin_count == 0) {
		s->pins[s->pin_count++] =
			(struct pin){height, s->order.view, 0};
		s->order.view = NULL;
	}
	end_order(s);
	if (e) {
		err_set(&s->failure, e,
			"failed to create the state snapshot at height %" PRIu64
			": %s: %s",
			height, error_info(e)->sentence, text);
		if (lasting_is_due(&s->failing, now))
			log_warn(STORAGE, "%s", s->failure.text);
		return;
	}
	s->failure.text[0] = '\0';
	if (lasting_is_over(&s->failing))
		log_info(STORAGE, "creating state snapshots works again");
	log_debug(STORAGE,
		  "created the state snapshot at height %" PRIu64 ": %" PRIu64
		  " bytes in %" PRIu64
		  " ms, longest event-loop iteration %" PRIu64 " us",
		  height, s->made->size, now - s->began_ms, n->longest_turn_us);
	if (s->file_count > 0)
		s->files[s->file_count - 1].outdated_ms = now;
	s->files[s->file_count++] = (struct kept){.file = s->made};
	s->made = NULL;
	go_on(n);
}

static void make(struct node *n, struct pin *pin)
{
	struct snapshots *s = n->snapshots;
	const uint64_t height = pin->height;
	const struct store_key key = key_checkpoint(height);
	uint8_t *raw;
	size_t size;

	if (blockstore_header(pin->view, &s->order.header, height) ||
	    blockstore_get(n->store, &key, &raw, &size))
		return;
	s->order.certificate = (struct bytes){raw, size};
	s->order.view = pin->view;
	s->order.undo =
		height == s->undo_height ? s->undo : (struct bytes){NULL, 0};
	s->order.pace = &s->pace;
	s->pace.paused_ms = 0;
	pin->view = NULL;
	while (s->pin_count > 0 && s->pins[0].height <= height)
		drop_pin(s, 0);
	s->hurried = false;
	s->began_ms = clock_mono_ms();
	s->ticks = 0;
	node_reset_longest_turn(n);
	background_job_start(&s->chore, n->loop, make_work, on_made, n);
}

static struct pin *due_pin(const struct node *n)
{
	struct snapshots *s = n->snapshots;
	struct pin *asked = find_pin(s, s->asked_height);
	uint64_t now = clock_mono_ms();

	if (now < s->asked_from_ms)
		return NULL;
	if (asked && is_certified(n, asked))
		return asked;
	return s->hurried || now >= s->unasked_from_ms ? newest_certified(n)
						       : NULL;
}

static void go_on(struct node *n)
{
	struct pin *due;

	if (n->snapshots->chore || n->stopping)
		return;
	due = due_pin(n);
	if (!remove_one(n, due != NULL) && due)
		make(n, due);
}

void snapshots_on_second(struct node *n)
{
	struct snapshots *s = n->snapshots;
	const uint64_t results = ledger_result_count(n->ledger);

	atomic_store(&s->pace.busy, results != s->results);
	s->results = results;
	s->ticks++;
	while (s->pin_count > 1 &&
	       clock_mono_ms() > s->pins[0].outdated_ms + PIN_MS)
		drop_pin(s, 0);
	go_on(n);
}

/* ---- Queries ---- */

const struct snapshot_file *snapshots_newest(const struct node *n)
{
	const struct snapshots *s = n->snapshots;

	return s->file_count ? s->files[s->file_count - 1].file : NULL;
}

uint64_t snapshots_bytes(const struct node *n)
{
	uint64_t bytes = 0;

	for (size_t i = 0; i < n->snapshots->file_count; i++)
		bytes += n->snapshots->files[i].file->size;
	return bytes;
}

bool snapshots_health(const struct node *n, struct admin_check *out)
{
	const char *failure = n->snapshots->failure.text;

	out->name = "snapshots";
	out->ok = failure[0] == '\0';
	snprintf(out->text, sizeof(out->text), "%s", failure);
	return !out->ok;
}

uint64_t snapshots_pause_end_ms(const struct node *n)
{
	return n->snapshots->failure.text[0] ? 0 : n->snapshots->asked_from_ms;
}

void snapshots_hurry(struct node *n)
{
	n->snapshots->hurried = n->snapshots->pin_count > 0;
}

uint64_t snapshots_allow_pruning(struct node *n, uint64_t wanted)
{
	struct snapshots *s = n->snapshots;
	uint64_t most = newest_height(s);

	if (wanted > most && wanted > making_height(s))
		snapshots_hurry(n);
	for (size_t i = s->file_count; i-- > 0;) {
		if (is_in_use(&s->files[i], FOLLOW_MS))
			most = height_of(&s->files[i]);
	}
	return wanted < most ? wanted : most;
}

static bool can_make_soon(const struct snapshots *s)
{
	return !making_height(s) &&
	       clock_mono_ms() + SOON_MS >= s->asked_from_ms;
}

uint64_t snapshots_offer(struct node *n)
{
	const struct snapshots *s = n->snapshots;
	const struct pin *pin = can_make_soon(s) ? newest_certified(n) : NULL;

	if (pin)
		return pin->height;
	return making_height(s) ? making_height(s) : newest_height(s);
}

enum err snapshots_lend(struct node *n, const struct snapshot_file **out,
			uint64_t height)
{
	struct snapshots *s = n->snapshots;

	if (height == 0 || height < commit_base(n))
		return ERR_NOT_FOUND;
	for (size_t i = 0; i < s->file_count; i++) {
		if (height_of(&s->files[i]) != height)
			continue;
		s->files[i].used_ms = clock_mono_ms();
		*out = s->files[i].file;
		return ERR_OK;
	}
	if (height == making_height(s))
		return ERR_NOT_READY;
	if (!can_make_soon(s) || !find_pin(s, height))
		return ERR_NOT_FOUND;
	s->asked_height = height;
	go_on(n);
	return ERR_NOT_READY;
}

/* ---- Start and end ---- */

/* Use an existing file only if it matches the store, which may have been
 * replaced since the file was created. */
static enum err adopt(struct node *n, uint64_t height, struct err_text *text)
{
	struct snapshots *s = n->snapshots;
	struct snapshot_file *f = NULL;
	struct block_header header;
	char path[FILE_PATH_BYTES];
	enum err e = snapshot_path(path, n->config->data_dir, height);

	if (!e && blockstore_header(n->store, &header, height))
		e = err_set(text, ERR_NOT_FOUND,
			    "its block is not in the store");
	if (!e)
		e = snapshot_file_open(&f, path, O_RDONLY, &n->genesis_hash,
				       text);
	if (!e && f->head->header.height != height)
		e = err_set(text, ERR_DATA_DAMAGED,
			    "its height does not match its file name");
	if (!e) {
		struct hash digest;

		block_digest(&digest, &n->genesis_hash, &header);
		if (!hash_equal(&digest,
				&f->head->certificate.checkpoint.block))
			e = err_set(text, ERR_DATA_DAMAGED,
				    "it does not match the stored block at "
				    "that height");
	}
	if (e)
		snapshot_file_close(&f);
	else
		s->files[s->file_count++].file = f;
	return e;
}

/* Pins do not survive a restart, and an idle network makes no new checkpoint.
 * A checkpoint of the last block is computed again, and pinned then. */
static void pin_last_checkpoint(struct node *n)
{
	const struct bytes undo = certified_state_undo_at_start(n);
	const uint64_t height = ledger_checkpoint_height(n->ledger);
	struct snapshots *s = n->snapshots;

	if (undo.size == 0 || height <= newest_height(s) ||
	    height < commit_base(n))
		return;
	s->undo_height = height;
	s->undo = (struct bytes){mem_copy(undo.data, undo.size), undo.size};
	s->pins[s->pin_count++] = (struct pin){height, store_view(n->store), 0};
}

void snapshots_open(struct node *n)
{
	const char *dir = n->config->data_dir;
	struct snapshots *s = mem_alloc(sizeof(*s));
	uint64_t height = UINT64_MAX;

	n->snapshots = s;
	s->order.data_dir = dir;
	s->order.genesis = &n->genesis_hash;
	while ((height = snapshot_newest(dir, height - 1)) > 0) {
		struct err_text text = {""};

		if (s->file_count > 0)
			remove_file(n, height);
		else if (adopt(n, height, &text) != ERR_OK)
			log_info(
				STORAGE,
				"ignoring the state snapshot at height %" PRIu64
				": %s",
				height, text.text);
	}
	pin_last_checkpoint(n);
}

void snapshots_close(struct node *n)
{
	struct snapshots *s = n->snapshots;

	if (!s)
		return;
	background_job_cancel(&s->chore);
	end_order(s);
	snapshot_file_close(&s->made);
	snapshot_file_close(&s->removed);
	while (s->pin_count > 0)
		drop_pin(s, 0);
	while (s->file_count > 0)
		snapshot_file_close(&s->files[--s->file_count].file);
	free((void *)s->undo.data);
	free(s);
	n->snapshots = NULL;
}
