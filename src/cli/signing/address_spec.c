#include "cli/signing/address_spec.h"

#include "base/arena.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>

#define CAIP_NAMESPACE "eip155:"
#define SEPARATORS     ",;= \t\r\n"

/* The same list is in src/web/protocol/chains.js. */
static const struct {
	const char *name;
	uint64_t chain;
} SHORT_NAMES[] = {
	{"eth", 1},	    {"oeth", 10},    {"bnb", 56},
	{"gno", 100},	    {"matic", 137},  {"pol", 137},
	{"zksync", 324},    {"base", 8453},  {"arb1", 42161},
	{"celo", 42220},    {"avax", 43114}, {"linea", 59144},
	{"basesep", 84532}, {"scr", 534352}, {"sep", 11155111},
};

const char *address_spec_bare(const char *word)
{
	const char *colon = strrchr(word, ':');

	return colon ? colon + 1 : word;
}

bool address_spec_parse(struct evm_address *out, const char *word)
{
	return evm_address_parse(out, address_spec_bare(word));
}

enum err address_spec_refuse(const char *subject, const char *word,
			     struct err_text *text)
{
	const char *bare = address_spec_bare(word);
	const size_t digits = (size_t)2 * EVM_ADDRESS_BYTES;
	struct evm_address address;

	if (strlen(bare) == 2 + digits && strncmp(bare, "0x", 2) == 0 &&
	    strspn(bare + 2, "0123456789abcdefABCDEF") == digits &&
	    !evm_address_parse(&address, bare))
		return err_set(text, ERR_USAGE,
			       "%s: the checksum of \"%.64s\" is wrong, so a "
			       "digit or a letter's case was changed; copy the "
			       "address again",
			       subject, word);
	return err_set(
		text, ERR_USAGE,
		"%s: \"%.64s\" is not an EVM address: expected 0x and 40 "
		"hex digits, not all zero",
		subject, word);
}

/* Returns 0 for an unknown prefix. */
static uint64_t chain_of(const char *prefix)
{
	uint64_t chain;

	if (strncasecmp(prefix, CAIP_NAMESPACE, strlen(CAIP_NAMESPACE)) == 0)
		return parse_u64(prefix + strlen(CAIP_NAMESPACE), &chain)
			       ? chain
			       : 0;
	for (size_t i = 0; i < sizeof(SHORT_NAMES) / sizeof(SHORT_NAMES[0]);
	     i++)
		if (strcasecmp(prefix, SHORT_NAMES[i].name) == 0)
			return SHORT_NAMES[i].chain;
	return 0;
}

enum err address_spec_check(const char *word, uint64_t chain,
			    struct err_text *text)
{
	const char *colon = strrchr(word, ':');
	char prefix[32];
	uint64_t named;

	if (!colon)
		return ERR_OK;
	snprintf(prefix, sizeof(prefix), "%.*s", (int)(colon - word), word);
	named = chain_of(prefix);
	if (!named || !chain)
		return err_set(text, ERR_USAGE,
			       "cannot check the prefix of %.80s, because %s "
			       "is unknown; compare the chains yourself, and "
			       "remove the prefix",
			       word, named ? "the network's chain" : "it");
	if (named != chain)
		return err_set(text, ERR_USAGE,
			       "%.80s is an address on chain %" PRIu64
			       ", but it would be used on chain %" PRIu64,
			       word, named, chain);
	return ERR_OK;
}

static enum err check_list(const char *list, uint64_t chain,
			   struct err_text *text)
{
	char *copy = mem_copy(list, strlen(list) + 1), *rest;
	struct evm_address unused;
	enum err e = ERR_OK;

	for (const char *word = strtok_r(copy, SEPARATORS, &rest); !e && word;
	     word = strtok_r(NULL, SEPARATORS, &rest))
		if (address_spec_parse(&unused, word))
			e = address_spec_check(word, chain, text);
	free(copy);
	return e;
}

static bool takes_addresses(const char *option)
{
	static const char *const OPTIONS[] = {"from",  "gateway",     "guards",
					      "limit", "recovery",    "safe",
					      "token", "token-holder"};

	for (size_t i = 0; i < sizeof(OPTIONS) / sizeof(OPTIONS[0]); i++)
		if (strcmp(option, OPTIONS[i]) == 0)
			return true;
	return false;
}

enum err address_spec_check_command(const struct cli *cli, uint64_t chain,
				    struct err_text *text)
{
	enum err e = ERR_OK;

	for (int i = 0; !e && i < cli->given_count; i++)
		if (cli->given[i].value && takes_addresses(cli->given[i].name))
			e = check_list(cli->given[i].value, chain, text);
	for (int i = 0; !e && i < cli->word_count; i++)
		e = check_list(cli->words[i], chain, text);
	return e;
}
