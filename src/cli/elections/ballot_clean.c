#include "cli/elections/ballot_clean.h"

#include "base/assert.h"
#include "cli/elections/decimal.h"

#include <stdlib.h>

_Static_assert(BALLOT_FILE_OPTIONS_MAX == COUNT_OPTIONS_MAX,
	       "every option of a file can be counted");

enum change { REPEAT, OVERVOTE, GAP, LONG_GAP, BLANK, CHANGES };

struct cleaner {
	struct ballot_file *file;
	const struct clean_rules *rules;
	struct {
		const struct file_ballot *first, *last;
		uint64_t weight;
	} changes[CHANGES];
};

static void record(struct cleaner *c, enum change change,
		   const struct file_ballot *b)
{
	if (!c->changes[change].first)
		c->changes[change].first = b;
	if (c->changes[change].last != b)
		c->changes[change].weight += b->weight;
	c->changes[change].last = b;
}

static int by_value(const void *left, const void *right)
{
	const struct file_mark *a = left;
	const struct file_mark *b = right;

	if (a->value != b->value)
		return a->value < b->value ? -1 : 1;
	return (a->option > b->option) - (a->option < b->option);
}

static void sort_marks(struct file_mark *marks, uint32_t count)
{
	for (uint32_t i = 1; i < count; i++) {
		if (by_value(&marks[i - 1], &marks[i]) > 0) {
			qsort(marks, count, sizeof(*marks), by_value);
			return;
		}
	}
}

static void clean_ranking(struct cleaner *c, struct file_ballot *b)
{
	struct file_mark *marks = c->file->marks + b->first;
	const enum count_method method = c->rules->method;
	const bool has_ranks = c->file->kind == MARKS_RANKS;
	bool seen[COUNT_OPTIONS_MAX] = {false};
	uint32_t kept = 0, previous = 0;

	for (uint32_t i = 0; !has_ranks && i < b->count; i++)
		marks[i].value = UINT32_MAX - marks[i].value;
	sort_marks(marks, b->count);
	for (uint32_t i = 0, end = 0; i < b->count; i = end) {
		const uint32_t gap = has_ranks && method != COUNT_SCHULZE
					     ? marks[i].value - previous - 1
					     : 0;
		const uint32_t rank = kept + 1;

		previous = marks[i].value;
		while (end < b->count && marks[end].value == previous)
			end++;
		if (gap)
			record(c, gap > c->rules->max_skipped ? LONG_GAP : GAP,
			       b);
		if (gap > c->rules->max_skipped)
			break;
		if (marks[end - 1].option == BALLOT_FILE_OVERVOTE ||
		    (method != COUNT_SCHULZE &&
		     marks[i].option != marks[end - 1].option)) {
			record(c, OVERVOTE, b);
			if (c->rules->overvote == OVERVOTE_SKIP)
				continue;
			break;
		}
		for (; i < end; i++) {
			const uint32_t option = marks[i].option;

			if (seen[option])
				record(c, REPEAT, b);
			else
				marks[kept++] =
					(struct file_mark){option, rank};
			seen[option] = true;
		}
		if (method == COUNT_SINGLE)
			break;
	}
	b->count = kept;
}

/* Returns the cause of a refusal, or NULL. */
static const char *clean_marks(struct cleaner *c, struct file_ballot *b,
			       enum mark_kind kind)
{
	struct file_mark *marks = c->file->marks + b->first;
	uint16_t position[COUNT_OPTIONS_MAX] = {0};
	uint16_t kept = 0;
	bool overvote = false;

	for (uint32_t i = 0; i < b->count; i++) {
		const struct file_mark m = marks[i];

		if (m.option == BALLOT_FILE_OVERVOTE) {
			overvote = true;
		} else if (position[m.option]) {
			uint32_t *sum = &marks[position[m.option] - 1].value;

			record(c, REPEAT, b);
			if (kind == MARKS_SCORES &&
			    __builtin_add_overflow(*sum, m.value, sum))
				return "the points are too large";
		} else {
			marks[kept++] = (struct file_mark){
				m.option, kind == MARKS_SCORES ? m.value : 1};
			position[m.option] = kept;
		}
	}
	b->count = kept;
	if (c->rules->method == COUNT_SINGLE && kept > 1) {
		if (c->rules->overvote == OVERVOTE_UNSET)
			return "the ballot marks several options; use --method "
			       "approval, or --overvote skip to count such "
			       "ballots as blank";
		overvote = true;
	}
	if (overvote) {
		record(c, OVERVOTE, b);
		b->count = 0;
	}
	return NULL;
}

/* Choose the kind of marks that the method receives. */
static enum err choose_kind(struct ballot_file *f, enum mark_kind *kind,
			    enum count_method method, struct err_text *text)
{
	static const char *const KINDS[] = {
		"rankings", "marks without an order", "scores or points"};
	const char *note = NULL;
	bool fits;

	*kind = MARKS_APPROVALS;
	if (count_method_is_ranked(method)) {
		*kind = MARKS_RANKS;
		fits = f->kind != MARKS_APPROVALS || method == COUNT_SCHULZE;
		note = "A higher score is a better rank, and options without a "
		       "score or mark are unranked.";
	} else if (method == COUNT_SINGLE) {
		fits = f->kind != MARKS_SCORES;
		note = "Only first preferences count.";
	} else if (method == COUNT_APPROVAL || method == COUNT_EQUAL_SHARES) {
		fits = f->kind != MARKS_SCORES || f->format == BALLOTS_PABULIB;
		note = "Every option that a ballot ranks or gives points to "
		       "counts as approved.";
	} else {
		*kind = f->kind;
		fits = f->kind != MARKS_RANKS;
	}
	if (!fits)
		return err_set(
			text, ERR_USAGE,
			"%s has %s, which --method %s cannot count%s",
			f->origin, KINDS[f->kind], count_method_name(method),
			f->format == BALLOTS_CSV && f->kind == MARKS_SCORES
				? "; use --layout ranks if the numbers are "
				  "ranks"
			: f->kind == MARKS_RANKS
				? "; give the ranks points with --rank-points, "
				  "such as 3,2,1 or borda"
				: "");
	if (note && *kind != f->kind)
		ballot_file_note(f, "%s", note);
	return ERR_OK;
}

static void note_changes(const struct cleaner *c, bool ranked)
{
	const char *const sentences[CHANGES] = {
		[REPEAT] = c->file->kind == MARKS_SCORES
				   ? "The points of a repeated option are added"
				   : "A repeated option counts once",
		[OVERVOTE] = !ranked ? "A ballot with too many marks is blank"
			     : c->rules->overvote == OVERVOTE_SKIP
				     ? "A rank with several marks is skipped"
				     : "A rank with several marks ends the "
				       "ballot (--overvote)",
		[GAP] = "Empty ranks are skipped (--max-skipped)",
		[LONG_GAP] = "Too many empty ranks end the ballot",
		[BLANK] = "Ballots without a valid mark are blank",
	};

	for (int i = 0; i < CHANGES; i++) {
		if (c->changes[i].weight)
			ballot_file_note(c->file,
					 "%s: weight %s, first on line %u.",
					 sentences[i],
					 decimal_text(c->changes[i].weight,
						      c->file->weight_places),
					 c->changes[i].first->line);
	}
}

enum err ballots_clean(struct ballot_file *f, const struct clean_rules *rules,
		       struct err_text *text)
{
	struct cleaner c = {.file = f, .rules = rules};
	enum mark_kind kind;
	const enum err e = choose_kind(f, &kind, rules->method, text);
	const bool ranked =
		kind == MARKS_RANKS ||
		(rules->method == COUNT_SINGLE && f->kind == MARKS_RANKS);

	if (e)
		return e;
	for (uint32_t i = 0; i < f->ballot_count; i++) {
		struct file_ballot *b = &f->ballots[i];
		const char *cause = NULL;

		if (ranked)
			clean_ranking(&c, b);
		else
			cause = clean_marks(&c, b, kind);
		if (cause)
			return err_set(text, ERR_MALFORMED, "%s:%u: %s",
				       f->origin, b->line, cause);
		if (b->count == 0)
			record(&c, BLANK, b);
	}
	f->kind = kind;
	note_changes(&c, ranked);
	return ERR_OK;
}

struct count_ballot ballots_get(struct count_mark marks[COUNT_OPTIONS_MAX],
				const struct ballot_file *f, size_t index)
{
	const struct file_ballot *b = &f->ballots[index];
	const struct file_mark *from = f->marks + b->first;

	assert(b->count <= COUNT_OPTIONS_MAX);
	for (uint32_t m = 0; m < b->count; m++)
		marks[m] = (struct count_mark){from[m].option, from[m].value};
	return (struct count_ballot){b->weight, marks, b->count};
}

enum err ballots_count(struct count **out, const struct ballot_file *f,
		       const struct count_rules *rules, struct err_text *text)
{
	struct count_mark marks[COUNT_OPTIONS_MAX];
	struct err_text why = {""};
	enum err e;

	*out = NULL;
	e = count_new(out, rules, text);
	if (e)
		return e == ERR_MALFORMED ? ERR_USAGE : e;
	for (uint32_t i = 0; i < f->ballot_count; i++) {
		const struct count_ballot b = ballots_get(marks, f, i);

		e = count_add(*out, &b, &why);
		if (e)
			return err_set(text, e, "%s:%u: %s", f->origin,
				       f->ballots[i].line, why.text);
	}
	e = count_start(*out, text);
	if (!e)
		count_run(*out, UINT64_MAX);
	return e;
}
