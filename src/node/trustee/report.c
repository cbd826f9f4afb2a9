/* The trustees of running votes in `health`, metrics and `validator can-stop`.
 * A node knows only the condition of its own seeds, so a spare trustee is
 * reported only on the condition that no other seed is lost. */
#include "node/trustee/internal.h"

#include "base/clock.h"
#include "base/span.h"
#include "governance/hidden/form.h"
#include "monitor/readings.h"
#include "node/api/diagnosis.h"
#include "node/monitor/concerned.h"
#include "node/monitor/peer_reports.h"

#include <stdio.h>
#include <string.h>
#include <utlist.h>

/* Also the threshold of the alert TrusteeOverdue. */
#define OVERDUE_MS 30000U
/* Room for the count of the trustees that a text cannot name. */
#define MORE_BYTES 48U

/* Ascending. */
enum concern {
	CONCERN_NONE,
	CONCERN_AWAITING,
	CONCERN_FAULT,
	CONCERN_NO_SPARE,
	CONCERN_OVERDUE,
	CONCERN_SEED,
};

struct review {
	const struct tracked_vote *vote;
	const struct hidden_vote *v;
	/* Why a trustee does not count, or NULL. */
	const char *hindrances[DKG_TRUSTEES_MAX];
	uint32_t available, awaited;
	bool counts_self; /* this node is available, and its seed is needed */
	uint64_t awaited_ms;
};

/* The nodes that are online, by evidence of at most `max_age_ms`. */
struct presence {
	const struct diagnosis *d;
	uint64_t max_age_ms;
	enum absence validators[VOTERS_MAX];
};

/* Unlike for a quorum, a validator counts even if it depends on this node. */
static void presence_make(struct presence *out, const struct diagnosis *d,
			  uint64_t max_age_ms)
{
	*out = (struct presence){.d = d, .max_age_ms = max_age_ms};
	if (!d->node->trustee->votes)
		return;
	assessment_without_self(out->validators, &d->result, &d->facts,
				max_age_ms);
	for (uint32_t v = 0; v < d->facts.voters->count; v++)
		if (out->validators[v] != ABSENCE_UNCONFIRMED)
			out->validators[v] = d->result.absences[v];
}

static enum absence absence_of(const struct presence *p,
			       const struct public_key *key)
{
	const int seat = electorate_find(p->d->facts.voters, key);

	if (seat >= 0)
		return p->validators[seat];

	const struct peer_facts peer = peer_reports_of(p->d->node, key);

	return assessment_of_newcomer(&peer, p->max_age_ms);
}

static const char *hindrance_of(const struct presence *p,
				const struct review *r, const struct trustee *t)
{
	if (t->fault)
		return t->fault == TRUSTEE_BARRED
			       ? "is barred"
			       : "missed a deadline or lost its seed";
	if (t->sent == SENT_SHARE || turns_has_decrypted(r->v, t))
		return NULL;
	if (public_key_equal(&t->key, secret_key_public(p->d->node->key)))
		return r->vote->error ? "cannot use its seed" : NULL;

	const enum absence absence = absence_of(p, &t->key);

	return absence == ABSENCE_NONE ? NULL : absence_text(absence);
}

/* Other trustees may take over a turn, but the vote does not wait for that. */
static bool is_awaited(const struct hidden_vote *v, const struct trustee *t)
{
	const struct trustee *holder = secret_step_trustee(v, v->mix.step);

	return hidden_awaited_step(v, t) && (!holder || holder == t);
}

/* Returns false unless the vote depends on its trustees. */
static bool review_make(struct review *out, const struct presence *p,
			const struct tracked_vote *vote)
{
	const struct hidden_vote *v = governance_hidden_vote(
		ledger_governance(p->d->node->ledger), vote->proposal);

	if (!v || v->phase < HIDDEN_COMMIT || phase_needs_no_seed(v->phase))
		return false;
	*out = (struct review){
		.vote = vote,
		.v = v,
		.counts_self = vote->stage.duty == DUTY_SERVE && !vote->error,
	};
	for (uint32_t i = 0; i < v->count; i++) {
		const struct trustee *t = &v->trustees[i];

		out->hindrances[i] = hindrance_of(p, out, t);
		out->available += !out->hindrances[i];
		out->awaited += is_awaited(v, t);
	}

	const uint64_t working_ms =
		v->phase == HIDDEN_TURN ? turns_proving_ms(v) : 0;

	if (out->awaited > 0)
		out->awaited_ms = clock_span_ms(vote->phase_ms + working_ms,
						clock_mono_ms());
	return true;
}

static bool has_spare(const struct review *r)
{
	return r->available > r->v->dkg.threshold;
}

/* One or two trustees never have a spare, which no operator can change. */
static bool has_lost_spare(const struct review *r)
{
	return !has_spare(r) && r->available < r->v->count;
}

static enum concern concern_of(const struct review *r)
{
	if (r->vote->error && r->vote->stage.duty == DUTY_SERVE)
		return CONCERN_SEED;
	if (r->awaited_ms > OVERDUE_MS)
		return CONCERN_OVERDUE;
	if (has_lost_spare(r))
		return CONCERN_NO_SPARE;
	if (hidden_sound_trustees(r->v) < r->v->count)
		return CONCERN_FAULT;
	return r->awaited > 0 ? CONCERN_AWAITING : CONCERN_NONE;
}

static void name_trustees(char text[ERR_TEXT_BYTES], const struct node *n,
			  const struct review *r)
{
	char label[NODE_LABEL_BYTES];
	uint32_t unnamed = 0;

	for (uint32_t i = 0; i < r->v->count; i++) {
		const struct trustee *t = &r->v->trustees[i];
		const bool awaited = is_awaited(r->v, t);
		const char *hindrance = r->hindrances[i];
		const size_t used = strlen(text);

		if (!awaited && !hindrance)
			continue;
		diagnosis_append(text, "; %s %s%s%s",
				 label_of_key(label, n, &t->key),
				 awaited ? "is awaited" : "",
				 awaited && hindrance ? " and " : "",
				 hindrance ? hindrance : "");
		if (strlen(text) + MORE_BYTES >= ERR_TEXT_BYTES) {
			text[used] = '\0';
			unnamed++;
		}
	}
	if (unnamed > 0)
		diagnosis_append(text, "; %u more", unnamed);
}

static void name_progress(char text[ERR_TEXT_BYTES],
			  const struct hidden_vote *v)
{
	const uint32_t turns = v->dkg.threshold;

	if (v->phase == HIDDEN_TURN || v->phase == HIDDEN_VERIFYING)
		diagnosis_append(text, "%s%s %u of %u",
				 v->phase == HIDDEN_TURN ? "" : "verifying ",
				 secret_is_shuffle(v, v->mix.step)
					 ? "shuffle"
					 : "decryption",
				 v->mix.step % turns + 1, turns);
	else
		diagnosis_append(text, "%s", hidden_phase_name(v->phase));
}

static void describe(char text[ERR_TEXT_BYTES], const struct node *n,
		     const struct review *r)
{
	const uint32_t needed = r->v->dkg.threshold;

	diagnosis_append(text, "proposal %u (", r->vote->proposal);
	name_progress(text, r->v);
	diagnosis_append(text, ") needs %u of %u trustees, ", needed,
			 r->v->count);
	if (has_spare(r))
		diagnosis_append(text, "and can spare %u if no seed is lost",
				 r->available - needed);
	else if (r->available == needed)
		diagnosis_append(text, "and can spare none");
	else
		diagnosis_append(text, "but has %u", r->available);
	name_trustees(text, n, r);
}

/* Returns the number of votes, and the review of the most urgent vote. */
static unsigned find_worst(struct review *worst, const struct diagnosis *d)
{
	const struct tracked_vote *vote;
	unsigned count = 0;
	struct presence presence;
	struct review r;

	presence_make(&presence, d, AGE_NEVER);
	DL_FOREACH (d->node->trustee->votes, vote) {
		if (review_make(&r, &presence, vote) &&
		    (count++ == 0 || concern_of(&r) > concern_of(worst)))
			*worst = r;
	}
	return count;
}

/* The ledger of a node that is catching up shows outdated votes. */
bool trustee_health(struct admin_check *out, const struct diagnosis *d)
{
	struct review worst = {0};
	const unsigned count = d->facts.is_level ? find_worst(&worst, d) : 0;

	if (count == 0)
		return false;

	const enum concern concern = concern_of(&worst);

	*out = (struct admin_check){
		.name = "trustees",
		.ok = concern != CONCERN_SEED,
		.is_warning =
			concern > CONCERN_AWAITING && concern != CONCERN_SEED,
	};
	if (concern == CONCERN_SEED)
		diagnosis_append(out->text, "%.120s; ",
				 worst.vote->error_text.text);
	describe(out->text, d->node, &worst);
	if (count > 1)
		diagnosis_append(out->text, "; %u hidden votes are running",
				 count);
	return true;
}

void trustee_measure(struct readings *out, const struct diagnosis *d)
{
	const struct trustee_duties *duties = d->node->trustee;
	const struct tracked_vote *vote;
	uint32_t served = 0;
	uint32_t unusable = 0;
	uint32_t without_spare = 0;
	uint64_t awaited_ms = 0;
	struct presence presence;
	struct review r;

	presence_make(&presence, d, AGE_NEVER);
	DL_FOREACH (duties->votes, vote) {
		served += vote->stage.duty == DUTY_SERVE;
		unusable += vote->stage.duty == DUTY_SERVE && vote->error;
		if (!d->facts.is_level || !review_make(&r, &presence, vote))
			continue;
		without_spare += has_lost_spare(&r);
		if (r.awaited_ms > awaited_ms)
			awaited_ms = r.awaited_ms;
	}
	readings_set(out, METRIC_TRUSTEE_DUTIES, served);
	readings_set(out, METRIC_TRUSTEE_SEEDS_MISSING, unusable);
	readings_set(out, METRIC_TRUSTEE_AWAITED, (double)awaited_ms / 1000);
	readings_set(out, METRIC_TRUSTEES_BARRED, (double)duties->barred);
	readings_set(out, METRIC_VOTES_WITHOUT_SPARE, without_spare);
}

void trustee_find_awaited(struct concerned *out, const struct diagnosis *d)
{
	const struct tracked_vote *vote;
	struct review longest = {0};
	struct presence presence;
	struct review r;

	presence_make(&presence, d, AGE_NEVER);
	DL_FOREACH (d->node->trustee->votes, vote) {
		if (review_make(&r, &presence, vote) &&
		    r.awaited_ms > longest.awaited_ms)
			longest = r;
	}
	for (uint32_t i = 0; longest.v && i < longest.v->count; i++)
		if (is_awaited(longest.v, &longest.v->trustees[i]))
			concerned_add(out, &longest.v->trustees[i].key);
}

void trustee_find_unavailable(struct concerned *out, const struct diagnosis *d)
{
	const struct tracked_vote *vote;
	struct presence presence;
	struct review r;

	presence_make(&presence, d, AGE_NEVER);
	DL_FOREACH (d->node->trustee->votes, vote) {
		if (!review_make(&r, &presence, vote) || !has_lost_spare(&r))
			continue;
		for (uint32_t i = 0; i < r.v->count; i++)
			if (r.hindrances[i])
				concerned_add(out, &r.v->trustees[i].key);
	}
}

/* Ascending. */
enum stop_effect {
	STOP_UNAFFECTED,
	STOP_SPARED,
	STOP_MUST_RETURN,
	STOP_REFUSED,
};

/* A former validator is not expected back. */
static bool is_expected_back(const struct diagnosis *d)
{
	const struct governance *g = ledger_governance(d->node->ledger);

	return d->facts.seat >= 0 ||
	       named_trustees_include(&governance_settings(g)->trustees,
				      secret_key_public(d->node->key));
}

/* A stop during key generation removes the trustee permanently. During voting,
 * a trustee may restart even without a spare, or else one vote would block
 * upgrades for its whole period. */
static enum stop_effect stop_effect_of(const struct review *r,
				       const struct diagnosis *d)
{
	if (!r->counts_self)
		return STOP_UNAFFECTED;
	if (r->v->phase < HIDDEN_KEYED)
		return STOP_REFUSED;
	if (has_spare(r))
		return STOP_SPARED;
	return r->v->phase != HIDDEN_KEYED || !is_expected_back(d)
		       ? STOP_REFUSED
		       : STOP_MUST_RETURN;
}

void trustee_check_stop(struct admin_stop *out, const struct diagnosis *d,
			uint64_t max_age_ms)
{
	enum stop_effect worst = STOP_UNAFFECTED;
	const struct tracked_vote *vote;
	struct presence presence;
	struct review r;

	presence_make(&presence, d, max_age_ms);
	out->trustee[0] = '\0';
	out->is_needed_trustee = out->can_restart = false;
	DL_FOREACH (d->node->trustee->votes, vote) {
		if (!review_make(&r, &presence, vote))
			continue;
		out->is_needed_trustee |= r.counts_self && !has_spare(&r);
		if (stop_effect_of(&r, d) <= worst)
			continue;
		worst = stop_effect_of(&r, d);
		out->trustee[0] = '\0';
		describe(out->trustee, d->node, &r);
	}
	if (worst != STOP_REFUSED)
		return;
	out->is_observer = false;
	if (out->can_stop)
		snprintf(out->text, sizeof(out->text),
			 "a hidden vote needs this node as a trustee");
	out->can_stop = false;
}
