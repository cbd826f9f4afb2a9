#include "cli/setup/genesis_council.h"

#include "base/arena.h"
#include "base/hex.h"
#include "base/protocol.h"
#include "base/rows.h"
#include "base/text.h"
#include "cli/signing/action_spec.h"
#include "cli/signing/sign.h"
#include "governance/members/name.h"

#include <stdlib.h>
#include <string.h>

#define SEATS_MAX   LIMIT_COUNCIL
#define RULES_BYTES 128u
#define KEY_DIGITS  (2u * PUBLIC_KEY_BYTES)

_Static_assert(LIMIT_REGISTRARS == SEATS_MAX, "struct seats serves both");

struct seats {
	char rules[RULES_BYTES]; /* the rule=value arguments */
	uint32_t count;
	struct public_key keys[SEATS_MAX]; /* ascending */
};

/* Returns the name as the list spells it, or NULL. */
static const char *find_account(struct public_key *out, const struct genesis *g,
				const char *name)
{
	char wanted[NAME_FOLDED_BYTES], folded[NAME_FOLDED_BYTES];

	/* Before protocol version 6, names need not be unique. */
	if (g->protocol < PROTOCOL_NAMES || !name[0] ||
	    !name_fold(wanted, cli_bytes(name)))
		return NULL;
	for (uint32_t i = 0; i < g->account_count; i++) {
		if (name_fold(folded, cli_bytes(genesis_account_name(g, i))) &&
		    strcmp(folded, wanted) == 0) {
			*out = g->accounts[i].key;
			return genesis_account_name(g, i);
		}
	}
	return NULL;
}

/* If both an account and a key file match, the exact spelling decides. */
static enum err find_seat(struct public_key *out, const struct genesis *g,
			  const char *keys, const char *name,
			  struct err_text *text)
{
	const char *listed = find_account(out, g, name);
	struct evm_address address;
	struct public_key of_file;

	if (g->token.source && evm_address_parse(&address, name)) {
		holder_account_key(out, &address);
		return ERR_OK;
	}
	if (!listed)
		return cli_find_key(out, keys, name, text);
	if (strcmp(listed, name) != 0 &&
	    !cli_find_key(&of_file, keys, name, NULL))
		*out = of_file;
	return ERR_OK;
}

static enum err add_seat(struct seats *s, const struct genesis *g,
			 const char *keys, const char *name,
			 struct err_text *text)
{
	struct public_key key;
	uint32_t at = s->count;
	enum err e = find_seat(&key, g, keys, name, text);

	if (e == ERR_KEY_NAME || e == ERR_KEY_UNKNOWN)
		return err_set(text, ERR_KEY_UNKNOWN,
			       "\"%.96s\" is neither an account in the genesis "
			       "nor a key in %s",
			       name, keys);
	if (e)
		return e;
	for (; at > 0 && public_key_compare(&s->keys[at - 1], &key) > 0; at--)
		s->keys[at] = s->keys[at - 1];
	if (at > 0 && public_key_equal(&s->keys[at - 1], &key))
		return err_set(text, ERR_USAGE, "%.96s is listed twice", name);
	s->keys[at] = key;
	s->count++;
	return ERR_OK;
}

/* Move all rule=value arguments from `spec` to s->rules. */
static void take_rules(struct seats *s, char *spec)
{
	for (char *at = spec; *at; at += strspn(at, " \t")) {
		size_t size = strcspn(at, " \t"), used = strlen(s->rules);
		size_t letters = strspn(at, "abcdefghijklmnopqrstuvwxyz");

		if (letters > 0 && at[letters] == '=') {
			snprintf(s->rules + used, sizeof(s->rules) - used,
				 "%.*s ", (int)size, at);
			memset(at, ' ', size);
		}
		at += size;
	}
}

static enum err read_seats(struct seats *s, const struct genesis *g,
			   const char *keys, const char *spec,
			   struct err_text *text)
{
	char *names = mem_copy(spec, strlen(spec) + 1);
	enum err e = ERR_OK;
	struct rows r;

	memset(s, 0, sizeof(*s));
	take_rules(s, names);
	rows_init(&r, names, ',');
	while (!e && rows_next(&r)) {
		if (s->count + r.filled > SEATS_MAX)
			e = err_set(text, ERR_USAGE,
				    "too many members: the limit is %u",
				    SEATS_MAX);
		for (unsigned i = 0; !e && i < r.filled; i++)
			e = add_seat(s, g, keys, r.cells[i], text);
	}
	if (r.fault)
		e = err_set(text, ERR_USAGE, "%.100s: %s", spec, r.fault);
	rows_fini(&r);
	free(names);
	return e;
}

/* Reuse the parser of the council action, with the names resolved to keys. */
enum err genesis_parse_council(struct genesis *genesis, const char *keys,
			       const char *spec, struct err_text *text)
{
	char line[2 * RULES_BYTES + SEATS_MAX * (KEY_DIGITS + 1)], *at = line;
	struct arena arena;
	struct action a;
	struct seats s;
	enum err e;

	if (strcmp(spec, "none") == 0)
		return ERR_OK;
	e = read_seats(&s, genesis, keys, spec, text);
	if (e)
		return e;
	at = stpcpy(stpcpy(at, "council "), s.rules);
	for (uint32_t i = 0; i < s.count; i++, at += KEY_DIGITS) {
		*at++ = i ? ',' : ' ';
		hex_encode(at, s.keys[i].b, PUBLIC_KEY_BYTES);
	}
	arena_init(&arena, 4 * sizeof(line));
	e = action_spec_read(&a, &arena, keys, line, text);
	if (!e)
		council_set(&genesis->council, &a.council);
	arena_fini(&arena);
	return e;
}

enum err genesis_parse_registrars(struct genesis *genesis, const char *keys,
				  const char *spec, struct err_text *text)
{
	static const char RULE[] = "threshold=";
	struct registrars *all = &genesis->registrars;
	const char *rule;
	uint64_t threshold;
	struct seats s;
	enum err e = read_seats(&s, genesis, keys, spec, text);

	if (e)
		return e;
	rule = text_trim(s.rules);
	threshold = s.count / 2 + 1;
	if (s.count == 0 ||
	    (rule[0] && (strncmp(rule, RULE, strlen(RULE)) != 0 ||
			 !parse_u64(rule + strlen(RULE), &threshold) ||
			 threshold > UINT32_MAX)))
		return err_set(text, ERR_USAGE,
			       "--registrars takes [threshold=N] NAME,…");
	all->count = s.count;
	all->threshold = (uint32_t)threshold;
	memcpy(all->members, s.keys, s.count * sizeof(s.keys[0]));
	return ERR_OK;
}

enum err genesis_parse_trustees(struct genesis *genesis, const char *keys,
				const char *spec, struct err_text *text)
{
	struct seats s;
	const enum err e = read_seats(&s, genesis, keys, spec, text);

	if (e)
		return e;
	if (s.count == 0 || s.count > NAMED_TRUSTEES_MAX || s.rules[0])
		return err_set(text, ERR_USAGE,
			       "--trustees takes 1 to %u node keys: NODE,…",
			       NAMED_TRUSTEES_MAX);
	genesis->trustees.count = s.count;
	memcpy(genesis->trustees.keys, s.keys, s.count * sizeof(s.keys[0]));
	return ERR_OK;
}
