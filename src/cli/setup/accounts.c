#include "cli/setup/accounts.h"

#include "base/arena.h"
#include "base/protocol.h"
#include "base/text.h"
#include "cli/core/input.h"
#include "cli/core/people.h"
#include "cli/core/render.h"
#include "cli/setup/setup.h"
#include "crypto/keystore.h"
#include "governance/members/name.h"

#include <stdlib.h>
#include <string.h>
#include <utf8proc.h>

#define TOKEN_PLACES 6u
#define POINT_PLACES 3u

static const char DEMO_VOTERS[] = "name,stake,reputation\n"
				  "alice_whale,5000000,0\n"
				  "bob_dev,100000,85\n"
				  "charlie_user,50000,0\n"
				  "diana_validator,200000,78\n"
				  "eve_researcher,75000,92\n"
				  "frank_community,25000,0\n"
				  "grace_investor,1000000,0\n"
				  "henry_dao,150000,65\n"
				  "ivy_observer,0,0\n"
				  "jack_newcomer,10,0\n";

struct list {
	struct cli *cli;
	struct genesis *genesis;
	struct sheet *sheet;
	char *name; /* Owned; the full name in the current row. */
	const char *keys;
	struct progress *making; /* NULL: do not create missing keys */
	uint64_t made;
	bool heads;
	bool told_empty;
	struct err_text *text;
};

/* Prefix the error `why` with the file and line of the row. */
static enum err at_row(const struct list *l, size_t row, enum err code,
		       const struct err_text *why)
{
	if (code)
		sheet_fail(l->sheet, row, l->text, "%s", why->text);
	return code;
}

static enum err make_key(struct list *l, struct public_key *out,
			 const char *file, struct err_text *text)
{
	struct secret_key *key = secret_key_new();
	enum err e = keystore_create(l->keys, file, key, NULL,
				     KEY_COST_INTERACTIVE, text);

	*out = *secret_key_public(key);
	secret_key_free(&key);
	progress_step(l->making, ++l->made);
	return e;
}

static bool key_of_composed(const struct list *l, struct public_key *out,
			    size_t row, const char *name)
{
	char *composed = (char *)utf8proc_NFC((const uint8_t *)name);
	char file[KEY_NAME_BYTES];
	struct key_info info;

	if (!composed)
		mem_exhausted();
	keystore_name_for(file, composed);
	free(composed);
	if (!*name || keystore_info(&info, l->keys, file, NULL))
		return false;
	*out = info.public_key;
	sheet_note(l->sheet, row, "using %s.key for %s", file, l->name);
	return true;
}

/* A list from macOS can have decomposed accents, and a key file can be named
 * after the name column alone. */
static bool key_of_variant(const struct list *l, struct public_key *out,
			   size_t row)
{
	return key_of_composed(l, out, row, l->name) ||
	       key_of_composed(l, out, row,
			       sheet_cell(l->sheet, row, PEOPLE_NAME));
}

static enum err key_of_name(struct list *l, struct public_key *out, size_t row)
{
	struct err_text why = {""};
	char file[KEY_NAME_BYTES];
	struct key_info info;
	enum err e;

	keystore_name_for(file, l->name);
	e = keystore_info(&info, l->keys, file, &why);
	*out = info.public_key;
	if (e == ERR_KEY_UNKNOWN && l->making)
		e = make_key(l, out, file, &why);
	else if (e == ERR_KEY_UNKNOWN && key_of_variant(l, out, row))
		e = ERR_OK;
	else if (e == ERR_KEY_UNKNOWN)
		err_set(&why, e,
			"no %s.key in %s; add the public key in a column "
			"\"key\", or use members invite later",
			file, text_origin(l->keys));
	return at_row(l, row, e, &why);
}

static enum err check_name(struct list *l, size_t row, const char *name)
{
	char folded[NAME_FOLDED_BYTES];
	struct err_text why;

	if (l->genesis->protocol >= PROTOCOL_NAMES) {
		if (name_check(cli_bytes(name), &why))
			return at_row(l, row, ERR_GENESIS, &why);
		if (name_fold(folded, cli_bytes(name)))
			name = folded;
	}
	return sheet_once(l->sheet, row, PEOPLE_NAME, cli_bytes(name), l->text);
}

/* In a list of stakes without a key column, a name primarily identifies a key
 * file. Key files allow more than account names do: "Ann" and "ann" can both
 * exist, and "202600000001" is valid. */
static bool names_key_file(const struct list *l, const char *name)
{
	struct key_info info;

	return !l->heads && !sheet_has(l->sheet, PEOPLE_KEY) &&
	       keystore_name_valid(name) &&
	       (l->making || !keystore_info(&info, l->keys, name, NULL));
}

static enum err key_once(struct list *l, size_t row,
			 const struct public_key *key)
{
	return sheet_once(l->sheet, row, PEOPLE_KEY,
			  (struct bytes){key->b, PUBLIC_KEY_BYTES}, l->text);
}

/* Add an account without a name. On entry, l->text has the reason why the name
 * is not valid for an account. */
static enum err take_nameless(struct list *l, size_t row,
			      struct public_key *key)
{
	const struct err_text why = *l->text;
	enum err e = key_of_name(l, key, row);

	if (e)
		return e;
	e = key_once(l, row, key);
	*l->text = e ? why : (struct err_text){""};
	if (!e)
		cli_note(l->cli, "%s; its key gets an account without a name",
			 why.text);
	return e;
}

/* A public key in the name column creates an account without a name. */
static enum err take_identity(struct list *l, size_t row,
			      struct public_key *key, const char **name)
{
	const char *given = sheet_cell(l->sheet, row, PEOPLE_KEY);
	enum err e = ERR_OK;

	*name = l->name;
	if (!given[0] && !**name)
		return sheet_fail(l->sheet, row, l->text,
				  "the row has neither a name nor a key");
	if (people_key(key, *name))
		*name = "";
	if (given[0] && !people_key(key, given))
		return sheet_fail(
			l->sheet, row, l->text,
			"invalid public key \"%.70s\": expected 64 hex digits",
			given);
	if (**name)
		e = check_name(l, row, *name);
	if (e && names_key_file(l, *name)) {
		*name = "";
		return take_nameless(l, row, key);
	}
	if (!e && **name && !given[0])
		e = key_of_name(l, key, row);
	return e ? e : key_once(l, row, key);
}

static enum err take_amounts(struct list *l, size_t row, uint64_t *stake,
			     uint64_t *reputation)
{
	/* `voter list -o tsv` counts in micro-tokens and milli-points. */
	bool least = sheet_cell(l->sheet, row, PEOPLE_PARTICIPATION)[0] == '{';

	if (sheet_has(l->sheet, PEOPLE_REPUTATION) && !l->told_empty &&
	    !sheet_cell(l->sheet, row, PEOPLE_REPUTATION)[0]) {
		sheet_note(l->sheet, row,
			   "empty reputation cells count as 0, in this row and "
			   "the following ones");
		l->told_empty = true;
	}
	if (sheet_number(l->sheet, stake, row, PEOPLE_STAKE,
			 least ? 0 : TOKEN_PLACES, l->text))
		return ERR_MALFORMED;
	return sheet_number(l->sheet, reputation, row, PEOPLE_REPUTATION,
			    least ? 0 : POINT_PLACES, l->text);
}

static enum err take_row(struct list *l, size_t row)
{
	uint64_t stake = 1, reputation = 0;
	struct err_text why = {""};
	struct public_key key;
	const char *name;
	enum err e = ERR_OK;

	if (!l->heads)
		e = take_amounts(l, row, &stake, &reputation);
	if (!e && l->genesis->token.source && (stake || reputation))
		return sheet_fail(
			l->sheet, row, l->text,
			"with --token, stake and reputation must be 0; "
			"holders need no account in the genesis");
	if (!e)
		e = take_identity(l, row, &key, &name);
	if (e)
		return e;
	e = genesis_add_account(l->genesis, &key, stake, reputation, name,
				&why);
	return at_row(l, row, e, &why);
}

/* If `path` is NULL, read the demo voters. */
static enum err take_list(struct list *l, const char *path)
{
	struct sheet_column columns[PEOPLE_HOLDER_COLUMNS];
	struct sheet_format format = {.columns = columns};
	const char *origin = path ? text_origin(path) : "demo";
	enum err e;

	l->heads = setup_counts_heads(l->genesis);
	/* Columns that do not affect the genesis need not be well formed. */
	memcpy(columns, PEOPLE_COLUMNS, sizeof(columns));
	columns[PEOPLE_MAIL].flags |= SHEET_LOOSE;
	if (!l->heads) {
		columns[PEOPLE_MAIL].flags = SHEET_LOOSE;
		columns[PEOPLE_STAKE].advice =
			"; for one vote per member, use --preset members";
		columns[PEOPLE_STATUS].flags |= SHEET_LOOSE;
	}
	format.column_count =
		l->heads ? PEOPLE_MEMBER_COLUMNS : PEOPLE_HOLDER_COLUMNS;
	e = path ? input_sheet(l->cli, &l->sheet, path, columns,
			       format.column_count, l->text)
		 : sheet_parse(&l->sheet, cli_bytes(DEMO_VOTERS), origin,
			       &format, l->text);
	if (!e)
		e = people_check(l->sheet, l->text);
	if (!e && sheet_rows(l->sheet) == 0)
		cli_note(l->cli, "%s has a header row but no accounts", origin);
	for (size_t row = 0; !e && row < sheet_rows(l->sheet); row++) {
		l->name = people_name(l->sheet, row);
		e = take_row(l, row);
		free(l->name);
	}
	sheet_free(&l->sheet);
	return e == ERR_MALFORMED ? ERR_GENESIS : e;
}

enum err accounts_for_genesis(struct cli *cli, struct genesis *genesis,
			      struct err_text *text)
{
	const char *path = cli_option(cli, "accounts");
	struct list l = {.cli = cli,
			 .genesis = genesis,
			 .keys = cli->keys,
			 .text = text};

	return path ? take_list(&l, path) : ERR_OK;
}

enum err accounts_for_testnet(struct cli *cli, struct genesis *genesis,
			      const char *keys, struct err_text *text)
{
	struct progress making;
	struct list l = {.cli = cli,
			 .genesis = genesis,
			 .keys = keys,
			 .making = &making,
			 .text = text};

	if (genesis->token.source && !cli_option(cli, "voters"))
		return ERR_OK;
	progress_begin(&making, cli, "creating voter keys", "keys", 0);
	return take_list(&l, cli_option(cli, "voters"));
}

void accounts_note_names(const struct cli *cli, const struct genesis *genesis,
			 const char *advice)
{
	uint32_t names = 0;

	for (uint32_t i = 0; i < genesis->account_count; i++)
		names += genesis_account_name(genesis, i)[0] != '\0';
	if (names > 0)
		cli_note(cli,
			 "the genesis contains %s, and a name in a genesis can "
			 "never be erased; %s",
			 show_some(names, "name"), advice);
}
