#include "cli/evm/chain_config.h"

#include "base/arena.h"
#include "base/files.h"
#include "base/text.h"
#include "config/config_file.h"

#include <errno.h>
#include <inttypes.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#define KEY    "main_chain:"
#define ID_KEY "chain_id:"

static const char *next_line(const char *at)
{
	at += strcspn(at, "\n");
	return *at ? at + 1 : at;
}

static void put_address(FILE *out, int indent, const char *key,
			const struct evm_address *a)
{
	char text[EVM_ADDRESS_TEXT_BYTES];

	evm_address_format(text, a);
	fprintf(out, "%*s%s: \"%s\"\n", indent + 2, "", key, text);
}

static void put_contracts(FILE *out, int indent, const struct chain_section *s)
{
	const int in = indent + 2;

	put_address(out, indent, "gateway", &s->contracts.gateway);
	put_address(out, indent, "treasury", &s->contracts.treasury);
	put_address(out, indent, "vault", &s->contracts.vault);
	put_address(out, indent, "parameters", &s->contracts.parameters);
	put_address(out, indent, "token", &s->contracts.token);
	if (s->asset_count > 0)
		fprintf(out, "%*sassets:\n", in, "");
	for (unsigned i = 0; i < s->asset_count; i++) {
		char text[EVM_ADDRESS_TEXT_BYTES];

		evm_address_format(text, &s->assets[i]);
		fprintf(out, "%*s- \"%s\"\n", in + 2, "", text);
	}
	fprintf(out, "%*spayer: %s\n%*sstart_block: %" PRIu64 "\n", in, "",
		s->payer, in, "", s->start_block);
	if (s->anchor_only)
		fprintf(out, "%*sanchor_only: true\n", in, "");
}

void chain_section_write(FILE *out, int indent, const struct chain_section *s)
{
	const int in = indent + 2;

	fprintf(out, "%*s- chain_id: %" PRIu64 "\n%*sendpoints:\n%*s- \"",
		indent, "", s->chain, in, "", in + 2, "");
	for (const char *at = s->end_point; *at; at++) {
		if (*at == '"' || *at == '\\')
			fputc('\\', out);
		fputc(*at, out);
	}
	fputs("\"\n", out);
	if (!evm_address_is_zero(&s->contracts.gateway))
		put_contracts(out, indent, s);
	if (s->finality_depth)
		fprintf(out, "%*sfinality_depth: %" PRIu64 "\n", in, "",
			s->finality_depth);
	for (const char *at = s->more; at && *at; at = next_line(at))
		fprintf(out, "%*s%.*s\n", in, "", (int)strcspn(at, "\n"), at);
}

/* ---- Where it goes ---- */

/* The line that begins the list; NULL when there is none. */
static const char *find_list(const char *file)
{
	for (const char *at = file; *at; at = next_line(at))
		if (strncmp(at, KEY, strlen(KEY)) == 0)
			return at;
	return NULL;
}

/* A key at the margin ends the list; a comment or an entry does not. */
static bool ends_list(const char *line)
{
	return !strchr(" \t\r\n#-", line[0]);
}

/* Where the entries of the list begin: a new one must, too. */
static int entry_indent(const char *list)
{
	for (const char *at = next_line(list); *at && !ends_list(at);
	     at = next_line(at)) {
		size_t blanks = strspn(at, " ");

		if (at[blanks] == '-')
			return (int)blanks;
	}
	return 2;
}

/* ---- What is there ---- */

static const struct config_chain *find_chain(const struct config_set *set,
					     uint64_t chain)
{
	const struct config *c = config_get(set);

	for (unsigned i = 0; i < c->main_chain_count; i++)
		if (c->main_chain[i]->chain_id == chain)
			return c->main_chain[i];
	return NULL;
}

enum presence { ABSENT, WITHOUT_CONTRACTS, PRESENT };

/* Whether the chain may be added to this file. */
static enum err check_file(const char *path, const struct chain_section *s,
			   enum presence *there, struct err_text *text)
{
	char gateway[EVM_ADDRESS_TEXT_BYTES];
	struct config_set *set = config_new();
	const struct config_chain *old = NULL;
	enum err e = config_load_file(set, path, text);

	if (!e)
		old = find_chain(set, s->chain);
	if (old &&
	    memcmp(&old->contracts, &s->contracts, sizeof(s->contracts)) == 0) {
		*there = PRESENT;
	} else if (old && !config_chain_has_contracts(old)) {
		*there = WITHOUT_CONTRACTS;
	} else if (old) {
		evm_address_format(gateway, &old->contracts.gateway);
		e = err_set(text, ERR_CONFIG,
			    "%s: chain %" PRIu64
			    " is already configured with gateway %s; remove "
			    "that entry first",
			    path, s->chain, gateway);
	}
	config_free(&set);
	return e;
}

const struct config_chain *chain_config_read(struct config_set *set,
					     const char *path, uint64_t chain)
{
	struct err_text unused;

	return config_load_file(set, path, &unused) ? NULL
						    : find_chain(set, chain);
}

bool chain_config_has_other_first(const char *path, uint64_t chain)
{
	struct config_set *set = config_new();
	const struct config *c = config_get(set);
	struct err_text unused;
	bool has = !config_load_file(set, path, &unused) &&
		   c->main_chain_count > 0 &&
		   c->main_chain[0]->chain_id != chain;

	config_free(&set);
	return has;
}

/* Only lines can be added to. */
static enum err check_list(const char *list, struct err_text *text)
{
	const char *value = list + strlen(KEY);

	value += strspn(value, " \t\r");
	if (strchr("\n#", *value) || strncmp(value, "[]", 2) == 0)
		return ERR_OK;
	return err_set(text, ERR_CONFIG,
		       "main_chain is a YAML list in brackets; rewrite it with "
		       "one entry per line, or add the chain manually");
}

/* Read the file, or "" if it does not exist. The caller frees *old. */
static enum err read_old(char **old, const char *path,
			 const struct chain_section *s, enum presence *there,
			 struct err_text *text)
{
	const char *list;
	enum err e = text_read(old, path, CONFIG_FILE_BYTES, text);

	*there = ABSENT;
	if (e == ERR_NOT_FOUND) {
		*old = mem_copy("", 1);
		return ERR_OK;
	}
	if (!e)
		e = check_file(path, s, there, text);
	list = e ? NULL : find_list(*old);
	return list && *there != PRESENT ? check_list(list, text) : e;
}

/* A file is replaced by a new one beside it. */
static enum err check_folder(const char *path, struct err_text *text)
{
	const char *slash = strrchr(path, '/');
	char folder[FILE_PATH_BYTES] = ".";

	if (slash)
		snprintf(folder, sizeof(folder), "%.*s",
			 (int)(slash - path + 1), path);
	return access(folder, W_OK) == 0
		       ? ERR_OK
		       : file_fail(text, errno, "write to directory", folder);
}

static void write_part(FILE *out, const char *from, const char *end)
{
	fwrite(from, 1, (size_t)(end - from), out);
	if (end > from && end[-1] != '\n')
		fputc('\n', out);
}

/* The key chain_id in the chain's entry, or NULL. *line is its line. */
static const char *find_entry(const char **line, const char *list,
			      uint64_t chain)
{
	for (*line = next_line(list); **line && !ends_list(*line);
	     *line = next_line(*line)) {
		const char *key = *line + strspn(*line, " -");
		const char *value = key + strlen(ID_KEY);

		if (strncmp(key, ID_KEY, strlen(ID_KEY)) == 0 &&
		    strtoull(value + strspn(value, " \"'"), NULL, 10) == chain)
			return key;
	}
	return NULL;
}

/* Add the contracts to an entry that has only endpoints, for a token. The
 * caller frees *data, also after an error. */
static enum err complete_entry(char **data, const char *old,
			       const struct chain_section *s,
			       struct err_text *text)
{
	const char *list = find_list(old);
	const char *line = NULL;
	const char *key = list ? find_entry(&line, list, s->chain) : NULL;
	struct config_set *trial = config_new();
	size_t size = 0;
	FILE *out = key ? open_memstream(data, &size) : NULL;
	bool is_valid = false;

	if (out) {
		write_part(out, old, next_line(line));
		put_contracts(out, (int)(key - line) - 2, s);
		fputs(next_line(line), out);
		fclose(out);
		is_valid = !config_load_text(trial, "config.yaml", *data, text);
	}
	config_free(&trial);
	if (is_valid)
		return ERR_OK;
	return err_set(text, ERR_CONFIG,
		       "cannot add contracts to the entry of chain %" PRIu64
		       "; write it with one key on each line, and without "
		       "payer, assets and start_block",
		       s->chain);
}

enum err chain_config_check(const char *path, uint64_t chain,
			    struct err_text *text)
{
	/* Placeholders, which no deployed contract has as its address. */
	const struct chain_section unmade = {
		.chain = chain,
		.contracts = {{{11}}, {{12}}, {{13}}, {{14}}, {{15}}},
		.payer = "payer",
		.assets = &(struct evm_address){{6}},
		.asset_count = 1,
	};
	char target[FILE_PATH_BYTES], *old = NULL, *data = NULL;
	enum presence there;
	enum err e = read_old(&old, path, &unmade, &there, text);

	if (!e && there == WITHOUT_CONTRACTS)
		e = complete_entry(&data, old, &unmade, text);
	free(data);
	free(old);
	config_file_target(target, path);
	return e ? e : check_folder(target, text);
}

/* ---- The new file ---- */

/* Behind the last entry: the first is the main chain. Comments and blank lines
 * below it belong to what follows. */
static const char *list_end(const char *list)
{
	const char *end = next_line(list);

	for (const char *at = end; *at && !ends_list(at); at = next_line(at))
		if (at[strspn(at, " \t\r")] != '\n' && at[0] != '#')
			end = next_line(at);
	return end;
}

static void write_file(FILE *out, const char *old, const char *list,
		       const struct chain_section *s)
{
	const char *end = list ? list : old + strlen(old);
	const char *rest = list ? list_end(list) : end;
	const char *brackets = list ? strstr(list, "[]") : NULL;

	write_part(out, old, end);
	if (!list || (brackets && brackets < next_line(list)))
		fputs(KEY "\n", out);
	else
		write_part(out, list, rest);
	chain_section_write(out, list ? entry_indent(list) : 2, s);
	fputs(rest, out);
}

enum err chain_config_add(const char *path, const struct chain_section *s,
			  bool *added, struct err_text *text)
{
	char *data = NULL, *old = NULL;
	size_t size = 0;
	enum presence there;
	FILE *out;
	enum err e = read_old(&old, path, s, &there, text);

	*added = false;
	out = e || there != ABSENT ? NULL : open_memstream(&data, &size);
	if (out) {
		write_file(out, old, find_list(old), s);
		fclose(out);
	}
	if (!e && there == WITHOUT_CONTRACTS)
		e = complete_entry(&data, old, s, text);
	if (!e && data) {
		e = config_file_replace(
			path, (struct bytes){(uint8_t *)data, strlen(data)},
			text);
		*added = !e;
	}
	free(data);
	free(old);
	return e;
}
