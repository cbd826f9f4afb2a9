#include "base/assert.h"
#include "consensus/state.h"

#include <string.h>

/* What this node signed in a view stands in the slot, where its own votes are
 * counted like everybody's; the sign log fills it again after a restart. */
static bool has_signed(const struct consensus *c, const struct slot *s,
		       enum vote_kind kind)
{
	return s && slot_has_voted(s, c->config.me, kind);
}

/* SPEC consensus 2: the leader, once, and not after its own NULLIFY. */
static enum consensus_reason refuse_proposal(const struct consensus *c,
					     const struct slot *s)
{
	if (electorate_leader(&c->voters, c->view) != c->config.me)
		return WHY_NOT_LEADER;
	if ((s && s->blocks[0].held) || has_signed(c, s, VOTE_NOTARIZE))
		return WHY_SIGNED;
	return has_signed(c, s, VOTE_NULLIFY) ? WHY_OPPOSED : WHY_NONE;
}

/* SPEC consensus 4: only a node that never signed NULLIFY(v) finalizes v, and
 * only what it holds the notarization of. */
static enum consensus_reason refuse_finalize(const struct consensus *c,
					     const struct slot *s,
					     const struct hash *digest)
{
	const struct certificate *held = slot_certificate(s, VOTE_NOTARIZE);

	if (!held || !hash_equal(&held->what.digest, digest))
		return WHY_NOT_NOTARIZED;
	if (has_signed(c, s, VOTE_NULLIFY) && !MUTANT(FINALIZE_AFTER_NULLIFY))
		return WHY_OPPOSED;
	return has_signed(c, s, VOTE_FINALIZE) ? WHY_SIGNED : WHY_NONE;
}

enum consensus_reason sign_blocked(const struct consensus *c)
{
	if (!c->started)
		return WHY_NOT_STARTED;
	if (c->config.me == CONSENSUS_OBSERVER)
		return WHY_OBSERVER;
	if (c->stopped)
		return WHY_KEY_ELSEWHERE;
	if (c->root.seals && !MUTANT(SEAL_SIGNS))
		return WHY_SEALED;
	if (c->syncing)
		return WHY_IMPORTING;
	/* SPEC consensus 11: a record of a later epoch leaves nothing to sign
	 * here; one of a later view leaves nothing before that view. */
	if (c->unkept_view == UINT64_MAX)
		return WHY_LATER_EPOCH;
	if (c->view < c->resume_view || c->view <= c->unkept_view)
		return WHY_LOG_AHEAD;
	/* SPEC consensus 16. */
	if (c->view < c->from_view)
		return WHY_LOG_OLD;
	return c->recall.open || c->is_paused ? WHY_UNTOLD : WHY_NONE;
}

enum consensus_reason sign_refusal(const struct consensus *c,
				   const struct statement *s)
{
	const struct slot *slot = views_peek(&c->views, s->view);

	if (s->epoch != c->voters.epoch)
		return WHY_OTHER_EPOCH;
	/* SPEC consensus 11: nothing below the view resumed at, nothing
	 * where a record could not be kept, nothing settled. */
	if (s->view < c->resume_view || s->view <= c->unkept_view ||
	    s->view < c->from_view)
		return WHY_RESUMED;
	if (s->view <= c->root.view)
		return WHY_SETTLED;
	if (s->view > c->view)
		return WHY_NOT_ENTERED;
	switch (s->kind) {
	case VOTE_PROPOSAL:
		return s->view == c->view ? refuse_proposal(c, slot)
					  : WHY_SETTLED;
	case VOTE_NOTARIZE:
		/* SPEC consensus 3: in the current view, at most once. */
		if (has_signed(c, slot, VOTE_NOTARIZE) &&
		    !MUTANT(NOTARIZE_TWICE))
			return WHY_SIGNED;
		return s->view == c->view ? WHY_NONE : WHY_SETTLED;
	case VOTE_NULLIFY:
		/* SPEC consensus 5: the current view, never after FINALIZE. */
		if (has_signed(c, slot, VOTE_FINALIZE) &&
		    !MUTANT(NULLIFY_AFTER_FINALIZE))
			return WHY_OPPOSED;
		if (has_signed(c, slot, VOTE_NULLIFY))
			return WHY_SIGNED;
		return s->view == c->view || MUTANT(NULLIFY_AFTER_FINALIZE)
			       ? WHY_NONE
			       : WHY_SETTLED;
	case VOTE_FINALIZE:
		return refuse_finalize(c, slot, &s->digest);
	}
	return WHY_SETTLED;
}

bool consensus_sign_allowed(const struct consensus *c,
			    const struct statement *s)
{
	return sign_blocked(c) == WHY_NONE && sign_refusal(c, s) == WHY_NONE;
}

void sign_judge(struct consensus *c, uint64_t log_durable)
{
	enum consensus_reason why = sign_blocked(c);
	bool slow;

	if (log_durable >= c->log_awaited) {
		c->log_awaited = c->log_position;
		c->log_ms = c->now_ms;
	}
	slow = c->now_ms - c->log_ms >= c->config.delta_ms;
	if (why == WHY_LOG_OLD || why == WHY_UNTOLD) {
		struct voter_set who;

		recall_missing(c, &who);
		reasons_judge_voters(c, MATTER_SIGN, c->view, why, &who);
	} else {
		reasons_judge(c, MATTER_SIGN, c->view, why ? why : WHY_FREE);
	}
	reasons_judge(c, MATTER_SEND, c->view, slow ? WHY_LOG_SLOW : WHY_FREE);
}

_Static_assert(MATTER_FINALIZE - MATTER_PROPOSE ==
		       VOTE_FINALIZE - VOTE_PROPOSAL,
	       "a matter for each kind of statement, in the same order");

/* A signature that is not ready leaves no trace in the core. The gate is passed
 * again when it is ready, so a statement that conflicts by then is never used.
 */
static bool awaits_signer(const struct consensus *c,
			  const struct statement *what)
{
	uint8_t bytes[STATEMENT_BYTES];

	if (!c->config.is_signature_ready)
		return false;
	statement_bytes(bytes, &c->config.genesis, what);
	return !c->config.is_signature_ready(c->config.context, bytes,
					     sizeof(bytes));
}

/* A proposal is logged only with its leader's NOTARIZE, so it waits for both.
 */
static bool must_wait(const struct consensus *c, const struct statement *what)
{
	struct statement vote = *what;

	vote.kind = VOTE_NOTARIZE;
	return awaits_signer(c, what) ||
	       (what->kind == VOTE_PROPOSAL && awaits_signer(c, &vote));
}

static bool sign(struct consensus *c, const struct statement *what,
		 struct signature *out)
{
	int matter = MATTER_PROPOSE + (int)what->kind - VOTE_PROPOSAL;
	uint8_t bytes[STATEMENT_BYTES];
	enum consensus_reason refusal;

	if (sign_blocked(c) != WHY_NONE)
		return false;
	refusal = sign_refusal(c, what);
	if (refusal == WHY_NONE && must_wait(c, what))
		refusal = WHY_SIGNER;
	if (refusal == WHY_SIGNER && what->kind == VOTE_NOTARIZE &&
	    c->delayed.view == 0)
		c->delayed = *what;
	reasons_judge(c, (enum consensus_matter)matter, what->view,
		      refusal ? refusal : WHY_SIGNED);
	if (refusal != WHY_NONE)
		return false;
	statement_bytes(bytes, &c->config.genesis, what);
	c->config.sign(c->config.context, bytes, sizeof(bytes), out);
	return true;
}

static void init_statement(const struct consensus *c, struct statement *what,
			   enum vote_kind kind, uint64_t view)
{
	memset(what, 0, sizeof(*what));
	what->kind = kind;
	what->epoch = c->voters.epoch;
	what->view = view;
}

/* SPEC consensus 11: into the log first, then counted, then sent; the
 * message carries the log position it has to wait for. */
static bool cast(struct consensus *c, struct slot *s,
		 const struct statement *what, const struct held_block *block)
{
	struct vote vote;

	vote.what = *what;
	vote.voter = c->config.me;
	if (!sign(c, what, &vote.signature))
		return false;
	record_vote(c, &vote, block);
	slot_record(s, &vote);
	if (block && block->header.proposer == c->config.me)
		output_proposal(c, block);
	output_vote(c, CONSENSUS_ALL, &vote);
	rules_count(c, s, what);
	return true;
}

bool sign_notarize(struct consensus *c, struct slot *s,
		   struct held_block *block)
{
	struct statement what;

	init_statement(c, &what, VOTE_NOTARIZE, s->view);
	what.digest = block->digest;
	return cast(c, s, &what, block);
}

/* SPEC consensus 11: a faster quorum may finalise every block before this
 * node's token responds. The vote is sent anyway, because peers regard a
 * validator without votes as offline. It has passed the gate in its own view,
 * and is the node's only vote there. */
void sign_delayed(struct consensus *c)
{
	struct vote vote = {.what = c->delayed, .voter = c->config.me};
	const uint64_t view = vote.what.view;
	uint8_t bytes[STATEMENT_BYTES];
	const struct hash *notarized;
	struct slot *s;

	if (view == 0 || view > c->root.view)
		return;
	s = views_slot(&c->views, view);
	notarized = slot_notarized(s);
	if (notarized && hash_equal(notarized, &vote.what.digest) &&
	    !s->voted[vote.voter] && sign_blocked(c) == WHY_NONE &&
	    view >= c->from_view) {
		if (awaits_signer(c, &vote.what))
			return;
		statement_bytes(bytes, &c->config.genesis, &vote.what);
		c->config.sign(c->config.context, bytes, sizeof(bytes),
			       &vote.signature);
		record_vote(c, &vote, NULL);
		slot_record(s, &vote);
		output_vote(c, CONSENSUS_ALL, &vote);
	}
	c->delayed.view = 0;
}

/* The record of the leader's own NOTARIZE holds the proposal too, so that one
 * record binds both. */
bool sign_proposal(struct consensus *c, struct slot *s,
		   const struct block_header *header)
{
	struct held_block *block = &s->blocks[0];
	struct statement what;
	struct signature signature;
	struct hash digest;

	init_statement(c, &what, VOTE_PROPOSAL, s->view);
	block_digest(&digest, &c->config.genesis, header);
	what.digest = digest;
	if (!sign(c, &what, &signature)) {
		if (consensus_sign_allowed(c, &what)) {
			c->build = BUILD_SIGNING;
			c->built = *header;
		}
		return false;
	}
	block->held = true;
	block->is_signed = true;
	block->payload = PAYLOAD_GOOD;
	block->header = *header;
	block->digest = digest;
	block->signature = signature;
	c->block_ms = c->now_ms;
	return sign_notarize(c, s, block);
}

static void judge_nullify(struct consensus *c, const struct slot *s,
			  enum consensus_reason why)
{
	struct voter_set who;

	memset(&who, 0, sizeof(who));
	if (why == WHY_QUORUM_LATE)
		views_missing(&c->views, s, VOTE_NOTARIZE, &who);
	else if (why != WHY_NO_PARENT)
		voter_set_add(&who, electorate_leader(&c->voters, s->view));
	reasons_judge_voters(c, MATTER_NULLIFY, s->view, why, &who);
}

bool sign_nullify(struct consensus *c, uint64_t view, enum consensus_reason why)
{
	struct slot *s = views_slot(&c->views, view);
	struct statement what;

	init_statement(c, &what, VOTE_NULLIFY, view);
	if (!s)
		return false;
	if (consensus_sign_allowed(c, &what) && !must_wait(c, &what))
		judge_nullify(c, s, why);
	return cast(c, s, &what, NULL);
}

bool sign_finalize(struct consensus *c, struct slot *s)
{
	const struct certificate *held = slot_certificate(s, VOTE_NOTARIZE);
	struct statement what;

	if (s->view <= c->root.view)
		return false;
	if (!held) {
		reasons_judge(c, MATTER_FINALIZE, s->view, WHY_NOT_NOTARIZED);
		return false;
	}
	init_statement(c, &what, VOTE_FINALIZE, s->view);
	what.digest = held->what.digest;
	return cast(c, s, &what, NULL);
}
