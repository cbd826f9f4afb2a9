#include "cli/load/election.h"

#include "base/arena.h"
#include "base/numeral.h"
#include "cli/core/input.h"
#include "cli/core/people.h"
#include "base/people_words.h"
#include "crypto/keyed_uthash.h"
#include "governance/prose.h"
#include "governance/types.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define PLACES_MAX	 6u
#define NAME_BYTES	 64u
#define TITLE_BYTES	 200u
#define PROPOSAL_HEADERS "bip|proposal|proposalid"

/* Found by name; `index` into the proposals, or a voter's first row. */
struct entry {
	UT_hash_handle hh;
	uint32_t index;
	char name[];
};

/* --- Names --- */

static struct entry *find(struct entry *table, const char *name)
{
	struct entry *found;

	HASH_FIND_STR(table, name, found);
	return found;
}

static void insert(struct entry **table, const char *name, uint32_t index)
{
	size_t size = strlen(name) + 1;
	struct entry *fresh = mem_alloc(sizeof(*fresh) + size);

	memcpy(fresh->name, name, size);
	fresh->index = index;
	HASH_ADD_STR(*table, name, fresh);
}

static void forget(struct entry **table)
{
	struct entry *at, *next;

	HASH_ITER (hh, *table, at, next) {
		HASH_DEL(*table, at);
		free(at);
	}
}

/* --- Ballots --- */

enum { VOTER, PROPOSAL, CHOICE, POWER, POSITION, COLUMN_COUNT };
static const struct sheet_column COLUMNS[COLUMN_COUNT] = {
	[VOTER] = {"voter|account|address|name|" WORDS_KEY "|" WORDS_NAME
		   "|" WORDS_ROLE "|" WORDS_MAIL,
		   SHEET_REQUIRED | SHEET_FILLED},
	[PROPOSAL] = {PROPOSAL_HEADERS, SHEET_REQUIRED | SHEET_FILLED},
	[CHOICE] = {"choice|vote", SHEET_REQUIRED | SHEET_FILLED},
	[POWER] = {"vp|votingpower|power|weight",
		   SHEET_REQUIRED | SHEET_FILLED | SHEET_NUMBERS},
	[POSITION] = {"position", 0}, /* tells a file of `vote list` */
};

struct reading {
	struct sheet *sheet;
	struct election *election;
	struct entry *proposals;
	struct entry *addresses; /* folded keys and EVM addresses */
	uint32_t proposal_room;
	unsigned dropped; /* last digits of each power */
};

static uint32_t take_choice(const char *word)
{
	if (strlen(word) == 1 && *word >= '1' && *word <= '3')
		return (uint32_t)(*word - '0');
	if (strcasecmp(word, "yes") == 0)
		return CHOICE_FOR;
	if (strcasecmp(word, "no") == 0)
		return CHOICE_AGAINST;
	return cli_named(word, choice_name);
}

/* "Ann" and "ann" are two voters, since ids may differ in case alone. It may
 * also be a slip, so the first such pair is pointed out. */
static void note_namesakes(const struct cli *cli, const struct sheet *s)
{
	struct entry *voters = NULL;
	struct err_text note = {""};

	for (size_t row = 0; !note.text[0] && row < sheet_rows(s); row++) {
		const char *name = sheet_cell(s, row, VOTER);
		char *folded;
		const struct entry *known;

		if (people_hex_digits(name))
			continue;
		folded = people_fold(name);
		known = find(voters, folded);
		if (!known)
			insert(&voters, folded, (uint32_t)row);
		else if (strcmp(name, sheet_cell(s, known->index, VOTER)) != 0)
			sheet_fail(
				s, row, &note,
				"\"%s\" is spelt differently on line %u; each "
				"spelling of a name counts as a separate voter",
				name, sheet_line(s, known->index));
		free(folded);
	}
	if (note.text[0])
		cli_note(cli, "%s", note.text);
	forget(&voters);
}

/* "7" for "7.0", as pandas writes a whole number. */
static const char *without_point(char room[NAME_BYTES], const char *cell)
{
	size_t digits = strspn(cell, "0123456789");

	if (digits == 0 || digits >= NAME_BYTES ||
	    strcmp(cell + digits, ".0") != 0)
		return cell;
	snprintf(room, NAME_BYTES, "%.*s", (int)digits, cell);
	return room;
}

static uint32_t take_proposal(struct reading *r, const char *name)
{
	struct election *e = r->election;
	struct entry *known = find(r->proposals, name);
	struct election_proposal *p;
	char title[TITLE_BYTES];

	if (known)
		return known->index;
	if (e->proposal_count == r->proposal_room) {
		r->proposal_room = r->proposal_room ? 2 * r->proposal_room : 64;
		e->proposals = mem_resize(
			e->proposals, r->proposal_room * sizeof(*e->proposals));
	}
	p = &e->proposals[e->proposal_count];
	memset(p, 0, sizeof(*p));
	snprintf(title, sizeof(title), "Proposal %s", name);
	p->name = mem_copy(name, strlen(name) + 1);
	p->title = mem_copy(title, strlen(title) + 1);
	insert(&r->proposals, name, e->proposal_count);
	return e->proposal_count++;
}

/* A replay makes stake of each weight, and the weights of a hybrid vote exceed
 * all the stake there may be. Half of it stays for the replay's own accounts.
 */
static unsigned digits_to_drop(const struct sheet *s)
{
	unsigned __int128 sum = 0;
	unsigned count = 0;

	for (size_t row = 0; sheet_has(s, POSITION) && row < sheet_rows(s);
	     row++) {
		const char *cell = sheet_cell(s, row, POWER);
		struct numeral n;

		if (cell[strspn(cell, "0123456789")] ||
		    !numeral_read(&n, cell, '.') ||
		    __builtin_add_overflow(sum, n.digits, &sum))
			return 0;
	}
	for (; sum > LIMIT_STAKE_TOTAL / 2; sum /= 10)
		count++;
	return count;
}

static enum err take_power(const struct reading *r, uint64_t *out, size_t row,
			   struct err_text *text)
{
	struct numeral n;

	if (!r->dropped ||
	    !numeral_read(&n, sheet_cell(r->sheet, row, POWER), '.'))
		return sheet_number(r->sheet, out, row, POWER,
				    r->election->places, text);
	for (unsigned i = 0; i < r->dropped; i++)
		n.digits /= 10;
	*out = (uint64_t)n.digits;
	return ERR_OK;
}

/* All spellings of a key or an EVM address are one voter. The first spelling is
 * used, because the voter's key in the replay is derived from it. */
static const char *take_voter(struct reading *r, size_t row)
{
	const char *cell = sheet_cell(r->sheet, row, VOTER);
	const char *digits = people_hex_digits(cell);
	const struct entry *known;
	char *folded;

	if (!digits)
		return cell;
	folded = people_fold(cell);
	known = find(r->addresses, folded);
	if (!known)
		insert(&r->addresses, folded, (uint32_t)row);
	free(folded);
	if (known)
		return r->election->ballots[known->index].voter;
	return strlen(cell) > NAME_BYTES ? digits : cell;
}

static enum err take_ballot(struct reading *r, size_t row,
			    struct err_text *text)
{
	struct election *e = r->election;
	const char *voter = take_voter(r, row);
	char rooms[2][NAME_BYTES];
	const char *proposal =
		without_point(rooms[0], sheet_cell(r->sheet, row, PROPOSAL));
	const char *choice =
		without_point(rooms[1], sheet_cell(r->sheet, row, CHOICE));
	struct election_ballot *b = &e->ballots[e->ballot_count++];
	struct election_sums *sums;
	char pair[2 * NAME_BYTES];

	b->voter = mem_copy(voter, strlen(voter) + 1);
	b->choice = take_choice(choice);
	if (strlen(proposal) > NAME_BYTES || strlen(b->voter) > NAME_BYTES)
		return sheet_fail(r->sheet, row, text,
				  "a name is longer than %u bytes", NAME_BYTES);
	if (b->choice == 0)
		return sheet_fail(r->sheet, row, text,
				  "the choice must be 1 (for), 2 (against) or "
				  "3 (abstain), not \"%.40s\"",
				  choice);
	b->proposal = take_proposal(r, proposal);
	snprintf(pair, sizeof(pair), "%u/%s", b->proposal, b->voter);
	if (sheet_once(r->sheet, row, VOTER, cli_bytes(pair), text) ||
	    take_power(r, &b->power, row, text))
		return ERR_MALFORMED;
	sums = &e->proposals[b->proposal].sums;
	if (b->power > UINT64_MAX - sums->power[b->choice - 1])
		return sheet_fail(
			r->sheet, row, text,
			"the total voting power of this choice is too large");
	sums->ballots++;
	sums->power[b->choice - 1] += b->power;
	return ERR_OK;
}

enum err election_load(struct cli *cli, struct election *out, const char *path,
		       struct err_text *text)
{
	struct reading r = {.election = out};
	enum err e =
		input_sheet(cli, &r.sheet, path, COLUMNS, COLUMN_COUNT, text);

	memset(out, 0, sizeof(*out));
	if (e)
		return e;
	r.dropped = digits_to_drop(r.sheet);
	if (r.dropped)
		cli_note(cli,
			 "the weights are too large to be used as stake; "
			 "dropping the last %u digits of each",
			 r.dropped);
	out->places = sheet_places(r.sheet, POWER);
	if (out->places > PLACES_MAX)
		out->places = PLACES_MAX;
	if (sheet_rows(r.sheet) == 0)
		e = err_set(text, ERR_MALFORMED, "%s has no ballots", path);
	else
		out->ballots =
			mem_alloc(sheet_rows(r.sheet) * sizeof(*out->ballots));
	for (size_t row = 0; !e && row < sheet_rows(r.sheet); row++)
		e = take_ballot(&r, row, text);
	if (!e)
		note_namesakes(cli, r.sheet);
	sheet_free(&r.sheet);
	forget(&r.proposals);
	forget(&r.addresses);
	if (e)
		election_free(out);
	return e;
}

/* --- Titles --- */

static void set_title(struct election *e, const char *name, const char *title)
{
	for (uint32_t i = 0; i < e->proposal_count; i++) {
		struct election_proposal *p = &e->proposals[i];

		if (strcmp(p->name, name) != 0 || !*title ||
		    strlen(title) > TITLE_BYTES)
			continue;
		free(p->title);
		p->title = mem_copy(title, strlen(title) + 1);
		prose_fold(p->title);
	}
}

enum err election_load_titles(struct cli *cli, struct election *e,
			      const char *path, struct err_text *text)
{
	static const struct sheet_column TITLES[] = {
		{PROPOSAL_HEADERS, SHEET_REQUIRED},
		{"title", SHEET_REQUIRED},
	};
	char room[NAME_BYTES];
	struct sheet *s;
	enum err err = input_sheet(cli, &s, path, TITLES, 2, text);

	for (size_t row = 0; !err && row < sheet_rows(s); row++)
		set_title(e, without_point(room, sheet_cell(s, row, 0)),
			  sheet_cell(s, row, 1));
	sheet_free(&s);
	return err;
}

void election_free(struct election *e)
{
	for (uint32_t i = 0; i < e->proposal_count; i++) {
		free(e->proposals[i].name);
		free(e->proposals[i].title);
	}
	for (uint32_t i = 0; i < e->ballot_count; i++)
		free(e->ballots[i].voter);
	free(e->proposals);
	free(e->ballots);
	memset(e, 0, sizeof(*e));
}
