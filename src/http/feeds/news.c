/* Handler for /api/feed.atom, a news feed derived from the current state (SPEC
 * http 9). */
#include "http/feeds/news.h"

#include "admin/json/json.h"
#include "base/assert.h"
#include "base/clock.h"
#include "base/network_time.h"
#include "http/feeds/counts.h"
#include "http/feeds/digest.h"

#include <inttypes.h>

#define RESULTS_MAX   50u
#define PROPOSALS_MAX 2048u /* twice as many as can be open */
#define ACTS_MAX      20
#define CANCELLED_MAX 10
#define BODY_BYTES    384
/* The times for which a cancellation waits for its new meeting: between the two
 * transactions of one convener, and for the approvals of the others. */
#define CALL_WAIT_MS	 UINT64_C(30000)
#define APPROVAL_WAIT_MS UINT64_C(172800000)
#define ENDING_MS	 UINT64_C(86400000)

const struct rpc_param NEWS_PARAMS[] = {
	{"account", RPC_HASH, false,
	 "Add entries for this account: reminders to vote, ballots of its "
	 "delegates, nominations, and replacements of its key"},
	{"lang", RPC_STRING, false, "Language: en, de, es or fr (default: en)"},
	{"pass", RPC_STRING, false,
	 "Read pass with scope 1, for a members-only site"},
	{NULL, RPC_STRING, false, NULL},
};

/* The location of an entry in the text built so far. */
struct span {
	uint64_t time_ms;
	size_t offset, size;
};

struct news {
	struct digest digest;
	struct atom_feed feed;
	json_t *status; /* owns the strings of `feed` */
	json_t *items;	/* the proposal numbers of announced meetings */
	char key[HASH_HEX_BYTES]; /* the account's current key */
	bool has_new_key;
	bool is_departing; /* a report of death or resignation is approved */
	uint64_t now_ms;
	unsigned proposals, results;
	struct buffer *spans;
	size_t text_size;
	const struct news_reader *reader; /* NULL: write Atom */
};

static bool says(const json_t *row, const char *name, const char *word)
{
	return strcmp(json_get_text(row, name), word) == 0;
}

static bool is_item(const struct news *n, uint64_t proposal)
{
	for (size_t i = 0; i < json_array_size(n->items); i++)
		if (json_integer_value(json_array_get(n->items, i)) ==
		    (json_int_t)proposal)
			return true;
	return false;
}

/* Until a meeting ends, its notice replaces the entries of its items, except
 * that a nominee must respond, and a forged ballot must be noticed. */
static bool is_covered(const struct news *n, const struct atom_entry *entry)
{
	if (strcmp(entry->page, "proposal") != 0 ||
	    strcmp(entry->kind, "nominated") == 0 ||
	    strcmp(entry->kind, "key-ballot") == 0)
		return false;
	return is_item(n, entry->number);
}

static void add_entry(struct news *n, struct buffer *out,
		      const struct atom_entry *entry)
{
	const size_t before = out->size;
	struct span span = {.time_ms = entry->time_ms, .offset = n->text_size};
	char id[64];

	snprintf(id, sizeof(id), "%s %" PRIu64, entry->kind, entry->number);
	if (is_covered(n, entry) || !digest_claim(&n->digest, id))
		return;
	if (n->reader) {
		n->reader->visit(n->reader->context, entry);
		return;
	}
	atom_add_entry(out, &n->feed, entry);
	span.size = out->size - before;
	n->text_size += span.size;
	buffer_add(n->spans, &span, sizeof(span));
}

/* --- The network --- */

static json_t *ask_status(const struct digest *d)
{
	(void)d;
	return json_object();
}

/* Proposals and register acts from a gap leave no other trace. */
static void add_restore(struct news *n, struct buffer *out)
{
	const uint64_t until_ms = json_get_number(n->status, "restored_ms");
	const struct tm dates[] = {
		words_date(json_get_number(n->status, "lost_from_ms")),
		words_date(until_ms)};
	char times[2][32], body[BODY_BYTES];
	const struct atom_entry entry = {
		.page = "proposals",
		.number = until_ms,
		.kind = "site-restored",
		.time_ms = until_ms,
		.headline = n->feed.words->site_restored,
		.title = "",
		.body = body,
	};

	if (until_ms == 0)
		return;
	for (size_t i = 0; i < 2; i++)
		strftime(times[i], sizeof(times[i]), "%Y-%m-%d %H:%M",
			 &dates[i]);
	snprintf(body, sizeof(body), "%s%s – %s UTC", n->feed.words->redo,
		 times[0], times[1]);
	add_entry(n, out, &entry);
}

static bool take_status(struct digest *d, struct buffer *out, json_t *status)
{
	struct news *n = (struct news *)d;

	n->status = json_incref(status);
	n->items = json_array();
	n->now_ms = network_time_ms();
	n->spans = buffer_new("", 0);
	n->feed = (struct atom_feed){
		.words = d->words,
		.origin = d->origin,
		.network = json_get_text(status, "genesis_hash"),
		.name = d->site_name[0] ? d->site_name
					: json_get_text(status, "chain_id"),
		.account = json_get_text(d->params, "account"),
	};
	add_restore(n, out);
	return false;
}

/* --- The account's key --- */

static void add_replacement(struct news *n, struct buffer *out,
			    const json_t *act)
{
	const struct words *w = n->feed.words;
	struct atom_entry entry = {
		.page = "act",
		.number = json_get_number(act, "act"),
		.time_ms = json_get_number(act, "created_ms"),
		.headline = w->replacing,
		.title = "",
	};

	if (says(act, "state", "open")) {
		entry.kind = "key-requested";
		entry.body = w->object;
	} else if (says(act, "state", "delayed")) {
		entry.kind = "key-approved";
		entry.body = w->object_until;
		entry.deadline_ms = json_get_number(act, "due_ms");
	} else if (says(act, "state", "done")) {
		entry.kind = "key-replaced";
		entry.headline = w->replaced;
		entry.body = w->appeal;
		entry.time_ms = json_get_number(act, "due_ms");
	}
	if (entry.kind)
		add_entry(n, out, &entry);
}

static bool take_acts(struct digest *d, struct buffer *out, json_t *page)
{
	const json_t *act;
	size_t i;

	json_array_foreach (json_object_get(page, "acts"), i, act) {
		if (says(act, "kind", "replace"))
			add_replacement((struct news *)d, out, act);
		if (json_get_flag(act, "departure") &&
		    says(act, "state", "delayed"))
			((struct news *)d)->is_departing = true;
	}
	return false;
}

static json_t *ask_account(const struct digest *d)
{
	if (!d->account)
		return NULL;
	return json_pack("{s:O, s:b}", "account", d->account, "proof", false);
}

static json_t *ask_agenda(const struct digest *d)
{
	json_t *params = ask_account(d);

	if (params) {
		json_put(params, "indirect", json_true());
		json_put(params, "recent_ballots", json_true());
	}
	return params;
}

static void add_ended_role(struct news *n, struct buffer *out,
			   const json_t *role)
{
	const struct words *w = n->feed.words;
	const bool is_delegate = says(role, "role", "delegate");
	const char *name = json_get_text(role, "name");
	const struct atom_entry entry = {
		.page = "act",
		.number = json_get_number(role, "act"),
		.kind = is_delegate ? "delegate-left" : "guardian-left",
		.account = n->feed.account,
		.time_ms = json_get_number(role, "since_ms"),
		.headline = is_delegate ? w->delegate_left : w->guardian_left,
		.title = name[0] ? name : json_get_text(role, "account"),
		.body = w->choose_another,
	};

	add_entry(n, out, &entry);
}

static bool take_member(struct digest *d, struct buffer *out, json_t *member)
{
	struct news *n = (struct news *)d;
	const json_t *role;
	size_t i;

	json_array_foreach (json_object_get(member, "ended_roles"), i, role)
		add_ended_role(n, out, role);
	snprintf(n->key, sizeof(n->key), "%s",
		 json_get_text(member, "account"));
	n->has_new_key = json_get_flag(member, "former_key");
	return take_acts(d, out, member);
}

static json_t *ask_past_acts(const struct digest *d)
{
	const struct news *n = (const struct news *)d;

	if (!n->has_new_key && !n->reader)
		return NULL;
	return json_pack("{s:O, s:i}", "account", d->account, "limit",
			 ACTS_MAX);
}

/* --- Votes, the same for everybody --- */

static const char *end_phrase(const struct words *w, const json_t *vote)
{
	if (json_get_number(vote, "continuation_ms") > 0 &&
	    json_get_number(vote, "continued_from_ms") == 0)
		return w->ends_if_attended;
	return json_get_flag(vote, "may_end_early") ? w->ends_at_latest
						    : w->ends;
}

static struct atom_entry vote_entry(const struct news *n, const json_t *vote,
				    const char *kind, const char *headline)
{
	return (struct atom_entry){
		.page = "proposal",
		.number = json_get_number(vote, "proposal"),
		.kind = kind,
		.time_ms = json_get_number(vote, "voting_start_ms"),
		.headline = headline,
		.title = json_get_text(vote, "title"),
		.body = end_phrase(n->feed.words, vote),
		.deadline_ms = json_get_number(vote, "voting_end_ms"),
	};
}

/* The time of a restore during or after the vote's opening, or 0. */
static uint64_t restored_ms(const struct news *n, const json_t *vote)
{
	const uint64_t time_ms = json_get_number(
		json_get_number(vote, "reported_loss_ms") ? n->status : vote,
		"restored_ms");

	return time_ms >= json_get_number(vote, "voting_start_ms") ? time_ms
								   : 0;
}

static bool has_lost_key(const json_t *vote)
{
	return says(vote, "state", "expired") &&
	       says(vote, "reason", "its trustees have lost the key");
}

static const char *advisory_headline(const struct words *w, const char *binding)
{
	if (binding == w->passed)
		return w->advisory_passed;
	if (binding == w->rejected || binding == w->no_winner)
		return w->advisory_rejected;
	return binding == w->elected ? w->advisory_result : binding;
}

/* Returns 0 unless the result can be appealed now. SPEC authority 2.11. */
static uint64_t appeal_deadline_ms(const struct news *n, const json_t *review)
{
	const uint64_t until_ms = json_get_number(review, "appeal_until_ms");

	if (!json_get_number(review, "waits_until_ms") ||
	    json_get_number(review, "appeal") || until_ms <= n->now_ms)
		return 0;
	return until_ms;
}

/* A passed proposal keeps the same entry while it is queued and executed. */
static struct atom_entry result_entry(const struct news *n, const json_t *vote)
{
	const json_t *election = json_object_get(vote, "election");
	const struct words *w = n->feed.words;
	struct atom_entry entry =
		vote_entry(n, vote, json_get_text(vote, "state"), w->passed);

	entry.time_ms = json_get_number(vote, "ended_ms");
	if (says(vote, "state", "rejected")) {
		entry.headline = election ? w->no_winner : w->rejected;
		entry.rejected_in = json_get_number(vote, "meeting");
	} else if (says(vote, "state", "cancelled")) {
		entry.headline = w->cancelled;
	} else if (says(vote, "state", "expired")) {
		entry.headline = w->expired;
	} else if (says(vote, "state", "counting") ||
		   says(vote, "state", "decrypting")) {
		entry.kind = "counting";
		entry.headline = w->counting;
		entry.time_ms = entry.deadline_ms;
	} else if (json_get_flag(election, "too_few_elected")) {
		entry.kind = "execution-failed";
		entry.headline = w->not_executed;
		entry.time_ms = entry.deadline_ms;
	} else if (election && says(vote, "state", "execution-failed")) {
		/* Some winners may have been paid. */
		entry.headline = w->incomplete;
	} else if (election) {
		entry.kind = "counted";
		entry.headline = w->elected;
		entry.time_ms = entry.deadline_ms;
	} else {
		entry.kind = "passed";
		entry.time_ms = entry.deadline_ms;
	}
	if (json_get_flag(vote, "advisory"))
		entry.headline = advisory_headline(w, entry.headline);
	entry.has_options = election && !has_lost_key(vote) &&
			    strcmp(entry.kind, "counting") != 0;
	entry.deadline_ms =
		appeal_deadline_ms(n, json_object_get(vote, "review"));
	return entry;
}

static void add_result_text(const struct news *n, struct buffer *out,
			    const json_t *vote)
{
	const struct words *w = n->feed.words;
	const json_t *tally = json_object_get(vote, "tally");

	if (has_lost_key(vote)) {
		buffer_print(out, "%s", w->key_lost);
		return;
	}
	if (restored_ms(n, vote) > 0)
		buffer_print(out, "%s", w->after_restore);
	counts_add_tally(out, w, tally);
	if (json_get_number(vote, "repeat_until_ms")) {
		buffer_print(out, "%s", w->repeat);
		return;
	}
	if (json_get_flag(vote, "ended_early"))
		buffer_print(out, "%s", w->ended_early);
	else if (says(vote, "state", "rejected") && counts_miss_quorum(tally))
		buffer_print(out, "%s", w->no_quorum);
	if (appeal_deadline_ms(n, json_object_get(vote, "review")) > 0)
		buffer_print(out, "%s", w->result_waits);
	else
		buffer_print(out, "%s",
			     json_get_flag(vote, "advisory") ? w->advisory
							     : w->see_result);
}

/* The title of an election, followed by the labels of its first winners. */
static struct buffer *title_with_winners(const json_t *vote)
{
	const json_t *election = json_object_get(vote, "election");
	const json_t *labels = json_object_get(election, "labels");
	const size_t shown = json_array_size(labels);
	const size_t all =
		json_array_size(json_object_get(election, "winners"));
	const char *title = json_get_text(vote, "title");
	struct buffer *out = buffer_new(title, strlen(title));

	for (size_t i = 0; i < shown; i++) {
		const json_t *label = json_array_get(labels, i);

		buffer_print(out, "%s", i == 0 ? " → " : " · ");
		buffer_add(out, json_string_value(label),
			   json_string_length(label));
	}
	if (shown > 0 && shown < all)
		buffer_print(out, " (+%zu)", all - shown);
	return out;
}

static void add_vote(struct news *n, struct buffer *out, const json_t *vote)
{
	const uint64_t continued_ms =
		json_get_number(vote, "continued_from_ms");
	struct atom_entry entry;
	const bool is_amended = json_get_number(vote, "amends") > 0;
	struct buffer *body = buffer_new("", 0);
	struct buffer *title = NULL;

	if (is_amended)
		buffer_print(body, "%s", n->feed.words->amended);
	if (says(vote, "state", "voting") && restored_ms(n, vote) > 0) {
		entry = vote_entry(n, vote, "restored",
				   n->feed.words->restored);
		entry.time_ms = restored_ms(n, vote);
		entry.body = n->feed.words->vote_again;
		/* Before version 11, a vote stays open without its key. */
		if (json_get_number(vote, "reported_loss_ms") &&
		    !json_get_number(vote, "restored_ms") &&
		    (says(vote, "privacy", "sealed") ||
		     says(vote, "privacy", "secret"))) {
			entry.headline = n->feed.words->at_risk;
			entry.body = n->feed.words->key_at_risk;
		}
	} else if (says(vote, "state", "voting") && continued_ms > 0) {
		entry = vote_entry(n, vote, "continued",
				   n->feed.words->continued);
		entry.time_ms = continued_ms;
	} else if (says(vote, "state", "voting")) {
		entry = vote_entry(n, vote, "opened", n->feed.words->opened);
	} else {
		entry = result_entry(n, vote);
		add_result_text(n, body, vote);
		/* Proposals that were cancelled early sort among the open
		 * votes. Do not count them, or they could displace open
		 * votes. */
		n->results +=
			json_get_number(vote, "voting_end_ms") <=
			(n->reader ? n->reader->complete_from_ms : n->now_ms);
	}
	if (entry.headline == n->feed.words->elected ||
	    entry.headline == n->feed.words->advisory_result) {
		title = title_with_winners(vote);
		entry.title = title->data;
	}
	if (says(vote, "state", "voting"))
		buffer_print(body, "%s", entry.body);
	entry.body = body->data;
	entry.is_amended = is_amended;
	add_entry(n, out, &entry);
	buffer_drop(&body);
	buffer_drop(&title);
}

static json_t *ask_votes(const struct digest *d)
{
	(void)d;
	return json_pack("{s:s, s:b}", "sort", "closing", "tallies", true);
}

static bool take_votes(struct digest *d, struct buffer *out, json_t *page)
{
	struct news *n = (struct news *)d;
	const json_t *vote;
	size_t i;

	json_array_foreach (json_object_get(page, "proposals"), i, vote) {
		const bool was_opened =
			json_get_number(vote, "snapshot_height") > 0;

		if (was_opened || has_lost_key(vote))
			add_vote(n, out, vote);
		if (++n->proposals == PROPOSALS_MAX ||
		    n->results == RESULTS_MAX)
			return false;
	}
	return true;
}

/* A flood of cancelled proposals with late dates must not hide open votes. */
static json_t *ask_open_votes(const struct digest *d)
{
	return ((const struct news *)d)->proposals == PROPOSALS_MAX
		       ? json_pack("{s:s}", "state", "voting")
		       : NULL;
}

static bool take_open_votes(struct digest *d, struct buffer *out, json_t *page)
{
	const json_t *vote;
	size_t i;

	json_array_foreach (json_object_get(page, "proposals"), i, vote)
		add_vote((struct news *)d, out, vote);
	return true;
}

/* --- The account's ballots --- */

/* A holder's power is usually attested only when the holder votes.
 * Mail also reminds the other people in the list of missing voters: those who
 * must first accept their invitation, or must use a former key. */
static bool can_vote(const struct news *n, const json_t *vote)
{
	if (json_get_flag(vote, "may_vote"))
		return true;
	if (!says(vote, "state", "voting"))
		return false;
	if (says(json_object_get(vote, "obstacle"), "why", "power_unknown"))
		return true;
	if (!n->reader)
		return false;
	return json_object_get(vote, "voting_key") ||
	       (says(json_object_get(vote, "obstacle"), "why", "invited") &&
		json_get_number(json_object_get(vote, "own"), "weight") > 0);
}

static void add_ending(struct news *n, struct buffer *out, const json_t *vote)
{
	struct atom_entry entry =
		vote_entry(n, vote, "ending", n->feed.words->ending);
	const uint64_t half_ms =
		clock_span_ms(entry.time_ms, entry.deadline_ms) / 2;

	entry.account = n->feed.account;
	entry.time_ms =
		entry.deadline_ms - (half_ms < ENDING_MS ? half_ms : ENDING_MS);
	if (entry.time_ms <= n->now_ms && can_vote(n, vote) &&
	    !n->is_departing && !json_get_flag(vote, "represented") &&
	    !json_is_object(json_object_get(vote, "ballot")))
		add_entry(n, out, &entry);
}

static void add_delegates(struct news *n, struct buffer *out,
			  const json_t *vote)
{
	const struct words *w = n->feed.words;
	struct atom_entry entry;
	const bool is_election = json_object_get(vote, "election") != NULL;
	const json_t *part;
	size_t i;

	if (json_object_get(json_object_get(vote, "ballot"), "proxy")) {
		entry = vote_entry(n, vote, "delegate-secret", w->lent_secret);
		entry.account = n->feed.account;
		add_entry(n, out, &entry);
	}
	json_array_foreach (json_object_get(vote, "lent"), i, part) {
		if (is_election && says(part, "choice", "for"))
			entry = vote_entry(n, vote, "delegate-marks",
					   w->lent_marks);
		else if (is_election && says(part, "choice", "against"))
			entry = vote_entry(n, vote, "delegate-none",
					   w->lent_none);
		else if (says(part, "choice", "for"))
			entry = vote_entry(n, vote, "delegate-for",
					   w->lent_for);
		else if (says(part, "choice", "against"))
			entry = vote_entry(n, vote, "delegate-against",
					   w->lent_against);
		else if (says(part, "choice", "abstain"))
			entry = vote_entry(n, vote, "delegate-abstain",
					   w->lent_abstain);
		else if (says(part, "choice", "hidden"))
			entry = vote_entry(n, vote, "delegate-hidden",
					   w->lent_hidden);
		else
			continue;
		entry.account = n->feed.account;
		add_entry(n, out, &entry);
	}
}

static void add_nomination(struct news *n, struct buffer *out,
			   const json_t *vote)
{
	struct atom_entry entry =
		vote_entry(n, vote, "nominated", n->feed.words->consent);

	entry.account = n->feed.account;
	entry.time_ms = json_get_number(vote, "submitted_ms");
	if (is_item(n, entry.number)) {
		entry.body = n->feed.words->chair_decides;
		entry.hides_deadline = true;
	}
	if (says(json_object_get(vote, "candidacy"), "consent", "pending"))
		add_entry(n, out, &entry);
}

/* The end of voting is not shown, because a chair can advance it, and with it
 * the end of appeals. SPEC authority 2.11. */
static void add_recent_ballot(struct news *n, struct buffer *out,
			      const json_t *vote)
{
	struct atom_entry entry =
		vote_entry(n, vote, "key-ballot", n->feed.words->recent_ballot);

	entry.account = n->feed.account;
	entry.body = n->feed.words->not_your_ballot;
	entry.hides_deadline = true;
	add_entry(n, out, &entry);
}

static bool take_agenda(struct digest *d, struct buffer *out, json_t *page)
{
	const json_t *vote;
	size_t i;

	json_array_foreach (json_object_get(page, "recent_ballots"), i, vote)
		add_recent_ballot((struct news *)d, out, vote);
	json_array_foreach (json_object_get(page, "votes"), i, vote) {
		add_nomination((struct news *)d, out, vote);
		add_delegates((struct news *)d, out, vote);
		add_ending((struct news *)d, out, vote);
	}
	return true;
}

/* --- Meetings --- */

static void add_notice(struct news *n, struct buffer *out, const json_t *m)
{
	const struct words *w = n->feed.words;
	const uint64_t before = json_get_number(m, "postponed_from");
	const struct atom_entry entry = {
		.page = "meeting",
		.number = json_get_number(m, "meeting"),
		.kind = "meeting",
		.time_ms = json_get_number(m, "announced_ms"),
		.headline = before > 0 ? w->meeting_postponed : w->meeting,
		.title = json_get_text(m, "title"),
		.body = w->meeting_begins,
		.deadline_ms = json_get_number(m, "starts_ms"),
	};

	json_array_extend(n->items, json_object_get(m, "items"));
	add_entry(n, out, &entry);
}

/* A postponement is one mail, so its cancellation waits for the new notice.
 * It does not wait within a day of the old start. */
static bool awaits_notice(const struct news *n, const json_t *m)
{
	const uint64_t waited_ms =
		clock_span_ms(json_get_number(m, "ended_ms"), n->now_ms);

	if (waited_ms < CALL_WAIT_MS)
		return true;
	return json_get_number(m, "postponed_to") > 0 &&
	       waited_ms < APPROVAL_WAIT_MS &&
	       n->now_ms + ENDING_MS < json_get_number(m, "starts_ms");
}

static void add_cancellation(struct news *n, struct buffer *out,
			     const json_t *m)
{
	const struct words *w = n->feed.words;
	const struct atom_entry entry = {
		.page = "meeting",
		.number = json_get_number(m, "meeting"),
		.kind = "meeting-cancelled",
		.time_ms = json_get_number(m, "ended_ms"),
		.headline = json_get_flag(m, "elections_remain")
				    ? w->election_keeps_date
				    : w->meeting_cancelled,
		.title = json_get_text(m, "title"),
		.body = json_get_flag(m, "elections_remain")
				? w->election_remains
				: w->was_planned,
		.deadline_ms = json_get_number(m, "starts_ms"),
	};
	const bool is_mail = n->reader != NULL;

	if (json_get_number(m, "announced_ms") == 0 ||
	    (is_mail && json_get_flag(m, "postponed")))
		return;
	if (is_mail && awaits_notice(n, m))
		json_array_extend(n->items, json_object_get(m, "items"));
	else
		add_entry(n, out, &entry);
}

static json_t *ask_announced(const struct digest *d)
{
	(void)d;
	return json_pack("{s:s}", "state", "announced");
}

static json_t *ask_cancelled(const struct digest *d)
{
	(void)d;
	return json_pack("{s:s, s:i}", "state", "cancelled", "limit",
			 CANCELLED_MAX);
}

static const json_t *find_account(const json_t *rows, const char *key)
{
	for (size_t i = 0; i < json_array_size(rows); i++)
		if (says(json_array_get(rows, i), "account", key))
			return json_array_get(rows, i);
	return NULL;
}

/* Whether the account is a convener who has yet to join a colleague's request
 * to cancel. Once a new meeting is planned, its entry has the request. */
static bool awaits_agreement(const struct news *n, const json_t *m,
			     const json_t *conveners)
{
	const json_t *positions = json_object_get(m, "positions");

	if (!find_account(conveners, n->key) ||
	    json_get_number(m, "postponed_to") > 0 ||
	    json_get_flag(find_account(positions, n->key), "cancels"))
		return false;
	for (size_t i = 0; i < json_array_size(positions); i++) {
		const json_t *row = json_array_get(positions, i);

		if (json_get_flag(row, "cancels") &&
		    find_account(conveners, json_get_text(row, "account")))
			return true;
	}
	return false;
}

/* Only for mail, because the ledger does not record the time of a request. */
static void add_request(struct news *n, struct buffer *out, const json_t *m,
			const json_t *conveners)
{
	const struct atom_entry entry = {
		.page = "meeting",
		.number = json_get_number(m, "meeting"),
		.kind = "meeting-change",
		.account = n->feed.account,
		.headline = n->feed.words->change_requested,
		.title = json_get_text(m, "title"),
		.body = n->feed.words->date_stays,
		.deadline_ms = json_get_number(m, "starts_ms"),
	};

	if (n->reader && awaits_agreement(n, m, conveners))
		add_entry(n, out, &entry);
}

static bool take_meetings(struct digest *d, struct buffer *out, json_t *page)
{
	const json_t *meetings = json_object_get(page, "meetings");
	struct news *n = (struct news *)d;

	for (size_t i = 0; i < json_array_size(meetings); i++) {
		const json_t *m = json_array_get(meetings, i);

		if (says(m, "state", "cancelled")) {
			add_cancellation(n, out, m);
			continue;
		}
		add_notice(n, out, m);
		add_request(n, out, m, json_object_get(page, "conveners"));
	}
	return false;
}

/* Only for mail, because a plan has no date that a feed could show. */
static json_t *ask_planned(const struct digest *d)
{
	return ((const struct news *)d)->reader
		       ? json_pack("{s:s}", "state", "planned")
		       : NULL;
}

static void add_plan(struct news *n, struct buffer *out, const json_t *m)
{
	char kind[32];
	const struct atom_entry entry = {
		.page = "meeting",
		.number = json_get_number(m, "meeting"),
		.kind = kind,
		.account = n->feed.account,
		.headline = n->feed.words->meeting_planned,
		.title = json_get_text(m, "title"),
		.body = n->feed.words->approve_until,
		.deadline_ms =
			json_get_number(m, json_object_get(m, "replace_by_ms")
						   ? "replace_by_ms"
						   : "approve_by_ms"),
	};

	snprintf(kind, sizeof(kind), "planned-%" PRIu64, entry.deadline_ms);
	if (!json_get_flag(
		    find_account(json_object_get(m, "positions"), n->key),
		    "approves"))
		add_entry(n, out, &entry);
}

static bool take_planned(struct digest *d, struct buffer *out, json_t *page)
{
	const json_t *meetings = json_object_get(page, "meetings");
	struct news *n = (struct news *)d;

	if (!find_account(json_object_get(page, "conveners"), n->key))
		return false;
	for (size_t i = 0; i < json_array_size(meetings); i++)
		add_plan(n, out, json_array_get(meetings, i));
	return true;
}

/* --- Offices --- */

/* The time in an entry's kind distinguishes it from those of earlier terms. */
static void add_seat(struct news *n, struct buffer *out, const json_t *office,
		     size_t index, const json_t *seat)
{
	const struct words *w = n->feed.words;
	const bool is_vacant = !*json_get_text(seat, "account");
	const uint64_t due_ms = json_get_number(seat, "due_ms");
	char kind[32];
	struct atom_entry entry = {
		.page = "offices",
		.number = index + 1,
		.kind = kind,
		.time_ms = due_ms ? due_ms : json_get_number(seat, "ends_ms"),
		.headline = is_vacant ? w->vacancy : w->term_ends,
		.title = json_get_text(office, "office"),
		.body = w->call_election,
	};

	if (is_vacant)
		entry.time_ms = json_get_number(office, "vacated_ms");
	snprintf(kind, sizeof(kind), "%s-%" PRIu64,
		 is_vacant ? "vacant" : "due", entry.time_ms);
	if (entry.time_ms > 0 && (is_vacant || entry.time_ms <= n->now_ms))
		add_entry(n, out, &entry);
}

static void add_office(struct news *n, struct buffer *out, const json_t *office,
		       size_t index)
{
	const json_t *seats = json_object_get(office, "holders");
	const struct atom_entry entry = {
		.page = "proposal",
		.number = json_get_number(office, "proposal"),
		.kind = "nominations",
		.time_ms = json_get_number(office, "called_ms"),
		.headline = n->feed.words->nominations,
		.title = json_get_text(office, "office"),
		.body = n->feed.words->stand_until,
		.deadline_ms = json_get_number(office, "nominations_end_ms"),
	};

	if (entry.deadline_ms > 0)
		add_entry(n, out, &entry);
	for (size_t i = 0; entry.number == 0 && i < json_array_size(seats); i++)
		add_seat(n, out, office, index, json_array_get(seats, i));
}

static json_t *ask_offices(const struct digest *d)
{
	(void)d;
	return json_pack("{s:b}", "proof", false);
}

static bool take_offices(struct digest *d, struct buffer *out, json_t *all)
{
	const json_t *office;
	size_t i;

	json_array_foreach (json_object_get(all, "offices"), i, office)
		add_office((struct news *)d, out, office, i);
	return false;
}

/* --- The document --- */

static int newest_first(const void *left, const void *right)
{
	const struct span *a = left, *b = right;

	if (a->time_ms != b->time_ms)
		return a->time_ms < b->time_ms ? 1 : -1;
	return (a->offset < b->offset) - (a->offset > b->offset);
}

/* Sort the newest entries first. Atom requires no order, but many readers check
 * only the first entries. */
static void finish(struct digest *d, struct buffer *out,
		   const struct buffer *entries)
{
	const struct news *n = (const struct news *)d;
	struct span *spans = (void *)n->spans->data;
	const size_t count = n->spans->size / sizeof(*spans);

	assert(entries->size == n->text_size);
	qsort(spans, count, sizeof(*spans), newest_first);
	atom_begin(out, &n->feed, count ? spans[0].time_ms : 0);
	for (size_t i = 0; i < count; i++)
		buffer_add(out, entries->data + spans[i].offset, spans[i].size);
	atom_end(out);
}

static void release(struct digest *d)
{
	struct news *n = (struct news *)d;

	json_decref(n->status);
	json_decref(n->items);
	buffer_drop(&n->spans);
}

static const struct digest_step STEPS[] = {
	{RPC_NODE_STATUS, ask_status, take_status},
	{RPC_MEMBER_GET, ask_account, take_member},
	{RPC_REGISTER_ACTS, ask_past_acts, take_acts},
	{RPC_MEETING_LIST, ask_announced, take_meetings},
	{RPC_MEETING_LIST, ask_cancelled, take_meetings},
	{RPC_MEETING_LIST, ask_planned, take_planned},
	{RPC_OFFICE_LIST, ask_offices, take_offices},
	{RPC_PROPOSAL_LIST, ask_votes, take_votes},
	{RPC_PROPOSAL_LIST, ask_open_votes, take_open_votes},
	{RPC_VOTER_AGENDA, ask_agenda, take_agenda},
	{0},
};

enum err news_serve(struct request *r, struct err_text *text)
{
	static const struct digest_format NEWS = {
		.type = "application/atom+xml; charset=utf-8",
		.params = NEWS_PARAMS,
		.state_size = sizeof(struct news),
		.steps = STEPS,
		.finish = finish,
		.release = release,
	};

	return digest_serve(r, &NEWS, text);
}

/* --- Other readers --- */

static enum err read_step(struct news *n, const struct digest_step *step,
			  struct buffer *unused)
{
	json_t *params = step->ask(&n->digest);
	enum err e = ERR_OK;

	for (bool has_more = params != NULL; has_more;) {
		json_t *page = NULL;

		e = n->reader->call(n->reader->context,
				    rpc_method(step->method)->name,
				    json_copy(params), &page);
		has_more = !e && step->take(&n->digest, unused, page) &&
			   json_get_text(page, "cursor")[0];
		if (has_more)
			json_object_set(params, "cursor",
					json_object_get(page, "cursor"));
		json_decref(page);
	}
	json_decref(params);
	return e;
}

enum err news_read(const struct news_reader *reader)
{
	struct news n = {
		.digest = {.params = json_pack("{s:s}", "account",
					       reader->account),
			   .seen = json_object(),
			   .words = reader->words,
			   .site_name = ""},
		.reader = reader,
	};
	struct buffer *unused = buffer_new("", 0);
	enum err e = ERR_OK;

	n.digest.account = json_object_get(n.digest.params, "account");
	for (const struct digest_step *step = STEPS; !e && step->ask; step++)
		e = read_step(&n, step, unused);
	release(&n.digest);
	buffer_drop(&unused);
	json_decref(n.digest.params);
	json_decref(n.digest.seen);
	return e;
}
