/* Choice of the checkpoint to join at. It is the newest checkpoint that a peer
 * proves from the genesis and that neither a trusted checkpoint nor another
 * peer contradicts. SPEC snapshots 4.1. */
#include "statesync/steps.h"

#include "base/clock.h"
#include "storage/signed_epochs.h"

#include <inttypes.h>
#include <stdlib.h>

/* Time to wait for the other peers after the first response. */
#define GRACE_MS 1500u
/* An older offer may no longer be valid. */
#define FRESH_MS 3000u

bool offers_prove(struct join_peers *s, struct join_source *p, uint32_t epoch)
{
	struct epoch_chain *l = &p->lineage;
	struct err_text why = {""};
	struct bytes answer;
	struct reader r;

	while (l->last < epoch) {
		if (!join_source_call(s, p, &answer, SNAPSHOT_EPOCHS,
				      l->last + 1)) {
			if (p->up)
				join_source_drop(
					s, p,
					"has no proof of consensus epoch %u",
					l->last + 1);
			return false;
		}
		reader_init(&r, answer.data, answer.size);
		while (reader_left(&r) > 0) {
			if (epoch_chain_add(l, read_blob(&r, answer.size),
					    &why)) {
				join_source_drop(
					s, p, "sent an invalid epoch proof: %s",
					why.text);
				return false;
			}
		}
	}
	return true;
}

/* Uses a different slot than join_source_call(), which runs while offers are
 * pending. */
static struct ask *offer_ask(struct join_source *p)
{
	return &p->asks[1];
}

/* True if the peer has responded, or serves no blocks. */
static bool has_told(const struct join_peers *s, struct join_source *p)
{
	enum ask_state state = offer_ask(p)->state;

	return p->up && !p->dropped &&
	       (!join_source_is_usable(s, p) || state == ASK_HERE ||
		state == ASK_NONE);
}

/* A checkpoint needs the signatures of more than two thirds of the weight. If
 * that many founders have none, an unreachable peer has no snapshot either.
 * Founders may have left, so their responses do not count for a node that has a
 * trusted checkpoint or a store. */
static bool is_network_new(struct join_peers *s)
{
	const struct genesis *genesis = s->order->genesis;
	uint64_t total = 0, without = 0;

	if (s->order->witness_count > 0 || s->order->base.height > 0)
		return false;
	for (uint32_t i = 0; i < genesis->validator_count; i++) {
		const struct genesis_validator *v = &genesis->validators[i];

		total += v->weight;
		for (size_t k = 0; k < s->count; k++) {
			if (offer_ask(&s->list[k])->state == ASK_NONE &&
			    public_key_equal(&s->list[k].peer->key, &v->key))
				without += v->weight;
		}
	}
	return 3 * without > 2 * total;
}

static void gather(struct join_peers *s, uint64_t begun)
{
	const struct snapshot_question question = {SNAPSHOT_OFFER, begun, 0};
	uint64_t until_ms = clock_mono_ms() + s->order->patience_ms;
	bool done = false;

	join_peers_forget(s);
	while (!done && clock_mono_ms() < until_ms) {
		bool told = false, awaited = false, offered = false;

		join_peers_turn(s);

		const bool is_new = is_network_new(s);

		for (size_t i = 0; i < s->count; i++) {
			struct join_source *p = &s->list[i];

			if (join_source_is_usable(s, p) &&
			    offer_ask(p)->state == ASK_FREE)
				join_source_ask(s, p, offer_ask(p), question);
			told |= has_told(s, p);
			offered |= offer_ask(p)->state == ASK_HERE;
			awaited |= (p->up || (p->named && !is_new)) &&
				   !p->dropped && !has_told(s, p);
		}
		if ((offered || (told && !awaited)) &&
		    until_ms > clock_mono_ms() + GRACE_MS)
			until_ms = clock_mono_ms() + GRACE_MS;
		done = offered && !awaited;
	}
}

/* Unless the operator has chosen a trusted checkpoint, a peer's history must
 * contain the epochs that this node reached before it lost its store. */
static bool has_signed_epochs(struct join_peers *s, struct join_source *p)
{
	if (s->order->witness_count > 0)
		return true;

	const struct bytes proofs = signed_epochs_load(s->order->data_dir);
	struct epoch_chain own = {s->order->genesis, &s->order->genesis_hash};
	struct reader r;
	enum err e = ERR_OK;

	reader_init(&r, proofs.data, proofs.size);
	while (!e && reader_left(&r) > 0)
		e = epoch_chain_add(&own, read_blob(&r, proofs.size), NULL);
	free((void *)proofs.data);

	const bool agrees = offers_prove(s, p, own.last) &&
			    epoch_chain_fork(&own, &p->lineage) == 0;

	epoch_chain_fini(&own);
	if (!agrees && p->up)
		join_source_drop(s, p,
				 "has other validator sets than this node had");
	return agrees;
}

static void take_offer(struct join_peers *s, struct join_source *p,
		       struct bytes answer)
{
	struct checkpoint_certificate c;
	struct bytes raw;
	struct reader r;

	reader_init(&r, answer.data, answer.size);
	raw = read_blob(&r, CHECKPOINT_CERTIFICATE_BYTES_MAX);
	reader_init(&r, raw.data, raw.size);
	checkpoint_certificate_read(&r, &c);
	if (!has_signed_epochs(s, p))
		return;
	if (reader_done(&r) && offers_prove(s, p, c.checkpoint.epoch) &&
	    epoch_chain_certifies(&p->lineage, &c))
		p->offer = c.checkpoint;
	else if (p->up)
		join_source_drop(
			s, p,
			"offered a checkpoint without a valid certificate");
}

/* A peer that the operator did not specify cannot abort the join with false
 * data. */
static enum err confirm(struct join_peers *s, struct join_source *p,
			struct err_text *text)
{
	struct err_text why = {""};
	enum err e = ERR_OK;

	for (size_t i = 0; !e && !p->vouched && i < s->order->witness_count;
	     i++)
		e = witness_compare(s, p, &s->order->witnesses[i], &why);
	p->vouched = e == ERR_OK;
	/* Validators of an earlier epoch may have left, and could sign any
	 * state. A full replay uses no snapshot. */
	p->confirmed = p->vouched && (s->order->compare_only ||
				      p->offer.epoch >= p->vouched_epoch);
	if (e == ERR_NOT_FOUND)
		join_source_name(s, p, "%s", why.text);
	if (e != ERR_CHECK_FAILED)
		return ERR_OK;
	join_source_drop(s, p, "%s", why.text);
	return p->named ? err_set(text, e, "do not trust peer %s: it %.160s",
				  p->name, why.text)
			: ERR_OK;
}

static enum err examine(struct join_peers *s, struct join_source *p,
			struct err_text *text)
{
	const struct bytes answer = offer_ask(p)->answer;
	const bool compares =
		s->order->compare_only && offer_ask(p)->state == ASK_NONE;

	/* Take ownership: the peer may disconnect during further requests. */
	offer_ask(p)->answer.data = NULL;
	p->offer = (struct checkpoint){.height = 0};
	p->confirmed = false;
	if (answer.data)
		take_offer(s, p, answer);
	free((void *)answer.data);
	return p->offer.height > 0 || compares ? confirm(s, p, text) : ERR_OK;
}

/* Epochs before a trusted checkpoint are verified against the state during
 * installation. */
static bool contradict(const struct join_source *a, const struct join_source *b)
{
	return epoch_chain_fork(&a->lineage, &b->lineage) > a->vouched_epoch ||
	       epoch_chain_is_past(&a->lineage, &b->offer) ||
	       epoch_chain_is_past(&b->lineage, &a->offer) ||
	       (a->offer.height == b->offer.height &&
		!hash_equal(&a->offer.state_root, &b->offer.state_root));
}

static bool follows_base(const struct join_source *p,
			 const struct join_base *base)
{
	struct block_header end;

	if (p->offer.height <= base->height || p->offer.epoch < base->epoch)
		return false;
	if (base->epoch == 0)
		return true;
	epoch_chain_end(&p->lineage, &end, base->epoch - 1);
	return hash_equal(&end.set_change, &base->validators);
}

static bool is_better(const struct join_source *p,
		      const struct join_source *best, uint64_t begun)
{
	if (!best || (begun > 0 && best->offer.height == begun))
		return !best;
	return (begun > 0 && p->offer.height == begun) ||
	       p->offer.height > best->offer.height;
}

/* Sets *again if this took long, or a false offer ended the wait for others. */
static enum err examine_all(struct join_peers *s, bool *again,
			    struct err_text *text)
{
	const uint64_t began_ms = clock_mono_ms();
	bool dropped = false, confirmed = false;
	enum err e = ERR_OK;

	for (size_t i = 0; !e && i < s->count; i++) {
		struct join_source *p = &s->list[i];
		bool before = p->dropped;

		e = examine(s, p, text);
		dropped |= p->dropped && !before;
		confirmed |= p->confirmed;
	}
	*again = confirmed ? clock_mono_ms() > began_ms + FRESH_MS : dropped;
	return e;
}

enum err offers_choose(struct join_peers *s, struct join_source **out,
		       uint64_t begun, struct err_text *text)
{
	struct join_source *best = NULL;
	enum err e = ERR_OK;

	for (bool again = true; !e && again;) {
		gather(s, begun);
		e = examine_all(s, &again, text);
	}
	for (size_t i = 0; !e && i < s->count; i++) {
		struct join_source *p = &s->list[i];

		if (p->confirmed &&
		    (s->order->compare_only ||
		     follows_base(p, &s->order->base)) &&
		    is_better(p, best, begun))
			best = p;
	}
	for (size_t i = 0; !e && best && i < s->count; i++) {
		if (s->list[i].confirmed && contradict(best, &s->list[i]))
			e = err_set(text, ERR_CHECK_FAILED,
				    "peers %s and %s have conflicting "
				    "certified histories; use --anchor or a "
				    "recent --trust to select the correct one",
				    best->name, s->list[i].name);
	}
	*out = best;
	return e;
}
