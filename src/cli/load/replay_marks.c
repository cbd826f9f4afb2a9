/* Replay of a ballot file as an election with several options.
 *
 * Each ballot gets an account whose stake, in micro-tokens, is its weight. The
 * nodes therefore count the same numbers as the offline count. */
#include "cli/load/replay.h"

#include "admin/json/count_json.h"
#include "base/clock.h"
#include "cli/core/render.h"
#include "cli/elections/count_setup.h"
#include "cli/elections/fetch.h"
#include "governance/elections/definition.h"
#include "governance/elections/progress.h"
#include "governance/hidden/secret.h"

#include <inttypes.h>
#include <stdlib.h>

#define VOTING_MS	 10000U
#define VOTING_BALLOT_MS 4U
#define STALL_MS	 120000U
/* Five times the verification of a secret ballot by four trustees. */
#define DECRYPTING_BALLOT_MS 100U
#define POLL_MS		     100U

static char *copy_text(const char *text)
{
	return mem_copy(text, strlen(text) + 1);
}

/* Only candidates for an office can withdraw on a ledger, so the marks of
 * withdrawn options are removed instead. */
static void remove_withdrawn(struct replay *r, struct file_ballot *b)
{
	const bool is_strict = count_method_is_transferable(r->rules.method);
	struct file_mark *marks = r->file->marks + b->first;

	for (uint32_t i = b->count; i-- > 0;) {
		const struct file_mark removed = marks[i];

		if (!r->rules.withdrawn[removed.option])
			continue;
		marks[i] = marks[--b->count];
		for (uint32_t m = 0; is_strict && m < b->count; m++)
			marks[m].value -= marks[m].value > removed.value;
	}
}

/* Reduce the file to the ballots and marks that a ledger counts. */
static void keep_countable(struct replay *r)
{
	struct ballot_file *f = r->file;
	uint32_t kept = 0;

	for (uint32_t i = 0; i < f->ballot_count; i++) {
		remove_withdrawn(r, &f->ballots[i]);
		if (f->ballots[i].count > 0 && f->ballots[i].weight > 0)
			f->ballots[kept++] = f->ballots[i];
	}
	if (memchr(r->rules.withdrawn, true, sizeof(r->rules.withdrawn)))
		ballot_file_note(f, "Marks for withdrawn options are removed.");
	memset(r->rules.withdrawn, 0, sizeof(r->rules.withdrawn));
	if (kept < f->ballot_count)
		ballot_file_note(f, "Not sent: %s without marks or weight.",
				 show_some(f->ballot_count - kept, "ballot"));
	ballot_file_note(f, "The network draws the tie order.");
	f->ballot_count = kept;
}

/* Each member of a secret vote has one vote, and the proposer is a member too.
 */
static enum err split_weights(struct replay *r)
{
	struct ballot_file *f = r->file;
	uint64_t total = 0;

	if (f->weight_places > 0)
		return err_set(&r->text, ERR_USAGE,
			       "%s has fractional weights, which a secret vote "
			       "cannot have",
			       f->origin);
	for (uint32_t i = 0; i < f->ballot_count && total < SECRET_MEMBERS_MAX;
	     i++)
		total += f->ballots[i].weight;
	if (total >= SECRET_MEMBERS_MAX)
		return err_set(&r->text, ERR_USAGE,
			       "%s has too many voters; a secret replay can "
			       "have at most %u",
			       f->origin, SECRET_MEMBERS_MAX - 1);

	struct file_ballot *single = mem_alloc(total * sizeof(*single));
	uint32_t count = 0;

	for (uint32_t i = 0; i < f->ballot_count; i++) {
		for (uint64_t k = 0; k < f->ballots[i].weight; k++) {
			single[count] = f->ballots[i];
			single[count++].weight = 1;
		}
	}
	free(f->ballots);
	f->ballots = single;
	f->ballot_count = count;
	return ERR_OK;
}

static void list_voters(struct replay *r)
{
	const struct ballot_file *f = r->file;
	struct election *el = &r->election;

	el->proposal_count = 1;
	el->proposals = mem_alloc(sizeof(*el->proposals));
	el->proposals->name = copy_text(count_method_name(r->rules.method));
	el->proposals->title = copy_text("Replay of a ballot file");
	el->ballot_count = f->ballot_count;
	el->ballots = mem_alloc(f->ballot_count * sizeof(*el->ballots));
	for (uint32_t i = 0; i < f->ballot_count; i++) {
		char number[16];

		snprintf(number, sizeof(number), "%" PRIu32, i + 1);
		el->ballots[i] =
			(struct election_ballot){.choice = CHOICE_FOR,
						 .voter = copy_text(number),
						 .power = f->ballots[i].weight};
	}
}

/* Labels must be unique and short, which the names in a file need not be. */
static struct bytes numbered_label(struct replay *r, uint32_t option)
{
	const char *name = r->file->options[option].name;
	char *label = arena_alloc(&r->arena, ELECTION_LABEL_BYTES);

	if (!label)
		mem_exhausted();
	if (!name || !*name ||
	    snprintf(label, ELECTION_LABEL_BYTES, "%s #%" PRIu32, name,
		     option + 1) >= (int)ELECTION_LABEL_BYTES)
		snprintf(label, ELECTION_LABEL_BYTES, "Option %" PRIu32,
			 option + 1);
	return cli_bytes(label);
}

static enum err define(struct replay *r)
{
	const struct count_rules *rules = &r->rules;
	struct election_definition d = {
		.method = rules->method,
		.seats = rules->seats,
		.max_score = rules->max_score,
		.points = rules->points,
		.budget = rules->budget,
		.decimals = rules->money_decimals,
		.stop_at_first_misfit = rules->stop_at_first_misfit,
		.option_count = rules->options,
	};

	if (rules->default_option != COUNT_NO_OPTION)
		d.default_option = rules->default_option + 1;
	for (uint32_t i = 0; i < rules->options; i++) {
		d.options[i].label = cli_bytes(r->file->options[i].name);
		d.options[i].cost = rules->costs[i];
	}
	if (election_check(&d, NULL))
		for (uint32_t i = 0; i < rules->options; i++)
			d.options[i].label = numbered_label(r, i);
	return election_pack(&r->action, &r->arena, &d, &r->text);
}

enum err replay_marks_load(struct replay *r, const char *path)
{
	enum err e = count_setup(r->cli, &r->file, &r->rules, path, &r->text);

	if (e)
		return e;
	keep_countable(r);
	if (r->file->ballot_count == 0)
		return err_set(&r->text, ERR_MALFORMED,
			       "%s has no ballot with marks", path);
	if (r->privacy == PRIVACY_SECRET)
		e = split_weights(r);
	if (e)
		return e;
	list_voters(r);
	return define(r);
}

uint64_t replay_marks_voting_ms(const struct replay *r)
{
	return VOTING_MS + VOTING_BALLOT_MS * (uint64_t)r->file->ballot_count;
}

enum err replay_marks_encode(struct replay *r, struct bytes *out,
			     uint8_t buffer[MARKS_BYTES_MAX], size_t ballot)
{
	struct count_mark marks[COUNT_OPTIONS_MAX];
	const struct count_ballot b = ballots_get(marks, r->file, ballot);

	return marks_encode(out, buffer, b.marks, b.mark_count, &r->text);
}

/* --- The result --- */

static json_t *proposal_params(const struct replay *r)
{
	return cli_params_number("proposal", r->election.proposals->number);
}

/* The caller frees *out, also after an error. */
static enum err fetch(struct replay *r, json_t **out, uint32_t node)
{
	enum err e = lab_call(&r->lab, node, "election.get", proposal_params(r),
			      out, &r->text);
	json_t *page = json_incref(*out);

	while (json_is_string(json_object_get(page, "cursor"))) {
		json_t *params = proposal_params(r);

		json_object_set(params, "cursor",
				json_object_get(page, "cursor"));
		json_decref(page);
		e = lab_call(&r->lab, node, "election.get", params, &page,
			     &r->text);
		election_append_page(*out, page);
	}
	json_decref(page);
	return e;
}

static bool is_undecided(const json_t *election)
{
	const char *state = json_get_text(election, "state");

	return strcmp(state, "voting") == 0 ||
	       strcmp(state, "decrypting") == 0 ||
	       strcmp(state, "counting") == 0;
}

/* Fetch the election once the node has counted it. A count may take any time,
 * provided that it makes progress. */
static enum err await_count(struct replay *r, json_t **out, uint32_t node)
{
	const char *name = r->lab.net->nodes[node].name;
	uint64_t until_ms =
		clock_mono_ms() + replay_marks_voting_ms(r) + STALL_MS;
	uint64_t work = 0;
	enum err e;

	if (r->privacy)
		until_ms +=
			DECRYPTING_BALLOT_MS * (uint64_t)r->file->ballot_count;
	while (!(e = fetch(r, out, node)) && is_undecided(*out)) {
		if (json_get_number(*out, "work") != work)
			until_ms = clock_mono_ms() + STALL_MS;
		work = json_get_number(*out, "work");
		if (clock_mono_ms() > until_ms)
			return err_set(
				&r->text, ERR_TIMEOUT,
				"timeout: the election is still %s on %s",
				json_get_text(*out, "state"), name);
		json_decref(*out);
		clock_sleep_ms(POLL_MS);
	}
	if (!e && !json_is_object(json_object_get(*out, "result")))
		return err_set(&r->text, ERR_CHECK_FAILED,
			       "%s did not count the election: it is %s (%s)",
			       name, json_get_text(*out, "state"),
			       json_get_text(*out, "reason"));
	return e;
}

/* Count the file offline, with the network's tie order and work limit. */
static enum err recount(struct replay *r, json_t **out, const json_t *election)
{
	const json_t *order = json_object_get(election, "tie_order");
	struct count *count;
	enum err e;

	for (uint32_t i = 0; i < r->rules.options; i++)
		r->rules.tie_order[i] =
			(uint8_t)(json_integer_value(json_array_get(order, i)) -
				  1);
	r->rules.work_limit = ELECTION_WORK_LIMIT;
	e = ballots_count(&count, r->file, &r->rules, &r->text);
	if (!e)
		*out = json_count_result(&r->rules, count_result(count));
	count_free(count);
	return e;
}

static enum err compare(struct replay *r, json_t *expected,
			const json_t *election, uint32_t node)
{
	const json_t *result = json_object_get(election, "result"), *value;
	const char *field;

	json_object_foreach (expected, field, value) {
		if (!json_equal(value, json_object_get(result, field)))
			return err_set(&r->text, ERR_CHECK_FAILED,
				       "the result on %s differs from the "
				       "offline count in \"%s\"",
				       r->lab.net->nodes[node].name, field);
	}
	return ERR_OK;
}

/* Nodes that were restarted during the count have new process ids. */
static enum err reload_nodes(struct replay *r)
{
	const char *dir = cli_option(r->cli, "network");

	return dir ? network_load(r->lab.net, dir, &r->text) : ERR_OK;
}

enum err replay_marks_verify(struct replay *r, json_t **out)
{
	const uint32_t number = r->election.proposals->number;
	uint32_t compared = 1;
	json_t *election;
	enum err e;

	cli_note(r->cli, "waiting for the result of proposal %" PRIu32, number);
	e = await_count(r, &election, 0);
	if (!e)
		e = recount(r, out, election);
	if (!e)
		e = compare(r, *out, election, 0);
	json_decref(election);
	if (!e)
		e = reload_nodes(r);
	for (uint32_t i = 1; !e && i < r->lab.net->count; i++) {
		if (!network_is_running(&r->lab.net->nodes[i]))
			continue;
		e = await_count(r, &election, i);
		if (!e)
			e = compare(r, *out, election, i);
		json_decref(election);
		compared++;
	}
	if (e)
		return e;
	json_put(*out, "proposal", json_count(number));
	json_put(*out, "nodes", json_count(compared));
	cli_note(r->cli, "the result on %s equals the offline count",
		 show_some(compared, "node"));
	return ERR_OK;
}
