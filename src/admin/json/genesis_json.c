#include "admin/json/genesis_json.h"

#include "base/arena.h"
#include "base/files.h"
#include "base/hex.h"
#include "base/protocol.h"
#include "base/text.h"
#include "counting/count.h"

#include <inttypes.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <utf8proc.h>

#define UTF8_BYTES_MAX 4   /* of one character */
#define WORD_BYTES     128 /* the longest string a genesis has any use for */

/* ---- A pull parser with a sticky error ---- */

struct parser {
	const char *at;
	const char *end;
	const char *origin;
	unsigned int line;
	enum err err;
	struct err_text *text;
};

static void parser_init(struct parser *p, struct bytes input,
			const char *origin, struct err_text *text)
{
	p->at = (const char *)input.data;
	p->end = p->at + input.size;
	p->origin = origin;
	p->line = 1;
	p->err = ERR_OK;
	p->text = text;
}

__attribute__((format(printf, 2, 3))) static void fail(struct parser *p,
						       const char *format, ...)
{
	char why[ERR_TEXT_BYTES];
	va_list args;

	if (p->err)
		return;
	va_start(args, format);
	vsnprintf(why, sizeof(why), format, args);
	va_end(args);
	p->err = err_set(p->text, ERR_GENESIS, "%s:%u: %s", p->origin, p->line,
			 why);
}

/* The next byte that is not space; NUL at the end and after an error. */
static char peek(struct parser *p)
{
	while (!p->err && p->at < p->end) {
		if (*p->at == '\n')
			p->line++;
		else if (*p->at != ' ' && *p->at != '\t' && *p->at != '\r')
			return *p->at;
		p->at++;
	}
	return '\0';
}

static void expect(struct parser *p, char c)
{
	if (peek(p) == c && c != '\0')
		p->at++;
	else if (p->at == p->end)
		fail(p, "expected '%c', found the end of the file", c);
	else if (*p->at == '/' || *p->at == '#')
		fail(p, "expected '%c'; JSON does not allow comments", c);
	else if (c != ',' && c != ':' && (*p->at == '}' || *p->at == ']'))
		fail(p, "expected '%c'; check for a trailing comma", c);
	else
		fail(p, "expected '%c'", c);
}

/* "\uXXXX" at p->at; 0 for anything else. */
static int32_t read_unit(struct parser *p)
{
	uint8_t unit[2];

	if (p->end - p->at < 6 || memcmp(p->at, "\\u", 2) != 0 ||
	    !hex_decode(unit, 2, p->at + 2, 4))
		return 0;
	p->at += 6;
	return unit[0] << 8 | unit[1];
}

/* The code point of the escape at p->at. */
static int32_t read_escape(struct parser *p)
{
	int32_t code;

	if (p->end - p->at > 1 && memchr("\"\\/", p->at[1], 3)) {
		p->at += 2;
		return p->at[-1];
	}
	code = read_unit(p);
	if (code >= 0xd800 && code < 0xdc00) {
		int32_t low = read_unit(p) - 0xdc00;

		if (low >= 0 && low < 0x400)
			return 0x10000 + ((code - 0xd800) << 10) + low;
	}
	if (code < 0x20 || !utf8proc_codepoint_valid(code))
		fail(p, "unsupported escape sequence in a string");
	return code;
}

static void read_string(struct parser *p, char out[WORD_BYTES])
{
	size_t size = 0;

	expect(p, '"');
	while (!p->err && p->at < p->end && *p->at != '"') {
		if (size + UTF8_BYTES_MAX >= WORD_BYTES)
			fail(p, "string is too long");
		else if ((unsigned char)*p->at < 0x20)
			fail(p, "control character in a string");
		else if (*p->at == '\\')
			size += (size_t)utf8proc_encode_char(
				read_escape(p), (uint8_t *)out + size);
		else
			out[size++] = *p->at++;
	}
	out[size] = '\0';
	if (!p->err && p->at == p->end)
		fail(p, "unterminated string");
	p->at += p->err ? 0 : 1;
}

static uint64_t read_number(struct parser *p)
{
	char word[WORD_BYTES];
	uint64_t value = 0;
	size_t size = 0;

	if (peek(p) == '"') {
		read_string(p, word);
		size = strlen(word);
	} else {
		while (p->at < p->end && *p->at >= '0' && *p->at <= '9' &&
		       size < WORD_BYTES - 1)
			word[size++] = *p->at++;
		word[size] = '\0';
	}
	if (!decimal_parse(&value, (struct bytes){(const uint8_t *)word, size},
			   0))
		fail(p, "expected a non-negative integer below 2^64");
	return value;
}

static void read_key(struct parser *p, struct public_key *key)
{
	char word[WORD_BYTES];

	read_string(p, word);
	if (!hex_decode(key->b, PUBLIC_KEY_BYTES, word, strlen(word)))
		fail(p, "expected a key of 64 hexadecimal digits");
}

/* The next member of an object, up to its value; false at the object's end.
 * Starts with *first true. */
static bool next_member(struct parser *p, bool *first, char name[WORD_BYTES])
{
	if (*first)
		expect(p, '{');
	if (peek(p) == '}') {
		p->at++;
		return false;
	}
	if (!*first)
		expect(p, ',');
	*first = false;
	read_string(p, name);
	expect(p, ':');
	return !p->err;
}

static bool next_element(struct parser *p, bool *first)
{
	if (*first)
		expect(p, '[');
	if (peek(p) == ']') {
		p->at++;
		return false;
	}
	if (!*first)
		expect(p, ',');
	*first = false;
	return !p->err;
}

/* Which of the words it is; sets its bit in `seen`. */
static size_t find_member(struct parser *p, unsigned int *seen,
			  const char *const *words, size_t count,
			  const char *name)
{
	for (size_t i = 0; i < count; i++) {
		if (strcmp(words[i], name) != 0)
			continue;
		if (*seen & 1u << i)
			fail(p, "duplicate field \"%s\"", name);
		*seen |= 1u << i;
		return i;
	}
	fail(p, "unknown field \"%s\"", name);
	return count;
}

static void require(struct parser *p, unsigned int seen,
		    const char *const *words, size_t count)
{
	for (size_t i = 0; i < count; i++) {
		if (!(seen & 1u << i))
			fail(p, "missing field \"%s\"", words[i]);
	}
}

/* 0 or 1. */
static bool read_flag(struct parser *p)
{
	uint64_t v = read_number(p);

	if (!p->err && v > 1)
		fail(p, "expected 0 or 1");
	return v == 1;
}

/* ---- The genesis ---- */

/* A validator or an account. */
struct entry {
	char name[WORD_BYTES];
	struct public_key key;
	uint64_t number[2]; /* weight; or stake and reputation */
	bool excluded;
};

/* Members in this order: key, the numbers; and optional ones: name, and for
 * accounts whether it is excluded. */
static void read_entry(struct parser *p, struct entry *e,
		       const char *const *words, size_t numbers, size_t count)
{
	char word[WORD_BYTES];
	unsigned int seen = 0;
	bool first = true;

	e->name[0] = '\0';
	e->excluded = false;
	while (next_member(p, &first, word)) {
		size_t i = find_member(p, &seen, words, count, word);

		if (p->err)
			return;
		if (i == 0)
			read_key(p, &e->key);
		else if (i <= numbers)
			e->number[i - 1] = read_number(p);
		else if (i == numbers + 1)
			read_string(p, e->name);
		else
			e->excluded = read_flag(p);
	}
	require(p, seen, words, numbers + 1);
}

/* An error of the genesis itself gets the place added. */
static void adopt(struct parser *p, enum err err, const struct err_text *why)
{
	if (err)
		fail(p, "%.200s", why->text);
}

static void read_validators(struct parser *p, struct genesis *g)
{
	static const char *const WORDS[] = {"key", "weight", "name"};
	bool first = true;

	while (next_element(p, &first)) {
		struct err_text why;
		struct entry e;

		read_entry(p, &e, WORDS, 1, 3);
		if (p->err)
			return;
		adopt(p,
		      genesis_add_validator(g, &e.key, e.number[0], e.name,
					    &why),
		      &why);
	}
}

static void read_accounts(struct parser *p, struct genesis *g)
{
	static const char *const WORDS[] = {"key", "stake", "reputation",
					    "name", "excluded"};
	bool first = true;

	while (next_element(p, &first)) {
		struct err_text why;
		struct entry e;

		read_entry(p, &e, WORDS, 2, 5);
		if (p->err)
			return;
		adopt(p,
		      genesis_add_account(g, &e.key, e.number[0], e.number[1],
					  e.name, &why),
		      &why);
		if (!p->err && e.excluded)
			genesis_exclude_account(g, g->account_count - 1);
	}
}

static int by_bytes(const void *a, const void *b)
{
	return memcmp(a, b, PUBLIC_KEY_BYTES);
}

/* In any order; returns how many. */
static uint32_t read_members(struct parser *p, const char *what,
			     struct public_key *out, uint32_t max)
{
	uint32_t count = 0;
	bool first = true;

	while (next_element(p, &first)) {
		if (count == max)
			fail(p, "%s can have at most %u members", what, max);
		else
			read_key(p, &out[count++]);
	}
	qsort(out, count, sizeof(*out), by_bytes);
	return count;
}

static void read_registrars(struct parser *p, struct registrars *all)
{
	static const char *const WORDS[] = {"members", "threshold"};
	uint64_t threshold = 0;
	char word[WORD_BYTES];
	unsigned int seen = 0;
	bool first = true;

	while (next_member(p, &first, word)) {
		if (find_member(p, &seen, WORDS, 2, word) == 0)
			all->count =
				read_members(p, "the list of registrars",
					     all->members, LIMIT_REGISTRARS);
		else
			threshold = read_number(p);
	}
	require(p, seen, WORDS, 2);
	if (threshold > LIMIT_REGISTRARS)
		fail(p, "registrars: the threshold must be at most %u",
		     LIMIT_REGISTRARS);
	all->threshold = (uint32_t)threshold;
}

static void read_office(struct parser *p, struct office_rules *o)
{
	static const char *const WORDS[] = {
		"name",		"method",    "nomination_ms", "seats",
		"groups",	"endorsers", "term_ms",	      "appoints",
		"limits_marks", "plurality", "convenes"};
	uint32_t *const counts[] = {&o->seats, &o->groups, &o->endorsers};
	enum count_method method = COUNT_APPROVAL;
	char word[WORD_BYTES];
	unsigned int seen = 0;
	bool first = true;

	o->groups = 1;
	while (next_member(p, &first, word)) {
		const size_t field = find_member(p, &seen, WORDS, 11, word);
		uint64_t count;

		switch (field) {
		case 0:
			read_string(p, word);
			if (!office_name_set(
				    o->name,
				    (struct bytes){(const uint8_t *)word,
						   strlen(word)}))
				fail(p, "the name of the office is too long");
			break;
		case 1:
			read_string(p, word);
			if (!count_method_parse(&method, word))
				fail(p, "unknown counting method \"%s\"", word);
			break;
		case 2:
			o->nomination_ms = read_number(p);
			break;
		case 3:
		case 4:
		case 5:
			count = read_number(p);
			*counts[field - 3] = count < UINT32_MAX
						     ? (uint32_t)count
						     : UINT32_MAX;
			break;
		case 6:
			o->term_ms = read_number(p);
			break;
		case 7:
			o->appoints = read_flag(p);
			break;
		case 8:
			o->limits_marks = read_flag(p);
			break;
		case 9:
			o->plurality = read_flag(p);
			break;
		case 10:
			o->convenes = read_flag(p);
			break;
		}
	}
	o->method = method + 1;
	require(p, seen, WORDS, 4);
}

static void read_offices(struct parser *p, struct genesis *g)
{
	bool first = true;

	while (next_element(p, &first)) {
		if (g->office_count == OFFICES_MAX)
			fail(p, "more than %u offices", OFFICES_MAX);
		else
			read_office(p, &g->offices[g->office_count++]);
	}
}

static void read_council(struct parser *p, struct genesis *g)
{
	static const char *const WORDS[] = {"members", "threshold",
					    "threshold_delayed"};
	uint64_t number[2] = {0, 0};
	char word[WORD_BYTES];
	unsigned int seen = 0;
	bool first = true;

	while (next_member(p, &first, word)) {
		size_t i = find_member(p, &seen, WORDS, 3, word);

		if (p->err)
			return;
		if (i == 0)
			g->council.count =
				read_members(p, "the council",
					     g->council.members, LIMIT_COUNCIL);
		else
			number[i - 1] = read_number(p);
	}
	require(p, seen, WORDS, 3);
	if (!p->err && (number[0] > LIMIT_COUNCIL || number[1] > LIMIT_COUNCIL))
		fail(p, "council: a threshold must be at most %u",
		     LIMIT_COUNCIL);
	g->council.threshold = (uint32_t)number[0];
	g->council.threshold_delayed = (uint32_t)number[1];
}

static uint8_t read_exponent(struct parser *p)
{
	const uint64_t value = read_number(p);

	return value < UINT8_MAX ? (uint8_t)value : UINT8_MAX;
}

static void read_token_text(struct parser *p, struct power_token *token,
			    size_t field)
{
	char word[WORD_BYTES];

	read_string(p, word);
	if (field == 0) {
		token->source = token_source_parse(word);
		if (!token->source)
			fail(p, "token: the source must be balances, erc5805 "
				"or compound");
	} else if (field == 1) {
		token->clock = token_clock_parse(word);
		if (!token->clock)
			fail(p, "token: the clock must be block, timestamp or "
				"l1-block");
	} else if (field == 2) {
		if (!evm_address_parse(&token->address, word))
			fail(p, "token: invalid address, or wrong checksum");
	} else if (strlen(word) > TOKEN_SYMBOL_BYTES) {
		fail(p, "token: the symbol has more than %u bytes",
		     TOKEN_SYMBOL_BYTES);
	} else {
		memcpy(token->symbol, word, strlen(word) + 1);
	}
}

static void read_token(struct parser *p, struct power_token *token)
{
	static const char *const WORDS[] = {"source",	    "clock", "address",
					    "symbol",	    "chain", "decimals",
					    "unit_exponent"};
	char word[WORD_BYTES];
	unsigned int seen = 0;
	bool first = true;

	while (next_member(p, &first, word)) {
		const size_t field = find_member(p, &seen, WORDS, 7, word);

		if (field < 4)
			read_token_text(p, token, field);
		else if (field == 4)
			token->chain = read_number(p);
		else if (field == 5)
			token->decimals = read_exponent(p);
		else
			token->unit_exponent = read_exponent(p);
	}
	require(p, seen, WORDS, 7);
}

static void read_networks(struct parser *p, struct lineage *l)
{
	char word[WORD_BYTES];
	bool first = true;

	while (next_element(p, &first)) {
		read_string(p, word);
		if (l->count == LINEAGE_MAX)
			fail(p, "more than %u earlier networks", LINEAGE_MAX);
		else if (!hex_decode(l->networks[l->count++].b, HASH_BYTES,
				     word, strlen(word)))
			fail(p, "expected a hash of 64 hexadecimal digits");
	}
	if (l->count == 0)
		fail(p, "expected at least one earlier network");
}

static void read_record(struct parser *p, struct genesis *g)
{
	expect(p, '"');

	const char *end = memchr(p->at, '"', (size_t)(p->end - p->at));
	const size_t digits = end ? (size_t)(end - p->at) : 0;
	uint8_t *record = mem_take(digits / 2 + 1);

	if (digits > 0 && hex_decode(record, digits / 2, p->at, digits)) {
		genesis_add_record(g, (struct bytes){record, digits / 2});
		p->at = end + 1;
	} else {
		fail(p, "expected a record in hexadecimal digits");
	}
	free(record);
}

static void read_predecessor(struct parser *p, struct genesis *g)
{
	static const char *const WORDS[] = {"networks", "height", "time_ms",
					    "private", "records"};
	char word[WORD_BYTES];
	unsigned int seen = 0;
	bool first = true;

	while (next_member(p, &first, word)) {
		const size_t field = find_member(p, &seen, WORDS, 5, word);
		bool first_record = true;

		if (field == 0)
			read_networks(p, &g->lineage);
		else if (field == 1)
			g->lineage.height = read_number(p);
		else if (field == 2)
			g->lineage.time_ms = read_number(p);
		else if (field == 3)
			g->lineage.is_private = read_flag(p);
		else
			while (next_element(p, &first_record))
				read_record(p, g);
	}
	require(p, seen, WORDS, 5);
}

static void read_parameters(struct parser *p, struct genesis *g)
{
	bool seen[GENESIS_PARAM_COUNT] = {false};
	char word[WORD_BYTES];
	bool first = true;

	while (next_member(p, &first, word)) {
		struct err_text why;
		size_t index = genesis_param_find(word);
		uint64_t value = read_number(p);

		if (p->err)
			return;
		if (index == GENESIS_PARAM_COUNT) {
			fail(p,
			     "unknown parameter \"%s\"; it may need a newer "
			     "release",
			     word);
			return;
		}
		if (seen[index])
			fail(p, "duplicate field \"%s\"", word);
		seen[index] = true;
		adopt(p, genesis_param_set(g, word, value, &why), &why);
	}
}

static void read_chain_id(struct parser *p, struct genesis *g)
{
	char word[WORD_BYTES];

	read_string(p, word);
	if (strlen(word) > LIMIT_CHAIN_ID_BYTES)
		fail(p, "chain_id must be at most %u bytes long",
		     LIMIT_CHAIN_ID_BYTES);
	else
		memcpy(g->chain_id, word, strlen(word) + 1);
}

static void read_protocol(struct parser *p, struct genesis *g)
{
	uint64_t version = read_number(p);

	if (version == 0 || version > UINT32_MAX)
		fail(p, "protocol: expected a version of 1 or higher");
	else
		g->protocol = (uint32_t)version;
}

static void read_genesis(struct parser *p, struct genesis *g)
{
	static const char *const WORDS[] = {
		"chain_id",   "time_ms",  "validators", "accounts",
		"parameters", "council",  "protocol",	"registrars",
		"offices",    "trustees", "token",	"predecessor"};
	char word[WORD_BYTES];
	unsigned int seen = 0;
	bool first = true;

	while (next_member(p, &first, word)) {
		switch (find_member(p, &seen, WORDS, 12, word)) {
		case 0:
			read_chain_id(p, g);
			break;
		case 1:
			g->time_ms = read_number(p);
			break;
		case 2:
			read_validators(p, g);
			break;
		case 3:
			read_accounts(p, g);
			break;
		case 4:
			read_parameters(p, g);
			break;
		case 5:
			read_council(p, g);
			break;
		case 6:
			read_protocol(p, g);
			break;
		case 7:
			read_registrars(p, &g->registrars);
			break;
		case 8:
			read_offices(p, g);
			break;
		case 9:
			g->trustees.count = read_members(
				p, "the list of trustees", g->trustees.keys,
				NAMED_TRUSTEES_MAX);
			break;
		case 10:
			read_token(p, &g->token);
			break;
		case 11:
			read_predecessor(p, g);
			break;
		}
	}
	require(p, seen, WORDS, 4);
	if (peek(p) != '\0' || p->at != p->end)
		fail(p, "unexpected data after the end of the JSON object");
}

static enum err parse_plain(struct genesis *g, struct bytes json,
			    const char *origin, struct err_text *text)
{
	struct err_text why;
	struct parser p;
	enum err err;

	parser_init(&p, json, origin, text);
	read_genesis(&p, g);
	if (p.err)
		return p.err;
	err = genesis_check(g, &why);
	if (err)
		return err_set(text, err, "%s: %.200s", origin, why.text);
	return ERR_OK;
}

enum err genesis_json_parse(struct genesis *g, struct bytes json,
			    const char *origin, struct err_text *text)
{
	char *plain;
	enum err err;

	if (text_is_plain(json))
		return parse_plain(g, json, origin, text);
	if (text_decode(&plain, json, origin, NULL, text))
		return ERR_GENESIS;
	err = parse_plain(g,
			  (struct bytes){(const uint8_t *)plain, strlen(plain)},
			  origin, text);
	free(plain);
	return err;
}

enum err genesis_json_read(struct genesis *g, const char *path,
			   struct err_text *text)
{
	uint8_t *data;
	size_t size;
	enum err err = file_read_once(&data, &size, path,
				      GENESIS_FILE_BYTES_MAX, text);

	if (err)
		return err;
	err = genesis_json_parse(g, (struct bytes){data, size}, path, text);
	free(data);
	return err;
}

/* ---- Writing ---- */

struct page {
	char *data; /* Owned. */
	size_t size;
	size_t room;
};

__attribute__((format(printf, 2, 3))) static void put(struct page *page,
						      const char *format, ...)
{
	va_list args;
	int size;

	if (page->room - page->size < 512) {
		page->room = page->room + page->room / 2 + 4096;
		page->data = mem_resize(page->data, page->room);
	}
	va_start(args, format);
	size = vsnprintf(page->data + page->size, page->room - page->size,
			 format, args);
	va_end(args);
	page->size += (size_t)size;
}

static const char *comma(uint32_t index)
{
	return index == 0 ? "" : ",";
}

/* Without later ones that have their default, so that releases which do not
 * know them can read it. */
static void put_parameters(struct page *page, const struct genesis *g)
{
	put(page, "\"parameters\": {");
	for (uint32_t i = 0; i < GENESIS_PARAM_COUNT; i++) {
		struct governance_param_info info;

		if (genesis_param_is_left_out(g, i))
			continue;
		genesis_param_info(&info, i);
		put(page, "%s\n \"%s\": \"%" PRIu64 "\"", comma(i), info.name,
		    genesis_param_get(g, i));
	}
	put(page, "},\n");
}

static void put_validators(struct page *page, const struct genesis *g)
{
	put(page, "\"validators\": [");
	for (uint32_t i = 0; i < g->validator_count; i++) {
		const struct genesis_validator *v = &g->validators[i];
		char key[2 * PUBLIC_KEY_BYTES + 1];

		hex_encode(key, v->key.b, PUBLIC_KEY_BYTES);
		put(page,
		    "%s\n {\"name\": \"%s\", \"key\": \"%s\", "
		    "\"weight\": \"%" PRIu64 "\"}",
		    comma(i), v->name, key, v->weight);
	}
	put(page, "],\n");
}

static void put_members(struct page *page, const char *body,
			const struct public_key *keys, uint32_t count)
{
	put(page, "\"%s\": {\"members\": [", body);
	for (uint32_t i = 0; i < count; i++) {
		char key[2 * PUBLIC_KEY_BYTES + 1];

		hex_encode(key, keys[i].b, PUBLIC_KEY_BYTES);
		put(page, "%s\n \"%s\"", comma(i), key);
	}
}

/* A network without a council says nothing of it. */
static void put_council(struct page *page, const struct council *c)
{
	if (c->count == 0)
		return;
	put_members(page, "council", c->members, c->count);
	put(page,
	    "],\n \"threshold\": \"%u\", "
	    "\"threshold_delayed\": \"%u\"},\n",
	    c->threshold, c->threshold_delayed);
}

static void put_registrars(struct page *page, const struct registrars *all)
{
	if (all->count == 0)
		return;
	put_members(page, "registrars", all->members, all->count);
	put(page, "],\n \"threshold\": \"%u\"},\n", all->threshold);
}

static void put_trustees(struct page *page, const struct named_trustees *all)
{
	for (uint32_t i = 0; i < all->count; i++) {
		char key[2 * PUBLIC_KEY_BYTES + 1];

		hex_encode(key, all->keys[i].b, PUBLIC_KEY_BYTES);
		put(page, "%s\n \"%s\"%s", i ? "," : "\"trustees\": [", key,
		    i + 1 == all->count ? "],\n" : "");
	}
}

/* Names have no control characters. */
static void escape_name(char *out, const char *name)
{
	for (; *name; name++) {
		if (*name == '"' || *name == '\\')
			*out++ = '\\';
		*out++ = *name;
	}
	*out = '\0';
}

static void put_offices(struct page *page, const struct genesis *g)
{
	if (g->office_count == 0)
		return;
	put(page, "\"offices\": [");
	for (uint32_t i = 0; i < g->office_count; i++) {
		const struct office_rules *o = &g->offices[i];
		char name[2 * OFFICE_NAME_BYTES + 1];

		escape_name(name, o->name);
		put(page, "%s\n {\"name\": \"%s\", \"method\": \"%s\", ",
		    comma(i), name, count_method_name(o->method - 1));
		if (o->limits_marks)
			put(page, "\"limits_marks\": 1, ");
		if (o->convenes)
			put(page, "\"convenes\": 1, ");
		if (o->plurality)
			put(page, "\"plurality\": 1, ");
		put(page,
		    "\"seats\": %u, \"groups\": %u, \"endorsers\": %u, "
		    "\"appoints\": %d, \"term_ms\": \"%" PRIu64
		    "\", \"nomination_ms\": \"%" PRIu64 "\"}",
		    o->seats, o->groups, o->endorsers, o->appoints, o->term_ms,
		    o->nomination_ms);
	}
	put(page, "],\n");
}

static void put_token(struct page *page, const struct power_token *token)
{
	char address[EVM_ADDRESS_TEXT_BYTES];

	if (token->source == TOKEN_SOURCE_NONE)
		return;
	evm_address_format(address, &token->address);
	put(page,
	    "\"token\": {\"source\": \"%s\", \"clock\": \"%s\", \"chain\": "
	    "\"%" PRIu64 "\",\n \"address\": \"%s\",\n \"decimals\": %u, "
	    "\"unit_exponent\": %u, \"symbol\": \"%s\"},\n",
	    token_source_name(token->source), token_clock_name(token->clock),
	    token->chain, address, token->decimals, token->unit_exponent,
	    token->symbol);
}

static void put_hex_element(struct page *page, uint32_t index, struct bytes raw)
{
	put(page, "%s\n \"", comma(index));
	for (size_t i = 0; i < raw.size; i++)
		put(page, "%02x", raw.data[i]);
	put(page, "\"");
}

static void put_predecessor(struct page *page, const struct genesis *g)
{
	const struct lineage *l = &g->lineage;
	struct reader r;

	if (l->count == 0)
		return;
	put(page, "\"predecessor\": {\"networks\": [");
	for (uint32_t i = 0; i < l->count; i++)
		put_hex_element(page, i,
				(struct bytes){l->networks[i].b, HASH_BYTES});
	put(page,
	    "],\n \"height\": \"%" PRIu64 "\", \"time_ms\": \"%" PRIu64
	    "\", \"private\": %d, \"records\": [",
	    l->height, l->time_ms, l->is_private);
	reader_init(&r, g->records, g->records_size);
	for (uint32_t i = 0; reader_left(&r) > 0; i++)
		put_hex_element(page, i, read_blob(&r, g->records_size));
	put(page, "]},\n");
}

static void put_accounts(struct page *page, const struct genesis *g)
{
	put(page, "\"accounts\": [");
	for (uint32_t i = 0; i < g->account_count; i++) {
		const struct genesis_account *a = &g->accounts[i];
		char name[2 * LIMIT_NAME_BYTES + 1];
		char key[2 * PUBLIC_KEY_BYTES + 1];

		escape_name(name, genesis_account_name(g, i));
		hex_encode(key, a->key.b, PUBLIC_KEY_BYTES);
		put(page,
		    "%s\n {\"name\": \"%s\", \"key\": \"%s\", "
		    "\"stake\": \"%" PRIu64 "\", \"reputation\": \"%" PRIu64
		    "\"%s}",
		    comma(i), name, key, a->stake, a->reputation,
		    a->excluded ? ", \"excluded\": 1" : "");
	}
	put(page, "]");
}

enum err genesis_json_write(const struct genesis *g, const char *path,
			    struct err_text *text)
{
	struct page page = {NULL, 0, 0};
	enum err err;

	put(&page, "{\"chain_id\": \"%s\",\n\"time_ms\": \"%" PRIu64 "\",\n",
	    g->chain_id, g->time_ms);
	if (g->protocol != PROTOCOL_VERSION_FIRST)
		put(&page, "\"protocol\": \"%" PRIu32 "\",\n", g->protocol);
	put_parameters(&page, g);
	put_validators(&page, g);
	put_council(&page, &g->council);
	put_registrars(&page, &g->registrars);
	put_offices(&page, g);
	put_trustees(&page, &g->trustees);
	put_token(&page, &g->token);
	put_predecessor(&page, g);
	put_accounts(&page, g);
	put(&page, "}\n");
	err = file_replace(path, page.data, page.size, 0644, text);
	free(page.data);
	return err;
}

/* ---- Decimals ---- */

bool decimal_parse(uint64_t *out, struct bytes text, unsigned int places)
{
	bool point = false;
	bool digit = false;
	uint64_t v = 0;
	size_t i = 0;

	for (; i < text.size; i++) {
		unsigned int d = text.data[i] - (unsigned int)'0';

		if (text.data[i] == '.' && digit && !point && places > 0) {
			point = true;
			digit = false;
			continue;
		}
		if (d > 9 || (point && places == 0) ||
		    __builtin_mul_overflow(v, 10u, &v) ||
		    __builtin_add_overflow(v, d, &v))
			return false;
		digit = true;
		places -= point;
	}
	for (; places > 0; places--) {
		if (__builtin_mul_overflow(v, 10u, &v))
			return false;
	}
	*out = v;
	return digit;
}
