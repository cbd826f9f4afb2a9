#include "cli/operate/rpc_params.h"

#include "base/arena.h"
#include "base/text.h"
#include "cli/operate/rpc_help.h"

#include <stdlib.h>
#include <string.h>
#include <strings.h>

#define INPUT_BYTES_MAX (1U << 20)
#define NAME_LETTERS	"abcdefghijklmnopqrstuvwxyz0123456789_"

static int fail(const struct cli *cli, enum err code, const char *context)
{
	struct admin_error error;

	cli_error_set(&error, code, context);
	return rpc_help_fail(cli, &error);
}

/* --- Types, as the object `params` of rpc.methods --- */

static json_t *own_types(const char *method)
{
	const enum rpc_method_id id = rpc_method_find(method, strlen(method));
	json_t *types = json_object();

	if (id == RPC_METHOD_COUNT)
		return types;
	for (const struct rpc_param *p = rpc_method(id)->params; p->name; p++)
		json_put(types, p->name, json_string(rpc_kind_name(p->kind)));
	return types;
}

/* Returns an exit code. */
static int request_types(json_t **out, struct cli *cli)
{
	json_t *result, *row;
	size_t i;
	const int code = cli_call(cli, "rpc.methods", NULL, &result);

	*out = NULL;
	if (code)
		return code;
	json_array_foreach (json_object_get(result, "methods"), i, row) {
		if (!*out &&
		    strcmp(json_get_text(row, "name"), cli->words[0]) == 0)
			*out = json_incref(json_object_get(row, "params"));
	}
	json_decref(result);
	return *out ? CLI_EXIT_OK : fail(cli, ERR_RPC_METHOD, cli->words[0]);
}

/* The length of NAME in NAME=VALUE, or 0 for any other argument. */
static size_t name_size(const char *word)
{
	const size_t size = strspn(word, NAME_LETTERS);

	return word[size] == '=' ? size : 0;
}

static bool covers_arguments(const json_t *types, const struct cli *cli)
{
	for (int i = 1; i < cli->word_count; i++) {
		const size_t size = name_size(cli->words[i]);

		if (size > 0 && !json_object_getn(types, cli->words[i], size))
			return false;
	}
	return (size_t)cli->word_count <= 1 + json_object_size(types);
}

/* --- Values --- */

static bool is_kind(const char *type, enum rpc_kind kind)
{
	return strcmp(type, rpc_kind_name(kind)) == 0;
}

static json_t *list_value(const char *word)
{
	json_t *list = json_array();

	while (*(word += strspn(word, ", "))) {
		const size_t size = strcspn(word, ", ");

		json_push(list, json_text(word, size));
		word += size;
	}
	return list;
}

/* A value that does not fit its type is sent as a string, so that the node
 * reports the error. Numbers are strings too, because they can exceed JSON's
 * range. Returns NULL for invalid UTF-8. */
static json_t *typed_value(const char *type, const char *word)
{
	uint64_t number;
	json_t *value;

	if (is_kind(type, RPC_NUMBER) && cli_shown_number(word, &number))
		return json_u64(number);
	if (is_kind(type, RPC_BOOL) && strcasecmp(word, "true") == 0)
		return json_true();
	if (is_kind(type, RPC_BOOL) && strcasecmp(word, "false") == 0)
		return json_false();
	if (is_kind(type, RPC_STRINGS) && word[0] != '[')
		return list_value(word);
	if (is_kind(type, RPC_STRING) || is_kind(type, RPC_HASH) ||
	    is_kind(type, RPC_HEX))
		return json_string(word);
	value = json_loads(word, JSON_DECODE_ANY, NULL);
	return value ? value : json_string(word);
}

static enum err put_value(json_t *params, const json_t *types, const char *name,
			  const char *word, struct err_text *text)
{
	json_t *value;

	if (json_object_get(params, name))
		return err_set(text, ERR_USAGE,
			       "the parameter %.64s is given twice", name);
	value = typed_value(json_get_text(types, name), word);
	if (!value)
		return err_set(text, ERR_USAGE,
			       "the parameter %.64s is not valid UTF-8", name);
	json_put(params, name, value);
	return ERR_OK;
}

static enum err take_words(json_t *params, json_t *types, const struct cli *cli,
			   struct err_text *text)
{
	void *next = json_object_iter(types);
	enum err e = ERR_OK;

	for (int i = 1; !e && i < cli->word_count; i++) {
		const char *word = cli->words[i];
		const size_t size = name_size(word);

		if (size > 0) {
			char *name = mem_copy(word, size + 1);

			name[size] = '\0';
			e = put_value(params, types, name, word + size + 1,
				      text);
			free(name);
		} else if (strchr(word, '=')) {
			e = err_set(
				text, ERR_USAGE,
				"\"%.64s\" does not start with a parameter "
				"name, which has only a-z, 0-9 and _; a value "
				"that contains \"=\" needs its name",
				word);
		} else if (next) {
			e = put_value(params, types, json_object_iter_key(next),
				      word, text);
			next = json_object_iter_next(types, next);
		} else {
			e = err_set(text, ERR_USAGE,
				    "%.64s has no parameter left for \"%.64s\"",
				    cli->words[0], word);
		}
	}
	return e;
}

static enum err take_object(json_t **out, const char *word,
			    struct err_text *text)
{
	json_error_t error;
	char *input = NULL;
	const enum err e = strcmp(word, "-") == 0
				   ? text_read_once(&input, word,
						    INPUT_BYTES_MAX, NULL, text)
				   : ERR_OK;

	if (e)
		return e;
	*out = json_loads(input ? input : word, JSON_REJECT_DUPLICATES, &error);
	free(input);
	if (json_is_object(*out))
		return ERR_OK;
	return err_set(text, ERR_USAGE,
		       "the parameters are not a JSON object%s%s",
		       *out ? "" : ": ", *out ? "" : error.text);
}

static bool is_object_form(const struct cli *cli)
{
	return cli->word_count == 2 &&
	       (cli->words[1][0] == '{' || strcmp(cli->words[1], "-") == 0);
}

int rpc_params_take(json_t **out, struct cli *cli)
{
	struct err_text text = {""};
	enum err e;

	*out = NULL;
	if (is_object_form(cli)) {
		e = take_object(out, cli->words[1], &text);
	} else {
		json_t *types = own_types(cli->words[0]);

		if (!covers_arguments(types, cli)) {
			json_decref(types);

			const int code = request_types(&types, cli);

			if (code)
				return code;
		}
		*out = json_object();
		e = take_words(*out, types, cli, &text);
		json_decref(types);
	}
	if (!e)
		return CLI_EXIT_OK;
	json_decref(*out);
	*out = NULL;
	return e == ERR_USAGE ? fail(cli, e, text.text)
			      : cli_fail_code(cli, e, text.text);
}
