#include "base/assert.h"
#include "consensus/state.h"

#include <string.h>

/* Beyond so many views without a finalisation nothing but time skips one. */
#define HURRIED_VIEWS 8u

void rules_want_block(struct consensus *c, uint64_t view,
		      const struct hash *digest)
{
	struct slot *s = views_slot(&c->views, view);

	if (!s || view <= c->root.view || slot_block(s, digest))
		return;
	if (s->wants && hash_equal(&s->wanted, digest))
		return;
	s->wants = true;
	s->wanted = *digest;
	output_ask_block(c, view, digest);
}

void rules_want_payload(struct consensus *c, struct slot *s)
{
	const struct hash *digest = slot_notarized(s);
	struct held_block *block = digest ? slot_block(s, digest) : NULL;

	if (block && block->payload == PAYLOAD_UNASKED)
		output_ask_payload(c, block);
}

/* The bug "a node that nullified has no use for the notarization". */
bool rules_drops(const struct consensus *c, const struct slot *s,
		 const struct statement *what)
{
	return MUTANT(DROP_NOTARIZATION) && what->kind == VOTE_NOTARIZE &&
	       c->config.me != CONSENSUS_OBSERVER &&
	       slot_has_voted(s, c->config.me, VOTE_NULLIFY);
}

/* SPEC consensus 6: a certificate grows with the validator set, so only a few
 * validators send it to all. The next leader passes it on in its proposal. */
static uint32_t certificate_receiver(const struct consensus *c, uint64_t view)
{
	for (uint64_t i = 1; i <= c->config.announcers; i++) {
		if (electorate_leader(&c->voters, view + i) == c->config.me)
			return CONSENSUS_ALL;
	}
	return electorate_leader(&c->voters, view + 1);
}

void rules_count(struct consensus *c, struct slot *s,
		 const struct statement *what)
{
	struct voter_set who;

	if (slot_certificate(s, what->kind) || rules_drops(c, s, what) ||
	    views_weight(&c->views, s, what, &who) <
		    electorate_quorum(&c->voters))
		return;
	slot_certify_votes(s, what, &who);
	rules_certified(c, s, what->kind);
	/* Others see the same votes; a certificate goes out where they may
	 * not, or where they are waiting for a timer. */
	if (what->kind == VOTE_NULLIFY ||
	    (what->kind == VOTE_NOTARIZE && !voter_set_has(&who, c->config.me)))
		output_certificate(c, certificate_receiver(c, s->view),
				   slot_certificate(s, what->kind));
}

/* Two that cannot both be with f or less misbehaving. */
static bool contradicts(const struct slot *s)
{
	const struct certificate *n = slot_certificate(s, VOTE_NOTARIZE);
	const struct certificate *f = slot_certificate(s, VOTE_FINALIZE);

	if (f && slot_certificate(s, VOTE_NULLIFY))
		return true;
	return n && f && !hash_equal(&n->what.digest, &f->what.digest);
}

void rules_go_to(struct consensus *c, uint64_t view, uint64_t entry_view)
{
	reasons_leave(c);
	c->view = view;
	c->entry_view = entry_view;
	c->clock_ms = CONSENSUS_NEVER;
	c->resend_ms = CONSENSUS_NEVER;
	c->recheck_ms = CONSENSUS_NEVER;
	c->resends = 0;
	c->build = BUILD_NONE;
}

/* SPEC consensus 1: a certificate of this or a later view leads on. */
static void enter(struct consensus *c, const struct certificate *certificate)
{
	uint64_t view = certificate->what.view + 1;

	if (view <= c->view || view >= c->views.limit)
		return;
	record_certificate(c, certificate);
	rules_go_to(c, view, certificate->what.view);
}

void rules_certified(struct consensus *c, struct slot *s, enum vote_kind kind)
{
	const struct certificate *certificate = slot_certificate(s, kind);

	latency_certified(c, s, kind);
	if (contradicts(s))
		c->forked = true;
	if (kind == VOTE_FINALIZE && s->view > c->final_view)
		c->final_view = s->view;
	if (kind != VOTE_NULLIFY) {
		rules_want_block(c, s->view, &certificate->what.digest);
		rules_want_payload(c, s);
	}
	enter(c, certificate);
	/* SPEC consensus 4: kept even if this node nullified the view. */
	if (kind == VOTE_NOTARIZE)
		sign_finalize(c, s);
}

void rules_set_root(struct consensus *c, const struct consensus_root *root,
		    const struct certificate *certificate)
{
	c->root = *root;
	c->has_root_certificate = certificate != NULL;
	if (certificate) {
		assert(certificate->count <= VOTERS_MAX);
		c->root_certificate = *certificate;
		memcpy(c->root_signatures, certificate->signatures,
		       certificate->count * sizeof(struct signature));
		c->root_certificate.signatures = c->root_signatures;
	}
	views_advance(&c->views, root->view);
	/* SPEC consensus 9: only a finalisation resets the back-off. */
	c->finalised_ms = c->now_ms;
	c->standstill_ms = CONSENSUS_NEVER;
	reasons_judge(c, MATTER_COMMIT, root->view, WHY_FREE);
	if (c->view <= root->view)
		rules_go_to(c, root->view + 1, 0);
}

/* The chain from `view` down to the root is held: emit it, oldest first, up to
 * the end of the epoch. */
static void commit(struct consensus *c, uint64_t view,
		   const struct certificate *final)
{
	const struct held_block *chain[CONSENSUS_WINDOW_MAX];
	const struct hash *digest = &final->what.digest;
	struct consensus_root root = {.seals = false};
	size_t n = 0;

	while (view > c->root.view) {
		const struct held_block *block =
			views_block(&c->views, view, digest);

		if (!block) {
			rules_want_block(c, view, digest);
			return;
		}
		/* Only a faulty quorum finalizes such a block. */
		if (block->header.parent_view >= view) {
			c->forked = true;
			return;
		}
		assert(n < CONSENSUS_WINDOW_MAX);
		chain[n++] = block;
		view = block->header.parent_view;
		digest = &block->header.parent;
	}
	if (view != c->root.view || !hash_equal(digest, &c->root.digest)) {
		c->forked = true;
		return;
	}
	/* SPEC consensus 17: whatever covers it, the first one that seals is
	 * the last of the epoch. */
	while (n > 0 && (!root.seals || MUTANT(SEAL_LAST))) {
		const struct held_block *block = chain[--n];

		root.view = block->header.view;
		root.height = block->header.height;
		root.time_ms = block->header.time_ms;
		root.digest = block->digest;
		root.seals = block_seals(&block->header);
		output_finalised(c, block, final);
	}
	rules_set_root(c, &root, final);
}

/* SPEC consensus 7: a quorum of FINALIZE finalises its view and all its
 * ancestors, whenever it completes. */
static bool finalise(struct consensus *c)
{
	uint64_t before = c->root.view;

	for (uint64_t v = c->final_view;
	     v > c->root.view && !c->forked && !c->root.seals; v--) {
		const struct certificate *final = slot_certificate(
			views_peek(&c->views, v), VOTE_FINALIZE);

		if (final)
			commit(c, v, final);
	}
	return c->root.view != before;
}

/* SPEC consensus 3: the parent is not below the last finalised view, it is
 * notarized, and every view between is nullified. */
static enum consensus_reason judge_proofs(const struct consensus *c,
					  const struct block_header *h)
{
	enum consensus_reason missing = WHY_NONE;
	const struct hash *parent;

	if (h->parent_view < c->root.view)
		return WHY_PARENT_OLD;
	if (h->parent_view >= h->view)
		return WHY_PARENT_NEW;
	parent =
		h->parent_view == c->root.view
			? &c->root.digest
			: slot_notarized(views_peek(&c->views, h->parent_view));
	if (parent && !hash_equal(parent, &h->parent))
		return WHY_PARENT_OTHER;
	if (!parent)
		missing = WHY_PARENT_OPEN;
	for (uint64_t v = h->parent_view + 1; v < h->view; v++) {
		const struct slot *s = views_peek(&c->views, v);

		if (slot_certificate(s, VOTE_FINALIZE))
			return WHY_SKIPS_FINAL;
		if (!missing && !slot_certificate(s, VOTE_NULLIFY) &&
		    !MUTANT(SKIP_PROOFS))
			missing = WHY_SKIP_OPEN;
	}
	return missing;
}

/* SPEC consensus 3: height and time follow from the parent; the time is not
 * further ahead of this node's clock than the drift bound, unless it is the
 * least that may follow: else all would wait for their clocks after these were
 * ahead and are put right. */
static enum consensus_reason judge_header(struct consensus *c,
					  const struct block_header *h)
{
	uint64_t height = c->root.height;
	uint64_t time_ms = c->root.time_ms;

	if (h->parent_view > c->root.view) {
		const struct held_block *parent =
			views_block(&c->views, h->parent_view, &h->parent);

		if (!parent) {
			rules_want_block(c, h->parent_view, &h->parent);
			return WHY_PARENT_AWAITED;
		}
		height = parent->header.height;
		time_ms = parent->header.time_ms;
		if (block_seals(&parent->header) && !MUTANT(SEAL_CONTENT) &&
		    !block_repeats_seal(h, &parent->header))
			return WHY_BEHIND_SEAL;
	}
	if (h->height != height + 1)
		return WHY_BAD_HEIGHT;
	if (h->time_ms <= time_ms)
		return WHY_BAD_TIME;
	if ((h->time_ms > time_ms + 1 || MUTANT(AWAIT_CLOCKS)) &&
	    h->time_ms > c->wall_ms + c->config.drift_ms) {
		uint64_t ahead = h->time_ms - c->wall_ms - c->config.drift_ms;

		c->recheck_ms = ahead < UINT64_MAX - c->now_ms
					? c->now_ms + ahead
					: CONSENSUS_NEVER;
		return WHY_TIME_AHEAD;
	}
	return WHY_NONE;
}

/* What speaks against notarizing this block: for good, or still. */
static enum consensus_reason judge(struct consensus *c, struct slot *s,
				   struct held_block *block)
{
	enum consensus_reason why = judge_proofs(c, &block->header);

	if (why == WHY_NONE) {
		why = judge_header(c, &block->header);
	} else if (!reason_refuses(why) && !s->asked_proofs) {
		s->asked_proofs = true;
		output_request(c, block->header.proposer,
			       block->header.parent_view);
	}
	if (reason_refuses(why))
		return why;
	if (block->payload == PAYLOAD_BAD)
		return WHY_PAYLOAD_INVALID;
	if (block->payload == PAYLOAD_UNASKED)
		output_ask_payload(c, block);
	if (why == WHY_NONE && block->payload != PAYLOAD_GOOD)
		return WHY_PAYLOAD_AWAITED;
	return why;
}

void rules_nullify(struct consensus *c, enum consensus_reason why)
{
	if (why == WHY_PROPOSAL_LATE)
		latency_start(c, ROUND_TIMEOUT);
	/* The last view of the window is never skipped: there would be no
	 * place for the next one. */
	if (c->view + 1 >= c->views.limit)
		reasons_judge(c, MATTER_NULLIFY, c->view, WHY_LAST_VIEW);
	else
		sign_nullify(c, c->view, why);
}

void rules_nullify_at_once(struct consensus *c, enum consensus_reason why)
{
	bool waited = c->clock_ms != CONSENSUS_NEVER &&
		      c->now_ms - c->clock_ms >= timers_delta(c);

	if (waited || c->view - c->root.view <= HURRIED_VIEWS)
		rules_nullify(c, why);
	else
		reasons_judge(c, MATTER_NULLIFY, c->view, WHY_BACKING_OFF);
}

/* The block this node may still notarize in the view, or NULL. */
static struct held_block *candidate(const struct consensus *c, struct slot *s)
{
	uint32_t me = c->config.me;

	if (me == CONSENSUS_OBSERVER)
		return NULL;
	if (!slot_has_voted(s, me, VOTE_NOTARIZE))
		return s->blocks[0].held ? &s->blocks[0] : NULL;
	if (MUTANT(NOTARIZE_TWICE) && s->blocks[1].is_signed &&
	    !hash_equal(&s->notarized[me], &s->blocks[1].digest))
		return &s->blocks[1];
	return NULL;
}

/* A leader without a proposal has its reasons under another matter. */
static void judge_no_candidate(struct consensus *c, const struct slot *s)
{
	uint32_t leader = electorate_leader(&c->voters, s->view);

	if (c->config.me == CONSENSUS_OBSERVER)
		return;
	if (slot_has_voted(s, c->config.me, VOTE_NOTARIZE))
		reasons_judge(c, MATTER_NOTARIZE, s->view, WHY_SIGNED);
	else if (leader != c->config.me)
		reasons_judge_voter(c, MATTER_NOTARIZE, s->view,
				    WHY_NO_PROPOSAL, leader);
}

/* SPEC consensus 3: the leader's first proposal, once, when all that it rests
 * on is held. */
static void consider(struct consensus *c, struct slot *s)
{
	struct held_block *block = candidate(c, s);
	enum consensus_reason why;

	if (c->syncing)
		return;
	if (!block) {
		judge_no_candidate(c, s);
		return;
	}
	why = judge(c, s, block);
	if (why == WHY_NONE) {
		sign_notarize(c, s, block);
		return;
	}
	reasons_judge_voter(c, MATTER_NOTARIZE, s->view, why,
			    block->header.proposer);
	if (reason_refuses(why))
		rules_nullify_at_once(c, WHY_PROPOSAL_BAD);
}

/* SPEC consensus 2: the highest notarized view with a nullification held for
 * every view between. False when this node cannot show that. */
bool rules_find_parent(const struct consensus *c, uint64_t *view,
		       struct hash *digest)
{
	for (uint64_t v = c->view - 1; v > c->root.view; v--) {
		const struct slot *s = views_peek(&c->views, v);
		const struct hash *notarized = slot_notarized(s);

		if (notarized) {
			*view = v;
			*digest = *notarized;
			return true;
		}
		if (!slot_certificate(s, VOTE_NULLIFY))
			return false;
	}
	*view = c->root.view;
	*digest = c->root.digest;
	return true;
}

/* What speaks against asking for a block now. */
static enum consensus_reason judge_build(const struct consensus *c)
{
	bool empty = timers_empty_allowed(c);

	if (c->now_ms < c->block_ms + c->config.interval_ms)
		return WHY_TOO_SOON;
	switch (c->build) {
	case BUILD_NONE:
		return c->host_work || empty ? WHY_NONE : WHY_NO_WORK;
	case BUILD_ASKED:
	case BUILD_SIGNING:
		return WHY_BUILDING;
	case BUILD_NOTHING:
		return empty && !c->build_may_be_empty ? WHY_NONE : WHY_EMPTY;
	}
	return WHY_BUILDING;
}

/* Are this block and all between it and the root held? The host has to know
 * what is in them already. */
static bool holds_chain(struct consensus *c, uint64_t view,
			const struct hash *digest)
{
	while (view > c->root.view) {
		const struct held_block *block =
			views_block(&c->views, view, digest);

		if (!block) {
			rules_want_block(c, view, digest);
			return false;
		}
		view = block->header.parent_view;
		digest = &block->header.parent;
	}
	return true;
}

bool rules_child(const struct consensus *c, struct block_header *h,
		 uint64_t parent_view, const struct hash *parent,
		 uint64_t time_ms)
{
	const struct held_block *block =
		views_block(&c->views, parent_view, parent);
	uint64_t parent_ms = c->root.time_ms;

	if (parent_view > c->root.view && !block)
		return false;
	memset(h, 0, sizeof(*h));
	h->epoch = c->voters.epoch;
	h->view = c->view;
	h->proposer = c->config.me;
	h->parent_view = parent_view;
	h->parent = *parent;
	h->height = c->root.height + 1;
	if (parent_view > c->root.view) {
		h->height = block->header.height + 1;
		parent_ms = block->header.time_ms;
		h->set_change = block->header.set_change;
	}
	h->time_ms = time_ms > parent_ms ? time_ms : parent_ms + 1;
	return true;
}

/* SPEC consensus 17: what stands behind the end of the epoch only helps it to
 * become final. The host has nothing to add. */
static enum consensus_reason lead_on(struct consensus *c, uint64_t parent_view,
				     const struct hash *parent)
{
	struct block_header h;

	if (!rules_child(c, &h, parent_view, parent, c->wall_ms))
		return WHY_CHAIN_OPEN;
	if (!block_seals(&h) || MUTANT(SEAL_CONTENT)) {
		output_ask_build(c, parent_view, parent);
		return WHY_NONE;
	}
	if (!timers_empty_allowed(c))
		return WHY_SEAL_OPEN;
	sign_proposal(c, views_slot(&c->views, c->view), &h);
	return WHY_NONE;
}

/* SPEC consensus 2, 10: a leader with nothing to do waits for work. */
static void lead(struct consensus *c)
{
	enum consensus_reason why;
	struct statement what;
	struct hash parent;
	uint64_t view;

	if (sign_blocked(c) != WHY_NONE)
		return;
	memset(&what, 0, sizeof(what));
	what.kind = VOTE_PROPOSAL;
	what.epoch = c->voters.epoch;
	what.view = c->view;
	why = sign_refusal(c, &what);
	if (why == WHY_NONE && c->build == BUILD_SIGNING) {
		sign_proposal(c, views_slot(&c->views, c->view), &c->built);
		return;
	}
	if (why == WHY_NONE)
		why = judge_build(c);
	if (why == WHY_NONE && !rules_find_parent(c, &view, &parent))
		why = WHY_VIEW_OPEN;
	if (why == WHY_NONE && view > c->root.view && !timers_may_go_on(c))
		why = WHY_PARENT_NOT_FINAL;
	if (why == WHY_NONE && !holds_chain(c, view, &parent))
		why = WHY_CHAIN_OPEN;
	if (why == WHY_NONE)
		why = lead_on(c, view, &parent);
	if (why == WHY_NONE)
		return;
	if (why == WHY_NOT_LEADER)
		reasons_judge_voter(c, MATTER_PROPOSE, c->view, why,
				    electorate_leader(&c->voters, c->view));
	else
		reasons_judge(c, MATTER_PROPOSE, c->view, why);
	if (why == WHY_VIEW_OPEN)
		rules_nullify_at_once(c, WHY_NO_PARENT);
}

/* SPEC consensus 5: a leader that gives up its own view is believed. */
static void heed_leader(struct consensus *c, const struct slot *s)
{
	uint32_t leader = electorate_leader(&c->voters, c->view);

	if (leader != c->config.me && slot_has_voted(s, leader, VOTE_NULLIFY))
		rules_nullify_at_once(c, WHY_LEADER_NULLIFIES);
}

/* SPEC consensus 4: the view may have moved on while the signer was working. */
static void finalize_earlier(struct consensus *c)
{
	for (uint64_t v = c->root.view + 1;
	     v + 1 < c->view && output_has_room(c); v++) {
		if (slot_certificate(views_peek(&c->views, v), VOTE_NOTARIZE))
			sign_finalize(c, views_slot(&c->views, v));
	}
}

/* What certificates alone bring about. A finalization makes room for records of
 * the sign log, and for a view whose way in is held already. */
static void follow(struct consensus *c)
{
	struct slot *s;

	do {
		recover_more(c);
		s = views_slot(&c->views, c->view);
		assert(s);
		for (int k = VOTE_NOTARIZE; k <= VOTE_FINALIZE; k++) {
			const struct certificate *held =
				slot_certificate(s, (enum vote_kind)k);

			if (held)
				enter(c, held);
		}
	} while ((c->view != s->view ||
		  (finalise(c) && !MUTANT(STAY_IN_LAST))) &&
		 output_has_room(c));
	if (c->config.is_signature_ready)
		finalize_earlier(c);
	s = views_slot(&c->views, c->view - 1);
	if (s)
		sign_finalize(c, s);
	/* The last view of the window is not left by its notarization, which
	 * may have come before this node could sign. */
	s = views_slot(&c->views, c->view);
	if (slot_certificate(s, VOTE_NOTARIZE))
		sign_finalize(c, s);
}

void rules_settle(struct consensus *c)
{
	struct slot *s;

	if (c->root.seals && !MUTANT(SEAL_SIGNS))
		return;
	do {
		if (output_has_room(c)) {
			recall_run(c);
			sign_delayed(c);
			follow(c);
		}
		if (c->root.seals && !MUTANT(SEAL_SIGNS))
			return; /* SPEC consensus 17. */
		if (!output_has_room(c)) {
			c->out.unfinished = true;
			return;
		}
		s = views_slot(&c->views, c->view);
		if (s->blocks[0].held || c->build == BUILD_SIGNING)
			latency_start(c, ROUND_PROPOSAL);
		timers_run(c);
		consider(c, s);
		if (c->view == s->view)
			lead(c);
		if (c->view == s->view)
			heed_leader(c, s);
	} while (c->view != s->view || finalise(c));
}
