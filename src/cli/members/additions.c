#include "cli/members/additions.h"

#include "base/arena.h"
#include "base/limits.h"
#include "cli/core/people.h"
#include "cli/core/render.h"
#include "cli/members/comparison.h"

#include <stdlib.h>
#include <string.h>

#define WORD_BREAKS " ,.-_"

struct deciding {
	struct cli *cli;
	const struct sheet *list;
	struct known_people known;
	struct pairing pairing;
	bool is_partial; /* it omits more known people than it includes */
	/* It has one row, or at most as many rows as it omits known people, so
	 * it is no export of the whole membership. */
	bool is_short;
};

static int refuse_row(const struct deciding *d, size_t row, const char *cause,
		      const char *hint)
{
	json_auto_t *message =
		json_format("%s:%u: %s %s; nobody was invited",
			    sheet_origin(d->list), sheet_line(d->list, row),
			    cause, d->pairing.rows[row].known->origin);

	return cli_fail_with(d->cli, ERR_USAGE, json_string_value(message),
			     hint);
}

/* With --all-new, a resemblance in a short list is a namesake's. */
static void pair(struct deciding *d)
{
	pairing_init(&d->pairing, d->list, &d->known, SAME_MAIL);
	json_auto_t *missing = comparison_missing(&d->pairing, &d->known);

	d->is_partial =
		json_object_size(missing) > json_object_size(d->pairing.listed);
	d->is_short = d->pairing.count == 1 ||
		      d->pairing.count <= json_object_size(missing);
	if (!d->is_short || !cli_flag(d->cli, "all-new"))
		return;
	pairing_fini(&d->pairing);
	pairing_init(&d->pairing, d->list, &d->known, SAME_PERSON);
}

/* Another list's file would get this list's links by mistake. */
static int check_file(const struct deciding *d, const char *path)
{
	bool has_rows = false;

	for (size_t i = 0; i < d->known.count; i++) {
		const struct known_person *k = &d->known.all[i];

		if (k->source != KNOWN_OWN_FILE)
			continue;
		if (json_object_get(d->pairing.listed, k->id))
			return CLI_EXIT_OK;
		has_rows = true;
	}
	if (!has_rows || cli_flag(d->cli, "all-new"))
		return CLI_EXIT_OK;
	json_auto_t *message = json_format(
		"%s was created from a different list, which has none of these "
		"people; add --all-new if they were never invited, or omit "
		"--from to resume it",
		path);

	return cli_fail_code(d->cli, ERR_USAGE, json_string_value(message));
}

/* --- Corrected addresses --- */

static bool has_moved(const struct paired_row *row)
{
	return comparison_is_changed(row) && row->likeness == SAME_NAME &&
	       row->person.address[0] && row->known->person.address[0];
}

/* Whether an unused link can be at the old address, or --file needs a link for
 * the new address. */
static bool needs_correction(const struct paired_row *row)
{
	const struct known_person *k = row->known;

	if (!has_moved(row))
		return false;
	if (k->source != KNOWN_OWN_FILE)
		return k->is_sent;
	return !k->member || member_has_state(k->member, "invited") ||
	       member_has_state(k->member, "withdrawn");
}

static int add_correction(const struct deciding *d, struct additions *out,
			  size_t row)
{
	const struct known_person *k = d->pairing.rows[row].known;
	const char *pending = json_get_text(d->known.pending, k->id);
	struct correction c = {row, k->row, CORRECTION_REPLACE, {{0}}};

	if (d->is_partial || d->pairing.rows[row].is_uncertain)
		return refuse_row(
			d, row, "cannot tell whether this is the person in",
			"to correct the address, give the whole list, in which "
			"namesakes keep their addresses; to invite a namesake, "
			"list only that person, and add --all-new");
	if (k->source != KNOWN_OWN_FILE)
		return refuse_row(
			d, row, "a working link went to another address in",
			"correct the address under People in the web app, or "
			"with the --file that has the link, which voids it; if "
			"these are two people, list both");
	if (strcmp(pending, "invite") == 0 && !k->member)
		return refuse_row(
			d, row,
			"the address differs from that of the "
			"unapproved invitation in",
			"repeat the command once that act is approved "
			"or retracted; members acts lists it");
	if (member_has_state(k->member, "invited") &&
	    json_get_key(json_object_get(k->member, "account"), &c.key))
		c.step = strcmp(pending, "withdraw") == 0 ? CORRECTION_WAIT
							  : CORRECTION_VOID;
	if (out->correction_count < LIMIT_INVITATIONS)
		out->corrections[out->correction_count++] = c;
	else
		sheet_note(d->list, row,
			   "repeat the command to correct this address");
	return CLI_EXIT_OK;
}

/* --- Rows --- */

static int decide_row(const struct deciding *d, struct additions *out,
		      size_t row)
{
	const struct paired_row *r = &d->pairing.rows[row];

	if (!r->known) {
		out->rows[out->count++] = row;
		return CLI_EXIT_OK;
	}
	if (r->is_ambiguous)
		return refuse_row(
			d, row, "cannot tell which of several rows matches",
			"first invite the new person with a list of only that "
			"person, and --all-new");
	if (needs_correction(r))
		return add_correction(d, out, row);
	if (comparison_is_changed(r) || r->known->source == KNOWN_NAME)
		sheet_note(d->list, row,
			   "not invited again, because %s has the same %s; if "
			   "these are two people, list both",
			   r->known->origin,
			   r->likeness == SAME_NAME ? "name" : "email address");
	return CLI_EXIT_OK;
}

/* --- People whom a new row could be --- */

/* Remove the identified people from `ids`. A public name counts only if the
 * list has it, because members choose it. */
static void remove_identified(const struct deciding *d, json_t *ids)
{
	for (size_t i = 0; i < d->known.count; i++) {
		const struct known_person *k = &d->known.all[i];

		if (k->source != KNOWN_NAME ||
		    json_object_get(d->pairing.listed, k->id))
			json_object_del(ids, k->id);
	}
}

/* The accepted, valid or unapproved invitations whose person is unknown. */
static uint64_t count_unknown(const struct deciding *d)
{
	json_auto_t *unknown = json_object();
	const char *id = NULL;
	json_t *value = NULL;

	json_object_foreach (d->known.pending, id, value)
		if (strcmp(json_get_text(d->known.pending, id), "invite") == 0)
			json_put_flag(unknown, id, true);
	json_object_foreach (d->known.members, id, value)
		if (json_get_number(value, "invited_act") > 0 &&
		    (member_has_state(value, "member") ||
		     member_has_state(value, "invited")))
			json_put_flag(unknown, id, true);
	remove_identified(d, unknown);
	return json_object_size(unknown);
}

static int check_unknown(const struct deciding *d)
{
	const uint64_t count = count_unknown(d);

	if (count == 0 || cli_flag(d->cli, "all-new"))
		return CLI_EXIT_OK;
	json_auto_t *message = json_format(
		"nobody was invited, because the list cannot be compared with "
		"%s in the register",
		show_some(count, "earlier invitation"));

	return cli_fail_with(
		d->cli, ERR_USAGE, json_string_value(message),
		"give the earlier files of links or review files as "
		"--invitations, and the site as --url; add --all-new if none "
		"of the new people is a member or was invited before");
}

/* Add the words of a name to the keys of `words`. */
static void add_words(json_t *words, const char *name)
{
	char *folded = people_fold(name);
	char *rest = NULL;

	for (const char *word = strtok_r(folded, WORD_BREAKS, &rest); word;
	     word = strtok_r(NULL, WORD_BREAKS, &rest))
		json_put_flag(words, word, true);
	free(folded);
}

static bool shares_word(const json_t *words, const char *name)
{
	json_auto_t *own = json_object();
	const char *word = NULL;
	json_t *value = NULL;

	add_words(own, name);
	json_object_foreach (own, word, value)
		if (json_object_get(words, word))
			return true;
	return false;
}

/* The public names of the members without an invitation whom a new row could
 * be, by id. In a short list, the row must have a word of that name. */
static json_t *unlisted_founders(const struct deciding *d,
				 const struct additions *added)
{
	json_auto_t *words = json_object();
	json_t *founders = json_object();
	const char *id = NULL;
	json_t *member = NULL;

	for (size_t i = 0; i < added->count; i++)
		add_words(words, d->pairing.rows[added->rows[i]].person.name);
	json_object_foreach (d->known.members, id, member) {
		const char *name = json_get_text(member, "name");

		if (json_get_number(member, "invited_act") == 0 &&
		    member_has_state(member, "member") &&
		    (!d->is_short || shares_word(words, name)))
			json_put(founders, id, json_cstring(name));
	}
	remove_identified(d, founders);
	return founders;
}

static int check_founders(const struct deciding *d,
			  const struct additions *added)
{
	json_auto_t *founders = unlisted_founders(d, added);
	const size_t count = json_object_size(founders);

	if (count == 0 || cli_flag(d->cli, "all-new"))
		return CLI_EXIT_OK;

	const char *name = json_string_value(
		json_object_iter_value(json_object_iter(founders)));
	json_auto_t *message = json_format(
		"nobody was invited, because the list may have %s under "
		"another name%s%s",
		show_some(count, "founding member"),
		!*name	    ? ""
		: count > 1 ? ", such as "
			    : ": ",
		name);

	return cli_fail_with(
		d->cli, ERR_USAGE, json_string_value(message),
		"list the founding members under the names that members list "
		"prints; or delete their rows, if any, and add --all-new");
}

int additions_find(struct cli *cli, struct additions *out,
		   const struct sheet *list, const char *path,
		   const json_t *roster, const struct hash *genesis)
{
	const size_t rows = sheet_rows(list);
	struct deciding d = {.cli = cli, .list = list};
	int failed = known_people_read(cli, &d.known, path, roster, genesis);

	*out = (struct additions){
		.rows = mem_alloc((rows + 1) * sizeof(*out->rows)),
		.corrections = mem_alloc(LIMIT_INVITATIONS *
					 sizeof(*out->corrections))};
	pair(&d);
	if (!failed)
		failed = check_file(&d, path);
	for (size_t row = 0; !failed && row < rows; row++)
		failed = decide_row(&d, out, row);
	if (!failed)
		comparison_show(cli, &d.pairing, &d.known,
				out->correction_count);
	if (!failed && out->count > 0)
		failed = check_unknown(&d);
	if (!failed && out->count > 0)
		failed = check_founders(&d, out);
	pairing_fini(&d.pairing);
	known_people_fini(&d.known);
	return failed;
}

void additions_fini(struct additions *added)
{
	free(added->rows);
	free(added->corrections);
}
