/* Fetching of an excerpt or a checkpoint. Peers are tried one after another,
 * and the response is verified in a thread. Validators confirm the parts that
 * no Merkle root covers. */
#include "node/archive/internal.h"

#include "base/clock.h"
#include "governance/members/members.h"
#include "node/commit/commit.h"
#include "node/driver/drive.h"

#include <assert.h>
#include <inttypes.h>
#include <stdlib.h>

/* Bounds the work for each result of an excerpt. */
#define ACTS_SEARCHED 32u

/* Move on to the next peer. `lie` is the current peer's offence, or NULL. */
static void reject(struct archive *a, const char *lie)
{
	struct fetch *f = &a->fetch;

	if (lie)
		sources_blame(a, &f->want->source, f->want->question.height,
			      lie);
	block_range_fini(&f->want->excerpt);
	f->state = FETCH_CHOOSING;
	archive_stir(a);
}

static void end(struct archive *a, enum err result)
{
	struct fetch *f = &a->fetch;

	f->state = FETCH_CHOOSING;
	f->asked.count = 0;
	f->fallback.until_ms = 0;
	block_range_fini(&f->fallback.excerpt);
	fetch_queue_end(a, &f->want, result);
}

static int unverified_blocks(const struct block_range *x, bool confirmed)
{
	return confirmed ? 0 : __builtin_popcountll(x->unmatched);
}

/* Lower is better. The first block is the requested one, so it outweighs the
 * rest, which a peer can omit. */
static int fallback_rank(const struct block_range *x, bool confirmed)
{
	const bool lacks_first = !confirmed && (x->unmatched & 1);

	return (lacks_first ? (int)ARCHIVE_BLOCKS_MAX : 0) +
	       unverified_blocks(x, confirmed);
}

static bool improves_fallback(const struct fetch *f)
{
	const struct fetch_item *w = f->want;

	return !w->excerpt.far_from_final &&
	       (f->fallback.excerpt.far_from_final ||
		fallback_rank(&w->excerpt, w->confirmed) <=
			fallback_rank(&f->fallback.excerpt,
				      f->fallback.confirmed));
}

static void keep_fallback(struct fetch *f)
{
	struct fetch_item *w = f->want;

	/* A receipt without its outcome is better than none. */
	if (!f->fallback.until_ms)
		f->fallback.until_ms = clock_mono_ms() + SILENCE_MS;
	else if (!improves_fallback(f))
		return;
	block_range_fini(&f->fallback.excerpt);
	f->fallback.excerpt = w->excerpt;
	f->fallback.confirmed = w->confirmed;
	f->fallback.source = w->source;
	w->excerpt = (struct block_range){0};
}

static void take_fallback(struct fetch *f)
{
	f->want->excerpt = f->fallback.excerpt;
	f->want->confirmed = f->fallback.confirmed;
	f->want->source = f->fallback.source;
	f->fallback.excerpt = (struct block_range){0};
}

static void choose(struct archive *a)
{
	struct fetch *f = &a->fetch;
	struct fetch_item *w = f->want;
	enum err e = transfer_begin(a, &f->transfer, &f->asked, &w->question,
				    f->fallback.until_ms);

	if (!e) {
		w->source = f->transfer.peer;
		f->state = FETCH_ASKING;
	} else if (f->fallback.until_ms) {
		take_fallback(f);
		end(a, ERR_OK);
	} else if (e != ERR_BUSY) {
		err_set(&w->why, ERR_PRUNED,
			"this node has blocks from height %" PRIu64
			", and no connected peer supplied height %" PRIu64,
			commit_base(a->node) + 1, w->question.height);
		sources_suggest(a, &w->why, w->question.height);
		end(a, ERR_PRUNED);
	}
}

/* --- Checking --- */

static enum err check(void *context, const atomic_bool *stop,
		      struct err_text *text)
{
	struct fetch *f = &((struct archive *)context)->fetch;
	const struct bytes raw = {f->transfer.data, f->transfer.size};
	struct fetch_item *w = f->want;

	(void)stop; /* A document is bounded. */
	if (w->question.topic == ARCHIVE_CHECKPOINT)
		return block_range_check_checkpoint(&w->excerpt, &f->trust, raw,
						    text);
	return block_range_check(&w->excerpt, &f->trust, &w->question, raw,
				 text);
}

static_assert(ARCHIVE_BLOCKS_MAX <= 64, "`unmatched` has a bit for each block");

/* Only its register act names a pending key, also after a rejection. */
static bool is_key_of_account(const struct governance *g,
			      const struct block_range_signer *s)
{
	const struct register_act *act;
	uint32_t account;

	if (governance_find_account(g, &account, &s->key) &&
	    account == s->account)
		return true;
	if (!governance_account(g, s->account))
		return false;
	act = governance_register_act(
		g, governance_profile(g, s->account)->last_act);
	for (unsigned i = 0; act && i < ACTS_SEARCHED; i++) {
		if (public_key_equal(&act->new_key, &s->key))
			return true;
		act = governance_register_act(g, act->previous);
	}
	return false;
}

/* A mismatch is no offence, because the state forgets a token holder's oldest
 * keys. */
static void match_signers(const struct node *n, struct block_range *x)
{
	const struct governance *g = ledger_governance(n->ledger);

	for (; x->signer_count > 0; x->signer_count--) {
		const struct block_range_signer *s =
			&x->signers[x->signer_count - 1];

		if (!is_key_of_account(g, s))
			x->unmatched |= UINT64_C(1) << (s->height - x->first);
	}
	free(x->signers);
	x->signers = NULL;
}

static void on_checked(void *context, enum err e, const char *text)
{
	struct archive *a = context;
	struct fetch *f = &a->fetch;
	const struct archive_question *q = &f->want->question;
	struct block_range *x = &f->want->excerpt;

	transfer_end(&f->transfer);
	if (e || q->height < x->first || q->height > x->last) {
		reject(a, e == ERR_CHECK_FAILED ? text : NULL);
	} else if (q->topic == ARCHIVE_CHECKPOINT) {
		end(a, ERR_OK);
	} else {
		match_signers(a->node, x);
		witnesses_begin(a, &f->witnesses, x, &f->want->source);
		f->state = FETCH_CONFIRMING;
		archive_stir(a);
	}
}

static void begin_check(struct archive *a)
{
	struct node *n = a->node;
	struct fetch *f = &a->fetch;
	uint32_t of_blocks, of_checkpoint;

	block_range_epochs(&of_blocks, &of_checkpoint,
			   (struct bytes){f->transfer.data, f->transfer.size});
	if (f->want->question.topic == ARCHIVE_CHECKPOINT)
		of_checkpoint = of_blocks; /* It begins with its epoch, too. */
	/* The validator set of a future epoch cannot have signed anything. */
	if (of_blocks > n->voters.epoch || of_checkpoint > n->voters.epoch ||
	    ledger_electorate(n->ledger, &f->trust.of_blocks, of_blocks) ||
	    ledger_electorate(n->ledger, &f->trust.of_checkpoint,
			      of_checkpoint)) {
		sources_shun(a, &f->want->source);
		reject(a, NULL);
		return;
	}
	f->trust.genesis = n->genesis_hash;
	f->trust.seals = n->store;
	f->trust.verify = drive_verify;
	f->state = FETCH_CHECKING;
	background_job_start(&f->chore, n->loop, check, on_checked, a);
}

/* May the excerpt be used without confirmation by validators? Results always
 * need a certificate; events are accepted only within limits. */
static bool may_be_told(const struct fetch *f)
{
	const struct block_range *x = &f->want->excerpt;

	return x->certified && !x->many_events &&
	       f->witnesses.unlike <= f->witnesses.alike;
}

static void confirm(struct archive *a)
{
	struct fetch_item *w = a->fetch.want;
	enum err e = witnesses_look(a, &a->fetch.witnesses);

	if (e == ERR_BUSY)
		return;
	w->confirmed = e == ERR_OK;
	if (e == ERR_CHECK_FAILED) {
		reject(a, "events or results that differ from those of the "
			  "validators");
	} else if (!w->confirmed && !may_be_told(&a->fetch)) {
		sources_shun(a, &w->source);
		reject(a, NULL);
	} else if (!w->excerpt.certified || w->excerpt.far_from_final ||
		   unverified_blocks(&w->excerpt, w->confirmed) > 0) {
		keep_fallback(&a->fetch);
		reject(a, NULL);
	} else {
		end(a, ERR_OK);
	}
}

void fetch_look(struct archive *a)
{
	struct fetch *f = &a->fetch;
	enum err e;

	if (!f->want)
		f->want = fetch_queue_next(a, false);
	if (!f->want)
		return;
	switch (f->state) {
	case FETCH_CHOOSING:
		choose(a);
		break;
	case FETCH_ASKING:
		e = transfer_look(a, &f->transfer);
		if (!e)
			begin_check(a);
		else if (e != ERR_BUSY)
			reject(a, NULL);
		break;
	case FETCH_CHECKING:
		break;
	case FETCH_CONFIRMING:
		confirm(a);
		break;
	}
}
