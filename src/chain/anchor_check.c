#include "chain/anchor_check.h"

#include <inttypes.h>
#include <stdio.h>
#include <time.h>

/* ---- Comparison ---- */

void anchor_horizon_advance(struct anchor_horizon *h, uint64_t final,
			    uint64_t ledger_ms, uint64_t now_ms)
{
	if (ledger_ms >= h->seen_ms)
		*h = (struct anchor_horizon){h->seen_final, final, now_ms};
	else if (now_ms < h->seen_ms) /* The clock was corrected. */
		h->seen_ms = now_ms;
}

enum anchor_presence anchor_presence_of(const struct logged_anchor *a,
					const struct chain_anchor *record,
					uint64_t checkpoint_height,
					uint64_t *made_ms)
{
	/* The ledger anchors only its latest checkpoint. */
	if (!record)
		return a->height < checkpoint_height ? ANCHOR_ABSENT
						     : ANCHOR_AWAITED;
	if (!hash_equal(&a->roots.checkpoint, &record->data.checkpoint) ||
	    !hash_equal(&a->roots.state_root, &record->data.state_root) ||
	    !hash_equal(&a->roots.outcome_root, &record->data.outcome_root))
		return ANCHOR_ABSENT;
	*made_ms = record->made_ms;
	return ANCHOR_PRESENT;
}

static void add(struct anchor_group *group, const struct logged_anchor *a)
{
	if (group->count++ == 0)
		group->first = a->height;
}

static void add_matched(struct anchor_check *c, const struct logged_anchor *a,
			uint64_t made_ms, bool is_final)
{
	add(&c->matched, a);
	c->is_past_gap |= made_ms >= c->gap.until_ms;
	if (a->dropped_block > 0)
		return;
	c->newest = *a;
	c->newest_made_ms = made_ms;
	if (is_final)
		c->newest_final = *a;
}

/* The ledger keeps only its last gap, so that gap also stands for earlier ones.
 * It explains nothing that follows an anchor which was made after it. */
static void add_absent(struct anchor_check *c, const struct logged_anchor *a)
{
	if (c->gap.until_ms > 0 && !c->is_past_gap)
		add(&c->lost, a);
	else if (a->dropped_block > 0)
		add(&c->dropped, a);
	else
		add(&c->contradicted, a);
}

static void compare(struct anchor_check *c, struct logged_anchor *a,
		    const struct anchor_history *h, bool is_final)
{
	uint64_t made_ms = 0;
	const enum anchor_presence presence = h->find(h->context, a, &made_ms);

	a->is_matched = presence == ANCHOR_PRESENT;
	if (a->is_matched)
		add_matched(c, a, made_ms, is_final);
	else if (presence == ANCHOR_UNAVAILABLE)
		add(&c->unavailable, a);
	else if (presence == ANCHOR_ABSENT || a->block <= h->current_to)
		add_absent(c, a);
	else if (is_final)
		add(&c->awaited, a);
}

bool anchor_check_step(struct anchor_check *c, struct anchor_log *log,
		       const struct anchor_history *history, size_t limit)
{
	if (c->next == 0)
		c->gap = history->gap;
	for (size_t done = 0; done < limit && c->next < log->count; done++) {
		struct logged_anchor *a = &log->anchor[c->next++];

		compare(c, a, history, a->block <= log->final);
	}
	return c->next == log->count;
}

/* ---- Verdicts ---- */

struct phrase {
	char text[72];
};

static struct phrase name_of(const struct anchor_group *group)
{
	struct phrase p;

	if (group->count == 1)
		(void)snprintf(p.text, sizeof(p.text), "anchor %" PRIu64,
			       group->first);
	else
		(void)snprintf(p.text, sizeof(p.text),
			       "anchor %" PRIu64 " and %" PRIu64 " more",
			       group->first, group->count - 1);
	return p;
}

static struct phrase time_of(uint64_t ms)
{
	const time_t seconds = (time_t)(ms / 1000);
	struct phrase p = {""};
	struct tm utc;

	if (gmtime_r(&seconds, &utc))
		(void)strftime(p.text, sizeof(p.text), "%F %T", &utc);
	return p;
}

bool anchor_check_is_partial(const struct anchor_check *c,
			     const struct anchor_log *log,
			     struct err_text *text)
{
	if (log->incomplete.text[0])
		err_set(text, ERR_NOT_PROVEN,
			"cannot read all anchors of the gateway: %.150s",
			log->incomplete.text);
	else if (c->unavailable.count > 0)
		err_set(text, ERR_NOT_PROVEN,
			"the ledger's records for %s are not available",
			name_of(&c->unavailable).text);
	return log->incomplete.text[0] || c->unavailable.count > 0;
}

static void describe_acknowledged(const struct anchor_check *c,
				  struct err_text *text)
{
	struct err_text lost = {""};

	if (c->lost.count > 0)
		err_set(&lost, ERR_CHECK_FAILED,
			"a restore lost the history of %s; the last recorded "
			"gap is from %s to %s UTC",
			name_of(&c->lost).text, time_of(c->gap.from_ms).text,
			time_of(c->gap.until_ms).text);
	if (c->dropped.count == 0)
		*text = lost;
	else
		err_set(text, ERR_CHECK_FAILED,
			"the history lacks %s, which the network has dropped "
			"from the gateway%s%s",
			name_of(&c->dropped).text, lost.text[0] ? "; " : "",
			lost.text);
}

enum anchor_verdict anchor_check_verdict(const struct anchor_check *c,
					 const struct anchor_log *log,
					 struct err_text *text)
{
	if (c->contradicted.count > 0) {
		err_set(text, ERR_CHECK_FAILED,
			"the history contradicts the main chain's %s, and no "
			"recorded gap explains it: the history was rewritten, "
			"or chain keys were stolen",
			name_of(&c->contradicted).text);
		return ANCHORS_CONTRADICTED;
	}
	if (log->is_foreign && log->count == 0 && !log->incomplete.text[0]) {
		err_set(text, ERR_CHECK_FAILED,
			"the gateway belongs to another network");
		return ANCHORS_FOREIGN;
	}
	if (c->lost.count > 0 || c->dropped.count > 0) {
		describe_acknowledged(c, text);
		return ANCHORS_ACKNOWLEDGED;
	}
	if (anchor_check_is_partial(c, log, text))
		return ANCHORS_NOT_PROVEN;
	if (c->awaited.count > 0) {
		err_set(text, ERR_NOT_PROVEN,
			"the node is behind the main chain, and has not "
			"reached %s",
			name_of(&c->awaited).text);
		return ANCHORS_BEHIND;
	}
	if (c->newest.height == 0) {
		err_set(text, ERR_NOT_PROVEN, "not yet anchored");
		return ANCHORS_NONE;
	}
	err_set(text, ERR_OK,
		"the history matches every anchor up to height %" PRIu64,
		c->newest.height);
	return ANCHORS_MATCH;
}

const char *anchor_verdict_name(enum anchor_verdict verdict)
{
	static const char *const NAMES[] = {
		[ANCHORS_NONE] = "not_anchored",
		[ANCHORS_MATCH] = "match",
		[ANCHORS_BEHIND] = "behind",
		[ANCHORS_NOT_PROVEN] = "not_proven",
		[ANCHORS_ACKNOWLEDGED] = "acknowledged",
		[ANCHORS_FOREIGN] = "other_network",
		[ANCHORS_CONTRADICTED] = "contradicted",
	};

	return NAMES[verdict];
}
