#include "cli/signing/safe_import.h"

#include "admin/json/json.h"
#include "base/files.h"
#include "base/text.h"
#include "cli/signing/payment_list.h"
#include "cli/signing/safe_batch.h"

#include <stdlib.h>

#define BLANKS	" \t"
#define KEYWORD "import"
#define GAS	"gas="

const char *safe_import_path(const char *spec)
{
	spec += strspn(spec, BLANKS);
	if (strcspn(spec, BLANKS) != strlen(KEYWORD) ||
	    strncmp(spec, KEYWORD, strlen(KEYWORD)) != 0)
		return NULL;
	spec += strlen(KEYWORD);
	return spec + strspn(spec, BLANKS);
}

static enum err check_treasury(struct cli *cli, const struct safe_batch *batch,
			       struct err_text *text)
{
	struct admin_error error;
	json_t *chains = NULL;
	json_t *params = json_pack("{sb}", "treasury", 1);
	enum err e = cli_ask(cli, "chain.status", params, &chains, &error);

	if (e)
		return err_set(
			text, e,
			"a node must confirm the file's chain and Safe: %s",
			error.message);
	e = safe_batch_check(batch, chains, text);
	json_decref(chains);
	if (!e && evm_address_is_zero(&batch->safe))
		cli_note(cli, "warning: the file names no Safe; check that it "
			      "was made for this network's treasury");
	return e;
}

static enum err load(struct cli *cli, struct safe_batch *out, const char *path,
		     struct arena *arena, struct err_text *text)
{
	struct err_text cause = {""};
	char *plain = NULL;
	enum err e = text_read_once(&plain, path, SAFE_BATCH_BYTES, NULL, text);

	if (e)
		return e;
	if (plain[strspn(plain, " \t\r\n")] == '{')
		e = safe_batch_parse(out, arena, plain, &cause);
	else
		e = err_set(&cause, ERR_MALFORMED,
			    "not a Safe Transaction Builder file; a payment "
			    "list needs a name that ends in .csv or .tsv");
	free(plain);
	if (!e)
		e = check_treasury(cli, out, &cause);
	return e ? err_set(text, e, "%s: %s", text_origin(path), cause.text)
		 : ERR_OK;
}

/* Remove a final "gas=N" from `words`. Returns false if N is invalid. */
static bool take_gas(uint64_t *gas, char *words)
{
	size_t at = strlen(words);

	while (at > 0 && !strchr(BLANKS, words[at - 1]))
		at--;
	if (at == 0 || strncmp(words + at, GAS, strlen(GAS)) != 0)
		return true;
	if (!parse_u64(words + at + strlen(GAS), gas) || *gas == 0)
		return false;
	while (at > 0 && strchr(BLANKS, words[at - 1]))
		words[--at] = '\0';
	return true;
}

/* A shell user quotes a name with spaces, although it needs no quotes here. */
static void unquote(char *path)
{
	const size_t size = strlen(path);

	if (size > 2 && strchr("\"'", path[0]) && path[size - 1] == path[0]) {
		memmove(path, path + 1, size - 2);
		path[size - 2] = '\0';
	}
}

enum err safe_import(struct cli *cli, const char *words,
		     struct action actions[ACTIONS_MAX],
		     struct call_omitted omitted[ACTIONS_MAX], uint32_t *count,
		     struct arena *arena, struct err_text *text)
{
	struct safe_batch batch = {0};
	char path[FILE_PATH_BYTES];
	uint64_t gas = 0;
	const bool fits =
		snprintf(path, sizeof(path), "%s", words) < (int)sizeof(path);

	if (!fits || !path[0] || !take_gas(&gas, path))
		return err_set(
			text, ERR_USAGE,
			"--action 'import': expected: import FILE [gas=N]");
	unquote(path);
	if (payment_list_has_suffix(path)) {
		memset(omitted + *count, 0,
		       (ACTIONS_MAX - *count) * sizeof(*omitted));
		return payment_list_read(cli, actions, count, path, text);
	}

	const enum err e = load(cli, &batch, path, arena, text);

	if (e)
		return e;
	if (*count + batch.count > ACTIONS_MAX)
		return err_set(text, ERR_TOO_LARGE,
			       "with %s there are %u actions, but a proposal "
			       "has at most %u",
			       text_origin(path), *count + batch.count,
			       ACTIONS_MAX);
	for (uint32_t i = 0; i < batch.count; i++, (*count)++) {
		actions[*count] = safe_batch_action(&batch.calls[i]);

		const bool is_call = action_is_call(&actions[*count]);

		omitted[*count] = (struct call_omitted){.gas = is_call,
							.code = is_call,
							.returns = is_call,
							.fallback_gas = gas};
	}
	return ERR_OK;
}
