#include "consensus/reasons.h"

#include "base/assert.h"
#include "consensus/state.h"

#include <inttypes.h>
#include <stdio.h>
#include <string.h>

enum stance { STANCE_FREE, STANCE_DONE, STANCE_WAITS, STANCE_REFUSED };
enum news { NEWS_ALWAYS, NEWS_VIEW, NEWS_LATE };

static const struct {
	enum stance stance;
	enum news news;
	const char *rule;
	const char *sentence;
} TABLE[CONSENSUS_REASONS] = {
#define WHY_ROW(symbol, stance, news, rule, sentence)                          \
	[WHY_##symbol] = {STANCE_##stance, NEWS_##news, rule, sentence},
	REASONS(WHY_ROW)
#undef WHY_ROW
};

static const char *const MATTER_WORDS[CONSENSUS_MATTERS] = {
#define MATTER_ROW(symbol, words) words,
	MATTERS(MATTER_ROW)
#undef MATTER_ROW
};

static const char *const STANCE_WORDS[] = {"free", "done", "waits", "refused"};

_Static_assert(CONSENSUS_REASONS <= 64, "a bit for each reason");

bool reason_refuses(enum consensus_reason reason)
{
	return reason != WHY_NONE && TABLE[reason].stance == STANCE_REFUSED;
}

/* While all signing is blocked, the reasons for individual votes add
 * nothing. */
static bool is_moot(const struct reasons *r, enum consensus_matter matter)
{
	return matter >= MATTER_PROPOSE && matter <= MATTER_FINALIZE &&
	       r->held[MATTER_SIGN].reason != WHY_FREE;
}

static bool is_same(const struct consensus_judgement *a,
		    const struct consensus_judgement *b)
{
	return a->reason == b->reason &&
	       (a->view == b->view || TABLE[a->reason].news == NEWS_ALWAYS) &&
	       memcmp(&a->who, &b->who, sizeof(a->who)) == 0;
}

/* Decide whether to report a judgement. Reasons that occur in every view are
 * reported only if the view is late, or if they supersede an earlier report
 * about the same view. */
static bool is_news(const struct reasons *r,
		    const struct consensus_judgement *held, bool late)
{
	const struct consensus_judgement *told = &r->told[held->matter];
	bool usual = TABLE[held->reason].news == NEWS_LATE && !late;

	if (held->reason == WHY_NONE || is_moot(r, held->matter))
		return false;
	if (held->matter == MATTER_MESSAGE)
		return !usual && (r->refused >> held->reason & 1) == 0;
	if (told->reason == WHY_NONE)
		return !usual && held->reason != WHY_FREE;
	if (usual &&
	    (told->view != held->view || TABLE[told->reason].news != NEWS_VIEW))
		return false;
	return !is_same(held, told);
}

static void tell(struct reasons *r, enum consensus_matter matter, bool late)
{
	const struct consensus_judgement *held = &r->held[matter];

	if (!r->explains || r->news_count == CONSENSUS_JUDGEMENTS_MAX ||
	    !is_news(r, held, late))
		return;
	if (matter == MATTER_MESSAGE)
		r->refused |= UINT64_C(1) << held->reason;
	r->told[matter] = *held;
	r->news[r->news_count++] = *held;
}

void reasons_begin(struct consensus *c, bool explain)
{
	struct reasons *r = &c->reasons;

	if (explain && !r->explains) {
		memset(r->told, 0, sizeof(r->told));
		r->refused = 0;
	}
	r->explains = explain;
	r->news_count = 0;
}

void reasons_judge_voters(struct consensus *c, enum consensus_matter matter,
			  uint64_t view, enum consensus_reason reason,
			  const struct voter_set *who)
{
	struct consensus_judgement *held = &c->reasons.held[matter];

	assert(reason != WHY_NONE);
	if (held->view != view)
		tell(&c->reasons, matter, false);
	else if (TABLE[held->reason].stance == STANCE_DONE)
		return; /* DONE is final within a view. */
	held->view = view;
	held->matter = matter;
	held->reason = reason;
	held->who = *who;
}

void reasons_judge(struct consensus *c, enum consensus_matter matter,
		   uint64_t view, enum consensus_reason reason)
{
	static const struct voter_set NOBODY;

	reasons_judge_voters(c, matter, view, reason, &NOBODY);
}

void reasons_judge_voter(struct consensus *c, enum consensus_matter matter,
			 uint64_t view, enum consensus_reason reason,
			 uint32_t voter)
{
	struct voter_set who;

	memset(&who, 0, sizeof(who));
	if (voter < c->voters.count)
		voter_set_add(&who, voter);
	reasons_judge_voters(c, matter, view, reason, &who);
}

/* Reset the matters of the view. Those of the node (sign, send, commit)
 * stay. */
void reasons_leave(struct consensus *c)
{
	struct reasons *r = &c->reasons;

	for (int m = MATTER_PROPOSE; m < CONSENSUS_MATTERS; m++) {
		tell(r, (enum consensus_matter)m, false);
		r->held[m].reason = WHY_NONE;
	}
	r->refused = 0;
}

void reasons_end(struct consensus *c)
{
	struct reasons *r = &c->reasons;
	bool late = c->clock_ms != CONSENSUS_NEVER &&
		    c->now_ms - c->clock_ms >= c->config.delta_ms;

	for (int m = 0; r->explains && m < CONSENSUS_MATTERS; m++)
		tell(r, (enum consensus_matter)m, late);
	r->held[MATTER_MESSAGE].reason = WHY_NONE;
}

static int write_who(char *out, size_t size, const struct voter_set *who)
{
	uint32_t count = voter_set_count(who);
	int n = snprintf(out, size, "validator%s", count == 1 ? "" : "s");

	for (uint32_t i = 0; i < VOTERS_MAX; i++) {
		if (voter_set_has(who, i))
			n += snprintf(out + n, size - (size_t)n, " %" PRIu32,
				      i);
	}
	return n;
}

void consensus_judgement_text(char out[CONSENSUS_JUDGEMENT_TEXT],
			      const struct consensus_judgement *j)
{
	const size_t size = CONSENSUS_JUDGEMENT_TEXT;
	bool names = voter_set_count(&j->who) > 0;
	const char *rule = TABLE[j->reason].rule;
	int n = snprintf(out, size, "view %" PRIu64 ": %s %s: %s", j->view,
			 MATTER_WORDS[j->matter],
			 STANCE_WORDS[TABLE[j->reason].stance],
			 TABLE[j->reason].sentence);

	if (!names && !rule[0])
		return;
	n += snprintf(out + n, size - (size_t)n, " (");
	if (names)
		n += write_who(out + n, size - (size_t)n, &j->who);
	n += snprintf(out + n, size - (size_t)n, "%s%s)",
		      names && rule[0] ? "; " : "", rule);
	assert(n < CONSENSUS_JUDGEMENT_TEXT);
}
